"""Asks the system for the router of this machine's network. Only Linux tells it."""

import asyncio
import socket
import sys
from contextlib import suppress
from ipaddress import IPv4Address
from pathlib import Path
from typing import Final

import msgspec

_DISCARD_PORT: Final = 9
_PAUSES_SECONDS: Final = (0.01, 0.05, 0.25, 1.0)
_IS_COMPLETE: Final = 0x2
"""The flag `ATF_COM` of arp(7)."""


class DefaultRoute(msgspec.Struct, frozen=True, order=True):
    """A way to the internet by IPv4."""

    metric: int
    interface: str
    gateway: IPv4Address


class HomeRouter(msgspec.Struct, frozen=True):
    """The router by which this machine reaches the internet."""

    ip: IPv4Address
    hardware: str
    """Its MAC address. It tells networks apart: most have the same IP addresses."""
    client: IPv4Address
    """The address of this machine in its network."""


def default_routes() -> list[DefaultRoute]:
    """Return the default routes that lead to a router, the preferred one first."""
    return sorted(
        DefaultRoute(
            int(metric), name, IPv4Address(int(gateway, 16).to_bytes(4, sys.byteorder))
        )
        for name, _, gateway, _, _, _, metric, mask, *_ in _table("route")
        if int(gateway, 16) and not int(mask, 16)
    )


async def find_router() -> HomeRouter | None:
    """Return the router of this network; a VPN has none."""
    for route in default_routes():
        with suppress(OSError), socket.socket(type=socket.SOCK_DGRAM) as probe:
            probe.connect((str(route.gateway), _DISCARD_PORT))
            if _hardware(route) is None:
                probe.send(b"")  # makes the system ask for the MAC address
            for seconds in (*_PAUSES_SECONDS, 0):
                if (hardware := _hardware(route)) is not None:
                    client = IPv4Address(probe.getsockname()[0])
                    return HomeRouter(route.gateway, hardware, client)
                await asyncio.sleep(seconds)
    return None


def _hardware(route: DefaultRoute) -> str | None:
    for ip, _, flags, hardware, *_, name in _table("arp"):
        is_known = int(flags, 16) & _IS_COMPLETE
        if is_known and (ip, name) == (str(route.gateway), route.interface):
            return hardware
    return None


def _table(name: str) -> list[list[str]]:
    try:  # under systemd, /proc/net may be hidden
        lines = Path("/proc/self/net", name).read_text(errors="replace").splitlines()
    except OSError:
        return []
    return [line.split() for line in lines[1:]]
