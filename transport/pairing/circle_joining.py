"""Joining a circle by a ticket: the inviter's decisions, the joiner's state machine.

Specification: docs/protocol/circle-joining.md. Rules of this file:

1. A request without the secret of a ticket gets no answer at all.
2. A member who asks again gets the same answer as a newcomer, and no use of the ticket
   is counted: the first answer may have been lost.
3. The joiner keeps nothing of incomplete provisioning data.
"""

from collections import OrderedDict
from collections.abc import Callable, Mapping
from enum import Enum
from typing import Final, assert_never

import msgspec

from crdt.errors import FractalityError, MalformedError
from crdt.ids import CircleId
from fractality_client.messages import Message
from transport.pairing.circle_messages import (
    MAX_PIECES,
    NONCE_BYTES,
    PIECE_BYTES,
    CircleJoinFault,
    CircleJoinRefused,
    CircleJoinRequest,
    CircleProvisioning,
    CircleProvisioningPiece,
    decode_provisioning,
    encode_provisioning,
    open_answer,
    provisioning_hash,
    seal_request,
)
from transport.pairing.circle_ticket import Ticket

MAX_PERSONS: Final = 128
MAX_RESTARTS: Final = 3
"""How often the provisioning data may change during its download before
joining fails.
"""
MAX_CACHED: Final = 4
"""How many recent versions of the provisioning data the inviter caches."""


class ApplicantStatus(Enum):
    """Whether the applicant belongs to the circle."""

    STRANGER = "stranger"
    MEMBER = "member"
    GONE = "gone"
    """The applicant was removed or has left. Both are final."""


class IssuedTicket(msgspec.Struct, frozen=True):
    """The inviter's stored record of a ticket."""

    uses_left: int
    """Negative if the ticket was revoked."""
    expires_ms: int


class InvitingCircle(msgspec.Struct, frozen=True):
    """The state of the circle at the inviter."""

    persons: int
    """The number of members."""
    is_open: bool
    """Whether the inviter is still a member."""
    is_paused: bool


class ApplicantVerdict(Enum):
    """How the inviter reacts to a request that it does not refuse with a cause."""

    SILENCE = "silence"
    ADMIT = "admit"
    """Add the person, and count a use of the ticket in the same transaction."""
    GIVE = "give"
    """The person is a member already: send the provisioning data."""


def verdict(
    ticket: IssuedTicket | None,
    status: ApplicantStatus,
    circle: InvitingCircle,
    now_ms: int,
) -> ApplicantVerdict | CircleJoinFault:
    """Decide on a request to join a circle; `ticket` is None if its secret
    is unknown.
    """
    if ticket is None:
        return ApplicantVerdict.SILENCE
    if not circle.is_open:
        return CircleJoinFault.CLOSED
    if circle.is_paused:
        return CircleJoinFault.PAUSED
    match status:
        case ApplicantStatus.GONE:
            return CircleJoinFault.REMOVED
        case ApplicantStatus.MEMBER:
            return ApplicantVerdict.GIVE
        case ApplicantStatus.STRANGER:
            return _judge_stranger(ticket, circle, now_ms)
        case _:
            assert_never(status)


def _judge_stranger(
    ticket: IssuedTicket, circle: InvitingCircle, now_ms: int
) -> ApplicantVerdict | CircleJoinFault:
    if ticket.uses_left < 0:
        return CircleJoinFault.REVOKED
    if now_ms >= ticket.expires_ms:
        return CircleJoinFault.EXPIRED
    if ticket.uses_left < 1:
        return CircleJoinFault.USED_UP
    if circle.persons >= MAX_PERSONS:
        return CircleJoinFault.FULL
    return ApplicantVerdict.ADMIT


