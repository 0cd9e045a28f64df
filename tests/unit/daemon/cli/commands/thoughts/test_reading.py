"""Commands that read the graph."""

from datetime import datetime, time

import pytest

from daemon.cli.output import fitting
from daemon.cli.shapes import NODE_COLUMNS
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.fake_daemon import MOMENT, FakeDaemon, ok, problem


def test_show_prints_a_card(daemon: FakeDaemon, command_line: CommandLine) -> None:
    """A card tells the node, its metadata, its neighbours and its body."""
    daemon.bodies["garden"] = b"".join(b"line %d\n" % n for n in range(1, 15))
    daemon.put("garden", "The garden", metadata={"by": "Ada", "tags": ["a"]})
    daemon.put("bees", "Bees")
    daemon.put("home", "Home")
    daemon.link("garden", "bees")
    daemon.link("home", "garden", type="about")

    shown = command_line.run("show", "garden").stdout

    assert shown.startswith(
        "The garden\n"
        "key      garden\n"
        "type     thought in default\n"
        "energy   1\n"
        "created  2024-05-01\n"
        "changed  2024-05-01, version 1\n"
        "\n"
        "Metadata\n"
        "  by    Ada\n"
        '  tags  ["a"]\n'
        "\n"
        "Neighbours\n"
        "  → child  bees  Bees\n"
        "  ← about  home  Home\n"
        "\n"
        "Body\n"
        "  line 1\n"
    )
    assert shown.endswith("  line 13\n  line 14\n")


