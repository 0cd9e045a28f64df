"""Takes attachments into the graph, each with its entry in one transaction."""

from collections.abc import Callable, Iterable, Sequence
from functools import partial
from typing import TypeAlias

from msgspec.structs import replace

from crdt.errors import ConflictError, FractalityError, RefusedError
from crdt.graph.conflict_copies import copy_path
from crdt.graph.origin import is_erased
from crdt.graph.replaced_files import with_replaced
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import BaselineEntry
from daemon.attachments.described import DescribedFile, described_file
from daemon.interchange.markdown.notes import key_of
from daemon.notes_folders.disk.errors import CHANGED, NoteChangedError
from daemon.notes_folders.graph.attachment_nodes import AttachmentNodes
from daemon.notes_folders.graph.file_contents import StoredAttachment
from daemon.notes_folders.graph.folder_source import FolderSource
from daemon.notes_folders.in_owner import InOwner
from daemon.notes_folders.note_paths import is_kept_attachment
from daemon.notes_folders.reconcile.versions import (
    FileOrder,
    FileVersion,
    descends,
    encode_state,
    state_of_file,
    version_in,
    version_of,
)
from fractality_client.messages import Message

_Result: TypeAlias = BaselineEntry | NodeKey | FractalityError
_Changes: TypeAlias = dict[NodeKey, StoredAttachment]
"""What nodes shall describe."""


class AttachmentIntake:
    """Takes changed and new attachments of one folder. `take` blocks."""

    def __init__(
        self,
        in_owner: InOwner,
        source: FolderSource,
        nodes: AttachmentNodes,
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
        self._source.write(replica, [*taken.values()], gone=gone, commands=commands)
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
            self._keep_copy(replica, stored, changes)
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
        raise ConflictError(
            Message(
                "attachment.no_name_for_copy",
                "two versions exist; rename this one to keep both",
            )
        )
