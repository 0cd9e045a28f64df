"""Maps one port at one router, by PCP, NAT-PMP or UPnP: the first that works.

Rules of this file:

1. Only the router is asked, and only the router is believed.
2. A mapping that nobody on the internet can reach is removed at once.
"""

import asyncio
import socket
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, suppress
from functools import partial
from importlib import import_module
from typing import TYPE_CHECKING, Final

from msgspec.structs import replace

from transport.port_mapping import messages
from transport.port_mapping.causes import (
    MappedPort,
    MappingError,
    OuterCause,
    why_not_public,
)
from transport.port_mapping.messages import PortRequest
from transport.routers import HomeRouter

if TYPE_CHECKING:
    from transport.port_mapping.upnp import UpnpGateway

LEASE_SECONDS: Final = 1200
"""The lifetime of a mapping, and so how long the port stays open after a crash."""
ROUTER_PORT: Final = 5351
_NEWS: Final = ("224.0.0.1", 5350)
"""The multicast address at which a router announces a restart or a new address."""
_WAITS_SECONDS: Final = (0.25, 0.5, 1.0)
_MAX_DATAGRAM_BYTES: Final = 1100
type _Way = Callable[[PortRequest], Awaitable[MappedPort]]


class PortMapper:
    """Makes, renews and removes the mapping of one port."""

    def __init__(
        self, router: HomeRouter, port: int, outer_port: int, nonce: bytes
    ) -> None:
        """`outer_port` is the preferred port; the router may choose another."""
        self.router: Final = router
        self._asked = PortRequest(router.client, port, outer_port, LEASE_SECONDS, nonce)
        self._way: _Way | None = None
        """The protocol by which the current mapping was made."""
        self._gateway: UpnpGateway | None = None

    def for_udp(self) -> PortMapper:
        """Return a mapper of the UDP port with the same number."""
        asked = self._asked
        other = PortMapper(self.router, asked.port, asked.outer_port, asked.nonce)
        other._asked = replace(asked, protocol="UDP")
        return other

    async def renew(self) -> MappedPort:
        """Make the mapping, or make it last longer. Raises `MappingError`."""
        ways = (self._way, self._by_pcp, self._by_pmp, self._by_upnp)
        cause = OuterCause.SILENT
        for way in dict.fromkeys(filter(None, ways)):
            try:
                mapped = await way(self._asked)
            except MappingError as error:
                cause = cause if error.cause is OuterCause.SILENT else error.cause
                if cause in (OuterCause.PRIVATE, OuterCause.CARRIER):
                    break
                continue
            if not (mapped.port and mapped.seconds):
                cause = OuterCause.REFUSED
                continue
            self._way, self._asked = way, replace(self._asked, outer_port=mapped.port)
            if (fault := why_not_public(mapped.ip)) is None:
                return mapped
            await self.remove()
            raise MappingError(fault)
        raise MappingError(cause)

    async def remove(self) -> None:
        """Remove the mapping. If the router does not answer, it ends by itself."""
        way, self._way = self._way, None
        if way is not None:
            with suppress(MappingError):
                await way(replace(self._asked, seconds=0))

    async def _by_pcp(self, asked: PortRequest) -> MappedPort:
        read = partial(messages.read_pcp, asked)
        return await self._ask(messages.pcp_request(asked), read)

    async def _by_pmp(self, asked: PortRequest) -> MappedPort:
        ip = await self._ask(messages.PMP_ADDRESS_REQUEST, messages.read_pmp_address)
        if asked.seconds and (fault := why_not_public(ip)):
            raise MappingError(fault)
        read = partial(messages.read_pmp, asked, ip)
        return await self._ask(messages.pmp_request(asked), read)

    async def _by_upnp(self, asked: PortRequest) -> MappedPort:
        if self._gateway is None:
            # The library takes long to import, and most devices never need it.
            await asyncio.to_thread(import_module, "transport.port_mapping.upnp")
            from transport.port_mapping.upnp import UpnpGateway

            self._gateway = UpnpGateway(self.router)
        return await self._gateway.ask(asked)

    async def _ask[Answer](
        self, request: bytes, read: Callable[[bytes], Answer | None]
    ) -> Answer:
        """Send a datagram until `read` finds its answer. Raises `MappingError`."""
        loop = asyncio.get_running_loop()
        with suppress(OSError), socket.socket(type=socket.SOCK_DGRAM) as line:
            line.setblocking(False)  # noqa: FBT003  # it has no name
            line.connect((str(self.router.ip), ROUTER_PORT))
            for seconds in _WAITS_SECONDS:
                line.send(request)
                with suppress(TimeoutError):
                    async with asyncio.timeout(seconds):
                        while True:
                            got = await loop.sock_recv(line, _MAX_DATAGRAM_BYTES)
                            if (answer := read(got)) is not None:
                                return answer
                            await asyncio.sleep(0)  # a flood must not hold the loop
        raise MappingError(OuterCause.SILENT)


class _News(asyncio.DatagramProtocol):
    def __init__(self, router: HomeRouter, tell: Callable[[], None]) -> None:
        self._sender = (str(router.ip), ROUTER_PORT)
        self._tell = tell

    def datagram_received(self, data: bytes, addr: tuple[str, int]) -> None:
        if addr == self._sender:
            self._tell()


@asynccontextmanager
async def hearing(router: HomeRouter, tell: Callable[[], None]) -> AsyncIterator[None]:
    """Call `tell` whenever the router announces that its mappings may have changed."""
    loop, listening = asyncio.get_running_loop(), None
    with suppress(OSError, ValueError):  # then the next renewal finds it out
        listening, _ = await loop.create_datagram_endpoint(
            lambda: _News(router, tell), _NEWS, reuse_port=True
        )
    try:
        yield
    finally:
        if listening is not None:
            listening.close()