class CircleProvisioningCache:
    """Sends provisioning data in pieces, and keeps it unchanged while it is fetched."""

    def __init__(self) -> None:
        self._held: OrderedDict[bytes, bytes] = OrderedDict()

    def piece(
        self, request: CircleJoinRequest, fresh: Callable[[], CircleProvisioning]
    ) -> CircleProvisioningPiece:
        """Return the requested piece, or the first piece of new provisioning data.

        Raises `ProvisioningTooLargeError`.
        """
        name, number = request.provisioning, request.number
        encoded = b"" if name is None else self._held.get(name, b"")
        if name is None or number * PIECE_BYTES >= len(encoded):
            encoded, number = encode_provisioning(fresh()), 0
            # Only now: provisioning data can have 6 MB, and 512 pieces are asked for.
            name = provisioning_hash(encoded)
        self._held[name] = encoded
        self._held.move_to_end(name)
        while len(self._held) > MAX_CACHED:
            self._held.popitem(last=False)
        pieces = -(-len(encoded) // PIECE_BYTES)
        if pieces > MAX_PIECES:
            raise ProvisioningTooLargeError
        start = number * PIECE_BYTES
        return CircleProvisioningPiece(
            name, pieces, number, encoded[start : start + PIECE_BYTES]
        )


class ProvisioningTooLargeError(FractalityError):
    """The circle has more statements than a newcomer can be sent."""

    def __init__(self) -> None:
        super().__init__(
            Message(
                "circle_join.history_too_long",
                "The history of this circle is too long to be sent to a new member."
                " Nothing was changed. Create a new circle.",
            )
        )


class AskCircle(msgspec.Struct, frozen=True):
    """Send this sealed request to the inviter, and pass the answer to `receive`."""

    message: bytes


class ProvisioningReceived(msgspec.Struct, frozen=True):
    """The provisioning data is complete. Check it before keeping anything."""

    provisioning: CircleProvisioning


class CircleJoinFailed(msgspec.Struct, frozen=True):
    """The inviter refuses to admit this person."""

    cause: CircleJoinFault


type CircleJoinerAction = AskCircle | ProvisioningReceived | CircleJoinFailed


class CircleJoiner:
    """One attempt to join a circle."""

    def __init__(
        self,
        ticket: Ticket,
        applicant: CircleJoinRequest,
        hpke_seed: bytes,
        randomness: Callable[[int], bytes],
    ) -> None:
        """Begin with the person's request, and the seed of the key that opens answers.

        The nonce, provisioning data and number of `applicant` are replaced.
        """
        self._ticket = ticket
        self._hpke_seed = hpke_seed
        self._randomness = randomness
        self._request = applicant
        self._pieces: dict[int, bytes] = {}
        self._restarts = 0

    @property
    def circle(self) -> CircleId:
        """The circle to join."""
        return self._ticket.circle

    def start(self) -> AskCircle:
        """Return the first request.

        It may be sent again, to any address, until an answer comes. Raises
        `ForgedError` if the key in the ticket is invalid.
        """
        return self._ask(None, 0)

    def receive(self, sealed: bytes) -> CircleJoinerAction:
        """Handle the answer to the last request.

        Raises a `PeerError` if the answer is invalid: send the request again.
        """
        answer = open_answer(self.circle, self._hpke_seed, self._request, sealed)
        match answer:
            case CircleJoinRefused(cause):
                return CircleJoinFailed(cause)
            case CircleProvisioningPiece():
                return self._add_piece(answer)
            case _:
                assert_never(answer)

    def _add_piece(self, piece: CircleProvisioningPiece) -> CircleJoinerAction:
        wanted = self._request.provisioning, self._request.number
        if wanted != (piece.provisioning, piece.number):
            if piece.number != 0:
                raise MalformedError(_UNASKED)
            # This is the first piece of all, or of provisioning data that replaces the
            # former one.
            self._restarts += wanted[0] is not None
            self._pieces.clear()
            if self._restarts > MAX_RESTARTS:
                return CircleJoinFailed(CircleJoinFault.FAILED)
        self._pieces[piece.number] = piece.piece
        if piece.number + 1 < piece.pieces:
            return self._ask(piece.provisioning, piece.number + 1)
        return ProvisioningReceived(_join_pieces(self._pieces, piece))

    def _ask(self, provisioning: bytes | None, number: int) -> AskCircle:
        self._request = msgspec.structs.replace(
            self._request,
            nonce=self._randomness(NONCE_BYTES),
            provisioning=provisioning,
            number=number,
        )
        return AskCircle(
            seal_request(self.circle, self._ticket.hpke_key, self._request)
        )


def _join_pieces(
    pieces: Mapping[int, bytes], last: CircleProvisioningPiece
) -> CircleProvisioning:
    """Return the provisioning data that the pieces form, or raise `MalformedError`."""
    encoded = b"".join(pieces[number] for number in sorted(pieces))
    if len(pieces) != last.pieces or provisioning_hash(encoded) != last.provisioning:
        raise MalformedError(_UNASKED)
    return decode_provisioning(encoded)


_UNASKED: Final = Message(
    "circle_join.wrong_answer", "The inviter's answer does not fit the request."
)

REFUSAL_TEXTS: Final[Mapping[CircleJoinFault, str]] = {
    CircleJoinFault.EXPIRED: Message(
        "circle_join.ticket_expired",
        "This invitation has expired. Ask for another one.",
    ),
    CircleJoinFault.REVOKED: Message(
        "circle_join.ticket_revoked",
        "This invitation was revoked by the person who made it.",
    ),
    CircleJoinFault.USED_UP: Message(
        "circle_join.ticket_used_up",
        "This invitation has been used up. Ask for another one.",
    ),
    CircleJoinFault.FULL: Message(
        "circle_join.circle_full",
        "This circle has {limit} members, which is as many as a circle can have.",
        limit=MAX_PERSONS,
    ),
    CircleJoinFault.REMOVED: Message(
        "circle_join.former_member",
        "You were in this circle and have left it or were removed. That is final for"
        " this circle; nothing was changed.",
    ),
    CircleJoinFault.CLOSED: Message(
        "circle_join.inviter_gone",
        "The person who gave you this invitation is no longer in the circle. Ask"
        " another member for an invitation.",
    ),
    CircleJoinFault.PAUSED: Message(
        "circle_join.inviter_paused",
        "The device that issued this invitation is paused. Try again when it is no"
        " longer paused.",
    ),
    CircleJoinFault.FAILED: Message(
        "circle_join.inviter_failed",
        "The inviting device had an error and could not add you. Nothing was changed"
        " here. Try again; if that fails, ask for another invitation.",
    ),
}
"""The message shown to a refused applicant, by cause."""
