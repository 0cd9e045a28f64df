"""Renamed and edited notes are found among many."""

import random

import msgspec
import pytest

from daemon.notes.imports.renames import (
    BY_LINES,
    BY_WORDS,
    Sameness,
    is_other_note,
    renamed,
    similar,
)


def text_of(number: int) -> str:
    """Return a note from a template, with ten lines of its own."""
    dice = random.Random(number)
    lines = (
        " ".join(f"w{x}" for x in dice.choices(range(500), k=9)) for _ in range(10)
    )
    return "# Day\n\n## Log\n" + "\n".join(lines) + "\n"


@pytest.mark.parametrize("same", [BY_WORDS, BY_LINES], ids=["words", "lines"])
@pytest.mark.parametrize("count", [5, 600])
def test_each_note_is_compared_with_a_few_others(same: Sameness, count: int) -> None:
    """All are found, and no new note is taken for an old one."""
    compared: list[None] = []

    def of(left: int, right: int) -> int:
        compared.append(None)
        return same.of(left, right)

    gone = {f"old {n}": text_of(n) for n in range(count + 1)}
    new = {f"new {n}": text_of(n) + "One more line.\n" for n in range(-1, count)}
    new["new -1"] = text_of(count + 1)
    found = similar(gone, new, msgspec.structs.replace(same, of=of))
    assert found == {f"old {n}": f"new {n}" for n in range(count)}
    assert len(compared) <= 8 * count


def test_equal_notes_keep_their_names_in_another_folder() -> None:
    """Whatever their order is."""
    gone = dict.fromkeys(("a/x", "a/y", "a/z"), "Same.")
    new = dict.fromkeys(("b/z", "b/w", "b/y"), "Same.")
    assert renamed(gone, new) == {"a/x": "b/w", "a/y": "b/y", "a/z": "b/z"}


@pytest.mark.parametrize(
    ("before", "after", "is_other"),
    [
        (text_of(1), text_of(2), True),
        (text_of(1), text_of(1).replace("\n", " done\n"), False),
        (text_of(1), "".join(text_of(1).splitlines(keepends=True)[:5]), False),
        (text_of(1), "", False),
        ("Buy milk.\n", "Sell eggs.\n", False),
    ],
    ids=["same template", "each line edited", "shortened", "emptied", "short"],
)
def test_only_an_unrelated_text_is_another_note(before, after, is_other):
    """Any other one is an edit, which follows the note when that moves."""
    assert is_other_note(before, after) == is_other
