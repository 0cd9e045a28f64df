"""An editor's JSON settings merge by key."""

import json
import random

import pytest

from crdt.merging.settings_merge import (
    is_valid_json,
    keep_first_settings,
    merge_settings,
    stale_base,
)

EARLY, LATE = 1_790_000_000_000, 1_790_000_005_000


def raw(value):
    return json.dumps(value).encode()


def values(merged):
    return [each and json.loads(each) for each in merged[:2]]


@pytest.mark.parametrize(
    ("base", "one", "two", "kept", "other"),
    [
        ({"a": 1}, {"a": 2}, {"a": 1, "b": 1}, {"a": 2, "b": 1}, None),
        ({"a": 1, "b": 1}, {"b": 1}, {"a": 1, "b": 2}, {"b": 2}, None),
        ({}, {"i": {"a": 1}}, {"i": {"b": 1}}, {"i": {"a": 1, "b": 1}}, None),
        (["a", "b"], ["a", "c"], ["a", "b", "d"], ["a", "c", "d"], None),
        (
            {"enabledCssSnippets": []},
            {"enabledCssSnippets": ["a"]},
            {"enabledCssSnippets": ["b"]},
            {"enabledCssSnippets": ["a", "b"]},
            None,
        ),
        ({}, {"lastRun": EARLY}, {"lastRun": LATE}, {"lastRun": LATE}, None),
        ({}, {"started": 9}, {"started": 10}, {"started": 10}, None),
        ({}, {"lastDays": 1}, {"lastDays": 7}, {"lastDays": 1}, {"lastDays": 7}),
        ({}, {"limit": EARLY}, {"limit": LATE}, {"limit": EARLY}, {"limit": LATE}),
        ({}, {"args": ["x"]}, {"args": ["y"]}, {"args": ["x"]}, {"args": ["y"]}),
        ({"a": 1}, {}, {"a": None, "b": 1}, {"b": 1}, {"a": None, "b": 1}),
        ({"a": 1}, {"a": True}, {"a": 2}, {"a": True}, {"a": 2}),
        ({}, {"a": "\ud83d"}, {"b": "é"}, {"a": "\ud83d", "b": "é"}, None),
    ],
    ids=range(13),
)
def test_each_key_gets_its_change(base, one, two, kept, other):
    """A contradiction gives a second result."""
    assert values(merge_settings(raw(base), raw(one), raw(two))) == [kept, other]


@pytest.mark.parametrize("seed", range(30))
def test_no_change_is_lost_and_no_value_is_invented(seed):
    """The two results differ in exactly the keys that both changed differently."""
    dice = random.Random(seed)
    base = {key: 0 for key in "abcdef" if dice.random() < 0.7}
    sides = []
    for _ in range(2):
        changed = base | {key: dice.randrange(3) for key in dice.sample("abcdef", 3)}
        sides.append({key: e for key, e in changed.items() if dice.random() < 0.9})
    kept, other = values(merge_settings(*map(raw, (base, *sides))))
    results = kept, kept if other is None else other
    for key in "abcdef":
        changes = [e.get(key) for e in sides if e.get(key) != base.get(key)]
        wanted = changes or [base.get(key)]
        assert [each.get(key) for each in results] == [wanted[0], wanted[-1]]


def test_a_result_that_equals_a_side_keeps_its_bytes():
    """A byte order mark and CR LF are valid."""
    saved = b'\xef\xbb\xbf{\r\n\t"a": 1,\r\n\t"b": 1\r\n}\r\n'
    assert merge_settings(b"{}", b'{"a":1}', saved) == (saved, None, (), False)


@pytest.mark.parametrize(
    "content",
    [b"", b"\0" * 9, b"<<<<<<< HEAD\n{}", b'{"a": NaN}', b'"\xff"', b"[" * 99_999],
    ids=range(6),
)
def test_invalid_json_is_not_merged(content):
    """The caller keeps both versions."""
    assert not is_valid_json(content)
    assert merge_settings(b"{}", b"{}", content) is None
    assert keep_first_settings(content, b"{}") is None
    assert stale_base(content, b"{}", [b"[]"]) is None


@pytest.mark.parametrize(
    ("saved", "is_stale"),
    [
        ({"a": 0, "b": 0, "c": 0, "lastRun": EARLY}, True),
        ({"a": 0, "b": 0, "c": 0, "d": 1}, True),
        ({"a": 1, "b": 0, "c": 0}, True),
        ({"a": 1, "b": 1, "c": 0}, False),
        ({"a": 2, "b": 2, "c": 2}, False),
        ({"a": 1, "b": 1, "c": 1, "lastRun": EARLY}, False),
    ],
)
def test_a_save_is_stale_if_it_is_nearest_to_an_earlier_version(saved, is_stale):
    """And takes a value back. One equal change does not show that it saw the rest."""
    loaded = raw({"a": 0, "b": 0, "c": 0, "lastRun": EARLY})
    present = raw({"a": 1, "b": 1, "c": 1, "lastRun": LATE})
    assert stale_base(raw(saved), present, [loaded]) == (loaded if is_stale else None)


@pytest.mark.parametrize(
    ("key", "states", "is_conflict"),
    [
        ("scale", (1, 0.19, 2.5), False),
        ("collapse-forces", (None, True, False), False),
        ("recentFiles", ([], [{"path": "a.md"}], [{"path": "b.md"}]), False),
        ("recentlyUsedIcons", ([], ["leaf"], ["sun"]), False),
        ("recentlyUsedIconsSize", (5, 6, 7), True),
        ("pngExportScale", (1, 2, 3), True),
    ],
)
def test_the_state_of_a_view_is_no_conflict(key, states, is_conflict):
    """Neither apart, nor at the first sync, nor if it is taken back. A setting is."""
    base, one, two = (raw({key: each, "showTags": True}) for each in states)
    found = (
        merge_settings(base, one, two).other,
        keep_first_settings(one, two).other,
        stale_base(base, one, [base]),
    )
    assert [each is not None for each in found] == [is_conflict] * 3
