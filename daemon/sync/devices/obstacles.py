"""Diagnoses from this device's set-up why another device is unreachable.

Rule: without ntfy, a device that is off and one in another network look the same. So a
message states the known facts, and the one step that would help if the device is on.
"""

from collections.abc import Iterable
from enum import Enum, auto
from typing import Final

import msgspec

from crdt.ids import DeviceId
from daemon.sync.connections.ntfy_meeting import NtfyMeeting
from fractality_client.messages import Message
from transport.ntfy.refusals import NtfyFailure
from transport.port_mapping.causes import OUTER_FIXES, OuterCause


class Surroundings(msgspec.Struct, frozen=True):
    """The known facts about the routes to a device in another network."""

    lost_relay: str | None = None
    """The address of a relay, if there are relays and none is reached."""
    outer_there: str | None = None
    outer_here: str | None = None
    outer_cause: OuterCause | None = None
    """Why this device lacks the outer address that the person wants."""
    is_elsewhere: bool = False
    """Whether addresses of the device are known, and none is in a network here."""


class Obstacle(Enum):
    """The reason why two devices in different networks cannot connect."""

    RELAY_LOST = auto()
    PORT_CLOSED = auto()
    NOT_CALLED = auto()
    NO_WAY = auto()
    OFF = auto()
    NO_DIRECT_LINK = auto()
    UDP_BLOCKED = auto()
    PORT_DROPPED = auto()


class Apart(msgspec.Struct, frozen=True):
    """There is no connection, and an obstacle prevents one from another network."""

    obstacle: Obstacle | OuterCause | NtfyFailure
    address: str = ""


def apart(around: Surroundings) -> Apart | None:
    """Return the obstacle to connecting; None if the device may just be off."""
    if around.lost_relay is not None:
        return Apart(Obstacle.RELAY_LOST, around.lost_relay)
    if around.outer_there is not None and around.is_elsewhere:
        return Apart(Obstacle.PORT_CLOSED, around.outer_there)
    if around.outer_here is not None:
        return Apart(Obstacle.NOT_CALLED, around.outer_here)
    if around.outer_cause and around.outer_cause is not OuterCause.ELSEWHERE:
        return Apart(around.outer_cause)
    return Apart(Obstacle.NO_WAY) if around.is_elsewhere else None


def apart_at_ntfy(
    meeting: NtfyMeeting, peers: Iterable[DeviceId], outer: str | None = None
) -> Apart | None:
    """Return why none of `peers` is linked; None unless this device meets them at ntfy.

    `outer` is an open port of either side.
    """
    if not meeting.internet.clients:
        return None
    if (failure := meeting.internet.failure) is not None:
        return Apart(failure)
    if not any(map(meeting.is_blocked, peers)):
        return Apart(Obstacle.OFF)
    if outer is not None:
        return Apart(Obstacle.PORT_DROPPED, outer)
    is_silent = meeting.switchboard.is_stun_silent
    return Apart(Obstacle.UDP_BLOCKED if is_silent else Obstacle.NO_DIRECT_LINK)


