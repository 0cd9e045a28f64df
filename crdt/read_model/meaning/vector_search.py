"""Finds nodes by their meaning, with embeddings: a vector search.

A reader has a connection of its own and is used by one thread. It reads the signs of
all vectors from the store, at the latest for the first query. After that the owner's
thread passes new vectors to `apply`. The signs only choose candidates; `ranking`
decides.
"""

import threading
from collections.abc import Callable, Iterator, Sequence
from itertools import islice
from typing import Final

import msgspec

from crdt.graph.origin import origin_of
from crdt.graph.records import MINOR_TYPES, Node
from crdt.graph.scope import NodeScope
from crdt.index import resonance
from crdt.index.clusters import find_clusters
from crdt.index.graph_index import VISIBLE, GraphIndex
from crdt.index.passage_index import PLACE_BITS, PassageIndex
from crdt.index.quantised_vectors import from_bytes, quantise
from crdt.index.sign_index import SignIndex
from crdt.read_model.meaning import embeddings, passages, queue_pages
from crdt.read_model.meaning.embeddings import (
    Backlog,
    NewVector,
    StoredModel,
    VectorKind,
)
from crdt.read_model.meaning.known_vectors import known_vectors
from crdt.read_model.meaning.passages import Passage, PassageChange
from crdt.read_model.meaning.queue_pages import QueuePage, StoredPage
from crdt.read_model.meaning.ranking import (
    LABELS,
    PASSAGES,
    RankedVector,
    VectorQuery,
    VectorTable,
    load_extension,
    nearest_vectors,
    rank_nodes,
)
from crdt.read_model.rows import absent_node, read_node
from crdt.store.database import Database, StoreReader
from crdt.store.sqlite_errors import store_errors

MAX_CLUSTERED_NODES: Final = 100_000
"""Of a larger graph only the oldest nodes are clustered."""
_READ_AT_ONCE: Final = 10_000
_MORE_CANDIDATES: Final = 20
"""Extra candidates, as a note's combined score can rank above both of its parts."""

type _Loaded = tuple[SignIndex, PassageIndex, StoredModel]
type _Ranked = dict[int, RankedVector]
"""Each node's best matching vector, by node number."""


class SimilarNode(msgspec.Struct, frozen=True):
    """A node that is near a search text in meaning."""

    node: Node
    resonance: float
    passage: int | None
    """The number of the passage that raises the resonance above that of the digest."""


class NoteVector(msgspec.Struct, frozen=True):
    """The vector of a whole note, which another graph's nodes can be compared with."""

    direction: resonance.Direction
    model: bytes
    """The hash that identifies the embedding model."""


class RelatedNode(msgspec.Struct, frozen=True):
    """A node that is near a whole note in meaning."""

    node: Node
    resonance: float
    is_blank: bool


