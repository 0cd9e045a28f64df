"""Routes each client to the relay process that has the state that it needs.

A proxy cannot do that, since the client's request is inside its encrypted connection.
So the first process does the handshake, and forwards the rest.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable
from contextlib import aclosing, suppress
from functools import partial
from typing import Final, assert_never

import msgspec

from crdt.errors import StoreError
from crdt.keys.crypto import derive
from relay.database.leases import Leases
from relay.meetings.passing import PassedLinks
from relay.server.inner_links import (
    OPEN_SECONDS,
    PacketSocket,
    call_process,
    join_sockets,
    receive_process,
)
from transport.relay import greeting
from transport.relay.allowances import BoxPlace, account_of
from transport.relay.greeting import RefusalCause, Visit, VisitRefused
from transport.relay.receiving import GreetedVisit, RelayKeys
from transport.streams.connection import MessageSocket

_log: Final = logging.getLogger(__name__)

type Serve = Callable[[GreetedVisit, str], Awaitable[None]]
"""Serves a client, given its address, in this process until it disconnects."""
type ServePhone = Callable[[MessageSocket, BoxPlace], Awaitable[None]]
_TRIES: Final = 3
"""A lease may move while a client is being forwarded to its holder."""
_PAUSE_SECONDS: Final = 0.1
_TAKEN: Final = b"taken"


class _PassedVisit(msgspec.Struct, frozen=True, array_like=True, tag=0):
    """Asks another process to serve a client."""

    exporter: bytes
    wish: Visit
    address: str


class _PassedEnd(msgspec.Struct, frozen=True, array_like=True, tag=1):
    """Asks a process whether it awaits the relayed stream with the token `number`."""

    number: bytes


class _PassedPhone(msgspec.Struct, frozen=True, array_like=True, tag=2):
    """Asks a process to serve a phone."""

    place: BoxPlace


type _Passed = _PassedVisit | _PassedEnd | _PassedPhone
_DECODER: Final[msgspec.msgpack.Decoder[_Passed]] = msgspec.msgpack.Decoder(_Passed)


class Dispatcher:
    """Forwards clients to the relay's other processes, and accepts theirs."""

    def __init__(self, keys: RelayKeys, leases: Leases, passing: PassedLinks) -> None:
        self._keys = keys
        self._leases = leases
        self._passing = passing
        self.relayed = 0
        """The number of clients that this process forwards to others."""

    async def dispatch(self, visit: GreetedVisit, address: str, serve: Serve) -> None:
        """Serve a client here, or forward it to the process that holds its lease."""
        key = _lease_key(self._keys, visit.wish)
        if key is None:
            await serve(visit, address)
            return
        async with aclosing(visit.connection):
            with suppress(OSError):  # the lease was lost, or the visitor has gone
                with suppress(StoreError):
                    request = _PassedVisit(visit.exporter, visit.wish, address)
                    socket = PacketSocket(visit.connection)
                    here = partial(serve, visit, address)
                    if await self._bring(key, request, socket, here):
                        return
                busy = VisitRefused(RefusalCause.BUSY)
                await visit.connection.send(msgspec.msgpack.encode(busy))

    async def dispatch_phone(
        self, socket: MessageSocket, place: BoxPlace, serve: ServePhone
    ) -> None:
        """Serve a phone in the process that has its daemon's mailbox connection."""
        key = _account_key(self._keys, place.account)
        here = partial(serve, socket, place)
        with suppress(OSError, StoreError):
            await self._bring(key, _PassedPhone(place), socket, here)

    async def _bring(
        self,
        key: bytes,
        request: _Passed,
        socket: MessageSocket,
        here: Callable[[], Awaitable[None]],
    ) -> bool:
        """Run `here` if this process gets the lease `key`, or else forward the client
        to the lease's holder; return success.
        """
        for _ in range(_TRIES):
            async with self._leases.holding(key) as holder:
                if holder is None:
                    await here()
                    return True
            if (there := await self._ask(holder, request)) is not None:
                await self._join(socket, there)
                return True
            await asyncio.sleep(_PAUSE_SECONDS)
        _log.warning("the process at %s did not accept a forwarded connection", holder)
        return False

    async def pass_elsewhere(self, number: bytes, socket: MessageSocket) -> None:
        """Forward `socket` to the process that awaits the stream token `number`, if
        any.
        """
        with suppress(StoreError):
            others, request = await self._leases.others(), _PassedEnd(number)
            await asyncio.gather(*(self._offer(x, request, socket) for x in others))

    async def receive(
        self, socket: MessageSocket, serve: Serve, serve_phone: ServePhone
    ) -> None:
        """Serve a client that another process forwards, if it belongs here."""
        with suppress(OSError, StoreError, msgspec.DecodeError):
            there = await receive_process(self._keys, socket)
            async with aclosing(there):
                match _DECODER.decode(await there.receive()):
                    case _PassedEnd(number) if self._passing.expects(number):
                        await there.send(_TAKEN)
                        await self._passing.receive(there)
                    case _PassedVisit(exporter, wish, address):
                        key = _lease_key(self._keys, wish) or b""
                        async with self._leases.holding(key) as holder:
                            if holder is None:
                                await there.send(_TAKEN)
                                visit = GreetedVisit(there.connection, exporter, wish)
                                await serve(visit, address)
                    case _PassedPhone(place):
                        key = _account_key(self._keys, place.account)
                        async with self._leases.holding(key) as holder:
                            if holder is None:
                                await there.send(_TAKEN)
                                await serve_phone(there, place)
                    case _:
                        pass

    async def _offer(self, address: str, end: _PassedEnd, own: MessageSocket) -> None:
        if (there := await self._ask(address, end)) is not None:
            async with aclosing(there):
                await there.send(end.number)
                await self._join(own, there)

    async def _ask(self, address: str, request: _Passed) -> PacketSocket | None:
        """Offer a client to another process; return the connection if accepted."""
        there, is_taken = None, False
        try:
            with suppress(OSError):
                there = await call_process(self._keys, address)
                async with asyncio.timeout(OPEN_SECONDS):
                    await there.send(msgspec.msgpack.encode(request))
                    is_taken = await there.receive() == _TAKEN
        finally:
            if there is not None and not is_taken:
                await there.aclose()
        return there if is_taken else None

    async def _join(self, visitor: MessageSocket, there: MessageSocket) -> None:
        self.relayed += 1
        try:
            async with aclosing(there):
                await join_sockets(visitor, there)
        finally:
            self.relayed -= 1


def _lease_key(keys: RelayKeys, wish: Visit) -> bytes | None:
    """Return the lease key that routes related clients to one process, if needed."""
    match wish:
        case greeting.EnterSpace():
            name = b"space" + wish.space
        case greeting.EnterAttachments() | greeting.MeetDevices():
            name = b"space" + wish.proof.space
        case greeting.EnterBox() | greeting.MeetMembers():
            account = account_of(keys.signing_seed, wish.allowance)
            return None if account is None else _account_key(keys, account)
        case greeting.OfferPairing() | greeting.SeekPairing():
            name = b"pairing"  # not by number: a device has one invitation at a time
        case greeting.JoinSpace() | greeting.RecoverSpaces():
            return None
        case _:
            assert_never(wish)
    return derive(keys.hpke_seed, "lease", context=name)


def _account_key(keys: RelayKeys, account: bytes) -> bytes:
    return derive(keys.hpke_seed, "lease", context=b"account" + account)
