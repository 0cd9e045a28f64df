"""A stolen computer with the unmodified program, and real daemons."""

from contextlib import ExitStack

import pytest

from crdt.keys.phrase import new_phrase
from tests.support.daemons.circle import found_circle
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import make_home, serving, wait_until
from tests.support.daemons.device_groups import (
    devices,
    pair,
    standing,
    start,
    wait_in_step,
)
from tests.support.daemons.households import run


def remove(daemon, other):
    answer = daemon.api.request(
        "DELETE", f"/v1/devices/{standing(daemon, other)['id']}"
    )
    assert answer.status == 200, answer


def overrule(daemon, other, words):
    run(daemon, "revoke", other.home.name, "--yes", "--phrase", typed=words)


def wait_in_circle(circle, daemon):
    """The members' cards come after the roster. Without them it can dial nobody."""

    def has_cards():
        members = daemon.api.get(circle.route)["members"]
        return sum(each["devices"] > 0 for each in members) == 2

    wait_until(lambda: daemon.api.request("GET", circle.route).status == 200)
    wait_until(has_cards)


def attention(daemon):
    daemon.api.request("POST", "/v1/sync", {})
    return " ".join(
        f"{each['level']}: {each['cause']}. {each['fix']}"
        for each in daemon.api.get("/v1/attention")["items"]
    )


def test_the_first_computer_does_not_undo_its_removal(tmp_path):
    """It reads no later note, and the others keep syncing."""
    with devices(tmp_path, "laptop", "desk", "nas") as (laptop, desk, nas):
        wait_in_step(laptop, desk, nas)
        laptop.stop()
        remove(desk, laptop)
        desk.api.put_node("later")
        wait_in_step(desk, nas)
        with desk.standing_still(), nas.standing_still():
            remove(start(laptop), desk)

        wait_until(lambda: "desk removed this device too" in attention(laptop))

        assert laptop.api.request("GET", "/v1/nodes/later").status == 404
        desk.api.put_node("last")
        wait_in_step(desk, nas)
        assert standing(nas, laptop)["is_removed"]


@pytest.mark.parametrize("is_senior", [True, False], ids=["senior", "junior"])
def test_the_owner_is_told_if_the_thief_was_heard_first(tmp_path, is_senior):
    """Her device names the thief's, whether it counts itself as removed or not."""
    with devices(tmp_path, "laptop", "second", "nas") as (first, second, nas):
        thief, desk = (first, second) if is_senior else (second, first)
        wait_in_step(thief, desk, nas)
        desk.stop()
        remove(thief, desk)
        wait_until(lambda: standing(nas, desk)["is_removed"])
        thief.stop()
        nas.stop()
        remove(start(desk), thief)
        start(nas)

        wait_until(
            lambda: f"problem: {thief.home.name} removed this device" in attention(desk)
        )

        assert "revoke NAME --phrase" in attention(desk)


@pytest.mark.parametrize("route", ["direct", "folder"])
def test_a_thief_who_was_heard_first_loses_to_the_phrase(tmp_path, route):
    """Nothing is paired again, and the owner's later note comes along."""
    words = make_home(tmp_path / "laptop").words
    with devices(tmp_path, "laptop", "second", "nas") as (desk, thief, nas):
        wait_in_step(desk, thief, nas)
        (stick := tmp_path / "stick").mkdir()
        for each in (desk, nas) if route == "folder" else ():
            CommandLine(each.home).run("relay", "add", str(stick))
        desk.stop()
        remove(thief, desk)
        wait_until(lambda: standing(nas, desk)["is_removed"])
        thief.stop()
        nas.stop()
        unplugged = stick.rename(tmp_path / "unplugged")
        remove(start(desk), thief)
        desk.api.put_node("later")
        unplugged.rename(stick)
        if route == "folder":
            CommandLine(desk.home).run("sync")
            desk.stop()
        start(nas)
        wait_until(lambda: "has itself removed second" in attention(nas))
        if route == "folder":
            nas.stop()
            start(desk)

        overrule(desk, thief, words)

        if route == "folder":
            CommandLine(desk.home).run("sync")
            desk.stop()
            start(nas)
        wait_until(lambda: nas.api.request("GET", "/v1/nodes/later").status == 200)
        assert standing(nas, thief)["is_removed"]
        assert not standing(nas, desk)["is_removed"]
        assert "has itself removed" not in attention(nas)


