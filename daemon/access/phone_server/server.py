"""Lets phones reach this device: directly, and through the person's relays.

Rules of this file:

1. The ICE-lite listener is open only while a phone is known or invited. Until then,
   this package's WebRTC and HTTP client modules are not imported.
2. No failure of a phone's connection stops the daemon.
"""

import asyncio
import logging
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AbstractAsyncContextManager, AsyncExitStack, asynccontextmanager
from functools import partial
from importlib import import_module
from typing import TYPE_CHECKING, Final

import msgspec

from crdt.circle_records.box_keys import BoxKeys
from crdt.errors import ConflictError, PeerError
from crdt.keys.crypto import KEY_BYTES
from crdt.store.phones import Phone
from daemon.access.access import Access
from daemon.access.browsers import browser_name
from daemon.access.phone_server.app_hosts import apps_at
from daemon.access.phone_server.invitation import LIFE_MS, PhoneInvitation
from daemon.core.clocks import Clocks
from daemon.sync.connections.mesh_listener import MeshListener
from daemon.sync.devices.mesh import Mesh
from daemon.sync.store_and_forward.box_client import reaching_as
from daemon.sync.store_and_forward.visits import Visits
from fractality_client.messages import Message
from transport.addresses import Address
from transport.containment import report_fault
from transport.dialing.endpoint import network_of
from transport.discovery.local_addresses import local_addresses
from transport.lifetime import run_with
from transport.links.switchboard import load_webrtc
from transport.phones.frames import PhoneProof, PhoneStanding
from transport.phones.sealing import CODE_BYTES, ice_password, new_code
from transport.protocol import PROTOCOL
from transport.rate_limit import TokenBuckets
from transport.relay.allowances import ACCOUNT_BYTES, SpaceDevice
from transport.relay.relay_address import RelayAddress
from transport.waiting import wait_at_most

if TYPE_CHECKING:
    from aiohttp import ClientSession

    from daemon.access.phone_server.connection import PhoneConnection
    from transport.links.ice_lite import Visitor
    from transport.streams.connection import MessageSocket

logger = logging.getLogger(__name__)
KNOCKS: Final = 200
"""Burst limit for packets from one unknown address; the rate is `KNOCKS_PER_SECOND`."""
KNOCKS_PER_SECOND: Final = 50
_LOOK_SECONDS: Final = 60.0
_PAUSES: Final = (1.0, 60.0)


class AppSetting(msgspec.Struct):
    """The setting with the address at which the phone app is hosted."""

    address: str | None
    keep: Callable[[str], None]
    """Writes another address into the settings."""


