"""Writes attachments to the graph, each in one transaction with its baseline entry."""

import hashlib
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from typing import Final, Protocol

from msgspec.structs import replace

from crdt.errors import ConflictError, FractalityError, RefusedError
from crdt.graph.commands import Executable, PutUnlisted
from crdt.graph.conflict_copies import copy_path, original_name
from crdt.graph.origin import is_erased, moved_to
from crdt.graph.records import SHARED_STATE_KEY, Metadata
from crdt.graph.replaced_files import first_version, with_replaced
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node
from crdt.replica.replica import Replica
from crdt.store.sources.merge_bases import last_base_ms, read_bases
from crdt.store.sources.notes_folders import BaselineEntry, NotesFolder
from daemon.attachments.described import BaseFile, DescribedFile, described_file
from daemon.notes.folders.disk.errors import CHANGED, NO_NAME_FOR_COPY, NoteChangedError
from daemon.notes.folders.graph.file_contents import MergedFile, StoredAttachment
from daemon.notes.folders.graph.folder_source import FolderSource
from daemon.notes.folders.graph.stale_saves import LATE_MS
from daemon.notes.folders.in_owner import InOwner
from daemon.notes.folders.note_paths import is_safe_item
from daemon.notes.folders.plan.states import NodeNow
from daemon.notes.folders.plan.versions import (
    FileOrder,
    FileVersion,
    decode_version,
    descends,
    encode_state,
    joined,
    last_writer,
    state_of_file,
    successor,
    supersedes,
    version_in,
    version_of,
)
from daemon.notes.free_keys import file_key

type _Result = BaselineEntry | NodeKey | FractalityError
type _Changes = dict[NodeKey, StoredAttachment]
"""The attachments to write, by node key."""
_MERGES: Final = "+"
"""The suffix of a folder's version counter for merges and copies. Its plain counter
thus grows only when a program saves the file.
"""
_MOST_COPIES: Final = 3
"""The most conflict copies per folder and disputed setting: enough for four values on
four devices.
"""


class FileDescriptions(Protocol):
    """Reads and writes file descriptions (hash, size, version) in the graph. Owner
    thread only.
    """

    def now(self, replica: Replica, key: NodeKey) -> NodeNow | None:
        """Return a file's state in the graph, None if it is unknown or deleted."""

    def last_file(self, replica: Replica, key: NodeKey) -> DescribedFile | None:
        """Return a file's last description, even if it is deleted."""

    def key_for(self, replica: Replica, item: str, file: DescribedFile) -> NodeKey:
        """Return the key of the node at the path `item`, or else an unused key."""

    def describing(
        self, replica: Replica, key: NodeKey, stored: StoredAttachment
    ) -> Iterator[Executable]:
        """Yield commands that write a file's description."""

    def origin(self, stored: StoredAttachment) -> FileVersion:
        """Return the version vector entries with which a new file starts."""


