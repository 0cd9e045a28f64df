"""Reads and changes the nodes of attachments, in the thread that owns the replica."""

from collections.abc import Iterator
from functools import partial

import msgspec
from msgspec.structs import replace

from crdt.graph.commands import DeleteNode, Executable, PutNode, SaidItem, TakeItem
from crdt.graph.conflict_copies import copy_path, original_name
from crdt.graph.file_modes import shared_mode
from crdt.graph.origin import (
    Origin,
    as_dated,
    file_time,
    folder_renames,
    is_made_in,
    is_mixture,
    moved_to,
    origin_of,
    shown_metadata,
)
from crdt.graph.records import OTHER_VERSION, Metadata, Node
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node, visible_node
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import NotesFolder
from daemon.attachments.described import FILE_FIELD, DescribedFile, described_file
from daemon.formats.markdown.attachments import FILE_TYPE
from daemon.notes.folders.graph import first_meetings
from daemon.notes.folders.graph.file_contents import StoredAttachment
from daemon.notes.folders.graph.folder_source import FolderSource
from daemon.notes.folders.graph.node_modes import NEW_FILE, NodeModes
from daemon.notes.folders.note_paths import may_be_attachment
from daemon.notes.folders.plan.states import NodeNow
from daemon.notes.folders.plan.versions import FileVersion, state_of_file
from daemon.notes.free_keys import file_key
from daemon.notes.imports.parts import ReadItem
from daemon.notes.moving.labels import file_label


class AttachmentNodes:
    """The attachments of one source."""

    def __init__(
        self, source: FolderSource, settings: NotesFolder, modes: NodeModes
    ) -> None:
        self._source = source
        self._settings = settings
        self._modes = modes

    def now(self, replica: Replica, key: NodeKey) -> NodeNow | None:
        """Return an attachment's state in the graph; None unless it is visible and
        belongs to this source.
        """
        node = visible_node(replica, key)
        file = None if node is None else described_file(node)
        if node is None or file is None or not (item := self._item_of(node)):
            return None
        return NodeNow(
            key,
            item,
            state_of_file(file),
            is_born_as_file=is_made_in(node),
            may_name_others=False,
            mode=shared_mode(node.metadata),
            file=file,
            time_ms=file_time(node, bytes.fromhex(file.hash)),
            folder_renames=folder_renames(node.metadata),
        )

    def last_file(self, replica: Replica, key: NodeKey) -> DescribedFile | None:
        """Return a node's file description, even if the node is in the trash."""
        node = any_node(replica, key)
        return None if node is None else described_file(node)

    def key_for(self, replica: Replica, item: str, file: DescribedFile) -> NodeKey:
        """Return the key of the node at the path `item`, or else an unused key."""
        notes = self._source.notes(replica)
        notes.find_untold(item)
        return notes.key_of(ReadItem(_new_node(item, item, file)))

    def describing(
        self, replica: Replica, key: NodeKey, stored: StoredAttachment
    ) -> Iterator[Executable]:
        """Yield commands that write an attachment's description, time and mode."""
        item, entry = stored.item, stored.entry
        own = stored.own | as_dated(stored.digest, stored.mark.time_ns // 1_000_000)
        node = any_node(replica, key)
        if node is None or moved_to(node) is None:  # else it is a late change
            own |= first_meetings.birth_marks(replica, self._settings, key, item)
        modes = NEW_FILE if entry is None else entry.modes
        own |= self._modes.marks(replica, key, stored.mode, modes)
        return self._putting(replica, item, _new_node(key, item, stored.file), own)

    def origin(self, stored: StoredAttachment) -> FileVersion:
        """Return an empty initial version vector: the creator is irrelevant."""
        return {}

    def repairing(self, replica: Replica, key: NodeKey) -> Iterator[Executable]:
        """Yield commands that replace a conflict copy that is no node of a file."""
        node = visible_node(replica, key)
        if node is None or node.type != OTHER_VERSION or node.has_body:
            return
        file = described_file(replace(node, type=FILE_TYPE))
        original = original_name(self._item_of(node))
        if file is None or original is None:
            return
        item = copy_path(original, file.hash)
        copy = file_key(item, is_shared=replica.is_shared)
        if any_node(replica, copy) is None:
            yield from self._putting(replica, item, _new_node(copy, item, file), {})
        yield DeleteNode(key)

    def _item_of(self, node: Node) -> str:
        origin = origin_of(node)
        if origin is None or origin.source != self._source.name or is_mixture(node):
            return ""
        return origin.item if may_be_attachment(origin.item) else ""

    def _putting(
        self, replica: Replica, item: str, put: PutNode, own: Metadata
    ) -> Iterator[Executable]:
        source, node = self._source.name, visible_node(replica, put.key)
        taking = partial(TakeItem, source=source, item=item, text="")
        if node is None or described_file(node) is None:
            yield SaidItem(source=source, item=item)
        else:
            metadata = shown_metadata(node.metadata)
            before = PutNode(node.key, node.label, node.type, metadata)
            yield SaidItem(source=source, item=item, take=taking(node=before))
            put = replace(before, metadata=metadata | put.metadata)
        yield taking(node=put, origin=Origin(source, item), own=own)


def _new_node(key: str, item: str, file: DescribedFile) -> PutNode:
    metadata = {FILE_FIELD: msgspec.json.decode(msgspec.json.encode(file))}
    return PutNode(key, file_label(item), FILE_TYPE, metadata)
