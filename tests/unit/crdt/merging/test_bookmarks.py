"""Obsidian's bookmarks merge one by one."""

import json
import random

import pytest

from crdt.merging.bookmarks import flat_bookmarks
from crdt.merging.settings_merge import merge_settings, stale_base
from tests.support.bookmarks import bookmarks


def raw(outline):
    return json.dumps(bookmarks(outline)).encode()


def results(merged):
    return [json.loads(each) for each in merged[:2] if each]


@pytest.mark.parametrize(
    ("base", "one", "two", "wanted"),
    [
        ("a", "a b", "a c", ["a b c"]),
        ("a b c", "b c", "a b d c", ["b d c"]),
        ("a b c", "a b c d", "c a b", ["c d a b"]),
        ("a b c", "b a c", "c a b", ["b a c"]),
        ("G(a)", "G2(a b)", "G(c a)", ["G2(c a b)"]),
        ("a b G(c)", "a2 b G(c)", "b G(c a)", ["b G(c a2)"]),
        ("a G(b)", "a", "a G(b c)", ["a c"]),
        ("G() H()", "G(H())", "H(G())", ["H() G()"]),
        ("", "a1", "a2", ["a1 a2"]),
        ("", "a b", "a c", ["a b c"]),
        ("a1 a2 a3", "a2 a3", "a1 a2", ["a2"]),
        ("a", "a1 b", "a2", ["a1 b", "a2 b"]),
        ("a b", "b", "a2 b", ["b", "a2 b"]),
        ("a G() H()", "G(a) H()", "G() H(a)", ["G(a) H()", "G() H(a)"]),
    ],
)
def test_each_bookmark_gets_its_change(base, one, two, wanted):
    """Only two different changes of one bookmark give a second result."""
    merged = merge_settings(raw(base), raw(one), raw(two))
    assert results(merged) == [*map(bookmarks, wanted)]


@pytest.mark.parametrize(
    ("loaded", "present", "saved", "wanted"),
    [
        ("a", "a b", "a c", "a b c"),
        ("a b", "a", "a b c", "a c"),
        ("a b", "a b c", "b a", "b c a"),
        ("a b", "a2 G(b)", "a b c", "a2 G(b) c"),
        ("a", "a b c", "a c", "a c"),
        ("a", "a G(b c)", "a", "a"),
    ],
)
def test_a_save_takes_bookmarks_back_only_if_it_does_nothing_else(
    loaded, present, saved, wanted
):
    """Neither is a conflict."""
    loaded, present, saved = map(raw, (loaded, present, saved))
    assert stale_base(saved, present, [loaded]) == loaded
    merged = merge_settings(present, present, saved, stale=(loaded, present))
    assert results(merged) == [bookmarks(wanted)]


@pytest.mark.parametrize("seed", range(30))
def test_no_bookmark_is_lost_or_doubled(seed):
    """However both sides order and nest them, each result has each once."""
    dice = random.Random(seed)

    def outline(names):
        text, depth = "", 0
        for name in dice.sample(sorted(names), len(names)):
            closed = dice.randint(0, depth)
            text += ")" * closed + f" {name} "
            depth += name.isupper() - closed
        return text

    base = {*"abcdGHI"}
    one, two = ({*dice.sample(sorted(base), 6), *own} for own in ("eJ", "fK"))
    found = results(merge_settings(*(raw(outline(e)) for e in (base, one, two))))
    for result in found:
        fields = [e["fields"] for e in flat_bookmarks(result["items"]).values()]
        names = [each.get("path") or each["title"] for each in fields]
        assert len(names) == len({*names})
        assert (one & two) | {*"eJfK"} <= {*names} <= one | two
