"""Exchanges statements, envelopes and checkpoints through one transfer folder.

Specification: docs/protocol/folder.md. Each step rescans the folder, reads the data
that this device lacks, then writes the data that the folder lacks. Rules of this file:

1. A file is written before the manifest that lists it, and deleted long after the last
   manifest that listed it: folders may sync out of order. Erased content goes at once.
2. A folder error ends only the current step. Data read until then is durable.
3. A device whose home was copied writes nothing: others could not tell the two apart.
4. The folder must serve the newest member, so it lacks what only closed epochs have.
"""

import logging
from collections.abc import Awaitable, Callable, Mapping, Sequence
from typing import Final, Protocol

import msgspec

from crdt.envelopes.confirmation import Confirmation, ConfirmedFiles
from crdt.errors import PeerError
from crdt.ids import DeviceId, SpaceId
from crdt.keys.crypto import SigningKey
from crdt.vectors import VersionVector, covers
from daemon.sync.store_and_forward.disk import FolderFault, FolderFaultError
from daemon.sync.store_and_forward.sealed_folder import SealedFolder
from daemon.sync.transfer_folders.manifests import FolderManifests
from transport.folder_sync.manifest import (
    CheckpointFiles,
    EnvelopeFile,
    Manifest,
    StoredFile,
    confirmation_of,
    held_vector,
    sign_manifest,
)
from transport.folder_sync.reading import (
    needed_checkpoint,
    next_envelopes,
    next_statements,
)
from transport.folder_sync.sealed_file import FILE_BYTES, FileKind, bundles
from transport.folder_sync.view import FolderView, available, view_of
from transport.folder_sync.writing import (
    ErasedFiles,
    is_checkpoint_due,
    is_covered,
    kept_checkpoint,
    kept_envelopes,
    lacking,
    mergeable,
)
from transport.protocol import PROTOCOL

logger = logging.getLogger(__name__)

SETTLING_MS: Final = 60_000
"""Delay before writing envelopes whose authors use the folder: they usually do it."""
LATE_MS: Final = 600_000
"""A file that another device lists counts as lost if it is missing for this long."""
RETRY_MS: Final = 60_000
"""Delay before an unusable file is reread, or a write to a full disk is retried."""
SPARE_MS: Final = 300_000
"""Files stay for this time after they were replaced."""
WRITE_MS: Final = 15_000
"""Minimum time between two manifests of this device, unless a caller waits."""


class LocalState(msgspec.Struct, frozen=True):
    """The state of this device that a folder needs."""

    vector: VersionVector
    """The envelopes that are durable here."""
    roster: bytes
    """Fingerprint of all accepted statements."""
    members: frozenset[DeviceId]
    """All present members, this device included."""
    readers: Sequence[VersionVector]
    """The known version vectors of the other devices that read."""
    epoch: bytes
    """Id of the present epoch."""
    may_write: bool
    """Whether this device is a member, and no copy of it writes in its name."""
    may_give_checkpoint: bool
    chainless: frozenset[DeviceId] = frozenset()
    """Removed devices of which envelopes do not count any more."""
    erased: ErasedFiles | None = None
    """The files with content that this device has scrubbed."""
    attachments: ConfirmedFiles | None = None
    """None until the attachments of this device are listed."""
    closed: frozenset[bytes] = frozenset()
    """Ids of the earlier epochs whose keys the newest member lacks."""
    unreadable: frozenset[bytes] = frozenset()
    """Ids of the closed epochs whose keys this device lacks."""


