"""Signalling: signs, seals and checks the three messages of the link handshake.

Specification: docs/protocol/signalling.md. Rules of this file:

1. Its sender signs an offer or answer and seals it to the receiver. So a device that
   forwards it learns only its size.
2. The order of checks is: size, seal, format, receiver, roster, signature, clock. No
   connection is prepared before all of them have passed.
"""

import hashlib
from enum import IntEnum
from typing import Annotated, Final, Literal, Protocol

import msgspec

from crdt.decoding import Bytes16, Bytes32, Bytes64, read_msgpack
from crdt.errors import ForgedError, MalformedError, PeerError
from crdt.ids import DeviceId, format_id
from crdt.keys.crypto import Domain, device_id, open_sealed, seal_to, verify_signature
from crdt.keys.identity import Identity
from transport.links.description import Description, checked

MAX_SIGNAL_BYTES: Final = 4096
MAX_SKEW_MS: Final = 120_000
SESSION_BYTES: Final = 16
_OFFER_INFO: Final = b"fractality/1 offer to\0"
_ANSWER_INFO: Final = b"fractality/1 answer to\0"

type _TimeMs = Annotated[int, msgspec.Meta(ge=0, le=2**53)]


class _OfferBody(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True
):
    version: Literal[1]
    sender: Bytes16
    recipient: Bytes16
    session: Bytes16
    nonce: Bytes16
    time_ms: _TimeMs
    description: Description


class _AnswerBody(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True
):
    version: Literal[1]
    sender: Bytes16
    recipient: Bytes16
    offer_hash: Bytes32
    nonce: Bytes16
    description: Description


class _Signed(msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True):
    body: bytes
    signature: Bytes64


class SignallingMember(Protocol):
    """A device of the roster, as far as signalling needs it."""

    @property
    def device(self) -> DeviceId:
        """The id of the device."""

    @property
    def public_key(self) -> bytes:
        """The key that verifies its signatures."""

    @property
    def hpke_key(self) -> bytes:
        """The key to which messages for the device are sealed."""

    @property
    def is_removed(self) -> bool:
        """Whether the device was removed."""


class MemberLookup(Protocol):
    """A function that looks up devices in the roster."""

    def __call__(self, device: DeviceId, /) -> SignallingMember | None:
        """Return the member with this id, even if it was removed, or None."""


class StrangerError(PeerError):
    """The device is not in the roster, or was removed from it."""


class ClockSkewError(PeerError):
    """The clocks differ too much to tell whether an offer is new."""

    def __init__(self, device: DeviceId, skew_ms: int) -> None:
        ahead = "ahead of" if skew_ms > 0 else "behind"
        super().__init__(
            f"The clock of device {format_id(device)} is {_duration(skew_ms)} {ahead} "
            "ours. Set the wrong clock, and the devices will connect."
        )
        self.device = device
        self.skew_ms = skew_ms
        """The sender's time minus ours."""


class Offer(msgspec.Struct, frozen=True):
    """An offer that has passed all checks."""

    sender: SignallingMember
    session: bytes
    hash: bytes
    description: Description


class Answer(msgspec.Struct, frozen=True):
    """An answer to our offer that has passed all checks."""

    hash: bytes
    description: Description


class Sealed(msgspec.Struct, frozen=True):
    """A sealed message that is ready to send, and the hash of its content."""

    encoded: bytes
    hash: bytes


def seal_offer(
    me: Identity,
    peer: SignallingMember,
    description: Description,
    *,
    session: bytes,
    nonce: bytes,
    now_ms: int,
) -> Sealed:
    """Return the sealed offer to `peer`; session and nonce are 16 random bytes each."""
    body = _OfferBody(1, me.device, peer.device, session, nonce, now_ms, description)
    encoded = msgspec.msgpack.encode(body)
    return _seal(me, peer, Domain.OFFER, _OFFER_INFO, encoded)


def open_offer(me: Identity, member: MemberLookup, sealed: bytes, now_ms: int) -> Offer:
    """Check an offer and return it.

    Raises `MalformedError`, `ForgedError`, `StrangerError` or `ClockSkewError`.
    """
    signed = _open(me, _OFFER_INFO, sealed)
    body = read_msgpack(_OFFER_DECODER, signed.body, _COMPLAINT)
    sender = _sender(me, member, body.sender, body.recipient)
    verify_signature(Domain.OFFER, sender.public_key, signed.signature, signed.body)
    skew_ms = body.time_ms - now_ms
    if abs(skew_ms) > MAX_SKEW_MS:
        raise ClockSkewError(sender.device, skew_ms)
    return Offer(sender, body.session, _hash(signed.body), checked(body.description))


