"""Runs the replica in a thread of its own, and hands it work from the event loop.

Writes that arrive in one turn of the event loop, or during a commit, go together into
the next one (group commit). So under load many writes share one flush to the disk, and
a single write is flushed at once. When there is no work, the thread maintains the store
(`upkeep`).

Rules of this file:
1. Only this thread uses the replica, from opening to closing.
2. The queue is bounded: a caller that finds it full waits (back-pressure).
3. Watchers are told of every commit, in order. When an awaited write returns, it is
   durable and they were told.
4. Work wakes each thread once: what became of it goes to the event loop in one call.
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
from typing import Any, Final, Self, TypeAlias, TypeVar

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
Result = TypeVar("Result")

MAX_WAITING: Final = 1024
MAX_GROUP: Final = 2_000
_EVENTS_AT_ONCE: Final = 2_000
"""All watchers together take 1 ms for so many."""
_LATELY_MS: Final = 5_000
_BUSY_FACTOR: Final = 10
_MOST_BUSY_MS: Final = 10_000
"""After work that took long, more may come for so many times as long, or at most so
long."""
_TAKING_MS: Final = 3_000
"""So long after a sign that another device takes very much, more signs may come."""
_CLOSED: Final = Message(
    "daemon.stopping", "The store is closed; Fractality is stopping."
)
_RETIRED: Final = Message(
    "daemon.joining",
    "This device is joining another person's devices; try again in a moment.",
)


class _Writes(msgspec.Struct):
    commands: Sequence[Executable]
    done: "asyncio.Future[Sequence[Outcome | RefusedError]]"


class _Task(msgspec.Struct):
    run: Callable[[Replica], Any]
    done: "asyncio.Future[Any]"


_Work: TypeAlias = _Writes | _Task | None
"""None asks the thread to end."""
_Answer: TypeAlias = tuple["asyncio.Future[Any]", Any, BaseException | None]
"""Whom to answer, and the result or the error."""


class Owner:
    """Runs a replica in a thread of its own."""

    def __init__(
        self,
        open_replica: Callable[[], Replica],
        wall_ms: Callable[[], int],
        monotonic_ms: Callable[[], int],
        tell: Callable[[Committed], None],
    ) -> None:
        """Start nothing yet; `tell` is called on the event loop after each commit."""
        self._open = open_replica
        self._wall_ms = wall_ms
        self._monotonic_ms = monotonic_ms
        self._tell = tell
        self.last_state: ReplicaState | None = None
        """The state after the last commit that was told, for a watcher that is new."""
        self._arrived: list[_Work] = []
        """Work of this turn of the event loop."""
        self._queue: queue.SimpleQueue[Sequence[_Work]] = queue.SimpleQueue()
        self._taken: deque[_Work] = deque()
        """Work that the thread has taken from the queue and not begun yet."""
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
        """Commits of which the watchers must be told, and who is answered after each.
        """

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
        """Let the thread finish its work and close the replica, then tell the rest."""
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
        """Answer those who asked while the thread was ending."""
        self._pass_on()
        while not self._queue.empty():
            self._taken.extend(self._queue.get_nowait())
        for work in self._taken:
            if work is not None and not work.done.done():
                work.done.set_exception(StoreError(_CLOSED))

    async def write(self, command: Executable) -> Outcome:
        """Carry out one command durably, or raise the `RefusedError`."""
        (outcome,) = await self.write_all((command,))
        if isinstance(outcome, RefusedError):
            raise outcome
        return outcome

    async def write_all(
        self, commands: Sequence[Executable]
    ) -> Sequence[Outcome | RefusedError]:
        """Carry out commands in order, all in one commit."""
        self._last_write_ms = self._monotonic_ms()
        done: asyncio.Future[Sequence[Outcome | RefusedError]]
        done = self._loop.create_future()
        return await self._hand_over(_Writes(commands, done), done)

    def check_writable(self) -> None:
        """Raise at once the `ReadOnlyError` that a write would meet.

        That is for requests which store or answer something before their first write.
        """
        self.replica.check_writable()

    def is_shared(self) -> bool:
        """Whether somebody wrote in the last seconds, who should not wait long."""
        return self._monotonic_ms() - self._last_write_ms < _LATELY_MS

    async def run(self, task: Callable[[Replica], Result]) -> Result:
        """Run `task` in the owner's thread and return its result."""
        done: asyncio.Future[Result] = self._loop.create_future()
        return await self._hand_over(_Task(task, done), done)

    async def index_queued(self) -> None:
        """Index all edited bodies, in turns with other work."""
        while await self.run(lambda replica: replica.maintenance.index_queued()):
            pass

    def is_busy(self) -> bool:
        """Whether work took long just now, so that more of it may come at once.

        An import or a first sync has many steps. What can wait for their end does so.
        """
        return self._monotonic_ms() < max(self._busy_until_ms, self._taken_until_ms)

    def note_taking(self) -> None:
        """Note that another device takes very much; call it again while it does.

        The thread may have no work, but the disk and the processor are needed for that.
        On a slow line there is time for other things in between.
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
        """Return when the thread has ended; by itself it ends only on a fault."""
        await self._ended.wait()

    async def _hand_over(self, work: _Work, done: "asyncio.Future[Result]") -> Result:
        async with self._room:
            if not self._thread.is_alive():
                raise StoreError(_CLOSED)
            self._arrived.append(work)
            if isinstance(work, _Task):  # it shares no commit with others
                self._pass_on()
            elif len(self._arrived) == 1:
                self._loop.call_soon(self._pass_on)
            # The work goes on even if the caller is cancelled.
            return await done

    def _pass_on(self) -> None:
        """Give the thread what arrived, which wakes it once for all of it."""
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
        upkeep = Upkeep(replica, self._wall_ms, self._monotonic_ms, self.is_busy)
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
        """Do a step of work; return whether the store could write."""
        try:
            step()
        except (RefusedError, PeerError):
            return False  # the caller gets it; the store is unchanged
        except Exception as error:  # noqa: BLE001  # the caller gets it
            # A commit that fails is rolled back as a whole, so go on with the next.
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
        """Carry out work. Its askers get the answer, or the error that it raises."""
        group: Sequence[_Writes | _Task] = [work]
        # On a read-only device, one write would get all of its group refused.
        if isinstance(work, _Writes) and not replica.is_read_only:
            group = self._gather(work)
        started_ms = self._monotonic_ms()
        try:
            answers = self._answers(replica, group)
        except Exception as error:
            failed = [(each.done, None, error) for each in group]
            # It may have failed after a commit.
            self._report(replica.take_committed(), failed)
            raise
        now_ms = self._monotonic_ms()
        rest_ms = min(_BUSY_FACTOR * (now_ms - started_ms), _MOST_BUSY_MS)
        self._busy_until_ms = now_ms + rest_ms
        self._report(replica.take_committed(), answers)

    def _answers(
        self, replica: Replica, group: Sequence[_Writes | _Task]
    ) -> list[_Answer]:
        """Run a task, or carry out writes in one commit."""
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
        """Let the event loop tell watchers, then answer those who asked."""
        if committed is not None or answers:
            self._loop.call_soon_threadsafe(self._finish, committed, answers)

    def _finish(self, committed: Committed | None, answers: Sequence[_Answer]) -> None:
        """Tell watchers of a commit, then answer; before that, those of earlier ones.

        After each piece of a large commit, the event loop turns to others.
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
        """Return all writes that wait, in order, up to a limit."""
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
    """Divide the events of a large commit; the last piece has all that is no event."""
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
            continue  # who asked was cancelled
        if error is None:
            done.set_result(result)
        else:
            done.set_exception(error)
