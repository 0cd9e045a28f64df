"""The format of checkpoints: encrypted, signed snapshots of a whole graph, in parts.

Specification: docs/protocol/checkpoint.md. The giver is the device that makes and sends
the checkpoint. Rules of this file:

1. Each part has one valid encoding, as envelopes have, and a key encrypts only one
   part.
2. A received part is checked in this order: `decode_part`, membership of the giver,
   place in the checkpoint, `verify_part`, `open_part`.
"""

from typing import Annotated, Final, Literal

import msgspec

from crdt.decoding import Bytes16, Bytes32, Bytes64, read_msgpack, read_record
from crdt.envelopes.envelope import MAX_ENVELOPE_BYTES
from crdt.envelopes.payload import (
    MAX_CHANGES,
    MAX_PAYLOAD_BYTES,
    Change,
    ImportedEnergy,
    check_changes,
    pack,
    unpack,
)
from crdt.envelopes.sealed_record import (
    SALT_BYTES,
    ClearFields,
    open_record,
    seal_record,
    verify_record,
)
from crdt.errors import ForgedError, InvalidError, MalformedError
from crdt.ids import FIRST_FORMER_CLIENT, SHARD_COUNT, DeviceId, SpaceId
from crdt.keys.crypto import Domain, SigningKey, derive
from crdt.keys.space_keys import EpochKey
from crdt.vectors import MAX_SEQUENCE
from fractality_client.messages import Message

VERSION: Final = 1
MAX_PART_BYTES: Final = MAX_ENVELOPE_BYTES
MAX_PARTS: Final = 2**31 - 1
MAX_HEADS: Final = 4096
MAX_EDITORS: Final = 16_384
MAX_WRITTEN: Final = 4096
CHECKPOINT_ID_BYTES: Final = 16
_NAME: Final = "A part of a checkpoint"

type _Salt = Annotated[
    bytes, msgspec.Meta(min_length=SALT_BYTES, max_length=SALT_BYTES)
]
type _Count = Annotated[int, msgspec.Meta(ge=0, le=2**53)]


class _Wire(msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True):
    version: Literal[1]
    space: Bytes16
    giver: Bytes16
    checkpoint: Bytes16
    number: Annotated[int, msgspec.Meta(ge=0, le=MAX_PARTS)]
    epoch_key_id: Bytes16
    salt: _Salt
    sealed: bytes
    signature: Bytes64


class CoveredChain(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True
):
    """The last envelope of a device that a checkpoint covers."""

    device: Bytes16
    sequence: Annotated[int, msgspec.Meta(ge=1, le=MAX_SEQUENCE)]
    hash: Bytes32


class CheckpointHeader(
    msgspec.Struct, frozen=True, array_like=True, tag=0, forbid_unknown_fields=True
):
    """A checkpoint's first part: the envelopes that it covers, and its size."""

    heads: Annotated[tuple[CoveredChain, ...], msgspec.Meta(max_length=MAX_HEADS)]
    nodes: _Count
    edges: _Count
    shards: Annotated[int, msgspec.Meta(ge=0, le=SHARD_COUNT)]
    """How many shards will follow."""


class CheckpointPiece(
    msgspec.Struct, frozen=True, array_like=True, tag=1, forbid_unknown_fields=True
):
    """A checkpoint part with graph content: shards, bodies and energy."""

    changes: Annotated[
        tuple[Change | ImportedEnergy, ...],
        msgspec.Meta(min_length=1, max_length=MAX_CHANGES),
    ]


class CheckpointEditors(
    msgspec.Struct, frozen=True, array_like=True, tag=3, forbid_unknown_fields=True
):
    """A checkpoint part with the Yjs client ids of one device's live editors."""

    device: Bytes16
    clients: Annotated[
        tuple[Annotated[int, msgspec.Meta(ge=0, lt=FIRST_FORMER_CLIENT)], ...],
        msgspec.Meta(min_length=1, max_length=MAX_EDITORS),
    ]


class WrittenDocument(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True
):
    """The first Yjs clock that an envelope wrote for one client in one document."""

    sequence: Annotated[int, msgspec.Meta(ge=1, le=MAX_SEQUENCE)]
    mark: Bytes16
    """The first half of the hash of the envelope."""
    document: Annotated[int, msgspec.Meta(ge=-1, lt=SHARD_COUNT)] | str
    """The number of a shard, or the key of the node with this body; -1 if the envelope
    changes neither."""
    client: Annotated[int, msgspec.Meta(ge=0, le=2**53)]
    clock: _Count