def seal_answer(
    me: Identity, offer: Offer, description: Description, *, nonce: bytes
) -> Sealed:
    """Return the sealed answer to an offer; the nonce is 16 random bytes."""
    peer = offer.sender
    body = _AnswerBody(1, me.device, peer.device, offer.hash, nonce, description)
    encoded = msgspec.msgpack.encode(body)
    return _seal(me, peer, Domain.ANSWER, _ANSWER_INFO, encoded)


def open_answer(
    me: Identity, peer: SignallingMember, offer_hash: bytes, sealed: bytes
) -> Answer:
    """Check the answer of `peer` to the offer with this hash, and return it.

    Raises `MalformedError`, `ForgedError` or `StrangerError`.
    """

    def only_peer(device: DeviceId, /) -> SignallingMember | None:
        return peer if device == peer.device else None

    signed = _open(me, _ANSWER_INFO, sealed)
    body = read_msgpack(_ANSWER_DECODER, signed.body, _COMPLAINT)
    _sender(me, only_peer, body.sender, body.recipient)
    if body.offer_hash != offer_hash:
        detail = (
            "A device answered a different offer than ours; the answer was ignored."
        )
        raise ForgedError(detail)
    verify_signature(Domain.ANSWER, peer.public_key, signed.signature, signed.body)
    return Answer(_hash(signed.body), checked(body.description))


class BindRole(IntEnum):
    """The role of the device that signs."""

    OFFERER = 0
    ANSWERER = 1


class LinkTranscript(msgspec.Struct, frozen=True):
    """Values that are equal at both ends unless somebody intercepts the connection."""

    offer_hash: bytes
    answer_hash: bytes
    exporter: bytes
    """32 bytes that only the two ends of this encrypted connection can derive."""

    def sign(self, me: Identity, role: BindRole) -> bytes:
        """Return our signature of this transcript, for the `Bind` message."""
        return me.signing_key().sign(Domain.BIND, self._statement(role))

    def verify(self, peer: SignallingMember, role: BindRole, signature: bytes) -> None:
        """Raise `ForgedError` unless `peer` signed this transcript in its role."""
        verify_signature(Domain.BIND, peer.public_key, signature, self._statement(role))

    def _statement(self, role: BindRole) -> bytes:
        """Return the bytes to sign; unambiguous, as each part has a fixed length."""
        return bytes([1, role]) + self.offer_hash + self.answer_hash + self.exporter


def _seal(
    me: Identity, peer: SignallingMember, domain: Domain, info: bytes, body: bytes
) -> Sealed:
    signed = _Signed(body, me.signing_key().sign(domain, body))
    encoded = msgspec.msgpack.encode(signed)
    sealed = seal_to(peer.hpke_key, info + peer.device, encoded)
    return Sealed(sealed, _hash(body))


def _open(me: Identity, info: bytes, sealed: bytes) -> _Signed:
    if len(sealed) > MAX_SIGNAL_BYTES:
        raise MalformedError(_COMPLAINT)
    plain = open_sealed(me.hpke_seed, info + me.device, sealed)
    return read_msgpack(_SIGNED_DECODER, plain, _COMPLAINT)


def _sender(
    me: Identity, member: MemberLookup, sender: bytes, recipient: bytes
) -> SignallingMember:
    """Return the claimed sender; the caller has to verify its signature.

    Raises `ForgedError` or `StrangerError`.
    """
    if recipient != me.device or sender == me.device:
        detail = "A message for another device arrived here; it was ignored."
        raise ForgedError(detail)
    found = member(DeviceId(sender))
    if found is None or found.is_removed:
        detail = "An unknown or removed device asked for a link; it was ignored."
        raise StrangerError(detail)
    if device_id(found.public_key) != sender:
        detail = "A device's id does not match its key; its message was ignored."
        raise ForgedError(detail)
    return found


def _hash(body: bytes) -> bytes:
    return hashlib.sha256(body).digest()


def _duration(milliseconds: int) -> str:
    minutes = abs(milliseconds) // 60_000
    if minutes < 120:
        return f"{minutes} min"
    return f"{minutes // 60} h" if minutes < 48 * 60 else f"{minutes // 1440} days"


_COMPLAINT: Final = "An offer or answer of a link is malformed; it was ignored."
_SIGNED_DECODER: Final = msgspec.msgpack.Decoder(_Signed)
_OFFER_DECODER: Final = msgspec.msgpack.Decoder(_OfferBody)
_ANSWER_DECODER: Final = msgspec.msgpack.Decoder(_AnswerBody)
