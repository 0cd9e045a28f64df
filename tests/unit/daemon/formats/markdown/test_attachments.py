"""Tests what links in notes mean if a folder also has pictures and other files."""

import pytest

from crdt.graph.commands import PutEdge
from crdt.ids import NodeKey
from daemon.formats.markdown.attachments import (
    attachment_key,
    attachment_node,
    is_attachment,
)
from daemon.formats.markdown.edges import EdgeFinder
from daemon.formats.markdown.links import wiki_links
from daemon.formats.markdown.note_index import NoteIndex
from daemon.formats.markdown.note_names import NoteNames
from daemon.formats.markdown.notes import parse
from daemon.formats.tar import ArchivedFile


def _edge(text: str, *files: str) -> tuple[str, str]:
    """Return the type and the target of the edge that a text gives."""
    index = NoteIndex()
    index.add("trip/day", NodeKey("trip/day"))
    for file in files:
        index.add_attachment(file, attachment_key(file))
    note = parse(ArchivedFile("trip/day.md", text.encode()))
    (edge,) = (
        e for e in EdgeFinder(index).edges_of(note.pointers) if isinstance(e, PutEdge)
    )
    return edge.type, edge.target


@pytest.mark.parametrize(
    "text",
    [
        "![[Boat.PNG]]",
        "![[boat.png|300]]",
        "![](../images/boat.png)",
        "![a boat](images/boat.png)",
        "[[images/boat.png]]",
        "---\ncover: '[[boat.png]]'\n---\n",
    ],
)
def test_a_link_to_a_picture_attaches_it(text: str) -> None:
    """Any link that Obsidian follows to a file gives such an edge."""
    assert _edge(text, "images/boat.png") == ("attachment", "/images/boat.png")


def test_a_picture_and_the_note_about_it_are_two() -> None:
    """`boat.png` and `boat.png.md` may stand in one folder."""
    index = NoteIndex()
    index.add("boat.png", NodeKey("boat.png"))
    index.add_attachment("boat.png", attachment_key("boat.png"))
    (link,) = wiki_links("[[boat.png]]")
    assert index.resolve(link, "other") == "/boat.png"


def test_hidden_files_and_notes_are_no_attachments() -> None:
    """What other programs keep for themselves is left to them."""
    files = ["a.pdf", "b/a.PNG", "a.md", "a.MD", ".obsidian/app.json", "b/.DS_Store"]
    assert [file for file in files if is_attachment(file)] == ["a.pdf", "b/a.PNG"]


def test_the_node_of_a_file_has_its_name() -> None:
    """Its label is the name of the file, with the ending."""
    node = attachment_node("images/boat.png", {"file": {}})
    assert (node.label, node.type) == ("boat.png", "file")


def test_a_link_to_a_file_has_its_ending() -> None:
    """So a picture and a note of one name are told apart."""
    names = NoteNames(
        {NodeKey("boat"): "boat"}, files={NodeKey("vault/boat.png"): "images/boat.png"}
    )
    assert names.link_to(NodeKey("vault/boat.png")) == "boat.png"
    assert names.link_to(NodeKey("boat")) == "boat"
