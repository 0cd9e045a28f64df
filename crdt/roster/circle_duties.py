"""Decides which member distributes or renews a circle's keys, and in which order.

Specification: docs/protocol/circle-roster.md. A duty is a statement that a member's
device should make now. Rules of this file:

1. Every member with the present key may grant it to members who lack it. Every member
   may begin a new epoch if one is needed.
2. Members take turns (leader election without messages): the same roster gives the same
   order on all devices. A device waits for its turn, checks the duty again, and then
   makes the statement if it is still missing. It does no harm if two members make it.
3. If the circle has no admin, as the last two left at once, one member succeeds them.
"""

import hashlib
from collections.abc import Iterable
from enum import Enum

import msgspec

from crdt.ids import AuthorKey, DeviceId
from crdt.keys.identity import Identity
from crdt.roster.authoring import grant, rotate
from crdt.roster.circle_keys import CircleKeys
from crdt.roster.circle_membership import CircleMembership
from crdt.roster.circle_roster import make_admin
from crdt.roster.circle_rules import may_succeed
from crdt.roster.membership import OwnStatement
from crdt.roster.roster import Roster


class DutyKind(Enum):
    """The kind of statement that is due."""

    GRANT = "grant"
    """Give the keys to a member who lacks the present one."""
    ROTATE = "rotate"
    """Begin a new epoch, because a former member may have the present key, or because
    this device cannot decrypt the key that was sealed to it."""
    SUCCEED = "succeed"
    """Become the admin of a circle that has none."""


class Duty(msgspec.Struct, frozen=True):
    """One statement that this device should make when its turn comes."""

    kind: DutyKind
    member: DeviceId | None
    """The member that gets the keys; None for other duties."""
    turn: int
    """How many other members come first. This device waits that many turns."""


def duties(membership: CircleMembership) -> tuple[Duty, ...]:
    """Return the succession, key grants or rotation that this device should make.

    If a new epoch is due, there are no grants, as its key is sealed to all members.
    """
    roster = membership.roster
    own = roster.member(membership.identity.device)
    if own is None or not own.may_read:
        return ()
    if may_succeed(roster.members, own.device) and not roster.waiting:
        return (Duty(DutyKind.SUCCEED, None, 0),)
    if roster.needs_rotation or membership.present_epoch is None:
        if roster.waiting:
            return ()
        return (Duty(DutyKind.ROTATE, None, _turn_to_rotate(membership)),)
    return tuple(
        Duty(DutyKind.GRANT, device, _turn_to_grant(membership, device))
        for device in sorted(roster.ungranted)
    )


def fulfil(
    duty: Duty,
    new_epoch_secret: bytes,
    roster: Roster,
    author: Identity,
    keys: CircleKeys,
) -> OwnStatement[CircleKeys]:
    """Make the statement that a duty asks for.

    `new_epoch_secret` is 32 fresh random bytes. Raises `ConflictError` if the roster no
    longer allows the statement.
    """
    if duty.kind is DutyKind.SUCCEED:
        return make_admin(roster, author, AuthorKey(author.public_key))
    if duty.member is not None:
        return grant(roster, author, keys, duty.member)
    return rotate(roster, author, keys, new_epoch_secret)


def _turn_to_rotate(membership: CircleMembership) -> int:
    """Return this device's turn to begin an epoch.

    Members with the present key come first, as they can pass on the earlier keys.
    """
    roster, own = membership.roster, membership.identity.device
    holders = set(roster.ranked) - roster.ungranted
    turns = _in_turns(roster.present_epoch, holders)
    if membership.present_epoch is None:
        # The others may grant the missing key before this device begins a new epoch.
        lacking = {*roster.ungranted, own}
        turns = [each for each in turns if each != own]
        turns += _in_turns(roster.present_epoch, lacking)
    return turns.index(own)


def _turn_to_grant(membership: CircleMembership, newcomer: DeviceId) -> int:
    """Return this device's turn to grant. The inviter of the newcomer comes first."""
    roster, own = membership.roster, membership.identity.device
    turns = _in_turns(newcomer, set(roster.ranked) - roster.ungranted)
    inviter = roster.members[newcomer].inviter
    turns.sort(key=lambda each: each != inviter)
    return turns.index(own) if own in turns else len(turns)


def _in_turns(subject: bytes, devices: Iterable[DeviceId]) -> list[DeviceId]:
    """Return the devices in a pseudorandom order that depends on the subject."""
    return sorted(devices, key=lambda device: hashlib.sha256(subject + device).digest())
