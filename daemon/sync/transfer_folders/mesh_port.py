"""Connects the exchange with a folder to this device's replica and its sessions.

Rule: this file only translates, as `daemon.sync.devices.sync_port` does for links. What
comes by a folder passes the same checks, and counts the same, as what comes by a link.
"""

from collections.abc import Awaitable, Callable, Sequence
from typing import Final

import msgspec

from crdt.envelopes.confirmation import Confirmation, digest_tag
from crdt.ids import DeviceId
from crdt.vectors import VersionVector, merged
from daemon.core.writer.owner import Owner
from daemon.sync.devices.mesh import Mesh
from daemon.sync.devices.sync_port import ReplicaOfPeer
from daemon.sync.transfer_folders.exchange import LocalState
from transport.folder_sync.sealed_file import bundles
from transport.folder_sync.writing import ErasedFiles
from transport.space_sync.actions import KeepCheckpointParts

_PARTS_AT_ONCE: Final = 4
"""Parts of a checkpoint that are merged in one transaction."""


def erased_files(mesh: Mesh) -> ErasedFiles | None:
    """Return which files hold scrubbed content, or texts from before a new member."""
    erased, withheld = mesh.scrub.erased, mesh.scrub.withheld
    if erased is None:
        return ErasedFiles(withheld, withheld) if withheld else None
    return ErasedFiles(
        merged(erased.envelopes, withheld), merged(erased.erasures, withheld)
    )


class MeshPort(msgspec.Struct, frozen=True):
    """The replica of this device as the exchange with one folder uses it."""

    mesh: Mesh
    owner: Owner
    folder: DeviceId
    """A random id that stands for the folder as the sender of a checkpoint."""
    path: str

    def state(self) -> LocalState:
        view = self.mesh.view
        here, roster = view.this_device, view.holding.roster
        own = roster.member(here.device)
        keys = self.owner.replica.keys
        closed = self.owner.replica.roster.closed - {keys.present_epoch.id}
        return LocalState(
            vector=here.vector,
            roster=roster.fingerprint,
            members=view.others | {here.device},
            readers=[
                view.record(each).vector
                for each in view.others
                if roster.members[each].may_read
            ],
            epoch=keys.present_epoch.id,
            may_write=not here.is_removed and here.device not in here.forked,
            may_give_checkpoint=own is not None and own.may_write,
            chainless=roster.chainless,
            erased=erased_files(self.mesh),
            attachments=self.mesh.confirmations.own_files(),
            closed=closed,
            unreadable=closed - {each.id for each in keys.epochs},
        )

    def digest(self, epoch: bytes) -> bytes | None:
        """Return the graph's digest hashed with an epoch's key, if both are known."""
        key, digest = (
            self.owner.replica.keys.epoch(epoch),
            self.mesh.view.holding.digest,
        )
        return digest_tag(key, digest) if key is not None and digest else None

    def heard(self, device: DeviceId, confirmation: Confirmation) -> None:
        """Record the confirmation in another device's manifest."""
        self.mesh.confirmations.hear(device, confirmation, self.path)

    async def keep_statements(
        self, writer: DeviceId, statements: Sequence[bytes]
    ) -> None:
        """Store statements that are valid."""
        await self._replica(writer).keep_statements(statements)

    async def keep_envelopes(
        self, writer: DeviceId, envelopes: Sequence[bytes]
    ) -> None:
        """Store envelopes that are valid."""
        await self._replica(writer).keep(envelopes)

    async def keep_checkpoint(
        self, count: int, read: Callable[[int], Awaitable[Sequence[bytes]]]
    ) -> None:
        """Install a checkpoint, unless another one is on its way."""
        replica = self._replica(self.folder)
        if not replica.admit_checkpoint():
            return
        try:
            for number in range(count):
                parts = await read(number)
                for first in range(0, len(parts), _PARTS_AT_ONCE):
                    some = parts[first : first + _PARTS_AT_ONCE]
                    await replica.keep_checkpoint_parts(
                        KeepCheckpointParts(b"", number, count, some)
                    )
        finally:
            # Its last part has ended the installation. If it did not come, this does.
            if replica.admit_checkpoint():
                replica.deps.checkpoint_taken()

    async def statements(self) -> Sequence[bytes]:
        """Return all accepted statements, parents first."""
        hashes = [each.hash for each in self.mesh.view.holding.roster.statements]
        return await self._replica(self.folder).load_statements(hashes)

    async def envelopes(
        self, device: DeviceId, after: int, max_bytes: int
    ) -> Sequence[bytes]:
        """Return envelopes that follow number `after`, at least one if it is stored."""
        return await self._replica(self.folder).load(device, after, max_bytes)

    async def checkpoint(
        self, store: Callable[[Sequence[bytes]], Awaitable[None]]
    ) -> VersionVector:
        """Write a checkpoint via `store`; return a version vector that it covers."""
        replica, covered = self._replica(self.folder), self.mesh.view.holding.vector
        made = await replica.write_checkpoint(None)
        waiting: list[bytes] = []
        index, total = 0, made.total
        while index < total:
            loaded = await replica.load_checkpoint_part(made.id, index)
            waiting.append(loaded.part)
            index, total = index + 1, loaded.total
            *full, waiting = bundles(waiting)
            for each in full:
                await store(each)
        await store(waiting)
        return covered

    def _replica(self, writer: DeviceId) -> ReplicaOfPeer:
        return self.mesh.replica_of(writer)
