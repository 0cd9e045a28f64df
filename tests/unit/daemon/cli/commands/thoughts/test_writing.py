"""Commands that change the graph."""

import json
import re
import shutil
from pathlib import Path
from typing import Any

import pytest

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.editor import editor
from tests.support.daemons.fake_daemon import (
    FakeDaemon,
    ndjson,
    ok,
    problem,
)


def test_add_makes_a_key_from_the_text(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """Without --key the key is readable, and its random end keeps it apart."""
    first, second = (command_line.run("add", "Bees need a garden") for _ in range(2))

    assert [first.exit_code, second.exit_code] == [0, 0]
    assert re.fullmatch(r"Added bees-need-\w{5}\.\n", first.stdout)
    assert first.stdout != second.stdout
    assert [node["label"] for node in daemon.nodes.values()] == [
        "Bees need a garden"
    ] * 2


def test_add_reads_tags_and_links(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """Words need no quotes; options make edges, and the daemon those of the text."""
    daemon.put("garden-x", "Garden")
    daemon.put("hive", "Hive")

    result = command_line.run(
        *("add", "Bees", "in", "the", "[[Garden]]", "#Insects", "[[nowhere]]"),
        *("--key", "bees", "--tag", "2026/may", "--link", "Hive"),
    )

    assert (
        daemon.nodes["bees"]["label"] == "Bees in the [[Garden]] #Insects [[nowhere]]"
    )
    edges = {(edge["from"], edge["type"], edge["to"]) for edge in daemon.edges}
    assert edges == {
        ("bees", "tagged", "tag:2026/may"),
        ("tag:2026/may", "tagged", "tag:2026"),
        ("bees", "link", "hive"),
    }
    (batch,) = (each for each in daemon.requests if each.path == "/v1/batch")
    assert batch.query == {"links": "existing"}
    assert "nowhere matches no note, or several" in result.stderr


def test_add_takes_a_long_text(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path
) -> None:
    """Its first line is the label, and the whole is the body."""
    text = "# Bees\n\nThey need a garden.\n"
    file = tmp_path / "bees.md"
    file.write_bytes(text.encode())

    command_line.run("add", "-", "--key", "typed", input=text)
    command_line.run("add", "--file", str(file), "--key", "file")

    for key in ("typed", "file"):
        assert daemon.nodes[key]["label"] == "Bees"
        assert daemon.bodies[key] == text.encode()
    for wrong in ((), ("a", "--file", str(file)), (" ",)):
        assert command_line.run("add", *wrong).exit_code == 2


def test_add_tells_of_a_near_duplicate(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """If there is a model, a node that says nearly the same is named."""
    command_line.run("add", "Ants")
    assert daemon.requests[-1].query["wait"] == "0.3"
    near = [
        {"node": daemon.put("garden", "A garden for bees"), "resonance": 0.93},
        {"node": daemon.put("wasps", "Wasps"), "resonance": 0.5},
    ]
    daemon.answers["GET", "/v1/search"] = ok({"items": near, "next": None})

    told = command_line.run("add", "Bees need a garden")

    assert told.stderr == "A similar note exists: garden  A garden for bees\n"

    hives = {"node": daemon.put("hives", "Hives"), "resonance": 1.0}
    for passage, named in (
        ("All bees need a garden.", "hives"),
        ("Bees fly from one garden to the next, and make honey.", "garden"),
    ):
        hits = [hives | {"passage": {"text": passage}}, *near]
        daemon.answers["GET", "/v1/search"] = ok({"items": hits, "next": None})
        told = command_line.run("add", "Bees need a garden")
        assert told.stderr.startswith(f"A similar note exists: {named} ")
        assert told.stderr.count("\n") == 1
    sentence = "Bees fly from one garden to the next all day"
    quoted = {"resonance": 0.7, "passage": {"text": f"{sentence}. {'So ' * 9}we eat."}}
    page = {"items": [hives | quoted], "next": None}
    daemon.answers["GET", "/v1/search"] = ok(page)
    told = command_line.run("add", sentence)
    assert told.stderr.startswith("A similar note exists: hives ")
    assert told.exit_code == 0
    daemon.answers["GET", "/v1/search"] = problem(503, "The model is gone.")
    assert command_line.run("add", "Bees need a garden").exit_code == 0


def test_add_never_replaces_a_node(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """A key that is taken is refused and its node stays as it was."""
    daemon.put("bees", "Bees")

    result = command_line.run("add", "Wasps", "--key", "bees")

    assert result.exit_code == 4
    assert "The note bees already exists" in result.stderr
    assert daemon.nodes["bees"]["label"] == "Bees"


def test_add_under_a_parent_is_one_batch(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """The node and the edge from its parent are sent together."""
    daemon.put("garden", "The garden")

    answer = command_line.json(
        "add", "Bees", "--key", "bees", "--parent", "garden", "--type", "insect"
    )

    assert [r.path for r in daemon.requests if r.method == "POST"] == ["/v1/batch"]
    assert (answer["key"], answer["type"]) == ("bees", "insect")
    assert [(e["from"], e["type"], e["to"]) for e in daemon.edges] == [
        ("garden", "child", "bees")
    ]


def test_add_under_an_absent_parent_makes_nothing(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """A parent that is not there is told before anything is made."""
    result = command_line.run("add", "Bees", "--parent", "garden")

    assert result.exit_code == 5
    assert result.stderr == "Error: There is no note garden.\n"
    assert daemon.nodes == {}


def test_add_tells_when_only_half_was_done(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """Where the edge alone fails, the person learns that the node is there."""
    daemon.put("garden", "The garden")
    failure = {
        "line": 2,
        "problem": {"title": "Gone", "status": 404, "detail": "Gone."},
    }
    daemon.answers["POST", "/v1/batch"] = ndjson(
        failure, {"done": True, "applied": 1, "failed": 1}
    )

    result = command_line.run("add", "Bees", "--key", "bees", "--parent", "garden")

    assert result.exit_code == 5
    assert result.stderr == ("bees was added, but could not be linked:\nError: Gone.\n")


@pytest.mark.parametrize(
    ("value", "meant"),
    [
        ("1", 1),
        ("[1, true]", [1, True]),
        ("null", None),
        ("plain text", "plain text"),
        ("a=b", "a=b"),
        ("NaN", "NaN"),
        ("", ""),
    ],
)
def test_set_reads_json_and_else_text(
    daemon: FakeDaemon, command_line: CommandLine, value: str, meant: Any
) -> None:
    """A metadata value is JSON if it is JSON, otherwise the text itself."""
    daemon.put("bees", "Bees")

    assert command_line.run("edit", "bees", "--set", f"x={value}").exit_code == 0

    assert patches(daemon) == [{"key": "bees", "metadata": {"x": meant}}]


def test_edit_sends_only_what_is_given(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """Fields that are not named are not sent; --unset sends a null."""
    daemon.put("bees", "Bees")

    result = command_line.run("edit", "bees", "--label", "B", "--unset", "old")

    assert result.exit_code == 0
    assert patches(daemon) == [{"key": "bees", "label": "B", "metadata": {"old": None}}]


def patches(daemon: FakeDaemon) -> list[Any]:
    """Return what a batch was to change, without the name of the command."""
    (batch,) = (each for each in daemon.requests if each.path == "/v1/batch")
    found = batch.commands
    assert {each.pop("op") for each in found} == {"patch_node"}
    return found


def test_several_nodes_are_changed_in_one_step(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """An undo takes all back. A text is for one node, and is refused for several."""
    daemon.put("bees", "Bees")
    daemon.put("wasps", "Wasps")

    told = command_line.run("edit", "bees", "wasps", "--type", "insect").stdout
    refused = command_line.run("edit", "bees", "wasps", "--label", "Insects")

    assert told == "Changed bees: Bees\nChanged wasps: Wasps\n"
    assert [each["key"] for each in patches(daemon)] == ["bees", "wasps"]
    assert refused.exit_code == 2
    assert daemon.nodes["bees"]["label"] == "Bees"


def test_several_nodes_are_edited_one_after_the_other(
    daemon: FakeDaemon, command_line: CommandLine, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Each is stored before the next one opens."""
    for key in ("bees", "wasps"):
        daemon.put(key, f"Old {key}")
    monkeypatch.setenv("EDITOR", editor("Old=New"))

    command_line.run("edit", "bees", "wasps")

    changing = [each.path for each in daemon.requests if each.method != "GET"]
    assert changing == ["/v1/nodes/bees", "/v1/nodes/wasps"]
    assert daemon.nodes["wasps"]["label"] == "New wasps"


def test_edit_takes_a_body_from_a_file_or_the_input(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path
) -> None:
    """The long text is sent byte for byte."""
    daemon.put("bees", "Bees")
    file = tmp_path / "body.md"
    file.write_bytes("für alle\r\n".encode())

    assert command_line.run("edit", "bees", "--body-file", str(file)).exit_code == 0
    assert daemon.bodies["bees"] == "für alle\r\n".encode()
    assert (
        command_line.run("edit", "bees", "--body-file", "-", input="typed").exit_code
        == 0
    )
    assert daemon.bodies["bees"] == b"typed"
    assert not [request for request in daemon.requests if request.method == "PATCH"]


def test_edit_without_options_opens_the_editor(
    daemon: FakeDaemon, command_line: CommandLine, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Label, metadata and body are edited together; only what changed is sent."""
    metadata = {"by": "Ada", "count": 3, "text": "3", "old": None, "a:b": "kept"}
    daemon.bodies["bees"] = b"Bees\n---\nend\n"
    daemon.put("bees", "Bees", metadata=metadata)

    monkeypatch.setenv("EDITOR", editor())
    unchanged = command_line.run("edit", "bees")
    assert unchanged.stdout == "Did not change bees: Bees\n"
    assert {request.method for request in daemon.requests} == {"GET"}

    monkeypatch.setenv("EDITOR", editor("Bees=Wasps", "3$=4", r"^old.*\s="))
    assert command_line.run("edit", "bees").exit_code == 0
    (patch,) = [each.document for each in daemon.requests if each.method == "PATCH"]
    assert patch == {"label": "Wasps", "metadata": {"count": 4, "old": None}}
    assert daemon.bodies["bees"] == b"Wasps\n---\nend\n"


def test_what_was_written_outlives_an_error(
    daemon: FakeDaemon,
    command_line: CommandLine,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Whoever spoils the first lines, or is refused, finds the rest in a file."""
    monkeypatch.setenv("XDG_RUNTIME_DIR", str(tmp_path))
    daemon.put("bees", "Bees")
    daemon.answers["PATCH", "/v1/nodes/bees"] = problem(409, "No.")
    for change, status in (("$=Wasps", 2), ("Bees=Wasps", 4)):
        monkeypatch.setenv("EDITOR", editor(change))

        result = command_line.run("edit", "bees")

        assert result.exit_code == status
        (file,) = tmp_path.glob("*/node.md")
        assert f"Your edits are saved in {file}" in result.stderr
        assert "Wasps" in file.read_text()
        shutil.rmtree(file.parent)


def test_what_was_written_outlives_the_editor(
    daemon: FakeDaemon,
    command_line: CommandLine,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """An editor that saves and then fails changes no node, but the text is kept."""
    monkeypatch.setenv("XDG_RUNTIME_DIR", str(tmp_path))
    daemon.put("bees", "Bees")
    monkeypatch.setenv("EDITOR", "no-such-editor")
    absent = command_line.run("edit", "bees")
    assert "Nothing was changed" in absent.stderr
    assert not [*tmp_path.glob("*/node.md")]

    monkeypatch.setenv("EDITOR", editor("Bees=Wasps", status=7))
    failed = command_line.run("edit", "bees")

    assert failed.exit_code == 1
    (file,) = tmp_path.glob("*/node.md")
    assert f"Your edits are saved in {file}" in failed.stderr
    assert "Wasps" in file.read_text()
    assert {request.method for request in daemon.requests} == {"GET"}


def test_unlink_removes_the_edges_between_two_nodes(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """All of them, or that of one type; where there is none, it says so."""
    daemon.put("a", "A")
    daemon.put("b", "B")
    daemon.link("a", "b", type="about")

    assert command_line.run("unlink", "a", "b").stdout == "Unlinked a → b (about).\n"
    assert daemon.edges == []
    assert command_line.run("unlink", "b", "a").exit_code == 5


def test_rm_takes_several_keys(daemon: FakeDaemon, command_line: CommandLine) -> None:
    """As arguments, or from a pipe."""
    for key in "abcd":
        daemon.put(key, key)

    assert command_line.run("rm", "a", "b").exit_code == 0
    assert command_line.run("rm", "-", input="c\nd\n").exit_code == 0
    assert daemon.nodes == {}


@pytest.mark.parametrize("wrong", [["--set", "novalue"], ["--set", "=1"]])
def test_edit_refuses_what_changes_nothing(
    daemon: FakeDaemon, command_line: CommandLine, wrong: list[str]
) -> None:
    """Arguments that make no change are wrong usage, and nothing is asked."""
    assert command_line.run("edit", "bees", *wrong).exit_code == 2
    assert daemon.requests == []


def test_a_node_goes_to_the_trash_and_comes_back(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """`rm` says how to undo itself, and that undoes it."""
    daemon.put("bees", "Bees")

    removed = command_line.run("rm", "bees")
    assert (removed.exit_code, list(daemon.nodes)) == (0, [])
    restoring = f"fractality --home {command_line.home} restore-node bees"
    assert removed.stderr == f"To restore it within 30 days: {restoring}\n"
    assert command_line.run("restore-node", "bees").stdout == "Restored bees.\n"
    assert list(daemon.nodes) == ["bees"]


def test_a_key_in_the_trash_is_not_taken_for_a_longer_one(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """Keys can be shortened, but this one is whole."""
    daemon.put("bee", "A bee")
    daemon.put("beehive", "A beehive")
    command_line.run("rm", "bee")

    assert command_line.run("rm", "bee").exit_code == 5
    assert list(daemon.nodes) == ["beehive"]


def test_an_empty_answer_prints_nothing_as_json(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """With --json a deletion prints what the API answered: nothing."""
    daemon.put("bees", "Bees")

    assert command_line.run("--json", "rm", "bees").output == ""


def test_link_leaves_defaults_to_the_daemon(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """Type and weight are sent only when given."""
    daemon.put("a", "A")
    daemon.put("b", "B")

    assert command_line.run("link", "a", "b").stdout == "Linked a → b (child).\n"
    command_line.run("link", "a", "b", "--type", "about", "--weight", "0.5")

    assert [each.document for each in daemon.requests if each.method == "PUT"] == [
        {"from": "a", "to": "b"},
        {"from": "a", "to": "b", "type": "about", "weight": 0.5},
    ]


def test_a_key_can_be_shortened(daemon: FakeDaemon, command_line: CommandLine) -> None:
    """To what no other key begins with; a whole key always means its node."""
    for key in ("bees-x", "bees-y", "bee", "garden-1"):
        daemon.put(key, key)

    assert command_line.json("show", "gar")["key"] == "garden-1"
    assert command_line.json("show", "bee")["key"] == "bee"
    told = command_line.run("rm", "bees")
    assert told.exit_code == 4
    assert "bees-x and bees-y" in told.stderr
    assert len(daemon.nodes) == 4


def test_a_number_of_the_last_list_is_a_key(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """Unless a node has it as its key. A list without hits leaves the numbers."""
    for key in ("bees", "2-wasps", "3", "hornets"):
        daemon.put(key, f"Of {key}")
    assert "Several" not in command_line.run("show", "2").stderr  # no list yet
    listed = command_line.run("search", "Of").stdout.splitlines()

    assert listed[1] == "2  2-wasps  Of 2-wasps"
    assert command_line.json("show", "1")["key"] == "bees"
    assert command_line.json("show", "3")["key"] == "3"
    command_line.run("search", "nowhere")
    command_line.run("rm", "4")
    assert list(daemon.trash) == ["hornets"]
    command_line.run("list", "--trash")
    assert command_line.run("restore-node", "1").stdout == "Restored hornets.\n"
    assert command_line.run("show", "5").exit_code == 5


def test_pulse_tells_the_energy(daemon: FakeDaemon, command_line: CommandLine) -> None:
    """One unit unless told otherwise; a negative one is wrong usage."""
    daemon.put("bees", "Bees")

    assert command_line.run("pulse", "bees").stdout == "bees now has energy 2.\n"
    assert command_line.json("pulse", "bees", "--energy", "0.25") == {"atp": 1.25}
    assert command_line.run("pulse", "bees", "--energy", "-1").exit_code == 2
    daemon.put("wasps", "Wasps")
    told = command_line.run("pulse", "bees", "wasps").stdout
    assert told == "bees now has energy 2.\nwasps now has energy 2.\n"
    assert command_line.run("pulse", "bees", "hornets").exit_code == 5
    refused = command_line.run("pulse", "bees", "--energy", "much")
    assert "'much' is not a valid number." in refused.stderr


def test_keys_are_quoted_in_routes(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """A key may hold what means something in a URL."""
    key = "a/b?c#d%20 ü"
    daemon.put(key, "Odd")

    assert command_line.json("show", key)["key"] == key


def test_a_field_at_fault_is_named(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """A problem with a field is wrong usage and says which field."""
    daemon.put("bees", "Bees")
    refusal = problem(422, "must be at most 4096 bytes", field="label")
    failure = {"line": 1, "problem": json.loads(refusal.content)}
    done = {"done": True, "applied": 0, "failed": 1}
    daemon.answers["POST", "/v1/batch"] = ndjson(failure, done)

    result = command_line.run("edit", "bees", "--label", "long")
    as_json = command_line.run("--json", "edit", "bees", "--label", "long")

    assert result.stderr == "Error: label: must be at most 4096 bytes\n"
    assert (result.exit_code, as_json.exit_code) == (2, 2)
    assert json.loads(as_json.stdout) == json.loads(refusal.content)
    assert as_json.stderr == ""
