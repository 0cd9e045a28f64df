"""Admins carry out only what a member asks about their own devices."""

from functools import partial
from itertools import starmap

from msgspec.structs import astuple, replace

from crdt.roster.authoring import remove
from crdt.roster.member_devices import MAX_REQUESTED, MemberDevices, with_device
from crdt.roster.member_requests import (
    MemberRequest,
    RequestKind,
    member_key,
    retirement,
    sibling_identity,
    with_requests,
)
from crdt.roster.membership import Membership
from crdt.roster.statement_kinds import Role
from crdt.vectors import EMPTY_CHAIN
from tests.support.replicas.replicas import SPACE_KEYS, identity

FOUNDER = replace(identity(0), device_name="Ada, computer")
ADD, REVOKE, KEEP = RequestKind.ADD, RequestKind.REVOKE, RequestKind.KEEP


def device(number):
    return sibling_identity(FOUNDER, bytes([number]) * 64)


def key(number, member="Bob"):
    return member_key(device(number), SPACE_KEYS.space, member)


def family():
    """Return the admin's membership with Bob (1, a reader) and Eve (9)."""
    admin = Membership.of(FOUNDER, SPACE_KEYS, ()).with_own_enrolment()
    admin = with_device(admin, key(1), "Bob, computer", Role.READER)
    return with_device(admin, key(9, "Eve"), "Eve, computer", Role.WRITER)


def asked(admin, number, *requests):
    own = Membership.of(device(number), admin.keys, admin.roster.statements)
    made = with_requests(own, starmap(MemberRequest, requests))
    return admin.with_statements(made.roster.statements)


def seen(admin):
    return MemberDevices(admin.roster, admin.keys)


def served(admin):
    while (found := next(seen(admin).additions(), None)) is not None:
        name = seen(admin).free_name(found[1].device)
        admin = with_device(admin, found[0], name, found[1].role)
    return admin


def without(admin, number):
    secret = bytes([number]) * 32
    return admin.with_own_statement(
        partial(
            remove,
            device=device(number).device,
            cut=EMPTY_CHAIN,
            new_epoch_secret=secret,
        )
    )


def ids(*numbers):
    return {device(each).device for each in numbers}


def test_nobody_adds_or_removes_the_devices_of_another_member():
    """Neither by a copied key, nor by a damaged one."""
    bob = device(1).device
    leaving = astuple(retirement(bob, 0))
    admin = asked(
        family(),
        9,
        (ADD, key(2)),
        (ADD, bytes(192)),
        (ADD, b"x"),
        (REVOKE, bob),
        leaving,
    )

    found = seen(admin)
    assert ([*found.additions()], found.unwanted, found.retired({})) == (
        [],
        set(),
        set(),
    )
    assert (
        served(asked(admin, 1, (ADD, key(2)))).roster.members[device(2).device].role
        is Role.READER
    )


def test_a_revocation_takes_all_that_came_through_the_device():
    """But not its author, nor those that it keeps."""
    admin = served(asked(family(), 1, (ADD, key(2)), (ADD, key(3)), (ADD, key(4))))
    admin = asked(served(asked(admin, 4, (ADD, key(5)))), 5, (ADD, key(6)))

    found = seen(asked(admin, 2, (KEEP, device(3).device), (REVOKE, device(1).device)))

    assert (found.unwanted, [*found.additions()]) == (ids(1, 4, 5, 6), [])


def test_a_device_that_was_added_during_a_removal_goes_too():
    """A backdated request for a device that was in already does not take it along."""
    before = family()
    concurrent = served(asked(before, 1, (ADD, key(2))))
    later = with_device(without(before, 1), key(3), "Bob, new", Role.READER)
    backdated = asked(before, 1, (ADD, key(3)), (ADD, key(4)))

    both = later.with_statements(
        (*concurrent.roster.statements, *backdated.roster.statements)
    )

    assert (seen(both).unwanted, [*seen(both).additions()]) == (ids(2), [])


def test_a_void_request_takes_no_device_along_that_another_one_asked_for():
    """A backup of a removed device makes one. A later request saves no device."""
    before = served(asked(family(), 1, (ADD, key(2))))
    void = asked(before, 1, (ADD, key(3)), (ADD, key(4)))
    hasty = with_device(void, key(4), "Bob, hasty", Role.READER)
    both = without(before, 1).with_statements(hasty.roster.statements)

    admin = served(asked(both, 2, (ADD, key(3)), (ADD, key(4))))

    assert seen(admin).is_present(device(3).device)
    assert seen(admin).unwanted == ids(4)


def test_a_device_that_leaves_stays_until_its_changes_are_here():
    """A removal would cut them off."""
    eve = device(9).device
    found = seen(asked(family(), 9, astuple(retirement(eve, 3))))

    assert (found.retired({eve: 2}), found.retired({eve: 3})) == (set(), {eve})


def test_one_member_cannot_fill_the_space():
    """Others still get their devices."""
    many = [(ADD, key(20 + each, "Eve")) for each in range(MAX_REQUESTED + 2)]
    admin = served(asked(asked(family(), 9, *many), 1, (ADD, key(2))))

    assert len(admin.roster.members) == 4 + MAX_REQUESTED
