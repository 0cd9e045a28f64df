"""Gives invitations to a shared space that last for days, and admits who has one.

Specification: docs/protocol/pairing.md, "Invitations to paste". Rule: an invitation
counts only while its member has the devices and the role that they had when it was
made. So it works once, also after a crash, and lets no removed member back in.
"""

import asyncio
import secrets
from contextlib import AsyncExitStack, suppress
from functools import partial
from typing import Final

from crdt.errors import ConflictError, FractalityError, NotFoundError, PeerError
from crdt.store.invitations import IssuedInvitation, read_issued, write_issued
from daemon.spaces.members import offer_for, prepare_for_newcomer
from daemon.spaces.open_space import RunningSpace
from daemon.sync.connections.internet import Internet
from daemon.sync.pairing.afar import open_request
from daemon.sync.pairing.invitation_topics import InvitationTopics
from daemon.sync.pairing.pairing import MemberOffer, Pairing
from fractality_client.messages import Message
from transport.lifetime import RunningPart, run_with
from transport.pairing.invitation_text import INVITATION_SECRET_BYTES, long_code
from transport.pairing.messages import PairingHello, decode_joiner_message
from transport.waiting import wait_at_most

MAX_ISSUED: Final = 16
_DAY_MS: Final = 24 * 3600 * 1000
_CHECK_SECONDS: Final = 30.0


class SpaceInvitations(RunningPart):
    """The open invitations of one shared space on this device."""

    def __init__(
        self,
        space: RunningSpace,
        internet: Internet,
        by_code: Pairing,
    ) -> None:
        """`by_code` is the space's pairing for short codes."""
        self._space = space
        self._by_code = by_code
        self._topics = InvitationTopics(internet)
        self._issued: list[IssuedInvitation] = []
        self._pairings: dict[bytes, Pairing] = {}
        self._hellos: dict[bytes, bytes] = {}
        """By invitation: the first message of its last attempt."""
        self._changed = asyncio.Event()
        self._lock = asyncio.Lock()

    async def _start(self, parts: AsyncExitStack) -> None:
        self._issued = await self._space.owner.run(lambda e: e.read_store(read_issued))
        await parts.enter_async_context(self._topics)
        await run_with(parts, self._keep_up())

    @property
    def open(self) -> list[IssuedInvitation]:
        """The invitations that can still be used."""
        return [*filter(self._is_valid, self._issued)]

    async def issue(self, offer: MemberOffer, days: int) -> IssuedInvitation:
        """Store a new invitation, in place of one for the same member."""
        secret = secrets.token_bytes(INVITATION_SECRET_BYTES)
        expires_ms = self._space.wall_ms() + days * _DAY_MS
        devices = self._count_devices(offer.member)
        new = IssuedInvitation(secret, offer.member, offer.role, expires_ms, devices)
        async with self._lock:
            others = self._others(offer.member)
            if len(others) >= MAX_ISSUED:
                message = Message(
                    "space.too_many_invitations",
                    "{limit} invitations to this space are open. Revoke one first.",
                    limit=MAX_ISSUED,
                )
                raise ConflictError(message)
            await self._keep([*others, new])
        return new

    async def revoke(self, member: str) -> None:
        """End a member's invitation, or raise `NotFoundError`."""
        async with self._lock:
            others = self._others(member)
            if len(others) == len(self.open):
                message = Message(
                    "space.no_invitation",
                    "This device has no open invitation for {name}.",
                    name=member,
                )
                raise NotFoundError(message)
            await self._keep(others)

    async def answer_at_port(self, sealed: bytes, _source: str) -> bytes | None:
        """Answer a joiner's request, if it is sealed by an invitation's secret."""
        for secret in {*self._pairings, *(each.secret for each in self._issued)}:
            with suppress(PeerError):
                return await self._answer(secret, open_request(secret, sealed))
        return None

    async def _answer(self, secret: bytes, message: bytes) -> bytes | None:
        async with self._lock:
            with suppress(FractalityError):
                await self._prepare(secret, message)
                if secret in self._pairings:
                    return await self._pairings[secret].answer(message, "")
            return None

    async def _prepare(self, secret: bytes, message: bytes) -> None:
        """Begin a pairing for each new attempt; end it if the invitation has ended."""
        issued = next((each for each in self.open if each.secret == secret), None)
        pairing = self._pairings.get(secret)
        if issued is None:
            if pairing is not None:
                await pairing.cancel()
        elif isinstance(decode_joiner_message(message), PairingHello):
            is_over = pairing is None or pairing.status().state == "ended"
            if is_over or message != self._hellos[secret]:
                await self._by_code.cancel(issued.member)  # both admit one device
                await prepare_for_newcomer(self._space, issued.member)
                pairing = self._by_code.another()
                offer = MemberOffer(issued.member, issued.role)
                await pairing.open(offer, long_code(secret))
                self._pairings[secret], self._hellos[secret] = pairing, message
                self._changed.set()

    def _others(self, member: str) -> list[IssuedInvitation]:
        return [e for e in self.open if e.member.casefold() != member.casefold()]

    def _is_valid(self, issued: IssuedInvitation) -> bool:
        try:
            offer = offer_for(self._space.mesh.view, issued.member, issued.role)
        except FractalityError:
            return False
        is_unchanged = self._count_devices(offer.member) == issued.devices
        return is_unchanged and self._space.wall_ms() < issued.expires_ms

    def _count_devices(self, member: str) -> tuple[int, int]:
        view = self._space.mesh.view
        are_removed = [
            each.is_removed
            for each in view.holding.roster.members.values()
            if (view.member_name(each.device) or "").casefold() == member.casefold()
        ]
        return are_removed.count(False), are_removed.count(True)

    async def _keep(self, issued: list[IssuedInvitation]) -> None:
        write = partial(write_issued, issued=issued)
        await self._space.owner.run(lambda replica: replica.write_store(write))
        self._issued = issued
        self._changed.set()

    async def _keep_up(self) -> None:
        """Listen for the open invitations, and for devices that are still joining."""
        while True:
            self._changed.clear()
            wanted = {each.secret for each in self.open}
            for secret, pairing in [*self._pairings.items()]:
                with suppress(FractalityError):
                    await pairing.check_time()
                if pairing.status().state == "joining":
                    wanted.add(secret)
            self._topics.attend({each: partial(self._answer, each) for each in wanted})
            await wait_at_most(self._changed, _CHECK_SECONDS if wanted else None)
