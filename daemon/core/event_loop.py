"""The daemon's event loop, which measures how long it is blocked."""

import asyncio
import selectors
import time
from collections.abc import Callable, Coroutine
from typing import Any

type _Ready = tuple[selectors.SelectorKey, int]


class _StallSelector(selectors.DefaultSelector):
    """Measures how long the event loop goes without polling for I/O.

    That is all the time outside of `select`, so an idle loop needs no timer for this.
    """

    def __init__(self, clock: Callable[[], float]) -> None:
        super().__init__()
        self._clock = clock
        self.longest_seconds = 0.0
        self._since = clock()
        """The time of the last poll."""

    def select(self, timeout: float | None = None) -> list[_Ready]:
        """Return the ready files, and record how long the loop was busy before."""
        asked = self._clock()
        busy = asked - self._since
        ready = super().select(timeout)
        now = self._clock()
        # While other threads hold the interpreter, it returns later than it should.
        late = 0.0 if timeout is None else now - asked - max(timeout, 0.0)
        if busy > self.longest_seconds or late > self.longest_seconds:
            self.longest_seconds = max(busy, late)
        self._since = now
        return ready


class MeasuredLoop(asyncio.SelectorEventLoop):
    """An event loop that knows its longest stall."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        """`clock` returns seconds."""
        self._stalls = _StallSelector(clock)
        super().__init__(self._stalls)
        self._clock_resolution = 1e-9  # else timers come up to 16 ms early on Windows

    @property
    def longest_stall_seconds(self) -> float:
        """The longest time for which the loop was blocked."""
        return self._stalls.longest_seconds

    def forget_stalls(self) -> None:
        """Count only later stalls."""
        self._stalls.longest_seconds = 0.0


def run_measured[Result](
    main: Coroutine[Any, Any, Result], clock: Callable[[], float] = time.monotonic
) -> Result:
    """Do as `asyncio.run`, on a loop that measures its stalls by `clock`."""
    with asyncio.Runner(loop_factory=lambda: MeasuredLoop(clock)) as runner:
        return runner.run(main)


def longest_stall_seconds() -> float:
    """Return the longest stall of the running loop, 0 if it does not measure them."""
    loop = asyncio.get_running_loop()
    return loop.longest_stall_seconds if isinstance(loop, MeasuredLoop) else 0.0


def forget_stalls() -> None:
    """Reset the running loop's longest stall, to exclude the slow start-up."""
    loop = asyncio.get_running_loop()
    if isinstance(loop, MeasuredLoop):
        loop.forget_stalls()
