"""Holds the titles and first words of the person's notes in memory."""

import asyncio
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from functools import partial
from typing import Final

import msgspec

from consensus.records.published_text import MAX_TEXT_BYTES
from crdt.errors import NotFoundError
from crdt.graph.energy import SETTINGS_TYPE
from crdt.graph.origin import origin_of
from crdt.graph.records import MINOR_TYPES, OTHER_VERSION, Node
from crdt.ids import NodeKey
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.meaning.model_input import digest
from crdt.read_model.node_lists import RecentQuery
from crdt.replica.results import Committed
from crdt.store.circles.match_vectors import NoteTextId
from daemon.circles.publishing import asking_map, kept_nodes
from daemon.circles.publishing.generic_titles import says_nothing
from daemon.circles.publishing.note_excerpts import has_text
from daemon.circles.publishing.saved_notes import SavedPosts, saved_posts
from daemon.core.writer.graph import Graph
from daemon.formats.markdown.visible_text import visible_blocks

MOST_NOTES: Final = 20_000
"""The most notes that are compared; the most recently changed are chosen."""
_AT_ONCE: Final = 200
_MAX_EMPTY: Final = 500
"""A note with this many characters is not parsed to see whether it is empty."""
_NO_NOTES: Final = frozenset(
    {
        *MINOR_TYPES,
        OTHER_VERSION,
        SETTINGS_TYPE,
        kept_nodes.NODE_TYPE,
        asking_map.NODE_TYPE,
    }
)


class IndexedNote(msgspec.Struct, frozen=True):
    """A note with the texts that are embedded for matching."""

    key: NodeKey
    title: str
    compared: str
    """The note's label and first words, as search embeds them; empty without prose."""
    is_named: bool
    saved: SavedPosts | None = None
    """The posts that the note quotes, if it was saved from a circle. It would match all
    of them.
    """
    is_empty: bool = False
    """Whether it is a file without text. A node without a file may be a statement."""

    @property
    def texts(self) -> dict[NoteTextId, str]:
        """The note's title and digest, which are embedded separately."""
        return {
            NoteTextId(self.key, is_title=True): self.title,
            NoteTextId(self.key, is_title=False): self.compared,
        }


def indexed_note(
    key: NodeKey, label: str, body: str, *, is_file: bool = False
) -> IndexedNote:
    """Extract the texts by which a note is matched with posts."""
    title, text = " ".join(label[:MAX_TEXT_BYTES].split()), digest(label, body)
    compared = "" if text == label else text
    is_empty = is_file and len(body) < _MAX_EMPTY and not has_text(visible_blocks(body))
    return IndexedNote(
        key, title, compared, not says_nothing(title), saved_posts(body), is_empty
    )


class OwnNoteIndex:
    """Caches the person's notes: reads all on first use, then only changed ones."""

    def __init__(self, graph: Graph) -> None:
        self._graph = graph
        self._lock = asyncio.Lock()
        self._notes: Mapping[NodeKey, IndexedNote] = {}
        self._changed: set[NodeKey] | None = None
        """None if all notes are to be read."""

    def committed(self, committed: Committed) -> None:
        """Mark the nodes that a commit changed, so that they are reread."""
        if self._changed is not None:
            events = (e for e in committed.events if e.type.startswith("node."))
            self._changed.update(NodeKey(each.key) for each in events)
            if len(self._changed) > MOST_NOTES:
                self._changed = None

    async def notes(self, also: NodeKey | None = None) -> Mapping[NodeKey, IndexedNote]:
        """Return the recent notes, and the note `also` whatever its age. The same
        object is returned until they change.
        """
        async with self._lock:
            changed, self._changed = self._changed, set()
            try:
                await self._read(changed, also)
            except BaseException:
                self._changed = None if changed is None else changed | self._changed
                raise
            return self._notes

    async def _read(self, changed: set[NodeKey] | None, also: NodeKey | None) -> None:
        is_full = changed is None or len(self._notes) > 2 * MOST_NOTES
        keys = await self._graph.read(_recent_keys) if is_full else [*(changed or ())]
        if also is not None and (is_full or also not in self._notes):
            keys.append(also)
        read: dict[NodeKey, IndexedNote] = {}
        for start in range(0, len(keys), _AT_ONCE):
            some = keys[start : start + _AT_ONCE]
            texts = await self._graph.read(partial(_texts, keys=some))
            read |= await asyncio.to_thread(_indexed, texts)
        if is_full:
            self._notes = read
        elif any(self._notes.get(key) != read.get(key) for key in keys):
            gone = {*keys} - read.keys()
            self._notes = {k: e for k, e in self._notes.items() if k not in gone} | read


def _recent_keys(reader: GraphReader) -> list[NodeKey]:
    query = RecentQuery("updated", -(2**62), 2**62, is_written=True)
    return [node.key for _, node in reader.recent_nodes(query, limit=MOST_NOTES)]


def _texts(reader: GraphReader, keys: Iterable[NodeKey]) -> list[tuple[Node, str]]:
    found = []
    for key in keys:
        with suppress(NotFoundError):
            node = reader.node(key)
            if node.type not in _NO_NOTES:
                found.append((node, reader.body(key)))
    return found


def _indexed(texts: Sequence[tuple[Node, str]]) -> dict[NodeKey, IndexedNote]:
    return {
        node.key: indexed_note(
            node.key, node.label, body, is_file=origin_of(node) is not None
        )
        for node, body in texts
    }
