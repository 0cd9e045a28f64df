"""Relays a stream between two devices whose routers allow no direct connection.

Specification: docs/protocol/meeting.md.

1. A pass (the stream's token) must be announced at a rendezvous, and admits two ends.
2. A message is read only after the previous one was sent. So a stream uses little
   memory, and a slow end slows only its own stream.
"""

import asyncio
from collections import Counter
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import Final

import msgspec

from transport.relay.meeting_frames import CALL_BYTES
from transport.streams.connection import MessageSocket

type PassOn = Callable[[bytes, MessageSocket], Awaitable[None]]

PASS_SECONDS: Final = 10.0
"""The time within which both ends must connect."""
SILENT_SECONDS: Final = 30.0
"""The idle timeout; devices send a message every five seconds."""
_BURST_SECONDS: Final = 1.0


class PassLimits(msgspec.Struct, frozen=True):
    """The combined limits for the relayed streams of one space or circle."""

    links: int = 100
    """Concurrent streams; 0 disables relaying."""
    bytes_per_second: int = 2048 * 1024


class _Pass:
    """A stream that is expected, or runs."""

    def __init__(self, account: bytes) -> None:
        self.account = account
        self.ends: list[MessageSocket] = []
        self.is_complete = asyncio.Event()


class PassedLinks:
    """The streams that this relay passes on."""

    def __init__(self, limits: PassLimits) -> None:
        self.limits: Final = limits
        self.bytes_in_all = 0
        self._expected: dict[bytes, _Pass] = {}
        self._counts: Counter[bytes] = Counter()
        """The number of expected or running streams of each space or
        circle (account).
        """
        self._paid_until: dict[bytes, float] = {}
        """Per account, the time at which its rate limit has paid off its
        relayed bytes.
        """

    @property
    def links(self) -> int:
        """How many streams are expected or run."""
        return self._counts.total()

    def expect(self, number: bytes, account: bytes) -> bool:
        """Register the stream token `number`; False if `account` is at its limit."""
        if self._counts[account] >= self.limits.links or number in self._expected:
            return False
        expected = self._expected[number] = _Pass(account)
        self._counts[account] += 1
        loop = asyncio.get_running_loop()
        loop.call_later(PASS_SECONDS, self._expire, number, expected)
        return True

    def expects(self, number: bytes) -> bool:
        """Whether this process awaits a connection with the stream token `number`."""
        return number in self._expected

    async def receive(
        self, socket: MessageSocket, elsewhere: PassOn | None = None
    ) -> None:
        """Relay the messages from one end of a stream until either end closes.

        `elsewhere` handles an end whose token another process may expect.
        """
        try:
            with suppress(OSError):  # a TimeoutError is one, too
                async with asyncio.timeout(PASS_SECONDS):
                    number = await socket.receive()
                if (found := self._expected.get(number)) is not None:
                    await self._take_part(number, found, socket)
                elif elsewhere is not None and len(number) == CALL_BYTES:
                    await elsewhere(number, socket)
        finally:
            await socket.aclose()

    async def _take_part(self, number: bytes, found: _Pass, own: MessageSocket) -> None:
        found.ends.append(own)
        is_second = len(found.ends) == 2
        if is_second:
            del self._expected[number]
            found.is_complete.set()
        async with asyncio.timeout(PASS_SECONDS):
            await found.is_complete.wait()
        other = found.ends[0 if is_second else 1]
        try:
            while True:
                async with asyncio.timeout(SILENT_SECONDS):
                    message = await own.receive()
                    await other.send(message)
                await self._pay(found.account, len(message))
        finally:
            if is_second:
                self._release(found.account)
            await other.aclose()

    async def _pay(self, account: bytes, size: int) -> None:
        """Wait for as long as the account is beyond its rate."""
        self.bytes_in_all += size
        if account not in self._counts:
            return
        now = asyncio.get_running_loop().time()
        until = max(self._paid_until.get(account, 0), now - _BURST_SECONDS)
        self._paid_until[account] = until = until + size / self.limits.bytes_per_second
        if until > now:
            await asyncio.sleep(until - now)

    def _expire(self, number: bytes, expected: _Pass) -> None:
        if self._expected.get(number) is expected:
            del self._expected[number]
            self._release(expected.account)

    def _release(self, account: bytes) -> None:
        self._counts[account] -= 1
        if not self._counts[account]:
            del self._counts[account]
            self._paid_until.pop(account, None)
