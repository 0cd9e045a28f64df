"""Tells a circle which devices a person has removed from their personal space.

Specification: docs/protocol/circle-roster.md. Rule: a device goes with the one that
paired it, unless the removal keeps it. So a thief gains nothing by pairing another.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import Self

import msgspec

from crdt.ids import AuthorKey, DeviceId
from crdt.keys.crypto import SigningKey, device_id
from crdt.keys.identity import Identity
from crdt.roster.authoring import make_statement
from crdt.roster.circle_keys import device_seed
from crdt.roster.roster import Roster
from crdt.roster.statement_kinds import MAX_REMOVED_DEVICES, RemoveDevices


class PersonalDevices(msgspec.Struct, frozen=True):
    """The devices of the personal space, by their ids there."""

    removed: frozenset[DeviceId] = frozenset()
    present: frozenset[DeviceId] = frozenset()
    sponsors: tuple[DeviceId, ...] = ()
    """The device that paired this one, the device that paired that, and so on."""
    generation: int = 0
    """How many removals were signed with the recovery phrase."""

    @classmethod
    def of(cls, roster: Roster, own: DeviceId) -> Self:
        """Read the devices of a personal roster. A removed one removes no other."""
        readers = [each for each in roster.members.values() if each.role.may_read]
        present = frozenset(each.device for each in readers if not each.is_removed)
        removed = frozenset(each.device for each in readers) - present
        return cls(
            removed if own in present else frozenset(),
            present,
            tuple(_sponsors(roster, own)),
            len(roster.removals_by_phrase),
        )


class DeviceRemovals:
    """The removals of devices that are in effect in a circle."""

    def __init__(self, roster: Roster) -> None:
        self._by_author = defaultdict[bytes, list[tuple[bytes, RemoveDevices]]](list)
        for each in roster.statements:
            if isinstance(each.body, RemoveDevices) and each.hash not in roster.void:
                self._by_author[each.author_key].append((each.hash, each.body))

    def find(
        self, author: AuthorKey, device: DeviceId, sponsors: Sequence[DeviceId] = ()
    ) -> bytes | None:
        """Return the hash of the first statement that removes a member's device."""
        for statement, body in self._by_author.get(author, ()):
            for each in (device, *sponsors):
                if each in body.devices:
                    return statement
                if each in body.kept:
                    break
        return None


def ids_in_circle(
    author: Identity, devices: Collection[DeviceId], generations: Iterable[int]
) -> list[DeviceId]:
    """Return the ids that personal devices have in the circle of the pseudonym
    `author`, for each of the `generations`.
    """
    return [
        device_id(SigningKey(device_seed(author, each, generation)).public_key)
        for generation in generations
        for each in devices
    ]


def remove_devices(
    roster: Roster,
    author: Identity,
    devices: Sequence[DeviceId],
    kept: Sequence[DeviceId] = (),
) -> bytes:
    """Return the statement that removes own devices.

    It has the first `MAX_REMOVED_DEVICES` of each list.
    """
    lists = (tuple(sorted(each[:MAX_REMOVED_DEVICES])) for each in (devices, kept))
    return make_statement(roster, author, RemoveDevices(*lists))


def _sponsors(roster: Roster, device: DeviceId) -> Iterator[DeviceId]:
    seen, member = {device}, roster.member(device)
    while member is not None and member.inviter and member.inviter not in seen:
        yield member.inviter
        seen.add(member.inviter)
        member = roster.member(member.inviter)
