"""A circle gives back: matches, gaps, the map, and notes that are saved from them."""

import json

import pytest
from mcp.server.mcpserver.exceptions import ToolError

from daemon.programs.mcp_server import GraphTools
from fractality_client import GraphClient, open_graph
from tests.support.daemons.circle import circle_of
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.replicas.remains import in_home
from tests.support.replicas.replicas import scratch_folder
from tests.system.test_programs import add_program

ADA, BOB, CY, ME = range(4)
POSTED = {
    "Operating systems": "They share one machine among programs.",
    "Virtual memory": "Pages are mapped to frames by {}. See [[Binary trees]] too.",
    "Binary trees": "Each node has two children at most.",
}


def vault(circle, number):
    return circle.members[number].home.with_name(f"vault-{number}")


def save(circle, number, notes):
    vault(circle, number).mkdir(exist_ok=True)
    for title, text in notes.items():
        (vault(circle, number) / f"{title}.md").write_text(text)
    circle.members[number].api.request("POST", "/v1/sync", {"wait": True})


def post(circle, number, *keys):
    api, route = circle.members[number].api, f"{circle.route}/note-posts"
    rows = api.request("POST", f"{route}/preview", {"keys": keys}).document["items"]
    items = [{name: row[name] for name in ("key", "title", "excerpt")} for row in rows]
    asked = {"items": items, "with_excerpts": True}
    assert api.request("POST", route, asked).status < 300


def matches(circle, key):
    found = circle.members[ME].api.get(node_path(key, "/matches"))
    return {(each["post"]["alias"], each["post"]["excerpt"]) for each in found["items"]}


def command(circle, *words):
    result = CommandLine(circle.members[ME].home).run(*words)
    assert result.exit_code == 0, result.output
    return result.output


@pytest.fixture(scope="module")
def circle():
    """Three people have posted the same subjects. The fourth has posted nothing."""
    with scratch_folder() as at, circle_of(at, "ada", "bob", "cy", "me") as made:
        for number, daemon in enumerate(made.members):
            save(made, number, {})
            folder = {"path": str(vault(made, number)), "source": "notes"}
            daemon.api.request("POST", "/v1/notes-folders", folder)
        for number, alias in enumerate(("ada", "bob", "cy")):
            notes = {title: text.format(alias) for title, text in POSTED.items()}
            notes["Virtual memory"] = (
                f"---\nup: Operating systems\n---\n{notes['Virtual memory']}"
            )
            save(made, number, notes)
            post(made, number, *notes)
        save(made, ME, {"Virtual memory": "Pages are mapped to frames by zzzmytable."})
        made.wait_for_one_result()
        wait_until(
            lambda: len({e for _, e in matches(made, "Virtual memory")} - {""}) == 3
        )
        yield made


def test_an_assistant_reads_matches_only_with_the_right(circle):
    """The daemon refuses a token without it."""
    me = circle.members[ME]

    def told(name, **rights):
        made = me.api.request("POST", "/v1/programs", {"name": name, **rights})
        tools = GraphTools(lambda: GraphClient.of_home(me.home, made.document["token"]))
        return json.loads(tools.circle_matches("Virtual memory.md").split("\n")[1])

    posts = told("curious", matches=True)["posts"]
    assert {each["alias"] for each in posts} == {"ada", "bob", "cy"}
    with pytest.raises(ToolError, match="may not read matches"):
        told("plain")


def test_an_unposted_note_gets_its_matches(circle):
    """By the API, the commands and the client. No other member gets the note."""
    me = circle.members[ME]
    unposted = circle.get(ME, "matches", posted="false")["items"]
    found = open_graph(home=me.home).resonant("Virtual memory", circle="The old mill")

    assert [(e["key"], len(e["matches"])) for e in unposted] == [("Virtual memory", 3)]
    assert sorted(each.post.alias for each in found) == ["ada", "bob", "cy"]
    for words in (
        ("resonant", "Virtual memory", "--circle", "The old mill"),
        ("circle", "matches"),
        ("circle", "topics"),
        ("search", "frames"),
    ):
        assert "frames by bob" in command(circle, *words)
    assert not in_home(circle.members[ADA].home, "zzzmytable")


def test_a_program_needs_a_right_for_matches(circle):
    """Then it gets those of the notes in its scope, and nothing else of a circle."""
    api = circle.members[ME].api
    plain, _ = add_program(api, "without")
    granted, _ = add_program(api, "with", matches=True)
    narrow, _ = add_program(api, "narrow", matches=True, types=["clip"])
    for path in ("resonant?circle=The+old+mill", "matches"):
        asked = node_path("Virtual memory", f"/{path}")
        answers = [each.request("GET", asked) for each in (plain, granted, narrow)]
        assert [each.status for each in answers] == [403, 200, 404]
        assert b"frames by bob" in answers[1].content
    assert granted.request("GET", f"{circle.route}/matches").status == 403


