"""Says what is in the way if a device answers nowhere, from how this one is set up.

Rule: a device that is off and one that is away look the same. So a text tells what is
known, and the one step that would help if the device is on.
"""

from enum import StrEnum
from typing import Final

import msgspec

from transport.port_mapping.causes import OUTER_FIXES, OuterCause


class Surroundings(msgspec.Struct, frozen=True):
    """The ways that could lead to one device from another network."""

    lost_relay: str | None = None
    """The address of a relay, if there are relays and none is reached."""
    outer_there: str | None = None
    outer_here: str | None = None
    outer_cause: OuterCause | None = None
    """Why this device lacks the outer address that the person wants."""
    is_elsewhere: bool = False
    """Whether addresses of the device are known, and none is in a network here."""


class Obstacle(StrEnum):
    """What keeps two devices apart; `{}` stands for an address."""

    RELAY_LOST = "no route, and the relay {} is not reached either"
    PORT_CLOSED = "no route: nothing answers at its outer address {}"
    NOT_CALLED = "no route: it is off, or has not called this device at {}"
    NO_WAY = "no route: it was last in another network, and has no relay or open port"


class Apart(msgspec.Struct, frozen=True):
    """There is no link, and this is why none can come from another network."""

    obstacle: Obstacle | OuterCause
    address: str = ""


def apart(around: Surroundings) -> Apart | None:
    """Return what is in the way; None if the device may just be off."""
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
    if isinstance(obstacle, OuterCause):
        return f"no route, and no port is open here: {obstacle}", OUTER_FIXES[obstacle]
    return obstacle.value.format(address), _FIXES[obstacle].format(address)


_FIXES: Final = {
    Obstacle.RELAY_LOST: "Begin with the relay: 'fractality why' tells of it, too.",
    Obstacle.PORT_CLOSED: (
        "Check that it is on, and that its router forwards the port to it. If the"
        " address has changed: 'fractality peers --add HOST:PORT'."
    ),
    Obstacle.NOT_CALLED: "If it is on, run there: fractality peers --add {}",
    Obstacle.NO_WAY: (
        "They sync when they are in one network again. To sync from anywhere, add a"
        " relay on both: 'fractality relay add ADDRESS#CODE'."
    ),
}
