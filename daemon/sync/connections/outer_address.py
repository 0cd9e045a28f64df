"""Maintains the address at which this device is reached from other networks.

Rules of this file:

1. No request goes to a router without the person's consent.
2. A setting made by a command applies only in the network where it was made. So a
   laptop opens no port in a hotel, and does not announce its home address there.
3. An address that is unreachable from the internet is never announced.
"""

import asyncio
from collections.abc import Callable, Iterator, Sequence
from contextlib import AsyncExitStack, contextmanager, suppress
from typing import Final

import msgspec
from msgspec import UNSET, UnsetType

from crdt.errors import ConflictError, InvalidError
from crdt.keys.crypto import derive
from daemon.sync.connections.mesh_listener import MeshListener
from fractality_client.messages import Message
from transport.addresses import Address, IpAddress, Reach, parse_address
from transport.lifetime import RunningPart, run_with
from transport.port_mapping.causes import (
    OUTER_FIXES,
    MappedPort,
    MappingError,
    OuterCause,
    why_not_public,
)
from transport.port_mapping.mapper import PortMapper, hearing
from transport.port_mapping.messages import NONCE_BYTES
from transport.routers import HomeRouter, find_router, has_gateway
from transport.waiting import wait_at_most

RENEW_SECONDS: Final = 120.0
"""Interval between renewals; also the delay in noticing an unannounced new address."""
_RETRY_SECONDS: Final = 2.0
"""First retry delay for the outer address; it doubles up to `RENEW_SECONDS`."""
_LEAST_SECONDS: Final = 0.5
_REMOVE_SECONDS: Final = 2.0


class OuterWish(msgspec.Struct, frozen=True):
    """The person's outer address settings, named as in `Config`."""

    outer_address: str | None = None
    map_port: bool = False
    home_router: str | None = None


class OuterState(msgspec.Struct, frozen=True):
    """The outer address, or why there is none; both are None if none is configured."""

    address: Address | None = None
    cause: OuterCause | None = None
    """Why there is no address; with a manual address, why port mapping failed."""
    protocol: str | None = None
    """The protocol by which the port is mapped."""