class AttachmentIntake:
    """Writes a folder's new and changed attachments to the graph. Methods block."""

    def __init__(
        self,
        in_owner: InOwner,
        source: FolderSource,
        nodes: FileDescriptions,
        settings: NotesFolder,
        wall_ms: Callable[[], int],
    ) -> None:
        self._in_owner = in_owner
        self._source = source
        self._nodes = nodes
        self._mark = settings.mark
        self._wall_ms = wall_ms

    def take(self, files: Sequence[StoredAttachment]) -> dict[str, _Result]:
        """Write attachments to the graph; return the results by path. A refusal affects
        only its file.
        """
        try:
            return self._in_owner(partial(self._take, files))
        except RefusedError as error:
            if len(files) == 1:
                return {files[0].path: error}
            half = len(files) // 2
            return self.take(files[:half]) | self.take(files[half:])

    def common_bases(self, stored: StoredAttachment, other: DescribedFile) -> list[str]:
        """Return the hashes of common ancestors of two file versions, best first."""
        if (entry := stored.entry) is None or not (own := version_in(entry)):
            return []
        common = [
            (digest.hex(), version)
            for digest, version in self._versions(entry)
            if supersedes(other, digest, version)
        ][:1]
        if (
            (base := other.base) is not None
            and descends(own, base.version)
            and not any(descends(version, base.version) for _, version in common)
        ):
            common.insert(0, (base.hash, base.version))
        return [each for each, _ in common]

    def unsaved_versions(self, entry: BaselineEntry) -> list[str]:
        """Return the hashes that a file had since it was last saved, the oldest first.

        The program that saved it may still have any of them in memory.
        """
        count = version_in(entry).get(self._mark)
        found = (e for e, v in self._versions(entry) if v.get(self._mark) == count)
        return [e.hex() for e in reversed([*found]) if e != entry.digest]

    def is_recent(self, entry: BaselineEntry) -> bool:
        """Whether a file got its last version so lately that a save may be stale."""
        read = partial(last_base_ms, folder=self._source.folder, node=entry.node)
        since_ms = self._in_owner(lambda replica: replica.read_store(read))
        return since_ms > self._wall_ms() - LATE_MS

    def version_before(self, stored: StoredAttachment) -> FileVersion:
        """Return a file's version before its pending change."""
        if stored.entry is not None and (version := version_in(stored.entry)):
            return version
        first = first_version((stored.entry or stored).digest.hex())
        return first | self._nodes.origin(stored)

    def _versions(self, entry: BaselineEntry) -> Iterator[tuple[bytes, FileVersion]]:
        """Yield the hash and version of a baseline entry and its stored ancestors."""
        own = version_in(entry)
        read = partial(read_bases, folder=self._source.folder, node=entry.node)
        states = self._in_owner(lambda replica: replica.read_store(read))
        for state in encode_state(entry.digest, own), *states:
            if (version := decode_version(state)) and descends(own, version):
                yield state[: len(entry.digest)], version

    def _take(
        self, files: Sequence[StoredAttachment], replica: Replica
    ) -> dict[str, _Result]:
        self._source.notes(replica).follow(())
        for each in files:
            if each.node is None:  # before any of these files gets a key
                self._source.set_apart_at(replica, each.item)
        changes: _Changes = {}
        results = {each.path: self._stage(replica, each, changes) for each in files}
        taken = {at: e for at, e in results.items() if isinstance(e, BaselineEntry)}
        former = [e.entry for e in files if e.entry and e.path in taken]
        commands = _combined(
            command
            for key, stored in changes.items()
            for command in self._nodes.describing(replica, key, stored)
        )
        gone = [each.node for each in former if each.node != taken[each.path].node]
        # A former entry may not be stored yet, and is the base of a later merge.
        entries = [*(each for each in former if each.node not in gone), *taken.values()]
        self._source.write(replica, entries, gone=gone, commands=commands)
        self._source.notes(replica).follow(changes)
        return results

    def _stage(
        self, replica: Replica, stored: StoredAttachment, changes: _Changes
    ) -> _Result:
        entry, node = stored.entry, stored.node
        last = any_node(replica, entry.node) if entry and node is None else None
        if node is not None:
            key, stored = node.key, replace(stored, item=node.item)
        elif last is not None and moved_to(last) is not None:
            key = last.key  # this is a late change
        else:
            key = self._nodes.key_for(replica, stored.item, stored.file)
        now = self._nodes.now(replica, key)
        if now and node is None and (entry is None or entry.node != key):
            return key
        if now != node or key in changes:
            return NoteChangedError(CHANGED)

        order = stored.order
        state = encode_state(stored.digest, {})
        if stored.merged is not None and node is not None and node.file is not None:
            own = self._merge(replica, key, stored, stored.merged, changes)
            state = encode_state(stored.digest, own)
        elif order is FileOrder.SAME and node is not None:
            state = node.state
        elif order is FileOrder.NEWER:
            known = [version_in(entry)] if entry and entry.node == key else []
            file = self._replacing(replica, key, stored.file, known)
            if not file.version and (origin := self._nodes.origin(stored)):
                file = replace(file, version=version_of(file) | origin)
            if node is not None and node.file and original_name(node.item):
                file = replace(file, base=node.file.base)  # a copy that was edited
            changes[key], state = replace(stored, file=file), state_of_file(file)
        elif order is FileOrder.CONCURRENT:
            self._keep_version(replica, stored, changes)
        modes = entry.modes if entry and entry.node == key else None
        return BaselineEntry(
            key,
            stored.item,
            stored.path,
            stored.mark,
            stored.digest,
            state,
            None,
            modes,
        )

    def _replacing(
        self,
        replica: Replica,
        key: NodeKey,
        file: DescribedFile,
        known: Sequence[FileVersion],
        counter: str = "",
    ) -> DescribedFile:
        """Return `file` with a version vector that descends from the node's and all of
        `known`. `counter` is the suffix of this folder's entry in it.
        """
        last = self._nodes.last_file(replica, key)
        after = partial(successor, folder=self._mark + counter, now_ms=self._wall_ms())
        if last is None:
            return replace(file, version=after(known)) if known else file
        version = after([version_of(last), *known])
        before = with_replaced(last.hash, last.before)
        return replace(file, before=before, version=version)

    def _merge(
        self,
        replica: Replica,
        key: NodeKey,
        stored: StoredAttachment,
        merged: MergedFile,
        changes: _Changes,
    ) -> FileVersion:
        """Stage a merged file for its node, and a conflict copy if it needs one.

        Returns the version of the file. The merge descends from it even if it has the
        node's bytes, so that no third device with that version merges it again.
        """
        own = self.version_before(stored)
        if stored.entry is not None and stored.entry.digest != stored.digest:
            own = successor([own], self._mark, self._wall_ms())
        present = self._nodes.last_file(replica, key) or merged.file
        if (other := merged.other) is not None:
            first, sides = merged.file, (own, version_of(present))
            base = BaseFile(first.hash, first.size, joined(*sides), first.tree)
            other = replace(other, base=None if merged.is_whole else base)
            copy = replace(stored, file=replace(other, before=(), version={}))
            if not self._renew_copy(replica, copy, merged.disputed, sides, changes):
                self._add_copy(replica, copy, (), changes)
        file = self._replacing(replica, key, merged.file, [own], _MERGES)
        # Another folder may still have to merge its edits with a settled conflict.
        file = replace(file, base=present.base if file.hash == present.hash else None)
        changes[key] = replace(stored, file=file, merged=None)
        return own

    def _renew_copy(
        self,
        replica: Replica,
        copy: StoredAttachment,
        disputed: str,
        sides: tuple[FileVersion, FileVersion],
        changes: _Changes,
    ) -> bool:
        """Stage a conflict copy for `disputed` settings; return False if no slot can be
        used.

        Each writer has only a few slots, or a plugin that keeps changing a value would
        pile up copies. An outdated copy, whose merge both sides descend from, is
        replaced first; then a free slot is used; then the oldest copy is replaced.
        """
        writer = last_writer(sides[0]).removesuffix(_MERGES)
        ranked: list[tuple[int, int, str, NodeKey]] = []
        for number in range(_MOST_COPIES if disputed else 0):
            name = hashlib.sha256(f"{writer} {number} {disputed}".encode()).hexdigest()
            if not is_safe_item(item := copy_path(copy.item, name)):
                return False
            key = self._nodes.key_for(replica, item, copy.file)
            now = self._nodes.now(replica, key)
            if now is None or now.file is None:
                ranked.append((0, number, item, key))
            elif (base := now.file.base) is not None:  # else a person has kept it
                is_outdated = now.file.hash == copy.file.hash or all(
                    descends(each, base.version) for each in sides
                )
                written_ms = max(now.file.version.values(), default=1)
                rank = -1 if is_outdated else written_ms
                ranked.append((rank, number, item, key))
        if ranked:
            _, _, item, key = min(ranked)
            file = self._replacing(
                replica, key, copy.file, [first_version(copy.file.hash)], _MERGES
            )
            changes[key] = replace(copy, file=file, item=item, entry=None)
        return bool(ranked)

    def _keep_version(
        self, replica: Replica, stored: StoredAttachment, changes: _Changes
    ) -> None:
        """Make a conflict copy, unless another device that had the file has made it."""
        entry, item = stored.entry, copy_path(stored.item, stored.file.hash)
        known = [version_in(entry)] if entry and entry.digest == stored.digest else []
        key = file_key(item, is_shared=replica.is_shared)
        if known and (made := any_node(replica, key)) is not None:
            copied = described_file(made)  # it may be renamed or deleted by now
            if is_erased(made) or (copied and descends(version_of(copied), known[0])):
                return
        self._add_copy(replica, stored, known, changes)

    def _add_copy(
        self,
        replica: Replica,
        stored: StoredAttachment,
        known: Sequence[FileVersion],
        changes: _Changes,
    ) -> None:
        """Make a conflict copy under a free name, unless it is there already."""
        file = stored.file
        item = copy_path(stored.item, file.hash)
        while is_safe_item(item):
            key = self._nodes.key_for(replica, item, file)
            other = changes.get(key) or self._nodes.now(replica, key)
            if other is None:
                file = self._replacing(replica, key, file, known, _MERGES)
                changes[key] = replace(stored, file=file, item=item, entry=None)
            if other is None or (other.file and other.file.hash == file.hash):
                return
            item = copy_path(item, file.hash)
        raise ConflictError(NO_NAME_FOR_COPY)


def _combined(commands: Iterable[Executable]) -> list[Executable]:
    """Combine the writes to the shared state node, since each write copies it."""
    fields: Metadata = {}
    others = []
    for command in commands:
        if isinstance(command, PutUnlisted) and command.key == SHARED_STATE_KEY:
            fields |= command.metadata
        else:
            others.append(command)
    return (
        [PutUnlisted(key=SHARED_STATE_KEY, metadata=fields), *others]
        if fields
        else others
    )
