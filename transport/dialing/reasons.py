"""The reasons why there is no link to a device, as values and as texts for people.

Rule: a text tells what this device observed. If the cause may lie elsewhere in the
network, the text says what to check, not what is wrong.
"""

from collections.abc import Mapping
from enum import StrEnum
from typing import Final, TypeAlias, assert_never

import msgspec

from transport.link import LinkKind

_SECOND_MS: Final = 1000
_MINUTE_MS: Final = 60 * _SECOND_MS
_HOUR_MS: Final = 60 * _MINUTE_MS


class FailureCause(StrEnum):
    """The cause with which a dial failed."""

    UNREACHABLE = "nothing answered at any address"
    DENIED = "no route; macOS may deny Fractality the local network"
    UNANSWERED = "something answered, but not the device"
    BLOCKED = "the device answered, but then no packet came through"
    NOT_PASSED = "the device answered through a third, but no link came about"
    CLOCK = "the clocks differ too much"
    REFUSED = "the device refused"
    TIMED_OUT = "it took too long"
    NO_ADDRESS = "there was no address to try"
    CUT_SHORT = "the link ended right after it was made"


class RelayFailure(StrEnum):
    """The reason why a relay was not reached, or did not do what it was asked."""

    UNREACHABLE = "nothing answers at the address of the relay"
    NO_RELAY = "something else than a relay answers at its address"
    GATEWAY = (
        "the web server in front of the relay answers, but the relay does not (502,"
        " 503 or 504)"
    )
    TOO_MANY = "the relay gets too many requests from this network (429)"
    PROXY = "the relay answers neither through the proxy of this network nor directly"
    CERTIFICATE = "the certificate of the server at that address is not valid"
    NOT_PROVED = "what answered could not prove to be the relay"
    BROKE_OFF = "the connection with the relay broke off"
    VERSION = "the relay is newer than this program"
    MALFORMED = "the relay and this program do not understand each other"
    UNKNOWN_HERE = "the relay does not know this space or this device"
    WRONG_CODE = "the relay did not accept the access code"
    REMOVED = "the relay says that this device was removed"
    BUSY = "the relay has too much to do"
    FULL = "the relay has no room for this space"


class FailedDial(msgspec.Struct, frozen=True):
    """A dial that ended without a link."""

    cause: FailureCause | RelayFailure
    skew_ms: int | None = None
    """How far the device's clock is ahead of this one's, if that is known."""


class Linked(msgspec.Struct, frozen=True):
    """There is a link."""

    for_ms: int
    kind: LinkKind = "webrtc"


class SuspectLink(msgspec.Struct, frozen=True):
    """There is a link, but the device does not answer: another one is prepared."""

    for_ms: int


class Dialling(msgspec.Struct, frozen=True):
    """A dial is running, and none failed before."""

    routes: int
    for_ms: int


class DialPending(msgspec.Struct, frozen=True):
    """The first dial has not begun yet."""


class DialingPaused(msgspec.Struct, frozen=True):
    """A person has paused syncing on this device."""


class NotWanted(msgspec.Struct, frozen=True):
    """The device is not a member of the space, or was removed."""


class NeverSeen(msgspec.Struct, frozen=True):
    """There was no link since the program started, and no address is known."""


class NoAddress(msgspec.Struct, frozen=True):
    """There was a link before, but now no address of the device is known."""

    seen_ago_ms: int


class NoRoute(msgspec.Struct, frozen=True):
    """No known address of the device answered."""

    tried: int
    ago_ms: int
    next_in_ms: int


class DialFailed(msgspec.Struct, frozen=True):
    """The last dial reached something at an address, but failed afterwards.

    With a relay also if it reached nothing.
    """

    cause: FailureCause | RelayFailure
    ago_ms: int
    next_in_ms: int


class ClockSkew(msgspec.Struct, frozen=True):
    """The clocks differ by more than signalling allows."""

    skew_ms: int | None


class DialRefused(msgspec.Struct, frozen=True):
    """The device does not accept this one."""

    ago_ms: int


Reason: TypeAlias = (
    Linked
    | SuspectLink
    | Dialling
    | DialPending
    | DialingPaused
    | NotWanted
    | NeverSeen
    | NoAddress
    | NoRoute
    | DialFailed
    | ClockSkew
    | DialRefused
)


class Explanation(msgspec.Struct, frozen=True):
    """The text of a reason for people."""

    text: str
    """The situation, without a full stop."""
    fix: str | None
    """What the person can do, as a sentence; None if there is nothing to do."""


