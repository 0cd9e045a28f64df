"""Wrapping, list markers and the labels of footnotes are no edits."""

import os
import random
import re

import pytest

from crdt.merging.conflict_records import ConflictText, with_side
from crdt.merging.merge_check import doubtful_lines
from crdt.merging.text_merge import merge_texts
from tests.support.replicas.prose import (
    WORDS,
    edited,
    flat,
    numbered,
    sentence,
    wrapped,
)

SEEDS = range(int(os.environ.get("MERGE_SEEDS", "150")))
STARTS = [("", ""), ("- ", "  "), ("> ", "> "), ("1. ", "   "), ("> - ", ">   ")]


def both_orders(base, one, two):
    return merge_texts(base, one, two), merge_texts(base, two, one)


def test_edits_of_different_sentences_merge_however_they_are_wrapped():
    """In paragraphs, items and quotes. The width and all other bytes stay."""
    conflicts = too_wide = 0
    for seed in SEEDS:
        dice = random.Random(seed)
        width, start = dice.choice([50, 72, 80, 100]), dice.choice(STARTS)
        base = [sentence(dice) for _ in range(dice.randint(3, 7))]
        one, two, both = [*base], [*base], [*base]
        for side, at in zip((one, two), dice.sample(range(len(base)), 2), strict=True):
            side[at] = both[at] = edited(base[at], dice)
        other = wrapped(flat([sentence(dice) for _ in range(3)]), 40)
        end = dice.choice(["\n", "\r\n"])

        def note(sentences, other=other, width=width, start=start, end=end):
            own = wrapped(flat(sentences), width, start)
            return f"# Roof\n\n{other}\n{own}\nEnd.".replace("\n", end)

        merged = merge_texts(note(base), note(one), note(two))

        if merged.conflicts:
            conflicts += 1
            continue
        words = [re.sub(r"(?m)^> ", "", e).split() for e in (merged.text, note(both))]
        assert words[0] == words[1], seed
        assert merged.text.startswith(
            f"# Roof\n\n{other}\n{start[0]}".replace("\n", end)
        )
        assert merged.text.endswith(f".{end}{end}End."), seed
        too_wide += max(map(len, merged.text.splitlines())) > width
        assert merged.text.count("\n") == merged.text.count(end), seed
    assert conflicts <= 0.02 * len(SEEDS)
    assert too_wide <= 0.01 * len(SEEDS)  # nobody has moved a word to another line


ROOF = (
    "The roofer came on Monday and looked at the north side. He says that the tiles are"
    " sound, but the gutter must be replaced before the winter. The offer is 900 euros,"
    " and we have to answer within two weeks. The neighbour wants to share the"
    " scaffold."
)
LONGER = ROOF.replace("roofer came", "roofer from the next village came")


def test_each_side_of_a_conflict_is_a_paragraph_that_somebody_wrote():
    """Choosing it gives that side's bytes, also from the stored record."""
    sides = LONGER.replace("900", "950"), ROOF.replace("900", "1,200")
    base, one, two = (f"Above.\n\n{wrapped(e)}\nBelow.\n" for e in (ROOF, *sides))

    text, _, (conflict,), _ = merge_texts(base, one, two)

    within = ConflictText(text)
    found = within.find(within.record(conflict, "edits", "text"))
    assert [with_side(text, [found], side) for side in (0, 1)] == [one, two]


def test_a_paragraph_that_is_only_wrapped_anew_takes_an_edit_or_a_deletion():
    """A formatter's work is no edit that would bring it back."""
    base, narrow = f"Above.\n\n{wrapped(ROOF)}", f"Above.\n\n{wrapped(ROOF, 50)}"
    for other in (f"Above.\n\n{wrapped(LONGER)}", "Above.\n"):
        for merged in both_orders(base, narrow, other):
            assert merged[:3] == (other, None, ())
    for merged in both_orders(base, narrow, base.replace("Above", "Over")):
        assert merged[:3] == (narrow.replace("Above", "Over"), None, ())


def test_a_long_line_that_one_side_wraps_gets_that_width():
    """Both have edited it, and the other side has left it as one line."""
    one, two = ROOF.replace("900", "950"), ROOF.replace("Monday", "a wet Monday")
    both = two.replace("900", "950")

    for merged in both_orders(f"{ROOF}\n", wrapped(one, 72), f"{two}\n"):
        assert (merged.text.split(), merged.conflicts) == (both.split(), ())
        assert max(map(len, merged.text.splitlines())) <= 72


