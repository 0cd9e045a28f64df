"""A device that gets the same edits in a checkpoint and in envelopes undoes none."""

from itertools import product

import pytest

from tests.support.replicas.exchanging import (
    check_equal,
    checkpoint_of,
    give,
    missing,
    running,
    settle,
)
from tests.support.replicas.replicas import content
from tests.unit.crdt.replica.test_late_edits import conflicts, install
from tests.unit.crdt.replica.test_merged_versions import put, text_of

NOTE = "# Shop\n\n{}\n# Garden\n\nRake.\n".format
LISTS = ("rye\nsalt\n", "rye\neggs\nsalt\n", "salt\n")
OWN_LINE = "Mow.\n"


def receive_all_but_the_end(giver, taker):
    taker.replica.install_checkpoint_parts(checkpoint_of(giver)[:-1], taker.now_ms)


@pytest.mark.parametrize(
    ("sender", "delivered", "rest"), [(0, 1, install), (1, 0, install), (1, 1, give)]
)
@pytest.mark.parametrize("notes", ["known", "edited", "new"])
def test_envelopes_that_arrive_during_a_checkpoint(notes, sender, delivered, rest):
    """Each note has another sequence of three edits, none of them concurrent."""
    edits = {f"n{at}": each for at, each in enumerate(product(LISTS, repeat=3))}
    with running(3) as devices:
        desk, laptop, late = devices
        for key in edits:
            put(desk, key, NOTE(LISTS[0]))
        settle(devices[:2] if notes == "new" else devices)
        own = OWN_LINE * (notes == "edited")
        for key in edits if own else ():
            put(late, key, NOTE(LISTS[0]) + own)
        put(late, "other", "Unrelated.")
        envelopes = []
        for step, author in enumerate((desk, laptop, desk)):
            for key, lists in edits.items():
                put(author, key, NOTE(lists[step]))
            settle(devices[:2])
            envelopes.append(missing(author, late))

        receive_all_but_the_end(devices[sender], late)
        late.replica.receive_envelopes(envelopes[delivered], late.now_ms)
        rest(devices[sender], late)
        settle(devices)

        check_equal(devices)
        texts = {key: text for key, (_, text, *_) in content(desk).nodes.items()}
        assert texts.pop("other") == "Unrelated."
        assert texts == {key: NOTE(lists[-1]) + own for key, lists in edits.items()}
        assert conflicts(desk) == []


def test_an_edit_can_build_on_an_envelope_that_a_checkpoint_covered():
    """Its author never saw that checkpoint, so the envelope is its merge base."""
    with running(3) as devices:
        desk, laptop, late = devices
        put(desk, "n", NOTE(LISTS[0]))
        settle(devices)
        put(late, "n", NOTE(LISTS[0]) + OWN_LINE)
        put(laptop, "other", "Unrelated.")
        put(desk, "n", NOTE(LISTS[1]))
        give(desk, laptop)
        receive_all_but_the_end(laptop, late)
        put(desk, "n", NOTE(LISTS[2]))
        settle(devices)

        assert text_of(desk, "n") == NOTE(LISTS[2]) + OWN_LINE
        assert conflicts(desk) == []
