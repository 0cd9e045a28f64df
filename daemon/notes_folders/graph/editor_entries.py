"""Reads and changes the descriptions of the editor's files, in the owner's thread."""

from collections.abc import Iterator

from msgspec.structs import replace

from crdt.graph.commands import Executable, PutUnlisted
from crdt.graph.file_modes import READABLE
from crdt.graph.records import LAND_KEY, Metadata
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node
from crdt.replica.replica import Replica
from daemon.attachments.described import DescribedFile
from daemon.attachments.editor_files import (
    EditorFile,
    decode_editor_file,
    decode_editor_files,
    editor_key,
    encode_editor_file,
)
from daemon.notes_folders.editor_paths import ALL_EDITOR_FILES
from daemon.notes_folders.graph.file_contents import StoredAttachment
from daemon.notes_folders.graph.node_modes import NodeModes
from daemon.notes_folders.note_paths import item_at
from daemon.notes_folders.reconcile.states import NodeNow
from daemon.notes_folders.reconcile.versions import state_of_file


class EditorEntries:
    """The `FileDescriptions` of the editor's files of one source."""

    def __init__(self, source: str, modes: NodeModes) -> None:
        """Read nothing yet."""
        self._source = source
        self._modes = modes

    def all_keys(self, replica: Replica) -> list[NodeKey]:
        """Return the keys of all, also of deleted ones."""
        files = decode_editor_files(_land(replica))
        return [each.key for each in files if each.source == self._source]

    def now(self, replica: Replica, key: NodeKey) -> NodeNow | None:
        """Return how a file is described, None if it is not, or is deleted."""
        found = self._find(replica, key)
        if found is None or found.deleted_ms is not None:
            return None
        return NodeNow(
            key,
            found.item,
            state_of_file(found.file),
            is_born_as_file=True,
            may_name_others=False,
            mode=found.mode & READABLE,
            file=found.file,
            time_ms=found.time_ms,
        )

    def last_file(self, replica: Replica, key: NodeKey) -> DescribedFile | None:
        """Return a description, also a deleted one."""
        found = self._find(replica, key)
        return None if found is None else found.file

    def key_for(self, replica: Replica, item: str, file: DescribedFile) -> NodeKey:
        """Return the key of an item; such files are not renamed."""
        return editor_key(self._source, item)

    def describing(
        self, replica: Replica, key: NodeKey, stored: StoredAttachment
    ) -> Iterator[Executable]:
        """Yield what writes a description. The mode is that of the first version."""
        mode = READABLE if self._modes.allowed is None else stored.mode & READABLE
        if (before := self.now(replica, key)) is not None:
            mode = before.mode
        file, time_ms = (
            replace(stored.file, before=()),
            stored.mark.time_ns // 1_000_000,
        )
        yield _putting(EditorFile(self._source, stored.item, file, time_ms, mode))

    def deleting(
        self, replica: Replica, key: NodeKey, deleted_ms: int | None
    ) -> Iterator[Executable]:
        """Yield what deletes a file, or with None restores it."""
        if (found := self._find(replica, key)) is not None:
            yield _putting(replace(found, deleted_ms=deleted_ms))

    def _find(self, replica: Replica, key: NodeKey) -> EditorFile | None:
        found = decode_editor_file(_land(replica), key)
        if found is None or found.source != self._source:
            return None
        is_valid = ALL_EDITOR_FILES.has_file(found.item)
        return found if is_valid and item_at(found.item) == found.item else None


def _land(replica: Replica) -> Metadata:
    land = any_node(replica, LAND_KEY)
    return {} if land is None else land.metadata


def _putting(file: EditorFile) -> PutUnlisted:
    return PutUnlisted(key=LAND_KEY, metadata=encode_editor_file(file))
