"""Notes folders of shared spaces, and moving notes between spaces."""

import shutil
from pathlib import Path

import pytest

from daemon.formats.folder_marker import MARKER_FILE
from fractality_client import open_graph
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import Api, node_path, serving, wait_until
from tests.support.daemons.spaces import in_space, join_space, new_space


def add(api, path, **more):
    return api.request("POST", "/v1/notes-folders", {"path": str(path), **more})


def write(path: Path, text="") -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text or f"About {path.stem}.\n")


def labels(api, **query):
    """Return the labels of all nodes, once the notes folders have been read."""
    while True:
        answer = api.request("POST", "/v1/sync", {"wait": True}).document
        if not any(each["busy"] for each in answer.get("notes_folders", ())):
            return {each["label"] for each in api.get("/v1/nodes", **query)["items"]}


@pytest.mark.parametrize("is_vault_first", [True, False])
def test_a_shared_folder_in_the_vault_stays_apart(tmp_path, is_vault_first):
    """In any order, after a restart, while it is closed, renamed, or left."""
    vault = tmp_path / "notes"
    family = vault / "home" / "family"
    write(vault / "diary.md")
    family.mkdir(parents=True)
    with serving(tmp_path / "home") as daemon:
        space = new_space(daemon)
        steps = [(daemon.api, vault), (in_space(daemon, space), family)]
        for api, path in steps if is_vault_first else reversed(steps):
            assert add(api, path).status == 201
            labels(api)
        write(family / "trip.md")
        write(family / "maps" / "route.txt")
        assert labels(in_space(daemon, space)) == {"trip", "route.txt"}
        assert labels(daemon.api) == {"diary"}

        assert daemon.stop() == 0
        (daemon.home / "spaces" / space / "store.db").write_bytes(b"damaged")
        write(family / "later.md")
        daemon.start()
        assert labels(daemon.api) == {"diary"}
        assert add(in_space(daemon, new_space(daemon, "other")), family).status == 422
        left = daemon.api.request("DELETE", f"/v1/spaces/{space}?force=true")
        assert left.status == 204
        family.rename(vault / "renamed")
        assert labels(daemon.api) == {"diary"}
        assert labels(daemon.api, trash="true") == set()
        assert (vault / "renamed" / "trip.md").exists()


def test_personal_files_are_shared_only_on_purpose(tmp_path):
    """Then the personal nodes go to the trash; no other nesting is allowed."""
    vault = tmp_path / "outer" / "notes"
    family = vault / "family"
    write(family / "trip.md")
    with serving(tmp_path / "home") as daemon:
        shared = in_space(daemon, new_space(daemon))
        add(daemon.api, vault)
        assert labels(daemon.api) == {"trip"}
        assert add(shared, family).document["code"] == "notes_folder.has_personal_files"
        for path in (vault, vault.parent, daemon.home / "inner"):
            assert add(shared, path).status == 422
        assert list(tmp_path.rglob(MARKER_FILE)) == []

        assert add(shared, family, share_existing=True).status == 201
        assert labels(shared) == {"trip"}
        for path in (family, family / "private"):
            assert add(daemon.api, path).status == 422
        (family / "trip.md").unlink()
        write(family / "plan.md")
        assert "plan" in labels(shared)
        wait_until(lambda: labels(daemon.api) == set())

        shutil.rmtree(family)
        write(family / "secret.md")
        assert "secret" not in labels(shared)
        assert MARKER_FILE in shared.get("/v1/notes-folders")["items"][0]["cause"]


def test_an_import_skips_a_shared_folder(daemon, tmp_path):
    """What it brought from there before is not taken for deleted."""
    vault, line = tmp_path / "vault", CommandLine(daemon.home)
    family = vault / "fa[m]ily"
    for path in (vault / "one.md", vault / "two.md", family / "old.md"):
        write(path)
    assert line.run("import", str(vault)).exit_code == 0
    assert add(in_space(daemon, new_space(daemon, "imports")), family).status == 201
    write(family / "new.md")

    assert "folders of shared spaces" in line.run("import", str(vault)).output
    assert labels(daemon.api) & {"old", "new"} == {"old"}


def test_only_the_note_and_its_attachments_move(daemon, tmp_path):
    """Not its path, nor what it links to; the original can be erased."""
    vault, space = tmp_path / "vault", new_space(daemon, "moves")
    text = "See [[Neighbour]] and ![[roof.png]]. #house\n"
    write(vault / "hidden-path" / "Roof.md", f"---\nyear: 1890\n---\n{text}")
    write(vault / "hidden-path" / "roof.png", "picture")
    write(vault / "Neighbour.md", "A private text.")
    add(daemon.api, vault)
    graph, there = (
        open_graph(home=daemon.home),
        open_graph(home=daemon.home, space=space),
    )
    wait_until(lambda: any(each.label == "Roof" for each in graph.nodes()))
    (key,) = (each.key for each in graph.nodes() if each.label == "Roof")
    wait_until(lambda: graph.files(key))

    result = CommandLine(daemon.home).run("space", "move", key, "--to", "moves")

    assert "with 1 attachment" in result.stdout
    (copy,) = (each for each in there.nodes() if each.label == "Roof")
    (file,) = there.files(copy.key)
    assert (there.text(copy.key), copy.metadata) == (text, {"year": 1890})
    assert there.read_file(file.hash) == b"picture"
    assert {each.label for each in there.nodes()} == {"Roof", "roof.png", "#house"}
    exported = in_space(daemon, space).export()
    assert not any(each in exported for each in (b"hidden", b"private", b"vault"))
    assert "Roof" in labels(daemon.api, trash="true")
    assert CommandLine(daemon.home).run("erase", key, "--yes").exit_code == 0
    assert "roof.png" not in labels(daemon.api)


