"""Compares the user's notes with the posts of each circle, and caches the result.

Both are embedded in the background, with the circle's model, and their vectors are
stored. All of this is local.

Rules of this file:

1. Nothing is read or embedded before the first request.
2. A response does not wait for all vectors. It says how many are missing, and
   subscribers are notified when there are more.

This module imports numpy, so it is itself imported only on first use.
"""

import asyncio
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from functools import partial
from typing import Final

import msgspec

from consensus.errors import EmbeddingError
from consensus.views.matches import similar_posts
from crdt.errors import StoreError
from crdt.ids import CircleId, NodeKey
from crdt.store.circles.match_vectors import ExcerptRowId, NoteTextId
from daemon.circles.matching.comparison import (
    ComparedNotes,
    ComparedPosts,
    Comparison,
    NoteMatch,
)
from daemon.circles.matching.note_index import IndexedNote, OwnNoteIndex
from daemon.circles.matching.post_index import IndexedPost, PostIndex
from daemon.circles.matching.shared_notes import SharedNotes
from daemon.circles.matching.stored_vectors import (
    StoredVectors,
    vectors_of_notes,
    vectors_of_posts,
)
from daemon.circles.matching.text_vectors import TextVectors
from daemon.circles.members.circle import Circle
from daemon.circles.records.store import OwnerStore
from daemon.core.writer.graph import Graph
from daemon.embeddings.circle_models import CircleModel, CircleModels

_WAIT_SECONDS: Final = 1.0
_SEARCH_SECONDS: Final = 3.0
_LIKELY_POSTS: Final = 8
_LEAST_SIMILAR: Final = 0.5
_GATHER_SECONDS: Final = 0.3
_BACKLOG_SECONDS: Final = 3.0
_NOTES: Final = "notes"


class ComparisonState(msgspec.Struct, frozen=True):
    """A comparison, and how complete it is."""

    comparison: Comparison | None
    """None if the model is not available."""
    pending: int = 0
    """How many texts are still to be embedded."""
    cause: str | None = None
    pending_notes: int = 0
    """How many of the pending texts are of notes."""


class _OfModel:
    """The cached vectors of the user's notes, for one model."""

    def __init__(self, vectors: TextVectors, stored: StoredVectors[NoteTextId]) -> None:
        self.vectors: Final = vectors
        self.stored: Final = stored
        self.notes: Mapping[NodeKey, IndexedNote] | None = None
        self.compared: tuple[int, ComparedNotes] | None = None
        """A cache: (vectors missing when it was built, the notes' vectors)."""


class _OfCircle:
    """The cached posts of one circle, and their last comparison."""

    def __init__(self, index: PostIndex, stored: StoredVectors[ExcerptRowId]) -> None:
        self.index: Final = index
        self.stored: Final = stored
        self.posts: Sequence[IndexedPost] | None = None
        self.others: Sequence[IndexedPost] = ()
        self.compared: tuple[int, ComparedPosts] | None = None
        self.comparison: Comparison | None = None


