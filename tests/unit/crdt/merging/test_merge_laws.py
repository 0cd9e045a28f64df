"""The manual's laws of merging, on generated notes. A Markdown parser is the oracle."""

import os
import random
import re

import pytest

from crdt.merging.conflict_records import ConflictText, with_side
from crdt.merging.regions import merged_cleanly
from crdt.merging.text_merge import merge_texts
from tests.support.replicas.structured_notes import MARK, Author, markdown, places

SEEDS = range(int(os.environ.get("MERGE_SEEDS", "150")))
FAILED_ONCE = 331, 437, 493, 556, 1091, 1577, 1887, 2093, 2333


def conflicts_of_git(**options):
    """Yield a seed and three texts that git cannot merge."""
    for seed in (*SEEDS, *FAILED_ONCE):
        author = Author(seed)
        note = author.note()
        sides = [markdown(author.edited(note, **options)) for _ in range(2)]
        if merged_cleanly(markdown(note), *sides) is None:
            yield seed, markdown(note), sides


def test_two_sections_in_one_place_stay_whole():
    """With their empty lines, whatever lines they have in common."""
    for seed in SEEDS:
        author = Author(seed)
        note, one, two = author.note(), [author.section()], [author.section()]
        at = author.dice.randint(0, len(note))
        texts = [markdown(note[:at] + e + note[at:]) for e in ([], one, two, one + two)]
        assert merge_texts(*texts[:3])[:3] == (texts[3], None, ()), seed


def test_a_template_appears_once():
    """Both create the note, and each fills in some of its sections."""
    for seed in SEEDS:
        author = Author(seed)
        note = author.note() + author.note()
        owned = [(section, author.dice.randrange(3)) for section in note]
        sides = ([e[:1] if n == side else e for e, n in owned] for side in (0, 1))
        merged = merge_texts("", *map(markdown, sides))
        assert merged[:3] == (markdown(note), None, ()), seed


def test_independent_additions_are_no_conflict():
    """Each line is there once, where its author put it."""
    for seed, base, sides in conflicts_of_git(acts=["add"]):
        merged = merge_texts(base, *sides)
        wanted = places(sides[0]) | places(sides[1])
        assert not merged.conflicts, seed
        assert places(merged.text) == wanted, seed
        assert len(MARK.findall(merged.text)) == len(wanted), seed


def test_each_line_keeps_its_heading_and_its_kind():
    """Also beside edits, moves and removals. No new word is lost."""
    for seed, base, sides in conflicts_of_git():
        merged = merge_texts(base, *sides)
        one, two, found = map(places, (*sides, merged.text))
        assert all(e in (one.get(m), two.get(m)) for m, e in found.items()), seed
        assert one.keys() & two.keys() <= found.keys(), seed
        old, new = ({*re.findall(r"\w{5}", e)} for e in (base, "".join(sides)))
        assert all(word in merged.text for word in new - old), seed
        assert merged.conflicts or len(MARK.findall(merged.text)) == len(found), seed


def test_a_record_gives_its_conflict_back():
    """Wherever the passage has got to, and until it is edited."""
    count = 0
    for seed, base, sides in conflicts_of_git():
        text, _, conflicts, _ = merge_texts(base, *sides)
        for conflict in conflicts:
            record = ConflictText(text).record(conflict, "edits", "text")
            later = f"Above.\n{text}"
            found = ConflictText(later).find(record)
            for side in (0, 1):
                kept = with_side(text, [conflict], side)
                assert with_side(later, [found], side) == f"Above.\n{kept}", seed
            edited = text.replace(conflict.passage, conflict.passage.upper())
            assert ConflictText(edited).find(record) is None, seed
            count += 1
    assert count > 10


@pytest.mark.parametrize(
    "value",
    [
        "{}.{} ml",
        "{},{} €",
        "2026-{}-{}",
        "{}:{}",
        "v{}.4.{}",
        "10.{}.0.{}",
        "{} March 20{}",
        "March {}, 20{}",
        "{}. März 20{}",
        "{} de marzo de 20{}",
        "2026年{}月{}日",
        "+49 {} 555 {}",
        "{} {}0",
        "<img width={}.{}>",
        "ann{}@host{}.org",
        "https://example.org/{}?page={}",
        "[[Room {} of {}]]",
    ],
)
def test_no_value_appears_that_nobody_wrote(value):
    """Each side changes another part of it. Both lines stay, as a conflict."""
    dice = random.Random(value)
    for line in ("{}\n", "- [ ] Ask about {} today.\n", "It is **{}**, they say.\n"):
        a, b, c, d = dice.sample(range(10, 29), 4)
        base, *sides = (line.format(value.format(*e)) for e in ((a, b), (c, b), (a, d)))
        merged = merge_texts(base, *sides)
        assert merged.text == "".join(sides)
        assert [each.sides for each in merged.conflicts] == [tuple(sides)]


def test_any_lines_can_be_merged():
    """However broken their structure is, no new line is lost."""
    lines = (
        *("", "", "---", "```", "$$", "%%", "- ", "-", "|a|b|", "|-|-|", "|{}|x|", "|"),
        *(
            "# {}",
            "## a",
            "- {}",
            "- a",
            "  - a",
            "\t- {}",
            "> {}",
            "a: {}",
            "a:",
            "{}",
        ),
        *(
            "  id:: {}",
            "a {} b",
            "- [ ] a",
            "- [x] a",
            "[{}]",
            "b: [{}",
            " \r",
            "a b c",
        ),
    )
    for seed in range(len(SEEDS) * 5):
        dice = random.Random(seed)

        def some(most, dice=dice):
            chosen = dice.choices(lines, k=dice.randrange(most))
            return [each.format(f"m{dice.randrange(10**9)}") for each in chosen]

        base = some(12)
        sides = [[*base], [*base]]
        for side in sides * 3:
            at, to = (dice.randint(0, len(side)) for _ in range(2))
            taken, side[at : at + 2] = side[at : at + 2], some(3)
            side[to:to] = taken * dice.randrange(2)
        base, *sides = ("\n".join(each) for each in (base, *sides))
        text, other, conflicts, _ = merge_texts(base, *sides)
        kept = "\n".join((text, other or "", *("".join(e.sides) for e in conflicts)))
        old, one, two, found = ({*MARK.findall(e)} for e in (base, *sides, kept))
        assert (one | two) - old <= found, seed
        assert all(f"{text}\r\n".startswith(e[1].rstrip(), e[0]) for e in conflicts)
