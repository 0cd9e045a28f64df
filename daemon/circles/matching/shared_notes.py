"""Holds the notes of one shared space as vectors, to be matched with circles' posts.

Rules of this file:

1. The personal space's models embed the texts, and their vectors stay in memory. So
   neither store gets anything of the other one.
2. Each space is compared on its own: its notes take no match from another space's.
"""

import asyncio
from collections.abc import Mapping
from typing import Final

import msgspec

from crdt.ids import CircleId, NodeKey
from daemon.circles.matching.comparison import ComparedNotes, ComparedPosts, Comparison
from daemon.circles.matching.note_index import IndexedNote, OwnNoteIndex
from daemon.circles.matching.stored_vectors import vectors_of_search
from daemon.circles.matching.text_vectors import TextVectors
from daemon.circles.records.store import OwnerStore
from daemon.core.writer.graph import Graph


class _OfModel(msgspec.Struct):
    """The cached vectors of the notes, for one model."""

    vectors: TextVectors
    notes: Mapping[NodeKey, IndexedNote] | None = None
    compared: tuple[int, ComparedNotes] | None = None
    """A cache: (vectors missing when it was built, the notes' vectors)."""


class SharedNotes:
    """The notes of an open shared space. It is their group's name in `TextVectors`."""

    def __init__(self, graph: Graph) -> None:
        self.notes: Final = OwnNoteIndex(graph)
        self._store = OwnerStore(graph.owner)
        self._of_models: dict[bytes, _OfModel] = {}
        self._comparisons: dict[CircleId, Comparison] = {}

    async def compared(
        self, model: bytes, vectors: TextVectors, key: NodeKey | None, dimension: int
    ) -> ComparedNotes:
        """Return the recent notes and the note `key`; queue the texts that lack a
        vector by the model with this tag.
        """
        state = self._of_models.setdefault(model, _OfModel(vectors))
        notes = await self.notes.notes(key)
        if notes is not state.notes:
            own = [each for each in notes.values() if each.saved is None]
            texts = [*(e.title for e in own), *(e.compared for e in own)]
            new = [text for text in texts if text and not vectors.get(text)]
            vectors.add(await vectors_of_search(self._store, model, new))
            vectors.want(self, texts)
            state.notes, state.compared = notes, None
        vectors.resume()
        pending = vectors.pending(self)
        if state.compared is None or state.compared[0] != pending:
            made = asyncio.to_thread(
                ComparedNotes, notes.values(), vectors.get, dimension
            )
            state.compared = pending, await made
        return state.compared[1]

    def comparison(
        self, circle: CircleId, own: ComparedNotes, others: ComparedPosts
    ) -> Comparison:
        """Return the comparison with a circle's posts, cached until a side changes."""
        last = self._comparisons.get(circle)
        if last is None or last.own is not own or last.others is not others:
            last = self._comparisons[circle] = Comparison(own, others)
        return last

    def close(self) -> None:
        """Drop the texts and their vectors from the personal space's memory."""
        for each in self._of_models.values():
            each.vectors.drop(self)