class VectorSearch(StoreReader):
    """Answers queries about the meaning of nodes of one graph."""

    def __init__(self, database: Database, index: GraphIndex) -> None:
        super().__init__(database)
        self.can_rank: Final = load_extension(self._connection)
        """Whether sqlite-vec is there: all questions about resonance need it."""
        self._index = index
        self._lock = threading.Lock()
        self._signs: SignIndex | None = None
        self._passages = PassageIndex()
        self._model: StoredModel | None = None
        self._loading: Iterator[_Loaded | None] | None = None
        self._pending: list[Callable[[], None]] = []
        self.changing: Final = threading.Lock()
        """Locked from the commit of vectors until they are searchable, so that
        `queue_length` cannot report an empty queue too early.
        """
        self.tell: Callable[[Sequence[int]], None] = lambda _: None
        """Called in the owner thread with the nodes whose vectors changed."""

    def first_stage(
        self, model: int, *, after: int = 0, newest: bool = False
    ) -> QueuePage:
        """Return queued nodes whose digest may need a new vector."""
        with store_errors():
            return queue_pages.first_stage(
                self._connection, model, after=after, newest=newest
            )

    def second_stage(self, model: int) -> QueuePage:
        """Return recent nodes that wait for the vectors of their passages."""
        with store_errors():
            return queue_pages.second_stage(self._connection, model)

    def page_of(self, model: int, keys: Sequence[str]) -> QueuePage:
        """Return the next page of embedding work for these nodes."""
        nodes = [self.number(key) for key in keys]
        with store_errors():
            return queue_pages.page_of(self._connection, model, nodes)

    def vectors_by_hash(self, tag: bytes, hashes: Sequence[bytes]) -> list[bytes]:
        """Return each text hash's vector by the model shared as `tag`, or empty."""
        found: dict[bytes, bytes] = {}
        with store_errors():
            for model in embeddings.stored_models(self._connection):
                if model.sharing_tag == tag:
                    found = known_vectors(self._connection, model.number, hashes)
        return [found.get(each, embeddings.NO_VECTOR) for each in hashes]

    def backlog(self) -> Backlog:
        with self.changing, store_errors():
            return embeddings.backlog(self._connection)

    def queue_length(self) -> int:
        """Return how many labels and long bodies wait for an embedding, in total."""
        return self.backlog().length

    def node_count(self) -> int:
        """Return how many nodes are visible."""
        return bytes(self._index.states).count(VISIBLE)

    def number(self, key: str) -> int:
        """Return the row number of a node, 0 if there is none."""
        return self._index.keys.number(key)

    def is_model_complete(self, model: int) -> bool:
        """Whether queries use this model, and no other model's vectors are left."""
        with store_errors():
            return [
                each.number for each in embeddings.stored_models(self._connection)
            ] == [model] and embeddings.answering_model(self._connection) is not None

    def answering_model(self) -> StoredModel | None:
        """Return the model whose vectors are used for queries."""
        with store_errors():
            return embeddings.answering_model(self._connection)

    def apply(self, model: int, stored: StoredPage) -> None:
        """Add just committed vectors to the in-memory index, in the owner thread."""
        self._update(lambda: self._update_signs(model, stored.gone, stored.kept))
        self._update(lambda: self._update_passages(model, stored.passages))
        self.tell([*stored.gone, *(each.node for each in stored.kept)])

    def reset(self) -> None:
        """Drop the sign-bit index after a change of model, in the owner thread."""
        with self._lock:
            self._signs = self._loading = None
            self._pending.clear()

    def load_some(self) -> bool:
        """Preload a part of the sign-bit index; return whether more is left."""
        with self._lock:
            if self._signs is not None:
                return False
            loading = self._loading = self._loading or self._read_signs()
        is_over, loaded = True, None
        try:
            with store_errors():
                for part in islice(loading, 1):
                    is_over, loaded = part is not None, part
        finally:
            with self._lock:
                was_reset = self._loading is not loading
                if is_over and not was_reset:
                    self._finish_loading(loaded)
        return was_reset or not is_over

    def _finish_loading(self, loaded: _Loaded | None) -> None:
        pending, self._pending, self._loading = self._pending, [], None
        if loaded is not None:
            self._signs, self._passages, self._model = loaded
            for update in pending:
                update()

    def nearest(self, query: VectorQuery, limit: int) -> list[tuple[Node, float]]:
        """Return (node, resonance) of the nodes nearest in meaning, best first.

        The result is empty if the query's model is not the one that serves queries.
        """
        return [
            (node, each.resonance)
            for each in self._nearest(LABELS, query, limit)
            for node in self._present(each.number, query.scopes)
        ]

    def find(self, query: VectorQuery, limit: int) -> list[SimilarNode]:
        """Return the nodes that are nearest by digest and passages, best first."""
        best = self._resonances(query, *self._candidates(query, limit))
        return [
            SimilarNode(node, *best[number])
            for number in sorted(best, key=lambda e: (-best[e][0], e))[:limit]
            for node in self._present(number, query.scopes)
        ]

    def read_passages(self, model: int, numbers: Sequence[int]) -> dict[int, Passage]:
        """Return passages by number, without those whose body has changed since."""
        with store_errors():
            found = {
                number: passages.read_passage(self._connection, model, number)
                for number in numbers
            }
        return {number: each for number, each in found.items() if each is not None}

    def resonant(
        self,
        key: str,
        *,
        limit: int,
        threshold: float,
        scopes: Sequence[NodeScope] = (),
    ) -> list[tuple[Node, float]] | None:
        """Return the nodes nearest in meaning to a visible node, with their resonance.

        Notes without text come last. None if the node has not been embedded yet.
        Raises `NotFoundError`.
        """
        number = self._index.keys.number(key)
        if self._index.states[number] != VISIBLE:
            raise absent_node(self._connection, self._index, key)
        model = self._loaded()[1]
        if model is None:
            return None
        with store_errors():
            own = embeddings.vector_of(self._connection, model.number, number)
        if not own:
            return None if own is None else []
        whole = self._whole_notes(model, [number]).get(number)
        if whole is None:
            return None
        note = NoteVector(whole, model.tag)
        found = self.related(note, limit, threshold, scopes, without=key)
        return [(each.node, each.resonance) for each in found]

    def note_vector(self, key: str) -> NoteVector | None:
        """Return the vector of a node's digest and passages; None if it has none."""
        number, model = self.number(key), self._loaded()[1]
        if model is None:
            return None
        whole = self._whole_notes(model, [number]).get(number)
        return None if whole is None else NoteVector(whole, model.tag)

    def related(
        self,
        note: NoteVector,
        limit: int,
        threshold: float,
        scopes: Sequence[NodeScope],
        *,
        without: str = "",
    ) -> list[RelatedNode]:
        """Return the nodes closest in meaning to a note's vector, empty nodes last.

        The result is empty if the note was embedded by another model.
        """
        whole, model = note.direction, self._loaded()[1]
        if model is None or model.tag != note.model:
            return []
        query = VectorQuery(
            quantise(whole[None]).tobytes(), model.number, scopes, self.number(without)
        )
        by_digest, by_passage = self._candidates(query, limit)
        others = self._whole_notes(model, [*by_digest.keys() | by_passage.keys()])
        near = {e: resonance.between_notes(whole, other) for e, other in others.items()}
        written: list[RelatedNode] = []
        blank: list[RelatedNode] = []
        for each in sorted(near, key=lambda each: (-near[each], each)):
            if near[each] < threshold or len(written) == limit:
                break
            for node in self._present(each, scopes):
                found = RelatedNode(node, near[each], self._is_blank(each, node))
                (blank if found.is_blank else written).append(found)
        return (written + blank)[:limit]

    def regions(self) -> list[tuple[list[Node], list[str]]] | None:
        """Return (central nodes, keys of all nodes) of each cluster, the largest first.

        None if no node has been embedded yet.
        """
        with store_errors():
            model = embeddings.answering_model(self._connection)
            if model is None:
                return None
            nodes, content = embeddings.all_vectors(
                self._connection, model.number, 0, MAX_CLUSTERED_NODES
            )
        states = self._index.states
        rows = [at for at, number in enumerate(nodes) if states[number] == VISIBLE]
        numbers = [nodes[at] for at in rows]
        found = find_clusters(numbers, from_bytes(content, len(nodes))[rows])
        key = self._index.keys.key
        return [
            (
                [node for number in cluster.central for node in self._present(number)],
                [key(number) for number in cluster.nodes],
            )
            for cluster in found
        ]

    def resonances(self, query: VectorQuery, keys: Sequence[str]) -> dict[str, float]:
        """Return the resonance of each of these nodes that has a vector, by key."""
        numbers = {self._index.keys.number(key): key for key in keys}
        with store_errors():
            by_digest = rank_nodes(self._connection, LABELS, query, [*numbers])
        found = self._resonances(query, by_digest, {})
        return {numbers[number]: near for number, (near, _) in found.items()}

    def _candidates(self, query: VectorQuery, limit: int) -> tuple[_Ranked, _Ranked]:
        """Return the nodes with the nearest digests, and with the nearest passages."""
        more = limit + _MORE_CANDIDATES
        return (
            {each.number: each for each in self._nearest(LABELS, query, more)},
            {e.number >> PLACE_BITS: e for e in self._nearest(PASSAGES, query, more)},
        )

    def _resonances(
        self, query: VectorQuery, by_digest: _Ranked, by_passage: _Ranked
    ) -> dict[int, tuple[float, int | None]]:
        """Return each ranked node's combined similarity, and the passage that raised
        it, if any.
        """
        model = self._loaded()[1]
        is_static = model is not None and model.kind is VectorKind.STATIC
        nodes = by_digest.keys() | by_passage.keys()
        with store_errors():
            digests, best_passages = (
                known
                | rank_nodes(self._connection, table, query, [*nodes - known.keys()])
                for table, known in ((LABELS, by_digest), (PASSAGES, by_passage))
            )
        found: dict[int, tuple[float, int | None]] = {}
        for node in nodes:
            digest = digests[node].resonance if node in digests else 0.0
            found[node] = digest, None
            if passage := best_passages.get(node):
                near = max(digest, passage.resonance)
                if is_static:
                    near = resonance.with_static_passage(
                        digest, passage.resonance, query.digest_weight
                    )
                found[node] = near, passage.number if near > digest else None
        return found

    def _whole_notes(
        self, model: StoredModel, nodes: Sequence[int]
    ) -> dict[int, resonance.Direction]:
        """Return one vector of digest and passages for each node that has a vector."""
        with store_errors():
            numbers, content = embeddings.vectors_of(
                self._connection, model.number, nodes
            )
            parts = {}
            if model.kind is VectorKind.STATIC:
                parts = passages.passage_vectors(self._connection, model.number, nodes)
        return {
            number: resonance.whole_note(digest.tobytes(), *parts.get(number, (0, b"")))
            for number, digest in zip(
                numbers, from_bytes(content, len(numbers)), strict=True
            )
        }

    def _is_blank(self, number: int, node: Node) -> bool:
        """Whether a node is a tag, a placeholder or a file, and has no prose."""
        if node.type not in MINOR_TYPES and origin_of(node) is None:
            return False
        with store_errors():
            return embeddings.text_of(self._connection, number) == node.label

    def _nearest(
        self, table: VectorTable, query: VectorQuery, limit: int
    ) -> list[RankedVector]:
        labels, answering = self._loaded()
        if answering is None or answering.number != query.model:
            return []
        signs = labels if table is LABELS else self._passages
        with store_errors():
            return nearest_vectors(
                self._connection,
                table,
                query,
                limit,
                total=signs.count,
                candidates=lambda count: signs.candidates(
                    query.vector, bytes(self._index.states), count
                ),
            )

    def _present(self, number: int, scopes: Sequence[NodeScope] = ()) -> list[Node]:
        """Return the node, unless it has left the graph or a scope meanwhile."""
        with store_errors():
            node = read_node(self._connection, number)
        if node is None or node.deleted_ms is not None:
            return []
        is_in = all(each.has(node) for each in scopes)
        return [node] if is_in else []

    def _loaded(self) -> tuple[SignIndex, StoredModel | None]:
        """Return the sign-bit index and its model, loading the index if necessary."""
        while self.load_some():
            pass
        with self._lock:
            signs = self._signs
            return (SignIndex(), None) if signs is None else (signs, self._model)

    def _read_signs(self) -> Iterator[_Loaded | None]:
        """Load the sign-bit index: yield None per part, then the index if any."""
        model = embeddings.answering_model(self._connection)
        if model is None:
            return
        signs, in_passages = SignIndex(), PassageIndex()
        for read, index in (
            (embeddings.all_vectors, signs),
            (passages.all_passages, in_passages),
        ):
            after, is_more = 0, True
            while is_more:
                numbers, content = read(
                    self._connection, model.number, after, _READ_AT_ONCE
                )
                index.put(numbers, content)
                is_more = len(numbers) == _READ_AT_ONCE
                after = numbers[-1] if numbers else after
                yield None
        yield signs, in_passages, model

    def _update(self, update: Callable[[], None]) -> None:
        """Update the sign-bit index: deferred while it loads, skipped if not loaded."""
        with self._lock:
            if self._signs is not None:
                update()
            elif self._loading is not None:
                self._pending.append(update)

    def _update_signs(
        self, model: int, gone: Sequence[int], kept: Sequence[NewVector]
    ) -> None:
        if self._signs is None or self._model is None or model != self._model.number:
            return
        self._signs.remove(gone)
        self._passages.remove(gone)
        self._signs.put(
            [each.node for each in kept], b"".join(each.vector or b"" for each in kept)
        )

    def _update_passages(self, model: int, change: PassageChange) -> None:
        if change.nodes and self._model is not None and model == self._model.number:
            self._passages.remove(change.nodes)
            self._passages.put(change.numbers, change.vectors)
