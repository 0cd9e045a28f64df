"""A node becomes a note that other programs understand."""

from typing import Any
from unittest.mock import Mock

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from crdt.graph.origin import Origin
from crdt.graph.records import Edge, Node
from crdt.ids import NodeKey, edge_id
from crdt.properties import front_matter
from crdt.properties.property_lines import fields_of, with_fields
from daemon.formats.markdown.note_bytes import written_note
from daemon.formats.markdown.note_names import NoteNames
from daemon.formats.markdown.note_text import NoteForm, content_of, form_of, part
from daemon.formats.markdown.parse_cache import clear_parse_caches
from daemon.formats.records import ExportedNode
from tests.support.replicas.exported_graphs import metadatas

FRONT = """\
---
# what is known
title: Oak  # its name
size: 3.10
tags: [wood, "old"]

# where it stands
place:
    town:   Bern
near:
- "[[Pond]]"
---
"""
NAMES = NoteNames(
    {
        NodeKey("Tree"): "Tree",
        NodeKey("lake"): "lake",
        NodeKey("buy-7k2qx"): "Buy milk",
        NodeKey("a/plan"): "a/plan",
        NodeKey("b/plan"): "b/plan",
    }
)
_pieces = st.sampled_from(
    ("---\n", "a: 1\n", "# H\n", "\r\n", "\r", "\n", "\ufeff", "a: [\n", "é", "- x\n")
)
notes = st.lists(_pieces | st.text(max_size=3), max_size=9).map("".join)


def written(
    label: str = "Tree",
    metadata: dict[str, Any] | None = None,
    body: str = "",
    edges: tuple[tuple[str, str], ...] = (),
    origin: Origin | None = None,
) -> str:
    """Return the note of the node `Tree` with `edges`: their types and targets."""
    source = NodeKey("Tree")
    node = Node(source, label, "t", metadata or {}, "default", 1, 2, 1)
    ends = [
        Edge(
            edge_id(source, kind, NodeKey(to)), source, NodeKey(to), kind, 1.0, {}, 3, 1
        )
        for kind, to in edges
    ]
    return written_note(
        ExportedNode(node, {}, body, origin), ends, source, NAMES
    ).content.decode()


@given(notes)
@example("\ufeff---\r\na: 1\r\n---\r\nx")
@example("--- \n---")
def test_the_bytes_of_a_note_come_back(text: str) -> None:
    """Byte order mark, line ends and front matter, whatever they are."""
    note = part(text.encode())

    assert content_of(note.form, note.body) == text.encode()


@given(notes)
def test_a_text_is_never_taken_for_properties(text: str) -> None:
    """A text that begins like a front matter is still the text when it is read."""
    text = text.replace("\r", "").lstrip("\ufeff")

    assert part(content_of(NoteForm(), text)).body == text


def test_the_form_of_a_note_is_that_of_its_origin() -> None:
    """As the graph keeps it."""
    origin = Origin("notes", "a.md", "---\n---\n", "bom crlf")

    assert form_of(origin) == NoteForm("---\n---\n", has_mark=True, line_end="\r\n")
    assert form_of(None) == NoteForm()


@given(metadatas, metadatas)
def test_properties_are_those_that_were_wanted(
    before: dict[str, Any], after: dict[str, Any]
) -> None:
    """Whatever a front matter holds, and whatever is to be changed in it."""
    front = with_fields("", before)

    assert fields_of(with_fields(front, after)) == after


@pytest.mark.parametrize(
    ("changes", "old", "new"),
    [
        ({}, "", ""),
        ({"title": "Elm"}, "title: Oak  #", "title: Elm  #"),
        ({"size": "3.2"}, "3.10", '"3.2"'),
        ({"size": None}, "size: 3.10\n", ""),
        ({"tags": ["wood"]}, '[wood, "old"]', "[wood]"),
        ({"place": 1}, "place:\n    town:   Bern\n", "place: 1\n"),
        ({"new": True}, '- "[[Pond]]"\n', '- "[[Pond]]"\nnew: true\n'),
    ],
)
def test_only_the_lines_of_a_changed_property_change(
    changes: dict[str, Any], old: str, new: str
) -> None:
    """Comments, order, quotes and numbers of all others stay as they were written."""
    fields = {**fields_of(FRONT), **changes}
    wanted = {name: value for name, value in fields.items() if value is not None}

    assert with_fields(FRONT, wanted) == FRONT.replace(old, new, 1)


