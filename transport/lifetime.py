"""Starts and ends the parts of a daemon or relay, with their tasks and threads."""

import asyncio
from collections.abc import Coroutine
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack
from typing import Self


class RunningPart:
    """Works while its context is open."""

    async def _start(self, parts: AsyncExitStack, /) -> None:
        """Begin to work, and put into `parts` what ends that; the last ends first."""
        raise NotImplementedError

    async def __aenter__(self) -> Self:
        """Start; if that fails, end what has begun."""
        async with AsyncExitStack() as parts:
            await self._start(parts)
            self.__parts = parts.pop_all()
        return self

    async def __aexit__(self, *error: object) -> None:
        """End in order. Task groups do not learn of an error: they would wrap it."""
        await self.__parts.aclose()


async def run_with(parts: AsyncExitStack, *work: Coroutine[None, None, None]) -> None:
    """Let work go on until `parts` ends. If it fails, so does the calling task."""
    tasks = await parts.enter_async_context(asyncio.TaskGroup())
    for each in work:
        parts.callback(tasks.create_task(each).cancel)


def run_apart(parts: AsyncExitStack, work: Coroutine[None, None, None]) -> None:
    """Let work go on until `parts` ends. If it fails, all else goes on."""
    task = asyncio.create_task(work)
    parts.push_async_callback(lambda: asyncio.gather(task, return_exceptions=True))
    parts.callback(task.cancel)


def ended_with(
    parts: AsyncExitStack, threads: ThreadPoolExecutor
) -> ThreadPoolExecutor:
    """Return `threads`, which `parts` ends from now on.

    What they still do then may take many seconds. A loop that stood still for so long
    would be taken for a blocked one, and the process would be ended.
    """
    parts.push_async_callback(asyncio.to_thread, threads.shutdown, cancel_futures=True)
    return threads
