"""Three people in two homes write in one space, and nothing personal crosses."""

from collections.abc import Sequence

import pytest

from daemon.core.home.setup import initialise
from tests.networks.lab import Lab, add_relay
from tests.networks.machines import Device
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.secrecy import Lookout
from tests.support.daemons.space_scanner import guard_person, opened, secrets_of, stored
from tests.support.daemons.spaces import in_space, listed, new_space, wait_equal
from tests.support.relay.running import Relay

SHARED, LATER = "a text for all of the family", "written after the removal"


def person(lab: Lab, name: str, router) -> Device:
    """Return a running device with a marker in each place of its personal graph."""
    device = lab.device(name, router)
    initialise(device.home, f"private device of {name}", "key-file", None)
    device.start()
    marker = f"private marker of {name}"
    device.api.put_node("same-key", marker, metadata={"note": marker})
    device.api.request("PUT", node_path("same-key", "/body"), content=marker.encode())
    return device


def join(inviter: Device, space: str, joiner: Device, at: str | None, **wish) -> None:
    path = f"/v1/spaces/{space}/invitations"
    code = inviter.api.request("POST", path, wish).document["code"]
    asked = {"code": code, "endpoint": at}
    assert joiner.api.request("POST", "/v1/spaces/joining", asked).status == 200
    assert joiner.api.request("POST", "/v1/spaces/joining/accept", {}).status == 201


def scan(everyone: Sequence[Device], relay: Relay, space: str) -> set[tuple[str, str]]:
    """Stop all; return what each can read with the space's keys, also at the relay."""
    lookout = Lookout()
    lookout.guard("shared", SHARED)
    lookout.guard("later", LATER)
    shown = {}
    for each in everyone:
        name, api = each.home.name, in_space(each, space)
        paths = "/v1/export", "/v1/devices", "/v1/status"
        shown[name] = b"".join(api.request("GET", path).content for path in paths)
        assert each.stop() == 0
        guard_person(lookout, each.home)
        lookout.guard(f"note of {name}", f"private marker of {name}")
    at_relay = relay.sql("SELECT array_agg(encoded) FROM envelope")
    for each in everyone:
        name, keys = each.home.name, secrets_of(each.home, space).keys
        lookout.search(name, b"".join([shown[name], *stored(each.home, space)]))
        lookout.search(f"relay, by {name}", b"".join(opened(at_relay, keys)))
    return lookout.found


@pytest.mark.quick_row
@pytest.mark.parametrize("nats", ["cone:sym"])
def test_three_people_in_two_homes(lab: Lab) -> None:
    """Cleo is found at home by her code alone. Ben joins from afar, and is removed."""
    ada, cleo = person(lab, "ada", lab.home), person(lab, "cleo", lab.home)
    ben, ben2 = person(lab, "ben", lab.away), person(lab, "ben2", lab.away)
    relay = lab.relay()
    add_relay(relay, ada)
    space = new_space(ada)
    added = in_space(ada, space).request(
        "POST", "/v1/relays", {"address": relay.invitation}
    )
    assert added.status == 201, added
    wait_until(
        lambda: in_space(ada, space).get("/v1/status")["relay"]["state"] == "linked"
    )
    join(ada, space, cleo, None, member="Cleo", role="reader")
    join(ada, space, ben, relay.name, member="Ben")
    join(ada, space, ben2, relay.name, member="Ben")
    everyone = ada, cleo, ben, ben2

    in_space(ben, space).put_node("same-key", SHARED)
    picture = in_space(ada, space).request("PUT", "/v1/files", content=b"picture" * 99)
    assert picture.status < 300
    wait_equal(*(in_space(each, space) for each in everyone))
    members = [
        (x["name"], x["role"], len(x["devices"]))
        for x in listed(cleo, space)["members"]
    ]
    assert members == [("Ada", "admin", 1), ("Ben", "writer", 2), ("Cleo", "reader", 1)]

    ben2.stop()
    removed = ada.api.request("DELETE", f"/v1/spaces/{space}/members/Ben")
    assert removed.status == 200, removed
    in_space(ada, space).put_node("later", LATER)
    ben2.start()
    in_space(ben2, space).put_node("too-late")
    wait_until(lambda: listed(ben, space)["role"] == "removed")
    wait_equal(in_space(ada, space), in_space(cleo, space))
    assert in_space(cleo, space).get("/v1/nodes/later")["label"] == LATER
    assert in_space(cleo, space).request("GET", "/v1/nodes/too-late").status == 404

    places = [f"{x}{each.home.name}" for x in ("", "relay, by ") for each in everyone]
    assert scan(everyone, relay, space) == {
        *(("shared", each) for each in places),
        *(("later", each) for each in places if "ben" not in each),
    }
