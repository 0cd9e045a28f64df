"""Tells devices the address at which the internet sees them (STUN, RFC 8489).

Rule: an unknown sender gets no more bytes than it sent, which prevents amplification
attacks. Devices pad their requests. The short requests of other programs are answered
only at addresses from which a device is connected.
"""

import asyncio
import ipaddress
import struct
from collections.abc import Callable, Container
from typing import Any, Final, cast

from aioice import stun

from transport.dialing.endpoint import network_of
from transport.rate_limit import TokenBuckets

REQUESTS: Final = 100
"""The burst limit per address; the sustained rate is `REQUESTS_PER_SECOND`."""
REQUESTS_PER_SECOND: Final = 10
_MAGIC_COOKIE: Final = stun.COOKIE.to_bytes(4)


def stun_answer(request: bytes, host: str, port: int) -> bytes | None:
    """Return the answer to a binding request from an address, None to anything else."""
    if request[4:8] != _MAGIC_COOKIE:  # which aioice does not check
        return None
    try:
        asked = stun.parse_message(request)
    except ValueError, struct.error:
        return None
    is_binding = asked.message_method is stun.Method.BINDING
    if not is_binding or asked.message_class is not stun.Class.REQUEST:
        return None
    ip = ipaddress.ip_address(host.partition("%")[0])
    ip = getattr(ip, "ipv4_mapped", None) or ip
    answer = stun.Message(
        stun.Method.BINDING, stun.Class.RESPONSE, asked.transaction_id
    )
    answer.attributes["XOR-MAPPED-ADDRESS"] = (str(ip), port)
    return bytes(answer)


class StunService(asyncio.DatagramProtocol):
    """Answers binding requests on a UDP port."""

    _transport: asyncio.DatagramTransport

    def __init__(self, linked: Container[str], steady_ms: Callable[[], int]) -> None:
        """`linked` has the addresses from which devices are linked at the moment."""
        self._linked = linked
        self._steady_ms = steady_ms
        self._rates: TokenBuckets[str] = TokenBuckets(REQUESTS, REQUESTS_PER_SECOND)

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast("asyncio.DatagramTransport", transport)

    def datagram_received(self, data: bytes, addr: tuple[str | Any, int]) -> None:
        """Answer a request, within the limits."""
        host, port = addr[:2]
        answer = stun_answer(data, host, port)
        if answer is None or (len(answer) > len(data) and host not in self._linked):
            return
        if self._rates.take(network_of(host), self._steady_ms()):
            self._transport.sendto(answer, addr)
