"""Executes the transfer plan for attachments in one transfer folder.

Specification: docs/protocol/folder.md. Rules of this file:

1. A device writes the files that another lacks, and those of which it has the only
   copy. It reads only files that it lacks.
2. Texts sync in a separate task, so they never wait for a file.
"""

import logging
from collections.abc import AsyncIterator, Callable, Collection, Mapping, Sequence
from contextlib import suppress
from typing import Final, Protocol

import msgspec

from crdt.errors import NotFoundError, PeerError, StoreError
from crdt.keys.space_keys import EpochKey
from daemon.sync.store_and_forward.disk import FolderFault, FolderFaultError
from daemon.sync.store_and_forward.sealed_folder import SealedFolder
from transport.file_sync.fetching import WantedFile
from transport.file_sync.frames import FileHash
from transport.file_sync.plan import FileNeeds, FilePlan, plan_files, within_room
from transport.folder_sync.carried_files import (
    Wishes,
    by_nonce,
    encode_wishes,
    is_current,
    open_part,
    part_count,
    part_nonce,
    read_wishes,
    seal_part,
    wished,
)
from transport.folder_sync.sealed_file import FILE_BYTES, FileKind

logger = logging.getLogger(__name__)

_SPARE_MS: Final = 300_000
"""How long files stay after no device lacks them: folders may sync out of order."""
_RETRY_MS: Final = 60_000


class CarriedAttachments(Protocol):
    """The interface to local attachments that syncing by transfer folder needs."""

    def unreachable(self) -> list[WantedFile]:
        """Return the missing files that no connected device can supply."""

    def given_size(self, file: FileHash) -> int | None:
        """Return the size of a complete local file that others may have, else None."""

    async def held_part(self, file: FileHash, start: int, end: int) -> bytes:
        """Return a byte range of a complete local file."""

    async def take(self, file: WantedFile, chunks: AsyncIterator[bytes]) -> bool:
        """Store a file durably; return whether its content matches `file`."""


class OwedFiles(msgspec.Struct, frozen=True):
    """The local attachments without which a transfer folder is not up to date."""

    to_write: Sequence[FileHash] = ()
    """The most urgent first."""
    on_their_way: Sequence[FileHash] = ()
    """Only copies that a connected device is about to get."""


