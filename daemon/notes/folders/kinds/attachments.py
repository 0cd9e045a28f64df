"""Syncs attachments, which are copied byte for byte. Canvases are merged.

Rules of this file:

1. Only the worker reads their bytes, and only if their file stats have changed.
2. If the store lacks the bytes of a file in the folder, they are restored from that
   file.
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import partial
from itertools import chain

from msgspec.structs import replace

from crdt.errors import StoreError
from crdt.store.sources.notes_folders import YOUNG, BaselineEntry, FileMark
from daemon.attachments.described import DescribedFile
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.disk.errors import CHANGED, NoteChangedError
from daemon.notes.folders.disk.flush_group import FlushGroup
from daemon.notes.folders.graph.attachment_intake import AttachmentIntake
from daemon.notes.folders.graph.file_contents import (
    MergedFile,
    RenderedFile,
    StoredAttachment,
)
from daemon.notes.folders.in_owner import in_groups
from daemon.notes.folders.kinds.canvases import can_merge, merge_stored
from daemon.notes.folders.kinds.file_bytes import FileBytes, add_file, checked_chunks
from daemon.notes.folders.kinds.handler import IncomingFile, TakenFile, TakeResult
from daemon.notes.folders.note_paths import SyncKind, kind_at
from daemon.notes.folders.notes_disk import NotesDisk
from daemon.notes.folders.plan.states import FileNow, NodeNow
from daemon.notes.folders.plan.versions import (
    FileOrder,
    descends,
    order_of,
    version_of,
)
from daemon.notes.folders.transfers import Transfer, TransferPendingError, Transfers


class AttachmentHandler:
    """The `FileHandler` of attachments."""

    def __init__(
        self,
        disk: NotesDisk,
        intake: AttachmentIntake,
        baseline: Baseline,
        store: FileBytes,
        transfers: Transfers,
    ) -> None:
        self._disk = disk
        self._intake = intake
        self._baseline = baseline
        self._store = store
        self._transfers = transfers
        self._lacking: set[str] = set()

    def find_lacking(self, kind: SyncKind) -> set[str]:
        """Return the synced paths whose bytes the store lacks; `read` restores them."""
        known = self._baseline.entries.values()
        hashes = {e.path: e.digest.hex() for e in known if kind_at(e.path) is kind}
        with suppress(StoreError):  # notes go on without attachments
            lacking = self._store.lacking(hashes.values()) if hashes else ()
            self._lacking = {at for at, each in hashes.items() if each in lacking}
        return self._lacking

    def read(self, path: str, mark: FileMark) -> FileNow:
        """Return the hash of a file."""
        if path in self._lacking:
            file = self._stored(path, mark)
            self._lacking.remove(path)
            return FileNow(mark, bytes.fromhex(file.hash))
        entry, same = self._baseline.at(path), self._baseline.by_inode.get(mark.inode)
        if entry is not None and entry.file.proves(mark):
            return FileNow(mark, entry.digest)
        if entry is None and same is not None and self._is_moved(same, path, mark):
            return FileNow(mark, same.digest)  # it is hashed after the rename
        work = partial(self._disk.sha256, path, mark)
        return FileNow(mark, self._transfers.result(Transfer(path, mark, "hash"), work))

    def take(self, files: Sequence[IncomingFile]) -> Iterator[tuple[str, TakeResult]]:
        """Write attachments to their nodes once their bytes are stored; yield each
        result.
        """
        ready: list[StoredAttachment] = []
        for each in files:
            try:
                ready.append(self._ready(each))
            except (NoteChangedError, TransferPendingError) as error:
                yield each.path, error
        for group in in_groups(ready):
            for path, found in self._intake.take(group).items():
                yield (
                    path,
                    TakenFile(found) if isinstance(found, BaselineEntry) else found,
                )

    def render(self, nodes: Sequence[NodeNow]) -> Sequence[RenderedFile]:
        """Return the hash and time that each attachment node's file should have."""
        return [
            RenderedFile(each, bytes.fromhex(each.file.hash), each.time_ms)
            for each in nodes
            if each.file is not None
        ]

    def prepare(self, path: str, file: RenderedFile, group: FlushGroup) -> str:
        """Copy an attachment from the store to a verified, flushed temporary file in
        the worker; return the temporary's path.
        """

        def write() -> str:
            chunks = self._to_write(path, checked_chunks(self._store, file.digest))
            first = next(chunks, b"")  # no folder is made for a file that nobody has
            return self._disk.prepare(path, chain([first], chunks), file.now.mode)

        purpose, mark = (file.digest, file.now.mode), self._disk.mark(path)
        job = Transfer(path, mark, purpose, is_write=True)
        return self._transfers.result(job, write)

    def expected(self, entry: BaselineEntry) -> bytes | FileMark:
        """Return the value that proves a file unchanged: its stat, or its hash if it
        was modified too recently.
        """
        return entry.digest if entry.file.touched_ns == YOUNG else entry.file

    def _is_moved(self, entry: BaselineEntry, path: str, mark: FileMark) -> bool:
        is_same = entry.file.is_renamed(mark) and kind_at(entry.path) is kind_at(path)
        return is_same and not (
            self._disk.has(entry.path) or self._disk.why_unreadable(path)
        )

    def _ready(self, incoming: IncomingFile) -> StoredAttachment:
        path, found, item = incoming.path, incoming.file, incoming.item
        entry, node = incoming.entry, incoming.node
        described = None if node is None else node.file
        if order_of(entry, found, described) is FileOrder.OLDER:
            file = DescribedFile(
                found.digest.hex(), found.mark.size
            )  # it may be erased
        else:
            file = self._stored(path, found.mark, described, found.digest)
        mode = self._disk.effective_mode(path, found.mark)
        if mode is None:
            raise NoteChangedError(CHANGED)
        stored = StoredAttachment(path, found.mark, mode, file, item, entry, node)
        if described is None:
            return stored
        return replace(stored, merged=self._merged(stored, described))

    def _merged(
        self, stored: StoredAttachment, other: DescribedFile
    ) -> MergedFile | None:
        """Merge a canvas with its node's version `other`, if that is concurrent or the
        save is stale. Return None for other files, or if no merge is possible.
        """
        is_concurrent, entry = stored.order is FileOrder.CONCURRENT, stored.entry
        if not (is_concurrent or stored.order is FileOrder.NEWER):
            return None
        if not can_merge(stored, other):
            return None
        bases, earlier = list[str](), list[str]()
        if is_concurrent:
            if descends(self._intake.version_before(stored), version_of(other)):
                return None  # an earlier version was restored; a merge would undo that
            bases = self._intake.common_bases(stored, other)
        if entry and entry.digest != stored.digest and self._intake.is_recent(entry):
            earlier = self._intake.unsaved_versions(entry)
        if not (bases if is_concurrent else earlier):
            return None
        purpose = "merge", other.hash, (*bases,), (*earlier,)
        job = Transfer(stored.path, stored.mark, purpose)
        work = partial(merge_stored, self._store, stored, bases, other, earlier)
        return self._transfers.result(job, work)

    def _to_store(self, path: str, chunks: Iterator[bytes]) -> Iterator[bytes]:
        """Pass through the bytes read from a file; a subclass may validate and refuse
        them.
        """
        return chunks

    def _to_write(self, path: str, chunks: Iterator[bytes]) -> Iterator[bytes]:
        """Pass through the bytes to write to a file; a subclass may validate and refuse
        them.
        """
        return chunks

    def _stored(
        self,
        path: str,
        mark: FileMark,
        described: DescribedFile | None = None,
        digest: bytes = b"",
    ) -> DescribedFile:
        """Store a file, unless it is the `described` one and the store has that."""

        def store() -> DescribedFile:
            if (
                described is not None
                and (described.hash, described.size) == (digest.hex(), mark.size)
                and not self._store.lacking([described.hash])
            ):
                return replace(described, before=(), version={}, base=None)
            chunks = self._to_store(path, self._disk.chunks(path, mark))
            return add_file(self._store, path, chunks)

        return self._transfers.result(Transfer(path, mark, "store"), store)
