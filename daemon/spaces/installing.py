"""Gives this device a copy of a space, or gives its copy a new device key.

Rule: an existing copy keeps its folders, its tokens and its unsent changes.
"""

import asyncio
import secrets
from pathlib import Path
from typing import Any, Final

from msgspec.structs import replace

from crdt.errors import ConflictError
from crdt.ids import DeviceId, format_id
from crdt.keys.identity import Identity
from crdt.replica.replica import Replica
from crdt.replica.restore import replace_device
from crdt.roster.escrow import SpaceAccess
from crdt.roster.member_requests import next_identity
from crdt.roster.membership import Membership
from crdt.roster.statement import decode_statement
from crdt.roster.statement_kinds import Role
from crdt.store.database import Database
from crdt.store.sqlite_errors import store_errors
from daemon.core.home.home import locked
from daemon.core.home.home_exchange import NewDevice, write_contacts, write_device
from daemon.core.home.setup import Secrets, load_secrets
from daemon.spaces.open_space import RunningSpace
from daemon.spaces.spaces import SharedSpace, SharedSpaces
from fractality_client.messages import Message

_UNSENT: Final = Message(
    "space.reader_unsent",
    "You were made a reader before your last changes arrived, so this device may no"
    " longer send them. Export what you need, then discard them: 'fractality space"
    " follow SPACE --force'.",
)


def device_with(access: SpaceAccess, identity: Identity) -> NewDevice:
    """Return the initial data for a new device's store. Raises a `PeerError`."""
    own = Membership.of(identity, access.keys, map(decode_statement, access.statements))
    addresses = [(DeviceId(device), text) for device, text in access.addresses]
    held, statements = Secrets(identity, own.keys), own.roster.statements
    return NewDevice(held, statements, addresses, sponsor=access.identity)


def has_unaccepted(replica: Replica) -> bool:
    """Whether this removed device has changes after its cut, which others refuse."""
    own = replica.roster.member(replica.identity.device)
    if own is None or not own.is_removed:
        return False
    is_ahead = replica.vector.get(own.device, 0) > (own.accepted_through or 0)
    return is_ahead or replica.seal_due_ms is not None


def is_stuck_as_reader(space: RunningSpace) -> bool:
    """Whether unsent changes keep this device from taking its new role of a reader."""
    view, device = space.mesh.view, space.identity.device
    old, new = view.member(device), view.member(next_identity(space.identity).device)
    if not (old and new and view.member_devices.is_replaced(device)) or new.may_write:
        return False
    return view.holding.vector.get(device, 0) > (old.accepted_through or 0)


async def check_role_fits(space: RunningSpace, role: Role) -> None:
    """Raise `ConflictError` if a copy has changes that this role could not send."""
    if not role.may_write and await space.owner.run(has_unaccepted):
        raise ConflictError(_UNSENT, "force")


async def install_device(
    spaces: SharedSpaces[Any], made: NewDevice, now_ms: int
) -> SharedSpace[Any]:
    """Open a space as a new device. Raises `ConflictError` or a `StoreError`."""
    space_id, held = format_id(made.held.keys.space), made.held
    space = await spaces.find(space_id)
    if space is None:
        async with spaces.unfinished() as folder:
            await asyncio.to_thread(write_device, folder, spaces.key, made, now_ms)
            return await spaces.add(space_id, folder)
    new = Membership.of(held.identity, held.keys, made.statements)
    if space.served and space.served.identity.person != held.identity.person:
        spaces.check_room(space_id)  # another roster under the same id
    if space.served is not None and (own := new.roster.member(held.identity.device)):
        await check_role_fits(space.served, own.role)

    def change(folder: Path) -> None:
        with locked(folder), Database(folder, spaces.key) as database:
            former = load_secrets(database.writer)
            Replica(  # its last changes may be in no envelope yet
                database,
                former.identity,
                former.keys,
                randomness=secrets.token_bytes,
                monotonic_ms=lambda: 0,
                is_shared=True,
            ).close()
            with store_errors(), database.writer:
                write_contacts(database.writer, made, now_ms)
            epochs = tuple(dict.fromkeys((*former.keys.epochs, *new.keys.epochs)))
            keys = replace(new.keys, epochs=epochs)  # nobody gives closed ones again
            kept = Membership.of(held.identity, keys, made.statements, new.roster)
            replace_device(database, former.identity.device, kept)

    return await spaces.reopen(space, change)
