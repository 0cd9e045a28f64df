"""The changes that a person made are found in whole texts, and merge as such."""

from itertools import pairwise

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.replica.commands.text_merging import merged_texts
from crdt.yjs.text_difference import (
    TextChange,
    applied,
    common_lines,
    difference,
    rebased,
)
from tests.support.work import lines_run

_texts = st.lists(
    st.sampled_from(
        (
            "row",
            "Row",
            " ",
            "\n",
            "\r\n",
            "a",
            "[",
            "]",
            "👩‍💻",
            "🇩🇪",
            "e\u0301",
            "我们",
            ".",
            "é",
        )
    )
    | st.text(max_size=3),
    max_size=20,
).map("".join)


@given(_texts, _texts)
def test_changes_turn_one_text_into_the_other(old: str, new: str) -> None:
    """Applying the difference of two texts to the first gives the second."""
    changes = difference(old, new)
    assert applied(old, changes) == new
    places = [place for change in changes for place in (change.start, change.end)]
    assert places == sorted(places)
    assert all(before.end < after.start for before, after in pairwise(changes))


@given(_texts, _texts)
def test_what_others_did_is_neither_undone_nor_done_twice(base: str, new: str) -> None:
    """Changes rebased on nothing stay; rebased on themselves, nothing is left."""
    changes = difference(base, new)
    assert rebased(changes, []) == changes
    assert rebased(changes, changes) == []


@given(_texts, _texts, _texts)
def test_rebased_changes_fit_the_text_of_the_others(
    base: str, mine: str, theirs: str
) -> None:
    """Each text that others inserted stays, if this person has not changed it."""
    others = difference(base, theirs)
    changes = rebased(difference(base, mine), others)
    merged = applied(theirs, changes)
    assert all(0 <= each.start <= each.end <= len(theirs) for each in changes)
    assert all(each.text in merged for each in others)
    assert all(each.text in merged for each in difference(base, mine))


def test_a_corrected_line_keeps_what_others_add_to_it() -> None:
    """The correction is of its last word, and the addition follows that."""
    base, corrected = "A pot of Tee\nText\n", "A pot of Tea\nText\n"
    merged = merged_texts(base, corrected, base.replace("Tee", "Tee and cake"))
    assert merged == "A pot of Tea and cake\nText\n"


@pytest.mark.parametrize(
    ("old", "new", "changes"),
    [
        ("Buy Milk now", "Buy milk now", [TextChange(4, 8, "milk")]),
        (
            "Row 1.\nRow 2.\nRow 3.\n",
            "Row 1 a.\nRow 2.\nRow 3 a.\n",
            [TextChange(5, 5, " a"), TextChange(19, 19, " a")],
        ),
        (
            "[[a]][[a]] [[a]]",
            "[[b c]][[b c]] [[b c]]",
            [TextChange(at, at + 1, "b c") for at in (2, 7, 13)],
        ),
        ("e", "e\u0301", [TextChange(0, 1, "e\u0301")]),
        ("a👩‍💻b", "a👨‍💻b", [TextChange(1, 4, "👨‍💻")]),
        ("我们走", "我们跑", [TextChange(2, 3, "跑")]),
        ("row row\nrow row\n", "Row row\nRow row\n", None),
    ],
)
def test_only_words_and_whole_characters_change(
    old: str, new: str, changes: list[TextChange] | None
) -> None:
    """A change is as small as a word, or as one character that people see."""
    found = difference(old, new)
    if changes is None:
        changes = [TextChange(0, 3, "Row"), TextChange(8, 11, "Row")]
    assert found == changes


@pytest.mark.parametrize("unit", ["a\n", "\n", "a b ", "ab\nba\n"])
def test_long_repetitive_texts_take_linear_work(unit: str) -> None:
    """Four times the text takes about four times the work, whatever it repeats."""
    work = []
    for tenth in (2_000, 8_000):
        old = unit * (10 * tenth // len(unit))
        cuts = 3 * tenth, 6 * tenth
        parts = old[: cuts[0]], old[cuts[0] + 1 : cuts[1]], old[cuts[1] + 2 :]
        new = "b\n".join(parts)
        lines, changes = lines_run(difference, old, new)
        assert applied(old, changes) == new
        work.append(lines)
    assert work[1] < 5 * work[0]


def test_many_changes_on_both_sides_take_linear_work() -> None:
    """In a merge, and when an erasure cuts a base down to the common lines."""
    work = []
    for count in (400, 1_600):
        lines = [f"{number}\n" for number in range(count)]
        one = "".join("a" * (at % 4 == 0) + line for at, line in enumerate(lines))
        two = "".join("b" * (at % 4 == 2) + line for at, line in enumerate(lines))
        merging, merged = lines_run(merged_texts, "".join(lines), one, two)
        meeting, common = lines_run(common_lines, one, two)
        assert len(merged) == len(one) + count // 4
        assert common == "".join(lines[1::2])
        work.append((merging, meeting))
    assert all(large < 5 * small for small, large in zip(*work, strict=True)), work


def test_changes_that_are_nested_deeply_are_found() -> None:
    """Each word is unique only between its neighbours: the search gives up there."""
    old = new = ""
    for level in range(100):
        old = f"a{level}\n{old}u{level}\nu{level - 1}\nc{level}\n"
        new = f"b{level}\n{new}u{level}\nu{level - 1}\nd{level}\n"
    assert applied(old, difference(old, new)) == new
