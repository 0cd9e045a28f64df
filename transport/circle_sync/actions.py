"""The interface of a circle's session: its actions, its news, and why it ends.

Specification: docs/protocol/circle-sync.md. A session never acts itself:
`transport/circle_sync/exchange.py` performs its actions in the order given.
"""

from collections.abc import Sequence
from typing import Final

import msgspec

from crdt.circle_records.items import ItemKind, ItemName
from crdt.ids import CircleId, DeviceId
from fractality_client.messages import Message, MessageEnum
from transport.circle_sync.frames import CircleFarewell, CircleFrame


class CircleSessionName(msgspec.Struct, frozen=True):
    """How this device identifies a session in its Hello."""

    circle: CircleId
    me: DeviceId
    peer: DeviceId
    run: bytes
    """8 random bytes, new for each start of the process."""
    serial: int
    """Counts the sessions of this process."""


class CircleEnd(MessageEnum):
    """The reason why a session ended."""

    STOPPED = Message("session_end.stopped_here", "stopped here")
    PEER_LEFT = Message("session_end.stopped_there", "the other device ended it")
    REMOVED = Message(
        "session_end.member_gone",
        "the member of the device left the circle or was removed",
    )
    REMOVED_HERE = Message(
        "session_end.this_member_gone",
        "the other device says that this member left or was removed",
    )
    FOREIGN_CIRCLE = Message(
        "session_end.other_circle", "the devices are of different circles"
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
    ENDLESS = Message(
        "session_end.endless_comparison", "the device kept comparing without an end"
    )
    GREEDY = Message(
        "session_end.repeated_requests",
        "the device requested everything again and again",
    )
    OVERACKNOWLEDGED = Message(
        "session_end.acknowledged_too_much",
        "the device acknowledged more than it was sent",
    )
    USELESS = Message(
        "session_end.repeated_data", "the device kept sending what this one already has"
    )
    WITHHELD = Message(
        "session_end.items_withheld",
        "the device did not send items that it claims to have",
    )
    BROKEN_ITEM = Message("session_end.invalid_item", "the device sent an invalid item")
    DISK_FULL = Message("session_end.disk_full_here", "the disk of this device is full")
    DISK_FULL_THERE = Message(
        "session_end.disk_full_there", "the disk of the other device is full"
    )
    REJECTED = Message(
        "session_end.rejected", "the other device could not use what this one sent"
    )
    STALLED = Message("session_end.no_progress", "there was no progress for minutes")


class Greeted(msgspec.Struct, frozen=True):
    """The peer has sent its Hello."""

    rule: str
    """The peer's rule for consensus: results of different rules are not compared."""


class SetProgress(msgspec.Struct, frozen=True):
    """The difference between both devices in one set."""

    is_equal: bool
    lacking_here: int
    """Items that the peer listed in the last comparison and this device lacks."""
    lacking_there: int
    """Items that wait to be sent to the peer, or to be acknowledged."""


class Progress(msgspec.Struct, frozen=True):
    """The difference between both devices, for each set in the order of `ItemKind`."""

    sets: tuple[SetProgress, ...]
    is_paused_there: bool

    @property
    def equal_sets(self) -> tuple[bool, ...]:
        """Per set, whether both devices hold the same items."""
        return tuple(each.is_equal for each in self.sets)

    @property
    def is_equal(self) -> bool:
        """Whether both devices hold the same items of all sets."""
        return all(self.equal_sets)


class Stalled(msgspec.Struct, frozen=True):
    """The peer has not answered for a minute; `since_ms` is None when the
    stall ends.
    """

    since_ms: int | None


class SignalReceived(msgspec.Struct, frozen=True):
    """The peer has forwarded an offer or answer."""

    content: bytes


type CircleNews = Greeted | Progress | Stalled | SignalReceived


class Send(msgspec.Struct, frozen=True):
    """Send a frame over the link."""

    frame: CircleFrame
    is_bulk: bool = False


class LoadNames(msgspec.Struct, frozen=True):
    """Load the names of all records of one kind; answer with `names_loaded`."""

    kind: ItemKind


class Load(msgspec.Struct, frozen=True):
    """Load as many of these items as fit into a payload; answer with `loaded`."""

    kind: ItemKind
    names: Sequence[ItemName]


class Keep(msgspec.Struct, frozen=True):
    """Validate the items of a payload and store them durably; answer with `kept`."""

    kind: ItemKind
    payload: bytes


class FindLacking(msgspec.Struct, frozen=True):
    """Find out which of these items this device lacks; answer with `lacking_found`."""

    kind: ItemKind
    names: Sequence[ItemName]


class Report(msgspec.Struct, frozen=True):
    """Report news about the session."""

    news: CircleNews


class ResultsDiffer(msgspec.Struct, frozen=True):
    """Report a bug: two devices computed different consensus hashes from
    equal records.
    """

    here: bytes
    there: bytes


class End(msgspec.Struct, frozen=True):
    """End the session: send the frames that wait, then close the link."""

    cause: CircleEnd


type CircleAction = (
    Send | LoadNames | Load | Keep | FindLacking | Report | ResultsDiffer | End
)

FAREWELLS: Final = {
    CircleEnd.STOPPED: CircleFarewell.CLOSING,
    CircleEnd.REMOVED: CircleFarewell.REMOVED,
    CircleEnd.FOREIGN_CIRCLE: CircleFarewell.FOREIGN_CIRCLE,
    CircleEnd.PEER_OLDER: CircleFarewell.VERSION,
    CircleEnd.PEER_NEWER: CircleFarewell.VERSION,
    CircleEnd.DISK_FULL: CircleFarewell.DISK_FULL,
    CircleEnd.STALLED: CircleFarewell.STALLED,
}
"""The reason sent to the peer for each cause of ending; by default `BROKEN_RULES`."""

END_CAUSES: Final = {
    CircleFarewell.REMOVED: CircleEnd.REMOVED_HERE,
    CircleFarewell.BROKEN_RULES: CircleEnd.REJECTED,
    CircleFarewell.DISK_FULL: CircleEnd.DISK_FULL_THERE,
    CircleFarewell.STALLED: CircleEnd.STALLED,
    CircleFarewell.FOREIGN_CIRCLE: CircleEnd.FOREIGN_CIRCLE,
}
"""Why the session ends when the peer says a farewell; otherwise `PEER_LEFT`."""
