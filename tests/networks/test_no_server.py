"""Without any server, one open port is enough for devices, pairing and tickets."""

import pytest

from tests.networks.lab import (
    Lab,
    join_circle,
    link_of,
    pair,
    wait_for_edit,
    wait_for_link,
)
from tests.networks.machines import Device
from tests.support.daemons.daemons import wait_until

ALL_NATS = ("cone:cone", "cone:sym", "sym:sym")


def open_port(lab: Lab, desk: Device, way: str) -> str:
    """Do what a person does for an open port; return the outer address."""
    if way == "by hand":
        desk.command("peers", "--outer", lab.home.forward(lab.address(desk), 17374))
    else:
        lab.home.map_ports(way)
        desk.command("peers", "--map-port", "on")
    return desk.api.get("/v1/peers/outer")["announced"]


def test_with_nothing_a_laptop_syncs_when_it_is_home_again(lab: Lab) -> None:
    """While it is away, `why` names what would help."""
    desk, laptop = lab.desk_and_laptop()

    lab.move(laptop, lab.away)
    wait_until(lambda: link_of(laptop, desk) is None)
    wait_until(lambda: "relay add" in laptop.attempt("why", "desk").text, 60)

    lab.move(laptop, lab.home)
    wait_for_edit(desk, laptop)
    wait_for_link(laptop, desk, "webrtc")


@pytest.mark.parametrize(
    ("nats", "way"),
    [
        pytest.param("cone:sym", "by hand", marks=pytest.mark.quick_row),
        ("cone:cone", "by hand"),
        *(("sym:sym", way) for way in ("by hand", "pcp", "nat-pmp", "upnp")),
    ],
)
def test_a_laptop_that_leaves_finds_home(lab: Lab, way: str) -> None:
    """Nothing is set on the laptop. At home again, the link is WebRTC."""
    desk, laptop = lab.desk_and_laptop()
    outer = open_port(lab, desk, way)
    wait_until(lambda: outer in laptop.api.get("/v1/peers")["items"][0]["addresses"])

    lab.move(laptop, lab.away)
    wait_for_edit(desk, laptop)
    wait_for_link(laptop, desk, "tcp")

    lab.move(laptop, lab.home)
    wait_for_edit(laptop, desk)
    wait_for_link(laptop, desk, "webrtc")


@pytest.mark.parametrize("nats", ["cone:sym"])
def test_a_forwarded_port_can_be_named_on_the_laptop(lab: Lab) -> None:
    """The desk knows nothing of it, and the other network lets no UDP through."""
    desk, laptop = lab.desk_and_laptop()
    lab.away.block_udp()
    lab.move(laptop, lab.away)
    wait_until(lambda: link_of(laptop, desk) is None)

    laptop.command("peers", "--add", lab.home.forward(lab.address(desk)))

    wait_for_edit(desk, laptop)


@pytest.mark.parametrize("nats", ALL_NATS)
def test_a_device_is_paired_at_an_open_port(lab: Lab) -> None:
    """The link of the QR code is enough."""
    desk, laptop = lab.person("desk", lab.home), lab.device("laptop", lab.away)
    outer = open_port(lab, desk, "by hand")
    opened = desk.api.request("POST", "/v1/pairing", {}).document

    laptop.command("join", opened["link"], "--name", "laptop", "--key-file")

    assert opened["outer"] == outer
    wait_for_edit(desk, laptop.start())


@pytest.mark.parametrize("nats", ["cone:sym"])
def test_a_new_device_keeps_the_address_at_which_it_was_paired(lab: Lab) -> None:
    """The desk was never told that its port is forwarded."""
    desk, laptop = lab.person("desk", lab.home), lab.device("laptop", lab.away)

    pair(desk, laptop, "--at", lab.home.forward(lab.address(desk)))

    wait_for_edit(desk, laptop)


@pytest.mark.parametrize(
    ("nats", "way"),
    [("cone:cone", "by hand"), ("cone:sym", "pcp"), ("sym:sym", "upnp")],
)
def test_a_ticket_leads_to_an_open_port(lab: Lab, way: str) -> None:
    """The friend joins and gets a link, also from behind a symmetric NAT."""
    desk, friend = lab.person("desk", lab.home), lab.person("friend", lab.away)
    open_port(lab, desk, way)

    join_circle(desk, friend)
