"""A folder or file is read again: only what changed there changes the graph."""

import msgspec
import pytest

from crdt.errors import InvalidError
from crdt.graph.commands import (
    DeleteNode,
    PatchNode,
    PutBody,
    PutEdge,
    PutNode,
    Undo,
)
from crdt.graph.energy import EMPTY_LANDMARK, HALF_LIFE, add_pulse, atp_of
from crdt.graph.limits import format_accumulator
from crdt.ids import DeviceId
from crdt.read_model.past.undo_plan import StoredGraph, plan_undo
from daemon.formats import tar
from daemon.formats.tar import ArchivedFile
from tests.support.replicas.read_sources import Readings, readings
from tests.support.replicas.replicas import START_MS


def test_links_tags_and_texts_that_left_a_note_go() -> None:
    """An edge that a person made stays, also one that a note gave as well."""
    with readings() as it:
        it.notes({"a": "[[b]] [[c]] #old", "b": "b", "c": "The code is 4711."})
        it.do(PutEdge("b", "c"))

        reading = it.notes({"a": "[[c]] #new", "b": "b", "c": ""})

        assert it.targets("a") == {"c", "tag:new"}
        assert it.targets("b") == {"c"}
        assert it.text("c") == ""
        assert reading.effects == {"changed": 2}
        assert reading.unchanged == 1


def test_what_only_stood_for_links_goes_with_the_last_one() -> None:
    """It comes back with a new link; what a person has written in it stays."""
    notes = {"a": "#boat/sail [[nowhere]] #mine", "b": "#two", "c": "#two [[a]]"}
    with readings() as it:
        it.notes(notes)
        it.do(PatchNode("tag:mine", metadata={"colour": "red"}))
        before = it.labels(), it.links("a")

        it.notes({**notes, "a": "", "c": ""})

        assert set(it.labels()) == {*notes, "tag:mine", "tag:two"}
        it.notes({**notes, "c": "[[nowhere]]"})
        assert (it.labels(), it.links("a")) == before
        assert it.links("tag:boat/sail") == {("tagged", "tag:boat")}
        it.notes({"a": notes["a"], "b": "b", "c": "c"})
        it.notes({"b": "b", "c": "c"})
        assert set(it.labels()) == {"b", "c", "tag:mine"}


def test_what_was_changed_here_stays() -> None:
    """Label, single properties and text keep changes made here, and get the others."""
    first = "---\nred: 1\nblue: 1\ngone: 1\n---\n# Title\n\nOne.\n\nTwo.\n\nThree.\n"
    second = "---\nred: 1\nblue: 2\n---\n# Title\n\nOne.\n\nTwo.\n\nThree there.\n"
    with readings() as it:
        it.notes({"a": first, "b": "b"})
        it.do(
            PatchNode("a", label="Mine", metadata={"red": 5, "own": 1}),
            PutBody("a", "# Title\n\nOne here.\n\nTwo.\n\nThree.\n"),
        )

        reading = it.notes({"a": second, "b": "b"})

        node = it.node("a")
        assert node is not None
        assert node.label == "Mine"
        assert it.metadata("a") == {"red": 5, "blue": 2, "own": 1}
        assert it.text("a") == "# Title\n\nOne here.\n\nTwo.\n\nThree there.\n"
        assert reading.effects == {"merged": 1}


def test_the_same_again_changes_nothing() -> None:
    """Also if the graph is another one by now: what went to the trash stays there."""
    notes = {"a": "[[b]] #tag", "b": "b", "c": "c"}
    with readings() as it:
        assert it.notes(notes).effects == {"new": 3}
        it.do(DeleteNode("b"), DeleteNode("tag:tag"), PatchNode("c", label="Sea"))
        before = it.replica.digest

        reading = it.notes(notes)

        assert not reading.effects
        assert reading.unchanged == 3
        assert it.replica.digest == before


def test_a_note_that_is_gone_goes_to_the_trash() -> None:
    """It stays if it was changed here, and comes back when the note does."""
    notes = {name: f"This is {name}." for name in "abcdef"}
    with readings() as it:
        it.notes(notes)
        it.do(PutBody("b", "This is mine."))
        rest = {name: text for name, text in notes.items() if name not in "ab"}

        reading = it.notes(rest)

        assert reading.effects == {"removed": 1, "kept": 1}
        assert it.node("a") is None
        assert it.text("b") == "This is mine."

        it.notes(rest | {"a": notes["a"]})
        assert it.node("a") is not None


