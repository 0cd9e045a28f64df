"""Links in texts, edges of the graph and files of a notes folder say the same."""

from pathlib import Path
from typing import Any, Final

import pytest

from tests.support.daemons.daemons import Api, Daemon, node_path, wait_until

NOTES: Final = {
    "index.md": (
        "Begin here. **Read** [[Weir]] first, then rest. No more.\n\n"
        "[[Weir#Gates|the gates]] ![[Weir]] [it](river/Weir.md) `[[Weir]]`\n\n"
        "```\n[[Weir]]\n```\n"
    ),
    "river/Weir.md": "It turns.\n",
    "river/log.md": "[[Otter]] and [[heron]]\n",
    "mill/log.md": "---\naliases: [Diary]\n---\n[[flour-sacks|Flour]]\n",
    "mill/a b.md": "Rye\n",
    "mill/flour-sacks.md": "# Flour\n",
}


@pytest.fixture(scope="module")
def notes(daemon: Daemon, folder: Path) -> Path:
    """Keep a folder with `NOTES` in step."""
    for name, text in NOTES.items():
        path = folder / "notes" / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(text.encode())
    daemon.api.request("POST", "/v1/notes-folders", {"path": str(folder / "notes")})
    wait_until(lambda: len(targets(daemon.api, "river/log")) == 2)
    wait_until(lambda: daemon.api.get("/v1/status")["notes_folders"][0]["notes"] == 6)
    return folder / "notes"


def targets(api: Api, key: str) -> set[str]:
    """Return the nodes to which edges lead from a node."""
    return {each["to"] for each in api.get("/v1/edges", **{"from": key})["items"]}


def text_of(api: Api, key: str) -> str:
    """Return the text of a node."""
    return api.request("GET", node_path(key, "/body")).content.decode()


def thought(api: Api, key: str, text: str, *named: str) -> None:
    """Make a thought with a text, and with the edges of its links."""
    api.put_node(key, key.title())
    api.request("PUT", node_path(key, "/body"), content=text.encode())
    for each in named:
        api.put_edge(key, each, type="link")


def relabel(api: Api, key: str, label: str, **more: bool) -> Any:
    """Give a node another label, and return the answer."""
    path = node_path(key, "/relabel")
    return api.request("POST", path, {"label": label, **more}).document


def undo(api: Api) -> None:
    """Undo the last step."""
    step = api.get("/v1/undo")["step"]
    assert api.request("POST", "/v1/undo", {"step": step}).status < 300


@pytest.mark.usefixtures("notes")
@pytest.mark.parametrize(
    ("writer", "name", "key"),
    [
        ("index", "WEIR", "river/Weir"),
        ("index", "river/log.md", "river/log"),
        ("mill/a b", "log", "mill/log"),
        ("river/Weir", "log", "river/log"),
        ("river/Weir", "../mill/a%20b.md", "mill/a b"),
        ("index", "Diary", "mill/log"),
        ("index", "Flour", None),
        ("river/log", "heron", None),
    ],
)
def test_a_link_means_what_it_means_in_obsidian(
    api: Api, writer: str, name: str, key: str | None
) -> None:
    """By path, name or alias, the nearest first; no heading, no placeholder."""
    assert api.get(node_path(writer, "/meant"), name=name)["key"] == key


@pytest.mark.usefixtures("notes")
def test_completion_writes_the_shortest_clear_name(api: Api) -> None:
    """A thought has the name that its file would get."""
    api.put_node("what-now-6phe5", "What now: sell?")

    def names(words: str) -> list[str]:
        found = api.get(node_path("index", "/completions"), q=words)["items"]
        return [each["name"] for each in found]

    assert names("wei")[0] == "Weir"
    assert sorted(names("log")) == ["mill/log", "river/log"]
    assert names("what n") == ["What now sell"]


def test_a_link_gets_its_edge_when_its_name_is_made(api: Api, notes: Path) -> None:
    """The placeholder goes. The file stays, and takes the edge along with the link."""
    api.put_node("otter-6phe5", "Otter")

    wait_until(lambda: targets(api, "river/log") == {"otter-6phe5", "heron"})
    wait_until(lambda: api.request("GET", node_path("Otter")).status == 404)
    assert (notes / "river/log.md").read_text("utf-8") == NOTES["river/log.md"]
    (notes / "river/log.md").write_bytes(b"[[heron]]\n")
    wait_until(lambda: targets(api, "river/log") == {"heron"})


