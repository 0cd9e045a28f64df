"""Diagnoses from this device's set-up why another device is unreachable.

Rule: a device that is off and one in another network look the same. So a message states
the known facts, and the one step that would help if the device is on.
"""

from enum import Enum, auto

import msgspec

from fractality_client.messages import Message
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


class Apart(msgspec.Struct, frozen=True):
    """There is no connection, and an obstacle prevents one from another network."""

    obstacle: Obstacle | OuterCause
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
                " add a relay on both: 'fractality relay add ADDRESS#CODE'.",
            )
    return cause, fix
