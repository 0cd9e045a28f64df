"""Relays and their visitors in one process, over sockets in memory."""

import asyncio
from collections import deque
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from typing import Final, Protocol

from aiohttp import web

from crdt.ids import DeviceId, SpaceId
from crdt.keys.crypto import Domain, SigningKey
from crdt.keys.identity import Identity
from crdt.roster.statement import consent_message
from transport.link import Link
from transport.relay.allowances import BoxPlace
from transport.relay.greeting import RefusalCause
from transport.relay.receiving import (
    AccessPolicy,
    RelayKeys,
    answer_visit,
    greet_visitor,
)
from transport.relay.relay_address import (
    LINK_PATH,
    RelayAddress,
    parse_relay_address,
)
from transport.relay.visiting import enter, enter_over
from transport.relay.websocket import WebSocket

type Pair = tuple[Link, Link]
SPACE: Final = SpaceId(b"a golden space!!")

RELAY_KEYS: Final = RelayKeys(b"\x11" * 32, b"\x22" * 32)


class MemorySocket:
    """One end of a WebSocket in memory; a sender waits while two messages wait."""

    other: MemorySocket

    def __init__(self) -> None:
        self.is_closed = False
        self.change: Callable[[bytes], bytes] = lambda message: message
        """What happens to each message on its way from here."""
        self.arrived: deque[bytes] = deque()
        self.changed = asyncio.Event()

    async def send(self, message: bytes) -> None:
        await self._wait_until(lambda: len(self.other.arrived) < 2)
        if self.is_closed:
            raise ConnectionError
        self.other.arrived.append(self.change(message))
        self._wake()

    async def receive(self) -> bytes:
        await self._wait_until(lambda: bool(self.arrived))
        if not self.arrived:
            raise ConnectionError
        message = self.arrived.popleft()
        self._wake()
        return message

    async def aclose(self) -> None:
        self.is_closed = self.other.is_closed = True
        self._wake()

    async def _wait_until(self, condition: Callable[[], bool]) -> None:
        while not (condition() or self.is_closed):
            await self.changed.wait()

    def _wake(self) -> None:
        for end in (self, self.other):
            end.changed.set()
            end.changed = asyncio.Event()


def socket_pair() -> tuple[MemorySocket, MemorySocket]:
    """Return both ends of a WebSocket."""
    here, there = MemorySocket(), MemorySocket()
    here.other, there.other = there, here
    return here, there


class PolicyWithKeys(AccessPolicy, Protocol):
    """A whole relay, but for its sessions."""

    keys: RelayKeys


@asynccontextmanager
async def relay_server(
    policy: PolicyWithKeys, entered: Callable[[SpaceId, Link], Awaitable[None]]
) -> AsyncIterator[RelayAddress]:
    """Run a relay's server here; each link is open until `entered` returns."""

    async def visit(request: web.Request) -> web.StreamResponse:
        socket, response = await WebSocket.accept(request)
        visit = await receive_visit(socket, policy.keys, policy)
        if isinstance(visit, tuple):
            try:
                await entered(*visit)
            finally:
                await visit[1].aclose()
        return response

    app = web.Application()
    app.router.add_get(LINK_PATH, visit)
    runner = web.AppRunner(app, shutdown_timeout=1)
    await runner.setup()
    try:
        site = web.TCPSite(runner, "127.0.0.1", 0)
        await site.start()
        port = runner.addresses[0][1]
        yield parse_relay_address(f"127.0.0.1:{port}")
    finally:
        await runner.cleanup()


