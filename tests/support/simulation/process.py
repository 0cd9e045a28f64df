"""A simulated device while it runs: links, and a store that takes time.

Links are made, replaced and ended by the code that ships. A crash forgets everything
that is here; what is durable belongs to the device.
"""

import asyncio
from abc import ABC, abstractmethod
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Final

from crdt.errors import PeerError
from crdt.ids import DeviceId
from daemon.sync.connections.calling import Reached
from daemon.sync.connections.connections import Connections
from tests.support.simulation.loop import fail
from tests.support.simulation.network import SimLink, SimNet
from transport.addresses import Address
from transport.dialing.policy import DialPolicy, DialStep
from transport.dialing.reasons import FailedDial
from transport.link import Link, LinkClosedError

ADDRESS: Final = Address("10.0.0.1", 7411)
"""Where a device is, as far as its peers know; only the simulation knows the way."""


class SimProcess(ABC):
    """Links with everybody to whom there is a way, from the start to a crash."""

    def __init__(self, net: SimNet, me: DeviceId) -> None:
        self.net: Final = net
        self.me: Final = me
        self.is_over = False
        self.serial = 0
        """Counts the sessions."""
        self._busy_until_ms = 0
        self._arrivals: asyncio.Queue[Link] = asyncio.Queue()
        net.arrivals[me] = self._arrivals
        self.links: Final = Connections(
            DialPolicy(me, net.dice.random),
            self._call,
            self._arrivals.get,
            self._hold,
            now_ms=lambda: net.now_ms,
        )
        self._task = asyncio.create_task(self._run())

    @abstractmethod
    async def converse(self, link: SimLink) -> None:
        """Hold a session on a link until it is over."""

    def kill(self) -> None:
        """End at once, without a word to anybody."""
        self.is_over = True
        del self.net.arrivals[self.me]
        for wire in [each for each in self.net.wires if self.me in each.ends]:
            wire.cut()
        self._task.cancel()

    async def ask[Result](self, work: Callable[[], Result]) -> Result:
        """Let the store do something, when it has done what it was asked before.

        It does so even if nobody waits for it any more.
        """
        net = self.net
        done: asyncio.Future[Result] = asyncio.get_running_loop().create_future()
        spent_ms = net.dice.uniform(0, 200 if net.dice.random() < 0.02 else 3)
        self._busy_until_ms = max(self._busy_until_ms, net.now_ms) + int(spent_ms)

        def act() -> None:
            if self.is_over:
                return
            try:
                result = work()
            except PeerError as error:
                if not done.done():
                    done.set_exception(error)
            else:
                if not done.done():
                    done.set_result(result)

        net.after(self._busy_until_ms - net.now_ms, act)
        return await done

    async def _run(self) -> None:
        async with self.links:
            peers = self.net.peers(self.me)
            self.links.set_wanted(peers)
            for peer in sorted(peers):
                self.links.set_addresses(peer, (ADDRESS,))
            await asyncio.Event().wait()

    async def _call(
        self, peer: DeviceId, steps: Sequence[DialStep]
    ) -> Reached | FailedDial:
        return await self.net.call(self.me, peer)

    async def _hold(self, link: Link) -> None:
        assert isinstance(link, SimLink)
        try:
            with suppress(LinkClosedError):
                await self.converse(link)
        except Exception as error:
            # Who holds links would only log it.
            fail(error)
            raise


class SimMachine[P: SimProcess](ABC):
    """A device, of which a crash leaves what is durable."""

    def __init__(self, net: SimNet, me: DeviceId) -> None:
        self.net: Final = net
        self.me: Final = me
        self.process: P | None = None
        self.starts = 0

    @abstractmethod
    def boot(self) -> P:
        """Return a new process."""

    def start(self) -> None:
        """Run, with what is durable."""
        if self.process is None:
            self.starts += 1
            self.process = self.boot()

    def crash(self) -> None:
        """Lose everything that is not durable."""
        if self.process is not None:
            self.process.kill()
            self.process = None