def test_an_emptied_folder_is_no_deletion() -> None:
    """If most notes are gone, the person is asked; then all of them go."""
    with readings() as it:
        it.notes({name: name for name in "abcd"})

        reading = it.notes({"a": "a"})

        assert reading.vanished is not None
        assert (reading.vanished.gone, reading.vanished.known) == (3, 4)
        assert set(it.labels()) == set("abcd")
        it.notes({}, may_delete=True)
        assert not it.labels()


def test_half_a_folder_is_no_deletion() -> None:
    """A note that cannot be read is not gone, nor is what a broken archive lacks."""
    with readings() as it:
        it.notes({name: name for name in "abcd"})
        files = [ArchivedFile(f"{name}.md", name.encode()) for name in "abc"]
        unreadable = [*files, ArchivedFile("d.md", b"\xff")]

        it.file("markdown", b"".join(tar.write(unreadable)), "/notes")
        with pytest.raises(InvalidError):
            it.file("markdown", b"".join(tar.write(files))[:-1024], "/notes")

        assert set(it.labels()) == set("abcd")


def test_a_renamed_note_is_the_same_node() -> None:
    """It is found by its text, also if that was changed a little."""
    long = "The mill stands by the river and turns slowly in the evening.\n"
    with readings() as it:
        it.notes({"a": long, "b": "Short.", "c": "[[a]]"})
        it.do(PutEdge("b", "a"))

        reading = it.notes({"new/a": f"{long}Yes.", "b": "Short.", "c": "[[new/a]]"})

        assert reading.effects["renamed"] == 1
        assert "removed" not in reading.effects
        assert it.item("a") == ("notes", "new/a.md")
        assert it.targets("b") == {"a"} == it.targets("c")
        assert it.text("a") == f"{long}Yes."


def test_a_copy_of_a_note_is_a_note() -> None:
    """The first one stays what it is."""
    with readings() as it:
        it.notes({"a": "The same text.", "b": "b"})
        it.notes({"a": "The same text.", "b": "b", "copy": "The same text."})

        assert set(it.labels()) == {"a", "b", "copy"}


def test_a_second_folder_replaces_nothing() -> None:
    """Notes with names that another folder has get keys with the name of theirs."""
    with readings() as it:
        it.notes({"index": "About the boat. [[x]]", "x": "x"}, "/one")
        it.notes({"index": "About the lake. [[x]]", "x": "y"}, "/two")

        assert it.text("index") == "About the boat. [[x]]"
        assert it.text("two/index") == "About the lake. [[x]]"
        assert it.targets("two/index") == {"two/x"}


def test_a_folder_is_known_by_its_content() -> None:
    """At another path it is the same one; another one gets another name."""
    notes = {"a": "One.", "b": "Two.", "c": "Three."}
    with readings() as it:
        it.notes(notes, "/old/notes")
        assert it.notes(notes | {"c": "Four."}, "/new/other").source == "notes"
        assert it.notes({"a": "Sea."}, "/third/notes").source == "notes-2"
        assert it.notes({"a": "Sky."}, "/fourth", source="sky").source == "sky"
        assert it.text("a") == "One."
        assert it.text("c") == "Four."


def lines(**nodes: str) -> bytes:
    return "".join(
        f'{{"key":"{key}","label":"{label}"}}\n' for key, label in nodes.items()
    ).encode()


def test_ids_are_good_within_their_file() -> None:
    """A second file with the same ids gives other nodes, also when it is read again."""
    with readings() as it:
        for _ in range(2):
            it.file("jsonl", lines(n0="Boat", n1="Oar"), "/lake.jsonl")
            it.file("jsonl", lines(n0="Mill", n1="Street"), "/town.jsonl")

        assert sorted(it.labels().values()) == ["Boat", "Mill", "Oar", "Street"]