def move(api, key, to):
    return api.request("POST", node_path(key, "/move"), {"to": to})


def test_a_move_overwrites_nothing_and_a_failed_one_loses_nothing(daemon):
    """A key in the trash is taken, too. A program cannot move notes."""
    own, space = daemon.api.space()["id"], new_space(daemon, "keys")
    shared = in_space(daemon, space)
    for key in ("taken", "trashed"):
        daemon.api.put_node(key, "Mine")
    daemon.api.request("DELETE", node_path("trashed"))
    for key in ("taken", "trashed", "free"):
        shared.put_node(key, "Ours")
        assert (move(shared, key, own).document["key"] == key) is (key == "free")
    assert daemon.api.get(node_path("taken"))["label"] == "Mine"
    assert (
        daemon.api.request("POST", node_path("trashed", "/restore")).document["label"]
        == "Mine"
    )

    for key, label in ("red-roof-x7k2q", "Red roof, new"), ("my-debts-x7k2q", "Plan"):
        shared.put_node(key, label)
        assert (move(shared, key, own).document["key"] == key) is (label != "Plan")

    absent = {"file": {"hash": "0" * 64, "size": 5}}
    daemon.api.put_node("lost", type="file", metadata=absent)
    daemon.api.put_edge("taken", "lost", type="attachment")
    wish = {"name": "mover", "write": True}
    token = daemon.api.request("POST", "/v1/programs", wish).document["token"]
    assert move(daemon.api, "taken", space).status == 409
    assert move(daemon.api, "free", own).status == 422
    assert move(daemon.api, "free", "z" * 26).status == 404
    assert move(Api(daemon.api.port, token), "free", space).status == 403
    assert labels(shared) == set()
    assert {"Mine", "Ours"} <= labels(daemon.api)


def test_a_reader_gets_files_and_moves_nothing(daemon, tmp_path):
    """Its edits of files stay on its disk, and later changes still arrive."""
    space = new_space(daemon, "readers")
    shared, theirs, ours = (
        in_space(daemon, space),
        tmp_path / "theirs",
        tmp_path / "ours",
    )
    write(theirs / "rules.md", "Read [[Other]].\n")
    write(theirs / "plan.txt")
    add(shared, theirs, source="notes")
    with serving(tmp_path / "reader") as reader:
        reading = join_space(daemon, space, reader, "Rita", "reader")
        wait_until(lambda: {"rules", "plan.txt"} <= labels(reading))
        assert add(reading, ours, source="notes").status == 201
        wait_until(
            lambda: (ours / "rules.md").exists() and (ours / "plan.txt").exists()
        )
        write(ours / "rules.md", "My own edit.\n")
        write(ours / "mine.md")
        write(ours / "mine.txt")
        assert not {"mine", "mine.txt"} & labels(reading)
        write(theirs / "news.md")
        write(theirs / "news.txt")
        wait_until(
            lambda: (ours / "news.md").exists() and (ours / "news.txt").exists(), 20
        )
        assert (ours / "rules.md").read_text() == "My own edit.\n"

        reader.api.put_node("own")
        key = reading.get("/v1/nodes")["items"][0]["key"]
        assert move(reader.api, "own", space).status == 403
        assert move(reading, key, reader.api.space()["id"]).status == 403
        assert labels(reader.api) == {"own"}


def test_what_the_vault_ignores_is_not_shared(tmp_path):
    """No inner rule brings it back. Without the vault's rule, the person is asked."""
    vault, family = tmp_path / "notes", tmp_path / "notes" / "family"
    write(vault / ".fractalityignore", "/family/\n/family/gifts/\n*.log\n")
    write(family / ".fractalityignore", "!*.log\n")
    for name in ("List.md", "gifts/Ring.md", "chat.log"):
        write(family / name)
    with serving(tmp_path / "home") as daemon:
        shared = in_space(daemon, new_space(daemon))
        assert add(daemon.api, vault).status == 201
        assert add(shared, family, share_existing=True).status == 201
        assert labels(shared) == {"List"}
        (report,) = shared.get("/v1/notes-folders")["items"]
        assert [*report["remarks"]] == ["../.fractalityignore"]

        write(vault / ".fractalityignore", "*.log\n")
        wait_until(lambda: shared.get("/v1/notes-folders")["items"][0]["left_out"])
        assert labels(shared) == {"List"}
        answer = {"path": str(family), "sync_ignored": True}
        shared.request("POST", "/v1/notes-folders/resume", answer)
        wait_until(lambda: len(shared.get("/v1/nodes")["items"]) == 2)
        assert labels(shared) == {"List", "Ring"}
