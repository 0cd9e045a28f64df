"""The check doubts what says something else than its authors, and nothing more."""

import ast
import random
from itertools import permutations
from pathlib import Path

import pytest

from crdt.merging import (
    checked_lines,
    checked_places,
    checked_words,
    merge_check,
    text_merge,
)
from crdt.merging.conflict_records import with_side
from crdt.merging.merge_check import doubtful_lines
from crdt.merging.regions import merged_cleanly
from crdt.merging.results import MergedText
from crdt.merging.text_merge import merge_texts
from tests.support.replicas.ledger_notes import EDITS, LedgerNote
from tests.support.work import lines_run


def menu(*dishes):
    """Return a section for each dish, which may be `name:allergen`."""
    pairs = (each.partition(":")[::2] for each in dishes)
    return "\n".join(
        f"## {a}\n\nAllergens: {b or 'none'}\nOrdered: no\n" for a, b in pairs
    )


def days(*names):
    """Return a task for each day; that of a day in capitals is done."""
    return "".join(f"- {e.title()}\n  - [{' x'[e.isupper()]}] run\n" for e in names)


def jobs(*names):
    return "\n".join(f"## {each}\n\n{each} comes.\n\n{each} asks.\n" for each in names)


SOUP = menu("Soup", "Salad", "Cake"), menu("Salad", "Cake", "Soup")
WRONG_IN_GIT = {
    "an edit of a moved section": (
        *SOUP,
        menu("Soup:peanuts", "Salad", "Cake"),
        menu("Salad", "Cake", "Soup:peanuts"),
    ),
    "a deletion in a moved section": (
        *SOUP,
        SOUP[0].replace("Allergens: none\n", "", 1),
        "".join(SOUP[1].rsplit("Allergens: none\n", 1)),
    ),
    "a tick below moved items": (
        days("mon", "tue", "wed"),
        days("wed", "tue", "mon"),
        days("mon", "tue", "WED"),
        days("WED", "tue", "mon"),
    ),
    "a section that both move": (
        jobs(*"ABC"),
        jobs(*"BAC"),
        jobs(*"BCA"),
        jobs(*"BAC"),
    ),
}


@pytest.mark.parametrize("case", WRONG_IN_GIT)
def test_an_edit_follows_its_section(case):
    """Git's result, if it has one, is doubted. The right one is not."""
    *texts, wanted = WRONG_IN_GIT[case]
    clean = merged_cleanly(*texts)

    assert clean is None or doubtful_lines(*texts, clean)
    assert merge_texts(*texts)[:3] == (wanted, None, ())


def test_a_tick_does_not_pass_to_a_new_copy_of_a_template():
    """One side removes the oldest day and adds another. The other ticks the oldest."""
    texts = days("mon", "tue"), days("tue", "wed"), days("MON", "tue")

    merged = merge_texts(*texts)

    assert merged.text.count("[x]") == 1
    assert days("MON") in merged.text
    assert merged.conflicts


@pytest.mark.parametrize(
    ("base", "one", "two", "merged", "doubts"),
    [
        (
            "Give 2.0 ml now\n",
            "Give 2.5 ml now\n",
            "Give 3.0 ml now\n",
            "Give 3.5 ml now\n",
            [[0]],
        ),
        ("- [ ] a b c\n", "- [ ] a b d\n", "- [x] a b c\n", "- [x] a b d\n", [[0]]),
        (
            "- [ ] a b c d\n",
            "- [ ] a b c e\n",
            "- [x] a b c d\n",
            "- [x] a b c e\n",
            [],
        ),
        ("a\nb\n", "b\n", "a\nb\nc\n", "a\nb\nc\n", [[0]]),
        ("a\n", "a\nb\n", "c\na\n", "b\nc\na\nb\n", [[0, 3]]),
        ("# A\na\n", "# A\na\nb\n", "# A\na\n# C\n", "# A\na\n# C\nb\n", [[3]]),
        ("# A\nx\n", "# A\nx\nb\n", "# C\nx\n", "# C\nx\nb\n", []),
        ("- a\n- b\n", "- a\n  - c\n- b\n", "- b\n- a\n", "- b\n  - c\n- a\n", [[1]]),
        ("a\n", "a\n```\n# b\n```\n", "a\nc\n", "a\n```\n# b\n```\nc\n", []),
    ],
    ids=[
        *("a new value", "a replaced task", "an edited task", "a deleted line is back"),
        *("twice", "another heading", "a renamed heading", "another item", "code"),
    ],
)
def test_each_rule(base, one, two, merged, doubts):
    """Whatever made the result, and with any line ends."""
    for end in ("\n", "\r\n"):
        texts = (each.replace("\n", end) for each in (base, one, two, merged))
        assert doubtful_lines(*texts) == doubts