@dataclass
class ModelPolicy:
    """A relay that keeps what it is told to keep; its access code is `sesame`."""

    spaces: dict[SpaceId, set[DeviceId]] = field(default_factory=dict)
    """The devices that may enter."""
    statements: dict[SpaceId, Sequence[bytes]] = field(default_factory=dict)
    joined: dict[SpaceId, bytes] = field(default_factory=dict)
    """The person of each space."""
    boxes: set[bytes] = field(default_factory=set)
    """The boxes for which there is room."""
    keys: RelayKeys = RELAY_KEYS
    consents_with: SigningKey | None = None
    """The key that signs its consents, if not its own."""

    async def may_enter(
        self, space: SpaceId, device: DeviceId, person_public_key: bytes | None
    ) -> RefusalCause | None:
        is_enrolled = person_public_key == self.joined.get(space, b"")
        is_known = is_enrolled or device in self.spaces.get(space, ())
        return None if is_known else RefusalCause.UNKNOWN

    async def join(
        self, space: SpaceId, person_public_key: bytes, code: str
    ) -> bytes | RefusalCause:
        if code != "sesame":
            return RefusalCause.WRONG_CODE
        self.joined[space] = person_public_key
        message = consent_message(space, self.keys.public_key, self.keys.hpke_key)
        key = self.consents_with or self.keys.signing_key()
        return key.sign(Domain.CONSENT, message)

    async def recover(
        self, person_public_key: bytes
    ) -> AsyncIterator[tuple[SpaceId, Sequence[bytes]]]:
        for space, statements in self.statements.items():
            if self.joined.get(space) == person_public_key:
                yield space, statements

    async def is_member(self, space: SpaceId, device: DeviceId) -> bool:
        return device in self.spaces.get(space, ())

    async def open_attachments(self, place: BoxPlace) -> RefusalCause | None:
        return None

    async def open_box(self, place: BoxPlace, *, is_own: bool) -> RefusalCause | None:
        return None if place.box in self.boxes else RefusalCause.FULL


@asynccontextmanager
async def relay_pair(
    device: Identity, relay: Identity
) -> AsyncIterator[tuple[Link, Link, MemorySocket]]:
    """Yield both ends of a link that `device` makes to a relay, and its socket."""
    policy = policy_for(device, relay)
    here, there = socket_pair()
    async with asyncio.TaskGroup() as tasks:
        receiving = tasks.create_task(receive_visit(there, policy.keys, policy))
        link = await enter_over(here, relay.public_key, SPACE, device)
        visit = await receiving
    assert isinstance(visit, tuple)
    yield link, visit[1], here
    await link.aclose()
    await visit[1].aclose()


@asynccontextmanager
async def relay_pair_over_http(
    device: Identity, relay: Identity
) -> AsyncIterator[Pair]:
    """Do the same as `relay_pair`, over a real WebSocket."""
    entered: asyncio.Queue[Link] = asyncio.Queue()
    is_over = asyncio.Event()

    async def hold(space: SpaceId, link: Link) -> None:
        entered.put_nowait(link)
        await is_over.wait()

    policy = policy_for(device, relay)
    async with relay_server(policy, hold) as address:
        link = await enter(address, relay.public_key, SPACE, device)
        yield link, await entered.get()
        await link.aclose()
        is_over.set()


def policy_for(device: Identity, relay: Identity) -> ModelPolicy:
    """Return a relay with the keys of `relay` that lets `device` enter."""
    keys = RelayKeys(relay.signing_seed, relay.hpke_seed)
    return ModelPolicy({SPACE: {device.device}}, keys=keys)


async def visited[Result](
    policy: ModelPolicy, visit: Callable[[MemorySocket], Awaitable[Result]]
) -> Result:
    """Return what comes of a visit that does not become a link."""
    here, there = socket_pair()
    async with asyncio.timeout(60), asyncio.TaskGroup() as tasks:
        receiving = tasks.create_task(receive_visit(there, policy.keys, policy))
        result = await visit(here)
        await here.aclose()
        assert await receiving is None
    return result


async def receive_visit(socket, keys, policy):
    """Greet a visitor and answer it, as a relay does."""
    greeted = await greet_visitor(socket, keys)
    return None if greeted is None else await answer_visit(greeted, keys, policy)