class PhoneServer(MeshListener):
    """Pairs phones and accepts their connections."""

    def __init__(
        self,
        access: Access,
        mesh: Mesh,
        own: SpaceDevice,
        clocks: Clocks,
        *,
        port: int,
        app: AppSetting,
    ) -> None:
        """`port` is the port of the ICE-lite listener."""
        self.app: Final = app
        self.invitation = PhoneInvitation(b"", 0)
        self.taking: Final = asyncio.Lock()
        """Held from the check of an entry's number until it is stored: the same entry
        can come from a relay and from the phone at once.
        """
        self._access, self._phones = access, access.phones
        self._mesh, self._own, self._clocks = mesh, own, clocks
        self._port, self._api_port = port, 0
        self._opened: asyncio.Future[bool] | None = None
        """Resolves to whether the ICE-lite listener opened, if a caller waits."""
        self._is_due = asyncio.Event()
        self._connections: set[PhoneConnection] = set()
        self._boxes: dict[tuple[str, bool, RelayAddress], asyncio.Task[None]] = {}
        self._last_proofs: dict[bytes, PhoneProof] = {}
        """The last proof of each phone or invitation, by its secret."""
        self._phones.on_change = self.check_now

    @asynccontextmanager
    async def serving(self, api_port: int) -> AsyncIterator[None]:
        """Serve phones during the context, forwarding their requests to `api_port`."""
        self._api_port = api_port
        async with AsyncExitStack() as parts:
            await run_with(parts, self._keep_up())
            yield

    def api_for(self, phone: Phone) -> AbstractAsyncContextManager[ClientSession]:
        """Return a client of this daemon's API that has the rights of a phone."""
        from daemon.access.phone_server.tunnel import api_as

        return api_as(self._api_port, self._phones.token(phone))

    def check_now(self) -> None:
        """Wake the server and its connections: phones, invitation or relays changed."""
        self._is_due.set()
        for each in self._connections:
            each.changed.set()

    def addresses(self) -> list[str]:
        """Return the ICE-lite listener's addresses, the most promising first."""
        near = [Address(str(ip), self._port) for ip in local_addresses()]
        near = near or [Address("127.0.0.1", self._port)]
        return [str(x) for x in (near[0], self._mesh.outer.listener, *near[1:]) if x]

    def refused(self) -> list[tuple[str, bool]]:
        """Return each phone with another protocol number: its name, and whether it is
        the older side.
        """
        return [
            (
                seat.name if isinstance(seat, Phone) else browser_name(proof.agent),
                proof.protocol < PROTOCOL,
            )
            for seat in self._seats()
            if (proof := self._last_proofs.get(seat.secret))
            and _is_refused(seat, proof)
        ]

    async def apps_at_relays(self) -> list[str]:
        """Return where the relays of the person's space serve the app."""
        return await apps_at(self._mesh.relays.allowed())

    async def invite(self) -> tuple[str, int]:
        """Return a new pairing code and its expiry time. Raises `ConflictError`."""
        self._phones.check_room()
        self.cancel()
        code = new_code(self._clocks.randomness(CODE_BYTES))
        secret, now_ms = code.replace("-", "").encode(), self._clocks.wall_ms()
        self.invitation = PhoneInvitation(secret, now_ms + LIFE_MS)
        self._opened = self._opened or asyncio.get_running_loop().create_future()
        if not await asyncio.shield(self._opened):
            self.cancel()
            message = Message(
                "phone.port_in_use",
                "Phones reach this device at UDP port {port}, which another program is"
                " using. Set 'peer_port' in config.toml to another one.",
                port=self._port,
            )
            raise ConflictError(message)
        return code, now_ms + LIFE_MS

    def cancel(self) -> None:
        """Cancel the current invitation, if any."""
        self._last_proofs.pop(self.invitation.secret, None)
        self.invitation.ending = self.invitation.ending or "over"
        self.check_now()

    async def confirm(self, check: str) -> None:
        """Pair the phone that shows these digits, or raise `ConflictError`."""
        invitation, now_ms = self.invitation, self._clocks.wall_ms()
        for earlier in self._phones.pair(invitation.asking(check, now_ms), now_ms):
            self._access.cut_off(earlier, None)
        await self._access.store()  # before the phone is notified
        invitation.ending = "paired"
        self.check_now()

    async def _keep_up(self) -> None:
        async with AsyncExitStack() as listener, asyncio.TaskGroup() as tasks:
            is_open = False
            while True:
                self._is_due.clear()
                self._phones.forget_ended(self._clocks.wall_ms())
                is_wanted = bool(self._visitors() or self._connections)
                if is_wanted != is_open:
                    await listener.aclose()
                    is_open = is_wanted and await self._open(listener)
                    self._mesh.outer.map_listener(is_open=is_open)
                if self._opened is not None and not self._is_due.is_set():
                    self._opened.set_result(is_open)
                    self._opened = None
                self._follow_relays(tasks)
                await wait_at_most(self._is_due, _LOOK_SECONDS if is_wanted else None)

    async def _open(self, parts: AsyncExitStack) -> bool:
        await asyncio.to_thread(_load)
        from transport.links.ice_lite import IceLiteListener

        knocks: TokenBuckets[str] = TokenBuckets(KNOCKS, KNOCKS_PER_SECOND)

        def may_knock(host: str) -> bool:
            return knocks.take(network_of(host), self._clocks.steady_ms())

        try:
            await parts.enter_async_context(
                IceLiteListener(self._port, self._visitors, may_knock)
            )
        except OSError as error:
            logger.warning(
                "cannot listen for phones on UDP port %d: %s",
                self._port,
                error.strerror,
            )
            return False
        return True

    def _seats(self) -> list[Phone | PhoneInvitation]:
        seats: list[Phone | PhoneInvitation] = [*self._phones.known.values()]
        if self.invitation.state(self._clocks.wall_ms()) == "open":
            seats.append(self.invitation)
        return seats

    def _visitors(self) -> dict[str, Visitor]:
        return {ice_password(x.secret): partial(self._serve, x) for x in self._seats()}

    async def _serve(
        self, seat: Phone | PhoneInvitation, socket: MessageSocket
    ) -> None:
        from daemon.access.phone_server.connection import PhoneConnection

        connection, fresh = None, self._clocks.randomness(KEY_BYTES)
        try:
            connection = await PhoneConnection.accept(socket, seat.secret, fresh)
            self._connections.add(connection)
            if isinstance(seat, Phone) and connection.proof.key != seat.key:
                return
            self._last_proofs[seat.secret] = connection.proof
            if _is_refused(seat, connection.proof):
                await connection.refuse()
            elif isinstance(seat, PhoneInvitation):
                await self._ask(seat, connection)
            else:
                async with self.api_for(seat) as api:
                    standing = partial(self._standing, seat)
                    await connection.serve(standing, None if seat.is_ended else api)
        except OSError, PeerError:
            pass
        except Exception as error:  # noqa: BLE001  # it ends only this link
            report_fault("a phone's connection", error)
        finally:
            self._connections -= {connection}

    async def _ask(
        self, invitation: PhoneInvitation, connection: PhoneConnection
    ) -> None:
        """Consume the pairing code, and let the phone wait for confirmation."""
        wall_ms, now_ms = self._clocks.wall_ms, self._clocks.wall_ms()
        if invitation.state(now_ms) != "open":
            return
        proof, secret = connection.proof, self._clocks.randomness(KEY_BYTES)
        name = browser_name(proof.agent)
        invitation.phone = Phone(proof.key, secret, proof.outbox, name, now_ms, now_ms)
        invitation.check = connection.check
        try:
            await connection.serve(lambda: invitation.standing(wall_ms()), None)
        finally:
            invitation.ending = invitation.ending or "over"

    def _standing(self, phone: Phone) -> PhoneStanding:
        if self._phones.known.get(phone.id, phone).is_ended:
            return PhoneStanding("ended")
        box = self._box_keys(phone.key).signing_key().public_key
        relays = {
            str(address): allowance[:ACCOUNT_BYTES] + box if allowance else b""
            for address, allowance in self._allowances(phone).items()
        }
        return PhoneStanding("paired", addresses=tuple(self.addresses()), relays=relays)

    def _allowances(self, phone: Phone) -> dict[RelayAddress, bytes]:
        """Return the phone's allowance at each HTTPS relay; empty bytes if unknown."""
        return {
            address: given[phone.key[0] % len(given)] if given else b""
            for address, given in self._mesh.relays.allowed().items()
            if address.is_https
        }

    def _box_keys(self, phone_key: bytes) -> BoxKeys:
        return BoxKeys.of_phone(self._own.identity.signing_seed, phone_key)

    def _follow_relays(self, tasks: asyncio.TaskGroup) -> None:
        wanted = {
            (phone.id, phone.is_ended, address): (phone, address, allowance)
            for phone in self._phones.known.values()
            for address, allowance in self._allowances(phone).items()
            if allowance
        }
        for key in self._boxes.keys() - wanted.keys():
            self._boxes.pop(key).cancel()
        for key in wanted.keys() - self._boxes.keys():
            self._boxes[key] = tasks.create_task(self._visit(*wanted[key]))

    async def _visit(
        self, phone: Phone, address: RelayAddress, allowance: bytes
    ) -> None:
        await asyncio.to_thread(_load)
        from daemon.access.phone_server.relay_box import PhoneRelayBox

        keys = self._box_keys(phone.key)
        reach, steady_ms = reaching_as(self._own), self._clocks.steady_ms
        box = PhoneRelayBox(phone, address, allowance, keys, reach, steady_ms)

        def visit() -> Awaitable[None]:
            if phone.is_ended:
                return box.close(self._box_keys(b""))
            return box.attend(self.api_for(phone), partial(self._serve, phone))

        await Visits("polling a phone's mailbox", pauses=_PAUSES).succeed(visit)


def _is_refused(seat: Phone | PhoneInvitation, proof: PhoneProof) -> bool:
    # A phone that was signed out must hear that in any version: it erases its notes.
    is_ended = isinstance(seat, Phone) and seat.is_ended
    return proof.protocol != PROTOCOL and not is_ended


def _load() -> None:
    """Import the modules that serve phones. This is slow, so call it in a thread."""
    load_webrtc()
    for name in (
        "transport.links.ice_lite",
        "daemon.access.phone_server.connection",
        "daemon.access.phone_server.relay_box",
    ):
        import_module(name)
