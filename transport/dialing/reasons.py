"""The reasons why there is no link to a device, as values and as texts for people.

Rule: a text tells what this device observed. If the cause may lie elsewhere in the
network, the text says what to check, not what is wrong.
"""

from collections.abc import Mapping
from typing import Final, assert_never

import msgspec

from fractality_client.messages import Message, MessageEnum
from transport.link import LinkKind

_SECOND_MS: Final = 1000
_MINUTE_MS: Final = 60 * _SECOND_MS
_HOUR_MS: Final = 60 * _MINUTE_MS


class FailureCause(MessageEnum):
    """The cause with which a dial failed."""

    UNREACHABLE = Message("dial.unreachable", "nothing answered at any address")
    DENIED = Message(
        "dial.denied", "no route; macOS may deny Fractality the local network"
    )
    UNANSWERED = Message("dial.wrong_answer", "something answered, but not the device")
    BLOCKED = Message(
        "dial.blocked", "the device answered, but then no packet came through"
    )
    NOT_PASSED = Message(
        "dial.not_relayed",
        "the device answered through a third party, but no connection was established",
    )
    CLOCK = Message("dial.clock_skew", "the clocks differ too much")
    REFUSED = Message("dial.refused", "the device refused")
    TIMED_OUT = Message("dial.timed_out", "it took too long")
    NO_ADDRESS = Message("dial.no_address", "there was no address to try")
    CUT_SHORT = Message(
        "dial.closed_at_once", "the connection ended right after it was made"
    )


class RelayFailure(MessageEnum):
    """The reason why a relay was not reached, or did not do what it was asked."""

    UNREACHABLE = Message(
        "relay.unreachable", "nothing answers at the address of the relay"
    )
    NO_RELAY = Message(
        "relay.not_a_relay", "something other than a relay answers at its address"
    )
    GATEWAY = Message(
        "relay.bad_gateway",
        "the web server in front of the relay answers, but the relay does not (502,"
        " 503 or 504)",
    )
    TOO_MANY = Message(
        "relay.rate_limited", "the relay gets too many requests from this network (429)"
    )
    PROXY = Message(
        "relay.proxy_failed",
        "the relay answers neither through the proxy of this network nor directly",
    )
    CERTIFICATE = Message(
        "relay.invalid_certificate",
        "the certificate of the server at that address is not valid",
    )
    NOT_PROVED = Message(
        "relay.not_authenticated", "what answered could not prove to be the relay"
    )
    BROKE_OFF = Message("relay.connection_lost", "the connection to the relay was lost")
    OLDER = Message("relay.older_version", "the relay is older than this program")
    NEWER = Message("relay.newer_version", "the relay is newer than this program")
    MALFORMED = Message(
        "relay.protocol_error",
        "the relay and this program do not understand each other",
    )
    UNKNOWN_HERE = Message(
        "relay.unknown_device", "the relay does not know this space or this device"
    )
    WRONG_CODE = Message(
        "relay.wrong_access_code", "the relay did not accept the access code"
    )
    REMOVED = Message(
        "relay.device_removed", "the relay says that this device was removed"
    )
    BUSY = Message("relay.overloaded", "the relay is overloaded")
    FULL = Message("relay.full", "the relay has no storage left for this space")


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
    """The last dial failed after reaching an endpoint; for a relay, at any stage."""

    cause: FailureCause | RelayFailure
    ago_ms: int
    next_in_ms: int


class ClockSkew(msgspec.Struct, frozen=True):
    """The clocks differ by more than signalling allows."""

    skew_ms: int | None


class DialRefused(msgspec.Struct, frozen=True):
    """The device does not accept this one."""

    ago_ms: int


