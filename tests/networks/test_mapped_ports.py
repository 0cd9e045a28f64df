"""A router maps the peer port once the person says yes, and only that router."""

import pytest

from tests.networks.lab import Lab
from tests.networks.machines import Device
from tests.networks.routers import INTERNET
from tests.support.daemons.daemons import wait_until

PROTOCOLS = ("pcp", "nat-pmp", "upnp")


def outer(device: Device) -> dict:
    return device.api.get("/v1/peers/outer")


@pytest.mark.parametrize(
    "protocol", [pytest.param("pcp", marks=pytest.mark.quick_row), *PROTOCOLS[1:]]
)
def test_a_port_is_mapped_from_yes_until_no(lab: Lab, protocol) -> None:
    """It is gone while the daemon is stopped, and is the same one after a crash."""
    lab.home.map_ports(protocol)
    desk = lab.person("desk", lab.home)
    address, mapped = f"{lab.home.outer}:7374", {7374: f"{lab.address(desk)}:7374"}
    assert lab.home.mapped() == {}

    said = desk.command("peers", "--map-port", "on")
    assert said.lower() == f"outer address: {address}, mapped by {protocol}."
    assert said in desk.command("peers")
    assert lab.home.mapped() == mapped

    desk.kill()
    desk.start()
    wait_until(lambda: outer(desk)["announced"], 30)
    assert outer(desk)["announced"] == address
    assert lab.home.mapped() == mapped

    assert desk.stop() == 0
    assert lab.home.mapped() == {}
    desk.start()
    wait_until(lambda: lab.home.mapped() == mapped, 30)

    assert "no outer address" in desk.command("peers", "--map-port", "off")
    assert lab.home.mapped() == {}
    assert (desk.home / "config.toml").read_text() == ""


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_two_devices_of_one_home_get_two_ports(lab: Lab, protocol) -> None:
    """Each announces the port that leads to itself."""
    lab.home.map_ports(protocol)
    devices = [lab.person(name, lab.home) for name in ("desk", "laptop")]
    for each in devices:
        each.command("peers", "--map-port", "on")
    wait_until(lambda: all(outer(each)["announced"] for each in devices), 30)

    assert lab.home.mapped() == {
        int(outer(each)["announced"].split(":")[1]): f"{lab.address(each)}:7374"
        for each in devices
    }
    assert len(lab.home.mapped()) == 2


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_a_new_outer_address_reaches_the_other_device(lab: Lab, protocol) -> None:
    """The former one is forgotten. A router that speaks only UPnP has to be asked."""
    lab.home.map_ports(protocol)
    desk, laptop = lab.desk_and_laptop()
    desk.command("peers", "--map-port", "on")

    def known() -> list[str]:
        addresses = laptop.api.get("/v1/peers")["items"][0]["addresses"]
        return [each for each in addresses if each.startswith(INTERNET)]

    wait_until(lambda: known() == [f"{INTERNET}.1:7374"], 30)
    lab.home.renumber(f"{INTERNET}.77")
    if protocol == "upnp":
        desk.command("sync")
    wait_until(lambda: known() == [f"{INTERNET}.77:7374"], 30)
    laptop.restart()
    assert known() == [f"{INTERNET}.77:7374"]


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_a_router_that_forgot_is_asked_again(lab: Lab, protocol) -> None:
    """After its restart, the port is mapped again."""
    lab.home.map_ports(protocol)
    desk = lab.person("desk", lab.home)
    desk.command("peers", "--map-port", "on")
    mapped = lab.home.mapped()

    lab.home.restart_mapping()
    if protocol == "upnp":
        desk.command("sync")

    wait_until(lambda: lab.home.mapped() == mapped, 30)
    assert mapped


@pytest.mark.parametrize(
    "wish", [("--map-port", "on"), ("--outer", "home.example.org:7374")]
)
def test_a_laptop_keeps_its_outer_address_for_home(lab: Lab, wish) -> None:
    """Elsewhere it maps no port, and its invitations do not name that address."""
    lab.home.map_ports("pcp")
    lab.away.map_ports("pcp")
    laptop = lab.person("laptop", lab.home)
    laptop.command("peers", *wish)
    address = outer(laptop)["announced"]
    assert address in laptop.api.request("POST", "/v1/pairing", {}).document["link"]

    lab.move(laptop, lab.away)
    wait_until(lambda: "not the network" in (outer(laptop)["cause"] or ""), 30)
    assert address not in laptop.api.request("POST", "/v1/pairing", {}).document["link"]
    laptop.restart()
    wait_until(lambda: "not the network" in laptop.command("peers"), 30)
    assert lab.away.mapped() == {}

    lab.move(laptop, lab.home)
    wait_until(lambda: outer(laptop)["announced"] == address, 30)


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_a_router_behind_the_nat_of_a_provider_gives_no_address(
    lab: Lab, protocol
) -> None:
    """Nothing is announced, no mapping stays, and the next step is a relay."""
    lab.home.renumber("100.64.0.7")
    lab.home.map_ports(protocol)
    desk = lab.person("desk", lab.home)

    said = desk.attempt("peers", "--map-port", "on")

    assert said.status == 1
    assert "NAT of its provider" in said.text
    assert "relay add" in said.text
    assert outer(desk)["announced"] is None
    assert lab.home.mapped() == {}


def test_a_router_that_maps_nothing_is_named_and_asked_again(lab: Lab) -> None:
    """The yes stays: when the person allows it in the router, the port is mapped."""
    desk = lab.person("desk", lab.home)

    said = desk.attempt("peers", "--map-port", "on")
    assert said.status == 1
    assert "answers neither PCP, nor NAT-PMP, nor UPnP" in said.text

    lab.home.map_ports("upnp")
    wait_until(lambda: outer(desk)["protocol"] == "UPnP", 60)


def test_a_setting_of_the_environment_is_not_changed_in_vain(lab: Lab) -> None:
    """It holds in every network; the command says where it comes from."""
    desk = lab.person("desk", lab.home, FRACTALITY_OUTER_ADDRESS="Home.example.org:7")

    said = desk.attempt("peers", "--outer", "off")

    assert said.status != 0
    assert "FRACTALITY_OUTER_ADDRESS" in said.text
    assert outer(desk)["announced"] == "home.example.org:7"
