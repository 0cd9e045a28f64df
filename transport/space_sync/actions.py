"""The interface of a space's session: its inputs, its actions, and why it ends.

Specification: docs/protocol/sync.md. A session never acts itself:
`transport/space_sync/exchange.py` performs its actions in the order given.
"""

from collections.abc import Mapping, Sequence
from enum import Enum

import msgspec

from crdt.ids import DeviceId, SpaceId
from crdt.roster.roster import Member
from fractality_client.messages import Message, MessageEnum
from transport.space_sync.frames import (
    Condition,
    Farewell,
    Frame,
    PartialCheckpoint,
    RefusalCode,
    SideFrame,
)


class MemberStatus(Enum):
    """The status of a device in the roster."""

    MEMBER = "member"
    REMOVED = "removed"
    STRANGER = "stranger"


def member_status(member: Member | None) -> MemberStatus:
    """Return the status of a device by its entry in the roster, if it has one."""
    if member is None:
        return MemberStatus.STRANGER
    return MemberStatus.REMOVED if member.is_removed else MemberStatus.MEMBER


class RosterState(msgspec.Struct, frozen=True):
    """The part of the replica's roster that a session needs."""

    fingerprint: bytes
    hashes: tuple[bytes, ...]
    """Hashes of all accepted statements, parents first."""
    peer: MemberStatus
    me: MemberStatus
    chainless: frozenset[DeviceId] = frozenset()
    """Removed devices whose envelopes no longer count."""


class Holdings(msgspec.Struct, frozen=True):
    """A summary of the replica's durable state at one moment."""

    vector: Mapping[DeviceId, int]
    digest: bytes | None
    """Digest of the graph at this vector. None while local changes are not sealed, and
    always at a relay, which cannot read the graph."""
    has_checkpoint: bool = True
    """Whether this side can give a checkpoint. A relay has only what it was given."""
    checkpoint_worth: int | None = None
    """The number of envelopes that cost a returning peer as much as a checkpoint. None
    to send envelopes, however many there are.
    """
    unfounded: frozenset[DeviceId] = frozenset()
    """Authors whose next envelope is refused for depending on undeclared changes."""
    awaited: Mapping[DeviceId, tuple[DeviceId, int]] = {}
    """Per author, the envelope (device, sequence) for which its next one waits."""
    installed_parts: int = 0
    """How many parts of an unfinished checkpoint are stored."""


class Checkpoint(msgspec.Struct, frozen=True):
    """A checkpoint that is ready to be sent in parts."""

    id: bytes
    first_part: int
    """The first part to send: the peer has already stored the ones before it."""
    total: int
    """The number of parts so far; each loaded part updates it."""


class LoadedPart(msgspec.Struct, frozen=True):
    """A part of a checkpoint."""

    part: bytes
    total: int
    """The number of parts so far, including at least the next one if more follow."""


