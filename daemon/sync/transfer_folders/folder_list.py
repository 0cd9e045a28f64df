"""The folders through which this device synchronises: a setting of this device alone.

Rules of this file:

1. Each folder has a task of its own, so one that hangs holds up no other.
2. Only the personal space stores a folder for all spaces. The open ones inherit it.
"""

import asyncio
import logging
import os
from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack, suppress
from functools import partial
from pathlib import Path
from typing import Final, Protocol

import msgspec

from crdt.errors import (
    ConflictError,
    FractalityError,
    InvalidError,
    NotFoundError,
    StoreError,
)
from crdt.ids import DeviceId
from crdt.keys.identity import Identity
from crdt.store.settings import TransferFolder, read_folders, write_folders
from daemon.core.clocks import Clocks
from daemon.core.home.migrations.upgrade import check_enrolled
from daemon.core.home.space_folders import home_of
from daemon.core.writer.owner import Owner
from daemon.sync.devices.mesh import Mesh
from daemon.sync.store_and_forward.disk import (
    FolderFault,
    FolderThread,
    checked_folder,
    files_of,
    in_notes_folder,
)
from daemon.sync.store_and_forward.sealed_folder import SealedFolder
from daemon.sync.store_and_forward.visits import Visits
from daemon.sync.transfer_folders.exchange import FolderExchange, FolderStanding
from daemon.sync.transfer_folders.mesh_port import MeshPort, erased_files
from daemon.sync.transfer_folders.report import (
    FolderProgress,
    FolderReport,
    explain_access,
    explain_attachments,
    explain_folder,
    explain_synced,
)
from fractality_client.messages import Message
from transport.containment import report_fault
from transport.file_sync.frames import FileHash
from transport.folder_sync.carried_files import FILES_FOLDER
from transport.folder_sync.sealed_file import folder_keys
from transport.lifetime import RunningPart

logger = logging.getLogger(__name__)

LOOK_SECONDS: Final = 3.0
"""Polling interval. A listing takes under 1 ms on a disk, and a few on a network."""
_SETTLE_SECONDS: Final = 0.005
SILENT_MS: Final = 60_000
"""A folder counts as unresponsive if one file operation takes this long."""
type FolderStep = Callable[[], Awaitable[None]]


class AttachmentCarrier(Protocol):
    """Syncs attachments through the subfolder of one transfer folder."""

    is_out_of_room: bool

    async def step(self) -> None:
        """Read the attachments that this device lacks; write those others lack."""

    def count_missing(self) -> int:
        """Count the local attachments that the transfer folder still needs."""

    def stored(self, sizes: dict[FileHash, int]) -> set[FileHash]:
        """Return the attachments among `sizes` that are whole in the folder."""


class SyncedNotes(Protocol):
    """Knows the notes folders of all spaces, in which no transfer folder may lie."""

    are_spaces_settled: Callable[[], bool]

    def around(self, place: Path) -> str | None:
        """Return the notes folder that holds a resolved path."""


class _Steps(msgspec.Struct):
    """The polling loop of one folder, with its counts of sync requests."""

    visits: Visits
    asked: int = 0
    served: int = 0
    """How many sync requests were followed by a complete step."""

    @property
    def is_wanted(self) -> bool:
        """Whether a sync request is pending, so that writes should not be delayed."""
        return self.served < self.asked

    def ask(self) -> None:
        """Request a sync of the folder now, or right after the running one."""
        self.asked += 1
        self.visits.hurry()


class _Used(msgspec.Struct, eq=False):
    """An active transfer folder, with its polling tasks and last status."""

    folder: TransferFolder
    thread: FolderThread
    exchange: FolderExchange
    inner: SealedFolder
    """The transfer folder's subfolder for attachments."""
    carrier: AttachmentCarrier
    standing: FolderStanding = msgspec.field(default_factory=FolderStanding)
    last_ms: int | None = None
    resolved: Path | None = None
    """Where its path last led: a parent may have become a symbolic link."""
    steps: _Steps = msgspec.field(
        default_factory=lambda: _Steps(Visits("transfer folder sync"))
    )
    inner_steps: _Steps = msgspec.field(
        default_factory=lambda: _Steps(Visits("inner folder sync"))
    )
    tasks: list[asyncio.Task[None]] = []


