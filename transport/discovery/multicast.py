"""Announces and finds services by multicast DNS: the only file that uses zeroconf.

An instance speaks in one network, and tells only the addresses that this machine has
there (RFC 6762, 6.2). When they change, make a new one.
"""

import asyncio
import contextlib
import errno
import logging
import socket
from collections.abc import Mapping, Sequence
from typing import Final, Self

from zeroconf import (
    DNSQuestionType,
    ServiceStateChange,
    Zeroconf,
)
from zeroconf import Error as ZeroconfError
from zeroconf.asyncio import AsyncServiceBrowser, AsyncServiceInfo, AsyncZeroconf

from fractality_client import platform
from transport.addresses import IpAddress
from transport.discovery.announcements import (
    LABEL_CHARACTERS,
    SERVICE_TYPE,
    RawAnnouncement,
)
from transport.discovery.causes import MulticastCause, MulticastError
from transport.discovery.local_addresses import LocalNetwork

MAX_WAITING: Final = 256
"""Service names that may wait to be resolved; further ones are dropped."""
MAX_RESOLVING: Final = 8
"""Service names that are resolved at the same time."""
RESOLVE_MS: Final = 1500
CLOSE_SECONDS: Final = 3.0
_GROUP: Final = "224.0.0.251"
"""The multicast group of mDNS (RFC 6762)."""