class EndCause(MessageEnum):
    """The reason why a session ended."""

    STOPPED = Message("session_end.stopped_here", "stopped here")
    PEER_LEFT = Message("session_end.stopped_there", "the other device ended it")
    FOREIGN_SPACE = Message(
        "session_end.other_space", "the devices are of different spaces"
    )
    PEER_OLDER = Message(
        "session_end.peer_older", "it runs an older version of Fractality"
    )
    PEER_NEWER = Message(
        "session_end.peer_newer", "it runs a newer version of Fractality"
    )
    MALFORMED = Message(
        "session_end.malformed_frame", "the device sent a malformed frame"
    )
    OUT_OF_PLACE = Message(
        "session_end.unexpected_frame",
        "the device sent a frame that was not allowed at that time",
    )
    FLOODED = Message(
        "session_end.flooded", "the device sent more than its limits allow"
    )
    TOO_MANY_DEVICES = Message(
        "session_end.too_many_devices",
        "the device claims changes of too many devices",
    )
    OVERACKNOWLEDGED = Message(
        "session_end.acknowledged_too_much",
        "the device acknowledged more than it was sent",
    )
    RETREATED = Message(
        "session_end.acknowledgement_withdrawn",
        "the device took back an acknowledgement",
    )
    USELESS = Message(
        "session_end.repeated_data", "the device kept sending what this one already has"
    )
    BROKEN_ENVELOPE = Message(
        "session_end.invalid_envelope", "the device sent an invalid change"
    )
    BROKEN_STATEMENT = Message(
        "session_end.invalid_statement", "the device sent an invalid statement"
    )
    BROKEN_CHECKPOINT = Message(
        "session_end.invalid_checkpoint", "the device sent an invalid checkpoint"
    )
    FORKED = Message(
        "session_end.copied_there",
        "the device has written two histories: its home was copied",
    )
    COPIED_HERE = Message(
        "session_end.copied_here",
        "two devices use this one's identity: its home was copied",
    )
    ROLLED_BACK_HERE = Message(
        "session_end.rolled_back_here",
        "this device lost changes of its own: its home was rolled back",
    )
    ROLLED_BACK_THERE = Message(
        "session_end.rolled_back_there",
        "the device lost changes of its own: its home was rolled back",
    )
    REMOVED_HERE = Message(
        "sync.removed_here", "this device was removed from the space"
    )
    REMOVED_THERE = Message(
        "session_end.removed_there", "the device was removed from the space"
    )
    STRANGER_HERE = Message(
        "session_end.unknown_there", "the device does not know this one"
    )
    STRANGER_THERE = Message(
        "session_end.unknown_here", "the device is not in the device list"
    )
    DISK_FULL = Message("session_end.disk_full_here", "the disk of this device is full")
    DISK_FULL_THERE = Message(
        "session_end.disk_full_there", "the disk of the other device is full"
    )
    FAILED = Message("session_end.failed", "an internal error on this device")
    STORE_FAILED = Message(
        "session_end.store_failed",
        "the store of this device could not be read or written",
    )
    REJECTED = Message(
        "session_end.rejected", "the other device could not use what this one sent"
    )
    STALLED = Message("session_end.no_progress", "there was no progress for minutes")


class StallCause(MessageEnum):
    """What a stalled session waits for."""

    NO_ANSWER = Message("stall.no_answer", "the device does not answer")
    UNACKNOWLEDGED = Message(
        "stall.unacknowledged", "the device does not acknowledge what was sent to it"
    )
    WITHHELD = Message(
        "stall.withheld", "the device does not send changes that it claims to have"
    )
    PAUSED_HERE = Message("stall.paused_here", "paused here")
    PAUSED_THERE = Message("sync.paused_there", "paused there")
    DISK_FULL_HERE = Message(
        "session_end.disk_full_here", "the disk of this device is full"
    )
    DISK_FULL_THERE = Message(
        "session_end.disk_full_there", "the disk of the other device is full"
    )
    KEY_MISSING_THERE = Message(
        "stall.key_missing_there", "the other device lacks an encryption key"
    )
    REFUSED_THERE = Message(
        "stall.refused_there", "the other device does not accept a change"
    )
    KEY_MISSING_HERE = Message(
        "stall.key_missing_here", "this device lacks an encryption key"
    )
    REFUSED_HERE = Message("stall.refused_here", "this device does not accept a change")
    CHECKPOINT_AWAITED = Message(
        "stall.checkpoint_awaited",
        "the other device is receiving a checkpoint from a third one",
    )
    BUSY_HERE = Message("stall.store_busy", "the store of this device is busy")


class Greeted(msgspec.Struct, frozen=True):
    """The peer has sent its Hello."""

    condition: Condition


class Conditioned(msgspec.Struct, frozen=True):
    """The peer's condition changed: it accepts envelopes, or it does not."""

    condition: Condition


class Progress(msgspec.Struct, frozen=True):
    """How many envelopes each side lacks. Both are 0 when the devices are in step."""

    lacking_there: int
    """Envelopes that this device holds and the peer has not acknowledged."""
    lacking_here: int
    """Envelopes that the peer holds and this device does not."""


class CheckpointProgress(msgspec.Struct, frozen=True):
    """How many parts of a checkpoint the receiver has stored durably."""

    done: int
    total: int
    is_incoming: bool