class TransferFolders(RunningPart):
    """Syncs through all transfer folders, and tracks the status of each."""

    def __init__(
        self,
        home: Path,
        identity: Identity,
        owner: Owner,
        mesh: Mesh,
        clocks: Clocks,
        *,
        carrier_in: Callable[[SealedFolder], AttachmentCarrier],
        personal: TransferFolders | None,
        notes: SyncedNotes,
    ) -> None:
        """`carrier_in` creates the carrier for each attachment subfolder.

        A shared space gets the folders of the personal one as `personal`.
        """
        self._personal = personal
        self._notes = notes
        self.of_shared_spaces: Final[set[TransferFolders]] = set()
        self._inheriting = asyncio.Lock()
        self._home = home
        self._identity = identity
        self._owner = owner
        self._mesh = mesh
        self._clocks = clocks
        self._used: dict[str, _Used] = {}
        self._carrier_in = carrier_in

    async def _start(self, parts: AsyncExitStack) -> None:
        """Start syncing the stored transfer folders."""
        parts.push_async_callback(self._stop)
        stored = await self._owner.run(lambda each: each.read_store(read_folders))
        for folder in stored:
            self._begin(folder)
        if self._personal is not None:
            self._personal.of_shared_spaces.add(self)
            await self.inherit()

    async def _stop(self) -> None:
        """Stop syncing; half-written files are removed at the next start."""
        if self._personal is not None:
            self._personal.of_shared_spaces.discard(self)
        async with self._inheriting:
            for path in list(self._used):
                await self._end(path)

    def for_all_spaces(self) -> dict[str, TransferFolder]:
        """Return the folders that carry all spaces and are not paused, by path."""
        folders = (each.folder for each in self._used.values())
        return {e.path: e for e in folders if e.all_spaces and e.access == "write"}

    async def inherit(self) -> None:
        """Use the personal space's folders for all spaces, which replace own ones."""
        async with self._inheriting:
            if self._personal is None or self not in self._personal.of_shared_spaces:
                return
            wanted, present = self._personal.for_all_spaces(), self.for_all_spaces()
            for path in present.keys() - wanted.keys():
                await self._end(path)
                self._note_devices()
            for path in sorted(wanted.keys() - present.keys()):
                if was_own := path in self._used:
                    await self._end(path)
                self._begin(wanted[path])
                if was_own:
                    with suppress(StoreError):  # the next start replaces it again
                        await self._store()

    def reports(self) -> list[FolderReport]:
        """Return the status of each transfer folder."""
        return [self._report(each) for each in self._used.values()]

    def unscrubbed(self) -> list[str]:
        """Return the paths of folders that may hold content that was scrubbed here.

        That includes the files of other devices, which only these delete.
        """
        erased, is_current = erased_files(self._mesh), self._mesh.scrub.is_current
        if is_current and self._mesh.scrub.erased is None:
            return []
        return [
            path
            for path, each in self._used.items()
            if not is_current or each.standing.scrubbed != erased
        ]

    def sync_now(self) -> None:
        """Scan every folder now, and write pending changes without delay."""
        for each in self._used.values():
            if each.folder.access != "none":
                each.steps.ask()
                each.inner_steps.ask()

    def progress(self) -> list[FolderProgress]:
        """Return each folder's progress since the last `sync_now`."""
        return [
            FolderProgress(
                self._report(each),
                each.standing.given if each.standing.fault is None else None,
                is_served=not each.steps.is_wanted,
                has_files=not each.inner_steps.is_wanted,
                lacks_files=bool(each.carrier.count_missing()),
                is_silent=each.thread.waiting_ms > SILENT_MS,
                waiting_ms=each.thread.waiting_ms,
            )
            for each in self._used.values()
        ]

    def stored(self, sizes: dict[FileHash, int]) -> set[FileHash]:
        """Return the attachments among `sizes` that are whole in a transfer folder."""
        return {e for each in self._used.values() for e in each.carrier.stored(sizes)}

    async def add(self, text: str, *, all_spaces: bool = False) -> FolderReport:
        """Start using a transfer folder, resume it, or extend it to `all_spaces`.

        Raises `InvalidError` or `ConflictError`.
        """

        def look() -> tuple[TransferFolder, bool]:
            found = checked_folder(Path(text), home_of(self._home))
            return found, os.access(found.path, os.W_OK)

        check_enrolled(self._owner.replica.roster)
        folder, is_writable = await FolderThread(self._clocks.awake_ms)(look)
        if notes := self._notes.around(Path(folder.path)):
            raise InvalidError("path", in_notes_folder(notes))
        former = self._used.get(folder.path)
        if all_spaces or (former is not None and former.folder.all_spaces):
            folder = msgspec.structs.replace(folder, all_spaces=True)
        if former is not None and (all_spaces or former.folder.access != "write"):
            await self._end(folder.path)
        if folder.path in self._used:
            message = Message(
                "shared_folder.already_used",
                "This device uses that folder already; nothing was changed.",
            )
            raise ConflictError(message)
        # Start it before storing the list, so that concurrent calls lose no folder.
        used = self._begin(folder)
        if not is_writable:
            used.standing = FolderStanding(FolderFault.READ_ONLY)
        try:
            await self._store()
        except BaseException:
            await self._end(folder.path)
            if former is not None:
                self._begin(former.folder)
            raise
        await self._pass_on()
        for each in (self, *self.of_shared_spaces) if folder.all_spaces else (self,):
            each.sync_now()  # the person waits, perhaps to unplug it
        return self._report(used)

    async def resume(self, path: str, to: str | None) -> None:
        """Resume a restored folder at the path `to`; None stops using it."""
        if (old := self._used.get(path)) is None:
            return
        there, all_spaces = self._used.get(to or ""), old.folder.all_spaces
        if to and (all_spaces or there is None or there.folder.access != "write"):
            to = (await self.add(to, all_spaces=all_spaces)).path
        if to != path:
            await self.remove(path)

    async def remove(self, path: str) -> None:
        """Stop using a transfer folder; its files stay. Raises `NotFoundError`."""
        if path not in self._used:
            thread = FolderThread(self._clocks.awake_ms)
            path = str(await thread(Path(path).resolve))
        if path not in self._used:
            message = Message(
                "shared_folder.not_used",
                "This device does not use that folder: see 'fractality relay list'.",
            )
            raise NotFoundError(message)
        if self._is_inherited(self._used[path]):
            message = Message(
                "shared_folder.of_all_spaces",
                "That transfer folder carries all your spaces. You can stop using it"
                " only in your personal space.",
            )
            raise ConflictError(message)
        await self._end(path)
        await self._pass_on()
        await self._store()
        self._note_devices()

    async def _pass_on(self) -> None:
        for each in [*self.of_shared_spaces]:
            await each.inherit()

    def _is_inherited(self, used: _Used) -> bool:
        return used.folder.all_spaces and self._personal is not None

    async def _store(self) -> None:
        folders = [e.folder for e in self._used.values() if not self._is_inherited(e)]
        await self._owner.run(
            lambda each: each.write_store(lambda store: write_folders(store, folders))
        )

    def _begin(self, folder: TransferFolder) -> _Used:
        identity, clocks = self._identity, self._clocks
        keys = folder_keys(identity.person_secret, identity.signing_seed)
        files = files_of(folder)
        thread = FolderThread(clocks.awake_ms)
        inner = SealedFolder(
            files_of(folder, FILES_FOLDER),
            FolderThread(clocks.awake_ms),
            keys,
            clocks.randomness,
        )
        used = _Used(
            folder,
            thread,
            FolderExchange(
                SealedFolder(files, thread, keys, clocks.randomness),
                MeshPort(
                    self._mesh,
                    self._owner,
                    DeviceId(clocks.randomness(16)),
                    folder.path,
                ),
                self._owner.replica.keys.space,
                identity.signing_key(),
                identity.device,
                wall_ms=clocks.wall_ms,
                awake_ms=clocks.awake_ms,
            ),
            inner,
            self._carrier_in(inner),
        )
        if folder.access != "none":
            loops = (
                self._keep(used, used.steps, partial(self._step, used)),
                self._keep(used, used.inner_steps, used.carrier.step),
            )
            used.tasks = [asyncio.create_task(each) for each in loops]
        self._used[folder.path] = used
        return used

    async def _end(self, path: str) -> None:
        for task in self._used.pop(path).tasks:
            task.cancel()
            with suppress(asyncio.CancelledError):
                await task

    async def _keep(self, used: _Used, steps: _Steps, step: FolderStep) -> None:
        while not self._notes.are_spaces_settled():  # noqa: ASYNC110  # it has no event
            await asyncio.sleep(_SETTLE_SECONDS)
        await steps.visits.keep(partial(self._visit, used, steps, step))

    async def _visit(self, used: _Used, steps: _Steps, step: FolderStep) -> float:
        """Run a step; return the seconds to the next poll: folders send no events."""
        if self._mesh.view.is_paused or self._mesh.view.awaits_member:
            return LOOK_SECONDS
        asked = steps.asked
        try:
            if steps is used.steps:  # the thread times one job at once
                used.resolved = await used.thread(Path(used.folder.path).resolve)
            if self._notes_around(used) is None:
                await step()
        except FractalityError as error:
            # If the store of this device failed, `status` says so.
            logger.warning("could not sync a transfer folder: %s", type(error).__name__)
        except Exception as error:  # noqa: BLE001  # it is tried again
            report_fault("a transfer folder", error)
        steps.served = asked
        return LOOK_SECONDS

    def _notes_around(self, used: _Used) -> str | None:
        return self._notes.around(used.resolved or Path(used.folder.path))

    async def _step(self, used: _Used) -> None:
        used.standing = await used.exchange.step(is_urgent=used.steps.is_wanted)
        for device, protocol in used.standing.newer.items():
            self._mesh.view.record(device).note_signed_protocol(protocol)
        fault, only_reads = used.standing.fault, used.folder.access == "read"
        if fault is None or (only_reads and fault is FolderFault.READ_ONLY):
            used.last_ms = self._clocks.wall_ms()
        self._note_devices()

    def _note_devices(self) -> None:
        """Let the status of each device say through which folder it can be reached."""
        reached = {
            device: each.folder.path
            for each in self._used.values()
            if each.standing.fault is None
            for device in each.standing.devices
        }
        for device in self._mesh.view.others:
            self._mesh.view.record(device).folder = reached.get(device)

    def _report(self, used: _Used) -> FolderReport:
        needed = (*used.standing.not_downloaded, *used.inner.not_downloaded)
        standing = msgspec.structs.replace(used.standing, not_downloaded=needed)
        here = self._mesh.view.this_device
        present = here.vector, self._mesh.view.holding.roster.fingerprint
        cause, fix = explain_access(used.folder, standing) or explain_folder(
            standing,
            is_silent=used.thread.waiting_ms > SILENT_MS,
            is_paused=self._mesh.view.is_paused,
        )
        missing = used.carrier.count_missing()
        if missing and used.carrier.is_out_of_room and cause is None:
            cause, fix = explain_attachments(missing)
        if notes := self._notes_around(used):
            cause, fix = explain_synced(notes)
        members = [self._mesh.view.member(each) for each in standing.devices]
        return FolderReport(
            path=used.folder.path,
            is_complete=standing.complete == present and here.is_sealed and not missing,
            last_ms=used.last_ms,
            devices=sorted(
                self._mesh.view.name(each) for each in members if each is not None
            ),
            cause=cause,
            fix=fix,
            is_paused=used.folder.access != "write" or notes is not None,
            is_restored=used.folder.access == "none",
            all_spaces=used.folder.all_spaces,
        )
