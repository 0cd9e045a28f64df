"""`why` names what is in the way, and the step that it names helps."""

import re

import pytest

from tests.networks.lab import PEER_PORT, Lab, wait_for_edit
from tests.support.daemons.daemons import wait_until


def told(device, other: str, cause: str) -> str:
    """Return the step that `why` names, once it names this cause."""
    wait_until(lambda: cause in device.attempt("why", other).text)
    return device.attempt("why", other).text.partition("to do ")[2]


def test_without_anything_set_up_it_names_the_relay(lab: Lab) -> None:
    """The desk cannot know whether the laptop is on; the laptop knows that it left."""
    desk, laptop = lab.desk_and_laptop()
    lab.move(laptop, lab.away)

    assert "relay add" in told(laptop, "desk", "it was last in another network")
    assert "relay add" in told(desk, "laptop", "no route: 1 address tried")

    relay = lab.relay()
    desk.command("relay", "add", relay.invitation)
    step = told(desk, "laptop", "that it knows the relay")
    laptop.command(*step.rpartition("fractality ")[2].split())
    wait_for_edit(desk, laptop)

    relay.stop()
    lab.move(laptop, lab.home)
    lab.move(laptop, lab.away)
    laptop.machine.block_udp()
    assert "Start with the relay" in told(laptop, "desk", "is not reached either")


@pytest.mark.parametrize("nats", ["cone:sym"])
def test_with_a_port_it_names_the_address_and_the_router(lab: Lab) -> None:
    """The port was named too late, and is not forwarded at first."""
    desk, laptop = lab.desk_and_laptop()
    lab.move(laptop, lab.away)
    told(desk, "laptop", "no route")
    assert desk.attempt("peers", "--map-port", "on").status == 1
    assert "--outer" in told(desk, "laptop", "the router answers neither PCP")

    desk.command("peers", "--outer", f"{lab.home.outer}:{PEER_PORT}")
    step = told(desk, "laptop", "has not called this device at")
    laptop.command(*re.search("peers --add .*", step)[0].split())
    assert "forwards the port" in told(laptop, "desk", "at its outer address")

    lab.home.forward(lab.address(desk))
    laptop.command("sync")
    wait_for_edit(desk, laptop)
