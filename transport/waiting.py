"""Waits for an event with a time limit, or for the first answer of several."""

import asyncio
from collections.abc import Coroutine, Iterable
from typing import Any


async def wait_at_most(event: asyncio.Event, seconds: float | None) -> bool:
    """Wait until an event is set or the time is up; return whether it is set.

    Other tasks always run at least once meanwhile, even if the event is already set or
    `seconds` is 0: a task that calls this in a loop cannot block the event loop.
    """
    await asyncio.sleep(0)
    try:
        async with asyncio.timeout(seconds):
            return await event.wait()
    except TimeoutError:
        return event.is_set()


async def first_answer[Answer](
    questions: Iterable[Coroutine[Any, Any, Answer | None]],
) -> Answer | None:
    """Run coroutines concurrently; return the first result that is not None, if any.

    The others have ended when this returns.
    """
    asked = {asyncio.ensure_future(each) for each in questions}
    try:
        while asked:
            done, asked = await asyncio.wait(asked, return_when=asyncio.FIRST_COMPLETED)
            for task in done:
                if (answer := task.result()) is not None:
                    return answer
        return None
    finally:
        for task in asked:
            task.cancel()
        await asyncio.gather(*asked, return_exceptions=True)
