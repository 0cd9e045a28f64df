"""Swarms of simulated devices: a network, bad days, and then calm.

`SWARM_SEED=1234` makes a test run this one schedule, `SWARM_SCHEDULES=20000` with
`--variants` as many, beginning with seed 0.
"""

import asyncio
import os
from abc import ABC, abstractmethod
from collections.abc import Callable, Coroutine, Sequence
from functools import wraps
from itertools import combinations
from typing import Any, Final

import pytest

from tests.support.simulation.loop import simulate
from tests.support.simulation.network import SimNet, Way, ends
from tests.support.simulation.process import SimMachine, SimProcess

SCHEDULES: Final = int(os.environ.get("SWARM_SCHEDULES", "100"))
SEED: Final = os.environ.get("SWARM_SEED")
BAD_MS: Final = 5000
"""How long trouble lasts."""
LOOK_MS: Final = 250
type Schedule = Callable[[int], Coroutine[Any, Any, None]]
"""What happens to a swarm; all that is random follows from the seed."""


def seeded(share: float, failed: Sequence[int] = ()) -> pytest.MarkDecorator:
    """Run a test with this share of the seeds, and with those that once failed."""
    seeds = [*range(max(1, int(SCHEDULES * share))), *failed]
    return pytest.mark.parametrize("seed", [int(SEED)] if SEED else seeds)


def scheduled(
    share: float, failed: Sequence[int] = ()
) -> Callable[[Schedule], Callable[[int], None]]:
    """Do the same as `seeded`, in simulated time."""

    def decorate(schedule: Schedule) -> Callable[[int], None]:
        @seeded(share, failed)
        @wraps(schedule)
        def run(seed: int) -> None:
            simulate(schedule(seed))

        del run.__wrapped__  # else pytest takes it for a coroutine
        return run

    return decorate


async def pass_time(milliseconds: float) -> None:
    """Let everything happen that is due by then."""
    await asyncio.sleep(milliseconds / 1000)


class Swarm[Device: SimMachine[Any]](ABC):
    """Devices in a simulated network, whatever they exchange."""

    def __init__(self, seed: int) -> None:
        self.net: Final = SimNet(seed)
        self.devices: Final[list[Device]] = []

    @abstractmethod
    def is_in_step(self) -> bool:
        """Whether they hold the same, and know it."""

    def join(self, one: Device, other: Device) -> None:
        """Make a way between two devices."""
        self.net.ways[ends(one.me, other.me)] = Way()

    def join_all(self) -> None:
        """Make a way between any two devices."""
        for one, other in combinations(self.devices, 2):
            self.join(one, other)

    def join_some(self) -> None:
        """Make a random connected network: often a chain, sometimes everybody.

        The last device is at an end, for it may be removed.
        """
        dice, (*others, last) = self.net.dice, self.devices
        if dice.random() < 0.4:
            self.join_all()
            return
        order = [*dice.sample(others, len(others)), last]
        for at in range(1, len(order)):
            self.join(order[at], order[dice.randrange(at)])

    def start(self) -> None:
        """Let all devices run."""
        for device in self.devices:
            device.start()

    def are_linked(self, devices: Sequence[Device]) -> bool:
        """Whether each of these has a link to all others to whom there is a way."""
        ids = frozenset(each.me for each in devices)
        return all(
            each.process is not None
            and self.net.peers(each.me) & ids <= each.process.links.linked
            for each in devices
        )

    async def live(self) -> None:
        """Run through some bad seconds, after which all trouble is over."""
        self.start()
        end_ms = self.net.now_ms + BAD_MS
        while (wait_ms := self.net.dice.uniform(20, 1500)) < end_ms - self.net.now_ms:
            await pass_time(wait_ms)
            self._strike()
        await pass_time(end_ms - self.net.now_ms)
        for way in self.net.ways.values():
            way.silent_until_ms = 0
        self.start()
        self._reach_all()

    async def settle(self, calm_ms: int) -> None:
        """Wait until all are in step; fail if that takes longer."""
        await self.wait_until(self.is_in_step, calm_ms)

    async def wait_until(self, condition: Callable[[], bool], at_most_ms: int) -> None:
        """Wait until a condition holds; fail if that takes longer."""
        end_ms = self.net.now_ms + at_most_ms
        while not condition():
            assert self.net.now_ms < end_ms, f"not in time: {condition.__name__}"
            await pass_time(LOOK_MS)

    def _strike(self) -> None:
        """Cut links, crash a device, part or silence the network, at random."""
        net, dice = self.net, self.net.dice
        ways = list(net.ways.values())
        kind, device = dice.random(), dice.choice(self.devices)
        process: SimProcess | None = device.process
        if kind < 0.25 and net.wires:
            dice.choice(net.wires).cut()
        elif kind < 0.5 and process is not None:
            device.crash()
            net.after(dice.uniform(0, 2000), device.start)
        elif kind < 0.7:
            for way in ways:
                way.is_open = dice.random() < 0.5
            for wire in list(net.wires):
                if dice.random() < 0.5:
                    wire.cut()
        elif kind < 0.75:
            dice.choice(ways).silent_until_ms = net.now_ms + dice.uniform(0, 12_000)
        elif kind < 0.9 and process is not None:
            # Makes links anew beside those that are good.
            process.links.network_changed()
        else:
            self._reach_all()

    def _reach_all(self) -> None:
        """Open all ways, and let devices use them without waiting."""
        for way in self.net.ways.values():
            way.is_open = True
        for device in self.devices:
            if device.process is not None:
                device.process.links.sync_now()
