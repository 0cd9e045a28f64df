"""A merge of whole texts is at least as good as that of git."""

import random

import pytest

from crdt.merging.text_merge import merge_texts
from crdt.yjs.text_difference import words_of
from tests.support.replicas.edited_notes import edited, some_note
from tests.support.replicas.git_merge import git_merge

DRAWING = '# Plan\n```json\n{\n"shapes": [\n"mill"\n]\n}\n```\n'


def three_texts(seed):
    dice = random.Random(seed)
    texts = [some_note(dice)] * 3
    for side in (1, 2) * dice.randint(1, 3):
        texts[side] = edited(texts[side], dice)
    return texts


def test_a_clean_merge_is_that_of_git():
    """Also among many equal lines, where a difference can be found in several ways."""
    clean = 0
    for seed in range(150):
        texts = three_texts(seed)
        if seed % 2:
            texts = ["".join(f"{e[:1]}\n" for e in t.splitlines()) for t in texts]
        if (wanted := git_merge(*texts)) is not None:
            clean += 1
            assert merge_texts(*texts) == (wanted, None), seed
    assert clean > 40


def test_a_conflict_loses_no_word_and_leaves_no_crumb():
    """Each line was written so, or is of the words of two edits of one line."""
    for seed in range(1500):
        base, *sides = three_texts(seed)
        merged = merge_texts(base, *sides).text
        new = {word for each in sides for word in words_of(each)} - {*words_of(base)}
        assert new <= {*words_of(merged)}, seed
        ones, twos = (each.splitlines() for each in sides)
        for line in {*merged.splitlines()} - {*ones, *twos}:
            words = {*words_of(line)}
            assert any(words <= {*words_of(f"{a} {b}")} for a in ones for b in twos), (
                seed
            )
            assert not any(e.isdigit() and words_of(merged).count(e) > 2 for e in words)


@pytest.mark.parametrize(
    ("base", "one", "two", "merged"),
    [
        (
            "[ ] a\nb\nc\nd\n",
            "b\nc\nd\n[ ] a\n",
            "[x] a\nb\nc\nd\n",
            "b\nc\nd\n[x] a\n",
        ),
        (
            "pay 20\ncall Ben\n",
            "call Ben\n",
            "pay 25\ncall Ben\n",
            "pay 25\ncall Ben\n",
        ),
        ("", "# Day\n- tea\n", "# Day\n- tea\n- oats\n", "# Day\n- tea\n- oats\n"),
        ("我今天去市场。", "我明天去市场。", "我今天去学校。", "我明天去学校。"),
        ("a red boat\n", "a blue boat\n", "a red boat leaks\n", "a blue boat leaks\n"),
        ("It le\n", "It leaks\n", "It leaks badly\n", "It leaks badly\n"),
    ],
)
def test_what_git_cannot_merge(base, one, two, merged):
    """An edit follows a move, wins against a removal, and joins another by words."""
    assert git_merge(base, one, two) is None
    assert merge_texts(base, one, two).text == merged
    assert merge_texts(base, two, one).text == merged


def test_lines_stay_two_if_their_words_would_fuse():
    """No word and no link comes out that nobody wrote."""
    base = "They will be warned. See [[rules]].\n"
    one, two = base.replace("rules", "house rules"), base.replace("rules", "rules|this")
    assert merge_texts(base, one, two).text == one + two


def test_data_in_conflict_stay_in_both_versions():
    """A mixture of them could not be opened."""
    one, two = (DRAWING.replace('"mill"', f'"mill",\n"{e}"') for e in ("barn", "weir"))
    assert merge_texts(DRAWING, one, two) == (one, two)
