"""The quick readers of the library's bytes agree with the strict parser."""

import random

import pytest

from crdt.yjs.document import BodyDocument
from crdt.yjs.library_state import added_deletes, read_state
from crdt.yjs.profile import BODY
from crdt.yjs.rewrite import new_deletes
from crdt.yjs.update import decode_state_vector, parse


@pytest.mark.parametrize("seed", range(4))
def test_states_and_new_deletions_are_those_of_the_parser(seed) -> None:
    """Deletions grow, join and begin anew, under ids of devices and derived ones."""
    rng = random.Random(seed)
    document, words, before = BodyDocument(2**40, []), ["wört"] * 80, b"\0"
    for _ in range(60):
        at = rng.randrange(len(words) + 1)
        words[at : at + rng.randrange(4)] = [f"{rng.random()}🙂"] * rng.randrange(3)
        text = " ".join(words)
        _ = document.put(text, "n") if rng.randrange(2) else document.replace(text)
        state = document.state_vector()
        after = document.difference(state)[1:]

        assert read_state(state) == document.clocks() == decode_state_vector(state)
        parsed = (parse(b"\0" + each, BODY).deletes for each in (after, before))
        assert added_deletes(after, before) == new_deletes(*parsed)
        before = after
