"""Notes have names that people can read and all systems allow."""

import pytest

from crdt.graph.origin import Origin
from crdt.graph.records import Node
from crdt.ids import NodeKey
from daemon.formats.markdown.note_paths import note_paths
from daemon.formats.records import ExportedNode


def _paths(*nodes: tuple[str, str], origin: Origin | None = None) -> list[str]:
    """Return the paths of nodes with these keys and labels."""
    exported = [
        ExportedNode(Node(NodeKey(k), name, "t", {}, "default", 1, 1, 1), origin=origin)
        for k, name in nodes
    ]
    paths = note_paths(exported)
    return [paths[each.node.key] for each in exported]


@pytest.mark.parametrize(
    ("key", "label", "path"),
    [
        ("user/Some note", "Something", "user/Some note"),
        ("boat", "The red boat", "boat"),
        ("日本", "Japan", "日本"),
        ("n12", "Lighthouse", "Lighthouse"),
        ("buy-milk-x7k2q", "Buy milk", "Buy milk"),
        ("buy-milk-abcde", "Buy milk", "Buy milk"),
        ("buy-milk-x7k2q", "Renamed", "Renamed"),
        ("house-parts", "House parts", "house-parts"),
        ("line-0123456789abcdef", "What? A/B: yes", "What A B yes"),
        ("6f1e2c3d-1234-4a5b-8c9d-0123456789ab", "Mill\nand more", "Mill"),
        ("x1", "word " * 40, ("word " * 20).strip()),
        ("x1", "...", "x1"),
        ("a?b#c and", "x", "a_b_c and"),
        ("CON/nul.x/com1.bat", "x", "_CON/_nul.x/_com1.bat"),
        (".git/config", "x", "_git/config"),
        ("notes.md/one", "x", "notes.md_/one"),
        ("notes//end. ", "x", "notes/_/end._"),
        ("é" * 100, "x", "é" * 50),
    ],
)
def test_a_note_has_the_name_that_people_use(key: str, label: str, path: str) -> None:
    """It is the key, as links name it, unless nobody can read that."""
    assert _paths((key, label)) == [path]


def test_a_note_of_a_folder_keeps_its_name() -> None:
    """However little it says, and whether or not links can have its name.

    It may have another one than its node by now.
    """
    for key, item, path in (
        ("n12", "n12.md", "n12"),
        ("tea", "a/[x] C#.md", "a/[x] C#"),
        ("notes/tea", "tea.md", "tea"),
    ):
        assert _paths((key, "Lighthouse"), origin=Origin("notes", item)) == [path]
    nodes = ("n12", "Lighthouse"), ("[x] C#", "")
    assert _paths(*nodes, origin=Origin("map", "n0")) == ["Lighthouse", "_x_ C_"]


def test_no_two_notes_have_the_same_name() -> None:
    """Nor in another case, another form of Unicode, or another folder."""
    assert _paths(("Foot", ""), ("foot", "")) == ["Foot", "foot 1"]
    assert _paths(("caf\u00e9", ""), ("cafe\u0301", "")) == [
        "caf\u00e9",
        "cafe\u0301 1",
    ]
    assert _paths(("n1", "Mill"), ("n2", "mill"), ("old/Mill", "")) == [
        "Mill 1",
        "mill 2",
        "old/Mill",
    ]


@pytest.mark.parametrize(
    ("key", "kind", "has_body", "has_note"),
    [
        ("tag:wood", "tag", False, False),
        ("tag:wood", "tag", True, True),
        ("wood", "tag", False, True),
        ("Gone", "placeholder", False, False),
        ("pic.png", "file", False, False),
        ("work", "network", False, False),
        ("work", "thought", False, True),
    ],
)
def test_what_is_only_a_name_has_no_note(
    key: str, kind: str, *, has_body: bool, has_note: bool
) -> None:
    """Nobody wants to open an empty page."""
    metadata = {"file": {"hash": "ab", "size": 1}}
    node = Node(NodeKey(key), key, kind, metadata, "a", 1, 1, 1, None, has_body)

    assert bool(note_paths([ExportedNode(node)])) is has_note