def test_a_doubtful_result_becomes_a_conflict_of_its_passage(monkeypatch):
    """Each side is that passage as its author has it, and other edits stay."""
    base, one, two, _ = (
        f"Top\n\n{e}\n# End\n" for e in WRONG_IN_GIT["an edit of a moved section"]
    )
    texts = base, f"{one}Later\n", f"Sooner\n{two}"
    wrong = MergedText(merged_cleanly(*texts))
    monkeypatch.setattr(text_merge, "_candidates", lambda *_: [wrong])

    text, _, conflicts, _ = merge_texts(*texts)

    kept = [with_side(text, conflicts, side) for side in (0, 1)]
    assert kept == [f"Sooner\n{each}Later\n" for each in (one, two)]


@pytest.mark.parametrize("seed", range(6))
def test_two_sides_break_no_law_without_a_conflict(seed):
    """The ledger of the authors is the oracle, not the check."""
    dice = random.Random(seed)
    for number in range(40):
        note = LedgerNote(dice, 1 + number % 3)
        sides = [note.first] * 2
        for side in (0, 1) * dice.randint(1, 3):
            sides[side] = note.edited(sides[side], dice.choice(EDITS))
        text, _, conflicts, _ = merge_texts(note.first, *sides)
        shown = " ".join(" ".join((each.passage, *each.sides)) for each in conflicts)
        assert not [*note.broken_laws(text, shown)], (note.first, *sides, text)


def test_the_check_takes_linear_work():
    """Also if both sides edit every line, and the lines are alike."""
    work = []
    for count in (100, 400):
        line = "- {} the old mill number {} grinds {}\n".format
        texts = (
            "".join(line(a, at, b) for at in range(count))
            for a, b in (("", "rye"), ("see", "rye"), ("", "oats"), ("see", "oats"))
        )
        lines, doubts = lines_run(doubtful_lines, *texts)
        assert doubts == []
        work.append(lines)
    assert work[1] < 5 * work[0]


def test_the_check_imports_nothing_of_the_merge():
    """A mistake that both share would go unnoticed."""
    own = {
        e.__name__: e
        for e in (merge_check, checked_lines, checked_places, checked_words)
    }
    for module in own.values():
        tree = ast.parse(Path(module.__file__).read_text(encoding="utf-8"))
        imported = {e.module for e in ast.walk(tree) if isinstance(e, ast.ImportFrom)}

        assert {e for e in imported if e.startswith("crdt.merging")} <= own.keys()


TASK = "- [{}] Descale the kettle 🔁 every month when done 📅 2031-{}\n".format


def completed(day, *, is_next_above):
    """Return a recurring task as Obsidian's Tasks leaves it when it is completed."""
    lines = TASK(" ", f"04-{day:02}"), TASK("x", f"03-03 ✅ 2031-03-{day:02}")
    return "".join(lines if is_next_above else lines[::-1])


@pytest.mark.parametrize("is_next_above", [False, True])
def test_a_task_that_both_complete_gets_no_line_that_nobody_wrote(is_next_above):
    """On each side, both of its lines resemble the old one."""
    for days in permutations((1, 3, 4, 31), 2):
        sides = [completed(each, is_next_above=is_next_above) for each in days]

        merged = merge_texts(TASK(" ", "03-03"), *sides)

        assert {*merged.text.splitlines()} == {*"".join(sides).splitlines()}
        assert merged.conflicts


def test_a_join_with_the_less_likely_of_two_heirs_is_doubted():
    """It says that next month's task is done."""
    sides = [completed(each, is_next_above=True) for each in (3, 4)]
    joined = TASK("x", "04-03 ✅ 2031-03-04")
    text = TASK(" ", "04-04") + joined + TASK("x", "03-03 ✅ 2031-03-03")

    assert doubtful_lines(TASK(" ", "03-03"), *sides, text)
