"""With a relay and no other setting, devices and friends meet wherever they are."""

from contextlib import ExitStack

import pytest

from tests.networks.lab import (
    PUBLIC,
    Lab,
    add_relay,
    join_circle,
    link_of,
    pair,
    wait_for_edit,
    wait_for_link,
)
from tests.support.daemons.daemons import wait_until
from tests.support.relay.nginx import nginx
from tests.support.relay.running import Relay

BEST_LINKS = [("cone:cone", "webrtc"), ("cone:sym", "relay"), ("sym:sym", "relay")]


@pytest.mark.parametrize(
    ("nats", "kind"),
    [pytest.param(*each, marks=pytest.mark.quick_row) for each in BEST_LINKS[:2]]
    + BEST_LINKS[2:],
)
def test_a_laptop_that_leaves_goes_on_syncing(lab: Lab, kind: str) -> None:
    """The relay was added on the desk alone. Links are the best that routers allow."""
    desk, laptop = lab.desk_and_laptop()
    add_relay(lab.relay(), desk, laptop)

    lab.move(laptop, lab.away)
    wait_for_edit(desk, laptop)
    wait_for_link(laptop, desk, kind)
    wait_for_edit(laptop, desk)
    wait_until(
        lambda: {each.api.space()["state"] for each in (desk, laptop)} == {"synced"}
    )

    lab.move(laptop, lab.home)
    wait_for_edit(desk, laptop)
    wait_for_link(laptop, desk, "webrtc")


@pytest.mark.parametrize(("nats", "kind"), BEST_LINKS)
def test_a_device_is_paired_from_afar(lab: Lab, kind: str) -> None:
    """The short code and the address of the relay are enough."""
    desk, laptop = lab.person("desk", lab.home), lab.device("laptop", lab.away)
    relay = lab.relay()
    add_relay(relay, desk)

    pair(desk, laptop, "--at", relay.name)

    wait_for_link(laptop, desk, kind)
    wait_for_edit(desk, laptop)


@pytest.mark.parametrize("nats", ["cone:cone", "cone:sym", "sym:sym"])
def test_members_of_a_circle_in_two_homes_get_a_link(lab: Lab) -> None:
    """Only the inviter has a relay."""
    desk, friend = lab.person("desk", lab.home), lab.person("friend", lab.away)
    add_relay(lab.relay(), desk)

    join_circle(desk, friend)


def test_without_udp_the_link_is_relayed_until_udp_is_back(lab: Lab) -> None:
    """Nobody has to ask for the better way."""
    desk, laptop = lab.desk_and_laptop()
    add_relay(lab.relay(), desk, laptop)
    lab.away.block_udp()

    lab.move(laptop, lab.away)
    wait_for_link(laptop, desk, "relay")
    wait_for_edit(desk, laptop)

    lab.away.allow_udp()
    wait_until(lambda: link_of(laptop, desk) == "webrtc")
    wait_for_edit(laptop, desk)


@pytest.mark.parametrize("nats", ["sym:sym"])
def test_ipv6_in_both_homes_gives_a_direct_link(lab: Lab) -> None:
    """Also where IPv4 allows none."""
    desk, laptop = lab.desk_and_laptop()
    add_relay(lab.relay(), desk, laptop)
    lab.move(laptop, lab.away)
    wait_for_link(laptop, desk, "relay")

    lab.add_ipv6(desk, laptop)

    wait_for_link(laptop, desk, "webrtc")
    wait_for_edit(desk, laptop)


@pytest.mark.parametrize("nats", ["sym:sym"])
def test_the_24_words_recover_from_afar(lab: Lab) -> None:
    """The new device gets the graph, and a link with the one at home."""
    desk, laptop = lab.person("desk", lab.home), lab.device("laptop", lab.away)
    relay = lab.relay()
    add_relay(relay, desk)
    desk.command("sync")

    laptop.command(
        "recover", relay.name, "--name", "laptop", "--key-file", typed=f"{lab.words}\n"
    )

    wait_for_edit(desk, laptop.start())
    wait_for_link(laptop, desk, "relay")


@pytest.mark.quick_row
@pytest.mark.parametrize("nats", ["sym:sym"])
def test_a_link_is_relayed_by_two_processes(lab: Lab) -> None:
    """Behind nginx a device pairs from afar; its link comes back after each kill."""
    desk, laptop = lab.person("desk", lab.home), lab.device("laptop", lab.away)
    host = lab.relay()
    processes = [host.another_process(name) for name in ("one", "two")]

    def start(process: Relay) -> None:
        with lab.public.inside():
            process.start("--dsn", host.dsn, "--behind-proxy")

    with ExitStack() as ending:
        for each in processes:
            ending.callback(lambda each=each: each.process and each.stop())
            start(each)
        with lab.public.inside():
            ports = [each.port for each in processes]
            port = ending.enter_context(nginx(lab.folder, *ports, plain_host=PUBLIC))
        code = host.invitation.partition("#")[2]
        proxy = Relay(host.folder, invitation=f"{PUBLIC}:{port}#{code}")
        add_relay(proxy, desk)
        pair(desk, laptop, "--at", proxy.name)
        wait_for_link(laptop, desk, "relay")

        processes[0].kill()
        wait_for_edit(desk, laptop)
        start(processes[0])
        processes[1].kill()
        wait_for_edit(laptop, desk)
        wait_for_link(laptop, desk, "relay")
