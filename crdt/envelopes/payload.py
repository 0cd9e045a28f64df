"""The payload of an envelope: its author's past and the changes, packed.

To pack is to compress bytes and pad them, which hides their size.

Specification: docs/protocol/envelope.md. Rules of this file:

1. Counts and lengths are checked before memory is allocated for them.
2. This file does not check the Yjs updates inside the changes. `parsed_changes` does
   this next.
"""

import zlib
from collections.abc import Sequence
from typing import Annotated, Final, NoReturn

import msgspec

from crdt.decoding import Bytes16
from crdt.errors import InvalidError, MalformedError
from crdt.graph.energy import HALF_LIFE, MAX_HALF_LIFE, MAX_LANDMARK
from crdt.ids import SHARD_COUNT, DeviceId, NodeKey, ShardNumber, check_key
from crdt.vectors import MAX_SEQUENCE
from fractality_client.messages import Message

MAX_PAYLOAD_BYTES: Final = 8 * 1024 * 1024
MAX_KNOWN_HEADS: Final = 1024
MAX_CHANGES: Final = 2048
MAX_ACCUMULATORS: Final = 1024
MAX_APPLYING_US: Final = 200_000
"""Limit of `applying_us` for several changes together. One alone may take longer."""
_SHARD_US: Final = 500
_SHARD_BYTES_PER_US: Final = 1
_BODY_US: Final = 300
_BODY_BYTES_PER_US: Final = 20
_ACCUMULATOR_US: Final = 70
"""CPU time to merge one energy value; all costs were measured with 50,000 nodes."""
_MARKER_RAW: Final = 0
_MARKER_ZLIB: Final = 1
_PREFIX_BYTES: Final = 5

type Landmark = Annotated[float, msgspec.Meta(ge=-MAX_LANDMARK, le=MAX_LANDMARK)]
"""A stored energy (log2, forward-decayed) within limits: no infinity or NaN."""


class ShardChange(
    msgspec.Struct, frozen=True, array_like=True, tag=0, forbid_unknown_fields=True
):
    """A Yjs update of one shard."""

    shard: Annotated[ShardNumber, msgspec.Meta(ge=0, lt=SHARD_COUNT)]
    update: bytes


class BodyChange(
    msgspec.Struct, frozen=True, array_like=True, tag=1, forbid_unknown_fields=True
):
    """A Yjs update of the body of one node."""

    node: NodeKey
    update: bytes


class EnergyChange(
    msgspec.Struct, frozen=True, array_like=True, tag=2, forbid_unknown_fields=True
):
    """One device's energy totals per node (log2, forward-decayed); the maximum wins."""

    device: Annotated[DeviceId, msgspec.Meta(min_length=16, max_length=16)]
    """The device that added the energy: the envelope's author, or another device for an
    import. The author is accountable either way.
    """
    accumulators: Annotated[
        tuple[tuple[NodeKey, Landmark], ...], msgspec.Meta(max_length=MAX_ACCUMULATORS)
    ]

    @property
    def half_life(self) -> int:
        """The default half-life, in hours."""
        return HALF_LIFE


class HalfLifeEnergyChange(
    msgspec.Struct, frozen=True, array_like=True, tag=3, forbid_unknown_fields=True
):
    """One device's energy totals per node, for a half-life other than the default."""

    device: Annotated[DeviceId, msgspec.Meta(min_length=16, max_length=16)]
    half_life: Annotated[int, msgspec.Meta(ge=1, le=MAX_HALF_LIFE)]
    """In hours."""
    accumulators: Annotated[
        tuple[tuple[NodeKey, Landmark], ...], msgspec.Meta(max_length=MAX_ACCUMULATORS)
    ]


type AnyEnergyChange = EnergyChange | HalfLifeEnergyChange


class ImportedEnergy(
    msgspec.Struct, frozen=True, array_like=True, tag=4, forbid_unknown_fields=True
):
    """Another device's energy totals that `author` imported, in a checkpoint."""

    author: Annotated[DeviceId, msgspec.Meta(min_length=16, max_length=16)]
    energy: AnyEnergyChange


type Change = ShardChange | BodyChange | AnyEnergyChange


class KnownHead(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True
):
    """The last envelope of another device that an author had merged."""

    device: Annotated[DeviceId, msgspec.Meta(min_length=16, max_length=16)]
    sequence: Annotated[int, msgspec.Meta(ge=1, le=MAX_SEQUENCE)]
    mark: Bytes16
    """The first half of its hash: nobody can name an envelope that is yet to come."""


class Payload(msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True):
    """An envelope's content: changes, and their causal past."""

    past: Annotated[tuple[KnownHead, ...], msgspec.Meta(max_length=MAX_KNOWN_HEADS)]
    """The heads that advanced since the author's envelope before, sorted by device."""
    changes: Annotated[
        tuple[Change, ...], msgspec.Meta(min_length=1, max_length=MAX_CHANGES)
    ]


def energy_change(
    device: DeviceId,
    half_life: int,
    accumulators: tuple[tuple[NodeKey, float], ...],
) -> AnyEnergyChange:
    """Wrap a device's energy totals in the change type for a half-life in hours."""
    if half_life == HALF_LIFE:
        return EnergyChange(device, accumulators)
    return HalfLifeEnergyChange(device, half_life, accumulators)


