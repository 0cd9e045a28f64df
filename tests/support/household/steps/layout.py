"""Steps in which two people's editors wrap a paragraph or renumber a list.

The model knows only lines, so each step checks its own note, and then deletes it.
"""

from tests.support.household.laws import require
from tests.support.household.model import conflicts_of
from tests.support.household.steps.weights import step
from tests.support.replicas.prose import edited, flat, numbered, sentence, wrapped


def _write_apart(house, one, dice, write, change):
    """Two computers each `change` another sentence, and lay the text out anew."""
    house.rest()
    other, path = house.other(one), f"{house.pick_folder(one, dice)}/layout.md"
    base = [[sentence(dice)] for _ in range(7)]

    def text(parts):
        return write([each for part in parts for each in part])

    (one.vault / path).write_text(text(base))
    one.scan()
    house.let_arrive()
    one.set_apart(is_apart=True)
    both = [*base]
    for each, at in zip((one, other), dice.sample((0, 2, 4, 6), 2), strict=True):
        own = [*base]
        own[at] = both[at] = change(base[at][0])
        (each.vault / path).write_text(text(own))
        each.scan()
    one.set_apart(is_apart=False)
    house.let_arrive()
    for each in (one, other):
        found = each.files()[path]
        require(found.split() == text(both).split(), "text: layout is an edit", found)
        listed = conflicts_of(path, house.conflicts(each))
        require(not listed, "quiet: a needless conflict", listed)
    (one.vault / path).unlink()
    one.scan()
    house.let_arrive()


@step(0)
def wrap_paragraph(house, one, dice):
    _write_apart(
        house, one, dice, lambda e: wrapped(flat(e)), lambda e: [edited(e, dice)]
    )


@step(0)
def renumber_list(house, one, dice):
    _write_apart(
        house,
        one,
        dice,
        lambda e: numbered(*map(" ".join, e)),
        lambda e: dice.choice([[], [sentence(dice), e]]),
    )
