"""No session can keep the event loop, whatever it says is due."""

import asyncio
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Final

from tests.support.links.links import memory_pair
from tests.support.simulation.device import device_id
from transport.link import Link
from transport.session_runner import Faults, SessionRunner
from transport.waiting import wait_at_most

ENOUGH: Final = 5


@dataclass
class AlwaysDue:
    """A session that is due again at once, whenever it was called."""

    due_ms: int | None = 0
    calls: int = 0
    turns_of_others: int = 0

    def receive(self, frame: bytes, now_ms: int) -> Sequence[str]:
        return ()

    def expire(self, now_ms: int) -> Sequence[str]:
        assert self.turns_of_others >= self.calls, "nothing else ran between two calls"
        self.calls += 1
        return ["tried often enough"] if self.calls == ENOUGH else ()

    def end(self, cause: str) -> Sequence[str]:
        return [cause]

    async def let_others_run(self) -> None:
        while True:
            await asyncio.sleep(0)
            self.turns_of_others += 1


def runner_of(
    session: AlwaysDue, link: Link, decode: Callable[[bytes], bytes]
) -> SessionRunner[bytes, str, str]:
    """Return what runs a session at a time that stands still."""

    def perform(cause: str) -> None:
        runner.ended(cause)

    runner: SessionRunner[bytes, str, str] = SessionRunner(
        session,
        link,
        lambda: 1000,
        decode=decode,
        perform=perform,
        faults=Faults("older", "newer", "malformed", "flooded", "disk full"),
    )
    return runner


async def test_a_session_that_is_always_due_leaves_time_to_others() -> None:
    """Between two calls by time, every other task that can run has run."""
    link, _ = memory_pair(device_id(1), device_id(2))
    session = AlwaysDue()
    others = asyncio.create_task(session.let_others_run())
    cause = await runner_of(session, link, bytes).run(lambda: ())
    others.cancel()

    assert (cause, session.calls) == ("tried often enough", ENOUGH)


async def test_waiting_for_what_is_over_lets_others_run() -> None:
    """A wait of no time, or for an event that is set, is a turn for other tasks."""
    event = asyncio.Event()
    turns = 0

    async def take_a_turn() -> None:
        nonlocal turns
        turns += 1

    for count, seconds in enumerate((0, -1, None, 9), start=1):
        if count > 2:
            event.set()
        other = asyncio.create_task(take_a_turn())

        assert await wait_at_most(event, seconds) is (count > 2)
        assert turns == count
        await other
