"""Asks the system for the router of this machine's network."""

import asyncio
import socket
from contextlib import suppress
from functools import partial
from ipaddress import IPv4Address
from typing import Final

import msgspec

from fractality_client import platform

_DISCARD_PORT: Final = 9
_PAUSES_SECONDS: Final = (0.01, 0.05, 0.25, 1.0)


class HomeRouter(msgspec.Struct, frozen=True):
    """The router by which this machine reaches the internet."""

    ip: IPv4Address
    hardware: str
    """Its MAC address. It tells networks apart: most have the same IP addresses."""
    client: IPv4Address
    """The address of this machine in its network."""


async def has_gateway() -> bool:
    """Whether there is a router at all, even one that `find_router` cannot identify."""
    return bool(await asyncio.to_thread(platform.gateways))


async def find_router() -> HomeRouter | None:
    """Return the router of this network; a VPN has none."""
    for interface, gateway in await asyncio.to_thread(platform.gateways):
        ask = partial(platform.hardware_address, interface, gateway)
        with suppress(OSError), socket.socket(type=socket.SOCK_DGRAM) as probe:
            probe.connect((gateway, _DISCARD_PORT))
            for number, seconds in enumerate((*_PAUSES_SECONDS, 0)):
                if (hardware := await asyncio.to_thread(ask)) is not None:
                    client = IPv4Address(probe.getsockname()[0])
                    return HomeRouter(IPv4Address(gateway), hardware, client)
                if not number:
                    probe.send(b"")  # makes the system ask for the MAC address
                await asyncio.sleep(seconds)
    return None
