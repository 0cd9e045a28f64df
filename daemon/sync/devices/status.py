"""The sync status of a device: pending, safe or in step; if not in step, the cause.

Rules of this file:
1. `safe` and `synced` count only what the other device itself acknowledged as durable.
   Digests count as equal only as long as both devices hold the same envelopes.
2. Each trouble that keeps a device behind has a cause in plain words, and a remedy.
3. If there are several troubles, the one to deal with first is shown.
"""

from collections.abc import Iterable, Mapping
from enum import StrEnum
from typing import Final, Literal, TypeAlias, assert_never

import msgspec

from crdt.ids import DeviceId
from daemon.sync.devices.obstacles import Apart, explain_apart
from fractality_client import platform
from fractality_client.messages import Message
from transport.dialing.reasons import ClockSkew, Reason, explained
from transport.space_sync.actions import EndCause, StallCause


class SpaceState(StrEnum):
    """The sync state of a space over all its devices."""

    ALONE = "alone"
    SYNCED = "synced"
    SYNCING = "syncing"
    BEHIND = "behind"
    STALLED = "stalled"


class Unlinked(msgspec.Struct, frozen=True):
    """There is no link; dialling gives the reason."""

    reason: Reason


class Removed(msgspec.Struct, frozen=True):
    """One of the two devices was removed from the space."""

    is_here: bool
    """Whether it is this device that was removed."""


class KeyMissing(msgspec.Struct, frozen=True):
    """A device lacks the key of an epoch, so it cannot read some envelopes."""

    is_here: bool


class SyncPaused(msgspec.Struct, frozen=True):
    """A person paused synchronising."""

    is_here: bool


class DiskFull(msgspec.Struct, frozen=True):
    """A store has no room for what arrives."""

    is_here: bool


class Forked(msgspec.Struct, frozen=True):
    """Equivocation: two histories are signed by one device, so its home was copied."""

    is_here: bool
    """Whether it is this device whose home was copied."""


class Misbehaved(msgspec.Struct, frozen=True):
    """The device signed an envelope that refers to what it cannot have known."""


class MassDeletion(msgspec.Struct, frozen=True):
    """The device deleted a large part of the graph; the person is asked."""

    nodes: int
    all_nodes: int


class HeldBack(msgspec.Struct, frozen=True):
    """The device does not take the next envelope of this one, though it lacks none."""


class DigestsDiffer(msgspec.Struct, frozen=True):
    """Both hold the same envelopes and show different graphs: a bug in Fractality."""


class NewerVersion(msgspec.Struct, frozen=True):
    """The other device speaks a version that this one does not."""


class Stopped(msgspec.Struct, frozen=True):
    """The other daemon said that it stops."""


class Carried(msgspec.Struct, frozen=True):
    """There is no link, but a folder that both use, and it lacks something."""

    folder: str


class AtRelay(msgspec.Struct, frozen=True):
    """There is no link, but a relay has everything for the device."""

    relay: str
    """Its address."""
    has_confirmed: bool = True
    """Whether the device leaves confirmations there, as far as is known."""


class OldRelay(msgspec.Struct, frozen=True):
    """The same, but the relay keeps no confirmations."""

    relay: str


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