def test_a_file_may_have_only_edges() -> None:
    """What it names are its nodes, or thoughts that were there before."""
    edges = [b'{"from":"a","to":"b"}', b'{"from":"b","to":"tea"}']
    with readings() as it:
        it.do(PutNode("tea", "Tea"))
        reading = it.file("jsonl", b"\n".join(edges), "/edges.jsonl")
        assert reading.effects == {"new": 2}
        assert it.targets("a") == {"b"}
        assert it.targets("b") == {"tea"}

        back = b'{"from":"tea","to":"a"}'
        it.file("jsonl", b"\n".join([edges[0], back]), "/edges.jsonl")
        assert it.targets("b") == set()
        assert it.targets("tea") == {"a"}
        assert it.labels() == {"a": "a", "b": "b", "tea": "Tea"}
        assert not it.refusals


def test_a_trial_says_what_happens_and_changes_nothing() -> None:
    """Its result is that of the reading itself."""
    first = {"a": "One.\n\nTwo.\n", "b": "b", "c": "[[b]]", "d": "This is d.", "e": "e"}
    second = {
        "a": "One.\n\nThree.\n",
        "b": "b",
        "c": "",
        "new/d": "This is d.",
        "f": "f",
    }
    with readings() as it:
        it.notes(first)
        it.do(PutBody("a", "Mine.\n\nTwo.\n"))
        before = it.replica.digest

        trial = it.notes(second, is_trial=True)
        assert it.replica.digest == before
        reading = it.notes(second)

        assert trial.effects == reading.effects
        assert reading.effects == {
            "merged": 1,
            "changed": 1,
            "renamed": 1,
            "new": 1,
            "removed": 1,
        }


def undo(it: Readings) -> None:
    index = it.replica.index
    plan = it.replica.read_store(lambda store: plan_undo(StoredGraph(store, index)))
    assert plan is not None
    it.do(Undo(step=plan.step))


def test_an_import_is_undone_in_one_step() -> None:
    """Afterwards the same import does the same again."""
    first = {"a": "One.", "b": "b [[a]]", "c": "c"}
    second = {"a": "Two.", "b": "b", "d": "d", "c": "c"}
    with readings() as it:
        it.notes(first)
        before = it.labels(), it.text("a"), it.targets("b")
        reading = it.notes(second)

        undo(it)

        assert (it.labels(), it.text("a"), it.targets("b")) == before
        assert it.notes(second).effects == reading.effects
        assert it.text("a") == "Two."
        assert it.targets("b") == set()
        assert "d" in it.labels()


def test_an_undone_import_of_a_text_can_be_repeated() -> None:
    """Also if the person had written something there before the note existed."""
    notes = {"a": "[[b]]", "b": "Written in the folder.\n"}
    with readings() as it:
        it.notes({"a": "[[b]]"})
        it.do(PutBody("b", "Written here.\n"))
        it.notes(notes)
        both = it.text("b")
        assert "folder" in both
        assert "here" in both

        undo(it)
        assert it.text("b") == "Written here.\n"
        it.notes(notes)

        assert it.text("b") == both


def test_notes_that_are_skipped_link_to_new_ones() -> None:
    """An unchanged note is not read again, but its links lead where they should."""
    notes = {"a": "[[new]] [[b]]", "b": "b", "c": "c"}
    with readings() as it:
        it.notes(notes)

        reading = it.notes(notes | {"deep/new": "[[c]]"})

        assert reading.known.unchanged == {"a.md", "b.md", "c.md"}
        assert reading.effects == {"new": 1}
        assert it.targets("a") == {"b", "deep/new"}
        assert it.targets("deep/new") == {"c"}
        assert it.node("new") is None


def test_an_export_that_is_read_again_brings_its_energy() -> None:
    """It is no source: what it lacks stays, and a node that was deleted does, too."""
    giver = format_accumulator(DeviceId(b"g" * 16), HALF_LIFE)
    energy = {giver: add_pulse(EMPTY_LANDMARK, 30, START_MS)}
    header = b'{"fractality":"export","version":1}\n'
    with readings() as it:
        for accumulators in ({}, energy):
            nodes = [
                {
                    "key": key,
                    "label": key,
                    "created_at": "2026-01-01T00:00:00Z",
                    "accumulators": accumulators,
                }
                for key in ("ab" if accumulators else "abcd")
            ]
            it.file("jsonl", header + b"\n".join(map(msgspec.json.encode, nodes)), "/x")
            if it.node("b") is not None:
                it.do(DeleteNode("b"))

        assert set(it.labels()) == {"a", "c", "d"}
        number = it.replica.index.keys.number("a")
        assert atp_of(it.replica.index.landmarks_of(number), START_MS) > 29
