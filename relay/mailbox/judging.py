"""Validates envelopes and checkpoint parts without decrypting them.

Specification: docs/protocol/envelope.md, checkpoint.md. A relay checks position and
signature, so nobody can store data in another device's name. Only devices can read the
content, and they validate it again.
"""

from collections.abc import Mapping, Sequence

import msgspec

from crdt.envelopes.chain import ChainPlace, check_next, head_after
from crdt.envelopes.checkpoint_part import decode_part, verify_part
from crdt.envelopes.envelope import Envelope, decode, verify
from crdt.envelopes.validation import EnvelopeFault, check_author
from crdt.errors import MalformedError
from crdt.ids import DeviceId, SpaceId
from crdt.roster.roster import Roster
from crdt.roster.rules import Member
from crdt.vectors import EMPTY_CHAIN, NO_HASH, ChainHead
from relay.database.stored_space import NewEnvelope
from transport.space_sync.frames import RefusalCode

_REFUSALS = {
    EnvelopeFault.STRANGER: RefusalCode.STRANGER,
    EnvelopeFault.NOT_A_WRITER: RefusalCode.REMOVED,
    EnvelopeFault.REMOVED: RefusalCode.REMOVED,
}


class JudgedEnvelopes(msgspec.Struct, frozen=True):
    """The result of validating a batch of envelopes."""

    new: Sequence[NewEnvelope]
    """The envelopes to store, in order."""
    heads: Mapping[DeviceId, ChainHead]
    """The new head of each extended chain."""
    refusals: Sequence[tuple[DeviceId, int, RefusalCode]]
    """The first refused envelope of each device, and why."""


def judge_envelopes(
    encoded: Sequence[bytes],
    space: SpaceId,
    roster: Roster,
    heads: Mapping[DeviceId, ChainHead],
) -> JudgedEnvelopes:
    """Validate envelopes in order of arrival, skipping already stored ones.

    `heads` are the heads of the stored chains. Raises `MalformedError` or `ForgedError`
    for data that no honest device sends.
    """
    new: list[NewEnvelope] = []
    moved: dict[DeviceId, ChainHead] = {}
    refused: dict[DeviceId, tuple[DeviceId, int, RefusalCode]] = {}
    for each in encoded:
        envelope = decode(each)
        device, sequence = envelope.header.device, envelope.header.sequence
        if device in refused:
            continue
        member = roster.member(device)
        fault = check_author(envelope.header, space, member)
        if fault is EnvelopeFault.FOREIGN_SPACE:
            raise MalformedError("An envelope of another space arrived.")
        if member is None or fault is not None:
            refusal = _REFUSALS[fault or EnvelopeFault.STRANGER]
            refused[device] = device, sequence, refusal
            continue
        head = moved.get(device) or heads.get(device, EMPTY_CHAIN)
        code = _check_chain(envelope, head, member)
        if code is not None:
            refused[device] = device, sequence, code
        elif sequence > head.sequence:
            moved[device] = head_after(envelope)
            new.append(NewEnvelope(device, sequence, moved[device].hash, each))
    return JudgedEnvelopes(new, moved, tuple(refused.values()))


def _check_chain(
    envelope: Envelope, head: ChainHead, member: Member
) -> RefusalCode | None:
    """Return why an envelope does not fit its chain, None if it does, or is known."""
    is_next = envelope.header.sequence == head.sequence + 1
    is_hash_unknown = head.sequence > 0 and head.hash == NO_HASH
    if envelope.header.sequence <= head.sequence:
        return None
    if not is_next:
        return RefusalCode.GAP
    verify(envelope, member.public_key)
    if is_hash_unknown or check_next(head, envelope) is ChainPlace.NEXT:
        return None
    return RefusalCode.FORK


def check_part(
    encoded: bytes, name: tuple[bytes, int], space: SpaceId, giver: Member
) -> None:
    """Raise a `PeerError` unless `giver` made this checkpoint part for this position.

    `name` is (id of the checkpoint, index of the part).
    """
    decoded = decode_part(encoded)
    place = decoded.place
    if (place.space, place.giver, place.checkpoint, place.number) != (
        space,
        giver.device,
        *name,
    ):
        raise MalformedError("A part of a checkpoint arrived at the wrong place.")
    verify_part(decoded, giver.public_key)