type Reason = (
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
            return Explanation(
                Message("connection.paused", "paused"),
                Message("connection.paused.fix", "Resume syncing when you are ready."),
            )
        case NotWanted():
            return Explanation(
                Message("connection.not_a_member", "not a device of this space"),
                Message("connection.not_a_member.fix", "Pair it if it should be one."),
            )
        case NeverSeen():
            return Explanation(
                Message("connection.never_seen", "not seen yet: no address is known"),
                _START_IT,
            )
        case NoAddress(ago):
            text = Message(
                "connection.no_address",
                "not seen for {duration}: no address is known",
                duration=_span(ago),
            )
            return Explanation(text, _START_IT)
        case NoRoute(tried, _, next_in):
            addresses = (
                Message("connection.one_address", "1 address")
                if tried == 1
                else Message("connection.addresses", "{count} addresses", count=tried)
            )
            return Explanation(
                _again(
                    Message(
                        "connection.no_route",
                        "no route: {addresses} tried",
                        addresses=addresses,
                    ),
                    next_in,
                ),
                Message(
                    "connection.no_route.fix",
                    "Check that the device is on and runs Fractality. If it is in"
                    " another network, turn on “Connect over the internet” on both. Run"
                    " 'fractality internet on', or add a relay: 'fractality relay add"
                    " ADDRESS#CODE'.",
                ),
            )
        case ClockSkew(skew):
            return Explanation(
                _skew(skew),
                Message(
                    "dial.clock_skew.fix", "Set the clock of the device that is wrong."
                ),
            )
        case DialRefused():
            return Explanation(
                Message(
                    "connection.refused", "refused: the device does not accept this one"
                ),
                Message(
                    "connection.refused.fix",
                    "Look at the list of devices there: this one may have been"
                    " removed. If it should belong to the space, pair it again.",
                ),
            )
        case DialFailed(cause, _, next_in):
            return Explanation(_again(cause, next_in), FIXES.get(cause))
        case _:
            assert_never(reason)


def _progress(reason: Linked | SuspectLink | Dialling | DialPending) -> str:
    match reason:
        case Linked(age):
            return Message(
                "connection.connected", "connected for {duration}", duration=_span(age)
            )
        case SuspectLink():
            return Message(
                "connection.reconnecting",
                "connected, but the device does not answer: reconnecting",
            )
        case Dialling(routes):
            addresses = (
                Message("connection.one_address", "1 address")
                if routes == 1
                else Message("connection.addresses", "{count} addresses", count=routes)
            )
            return Message(
                "connection.connecting",
                "connecting, {addresses} to try",
                addresses=addresses,
            )
        case DialPending():
            return Message("connection.pending", "about to connect")


def _skew(skew_ms: int | None) -> str:
    if skew_ms is None:
        return Message("dial.clock_skew", "the clocks differ too much")
    if skew_ms > 0:
        return Message(
            "connection.clock_ahead",
            "its clock is {duration} ahead of this one",
            duration=_span(skew_ms),
        )
    return Message(
        "connection.clock_behind",
        "its clock is {duration} behind this one",
        duration=_span(-skew_ms),
    )


def _again(failed: str, in_ms: int) -> str:
    """Return the text `failed`, followed by the time until the next attempt."""
    if in_ms >= _SECOND_MS:
        return Message(
            "connection.retry_later",
            "{reason}, again in {duration}",
            reason=failed,
            duration=_span(in_ms),
        )
    return Message("connection.retry_now", "{reason}, trying again now", reason=failed)


def _span(milliseconds: int) -> str:
    """Return a duration as text, in its largest useful unit."""
    if milliseconds < 2 * _MINUTE_MS:
        return Message(
            "duration.seconds", "{count} s", count=max(milliseconds, 0) // _SECOND_MS
        )
    if milliseconds < 2 * _HOUR_MS:
        return Message(
            "duration.minutes", "{count} min", count=milliseconds // _MINUTE_MS
        )
    if milliseconds < 48 * _HOUR_MS:
        return Message("duration.hours", "{count} h", count=milliseconds // _HOUR_MS)
    return Message(
        "duration.days", "{count} days", count=milliseconds // (24 * _HOUR_MS)
    )


_START_IT: Final = Message(
    "connection.no_address.fix",
    "Start Fractality on that device in the same network, or give its address:"
    " 'fractality peers --add HOST:PORT'.",
)
_TRY_LATER: Final = Message(
    "relay.retry.fix", "Nothing is lost: it is retried automatically."
)
FIXES: Final[Mapping[FailureCause | RelayFailure, str]] = {
    FailureCause.DENIED: Message(
        "dial.denied.fix",
        "If the device is on: allow Python in System Settings, Privacy & Security,"
        " Local Network. If it is not listed, start 'fractality run' in Terminal.",
    ),
    FailureCause.UNANSWERED: Message(
        "dial.wrong_answer.fix",
        "Check that the device runs Fractality and that both clocks are right: a"
        " device does not answer unknown devices or old messages.",
    ),
    FailureCause.BLOCKED: Message(
        "dial.blocked.fix",
        "Check that a firewall lets connections through to the port that answered. With"
        " 'is_relay_only', check the TURN server.",
    ),
    FailureCause.NOT_PASSED: Message(
        "dial.not_relayed.fix",
        "The routers allow no direct connection, and the relay did not forward the"
        " traffic. Ask its operator about its limits.",
    ),
    RelayFailure.UNREACHABLE: Message(
        "relay.unreachable.fix",
        "Check that the relay runs, and that this network can reach it. Devices keep"
        " syncing with each other.",
    ),
    RelayFailure.NO_RELAY: Message(
        "relay.not_a_relay.fix",
        "Check the address and the port. Behind a reverse proxy, the path has to lead"
        " to the relay, and WebSockets must be allowed.",
    ),
    RelayFailure.GATEWAY: Message(
        "relay.bad_gateway.fix",
        "The address is right. If this persists, ask the relay's operator to restart"
        " it.",
    ),
    RelayFailure.TOO_MANY: Message(
        "relay.rate_limited.fix",
        "Wait a minute. If this persists, and the relay is behind a web server, it"
        " needs the option --behind-proxy.",
    ),
    RelayFailure.PROXY: Message(
        "relay.proxy_failed.fix",
        "Check that the relay runs, and that HTTPS_PROXY names an HTTP proxy, with its"
        " password if it has one. Many proxies lead only to port 443.",
    ),
    RelayFailure.CERTIFICATE: Message(
        "relay.invalid_certificate.fix",
        "Ask the server's operator to renew its certificate.",
    ),
    RelayFailure.NOT_PROVED: Message(
        "relay.not_authenticated.fix",
        "Somebody may have put another relay there, or reads the connection. Nothing"
        " was sent. If the relay was reinstalled, add it again: 'fractality relay"
        " add'.",
    ),
    RelayFailure.BROKE_OFF: _TRY_LATER,
    RelayFailure.OLDER: Message(
        "relay.older_version.fix",
        "Update Fractality on the relay, or ask its operator to. Nothing is lost.",
    ),
    RelayFailure.NEWER: Message(
        "relay.newer_version.fix", "Update Fractality on this device."
    ),
    RelayFailure.MALFORMED: Message(
        "relay.protocol_error.fix",
        "Update Fractality and the relay to the same version.",
    ),
    RelayFailure.UNKNOWN_HERE: Message(
        "relay.unknown_device.fix",
        "If the relay was emptied, add it again: 'fractality relay add'. Otherwise"
        " connect this device to another one that reaches the relay: that one"
        " introduces it.",
    ),
    RelayFailure.WRONG_CODE: Message(
        "relay.wrong_access_code.fix",
        "Ask the relay's operator for the code, and write it after the address:"
        " 'fractality relay add ADDRESS#CODE'.",
    ),
    RelayFailure.REMOVED: Message(
        "relay.device_removed.fix", "Look at the list of devices on another device."
    ),
    RelayFailure.BUSY: _TRY_LATER,
    RelayFailure.FULL: Message(
        "relay.full.fix",
        "Ask the relay's operator for more storage. Devices keep syncing with each"
        " other.",
    ),
}
"""Advice for the user on each failure."""
