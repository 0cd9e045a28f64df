"""What a device of a shared space shows of others, and offers to them."""

from crdt.roster.roster import Role, Roster
from daemon.sync.devices.peer_record import PeerRecord
from daemon.sync.devices.roster_upkeep import rename_device
from daemon.sync.devices.space_view import SpaceView
from tests.support.replicas.members import members, tell_roster


def view_of(device):
    replica = device.replica
    return SpaceView(device.identity, replica.keys, replica.state, is_shared=True)


def test_a_renamed_device_keeps_its_member():
    """Even if its program writes the name of another member into the roster."""
    with members(Role.READER, Role.WRITER) as (admin, reader, _):
        device, view = reader.identity.device, view_of(admin)
        assert view.name(view.member(device)) == "Member 1, laptop"
        rename_device(reader.replica, device, "Member 2, laptop", reader.now_ms)
        tell_roster(reader, admin)
        view.holding = admin.replica.state
        assert view.member_name(device) == "Member 1"
        assert view.name(view.member(device)) == "Member 1, Member 2, laptop"


def test_a_reader_offers_no_checkpoint():
    """It would be refused, and keep out that of a writer meanwhile."""
    with members(Role.READER, Role.WRITER) as (admin, *others):
        offered = [view_of(each).holdings_for(admin.identity.device) for each in others]
        assert [each.has_checkpoint for each in offered] == [False, True]


def test_a_peer_may_name_a_device_before_its_addition_arrives():
    """Its hello precedes the statements, and it does not repeat that entry."""
    with members(Role.WRITER) as (founder, new):
        after, record = founder.replica.roster, PeerRecord()
        before = Roster.from_statements(after.anchor, after.statements[:1])
        record.note_unknown({new.replica.identity.device: 3}, before)

        record.follow_roster(before)
        assert record.vector == {}
        record.follow_roster(after)
        assert record.vector == {new.replica.identity.device: 3}
