"""Programs in Python use the graph by `fractality_client`, with types."""

from pathlib import Path

import pytest

from fractality_client import (
    DaemonAbsentError,
    FractalityError,
    GraphClient,
    ProblemError,
    TokenRefusedError,
    open_graph,
)
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import Daemon


@pytest.fixture
def graph(daemon: Daemon) -> GraphClient:
    """Use the graph with all rights."""
    return open_graph(home=daemon.home)


def test_a_thought_is_written_found_and_removed(graph: GraphClient) -> None:
    """Each method does what it says, and answers with types."""
    mill = graph.put(
        "mill", "The old mill", node_type="place", metadata={"built": 1742}
    )
    roof = graph.add("Who pays for the roof?")
    assert roof.key.startswith("who-pays-")

    edge = graph.link(mill.key, roof.key, edge_type="needs")
    assert (edge.source, edge.target, edge.type) == (mill.key, roof.key, "needs")
    assert [each.node.key for each in graph.neighbours("mill")] == [roof.key]
    assert graph.edges(target=roof.key) == [edge]

    assert [hit.node.key for hit in graph.search("roof", mode="text")] == [roof.key]
    changed = graph.change("mill", label="The mill", metadata={"built": None})
    assert (changed.label, changed.type, changed.metadata) == ("The mill", "place", {})
    assert graph.pulse("mill", 3) == pytest.approx(4, abs=0.01)

    graph.unlink(edge.id)
    assert graph.edges(source="mill") == []
    graph.remove("mill")
    with pytest.raises(ProblemError, match="'mill' is in the trash"):
        graph.node("mill")


def test_an_error_has_a_code_and_values(graph: GraphClient) -> None:
    """A program need not parse the text. A problem may have only the text."""
    with pytest.raises(ProblemError, match="There is no note 'barn'") as missing:
        graph.node("barn")
    older = ProblemError({"status": 404, "detail": str(missing.value)})

    assert missing.value.code == "node.not_found"
    assert missing.value.values == {"key": "barn"}
    assert (older.code, older.values) == (None, {})


def test_a_subclass_may_have_its_own_code() -> None:
    """Programs written for 0.5.0 were free to use these names."""

    class ExitError(FractalityError):
        def __init__(self, code, values):
            self.code, self.values = code, values

    error = ExitError(3, [1])
    assert (error.code, error.values) == (3, [1])


def test_lists_go_on_over_pages(graph: GraphClient) -> None:
    """More nodes than fit on a page come one after the other, each once."""
    keys = [f"page-{number:03}" for number in range(230)]
    for key in keys:
        graph.put(key, key)

    assert [node.key for node in graph.nodes(prefix="page-")] == keys
    assert next(graph.nodes(order="updated")).key == keys[-1]


def test_appending_keeps_what_others_write(graph: GraphClient) -> None:
    """Each paragraph stands after the others."""
    graph.put("notes", "Notes")

    for text in ("One", "Two", "Three"):
        graph.append("notes", text)

    assert graph.text("notes") == "One\n\nTwo\n\nThree"


def test_a_file_is_attached_and_read(graph: GraphClient) -> None:
    """It is listed at its node, with the hash by which it is read."""
    graph.put("mill", "The old mill")

    added = graph.attach("mill", "roof.png", b"a roof", "image/png")

    assert graph.files("mill") == [added]
    assert (added.name, added.type) == ("roof.png", "image/png")
    assert graph.read_file(added.hash) == b"a roof"


def test_changes_go_on_where_a_program_stopped(graph: GraphClient) -> None:
    """They come in pages, each with the position after it."""
    (now,) = graph.changes("now")
    graph.put("third", "Third")
    graph.put("fourth", "Fourth")

    first, second = graph.changes(now.position, limit=1)

    assert [e.node.label for e in first.items + second.items] == ["Third", "Fourth"]
    assert [page.items for page in graph.changes(second.position)] == [[]]


def test_events_go_on_where_a_program_stopped(graph: GraphClient) -> None:
    """They have numbers, and the past ones can be asked for."""
    graph.put("first", "First")
    graph.put("second", "Second")
    events = graph.events(after=0)
    seen = [next(events) for _ in range(2)]
    while seen[-1].event is None or seen[-1].event.key != "first":
        seen.append(next(events))
    events.close()

    number = seen[-1].number
    following = next(graph.events(after=number))

    assert following.event is not None
    assert (following.event.type, following.event.key) == ("node.changed", "second")


def test_a_program_uses_its_own_token(
    daemon: Daemon, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """It comes from the file that the command wrote, or from the environment."""
    command_line = CommandLine(daemon.home)
    added = command_line.json("programs", "add", "diary", "--type", "diary")
    file = Path(added["token_file"])
    assert file.stat().st_mode & 0o777 == 0o600
    named = open_graph("diary", daemon.home)
    monkeypatch.setenv("FRACTALITY_TOKEN", file.read_text())
    monkeypatch.setenv("FRACTALITY_HOME", str(daemon.home))
    assert named.access() == open_graph().access()
    assert named.access().types == ("diary",)
    with pytest.raises(ProblemError, match="may only read"):
        named.add("x")

    listed = command_line.run("programs", "list").stdout
    assert "diary  read  diary" in listed
    assert (
        "PUT /v1/nodes/{key} (refused)"
        in command_line.run("programs", "uses", "diary").stdout
    )
    assert command_line.run("programs", "remove", "diary").exit_code == 0

    with pytest.raises(TokenRefusedError):
        named.access()
    assert not file.exists()
    with pytest.raises(FractalityError):
        open_graph("diary", daemon.home)
    with pytest.raises(DaemonAbsentError):
        open_graph(home=tmp_path)
