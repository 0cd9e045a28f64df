"""Embeds the queued texts of the graph in the background, one batch after the other.

First come the labels of all nodes, then the passages of long bodies.

Rules of this file:
1. The vectors of a batch are durable before the next batch begins. If the program ends,
   the rest stays in the queue.
2. If a batch crashes the embedding process, its texts are tried one by one. So a text
   that causes crashes is found and skipped after some tries, and the others go on.
3. Every failure is followed by a pause and another try.
4. Embedding gives way to writes, for which somebody waits. While they go on, only a
   small batch is embedded now and then.
5. After a write the newest nodes come first, so that a new thought is soon found. The
   others follow from the oldest on: in the other order they take nearly twice the disk.
"""

import asyncio
import logging
import time
from collections import Counter
from collections.abc import Callable, Coroutine, Sequence
from contextlib import AsyncExitStack, suppress
from pathlib import Path
from typing import Any, Final, Protocol, TypeVar

from consensus.embedding.embedder import Embedder
from consensus.embedding.model_folder import folder_tag
from consensus.embedding.worker_messages import MAX_TEXTS
from consensus.errors import NoModelError, WorkerLostError
from crdt.errors import StoreError
from crdt.graph.events import Event
from crdt.read_model.meaning import embeddings, passages
from crdt.read_model.meaning.embeddings import NewVector, StoredModel, UnembeddedNode
from crdt.read_model.meaning.vector_search import VectorSearch
from crdt.replica.replica import Replica
from crdt.store.database import Connection
from daemon.owner.owner import Owner
from transport.lifetime import RunningPart, run_apart

logger = logging.getLogger(__name__)
Result = TypeVar("Result")

PROGRESS: Final = "embedding.progress"
"""The type of the events that tell how many texts wait."""
TRIES: Final = 3
"""How often a text may crash the process before it is left without a vector."""
PASSAGES_AT_ONCE: Final = 2
"""So few that a question hardly waits for them: each takes about 0.1 s."""
QUIET_SECONDS: Final = 0.3
"""Embedding goes on when nobody has written for so long."""
PATIENCE_SECONDS: Final = 5.0
"""The longest time for which a batch gives way."""
TEXTS_BESIDE_WRITES: Final = 16
"""The size of a batch after that time: it takes about 0.15 s."""
_PROGRESS_SECONDS: Final = 1.0
_AFTER_FAULT_SECONDS: Final = 5.0
_LEAST_PAUSE_SECONDS: Final = 0.1


class Read(Protocol):
    """Asks the vector search a question, in its thread."""

    def __call__(
        self, question: Callable[[VectorSearch], Result], /
    ) -> Coroutine[Any, Any, Result]:
        """Return the answer."""


