"""A stolen computer with the unmodified program, and real daemons."""

import pytest

from tests.compat.programs import TODAY
from tests.support.daemons.circle import found_circle
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import serving, wait_until
from tests.support.daemons.device_groups import devices, standing, start, wait_in_step


def remove(daemon, other):
    answer = daemon.api.request(
        "DELETE", f"/v1/devices/{standing(daemon, other)['id']}"
    )
    assert answer.status == 200, answer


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

        assert ("recovery phrase" if is_senior else "remove second there") in attention(
            desk
        )


@pytest.mark.parametrize("route", ["direct", "folder"])
def test_a_device_that_heard_the_thief_first_says_so(tmp_path, route):
    """Its advice shuts the thief out, and brings the owner's later note along."""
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

        remove(nas, thief)
        assert "has itself removed" not in attention(nas)
        if route == "direct":
            desk.stop()
        TODAY.join(nas, desk.home, "--again")
        start(desk)
        wait_until(lambda: nas.api.request("GET", "/v1/nodes/later").status == 200)
        assert standing(desk, thief)["is_removed"]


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
        wait_until(lambda: sold.api.request("GET", circle.route).status == 200)
        wait_until(lambda: len(sold.api.get(circle.route)["members"]) == 2)

        said = line.run("revoke", "sold", "--yes").stdout

        assert "post as you in: The old mill" in said
        wait_until(lambda: "laptop removed this device" in attention(sold))
        friend.api.request("PUT", f"{circle.route}/question", {"question": "Later?"})
        wait_until(lambda: circle.get(1)["question"] == "Later?")
        shown = sold.api.get(circle.route)
        assert shown["question"] == ""
        assert "paused" in shown["cause"]
        line.run("revoke", nas.home.name, "--yes", "--leave-circles")
        assert circle.get(1)["state"] == "left"
