"""Searches nodes by meaning, and embeds texts for the rest of the daemon.

Rules of this file:
1. The rest of the daemon works without this. It is off without a model, or by setting.
2. Vectors are read in a separate thread with its own connection, and written by the
   owner thread.
3. A query is embedded by the model that made the stored vectors. During a change of
   model, that is still the previous one.
4. A pending request for a vector completes even if the model changes meanwhile.
"""

import asyncio
from collections import OrderedDict
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack
from pathlib import Path
from typing import Final

import msgspec

from consensus.embedding.embedder import Embedder
from consensus.embedding.model_folder import folder_tag
from consensus.embedding.published_models import ENGLISH, model_with, near_enough
from consensus.embedding.worker_life import WorkerState
from consensus.errors import NoModelError
from crdt.graph.records import Node
from crdt.graph.scope import NodeScope
from crdt.read_model.meaning.embeddings import StoredModel
from crdt.read_model.meaning.passages import Passage
from crdt.read_model.meaning.ranking import VectorQuery
from crdt.read_model.meaning.vector_search import NoteVector, SimilarNode, VectorSearch
from crdt.replica.results import Committed
from daemon.core.serial_tasks import SerialTasks, serial
from daemon.core.writer.owner import Owner
from daemon.embeddings.embedding_queue import EmbeddingQueue, QueueDeps, WaitsFor
from daemon.embeddings.power import PowerSource
from daemon.embeddings.progress import fraction_done
from daemon.embeddings.vector_sharing import VectorSharing
from fractality_client.messages import Message
from transport.lifetime import RunningPart

NOT_YET: Final = Message(
    "meaning.not_embedded_yet",
    "No text has been embedded yet. This happens in the background; try again later.",
)
TURNED_OFF: Final = Message(
    "meaning.turned_off", "Embeddings are turned off by the setting 'embeddings'."
)
_CACHED: Final = 500
"""How many search texts are cached with their vectors."""
_FORMER_GONE: Final = Message(
    "meaning.model_replaced",
    "The model was replaced, and the former one is gone, so its vectors cannot be"
    " searched. Search by meaning works again when the new one has embedded all texts.",
)
NO_EXTENSION: Final = Message(
    "meaning.no_sqlite_vec",
    "Search by meaning is off, because this Python cannot load the SQLite extension"
    " sqlite-vec. Search by words works. Install the package sqlite-vec, or use"
    " another Python.",
)
TOO_LONG: Final = Message(
    "meaning.timed_out", "The model did not answer in time; try again in a few seconds."
)


def not_installed(model: str | None) -> str:
    """Return why nothing is embedded if a published model was not downloaded."""
    name = model or ENGLISH.name
    return Message(
        "meaning.model_missing",
        "The model '{name}' for search by meaning is not installed. To download it,"
        " run 'fractality model --download {name}'.",
        name=name,
    )


class MeaningStatus(msgspec.Struct, frozen=True):
    """The state of the embeddings."""

    state: str
    """`off`, `idle`, `loading`, `embedding`, `ready` or `waiting`."""
    model: str | None
    """The hash that identifies the model whose vectors are searched."""
    queued: int
    """How many labels and how many long bodies wait to be embedded."""
    cause: str | None
    """Why there are no new vectors or no search by meaning, in words for a person."""
    progress: float | None = None
    """The share of the work that is done, from 0 to 1; None without a model."""
    seconds_left: int | None = None
    waits_for: WaitsFor | None = None


class Embedding(msgspec.Struct, frozen=True):
    """A text's vector, and the hash that identifies the model that made it."""

    vector: bytes
    model: bytes


class EmbeddedQuestion(msgspec.Struct, frozen=True):
    """A search text as a vector, and the model that made it."""

    vector: bytes
    model: int
    """The number of the model in the store."""
    least: float
    """The similarity below which a text is unrelated to the query."""
    tag: bytes = b""
    """The hash that identifies the embedding model."""

    def model_in(self, reader: VectorSearch) -> int:
        """Return the current store id of the query's model; an upgrade changes it."""
        now = reader.answering_model()
        return now.number if now is not None and now.tag == self.tag else self.model

    def query(self, reader: VectorSearch, *scopes: NodeScope) -> VectorQuery:
        """Return the query for nodes that are in each of the scopes."""
        weight = model_with(self.tag).digest_weight
        return VectorQuery(
            self.vector, self.model_in(reader), scopes, digest_weight=weight
        )


