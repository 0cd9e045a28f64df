"""Work that many ask for runs once, and again for who asks after it is done."""

import asyncio

from daemon.core.single_flight import SingleFlight


async def test_who_asks_in_the_moment_of_the_end_has_it_done_again() -> None:
    """A request between the end of the work and its callback starts new work."""
    done = 0

    async def work() -> None:
        nonlocal done
        done += 1
        asked.append(asyncio.create_task(again()))

    async def again() -> None:
        while done < 2:
            await shared()
        is_over.set()

    asked: list[asyncio.Task[None]] = []
    is_over = asyncio.Event()
    shared = SingleFlight(work)

    await shared()
    await is_over.wait()
    await asyncio.gather(*asked)

    assert done == 2
    assert not shared.is_running
