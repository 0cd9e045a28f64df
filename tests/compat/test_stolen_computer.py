"""A stolen first computer strikes back at a relay, and in a shared space."""

from tests.compat.programs import TODAY, ask
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import standing, start
from tests.support.daemons.households import (
    attention,
    household,
    role_in,
    run,
    wait_node,
)
from tests.support.daemons.spaces import in_space, join_space, listed, new_space


def remove(daemon, other):
    ask(daemon, "DELETE", f"/v1/devices/{standing(daemon, other)['id']}")


def causes(daemon):
    ask(daemon, "POST", "/v1/sync", {})
    return " ".join(each["cause"] for each in attention(daemon))


def has(api, key):
    return api.request("GET", f"/v1/nodes/{key}").status == 200


def is_at_relay(daemon):
    listed = daemon.api.get("/v1/devices")["items"]
    return any(e["role"] == "relay" and e["safe"] and e["link"] for e in listed)


def test_a_removal_holds_at_a_relay(ending):
    """The thief reaches only the relay, and reads no later note there."""
    house = ending.enter_context(household())
    relay = TODAY.relay(ending, house.folder / "relay")
    laptop = house.first("laptop")
    desk, nas = house.further(laptop, "desk"), house.further(laptop, "nas")
    TODAY.run(laptop.home, "relay", "add", relay.invitation)
    wait_until(lambda: all(is_at_relay(each) for each in (laptop, desk, nas)))
    laptop.stop()
    nas.stop()
    remove(desk, laptop)
    desk.api.put_node("later")
    wait_until(lambda: is_at_relay(desk))
    desk.stop()
    relay.stop()
    remove(start(laptop), desk)
    relay.start()

    wait_until(lambda: "removed" in causes(laptop))

    assert not has(laptop.api, "later")
    laptop.stop()
    start(nas)
    wait_until(lambda: has(nas.api, "later"))
    assert standing(nas, laptop)["is_removed"]
    assert not standing(nas, desk)["is_removed"]


def test_the_phrase_wins_at_a_relay_that_heard_the_thief_first(ending):
    """The owner reaches only the relay, and the third computer learns of it there."""
    house = ending.enter_context(household())
    relay = TODAY.relay(ending, house.folder / "relay")
    laptop = house.first("laptop")
    desk, nas = house.further(laptop, "desk"), house.further(laptop, "nas")
    TODAY.run(laptop.home, "relay", "add", relay.invitation)
    wait_until(lambda: all(is_at_relay(each) for each in (laptop, desk, nas)))
    desk.stop()
    remove(laptop, desk)
    laptop.api.put_node("by the thief")
    wait_until(lambda: is_at_relay(laptop) and standing(nas, desk)["is_removed"])
    laptop.stop()
    nas.stop()

    run(
        start(desk),
        "revoke",
        "laptop",
        "--yes",
        "--phrase",
        typed=house.words["laptop"],
    )

    desk.api.put_node("later")
    wait_until(lambda: is_at_relay(desk))
    desk.stop()
    start(nas)
    wait_until(lambda: has(nas.api, "later"))
    assert standing(nas, laptop)["is_removed"]
    start(laptop)
    wait_until(lambda: "removed" in causes(laptop))
    assert not has(laptop.api, "later")


def test_a_removal_holds_for_a_member(ending):
    """The thief reaches only a member of a shared space."""
    house = ending.enter_context(household())
    laptop, bob = house.first("laptop"), house.first("bob")
    space, desk = new_space(laptop), house.further(laptop, "desk")
    bobs = join_space(laptop, space, bob, "Bob")
    bobs.put_node("plan")
    wait_node(desk, space, "plan")
    # Only the laptop can introduce the two others.
    wait_until(lambda: links_in(desk, space) == 2)
    wait_until(lambda: len(devices_in(bob, space)) == 3)
    laptop.stop()
    remove(desk, laptop)
    wait_until(lambda: len(devices_in(bob, space)) == 2)
    bobs.put_node("later")
    wait_node(desk, space, "later")
    desk.stop()
    with bob.standing_still():
        remove(start(laptop), desk)
        wait_until(lambda: len(devices_in(laptop, space)) == 2)

    wait_until(lambda: "removed this device too" in causes(laptop))

    assert not has(in_space(laptop, space), "later")
    bobs.put_node("last")
    wait_node(start(desk), space, "last")
    assert role_in(desk, space) == "admin"


def links_in(daemon, space):
    listed = in_space(daemon, space).get("/v1/devices")["items"]
    return sum(bool(each["link"]) for each in listed)


def devices_in(daemon, space):
    return [e for each in listed(daemon, space)["members"] for e in each["devices"]]