class FolderPort(Protocol):
    """The replica of this device, as the exchange with a folder uses it.

    When a `keep_` method returns, its data is durable or was refused. These methods
    raise `PeerError` for data that no honest device writes.
    """

    def state(self) -> LocalState:
        """Return this device's current state."""

    def digest(self, epoch: bytes) -> bytes | None:
        """Return the graph's digest, hashed with the key of the epoch with this id.

        Returns None without that key, or if some changes are not sealed yet.
        """

    def heard(self, device: DeviceId, confirmation: Confirmation) -> None:
        """Record the confirmation in another device's manifest."""

    async def keep_statements(
        self, writer: DeviceId, statements: Sequence[bytes]
    ) -> None:
        """Store statements that are valid."""

    async def keep_envelopes(
        self, writer: DeviceId, envelopes: Sequence[bytes]
    ) -> None:
        """Store envelopes that are valid."""

    async def keep_checkpoint(
        self, count: int, read: Callable[[int], Awaitable[Sequence[bytes]]]
    ) -> None:
        """Install a checkpoint, unless another one is on its way.

        Its parts are in `count` files, which `read` reads.
        """

    async def statements(self) -> Sequence[bytes]:
        """Return all accepted statements, parents first."""

    async def envelopes(
        self, device: DeviceId, after: int, max_bytes: int
    ) -> Sequence[bytes]:
        """Return envelopes that follow number `after`, at least one if it is stored."""

    async def checkpoint(
        self, store: Callable[[Sequence[bytes]], Awaitable[None]]
    ) -> VersionVector:
        """Write a checkpoint via `store`; return a version vector that it covers."""


class FolderStanding(msgspec.Struct, frozen=True):
    """The state of a transfer folder after the last exchange."""

    fault: FolderFault | None = None
    complete: tuple[VersionVector, bytes] | None = None
    """This device's version vector and roster, if the folder alone has all of them."""
    late: int = 0
    """How many files are listed and have not arrived."""
    newer: Mapping[DeviceId, int] = {}
    """The devices that write there with a higher protocol number, and their numbers."""
    is_copied: bool = False
    """Whether another device writes there in the name of this one."""
    devices: frozenset[DeviceId] = frozenset()
    """The other devices that use the folder."""
    given: tuple[VersionVector, bytes] | None = None
    """The version vector and roster that this device confirms in the folder, limited to
    the data that the folder has.
    """
    scrubbed: ErasedFiles | None = None
    """The erased files that are gone from the folder, whichever device wrote them."""
    not_downloaded: tuple[str, ...] = ()
    """Files that this device needs, and that are only in the cloud."""


class _Memory(msgspec.Struct):
    """State kept between steps, to save work and to detect late files."""

    tried: set[bytes] = set()
    """Names of recently read files, skipped until they grow or `RETRY_MS` passes."""
    tried_ms: int = 0
    missing_ms: dict[bytes, int] = {}
    """Since when each listed file is missing."""
    next_write_ms: int = 0
    settled: VersionVector = {}
    """The envelopes that this device has had for at least `SETTLING_MS`. It is empty at
    the start, when the folder's newest files may not have synced yet.
    """
    settling: VersionVector = {}
    settling_ms: int | None = None
    heard: dict[DeviceId, int] = {}
    """The number of the last manifest of each device that was passed on."""
    erased: ErasedFiles | None = None
    """The erased files as of the present step."""
    deleted: ErasedFiles | None = None
    """The value of `erased` when this device last deleted its own affected files."""