class OuterAddress(RunningPart, MeshListener):
    """Keeps the outer address up to date with the settings, network and router."""

    def __init__(
        self,
        wish: OuterWish = OuterWish(),  # noqa: B008  # it is frozen
        port: int = 0,
        secret: bytes = b"",
        keep: Callable[[OuterWish], None] = lambda wish: None,
    ) -> None:
        """`port` is the peer port, `secret` this device's; `keep` saves
        the settings.
        """
        self.wish = wish
        self.state = OuterState()
        self._watchers: list[Callable[[], None]] = []
        self._port = port
        self._secret = secret
        self._keep = keep
        self._mapper: PortMapper | None = None
        self.listener: Address | None = None
        """The outer address at which phones reach the UDP port of the same number."""
        self._has_listener = False
        self._listener_mapper: PortMapper | None = None
        self._mapping = AsyncExitStack()
        self._is_due = asyncio.Event()
        self._lock = asyncio.Lock()

    async def _start(self, parts: AsyncExitStack) -> None:
        parts.push_async_callback(self._unmap)
        await run_with(parts, self._keep_up())

    @contextmanager
    def watched(self, changed: Callable[[], None]) -> Iterator[None]:
        """Call `changed` for each new address, until the block ends."""
        self._watchers.append(changed)
        try:
            yield
        finally:
            self._watchers.remove(changed)

    def announced(self) -> list[str]:
        """Return the outer address in a list, which is empty if there is none."""
        return [] if self.state.address is None else [str(self.state.address)]

    def among(self, local: Sequence[IpAddress], port: int) -> list[Address]:
        """Return this device's addresses; the outer is second, to
        survive truncation.
        """
        found = [Address(str(ip), port) for ip in local]
        if self.state.address is not None:
            found.insert(1, self.state.address)
        return list(dict.fromkeys(found))

    def map_listener(self, *, is_open: bool) -> None:
        """Set whether the UDP port for phones is open; it is mapped only then."""
        self._has_listener = is_open
        self._is_due.set()

    def network_changed(self) -> None:
        """Detect the current network at once."""
        self._is_due.set()

    def sync_now(self) -> None:
        """Ask the router again at once."""
        self._is_due.set()

    async def change(
        self, address: str | UnsetType | None, *, map_port: bool | UnsetType
    ) -> None:
        """Change the settings for this network, and wait until `state` reflects them.

        Raises `InvalidError` or `ConflictError`; then nothing is changed.
        """
        if isinstance(address, str):
            address = str(_public(address))
        async with self._lock:
            wish = self.wish
            if isinstance(address, str) or map_port is True:
                router = await find_router()
                if router is None and map_port is True:
                    raise ConflictError(
                        _UNKNOWN_ROUTER if await has_gateway() else _NO_ROUTER
                    )
                kept = wish if _holds_behind(wish, router) else OuterWish()
                hardware = None if router is None else router.hardware
                wish = OuterWish(kept.outer_address, kept.map_port, hardware)
            address = wish.outer_address if address is UNSET else address
            map_port = wish.map_port if map_port is UNSET else map_port
            home_router = wish.home_router if address or map_port else None
            wish = OuterWish(address, map_port, home_router)
            if wish != self.wish:
                self._keep(wish)
                self.wish = wish
                await self._unmap()
            await self._look()
        self._is_due.set()

    async def _keep_up(self) -> None:
        retry_seconds = _RETRY_SECONDS
        while True:
            self._is_due.clear()
            async with self._lock:
                mapped = await self._look()
            if self.state.cause is None:
                retry_seconds = _RETRY_SECONDS
                seconds = min(mapped.seconds / 2, RENEW_SECONDS) if mapped else None
            else:
                seconds = retry_seconds
                retry_seconds = min(2 * retry_seconds, RENEW_SECONDS)
            await asyncio.sleep(_LEAST_SECONDS)
            if await wait_at_most(self._is_due, seconds):
                retry_seconds = _RETRY_SECONDS

    async def _look(self) -> MappedPort | None:
        """Bring `state` up to date; return the mapping, if there is one."""
        wish, mapped = self.wish, None
        router = await find_router() if wish.map_port or wish.home_router else None
        if self._mapper is not None and self._mapper.router != router:
            # Its router is out of reach; the mappings run out.
            self._mapper = self._listener_mapper = None
            await self._mapping.aclose()
        named = (
            None if wish.outer_address is None else parse_address(wish.outer_address)
        )
        fault = None if named is None else _why_not_outer(named)
        if not _holds_behind(wish, router):
            cause = OuterCause.ELSEWHERE if router else await _why_no_router()
            state = OuterState(cause=cause)
        elif fault is not None:
            state = OuterState(cause=fault)
        elif not wish.map_port:
            state = OuterState(named)
        else:
            try:
                mapped = await self._map(router, named)
                host = str(mapped.ip) if named is None else named.host
                state = OuterState(Address(host, mapped.port), None, mapped.protocol)
            except MappingError as error:
                state = OuterState(named, error.cause)
        before, self.state = self.state, state
        if before.address != state.address:
            for each in self._watchers:
                each()
        self.listener = (
            await self._map_listener_port(state.address) if mapped else state.address
        )
        return mapped

    async def _map_listener_port(self, outer: Address | None) -> Address | None:
        if self._has_listener and self._mapper is not None and outer is not None:
            self._listener_mapper = self._listener_mapper or self._mapper.for_udp()
            with suppress(MappingError):
                return Address(outer.host, (await self._listener_mapper.renew()).port)
        elif self._listener_mapper is not None:
            await self._listener_mapper.remove()
        return None

    async def _map(
        self, router: HomeRouter | None, named: Address | None
    ) -> MappedPort:
        if router is None:
            raise MappingError(await _why_no_router())
        if self._mapper is None:
            # The same nonce after a crash, or the router would refuse the same port.
            nonce = derive(
                self._secret, "port mapping", context=router.hardware.encode()
            )
            wished = self._port if named is None else named.port
            self._mapper = PortMapper(router, self._port, wished, nonce[:NONCE_BYTES])
            await self._mapping.enter_async_context(hearing(router, self._is_due.set))
        return await self._mapper.renew()

    async def _unmap(self) -> None:
        mapper, self._mapper = self._mapper, None
        listener, self._listener_mapper = self._listener_mapper, None
        await self._mapping.aclose()
        with suppress(TimeoutError):
            async with asyncio.timeout(_REMOVE_SECONDS):
                if mapper is not None and mapper.router == await find_router():
                    await mapper.remove()
                    if listener is not None:
                        await listener.remove()


async def _why_no_router() -> OuterCause:
    return OuterCause.UNKNOWN_ROUTER if await has_gateway() else OuterCause.NO_ROUTER


def _holds_behind(wish: OuterWish, router: HomeRouter | None) -> bool:
    """Whether the outer address settings apply in this router's network."""
    if wish.home_router is None or not (wish.outer_address or wish.map_port):
        return True
    return router is not None and router.hardware == wish.home_router.lower()


def _why_not_outer(address: Address) -> OuterCause | None:
    if address.ip is not None:
        return why_not_public(address.ip)
    return OuterCause.PRIVATE if address.reach is Reach.MACHINE else None


def _public(text: str) -> Address:
    """Return the address that a person typed, or raise `InvalidError`."""
    address = parse_address(text, "outer_address")
    fault = _why_not_outer(address)
    if fault is OuterCause.CARRIER:
        detail = Message(
            "address.behind_carrier_nat",
            "it is behind the NAT of a provider, so no port leads here; use a relay",
        )
        raise InvalidError("outer_address", detail)
    if fault is not None:
        detail = Message(
            "address.private",
            "it is private; name the public address of your router, or a name for it",
        )
        raise InvalidError("outer_address", detail)
    return address


_UNKNOWN_ROUTER: Final = Message(
    "port_mapping.not_possible",
    "Nothing was changed: {reason}. {advice}",
    reason=OuterCause.UNKNOWN_ROUTER,
    advice=OUTER_FIXES[OuterCause.UNKNOWN_ROUTER],
)
_NO_ROUTER: Final = Message(
    "port_mapping.not_set_up",
    "This device finds no router, so nothing was changed. Connect it to your home"
    " network, and try again.",
)