class Multicast:
    """Announces services on the local network and reports those of others."""

    def __init__(self, network: LocalNetwork) -> None:
        self.network: Final = network
        self._announced: dict[str, AsyncServiceInfo] = {}
        self._changes: dict[str, ServiceStateChange] = {}
        self._changed = asyncio.Event()
        self._zeroconf: AsyncZeroconf | None = None
        self._browser: AsyncServiceBrowser | None = None

    async def open(self) -> Self:
        """Begin to listen, until `close`. Raises `MulticastError`."""
        # The library would log names and bytes that strangers sent.
        logging.getLogger("zeroconf").setLevel(logging.CRITICAL + 1)
        # If one interface cannot multicast, the library would fail for all of them.
        usable = [str(ip) for ip in self.network.addresses if _may_join(ip)]
        if not usable:
            raise MulticastError(MulticastCause.NO_INTERFACE)
        try:
            self._zeroconf = AsyncZeroconf(interfaces=usable)
            await self._zeroconf.zeroconf.async_wait_for_start()
        except (OSError, RuntimeError, ZeroconfError) as error:
            await self.close()
            raise MulticastError(_cause(error)) from None
        if not self._zeroconf.zeroconf.engine.senders:
            await self.close()
            raise MulticastError(MulticastCause.NO_INTERFACE)
        self._keep_to_network(self._zeroconf.zeroconf)
        # Several programs may share the port, and a unicast answer may reach the wrong
        # one. So we ask for multicast answers (QM).
        self._browser = AsyncServiceBrowser(
            self._zeroconf.zeroconf,
            SERVICE_TYPE,
            handlers=[self._note],
            question_type=DNSQuestionType.QM,
        )
        return self

    def _keep_to_network(self, zeroconf: Zeroconf) -> None:
        """Restrict zeroconf's sockets to packets from this network."""
        for each in zeroconf.engine.readers if self.network.interface else ():
            platform.keep_to_interface(each.sock, self.network.interface)

    async def announce(
        self,
        label: str,
        port: int,
        properties: Mapping[bytes, bytes | None],
    ) -> None:
        """Announce a service under `label`, which has to be unique.

        Raises `MulticastError`.
        """
        service = AsyncServiceInfo(
            SERVICE_TYPE,
            f"{label}.{SERVICE_TYPE}",
            port=port,
            properties=dict(properties),
            server=f"{label}.local.",
            addresses=[ip.packed for ip in self.network.addresses],
        )
        self._announced[label] = service
        try:
            # A label is a token or random, so it is unique. Without this option the
            # library would first ask the network, and anybody could veto the name.
            announced = await self._running().async_register_service(
                service, cooperating_responders=True
            )
            await announced
        except (OSError, ZeroconfError) as error:
            del self._announced[label]
            raise MulticastError(_cause(error)) from None

    async def withdraw(self, label: str) -> None:
        """Withdraw the service under `label`. Raises `MulticastError`."""
        service = self._announced.pop(label, None)
        if service is None:
            return
        try:
            withdrawn = await self._running().async_unregister_service(service)
            await withdrawn
        except (OSError, ZeroconfError) as error:
            raise MulticastError(_cause(error)) from None

    async def next_changes(self) -> Mapping[str, RawAnnouncement | None]:
        """Wait for changes; return announcements by label, None for withdrawn ones.

        Only the last change of a label is returned, and none of our own announcements.
        Announcements that are complete do not wait for names that need resolving.
        """
        news: dict[str, RawAnnouncement | None] = {}
        while not news:
            await self._changed.wait()
            unresolved = []
            for name, change in list(self._changes.items()):
                label = name[:LABEL_CHARACTERS]
                announcement = self._cached(name)
                if label in self._announced:
                    del self._changes[name]
                elif change is ServiceStateChange.Removed or announcement is not None:
                    del self._changes[name]
                    news[label] = announcement
                else:
                    unresolved.append(name)
            if unresolved and not news:
                news.update(await self._resolve(unresolved[:MAX_RESOLVING]))
            if not self._changes:
                self._changed.clear()
        return news

    async def _resolve(self, names: Sequence[str]) -> dict[str, RawAnnouncement | None]:
        """Ask the network for the records of `names`; return complete announcements."""
        for name in names:
            del self._changes[name]
        zeroconf = self._running().zeroconf
        with contextlib.suppress(OSError, ZeroconfError):
            await asyncio.gather(
                *(
                    AsyncServiceInfo(SERVICE_TYPE, name).async_request(
                        zeroconf, RESOLVE_MS
                    )
                    for name in names
                )
            )
        found = {name[:LABEL_CHARACTERS]: self._cached(name) for name in names}
        return {label: each for label, each in found.items() if each is not None}

    def _cached(self, name: str) -> RawAnnouncement | None:
        """Return the announcement from the library's cache, None if incomplete."""
        service = AsyncServiceInfo(SERVICE_TYPE, name)
        if not service.load_from_cache(self._running().zeroconf):
            return None
        return RawAnnouncement(
            label=name[:LABEL_CHARACTERS],
            properties=dict(service.properties),
            port=service.port,
            hosts=tuple(service.parsed_addresses()),
            is_link_local=self.network.is_link_local,
        )

    def _note(
        self,
        zeroconf: Zeroconf,  # the library passes these by name
        service_type: str,
        name: str,
        state_change: ServiceStateChange,
    ) -> None:
        """Remember that something changed; called by the library."""
        is_ours = name == f"{name[:LABEL_CHARACTERS]}.{SERVICE_TYPE}"
        if is_ours and (name in self._changes or len(self._changes) < MAX_WAITING):
            self._changes[name] = state_change
            self._changed.set()

    def _running(self) -> AsyncZeroconf:
        if self._zeroconf is None:
            raise MulticastError(MulticastCause.BROKEN)
        return self._zeroconf

    async def close(self) -> None:
        """Withdraw all services, if that works in time, and close the sockets."""
        zeroconf, self._zeroconf = self._zeroconf, None
        if zeroconf is None:
            return
        try:
            async with asyncio.timeout(CLOSE_SECONDS):
                await zeroconf.async_close()
        except TimeoutError, OSError, ZeroconfError:
            zeroconf.zeroconf.close()


def _may_join(ip: IpAddress) -> bool:
    """Whether an interface can probably multicast."""
    try:
        if ip.version == 6:  # checks only that the machine has IPv6
            with socket.socket(socket.AF_INET6, socket.SOCK_DGRAM):
                return True
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
            membership = socket.inet_aton(_GROUP) + ip.packed
            probe.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, membership)
            return True
    except OSError:
        return False


def _cause(error: Exception) -> MulticastCause:
    """Return the cause that stands for an error of the library or the system."""
    match error:
        case OSError(errno=errno.EADDRINUSE):
            return MulticastCause.PORT_TAKEN
        case OSError(errno=errno.EPERM | errno.EACCES):
            return MulticastCause.FORBIDDEN
        case RuntimeError() | OSError(errno=errno.ENODEV | errno.EADDRNOTAVAIL):
            return MulticastCause.NO_INTERFACE
        case _:
            return MulticastCause.BROKEN