class FilesByFolder:
    """Syncs this device's attachments through one transfer folder."""

    def __init__(
        self,
        folder: SealedFolder,
        files: CarriedAttachments,
        epochs: Callable[[], tuple[EpochKey, Callable[[bytes], EpochKey | None]]],
        wall_ms: Callable[[], int],
        owed: Callable[[], OwedFiles] = OwedFiles,
        *,
        resets: Callable[[], Sequence[bytes]] = tuple,
    ) -> None:
        """`epochs` returns the current epoch key, and a lookup of epoch keys by id.

        `resets` returns the ids of the epochs that reset the keys, oldest first.
        """
        self._folder = folder
        self._keys = folder.keys
        self._files = files
        self._epochs = epochs
        self._wall_ms = wall_ms
        self._owed = owed
        self._resets = resets
        self._nonces: dict[tuple[FileHash, int, bytes], list[bytes]] = {}
        """The name prefixes of each file's parts, which are costly to derive."""
        self._whole: set[FileHash] = set()
        """The owed attachments that were whole in the folder after the last step."""
        self.is_out_of_room = False
        """Whether an owed attachment is too large, or the folder is full."""
        self._lists: dict[bytes, Wishes] = {}
        self._tried: dict[FileHash, int] = {}
        """When reading each file last failed, in milliseconds since 1970."""
        self._left: set[FileHash] = set()
        """The attachments that plans have wanted in the transfer folder."""

    def count_missing(self) -> int:
        """Count the owed attachments that are not in the folder."""
        owed = self._owed()
        return len({*owed.to_write, *owed.on_their_way} - self._whole)

    def stored(self, sizes: Mapping[FileHash, int]) -> set[FileHash]:
        """Return the attachments among `sizes` that are whole in the folder."""
        names = by_nonce(self._folder.names)
        if not names:
            return set()
        return {e for e, size in sizes.items() if self._whole_copy(names, e, size)}

    async def step(self) -> None:
        """Read the files that this device lacks, then write the files that it owes."""
        is_full = False
        try:
            arrived = await self._folder.look()
            await self._read_lists()
            plan = self._plan()
            if plan.take:
                await self._take(plan.take, arrived)
                plan = self._plan()
            await self._ask(plan.ask)
            await self._leave(plan.leave)
        except FolderFaultError as error:
            if error.fault is not FolderFault.FULL:
                self._whole.clear()
                return
            plan, is_full = self._plan(), True
        await self._tidy(plan)
        names = by_nonce(self._folder.names)
        self._whole = {
            file
            for file, size in plan.leave.items()
            if all(self._parts(names, file, size))
        }
        self.is_out_of_room = is_full or not plan.keep.isdisjoint(
            {*self._owed().to_write} - plan.leave.keys()
        )

    def _plan(self) -> FilePlan:
        names, own = by_nonce(self._folder.names), self._folder.own
        others = (each for name, each in self._lists.items() if name not in own)
        asked = [FileHash(each) for each in wished(others, self._wall_ms())]
        plan = plan_files(
            FileNeeds(self._files.unreachable(), asked, self._owed().to_write),
            self._files.given_size,
            lambda file: bool(names and self._whole_copy(names, file.hash, file.size)),
        )
        return msgspec.structs.replace(plan, leave=within_room(plan.leave))

    def _parts(
        self,
        names: Mapping[bytes, bytes],
        file: FileHash,
        size: int,
        reset: bytes | None = None,
    ) -> list[bytes | None]:
        """Return the name of each part of a file in the folder; None if missing."""
        reset = self._last_reset() if reset is None else reset
        if (nonces := self._nonces.get((file, size, reset))) is None:
            nonces = self._nonces[file, size, reset] = [
                part_nonce(self._keys, file, at, reset)
                for at in range(part_count(size))
            ]
        return [*map(names.get, nonces)]

    def _last_reset(self) -> bytes:
        return next(reversed(self._resets()), b"")

    def _whole_copy(
        self, names: Mapping[bytes, bytes], file: FileHash, size: int
    ) -> list[bytes]:
        """Return the names of a file's newest whole copy, or none if there is none."""
        for reset in (*reversed(self._resets()), b""):
            parts = self._parts(names, file, size, reset)
            if all(parts):
                return [*filter(None, parts)]
        return []

    async def _read_lists(self) -> None:
        there = self._folder.manifests
        self._lists = {name: self._lists[name] for name in self._lists.keys() & there}
        for name in there - self._lists.keys():
            try:
                records = await self._folder.open(name, FileKind.WISHES)
                self._lists[name] = read_wishes(records)
            except PeerError:
                logger.debug("an attachment request list is still incomplete")

    async def _take(
        self, files: Collection[WantedFile], arrived: frozenset[bytes]
    ) -> None:
        """Read `files`. One that failed waits, unless a part of it has `arrived`: the
        part may have been renamed while it was read, or been incomplete.
        """
        now_ms, names = self._wall_ms(), by_nonce(self._folder.names)
        for file in files:
            whole = self._whole_copy(names, file.hash, file.size)
            has_failed = now_ms - self._tried.get(file.hash, 0) < _RETRY_MS
            if has_failed and arrived.isdisjoint(whole):
                continue
            self._tried[file.hash] = now_ms
            try:
                if not await self._files.take(file, self._content(file.hash, whole)):
                    logger.warning(
                        "an attachment in a transfer folder does not match its hash"
                    )
            except (PeerError, StoreError) as error:
                logger.warning(
                    "skipped an attachment in a transfer folder: %s",
                    type(error).__name__,
                )

    async def _content(
        self, file: FileHash, names: Collection[bytes]
    ) -> AsyncIterator[bytes]:
        _, epoch_of = self._epochs()
        for index, name in enumerate(names):
            records = await self._folder.open(name, FileKind.PART)
            yield open_part(epoch_of, file, index, records)

    async def _ask(self, files: tuple[FileHash, ...]) -> None:
        """Write a list that requests `files`, unless the folder already has it."""
        if files and not self._own_lists(files):
            wishes = Wishes(1, self._wall_ms(), files)
            stored = await self._folder.write(FileKind.WISHES, [encode_wishes(wishes)])
            self._lists[stored.name] = wishes

    def _own_lists(self, files: tuple[FileHash, ...]) -> set[bytes]:
        """Return the names of this device's lists that ask for just these files."""
        wishes, own = Wishes(1, self._wall_ms(), files), self._folder.own
        return {
            name
            for name in own & self._lists.keys()
            if is_current(self._lists[name], wishes)
        }

    async def _leave(self, files: Mapping[FileHash, int]) -> None:
        """Write the missing parts of `files` to the folder."""
        names = by_nonce(self._folder.names)
        for file, size in files.items():
            parts = self._parts(names, file, size)
            for index, name in enumerate(parts):
                start = index * FILE_BYTES
                end = min(size, start + FILE_BYTES)
                if name is None:
                    with suppress(NotFoundError, StoreError):  # it was just removed
                        await self._write_part(file, index, start, end)

    async def _write_part(
        self, file: FileHash, index: int, start: int, end: int
    ) -> None:
        content = await self._files.held_part(file, start, end)
        nonce = part_nonce(self._keys, file, index, self._last_reset())
        epoch, _ = self._epochs()
        records = seal_part(epoch, file, index, content)
        await self._folder.write(FileKind.PART, records, nonce)

    async def _tidy(self, plan: FilePlan) -> None:
        """Delete this device's files in the folder that no device needs any more.

        Parts of an attachment that is gone from this device are deleted at once: it may
        be erased, and an offline device would keep requesting it.
        """
        listed, names = self._own_lists(plan.ask), by_nonce(self._folder.names)
        for file, size in plan.leave.items():
            listed.update(filter(None, self._parts(names, file, size)))
        is_gone = any(self._files.given_size(each) is None for each in self._left)
        await self._folder.tidy(listed, self._wall_ms(), 0 if is_gone else _SPARE_MS)
        if is_gone:
            self._left.clear()
        self._left.update(plan.leave)
