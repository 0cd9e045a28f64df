"""Syncs the editor's settings and plugins like attachments, but without nodes.

Rules of this file:

1. Settings merge by key. Of any other file one version stays, and the other becomes a
   conflict copy.
2. If two versions have no common ancestor, the folder that opted in first wins.
3. Invalid JSON is neither stored nor written.
"""

from collections.abc import Iterator, Sequence
from functools import partial
from itertools import chain

import msgspec
from msgspec.structs import replace

from crdt.graph.conflict_copies import CopyCause
from crdt.merging.settings_merge import (
    MAX_SETTINGS_BYTES,
    MergedSettings,
    is_valid_json,
    keep_first_settings,
    merge_settings,
    stale_base,
)
from daemon.attachments.described import DescribedFile
from daemon.notes.folders.disk.errors import (
    INVALID_ELSEWHERE,
    INVALID_JSON,
    BlockedFileError,
)
from daemon.notes.folders.editor_paths import is_editor_json, is_settings
from daemon.notes.folders.graph.file_contents import MergedFile, StoredAttachment
from daemon.notes.folders.kinds.attachments import AttachmentHandler
from daemon.notes.folders.kinds.file_bytes import add_merge, checked_chunks, read_base
from daemon.notes.folders.plan.versions import (
    FileOrder,
    began,
    descends,
    version_of,
)
from daemon.notes.folders.transfers import Transfer


class _Precedence(msgspec.Struct, frozen=True):
    """Which of two versions wins."""

    is_own: bool = False
    is_first_sync: bool = False
    """Whether the losing version was in its folder before that folder opted in."""

    @property
    def cause(self) -> CopyCause:
        return "first_sync" if self.is_first_sync else "edits"


class EditorFileHandler(AttachmentHandler):
    """The `FileHandler` of the editor's settings and plugins."""

    def _merged(
        self, stored: StoredAttachment, other: DescribedFile
    ) -> MergedFile | None:
        """Merge a file with its node's version, if they are concurrent or the save may
        be stale.
        """
        entry, order = stored.entry, stored.order
        own, theirs = self._intake.version_before(stored), version_of(other)
        if order in (FileOrder.SAME, FileOrder.OLDER):
            return None
        is_new = order is FileOrder.NEWER or descends(own, theirs)
        precedence = _Precedence()
        if not is_new and not any(name in theirs for name in own):
            (own_ms, had_own), (other_ms, had_other) = began(own), began(theirs)
            is_own = own_ms < other_ms
            precedence = _Precedence(is_own, had_other if is_own else had_own)
        size = max(stored.file.size, other.size)
        if not is_settings(stored.path) or size > MAX_SETTINGS_BYTES:
            return _unmerged(stored, other, precedence, is_new=is_new)
        earlier: list[str] = []
        if entry is not None and entry.digest != stored.digest:
            earlier = self._intake.unsaved_versions(entry)
        if is_new and not earlier:
            return _unmerged(stored, other, precedence, is_new=True)
        bases = [other.hash] if is_new else self._intake.common_bases(stored, other)
        job = Transfer(stored.path, stored.mark, (other.hash, (*bases,), (*earlier,)))
        work = partial(self._merge, stored, other, bases, earlier, precedence)
        return self._transfers.result(job, work)

    def _merge(
        self,
        stored: StoredAttachment,
        other: DescribedFile,
        bases: Sequence[str],
        earlier: Sequence[str],
        precedence: _Precedence,
    ) -> MergedFile | None:
        """Merge a settings file with its node's version `other`. `bases` are the hashes
        of common ancestors, `earlier` of versions that a stale save may be based on.
        Blocks.
        """
        store, is_new = self._store, other.hash in bases

        def held(hash_: str) -> bytes | None:
            return store.held(hash_, MAX_SETTINGS_BYTES)

        own = held(stored.file.hash) or b""
        loaded: bytes | None = None
        present = held(stored.entry.digest.hex()) if stored.entry else None
        if present is not None and earlier:
            loaded = stale_base(own, present, [*filter(None, map(held, earlier))])
        if is_new and loaded is None:
            return _unmerged(stored, other, precedence, is_new=True)
        theirs = b"".join(checked_chunks(store, bytes.fromhex(other.hash)))
        base = read_base(store, bases, other, MAX_SETTINGS_BYTES)
        sides = (own, theirs) if precedence.is_own else (theirs, own)
        merged: MergedSettings | None
        if precedence.is_first_sync:
            merged = keep_first_settings(*sides)
        elif loaded is not None and present is not None:
            merged = merge_settings(base, theirs, own, stale=(loaded, present))
        else:
            merged = merge_settings(base, *sides)
        if merged is None:
            if not is_valid_json(theirs):  # the graph may hold such a file
                precedence = _Precedence(is_own=True)
            return _unmerged(stored, other, precedence, is_new=is_new)
        cause = precedence.cause
        if loaded is not None and not precedence.is_first_sync:
            cause = "changed_back" if merged.is_undo else "stale_save"
        return replace(
            add_merge(store, stored.path, merged.content, merged.other),
            disputed=repr(merged.disputed),
            cause=cause,
        )

    def _to_store(self, path: str, chunks: Iterator[bytes]) -> Iterator[bytes]:
        return _valid(chunks, INVALID_JSON) if is_editor_json(path) else chunks

    def _to_write(self, path: str, chunks: Iterator[bytes]) -> Iterator[bytes]:
        return _valid(chunks, INVALID_ELSEWHERE) if is_editor_json(path) else chunks


def _unmerged(
    stored: StoredAttachment,
    other: DescribedFile,
    precedence: _Precedence,
    *,
    is_new: bool,
) -> MergedFile | None:
    """Pick the winning version; the loser becomes a conflict copy unless the file
    `is_new`.
    """
    if is_new:
        return None if stored.order is FileOrder.NEWER else MergedFile(stored.file)
    kept, copy = (stored.file, other) if precedence.is_own else (other, stored.file)
    return MergedFile(kept, copy, is_whole=True, cause=precedence.cause)


def _valid(chunks: Iterator[bytes], reason: str) -> Iterator[bytes]:
    """Pass through a file's bytes, or raise `BlockedFileError` if they are invalid
    JSON. A file above `MAX_SETTINGS_BYTES` is not checked.
    """
    content = b""
    for chunk in chunks:
        content += chunk
        if len(content) > MAX_SETTINGS_BYTES:
            return chain([content], chunks)
    if not is_valid_json(content):
        raise BlockedFileError(reason)
    return iter([content])
