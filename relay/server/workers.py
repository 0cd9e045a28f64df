"""Starts the worker processes, and restarts them when they exit."""

import asyncio
import logging
import os
import sys
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager, suppress
from typing import Final

import msgspec

from crdt.confidential import Confidential
from transport.lifetime import run_with

_log: Final = logging.getLogger(__name__)

_PAUSE_SECONDS: Final = 1.0
ONE_THREAD: Final = dict.fromkeys(
    ("OPENBLAS_NUM_THREADS", "OMP_NUM_THREADS", "MKL_NUM_THREADS"), "1"
)
"""Limits numeric libraries to one thread; more cores are used by more workers."""


class WorkerOrder(Confidential, frozen=True):
    """The configuration that a worker process receives."""

    dsn: str
    disk: str | None = None
    """A folder on the disk of the database, if that is the relay's own."""


@asynccontextmanager
async def running_workers(order: WorkerOrder, count: int) -> AsyncIterator[None]:
    """Keep `count` worker processes running while the context is open."""
    async with AsyncExitStack() as parts:
        await run_with(parts, *(_keep_one(order) for _ in range(count)))
        try:
            yield
        finally:  # a task group would wrap the error
            await parts.aclose()


async def _keep_one(order: WorkerOrder) -> None:
    while True:
        try:
            _log.warning("a worker exited with status %d", await _run_one(order))
        except OSError as error:
            _log.warning("could not start a worker: %s", type(error).__name__)
        await asyncio.sleep(_PAUSE_SECONDS)


async def _run_one(order: WorkerOrder) -> int:
    process = await asyncio.create_subprocess_exec(
        *(sys.executable, "-P", "-m", "relay.server.worker"),
        stdin=asyncio.subprocess.PIPE,
        stdout=asyncio.subprocess.DEVNULL,
        env=os.environ | ONE_THREAD,
        process_group=0,  # Ctrl-C is for the parent
    )
    assert process.stdin is not None  # noqa: S101  # for the type checker
    try:
        process.stdin.write(msgspec.json.encode(order) + b"\n")
        return await process.wait()
    finally:
        with suppress(ProcessLookupError):
            process.kill()
        process.stdin.close()
        await process.wait()