def test_the_phrase_brings_back_a_device_that_knows_of_its_removal(tmp_path):
    """The first computer is stolen, and is heard by all devices and by a circle."""
    words = make_home(tmp_path / "laptop").words
    with (
        devices(tmp_path, "laptop", "desk", "nas") as (thief, desk, nas),
        serving(tmp_path / "friend") as friend,
    ):
        circle = found_circle([friend, thief], ["ben", "ada"])
        wait_in_circle(circle, desk)
        wait_in_circle(circle, nas)
        wait_until(lambda: circle.get(1)["links"] == 3)
        # Else the desk knows only the thief's address, and can tell nobody.
        wait_until(lambda: standing(desk, nas)["online"])
        remove(thief, desk)
        wait_until(lambda: "laptop removed this device" in attention(desk))
        wait_until(lambda: circle.get(1)["in_step"])
        nas.api.put_node("meanwhile")
        wrong = desk.api.request(
            "POST",
            f"/v1/devices/{standing(desk, thief)['id']}/removal",
            {"words": new_phrase(bytes(32))},
        )
        assert wrong.status == 422

        overrule(desk, thief, words)

        wait_until(lambda: "desk removed this device" in attention(thief))
        desk.api.put_node("later")
        wait_in_step(desk, nas)
        assert desk.api.request("GET", "/v1/nodes/meanwhile").status == 200
        assert thief.api.request("GET", "/v1/nodes/later").status == 404
        desk.stop()
        start(desk)
        friend.api.request("PUT", f"{circle.route}/question", {"question": "Later?"})
        wait_until(lambda: desk.api.get(circle.route)["question"] == "Later?")
        assert thief.api.get(circle.route)["question"] == ""


def test_a_circle_refuses_a_removed_computer_while_its_owner_is_away(tmp_path):
    """The computer was off during its removal, and then reaches only the friend."""
    with (
        devices(tmp_path, "laptop", "stolen") as (desk, laptop),
        serving(tmp_path / "friend") as friend,
    ):
        circle = found_circle([friend, desk], ["ben", "ada"])
        wait_in_circle(circle, laptop)
        laptop.stop()
        wait_until(lambda: circle.get(1)["links"] == 1)
        remove(desk, laptop)
        wait_until(lambda: circle.get(1)["in_step"])
        desk.stop()
        friend.api.request("PUT", f"{circle.route}/question", {"question": "Later?"})

        start(laptop)

        wait_until(
            lambda: "was removed" in (laptop.api.get(circle.route)["cause"] or "")
        )
        assert laptop.api.get(circle.route)["question"] == ""


def test_a_circle_refuses_a_computer_that_the_thief_pairs(tmp_path):
    """It keeps the owner's computer, which the stolen one had paired before."""
    with (
        devices(tmp_path, "stolen", "desk") as (laptop, desk),
        serving(tmp_path / "friend") as friend,
    ):
        circle = found_circle([friend, desk], ["ben", "ada"])
        wait_in_circle(circle, laptop)
        stolen = laptop.api.get("/v1/status")["device"]["id"]
        laptop.stop()
        wait_until(lambda: circle.get(1)["links"] == 1)
        run(desk, "revoke", stolen, "--yes")
        friend.api.request("PUT", f"{circle.route}/question", {"question": "Later?"})
        wait_until(lambda: circle.get(1)["question"] == "Later?")
        wait_until(lambda: circle.get(1)["in_step"])
        desk.stop()
        with ExitStack() as apart:
            apart.enter_context(friend.standing_still())
            pair(start(laptop), tmp_path / "second")
            with devices(tmp_path, "second") as (second,):
                wait_in_circle(circle, second)
                laptop.stop()

                apart.close()

                wait_until(lambda: "was removed" in str(second.api.get(circle.route)))
                assert second.api.get(circle.route)["question"] == ""


def test_a_removal_names_the_circles_and_stops_them(tmp_path):
    """The removed computer reads no later question. The owner can leave at once."""
    with (
        devices(tmp_path, "laptop", "sold", "nas") as (laptop, sold, nas),
        serving(tmp_path / "friend") as friend,
    ):
        circle, line = (
            found_circle([friend, laptop], ["ben", "ada"]),
            CommandLine(laptop.home),
        )
        wait_in_circle(circle, sold)

        said = line.run("revoke", "sold", "--yes").stdout

        assert "refuse it in: The old mill" in said
        wait_until(lambda: "laptop removed this device" in attention(sold))
        friend.api.request("PUT", f"{circle.route}/question", {"question": "Later?"})
        wait_until(lambda: circle.get(1)["question"] == "Later?")
        shown = sold.api.get(circle.route)
        assert shown["question"] == ""
        assert "paused" in shown["cause"]
        line.run("revoke", nas.home.name, "--yes", "--leave-circles")
        assert circle.get(1)["state"] == "left"
