"""Computes the consensus (the topics) of one circle on demand, in a worker thread.

`CircleConsensus` runs on the event loop, where it queues changes and caches the result.
`Engine` runs in the thread, and holds the state for incremental computation.
Similarities are in basis points: 10,000 means identical.

Rules of this file:

1. Nothing is read or computed before the first request. The result is cached until the
   inputs change. After a while without requests, everything but the last result is
   freed.
2. Concurrent callers share one computation. It continues if a caller is cancelled, and
   stops when the context is closed.
3. All work runs in one thread, in order, so that the event loop stays responsive. An
   engine that was stopped or has failed is discarded, and the next one reads all
   records.
4. A result counts as current only if nothing changed while it was computed.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Iterable, Iterator, Mapping, Sequence
from concurrent.futures import Executor
from contextlib import AsyncExitStack, contextmanager, suppress
from typing import Final

import msgspec

from consensus.records.contribution import Author, Contribution
from consensus.rule.invitations import InvitedMember, InviteTree
from consensus.rule.nearness import NodesNear
from consensus.rule.parameters import Preset
from consensus.rule.resonance import Resonance
from consensus.rule.result import ConsensusNode, Result
from crdt.errors import FractalityError
from crdt.ids import CircleId
from daemon.core.memory import uncollected
from daemon.core.single_flight import SingleFlight
from fractality_client import platform
from transport.lifetime import RunningPart

type NearNode = tuple[Contribution, int]
"""A contribution, and its similarity in basis points."""
type EngineChange = Callable[[Resonance], None]
"""Applies one queued change to the engine's state."""
logger = logging.getLogger(__name__)

IDLE_SECONDS: Final = 600.0
MAX_CHANGES: Final = 1_000
"""The most changes to queue for the engine; beyond that, it reloads everything."""


class StoppedError(FractalityError):
    """The computation was stopped because nobody needs its result."""


class Engine:
    """The incremental computation for one circle, which runs in the worker thread."""

    def __init__(self, circle: bytes, preset: Preset) -> None:
        self._is_stopped = False
        self._circle = circle
        self._preset = preset
        self._resonance = Resonance(circle, preset, self._check_stopped)

    def stop(self) -> None:
        """Make the thread end its computation soon; called on the event loop."""
        self._is_stopped = True

    def replace_all(self, records: Sequence[Contribution]) -> None:
        ids = {record.id for record in records}
        self._resonance.drop(
            [each for each in self._resonance.records if each.id not in ids]
        )
        with uncollected():
            self._resonance.put(records)

    def apply(self, changes: Iterable[EngineChange]) -> None:
        for change in changes:
            self._check_stopped()
            change(self._resonance)

    def result(
        self, invitations: Mapping[Author, InvitedMember], present_epoch: int
    ) -> Result:
        """Return the consensus of the records, with scores for the present week."""
        return self._resonance.result(InviteTree(invitations), present_epoch)

    def nearest(
        self, vector: bytes, model: bytes, limit: int, excluding: Author | None
    ) -> list[NearNode]:
        """Return the contributions most similar to a vector, best first."""
        return self._resonance.nearest(vector, model, limit, excluding)

    def release(self) -> None:
        """Free the memory at once, without waiting for the garbage collector."""
        self._resonance = Resonance(self._circle, self._preset)
        platform.return_free_memory()

    def _check_stopped(self) -> None:
        if self._is_stopped:
            raise StoppedError


class ConsensusInputs(msgspec.Struct, frozen=True):
    """The inputs from which the consensus of a circle is computed."""

    contributions: Callable[[], Awaitable[Sequence[Contribution]]]
    """Returns the contributions of current members; retractions are ignored."""
    invitations: Callable[[], Mapping[Author, InvitedMember]]
    """Returns who invited each present or former member."""
    present_epoch: Callable[[], int]
    """Returns the number of the current week, in the form used by records."""


class _ComputedResult(msgspec.Struct, frozen=True):
    """A cached result, and the version of the inputs from which it was computed."""

    version: int
    invitations: Mapping[Author, InvitedMember]
    result: Result
    near: NodesNear


