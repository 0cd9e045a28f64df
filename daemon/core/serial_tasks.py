"""Serialises an object's mutating methods, and runs each to completion."""

import asyncio
from collections.abc import Callable, Coroutine
from functools import partial, wraps
from typing import Any, Concatenate, Protocol


class SerialTasks:
    """Runs one coroutine at a time, to completion even if its caller is cancelled."""

    def __init__(self) -> None:
        self._lock = asyncio.Lock()
        self._running: set[asyncio.Task[Any]] = set()

    async def run[Result](
        self, work: Callable[[], Coroutine[Any, Any, Result]]
    ) -> Result:
        """Run `work` after all earlier work, and return its result."""
        task = asyncio.create_task(self._alone(work))
        self._running.add(task)
        task.add_done_callback(self._ended)
        return await asyncio.shield(task)

    async def close(self) -> None:
        """Wait until all work is done."""
        await asyncio.gather(*self._running, return_exceptions=True)

    async def _alone[Result](
        self, work: Callable[[], Coroutine[Any, Any, Result]]
    ) -> Result:
        async with self._lock:
            return await work()

    def _ended(self, task: asyncio.Task[Any]) -> None:
        self._running.discard(task)
        if not task.cancelled():
            task.exception()  # the caller gets it; it may have stopped waiting


class Changing(Protocol):
    """An object with methods that must not overlap."""

    @property
    def changes(self) -> SerialTasks:
        """The queue in which the object's `serial` methods run."""


def serial[Owner: Changing, **Parameters, Result](
    method: Callable[Concatenate[Owner, Parameters], Coroutine[Any, Any, Result]],
) -> Callable[Concatenate[Owner, Parameters], Coroutine[Any, Any, Result]]:
    """Let a method run alone and to its end, even if its caller is cancelled.

    Such a method must not await another one of the same object: that is a deadlock.
    """

    @wraps(method)
    async def run(
        self: Owner, /, *args: Parameters.args, **names: Parameters.kwargs
    ) -> Result:
        return await self.changes.run(partial(method, self, *args, **names))

    return run
