"""Computes which devices an admin has to add and remove, from the members' requests.

Rules of this file:

1. A request counts only while its author is present, and only for its member's devices.
2. A device's sponsor is the device of the same member that added it, or asked for it.
3. A device goes with its sponsor if the sponsor's removal did not know of it.
"""

from collections import Counter, defaultdict
from collections.abc import Container, Iterator
from functools import cached_property, partial
from itertools import count
from typing import Final

from crdt.ids import DeviceId
from crdt.keys.crypto import device_id
from crdt.keys.device_names import open_name
from crdt.keys.space_keys import SpaceKeys
from crdt.roster.authoring import add, grant
from crdt.roster.member_names import DEFAULT_DEVICE, member_names, name_of_device
from crdt.roster.member_requests import (
    MemberRequest,
    RequestKind,
    applicant_of,
    device_of_key,
    is_key_of,
    request_in,
)
from crdt.roster.membership import Membership
from crdt.roster.roster import Roster
from crdt.roster.rules import Member
from crdt.roster.statement import Statement
from crdt.roster.statement_kinds import Add, Remove, RemoveWithConsent, Role
from crdt.vectors import VersionVector

MAX_REQUESTED: Final = 16
"""Limit for a member's requested devices; each costs a roster slot and statements."""
_REMOVING: Final = (RequestKind.RETIRE, RequestKind.REVOKE)


