"""The sync status of a device: pending, safe or in step; if not in step, the cause.

Rules of this file:
1. `safe` and `synced` count only what the other device itself acknowledged as durable.
   Digests count as equal only as long as both devices hold the same envelopes.
   Both include attachments; a device with a size limit can be synced, but not safe.
2. Each trouble has a cause and a remedy in `status_messages`.
3. If there are several troubles, the one to deal with first is shown.
"""

from collections.abc import Iterable
from enum import StrEnum
from typing import Final, Literal

import msgspec

from crdt.ids import DeviceId
from daemon.sync.devices.file_status import AttachmentCounts
from daemon.sync.devices.obstacles import Apart
from transport.dialing.reasons import ClockSkew, Reason
from transport.space_sync.actions import EndCause, StallCause


class SpaceState(StrEnum):
    """The sync state of a space over all its devices."""

    ALONE = "alone"
    SYNCED = "synced"
    SYNCING = "syncing"
    BEHIND = "behind"
    STALLED = "stalled"


class Unlinked(msgspec.Struct, frozen=True):
    """There is no connection; the dial policy gives the reason."""

    reason: Reason


class Removed(msgspec.Struct, frozen=True):
    """One of the two devices was removed from the space."""

    is_here: bool
    """Whether it is this device that was removed."""
    awaits_addition: bool = False
    """Whether this device was recovered instead, and no admin has added it yet."""


class KeyMissing(msgspec.Struct, frozen=True):
    """A device lacks the key of an epoch, so it cannot read some envelopes."""

    is_here: bool


class SyncPaused(msgspec.Struct, frozen=True):
    """A person paused synchronising."""

    is_here: bool


class DiskFull(msgspec.Struct, frozen=True):
    """A device has no disk space for incoming changes."""

    is_here: bool


class Forked(msgspec.Struct, frozen=True):
    """Equivocation: two histories are signed by one device, so its home was copied."""

    is_here: bool
    """Whether it is this device whose home was copied."""


class Misbehaved(msgspec.Struct, frozen=True):
    """The device signed an envelope that refers to changes it cannot have known."""


class MassDeletion(msgspec.Struct, frozen=True):
    """The device deleted a large part of the graph; the person is asked."""

    nodes: int
    all_nodes: int
    are_moved: bool = False


class HeldBack(msgspec.Struct, frozen=True):
    """The peer refuses this device's next envelope, although it has all
    earlier ones.
    """


class DigestsDiffer(msgspec.Struct, frozen=True):
    """Both hold the same envelopes and show different graphs: a bug in Fractality."""


class OtherProtocol(msgspec.Struct, frozen=True):
    """The device or relay had another protocol number when it was last heard from."""

    is_older: bool
    unreached: Unlinked | Apart | None = None
    """Why it cannot be reached now, if it cannot."""
    name: str = ""


class Stopped(msgspec.Struct, frozen=True):
    """The other daemon said that it stops."""


class Carried(msgspec.Struct, frozen=True):
    """There is no connection, but a common transfer folder, and sync is pending."""

    folder: str


class AtRelay(msgspec.Struct, frozen=True):
    """There is no link, but a relay has everything for the device."""

    relay: str
    """Its address."""


class NotBrought(msgspec.Struct, frozen=True):
    """The device confirmed envelopes that the relay has not passed on."""

    relay: str


class UnknownRelay(msgspec.Struct, frozen=True):
    """A relay was added here, and the device has shown no sign that it knows it."""

    relay: str


class Stuck(msgspec.Struct, frozen=True):
    """There is a link and something pending, but no progress for a minute."""

    cause: StallCause


class BrokenOff(msgspec.Struct, frozen=True):
    """The last session ended by a fault, and there was no progress since."""

    cause: EndCause


