"""The joiner's side of pairing, as a state machine that asks the inviter.

Specification: docs/protocol/pairing.md. Rules of this file:

1. One typed code allows one attempt. A guesser has to start again with a new one.
2. Nothing is sealed for the inviter before it has proved that it has the key.
3. The caller checks the provisioning data before keeping anything of it.
4. The device exists only after the inviter has answered `Finish`. Until then, and if
   anything fails, the caller deletes the provisioning data.
"""

from collections.abc import Mapping
from enum import Enum, auto
from typing import Final, assert_never

import msgspec

from crdt.errors import MalformedError
from crdt.keys.crypto import Randomness
from transport.pairing.messages import (
    Confirm,
    DeviceProvisioning,
    Fetch,
    Finish,
    GrantProvisioning,
    Introduce,
    InviterMessage,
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
    decode_inviter_message,
    encode,
    encode_content,
    protocol_fault,
)
from transport.pairing.pairing_code import PairingCode
from transport.pairing.password_agreement import PasswordAgreement
from transport.pairing.transcript import PairingTranscript
from transport.protocol import OtherProtocolError


class JoinerState(Enum):
    """The answer that the joiner waits for."""

    WELCOME = auto()
    PROPOSE = auto()
    GRANT = auto()
    PIECE = auto()
    FAREWELL = auto()
    NOTHING = auto()


_EXPECTED: Final[Mapping[JoinerState, type[InviterMessage]]] = {
    JoinerState.WELCOME: Welcome,
    JoinerState.PROPOSE: Propose,
    JoinerState.GRANT: GrantProvisioning,
    JoinerState.PIECE: ProvisioningPiece,
    JoinerState.FAREWELL: PairingFarewell,
}


class AskInviter(msgspec.Struct, frozen=True):
    """Send this message to the inviter, and pass the answer to `receive`."""

    message: bytes


class Consent(msgspec.Struct, frozen=True):
    """Create a device that consents to the proposal, and call `introduce` with it."""

    proposal: Proposal


class CheckProvisioning(msgspec.Struct, frozen=True):
    """Check the provisioning data, store it durably, and call `finish`."""

    provisioning: DeviceProvisioning


class JoinedSpace(msgspec.Struct, frozen=True):
    """The inviter has confirmed: the new device may start."""


class JoinFailed(msgspec.Struct, frozen=True):
    """The attempt failed. Send the message to the inviter, if there is one."""

    cause: PairingFault
    message: bytes | None = None


type JoinerAction = AskInviter | Consent | CheckProvisioning | JoinedSpace | JoinFailed


class Joiner:
    """One attempt to join. Its inputs are the answers of the inviter."""

    def __init__(
        self, code: PairingCode, attempt: bytes, randomness: Randomness
    ) -> None:
        """Take the code, and 16 fresh random bytes that identify this attempt."""
        self._attempt = attempt
        self._agreement = PasswordAgreement("joiner", code.password, randomness)
        self._transcript = PairingTranscript()
        self.waiting = JoinerState.NOTHING
        self._pieces: list[bytes] = []
        self._piece_count = 0

    def start(self) -> AskInviter:
        """Return the first message."""
        return self._ask(
            PairingHello(self._attempt, self._agreement.message), JoinerState.WELCOME
        )

    def receive(self, message: bytes) -> JoinerAction:
        """Handle the answer to the last message.

        Raises a `PeerError` if the answer is invalid. That ends the attempt.
        """
        waiting, self.waiting = self.waiting, JoinerState.NOTHING
        try:
            answer = decode_inviter_message(message)
        except OtherProtocolError as error:
            return JoinFailed(protocol_fault(error))
        if isinstance(answer, Refuse):
            if answer.attempt != self._attempt:
                raise MalformedError(_OUT_OF_TURN)
            return JoinFailed(answer.cause)
        if _EXPECTED.get(waiting) is not type(answer):
            raise MalformedError(_OUT_OF_TURN)
        if answer.attempt != self._attempt:
            raise MalformedError(_OUT_OF_TURN)
        match answer:
            case Welcome():
                return self._handle_welcome(answer)
            case Propose():
                plain = self._open(answer.sealed)
                return Consent(decode_content(plain, Proposal))
            case GrantProvisioning():
                self._piece_count = answer.pieces
                return self._add_piece(answer.piece)
            case ProvisioningPiece():
                if answer.number != len(self._pieces):
                    raise MalformedError(_OUT_OF_TURN)
                return self._add_piece(answer.piece)
            case PairingFarewell():
                self._open(answer.sealed)
                return JoinedSpace()
            case _:
                assert_never(answer)

    def introduce(self, newcomer: Newcomer) -> AskInviter:
        """Return the message that introduces this device and asks for its admission."""
        sealed = self._transcript.seal("joiner", encode_content(newcomer))
        return self._ask(Introduce(self._attempt, sealed), JoinerState.GRANT)

    def refuse(self, cause: PairingFault) -> bytes:
        """Return the message that ends the attempt before the device is added."""
        return encode(Refuse(self._attempt, cause))

    def finish(self, *, is_kept: bool) -> AskInviter:
        """Return the message that tells whether the data is complete and stored."""
        receipt = encode_content(Receipt(is_kept))
        sealed = self._transcript.seal("joiner", receipt)
        return self._ask(Finish(self._attempt, sealed), JoinerState.FAREWELL)

    def _handle_welcome(self, welcome: Welcome) -> JoinerAction:
        self._transcript.agree(self._agreement.finish(welcome.agreement))
        self._transcript.add(welcome.agreement)
        if not self._transcript.confirms("inviter", welcome.confirmation):
            refusal = Refuse(self._attempt, PairingFault.WRONG_CODE)
            return JoinFailed(PairingFault.WRONG_CODE, encode(refusal))
        self._transcript.add(welcome.confirmation)
        confirmation = self._transcript.confirmation("joiner")
        return self._ask(Confirm(self._attempt, confirmation), JoinerState.PROPOSE)

    def _add_piece(self, piece: bytes) -> JoinerAction:
        self._pieces.append(piece)
        number = len(self._pieces)
        if number < self._piece_count:
            self.waiting = JoinerState.PIECE
            return AskInviter(encode(Fetch(self._attempt, number)))
        plain = self._open(b"".join(self._pieces))
        return CheckProvisioning(decode_content(plain, DeviceProvisioning))

    def _open(self, sealed: bytes) -> bytes:
        plain = self._transcript.open("inviter", sealed)
        self._transcript.add(sealed)
        return plain

    def _ask(
        self,
        request: PairingHello | Confirm | Introduce | Finish,
        waiting: JoinerState,
    ) -> AskInviter:
        message = encode(request)
        self._transcript.add(message)
        self.waiting = waiting
        return AskInviter(message)


_OUT_OF_TURN: Final = "An answer of the inviter does not fit the message."
