"""Pictures and other files of a folder of notes, which is read again and again."""

import hashlib
from collections.abc import Mapping
from typing import Final

from msgspec.structs import replace

from crdt.graph.origin import origin_of, shown_metadata
from crdt.graph.records import Edge, Node
from crdt.ids import NodeKey, edge_id
from daemon.formats import tar
from daemon.formats.markdown import writer
from daemon.formats.records import ExportedNode
from daemon.formats.tar import ArchivedFile
from daemon.notes.imports.reading import SourceReading
from tests.support.replicas.exported_graphs import MemoryGraph
from tests.support.replicas.read_sources import Readings, readings

A: Final = NodeKey("a")
BOAT: Final = b"a boat" * 100_000


def read(
    it: Readings, files: Mapping[str, bytes], place: str = "/notes"
) -> SourceReading:
    """Read a folder with files of any kind."""
    archived = [ArchivedFile(name, content) for name, content in files.items()]
    return it.file("markdown", b"".join(tar.write(archived)), place)


def test_a_picture_is_attached_to_the_notes_that_show_it() -> None:
    """It is one node, which a second reading leaves as it is."""
    files = {
        "Trip.md": b"![[boat.png]] and ![](images/boat.png)",
        "Plan.md": b"[[plan.pdf]]",
        "images/boat.png": BOAT,
        "plan.pdf": b"%PDF",
    }
    with readings() as it:
        assert read(it, files).effects == {"new": 4}
        assert it.links("Trip") == {("attachment", "images/boat.png")}
        assert it.links("Plan") == {("attachment", "plan.pdf")}
        assert it.item("images/boat.png") == ("notes", "images/boat.png")
        picture = it.node("images/boat.png")
        assert picture is not None
        assert (picture.label, picture.type) == ("boat.png", "file")
        assert picture.metadata["file"]["size"] == len(BOAT)
        assert not read(it, files).effects
        assert not it.refusals


def test_the_former_hash_of_a_picture_is_known() -> None:
    """So whoever keeps the bytes need not write them again."""
    files = {"a.md": b"![[boat.png]]", "boat.png": BOAT}
    with readings() as it:
        read(it, files)
        reading = read(it, {**files, "a.md": b"No boat."})
        boat = hashlib.sha256(BOAT).hexdigest()
        assert reading.known.hashes == {"boat.png": boat}


def test_a_picture_that_is_gone_goes_to_the_trash() -> None:
    """A changed one has the new bytes, and a moved one is still the same node."""
    notes = {f"{name}.md": b"![[boat.png]] " + name.encode() for name in "abcd"}
    with readings() as it:
        read(it, {**notes, "boat.png": BOAT, "old.png": b"old"})
        reading = read(it, {**notes, "images/boat.png": BOAT})
        assert reading.effects == {"renamed": 1, "removed": 1}
        assert it.item("boat.png") == ("notes", "images/boat.png")
        assert it.node("old.png") is None
        assert read(it, {**notes, "images/boat.png": b"new"}).effects == {"changed": 1}


def test_a_picture_that_comes_later_is_found_by_the_notes() -> None:
    """Notes that are not read again are attached to it as well."""
    notes = {"a.md": b"![[boat.png]]", "b.md": b"![[images/sea.png]]"}
    with readings() as it:
        read(it, notes)
        assert it.links("a") == {("link", "boat.png")}
        read(it, {**notes, "images/boat.png": BOAT, "images/sea.png": b"sea"})
        assert it.links("a") == {("attachment", "images/boat.png")}
        assert it.links("b") == {("attachment", "images/sea.png")}


def test_a_picture_may_have_a_note_of_its_name() -> None:
    """`boat.png.md` says something about `boat.png`: these are two nodes."""
    files = {"boat.png.md": b"![[boat.png]]", "boat.png": BOAT}
    with readings() as it:
        read(it, files)
        assert it.links("boat.png") == {("attachment", "notes/boat.png")}


def test_pictures_of_two_folders_are_told_apart() -> None:
    """Another picture of the same name replaces nothing."""
    with readings() as it:
        read(it, {"logo.png": b"one", "a.md": b"![[logo.png]]"}, "/first")
        read(it, {"logo.png": b"two", "b.md": b"![[logo.png]]"}, "/second")
        assert it.links("a") == {("attachment", "logo.png")}
        assert it.links("b") == {("attachment", "second/logo.png")}


def test_a_reading_of_only_the_notes_leaves_pictures_alone() -> None:
    """A notes folder takes its many new notes this way, and its pictures apart."""
    notes = dict.fromkeys("abcd", "![[boat.png]]")
    files = {f"{name}.md": text.encode() for name, text in notes.items()}
    with readings() as it:
        read(it, {**files, "boat.png": BOAT})
        it.notes(notes, source="notes", has_only_notes=True)
        assert it.links("a") == {("attachment", "boat.png")}


def test_an_edited_picture_of_an_export_changes_its_node() -> None:
    """Untouched files change nothing, and a link that was taken out is gone."""
    files = {"a.md": b"![[boat.png]] ![[sea.png]]", "boat.png": BOAT, "sea.png": b"sea"}
    with readings() as it:
        read(it, files)
        nodes = [it.node(key) for key in ("a", "boat.png", "sea.png")]
        graph = MemoryGraph(
            [_exported(node, it.text(node.key)) for node in nodes if node],
            [
                Edge(edge_id(A, "attachment", end), A, end, "attachment", 1.0, {}, 1, 1)
                for end in (NodeKey("boat.png"), NodeKey("sea.png"))
            ],
            {"boat.png": BOAT, "sea.png": b"sea"},
        )
        exported = b"".join(writer.write(graph))
        assert not it.file("markdown", exported, "/out").effects
        edited = exported.replace(b"sea\0", b"SEA\0")
        edited = edited.replace(b"![[boat.png]]", b"(no boat now)")
        it.file("markdown", edited, "/out")
        assert it.links("a") == {("attachment", "sea.png")}
        sea = it.node("sea.png")
        assert sea is not None
        assert sea.metadata["file"]["hash"] == hashlib.sha256(b"SEA").hexdigest()
        assert not it.refusals


def _exported(node: Node, text: str) -> ExportedNode:
    shown = replace(node, metadata=shown_metadata(node.metadata))
    return ExportedNode(shown, {}, text, origin_of(node))
