"""Joins a circle with a ticket: sends a request to the inviter, and validates the
response.

Rules of this file:

1. Nothing is stored unless the response has all data that a member needs.
2. If a response is lost, the request is repeated; it is idempotent.
"""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from typing import Final

import msgspec

from crdt.confidential import Confidential
from crdt.errors import ConflictError, InvalidError, NotFoundError, PeerError
from crdt.ids import CircleId
from crdt.keys.identity import Identity
from crdt.roster.circle_keys import CircleIdentity, circle_identity, no_circle_keys
from crdt.roster.circle_membership import CircleMembership
from crdt.roster.circle_roster import apply_to_circle, decode_founding
from crdt.roster.statement import Statement, decode_statement
from daemon.circles.boxes.circle_relays import relays_in
from daemon.sync.connections.internet import Internet
from daemon.sync.pairing.invitation_topics import (
    InviterRoutes,
    clients_for,
    why_unanswered,
)
from fractality_client.messages import Message, join_messages, message_of
from transport.addresses import Address, parse_address
from transport.dialing.endpoint import PostError, post
from transport.ntfy.servers import servers_in
from transport.pairing.circle_joining import (
    REFUSAL_TEXTS,
    AskCircle,
    CircleJoiner,
    CircleJoinerAction,
    CircleJoinFailed,
)
from transport.pairing.circle_messages import (
    CircleJoinFault,
    CircleJoinRequest,
    CircleProvisioning,
)
from transport.pairing.circle_ticket import Ticket, secret_hash, topic_secret
from transport.waiting import first_answer

HANDLER_NAME: Final = "circlejoin"
"""The name of the handler at the inviter's endpoint."""
MAX_REPEATS: Final = 6
FEW_REPEATS: Final = 2
"""The number of attempts if the ticket names a relay, where the request can wait."""
STAGGER_SECONDS: Final = 0.3
"""How long to wait for an answer before the next address is asked as well."""

type PostToHost = Callable[[Address, str, bytes], Awaitable[bytes]]
"""Sends a message to a handler at an address: `transport.dialing.endpoint.post`."""


class NobodyAnswersError(NotFoundError):
    """The device that gave a ticket cannot be reached."""


class NotAdmittedError(ConflictError):
    """The inviter refused to admit this person, and said why."""

    def __init__(self, cause: CircleJoinFault) -> None:
        super().__init__(REFUSAL_TEXTS[cause])
        self.cause = cause
        """The machine-readable reason for the refusal."""


class JoinedCircle(msgspec.Struct, frozen=True):
    """The identity, membership and provisioning data of a newly joined circle."""

    who: CircleIdentity
    founding: Statement
    membership: CircleMembership
    provisioning: CircleProvisioning
    card: bytes
    """The card of this device."""


class JoinCircleDeps(msgspec.Struct, frozen=True):
    """Randomness, and a way to reach inviters."""

    randomness: Callable[[int], bytes]
    post: PostToHost = post
    repeat_seconds: float = 1.0
    """The delay before a join request is retried."""
    leave_seconds: float = 20.0
    """The timeout for leaving a request at a relay when the inviter does not answer."""
    internet: Internet = msgspec.field(default_factory=Internet)


def founding_of(ticket: Ticket) -> Statement:
    """Return the statement that founded the circle, or raise `InvalidError`."""
    try:
        return decode_founding(ticket.founding)
    except PeerError:
        raise InvalidError("ticket", _FOREIGN) from None


async def join_circle(
    identity: Identity,
    ticket: Ticket,
    alias: str | None,
    card_of: Callable[[CircleIdentity], bytes],
    deps: JoinCircleDeps,
) -> JoinedCircle:
    """Join the circle of a ticket, and return everything to store.

    `card_of` makes the card of this device. Raises `InvalidError` for a bad ticket or
    alias, `NobodyAnswersError`, or `NotAdmittedError`.
    """
    application = apply_with(identity, ticket, alias, card_of)
    if clients_for(deps.internet, ticket.addresses):
        return await join_at_topic(application, deps, waits=False)
    joining = application.joiner(deps.randomness)
    is_far = relays_in(ticket.addresses) or servers_in(ticket.addresses)
    turns = FEW_REPEATS if is_far else MAX_REPEATS
    nobody = (
        why_unanswered(deps.internet, ticket.addresses)
        if servers_in(ticket.addresses)
        else join_messages((_NOBODY, _NOTHING_KEPT))
    )
    attempt = _JoinAttempt(joining, _addresses(ticket), deps, turns, nobody)
    return application.joined(await attempt.run())


async def join_at_topic(
    application: Application, deps: JoinCircleDeps, *, waits: bool
) -> JoinedCircle:
    """Ask the inviter at the ticket's addresses and ntfy servers.

    If it `waits`, there is no time limit. Raises like `join_circle`.
    """

    async def ask_at(address: Address, question: bytes) -> bytes:
        return await deps.post(address, HANDLER_NAME, question)

    internet, ticket = deps.internet, application.ticket
    joining = application.joiner(deps.randomness)
    routes = InviterRoutes(
        internet,
        secret_hash(ticket.secret),
        ticket.addresses,
        ask_at,
        waits=waits,
        shared=topic_secret(ticket.circle, ticket.public_key),
    )
    action: CircleJoinerAction = joining.start()
    async with routes:
        while isinstance(action, AskCircle):
            try:
                action = joining.receive(await routes.ask(action.message))
            except (PostError, PeerError) as error:
                if waits and isinstance(error, PostError):
                    continue  # a later piece was lost, so wait for the inviter again
                message = why_unanswered(internet, ticket.addresses)
                raise NobodyAnswersError(message) from None
    if isinstance(action, CircleJoinFailed):
        raise NotAdmittedError(action.cause)
    return application.joined(action.provisioning)


