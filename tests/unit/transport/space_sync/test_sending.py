"""What a session gives, and when: at once what is new, in turns what is old."""

import pytest

from crdt.envelopes.checkpoint_part import MAX_PART_BYTES
from crdt.ids import DeviceId
from tests.support.links.sessions import (
    DIGEST,
    ME,
    PEER,
    THIRD,
    hello,
    of_kind,
    opened,
    started,
)
from transport.space_sync.actions import (
    Action,
    Checkpoint,
    Holdings,
    Load,
    LoadCheckpointPart,
    LoadedPart,
    Send,
)
from transport.space_sync.frames import (
    Acknowledge,
    Changed,
    CheckpointAccept,
    CheckpointOffer,
    CheckpointPart,
    Condition,
    Envelopes,
)
from transport.space_sync.sending import (
    FORWARD_DELAY_MS,
    LOAD_BYTES,
    MANY_ENVELOPES,
    SMALL_BYTES,
)
from transport.space_sync.session import SyncSession


def written(
    session: SyncSession, device: DeviceId, number: int, size: int = 10
) -> list[Action]:
    """Return what follows when an envelope becomes durable here."""
    holdings = Holdings({device: number}, DIGEST)
    return session.advanced([(device, number, bytes(size))], holdings, 0)


def sent(actions: list[Action]) -> list[bool]:
    """Return for each frame of envelopes whether it goes by the bulk channel."""
    sends = of_kind(actions, Send)
    return [each.is_bulk for each in sends if isinstance(each.frame, Envelopes)]


def test_own_envelopes_are_given_at_once() -> None:
    """A small one by the control channel, a large one by bulk."""
    assert sent(written(opened(), ME, 1)) == [False]
    assert sent(written(opened(), ME, 1, SMALL_BYTES + 1)) == [True]


def test_what_is_on_its_way_keeps_to_its_channel() -> None:
    """Until it is acknowledged, nothing of the device may overtake it."""
    session = opened()
    written(session, ME, 1, SMALL_BYTES + 1)

    assert sent(written(session, ME, 2)) == [True]
    session.receive(Acknowledge(SMALL_BYTES + 11, {ME: 2}), 0)
    assert sent(written(session, ME, 3)) == [False]


def test_what_others_wrote_waits_a_moment() -> None:
    """It is acknowledged at once, and given on when the peer has not got it by then."""
    session = opened()

    actions = written(session, THIRD, 1)

    assert of_kind(actions, Acknowledge) == [Acknowledge(0, {THIRD: 1})]
    assert not of_kind(actions, Load)
    assert sent(actions) == []
    assert session.due_ms == FORWARD_DELAY_MS
    assert of_kind(session.expire(FORWARD_DELAY_MS), Load)


def test_what_the_peer_got_elsewhere_is_not_given() -> None:
    """Its acknowledgement comes in time."""
    session = opened()
    written(session, THIRD, 1)
    session.receive(Acknowledge(0, {THIRD: 1}), 10)

    assert not of_kind(session.expire(FORWARD_DELAY_MS), Load)


def test_devices_take_turns() -> None:
    """A device with much to give does not keep others waiting."""
    session = opened({ME: 100, THIRD: 100})
    turns = []
    device, after = ME, 0
    for _ in range(4):
        turns.append(device)
        loads = of_kind(session.loaded(device, after, [b"x"], 0), Load)
        assert loads[0].max_bytes == LOAD_BYTES
        device, after = loads[0].device, loads[0].after

    assert turns == [ME, THIRD, ME, THIRD]


def test_a_pause_here_holds_back() -> None:
    """A paused device gives nothing until it goes on."""
    session = opened()
    session.condition_changed(Condition.PAUSED, 0)

    assert sent(written(session, ME, 1)) == []
    assert of_kind(session.condition_changed(Condition.READY, 0), Load)


def test_a_change_between_the_two_hellos_is_told() -> None:
    """Else the peer would go by the condition in our Hello for the whole session."""
    session = started()
    session.condition_changed(Condition.PAUSED, 0)

    told = of_kind(session.receive(hello({}), 0), Changed)

    assert told == [Changed(Condition.PAUSED)]


def test_a_pause_there_holds_back() -> None:
    """A paused peer is given nothing until it goes on."""
    session = opened()
    session.receive(Changed(Condition.PAUSED), 0)

    assert sent(written(session, ME, 1)) == []
    assert of_kind(session.receive(Changed(Condition.READY), 0), Load)


def test_a_full_disk_still_gives() -> None:
    """A device that cannot take gives what it has."""
    session = opened()
    session.condition_changed(Condition.DISK_FULL, 0)

    assert sent(written(session, ME, 1)) == [False]


@pytest.mark.parametrize(
    ("lacking", "of_others", "written", "worth", "is_offered"),
    [
        (1001, 0, 0, 1000, True),
        (1001, 0, 1000, 1000, True),
        (1000, 0, 0, 1000, False),  # these cost no more
        (1001, 0, 0, None, False),  # it wants these, however many there are
        (1001, 1, 0, 1000, False),  # of the third device, whose signature it needs
        (1001, 0, 1001, 1000, False),  # it was this device that was away
        (MANY_ENVELOPES, 0, 0, 10, False),  # an evening, not weeks
    ],
)
def test_who_was_away_for_long_gets_a_checkpoint(
    lacking: int, of_others: int, written: int, worth: int | None, *, is_offered: bool
) -> None:
    """It is given one if it lacks very much, all by the device that gives it."""
    here = {ME: 2000, THIRD: 10, PEER: 5}
    there = {ME: 2000 - lacking, THIRD: 10 - of_others, PEER: 5 + written}
    session = started(here, checkpoint_worth=worth)

    actions = session.receive(hello(there), 0)

    assert bool(of_kind(actions, CheckpointOffer)) == is_offered


def test_a_part_larger_than_the_window_is_sent_alone() -> None:
    """The peer would end the session otherwise. Small parts do not wait."""
    session, sizes = opened({ME: MANY_ENVELOPES + 1}), (10, 10, MAX_PART_BYTES, 10)
    session.receive(CheckpointAccept(), 0)
    actions = session.checkpoint_written(Checkpoint(bytes(16), 0, len(sizes)), 0)

    def indexes(actions):
        """Answer each load; return the indexes of the parts that are sent."""
        found = [each.index for each in of_kind(actions, CheckpointPart)]
        for load in of_kind(actions, LoadCheckpointPart):
            loaded = LoadedPart(bytes(sizes[load.index]), len(sizes))
            found += indexes(session.checkpoint_part_loaded(load.index, loaded, 0))
        return found

    assert indexes(actions) == [0, 1]
    assert indexes(session.receive(Acknowledge(10, {}), 0)) == []
    assert indexes(session.receive(Acknowledge(20, {}), 0)) == [2]
    assert indexes(session.receive(Acknowledge(sum(sizes[:3]), {}), 0)) == [3]
