"""An event loop with simulated time: a minute takes no longer than what is done in it.

Rules of this file:

1. When no task can go on, the time jumps to the next timer.
2. An error that nobody else would see ends the run.
3. No task keeps the loop to itself. One that asks for the time again and again without
   letting others run ends the run, and so do tasks that let the time stand still.
"""

import asyncio
from collections.abc import Coroutine
from selectors import SelectorKey, SelectSelector
from typing import Any, Final

MAX_LOOKS: Final = 100_000
"""So often the time may be asked for in one turn of the loop."""
MAX_TURNS: Final = 100_000
"""So often the loop may turn at one moment."""


class _Clock(SelectSelector):
    """Jumps to the next timer where another selector waits for it."""

    def __init__(self) -> None:
        super().__init__()
        self._seconds = 0.0
        self._looks = 0
        self._turns = 0
        self.jumps = 0

    def select(self, timeout: float | None = None) -> list[tuple[SelectorKey, int]]:
        assert timeout is not None, "every task waits for another one"
        self._looks = 0
        self._turns = 0 if timeout > 0 else self._turns + 1
        self.jumps += timeout > 0
        # Once only: what cleans up after the run may go on.
        assert self._turns != MAX_TURNS, "tasks go on while the time stands still"
        self._seconds += timeout
        return []

    def look(self) -> float:
        """Return the seconds that have passed."""
        self._looks += 1
        assert self._looks != MAX_LOOKS, "a task keeps the event loop to itself"
        return self._seconds


class SimLoop(asyncio.SelectorEventLoop):
    """A loop for what needs neither threads nor sockets."""

    def __init__(self) -> None:
        self._clock = _Clock()
        self._has_failed = False
        super().__init__(self._clock)
        self._clock_resolution = 1e-9  # not that of the system's clock

    def time(self) -> float:
        """Return the simulated seconds since the loop was made."""
        return self._clock.look()

    async def wakes(self, seconds: float) -> int:
        """Let time pass; return how often somebody else woke at a time of their own."""
        before = self._clock.jumps
        await asyncio.sleep(seconds)
        return self._clock.jumps - before - 1

    def call_exception_handler(self, context: dict[str, Any]) -> None:
        """End the run by the first error that would only be logged."""
        if not self._has_failed:
            self._has_failed = True
            raise context.get("exception") or AssertionError(context["message"])


def simulate[Result](main: Coroutine[Any, Any, Result]) -> Result:
    """Run a coroutine, and all that it begins, in simulated time."""
    with asyncio.Runner(debug=False, loop_factory=SimLoop) as runner:
        return runner.run(main)


async def wakes_in_an_hour() -> int:
    """Return how often tasks wake by themselves while nothing happens."""
    loop = asyncio.get_running_loop()
    assert isinstance(loop, SimLoop)
    return await loop.wakes(3600)


def fail(error: BaseException) -> None:
    """End the run by an error that the code under test would swallow."""

    def throw() -> None:
        raise error

    asyncio.get_running_loop().call_soon(throw)
