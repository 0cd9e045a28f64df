"""Starts and ends the parts of a daemon or relay, with their tasks and threads."""

import asyncio
from collections.abc import Coroutine
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack
from typing import Self


class RunningPart:
    """The base class of components that run while their async context is open."""

    async def _start(self, parts: AsyncExitStack, /) -> None:
        """Start, and register cleanups on `parts`; they run in reverse order."""
        raise NotImplementedError

    async def __aenter__(self) -> Self:
        """Start the component; on failure, undo the partial start."""
        async with AsyncExitStack() as parts:
            await self._start(parts)
            self.__parts = parts.pop_all()
        return self

    async def __aexit__(self, *error: object) -> None:
        """Run the cleanups, hiding any error from task groups, which would wrap it."""
        await self.__parts.aclose()


async def run_with(parts: AsyncExitStack, *work: Coroutine[None, None, None]) -> None:
    """Run coroutines until `parts` closes; a failure fails the calling task."""
    tasks = await parts.enter_async_context(asyncio.TaskGroup())
    for each in work:
        parts.callback(tasks.create_task(each).cancel)


def run_apart(parts: AsyncExitStack, work: Coroutine[None, None, None]) -> None:
    """Run `work` as a task until `parts` closes; its failure affects no other task."""
    task = asyncio.create_task(work)
    parts.push_async_callback(lambda: asyncio.gather(task, return_exceptions=True))
    parts.callback(task.cancel)


def ended_with(
    parts: AsyncExitStack, threads: ThreadPoolExecutor
) -> ThreadPoolExecutor:
    """Return the pool `threads`, and shut it down when `parts` closes.

    Shutdown runs off the event loop: it may take many seconds, and a loop that is
    blocked for that long ends the process.
    """
    parts.push_async_callback(asyncio.to_thread, threads.shutdown, cancel_futures=True)
    return threads