class CircleConsensus(RunningPart):
    """The consensus of one circle, computed on this device when somebody asks."""

    def __init__(
        self,
        circle: CircleId,
        preset: Preset,
        inputs: ConsensusInputs,
        threads: Executor,
        *,
        on_result: Callable[[Result], Awaitable[None]],
        idle_seconds: float = IDLE_SECONDS,
    ) -> None:
        """`threads` must have exactly one thread.

        `on_result` is called with each new result. Callers wait for it, too; its errors
        are logged.
        """
        self._circle = circle
        self._preset = preset
        self._inputs = inputs
        self._threads = threads
        self._on_result = on_result
        self._idle_seconds = idle_seconds
        self._engine: Engine | None = None
        self._changes: list[EngineChange] = []
        self._must_reload = False
        self._version = 0
        self._computed: _ComputedResult | None = None
        self._computing = SingleFlight(self._compute)
        self._catching_up = SingleFlight(self._catch_up)
        self._idle: asyncio.TimerHandle | None = None

    async def _start(self, parts: AsyncExitStack) -> None:
        """Register the cleanup. Computation starts only with the first request."""
        parts.push_async_callback(self._stop)

    async def _stop(self) -> None:
        """Stop the computation, and cancel its waiting callers."""
        if self._idle is not None:
            self._idle.cancel()
        if self._engine is not None:
            self._engine.stop()
        await self._computing.end()
        await self._catching_up.end()
        self._drop_engine()

    @property
    def is_loaded(self) -> bool:
        """Whether an engine is in memory."""
        return self._engine is not None

    def put(self, contributions: Sequence[Contribution]) -> None:
        """Add contributions that have just been accepted."""
        if contributions:
            self._change(lambda resonance: resonance.put(contributions))

    def forget(self, author: Author) -> None:
        """Drop the contributions of an author."""
        self._change(lambda resonance: resonance.forget(author))

    def members_changed(self) -> None:
        """Invalidate the result if the members or the invitation tree changed."""
        computed = self._computed
        if computed is None or computed.invitations != self._inputs.invitations():
            self._version += 1

    def reload(self) -> None:
        """Force a full reload, because records were removed without a replacement."""
        self._must_reload = True
        self._version += 1

    def known_hash(self) -> bytes | None:
        """Return the hash of the present consensus, None if it is not computed yet."""
        computed = self._computed
        if computed is None or computed.version != self._version:
            return None
        return computed.result.hash

    async def result(self) -> Result:
        """Return the consensus of the present records, or of slightly newer ones.

        Raises a `StoreError` if they cannot be read.
        """
        return (await self._up_to_date()).result

    async def nodes_near(
        self, vector: bytes, model: bytes, limit: int
    ) -> list[tuple[ConsensusNode, int]]:
        """Return the topics most similar to a vector, each with its similarity."""
        return (await self._up_to_date()).near.nearest(vector, model, limit)

    async def nearest(
        self, vector: bytes, model: bytes, limit: int, excluding: Author | None = None
    ) -> list[NearNode]:
        """Return the posts most similar to a vector, each with its similarity."""
        self._restart_idle_timer()
        while self._engine is None or self._is_behind():
            await self._catching_up()
        return await self._run(self._engine.nearest, vector, model, limit, excluding)

    def _change(self, change: EngineChange) -> None:
        self._version += 1
        if self._engine is None or self._must_reload:
            return
        self._changes.append(change)
        if len(self._changes) > MAX_CHANGES:
            self._must_reload = True
            self._changes.clear()

    async def _up_to_date(self) -> _ComputedResult:
        self._restart_idle_timer()
        wanted = self._version
        while (computed := self._computed) is None or computed.version < wanted:
            await self._computing()
        return computed

    async def _compute(self) -> None:
        version = self._version
        invitations = dict(self._inputs.invitations())
        while self._engine is None or self._is_behind():
            await self._catching_up()
        engine = self._engine
        with self._dropped_on_failure():
            result = await self._run(
                engine.result, invitations, self._inputs.present_epoch()
            )
        near = await self._run(NodesNear, result.nodes)
        self._computed = _ComputedResult(version, invitations, result, near)
        try:
            await self._on_result(result)
        except FractalityError as error:
            logger.warning(
                "could not save a consensus result: %s", type(error).__name__
            )

    async def _catch_up(self) -> None:
        if self._engine is None:
            self._engine = Engine(self._circle, self._preset)
            self._must_reload = True
        engine = self._engine
        with self._dropped_on_failure():
            if self._must_reload:
                # A change from now on may be both loaded and applied afterwards.
                # Applying it twice is harmless.
                self._must_reload = False
                self._changes.clear()
                records = await self._inputs.contributions()
                await self._run(engine.replace_all, records)
            while self._changes:
                changes, self._changes = self._changes, []
                await self._run(engine.apply, changes)

    def _is_behind(self) -> bool:
        return self._must_reload or bool(self._changes)

    @contextmanager
    def _dropped_on_failure(self) -> Iterator[None]:
        try:
            yield
        except BaseException:
            self._drop_engine()
            raise

    async def _run[Answer](
        self, work: Callable[..., Answer], *values: object
    ) -> Answer:
        loop = asyncio.get_running_loop()
        return await loop.run_in_executor(self._threads, work, *values)

    def _restart_idle_timer(self) -> None:
        if self._idle is not None:
            self._idle.cancel()
        loop = asyncio.get_running_loop()
        self._idle = loop.call_later(self._idle_seconds, self._on_idle)

    def _on_idle(self) -> None:
        if self._computing.is_running or self._catching_up.is_running:
            self._restart_idle_timer()
        else:
            self._drop_engine()

    def _drop_engine(self) -> None:
        """Discard the engine; its thread frees the memory, maybe hundreds of MB."""
        engine, self._engine = self._engine, None
        self._changes.clear()
        if engine is not None:
            with suppress(RuntimeError):  # the thread has ended
                self._threads.submit(engine.release)
