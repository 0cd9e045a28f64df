"""Takes attachments into the graph, each with its entry in one transaction."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from typing import Protocol, TypeAlias

from msgspec.structs import replace

from crdt.errors import ConflictError, FractalityError, RefusedError
from crdt.graph.commands import Executable
from crdt.graph.conflict_copies import copy_path
from crdt.graph.origin import is_erased
from crdt.graph.replaced_files import with_replaced
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node
from crdt.replica.replica import Replica
from crdt.store.sources.merge_bases import read_bases
from crdt.store.sources.notes_folders import BaselineEntry
from daemon.attachments.described import DescribedFile, described_file
from daemon.interchange.markdown.notes import key_of
from daemon.notes_folders.disk.errors import CHANGED, NO_NAME_FOR_COPY, NoteChangedError
from daemon.notes_folders.graph.file_contents import StoredAttachment
from daemon.notes_folders.graph.folder_source import FolderSource
from daemon.notes_folders.in_owner import InOwner
from daemon.notes_folders.note_paths import is_kept_attachment
from daemon.notes_folders.reconcile.states import NodeNow
from daemon.notes_folders.reconcile.versions import (
    FileOrder,
    FileVersion,
    decode_version,
    descends,
    encode_state,
    state_of_file,
    supersedes,
    version_in,
    version_of,
)

_Result: TypeAlias = BaselineEntry | NodeKey | FractalityError
_Changes: TypeAlias = dict[NodeKey, StoredAttachment]
"""What nodes shall describe."""


class FileDescriptions(Protocol):
    """Where the graph describes files. Only the owner's thread calls this."""

    def now(self, replica: Replica, key: NodeKey) -> NodeNow | None:
        """Return how a file is described, None if it is not, or is deleted."""

    def last_file(self, replica: Replica, key: NodeKey) -> DescribedFile | None:
        """Return a description, also a deleted one."""

    def key_for(self, replica: Replica, item: str, file: DescribedFile) -> NodeKey:
        """Return the key that an item has, or else a free one."""

    def describing(
        self, replica: Replica, key: NodeKey, stored: StoredAttachment
    ) -> Iterator[Executable]:
        """Yield what writes a description."""


class AttachmentIntake:
    """Takes changed and new attachments of one folder. All methods block."""

    def __init__(
        self,
        in_owner: InOwner,
        source: FolderSource,
        nodes: FileDescriptions,
        next_version: Callable[[Iterable[FileVersion]], FileVersion],
    ) -> None:
        """Take nothing yet."""
        self._in_owner = in_owner
        self._source = source
        self._nodes = nodes
        self._next_version = next_version

    def take(self, files: Sequence[StoredAttachment]) -> dict[str, _Result]:
        """Return the results by path; a file that is refused costs only itself."""
        try:
            return self._in_owner(partial(self._take, files))
        except RefusedError as error:
            if len(files) == 1:
                return {files[0].path: error}
            half = len(files) // 2
            return self.take(files[:half]) | self.take(files[half:])

    def common_base(self, stored: StoredAttachment, other: DescribedFile) -> str | None:
        """Return the hash of the last known version from which two others descend."""
        if (entry := stored.entry) is None or not (own := version_in(entry)):
            return None
        if descends(own, version_of(other)):
            return None  # an earlier version was restored, and a merge would undo that
        read = partial(read_bases, folder=self._source.folder, node=entry.node)
        states = self._in_owner(lambda replica: replica.read_store(read))
        for state in encode_state(entry.digest, own), *states:
            digest, version = state[: len(entry.digest)], decode_version(state)
            if (
                version
                and descends(own, version)
                and supersedes(other, digest, version)
            ):
                return digest.hex()
        return None

    def _take(
        self, files: Sequence[StoredAttachment], replica: Replica
    ) -> dict[str, _Result]:
        self._source.notes(replica).follow(())
        for each in files:
            if each.node is None:  # before any file of these gets a key
                self._source.set_apart_at(replica, each.item)
        changes: _Changes = {}
        results = {each.path: self._stage(replica, each, changes) for each in files}
        taken = {at: e for at, e in results.items() if isinstance(e, BaselineEntry)}
        former = [e.entry for e in files if e.entry and e.path in taken]
        commands = [
            command
            for key, stored in changes.items()
            for command in self._nodes.describing(replica, key, stored)
        ]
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
        if node is not None:
            key, stored = node.key, replace(stored, item=node.item)
        else:
            key = self._nodes.key_for(replica, stored.item, stored.file)
        now = self._nodes.now(replica, key)
        if now and node is None and (entry is None or entry.node != key):
            return key
        if now != node or key in changes:
            return NoteChangedError(CHANGED)

        order = stored.order
        state = encode_state(stored.digest, {})
        if order is FileOrder.SAME and node is not None:
            state = node.state
        elif order is FileOrder.NEWER:
            known = [version_in(entry)] if entry and entry.node == key else []
            file = self._replacing(replica, key, stored.file, known)
            changes[key], state = replace(stored, file=file), state_of_file(file)
        elif order is FileOrder.CONCURRENT:
            if stored.merged is None or stored.merged.has_conflict:
                self._keep_copy(replica, stored, changes)
            state = encode_state(stored.digest, self._merge(replica, stored, changes))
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
    ) -> DescribedFile:
        """Return a description that follows that of a node, and `known` versions."""
        last = self._nodes.last_file(replica, key)
        if last is None:
            return replace(file, version=self._next_version(known)) if known else file
        version = self._next_version([version_of(last), *known])
        before = with_replaced(last.hash, last.before)
        return replace(file, before=before, version=version)

    def _merge(
        self, replica: Replica, stored: StoredAttachment, changes: _Changes
    ) -> FileVersion:
        """Let the node describe a merge, if there is one; return the file's version."""
        entry, node, merged = stored.entry, stored.node, stored.merged
        if not (entry and merged and node and node.file):
            return {}
        if merged.file.hash == node.file.hash:
            return {}
        own = version_in(entry)
        if entry.digest != stored.digest:
            own = self._next_version([own])
        file = self._replacing(replica, node.key, merged.file, [own])
        # By this a device of 0.5.0 or 0.6.0 that has this file follows.
        file = replace(file, before=with_replaced(stored.file.hash, file.before))
        changes[node.key] = replace(stored, file=file)
        return own

    def _keep_copy(
        self, replica: Replica, stored: StoredAttachment, changes: _Changes
    ) -> None:
        """Make a conflict copy, unless another device that had the file has made it."""
        entry, file = stored.entry, stored.file
        item = copy_path(stored.item, file.hash)
        known = [version_in(entry)] if entry and entry.digest == stored.digest else []
        if known and (made := any_node(replica, key_of(item))) is not None:
            copied = described_file(made)  # it may be renamed or deleted by now
            if is_erased(made) or (copied and descends(version_of(copied), known[0])):
                return
        while is_kept_attachment(item):
            key = self._nodes.key_for(replica, item, file)
            other = changes.get(key) or self._nodes.now(replica, key)
            if other is None:
                file = self._replacing(replica, key, file, known)
                changes[key] = replace(stored, file=file, item=item, entry=None)
            if other is None or (other.file and other.file.hash == file.hash):
                return
            item = copy_path(item, file.hash)
        raise ConflictError(NO_NAME_FOR_COPY)
