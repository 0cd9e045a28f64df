"""Merges of whole texts, on examples and beside those of git."""

import random

import pytest

from crdt.merging.conflict_records import with_side
from crdt.merging.text_merge import merge_texts
from crdt.yjs.text_difference import words_of
from tests.support.replicas.edited_notes import edited, some_note
from tests.support.replicas.git_merge import git_merge, undoubted_git_merge

DRAWING = '# Plan\n```json\n{\n"shapes": [\n"mill"\n]\n}\n```\n'


def three_texts(seed):
    dice = random.Random(seed)
    texts = [some_note(dice)] * 3
    for side in (1, 2) * dice.randint(1, 3):
        texts[side] = edited(texts[side], dice)
    return texts


def test_a_clean_merge_is_that_of_git():
    """Unless a line is doubtful. Also among many equal lines, where diffs can vary."""
    clean = 0
    for seed in range(150):
        texts = three_texts(seed)
        if seed % 2:
            texts = ["".join(f"{e[:1]}\n" for e in t.splitlines()) for t in texts]
        if (wanted := undoubted_git_merge(*texts)) is not None:
            clean += 1
            assert merge_texts(*texts)[:2] == (wanted, None), seed
    assert clean > 40


def test_a_conflict_loses_no_word_and_leaves_no_crumb():
    """Each line was written so, or is of the words of two edits of one line."""
    for seed in range(500):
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
        (
            "我们今天要去市场。",
            "我们明天要去市场。",
            "我们今天要去学校。",
            "我们明天要去学校。",
        ),
        tuple(
            f"the old {e}\n"
            for e in ("red boat", "tan boat", "red boat leaks", "tan boat leaks")
        ),
        ("It le\n", "It leaks\n", "It leaks badly\n", "It leaks badly\n"),
    ],
)
def test_what_git_cannot_merge(base, one, two, merged):
    """An edit follows a move, wins against a removal, and joins another by words."""
    assert git_merge(base, one, two) is None
    assert merge_texts(base, one, two).text == merged
    assert merge_texts(base, two, one).text == merged


def orders(numbers):
    return "".join(f"- order {each} is on its way\n" for each in numbers)


@pytest.mark.parametrize(
    ("one", "two", "merged"),
    [("723", "7123", "723"), ("127", "1237", "127"), ("1783", "12783", "1783")],
)
def test_a_line_that_both_added_stays_once_beside_a_removal(one, two, merged):
    """On one side, it looks like an edit of the removed line."""
    for sides in ((one, two), (two, one)):
        found = merge_texts(orders("123"), *map(orders, sides))
        assert found[:3] == (orders(merged), None, ())


def test_a_line_that_may_have_been_doubled_is_a_conflict():
    """One side may have edited a line into the one that the other side added."""
    assert merge_texts(*map(orders, ("123", "723", "1237"))).conflicts


def test_lines_stay_two_if_their_words_would_fuse():
    """No word and no link comes out that nobody wrote."""
    base = "They will be warned. See [[rules]].\n"
    one, two = base.replace("rules", "house rules"), base.replace("rules", "rules|this")
    assert merge_texts(base, one, two).text == one + two


def test_data_in_conflict_stay_in_both_versions():
    """A mixture of them could not be opened."""
    one, two = (DRAWING.replace('"mill"', f'"mill",\n"{e}"') for e in ("barn", "weir"))
    assert merge_texts(DRAWING, one, two)[:2] == (one, two)


BOARD = '%% kanban:settings\n```\n{{"width":{},"dates":{}}}\n```\n%%'.format
HABITS = "|do|done|\n|-|-|\n|run|{}|\n|read|{}|\n".format
CALL = "\n## Call\n{}\n\n### Price\n{}\n".format
DAY = "# Day\n\nMood:{}\n- [{}] run\n- [{}] read\n\n## Log\n- {}\n".format


