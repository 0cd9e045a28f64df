"""Finds the notes that sync with unreadable front matter, or under another name.

A remark follows from the baseline. So it is the same after a restart, however the note
was read.
"""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import partial

from crdt.errors import InvalidError
from crdt.graph.origin import shown_metadata
from crdt.ids import NodeKey
from crdt.read_model.graph_view import visible_node
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import IGNORED, BaselineEntry
from daemon.formats.markdown import note_text, notes
from daemon.formats.markdown.notes import is_note
from daemon.formats.tar import ArchivedFile
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.graph.folder_source import FolderSource
from daemon.notes.folders.in_owner import InOwner, in_groups
from daemon.notes.folders.note_paths import is_substitute
from daemon.notes.folders.plan.states import NodeNow
from fractality_client.messages import Message, join_messages


class Remarks:
    """Warnings about a folder's notes: unreadable front matter, or a substitute file
    name.
    """

    def __init__(self, in_owner: InOwner, source: FolderSource) -> None:
        self._in_owner = in_owner
        self._source = source
        self._faults: dict[NodeKey, str] = {}
        self.by_path: Mapping[str, str] = {}

    def update(self, baseline: Baseline, nodes: Mapping[NodeKey, NodeNow]) -> None:
        """Recompute the warnings of the notes in `baseline.rewritten`, and clear that
        set. Blocks.
        """
        agreed, keys, baseline.rewritten = baseline.entries, baseline.rewritten, set()
        changed = [e for e in map(agreed.get, keys) if e and is_note(e.path)]
        self._faults |= {each.node: _other_name(each) for each in changed}
        doubtful = [e for e in changed if not _has_properties(e, nodes.get(e.node))]
        for group in in_groups(doubtful):
            contents = self._in_owner(partial(self._without_metadata, group))
            for each in group:
                fault = _fault(each, contents.get(each.node, b""))
                self._faults[each.node] = self._faults[each.node] or fault
        self._faults = {k: e for k, e in self._faults.items() if e and k in agreed}
        self.by_path = {
            agreed[key].path: each
            for key, each in self._faults.items()
            if agreed[key].file != IGNORED
        }

    def _without_metadata(
        self, agreed: Sequence[BaselineEntry], replica: Replica
    ) -> dict[NodeKey, bytes]:
        """Return the bytes of the notes whose front matter gave no metadata."""
        return {
            # The store may lack the content of a file that has just been written.
            each.node: self._source.content(replica, each)
            or self._source.shown.content(replica, each.node)
            for each in agreed
            if (node := visible_node(replica, each.node)) is None
            or not shown_metadata(node.metadata)
        }


def _has_properties(entry: BaselineEntry, node: NodeNow | None) -> bool:
    return node is not None and node.has_properties and node.state == entry.state


def _other_name(note: BaselineEntry) -> str:
    if note.path == note.item or not is_substitute(note.path, note.item):
        return ""
    return Message(
        "notes_folder.other_name",
        "this disk does not allow the name '{name}', so links to it do not find this"
        " file in other programs. Rename the note",
        name=note.item,
    )


def _fault(note: BaselineEntry, content: bytes) -> str:
    with suppress(InvalidError):
        if note_text.part(content).front:
            faults = notes.parse(ArchivedFile(note.item, content)).faults
            return join_messages([each.detail for each in faults], "; ")
    return ""
