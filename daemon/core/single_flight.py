"""Single flight: runs work once for all callers that ask for it at the same time."""

import asyncio
from collections.abc import Callable, Coroutine
from contextlib import suppress
from typing import Any


class SingleFlight:
    """Runs one coroutine at a time; callers that come meanwhile wait for that one."""

    def __init__(self, work: Callable[[], Coroutine[Any, Any, None]]) -> None:
        self._work = work
        self._task: asyncio.Task[None] | None = None

    @property
    def is_running(self) -> bool:
        """Whether the work has started and is not finished."""
        return self._task is not None

    async def __call__(self) -> None:
        """Wait until the work is done, whoever asked for it first.

        Raises what the work raises, and is cancelled when `end` cancels the work. A
        caller that is cancelled alone leaves the work to the others.
        """
        # A finished task may stay here until the loop calls `_ended`. To await it would
        # not suspend, so a caller that asks in a loop would block the event loop.
        if self._task is None or self._task.done():
            self._task = asyncio.create_task(self._work())
            self._task.add_done_callback(self._ended)
        await asyncio.shield(self._task)

    async def end(self) -> None:
        """Cancel the work if it is running."""
        task = self._task
        if task is not None:
            task.cancel()
            with suppress(asyncio.CancelledError, Exception):
                await task

    def _ended(self, task: asyncio.Task[None]) -> None:
        if self._task is task:
            self._task = None
        if not task.cancelled():
            task.exception()  # the callers get it; there may be none left
