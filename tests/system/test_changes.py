"""A follower of a real daemon misses nothing, whoever makes the changes."""

import http.client
import random
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

import pytest

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import (
    Api,
    make_home,
    node_path,
    serving,
    wait_until,
)
from tests.support.daemons.device_groups import devices, restore, start, wait_in_step
from tests.support.daemons.follower import Follower, all_notes
from tests.support.daemons.spaces import in_space, new_space
from tests.support.replicas.remains import in_home
from tests.support.replicas.replicas import scratch_folder

DISCONNECTED = (OSError, http.client.HTTPException)


def ask(api, method, path, document=None, **more):
    answer = api.request(method, path, document, **more)
    assert answer.status < 300, answer
    return answer


def put_text(api, key, text):
    return api.request("PUT", node_path(key, "/body"), content=text.encode())


def add_program(api, name, **scope):
    return ask(api, "POST", "/v1/programs", {"name": name, **scope}).document["token"]


def refusal(api, position):
    answer = api.request("GET", "/v1/changes", query={"since": position})
    return answer.status, answer.document.get("code")


def test_each_way_to_change_a_note_is_told(api, daemon):
    """The API, an import, undo, a move to a shared space, and an erasure."""
    follower, space = Follower(), new_space(daemon)
    in_family = Follower()
    in_family.catch_up(in_space(daemon, space))
    api.put_node("before")
    follower.position = api.get("/v1/changes", since="now")["position"]
    assert follower.catch_up(api) == {}

    api.put_node("mill")
    ask(api, "POST", "/v1/import", content=b'{"key": "weir", "label": "Weir"}')
    assert follower.catch_up(api, 1) == {"mill": "changed", "weir": "changed"}

    for text in ("one", "one, qzvpassword"):
        put_text(api, "mill", text)
        assert follower.catch_up(api) == {"mill": "changed"}
    ask(api, "DELETE", node_path("weir"))
    assert follower.catch_up(api) == {"weir": "deleted"}
    ask(api, "POST", "/v1/undo", {"step": api.get("/v1/undo")["step"]})
    assert follower.catch_up(api) == {"weir": "changed"}

    ask(api, "POST", node_path("weir", "/move"), {"to": space})
    assert follower.catch_up(api) == {"weir": "deleted"}
    assert in_family.catch_up(in_space(daemon, space)) == {"weir": "changed"}
    assert refusal(api, in_family.position) == (410, "changes.position_too_old")

    ask(api, "POST", "/v1/erasures", {"keys": ["mill"]})
    assert follower.catch_up(api) == {"mill": "erased"}
    assert Follower().catch_up(api, 1) == {"before": "changed"}
    wait_until(lambda: not in_home(daemon.home, "qzvpassword"))


def test_files_that_change_or_move_are_told(tmp_path):
    """A copy has the texts and paths of a notes folder, or of its scope in it."""
    vault, follower = tmp_path / "vault", Follower()
    (vault / "Garden").mkdir(parents=True)
    (vault / "Beans.md").write_text("Sow in May.\n")
    (vault / "Peas.md").write_text("Sow in March.\n")

    def has(files):
        follower.catch_up(api)
        notes = follower.notes.values()
        return {e["source"]["item"]: e["text"] for e in notes if e["source"]} == files

    with serving(tmp_path / "home") as daemon:
        api = daemon.api
        ask(api, "POST", "/v1/notes-folders", {"path": str(vault), "source": "notes"})
        files = {"Beans.md": "Sow in May.\n", "Peas.md": "Sow in March.\n"}
        wait_until(lambda: has(files))
        (vault / "Peas.md").write_text("Sow in April.\n")
        (vault / "Beans.md").rename(vault / "Garden" / "Beans.md")
        files = {"Garden/Beans.md": "Sow in May.\n", "Peas.md": "Sow in April.\n"}
        wait_until(lambda: has(files))

        narrow = Api(api.port, add_program(api, "garden", folders=["notes/Garden"]))
        keys = {
            e["source"]["item"]: k for k, e in follower.notes.items() if e["source"]
        }
        beans, peas, gardener = keys["Garden/Beans.md"], keys["Peas.md"], Follower()
        assert gardener.catch_up(narrow) == {beans: "changed"}
        ask(api, "POST", "/v1/tree/move", {"keys": [beans], "to": "notes"})
        put_text(api, peas, "Sow in June.\n")
        assert gardener.catch_up(narrow) == {beans: "deleted"}
        ask(api, "POST", "/v1/tree/move", {"keys": [peas], "to": "notes/Garden"})
        assert gardener.catch_up(narrow)[peas] == "changed"
        ask(api, "POST", "/v1/erasures", {"keys": [peas]})
        gardener.catch_up(narrow)
        assert gardener.notes == {}