class Meaning(RunningPart):
    """Embeds nodes in the background and searches them, while its context is open."""

    def __init__(
        self,
        owner: Owner,
        reader: VectorSearch,
        threads: ThreadPoolExecutor,
        make_embedder: Callable[[Path], Embedder],
        folder: Path | None,
        *,
        cause_if_none: str,
        sharing: VectorSharing,
        power: PowerSource,
    ) -> None:
        """Use the model in `folder`. If that is None, search by meaning is off, and
        `cause_if_none` is the reason to show.
        """
        self._reading = asyncio.Lock()
        self._queue_deps = QueueDeps(
            owner, reader, self.read, self._reading, sharing, power
        )
        self._reader = reader
        self._threads = threads
        self._make_embedder = make_embedder
        self._off_cause = cause_if_none if folder is None else None
        self._folder = folder
        self._former: dict[bytes, Embedder] = {}
        """Embedders with models that no longer make new vectors, by their tags."""
        self._cache: OrderedDict[tuple[bytes, str], bytes] = OrderedDict()
        self._embedders = AsyncExitStack()
        self._queues = AsyncExitStack()
        """Has at most one queue at a time."""
        self._queue: EmbeddingQueue | None = None
        self.changes: Final = SerialTasks()

    async def _start(self, parts: AsyncExitStack) -> None:
        """Embed the texts that wait; at the end every embedding process stops."""
        await parts.enter_async_context(self._embedders)
        await parts.enter_async_context(self._queues)
        parts.push_async_callback(self.changes.close)
        await self._begin(self._folder)

    @serial
    async def use(self, folder: Path | None, *, cause_if_none: str) -> None:
        """Embed all texts again, by the model in another folder.

        The former model answers until that is done. If the folder has the same model as
        before, and it works, nothing happens.
        """
        before = self._queue
        if before is not None:
            tag = await before.tag()
            works = folder == before.folder and before.embedder.life.cause is None
            if works and await asyncio.to_thread(folder_tag, before.folder) == tag:
                return
            await self._queues.aclose()
            if tag is not None:
                self._former[tag] = before.embedder
        self._off_cause = cause_if_none if folder is None else None
        await self._begin(folder)

    @property
    def embedder(self) -> Embedder:
        """The embedder of new texts. Raises `NoModelError` if embeddings are off."""
        if self._queue is None:
            raise NoModelError(self._off_cause)
        return self._queue.embedder

    @property
    def is_on(self) -> bool:
        """Whether there is a model that embeds new texts."""
        return self._queue is not None

    def follow_vectors(self, tell: Callable[[Sequence[int]], None]) -> None:
        """Call `tell`, in the owner thread, with nodes whose vector changes or goes."""
        self._reader.tell = tell

    async def present_tag(self) -> bytes | None:
        """Return the identifying hash of the model that embeds new texts, if any."""
        return None if self._queue is None else await self._queue.tag()

    def committed(self, committed: Committed) -> None:
        """Look for new texts to embed, after a commit."""
        if self._queue is not None:
            self._queue.committed(committed)

    async def read[Result](self, question: Callable[[VectorSearch], Result]) -> Result:
        """Run `question` in the reader thread, and return its result."""
        loop = asyncio.get_running_loop()
        async with self._reading:
            return await loop.run_in_executor(self._threads, question, self._reader)

    async def status(self) -> MeaningStatus:
        backlog = await self.read(VectorSearch.backlog)
        queued = backlog.length
        model = await self.read(VectorSearch.answering_model)
        tag = None if model is None else model.tag.hex()
        if self._queue is None:
            return MeaningStatus("off", tag, queued, self._off_cause)
        if not self._reader.can_rank:
            return MeaningStatus("off", tag, queued, NO_EXTENSION)
        life = self._queue.embedder.life
        state: str = self._queue.embedder.state
        if state == WorkerState.READY and queued:
            state = "embedding"
        return MeaningStatus(
            state,
            tag,
            queued,
            life.cause,
            round(fraction_done(backlog, self._reader.node_count()), 4),
            self._queue.time_left.seconds(backlog),
            self._queue.waits_for if queued else None,
        )

    async def question(self, text: str, timeout_seconds: float) -> EmbeddedQuestion:
        """Embed a search text with the model whose vectors are searched now.

        Raises an `EmbeddingError` that says why there is none. After a timeout the
        model goes on loading, so that the next search finds it ready.
        """
        if self._queue is None:
            raise NoModelError(self._off_cause)
        self._check_ranking()
        try:
            async with asyncio.timeout(timeout_seconds):
                return await self._embed_question(text)
        except TimeoutError:
            raise NoModelError(TOO_LONG) from None

    async def _embed_question(self, text: str) -> EmbeddedQuestion:
        model = await self.read(VectorSearch.answering_model)
        if model is None:
            raise NoModelError(self.embedder.life.cause or NOT_YET)
        cache_key = (model.tag, text)
        if cache_key in self._cache:
            self._cache.move_to_end(cache_key)
            return _question(self._cache[cache_key], model)
        # Hashing a model's files can take longer than any one search waits.
        embedder = await asyncio.shield(self._embedder(model))
        (vector,) = await embedder.embed([text], is_urgent=True)
        if embedder.life.tag != model.tag:
            raise NoModelError(_FORMER_GONE)
        self._cache[cache_key] = vector
        if len(self._cache) > _CACHED:
            self._cache.popitem(last=False)
        now = await self.read(VectorSearch.answering_model)
        if now is not None and now.tag != model.tag:  # the model changed meanwhile
            return await self._embed_question(text)
        return _question(vector, model)

    async def nearest(
        self, question: EmbeddedQuestion, limit: int
    ) -> list[tuple[Node, float]]:
        """Return (node, resonance) of the nodes nearest in meaning, best first."""
        return await self.read(lambda r: r.nearest(question.query(r), limit))

    async def find(
        self, question: EmbeddedQuestion, limit: int, *scopes: NodeScope
    ) -> list[SimilarNode]:
        """Return the nodes that are nearest by digest and passages, best first.

        They are in each of the scopes.
        """
        return await self.read(lambda r: r.find(question.query(r, *scopes), limit))

    async def passages(
        self, question: EmbeddedQuestion, found: Sequence[SimilarNode]
    ) -> dict[str, Passage]:
        """Return the passages by which nodes were found, by the keys of the nodes."""
        keys = {each.passage: each.node.key for each in found if each.passage}
        if not keys:
            return {}
        read = await self.read(
            lambda reader: reader.read_passages(question.model_in(reader), [*keys])
        )
        return {keys[number]: passage for number, passage in read.items()}

    async def resonances(
        self, question: EmbeddedQuestion, keys: Sequence[str]
    ) -> dict[str, float]:
        """Return each node's similarity to the query; omit nodes without a vector."""
        return await self.read(lambda r: r.resonances(question.query(r), keys))

    async def resonant(
        self, key: str, limit: int, threshold: float, *scopes: NodeScope
    ) -> list[tuple[Node, float]]:
        """Return the nodes nearest in meaning to a node, best first.

        Raises `NotFoundError`, or `NoModelError` if it has no vector yet.
        """
        self._check_ranking()
        found = await self.read(
            lambda reader: reader.resonant(
                key, limit=limit, threshold=threshold, scopes=scopes
            )
        )
        if found is None:
            raise NoModelError((await self.status()).cause or NOT_YET)
        return found

    async def note_vector(self, key: str) -> NoteVector:
        """Return the vector of a whole note. Raises `NoModelError` if it has none."""
        self._check_ranking()
        found = await self.read(lambda reader: reader.note_vector(key))
        if found is None:
            raise NoModelError((await self.status()).cause or NOT_YET)
        return found

    async def regions(self) -> list[tuple[list[Node], list[str]]]:
        """Return (central nodes, keys of all nodes) of each cluster of similar nodes.

        Raises `NoModelError` while nothing has been embedded.
        """
        found = await self.read(VectorSearch.regions)
        if found is None:
            raise NoModelError((await self.status()).cause or NOT_YET)
        return found

    def _check_ranking(self) -> None:
        if not self._reader.can_rank:
            raise NoModelError(NO_EXTENSION)

    async def _begin(self, folder: Path | None) -> None:
        """Start embedding queued texts with the model in `folder`; None stops it."""
        if folder is None:
            self._queue = None
            return
        embedder = self._make_embedder(folder)
        await self._embedders.enter_async_context(embedder)
        queue = EmbeddingQueue(self._queue_deps, embedder, folder)
        self._queue = await self._queues.enter_async_context(queue)

    async def _embedder(self, model: StoredModel) -> Embedder:
        """Return an embedder with the model whose vectors are searched now."""
        if self._queue is None:
            raise NoModelError(self._off_cause)
        if await self._queue.tag() == model.tag:
            return self._queue.embedder
        folder = Path(model.folder)
        is_begun = model.tag in self._former
        if not is_begun and await asyncio.to_thread(folder_tag, folder) != model.tag:
            raise NoModelError(_FORMER_GONE)
        # A concurrent query may have started it; each embedder uses much memory.
        former = self._former.get(model.tag)
        if former is None:
            former = self._former[model.tag] = self._make_embedder(folder)
            await self._embedders.enter_async_context(former)
        return former


def _question(vector: bytes, model: StoredModel) -> EmbeddedQuestion:
    return EmbeddedQuestion(vector, model.number, near_enough(model.tag), model.tag)
