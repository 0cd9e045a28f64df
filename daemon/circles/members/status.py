"""Derives a circle's sync status on this device, with its cause and remedy.

Rule: report only known facts. If nobody answers, the status is "alone", not "synced".
"""

from collections.abc import Mapping, Sequence
from enum import StrEnum
from typing import Final

import msgspec

from daemon.sync.devices.obstacles import BOTH_ON, Apart, Obstacle, explain_apart
from daemon.sync.devices.status_messages import UPDATE_HERE
from fractality_client.messages import Message
from transport.circle_sync.actions import CircleEnd
from transport.dialing.reasons import FIXES, RelayFailure


class CircleHealth(StrEnum):
    """The state of a circle in one word."""

    SYNCED = "synced"
    """Every connected device has the same records; or none is connected, and a relay
    has them.
    """
    SYNCING = "syncing"
    ALONE = "alone"
    """No other device is connected."""
    PAUSED = "paused"
    STALLED = "stalled"
    LEFT = "left"
    REMOVED = "removed"


class SessionHealth(msgspec.Struct, frozen=True):
    """The state of the session with one linked device."""

    is_greeted: bool
    is_equal: bool
    is_paused_there: bool
    is_stalled: bool


class RefusedDevice(msgspec.Struct, frozen=True):
    """A device that has another protocol number. A circle knows no names of devices."""

    alias: str | None
    """The member whose device it is; None for this person."""
    is_older: bool


class Facts(msgspec.Struct, frozen=True):
    """The facts from which the state of a circle follows."""

    has_left: bool = False
    is_removed: bool = False
    has_void_invitation: bool = False
    is_device_removed: bool = False
    is_paused: bool = False
    others: int = 0
    """How many other members there are."""
    devices: int = 0
    """How many known devices there are, including this person's other devices."""
    sessions: Sequence[SessionHealth] = ()
    is_at_relay: bool = False
    """Whether a relay has everything that this device has."""
    has_just_joined: bool = False
    """Whether this device joined moments ago, and has had no session yet."""
    lacks_key: bool = False
    is_disk_full: bool = False
    do_results_differ: bool = False
    last_end: CircleEnd | None = None
    """Why the last session ended; None if another one made progress since."""
    obstacle: Apart | None = None
    """Why nobody is linked, if this device meets the others at ntfy servers."""
    refused: Sequence[RefusedDevice] = ()
    relay_failures: Mapping[str, RelayFailure] = {}
    """Why the last visit to a relay of the circle failed, by its address."""


class HealthReport(msgspec.Struct, frozen=True):
    """The state of a circle, its cause, and what to do about it."""

    state: CircleHealth
    cause: str | None = None
    fix: str | None = None


CONNECTING: Final = HealthReport(
    CircleHealth.SYNCING,
    Message("circle_sync.connecting", "connecting to the other members"),
    Message("circle_sync.connecting.fix", "Nothing to do: this takes a few seconds."),
)
_PASSING: Final = (
    CircleEnd.STOPPED,
    CircleEnd.PEER_LEFT,
    CircleEnd.REMOVED,
)
"""Reasons for the end of a session that are not faults."""


def health(facts: Facts) -> HealthReport:
    """Return the state of a circle."""
    own = _of_this_person(facts)
    if own is not None:
        return own
    fault = _other_version(facts) or _fault(facts)
    if fault is not None:
        return fault
    sessions = [each for each in facts.sessions if each.is_greeted]
    if facts.has_just_joined and not facts.is_at_relay:
        return CONNECTING
    if not facts.sessions:
        return _alone(facts)
    taking = [each for each in sessions if not each.is_paused_there]
    if sessions and not taking:
        return HealthReport(
            CircleHealth.ALONE,
            Message("circle_sync.all_paused", "all connected devices are paused"),
            Message(
                "circle_sync.all_paused.fix",
                "Nothing to do: syncing continues when they resume.",
            ),
        )
    if facts.lacks_key:
        return HealthReport(
            CircleHealth.SYNCING,
            Message(
                "circle_sync.key_missing",
                "the current encryption key has not arrived yet",
            ),
            Message(
                "circle_sync.key_missing.fix",
                "Nothing to do: any member who has it sends it, as soon as one is"
                " connected.",
            ),
        )
    is_equal = bool(taking) and all(each.is_equal for each in taking)
    return HealthReport(CircleHealth.SYNCED if is_equal else CircleHealth.SYNCING)