def test_a_label_waits_for_a_name_too(api: Api) -> None:
    """Here a rename makes it, and one undo takes back both."""
    said = api.request("POST", "/v1/thoughts", {"text": "Row to the [[Island]]"})
    key = said.document["node"]["key"]
    api.put_node("rock-6phe5", "Rock")

    relabel(api, "rock-6phe5", "Island")

    assert targets(api, key) == {"rock-6phe5"}
    undo(api)
    assert targets(api, key) == set()
    assert api.get(node_path("rock-6phe5"))["label"] == "Rock"


@pytest.mark.usefixtures("notes")
def test_a_backlink_has_its_sentence(api: Api) -> None:
    """Without the signs of Markdown."""
    (found,) = api.get(node_path("river/Weir", "/backlinks"))["items"]

    assert found["node"]["key"] == "index"
    assert [*found["mention"].values()] == [
        "Read ",
        "Weir",
        " first, then rest.",
        "[[Weir]]",
    ]


def test_a_rename_reaches_the_files_and_is_one_step(api: Api, notes: Path) -> None:
    """Aliases, headings and embeds stay, and code is left alone."""
    index = notes / "index.md"
    planned = relabel(api, "river/Weir", "Old dam", dry_run=True)
    assert planned == {"texts": 1, "moves_file": True}

    relabel(api, "river/Weir", "Old dam")

    wait_until((notes / "river/Old dam.md").exists)
    wait_until(lambda: "Old dam" in index.read_text("utf-8"))
    assert index.read_text("utf-8") == (
        "Begin here. **Read** [[Old dam]] first, then rest. No more.\n\n"
        "[[Old dam#Gates|the gates]] ![[Old dam]] [it](river/Old%20dam.md) `[[Weir]]`"
        "\n\n```\n[[Weir]]\n```\n"
    )
    undo(api)
    wait_until((notes / "river/Weir.md").exists)
    wait_until(lambda: index.read_text("utf-8") == NOTES["index.md"])
    assert targets(api, "index") == {"river/Weir"}


def test_a_note_with_a_heading_keeps_its_file_name(api: Api, notes: Path) -> None:
    """The heading changes, and so does an alias that showed it."""
    relabel(api, "mill/flour-sacks", "Meal")

    wait_until(lambda: (notes / "mill/flour-sacks.md").read_bytes() == b"# Meal\n")
    assert text_of(api, "mill/log") == "[[flour-sacks|Meal]]\n"
    undo(api)
    assert text_of(api, "mill/log") == "[[flour-sacks|Flour]]\n"
    assert text_of(api, "mill/flour-sacks") == "# Flour\n"


def test_links_that_keep_the_old_name_wait_for_it(api: Api) -> None:
    """They lead to a placeholder then, as their text says."""
    api.put_node("barn-6phe5", "Barn")
    thought(api, "hay", "In the [[Barn]].", "barn-6phe5")
    relabel(api, "barn-6phe5", "Shed")
    assert text_of(api, "hay") == "In the [[Shed]]."

    relabel(api, "barn-6phe5", "Stable", links=False)

    assert text_of(api, "hay") == "In the [[Shed]]."
    assert targets(api, "hay") == {"Shed"}


def test_a_name_that_is_made_again_gets_its_links(api: Api) -> None:
    """The first thought of this name is in the trash."""
    api.put_node("pond-6phe5", "Pond")
    thought(api, "ducks", "[[Pond]]", "pond-6phe5")
    api.request("DELETE", node_path("pond-6phe5"))

    said = api.request("POST", "/v1/thoughts", {"text": "Pond"})

    assert targets(api, "ducks") == {said.document["node"]["key"]}


def test_a_removed_link_leaves_its_words(api: Api) -> None:
    """Text and edge go in one step."""
    api.put_node("gate", "The gate")
    text = "Oil [[gate|the gate]], [[gate#Hinge]], not `[[gate]]`."
    thought(api, "chores", text, "gate")

    api.request("POST", node_path("chores", "/unlink"), {"to": "gate"})

    assert text_of(api, "chores") == "Oil the gate, gate, not `[[gate]]`."
    assert targets(api, "chores") == set()
    undo(api)
    assert (text_of(api, "chores"), targets(api, "chores")) == (text, {"gate"})