@pytest.mark.parametrize(
    ("base", "one", "two", "merged"),
    [
        ("", "A.\n\nB.\n", "C.\n\nD.\n", "A.\n\nB.\n\nC.\n\nD.\n"),
        ("", "A\n\nOK\n\nB\n", "C\n\nOK\n\nD\n", "A\n\nOK\n\nB\n\nC\n\nOK\n\nD\n"),
        ("# A\n", "# A\n\n## B\nb\n", "# A\n\na\n", "# A\n\na\n\n## B\nb\n"),
        ("- a\n", "- a\n- b\n", "- a\n  - c\n", "- a\n  - c\n- b\n"),
        ("- a\n", "- a\n\nEnd.\n", "- a\n- b\n", "- a\n- b\n\nEnd.\n"),
        ("- \n", "- call Ann\n", "- call Ben\n", "- call Ann\n- call Ben\n"),
        ("A\n\nB\n\nC\n", "A\n\nC\n", "A\n\nB\n\nD\n\nC\n", "A\n\nD\n\nC\n"),
        tuple(
            f"1. {e} now\n"
            for e in ("Open gate A", "Shut gate A", "Open gate B", "Shut gate B")
        ),
        ("", "A\nB\n", "A  \nB\n", "A  \nB\n"),
        ("#\n", "#\nA\n\na\n", "#\nB\n\nb\n", "#\nA\n\na\n\nB\n\nb\n"),
        ("", "%%\nA\n%%\n", "%%\nB\n%%\n", "%%\nA\n%%\n%%\nB\n%%\n"),
        ("", HABITS(1, ""), HABITS("", 2), HABITS(1, 2)),
        (
            "x\n",
            f"x\n{CALL('A', 9)}",
            f"x\n{CALL('B', 2)}",
            f"x\n{CALL('A', 9)}{CALL('B', 2)}",
        ),
        ("", CALL("A", 9), CALL("B", 2), CALL("A\nB", "9\n2")),
        ("", "<!--\n# a\n-->\n", "b\n", "<!--\n# a\n-->\nb\n"),
        ("$$\nz\n$$", "$$a\n$$\n$$\nz\n$$", "b\n$$\nz\n$$", "$$a\n$$\nb\n$$\nz\n$$"),
        ("Go.\n", "Go. Now.\n", "Go. Run.\n", "Go. Now. Run.\n"),
        ("Tea\n", "Tea #hot\n", "Tea #green\n", "Tea #hot #green\n"),
        tuple(f"- [{a}] pay the baker {b}\n" for b in (20, 25) for a in " x"),
        (
            "",
            "> [!note]\n> a\n",
            "> [!note]\n> b\n",
            "> [!note]\n> a\n\n> [!note]\n> b\n",
        ),
        (
            "",
            DAY(" calm", "x", " ", ""),
            DAY("", " ", "x", "rain"),
            DAY(" calm", "x", "x", "rain"),
        ),
        (BOARD(1, 1), BOARD(2, 1), BOARD(1, 3), BOARD(2, 3)),
        (
            "|a|b|\n|-|-|\n|1|2|\n",
            "|a  |b|\n|---|-|\n|1  |2|\n|tea|3|\n",
            "|a|b |\n|-|--|\n|1|20|\n|o|4 |\n",
            "|a  |b|\n|---|-|\n|1|20|\n|tea|3|\n|o|4 |\n",
        ),
        (
            "|a|\n|-|\n|1|\n",
            "|a|b|\n|-|-|\n|1|2|\n",
            "|a|\n|-|\n|1|\n|3|\n",
            "|a|b|\n|-|-|\n|1|2|\n| 3 |  |\n",
        ),
        ("tags:: a\n", "tags:: a, b\n", "tags:: a, c\n", "tags:: a, b, c\n"),
        ("A\n", "A\nate:: figs\n", "A\nate:: oats\n", "A\nate:: figs\nate:: oats\n"),
        (
            "A\n",
            "---\nday: {{date}}\n---\nA\n",
            "---\nby: Ann # me\n---\nA\n",
            "---\nday: {{date}}\nby: Ann # me\n---\nA\n",
        ),
    ],
)
def test_independent_changes_are_both_kept(base, one, two, merged):
    """Each stays whole and in its place, and there is no conflict."""
    assert merge_texts(base, one, two)[:3] == (merged, None, ())


@pytest.mark.parametrize(
    ("base", "one", "two", "merged"),
    [
        ("- TODO oil\n", "- DOING oil\n", "- DONE oil\n", "- DOING oil\n- DONE oil\n"),
        ("Take 2 ml\n", "Take 5 ml\n", "Take 2 g\n", "Take 5 ml\nTake 2 g\n"),
        ("5 €\n", "6 €\n", "5 million €\n", "6 €\n5 million €\n"),
        ("forty two\n", "fifty two\n", "forty six\n", "fifty two\nforty six\n"),
        ("is on\n", "is not on\n", "is off\n", "is not on\nis off\n"),
        ("Price:\n", "Price: 4\n", "Price: 6\n", "Price: 4\nPrice: 6\n"),
        ("A\n\nB b\n\nC\n", "A\n\nC\n", "A\n\nB c\n\nC\n", "A\n\nB c\n\nC\n"),
        ("a 1\nb 1\n", "a 2\nb 2\n", "a 3\nb 3\n", "a 2\nb 2\na 3\nb 3\n"),
        ("- a\n", "- a\n  id:: 1\n", "- a\n  id:: 2\n", "- a\n  id:: 1\n"),
        tuple(
            "- a\n" + "".join(f"  DEADLINE: <2026-05-0{day}>\n" for day in days)
            for days in ("1", "2", "3", "23")
        ),
        ("q\n<!--SR:1-->", "q\n<!--SR:2-->", "q\n<!--SR:3-->", "q\n<!--SR:2-->"),
        (BOARD(1, 1), BOARD(2, 1), BOARD(3, 1), BOARD(2, 1)),
        ("```\nx=1\n```", "```\nx=2\n```", "```\nx=3\n```", "```\nx=2\nx=3\n```"),
        (
            "# A\n- x\n- a\n# B\n- b\n# C\n",
            "# A\n- a\n# B\n- b\n- x\n# C\n",
            "# A\n- a\n# B\n- b\n# C\n- x\n",
            "# A\n- a\n# B\n- b\n- x\n# C\n",
        ),
        (
            "- [ ] Call the dentist\n",
            "- [ ] Call the bank\n",
            "- [x] Call the dentist\n",
            "- [ ] Call the bank\n- [x] Call the dentist\n",
        ),
        tuple(
            "|who|paid|\n|-|-|\n" + rows
            for rows in (
                "|Ann|no|\n",
                "|Ben|no|\n",
                "|Ann|yes|\n",
                "|Ben|no|\n|Ann|yes|\n",
            )
        ),
    ],
)
def test_a_contradiction_is_a_conflict(base, one, two, merged):
    """Keeping a side gives the text that its author wrote."""
    text, other, (conflict,), _ = merge_texts(base, one, two)
    assert (text, other) == (merged, None)
    assert [with_side(text, [conflict], side) for side in (0, 1)] == [one, two]


def test_a_space_that_was_just_typed_stays():
    """Another program changes the line, while the person is between two words."""
    merged = merge_texts("bread and\n", "bread and \n", "BREAD and\n")
    assert merged.text == "BREAD and \n"
