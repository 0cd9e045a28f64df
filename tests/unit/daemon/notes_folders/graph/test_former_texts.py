"""A program that has an old text open is told from a person who removes a change."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.graph.commands import PutBody
from crdt.ids import NodeKey
from crdt.replica.commands.text_merging import merged_texts
from daemon.notes_folders.graph.former_texts import (
    OPEN_MS,
    FormerText,
    FormerTexts,
    text_before,
)
from tests.support.replicas.mirrored import Mirrored, exchange

LINES = st.lists(st.sampled_from(("Green tea.\n", "\n", "- [ ] milk\n")), max_size=8)
PLACES = st.integers(0, 8)
TEA = NodeKey("tea")


def with_line(lines: list[str], place: int, line: str) -> list[str]:
    """Return lines with one more."""
    return [*lines[:place], line, *lines[place:]]


@given(lines=LINES, theirs=PLACES, own=PLACES, is_newer_known=st.booleans())
def test_what_others_wrote_stays_when_an_old_text_is_saved(
    *, lines: list[str], theirs: int, own: int, is_newer_known: bool
) -> None:
    """Wherever both wrote; of several texts, the one is found that was open."""
    former = "".join(lines)
    held = "".join(with_line(lines, theirs, "Others wrote this.\n"))
    saved = "".join(with_line(lines, own, "My words are here.\n"))
    known = [former, "".join(with_line(lines, theirs, "Others\n"))]
    base = text_before(
        saved.encode(),
        held.encode(),
        [each.encode() for each in known[: 1 + is_newer_known]],
    ).decode()
    assert base == former
    merged = merged_texts(base, saved, held)
    assert {"Others wrote this.\n", "My words are here.\n"} <= {
        *merged.splitlines(keepends=True)
    }


@pytest.mark.parametrize(
    "saved",
    [
        "tea\nmilk\n",
        "tea\nmilk\nbuy some oat drink\noil\n",
        "tea\nmilk\nbuy an oat drink\noil\n",
        "tea\nbuy some oat drink\nmilk\noil\n",
        "tea\nmilk\nbuy some\noil\n",
        "tea\nmilk\nsalt\noil\n",
    ],
    ids=["removed", "kept", "corrected", "moved", "shortened", "kept in part"],
)
def test_who_has_read_a_change_decides_what_becomes_of_it(saved: str) -> None:
    """Whatever a person does to it, it neither comes back nor is there twice."""
    held = b"tea\nmilk\nbuy some oat drink\nsalt\n"
    assert text_before(saved.encode(), held, [b"tea\nmilk\n"]) == held


def test_a_heading_that_both_wrote_proves_nothing() -> None:
    """Who has an old text may begin the same section."""
    held = b"one\n\n## Evening\nsoup with leek and potatoes for eight persons\n"
    saved = b"one\n\n## Evening\ncalled mum\n"
    assert text_before(saved, held, [b"one\n"]) == b"one\n"


def test_what_others_removed_can_be_written_again() -> None:
    """It is not removed once more."""
    held, saved = b"one\nthree\n", b"one\nimportant words indeed\nthree\n"
    assert text_before(saved, held, [b"one\nimportant words\nthree\n"]) == held


def test_former_texts_are_few_and_forgotten() -> None:
    """After a while, when the note is saved, or if there are too many."""
    texts = FormerTexts()
    for number in range(6):
        texts.add(FormerText(TEA, b"%d" % number, number))
    assert texts.known(TEA, OPEN_MS) == [b"3", b"4", b"5"]
    texts.forget(TEA)
    assert texts.known(TEA, 0) == []

    texts.add(FormerText(TEA, b"tea", 0))
    for number in range(100):
        texts.add(FormerText(NodeKey(f"{number}"), bytes(60_000), 0))
    assert texts.known(TEA, 0) == []
    assert len([n for n in range(100) if texts.known(NodeKey(f"{n}"), 0)]) == 69


def test_an_editor_that_has_an_old_text_undoes_no_change_of_others(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """However often it saves without reading the file again."""
    laptop, phone = two
    laptop.write("tea.md", "one\n\ntwo\n\nthree\n")
    exchange(*two)
    for times in (1, 2):
        phone.do(PutBody("tea", "zero\n" + phone.texts()[NodeKey("tea")]))
        exchange(*two)
        laptop.write("tea.md", "one\n\ntwo\n\nthree\n" + "four\n" * times)
        exchange(*two)

    text = "zero\nzero\none\n\ntwo\n\nthree\nfour\nfour\n"
    assert laptop.read() == {"tea.md": text} == phone.read()


@pytest.mark.parametrize(
    ("text", "minutes"), [("one\n", 0), ("one\nthree\n", 10)], ids=["same", "later"]
)
def test_a_change_of_another_device_can_be_removed(
    two: tuple[Mirrored, Mirrored], text: str, minutes: int
) -> None:
    """At once if that is all, and with other changes after a while."""
    laptop, phone = two
    laptop.write("tea.md", "one\n")
    exchange(*two)
    phone.do(PutBody("tea", "one\ntwo\n"))
    exchange(*two)
    assert laptop.read() == {"tea.md": "one\ntwo\n"}

    laptop.device.now_ms += minutes * 60_000
    laptop.write("tea.md", text)
    exchange(*two)
    assert laptop.read() == {"tea.md": text} == phone.read()


def test_what_comes_back_can_be_removed_again(two: tuple[Mirrored, Mirrored]) -> None:
    """Nobody can tell at once if a person removed a change or never saw it."""
    laptop, phone = two
    laptop.write("tea.md", "one\n")
    exchange(*two)
    phone.do(PutBody("tea", "one\ntwo\n"))
    exchange(*two)
    laptop.write("tea.md", "zero\none\n")
    exchange(*two)
    assert laptop.read() == {"tea.md": "zero\none\ntwo\n"}
    laptop.write("tea.md", "zero\none\n")
    exchange(*two)
    assert laptop.read() == {"tea.md": "zero\none\n"} == phone.read()