@pytest.mark.parametrize(
    "kept",
    [
        "Ask Bob.\nAsk Cleo, too.\n",
        "Two spaces  \nend a line\\\nand so does that\n",
        "```\ncode that is\nnot wrapped\n```\n",
        "| a | b |\n|---|---|\n| c | d |\n",
    ],
)
def test_deliberate_breaks_stay_beside_a_rewrapped_paragraph(kept):
    """They stand directly above it."""
    other = ROOF.replace("The neighbour", "The friendly old neighbour")
    base, one, two = (kept + wrapped(each) for each in (ROOF, LONGER, other))

    merged = merge_texts(base, one, two)

    both = LONGER.replace("The neighbour", "The friendly old neighbour")
    assert merged.text.startswith(kept)
    assert (merged.text.split(), merged.conflicts) == (f"{kept} {both}".split(), ())


def test_wrapping_breaks_no_link_and_begins_no_list():
    """Wherever the merged words would put the end of a line."""
    for count in range(40):
        middle = "see [[The old mill]] - and 1. of `a b c` # or > that"
        text = f"Start here {'x ' * count}{middle} {ROOF}"
        texts = (
            text,
            text.replace("Start", "Do start"),
            text.replace("here", "now here"),
        )
        whole = [re.sub(r" (?=old|mill|[-#>bc]|1\.)", "\0", each) for each in texts]
        base, one, two = (wrapped(each, 50).replace("\0", " ") for each in whole)

        merged = merge_texts(base, one, two).text

        assert "[[The old mill]]" in merged
        assert not re.search(r"(?m)^([-#>]|1\.) ", merged), count


def test_lines_that_nobody_wrapped_stay_lines():
    """One is split, and both sides add one."""
    base = "Call the roofer about the gutter and the tiles\nBuy paint\nSand the fence\n"
    one = f"{base.replace('gutter and', 'gutter\nand')}Order wood\n"

    merged = merge_texts(base, one, f"{base}Pay the bill\n")

    assert merged[:3] == (f"{one}Pay the bill\n", None, ())


def test_renumbered_lists_merge_by_their_items():
    """Each side adds, removes or edits other steps. The result counts from 1."""
    for seed in SEEDS:
        dice = random.Random(seed)
        steps = [" ".join(sentence(dice)) for _ in range(dice.randint(4, 12))]
        one, two, both = ([[each] for each in steps] for _ in range(3))
        places = dice.sample(range(0, len(steps), 2), 2)
        for side, at in zip((one, two), places, strict=True):
            new = " ".join(sentence(dice))
            choices = [], [new, steps[at]], [f"{steps[at]} today"]
            side[at] = both[at] = dice.choice(choices)
        texts = [
            numbered(*(e for own in side for e in own)) for side in (one, two, both)
        ]

        merged = merge_texts(numbered(*steps), *texts[:2])

        assert merged[:3] == (texts[2], None, ()), seed


@pytest.mark.parametrize(
    ("base", "one", "two", "merged"),
    [
        (
            "* [ ] milk\n* [ ] eggs\n* [ ] tea\n",
            "- [x] milk\n- [ ] eggs\n- [ ] tea\n",
            "- [ ] milk\n- [ ] eggs\n- [x] tea\n",
            "- [x] milk\n- [ ] eggs\n- [x] tea\n",
        ),
        (
            "* milk\n* eggs\n* tea\n\nAnd:\n\n+ salt\n\n```\n* code\n```\n* * *\n",
            "- milk\n- eggs\n- tea\n\nAnd:\n\n+ salt\n\n```\n* code\n```\n* * *\n",
            "* milk\n* jam\n* eggs\n\nAnd:\n\n+ salt\n\n```\n* code\n```\n* * *\n",
            "- milk\n- jam\n- eggs\n\nAnd:\n\n+ salt\n\n```\n* code\n```\n* * *\n",
        ),
        (
            "1) Mix\n   1. flour\n   2. salt\n2) Bake\n",
            "1) Shop\n2) Mix\n   1. flour\n   2. salt\n3) Bake\n",
            "1) Mix\n   1. water\n   2. flour\n   3. salt\n2) Bake\n",
            "1) Shop\n2) Mix\n   1. water\n   2. flour\n   3. salt\n3) Bake\n",
        ),
        (
            "1. Mix\n2. Bake\n\nThen:\n\n1. Eat\n1. Rest\n",
            "1. Shop\n2. Mix\n3. Bake\n\nThen:\n\n1. Eat\n1. Rest\n",
            "1. Mix\n2. Bake\n\nThen:\n\n1. Eat\n1. Sit\n1. Rest\n",
            "1. Shop\n2. Mix\n3. Bake\n\nThen:\n\n1. Eat\n1. Sit\n1. Rest\n",
        ),
    ],
)
def test_markers_are_no_content(base, one, two, merged):
    """New items get a list's new bullet. Other lists, code and rules keep theirs."""
    for each in both_orders(base, one, two):
        assert each[:3] == (merged, None, ())