def test_show_leaves_out_what_is_not_there(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """A node without metadata, edges and body is told in six lines."""
    daemon.put("bees", "Bees")

    assert len(command_line.run("show", "bees").stdout.splitlines()) == 6


@pytest.mark.parametrize(
    "command",
    [
        ("show", "k"),
        ("list",),
        ("search", "evil"),
        ("path", "k", "k"),
        ("neighbours", "other"),
        ("--json", "show", "k"),
        ("--json", "list", "--all"),
    ],
)
def test_nothing_of_a_node_commands_the_terminal(
    daemon: FakeDaemon, command_line: CommandLine, command: tuple[str, ...]
) -> None:
    """Escape sequences in labels, metadata and bodies are shown, never sent."""
    evil = "evil\x1b]0;t\x07\x9b1m\u202e"
    daemon.bodies["k"] = evil.encode()
    daemon.put("k", evil, type=evil, network=evil, metadata={evil: evil})
    daemon.put("other", "Other")
    daemon.link("k", "other", type=evil)

    result = command_line.run(*command)

    assert result.exit_code == 0
    assert "evil" in result.stdout
    assert not set("\x1b\x07\x9b\u202e") & set(result.output)


def test_list_aligns_its_columns(daemon: FakeDaemon, command_line: CommandLine) -> None:
    """Away from a terminal a table is aligned text, wide characters counted."""
    daemon.put("日本", "Two")
    daemon.put("a", "One\nline", energy={"atp": 0.333})

    assert command_line.run("list").stdout == (
        "#  LABEL     KEY   TYPE     ENERGY  CHANGED\n"
        "1  One line  a     thought    0.33  2024-05-01\n"
        "2  Two       日本  thought       1  2024-05-01\n"
    )


def test_list_passes_its_filters_on(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """Type, network, prefix, trash and limit are the daemon's to apply."""
    filters = ("--type", "t", "--network", "n", "--prefix", "p", "--recent")
    command_line.run("list", *filters, "--trash", "--limit", "7")

    (request,) = daemon.requests
    given = {"type": "t", "network": "n", "prefix": "p", "order": "updated"}
    assert request.query == {**given, "trash": "true", "limit": "7"}


def test_a_table_fits_sixty_columns() -> None:
    """Spare columns go first, then what is longest is cut: a label, or an odd key."""
    needed = (72, 20, 8, 6, 11)

    assert list(fitting(NODE_COLUMNS, needed, 130)) == [72, 20, 8, 6, 11]
    assert list(fitting(NODE_COLUMNS, needed, 60)) == [25, 20, 0, 0, 11]
    assert list(fitting(NODE_COLUMNS, (72, 255, 8, 6, 11), 60)) == [23, 22, 0, 0, 11]
    assert list(fitting(NODE_COLUMNS, (72, 255, 8, 6, 11), 9)) == [12, 12, 0, 0, 11]


def test_log_tells_who_changed_what(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """The latest change first, with the device that made it if there are several."""
    daemon.put("a", "Bees", changed_by="local")
    assert command_line.run("log").stdout == (
        "#  CHANGED     LABEL  KEY  BY\n1  2024-05-01  Bees   a\n"
    )
    daemon.put("b", "Wasps", changed_by="d2")
    devices = [
        {"id": "d1", "name": "laptop", "is_this": True},
        {"id": "d2", "name": "phone", "is_this": False},
    ]
    daemon.answers["GET", "/v1/devices"] = ok({"items": devices, "next": None})

    lines = command_line.run("today").stdout.splitlines()

    assert [line.split()[-1] for line in lines] == ["BY", "laptop", "phone"]
    queries = [each.query for each in daemon.requests if each.path == "/v1/nodes"]
    assert [query["order"] for query in queries] == ["updated", "updated"]
    midnight = datetime.fromisoformat(queries[1]["since"]).astimezone()
    assert midnight.time() == time(0)


def test_list_says_that_there_are_more(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """One page is shown, and how to see the rest is a remark on stderr."""
    for n in range(3):
        daemon.put(f"k{n}", "Label")

    result = command_line.run("list", "--limit", "2")

    assert len(result.stdout.splitlines()) == 3
    assert result.stderr == "There are more notes. To list all: --all\n"


def test_list_all_follows_the_pages(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """--all prints every node once, with one header, and as JSON one document."""
    keys = [f"k{n:04}" for n in range(2001)]
    for key in keys:
        daemon.put(key, "Label")

    lines = command_line.run("list", "--all").stdout.splitlines()
    document = command_line.json("list", "--all")

    assert [line[5:].split()[1] for line in lines] == ["KEY", *keys]
    assert lines[300].split()[:3] == ["300", "Label", "k0299"]
    assert lines[301].split()[:2] == ["Label", "k0300"]
    assert [node["key"] for node in document["items"]] == keys
    assert document["next"] is None


def test_an_empty_list_is_told(daemon: FakeDaemon, command_line: CommandLine) -> None:
    """Nothing to list leaves stdout empty, and JSON a list without items."""
    assert command_line.run("list").output == "No notes found.\n"
    assert command_line.run("list", "--trash").stderr == "No notes in the trash.\n"
    assert command_line.json("list", "--all") == {"items": [], "next": None}


def test_nodes_that_are_still_to_come_are_told(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """A device that has just joined is not empty: others have yet to send all."""
    other = {"safe": True, "digest_equal": False, "pending_in": 0}
    space = {"nodes": 0, "devices": [other]}
    daemon.answers["GET", "/v1/status"] = ok({"spaces": [space]})

    for command in (("list",), ("search", "bees")):
        assert "have not synced" in command_line.run(*command).stderr

    other["digest_equal"] = True
    daemon.answers["GET", "/v1/status"] = ok({"spaces": [space]})
    assert command_line.run("list").stderr == "No notes found.\n"


def test_search_joins_its_words(daemon: FakeDaemon, command_line: CommandLine) -> None:
    """Several words are one query; a match outside the label has its own line."""
    daemon.put("bees", "Of bees and gardens")
    hit = {"node": daemon.put("wasps", "Wasps"), "found_by": "words"}
    hit["highlight"] = "in <mark>bees</mark>"
    near = {"node": daemon.put("hives", "Hives"), "found_by": "meaning"}

    result = command_line.run("search", "bees", "and", "--limit", "3")

    assert result.stdout == "1  bees  Of bees and gardens\n"
    assert daemon.requests[0].query == {"q": "bees and", "limit": "3"}
    assert command_line.run("search", "hornets").output == "Nothing found.\n"
    daemon.answers["GET", "/v1/search"] = ok({"items": [hit], "next": None})
    assert command_line.run("search", "bees").stdout == "1  wasps  Wasps\n    in bees\n"
    daemon.answers["GET", "/v1/search"] = ok({"items": [near, hit], "next": None})
    assert command_line.run("search", "bees").stdout == (
        "1  hives  Hives\n2  wasps  Wasps\n    in bees\n"
    )
    daemon.answers["GET", "/v1/search"] = ok({"items": [near], "next": None})
    assert command_line.run("search", "bees").stderr == "No note has these words.\n"


def test_search_shows_the_passage_that_is_near(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """A long body that was found by meaning says where, on one safe line."""
    text = "Bees\nsleep\x1b[2J. " + "So it is. " * 30
    near = {"node": daemon.put("hives", "Hives"), "found_by": "meaning"}
    near["passage"] = {"start": 900, "end": 1200, "text": text}
    daemon.answers["GET", "/v1/search"] = ok({"items": [near], "next": None})

    shown = command_line.run("search", "night", "--mode", "vector").stdout

    assert "hives  Hives\n    Bees sleep\\x1b[2J. So it is." in shown
    assert shown.endswith("…\n")


def test_search_takes_a_mode(daemon: FakeDaemon, command_line: CommandLine) -> None:
    """By words, by meaning or both is the daemon's to do."""
    daemon.put("bees", "Of bees")

    assert command_line.run("search", "bees", "--mode", "vector").exit_code == 0
    assert daemon.requests[0].query["mode"] == "vector"
    assert command_line.run("search", "bees", "--mode", "magic").exit_code == 2


def test_resonant_tells_how_near(daemon: FakeDaemon, command_line: CommandLine) -> None:
    """Each node that means nearly the same has its resonance before it."""
    near = [{"node": daemon.put("wasps", "Wasps"), "resonance": 0.8765}]
    daemon.answers["GET", "/v1/nodes/bees/resonant"] = ok({"items": near, "next": None})

    result = command_line.run("resonant", "bees", "--threshold", "0.7")

    assert result.stdout.splitlines()[1].split()[:3] == ["1", "0.88", "Wasps"]
    assert daemon.requests[0].query == {"threshold": "0.7", "limit": "20"}
    daemon.answers["GET", "/v1/nodes/bees/resonant"] = ok({"items": [], "next": None})
    assert "No note is that close" in command_line.run("resonant", "bees").stderr


def test_neighbours_tells_the_steps(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """Depth, direction and type go to the daemon; each node has its distance."""
    daemon.put("a", "A")
    daemon.put("b", "B")
    daemon.link("a", "b")

    way = ("--depth", "2", "--direction", "out", "--order", "energy")
    result = command_line.run("neighbours", "a", *way)

    assert result.stdout.splitlines()[1].split()[:4] == ["1", "1", "B", "b"]
    assert daemon.requests[0].query["depth"] == "2"
    assert daemon.requests[0].query["direction"] == "out"
    assert daemon.requests[0].query["order"] == "energy"
    assert command_line.run("neighbours", "a", "--depth", "0").exit_code == 2


def test_tree_shows_what_is_below(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """Each level is indented, and a circle ends."""
    for key in ("garden", "bed", "bean"):
        daemon.put(key, key.title())
    daemon.link("garden", "bed")
    daemon.link("bed", "bean")
    daemon.link("bean", "garden")

    assert command_line.run("tree", "garden").stdout == (
        "Garden  garden\n  Bed  bed\n    Bean  bean\n      Garden  garden  …\n"
    )
    found = command_line.json("tree", "garden", "--depth", "1")
    assert [each["node"]["key"] for each in found["below"]] == ["bed"]


def test_path_numbers_its_steps(daemon: FakeDaemon, command_line: CommandLine) -> None:
    """A way is told node by node with its cost; none is status 5."""
    daemon.put("a", "A")
    daemon.put("b", "B")

    assert command_line.run("path", "a", "b").stdout == (
        "  0  a  A\n  1  b  B\n1 step, cost 1.5\n"
    )
    daemon.answers["GET", "/v1/path"] = problem(404, "There is no way from a to b.")
    assert command_line.run("path", "a", "b").exit_code == 5
    daemon.answers["GET", "/v1/path"] = problem(503, "The search budget is used up.")
    assert command_line.run("path", "a", "b").exit_code == 1


def test_hits_and_neighbours_are_read_from_items(
    daemon: FakeDaemon, command_line: CommandLine
) -> None:
    """Fields that an entry lacks, or that are new, are no fault."""
    node = daemon.put("a", "A", updated_at=MOMENT)
    page = {"items": [{"node": node, "distance": 3, "found_by": "words"}], "next": None}
    daemon.answers["GET", "/v1/nodes/x/neighbours"] = ok(page)
    daemon.answers["GET", "/v1/search"] = ok(page)

    assert command_line.run("search", "a").stdout == "1  a  A\n"
    assert "1      3  A      a" in command_line.run("neighbours", "x").stdout