def test_all_get_one_map_and_their_own_gaps(circle):
    """A topic that matches a note is no gap, though the note is not posted."""
    wait_until(lambda: len({circle.get(n, "map")["hash"] for n in range(4)}) == 1)
    wait_until(lambda: not circle.get(ME, "topics")["pending"])
    topics = {each["label"]: each for each in circle.get(ME, "map")["topics"]}
    gaps = [each["label"] for each in circle.get(ME, "topics", gaps="true")["items"]]

    virtual = topics["Virtual memory"]
    assert (virtual["parent"], virtual["reason"]) == (
        topics["Operating systems"]["key"],
        "parent",
    )
    assert (virtual["holders"], virtual["mine"]) == (["ada", "bob", "cy"], False)
    assert [each["key"] for each in virtual["notes"]] == ["Virtual memory"]
    assert ("Binary trees" in gaps, "Virtual memory" in gaps) == (True, False)
    assert circle.get(ADA, "topics", gaps="true")["items"] == []
    assert "  Virtual memory  ada, bob, cy" in command(circle, "circle", "map")


def test_a_saved_topic_is_a_file_that_takes_later_posts(circle):
    """It keeps an edit, and takes no match from the person's own note."""

    def topic():
        # The later post has the same vector, so it may become the label.
        found = circle.get(ME, "topics")["items"]
        (only,) = (each for each in found if each["label"].lower() == "virtual memory")
        return only

    command(circle, "circle", "save", topic()["key"][:12])
    file = vault(circle, ME) / "Virtual memory (The old mill).md"
    wait_until(file.exists)
    assert all(e in file.read_text() for e in ("[[Virtual memory]]", "**cy**", "by cy"))
    save(circle, ME, {file.stem: f"My own line.\n{file.read_text()}"})

    circle.publish(BOB, "later", "virtual memory")
    wait_until(lambda: topic()["saved"]["later_posts"] == 1)
    assert "Added 1 post" in command(circle, "circle", "save", topic()["key"])

    wait_until(lambda: "**bob**: virtual memory" in file.read_text())
    assert file.read_text().startswith("My own line.\n")
    assert len(matches(circle, "Virtual memory")) == 3


def test_excluded_files_match_last(circle):
    """A note that the vault excludes follows the others."""
    root, text = vault(circle, ME), POSTED["Binary trees"]
    (root / ".obsidian").mkdir()
    settings = root / ".obsidian/app.json"

    def order():
        return [each["key"] for each in circle.get(ME, "matches")["items"]]

    save(circle, ME, {"Binary trees": text})
    wait_until(lambda: len(order()) > 1)
    first = order()[0]
    settings.write_text(json.dumps({"userIgnoreFilters": [first]}))
    save(circle, ME, {})

    wait_until(lambda: order()[-1] == first)
    (root / "Binary trees.md").unlink()
    settings.write_text("{}")


def test_matches_follow_edits_and_withdrawals(circle):
    """Two people are enough."""
    save(circle, ME, {"Deadlock": "Threads wait for each other forever."})
    assert matches(circle, "Deadlock") == set()

    save(circle, CY, {"Deadlock": "Threads wait for each other in zzzacycle."})
    post(circle, CY, "Deadlock")
    wanted = {("cy", "Threads wait for each other in zzzacycle.")}
    wait_until(lambda: matches(circle, "Deadlock") == wanted)

    circle.members[CY].api.request("DELETE", f"{circle.route}/contributions/Deadlock")
    wait_until(lambda: not matches(circle, "Deadlock"))
    assert circle.members[ME].api.get("/v1/search/posts", q="zzzacycle")["items"] == []


def test_the_client_has_the_threshold_of_the_daemon(tmp_path):
    """Also a distant note is found, unless the program asks for more."""
    with circle_of(tmp_path, "ada") as alone:
        graph = open_graph(home=alone.members[0].home)
        graph.put("mill", "The old mill needs a new roof")
        graph.put("barn", "The red barn needs paint and two doors")

        def related(**options):
            return [each.node.key for each in graph.resonant("mill", **options)]

        api, path = alone.members[0].api, node_path("mill", "/resonant")
        wait_until(lambda: api.request("GET", path).document.get("items"))
        assert "barn" in related()
        assert "barn" not in related(threshold=0.5)