def applying_us(change: Change | ImportedEnergy) -> int:
    """Estimate how long another device takes to apply a change, in microseconds.

    This is the same on all devices. A shard counts as one that has to be loaded, as the
    sender cannot know whether others must do so.
    """
    match change:
        case ShardChange(update=update):
            return _SHARD_US + len(update) // _SHARD_BYTES_PER_US
        case BodyChange(update=update):
            return _BODY_US + len(update) // _BODY_BYTES_PER_US
        case ImportedEnergy(energy=energy):
            return applying_us(energy)
        case EnergyChange() | HalfLifeEnergyChange():
            return _ACCUMULATOR_US * max(1, len(change.accumulators))


def encode_payload(payload: Payload) -> bytes:
    """Return a payload as bytes, compressed if that helps, and padded.

    Raises `InvalidError` if they break a rule of payloads. Other devices would refuse
    the envelope, and with it all later ones of this device.
    """
    plain = msgspec.msgpack.encode(payload)
    try:
        _read(plain)
    except MalformedError:
        raise InvalidError(
            "changes", Message("change.invalid", "must be valid changes")
        ) from None
    return pack(plain)


def decode_payload(padded: bytes) -> Payload:
    """Return a payload, or raise `MalformedError`."""
    return _read(unpack(padded))


def pack(plain: bytes) -> bytes:
    """Compress bytes if that makes them smaller, then pad them."""
    compressed = zlib.compress(plain, level=1)
    if len(compressed) < len(plain):
        return _pad(_MARKER_ZLIB, compressed)
    return _pad(_MARKER_RAW, plain)


def unpack(padded: bytes) -> bytes:
    """Undo `pack`, or raise `MalformedError`."""
    marker, body = _strip(padded)
    if marker == _MARKER_ZLIB:
        body = _inflate(body)
    elif marker != _MARKER_RAW:
        _refuse("is compressed in an unknown way")
    return body


def check_changes(changes: Sequence[Change | ImportedEnergy]) -> None:
    """Raise `InvalidError` for an invalid node key, or changes too costly to apply."""
    for change in changes:
        _check_keys(change)
    if len(changes) > 1 and sum(map(applying_us, changes)) > MAX_APPLYING_US:
        raise InvalidError(
            "changes",
            Message("change.too_expensive", "must not take this long to apply"),
        )


def padded_size(size: int) -> int:
    """Return the size to which `size` bytes are padded: at most 12 % more.

    This is Padmé (Nikitin et al., "Reducing Metadata Leakage from Encrypted Files and
    Communication with PURBs", 2019). It rounds up to a number with few significant
    bits, so that the length reveals only O(log log size) bits.
    """
    exponent = size.bit_length() - 1
    if exponent < 1:
        return size
    hidden_bits = exponent - exponent.bit_length()
    mask = (1 << hidden_bits) - 1
    return size + mask & ~mask


def _read(plain: bytes) -> Payload:
    if len(plain) > MAX_PAYLOAD_BYTES:
        _refuse("is larger than allowed")
    try:
        payload = _DECODER.decode(plain)
        check_changes(payload.changes)
    except msgspec.DecodeError, UnicodeDecodeError, InvalidError:
        _refuse("does not follow its format")
    devices = [known.device for known in payload.past]
    if devices != sorted(set(devices)):
        _refuse("names the devices of its past twice or out of order")
    return payload


def _pad(marker: int, body: bytes) -> bytes:
    content = bytes([marker]) + len(body).to_bytes(4) + body
    return content.ljust(padded_size(len(content)), b"\0")


def _strip(padded: bytes) -> tuple[int, bytes]:
    end = _PREFIX_BYTES + int.from_bytes(padded[1:_PREFIX_BYTES])
    if len(padded) < _PREFIX_BYTES or len(padded) != padded_size(end):
        _refuse("is not padded to the size of its content")
    if padded.count(0, end) != len(padded) - end:
        _refuse("hides bytes in its padding")
    return padded[0], padded[_PREFIX_BYTES:end]


def _inflate(compressed: bytes) -> bytes:
    """Decompress, but stop at the size limit (protection against zip bombs)."""
    stream = zlib.decompressobj()
    try:
        plain = stream.decompress(compressed, MAX_PAYLOAD_BYTES + 1)
    except zlib.error:
        _refuse("cannot be decompressed")
    if not stream.eof or stream.unused_data:
        _refuse("is larger than allowed or cut short")
    return plain


def _check_keys(change: Change | ImportedEnergy) -> None:
    match change:
        case ImportedEnergy(energy=energy):
            _check_keys(energy)
        case BodyChange(node=node):
            check_key(node)
        case (
            EnergyChange(accumulators=accumulators)
            | HalfLifeEnergyChange(accumulators=accumulators)
        ):
            for node, _ in accumulators:
                check_key(node)
        case ShardChange():
            pass


def _refuse(complaint: str) -> NoReturn:
    msg = f"The payload of an envelope {complaint}; it was dropped."
    raise MalformedError(msg)


_DECODER: Final = msgspec.msgpack.Decoder(Payload)
