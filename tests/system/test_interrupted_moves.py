"""Sharing, unsharing and moving between spaces finish, or say what they did."""

import json
import os
import threading

import pytest

from daemon.formats.folder_marker import MARKER_FILE
from fractality_client import platform
from tests.support.daemons.daemons import Daemon, environment, node_path, wait_until
from tests.support.daemons.device_groups import start
from tests.support.daemons.failing_program import PROGRAM as FAILING
from tests.support.daemons.households import (
    attention,
    codes,
    files_of,
    household,
    run,
    save,
    share,
    vault,
    wait_calm,
)
from tests.support.daemons.spaces import in_space
from tests.support.replicas.remains import in_home

FILES = {
    "family/Roof.md": "![](roof.png) ![[both.png]] ![[card.png]]\n",
    "family/List.md": "![[both.png]]\n",
    "family/Plan.canvas": json.dumps({"nodes": [{"id": "a", "file": "card.png"}]}),
    "family/roof.png": "roof",
    "family/both.png": "both",
    "family/card.png": "card",
    "Archive/Old.md": "Old.\n",
}
MOVED = "![](attachments/roof.png) ![[both.png]] ![[card.png]]\n"


@pytest.fixture
def shared():
    with household() as house:
        ada = house.first("ada")
        save(ada, FILES)
        house.keep_vaults(ada)
        space = share(ada)
        wait_calm(ada)
        yield ada, space


def move_roof(ada):
    paths = [str(vault(ada) / "family/Roof.md")]
    body = {"paths": paths, "to": str(vault(ada) / "Archive")}
    return ada.api.request("POST", "/v1/spaces/move", body)


def pictures(ada):
    return {path for path in files_of(ada, "family") if path.endswith(".png")}


def test_a_note_takes_the_attachments_that_only_it_uses(shared):
    """Another note or a canvas keeps one in the shared folder."""
    ada, _ = shared
    run(ada, "folder", "move", vault(ada) / "family/Roof.md", "--to", "notes/Archive")
    assert pictures(ada) == {"both.png", "card.png"}
    assert files_of(ada, "Archive") == {
        "Old.md": "Old.\n",
        "Roof.md": MOVED,
        "attachments/roof.png": "roof",
    }


def test_a_note_leaves_by_its_key_while_somebody_writes_in_it(shared):
    """It does not stay shared, and each line that was stored follows it."""
    ada, space = shared
    save(ada, {"family/Log.md": "![[film.png]]\n", "family/film.png": "x" * 20_000_000})
    wait_calm(ada)
    api, stored = in_space(ada, space), []
    log = node_path("Log")
    wait_until(lambda: api.request("GET", f"{log}/files").document.get("items"))
    is_over = threading.Event()

    def write():
        while not is_over.is_set():
            edit = {"op": "append", "text": f"- entry {len(stored)} of the log"}
            if api.request("POST", f"{log}/edits", {"edits": [edit]}).status != 204:
                return
            stored.append(edit["text"])

    writer = threading.Thread(target=write)
    writer.start()
    try:
        wait_until(lambda: stored)
        personal = ada.api.get("/v1/spaces")["items"][0]["id"]
        answer = api.request("POST", f"{log}/move", {"to": personal})
    finally:
        is_over.set()
        writer.join()

    assert answer.status == 200, answer
    wait_until(lambda: files_of(ada).get("Log.md", "").splitlines()[2:] == stored)
    wait_until(lambda: "Log.md" not in files_of(ada, "family"))
    wait_calm(ada)
    assert ada.api.get("/v1/conflicts")["items"] == []


def test_a_note_that_is_moved_by_its_key_takes_them_too(shared):
    """The members lose only the picture that no other note embeds."""
    ada, space = shared
    body = {"to": ada.api.get("/v1/spaces")["items"][0]["id"]}
    path = f"{node_path('Roof')}/move"
    assert in_space(ada, space).request("POST", path, body).status == 200
    wait_until(lambda: "roof.png" not in pictures(ada))
    assert "both.png" in pictures(ada)


