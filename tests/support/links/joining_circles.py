"""A joiner and an inviter in memory, with keys and dice of the test's own."""

import hashlib
from collections.abc import Callable
from dataclasses import dataclass, field
from itertools import count
from typing import Final

from crdt.errors import PeerError
from crdt.keys.crypto import SigningKey, hpke_public_key
from transport.pairing.circle_joining import (
    ApplicantStatus,
    ApplicantVerdict,
    AskCircle,
    CircleJoiner,
    CircleJoinerAction,
    CircleJoinFailed,
    CircleProvisioningCache,
    InvitingCircle,
    IssuedTicket,
    ProvisioningReceived,
    verdict,
)
from transport.pairing.circle_messages import (
    CircleJoinFault,
    CircleJoinRefused,
    CircleJoinRequest,
    CircleProvisioning,
    open_request,
    seal_answer,
)
from transport.pairing.circle_ticket import Ticket

FOUNDING: Final = b"what founded the circle"
INVITER_HPKE_SEED: Final = b"I" * 32
JOINER_HPKE_SEED: Final = b"J" * 32
SECRET: Final = b"s" * 16
TICKET: Final = Ticket(
    founding=FOUNDING,
    public_key=SigningKey(b"i" * 32).public_key,
    hpke_key=hpke_public_key(INVITER_HPKE_SEED),
    secret=SECRET,
    expires_ms=1_790_000_000_000,
    addresses=("192.0.2.7:7374", "[2001:db8::7]:7374"),
)
APPLICANT: Final = CircleJoinRequest(
    secret=SECRET,
    nonce=bytes(16),
    public_key=SigningKey(b"j" * 32).public_key,
    hpke_key=hpke_public_key(JOINER_HPKE_SEED),
    name="member-4a4a",
    consent=b"c" * 64,
    card=b"where the joiner is",
    provisioning=None,
    number=0,
)
GOOD: Final = IssuedTicket(1, TICKET.expires_ms)
HOST: Final = InvitingCircle(persons=2, is_open=True, is_paused=False)


def dice(seed: str) -> Callable[[int], bytes]:
    """Return randomness that a seed alone determines."""
    numbers = count()
    return lambda size: hashlib.shake_256(f"{seed} {next(numbers)}".encode()).digest(
        size
    )


def provisioning(statements: int = 3, size: int = 100) -> CircleProvisioning:
    """Return provisioning data of so many statements."""
    return CircleProvisioning(
        tuple(bytes([number % 256]) * size for number in range(statements)),
        (b"a card", b"another"),
    )


def joining(ticket: Ticket = TICKET, seed: str = "joiner") -> CircleJoiner:
    """Return a try to join."""
    return CircleJoiner(ticket, APPLICANT, JOINER_HPKE_SEED, dice(seed))


@dataclass
class Inviter:
    """Answers as the contract of the page says, with a roster that is a set."""

    provisioning: CircleProvisioning = field(default_factory=provisioning)
    invitation: IssuedTicket = GOOD
    host: InvitingCircle = HOST
    now_ms: int = 0
    members: set[bytes] = field(default_factory=set)
    gone: set[bytes] = field(default_factory=set)
    provisioning_cache: CircleProvisioningCache = field(
        default_factory=CircleProvisioningCache
    )
    questions: list[CircleJoinRequest] = field(default_factory=list)

    def answer(self, sealed: bytes) -> bytes | None:
        """Return the answer to a sealed question, None for silence."""
        try:
            question = open_request(TICKET.circle, INVITER_HPKE_SEED, sealed)
        except PeerError:
            return None
        self.questions.append(question)
        known = self.invitation if question.secret == SECRET else None
        found = verdict(known, self.standing(question), self.host, self.now_ms)
        match found:
            case ApplicantVerdict.SILENCE:
                return None
            case CircleJoinFault():
                return seal_answer(TICKET.circle, question, CircleJoinRefused(found))
            case ApplicantVerdict.ADMIT:
                self.members.add(question.public_key)
                left = self.invitation.uses_left - 1
                self.invitation = IssuedTicket(left, self.invitation.expires_ms)
            case ApplicantVerdict.GIVE:
                pass
        piece = self.provisioning_cache.piece(question, lambda: self.provisioning)
        return seal_answer(TICKET.circle, question, piece)

    def standing(self, question: CircleJoinRequest) -> ApplicantStatus:
        """Return what somebody is who asks."""
        if question.public_key in self.gone:
            return ApplicantStatus.GONE
        is_member = question.public_key in self.members
        return ApplicantStatus.MEMBER if is_member else ApplicantStatus.STRANGER


def carry(
    joiner: CircleJoiner, inviter: Inviter
) -> ProvisioningReceived | CircleJoinFailed:
    """Carry one try to its end."""
    action: CircleJoinerAction = joiner.start()
    while isinstance(action, AskCircle):
        answer = inviter.answer(action.message)
        assert answer is not None
        action = joiner.receive(answer)
    return action
