"""The format of envelopes: signed, encrypted batches of changes that devices exchange.

Specification: docs/protocol/envelope.md. Rules of this file:

1. Each envelope has one valid encoding. So a hash or signature of the bytes is also one
   of the values.
2. A key encrypts only one envelope, as it is derived from a fresh random salt and from
   the place of the envelope. So the nonce can be constant.
3. A received envelope is checked in this order: `decode`, membership of the device,
   `check_next`, `verify`, `open_payload`. The cheap checks come first.
"""

import hashlib
from typing import Annotated, Final, Literal

import msgspec

from crdt.decoding import Bytes16, Bytes32, Bytes64, read_record
from crdt.envelopes.payload import Payload, decode_payload, encode_payload
from crdt.envelopes.sealed_record import (
    SALT_BYTES,
    ClearFields,
    open_record,
    seal_record,
    verify_record,
)
from crdt.errors import ForgedError, InvalidError, MalformedError
from crdt.ids import DeviceId, SpaceId
from crdt.keys.crypto import Domain, SigningKey, derive
from crdt.keys.space_keys import EpochKey
from crdt.vectors import MAX_SEQUENCE, NO_HASH
from fractality_client.messages import Message

VERSION: Final = 1
MAX_ENVELOPE_BYTES: Final = 6 * 1024 * 1024
_NAME: Final = "An envelope"


class _Wire(msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True):
    version: Literal[1]
    space: Bytes16
    device: Bytes16
    sequence: Annotated[int, msgspec.Meta(ge=1, le=MAX_SEQUENCE)]
    previous: Bytes32
    epoch_key_id: Bytes16
    salt: Bytes32
    sealed: bytes
    signature: Bytes64


class EnvelopeHeader(msgspec.Struct, frozen=True):
    """The place of an envelope in its chain, which is not encrypted."""

    space: SpaceId
    device: DeviceId
    sequence: int
    """Counts this device's envelopes in this space from 1."""
    previous: bytes
    """Hash of the device's envelope before this one, `NO_HASH` for the first."""
    epoch_key_id: bytes


class Envelope(msgspec.Struct, frozen=True):
    """A decoded envelope. Its author is unproven until `verify`."""

    header: EnvelopeHeader
    salt: bytes
    sealed: bytes
    """Ciphertext and tag."""
    encoded: bytes
    """The bytes from which it was decoded."""


def seal(
    header: EnvelopeHeader,
    payload: Payload,
    epoch: EpochKey,
    device_key: SigningKey,
    salt: bytes,
) -> bytes:
    """Encrypt, sign and encode an envelope with `payload`.

    `salt` is 32 fresh random bytes. Never use one twice: two envelopes could get the
    same key. Raises `InvalidError` if the changes are too large for one envelope.
    """
    if header.epoch_key_id != epoch.id or len(salt) != SALT_BYTES:
        msg = "the header names another epoch key, or the salt is not 32 bytes"
        raise ValueError(msg)
    encoded = seal_record(
        _clear(header, salt),
        encode_payload(payload),
        _envelope_key(header, epoch, salt),
        Domain.ENVELOPE,
        device_key,
    )
    if len(encoded) > MAX_ENVELOPE_BYTES:
        detail = Message(
            "change.too_large",
            "must be a change of at most {limit} MiB",
            limit=MAX_ENVELOPE_BYTES // 2**20,
        )
        raise InvalidError("changes", detail)
    return encoded


def decode(encoded: bytes) -> Envelope:
    """Decode an envelope without any cryptography, or raise `MalformedError`."""
    wire = read_record(
        _DECODER, encoded, _NAME, version=VERSION, max_bytes=MAX_ENVELOPE_BYTES
    )
    if (wire.sequence == 1) != (wire.previous == NO_HASH):
        detail = "An envelope contradicts itself about being the first; it was dropped."
        raise MalformedError(detail)
    header = EnvelopeHeader(
        space=SpaceId(wire.space),
        device=DeviceId(wire.device),
        sequence=wire.sequence,
        previous=wire.previous,
        epoch_key_id=wire.epoch_key_id,
    )
    return Envelope(header, wire.salt, wire.sealed, encoded)


def verify(envelope: Envelope, device_public_key: bytes) -> None:
    """Raise `ForgedError` unless the owner of the key signed the envelope."""
    device = envelope.header.device
    verify_record(_NAME, envelope.encoded, Domain.ENVELOPE, device, device_public_key)


def open_payload(envelope: Envelope, epoch: EpochKey) -> Payload:
    """Decrypt and decode the payload of a verified envelope.

    Raises `ForgedError` if it was not encrypted with this epoch key for this place, and
    `MalformedError` if the payload breaks its format.
    """
    header, salt = envelope.header, envelope.salt
    if header.epoch_key_id != epoch.id:
        # AES-GCM is not key-committing: one ciphertext can open under two chosen keys.
        detail = "An envelope needs another epoch key than the given one."
        raise ForgedError(detail)
    key = _envelope_key(header, epoch, salt)
    return decode_payload(open_record(_clear(header, salt), envelope.sealed, key))


def envelope_hash(encoded: bytes) -> bytes:
    """Return the SHA-256 that the next envelope of the device contains."""
    return hashlib.sha256(encoded).digest()


def _clear(header: EnvelopeHeader, salt: bytes) -> ClearFields:
    return (
        VERSION,
        header.space,
        header.device,
        header.sequence,
        header.previous,
        header.epoch_key_id,
        salt,
    )


def _envelope_key(header: EnvelopeHeader, epoch: EpochKey, salt: bytes) -> bytes:
    place = header.space + header.device + header.sequence.to_bytes(8)
    return derive(epoch.secret, "envelope key", context=place, salt=salt)


_DECODER: Final = msgspec.msgpack.Decoder(_Wire)
