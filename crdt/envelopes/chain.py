"""The hash chain of a device's envelopes: each contains the hash of the one before.

Specification: docs/protocol/envelope.md. A device writes one chain per space. Two
different envelopes with the same sequence are a fork (equivocation): they prove that
the device broke the rules, or that its keys were copied.
"""

from enum import Enum, auto

from crdt.envelopes.envelope import Envelope, EnvelopeHeader, envelope_hash
from crdt.ids import DeviceId, SpaceId
from crdt.vectors import ChainHead


class ChainPlace(Enum):
    """The position of a received envelope relative to its device's stored chain."""

    NEXT = auto()
    """It continues the chain."""
    DUPLICATE = auto()
    """It is the head."""
    EARLIER = auto()
    """It comes before the head. The caller compares it with the stored envelope."""
    GAP = auto()
    """Envelopes between the head and this one are missing."""
    FORK = auto()
    """It contradicts the chain. With a valid signature it proves an equivocation."""


def check_next(head: ChainHead, envelope: Envelope) -> ChainPlace:
    """Return the place of an envelope relative to `head`, the head of its chain."""
    sequence = envelope.header.sequence
    if sequence == head.sequence + 1:
        return (
            ChainPlace.NEXT
            if envelope.header.previous == head.hash
            else ChainPlace.FORK
        )
    if sequence > head.sequence:
        return ChainPlace.GAP
    if sequence < head.sequence:
        return ChainPlace.EARLIER
    is_same = envelope_hash(envelope.encoded) == head.hash
    return ChainPlace.DUPLICATE if is_same else ChainPlace.FORK


def next_header(
    head: ChainHead, space: SpaceId, device: DeviceId, epoch_key_id: bytes
) -> EnvelopeHeader:
    """Return the header for the next envelope of a device after `head`."""
    return EnvelopeHeader(space, device, head.sequence + 1, head.hash, epoch_key_id)


def head_after(envelope: Envelope) -> ChainHead:
    """Return the head of a chain that ends with this envelope."""
    return ChainHead(envelope.header.sequence, envelope_hash(envelope.encoded))
