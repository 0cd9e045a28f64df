"""A simulated network: who reaches whom, how long that takes, and what gets lost.

What carries a link is simulated; the link itself is the one that ships. Each channel is
in order, and the two overtake each other. A link that is cut loses what is under way,
and its ends learn of it one after the other. On a way that is silent everything waits.
"""

import asyncio
import random
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from typing import Final

from crdt.ids import DeviceId
from daemon.sync.connections.calling import Reached
from transport.dialing.reasons import FailedDial, FailureCause
from transport.link import Link, LinkEnd
from transport.links.chunked_link import ChunkedLink
from transport.links.chunks import Channel

MAX_DELAY_MS: Final = 300
BYTES_PER_MS: Final = 100_000
type Ends = tuple[DeviceId, DeviceId]
"""Two devices, the lower id first."""


def ends(one: DeviceId, other: DeviceId) -> Ends:
    """Return how the way between two devices is called."""
    return (one, other) if one < other else (other, one)


@dataclass(slots=True)
class Way:
    """How two devices reach each other."""

    is_open: bool = True
    """Whether a new link can be made."""
    silent_until_ms: float = 0
    """Until then nothing arrives."""


class SimNet:
    """The ways between devices, and the dice that decide about everything."""

    def __init__(self, seed: int) -> None:
        self.dice: Final = random.Random(seed)
        self.ways: Final[dict[Ends, Way]] = {}
        self.wires: Final[list[SimWire]] = []
        """What carries links that nobody has ended."""
        self.arrivals: Final[dict[DeviceId, asyncio.Queue[Link]]] = {}
        """Where a device that runs takes links."""
        self._loop: Final = asyncio.get_running_loop()

    @property
    def now_ms(self) -> int:
        """The simulated time."""
        return round(self._loop.time() * 1000)

    def after(self, delay_ms: float, call: Callable[[], object]) -> None:
        """Let something happen later."""
        self._loop.call_later(delay_ms / 1000, call)

    def delay_ms(self) -> float:
        """Return how long one message takes: mostly little, at times much."""
        dice = self.dice
        return dice.uniform(0, MAX_DELAY_MS if dice.random() < 0.05 else 5)

    def peers(self, device: DeviceId) -> frozenset[DeviceId]:
        """Return those to whom there is a way, open or not."""
        found = {each for way in self.ways if device in way for each in way}
        return frozenset(found - {device})

    def silence(self, one: DeviceId, other: DeviceId, milliseconds: float) -> None:
        """Let nothing arrive between two devices for some time."""
        self.ways[ends(one, other)].silent_until_ms = self.now_ms + milliseconds

    def link(self, one: DeviceId, other: DeviceId) -> tuple[SimLink, SimLink]:
        """Return the end of a new link that device `one` holds, and that of `other`."""
        return SimWire(self, one, other).links

    async def call(self, me: DeviceId, peer: DeviceId) -> Reached | FailedDial:
        """Make a link; if two devices call each other at once, two links come up."""
        await asyncio.sleep(self.delay_ms() / 1000)
        way, there = self.ways[ends(me, peer)], self.arrivals.get(peer)
        if there is None or not way.is_open or way.silent_until_ms > self.now_ms:
            return FailedDial(FailureCause.UNREACHABLE)
        link, their_end = self.link(me, peer)
        self.after(self.delay_ms(), partial(there.put_nowait, their_end))
        try:
            await asyncio.sleep(self.delay_ms() / 1000)
        except asyncio.CancelledError:
            link.end(LinkEnd.CLOSED_HERE)
            raise
        return Reached(link, None)


class SimLink(ChunkedLink):
    """One end of a link, at which a test listens and may change what is said."""

    say: Callable[[bytes], list[bytes]]
    """Takes a frame that is to be sent, and returns what is sent."""
    hear: Callable[[bytes], None]
    """Takes a frame that came."""

    async def send(self, frame: bytes, *, is_bulk: bool = False) -> None:
        for each in self.say(frame):
            await super().send(each, is_bulk=is_bulk)

    def send_at_once(self, frame: bytes, *, is_bulk: bool = False) -> bool:
        return False

    async def receive(self) -> bytes:
        frame = await super().receive()
        self.hear(frame)
        return frame


class SimWire:
    """Carries one link between its two ends."""

    def __init__(self, net: SimNet, caller: DeviceId, called: DeviceId) -> None:
        self.ends: Final = (caller, called)
        self._net = net
        self._way = net.ways[ends(caller, called)]
        self._is_cut = False
        clock = asyncio.get_running_loop().time
        self.links: Final = (
            SimLink(called, "webrtc", _Wire(self, 0), lambda: clock() * 1000),
            SimLink(caller, "webrtc", _Wire(self, 1), lambda: clock() * 1000),
        )
        net.wires.append(self)

    def cut(self) -> None:
        """Lose the link and all that is on it."""
        if self in self._net.wires:
            self._net.wires.remove(self)
            self._is_cut = True
            for link in self.links:
                delay_ms = self._net.dice.uniform(0, 50)
                self._net.after(delay_ms, partial(link.end, LinkEnd.LOST))

    def arrival_ms(self, size: int) -> float:
        """Return when something arrives that is sent now."""
        net = self._net
        arrival_ms = net.now_ms + net.delay_ms() + size / BYTES_PER_MS
        return max(arrival_ms, self._way.silent_until_ms)

    def arrive(self, sender: int, channel: Channel, message: bytes) -> None:
        """Give a message to the other end."""
        if not self._is_cut:
            self.links[1 - sender].deliver(channel, message)
            self.links[sender].wake_senders()

    def hang_up(self, sender: int, last_ms: float) -> None:
        """Let the other end know that this one has ended the link.

        That may overtake what was said last.
        """
        net = self._net
        if self in net.wires:
            net.wires.remove(self)
            at_ms = self.arrival_ms(0)
            if net.dice.random() < 0.5:
                at_ms = max(at_ms, last_ms + 1)
            hear = partial(self.links[1 - sender].end, LinkEnd.CLOSED_BY_PEER)
            net.after(at_ms - net.now_ms, hear)


class _Wire:
    """Takes what one end of a link says."""

    def __init__(self, wire: SimWire, end: int) -> None:
        self._wire = wire
        self._end = end
        self._under_way: dict[Channel, deque[bytes]] = {
            channel: deque() for channel in Channel
        }
        self._last_ms = dict.fromkeys(Channel, 0.0)
        """When the last message of a channel arrives."""

    def send(self, channel: Channel, message: bytes) -> None:
        arrival_ms = max(self._last_ms[channel], self._wire.arrival_ms(len(message)))
        self._last_ms[channel] = arrival_ms
        self._under_way[channel].append(message)
        loop = asyncio.get_running_loop()
        loop.call_at(arrival_ms / 1000, self._arrive, channel)

    def buffered(self, channel: Channel) -> int:
        return sum(map(len, self._under_way[channel]))

    def abort(self) -> None:
        self._wire.hang_up(self._end, max(self._last_ms.values()))

    async def aclose(self) -> None:
        self.abort()

    def _arrive(self, channel: Channel) -> None:
        # Timers of one moment go off in any order; messages arrive in theirs.
        message = self._under_way[channel].popleft()
        self._wire.arrive(self._end, channel, message)