class EmbeddingQueue(RunningPart):
    """Embeds queued texts by one model while its context is open."""

    def __init__(
        self,
        owner: Owner,
        reader: VectorSearch,
        read: Read,
        embedder: Embedder,
        folder: Path,
    ) -> None:
        """Start nothing yet; `folder` is where `embedder` has its model.

        The caller opens and closes the embedder.
        """
        self.embedder = embedder
        self.folder = folder
        self._owner = owner
        self._reader = reader
        self._read = read
        self._changed = asyncio.Event()
        self._tag: bytes | None = None
        self._model: StoredModel | None = None
        self._one_by_one = 0
        self._crashes: Counter[str] = Counter()
        self._progress_at = 0.0

    async def _start(self, parts: AsyncExitStack) -> None:
        """Embed until the end; the other texts stay in the queue."""
        run_apart(parts, self._run())

    def texts_changed(self) -> None:
        """Look for queued texts: there may be new ones."""
        self._changed.set()

    async def tag(self) -> bytes | None:
        """Return the tag of the model in the folder, None if files are missing."""
        if self._tag is None:
            self._tag = await asyncio.to_thread(folder_tag, self.folder)
        return self.embedder.life.tag or self._tag

    async def _run(self) -> None:
        while True:
            has_news = self._changed.is_set()
            is_quiet = not has_news or await self._give_way()
            size = MAX_TEXTS if is_quiet else TEXTS_BESIDE_WRITES
            pause = 0.0
            try:
                is_more = await self._embed_some(size, has_news=has_news)
            except WorkerLostError:
                is_more = True
            except NoModelError:
                is_more, pause = True, self._pause_seconds()
            except StoreError:
                is_more, pause = True, _AFTER_FAULT_SECONDS
            if pause:
                await asyncio.sleep(pause)
            elif not is_more:
                await self._changed.wait()

    async def _give_way(self) -> bool:
        """Wait for the end of the writes, but not for ever; return whether it came."""
        with suppress(TimeoutError):
            async with asyncio.timeout(PATIENCE_SECONDS):
                while self._changed.is_set() or self._owner.is_busy():
                    self._changed.clear()
                    await asyncio.sleep(QUIET_SECONDS)
            return True
        return False

    def _pause_seconds(self) -> float:
        return max(self.embedder.pause_ms() / 1000, _LEAST_PAUSE_SECONDS)

    async def _embed_some(self, size: int, *, has_news: bool) -> bool:
        """Embed one batch; return whether more waits."""
        model = await self._present_model()
        if model is None:
            if await self._read(VectorSearch.queue_length):
                await self.embedder.embed(["probe"])  # raises what is wrong
                return await self.tag() is not None  # the process has told it
            return False
        size = 1 if self._one_by_one else size
        queued = await self._read(
            lambda reader: reader.next_in_queue(model.number, size, newest=has_news)
        )
        if not queued:
            await self._replace_others(model)
            return await self._embed_passages(model)
        made = await self._embed(queued)
        if self.embedder.life.tag not in (None, model.tag):
            self._model = None
            return True
        await self._store_vectors(model, made)
        return True

    async def _present_model(self) -> StoredModel | None:
        """Return the model that makes vectors now; for a new one, queue all texts."""
        tag = await self.tag()
        if self._model is not None and self._model.tag == tag:
            return self._model
        if tag is None:
            return None

        def add(connection: Connection) -> StoredModel:
            return embeddings.add_model(connection, tag, str(self.folder))

        self._model = await self._owner.run(lambda replica: replica.write_store(add))
        return self._model

    async def _embed(self, queued: Sequence[UnembeddedNode]) -> list[NewVector]:
        wanted = [each for each in queued if each.text and not each.is_known]
        vectors = await self._vectors(
            [each.text for each in wanted if each.text and each.text.strip()]
        )
        return [
            NewVector(
                each.node,
                each.text_hash,
                None
                if each.is_known
                else vectors.get(each.text or "", embeddings.NO_VECTOR),
            )
            for each in queued
        ]

    async def _embed_passages(self, model: StoredModel) -> bool:
        """Embed some passages of one body; return whether more may wait."""
        size = 1 if self._one_by_one else PASSAGES_AT_ONCE
        body = await self._read(lambda reader: reader.next_body(model.number, size))
        if body is None:
            return False
        vectors = await self._vectors([*body.new.values()])
        if self.embedder.life.tag not in (None, model.tag):
            self._model = None
            return True
        made = {
            text_hash: vectors.get(text, embeddings.NO_VECTOR)
            for text_hash, text in body.new.items()
        }
        events = await self._progress(int(body.is_last), is_last=body.is_last)

        def keep(replica: Replica) -> None:
            with self._reader.changing:
                change = replica.write_store(
                    lambda connection: passages.store_passages(
                        connection, model.number, body, made
                    ),
                    events,
                )
                self._reader.apply_passages(model.number, change)

        await self._owner.run(keep)
        return True

    async def _vectors(self, texts: Sequence[str]) -> dict[str, bytes]:
        """Return the vector of each text, of none if a text is to be skipped.

        Raises `NoModelError`, or `WorkerLostError` if the texts are to be tried again.
        """
        if not texts:
            return {}
        try:
            found = await self.embedder.embed(texts)
        except WorkerLostError:
            if not self._give_up(texts):
                raise
            return {}
        self._one_by_one = max(0, self._one_by_one - 1)
        self._crashes.clear()
        return dict(zip(texts, found, strict=True))

    def _give_up(self, texts: Sequence[str]) -> bool:
        """Note that these texts crashed the process; return whether to skip them."""
        self._one_by_one = MAX_TEXTS
        if len(texts) > 1:
            return False
        self._crashes[texts[0]] += 1
        if self._crashes[texts[0]] < TRIES:
            return False
        logger.warning("a text crashed the embedding process and is skipped")
        return True

    async def _store_vectors(
        self, model: StoredModel, made: Sequence[NewVector]
    ) -> None:
        events = await self._progress(len(made), is_last=len(made) < MAX_TEXTS)

        def keep(replica: Replica) -> None:
            with self._reader.changing:
                gone, kept = replica.write_store(
                    lambda connection: embeddings.store_vectors(
                        connection, model.number, made
                    ),
                    events,
                )
                self._reader.apply(model.number, gone, kept)

        await self._owner.run(keep)

    async def _progress(self, done: int, *, is_last: bool) -> list[Event]:
        """Return the event that tells how many wait, if it is time for one."""
        if not is_last and time.monotonic() < self._progress_at + _PROGRESS_SECONDS:
            return []
        queued = await self._read(VectorSearch.queue_length)
        self._progress_at = time.monotonic()
        return [Event(PROGRESS, "", queued=max(0, queued - done))]

    async def _replace_others(self, model: StoredModel) -> None:
        """Search by this model from now on, and delete the vectors of all others."""
        is_settled = await self._read(
            lambda reader: reader.is_model_complete(model.number)
        )
        while not is_settled:
            is_settled = not await self._owner.run(self._delete_others(model.number))

    def _delete_others(self, model: int) -> Callable[[Replica], bool]:
        """Return a step that deletes some vectors of other models.

        It returns whether more are left.
        """

        def drop(replica: Replica) -> bool:
            is_more = replica.write_store(
                lambda connection: embeddings.finish_model_change(connection, model)
            )
            self._reader.reset()
            return is_more

        return drop
