"""Confines an unexpected error to the connection or transfer in which it arose.

The error is logged, and kept for the daemon's list of what needs attention. The code
that began the work sees it end, and tries again as after any other failure.
"""

import asyncio
import logging
import time
import traceback
from collections.abc import Callable, Coroutine, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any, Final

logger = logging.getLogger(__name__)

RECENT_SECONDS: Final = 900
"""How long a fault is shown. That is longer than any backoff, so one that recurs stays.
"""
_FAULTS: Final[ContextVar[dict[str, float]]] = ContextVar("faults")
"""When each type of error last arose, in the daemon to which a task belongs."""


def places(error: BaseException) -> str:
    """Return the type and traceback of an error, for the log.

    Its text is left out, because it may quote what a person wrote.
    """
    if isinstance(error, BaseExceptionGroup):
        return "".join(map(places, error.exceptions))
    trace = "".join(traceback.format_tb(error.__traceback__))
    return f"{type(error).__name__}:\n{trace}"


@contextmanager
def keeping_faults() -> Iterator[None]:
    """Keep the faults of all tasks that are created within the block."""
    token = _FAULTS.set({})
    try:
        yield
    finally:
        _FAULTS.reset(token)


def recent_faults() -> list[str]:
    """Return the type names of the errors of the last `RECENT_SECONDS`."""
    since = time.monotonic() - RECENT_SECONDS
    return sorted(name for name, last in _FAULTS.get({}).items() if last >= since)


def report_fault(work: str, error: Exception) -> None:
    """Log and keep an unexpected error. `work` names the work that it has ended."""
    logger.error("internal error in %s: %s", work, places(error))
    while isinstance(error, ExceptionGroup):
        error = error.exceptions[0]
    _FAULTS.get({})[type(error).__name__] = time.monotonic()


@contextmanager
def contained(work: str, recover: Callable[[], None] = lambda: None) -> Iterator[None]:
    """Report an error of the block and call `recover`, instead of raising it."""
    try:
        yield
    except Exception as error:  # noqa: BLE001  # this is the purpose
        report_fault(work, error)
        recover()


class ContainedTasks:
    """A task group whose tasks fail alone."""

    def __init__(self, work: str) -> None:
        """`work` names the work of a task in the log."""
        self._work = work
        self._group = asyncio.TaskGroup()

    async def __aenter__(self) -> ContainedTasks:
        await self._group.__aenter__()
        return self

    async def __aexit__(self, *error: Any) -> None:
        await self._group.__aexit__(*error)

    def create_task(
        self,
        job: Coroutine[Any, Any, None],
        recover: Callable[[], None] = lambda: None,
    ) -> asyncio.Task[None]:
        """Run a job as a task. If it fails, report that and call `recover`."""

        async def run() -> None:
            with contained(self._work, recover):
                await job

        try:
            task = self._group.create_task(running := run())
        except RuntimeError:  # the group has closed
            running.close()
            job.close()
            raise
        # A task that is cancelled before it begins never awaits its job.
        task.add_done_callback(lambda _: job.close())
        return task
