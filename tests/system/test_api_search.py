"""A search ranks by how the words stand, and shows all hits in pages."""

import json
from pathlib import Path
from typing import Any

import pytest

from crdt.read_model.text_search.text_search import MOST_SCORED
from daemon.programs.mcp_server import GraphTools
from fractality_client import GraphClient
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import Api, Daemon, node_path


def keys(api: Api, words: str, **more: object) -> list[str]:
    """Return the keys of the hits, in order."""
    found = api.get("/v1/search", q=words, **more)["items"]
    return [each["node"]["key"] for each in found]


def write(api: Api, key: str, label: str, text: str, **fields: Any) -> None:
    """Make a node with a text."""
    api.put_node(key, label, **fields)
    api.request("PUT", node_path(key, "/body"), content=text.encode())


def test_hits_come_by_how_the_words_stand(api: Api) -> None:
    """Newer nodes would win if all fitted alike."""
    ranked = {
        "begins": ("Meeting notes of the long evening in March", "", "thought"),
        "typed": ("Monday", "See the meeting notes.", "thought"),
        "label": ("Notes, meeting", "", "thought"),
        "text": ("Tuesday", "Take notes in each meeting.", "thought"),
        "some": ("Meeting", "", "thought"),
        "stands": ("Meeting notes", "", "placeholder"),
    }
    for key, (label, text, kind) in ranked.items():
        write(api, key, label, text, type=kind)

    assert keys(api, "meeting no") == [*ranked]
    assert keys(api, "meeting no", all_words="true") == [
        e for e in ranked if e != "some"
    ]


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        (
            "| Key | Does |\n|---|---|\n| `F1` | **quill** up |",
            "F1 · <mark>quill</mark> up",
        ),
        ("> - [ ] Ask [[a|the quill]] or [b](c.md)", "Ask the <mark>quill</mark> or b"),
        ("## A <x> _quill_ in a_b_c", "A &lt;x&gt; <mark>quill</mark> in a_b_c"),
        ("[b](quill.md)", "b <mark>quill</mark>.md"),
    ],
)
def test_an_excerpt_has_no_markdown(api: Api, text: str, shown: str) -> None:
    """The address of a link is shown if only that has the words."""
    write(api, "pens", "Pens", text)

    (hit,) = api.get("/v1/search", q="quill")["items"]

    assert (hit["highlight"], hit["found_in"]) == (shown, "text")


def test_pages_have_each_hit_once(api: Api) -> None:
    """Also beyond those that are ranked. An old title is still the first."""
    count = MOST_SCORED + 250
    api.put_node("first", "Pebble beach")
    api.batch(
        {"op": "put_node", "key": f"p{n}", "label": f"A {'grey ' * (n % 3)}pebble"}
        for n in range(count)
    )
    found: list[str] = []
    more: dict[str, str] | None = {}
    while more is not None:
        page = api.get("/v1/search", q="pebble", limit=1000, **more)
        found += [each["node"]["key"] for each in page["items"]]
        more = page["next"] and {"cursor": page["next"]}

    assert found[0] == "first"
    assert len(found) == len({*found}) == count + 1


def test_hits_are_filtered_by_folder_and_time(daemon: Daemon, tmp_path: Path) -> None:
    """A folder is a whole part of a path, with or without its source."""
    for name, day in (("work/a", "2020-01-05"), ("workshop/b", "2021-01-05")):
        path = tmp_path / "vault" / f"{name}.md"
        path.parent.mkdir(parents=True)
        path.write_text(f"---\ncreated: {day}\nupdated: {day}\n---\nchisel", "utf-8")
    line, api = CommandLine(daemon.home), daemon.api
    line.run("import", str(tmp_path / "vault"))

    assert keys(api, "chisel", folder="work") == ["work/a"]
    assert keys(api, "chisel", folder="vault/workshop/") == ["workshop/b"]
    assert keys(api, "chisel", until="2021-01-01") == ["work/a"]
    asked = line.run("search", "chisel", "--keys", "--since", "2021-01-01")
    assert asked.stdout == "workshop/b\n"


def test_operators_are_read_on_request(daemon: Daemon, tmp_path: Path) -> None:
    """By the API, the command line, the client and the MCP server alike."""
    notes = {
        "Küche/Jam": "---\nstatus: In progress\nrating: 10\nby: '[[Ada]]'\n---\n"
        "Quince jam #food/sweet",
        "Küche/Mixed": "---\nrating: 1\nstatus:\n---\nJam of medlar and quince",
        "Old trees/Plan [draft]": "One quince",
    }
    for name, text in notes.items():
        path = tmp_path / "vault" / f"{name}.md"
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, "utf-8")
    line, api, (jam, mixed, plan) = CommandLine(daemon.home), daemon.api, notes
    line.run("import", str(tmp_path / "vault"))
    expected = {
        "quince -medlar": {jam, plan},
        "quince -medlars": {jam, mixed, plan},
        "\u201cquince jam\u201d": {jam},
        "medlars OR one": {mixed, plan},
        "tag:#Food": {jam},
        "quince -tag:food/sweet": {mixed, plan},
        "path:KÜCHE": {jam, mixed},
        'quince path:"old trees"': {plan},
        "file:küche": set(),
        "file:(mix OR jam.md)": {jam, mixed},
        "[status]": {jam, mixed},
        "[status:null]": {mixed},
        '[Status:"in progress"]': {jam},
        "[rating:1]": {mixed},
        "[rating:1 OR 10]": {jam, mixed},
        "[by:[[Ada]]]": {jam},
        "plan [draft]": {plan},
    }

    assert {q: {*keys(api, q, syntax="operators")} for q in expected} == expected
    assert keys(api, "quince -medlar")[0] == mixed
    assert (
        line.run("search", "--syntax", "operators", "--keys", "jam -medlar").stdout
        == f"{jam}\n"
    )
    tools = GraphTools(lambda: GraphClient.of_home(daemon.home))
    (hit,) = json.loads(
        tools.search("quince file:plan", syntax="operators").split("\n")[1]
    )
    assert (hit["key"], hit["passage"]) == (plan, "One quince")
