"""Embeds the queued texts of the graph in the background, one page at a time.

First come the nodes that were just written, then the two stages of the backlog, which
`crdt.read_model.meaning.queue_pages` describes.

Rules of this file:
1. A step's vectors are durable before the next step begins. If the daemon stops, the
   remaining texts stay queued.
2. A text is embedded only if neither the store nor a connected device has its vector.
   Recent local edits and passages never wait for another device.
3. Every failure is retried after a pause.
4. Embedding yields to writes, which have a waiting caller. While writes continue, only
   a few texts are embedded now and then.
5. After a write the newest nodes come first. The others follow oldest first: the
   reverse order uses nearly twice the disk space.
"""

import asyncio
import time
from collections.abc import Callable, Coroutine, Mapping
from contextlib import AsyncExitStack, suppress
from functools import partial
from pathlib import Path
from typing import Any, Final, Literal, Protocol

import msgspec

from consensus.embedding.embedder import Embedder
from consensus.embedding.model_folder import folder_tag
from consensus.embedding.published_models import is_published
from consensus.errors import NoModelError, WorkerLostError
from crdt.errors import StoreError
from crdt.graph.events import LOCAL, Event
from crdt.read_model.meaning import embeddings
from crdt.read_model.meaning.embeddings import Backlog, StoredModel, VectorKind
from crdt.read_model.meaning.queue_pages import (
    PAGE_TEXTS,
    QueuePage,
    StoredPage,
    store_page,
)
from crdt.read_model.meaning.vector_search import VectorSearch
from crdt.replica.replica import Replica
from crdt.replica.results import Committed
from crdt.store.database import Connection
from daemon.core.writer.owner import Owner
from daemon.embeddings import power
from daemon.embeddings.power import PowerSource
from daemon.embeddings.progress import TimeLeft
from daemon.embeddings.recent_edits import RecentEdits
from daemon.embeddings.text_batches import TextBatches
from daemon.embeddings.vector_sharing import VectorSharing
from transport.lifetime import RunningPart, run_apart
from transport.waiting import first_answer, wait_at_most

type WaitsFor = Literal["power", "device"]

PROGRESS: Final = "embedding.progress"
"""The type of the events that tell how many texts wait."""
QUIET_SECONDS: Final = 0.3
"""Embedding resumes after this time without writes."""
PATIENCE_SECONDS: Final = 5.0
"""The longest time for which a step yields to writes."""
TEXTS_BESIDE_WRITES: Final = 16
"""Texts to embed if writes still continue after `PATIENCE_SECONDS`."""
LONG_BACKLOG: Final = 200
"""With more queued nodes than this, embedding pauses on battery power."""
POLL_SECONDS: Final = 2.0
"""How often to request new vectors while another device embeds the backlog."""
_STEP_SECONDS: Final = 3.0
"""Vectors are committed after this time at the latest."""
_PROGRESS_SECONDS: Final = 1.0
_QUICK_TO_COUNT: Final = 10_000
"""A longer queue is counted only once in `_PROGRESS_SECONDS`."""
_AFTER_FAULT_SECONDS: Final = 5.0
_LEAST_PAUSE_SECONDS: Final = 0.1


class Read(Protocol):
    """Runs a query on the `VectorSearch`, in its reader thread."""

    def __call__[Result](
        self, question: Callable[[VectorSearch], Result], /
    ) -> Coroutine[Any, Any, Result]:
        """Return the query's result."""


class QueueDeps(msgspec.Struct, frozen=True):
    """The dependencies that the embedding queues of all models share."""

    owner: Owner
    reader: VectorSearch
    read: Read
    reading: asyncio.Lock
    """Keeps queries of the `VectorSearch` apart from a switch of its model."""
    sharing: VectorSharing
    power: PowerSource


