"""How late the event loop runs is always seen, and an idle loop does nothing for it."""

import asyncio
from dataclasses import dataclass, field
from threading import Event

import pytest

from crdt.errors import DiskFullError
from daemon.core.event_loop import forget_stalls, longest_stall_seconds, run_measured


@dataclass
class Clock:
    """A clock that only the test moves."""

    seconds: float = 0
    is_read: Event = field(default_factory=Event)

    def __call__(self) -> float:
        seconds = self.seconds
        self.is_read.set()
        return seconds

    def move(self) -> None:
        self.seconds += 5

    def move_when_read(self) -> None:
        """Move when the loop has looked at it, as it does before it waits."""
        self.is_read.wait()
        self.move()


def test_a_loop_that_is_kept_busy_is_noticed() -> None:
    """The longest stall is as long as the loop was kept, and stays until it may go."""
    clock, told = Clock(), list[float]()

    async def measure() -> None:
        for stall in (clock.move, lambda: None, forget_stalls):
            await asyncio.sleep(0)
            stall()
            await asyncio.sleep(0)
            told.append(longest_stall_seconds())

    run_measured(measure(), clock)
    assert told == [5, 5, 0]


@pytest.mark.parametrize("timeout", [None, 60])
def test_to_wait_is_no_stall(timeout: float | None) -> None:
    """A loop that waits for a thread or a timer answers all the time."""
    clock = Clock()

    async def measure() -> float:
        async with asyncio.timeout(timeout):
            clock.is_read.clear()
            await asyncio.to_thread(clock.move_when_read)
        return longest_stall_seconds()

    assert run_measured(measure(), clock) == 0


def test_errors_pass_as_they_are() -> None:
    """What is raised while stalls are measured comes out unwrapped."""

    async def fail() -> None:
        await asyncio.sleep(0)
        raise DiskFullError

    with pytest.raises(DiskFullError):
        run_measured(fail())


async def test_another_loop_has_no_stalls() -> None:
    """Where nobody measures, none is told of."""
    forget_stalls()
    assert longest_stall_seconds() == 0
