"""Two versions without a base both stay, and nothing is decided."""

from hypothesis import given
from hypothesis import strategies as st

from crdt.merging.conflict_records import with_side
from crdt.merging.unknown_base import both_versions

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