def test_a_restored_device_lets_followers_begin_again(tmp_path):
    """It refuses the positions of the device that made the backup."""
    words = make_home(tmp_path / "home").words
    with serving(tmp_path / "home") as daemon:
        daemon.api.put_node("mill")
        position = daemon.api.get("/v1/changes")["position"]
        made = CommandLine(daemon.home).run("backup", str(tmp_path / "backup"))
        assert made.exit_code == 0
    restore(tmp_path / "new", tmp_path / "backup", words)

    with serving(tmp_path / "new") as daemon:
        assert refusal(daemon.api, position) == (410, "changes.position_too_old")
        assert Follower().catch_up(daemon.api) == {"mill": "changed"}


def change_something(api, dice):
    """Make one change, which may be refused: the other device may have been first."""
    key, word = f"note{dice.randrange(40)}", f"word{dice.randrange(10**6)}"
    match dice.choice(("put", "put", "text", "text", "type", "delete", "restore")):
        case "put":
            answer = api.put_node(key, word, type=dice.choice(("task", "idea")))
        case "text":
            answer = put_text(api, key, f"{word}\n")
        case "type":
            patch = {"type": dice.choice(("task", "idea"))}
            answer = api.request("PATCH", node_path(key), patch)
        case "delete":
            answer = api.request("DELETE", node_path(key))
        case _:
            answer = api.request("POST", node_path(key, "/restore"))
    assert answer.status < 300 or answer.status in (404, 409), answer


def work_until_killed(desk, laptop, followers, dice):
    """Let both devices write and the followers follow; kill the desk meanwhile."""
    api, is_due = desk.api, threading.Event()
    writes, seeds = dice.randrange(10, 40), (dice.random(), dice.random())

    def write_on_desk():
        own = random.Random(seeds[0])
        try:
            for _ in range(writes):
                change_something(api, own)
        finally:
            is_due.set()
        with suppress(*DISCONNECTED):
            while True:
                change_something(api, own)

    def write_on_laptop():
        own = random.Random(seeds[1])
        for _ in range(2 * writes):  # so some changes are made offline
            change_something(laptop.api, own)

    def follow(token):
        with suppress(*DISCONNECTED):
            while True:
                followers[token].step(Api(api.port, token), 3)

    with ThreadPoolExecutor(4) as threads:
        jobs = [threads.submit(each) for each in (write_on_desk, write_on_laptop)]
        jobs += [threads.submit(follow, token) for token in followers]
        is_due.wait()
        desk.kill()
        for job in jobs:
            job.result()


@pytest.mark.parametrize("seed", range(2))
def test_a_copy_is_right_after_kills(seed):
    """While a second device writes. One follower sees all, the other only tasks."""
    dice = random.Random(seed)
    with (
        scratch_folder() as folder,
        devices(folder, "desk", "laptop") as (desk, laptop),
    ):
        tokens = (
            add_program(desk.api, "all"),
            add_program(desk.api, "tasks", types=["task"]),
        )
        followers = {token: Follower() for token in tokens}
        for _ in range(3):
            work_until_killed(desk, laptop, followers, dice)
            start(desk)
        wait_in_step(desk, laptop)

        for token, follower in followers.items():
            api = Api(desk.api.port, token)
            notes = None
            # A device may still answer a merge with a change of its own.
            while follower.catch_up(api) or notes is None:
                notes = all_notes(api)
            assert notes
            assert follower.notes == notes


def test_an_erasure_of_versions_is_told_on_each_device(tmp_path):
    """Also after a later edit and a restart, in pages of one, and only in the scope."""

    def told(api, follower):
        items = []
        while True:
            page = follower.step(api, 1)
            items += [each["change"] for each in page["items"]]
            if not page["more"]:
                return items

    with devices(tmp_path, "laptop", "desk") as (laptop, desk):
        laptop.api.put_node("mill")
        put_text(laptop.api, "mill", "password")
        wait_in_step(laptop, desk)
        token = add_program(laptop.api, "tasks", types=["task"])
        followers = Follower(), Follower(), Follower()
        apis = laptop.api, desk.api, Api(laptop.api.port, token)
        for api, follower in zip(apis, followers, strict=True):
            follower.catch_up(api)

        put_text(laptop.api, "mill", "one")
        ask(laptop.api, "POST", "/v1/erasures", {"keys": ["mill"], "versions": True})
        put_text(laptop.api, "mill", "two")
        wait_in_step(laptop, desk)
        laptop.restart().api.put_node("weir")

        assert told(laptop.api, followers[0]) == ["erased", "changed", "changed"]
        assert told(desk.api, followers[1])[:2] == ["erased", "changed"]
        assert told(Api(laptop.api.port, token), followers[2]) == []
        assert followers[0].notes == all_notes(laptop.api)
        assert told(laptop.api, Follower()) == ["changed", "changed"]
