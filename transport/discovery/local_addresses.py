"""Asks the operating system for the networks and addresses of this machine."""

import asyncio
import errno
import ipaddress
import socket
from collections.abc import Iterable, Iterator
from contextlib import suppress
from types import TracebackType
from typing import Final, Self

import ifaddr
import msgspec

from fractality_client import platform
from transport.addresses import IpAddress
from transport.waiting import wait_at_most

MAX_LOCAL_ADDRESSES: Final = 8
_CONTAINER_INTERFACES: Final = (
    "docker",
    "veth",
    "br-",
    "virbr",
    "lxc",
    "lxd",
    "cni",
    "podman",
    "vnet",
    "cali",
)
"""Interfaces to containers on this machine. Many machines use the same addresses for
them, and other machines cannot reach them."""
_VPN_INTERFACES: Final = ("tun", "tap", "utun", "wg", "tailscale", "zt", "ham", "vpn")
"""On Linux, most tunnels are also known by a flag, whatever their names are."""
_VPN_MAKERS: Final = (
    "VPN",
    "WireGuard",
    "Tailscale",
    "Wintun",
    "TAP-",
    "ZeroTier",
    "Virtual",
)
"""Words in the descriptions of interfaces on Windows, where names are numbers. Virtual
ones count as VPNs: they come last, but one of them may be the real network."""
_NEWS_AT_ONCE: Final = 64
_SETTLE_SECONDS: Final = 0.2
"""The pause after a network change, whose addresses and routes arrive one by one."""


class LocalNetwork(msgspec.Struct, frozen=True):
    """A network that this machine is in."""

    interface: str
    addresses: tuple[IpAddress, ...]
    """This machine's addresses, IPv4 first; link-local ones if it has no others."""
    is_vpn: bool = False

    @property
    def is_link_local(self) -> bool:
        """Whether this network has only link-local addresses, as on a direct cable."""
        return self.addresses[0].is_link_local


_ALONE: Final = LocalNetwork("", (ipaddress.IPv4Address("127.0.0.1"),))
_last_found: list[LocalNetwork] = [_ALONE]


def local_networks() -> tuple[LocalNetwork, ...]:
    """Return the networks of this machine: that of its router first, VPNs last.

    Without any network this is loopback, so that devices on one machine still find
    each other. If the system cannot answer, because no file descriptor is free, this is
    the answer of last time.
    """
    with suppress(OSError):
        _last_found[:] = _find_networks()
    return tuple(_last_found)


def local_addresses() -> tuple[IpAddress, ...]:
    """Return the addresses at which other machines may reach this one, the best first.

    The first address of each network comes before all others.
    """
    networks = local_networks()
    first = [each.addresses[0] for each in networks]
    more = [ip for each in networks for ip in each.addresses[1:]]
    return tuple(dict.fromkeys(first + more))[:MAX_LOCAL_ADDRESSES]


def is_any_nearby(addresses: Iterable[IpAddress]) -> bool:
    """Whether any address is in a subnet of this machine; True if that is unknown."""
    try:
        own = [each for adapter in ifaddr.get_adapters() for each in adapter.ips]
    except OSError:
        return True
    networks = [
        ipaddress.ip_network(
            (each.ip if isinstance(each.ip, str) else each.ip[0], each.network_prefix),
            strict=False,
        )
        for each in own
    ]
    return any(ip in network for ip in addresses for network in networks)


class AddressWatch:
    """Detects changes of this machine's IP addresses.

    Listing them takes milliseconds. So where the system reports changes, as Linux does,
    they are listed only after a report; elsewhere on every check.
    """

    def __enter__(self) -> Self:
        self._news = platform.address_news()
        self._known = set(local_networks())
        self._is_due = False
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        if self._news is not None:
            self._news.close()

    async def wait(self, seconds: float) -> None:
        """Wait until the addresses may have changed, for at most `seconds`."""
        if self._news is None:
            await asyncio.sleep(seconds)
            return
        loop, told = asyncio.get_running_loop(), asyncio.Event()
        loop.add_reader(self._news, told.set)
        try:
            await wait_at_most(told, seconds)
        finally:
            loop.remove_reader(self._news)
        if told.is_set():
            await asyncio.sleep(_SETTLE_SECONDS)

    def has_changed(self) -> bool:
        """Return whether the addresses have changed since the last call."""
        self._is_due = self._has_news() or self._is_due
        before = self._known
        if self._is_due:
            with suppress(OSError):  # no file descriptor is free: it asks next time
                self._known = set(_find_networks())
                self._is_due = False
        return self._known != before

    def _has_news(self) -> bool:
        if self._news is None:
            return True
        for count in range(_NEWS_AT_ONCE):
            try:
                self._news.recv(1)
            except BlockingIOError:
                return count > 0
            except OSError:  # the system's notification buffer overflowed
                return True
        return True


def _find_networks() -> list[LocalNetwork]:
    routed = platform.routed_interfaces()

    def rank(network: LocalNetwork) -> tuple[object, ...]:
        name, ip = network.interface, network.addresses[0]
        place = routed.index(name) if name in routed else len(routed)
        return network.is_vpn, place, network.is_link_local, ip.version, ip

    return sorted(_networks(), key=rank) or [_ALONE]


def _networks() -> Iterator[LocalNetwork]:
    found: dict[str, set[IpAddress]] = {}
    tunnels = set()
    for adapter in ifaddr.get_adapters():
        name = adapter.name.partition(":")[0]  # eth0:1 is an address of eth0
        if not name.startswith(_CONTAINER_INTERFACES):
            found.setdefault(name, set()).update(_usable_addresses(adapter))
        if any(each in adapter.nice_name for each in _VPN_MAKERS):
            tunnels.add(name)
    for name, addresses in found.items():
        is_connected, is_tunnel = platform.interface_state(name)
        is_vpn = is_tunnel or name in tunnels or name.startswith(_VPN_INTERFACES)
        given = {ip for ip in addresses if not ip.is_link_local}
        chosen = given if given or is_vpn else addresses
        if chosen and is_connected:
            ordered = sorted(chosen, key=lambda ip: (ip.version, ip))
            yield LocalNetwork(name, tuple(ordered[:MAX_LOCAL_ADDRESSES]), is_vpn)


def _usable_addresses(adapter: ifaddr.Adapter) -> Iterator[IpAddress]:
    for each in adapter.ips:
        ip = ipaddress.ip_address(each.ip if isinstance(each.ip, str) else each.ip[0])
        is_ready = isinstance(each.ip, str) or _is_ready(*each.ip)
        if is_ready and not (ip.is_loopback or ip.is_unspecified):
            yield ip


def _is_ready(host: str, flow: int, zone: int) -> bool:
    """Whether an IPv6 address can be used: the system first checks it for a second."""
    with socket.socket(socket.AF_INET6, socket.SOCK_DGRAM) as probe:
        try:
            probe.bind((host, 0, flow, zone))
        except OSError as error:
            return error.errno != errno.EADDRNOTAVAIL
    return True
