"""No save takes back a change unnoticed, unless it shows that it has seen it."""

import ast
import json
import os
import random
from pathlib import Path

import pytest

from crdt.merging import save_check
from crdt.merging.save_check import unseen_base, unseen_canvas
from tests.support.replicas.prose import edited, flat, numbered, sentence, wrapped

SEEDS = range(int(os.environ.get("MERGE_SEEDS", "300")))


def changed(sentences, at, dice):
    """Edit, delete or add a sentence."""
    choices = [edited(sentences[at], dice)], [], [sentences[at], sentence(dice)]
    return dice.choice([choices[0], *choices])


def stories():
    """Yield a text, a change that arrives, a stale save, and a fresh one."""
    for seed in SEEDS:
        dice = random.Random(seed)
        base = [sentence(dice) for _ in range(dice.randint(4, 9))]
        old, new, stale, fresh = ([[each] for each in base] for _ in range(4))
        theirs, own = dice.sample(range(len(base)), 2)
        new[theirs] = fresh[theirs] = changed(base, theirs, dice)
        stale[own] = fresh[own] = dice.choice([changed(base, own, dice), old[own]])
        write = dice.choice(
            [flat, lambda e: wrapped(flat(e)), lambda e: numbered(*map(" ".join, e))]
        )
        versions = old, new, stale, fresh
        yield seed, *(write([e for own in each for e in own]) for each in versions)


def test_a_stale_save_is_found_however_it_is_laid_out():
    """Also an unchanged old text."""
    for seed, old, new, stale, _ in stories():
        assert unseen_base(stale, new, [old]) == old, seed


def test_a_save_with_the_change_is_quiet():
    """Whatever else it changes."""
    for seed, old, new, _, fresh in stories():
        assert unseen_base(fresh, new, [old]) is None, seed


OLD = "The key is not with Ann.\nThe offer is 900 euros.\n"
CALL, BUY = "Call the roofer on Monday.\n", "Buy a ladder for the back.\n"
RENT = "Our rent for May is 900.\n"


@pytest.mark.parametrize(
    ("former", "held", "saved", "base"),
    [
        ([OLD], OLD + CALL + BUY, OLD + BUY, None),
        ([OLD], OLD + CALL, OLD + CALL.replace("Monday", "Friday"), None),
        ([OLD], OLD.replace("900", "950"), OLD.replace("900", "990"), None),
        ([OLD], OLD.replace("900", "950"), f"{OLD.replace('900', '9')}{RENT}", None),
        ([OLD], OLD.replace("900", "950") + CALL, OLD + CALL, None),
        ([OLD], OLD.replace("\n", "\n\n"), OLD, None),
        ([OLD, OLD + CALL], OLD + BUY, OLD + BUY + "More.\n", None),
        ([OLD], OLD + CALL, OLD + BUY, OLD),
        ([OLD], OLD.replace(" not", ""), OLD.replace("Ann", "Bob"), OLD),
        ([OLD, OLD + CALL], OLD + CALL + BUY, f"Roof\n{OLD}{CALL}", OLD + CALL),
        ([OLD, OLD + CALL], OLD + CALL + BUY, f"Roof\n{OLD}", OLD),
        (["- [ ] a\n"], "- [x] a\n", "- [ ] a\n- [ ] b\n", "- [ ] a\n"),
        (
            ["屋根は古い。\n"],
            "屋根は古くない。\n",
            "家の屋根は古い。\n",
            "屋根は古い。\n",
        ),
    ],
)
def test_only_what_is_taken_back_without_a_sign_of_it_counts(former, held, saved, base):
    """People delete and revert what they have just read, and set third values."""
    assert unseen_base(saved, held, former) == base


def canvas(**cards):
    return json.dumps(
        {"nodes": [{"id": e, "type": "text", "x": x} for e, x in cards.items()]}
    ).encode()


@pytest.mark.parametrize(
    ("held", "saved", "is_stale"),
    [
        (canvas(a=0, b=1), canvas(a=0, c=1), True),
        (canvas(a=0, b=1), canvas(a=0), True),
        (canvas(a=5), canvas(a=0, c=1), True),
        (canvas(), canvas(a=0, c=1), True),
        (canvas(a=5), canvas(a=7), False),
        (canvas(a=0, b=1, c=2), canvas(a=0, c=2), False),
        (canvas(a=0, b=1), canvas(a=3, b=4), False),
    ],
)
def test_a_canvas_is_checked_by_its_cards(held, saved, is_stale):
    """The save's own new card has the same words, and proves nothing."""
    assert bool(unseen_canvas(saved, held, [canvas(a=0)])) == is_stale


def test_the_check_shares_no_code_with_the_guess():
    """A mistake that both share would go unnoticed."""
    tree = ast.parse(Path(save_check.__file__).read_text(encoding="utf-8"))
    imported = {e.module for e in ast.walk(tree) if isinstance(e, ast.ImportFrom)}

    assert not [each for each in imported if each.startswith(("crdt", "daemon"))]


def test_a_third_value_may_have_any_length() -> None:
    """It is the person's choice, unless the change has also added words elsewhere."""
    old, new = "Ask [[baker]]\n\nLater.\n", "Ask [[village shop]]\n\nLater.\n"
    saved = "Ask [[river people]] about the flour.\n\nLater.\n"
    assert unseen_base(saved, new, [old]) is None
    assert unseen_base(saved, new.replace("Later", "Not much later"), [old]) == old
