"""Holds what is agreed on the notes of a folder, and which ones need a look."""

from collections.abc import Iterable

import msgspec

from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import AgreedNote, FileMark
from daemon.interchange.markdown.notes import SUFFIX
from daemon.notes_folders.graph.notes_graph import NotesGraph
from daemon.notes_folders.note_paths import item_at, marked_path


class Agreements:
    """The agreements of one folder in memory."""

    def __init__(self, graph: NotesGraph) -> None:
        """Know of none."""
        self._graph = graph
        self.notes: dict[NodeKey, AgreedNote] = {}
        self.paths: dict[str, NodeKey] = {}
        """The node of each known file."""
        self.touched: set[NodeKey] = set()
        """Nodes that may differ from their files."""
        self.unsaved: dict[NodeKey, AgreedNote | None] = {}
        self._misplaced: set[NodeKey] = set()
        """Nodes whose notes have other paths than their items."""

    def clear(self) -> None:
        """Forget all, in memory only."""
        self.notes, self.paths, self.unsaved = {}, {}, {}

    def mark_at(self, path: str) -> FileMark | None:
        """Return which mark a file had when it was agreed on."""
        key = self.paths.get(path)
        return None if key is None else self.notes[key].file

    def keys_at(self, paths: Iterable[str]) -> set[NodeKey]:
        """Return the nodes of those of some files that are known."""
        return {self.paths[path] for path in paths if path in self.paths}

    def save(self) -> None:
        """Store what is only in memory."""
        unsaved, self.unsaved = self.unsaved, {}
        notes = [each for each in unsaved.values() if each is not None]
        gone = [key for key, each in unsaved.items() if each is None]
        self._graph.save(notes, gone=gone)

    def note(self, agreed: AgreedNote) -> None:
        """Remember an agreement; it is stored later, as a kill does no harm."""
        self.agree(agreed)
        self.unsaved[agreed.node] = agreed

    def agree(self, agreed: AgreedNote) -> None:
        """Remember an agreement that somebody else stores."""
        before = self.notes.get(agreed.node)
        if before is not None and before.path != agreed.path:
            self._free(before)
        self.notes[agreed.node] = agreed
        self.paths[agreed.path] = agreed.node
        if agreed.path.endswith(marked_path(SUFFIX, agreed.node)):
            self._misplaced.add(agreed.node)  # its item may have lost the mark since
        if agreed.item not in (agreed.path, item_at(agreed.path)):
            self._misplaced.add(agreed.node)
            if agreed.item in self.paths:
                self.touched.add(self.paths[agreed.item])

    def forget(self, key: NodeKey) -> None:
        """Forget the agreement on a note."""
        self._free(self.notes.pop(key))
        self.unsaved[key] = None

    def _free(self, agreed: AgreedNote) -> None:
        """Free a path; a note that has another one instead may want it."""
        if self.paths.get(agreed.path) == agreed.node:
            del self.paths[agreed.path]
        self._misplaced.discard(agreed.node)
        self.touched |= self._misplaced


def changed(agreed: AgreedNote, **changes: object) -> AgreedNote:
    """Return an agreement with other values."""
    return msgspec.structs.replace(agreed, **changes)