class CheckpointAuthorship(
    msgspec.Struct, frozen=True, array_like=True, tag=4, forbid_unknown_fields=True
):
    """A checkpoint part with the Yjs clocks that a device's last envelopes wrote."""

    device: Bytes16
    written: Annotated[
        tuple[WrittenDocument, ...],
        msgspec.Meta(min_length=1, max_length=MAX_WRITTEN),
    ]


class CheckpointEnd(
    msgspec.Struct, frozen=True, array_like=True, tag=2, forbid_unknown_fields=True
):
    """A checkpoint's last part, after which the receiver has the whole snapshot."""


type Content = (
    CheckpointHeader
    | CheckpointPiece
    | CheckpointEditors
    | CheckpointAuthorship
    | CheckpointEnd
)


class PartPlace(msgspec.Struct, frozen=True):
    """The unencrypted header that locates a part in its checkpoint."""

    space: SpaceId
    giver: DeviceId
    checkpoint: bytes
    """16 random bytes, the same in all parts of one checkpoint."""
    number: int
    """Counts the parts of the checkpoint from 0."""
    epoch_key_id: bytes


class SealedCheckpointPart(msgspec.Struct, frozen=True):
    """A decoded part. Its author is unproven until `verify_part`."""

    place: PartPlace
    salt: bytes
    sealed: bytes
    encoded: bytes


def seal_part(
    place: PartPlace,
    content: Content,
    epoch: EpochKey,
    device_key: SigningKey,
    salt: bytes,
) -> bytes:
    """Encrypt, sign and encode a part; `salt` is 32 fresh random bytes.

    Raises `InvalidError` if `content` is too large for one part.
    """
    plain = msgspec.msgpack.encode(content)
    encoded = seal_record(
        _clear(place, salt),
        pack(plain),
        _part_key(place, epoch, salt),
        Domain.CHECKPOINT,
        device_key,
    )
    if len(plain) > MAX_PAYLOAD_BYTES or len(encoded) > MAX_PART_BYTES:
        raise InvalidError(
            "checkpoint", Message("checkpoint.part_too_large", "a part is too large")
        )
    return encoded


def decode_part(encoded: bytes) -> SealedCheckpointPart:
    """Decode a part without any cryptography, or raise `MalformedError`."""
    wire = read_record(
        _DECODER, encoded, _NAME, version=VERSION, max_bytes=MAX_PART_BYTES
    )
    place = PartPlace(
        SpaceId(wire.space),
        DeviceId(wire.giver),
        wire.checkpoint,
        wire.number,
        wire.epoch_key_id,
    )
    return SealedCheckpointPart(place, wire.salt, wire.sealed, encoded)


def verify_part(part: SealedCheckpointPart, giver_public_key: bytes) -> None:
    """Raise `ForgedError` unless the owner of the key signed the part."""
    giver = part.place.giver
    verify_record(_NAME, part.encoded, Domain.CHECKPOINT, giver, giver_public_key)


def open_part(part: SealedCheckpointPart, epoch: EpochKey) -> Content:
    """Decrypt a verified part. Only the first part of a checkpoint may be a header.

    Raises `ForgedError` or `MalformedError`.
    """
    place = part.place
    if place.epoch_key_id != epoch.id:
        message = "A part of a checkpoint needs another epoch key than the given one."
        raise ForgedError(message)
    key = _part_key(place, epoch, part.salt)
    padded = open_record(_clear(place, part.salt), part.sealed, key)
    content = read_msgpack(_CONTENT_DECODER, unpack(padded), _NO_FORMAT)
    if isinstance(content, CheckpointPiece):
        try:
            check_changes(content.changes)
        except InvalidError:
            raise MalformedError(_NO_FORMAT) from None
    if isinstance(content, CheckpointHeader) != (place.number == 0):
        raise MalformedError(_NO_FORMAT)
    return content


def _clear(place: PartPlace, salt: bytes) -> ClearFields:
    return (
        VERSION,
        place.space,
        place.giver,
        place.checkpoint,
        place.number,
        place.epoch_key_id,
        salt,
    )


def _part_key(place: PartPlace, epoch: EpochKey, salt: bytes) -> bytes:
    context = place.space + place.giver + place.checkpoint + place.number.to_bytes(8)
    return derive(epoch.secret, "checkpoint key", context=context, salt=salt)


_NO_FORMAT: Final = "A part of a checkpoint does not follow its format; it was dropped."
_DECODER: Final = msgspec.msgpack.Decoder(_Wire)
_CONTENT_DECODER: Final[msgspec.msgpack.Decoder[Content]] = msgspec.msgpack.Decoder(
    Content
)