class Matching:
    """Matches notes with posts, for all of the user's circles, while `run` runs."""

    def __init__(
        self, graph: Graph, models: CircleModels, tell: Callable[[CircleId], None]
    ) -> None:
        """`tell` is called with a circle whose matches may have changed."""
        self.notes: Final = OwnNoteIndex(graph)
        self.saving: Final = asyncio.Lock()
        """Held while a note is saved, so that a double click does not save two."""
        self._store = OwnerStore(graph.owner)
        self._models = models
        self._tell = tell
        self._lock = asyncio.Lock()
        self._circles: dict[CircleId, _OfCircle] = {}
        self._of_models: dict[CircleModel, _OfModel] = {
            model: _OfModel(
                TextVectors(partial(self._embed, model), self._changed),
                vectors_of_notes(self._store, model.tag),
            )
            for model in models.all
        }
        self._has_news = asyncio.Event()

    async def run(self) -> None:
        """Embed texts and notify subscribers, until cancelled."""
        async with asyncio.TaskGroup() as tasks:
            for each in self._of_models.values():
                tasks.create_task(each.vectors.run())
            while True:
                await self._has_news.wait()
                await asyncio.sleep(_GATHER_SECONDS)
                self._has_news.clear()
                for circle in self._circles:
                    self._tell(circle)
                if any(each.vectors.is_busy for each in self._of_models.values()):
                    await asyncio.sleep(_BACKLOG_SECONDS)

    async def posts(self, circle: Circle) -> Sequence[IndexedPost]:
        """Return the visible posts of a circle; this needs no model."""
        return await self._of(circle).index.posts()

    async def compared(
        self,
        circle: Circle,
        key: NodeKey | None = None,
        shared: SharedNotes | None = None,
    ) -> ComparisonState:
        """Compare the user's notes with a circle's posts, using the vectors available.
        With `key`, wait briefly for the vectors of that note and its likely matches.
        With `shared`, compare those notes in place of the personal ones.
        """
        model = self._models.of(circle.preset)
        if (cause := await model.why_missing()) is not None:
            return ComparisonState(None, cause=cause)
        vectors = self._of_models[model].vectors
        compare = partial(self._comparison, circle, model, key, shared)
        comparison, index = await compare(), (shared or self).notes
        note = None if key is None else (await index.notes(key)).get(key)
        if note is not None and vectors.is_busy:
            await vectors.hurry([note.title, note.compared], _WAIT_SECONDS)
            comparison = await compare()
            near = await asyncio.to_thread(
                comparison.nearest_posts, note.key, _LIKELY_POSTS
            )
            await vectors.hurry([each.compared for each in near], _WAIT_SECONDS)
            comparison = await compare()
        of_notes = vectors.pending(shared or _NOTES)
        pending = of_notes + vectors.pending(circle.id)
        return ComparisonState(comparison, pending, vectors.cause, of_notes)

    async def matches(
        self, circle: Circle, key: NodeKey, shared: SharedNotes | None = None
    ) -> tuple[list[NoteMatch], ComparisonState]:
        """Return the matches of one note, the best first."""
        found = await self.compared(circle, key, shared)
        if found.comparison is None:
            return [], found
        return await asyncio.to_thread(found.comparison.matches_of, key), found

    async def with_words(self, circle: Circle, text: str) -> list[IndexedPost]:
        """Return the posts that contain all the words, best title matches first."""
        return await self._of(circle).index.with_words(text)

    async def search(self, circle: Circle, text: str, limit: int) -> list[IndexedPost]:
        """Search others' posts: first those with all the words, then similar ones."""
        posts, me = await self.posts(circle), circle.records.author
        others = [each for each in posts if each.author != me]
        found = [e for e in await self.with_words(circle, text) if e.author != me]
        model = self._models.of(circle.preset)
        if len(found) < limit and others and await model.why_missing() is None:
            compared = (await self._comparison(circle, model, None)).others
            with suppress(EmbeddingError):
                asked = await model.embedded(text, _SEARCH_SECONDS)
                rows = await asyncio.to_thread(
                    similar_posts, asked.vector, compared.texts, _LEAST_SIMILAR, limit
                )
                found += (compared.posts[each] for each in rows)
        return [*{each.id: each for each in found}.values()][:limit]

    async def _embed(self, model: CircleModel, texts: Sequence[str]) -> list[bytes]:
        """Return the vectors of texts, once they are stored."""
        of_notes = self._of_models[model].stored
        try:
            found = await of_notes.of_search(texts)  # search may have got there first
        except StoreError:
            found = {}
        missing = [text for text in texts if text not in found]
        vectors = await model.embed_approximately(missing) if missing else []
        found |= zip(missing, vectors, strict=True)
        await of_notes.save(found)
        for each in [*self._circles.values()]:
            if self._models.of(each.index.records.preset) is model:
                await each.stored.save(found)
        return [found[text] for text in texts]

    def _changed(self, *_: object) -> None:
        self._has_news.set()

    def _of(self, circle: Circle) -> _OfCircle:
        known = self._circles.get(circle.id)
        if known is None or known.index.records is not circle.records:
            tag = self._models.of(circle.preset).tag
            known = self._circles[circle.id] = _OfCircle(
                PostIndex(circle.records), vectors_of_posts(self._store, tag, circle.id)
            )
            circle.records.on_change(self._changed)
        return known

    async def _comparison(
        self,
        circle: Circle,
        model: CircleModel,
        key: NodeKey | None,
        shared: SharedNotes | None = None,
    ) -> Comparison:
        state, dimension = self._of(circle), circle.records.sets.dimension
        async with self._lock:
            if shared is not None:
                vectors = self._of_models[model].vectors
                own = await shared.compared(model.tag, vectors, key, dimension)
                others = await self._others(circle, state, model)
                return shared.comparison(circle.id, own, others)
            own = await self._own(self._of_models[model], key, dimension)
            others = await self._others(circle, state, model)
            last = state.comparison
            if last is None or last.own is not own or last.others is not others:
                last = state.comparison = Comparison(own, others)
            return last

    async def _own(
        self, state: _OfModel, key: NodeKey | None, dimension: int
    ) -> ComparedNotes:
        notes, vectors = await self.notes.notes(key), state.vectors
        if notes is not state.notes:
            own = [each for each in notes.values() if each.saved is None]
            texts = {name: text for e in own for name, text in e.texts.items()}
            await state.stored.follow(texts, vectors)
            vectors.want(_NOTES, [*(e.title for e in own), *(e.compared for e in own)])
            state.notes, state.compared = notes, None
        vectors.resume()
        pending = vectors.pending(_NOTES)
        if state.compared is None or state.compared[0] != pending:
            made = asyncio.to_thread(
                ComparedNotes, notes.values(), vectors.get, dimension
            )
            state.compared = pending, await made
        return state.compared[1]

    async def _others(
        self, circle: Circle, state: _OfCircle, model: CircleModel
    ) -> ComparedPosts:
        posts, vectors = await state.index.posts(), self._of_models[model].vectors
        if posts is not state.posts:
            me = circle.records.author
            others = [e for e in posts if e.author != me and e.model == model.tag]
            texts = {
                ExcerptRowId(
                    each.author, each.reference, each.excerpt_id
                ): each.compared
                for each in others
            }
            await state.stored.follow(texts, vectors)
            vectors.want(circle.id, texts.values())
            state.posts, state.others, state.compared = posts, others, None
        pending, dimension = vectors.pending(circle.id), circle.records.sets.dimension
        if state.compared is None or state.compared[0] != pending:
            made = asyncio.to_thread(
                ComparedPosts, state.others, vectors.get, dimension
            )
            state.compared = pending, await made
        return state.compared[1]
