"""Runs the replica in its own thread, and passes work to it from the event loop.

This writer thread is called the owner. Writes that arrive in the same iteration of the
event loop, or during a commit, share the next transaction (group commit). So under load
many writes share one fsync, while a single write is committed at once. When there is no
work, the thread maintains the store (`upkeep`).

Rules of this file:

1. Only this thread uses the replica, from opening to closing.
2. The queue is bounded: a caller that finds it full waits (back-pressure).
3. Listeners are notified of every commit, in order. When an awaited write returns, it
   is durable and the listeners have been notified.
4. A piece of work wakes each thread only once: its commit and its results go back to
   the event loop in one call.
"""

import asyncio
import logging
import queue
import threading
from collections import deque
from collections.abc import Callable, Sequence
from concurrent.futures import Future
from functools import partial
from types import TracebackType
from typing import Any, Final, Self

import msgspec
from msgspec.structs import replace

from crdt.errors import PeerError, RefusedError, StoreError
from crdt.graph.commands import Executable
from crdt.replica.commands.outcome import Outcome
from crdt.replica.replica import Replica
from crdt.replica.results import Committed, ReplicaState
from daemon.core.faults import logged
from daemon.core.writer.upkeep import Upkeep
from fractality_client.messages import Message

logger = logging.getLogger(__name__)

MAX_WAITING: Final = 1024
MAX_GROUP: Final = 2_000
_EVENTS_AT_ONCE: Final = 2_000
"""Events per notification. All listeners together need about 1 ms for this many."""
_LATELY_MS: Final = 5_000
_BUSY_FACTOR: Final = 10
_MOST_BUSY_MS: Final = 10_000
"""After work, the thread counts as busy for 10 times its duration, up to this limit."""
_TAKING_MS: Final = 3_000
"""How long the thread counts as busy after each call of `note_taking`."""
_CLOSED: Final = Message(
    "daemon.stopping", "The store is closed; Fractality is stopping."
)
_RETIRED: Final = Message(
    "daemon.joining",
    "This device is joining another person's devices; try again in a moment.",
)


class _Writes(msgspec.Struct):
    commands: Sequence[Executable]
    done: asyncio.Future[Sequence[Outcome | RefusedError]]


class _Task(msgspec.Struct):
    run: Callable[[Replica], Any]
    done: asyncio.Future[Any]


type _Work = _Writes | _Task | None
"""None asks the thread to end."""
type _Answer = tuple["asyncio.Future[Any]", Any, BaseException | None]
"""The future that a caller awaits, and the result or the error to set on it."""


