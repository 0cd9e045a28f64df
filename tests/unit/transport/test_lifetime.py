"""Threads end without holding up the event loop."""

import asyncio
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack

from transport.lifetime import ended_with


async def test_the_loop_goes_on_while_a_thread_ends() -> None:
    """A job that waits for the loop ends, and one that did not begin is dropped."""
    is_over = threading.Event()

    async with AsyncExitStack() as parts:
        threads = ended_with(parts, ThreadPoolExecutor(1))
        job, waiting = (threads.submit(is_over.wait, 20) for _ in range(2))
        asyncio.get_running_loop().call_soon(asyncio.create_task, _set(is_over))

    assert job.result()
    assert waiting.cancelled()


async def _set(event: threading.Event) -> None:
    event.set()
