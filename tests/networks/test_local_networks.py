"""Each network learns only its own addresses, and a plain cable is a network."""

import select
import socket
from contextlib import ExitStack
from ipaddress import ip_address

import pytest

from daemon.core.home.setup import initialise
from tests.networks.lab import Lab, pair, wait_for_edit, wait_for_link
from tests.networks.machines import Machine
from tests.support.daemons.daemons import wait_until

GROUP = ("224.0.0.251", 5353)
# Asks for the service, and for an answer by unicast: it goes to the asker alone.
QUESTION = bytes(5) + b"\1" + bytes(6) + b"\x0b_fractality\4_tcp\5local\0\0\x0c\x80\1"


def listener(machine: Machine, address: str) -> socket.socket:
    with machine.inside():
        hearing = socket.socket(type=socket.SOCK_DGRAM)
    own = socket.inet_aton(address)
    hearing.bind(("", GROUP[1]))
    hearing.setsockopt(0, socket.IP_ADD_MEMBERSHIP, socket.inet_aton(GROUP[0]) + own)
    hearing.setsockopt(0, socket.IP_MULTICAST_IF, own)
    hearing.setsockopt(0, socket.IP_MULTICAST_LOOP, 0)
    return hearing


@pytest.mark.quick_row
def test_each_network_hears_only_its_own_address(lab: Lab) -> None:
    """Also when it asks. A VPN hears nothing, and `pair` names its address last."""
    desk, spy = lab.device("desk", lab.home), lab.machine("spy", lab.home)
    own = {"home": lab.address(desk), "eth1": "10.0.0.1", "tailscale0": "100.64.0.1"}
    with ExitStack() as sockets:
        ears = {sockets.enter_context(listener(spy, "192.168.1.20")): "home"}
        for number, name in enumerate(("eth1", "tailscale0")):
            other, address = lab.machine(f"spy{number}", None), own[name][:-1] + "2"
            lab.add_network(f"net{number}")
            lab.plug(desk.machine, name, f"net{number}", f"{own[name]}/24")
            lab.plug(other, "eth0", f"net{number}", f"{address}/24")
            ears[sockets.enter_context(listener(other, address))] = name
        initialise(desk.home, "desk", "key-file", None)
        desk.start()
        heard = {name: [] for name in own}
        while min(len(heard["home"]), len(heard["eth1"])) < 6:
            ready = select.select(ears, (), (), 30)[0]
            assert ready, heard
            for each in ready:
                packet = each.recv(2000)
                if told := {at for at in own if ip_address(own[at]).packed in packet}:
                    heard[ears[each]].append(told)
                each.sendto(QUESTION, GROUP)

    told = {name: set().union(*each) for name, each in heard.items()}
    assert told == {"home": {"home"}, "eth1": {"eth1"}, "tailscale0": set()}
    opened = desk.api.request("POST", "/v1/pairing", {}).document
    assert opened["endpoint"] == f"{own['home']}:7374"
    assert opened["endpoints"] == [f"{each}:7374" for each in own.values()]


@pytest.mark.parametrize("has_ipv4", [True, False])
@pytest.mark.parametrize("is_found", [True, False])
def test_a_cable_without_dhcp_is_enough(lab: Lab, has_ipv4, is_found) -> None:
    """Devices pair, by mDNS or by the address that is shown, and sync."""
    desk, laptop = lab.person("desk", None), lab.device("laptop", None)
    lab.add_network("cable")
    for number, each in enumerate((desk, laptop), 1):
        addresses = [f"169.254.7.{number}/16"] if has_ipv4 else []
        lab.plug(each.machine, "eth0", "cable", *addresses)

    def shown() -> str:
        return desk.api.request("POST", "/v1/pairing", {}).document["endpoint"]

    wait_until(lambda: shown().startswith("169.254." if has_ipv4 else "[fe80:"), 30)
    pair(desk, laptop, *(() if is_found else ("--at", shown())))

    wait_for_link(laptop, desk)
    wait_for_edit(desk, laptop)
