"""Edits that a removed member had not sent merge three-way after a new invitation."""

import pytest

from crdt.graph.commands import PutBody, PutNode
from crdt.read_model.conflicts import read_conflicts
from crdt.replica.pruning import AWAY_MS
from crdt.replica.restore import replace_device
from crdt.roster.membership import Membership
from crdt.store.database import Database
from tests.support.hostile.honest_acts import read_body
from tests.support.hostile.laws import check_equal
from tests.support.hostile.space import hostile_space
from tests.support.replicas.replicas import STORE_KEY

DOSE = "Give {} ml.\n".format


@pytest.fixture
def space():
    """An admin wrote a note before inviting a member, who now has an unsent edit."""
    with hostile_space(2) as space:
        (admin,) = space.honest
        admin.is_shared = True
        space.start(admin)
        space.expel(admin, space.hostile.identity.device)
        space.write(admin, PutNode("n", "n"), PutBody("n", DOSE("2.0")))
        member = space.pair(admin)
        space.settle()
        space.write(member, PutBody("n", DOSE("3.0")))
        yield space


def prune(device):
    device.replica.seal()
    while device.replica.prune(device.now_ms):
        pass


def invite_again(space, admin, member):
    """Return the new device, which continues the member's store."""
    new = space.pair(admin)
    joined = Membership.of(new.identity, new.keys, new.replica.roster.statements)
    member.replica.close()
    space.stop(member)
    space.honest.remove(member)
    with Database(member.home, STORE_KEY) as database:
        replace_device(database, member.identity.device, joined)
    new.home = member.home
    space.start(new)
    return new


def check_both_doses(space):
    space.settle()
    check_equal(space.members)
    admin = space.members[0]
    assert read_body(admin, "n") == DOSE("2.5") + DOSE("3.0")
    listed = admin.replica.read_store(lambda e: [*read_conflicts(e, None, ("", ""))])
    assert len(listed) == 1


@pytest.mark.parametrize("member_sends_first", [True, False])
@pytest.mark.parametrize("cause", ["a long absence", "an edit after the removal"])
def test_the_new_device_merges_if_the_admin_has_no_base(
    space, cause, member_sends_first
):
    """It has the versions of the removed device, and answers in its place."""
    admin, member = space.honest
    is_long = cause == "a long absence"
    space.write(admin, PutBody("n", DOSE("2.5" if is_long else "2.4")))
    space.expel(admin, member.identity.device)
    space.write(admin, PutBody("n", DOSE("2.5")))
    admin.now_ms += AWAY_MS * is_long
    prune(admin)
    query = "SELECT count(*) FROM text_version"
    assert admin.replica.read_store(lambda e: e.execute(query).get) == 0

    new = invite_again(space, admin, member)
    space.give(*((new, admin) if member_sends_first else (admin, new)))

    check_both_doses(space)


def test_the_admin_keeps_the_base_for_a_removed_member(space):
    """So the note never shows a mixed value, also if other notes were written since."""
    admin, member = space.honest
    space.write(admin, PutBody("n", DOSE("2.5")))
    admin.replica.seal()
    space.expel(admin, member.identity.device)
    space.write(admin, PutNode("other", "other"))
    prune(admin)

    space.give(invite_again(space, admin, member), admin)

    assert read_body(admin, "n") == DOSE("2.5") + DOSE("3.0")
    check_both_doses(space)
