"""The inviter's side of pairing, as a state machine: one code, five tries, ten minutes.

Specification: docs/protocol/pairing.md. Rules of this file:

1. Every valid first message of an attempt counts as a try, because the answer tells
   whether its guess of the code was right. The try counts before the code is used.
2. Nothing secret is sent before the joiner has proved that it has the key.
3. A repeated request gets the same answer again, because answers may be lost.
4. Each address has only a share of the tries, so that a single one cannot use up all.
5. If an added device does not confirm that it has everything, it is removed again. By
   rule 4 of `transport.pairing.joiner` it has kept nothing.
"""

from collections.abc import Mapping, Sequence
from enum import Enum, auto
from typing import Final, assert_never

import msgspec

from crdt.errors import MalformedError
from crdt.keys.crypto import Randomness
from crdt.roster.member_names import member_of
from transport.pairing.messages import (
    ATTEMPT_BYTES,
    Confirm,
    DeviceProvisioning,
    Fetch,
    Finish,
    GrantProvisioning,
    Introduce,
    JoinerMessage,
    Newcomer,
    PairingFarewell,
    PairingFault,
    PairingHello,
    Proposal,
    Propose,
    ProvisioningPiece,
    Receipt,
    Refuse,
    Welcome,
    decode_content,
    decode_joiner_message,
    encode,
    encode_content,
    protocol_fault,
    split_provisioning,
)
from transport.pairing.pairing_code import PairingCode
from transport.pairing.password_agreement import (
    PasswordAgreement,
    check_joiner_message,
)
from transport.pairing.transcript import PairingTranscript
from transport.protocol import OtherProtocolError
from transport.rate_limit import TokenBuckets

MAX_TRIES: Final = 5
MAX_TRIES_PER_ADDRESS: Final = 2
"""First messages of one address that are examined, valid or not."""
LIFETIME_MS: Final = 10 * 60 * 1000
FINISH_MS: Final = 2 * 60 * 1000
"""How long an added device may take to confirm that it has everything."""


class InvitationState(Enum):
    """The state of an invitation."""

    OPEN = auto()
    ADDED = auto()
    """A device was added, and has not yet confirmed that it has everything."""
    JOINED = auto()
    ENDED = auto()


class _Step(Enum):
    WELCOMED = auto()
    PROPOSED = auto()
    ADMITTING = auto()
    GRANTED = auto()
    OVER = auto()


_EXPECTED: Final[Mapping[_Step, tuple[type[JoinerMessage], ...]]] = {
    _Step.WELCOMED: (Confirm,),
    _Step.PROPOSED: (Introduce,),
    _Step.GRANTED: (Fetch, Finish),
}
"""The requests allowed in each step, besides `Refuse`. All others are dropped."""


class Reply(msgspec.Struct, frozen=True):
    """Send this answer."""

    message: bytes


class Admit(msgspec.Struct, frozen=True):
    """Add the device to the roster. Then call `admitted` or `rejected`."""

    newcomer: Newcomer


class RemoveNewcomer(msgspec.Struct, frozen=True):
    """Remove the added device from the roster; then send the answer, if any."""

    newcomer: Newcomer
    message: bytes | None


type InviterAction = Reply | Admit | RemoveNewcomer


class _Attempt(msgspec.Struct):
    transcript: PairingTranscript
    request: bytes
    """The last request that was answered."""
    answer: bytes
    step: _Step = _Step.OVER
    pieces: Sequence[bytes] = ()
    """The pieces of the sealed provisioning data, once the device is added."""

    def note_answer(self, step: _Step, answer: bytes) -> bytes:
        """Store the answer, for repeated requests, and return it."""
        self.step, self.answer = step, answer
        return answer