Trouble: TypeAlias = (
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
    | NewerVersion
    | Stopped
    | Carried
    | AtRelay
    | OldRelay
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
    NewerVersion,
    DiskFull,
    SyncPaused,
    Stuck,
    BrokenOff,
    Carried,
    UnknownRelay,
    AtRelay,
    OldRelay,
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
"""Two devices that do not know each other yet are introduced within moments."""
_HIDING: Final = (
    Removed,
    Forked,
    Misbehaved,
    KeyMissing,
    NewerVersion,
    DiskFull,
)
"""With these there may be changes of which the other device has not even heard."""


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
    is_stalled: bool = False
    """Whether something is pending without progress, whatever `trouble` is."""
    through: str | None = None
    """The relay or folder by which it is known to be in step, if there is no link."""

    @property
    def is_safe(self) -> bool:
        """Whether it durably holds everything that this device holds."""
        return self.last_ack_ms is not None and self.pending_out == 0

    @property
    def is_stuck(self) -> bool:
        """Whether changes do not get through, although there is or could be a link."""
        return self.is_stalled or _is_alarming(self.trouble)

    @property
    def has_fault(self) -> bool:
        """Whether somebody has to do more than switch a device on."""
        trouble = self.trouble
        is_skewed = isinstance(trouble, Unlinked) and isinstance(
            trouble.reason, ClockSkew
        )
        return self.is_stuck or is_skewed or isinstance(trouble, _HIDING)

    @property
    def is_synced(self) -> bool:
        """Whether the two devices hold and show the same."""
        return self.is_safe and self.pending_in == 0 and self.is_digest_equal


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
    """Whether the trouble stays although there is or could be a link."""
    if trouble in _PASSING:
        return False
    return isinstance(
        trouble, Stuck | DigestsDiffer | BrokenOff | MassDeletion | HeldBack
    )


def foremost(troubles: Iterable[Trouble]) -> Trouble | None:
    """Return the trouble to deal with first, or None if there is none."""
    return min(troubles, key=lambda each: _ORDER.index(type(each)), default=None)


def explain(trouble: Trouble) -> tuple[str, str | None]:
    """Return the cause in plain words, and what a person can do about it."""
    match trouble:
        case Unlinked(reason):
            words = explained(reason)
            return words.text, words.fix
        case Apart():
            return explain_apart(trouble)
        case Stopped():
            return Message("sync.stopped_there", "it was stopped"), Message(
                "sync.stopped_there.fix", "Start Fractality there; nothing is lost."
            )
        case Carried(folder):
            return Message(
                "sync.through_folder",
                "changes are on their way through the transfer folder {folder}",
                folder=folder,
            ), _CARRIED
        case AtRelay() | OldRelay() | NotBrought() | UnknownRelay():
            return _of_relay(trouble)
        case Stuck(cause):
            fix = _WITHHELD if cause is StallCause.WITHHELD else _STUCK
            return Message("sync.stalled", "stalled: {reason}", reason=cause), fix
        case BrokenOff(cause):
            return (
                Message("sync.failed", "sync failed: {reason}", reason=cause),
                Message(
                    "sync.failed.fix",
                    "It is retried automatically. If this persists, update both"
                    " devices to the newest version; 'fractality doctor' looks for"
                    " faults.",
                ),
            )
        case Misbehaved() | MassDeletion() | HeldBack() | DigestsDiffer():
            return _of_strange_changes(trouble)
        case NewerVersion():
            return (
                Message("sync.other_version", "it runs another version of Fractality"),
                Message(
                    "sync.other_version.fix", "Update both devices to the same version."
                ),
            )
        case Removed() | KeyMissing() | SyncPaused() | DiskFull() | Forked():
            return _of_one_side(trouble)
        case _:
            assert_never(trouble)


def _of_relay(
    trouble: AtRelay | OldRelay | NotBrought | UnknownRelay,
) -> tuple[str, str]:
    match trouble:
        case AtRelay(relay, has_confirmed):
            fix = _AT_RELAY if has_confirmed else _NEVER_CONFIRMED
            return Message(
                "sync.at_relay",
                "not connected; the relay {relay} has everything for it",
                relay=relay,
            ), fix
        case OldRelay(relay):
            return (
                Message(
                    "sync.at_old_relay",
                    "not connected; the relay {relay} has everything for it, but is"
                    " too old to tell what has arrived",
                    relay=relay,
                ),
                Message(
                    "sync.at_old_relay.fix",
                    "Nothing is lost. Ask the relay's operator to update Fractality"
                    " there.",
                ),
            )
        case NotBrought(relay):
            return (
                Message(
                    "sync.not_relayed_yet",
                    "it has changes that the relay {relay} has not delivered yet",
                    relay=relay,
                ),
                Message(
                    "sync.not_relayed_yet.fix",
                    "If this persists, run 'fractality sync' on that device.",
                ),
            )
        case UnknownRelay(relay):
            return (
                Message(
                    "sync.relay_unknown_there",
                    "it has not said yet that it knows the relay {relay}",
                    relay=relay,
                ),
                Message(
                    "sync.relay_unknown_there.fix",
                    "It learns of it at the next connection. If it is away, run there:"
                    " fractality relay add {relay}",
                    relay=platform.quote(relay),
                ),
            )


def _of_strange_changes(
    trouble: Misbehaved | MassDeletion | HeldBack | DigestsDiffer,
) -> tuple[str, str]:
    match trouble:
        case Misbehaved():
            return (
                Message(
                    "sync.invalid_changes",
                    "it sent changes that build on more than they declare; they are"
                    " refused",
                ),
                Message(
                    "sync.invalid_changes.fix",
                    "An interrupted first sync can cause this. It ends when both"
                    " devices are connected to each other. If not, somebody else may"
                    " control it: 'fractality revoke' removes it.",
                ),
            )
        case MassDeletion(nodes=nodes, all_nodes=all_nodes):
            return (
                Message(
                    "sync.mass_deletion",
                    "it deleted {count:,} of {total:,} notes at once; here they stay",
                    count=nodes,
                    total=all_nodes,
                ),
                Message(
                    "sync.mass_deletion.fix",
                    "Confirm or reject the deletion: fractality deletions",
                ),
            )
        case HeldBack():
            return (
                Message(
                    "sync.held_back",
                    "it holds back the changes of this device, as after a mass"
                    " deletion",
                ),
                Message(
                    "sync.held_back.fix",
                    "Nothing is lost. Answer the question there: fractality deletions",
                ),
            )
        case DigestsDiffer():
            return (
                Message(
                    "sync.digests_differ",
                    "both hold the same changes and show different graphs",
                ),
                Message(
                    "sync.digests_differ.fix",
                    "Nothing is lost. If one of them is still receiving the graph from"
                    " a third device, let it finish."
                    " If one of them joined through a device that you"
                    " have since removed, let it join again: fractality join CODE"
                    " --again. Otherwise this is a bug: report it.",
                ),
            )


def _of_one_side(
    trouble: Removed | KeyMissing | SyncPaused | DiskFull | Forked,
) -> tuple[str, str]:
    here, there = _SIDES[type(trouble)]
    return here if trouble.is_here else there


_STUCK: Final = Message(
    "sync.stalled.fix",
    "'fractality sync' reconnects; 'fractality doctor' looks for faults.",
)
_WITHHELD: Final = Message(
    "sync.withheld.fix",
    "'fractality sync' reconnects. If the device joined through one that you have"
    " since removed, let it join again: fractality join CODE --again",
)
_CARRIED: Final = Message(
    "sync.through_folder.fix",
    "Nothing to do, if the folder is synced or moved there and the other device is on.",
)
_AT_RELAY: Final = Message(
    "sync.at_relay.fix", "Nothing to do: it gets its changes there as soon as it is on."
)
_NEVER_CONFIRMED: Final = Message(
    "sync.at_relay_unconfirmed.fix",
    "It gets its changes there as soon as it is on. If this persists after it was on,"
    " update Fractality on it: older versions do not say what has arrived.",
)
_SIDES: Final[Mapping[type, tuple[tuple[str, str], tuple[str, str]]]] = {
    Removed: (
        (
            Message("sync.removed_here", "this device was removed from the space"),
            Message(
                "sync.removed_here.fix",
                "Its notes are still here. To take part again with it: fractality"
                " join CODE --again",
            ),
        ),
        (
            Message("sync.removed_there", "revoked"),
            Message(
                "sync.removed_there.fix", "Nothing to do: it gets no more changes."
            ),
        ),
    ),
    KeyMissing: (
        (
            Message(
                "sync.key_missing_here", "an encryption key is missing on this device"
            ),
            Message(
                "sync.key_missing_here.fix",
                "Connect this device to one that has the key; it then receives it.",
            ),
        ),
        (
            Message("sync.key_missing_there", "an encryption key is missing there"),
            Message(
                "sync.key_missing_there.fix",
                "It receives the key as soon as it connects to an admin device.",
            ),
        ),
    ),
    SyncPaused: (
        (
            Message("sync.paused_here", "paused on this device"),
            Message("sync.paused_here.fix", "To resume: 'fractality sync --resume'."),
        ),
        (
            Message("sync.paused_there", "paused there"),
            Message(
                "sync.paused_there.fix",
                "To resume, run 'fractality sync --resume' on that device.",
            ),
        ),
    ),
    DiskFull: (
        (
            Message("sync.disk_full_here", "disk full on this device"),
            Message(
                "sync.disk_full_here.fix",
                "Free some space here; syncing then continues.",
            ),
        ),
        (
            Message("sync.disk_full_there", "disk full there"),
            Message(
                "sync.disk_full_there.fix",
                "Free some space on that device; syncing then continues.",
            ),
        ),
    ),
    Forked: (
        (
            Message(
                "sync.copied_here",
                "this home was copied: two devices use its identity",
            ),
            Message(
                "sync.copied_here.fix",
                "Stop one of them. It can join again and keep its notes:"
                " fractality join CODE --again",
            ),
        ),
        (
            Message(
                "sync.copied_there",
                "its home was copied: two devices use its identity",
            ),
            Message(
                "sync.copied_there.fix",
                "'fractality revoke' it. Then both can join again and keep their"
                " notes: fractality join CODE --again",
            ),
        ),
    ),
}
