"""Connects to a link-local address of IPv6, as on a cable between two machines.

Such an address does not tell in which network it is. So all are tried.
"""

import asyncio
import socket
from contextlib import suppress
from typing import Final

from transport.addresses import Address
from transport.waiting import first_answer

_MAX_INTERFACES: Final = 32
type _Streams = tuple[asyncio.StreamReader, asyncio.StreamWriter]


async def connect_link_local(address: Address, limit: int) -> _Streams:
    """Return a connection that buffers `limit` bytes, or raise `OSError`."""
    made: list[_Streams] = []
    found = None

    async def connect(zone: int) -> _Streams | None:
        with suppress(OSError):
            host = f"{address.host}%{zone}"
            made.append(await asyncio.open_connection(host, address.port, limit=limit))
            return made[-1]
        return None

    try:
        zones = [zone for zone, _ in socket.if_nameindex()][:_MAX_INTERFACES]
        found = await first_answer(map(connect, zones))
    finally:
        for each in made:
            if each is not found:
                each[1].transport.abort()
    if found is None:
        raise ConnectionError
    return found