type Trouble = (
    Unlinked
    | Apart
    | Removed
    | KeyMissing
    | SyncPaused
    | DiskFull
    | Forked
    | Misbehaved
    | MassDeletion
    | HeldBack
    | DigestsDiffer
    | OtherProtocol
    | Stopped
    | Carried
    | AtRelay
    | NotBrought
    | UnknownRelay
    | Stuck
    | BrokenOff
)
_ORDER: Final = (
    Removed,
    Forked,
    Misbehaved,
    MassDeletion,
    HeldBack,
    DigestsDiffer,
    KeyMissing,
    OtherProtocol,
    DiskFull,
    SyncPaused,
    Stuck,
    BrokenOff,
    Carried,
    UnknownRelay,
    AtRelay,
    NotBrought,
    Stopped,
    Apart,
    Unlinked,
)
"""The order in which troubles are shown: only the first one is."""
_PASSING: Final = (
    BrokenOff(EndCause.STRANGER_HERE),
    BrokenOff(EndCause.STRANGER_THERE),
)
"""Transient troubles: devices that do not know each other are soon introduced."""
_HIDING: Final = (
    Removed,
    Forked,
    Misbehaved,
    KeyMissing,
    OtherProtocol,
    DiskFull,
)
"""Troubles with which there may be changes that the other device has not heard of."""


class PeerStatus(msgspec.Struct, frozen=True):
    """The sync status of a member device at one moment."""

    device: DeviceId
    link: Literal["webrtc", "relay", "tcp"] | None
    pending_out: int
    """Envelopes held here that it has not acknowledged."""
    pending_in: int
    """Envelopes that it announced and this device does not hold."""
    last_ack_ms: int | None
    """When it last acknowledged anything, by this device's clock."""
    is_digest_equal: bool
    trouble: Trouble | None
    has_same_protocol: bool = True
    is_stalled: bool = False
    """Whether something is pending without progress, whatever `trouble` is."""
    through: str | None = None
    """The relay or folder through which a disconnected device confirmed its sync."""
    files: AttachmentCounts | None = AttachmentCounts()
    """None while its attachments cannot be compared with those of this device."""

    @property
    def has_changes(self) -> bool:
        """Whether it durably holds all envelopes that this device holds."""
        return self.last_ack_ms is not None and self.pending_out == 0

    @property
    def is_safe(self) -> bool:
        """Whether it durably holds all envelopes and attachments of this device."""
        return self.has_changes and self.files is not None and self.files.has_all

    @property
    def is_stuck(self) -> bool:
        """Whether changes do not get through, although there is or could be a link."""
        return self.is_stalled or _is_alarming(self.trouble)

    @property
    def has_fault(self) -> bool:
        """Whether the person must do more than switch a device on."""
        trouble = self.trouble
        is_skewed = isinstance(trouble, Unlinked) and isinstance(
            trouble.reason, ClockSkew
        )
        return self.is_stuck or is_skewed or isinstance(trouble, _HIDING)

    @property
    def has_same_graph(self) -> bool:
        """Whether both devices have the same envelopes and the same graph digest."""
        return self.has_changes and self.pending_in == 0 and self.is_digest_equal

    @property
    def is_synced(self) -> bool:
        """Whether both have the same graph and protocol, and neither waits for an
        attachment.
        """
        files = self.files
        has_files = files is not None and not files.is_pending
        return self.has_same_graph and has_files and self.has_same_protocol


def space_state(peers: Iterable[PeerStatus]) -> SpaceState:
    """Return the state of a space, from its other devices that can read it."""
    peers = list(peers)
    if not peers:
        return SpaceState.ALONE
    if any(peer.is_stuck for peer in peers):
        return SpaceState.STALLED
    behind = [
        peer
        for peer in peers
        if not peer.is_synced or isinstance(peer.trouble, _HIDING)
    ]
    if not behind:
        return SpaceState.SYNCED
    if any(peer.link is not None for peer in behind):
        return SpaceState.SYNCING
    return SpaceState.BEHIND


def _is_alarming(trouble: Trouble | None) -> bool:
    """Whether a trouble is a lasting sync fault that connecting would not fix."""
    if trouble in _PASSING:
        return False
    return isinstance(
        trouble, Stuck | DigestsDiffer | BrokenOff | MassDeletion | HeldBack
    )


def foremost(troubles: Iterable[Trouble]) -> Trouble | None:
    """Return the trouble to deal with first, or None if there is none."""
    return min(troubles, key=lambda each: _ORDER.index(type(each)), default=None)
