"""Sends long answers, and leaves nothing open when one is cut off.

aiohttp lets a handler go on when its client has gone. So the rules of this file:

1. A request that waited for its turn begins only if its client is still there.
2. However an answer ends, its source is closed, and not while a thread reads it.
"""

import asyncio
import logging
from collections.abc import AsyncIterator, Callable, Generator, Iterator
from contextlib import asynccontextmanager, suppress
from typing import Final, NoReturn

from aiohttp import web

from daemon.api.conditions import begin_stream

logger = logging.getLogger(__name__)

_PART_BYTES: Final = 64 * 1024
_STALL_SECONDS: Final = 15.0
"""A client that reads nothing for this time is disconnected if it blocks other work."""
_LOOK_SECONDS: Final = 1.0


class Turns:
    """Limits the number of concurrent responses of one kind."""

    def __init__(self, count: int) -> None:
        self._free = asyncio.Semaphore(count)
        self._waiting = 0

    @property
    def is_awaited(self) -> bool:
        """Whether a request waits for its turn."""
        return self._waiting > 0

    @asynccontextmanager
    async def taken(self, request: web.Request) -> AsyncIterator[None]:
        """Wait for a turn; raises `ConnectionError` if the client has gone by then."""
        self._waiting += 1
        try:
            await self._free.acquire()
        finally:
            self._waiting -= 1
        try:
            check_connected(request)
            yield
        finally:
            self._free.release()


def check_connected(request: web.Request) -> None:
    """Raise `ConnectionError` if the client of a request has gone."""
    if request.transport is None or request.transport.is_closing():
        message = "the client has gone"
        raise ConnectionError(message)


async def watch_connection(request: web.Request) -> NoReturn:
    """Raise `ConnectionError` soon after the client of an idle stream disconnects."""
    while True:
        check_connected(request)
        await asyncio.sleep(_LOOK_SECONDS)


async def send_chunks(
    request: web.Request,
    response: web.StreamResponse,
    chunks: Iterator[bytes],
    is_in_the_way: Callable[[], bool],
) -> None:
    """Stream chunks, which are produced in a thread, and close their generator.

    The headers wait for the first chunk, so that an early error can become the
    response. Raises `ConnectionError` if the client disconnects, or stalls while
    `is_in_the_way()`.
    """
    try:
        chunk = await _next(chunks)
        if not response.prepared:
            await begin_stream(request, response)
        while chunk is not None:
            await _send(request, response, chunk, is_in_the_way)
            chunk = await _next(chunks)
    finally:
        if isinstance(chunks, Generator):
            with suppress(ValueError):  # it still runs, and the daemon stops
                chunks.close()


async def _next(chunks: Iterator[bytes]) -> bytes | None:
    making = asyncio.get_running_loop().run_in_executor(None, next, chunks, None)
    try:
        return await asyncio.shield(making)
    except asyncio.CancelledError:
        await asyncio.gather(making, return_exceptions=True)
        raise


async def _send(
    request: web.Request,
    response: web.StreamResponse,
    chunk: bytes,
    is_in_the_way: Callable[[], bool],
) -> None:
    for start in range(0, len(chunk), _PART_BYTES):
        part = chunk[start : start + _PART_BYTES]
        writing = asyncio.ensure_future(response.write(part))
        try:
            while not (await asyncio.wait({writing}, timeout=_STALL_SECONDS))[0]:
                if is_in_the_way():
                    _disconnect(request)
            await writing
        finally:
            writing.cancel()


def _disconnect(request: web.Request) -> NoReturn:
    logger.warning(
        "%s closed: its client read nothing for %d seconds; it can retry",
        request.path,
        _STALL_SECONDS,
    )
    if request.transport is not None:
        request.transport.abort()
    message = "the client stopped reading"
    raise ConnectionError(message)
