"""Removes a device from a shared space once it is removed from the personal one."""

from collections.abc import Iterator
from contextlib import suppress
from typing import Final

from crdt.errors import ConflictError, NotFoundError, PeerError
from crdt.ids import DeviceId
from crdt.keys.crypto import person_keys
from crdt.keys.phrase import parse_phrase
from crdt.roster.escrow import unseal_signing_key
from crdt.roster.member_requests import MemberRequest, RequestKind
from crdt.roster.rules import is_removal_consent
from daemon.spaces.open_space import (
    RunningSpace,
    ask_admins,
    has_caught_up,
    is_admin,
    is_admitted,
)
from daemon.spaces.person import PersonSpaces
from daemon.spaces.records import device_field
from daemon.spaces.recovering import recover_space
from daemon.spaces.roles import remove_present
from daemon.sync.devices.status_messages import WAITS_FOR_ADMIN
from daemon.system.attention import Attention
from fractality_client.messages import Message

_STILL_READS: Final = Message(
    "attention.still_reads", "it is revoked, but can still read this space"
)
_WAITS_FOR_DEVICE: Final = Message(
    "attention.waits_for_device.fix",
    "This waits until another of your devices in that space has synced.",
)
NO_DEVICE_LEFT: Final = Message(
    "attention.no_device_left.fix",
    "No other device of yours is in it. Get it back with 'fractality space follow SPACE"
    " --phrase'. Or have an admin remove you, then run 'fractality space leave SPACE'.",
)


async def remove_revoked(person: PersonSpaces, space: RunningSpace) -> None:
    """Remove revoked devices. Only an admin can remove the devices that they added, so
    any other member asks for that.
    """
    is_informed = bool(_remaining(person, space)) and _knows_own_devices(person)
    if is_admin(space):  # no limit on requests can hold this up
        remaining = _remaining(person, space)
        added = remaining.values() if is_informed else ()
        await remove_present(space, {each for _, each in remaining}.union(*added))
    if remaining := _remaining(person, space):
        kept = sorted(_kept(person, space) - {space.identity.device})
        requests = [MemberRequest(RequestKind.KEEP, each) for each in kept]
        requests += (MemberRequest(RequestKind.REVOKE, each) for _, each in remaining)
        # Before the request: no recovery phrase of a member undoes an admin's removal.
        consents = _removal_consents(person, space)
        await remove_present(space, consents.keys(), consents)
        await ask_admins(space, requests if is_informed else ())
    # Devices that are not in the space learn by this that nothing is pending.
    revoked = {*filter(person.is_revoked, person.records.get(space.space, ()))}
    if done := revoked - _still_in(person, space):
        await person.write({device_field(space.space, each): None for each in done})


async def outrank_revoked(person: PersonSpaces, revoked: DeviceId, words: str) -> None:
    """Repeat the removal of a personal device in the shared spaces, with the phrase.

    That undoes its removal of this device. Where another own device is the remover, or
    an admin is one too, this device joins anew by an escrow.
    """
    seed = person_keys(parse_phrase(words)).recovery_seed
    for space in [*person.spaces.opened]:
        own = person.state.of(space.space).devices
        for device in sorted(each for personal, each in own if personal == revoked):
            with suppress(PeerError, ConflictError):  # its status says what to do
                await _outrank(person, space, device, seed)
        removers = space.mesh.view.holding.roster.removers(space.identity.device)
        if any(each in removers for _, each in own):
            with suppress(ConflictError, NotFoundError):  # as above
                await recover_space(person, space.space, seed)


async def _outrank(
    person: PersonSpaces, space: RunningSpace, device: DeviceId, seed: bytes
) -> None:
    view = space.mesh.view
    roster, sealed = view.holding.roster, person.state.of(space.space).sealed_keys
    # While both are members, `remove_revoked` first fetches the other's last changes.
    is_due = (
        roster.removers(device)
        if is_admitted(space)
        else roster.may_return(space.identity.device, device)
    )
    if is_due and device in sealed:
        signer = unseal_signing_key(sealed[device], view.keys.space, seed)
        await space.devices.revoke(device, signer=signer)


def pending_revocations(
    person: PersonSpaces, space_id: str, space: RunningSpace | None
) -> Iterator[Attention]:
    """Yield the revoked devices that may still read a space."""
    if space is not None:
        pending, fix = _still_in(person, space), WAITS_FOR_ADMIN
    else:
        records = person.records.get(space_id, {}).items()
        pending = {d for d, e in records if person.is_revoked(d) and e.state != "out"}
        fix = _WAITS_FOR_DEVICE if person.others(space_id, "joined") else NO_DEVICE_LEFT
    for name in sorted(map(person.device_name, pending)):
        yield Attention("problem", "revocation", name, _STILL_READS, fix)


def invited_by(
    person: PersonSpaces, space: RunningSpace, device: DeviceId
) -> list[str]:
    """Return the present devices that a personal device has added to a space."""
    view, own, known = space.mesh.view, {device}, set[DeviceId]()
    if view.is_shared:
        own = {e for d, e in person.state.of(space.space).devices if d == device}
        known = _kept(person, space)
    members = (view.holding.roster.members[e] for e in view.other_devices - known)
    return sorted(view.name(each) for each in members if each.inviter in own)


def _knows_own_devices(person: PersonSpaces) -> bool:
    """Whether the records of the person's devices have arrived; reloads them.

    A new or restored device gets the roster first. It would take an own device that a
    revoked one has added to a space for a thief's.
    """
    view = person.personal.mesh.view
    has_heard_all = all(map(view.holding.vector.get, view.other_devices))
    is_known = has_heard_all or has_caught_up(person.personal)
    person.read()
    return is_known


def _removal_consents(
    person: PersonSpaces, space: RunningSpace
) -> dict[DeviceId, bytes]:
    """Return the valid consents of revoked devices, by their ids in the space."""
    view = space.mesh.view
    return {
        record.device: record.removal_consent
        for personal, record in person.records.get(space.space, {}).items()
        if person.is_revoked(personal) and (member := view.member(record.device))
        if is_removal_consent(record.removal_consent, member, view.keys.space)
    }


def _kept(person: PersonSpaces, space: RunningSpace) -> set[DeviceId]:
    known = person.state.of(space.space).devices
    return {each for personal, each in known if not person.is_revoked(personal)}


def _remaining(
    person: PersonSpaces, space: RunningSpace
) -> dict[tuple[DeviceId, DeviceId], set[DeviceId]]:
    """Map each revoked device's (personal id, id in the space) to its present or
    pending devices: itself and those that it added.
    """
    devices, own = space.mesh.view.member_devices, space.identity.device
    kept = _kept(person, space) | {own}
    possible = devices.siblings(own) | space.mesh.view.other_devices
    found = {
        (personal, each): devices.brought_in(each, kept) & possible
        for personal, each in sorted(person.state.of(space.space).devices)
        if person.is_revoked(personal) and each != own
    }
    return {ids: left for ids, left in found.items() if left}


def _still_in(person: PersonSpaces, space: RunningSpace) -> set[DeviceId]:
    present, remaining = (
        {*space.mesh.view.holding.roster.ranked},
        _remaining(person, space),
    )
    return {personal for (personal, _), left in remaining.items() if left & present}
