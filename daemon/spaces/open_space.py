"""The parts of an open space that this package uses, and changes of its roster."""

import asyncio
from collections.abc import Callable, Iterable
from contextlib import suppress
from functools import partial
from itertools import filterfalse
from pathlib import Path
from typing import Final, Protocol

from crdt.keys.identity import Identity
from crdt.read_model.graph_reader import GraphReader
from crdt.roster.escrow import SpaceAccess
from crdt.roster.member_names import member_of
from crdt.roster.member_requests import MemberRequest, with_requests
from crdt.roster.membership import Membership
from daemon.core.writer.owner import Owner
from daemon.notes.folders.notes_folders import NotesFolders
from daemon.notes.folders.report import NotesFolderReport
from daemon.sync.devices.mesh import Mesh
from daemon.sync.devices.overview import Overview

CATCH_UP_SECONDS: Final = 15
"""How long a restored folder waits for newer notes, which its files may match."""


class RunningSpace(Protocol):
    """The personal space or a shared one."""

    space: str
    identity: Identity
    owner: Owner
    reader: GraphReader
    notes_folders: NotesFolders

    @property
    def wall_ms(self) -> Callable[[], int]:
        """The wall clock, in milliseconds."""

    @property
    def mesh(self) -> Mesh:
        """The space's connections to other devices."""

    @property
    def devices(self) -> Overview:
        """The sync status of the space's devices."""


def is_admitted(space: RunningSpace) -> bool:
    """Whether this device was added to a space, and not removed."""
    own = space.mesh.view.member(space.identity.device)
    return own is not None and not own.is_removed


def is_admin(space: RunningSpace) -> bool:
    """Whether this device may add and remove others."""
    own = space.mesh.view.member(space.identity.device)
    return own is not None and own.may_admit


def has_caught_up(space: RunningSpace) -> bool:
    """Whether this device has all changes that a peer, relay or folder announced."""
    heard = [each for each in space.devices.others() if each.last_ack_ms is not None]
    is_installing = space.owner.replica.installation is not None
    return bool(heard) and not is_installing and not any(e.pending_in for e in heard)


def may_catch_up(space: RunningSpace) -> bool:
    """Whether a restored device may soon get newer changes from somebody.

    The device that made the backup is among the others, but is probably lost.
    """
    view = space.mesh.view
    if space.devices.is_paused or len(view.others) < 2:
        return False
    sessions = filter(None, (view.record(each).pending for each in view.others))
    is_installing = space.owner.replica.installation is not None
    return is_installing or all(each.lacking_here for each in sessions)


def own_member(space: RunningSpace) -> str:
    """Return the name by which the other members know this person."""
    name = space.mesh.view.member_name(space.identity.device)
    return name or member_of(space.identity.device_name)


def vault_around(personal: RunningSpace, path: Path) -> NotesFolderReport | None:
    """Return the personal notes folder that contains a path."""
    vaults = personal.notes_folders.reports()
    return next((each for each in vaults if Path(each.path) in path.parents), None)


async def change_roster(
    space: RunningSpace, make: Callable[[Membership], Membership]
) -> None:
    """Store and send the roster statements that `make` adds. Raises `ConflictError`."""
    change = await space.owner.run(lambda e: e.make_statements(make, space.wall_ms()))
    if change.statements or change.has_new_keys:
        space.mesh.roster_changed(change)


async def ask_admins(space: RunningSpace, requests: Iterable[MemberRequest]) -> None:
    """Send the admins the `requests` that this device has not sent yet."""
    made = space.mesh.view.member_devices.requests[space.identity.device]
    if new := [each for each in requests if each not in made]:
        await change_roster(space, partial(with_requests, requests=new))


def access_to(space: RunningSpace) -> SpaceAccess:
    """Return the keys, roster and addresses with which a device opens a space."""
    identity, mesh = space.identity, space.mesh
    # A removed device announces no other one, but its next key needs them.
    devices = filterfalse(mesh.view.is_relay, mesh.view.holding.roster.ranked)
    known = ((e, str(at)) for e in devices for at in mesh.device_addresses.known(e))
    return SpaceAccess(
        identity.person_name,
        identity.person_public_key,
        identity.person_secret,
        space.owner.replica.keys,
        tuple(each.encoded for each in mesh.view.holding.roster.statements),
        tuple(dict.fromkeys((*mesh.device_addresses.announcement().addresses, *known))),
    )


async def wait_while(is_busy: Callable[[], bool], seconds: float) -> None:
    """Poll until `is_busy` returns False, for at most `seconds`."""
    with suppress(TimeoutError):
        async with asyncio.timeout(seconds):
            while is_busy():  # noqa: ASYNC110  # no single event tells
                await asyncio.sleep(0.05)