def explained(reason: Reason) -> Explanation:
    """Return the text for people that explains a reason."""
    match reason:
        case Linked() | SuspectLink() | Dialling() | DialPending():
            return Explanation(_progress(reason), None)
        case DialingPaused():
            return Explanation("paused", "Resume syncing when you are ready.")
        case NotWanted():
            return Explanation(
                "not a device of this space", "Pair it if it should be one."
            )
        case NeverSeen():
            return Explanation("not seen yet: no address is known", _START_IT)
        case NoAddress(ago):
            text = f"not seen for {_span(ago)}: no address is known"
            return Explanation(text, _START_IT)
        case NoRoute(tried, _, next_in):
            addresses = "1 address" if tried == 1 else f"{tried} addresses"
            return Explanation(
                _again(f"no route: {addresses} tried", next_in),
                "Check that the device is on and runs Fractality. If it is in another"
                " network, add a relay on both: 'fractality relay add ADDRESS#CODE'.",
            )
        case ClockSkew(skew):
            return Explanation(
                _skew(skew), "Set the clock of the device that is wrong."
            )
        case DialRefused():
            return Explanation(
                "refused: the device does not accept this one",
                "Look at the list of devices there: this one may have been removed."
                " If it should belong to the space, pair it again.",
            )
        case DialFailed(cause, _, next_in):
            return Explanation(_again(cause, next_in), FIXES.get(cause))
        case _:
            assert_never(reason)


def _progress(reason: Linked | SuspectLink | Dialling | DialPending) -> str:
    match reason:
        case Linked(age):
            return f"linked for {_span(age)}"
        case SuspectLink():
            return "linked, but the device does not answer: making another link"
        case Dialling(routes):
            addresses = "1 address" if routes == 1 else f"{routes} addresses"
            return f"connecting, {addresses} to try"
        case DialPending():
            return "about to connect"


def _skew(skew_ms: int | None) -> str:
    if skew_ms is None:
        return "the clocks differ too much"
    if skew_ms > 0:
        return f"its clock is {_span(skew_ms)} ahead of this one"
    return f"its clock is {_span(-skew_ms)} behind this one"


def _again(failed: str, in_ms: int) -> str:
    """Return what failed, and when it is tried again."""
    if in_ms >= _SECOND_MS:
        return f"{failed}, again in {_span(in_ms)}"
    return f"{failed}, trying again now"


def _span(milliseconds: int) -> str:
    """Return a duration as text, in its largest useful unit."""
    if milliseconds < 2 * _MINUTE_MS:
        return f"{max(milliseconds, 0) // _SECOND_MS} s"
    if milliseconds < 2 * _HOUR_MS:
        return f"{milliseconds // _MINUTE_MS} min"
    if milliseconds < 48 * _HOUR_MS:
        return f"{milliseconds // _HOUR_MS} h"
    return f"{milliseconds // (24 * _HOUR_MS)} days"


_START_IT: Final = (
    "Start Fractality on that device in the same network, or give its address:"
    " 'fractality peers --add HOST:PORT'."
)
_TRY_LATER: Final = "Nothing is lost: it is tried again by itself."
FIXES: Final[Mapping[FailureCause | RelayFailure, str]] = {
    FailureCause.DENIED: (
        "If the device is on: allow Python in System Settings, Privacy & Security,"
        " Local Network. If it is not listed, start 'fractality run' in Terminal."
    ),
    FailureCause.UNANSWERED: (
        "Check that the device runs Fractality and that both clocks are right: a"
        " device does not answer unknown devices or old messages."
    ),
    FailureCause.BLOCKED: (
        "Update Fractality on both devices: from 0.3.0 on, a link needs only the port"
        " that answered. With 'is_relay_only', check the TURN server."
    ),
    FailureCause.NOT_PASSED: (
        "The routers allow no direct link. From 0.3.0 on, a relay passes the link on:"
        " update both devices and the relay, or ask who runs it about its limits."
    ),
    RelayFailure.UNREACHABLE: (
        "Check that the relay runs, and that this network leads there. Devices go on"
        " syncing with each other."
    ),
    RelayFailure.NO_RELAY: (
        "Check the address and the port. Behind a reverse proxy, the path has to lead"
        " to the relay, and WebSockets must be allowed."
    ),
    RelayFailure.GATEWAY: (
        "The address is right. If it lasts, ask who runs the relay to start it again."
    ),
    RelayFailure.TOO_MANY: (
        "Wait a minute. If it lasts, and the relay is behind a web server, it needs"
        " the option --behind-proxy."
    ),
    RelayFailure.PROXY: (
        "Check that the relay runs, and that HTTPS_PROXY names an HTTP proxy, with"
        " its password if it has one. Many proxies lead only to port 443."
    ),
    RelayFailure.CERTIFICATE: "Ask who runs the server to renew its certificate.",
    RelayFailure.NOT_PROVED: (
        "Somebody may have put another relay there, or reads the connection. Nothing"
        " was sent. If the relay was set up anew, add it again: 'fractality relay add'."
    ),
    RelayFailure.BROKE_OFF: _TRY_LATER,
    RelayFailure.VERSION: "Update Fractality on this device.",
    RelayFailure.MALFORMED: "Bring Fractality and the relay to the same version.",
    RelayFailure.UNKNOWN_HERE: (
        "If the relay was emptied, add it again: 'fractality relay add'. Otherwise link"
        " this device with another one that reaches the relay: that one introduces it."
    ),
    RelayFailure.WRONG_CODE: (
        "Ask who runs the relay for the code, and write it behind the address:"
        " 'fractality relay add ADDRESS#CODE'."
    ),
    RelayFailure.REMOVED: "Look at the list of devices on another device.",
    RelayFailure.BUSY: _TRY_LATER,
    RelayFailure.FULL: (
        "Ask who runs the relay for more room. Devices go on syncing with each other."
    ),
}
"""What a person can do about a failure."""
