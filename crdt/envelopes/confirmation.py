"""Confirmations: a device's signed sync state, for peers that it never connects to.

Specification: docs/protocol/sync.md. A folder carries one as part of a manifest. For a
relay it is sealed and signed here, so that the relay can neither read nor make one.
"""

from typing import Annotated, Final, Literal

import msgspec

from crdt.decoding import Bytes16, Bytes32, read_msgpack
from crdt.ids import DeviceId, SpaceId
from crdt.keys.crypto import (
    SIGNATURE_BYTES,
    Domain,
    SigningKey,
    derive,
    device_id,
    open_once,
    seal_once,
    verify_signature,
)
from crdt.keys.space_keys import EpochKey
from crdt.vectors import MAX_SEQUENCE

MAX_CONFIRMATION_BYTES: Final = 32 * 1024
"""A vector of 1,024 devices fits, beside `MAX_LACKED` positions."""
MAX_LACKED: Final = 512
_NO_FORMAT: Final = "A confirmation does not follow its format; it was ignored."


class ConfirmedFiles(msgspec.Struct, frozen=True, array_like=True):
    """Which of the attachments in its graph a device has."""

    described: Bytes32
    """`digest_tag` of the SHA-256 of the sorted hashes of all these attachments."""
    keeps_all: bool
    lacked: Annotated[
        tuple[Annotated[int, msgspec.Meta(ge=0, lt=2**32)], ...],
        msgspec.Meta(max_length=MAX_LACKED),
    ]
    """The positions of the first hashes whose files it lacks. A full list says nothing
    about later positions."""


class Confirmation(msgspec.Struct, frozen=True, array_like=True):
    """A device's durable version vector, roster and graph digest at one moment."""

    time_ms: Annotated[int, msgspec.Meta(ge=0, le=2**53)]
    """By the confirming device's clock."""
    held: dict[
        Annotated[DeviceId, msgspec.Meta(min_length=16, max_length=16)],
        Annotated[int, msgspec.Meta(ge=1, le=MAX_SEQUENCE)],
    ]
    roster: Bytes32
    """Fingerprint of the statements that it has accepted."""
    epoch: Bytes16
    digest: Bytes32 | None
    """`digest_tag` of its graph by the key of `epoch`; None if changes are unsealed."""
    files: ConfirmedFiles | None = None
    """None until the device has listed its attachments."""
    protocol: Annotated[int, msgspec.Meta(ge=1, le=255)] = 1
    """The protocol number of the confirming device."""

    def says_same(self, other: Confirmation | None) -> bool:
        """Whether two confirmations are equal apart from their times."""
        return other is not None and other == msgspec.structs.replace(
            self, time_ms=other.time_ms
        )


class SealedConfirmation(msgspec.Struct, frozen=True, array_like=True):
    """A confirmation as a relay keeps it, without its signature."""

    version: Literal[1]
    public_key: Bytes32
    epoch: Bytes16
    salt: Bytes32
    sealed: bytes

    @property
    def device(self) -> DeviceId:
        """The device that signed it."""
        return device_id(self.public_key)

    def opened(self, space: SpaceId, epoch: EpochKey) -> Confirmation:
        """Return its content, or raise `ForgedError` or `MalformedError`."""
        plain = open_once(_key(space, epoch, self.public_key, self.salt), self.sealed)
        return read_msgpack(_CONTENT, plain, _NO_FORMAT)


def digest_tag(epoch: EpochKey, digest: bytes) -> bytes:
    """Return a hash of the graph digest under the epoch key, for members to compare.

    A removed device knows the key of the digest itself, and could test its guesses
    about the graph. It lacks the key of the present epoch.
    """
    return derive(epoch.secret, "folder digest", context=digest)


def seal_confirmation(
    confirmation: Confirmation,
    space: SpaceId,
    epoch: EpochKey,
    signer: SigningKey,
    salt: bytes,
) -> bytes:
    """Return the bytes for a relay. `salt` is 32 fresh random bytes."""
    key = _key(space, epoch, signer.public_key, salt)
    sealed = seal_once(key, msgspec.msgpack.encode(confirmation))
    record = SealedConfirmation(1, signer.public_key, epoch.id, salt, sealed)
    signed = msgspec.msgpack.encode(record)
    return signed + signer.sign(Domain.CONFIRMATION, signed)


def read_confirmation(encoded: bytes) -> SealedConfirmation:
    """Return a confirmation that the device which it names has signed.

    Raises `MalformedError` or `ForgedError`. Whether the device is a member is up to
    the caller.
    """
    signed, signature = encoded[:-SIGNATURE_BYTES], encoded[-SIGNATURE_BYTES:]
    record = read_msgpack(_RECORD, signed, _NO_FORMAT)
    verify_signature(Domain.CONFIRMATION, record.public_key, signature, signed)
    return record


def _key(space: SpaceId, epoch: EpochKey, public_key: bytes, salt: bytes) -> bytes:
    return derive(epoch.secret, "confirmation", context=space + public_key, salt=salt)


_RECORD: Final = msgspec.msgpack.Decoder(SealedConfirmation)
_CONTENT: Final = msgspec.msgpack.Decoder(Confirmation)