class DeviceInvitation(msgspec.Struct):
    """One invitation. Its inputs are the messages of joiners, time, and its person.

    All methods take `now_ms` from the same clock, in milliseconds.
    """

    code: PairingCode
    proposal: Proposal
    randomness: Randomness
    opened_ms: int
    state: InvitationState = InvitationState.OPEN
    cause: PairingFault | None = None
    """Why the invitation ended. While it is open, why the last attempt failed; None as
    soon as another one begins."""
    newcomer: Newcomer | None = None
    """The device that is being admitted, or was."""
    _attempts: dict[bytes, _Attempt] = {}
    _shares: TokenBuckets[str] = msgspec.field(
        default_factory=lambda: TokenBuckets(MAX_TRIES_PER_ADDRESS, per_second=0)
    )
    _admitting: bytes | None = None
    _added_ms: int = 0

    @property
    def expires_ms(self) -> int:
        return self.opened_ms + LIFETIME_MS

    @property
    def due_ms(self) -> int | None:
        """When `expire` must be called, None if nothing is awaited."""
        match self.state:
            case InvitationState.OPEN:
                return self.expires_ms
            case InvitationState.ADDED:
                return self._added_ms + FINISH_MS
            case InvitationState.JOINED | InvitationState.ENDED:
                return None

    @property
    def tries_left(self) -> int:
        """How many attempts may still begin."""
        return MAX_TRIES - len(self._attempts)

    def receive(self, message: bytes, source: str, now_ms: int) -> InviterAction:
        """Handle a joiner's message; tries are limited per `source` address.

        Raises a `PeerError` if the message is dropped. It may have counted as a try.
        """
        try:
            request = decode_joiner_message(message)
        except OtherProtocolError as error:
            if self.state is InvitationState.OPEN:
                self.cause = protocol_fault(error)
            # The joiner reads only the first byte of this answer.
            return Reply(encode(Refuse(bytes(ATTEMPT_BYTES), PairingFault.FAILED)))
        attempt = self._attempts.get(request.attempt)
        if attempt is not None and attempt.request == message:
            return Reply(attempt.answer)
        if self.state is InvitationState.OPEN and now_ms >= self.expires_ms:
            self._end(PairingFault.EXPIRED)
        if isinstance(request, PairingHello):
            return self._handle_hello(request, message, source, now_ms)
        if attempt is None:
            raise MalformedError(_OUT_OF_TURN)
        if isinstance(request, Refuse):
            return self._handle_refuse(attempt, request, message)
        if type(request) not in _EXPECTED.get(attempt.step, ()):
            raise MalformedError(_OUT_OF_TURN)
        if self.state is InvitationState.ENDED or (
            self.state is not InvitationState.OPEN
            and request.attempt != self._admitting
        ):
            return self._refuse(
                request.attempt, message, self.cause or PairingFault.TAKEN
            )
        return self._handle(attempt, request, message)

    def admitted(self, provisioning: DeviceProvisioning, now_ms: int) -> bytes:
        """Return the answer for a joiner whose device was durably added."""
        attempt, name = self._attempt_to_admit()
        sealed = attempt.transcript.seal("inviter", encode_content(provisioning))
        attempt.transcript.add(sealed)
        attempt.pieces = split_provisioning(sealed)
        self.state, self._added_ms = InvitationState.ADDED, now_ms
        grant = GrantProvisioning(name, len(attempt.pieces), attempt.pieces[0])
        return attempt.note_answer(_Step.GRANTED, encode(grant))

    def rejected(self, cause: PairingFault) -> bytes:
        """Return the answer for a joiner whose device was not added."""
        attempt, name = self._attempt_to_admit()
        self._admitting = self.newcomer = None
        return self._refuse(name, attempt.request, cause).message

    def expire(self, now_ms: int) -> RemoveNewcomer | None:
        """If it is time, end the invitation or remove a device that did not confirm."""
        if self.state is InvitationState.OPEN and now_ms >= self.expires_ms:
            self._end(PairingFault.EXPIRED)
        if self.state is not InvitationState.ADDED or now_ms < (self.due_ms or 0):
            return None
        return self._remove_newcomer(None)

    def cancel(self) -> None:
        """End the invitation, unless a device was already added."""
        if self.state is InvitationState.OPEN:
            self._end(PairingFault.CANCELLED)

    def _handle_hello(
        self, hello: PairingHello, message: bytes, source: str, now_ms: int
    ) -> InviterAction:
        self._end_if_spent()
        if self.state is not InvitationState.OPEN:
            cause = self.cause or PairingFault.TAKEN
            return Reply(encode(Refuse(hello.attempt, cause)))
        if hello.attempt in self._attempts:
            raise MalformedError(_OUT_OF_TURN)
        if not self.tries_left or not self._shares.take(source, now_ms):
            return Reply(encode(Refuse(hello.attempt, PairingFault.SPENT)))
        check_joiner_message(hello.agreement)
        self.cause = None
        transcript = PairingTranscript()
        # The try counts before the code is used, so no failure gives a free guess.
        attempt = self._attempts[hello.attempt] = _Attempt(
            transcript,
            message,
            encode(Refuse(hello.attempt, PairingFault.WRONG_CODE)),
        )
        agreement = PasswordAgreement("inviter", self.code.password, self.randomness)
        transcript.agree(agreement.finish(hello.agreement))
        transcript.add(message)
        transcript.add(agreement.message)
        confirmation = transcript.confirmation("inviter")
        transcript.add(confirmation)
        welcome = Welcome(hello.attempt, agreement.message, confirmation)
        return Reply(attempt.note_answer(_Step.WELCOMED, encode(welcome)))

    def _handle(
        self,
        attempt: _Attempt,
        request: Confirm | Introduce | Fetch | Finish,
        message: bytes,
    ) -> InviterAction:
        match request:
            case Confirm():
                return self._handle_confirm(attempt, request, message)
            case Introduce():
                return self._handle_introduce(attempt, request, message)
            case Fetch():
                return _handle_fetch(attempt, request)
            case Finish():
                return self._handle_finish(attempt, request, message)
            case _:
                assert_never(request)

    def _handle_confirm(
        self, attempt: _Attempt, request: Confirm, message: bytes
    ) -> InviterAction:
        if not attempt.transcript.confirms("joiner", request.confirmation):
            return self._refuse(request.attempt, message, PairingFault.WRONG_CODE)
        attempt.transcript.add(message)
        attempt.request = message
        sealed = attempt.transcript.seal("inviter", encode_content(self.proposal))
        attempt.transcript.add(sealed)
        answer = encode(Propose(request.attempt, sealed))
        return Reply(attempt.note_answer(_Step.PROPOSED, answer))

    def _handle_introduce(
        self, attempt: _Attempt, request: Introduce, message: bytes
    ) -> InviterAction:
        plain = attempt.transcript.open("joiner", request.sealed)
        newcomer = decode_content(plain, Newcomer)
        if newcomer.role != self.proposal.role or (
            newcomer.role and member_of(newcomer.name) != self.proposal.member
        ):
            return self._refuse(request.attempt, message, PairingFault.CLASH)
        if self._admitting is not None:
            return self._refuse(request.attempt, message, PairingFault.TAKEN)
        attempt.transcript.add(message)
        attempt.request, attempt.step = message, _Step.ADMITTING
        self._admitting, self.newcomer = request.attempt, newcomer
        return Admit(newcomer)

    def _handle_finish(
        self, attempt: _Attempt, request: Finish, message: bytes
    ) -> InviterAction:
        plain = attempt.transcript.open("joiner", request.sealed)
        receipt = decode_content(plain, Receipt)
        attempt.transcript.add(message)
        attempt.request = message
        sealed = attempt.transcript.seal("inviter", b"")
        answer = encode(PairingFarewell(request.attempt, sealed))
        attempt.note_answer(_Step.OVER, answer)
        if not receipt.is_kept:
            return self._remove_newcomer(answer)
        self.state, self.cause = InvitationState.JOINED, None
        return Reply(answer)

    def _handle_refuse(
        self, attempt: _Attempt, request: Refuse, message: bytes
    ) -> InviterAction:
        """End the attempt as the joiner says. The message may be forged."""
        if attempt.step not in {_Step.WELCOMED, _Step.PROPOSED}:
            raise MalformedError(_OUT_OF_TURN)
        return self._refuse(request.attempt, message, request.cause)

    def _refuse(self, name: bytes, message: bytes, cause: PairingFault) -> Reply:
        attempt = self._attempts[name]
        attempt.request = message
        if self.state is InvitationState.OPEN:
            self.cause = cause
        answer = attempt.note_answer(_Step.OVER, encode(Refuse(name, cause)))
        self._end_if_spent()
        return Reply(answer)

    def _attempt_to_admit(self) -> tuple[_Attempt, bytes]:
        name = self._admitting
        attempt = None if name is None else self._attempts[name]
        if name is None or attempt is None or attempt.step is not _Step.ADMITTING:
            msg = "no device is waiting to be admitted"
            raise ValueError(msg)
        return attempt, name

    def _remove_newcomer(self, answer: bytes | None) -> RemoveNewcomer:
        newcomer = self.newcomer
        if newcomer is None:
            msg = "no device was admitted"
            raise ValueError(msg)
        self._end(PairingFault.FAILED)
        return RemoveNewcomer(newcomer, answer)

    def _end_if_spent(self) -> None:
        """End the invitation if no attempt may begin and none is under way."""
        if (
            self.state is InvitationState.OPEN
            and not self.tries_left
            and all(each.step is _Step.OVER for each in self._attempts.values())
        ):
            self._end(PairingFault.SPENT)

    def _end(self, cause: PairingFault) -> None:
        self.state, self.cause = InvitationState.ENDED, cause


def _handle_fetch(attempt: _Attempt, request: Fetch) -> Reply:
    if request.number >= len(attempt.pieces):
        raise MalformedError(_OUT_OF_TURN)
    piece = ProvisioningPiece(
        request.attempt, request.number, attempt.pieces[request.number]
    )
    return Reply(encode(piece))


_OUT_OF_TURN: Final = "A message of a pairing came out of turn; it was dropped."