class Owner:
    """The writer thread, which has exclusive use of the replica."""

    def __init__(
        self,
        open_replica: Callable[[], Replica],
        wall_ms: Callable[[], int],
        monotonic_ms: Callable[[], int],
        tell: Callable[[Committed], None],
        drop_caches: Callable[[], None] = lambda: None,
    ) -> None:
        """`tell` is called on the event loop after each commit, and `drop_caches` in
        the thread after bulk work.
        """
        self._drop_caches = drop_caches
        self._open = open_replica
        self._wall_ms = wall_ms
        self._monotonic_ms = monotonic_ms
        self._tell = tell
        self.last_state: ReplicaState | None = None
        """The state of the last notified commit, from which a new listener starts."""
        self._arrived: list[_Work] = []
        """Work submitted in this iteration of the event loop, not yet queued."""
        self._queue: queue.SimpleQueue[Sequence[_Work]] = queue.SimpleQueue()
        self._taken: deque[_Work] = deque()
        """Work that the thread has taken from the queue but not started."""
        self._room = asyncio.Semaphore(MAX_WAITING)
        self._thread = threading.Thread(target=self._run, name="owner")
        self._opened: Future[Replica] = Future()
        self._last_write_ms = monotonic_ms() - _LATELY_MS
        self._busy_until_ms = 0
        self._taken_until_ms = 0
        self._failure: BaseException | None = None
        self._refusal: StoreError | None = None
        self._ended = asyncio.Event()
        self._untold: deque[tuple[Committed | None, Sequence[_Answer]]] = deque()
        """Commits still to be notified, each with the callers to answer after it."""

    async def __aenter__(self) -> Self:
        """Open the replica in its thread, or raise the error that prevented it."""
        self._loop = asyncio.get_running_loop()
        self._thread.start()
        try:
            self.replica = await asyncio.wrap_future(self._opened)
        except BaseException:
            await asyncio.to_thread(self._thread.join)
            raise
        return self

    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        """Finish the queued work, close the replica, and send the last notices."""
        self._arrived.append(None)
        self._pass_on()
        await asyncio.to_thread(self._thread.join)
        all_told: asyncio.Future[None] = self._loop.create_future()
        self._finish(None, [(all_told, None, None)])
        await all_told
        self._refuse_late_work()
        if self._failure is not None and error is None:
            raise self._failure

    def _refuse_late_work(self) -> None:
        """Fail the work that was submitted while the thread was ending."""
        self._pass_on()
        while not self._queue.empty():
            self._taken.extend(self._queue.get_nowait())
        for work in self._taken:
            if work is not None and not work.done.done():
                work.done.set_exception(StoreError(_CLOSED))

    async def write(self, command: Executable) -> Outcome:
        """Execute one command durably, or raise its `RefusedError`."""
        (outcome,) = await self.write_all((command,))
        if isinstance(outcome, RefusedError):
            raise outcome
        return outcome

    async def write_all(
        self, commands: Sequence[Executable]
    ) -> Sequence[Outcome | RefusedError]:
        """Execute commands in order, in one commit; return the result of each."""
        self._last_write_ms = self._monotonic_ms()
        done: asyncio.Future[Sequence[Outcome | RefusedError]]
        done = self._loop.create_future()
        return await self._hand_over(_Writes(commands, done), done)

    def check_writable(self) -> None:
        """Raise now the `ReadOnlyError` that a write would raise.

        This is for requests that store or send something before their first write.
        """
        self.replica.check_writable()

    def is_shared(self) -> bool:
        """Whether there was a recent write, so long work should yield to writers."""
        return self._monotonic_ms() - self._last_write_ms < _LATELY_MS

    async def run[Result](self, task: Callable[[Replica], Result]) -> Result:
        """Run `task` in the owner's thread and return its result."""
        done: asyncio.Future[Result] = self._loop.create_future()
        return await self._hand_over(_Task(task, done), done)

    async def index_queued(self) -> None:
        """Add all edited bodies to the full-text index, interleaved with other work."""
        while await self.run(lambda replica: replica.maintenance.index_queued()):
            pass

    def is_busy(self) -> bool:
        """Whether long work has just run, so that more is likely to follow.

        An import or a first sync has many steps. Work that is not urgent waits until
        they are over.
        """
        return self._monotonic_ms() < max(self._busy_until_ms, self._taken_until_ms)

    def note_taking(self) -> None:
        """Count as busy because a peer is downloading a lot; repeat while it does.

        The thread may be idle, but the transfer needs the disk and the processor. On a
        slow connection, the gaps between calls leave time for other work.
        """
        self._taken_until_ms = self._monotonic_ms() + _TAKING_MS

    async def retire(self, check: Callable[[Replica], object]) -> None:
        """Refuse all work from now on, unless `check` raises."""

        def last(replica: Replica) -> None:
            check(replica)
            self._refusal = StoreError(_RETIRED)

        await self.run(last)

    def resume(self) -> None:
        """Accept work again after `retire`."""
        self._refusal = None

    async def wait_ended(self) -> None:
        """Wait until the thread ends, which it does by itself only after a fault."""
        await self._ended.wait()

    async def _hand_over[Result](
        self, work: _Work, done: asyncio.Future[Result]
    ) -> Result:
        async with self._room:
            if not self._thread.is_alive():
                raise StoreError(_CLOSED)
            self._arrived.append(work)
            if isinstance(work, _Task):  # a task shares no commit, so do not wait
                self._pass_on()
            elif len(self._arrived) == 1:
                self._loop.call_soon(self._pass_on)
            # If the caller is cancelled here, the work still runs.
            return await done

    def _pass_on(self) -> None:
        """Queue all submitted work as one item, so that the thread wakes only once."""
        if self._arrived:
            self._queue.put(self._arrived)
            self._arrived = []

    def _run(self) -> None:
        try:
            replica = self._open()
        except BaseException as error:  # noqa: BLE001  # raised again on the loop
            self._opened.set_exception(error)
            return
        self._opened.set_result(replica)
        try:
            self._serve(replica)
            replica.close()
        except BaseException as error:  # noqa: BLE001  # raised again on leaving
            self._failure = error
        self._loop.call_soon_threadsafe(self._ended.set)

    def _serve(self, replica: Replica) -> None:
        replica.maintenance.defer_indexing()
        upkeep = Upkeep(
            replica, self._wall_ms, self._monotonic_ms, self.is_busy, self._drop_caches
        )
        while True:
            try:
                work = self._take(upkeep.wait_seconds())
            except queue.Empty:
                self._attempt(upkeep, lambda: self._maintain(replica, upkeep))
                continue
            if work is None:
                return
            if self._refusal is not None:
                self._report(None, [(work.done, None, self._refusal)])
            elif self._attempt(upkeep, partial(self._perform, replica, work)):
                upkeep.note_work()

    def _attempt(self, upkeep: Upkeep, step: Callable[[], None]) -> bool:
        """Run one step of work; return whether it succeeded."""
        try:
            step()
        except RefusedError, PeerError:
            return False  # the caller gets the error; the store is unchanged
        except Exception as error:  # noqa: BLE001  # the caller gets it
            # A failed commit is rolled back completely, so it is safe to continue.
            if upkeep.note_fault(type(error)):
                logger.error("could not write to the store: %s", logged(error))  # noqa: TRY400  # no content
            return False
        return True

    def _maintain(self, replica: Replica, upkeep: Upkeep) -> None:
        try:
            upkeep.step(is_awaited=lambda: not self._queue.empty())
        finally:
            self._report(replica.take_committed(), [])

    def _perform(self, replica: Replica, work: _Writes | _Task) -> None:
        """Execute work, and send its callers the results or the error."""
        group: Sequence[_Writes | _Task] = [work]
        # On a read-only device, do not group: one refused write would fail the whole
        # group.
        if isinstance(work, _Writes) and not replica.is_read_only:
            group = self._gather(work)
        started_ms = self._monotonic_ms()
        try:
            answers = self._answers(replica, group)
        except Exception as error:
            failed = [(each.done, None, error) for each in group]
            # The work may have committed before it failed, so report that, too.
            self._report(replica.take_committed(), failed)
            raise
        now_ms = self._monotonic_ms()
        rest_ms = min(_BUSY_FACTOR * (now_ms - started_ms), _MOST_BUSY_MS)
        self._busy_until_ms = now_ms + rest_ms
        self._report(replica.take_committed(), answers)

    def _answers(
        self, replica: Replica, group: Sequence[_Writes | _Task]
    ) -> list[_Answer]:
        """Run a task, or execute a group of writes in one commit."""
        first = group[0]
        if isinstance(first, _Task):
            return [(first.done, first.run(replica), None)]
        writes = [each for each in group if isinstance(each, _Writes)]
        commands = [command for each in writes for command in each.commands]
        outcomes = iter(replica.apply(commands, self._wall_ms()))
        return [
            (each.done, [next(outcomes) for _ in each.commands], None)
            for each in writes
        ]

    def _report(self, committed: Committed | None, answers: Sequence[_Answer]) -> None:
        """Pass a commit and its results from the writer thread to the event loop."""
        if committed is not None or answers:
            self._loop.call_soon_threadsafe(self._finish, committed, answers)

    def _finish(self, committed: Committed | None, answers: Sequence[_Answer]) -> None:
        """Notify listeners of a commit and then answer its callers, in commit order.

        A large commit is notified in pieces, so that the event loop can run other work
        between them.
        """
        is_telling = bool(self._untold)
        *pieces, last = [None] if committed is None else _in_pieces(committed)
        self._untold += [(each, ()) for each in pieces]
        self._untold.append((last, answers))
        if not is_telling:
            self._tell_next()

    def _tell_next(self) -> None:
        committed, answers = self._untold[0]
        try:
            if committed is not None:
                self.last_state = committed.state or self.last_state
                self._tell(committed)
        finally:
            _answer(answers)
            self._untold.popleft()
            if self._untold:
                self._loop.call_soon(self._tell_next)

    def _take(self, seconds: float | None) -> _Work:
        if not self._taken:
            self._taken.extend(self._queue.get(timeout=seconds))
        return self._taken.popleft()

    def _gather(self, first: _Writes) -> list[_Writes]:
        """Take consecutive waiting writes, until they have `MAX_GROUP` commands."""
        group = [first]
        count = len(first.commands)
        while count < MAX_GROUP:
            if not self._taken:
                try:
                    self._taken.extend(self._queue.get_nowait())
                except queue.Empty:
                    break
            work = self._taken[0]
            if not isinstance(work, _Writes):
                break
            self._taken.popleft()
            group.append(work)
            count += len(work.commands)
        return group


def _in_pieces(committed: Committed) -> list[Committed]:
    """Split the events of a large commit; the last piece keeps all other fields."""
    last = max(len(committed.events) - 1, 0) // _EVENTS_AT_ONCE * _EVENTS_AT_ONCE
    if not last:
        return [committed]
    first, events = committed.first_event, committed.events
    return [
        *(
            Committed(first + at, events[at : at + _EVENTS_AT_ONCE])
            for at in range(0, last, _EVENTS_AT_ONCE)
        ),
        replace(committed, first_event=first + last, events=events[last:]),
    ]


def _answer(answers: Sequence[_Answer]) -> None:
    for done, result, error in answers:
        if done.done():
            continue  # the caller was cancelled
        if error is None:
            done.set_result(result)
        else:
            done.set_exception(error)
