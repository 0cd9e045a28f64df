"""Stores the vectors of the texts that are matched, and deletes outdated ones.

Rules of this file:

1. A vector is written only if the store still has its text in that transaction. Else a
   vector that was being computed during an erasure would outlast its text.
2. A vector that the search index has for the same model is reused, and not stored
   again.
"""

import asyncio
import logging
from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from functools import partial
from typing import Final

from crdt.errors import StoreError
from crdt.ids import CircleId, NodeKey
from crdt.read_model.meaning.embeddings import stored_models
from crdt.read_model.meaning.known_vectors import known_vectors
from crdt.read_model.meaning.model_input import text_hash
from crdt.store.bodies import load_text
from crdt.store.circles import match_vectors
from crdt.store.circles.match_vectors import ExcerptRowId, HashedVector, NoteTextId
from crdt.store.database import Connection
from daemon.circles.matching.note_index import indexed_note
from daemon.circles.matching.text_vectors import TextVectors
from daemon.circles.records.store import CircleStore

logger = logging.getLogger(__name__)

_AT_ONCE: Final = 100
"""The number of vectors per read or write; other work runs between batches."""


class StoredVectors[TextId: Hashable]:
    """The stored vectors of the person's notes, or of the posts of one circle."""

    def __init__(
        self,
        store: CircleStore,
        model: bytes,
        read: Callable[[Connection], Mapping[TextId, HashedVector]],
        write: Callable[[Connection, Mapping[TextId, HashedVector | None]], None],
    ) -> None:
        self._store = store
        self._model = model
        self._read = read
        self._write = write
        self._texts: Mapping[TextId, str] | None = None
        """None until the store has been read."""
        self._unsaved: defaultdict[str, set[TextId]] = defaultdict(set)

    async def follow(self, texts: Mapping[TextId, str], vectors: TextVectors) -> None:
        """Set the tracked texts, and delete the stored vectors of all others.

        Loads stored vectors into `vectors`. If `vectors` already has one for a new
        text, it is saved at once.
        """
        texts = {name: text for name, text in texts.items() if text}
        former = self._texts or {}
        if self._texts is None:
            stored = await self._store.read(self._read)
            former, found = await asyncio.to_thread(_recognised, stored, texts)
            vectors.add(found)
        self._texts = texts
        gone = [name for name, text in former.items() if texts.get(name) != text]
        for name in gone:
            if names := self._unsaved.get(former[name]):
                names.discard(name)
                if not names:
                    del self._unsaved[former[name]]
        new = {name: text for name, text in texts.items() if former.get(name) != text}
        for name, text in new.items():
            self._unsaved[text].add(name)
        vectors.add(await self.of_search([*new.values()]))
        await self._put(dict.fromkeys(gone))
        await self.save({text: vectors.get(text) for text in self._unsaved})

    async def of_search(self, texts: Sequence[str]) -> dict[str, bytes]:
        """Return the search index's vectors for `texts`, without storing copies."""
        found = await vectors_of_search(self._store, self._model, texts)
        for text in found:
            self._unsaved.pop(text, None)
        return found

    async def save(self, vectors: Mapping[str, bytes]) -> None:
        """Store the vectors of tracked texts that have no stored vector yet."""
        await self._put(
            {
                name: HashedVector(text_hash(text), vector)
                for text, vector in vectors.items()
                if vector
                for name in self._unsaved.pop(text, ())
            }
        )

    async def _put(self, vectors: Mapping[TextId, HashedVector | None]) -> None:
        rows = [*vectors.items()]
        try:
            for start in range(0, len(rows), _AT_ONCE):
                await self._store.write(
                    partial(self._write_rows, dict(rows[start : start + _AT_ONCE]))
                )
        except StoreError as error:  # matches work without them, as on a full disk
            logger.warning(
                "vectors of matches were not saved: %s", type(error).__name__
            )

    def _write_rows(
        self, rows: Mapping[TextId, HashedVector | None], connection: Connection
    ) -> None:
        self._write(connection, rows)


async def vectors_of_search(
    store: CircleStore, model: bytes, texts: Sequence[str]
) -> dict[str, bytes]:
    """Return the vectors that the search index of a store has for `texts`."""
    found: dict[str, bytes] = {}
    for start in range(0, len(texts), _AT_ONCE):
        some = texts[start : start + _AT_ONCE]
        found |= await store.read(partial(_of_search, model, some))
    return found


def vectors_of_notes(store: CircleStore, model: bytes) -> StoredVectors[NoteTextId]:
    """Return the stored vectors of the person's notes, by the model with this tag."""

    def write(
        connection: Connection, vectors: Mapping[NoteTextId, HashedVector | None]
    ) -> None:
        present: dict[NoteTextId, bytes] = {}
        for key in {name.key for name, each in vectors.items() if each}:
            present |= _present_hashes(connection, key)
        current = {
            name: each
            for name, each in vectors.items()
            if each is None or each.text_hash == present.get(name)
        }
        match_vectors.write_note_vectors(connection, model, current)

    read = partial(match_vectors.read_note_vectors, model=model)
    return StoredVectors(store, model, read, write)


def vectors_of_posts(
    store: CircleStore, model: bytes, circle: CircleId
) -> StoredVectors[ExcerptRowId]:
    """Return the stored vectors of the excerpts of a circle."""

    def write(
        connection: Connection, vectors: Mapping[ExcerptRowId, HashedVector | None]
    ) -> None:
        match_vectors.write_excerpt_vectors(connection, circle, vectors)

    read = partial(match_vectors.read_excerpt_vectors, circle=circle)
    return StoredVectors(store, model, read, write)


def _of_search(
    model: bytes, texts: Iterable[str], connection: Connection
) -> dict[str, bytes]:
    by_hash = {text_hash(text): text for text in texts}
    found: dict[bytes, bytes] = {}
    for each in stored_models(connection):
        if each.tag == model:
            found |= known_vectors(connection, each.number, by_hash, of_passages=False)
    return {by_hash[hashed]: vector for hashed, vector in found.items() if vector}


def _recognised[TextId: Hashable](
    stored: Mapping[TextId, HashedVector], texts: Mapping[TextId, str]
) -> tuple[dict[TextId, str], dict[str, bytes]]:
    """Return the text of each stored vector by id (empty if outdated), and the vectors
    by text.
    """
    by_hash = {text_hash(text): text for text in texts.values()}
    former = {name: by_hash.get(each.text_hash, "") for name, each in stored.items()}
    return former, {text: stored[name].vector for name, text in former.items() if text}


def _present_hashes(connection: Connection, key: NodeKey) -> dict[NoteTextId, bytes]:
    """Return the hashes of the compared texts of a note; none unless it is visible."""
    query = "SELECT id, label FROM node WHERE key = ? AND state = 1"
    if (row := connection.execute(query, (key,)).fetchone()) is None:
        return {}
    number, label = row
    note = indexed_note(key, label, load_text(connection, number))
    return {name: text_hash(text) for name, text in note.texts.items()}
