"""An export gives the same graph back, and takes along what somebody edited in it."""

import io
import tarfile
from collections.abc import Mapping
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st
from msgspec.structs import replace

from crdt.graph.origin import Origin
from crdt.graph.records import Edge, Node
from crdt.ids import NodeKey, edge_id
from daemon.formats.markdown import reader, writer
from daemon.formats.markdown.attachments import FILE_TYPE
from daemon.formats.markdown.graph_file import (
    GRAPH_FILE,
    MISSING_FILE,
    read_missing,
)
from daemon.formats.markdown.note_text import part
from daemon.formats.records import ExportedNode
from daemon.formats.tar import ArchivedFile
from tests.support.replicas.exported_graphs import (
    Content,
    MemoryGraph,
    content_of,
    graph_of,
    graphs,
    imported,
)


def _node(key: str, label: str, body: str = "", **fields: Any) -> ExportedNode:
    metadata = fields.get("metadata", {})
    kind = fields.get("type", "thought")
    node = Node(NodeKey(key), label, kind, metadata, "work", 1, 2, 1, bool(body))
    return ExportedNode(node, {}, body)


def _edge(source: str, kind: str, target: str) -> Edge:
    start, end = NodeKey(source), NodeKey(target)
    return Edge(edge_id(start, kind, end), start, end, kind, 0.5, {"m": 1}, 3, 1)


GRAPH = MemoryGraph(
    [
        _node("boat", "The red boat", "Leaks at the [[lake]].\n"),
        _node("lake", "lake"),
        _node("buy-milk-x7k2q", "Buy milk", metadata={"price": 2, "shop": {"no": 1}}),
        _node("tag:wood", "#wood", type="tag"),
        _node("tag:old", "#old", type="tag"),
        _node("Pier", "Pier", type="placeholder"),
    ],
    [
        _edge("boat", "link", "lake"),
        _edge("boat", "on", "lake"),
        _edge("boat", "link", "Pier"),
        _edge("boat", "tagged", "tag:wood"),
        _edge("boat", "tagged", "tag:old"),
        _edge("lake", "child", "buy-milk-x7k2q"),
    ],
)


def _edited(changes: Mapping[str, tuple[str, str]], **renamed: str) -> Content:
    """Return what an export of `GRAPH` gives after changes in its notes.

    `changes` has an old and a new text for the notes of these names.
    """
    files = []
    for file in writer.notes(GRAPH):
        name = file.path.removesuffix(".md")
        old, new = changes.get(name, ("", ""))
        text = file.content.decode()
        assert old in text
        path = renamed.get(name, name) + ".md" if name != file.path else file.path
        files.append(ArchivedFile(path, text.replace(old, new, 1).encode()))
    return imported(reader.commands(files))


@given(graphs())
def test_an_import_of_an_export_is_the_same_graph(graph: MemoryGraph) -> None:
    """Nodes, times, metadata, bodies, edges and energy come back exactly."""
    assert content_of(graph) == imported(reader.read(writer.write(graph)))


@given(graphs())
def test_exported_paths_are_safe_and_differ_in_any_case(graph: MemoryGraph) -> None:
    """No two notes meet on a file system that ignores case; none is hidden."""
    paths = [note.path for note in writer.notes(graph) if note.path != GRAPH_FILE]

    assert len(paths) == len({path.casefold() for path in paths})
    for name in (name for path in paths for name in path.split("/")):
        assert name.strip(". ") == name
        assert not set('<>:"\\|?*#^[]') & set(name)
        assert len(name.encode()) <= 143


def test_an_exported_graph_is_a_folder_that_people_can_read() -> None:
    """Text, flat properties, links and tags; nothing for what is only a name."""
    notes = {note.path: note.content.decode() for note in writer.notes(GRAPH)}

    assert list(notes) == [GRAPH_FILE, "boat.md", "lake.md", "Buy milk.md"]
    assert notes["lake.md"] == '---\nchild: "[[Buy milk]]"\n---\nlake'
    assert notes["Buy milk.md"] == "---\nprice: 2\n---\nBuy milk"
    assert (
        notes["boat.md"]
        == """\
---
title: The red boat
tags:
  - wood
  - old
'on': "[[lake]]"
link: "[[Pier]]"
---
Leaks at the [[lake]].
"""
    )


def _as_from_a_folder(files: list[ArchivedFile]) -> MemoryGraph:
    """Return the graph of a folder with notes, as the folder's origins show it."""
    graph = graph_of(imported(reader.commands(files)))
    notes = {file.path.removesuffix(".md"): file for file in files}
    for place, exported in enumerate(graph.exported):
        file = notes.get(exported.node.key)
        if file is not None:
            form = part(file.content).form
            ends = "crlf" if form.line_end == "\r\n" else ""
            mark = "bom" if form.has_mark else ""
            origin = Origin("notes", file.path, form.front, f"{mark} {ends}")
            graph.exported[place] = replace(exported, origin=origin)
    return graph


_lines = st.sampled_from(
    [
        *("---", "---", "---", "title: Oak", "size: 3.10  # m", "tags: [a, B/c]"),
        *("aliases: [Tree, '3']", "in: '[[Oak]]'", "near:", "- '[[b/n1|x]]'", "date:"),
        *("# Wood", "[[oak]] [[Gone]] #tag", "[x](../Oak.md)", "[[Tree]] [[#here]]"),
        *("a: {b: [1]}", "", "```", "![[Oak.png]]", "key:: value", "tags: a, 5"),
    ]
)
_texts = st.tuples(
    st.sampled_from(("", "\ufeff")), st.lists(_lines), st.sampled_from(("\n", "\r\n"))
).map(lambda drawn: drawn[0] + "".join(line + drawn[2] for line in drawn[1]))