class MemberDevices:
    """A shared space's devices by member, including those that wait to be added."""

    def __init__(self, roster: Roster, keys: SpaceKeys) -> None:
        self.roster: Final = roster
        self._keys = keys
        self.members: Final = member_names(roster, keys)
        self.requests: Final = defaultdict[DeviceId, list[MemberRequest]](list)
        """The requests in effect, by author."""
        self._sponsored = defaultdict[DeviceId, set[DeviceId]](set)
        self._removals = defaultdict[DeviceId, list[Statement]](list)
        self._disputed = set[DeviceId]()
        """Devices that a sibling tried to remove: either of the two may be stolen."""
        for statement in roster.statements:
            self._read(statement)
        requested = {e for devices in self._sponsored.values() for e in devices}
        for device, each in roster.members.items():
            is_own = each.inviter and self._are_siblings(device, each.inviter)
            if each.inviter and is_own and device not in requested:
                self._sponsored[each.inviter].add(device)

    def is_present(self, device: DeviceId) -> bool:
        """Whether a device was added, and not removed."""
        member = self.roster.member(device)
        return member is not None and not member.is_removed

    def siblings(self, device: DeviceId) -> set[DeviceId]:
        """Return the other devices of the same member that are present or wait."""
        return {
            each
            for each in self.members
            if each != device and self._are_siblings(each, device)
            if self.is_present(each) or each in self._waiting
        }

    def next_key(self, device: DeviceId) -> bytes | None:
        """Return the key that a device announced for use after a role change, or None
        if it has announced none yet.
        """
        keys = (e for e in self.requests[device] if e.kind is RequestKind.NEXT_KEY)
        return next((each.subject for each in keys), None)

    def is_replaced(self, device: DeviceId) -> bool:
        """Whether a role change has removed a device, and added its next key."""
        if self.roster.member(device) is None or self.is_present(device):
            return False
        key = self.next_key(device)
        return key is not None and self.is_present(device_of_key(key))

    def brought_in(self, device: DeviceId, kept: Container[DeviceId]) -> set[DeviceId]:
        """Return a device and all that it sponsored transitively, except via `kept`."""
        found, waiting = {device}, [device]
        while waiting:
            new = [e for e in self._sponsored[waiting.pop()] - found if e not in kept]
            found.update(new)
            waiting += new
        return found

    def is_expelled(self, device: DeviceId, witness: DeviceId) -> bool:
        """Whether an admin who knew of `witness` removed a device, neither at its
        member's request nor for a change of role.
        """
        key = self.next_key(device)
        is_replaced = key is not None and device_of_key(key) in self.roster.members
        member = self.roster.member(device)
        cut = (member.accepted_through if member else None) or 0
        is_asked = any(
            each.kind in _REMOVING and each.device == device and each.sequence <= cut
            for author, requests in self.requests.items()
            if self._are_siblings(author, device)
            for each in requests
        )
        return not (is_replaced or is_asked) and any(
            witness in self.roster.members_known_to(each.parents)
            for each in self._removals[device]
        )

    @cached_property
    def unwanted(self) -> set[DeviceId]:
        """The devices to remove, or not to add."""
        found = self._disputed - self.roster.reinstated
        for author in filter(self.is_present, [*self.requests]):
            requests = self.requests[author]
            kept = {author, *(e.device for e in requests if e.kind is RequestKind.KEEP)}
            for each in requests:
                is_own = self._are_siblings(author, each.device)
                if each.kind is RequestKind.REVOKE and is_own:
                    found |= self.brought_in(each.device, kept)
        for sponsor, removals in self._removals.items():
            present = {*filter(self.is_present, self._sponsored[sponsor])}
            for removal in removals if present else ():
                known = self.roster.members_known_to(removal.parents)
                for device in present - known.keys():
                    found |= self.brought_in(device, ())
        return found

    def retired(self, held: VersionVector) -> set[DeviceId]:
        """Return the devices that have left, and whose envelopes are all `held`."""
        return {
            each.device
            for author, requests in self.requests.items()
            for each in requests
            if each.kind is RequestKind.RETIRE and self.is_present(author)
            if self._are_siblings(author, each.device)
            if each.sequence <= held.get(each.device, 0)
        }

    def additions(self) -> Iterator[tuple[bytes, Member]]:
        """Yield the key of each device to add, with its sponsor."""
        refused = self.unwanted | (self.retired({}) - self.roster.members.keys())
        requests = (each for made in self.requests.values() for each in made)
        asked = {each.device for each in requests if each.kind is RequestKind.ADD}
        added = Counter(
            self.members[each] for each in asked & self.roster.members.keys()
        )
        for device, (key, sponsor) in self._waiting.items():
            has_room = added[self.members[device]] < MAX_REQUESTED
            if has_room and refused.isdisjoint((device, sponsor.device)):
                yield key, sponsor

    def free_name(self, sponsor: DeviceId) -> str:
        """Return a name for a further device of a member."""
        devices = self.roster.members.values()
        taken = {open_name(self._keys, e.device, e.sealed_name) for e in devices}
        member = self.members[sponsor]
        names = (name_of_device(member, f"{DEFAULT_DEVICE} {n}") for n in count(2))
        return next(name for name in names if name not in taken)

    @cached_property
    def _waiting(self) -> dict[DeviceId, tuple[bytes, Member]]:
        return {
            each.device: (each.subject, self.roster.members[author])
            for author, requests in self.requests.items()
            if self.is_present(author)
            for each in requests
            if each.kind is RequestKind.ADD and each.device not in self.roster.members
        }

    def _read(self, statement: Statement) -> None:
        author, is_void = statement.author, statement.hash in self.roster.void
        if isinstance(statement.body, Remove) and not is_void:
            self._removals[DeviceId(statement.body.device)].append(statement)
        elif isinstance(statement.body, RemoveWithConsent):
            self._disputed.add(DeviceId(statement.body.device))
        request, member = request_in(statement, self._keys), self.members.get(author)
        if request is None or member is None:
            return
        if request.has_key:
            if not is_key_of(request.subject, self._keys.space, member):
                return
            if self.members.setdefault(request.device, member) != member:
                return
            # Ignore other void requests: a removed device could claim others as
            # sponsored, and so have them removed with it.
            if not is_void or self._is_only_request(statement, request.device):
                self._sponsored[author].add(request.device)
        if not is_void:
            self.requests[author].append(request)

    def _is_only_request(self, void: Statement, device: DeviceId) -> bool:
        """Whether a device was added after a void request, and after no valid one."""
        after_void, after_valid = {void.hash}, set[bytes]()
        for each in self.roster.statements:
            if not after_void.isdisjoint(each.parents):
                after_void.add(each.hash)
            if not after_valid.isdisjoint(each.parents) or self._asks(each, device):
                after_valid.add(each.hash)
            elif (
                each.hash in after_void
                and isinstance(each.body, Add)
                and device_id(each.body.public_key) == device
            ):
                return True
        return False

    def _asks(self, statement: Statement, device: DeviceId) -> bool:
        """Whether a statement is a valid request to add a device."""
        is_own = self._are_siblings(statement.author, device)
        if not is_own or statement.hash in self.roster.void:
            return False
        request = request_in(statement, self._keys)
        return (
            request is not None
            and request.kind is RequestKind.ADD
            and request.device == device
            and is_key_of(request.subject, self._keys.space, self.members[device])
        )

    def _are_siblings(self, one: DeviceId, other: DeviceId) -> bool:
        return one in self.members and self.members[one] == self.members.get(other)


def with_device(admin: Membership, key: bytes, name: str, role: Role) -> Membership:
    """Return an admin's membership with a further device, which is granted the keys."""
    adding = partial(add, applicant=applicant_of(key, name), role=role)
    granting = partial(grant, device=device_of_key(key))
    return admin.with_own_statement(adding).with_own_statement(granting)
