"""Keeps the conflicts open that arrive between the save of a file and its reading.

An edit of a conflict's passage settles it, but nobody could have seen these.
"""

from collections.abc import Iterator, Set
from typing import Any

from crdt.ids import NodeKey
from crdt.merging.conflict_records import ConflictText, records_in
from crdt.merging.conflict_tracking import rewritten
from crdt.read_model.graph_view import visible_node
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import FileMark
from daemon.formats.markdown.notes import text_of
from daemon.notes.folders.graph.file_contents import ReadNote


class UnseenConflicts:
    """The conflicts that have arrived for the unread saves of one folder."""

    def __init__(self) -> None:
        self._names: dict[tuple[NodeKey, FileMark], set[str]] = {}

    def add(self, key: NodeKey, save: FileMark, names: Set[str]) -> None:
        """Record the names of conflict records that a note got after a save."""
        self._names.setdefault((key, save), set()).update(names)

    def kept_by(
        self, replica: Replica, key: NodeKey, read: ReadNote, held: bytes
    ) -> Iterator[dict[str, Any]]:
        """Yield new records, as JSON, for the unseen conflicts that a save would close.

        `held` is the file's content before the save.
        """
        names = self._names.pop((key, read.mark), None)
        if names is None or (node := visible_node(replica, key)) is None:
            return
        before, after = text_of(held).body, text_of(read.content).body
        old, new = ConflictText(before), ConflictText(after)
        for name, record in records_in(node.metadata).items():
            if name in names and not new.find(record) and (closed := old.find(record)):
                found = rewritten([closed], before, after)
                records = (new.record(each, record.kind, "text") for each in found)
                yield from (each.as_json() for each in records if each)