@given(st.lists(_texts, min_size=4, max_size=4))
def test_notes_from_a_folder_come_out_as_they_were(texts: list[str]) -> None:
    """Byte for byte, whatever is in them and however they name each other."""
    paths = ("Oak.md", "b/n1.md", "b/Pond [x].md", "journals/2026_12_23.md")
    files = [
        ArchivedFile(path, text.encode())
        for path, text in zip(paths, texts, strict=True)
    ]

    notes = [*writer.notes(_as_from_a_folder(files))][1:]

    assert {note.path: note.content for note in notes} == {
        file.path: file.content for file in files
    }


def test_a_file_that_cannot_be_had_is_named() -> None:
    """The others come whole, and an import of such an export loses nothing."""
    described = {"file": {"hash": "0" * 64, "size": 3}}
    names = ("film.mp4", "boat.png")
    nodes = [_node(name, name, type=FILE_TYPE, metadata=described) for name in names]
    graph = MemoryGraph(nodes, files={"boat.png": b"red"})
    archive = list(writer.write(graph))

    with tarfile.open(fileobj=io.BytesIO(b"".join(archive))) as unpacked:
        found = {
            entry.name: content.read()
            for entry in unpacked
            if (content := unpacked.extractfile(entry)) is not None
        }
    assert found["boat.png"] == b"red"
    assert "film.mp4" not in found
    assert read_missing(found[MISSING_FILE]) == ["film.mp4"]
    assert content_of(graph).nodes.keys() == imported(reader.read(archive)).nodes.keys()


def test_notes_without_the_hidden_file_are_ordinary_notes() -> None:
    """Somebody copied only the notes: they have the label, the links and the tags."""
    found = imported(reader.commands([*writer.notes(GRAPH)][1:]))

    assert found.failures == []
    assert found.nodes["boat"][0] == "The red boat"
    assert found.edges.keys() == {
        ("boat", "link", "lake"),
        ("boat", "link", "Pier"),
        ("boat", "tagged", "tag:wood"),
        ("boat", "tagged", "tag:old"),
        ("lake", "link", "Buy milk"),
    }


def test_what_was_edited_is_taken_and_the_rest_stays_exact() -> None:
    """Label, property, text, link and tag: each alone, with all else as it was."""
    before = content_of(GRAPH)
    milk = before.nodes["buy-milk-x7k2q"]

    after = _edited(
        {
            "boat": ("The red boat\ntags:\n  - wood", "Ship\ntags:\n  - sail"),
            "Buy milk": ("price: 2", "price: 3\nfor: me"),
            "lake": ("\nlake", "\nlake\n\nDeep, see [[boat]] and [[Mill]]."),
        }
    )

    assert after.failures == []
    assert after.nodes["boat"] == ("Ship", *before.nodes["boat"][1:])
    assert after.nodes["lake"] == before.nodes["lake"]
    assert after.nodes["buy-milk-x7k2q"] == (
        *milk[:2],
        {"price": 3, "for": "me", "shop": {"no": 1}},
        *milk[3:],
    )
    assert after.bodies == {
        "boat": before.bodies["boat"],
        "lake": "lake\n\nDeep, see [[boat]] and [[Mill]].",
    }
    kept = {
        k: v for k, v in before.edges.items() if k != ("boat", "tagged", "tag:wood")
    }
    assert after.edges == kept | {
        ("boat", "tagged", "tag:sail"): (1.0, {}, 0),
        ("lake", "link", "boat"): (1.0, {}, 0),
        ("lake", "link", "Mill"): (1.0, {}, 0),
    }


@pytest.mark.parametrize(
    ("name", "old", "gone"),
    [
        ("boat", "'on': \"[[lake]]\"\n", ("boat", "on", "lake")),
        ("boat", "at the [[lake]]", ("boat", "link", "lake")),
        ("boat", 'link: "[[Pier]]"\n', ("boat", "link", "Pier")),
        ("boat", "  - old\n", ("boat", "tagged", "tag:old")),
        ("lake", 'child: "[[Buy milk]]"\n', ("lake", "child", "buy-milk-x7k2q")),
    ],
)
def test_what_was_removed_is_gone(
    name: str, old: str, gone: tuple[str, str, str]
) -> None:
    """A link or tag that an editor took out of a note, and only that."""
    before = content_of(GRAPH)

    after = _edited({name: (old, "")})

    assert after.edges == {k: v for k, v in before.edges.items() if k != gone}
    assert after.nodes == before.nodes


def test_a_renamed_note_is_the_same_node() -> None:
    """Its new name is its label, if the name said it; the links to it follow."""
    before = content_of(GRAPH)

    after = _edited(
        {"lake": ("[[Buy milk]]", "[[Buy oats]]")}, **{"Buy milk": "Buy oats"}
    )

    assert after.nodes["buy-milk-x7k2q"][0] == "Buy oats"
    assert after.nodes.keys() == before.nodes.keys()
    assert after.edges == before.edges


def test_properties_that_cannot_be_read_change_nothing() -> None:
    """A slip of the pen in an editor does not cost the links, the tags or the label."""
    before = content_of(GRAPH)

    after = _edited({"boat": ("title: The", "title: [The")})

    (failure,) = after.failures
    assert failure.place == "boat.md"
    assert (after.nodes, after.edges) == (before.nodes, before.edges)
    assert after.bodies == before.bodies