def explain_apart(found: Apart) -> tuple[str, str]:
    """Return the cause in plain words, and what a person can do about it."""
    obstacle, address = found.obstacle, found.address
    match obstacle:
        case OuterCause():
            cause = Message(
                "route.no_open_port",
                "no route, and no port is open here: {reason}",
                reason=obstacle,
            )
            fix = OUTER_FIXES[obstacle]
        case NtfyFailure():
            cause, fix = obstacle, NTFY_FIXES[obstacle]
        case Obstacle.OFF:
            cause = Message(
                "route.off", "it is off, or does not connect over the internet"
            )
            fix = BOTH_ON
        case Obstacle.NO_DIRECT_LINK:
            cause = Message(
                "route.no_direct_link",
                "the other side answered, but the routers allow no direct link",
            )
            fix = _OTHER_WAYS
        case Obstacle.UDP_BLOCKED:
            cause = Message(
                "route.udp_blocked",
                "the other side answered, but the STUN server does not: this network"
                " may block UDP",
            )
            fix = _OTHER_WAYS
        case Obstacle.PORT_DROPPED:
            cause = Message(
                "route.port_dropped",
                "the other side answered, but a firewall drops the port at {address}",
                address=address,
            )
            fix = Message(
                "route.port_dropped.fix",
                "Allow Fractality in the firewall of the computer behind that address,"
                " and check that its router forwards the port.",
            )
        case Obstacle.RELAY_LOST:
            cause = Message(
                "route.relay_lost",
                "no route, and the relay {address} is not reached either",
                address=address,
            )
            fix = Message(
                "route.relay_lost.fix",
                "Start with the relay: 'fractality why' explains its state, too.",
            )
        case Obstacle.PORT_CLOSED:
            cause = Message(
                "route.port_closed",
                "no route: nothing answers at its outer address {address}",
                address=address,
            )
            fix = Message(
                "route.port_closed.fix",
                "Check that it is on, and that its router forwards the port to it. If"
                " the address has changed: 'fractality peers --add HOST:PORT'.",
            )
        case Obstacle.NOT_CALLED:
            cause = Message(
                "route.not_called",
                "no route: it is off, or has not called this device at {address}",
                address=address,
            )
            fix = Message(
                "route.not_called.fix",
                "If it is on, run there: fractality peers --add {address}",
                address=address,
            )
        case Obstacle.NO_WAY:
            cause = Message(
                "route.other_network",
                "no route: it was last in another network, and has no relay or open"
                " port",
            )
            fix = Message(
                "route.other_network.fix",
                "They sync when they are in one network again. To sync from anywhere,"
                " turn on “Connect over the internet” on both. Run 'fractality internet"
                " on', or add a relay: 'fractality relay add ADDRESS#CODE'.",
            )
    return cause, fix


BOTH_ON: Final = Message(
    "route.off.fix",
    "Both must be on at the same time, with “Connect over the internet” turned on and"
    " the same ntfy server. Otherwise they need a third device, a transfer folder or a"
    " relay between them. To check it there: 'fractality internet'.",
)
_OTHER_WAYS: Final = Message(
    "route.no_direct_link.fix",
    "Let one side ask its router for a port. Or use a TURN server, a transfer folder or"
    " a relay. To ask the router: 'fractality peers --map-port on'.",
)
_OTHER_SERVER: Final = Message(
    "ntfy.budget_used.fix",
    "Existing connections go on, and new ones are made again tomorrow. For today, add"
    " another ntfy server on both sides, a transfer folder or a relay. See 'fractality"
    " internet --help'.",
)
_WAIT_FOR_SERVER: Final = Message(
    "ntfy.busy.fix",
    "This device tries again within minutes. Existing connections go on, and devices in"
    " the same network need no server. A large group is better off with its own ntfy"
    " server or a relay. See 'fractality internet --help'.",
)
_CHECK_SERVER: Final = Message(
    "ntfy.blocked.fix",
    "Check the server's address. Ask the network's administrator to allow it, or use"
    " another server on both sides. See 'fractality internet --help'.",
)
NTFY_FIXES: Final = {
    NtfyFailure.CERTIFICATE: Message(
        "ntfy.certificate.fix",
        "If this network has a sign-in page, sign in. If it inspects TLS, add its root"
        " certificate to the system. Also check this computer's clock.",
    ),
    NtfyFailure.BLOCKED: _CHECK_SERVER,
    NtfyFailure.REJECTED: _CHECK_SERVER,
    NtfyFailure.BUSY: _WAIT_FOR_SERVER,
    NtfyFailure.CROWDED: _WAIT_FOR_SERVER,
    NtfyFailure.UNREACHABLE: Message(
        "ntfy.unreachable.fix",
        "Check this network. Existing connections go on. If the server stays away, use"
        " another one on both sides. See 'fractality internet --help'.",
    ),
    NtfyFailure.FORBIDDEN: Message(
        "ntfy.forbidden.fix",
        "Ask its operator for a token, and write it after the address and a #. See"
        " 'fractality internet --help'.",
    ),
    NtfyFailure.TOO_MANY: _OTHER_SERVER,
    NtfyFailure.SPENT: _OTHER_SERVER,
}