class FolderExchange:
    """Syncs this device with one transfer folder, one `step` at a time."""

    def __init__(
        self,
        folder: SealedFolder,
        port: FolderPort,
        space: SpaceId,
        signer: SigningKey,
        device: DeviceId,
        *,
        wall_ms: Callable[[], int],
        awake_ms: Callable[[], int],
    ) -> None:
        """`signer` signs the manifests of this `device`."""
        self._folder = folder
        self._port = port
        self._space = space
        self._signer = signer
        self._device = device
        self._wall_ms = wall_ms
        self._awake_ms = awake_ms
        self._manifests = FolderManifests(folder, space, device)
        self._memory = _Memory()

    async def step(self, *, is_urgent: bool = False) -> FolderStanding:
        """Read the data that this device lacks, then write the data the folder lacks.

        `is_urgent` writes at once, without waiting to batch changes.
        """
        try:
            await self._look()
            await self._take()
            self._pass_on()  # statements may have added their writers
        except FolderFaultError as error:
            return FolderStanding(error.fault)
        fault, erased = None, self._port.state().erased
        if erased != self._memory.erased:
            self._memory.erased, self._memory.next_write_ms = erased, 0
        if self._port.state().may_write and not self._manifests.is_copied:
            try:
                await self._write_missing(is_urgent=is_urgent)
            except FolderFaultError as error:
                fault = error.fault
                self._memory.next_write_ms = self._awake_ms() + RETRY_MS
            await self._tidy(0 if fault is FolderFault.FULL else SPARE_MS)
        view = self._view()
        return FolderStanding(
            fault,
            self._complete(view),
            len(view.missing()),
            self._manifests.newer,
            self._manifests.is_copied,
            frozenset(view.manifests) - {self._device},
            self._given(view),
            self._scrubbed(view),
            tuple(self._folder.not_downloaded),
        )

    def _scrubbed(self, view: FolderView) -> ErasedFiles | None:
        erased = self._memory.erased
        if erased is None or (self._folder.own and self._memory.deleted != erased):
            return None
        if self._folder.not_downloaded:  # a manifest among them may list erased files
            return None
        listed = (erased.to_replace(each) for each in view.manifests.values())
        return erased if all(each is None for each in listed) else None

    def _given(self, view: FolderView) -> tuple[VersionVector, bytes] | None:
        own = view.manifests.get(self._device)
        if own is None or not all(map(view.is_here, own.statements)):
            return None
        there = available(view)
        held = held_vector(own).items()
        return {each: min(n, there.get(each, 0)) for each, n in held}, own.roster

    def _complete(self, view: FolderView) -> tuple[VersionVector, bytes] | None:
        state = self._port.state()
        has_roster = any(
            manifest.roster == state.roster
            and all(map(view.is_here, manifest.statements))
            for manifest in view.manifests.values()
        )
        if has_roster and covers(available(view.without(state.closed)), state.vector):
            return state.vector, state.roster
        return None

    async def _look(self) -> None:
        """List the folder, and read and record new manifests."""
        now_ms, memory = self._awake_ms(), self._memory
        memory.tried -= await self._folder.look()
        if now_ms - memory.tried_ms >= RETRY_MS:
            memory.tried.clear()
            self._folder.forget_failures()
            memory.tried_ms = now_ms
        await self._manifests.look(self._port.state().members, self._wall_ms())
        missing = {each.name for each in self._view().missing()}
        memory.missing_ms = {
            each: memory.missing_ms.get(each, now_ms) for each in missing
        }
        self._settle(now_ms)
        self._pass_on()

    def _settle(self, now_ms: int) -> None:
        memory = self._memory
        if memory.settling_ms is None or now_ms - memory.settling_ms >= SETTLING_MS:
            memory.settled, memory.settling = memory.settling, self._port.state().vector
            memory.settling_ms = now_ms

    def _pass_on(self) -> None:
        """Report other devices' new confirmations to the `FolderPort`."""
        for device, manifest in self._view().manifests.items():
            is_new = self._memory.heard.get(device) != manifest.number
            if device != self._device and is_new:
                self._memory.heard[device] = manifest.number
                self._port.heard(device, confirmation_of(manifest))

    def _found(self) -> frozenset[tuple[bytes, int]]:
        """Return name and size of each file; a placeholder counts as its whole file."""
        placeholders = self._folder.placeholders
        if not placeholders:
            return self._folder.sizes
        listed = (file for each in self._manifests.all for file in each.files)
        whole = {(each.name, each.size) for each in listed if each.name in placeholders}
        return self._folder.sizes | whole

    def _view(self) -> FolderView:
        now_ms, missing_ms = self._awake_ms(), self._memory.missing_ms
        return view_of(
            self._manifests.all,
            self._found(),
            self._device,
            self._port.state().members,
            [each for each in missing_ms if now_ms - missing_ms[each] >= LATE_MS],
            chainless=self._port.state().chainless,
        )

    def _readable(self) -> FolderView:
        return self._view().without(self._port.state().unreadable)

    async def _take(self) -> None:
        """Read the data this device lacks; statements first, as they carry keys."""
        while await self._take_statements() or await self._take_envelopes():
            pass
        found = needed_checkpoint(self._readable(), self._port.state().vector)
        if found is None or found.files[0].name in self._memory.tried:
            return
        files = found.files
        self._memory.tried.add(files[0].name)

        async def read(index: int) -> Sequence[bytes]:
            return await self._folder.open(files[index].name, FileKind.CHECKPOINT)

        try:
            await self._port.keep_checkpoint(len(files), read)
        except PeerError as error:
            logger.warning(
                "ignored a checkpoint in a transfer folder: %s", type(error).__name__
            )
        while await self._take_envelopes():
            pass

    async def _take_statements(self) -> bool:
        """Read one file that may have new statements; return whether there was one."""
        roster, memory = self._port.state().roster, self._memory
        manifests = self._manifests.all
        found = next_statements(manifests, self._found(), roster, memory.tried)
        if found is None:
            return False
        writer, file = found
        memory.tried.add(file.name)
        try:
            statements = await self._folder.open(file.name, FileKind.STATEMENTS)
            await self._port.keep_statements(writer, statements)
        except PeerError as error:
            logger.warning(
                "ignored statements in a transfer folder: %s", type(error).__name__
            )
        return True

    async def _take_envelopes(self) -> bool:
        """Read one file that has new envelopes; return whether there was one."""
        held = self._port.state().vector
        found = next_envelopes(self._readable(), held, self._memory.tried)
        if found is None:
            return False
        writer, file = found
        self._memory.tried.add(file.name)
        known = held.get(DeviceId(file.device), 0) + 1 - file.first
        try:
            envelopes = await self._folder.open(file.name, FileKind.ENVELOPES)
            await self._port.keep_envelopes(writer, envelopes[known:])
        except PeerError as error:
            logger.warning(
                "ignored envelopes in a transfer folder: %s", type(error).__name__
            )
        return True

    async def _write_missing(self, *, is_urgent: bool) -> None:
        """Write the data that the folder lacks, then a manifest if anything changed."""
        now_ms, memory = self._awake_ms(), self._memory
        if now_ms < memory.next_write_ms and not is_urgent:
            return
        state = self._port.state()
        view, vector = self._view().without(state.closed), state.vector
        own = view.manifests.get(self._device)
        awaited = view.manifests.keys() - {self._device}
        settled = {
            each: memory.settled.get(each, 0) if each in awaited else count
            for each, count in vector.items()
        }
        following = await self._next_manifest(
            state, view, own or self._empty_manifest(), vector if is_urgent else settled
        )
        if own is not None and _same(own, following):
            return
        memory.next_write_ms = now_ms + WRITE_MS
        records = sign_manifest(following, self._signer)
        file = await self._folder.write(FileKind.MANIFEST, records)
        self._manifests.add(file.name, following)

    async def _tidy(self, spare_ms: int) -> None:
        """Delete own files that no manifest of this device has listed for a while."""
        own = self._view().manifests.get(self._device)
        listed = set[bytes]() if own is None else {each.name for each in own.files}
        listed |= set() if own is None else self._manifests.names(own)
        erased = self._memory.erased
        is_replaced = (
            erased is not None
            and erased != self._memory.deleted
            and (own is None or erased.to_replace(own) is None)
        )
        now_ms = self._awake_ms()
        await self._folder.tidy(listed, now_ms, 0 if is_replaced else spare_ms)
        if is_replaced and self._folder.own <= listed:
            self._memory.deleted = erased

    def _empty_manifest(self) -> Manifest:
        """Return the manifest of a device that has no file in the folder yet."""
        return Manifest(
            protocol=PROTOCOL,
            space=self._space,
            public_key=self._signer.public_key,
            number=0,
            held={},
            epoch=bytes(16),
            digest=None,
            roster=bytes(32),
            statements=(),
            checkpoint=None,
            envelopes=(),
            missing=(),
        )

    async def _next_manifest(
        self, state: LocalState, view: FolderView, own: Manifest, held: VersionVector
    ) -> Manifest:
        """Write the files that the folder lacks; return a manifest that lists them.

        `held` are the envelopes that should be in the folder.
        """
        roster, statements = state.roster, own.statements
        if own.roster != roster or not all(map(view.is_here, statements)):
            statements = await self._write_statements()
        checkpoint = kept_checkpoint(view, own)
        envelopes = kept_envelopes(view, own, state.readers)
        is_due = is_checkpoint_due(view, self._device)
        erased = self._memory.erased
        if erased is not None and (needed := erased.to_replace(own)) is not None:
            is_there = is_covered(view, needed)
            if is_there or state.may_give_checkpoint:
                envelopes = tuple(each for each in envelopes if not erased.has(each))
                is_due = is_due or not is_there
        if not is_due:
            envelopes, is_due = await self._write_envelopes(view, envelopes, held)
        if is_due and state.may_give_checkpoint:
            checkpoint = await self._write_checkpoint()
        now = self._port.state()
        return msgspec.structs.replace(
            own,
            protocol=PROTOCOL,
            number=max(own.number + 1, self._wall_ms()),
            held=dict(now.vector),
            epoch=state.epoch,  # a later one would hide that its files are closed
            digest=self._port.digest(state.epoch),
            roster=roster,
            statements=statements,
            checkpoint=checkpoint,
            envelopes=envelopes,
            missing=tuple(sorted(view.late)),
            attachments=now.attachments or own.attachments,
        )

    async def _write_statements(self) -> tuple[StoredFile, ...]:
        records = bundles(await self._port.statements())
        return tuple(
            [await self._folder.write(FileKind.STATEMENTS, each) for each in records]
        )

    async def _write_envelopes(
        self, view: FolderView, files: tuple[EnvelopeFile, ...], held: VersionVector
    ) -> tuple[tuple[EnvelopeFile, ...], bool]:
        """Write the envelopes that the folder lacks; return our envelope files.

        Also returns whether any were already pruned, so that a checkpoint is needed.
        """
        is_pruned = False
        for device, start in lacking(view, held).items():
            after = start
            while after < held[device]:
                new = await self._port.envelopes(device, after, FILE_BYTES)
                if not new:
                    is_pruned = True
                    break
                files = await self._add(files, device, after, new)
                after += len(new)
        return files, is_pruned

    async def _add(
        self,
        files: tuple[EnvelopeFile, ...],
        device: DeviceId,
        after: int,
        new: Sequence[bytes],
    ) -> tuple[EnvelopeFile, ...]:
        """Write a file with new envelopes, joined with small files before them."""
        old = mergeable(files, device, after, sum(map(len, new)))
        records = list[bytes]()
        try:
            for each in old:
                records += await self._folder.open(each.name, FileKind.ENVELOPES)
        except PeerError:
            old, records = (), []
        first = after + 1 - len(records)
        records += new
        file = await self._folder.write(FileKind.ENVELOPES, records)
        last = after + len(new)
        added = EnvelopeFile(file.name, file.size, device, first, last)
        return (*(each for each in files if each not in old), added)

    async def _write_checkpoint(self) -> CheckpointFiles:
        files: list[StoredFile] = []

        async def store(parts: Sequence[bytes]) -> None:
            files.append(await self._folder.write(FileKind.CHECKPOINT, parts))

        covered = await self._port.checkpoint(store)
        return CheckpointFiles(dict[bytes, int](covered.items()), tuple(files))


def _same(own: Manifest, following: Manifest) -> bool:
    """Whether a new manifest would say nothing new."""
    return msgspec.structs.replace(following, number=own.number) == own
