"""Invites persons into a circle: makes tickets, and admits those who have one.

Specification: docs/protocol/circle-joining.md. Rules of this file:

1. Requests are answered one at a time, and only after every change is durable. So a
   repeated request waits for the answer to the first.
2. A use of a ticket is counted before the person is added. So a crash admits no more
   people than the ticket allows.
"""

import asyncio
import logging
from collections.abc import AsyncIterator, Callable, Sequence
from typing import Final

import msgspec
from msgspec.structs import replace

from crdt.circle_records.card import decode_card
from crdt.circle_records.items import ItemKind
from crdt.errors import ConflictError, FractalityError, PeerError
from crdt.ids import AuthorKey
from crdt.keys.crypto import device_id
from crdt.roster.authoring import grant
from crdt.roster.circle_roster import founding_of, invite, person
from crdt.roster.rules import Member
from crdt.roster.statement import Applicant
from crdt.roster.statement_kinds import Role
from crdt.store.circles.circles import (
    StoredInvitation,
    drop_expired_invitations,
    expire_invitations,
    find_invitation,
    read_open_invitations,
    write_invitation,
)
from crdt.store.database import Connection
from daemon.circles.records.deciding import check_founder
from daemon.circles.records.records import CircleRecords
from daemon.circles.records.store import CircleStore
from fractality_client.messages import Message
from transport.pairing.circle_joining import (
    ApplicantStatus,
    ApplicantVerdict,
    CircleProvisioningCache,
    InvitingCircle,
    IssuedTicket,
    verdict,
)
from transport.pairing.circle_messages import (
    CircleJoinAnswer,
    CircleJoinFault,
    CircleJoinRefused,
    CircleJoinRequest,
    CircleProvisioning,
    CircleProvisioningPiece,
    open_request,
    seal_answer,
)
from transport.pairing.circle_ticket import (
    SECRET_BYTES,
    Ticket,
    format_ticket,
    secret_hash,
    topic_secret,
)
from transport.rate_limit import TokenBuckets

logger = logging.getLogger(__name__)

TOLD_MS: Final = 30 * 24 * 60 * 60 * 1000
"""How long an expired ticket is remembered, to tell its holder that it expired."""


MAX_WATCHED: Final = 8
"""The number of newest tickets whose mailboxes this device polls for join requests."""
MAX_REFUSALS: Final = 3
"""How many holders of one ticket are told through ntfy why they are refused."""


class InvitingDeps(msgspec.Struct, frozen=True):
    """Functions of this device that inviting needs."""

    wall_ms: Callable[[], int]
    randomness: Callable[[int], bytes]
    addresses: Callable[[], tuple[str, ...]]
    """Returns the addresses of this device, and the relays of the circle."""
    is_open: Callable[[], bool]
    """Returns whether this person is in the circle."""
    is_paused: Callable[[], bool]