class EmbeddingQueue(RunningPart):
    """Embeds queued texts by one model while its context is open."""

    def __init__(self, deps: QueueDeps, embedder: Embedder, folder: Path) -> None:
        """`folder` is where `embedder` has its model.

        The caller opens and closes the embedder.
        """
        self.embedder = embedder
        self.folder = folder
        self.waits_for: WaitsFor | None = None
        """Why this device does not compute its backlog now."""
        self.time_left: Final = TimeLeft()
        self._owner = deps.owner
        self._reader = deps.reader
        self._read = deps.read
        self._reading = deps.reading
        self._sharing = deps.sharing
        self._power = deps.power
        self._by_transformer = TextBatches(embedder)
        self._static = TextBatches(embedder, is_static=True)
        self._recent = RecentEdits()
        self._changed = asyncio.Event()
        self._changed_here = asyncio.Event()
        self._wake = asyncio.Event()
        self._is_quiet = True
        self._tag: bytes | None = None
        self._model: StoredModel | None = None
        self._backlog = Backlog(0, 0)
        self._counted_at = 0.0
        self._progress_at = 0.0
        self._polled_up_to = 0
        """The number of the last queued node whose vector was requested from peers."""

    async def _start(self, parts: AsyncExitStack) -> None:
        """Embed until the context closes; the remaining texts stay queued."""
        self._sharing.on_news = self._wake.set
        parts.callback(self._sharing.announce, None, is_computing=False)
        run_apart(parts, self._run())

    def committed(self, committed: Committed) -> None:
        """Look for new texts to embed, after a commit."""
        if not committed.bodies and all(e.type == PROGRESS for e in committed.events):
            return
        changes = [each for each in committed.events if each.type == "node.changed"]
        self._recent.note(changes)
        if any(each.origin == LOCAL for each in changes):
            self._changed_here.set()
            # Announce now, or devices that receive the commit would embed it, too.
            self._announce(is_computing=self.embedder.life.cause is None)
        self._changed.set()
        self._wake.set()

    async def tag(self) -> bytes | None:
        """Return the hash that identifies the model, None if its files are missing."""
        if self._tag is None:
            self._tag = await asyncio.to_thread(folder_tag, self.folder)
        return self.embedder.life.tag or self._tag

    async def _run(self) -> None:
        while True:
            has_news = self._changed.is_set()
            self._is_quiet = not has_news or await self._give_way()
            self._wake.clear()
            self._changed_here.clear()
            try:
                pause = await self._step(has_news=has_news)
            except WorkerLostError:
                continue
            except NoModelError:
                seconds = self.embedder.pause_ms() / 1000
                await self._pause_after_fault(max(seconds, _LEAST_PAUSE_SECONDS))
            except StoreError:
                await self._pause_after_fault(_AFTER_FAULT_SECONDS)
            else:
                if not self._changed.is_set():
                    await wait_at_most(self._wake, pause)

    async def _give_way(self) -> bool:
        """Wait a limited time for writes to stop; return whether they did."""
        with suppress(TimeoutError):
            async with asyncio.timeout(PATIENCE_SECONDS):
                while self._changed.is_set() or self._owner.is_busy():
                    self._changed.clear()
                    await asyncio.sleep(QUIET_SECONDS)
            return True
        return False

    async def _pause_after_fault(self, seconds: float) -> None:
        self.waits_for = None
        self.time_left.reset()
        self._announce(is_computing=False)
        await asyncio.sleep(seconds)

    async def _step(self, *, has_news: bool) -> float | None:
        """Embed one batch of queued nodes, the newest if `has_news`. Return the seconds
        until the next batch, None if there is nothing to do.
        """
        model = await self._present_model()
        if model is None:
            if not await self._read(VectorSearch.queue_length):
                return None
            await self.embedder.embed(["probe"])  # raises the cause
            return None if await self.tag() is None else 0  # the probe may set the tag
        if await self._embed_recent(model):
            return 0
        backlog = await self._count()
        if not backlog.length:
            await self._replace_others(model)
            self._rest()
            return None
        await self._note_wait(await self._reason_to_wait(backlog))
        if self.waits_for is not None:
            return await self._poll(model)
        first = partial(VectorSearch.first_stage, model=model.number, newest=has_news)
        page = await self._read(first)
        if not page.nodes:
            page = await self._read(lambda reader: reader.second_stage(model.number))
        await self._fetch_and_compute(model, page, self._sharing.should_wait)
        return 0

    async def _present_model(self) -> StoredModel | None:
        """Return the model that makes vectors now; for a new one, queue all texts."""
        tag = await self.tag()
        if self._model is not None and self._model.tag == tag:
            return self._model
        if tag is None:
            return None

        def add(connection: Connection) -> StoredModel:
            # How well static vectors serve other models has not been measured.
            kind = VectorKind.STATIC if is_published(tag) else VectorKind.DIGEST
            return embeddings.add_model(connection, tag, str(self.folder), kind)

        self._model = await self._owner.run(lambda replica: replica.write_store(add))
        self._counted_at = 0.0
        self._announce(is_computing=False)
        return self._model

    async def _embed_recent(self, model: StoredModel) -> bool:
        """Work on the nodes that were just written; return whether any waited."""
        for is_local in (True, False):
            edits = self._recent.newest_first(is_local=is_local)
            if not edits or (not is_local and self._sharing.is_computed_elsewhere):
                continue
            read = partial(VectorSearch.page_of, model=model.number, keys=[*edits])
            page = await self._read(read)
            if not page.nodes:
                self._recent.forget(edits)
                continue
            self._progress_at = 0.0
            if is_local:
                await self._compute(model, page, {})
            else:
                await self._fetch_and_compute(
                    model, page, lambda: self._sharing.is_computed_elsewhere
                )
            return True
        return False

    async def _count(self) -> Backlog:
        now = time.monotonic()
        is_due = now >= self._counted_at + _PROGRESS_SECONDS
        if is_due or self._backlog.length <= _QUICK_TO_COUNT:
            self._backlog = await self._read(VectorSearch.backlog)
        if is_due:
            self._counted_at = now
            self.time_left.note(self._backlog, now)
        return self._backlog

    def _rest(self) -> None:
        self.waits_for = None
        self.time_left.reset()
        self._sharing.stop_waiting()
        self._stop_computing()

    async def _reason_to_wait(self, backlog: Backlog) -> WaitsFor | None:
        if not backlog.first:
            self._sharing.stop_waiting()
        elif self._sharing.should_wait():
            return "device"
        if backlog.length <= LONG_BACKLOG:
            return None
        if await self._power.is_battery():
            return "power"
        return "device" if backlog.first and self._sharing.is_connecting else None

    async def _note_wait(self, reason: WaitsFor | None) -> None:
        """Record why embedding waits, and notify other devices. Clients are notified if
        the reason changed and the backlog is long.
        """
        before, self.waits_for = self.waits_for, reason
        if reason is not None:
            self._stop_computing()
        if "power" in (before, reason):
            self.time_left.reset()
        if before != reason and self._backlog.length > LONG_BACKLOG:
            event = Event(PROGRESS, "", queued=self._backlog.length)
            await self._owner.run(lambda replica: replica.note_events([event]))

    async def _poll(self, model: StoredModel) -> float:
        """Fetch a batch of queued nodes' vectors from peers; return seconds
        to pause.
        """
        is_behind = False
        if self._sharing.has_sources:
            after, number = self._polled_up_to, model.number
            # Node numbers differ between devices, so the first stage has no common
            # order, and all of it is visited in turn.
            page = await self._read(lambda r: r.first_stage(number, after=after))
            is_full = len(page.nodes) == PAGE_TEXTS
            self._polled_up_to = page.nodes[-1] if is_full else 0
            vectors = await self._fetch(page) or {}
            await self._store(model, page, vectors)
            is_behind = 2 * len(page.finished(vectors)) > len(page.nodes)
            is_behind |= bool(after) and not is_full  # earlier pages may be there now
        if is_behind:
            return 0
        return POLL_SECONDS if self.waits_for == "device" else power.CHECK_SECONDS

    async def _fetch_and_compute(
        self, model: StoredModel, page: QueuePage, should_wait: Callable[[], bool]
    ) -> None:
        if page.passages:
            await self._compute(model, page, {})
            return
        vectors = await self._fetch(page)
        if vectors is None or should_wait():
            await self._store(model, page, vectors or {})
        else:
            await self._compute(model, page, vectors)

    async def _fetch(self, page: QueuePage) -> dict[bytes, bytes] | None:
        """Return the vectors of other devices; None if a local write came between."""
        if not self._sharing.has_sources:
            return {}
        fetching = self._sharing.fetch(page.missing, self._by_transformer.embed_all)
        found: object = await first_answer([fetching, self._changed_here.wait()])
        return found if isinstance(found, dict) else None

    async def _compute(
        self, model: StoredModel, page: QueuePage, fetched: Mapping[bytes, bytes]
    ) -> None:
        """Compute a page's missing vectors, until a write arrives or time is up."""
        vectors = dict(fetched)
        texts = [*page.to_compute(vectors).items()]
        rest = dict(texts if self._is_quiet else texts[:TEXTS_BESIDE_WRITES])
        end = time.monotonic() + _STEP_SECONDS
        is_static = page.passages and model.kind is VectorKind.STATIC
        batches = self._static if is_static else self._by_transformer
        if page.passages:
            self._stop_computing()  # passages are not shared, so no device need wait
        elif rest:
            self._announce(is_computing=True)
        try:
            while rest:
                vectors |= await batches.embed_first(rest)
                rest = {each: rest[each] for each in rest if each not in vectors}
                is_written = self._is_quiet and self._changed.is_set()
                if is_written or time.monotonic() >= end:
                    break
        except NoModelError, WorkerLostError:
            await self._store(model, page, vectors)
            raise
        await self._store(model, page, vectors)
        if page.digests and (computed := len(vectors) - len(fetched)):
            self._announce(is_computing=True, computed=computed)

    def _stop_computing(self) -> None:
        if not self._changed_here.is_set():
            self._announce(is_computing=False)

    def _announce(self, *, is_computing: bool, computed: int = 0) -> None:
        tag = None if self._model is None else self._model.sharing_tag
        self._sharing.announce(tag, is_computing=is_computing, computed=computed)

    async def _store(
        self, model: StoredModel, page: QueuePage, vectors: Mapping[bytes, bytes]
    ) -> None:
        """Commit the vectors for a batch of queued nodes, and a progress event
        if due.
        """
        if self.embedder.life.tag not in (None, model.tag):
            self._model = None
            return
        if not vectors and not page.finished(vectors):
            return
        is_due = time.monotonic() >= self._progress_at + _PROGRESS_SECONDS
        # Counting takes long in a large graph, so writers must not wait for it.
        waiting = await self._read(VectorSearch.queue_length) if is_due else 0
        events: list[Event] = []

        def write(connection: Connection) -> StoredPage:
            stored = store_page(connection, model.number, page, vectors)
            is_empty = embeddings.is_queue_empty(connection)
            if is_due or is_empty:
                queued = (
                    0 if is_empty else max(1, waiting - len(page.finished(vectors)))
                )
                events.append(Event(PROGRESS, "", queued=queued))
            return stored

        def keep(replica: Replica) -> None:
            with self._reader.changing:
                self._reader.apply(model.number, replica.write_store(write, events))

        await self._owner.run(keep)
        if events:
            self._progress_at = time.monotonic()

    async def _replace_others(self, model: StoredModel) -> None:
        """Search by this model from now on, and delete the vectors of all others."""
        is_settled = await self._read(
            lambda reader: reader.is_model_complete(model.number)
        )
        delete = self._delete_others(model.number)
        while not is_settled:
            async with self._reading:  # a search of the former vectors would find none
                is_settled = not await self._owner.run(delete)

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
