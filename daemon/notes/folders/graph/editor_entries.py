"""Reads and changes the descriptions of the editor's files, in the owner's thread.

A conflict copy is such a file too. It is listed by a node that has only its path.
"""

from collections.abc import Iterator

from msgspec.structs import replace

from crdt.graph.commands import DeleteNode, Executable, PutNode, PutUnlisted, SetOrigin
from crdt.graph.conflict_copies import CAUSE, KEPT_COPY, cause_of, copy_mark
from crdt.graph.editor_fields import editor_name
from crdt.graph.file_modes import READABLE, SHARED
from crdt.graph.origin import Origin, origin_of
from crdt.graph.records import OTHER_VERSION, SHARED_STATE_KEY, Metadata
from crdt.ids import NodeKey, is_key
from crdt.read_model.graph_view import any_node, visible_node
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import NotesFolder
from daemon.attachments.described import DescribedFile
from daemon.attachments.editor_files import (
    EditorFile,
    decode_editor_file,
    editor_fields,
    editor_key,
    encode_editor_file,
    encode_editor_mode,
)
from daemon.notes.folders.editor_paths import ALL_EDITOR_FILES, EditorChoice
from daemon.notes.folders.graph.file_contents import StoredAttachment
from daemon.notes.folders.graph.node_modes import NodeModes
from daemon.notes.folders.note_paths import item_at
from daemon.notes.folders.plan.states import NodeNow
from daemon.notes.folders.plan.versions import FileVersion, opted_in, state_of_file


class EditorEntries:
    """The `FileDescriptions` of the editor's files of one source."""

    def __init__(self, settings: NotesFolder, modes: NodeModes) -> None:
        self._settings = settings
        self._source = settings.source
        self._modes = modes
        self._fields: Metadata = {}
        self._read_at: int | None = None
        """How many rows the store had changed when `_fields` were read."""
        self._reported: dict[NodeKey, object] = {}

    def all_keys(self, replica: Replica) -> list[NodeKey]:
        """Return the keys of all editor files, including deleted ones."""
        self._reported = {}
        return self.changed_keys(replica)

    def changed_keys(self, replica: Replica) -> list[NodeKey]:
        """Return the keys of editor files changed since keys were last returned."""
        before, self._reported = (
            self._reported,
            editor_fields(self._state_fields(replica)),
        )
        changed = (key for key, e in self._reported.items() if e != before.get(key))
        return [key for key in changed if self._find(replica, key) is not None]

    def now(self, replica: Replica, key: NodeKey) -> NodeNow | None:
        """Return a file's state in the graph, None if it is unknown or deleted."""
        found = self._find(replica, key)
        if found is None or found.deleted_ms is not None:
            return None
        return NodeNow(
            key,
            found.item,
            state_of_file(found.file),
            is_born_as_file=True,
            may_name_others=False,
            mode=found.mode & SHARED,
            file=found.file,
            time_ms=found.time_ms,
        )

    def last_file(self, replica: Replica, key: NodeKey) -> DescribedFile | None:
        """Return a file's last description, even if it is deleted."""
        found = self._find(replica, key)
        return None if found is None else found.file

    def key_for(self, replica: Replica, item: str, file: DescribedFile) -> NodeKey:
        """Return the key for an editor file's path; editor files are never renamed."""
        return editor_key(self._source, item)

    def describing(
        self, replica: Replica, key: NodeKey, stored: StoredAttachment
    ) -> Iterator[Executable]:
        """Yield commands that write a file's description and mode."""
        last = self._find(replica, key)
        mode = READABLE if self._modes.allowed is None else stored.mode & SHARED
        if (before := self.now(replica, key)) is not None:
            agreed = stored.entry.modes if stored.entry else None
            mode = before.mode & ~self._modes.lost(stored.mode, agreed)
        if last is not None and last.mode != mode:
            yield PutUnlisted(
                key=SHARED_STATE_KEY, metadata=encode_editor_mode(key, mode)
            )
        file, time_ms = (
            replace(stored.file, before=()),
            stored.mark.time_ns // 1_000_000,
        )
        yield _putting(EditorFile(self._source, stored.item, file, time_ms, mode))
        if stored.merged is not None:  # only a conflict copy is described with this
            node, name = self._listing_key(stored.item), stored.item.rpartition("/")[2]
            marks = {CAUSE: stored.merged.cause, KEPT_COPY: None}
            yield PutNode(node, name, OTHER_VERSION)
            yield SetOrigin(key=node, origin=Origin(self._source, stored.item))
            yield PutUnlisted(key=node, metadata=marks)

    def origin(self, stored: StoredAttachment) -> FileVersion:
        """Return a new file's initial version vector, which records when this folder
        opted in to syncing settings or plugins.
        """
        folder = self._settings
        is_setting = EditorChoice(settings=True).has_file(stored.item)
        since_ms = folder.settings_since_ms if is_setting else folder.plugins_since_ms
        return opted_in(folder.mark, since_ms, stored.mark.time_ns // 1_000_000)

    def deleting(
        self, replica: Replica, key: NodeKey, deleted_ms: int | None
    ) -> Iterator[Executable]:
        """Yield commands that delete a file, or restore it if `deleted_ms` is None."""
        if (found := self._find(replica, key)) is None:
            return
        self._reported.pop(key, None)  # a restore would make it look unchanged
        yield _putting(replace(found, deleted_ms=deleted_ms))
        node = visible_node(replica, self._listing_key(found.item))
        if deleted_ms is not None and node is not None and cause_of(node):
            yield DeleteNode(node.key)

    def repairing(self, replica: Replica, key: NodeKey) -> Iterator[Executable]:
        """Yield commands that delete a conflict copy whose listing node was deleted."""
        node = any_node(replica, key)
        if node is None or node.deleted_ms is None or cause_of(node) is None:
            return
        if KEPT_COPY not in node.metadata and (origin := origin_of(node)):
            copy = editor_key(origin.source, origin.item)
            if self.now(replica, copy) is not None:
                yield from self.deleting(replica, copy, node.deleted_ms)

    def _listing_key(self, item: str) -> NodeKey:
        """Return the key of the node that lists a conflict copy."""
        key, name = f"{self._source}/{item}", editor_name(self._source, item)
        return NodeKey(key if is_key(key) else name + copy_mark(name))

    def _find(self, replica: Replica, key: NodeKey) -> EditorFile | None:
        found = decode_editor_file(self._state_fields(replica), key)
        if found is None or found.source != self._source:
            return None
        is_valid = ALL_EDITOR_FILES.has_file(found.item)
        return found if is_valid and item_at(found.item) == found.item else None

    def _state_fields(self, replica: Replica) -> Metadata:
        """Return the fields of the shared state node, cached until the
        store changes.
        """
        changes = replica.read_store(lambda store: store.total_changes())
        if changes != self._read_at:
            state = any_node(replica, SHARED_STATE_KEY)
            self._fields = {} if state is None else state.metadata
            self._read_at = changes
        return self._fields


def _putting(file: EditorFile) -> PutUnlisted:
    return PutUnlisted(key=SHARED_STATE_KEY, metadata=encode_editor_file(file))
