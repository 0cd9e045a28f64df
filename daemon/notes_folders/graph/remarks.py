"""Finds the notes that are synced although their front matter cannot be read.

A remark follows from the bytes that were agreed on. So it is the same on each device
and after a restart, however the note was read.
"""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import partial

from crdt.errors import InvalidError
from crdt.graph.origin import shown_metadata
from crdt.ids import NodeKey
from crdt.read_model.graph_view import visible_node
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import IGNORED, AgreedNote
from daemon.interchange.markdown import note_text, notes
from daemon.interchange.tar import ArchivedFile
from daemon.notes_folders.graph.folder_source import FolderSource
from daemon.notes_folders.in_owner import InOwner, in_groups
from fractality_client.messages import join_messages


class Remarks:
    """The remarks on the notes of one folder."""

    def __init__(self, in_owner: InOwner, source: FolderSource) -> None:
        """Know of none."""
        self._in_owner = in_owner
        self._source = source
        self._checked: dict[NodeKey, bytes] = {}
        self._faults: dict[NodeKey, str] = {}
        self.by_path: Mapping[str, str] = {}

    def update(self, agreed: Mapping[NodeKey, AgreedNote]) -> None:
        """Check the notes whose bytes have changed. Blocks."""
        changed = [e for e in agreed.values() if self._checked.get(e.node) != e.digest]
        for group in in_groups(changed):
            contents = self._in_owner(partial(self._without_metadata, group))
            for each in group:
                self._checked[each.node] = each.digest
                self._faults[each.node] = _fault(each, contents.get(each.node, b""))
        self._faults = {k: e for k, e in self._faults.items() if e and k in agreed}
        for key in self._checked.keys() - agreed.keys():
            del self._checked[key]
        self.by_path = {
            agreed[key].path: each
            for key, each in self._faults.items()
            if agreed[key].file != IGNORED
        }

    def _without_metadata(
        self, agreed: Sequence[AgreedNote], replica: Replica
    ) -> dict[NodeKey, bytes]:
        """Return the bytes of the notes whose front matter gave no metadata."""
        return {
            each.node: self._source.content(replica, each) or b""
            for each in agreed
            if (node := visible_node(replica, each.node)) is None
            or not shown_metadata(node.metadata)
        }


def _fault(note: AgreedNote, content: bytes) -> str:
    with suppress(InvalidError):
        if note_text.part(content).front:
            faults = notes.parse(ArchivedFile(note.item, content)).faults
            return join_messages([each.detail for each in faults], "; ")
    return ""
