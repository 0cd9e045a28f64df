"""Two versions without a base both stay, and nothing is decided."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.merging.conflict_records import with_side
from crdt.merging.text_merge import without_repeats
from crdt.merging.unknown_base import both_versions, merge_new_notes

LINES = ["# Dose\n", "Give 2.0 ml.\n", "Give 2.5 ml.\n", "- [ ] buy\n", "- [x] buy\n"]
TEXTS = st.lists(st.sampled_from(LINES), unique=True).map("".join)


@given(TEXTS, TEXTS)
def test_each_side_of_the_conflicts_is_one_version(one, two):
    """So a person can get either back, and the note shows the lines of both."""
    merged = both_versions(one, two)

    assert with_side(merged.text, merged.conflicts, 0) == one
    assert with_side(merged.text, merged.conflicts, 1) == two
    assert {*merged.text.splitlines()} == {*(one + two).splitlines()}


def test_other_spacing_is_no_conflict():
    """An editor may have added an empty line, or a line end."""
    merged = both_versions("Tea.\nMilk.", "Tea.\n\nMilk.\n")

    assert (merged.text, merged.conflicts) == ("Tea.\nMilk.", ())


def test_two_drawings_are_not_mixed():
    """Lines of both would be no JSON."""
    one, two = map('```json\n{{"shapes": [{}]}}\n```\n'.format, ("1", "2"))

    assert both_versions(one, two)[:2] == (one, two)


DAY = "# Monday 4 March {}\n\n## Work\n{}\n## Home\n{}\n## Habits\n- Tea\n{}".format
WORK = "\nThe audit is done.\n\n```sh\nmake\n```\n\n---\n\nThe printer broke.\n"
HOME = "\nBaked bread.\n\n```sh\nbake\n```\n\n---\n\nThe cat is ill.\n"
WATER = "- Glasses of water today: {}\n".format
TODO, DONE = "- [ ] Stretch\n", "- [x] Stretch\n"


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize(
    ("times", "habits", "wanted"),
    [
        ("99", (WATER(2), WATER(5)), (WATER(2), WATER(5))),
        ("99", (DONE + WATER(2), TODO + WATER(5)), (DONE + WATER(2), DONE + WATER(5))),
        ("89", ("", ""), ("", "")),
    ],
    ids=["a value", "a value and a tick", "the title"],
)
def test_only_the_similar_line_of_two_new_notes_conflicts(times, habits, wanted, order):
    """Whichever side a person keeps, the note has the sections of both."""
    texts = DAY(times[0], WORK, "", habits[0]), DAY(times[1], "", HOME, habits[1])

    merged = merge_new_notes(*texts[::order])

    assert [each.passage.count("\n") for each in merged.conflicts] == [2]
    for at, side in enumerate((0, 1)[::order]):
        kept = with_side(merged.text, merged.conflicts, side)
        assert kept == DAY(times[at], WORK, HOME, wanted[at])


TABLE = "| Who | {} |\n|---|---|\n| Ann | 1 |\n| Bob | {} |\n".format
CODE = "```sh\n{}\n```\n".format


@pytest.mark.parametrize(
    ("one", "two", "wanted"),
    [
        (DAY(9, WORK, "", ""), DAY(9, "", HOME, ""), DAY(9, WORK, HOME, "")),
        ("Tea\n## Nuts\nAlmond\n", "Milk\n", "Tea\nMilk\n## Nuts\nAlmond\n"),
        ("A\n\nB\n", "C\n\nD\n", "A\n\nB\n\nC\n\nD\n"),
        (CODE("make"), CODE("bake"), CODE("make") + CODE("bake")),
        (TABLE("Mon", 2), TABLE("Mon", 3), TABLE("Mon", "2 |\n| Bob | 3")),
        (TABLE("Mon", 2), TABLE("Tue", 2), f"{TABLE('Mon', 2)}\n{TABLE('Tue', 2)}"),
        ("---\na: 1\n---\n", "---\na: 2\n---\n", "---\na: 1\n---\n"),
    ],
    ids=["sections", "heading", "paragraphs", "code", "row", "column", "property"],
)
def test_both_versions_keep_their_structure(one, two, wanted):
    """Passages stay whole, below their headings, and well-formed."""
    merged = both_versions(one, two)

    assert merged.text == wanted
    assert [with_side(wanted, merged.conflicts, side) for side in (0, 1)] == [one, two]


def test_a_repeated_heading_stays_above_its_own_lines():
    """Repeats are removed after the check, so that must not move a line."""
    one, two = "## Nuts\nAlmond\n## Safe\n", "## Safe\n## Nuts\nPecan\n"
    merged = "## Nuts\nAlmond\n## Safe\n## Nuts\nPecan\n"

    assert without_repeats(merged, one, two) == merged
