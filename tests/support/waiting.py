"""The only place where tests on an event loop ask again and again.

A thread, another process or the system brings about what they wait for, and tells
nobody. Where there is an event, a test waits for that.
"""

import asyncio
from collections.abc import Awaitable, Callable
from typing import Final

_PATIENCE_SECONDS: Final = 60
_PAUSE_SECONDS: Final = 0.002
"""Leaves the processor to what is waited for."""


async def until(condition: Callable[[], object]) -> None:
    """Return when `condition` holds, or fail when it does not in a minute."""

    async def answer() -> object:
        return condition()

    await until_answered(answer, bool)


async def until_answered[Answer](
    ask: Callable[[], Awaitable[Answer]], is_right: Callable[[Answer], object]
) -> Answer:
    """Return the answer when it is right, or fail when it is not in a minute."""
    async with asyncio.timeout(_PATIENCE_SECONDS):
        while not is_right(answer := await ask()):  # noqa: ASYNC110  # it has no event
            await asyncio.sleep(_PAUSE_SECONDS)
    return answer