def test_a_date_is_no_list_number():
    """Two different days are a conflict, also beside a renumbered list."""
    base, one, two = (f"{day}. Mai 2026 beim Arzt\n\nDann:\n\n" for day in (3, 4, 5))

    merged = merge_texts(
        base + numbered("a", "b"),
        one + numbered("c", "a", "b"),
        two + numbered("a", "b"),
    )

    assert [each.sides for each in merged.conflicts] == [(one[:22], two[:22])]


def test_a_conflict_in_a_renumbered_list_leaves_right_numbers():
    """Whichever side is kept."""
    base = numbered("Mix it", "Wait 10 minutes", "Bake it")
    one = numbered("Go shopping", "Mix it", "Wait 20 minutes", "Bake it")

    merged = merge_texts(base, one, base.replace("10", "30"))

    kept = [with_side(merged.text, merged.conflicts, side) for side in (0, 1)]
    assert kept == [one, one.replace("20", "30")]


def sources(text):
    """Return the definitions that each sentence cites."""
    return {
        sentence: {*re.findall(rf"(?m)^{re.escape(label)}: (.*)", text)}
        for sentence, label in re.findall(r"(?m)^(\w+ \w+)\.(\[\^\w+\])", text)
    }


def with_footnotes(cited):
    """Write sentences and their sources, numbered in the order of their first use."""
    books = [*dict.fromkeys(filter(None, cited.values()))]
    labels = {book: f"[^{number}]" for number, book in enumerate(books, 1)}
    body = "".join(f"{e}.{labels.get(book, '')}\n\n" for e, book in cited.items())
    return f"{body}`[^1]`\n\n" + "".join(f"{labels[e]}: {e}\n" for e in books)


def test_a_citation_keeps_its_source():
    """Each side cites an old or a new book, and numbers its footnotes anew."""
    for seed in SEEDS:
        dice = random.Random(seed)
        books = [f"{each} handbook of {each}s" for each in dice.sample(WORDS[13:], 5)]
        base = {f"Bees {each}": None for each in WORDS[13:21]}
        old, new = (places := dice.sample([*base], 5))[:3], places[3:]
        base |= dict(zip(old, books[: dice.randrange(4)], strict=False))
        one, two = (base | {each: dice.choice(books)} for each in new)
        wanted = {e: {one[e] or two[e]} for e in base if one[e] or two[e]}

        merged = merge_texts(*map(with_footnotes, (base, one, two)))

        assert (sources(merged.text), merged.conflicts) == (wanted, ()), seed
        assert "`[^1]`" in merged.text


def test_the_check_sees_the_order_of_words():
    """A word that has changed places with its neighbour is doubted."""
    base = "Answer in two weeks. The neighbour wants to share it.\n"
    one, two = base.replace("Answer", "Reply"), base.replace("The", "The new")

    assert not doubtful_lines(base, one, two, one.replace("The", "The new"))
    assert doubtful_lines(base, one, two, one.replace("The", "new The")) == [[0]]


@pytest.mark.parametrize(
    ("base", "is_conflict"), [("# Cat\n", True), ("# Cat\nThe dose is 1 ml\n", False)]
)
def test_two_values_of_one_line_are_a_conflict(base, is_conflict):
    """Unless the note has such lines already, as a log does."""
    one, two = (
        f"{base}The dose is 2 ml\nFeed her\n",
        f"{base}Feed her\nThe dose is 3 ml\n",
    )

    merged = merge_texts(f"{base}Feed her\n", one, two)

    kept = [with_side(merged.text, merged.conflicts, side) for side in (0, 1)]
    assert kept == ([one, two] if is_conflict else [merged.text] * 2)
