"""Tells devices the address at which the internet sees them (STUN, RFC 8489).

Rule: a stranger gets no more bytes than it sent, so nobody can aim a flood at a third
party by this. Devices make their requests long enough. The short ones of other programs
are answered only to addresses from which a device is linked.
"""

import asyncio
import ipaddress
import struct
from collections.abc import Callable, Container
from typing import Any, Final, cast

from transport.dialing.endpoint import network_of
from transport.rate_limit import TokenBuckets

REQUESTS: Final = 100
"""Of one address at once; afterwards `REQUESTS_PER_SECOND`."""
REQUESTS_PER_SECOND: Final = 10
_HEAD: Final = struct.Struct("!HH16s")
"""Type, size of the rest, and cookie with transaction id."""
_COOKIE: Final = bytes.fromhex("2112a442")
_BINDING_REQUEST: Final = 0x0001
_BINDING_SUCCESS: Final = 0x0101
_XOR_MAPPED_ADDRESS: Final = 0x0020


def stun_answer(request: bytes, host: str, port: int) -> bytes | None:
    """Return the answer to a binding request from an address, None to anything else."""
    if len(request) < _HEAD.size:
        return None
    kind, size, mask = _HEAD.unpack_from(request)
    is_whole = size == len(request) - _HEAD.size
    if kind != _BINDING_REQUEST or not is_whole or not mask.startswith(_COOKIE):
        return None
    ip = ipaddress.ip_address(host.partition("%")[0])
    ip = getattr(ip, "ipv4_mapped", None) or ip
    value = bytes([0, 1 if ip.version == 4 else 2])
    value += _masked(port.to_bytes(2), mask) + _masked(ip.packed, mask)
    attribute = struct.pack("!HH", _XOR_MAPPED_ADDRESS, len(value)) + value
    return _HEAD.pack(_BINDING_SUCCESS, len(attribute), mask) + attribute


def _masked(value: bytes, mask: bytes) -> bytes:
    return bytes(one ^ other for one, other in zip(value, mask, strict=False))


class StunService(asyncio.DatagramProtocol):
    """Answers binding requests on a UDP port."""

    _transport: asyncio.DatagramTransport

    def __init__(self, linked: Container[str], steady_ms: Callable[[], int]) -> None:
        """`linked` has the addresses from which devices are linked at the moment."""
        self._linked = linked
        self._steady_ms = steady_ms
        self._rates: TokenBuckets[str] = TokenBuckets(REQUESTS, REQUESTS_PER_SECOND)

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        """Note where answers go."""
        self._transport = cast("asyncio.DatagramTransport", transport)

    def datagram_received(self, data: bytes, addr: tuple[str | Any, int]) -> None:
        """Answer a request, within the limits."""
        host, port = addr[:2]
        answer = stun_answer(data, host, port)
        if answer is None or (len(answer) > len(data) and host not in self._linked):
            return
        if self._rates.take(network_of(host), self._steady_ms()):
            self._transport.sendto(answer, addr)
