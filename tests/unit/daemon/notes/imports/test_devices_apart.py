"""Several devices of a person read the same folder, each at its own time."""

from crdt.graph.commands import PutBody
from tests.support.replicas.exchanging import check_equal, running, settle
from tests.support.replicas.read_sources import Readings

NOTES = {"a": "The mill.\n\nIt turns. [[b]] #old\n", "b": "", "deep/c": "[[a]]"}


def test_the_same_folder_gives_the_same_nodes() -> None:
    """Each text is there once, and reading it again changes nothing."""
    with running(2) as devices:
        here, there = (Readings(device.replica) for device in devices)
        for each in (here, there):
            assert each.notes(NOTES).effects == {"new": 3}

        settle(devices)

        check_equal(devices)
        for each in (here, there):
            assert set(each.labels()) == {"a", "b", "deep/c", "tag:old"}
            assert {name: each.text(name) for name in NOTES} == NOTES
            assert not each.notes(NOTES).effects


def test_an_older_copy_of_a_folder_undoes_nothing() -> None:
    """What was written since stays; what is new in the copy is added."""
    newer = "The mill.\n\nIt turns slowly.\n"
    with running(2) as devices:
        here, there = (Readings(device.replica) for device in devices)
        here.notes(NOTES)
        here.do(PutBody("a", newer))
        settle(devices)

        reading = there.notes(NOTES | {"d": "Only there."}, "/usb/copy of notes")

        assert (reading.source, reading.effects["new"]) == ("notes", 1)
        assert there.text("a") == newer
        assert there.text("d") == "Only there."


def test_a_changed_copy_loses_no_line() -> None:
    """If nobody knows what a note was, it gets the lines of both sides."""
    with running(2) as devices:
        here, there = (Readings(device.replica) for device in devices)
        here.notes(NOTES)
        here.do(PutBody("a", "The mill.\n\nIt turns.\n\nHere.\n"))
        settle(devices)

        there.notes(NOTES | {"a": "There.\n\nThe mill.\n\nIt turns.\n"}, "/copy")

        lines = there.text("a").split("\n\n")
        assert {each.strip() for each in lines} == {
            "There.",
            "The mill.",
            "It turns.",
            "Here.",
        }
