"""Validates received parts of a checkpoint, with cheap checks before costly ones.

Specification: docs/protocol/checkpoint.md. Rule: as with envelopes, form, giver, place,
signature, key and content are checked in this order. A refused part changes nothing.
"""

from collections.abc import Mapping

import msgspec

from crdt.envelopes.checkpoint_part import (
    CheckpointHeader,
    Content,
    SealedCheckpointPart,
    decode_part,
    open_part,
    verify_part,
)
from crdt.envelopes.validation import EnvelopeFault
from crdt.errors import ForgedError, MalformedError
from crdt.ids import DeviceId
from crdt.keys.space_keys import SpaceKeys
from crdt.roster.roster import Roster
from crdt.vectors import ChainHead


class IncomingCheckpoint(msgspec.Struct, frozen=True):
    """A checkpoint of which some parts were received."""

    checkpoint: bytes
    giver: DeviceId
    next_number: int
    header: CheckpointHeader

    @property
    def heads(self) -> Mapping[DeviceId, ChainHead]:
        """The last envelope of each device that the checkpoint covers."""
        return {
            DeviceId(head.device): ChainHead(head.sequence, head.hash)
            for head in self.header.heads
        }


type PartVerdict = tuple[SealedCheckpointPart, Content] | EnvelopeFault
"""A part with its content, or why it was refused."""


class CheckpointValidator(msgspec.Struct, frozen=True):
    """Validates parts against the roster, the keys and the checkpoint in progress."""

    own_device: DeviceId
    own_sequence: int
    roster: Roster
    keys: SpaceKeys
    in_progress: IncomingCheckpoint | None

    def validate(self, encoded: bytes) -> PartVerdict:
        """Return a part and its content, or why it is refused."""
        try:
            part = decode_part(encoded)
            cause = self._check_place(part)
            if cause is not None:
                return cause
            verify_part(part, self.roster.members[part.place.giver].public_key)
            epoch = self.keys.epoch(part.place.epoch_key_id)
            if epoch is None:
                return EnvelopeFault.NO_KEY
            content = open_part(part, epoch)
        except ForgedError:
            return EnvelopeFault.FORGED
        except MalformedError:
            return EnvelopeFault.MALFORMED
        is_copy_of_this_device = isinstance(content, CheckpointHeader) and any(
            head.device == self.own_device and head.sequence > self.own_sequence
            for head in content.heads
        )
        if is_copy_of_this_device:
            return EnvelopeFault.COPY_OF_THIS_DEVICE
        return part, content

    def _check_place(self, part: SealedCheckpointPart) -> EnvelopeFault | None:
        place = part.place
        if place.space != self.keys.space:
            return EnvelopeFault.FOREIGN_SPACE
        member = self.roster.member(place.giver)
        if member is None or member.device == self.own_device:
            return EnvelopeFault.STRANGER
        if member.is_removed:
            return EnvelopeFault.REMOVED
        if not member.may_write:
            return EnvelopeFault.NOT_A_WRITER
        if place.number == 0:
            return None
        known = self.in_progress
        if known is None or (known.giver, known.checkpoint) != (
            place.giver,
            place.checkpoint,
        ):
            return EnvelopeFault.GAP
        if place.number < known.next_number:
            return EnvelopeFault.DUPLICATE
        return None if place.number == known.next_number else EnvelopeFault.GAP
