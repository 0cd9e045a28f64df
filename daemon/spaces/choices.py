"""Joins or leaves one of the person's shared spaces on this device, on request."""

from contextlib import suppress
from typing import Final

from msgspec.structs import replace

from crdt.errors import ConflictError, NotFoundError
from crdt.keys.crypto import person_keys
from crdt.keys.phrase import parse_phrase
from crdt.roster.member_requests import retirement
from daemon.spaces.following import expelled_devices
from daemon.spaces.installing import install_device, is_stuck_as_reader
from daemon.spaces.open_space import RunningSpace, ask_admins, is_admitted, wait_while
from daemon.spaces.person import PersonSpaces
from daemon.spaces.records import device_field
from daemon.spaces.recovering import recover_space
from daemon.spaces.revoking import NO_DEVICE_LEFT
from daemon.spaces.roles import successor_of
from daemon.spaces.spaces import UNKNOWN_SPACE

_SEND_SECONDS: Final = 3.0


async def choose_to_follow(
    person: PersonSpaces, space_id: str, words: str | None, *, discards: bool
) -> None:
    """Join a space through another of the person's devices, or with the recovery
    phrase.

    With `discards`, a removed copy is deleted first. Raises a `RefusedError`.
    """
    if space_id not in person.spaces and space_id not in person.records:
        raise NotFoundError(UNKNOWN_SPACE)
    held, local = await person.spaces.find(space_id), person.state.of(space_id)
    space = held.served if held else None
    if space is not None and is_admitted(space):
        local.cleared.update(expelled_devices(person, space))
        return
    successor = successor_of(space) if space else None
    if words is not None:
        seed = person_keys(parse_phrase(words)).recovery_seed
        await recover_space(person, space_id, seed)
        return
    if successor is None and not person.others(space_id, "joined"):
        raise ConflictError(NO_DEVICE_LEFT)
    if held is not None and discards:
        if space is not None and is_stuck_as_reader(space):
            local.discarded = {*local.paths}
        await person.spaces.delete(held)
        local.paths.clear()
    if successor is not None:
        await install_device(person.spaces, successor, person.personal.wall_ms())
    else:
        local.choice, local.seed = "follow", None


async def leave_space(person: PersonSpaces, space_id: str) -> None:
    """Delete this device's copy of a space, and do not rejoin it automatically."""
    held = await person.spaces.find(space_id)
    local = person.state.of(space_id)
    local.choice, local.seed, local.has_followed = "out", None, False
    local.paths.clear()
    await person.save()
    sent = await _retire(held.served) if held and held.served else 0
    if held is not None:
        await person.spaces.delete(held)
    if (own := person.own(space_id)) is not None and own.state != "out":
        out = replace(
            own, state="out", sent=sent, escrow=b"", escrow_tag=b"", welcomes={}
        )
        await person.publish(space_id, out)
    if not person.others(space_id, "joined"):
        revoked = filter(person.is_revoked, person.records.get(space_id, ()))
        fields = [device_field(space_id, each) for each in revoked]
        fields += (each.field for each in person.folders if each.space == space_id)
        if fields:
            await person.write(dict.fromkeys(fields))


async def forget_folders(person: PersonSpaces, space: RunningSpace) -> None:
    """Delete the `FolderRecord` of each folder of a space that was removed here.
    Devices that still sync it write the record again.
    """
    sources = {each.source for each in space.notes_folders.reports()}
    removed = person.state.of(space.space).paths.keys() - sources
    records = (e for e in person.folders if e.space == space.space)
    if fields := [each.field for each in records if each.source in removed]:
        await person.write(dict.fromkeys(fields))


async def _retire(space: RunningSpace) -> int:
    """Request this device's removal; return the sequence of its last envelope that
    another device has.
    """
    mesh, own = space.mesh, space.identity.device
    sent = max(
        (mesh.view.record(e).vector.get(own, 0) for e in mesh.view.others), default=0
    )
    if mesh.view.others:
        with suppress(ConflictError):  # an admin can still remove it
            await ask_admins(space, [retirement(own, sent)])
        await wait_while(
            lambda: (
                not all(
                    map(mesh.has_agreed, mesh.connections.linked & mesh.view.others)
                )
            ),
            _SEND_SECONDS,
        )
    return sent
