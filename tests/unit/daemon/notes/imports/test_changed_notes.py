"""Single notes change the graph as a reading of their whole folder does."""

from collections.abc import Iterator
from functools import partial

import pytest

from crdt.errors import InvalidError
from crdt.graph.commands import DropItem, MoveItem, PutBody, PutEdge
from crdt.graph.origin import is_unused
from crdt.read_model.rows import read_node
from daemon.formats.tar import ArchivedFile
from daemon.notes.imports.changed_notes import SourceNotes
from tests.support.replicas.linkers import linker_of
from tests.support.replicas.read_sources import Readings, readings
from tests.support.replicas.replicas import START_MS


@pytest.fixture
def it() -> Iterator[Readings]:
    """Read a folder with two notes."""
    with readings() as found:
        found.notes({"a": "[[b]] [[new]] #wood/oak", "b": "The mill."})
        yield found


def save(it: Readings, folder: SourceNotes, path: str, text: str) -> str:
    """Take a note that was just saved; return its key."""
    taken = folder.take(ArchivedFile(f"{path}.md", text.encode()))
    it.do(*taken.commands)
    linker_of(it.replica).settle(START_MS)
    return taken.key


def test_a_saved_note_changes_what_changed_in_it(it: Readings) -> None:
    """Its links are understood without reading the other notes."""
    folder = SourceNotes(linker_of(it.replica), "notes")
    it.do(PutBody("b", "The mill.\n\nMine."))

    assert save(it, folder, "b", "[[A]] #wood/oak The mill.") == "b"

    assert it.text("b") == "[[A]] #wood/oak The mill.\n\nMine."
    assert it.targets("b") == {"a", "tag:wood/oak"}
    assert it.targets("tag:wood/oak") == {"tag:wood"}


def test_a_new_note_is_what_others_linked_to(it: Readings) -> None:
    """The node that stood for it goes, but nobody deleted it, so it is in no trash.

    A full reading finds nothing else to do.
    """
    folder = SourceNotes(linker_of(it.replica), "notes")

    assert save(it, folder, "deep/new", "It is new.") == "deep/new"

    assert it.targets("a") == {"b", "deep/new", "tag:wood/oak"}
    assert it.node("new") is None
    number = it.replica.index.keys.number("new")
    stood = it.replica.read_store(partial(read_node, number=number))
    assert stood is not None
    assert is_unused(stood)
    texts = {"a": it.text("a"), "b": it.text("b"), "deep/new": it.text("deep/new")}
    before = it.replica.digest
    assert not it.notes(texts).effects
    assert it.replica.digest == before


def test_what_a_person_wrote_before_there_was_a_note_stays(it: Readings) -> None:
    """Links lead to the new note, and the text is where it was."""
    it.do(PutBody("new", "Mine."))

    assert (
        save(it, SourceNotes(linker_of(it.replica), "notes"), "deep/new", "New.")
        == "deep/new"
    )

    assert it.targets("a") == {"b", "deep/new", "tag:wood/oak"}
    assert it.node("new") is not None
    assert it.text("new") == "Mine."


def test_a_note_is_renamed_and_removed(it: Readings) -> None:
    """Links to it lead to the same node under its new name."""
    folder = SourceNotes(linker_of(it.replica), "notes")
    it.do(MoveItem(source=folder.source, item="b.md", to="old/mill.md"))

    assert save(it, folder, "a", "[[old/mill]]") == "a"
    assert it.targets("a") == {"b"}
    assert it.item("b") == ("notes", "old/mill.md")

    it.do(DropItem(source=folder.source, item="old/mill.md"))
    assert it.node("b") is None


def test_what_the_daemon_wrote_itself_changes_nothing(it: Readings) -> None:
    """Afterwards only later changes of the file count."""
    folder = SourceNotes(linker_of(it.replica), "notes")
    it.do(PutBody("b", "Mine."))
    before = it.replica.digest

    save(it, folder, "b", "Mine.")
    assert it.replica.digest == before

    it.do(PutBody("b", "Mine again."))
    save(it, folder, "b", "Mine.")
    assert it.text("b") == "Mine again."


def test_what_is_no_text_is_refused(it: Readings) -> None:
    """The note that was there stays."""
    with pytest.raises(InvalidError, match="UTF-8"):
        SourceNotes(linker_of(it.replica), "notes").take(ArchivedFile("b.md", b"\xff"))


def test_an_edge_in_a_field_of_its_name_is_no_new_link(it: Readings) -> None:
    """The daemon writes an edge of the graph so, and reads it as the same edge."""
    folder = SourceNotes(linker_of(it.replica), "notes")
    it.do(PutEdge("b", "a", type="needs"))

    save(it, folder, "b", '---\nneeds: "[[a]]"\nsee: "[[new]]"\n---\nThe mill.')

    assert it.links("b") == {("needs", "a"), ("link", "new")}
