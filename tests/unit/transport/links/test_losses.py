"""A line that loses packets is told from a full one, and stays quick."""

import asyncio
import random
import time
from typing import Any, Final

import pytest
from aiortc.rtcsctptransport import DataChunk, RTCSctpCapabilities

from tests.support.simulation.loop import simulate
from tests.unit.transport.links.test_sctp_speed import End, Packets
from transport.links.chunks import Channel
from transport.links.losses import Losses
from transport.links.rtc_parts import SCTP_PORT, Sctp, configure_libraries
from transport.links.sctp_speed import FastSctp

MESSAGE: Final = bytes(16_384)
DELAY_SECONDS: Final = 0.025
"""Of each packet, so that the way there and back takes twice as long."""


def sent(losses: Losses, *times: float) -> list[DataChunk]:
    """Return packets that were sent at some times."""
    packets = []
    for each in times:
        packet = DataChunk()
        packet._sent_count, packet._acked = 1, False  # noqa: SLF001 - as the sender does
        losses.sent(packet, each)
        packets.append(packet)
    return packets


def test_what_many_overtake_is_lost_once() -> None:
    """It is found when something arrives that was sent well after it."""
    losses = Losses()
    first, second, third = sent(losses, 1.0, 1.1, 1.2)
    for packet, moment in ((second, 1.1), (third, 1.2)):
        packet._acked = True  # noqa: SLF001 - as the sender does
        losses.arrived(moment)

    assert list(losses.found(patience=0.3)) == []
    assert list(losses.found(patience=0.05)) == [first]
    assert list(losses.found(patience=0.05)) == []


def test_a_line_is_full_when_packets_wait() -> None:
    """Nothing known, much longer ways, and many losses count as full."""
    losses = Losses()
    assert losses.is_line_full
    for _ in range(20):
        losses.answered(0.05, now=1.0)
    assert not losses.is_line_full
    for _ in range(20):
        losses.answered(0.1, now=2.0)
    assert losses.is_line_full
    for _ in range(20):
        losses.answered(0.05, now=3.0)
    assert not losses.is_line_full
    lost = sent(losses, *(3.0 for _ in range(20)))
    losses.arrived(4.0)
    assert list(losses.found(0)) == lost
    assert losses.is_line_full


class Line(Packets):
    """Loses some packets, and those that find too many before them."""

    def __init__(
        self, dice: random.Random, loss: float, role: str, rate: float, room: int
    ) -> None:
        """Carry `rate` bytes a second, and let `room` bytes wait."""
        super().__init__(dice, loss, role)
        self._rate, self._room = rate, room
        self._is_free_at = 0.0
        self.pushed_out = 0

    async def _send_data(self, packet: bytes) -> None:
        self.count += 1
        loop = asyncio.get_running_loop()
        begins = max(self._is_free_at, loop.time())
        if (begins - loop.time()) * self._rate + len(packet) > self._room:
            self.pushed_out += 1
        elif self._dice.random() >= self._loss:
            self._is_free_at = begins + len(packet) / self._rate
            loop.call_at(self._is_free_at + DELAY_SECONDS, self._arrive, packet)


async def carried(
    kind: type[Sctp], count: int, patch: pytest.MonkeyPatch, **line: Any
) -> tuple[float, float]:
    """Send messages one way; return bytes a second and the share pushed out."""
    loop = asyncio.get_running_loop()
    patch.setattr(time, "monotonic", loop.time)  # the libraries read that clock
    configure_libraries()
    dice = random.Random(3)
    a, b = (
        End(kind, Line(dice, role=role, **line), dice) for role in ("server", "client")
    )
    a.packets.other, b.packets.other = b.packets, a.packets
    for end in (a, b):
        await end.sctp.start(RTCSctpCapabilities(maxMessageSize=16_384), SCTP_PORT)
    await a.opened.wait()
    began = loop.time()
    for _ in range(count):
        a.channels[Channel.BULK].send(MESSAGE)
    while len(b.got[Channel.BULK]) < count:
        b.changed.clear()
        await b.changed.wait()
    seconds = loop.time() - began
    await a.sctp.stop()
    await b.sctp.stop()
    assert isinstance(a.packets, Line)
    return count * len(MESSAGE) / seconds, a.packets.pushed_out / a.packets.count


def test_one_lost_packet_in_a_hundred_slows_nothing_down(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """The line carries more than ten times what aiortc sends over it."""
    line = {"loss": 0.01, "rate": 10e6, "room": 300_000}

    usual, _ = simulate(carried(Sctp, 60, monkeypatch, **line))
    ours, _ = simulate(carried(FastSctp, 300, monkeypatch, **line))

    assert ours > 10 * usual


def test_a_full_line_is_not_pushed(monkeypatch: pytest.MonkeyPatch) -> None:
    """Its rate is used, and few packets are sent in vain."""
    line = {"loss": 0.01, "rate": 2e6, "room": 100_000}

    rate, pushed_out = simulate(carried(FastSctp, 300, monkeypatch, **line))

    assert rate > 0.7 * line["rate"]
    assert pushed_out < 0.04


def test_a_long_way_is_no_loss(monkeypatch: pytest.MonkeyPatch) -> None:
    """What takes a third of a second is not taken for lost."""
    monkeypatch.setattr(f"{__name__}.DELAY_SECONDS", 0.15)
    line = {"loss": 0.01, "rate": 5e6, "room": 300_000}

    rate, _ = simulate(carried(FastSctp, 200, monkeypatch, **line))

    assert rate > 200_000