class Compared(msgspec.Struct, frozen=True):
    """Both hold the same envelopes, and their digests of the graph were compared."""

    is_equal: bool
    """False is an alarm: a program or a store has a fault."""


class NotAccepted(msgspec.Struct, frozen=True):
    """An envelope was refused, by this device or by the peer."""

    device: DeviceId
    """The author of the envelope."""
    sequence: int
    refusal: RefusalCode
    is_here: bool


class Stalled(msgspec.Struct, frozen=True):
    """Something is pending, and there was no progress for a minute."""

    cause: StallCause


class Moving(msgspec.Struct, frozen=True):
    """A stall is over: there is progress again, or nothing is pending any more."""


type News = (
    Greeted
    | Conditioned
    | Progress
    | CheckpointProgress
    | Compared
    | NotAccepted
    | Stalled
    | Moving
)


class Send(msgspec.Struct, frozen=True):
    """Send a frame over the link."""

    frame: Frame
    is_bulk: bool = False


class Load(msgspec.Struct, frozen=True):
    """Load envelopes of a device, from `after` + 1 on; answer with `loaded`.

    Return at least one, even if it is larger than `max_bytes`; none if they are pruned.
    """

    device: DeviceId
    after: int
    max_bytes: int


class Keep(msgspec.Struct, frozen=True):
    """Validate envelopes and store them durably; answer with `kept`."""

    envelopes: Sequence[bytes]


class LoadStatements(msgspec.Struct, frozen=True):
    """Load statements in the order of `hashes`; answer with `statements_loaded`."""

    hashes: Sequence[bytes]


class KeepStatements(msgspec.Struct, frozen=True):
    """Validate statements and store them durably; answer with `statements_kept`."""

    statements: Sequence[bytes]


class NoteAcknowledged(msgspec.Struct, frozen=True):
    """Store what the peer acknowledged: the entries of its vector that grew."""

    vector: Mapping[DeviceId, int]


class WriteCheckpoint(msgspec.Struct, frozen=True):
    """Prepare a checkpoint of the whole state; answer with `checkpoint_written`."""

    partial: PartialCheckpoint | None
    """An interrupted checkpoint that the peer has in part; continue it if possible."""


class LoadCheckpointPart(msgspec.Struct, frozen=True):
    """Load a part of the checkpoint; answer with `checkpoint_part_loaded`."""

    id: bytes
    index: int


class KeepCheckpointParts(msgspec.Struct, frozen=True):
    """Store parts durably; answer with `checkpoint_parts_kept`.

    The last part of the checkpoint advances the replica's vector.
    """

    id: bytes
    first: int
    """Index of the first of these parts."""
    total: int
    """The number of parts in the checkpoint, which may change until the last one."""
    parts: Sequence[bytes]

    @property
    def end(self) -> int:
        """One past the index of the last of these parts."""
        return self.first + len(self.parts)


class AdmitCheckpoint(msgspec.Struct, frozen=True):
    """Decide whether the peer may send a checkpoint now.

    If so, call `checkpoint_admitted`. If not, another device is sending one: call
    `checkpoint_possible` when that is over.
    """


class HandOver(msgspec.Struct, frozen=True):
    """Pass a frame on to the part of the program that handles it."""

    frame: SideFrame


class Report(msgspec.Struct, frozen=True):
    """Report news about the session."""

    news: News


class End(msgspec.Struct, frozen=True):
    """End the session: send the frames that wait, then close the link."""

    cause: EndCause
    farewell: Farewell | None = None
    """The farewell of the peer, if the peer ended the session."""


type Action = (
    Send
    | Load
    | Keep
    | LoadStatements
    | KeepStatements
    | NoteAcknowledged
    | WriteCheckpoint
    | LoadCheckpointPart
    | KeepCheckpointParts
    | AdmitCheckpoint
    | HandOver
    | Report
    | End
)


class SessionName(msgspec.Struct, frozen=True):
    """How this device identifies a session in its Hello."""

    space: SpaceId
    me: DeviceId
    peer: DeviceId
    run: bytes
    """8 random bytes, new for each start of the process."""
    serial: int
    """Counts the sessions of this process."""