@pytest.mark.skipif(platform.NAME != "linux", reason="needs leases")
def test_embeds_that_had_to_wait_are_updated_after_a_kill(shared):
    """The answer says that the files have moved, and so does the status."""
    ada, _ = shared
    with (vault(ada) / "family/Roof.md").open("a"):
        answer = move_roof(ada)
        assert answer.document["values"]["reason"]["code"] == "move.not_relinked"
        wait_until(lambda: "move.not_relinked" in codes(ada))
        ada.kill()
    start(ada)
    wait_until(lambda: files_of(ada)["Archive/Roof.md"] == MOVED)
    wait_calm(ada)


@pytest.mark.parametrize(
    ("key", "name", "to"),
    [("plan", "A plan", "family"), ("List", "List.md", "Personal")],
)
def test_a_note_that_a_kill_leaves_in_both_spaces_is_named(shared, key, name, to):
    """The notice outlasts a restart, and ends with one of the two."""
    ada, space = shared
    ada.api.put_node("plan", "A plan")
    (own,) = (e["id"] for e in ada.api.get("/v1/spaces")["items"] if e["personal"])
    source, target = (space, own) if to == "Personal" else (own, space)
    assert ada.stop() == 0
    failing = environment(FAILING="daemon.api.graph.space_moves._trash")
    dying = start(Daemon(ada.home, variables=failing, program=FAILING, is_forked=False))
    try:
        api = in_space(dying, source)
        assert (
            api.request("POST", node_path(key, "/move"), {"to": target}).status == 500
        )
    finally:
        dying.kill()

    start(ada)
    wait_until(lambda: "move.in_both_spaces" in codes(ada))
    cause = f"its move to {to} was interrupted, so both spaces have it"
    assert (name, cause) in [(e["subject"], e["cause"]) for e in attention(ada)]
    assert in_space(ada, source).request("DELETE", node_path(key)).status < 300
    assert "move.in_both_spaces" not in codes(ada)


def test_a_move_that_fails_halfway_names_what_stayed(shared):
    """A file is in the place of the folder for attachments."""
    ada, _ = shared
    save(ada, {"Archive/attachments": "a file"})
    reason = move_roof(ada).document["values"]["reason"]
    assert (reason["code"], reason["values"]["name"]) == (
        "move.stayed",
        "family/roof.png",
    )


def test_nothing_is_shared_if_its_attachments_cannot_be_copied(shared):
    """They are copied first."""
    ada, space = shared
    save(ada, {"trip/Rome.md": "![[map.png]] private\n", "map.png": "map"})
    save(ada, {"trip/attachments": "a file"})
    body = {"path": str(vault(ada) / "trip"), "to": space, "with_embedded": True}
    answer = ada.api.request("POST", "/v1/spaces/share", body)
    assert answer.document["code"] == "move.not_copied"
    assert not (vault(ada) / "trip" / MARKER_FILE).exists()


def test_a_growing_file_does_not_keep_a_folder_shared(shared):
    """A note that is saved after the answer stays private."""
    ada, space = shared
    is_over = threading.Event()

    def record():
        with (vault(ada) / "family/Talk.wav").open("ab", buffering=0) as file:
            while not is_over.wait(0.05):
                file.write(os.urandom(100_000))

    recorder = threading.Thread(target=record)
    recorder.start()
    try:
        wait_until((vault(ada) / "family/Talk.wav").exists)
        run(ada, "space", "unshare", vault(ada) / "family")
        assert not (vault(ada) / "family" / MARKER_FILE).exists()
        save(ada, {"family/Secret.md": "private lawyer\n"})
    finally:
        is_over.set()
        recorder.join()
    wait_calm(ada)
    assert not in_home(ada.home, "private lawyer", space=space)