def _of_this_person(facts: Facts) -> HealthReport | None:
    if facts.has_left:
        return HealthReport(
            CircleHealth.LEFT,
            Message("circle_sync.left", "you left this circle"),
            Message(
                "circle_sync.left.fix",
                "Its records are still on this device. You cannot join it again.",
            ),
        )
    if facts.is_removed:
        return HealthReport(
            CircleHealth.REMOVED,
            Message("circle_sync.removed", "you were removed from this circle"),
            Message(
                "circle_sync.removed.fix",
                "Your own notes stay as they are; the members drop what you published."
                " You cannot join it again.",
            ),
        )
    if facts.has_void_invitation:
        return HealthReport(
            CircleHealth.ALONE,
            Message(
                "circle_sync.void_invitation",
                "your invitation does not count: its author was removed meanwhile, or"
                " the circle is full",
            ),
            Message(
                "circle_sync.void_invitation.fix",
                "Ask a member for a new invitation, and join again.",
            ),
        )
    if facts.is_device_removed:
        return HealthReport(
            CircleHealth.PAUSED,
            Message("circle_sync.device_removed", "paused: this device was removed"),
            Message(
                "circle_sync.device_removed.fix",
                "If a thief did that, remove the stolen device with your recovery"
                " phrase. Then restart Fractality.",
            ),
        )
    if facts.is_paused:
        return HealthReport(
            CircleHealth.PAUSED,
            Message("sync.paused_here", "paused on this device"),
            Message("sync.paused_here.fix", "To resume: 'fractality sync --resume'."),
        )
    return None


def _other_version(facts: Facts) -> HealthReport | None:
    """Return who needs an update, if anybody does; this device comes first."""
    failures = facts.relay_failures
    has_newer = not all(each.is_older for each in facts.refused)
    if has_newer or RelayFailure.NEWER in failures.values():
        cause = Message(
            "circle_sync.version.older_here",
            "a device or relay of the circle runs a newer version of Fractality",
        )
        return HealthReport(CircleHealth.STALLED, cause, UPDATE_HERE)
    if any(each.alias is None for each in facts.refused):
        return HealthReport(
            CircleHealth.STALLED,
            Message(
                "circle_sync.version.own_older",
                "another device of yours runs an older version of Fractality",
            ),
            Message(
                "circle_sync.version.own_older.fix",
                "Update Fractality on your other devices. Nothing is lost.",
            ),
        )
    if aliases := sorted({each.alias for each in facts.refused if each.alias}):
        return HealthReport(
            CircleHealth.STALLED,
            Message(
                "circle_sync.version.member_older",
                "a device of {names} runs an older version of Fractality",
                names=", ".join(aliases),
            ),
            Message(
                "circle_sync.version.member_older.fix",
                "Ask them to update Fractality. Nothing is lost, and the other members"
                " still sync.",
            ),
        )
    for address, failure in failures.items():
        if failure is RelayFailure.OLDER:
            cause = Message(
                "circle_sync.version.relay_older",
                "the relay at {address} runs an older version of Fractality",
                address=address,
            )
            return HealthReport(CircleHealth.STALLED, cause, FIXES[failure])
    return None


def _fault(facts: Facts) -> HealthReport | None:
    if facts.do_results_differ:
        return HealthReport(
            CircleHealth.STALLED,
            Message(
                "circle_sync.results_differ",
                "a member holds the same posts and computed different topics",
            ),
            Message(
                "circle_sync.results_differ.fix",
                "Nothing is lost. This is a bug: compare what 'fractality verify' says"
                " on both devices, and report it.",
            ),
        )
    if facts.is_disk_full:
        return HealthReport(
            CircleHealth.STALLED,
            Message("sync.disk_full_here", "disk full on this device"),
            Message(
                "circle_sync.disk_full.fix",
                "Free some space on this device; then it continues by itself.",
            ),
        )
    if any(each.is_stalled for each in facts.sessions):
        return HealthReport(
            CircleHealth.STALLED,
            Message(
                "circle_sync.stalled",
                "a connected device has not answered for more than a minute",
            ),
            Message(
                "sync.stalled.fix",
                "'fractality sync' reconnects; 'fractality doctor' looks for faults.",
            ),
        )
    if facts.last_end is not None and facts.last_end not in _PASSING:
        return HealthReport(
            CircleHealth.STALLED,
            Message(
                "circle_sync.ended",
                "the exchange with a device ended: {reason}",
                reason=facts.last_end,
            ),
            Message(
                "circle_sync.ended.fix",
                "It is tried again automatically. If this persists, update the program"
                " on both devices.",
            ),
        )
    return None


def _alone(facts: Facts) -> HealthReport:
    if facts.is_at_relay:
        return HealthReport(CircleHealth.SYNCED)
    if not facts.others and not facts.devices:
        return HealthReport(
            CircleHealth.ALONE,
            Message("circle_sync.alone", "nobody else is in this circle yet"),
            Message(
                "circle_sync.alone.fix",
                "'fractality circle invite' makes an invitation with which somebody can"
                " join.",
            ),
        )
    if facts.obstacle and facts.obstacle.obstacle is not Obstacle.OFF:
        return HealthReport(CircleHealth.ALONE, *explain_apart(facts.obstacle))
    return HealthReport(
        CircleHealth.ALONE,
        Message("circle_sync.no_answer", "no device of the circle answers"),
        BOTH_ON
        if facts.obstacle
        else Message(
            "circle_sync.no_answer.fix",
            "Nothing to do if they are off. You also get no answer if you were removed"
            " from the circle. If they are in other networks, all need “Connect over"
            " the internet”. Run 'fractality internet on', or let one member add a"
            " relay: 'fractality relay add'.",
        ),
    )