class Inviting:
    """Creates the tickets of one circle, and answers join requests."""

    def __init__(
        self, records: CircleRecords, store: CircleStore, deps: InvitingDeps
    ) -> None:
        self._records = records
        self._store = store
        self._deps = deps
        self._provisioning_cache = CircleProvisioningCache()
        self._one_at_a_time = asyncio.Lock()
        self._refusals = TokenBuckets[bytes](MAX_REFUSALS, per_second=0)

    async def invite(
        self, uses: int, valid_seconds: int, *, is_admin: bool = False
    ) -> tuple[str, int]:
        """Return a ticket, and when it expires in milliseconds since 1970.

        Raises `ConflictError` if this person is not in the circle, invites an admin
        without being one, or if nobody could reach this device.
        """
        if not self._deps.is_open():
            raise ConflictError(_NOT_IN_IT)
        if is_admin:
            check_founder(self._records.sets, self._records.author)
        addresses = self._deps.addresses()
        if not addresses:
            raise ConflictError(_UNREACHABLE)
        device = self._records.identity.device
        now_ms, secret = self._deps.wall_ms(), self._deps.randomness(SECRET_BYTES)
        ticket = Ticket(
            founding=founding_of(self._records.roster).encoded,
            public_key=device.public_key,
            hpke_key=device.hpke_key,
            secret=secret,
            expires_ms=now_ms + valid_seconds * 1000,
            addresses=addresses,
        )
        stored = StoredInvitation(
            self._records.circle, secret_hash(secret), uses, ticket.expires_ms, is_admin
        )

        def write(connection: Connection) -> None:
            drop_expired_invitations(connection, now_ms - TOLD_MS)
            write_invitation(connection, stored)

        await self._store.write(write)
        return format_ticket(ticket), ticket.expires_ms

    async def revoke(self) -> None:
        """End all tickets that this device has given."""
        circle, now_ms = self._records.circle, self._deps.wall_ms()
        async with self._one_at_a_time:
            await self._store.write(
                lambda each: expire_invitations(each, circle, now_ms)
            )

    async def is_used_up(self, ticket: bytes) -> bool:
        """Whether the ticket with this hash of its secret admits nobody else."""
        circle = self._records.circle
        stored = await self._store.read(
            lambda each: find_invitation(each, circle, ticket)
        )
        return stored is None or stored.uses_left < 1

    async def answer_at_topic(self, sealed: bytes) -> bytes | None:
        """Answer a request at an ntfy server, where each refusal costs a message."""
        request = self.opened(sealed)
        if request is None or self._applicant_status(request) is ApplicantStatus.GONE:
            return None
        answer = await self._answer(request)
        if answer is None or (
            isinstance(answer, CircleJoinRefused)
            and not self._refusals.take(secret_hash(request.secret), 0)
        ):
            return None
        return seal_answer(self._records.circle, request, answer)

    def opened(self, sealed: bytes) -> CircleJoinRequest | None:
        """Decrypt a request to join this circle; None if it is not for this circle."""
        seed = self._records.identity.device.hpke_seed
        try:
            return open_request(self._records.circle, seed, sealed)
        except PeerError:
            return None

    async def answer(self, request: CircleJoinRequest) -> bytes | None:
        """Admit or refuse an applicant; return the response, or None to send none."""
        answer = await self._answer(request)
        if answer is None:
            return None
        return seal_answer(self._records.circle, request, answer)

    async def answer_at_once(
        self, request: CircleJoinRequest
    ) -> AsyncIterator[tuple[int, bytes]]:
        """Yield all numbered chunks of the response to a join request; none if it is
        ignored.

        An applicant who left the request at a relay thus need not request each chunk.
        """
        answer = await self._answer(request)
        if answer is None:
            return
        circle = self._records.circle
        yield 0, seal_answer(circle, request, answer)
        if isinstance(answer, CircleProvisioningPiece):
            for number in range(1, answer.pieces):
                further = replace(
                    request, provisioning=answer.provisioning, number=number
                )
                piece = self._provisioning_cache.piece(further, self._provisioning)
                yield number, seal_answer(circle, request, piece)

    @property
    def topic_secret(self) -> bytes:
        """The secret of the ntfy topic that all tickets of this device share."""
        device = self._records.identity.device
        return topic_secret(self._records.circle, device.public_key)

    async def open_tickets(self, limit: int | None = MAX_WATCHED) -> Sequence[bytes]:
        """Return the hashes of the secrets of the newest tickets that are valid."""
        circle, now_ms = self._records.circle, self._deps.wall_ms()
        if not self._deps.is_open() or self._deps.is_paused():
            return ()
        return await self._store.read(
            lambda connection: read_open_invitations(connection, circle, now_ms, limit)
        )

    async def _answer(self, request: CircleJoinRequest) -> CircleJoinAnswer | None:
        async with self._one_at_a_time:
            stored = await self._stored(request)
            found = verdict(
                None
                if stored is None
                else IssuedTicket(stored.uses_left, stored.expires_ms),
                self._applicant_status(request),
                self._inviting_circle(),
                self._deps.wall_ms(),
            )
            if found is ApplicantVerdict.SILENCE or stored is None:
                return None
            return await self._carry_out(found, request, stored)

    async def _carry_out(
        self,
        found: ApplicantVerdict | CircleJoinFault,
        request: CircleJoinRequest,
        stored: StoredInvitation,
    ) -> CircleJoinAnswer:
        if isinstance(found, CircleJoinFault):
            return CircleJoinRefused(found)
        try:
            if found is ApplicantVerdict.ADMIT:
                await self._admit(request, stored)
            await self._complete(request)
            return self._provisioning_cache.piece(request, self._provisioning)
        except FractalityError as error:
            logger.warning("could not admit a member: %s", type(error).__name__)
            return CircleJoinRefused(CircleJoinFault.FAILED)

    async def _admit(
        self, request: CircleJoinRequest, stored: StoredInvitation
    ) -> None:
        """Count a use of the ticket and add the person; a failure is not counted."""
        applicant = Applicant(
            public_key=request.public_key,
            hpke_key=request.hpke_key,
            name=request.name,
            consent=request.consent,
        )
        role = Role.ADMIN if stored.is_admin else Role.WRITER
        used = replace(stored, uses_left=stored.uses_left - 1)
        await self._store.write(lambda connection: write_invitation(connection, used))
        try:
            await self._records.add_statement(
                lambda roster, author, keys: invite(
                    roster, author, keys, applicant, role
                )
            )
        except FractalityError:
            await self._store.write(
                lambda connection: write_invitation(connection, stored)
            )
            raise

    async def _complete(self, request: CircleJoinRequest) -> None:
        """Grant the epoch keys to an admitted member, and store their device's card."""
        member = device_id(request.public_key)
        if member in self._records.roster.ungranted:
            await self._records.add_statement(
                lambda roster, author, keys: grant(roster, author, keys, member)
            )
        try:
            card = decode_card(request.card)
        except PeerError:
            return
        if card.author == request.public_key:
            await self._records.keep(ItemKind.CARD, [request.card])

    async def _stored(self, request: CircleJoinRequest) -> StoredInvitation | None:
        name, circle = secret_hash(request.secret), self._records.circle
        return await self._store.read(
            lambda connection: find_invitation(connection, circle, name)
        )

    def _applicant_status(self, request: CircleJoinRequest) -> ApplicantStatus:
        member = self._member(request)
        if member is None:
            return ApplicantStatus.STRANGER
        return ApplicantStatus.GONE if member.is_removed else ApplicantStatus.MEMBER

    def _member(self, request: CircleJoinRequest) -> Member | None:
        return person(self._records.roster, AuthorKey(request.public_key))

    def _inviting_circle(self) -> InvitingCircle:
        return InvitingCircle(
            persons=len(self._records.members),
            is_open=self._deps.is_open(),
            is_paused=self._deps.is_paused(),
        )

    def _provisioning(self) -> CircleProvisioning:
        return CircleProvisioning(
            tuple(each.encoded for each in self._records.roster.statements),
            tuple(each.content for each in self._records.sets.cards),
        )


_NOT_IN_IT: Final = Message(
    "circle.former_member_cannot_invite",
    "You are not in this circle any more, so you cannot invite into it.",
)
_UNREACHABLE: Final = Message(
    "circle.no_address",
    "This device has no address at which others could reach it, so no invitation was"
    " made. Connect it to a network and invite again.",
)
