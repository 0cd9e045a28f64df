"""Patience diff finds the same matches as in 0.5.0, so equal edits keep equal ids."""

import json
from itertools import pairwise
from pathlib import Path

from hypothesis import given
from hypothesis import strategies as st

from crdt.yjs.patience import matches
from crdt.yjs.text_difference import TextChange, difference, different

GOLDEN = json.loads((Path(__file__).parents[3] / "vectors/patience.json").read_bytes())


def nested(levels):
    """Return two lists in which each `u` is unique only between its neighbours."""
    old = new = []
    for level in range(levels):
        common = [f"u{level}", f"u{level - 1}"]
        old = [f"a{level}", *old, *common, f"c{level}"]
        new = [f"b{level}", *new, *common, f"d{level}"]
    return old, new


def test_sequences_differ_as_released():
    """Among equally good matches, the same one is chosen."""
    for left, right, hunks in GOLDEN["sequences"]:
        found = [list(each) for each in different(list(left), list(right))]
        assert found == hunks, (left, right)


def test_the_depth_is_limited_as_released():
    """Beyond the limit, everything is one change."""
    found = [[n, len(list(different(*nested(n))))] for n, _ in GOLDEN["nested"]]

    assert found == GOLDEN["nested"]


def test_texts_differ_as_released():
    """Lines and words are matched by the same algorithm."""
    for old, new, changes in GOLDEN["texts"]:
        assert difference(old, new) == [TextChange(*each) for each in changes]


@given(st.text("abcdef", max_size=40), st.text("abcdef", max_size=40))
def test_matches_are_a_common_subsequence(left, right):
    """Matched elements are equal, and in the same order on both sides."""
    found = matches(left, right)

    assert all(left[one] == right[other] for one, other in found)
    assert all(a[0] < b[0] and a[1] < b[1] for a, b in pairwise(found))
