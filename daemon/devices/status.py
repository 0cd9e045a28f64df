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
from daemon.devices.obstacles import Apart, explain_apart
from fractality_client import platform
from transport.dialing.reasons import Reason, explained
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
            return "it was stopped", "Start Fractality there; nothing is lost."
        case Carried(folder):
            return f"changes are on their way through the folder {folder}", _CARRIED
        case AtRelay() | OldRelay() | NotBrought() | UnknownRelay():
            return _of_relay(trouble)
        case Stuck(cause):
            fix = _WITHHELD if cause is StallCause.WITHHELD else _STUCK
            return f"stalled: {cause}", fix
        case BrokenOff(cause):
            return (
                f"synchronising broke off: {cause}",
                (
                    "It is tried again by itself. If this stays, bring both devices to"
                    " the newest version; 'fractality doctor' looks for faults."
                ),
            )
        case Misbehaved() | MassDeletion() | HeldBack() | DigestsDiffer():
            return _of_strange_changes(trouble)
        case NewerVersion():
            return (
                "it runs another version of Fractality",
                "Bring both devices to the same version.",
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
            return f"not linked; the relay {relay} has everything for it", fix
        case OldRelay(relay):
            return (
                (
                    f"not linked; the relay {relay} has everything for it, but is too"
                    " old to tell what has arrived"
                ),
                "Nothing is lost. Ask who runs the relay to update Fractality there.",
            )
        case NotBrought(relay):
            return (
                f"it has changes that the relay {relay} has not brought yet",
                "If this stays, call 'fractality sync' on that device.",
            )
        case UnknownRelay(relay):
            return (
                f"it has not said yet that it knows the relay {relay}",
                (
                    "It learns of it at the next link. If it is away, run there:"
                    f" fractality relay add {platform.quote(relay)}"
                ),
            )


def _of_strange_changes(
    trouble: Misbehaved | MassDeletion | HeldBack | DigestsDiffer,
) -> tuple[str, str]:
    match trouble:
        case Misbehaved():
            return (
                "it sent changes that no honest device makes; they are refused",
                "Somebody else may control it: 'fractality revoke' removes it.",
            )
        case MassDeletion(nodes=nodes, all_nodes=all_nodes):
            return (
                f"it deleted {nodes:,} of {all_nodes:,} nodes at once; here they stay",
                "Say whether that was meant: fractality deletions",
            )
        case HeldBack():
            return (
                "it holds back the changes of this device, as after a mass deletion",
                "Nothing is lost. Answer the question there: fractality deletions",
            )
        case DigestsDiffer():
            return (
                "both hold the same changes and show different graphs",
                (
                    "Nothing is lost. If one of them joined by a device that you"
                    " removed since, let it join anew: fractality join CODE --again."
                    " Else the fault is ours: report it."
                ),
            )


def _of_one_side(
    trouble: Removed | KeyMissing | SyncPaused | DiskFull | Forked,
) -> tuple[str, str]:
    here, there = _SIDES[type(trouble)]
    return here if trouble.is_here else there


_STUCK: Final = "'fractality sync' links anew; 'fractality doctor' looks for faults."
_WITHHELD: Final = (
    "'fractality sync' links anew. If the device joined by one that you removed since,"
    " let it join anew: fractality join CODE --again"
)
_CARRIED: Final = "Nothing to do, if something carries it and the other device is on."
_AT_RELAY: Final = "Nothing to do: it gets its changes there as soon as it is on."
_NEVER_CONFIRMED: Final = (
    "It gets its changes there as soon as it is on. If this stays although it was,"
    " update Fractality on it: older versions do not say what has arrived."
)
_SIDES: Final[Mapping[type, tuple[tuple[str, str], tuple[str, str]]]] = {
    Removed: (
        (
            "this device was removed from the space",
            (
                "What it holds is still here. To take part again with it: fractality"
                " join CODE --again"
            ),
        ),
        ("revoked", "Nothing to do: it gets no more changes."),
    ),
    KeyMissing: (
        (
            "key of epoch missing on this device",
            "Link this device with one that has the key: it is handed over then.",
        ),
        (
            "key of epoch missing there",
            "It is handed over as soon as an admin device is linked with it.",
        ),
    ),
    SyncPaused: (
        ("paused on this device", "'fractality sync --resume' goes on."),
        ("paused there", "'fractality sync --resume' on that device goes on."),
    ),
    DiskFull: (
        ("disk full on this device", "Free some space here; the rest follows."),
        ("disk full there", "Free some space on that device; the rest follows."),
    ),
    Forked: (
        (
            "this home was copied: two devices write in its name",
            (
                "Stop one of them. It can join anew with what it holds: fractality join"
                " CODE --again"
            ),
        ),
        (
            "its home was copied: two devices write in its name",
            (
                "'fractality revoke' it. Then both can join anew with what they hold:"
                " fractality join CODE --again"
            ),
        ),
    ),
}
