"""What is said to be in the way of a device that answers nowhere."""

import pytest

from daemon.sync.devices.obstacles import Apart, Obstacle, Surroundings, apart
from transport.port_mapping.causes import OuterCause

AWAY = {"is_elsewhere": True}


@pytest.mark.parametrize(
    ("known", "found"),
    [
        ({}, None),
        ({"outer_there": "a:1"}, None),
        (AWAY, Apart(Obstacle.NO_WAY)),
        (AWAY | {"outer_cause": OuterCause.ELSEWHERE}, Apart(Obstacle.NO_WAY)),
        (AWAY | {"outer_there": "a:1"}, Apart(Obstacle.PORT_CLOSED, "a:1")),
        (AWAY | {"lost_relay": "r:1"}, Apart(Obstacle.RELAY_LOST, "r:1")),
        ({"outer_here": "h:1"}, Apart(Obstacle.NOT_CALLED, "h:1")),
        ({"outer_cause": OuterCause.CARRIER}, Apart(OuterCause.CARRIER)),
    ],
)
def test_the_way_that_was_set_up_is_named(known, found) -> None:
    """A device of this network may just be off: then no port is blamed."""
    assert apart(Surroundings(**known)) == found