class Application(Confidential, frozen=True):
    """A person who wants to join the circle of a ticket."""

    ticket: Ticket
    founding: Statement
    who: CircleIdentity
    card: bytes

    def joiner(self, randomness: Callable[[int], bytes]) -> CircleJoiner:
        """Return the protocol state for one join attempt; `randomness` makes nonces."""
        return CircleJoiner(
            self.ticket,
            _question(self.ticket, self.who, self.founding, self.card),
            self.who.author.hpke_seed,
            randomness,
        )

    def joined(self, provisioning: CircleProvisioning) -> JoinedCircle:
        """Validate the inviter's provisioning data, and return the circle to store.
        Raises `NobodyAnswersError`.
        """
        try:
            membership = check_provisioning(provisioning, self.who, self.founding)
        except PeerError as error:
            raise NobodyAnswersError(
                join_messages((message_of(error), _NOTHING_KEPT))
            ) from None
        return JoinedCircle(
            self.who, self.founding, membership, provisioning, self.card
        )


def apply_with(
    identity: Identity,
    ticket: Ticket,
    alias: str | None,
    card_of: Callable[[CircleIdentity], bytes],
) -> Application:
    """Prepare an application to join a ticket's circle. Raises like `join_circle`."""
    founding = founding_of(ticket)
    who = circle_identity(identity, founding, alias)
    return Application(ticket, founding, who, card_of(who))


def check_provisioning(
    provisioning: CircleProvisioning, who: CircleIdentity, founding: Statement
) -> CircleMembership:
    """Validate the inviter's provisioning data, and return the membership in it.

    Raises a `PeerError` if anything is missing or wrong.
    """
    statements = [decode_statement(encoded) for encoded in provisioning.statements]
    keys = no_circle_keys(CircleId(founding.hash), founding.space)
    membership = CircleMembership.of(who.author, keys, statements)
    fault = _fault(membership)
    if fault is not None:
        raise UnwholeCircleError(fault)
    return membership


class UnwholeCircleError(PeerError):
    """The inviter's provisioning data is incomplete or invalid."""

    def __init__(self, fault: str) -> None:
        super().__init__(
            Message(
                "circle_join.incomplete_answer",
                "The inviter's answer is not complete: {reason}.",
                reason=fault,
            )
        )


def _fault(membership: CircleMembership) -> str | None:
    """Return what is wrong with a new membership, None if it is complete."""
    roster, me = membership.roster, membership.identity
    if roster.waiting or not roster.statements:
        return Message(
            "circle_join.statements_missing", "statements of the circle are missing"
        )
    member = roster.member(me.device)
    if member is None or member.is_removed:
        return Message("circle_join.not_listed", "you are not among the members")
    if (member.public_key, member.hpke_key) != (me.public_key, me.hpke_key):
        return Message(
            "circle_join.other_keys", "your keys are not those of the member"
        )
    if membership.present_epoch is None:
        return Message(
            "circle_join.key_missing", "the current encryption key is missing"
        )
    return None


class _JoinAttempt(msgspec.Struct, frozen=True):
    """One attempt to join a circle, with retries."""

    joining: CircleJoiner
    addresses: Sequence[Address]
    deps: JoinCircleDeps
    turns: int
    """The most attempts for each request."""
    nobody: str
    """The error text if there is no answer."""

    async def run(self) -> CircleProvisioning:
        """Fetch all provisioning data from the inviter. Raises like `join_circle`."""
        action: CircleJoinerAction = self.joining.start()
        while isinstance(action, AskCircle):
            action = await self._ask(action.message)
        if isinstance(action, CircleJoinFailed):
            raise NotAdmittedError(action.cause)
        return action.provisioning

    async def _ask(self, question: bytes) -> CircleJoinerAction:
        for turn in range(self.turns):
            if turn:
                await asyncio.sleep(self.deps.repeat_seconds * turn)
            answer = await first_answer(
                self._ask_at(address, number, question)
                for number, address in enumerate(self.addresses)
            )
            if answer is None:
                continue
            with suppress(PeerError):
                return self.joining.receive(answer)
        raise NobodyAnswersError(self.nobody)

    async def _ask_at(
        self, address: Address, number: int, question: bytes
    ) -> bytes | None:
        await asyncio.sleep(number * STAGGER_SECONDS)
        try:
            return await self.deps.post(address, HANDLER_NAME, question)
        except PostError:
            return None


def _question(
    ticket: Ticket, who: CircleIdentity, founding: Statement, card: bytes
) -> CircleJoinRequest:
    applicant = apply_to_circle(who.author, founding.space)
    return CircleJoinRequest(
        secret=ticket.secret,
        nonce=bytes(16),
        public_key=applicant.public_key,
        hpke_key=applicant.hpke_key,
        name=applicant.name,
        consent=applicant.consent,
        card=card,
        provisioning=None,
        number=0,
    )


def _addresses(ticket: Ticket) -> list[Address]:
    addresses: list[Address] = []
    for text in ticket.addresses:
        with suppress(InvalidError):
            addresses.append(parse_address(text))
    return addresses


_FOREIGN: Final = Message(
    "circle_join.unknown_circle_format",
    "it is for a kind of circle that this version of Fractality does not support",
)
_NOBODY: Final = Message(
    "circle_join.no_answer",
    "The device that gave this invitation does not answer. It has to be running, and"
    " to be reachable from here at one of the addresses that the invitation names."
    " From another network, ask for a new one, made with “Connect over the internet”"
    " turned on.",
)
_NOTHING_KEPT: Final = Message(
    "circle_join.nothing_kept", "Nothing was kept on this device; try again later."
)