def test_a_link_that_the_text_lacks_is_a_property() -> None:
    """It is named by its type, and leads to the note by a name that is clear."""
    edges = (("link", "lake"), ("link", "buy-7k2qx"), ("needs", "a/plan"))

    assert (
        written(body="At the [[lake]].\n", edges=(*edges, ("needs", "lake")))
        == """\
---
link: "[[Buy milk]]"
needs:
  - "[[a/plan]]"
  - "[[lake]]"
---
At the [[lake]].
"""
    )


def test_tags_are_tags() -> None:
    """Only those that the text lacks are properties; no other node is one."""
    edges = (("tagged", "tag:old"), ("tagged", "tag:wood"), ("tagged", "lake"))

    assert (
        written(body="An #old tree", edges=edges)
        == '---\ntags:\n  - wood\ntagged: "[[lake]]"\n---\nAn #old tree'
    )


@pytest.mark.parametrize("tags", [["tag:old boat"], ["tag:old", "tag:boat"]])
def test_a_tag_with_a_space_is_written_once(tags: list[str]) -> None:
    """The tag of that name, or the two that Obsidian finds there, change no note."""
    front = "---\ntags:\n  - old boat\n---\n"

    assert front + "x" == written(
        metadata={"tags": ["old boat"]},
        body="x",
        edges=tuple(("tagged", tag) for tag in tags),
        origin=Origin("notes", "Tree.md", front),
    )


def test_the_label_is_to_be_seen() -> None:
    """The file name, the first heading or the title says it; it stands for no text."""
    assert written("Tree", body="x") == "x"
    assert written("Oak", body="# Oak\nx") == "# Oak\nx"
    assert written("Oak", body="x") == "---\ntitle: Oak\n---\nx"
    assert written("Tree") == "Tree"
    assert written("3.10") == "# 3.10"
    assert written("3.10", body="x") == "---\ntitle: '3.10'\n---\nx"
    assert written("One\nTwo") == "---\ntitle: One Two\n---\nOne\nTwo"


def test_properties_are_flat() -> None:
    """Other programs cannot show values within values."""
    metadata = {"size": 3, "place": {"town": "Bern"}, "kinds": ["a", "b"], "in": [[1]]}

    assert written(metadata=metadata, body="x") == (
        "---\nsize: 3\nkinds:\n  - a\n  - b\n---\nx"
    )


def test_a_note_from_a_folder_changes_only_where_its_node_did() -> None:
    """Without a change it has the same bytes, nested properties and all."""
    origin = Origin("notes", "Tree.md", FRONT, "bom crlf")
    metadata = fields_of(FRONT)
    edges = (("tagged", "tag:wood"), ("tagged", "tag:old"), ("link", "Pond"))
    before = "\ufeff" + (FRONT + "Text\n").replace("\n", "\r\n")

    assert written("Oak", metadata, "Text\n", edges, origin) == before
    assert written("Elm", metadata, "Text\n", edges, origin) == before.replace(
        "Oak", "Elm"
    )
    assert written("Oak", metadata, "Text\n", edges[1:], origin) == before.replace(
        '[wood, "old"]', '["old"]'
    )


def test_an_empty_note_stays_empty() -> None:
    """Nobody asked for its name in it."""
    assert written(origin=Origin("notes", "Tree.md")) == ""


@pytest.mark.parametrize("front", [FRONT, "---\na: 1\nb: [\n---\n"])
def test_front_matter_is_parsed_once(front, monkeypatch):
    """That also holds for a broken one, which is stored in the body."""
    parts = part(f"{front}# Oak\n".encode())
    origin = Origin("vault", "Tree.md", parts.form.front or None)
    metadata = {} if parts.fault else parts.fields
    clear_parse_caches()
    decode = Mock(wraps=front_matter.decode)
    monkeypatch.setattr(front_matter, "decode", decode)

    written(
        "Oak",
        metadata,
        parts.body,
        (("tagged", "tag:wood"), ("tagged", "tag:old")),
        origin,
    )

    parsed = [call.args[0] for call in decode.call_args_list]
    assert parsed.count(front_matter.split(front)[0]) == 1
