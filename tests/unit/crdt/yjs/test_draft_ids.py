"""A document that serves many changes behaves like a new one for each."""

import random

import pytest

from crdt.errors import PeerError
from crdt.yjs.document import BodyDocument
from crdt.yjs.profile import STRING
from crdt.yjs.rewrite import encode_deletes
from crdt.yjs.structs import HAS_LEFT, HAS_RIGHT
from crdt.yjs.varint import encode_number

WORDS = ("tea", "pot", "é", "红", "\U0001f600", "\n", "- [ ]", "a\U0001f601b")


def edited(rng, words):
    """Append, or replace and delete words in up to more places than get own ids."""
    words = [*words]
    for _ in range(rng.choice((1, 1, 1, 2, 5, 80))):
        at = rng.choice((len(words), rng.randint(0, len(words))))
        words[at : at + rng.choice((0, 0, 1, 3))] = rng.choices(
            WORDS, k=rng.choice((0, 1, 2, 3))
        )
    return words


@pytest.mark.parametrize("seed", range(8))
def test_a_reused_draft_gives_the_bytes_of_a_new_one(seed):
    """Else equal edits on two devices would be there twice."""
    rng, words, kept = random.Random(seed), ["tea"] * 200, BodyDocument(1, [])
    for _ in range(40):
        new = BodyDocument(1, [kept.snapshot()] if kept.clocks() else [])
        text = " ".join(words := edited(rng, words))
        assert kept.put(text, "note") == new.put(text, "note")
        assert kept.text() == text
        assert kept.clocks() == BodyDocument(1, [kept.snapshot()]).clocks()


def insertion(client, clock, left, right, deletes=None):
    info = STRING | (HAS_LEFT if left else 0) | (HAS_RIGHT if right else 0)
    head = b"".join(map(encode_number, (1, 1, client, clock)))
    neighbours = b"".join(map(encode_number, (*(left or ()), *(right or ()))))
    return head + bytes([info]) + neighbours + b"\2xy" + encode_deletes(deletes or {})


@pytest.mark.parametrize(
    ("update", "is_regular"),
    [
        (insertion(7, 6, (7, 2), (7, 3)), True),
        (insertion(7, 6, (7, 5), None, {7: [(0, 2)]}), True),
        (insertion(7, 6, (7, 0), (7, 4)), False),  # far apart
        (insertion(7, 6, (7, 5), (7, 1)), False),  # in the wrong order
        (insertion(7, 5, (7, 4), None), False),  # partly known
        (b"\1\1\7\6\x0a\3\0", False),  # skips clocks
    ],
)
def test_only_what_a_client_could_write_is_regular(update, is_regular):
    """The others are applied, too."""
    document = BodyDocument(1, [BodyDocument(7, []).replace("abcdef")])
    document.apply(update, [7])
    assert document.regular_updates == ([update] if is_regular else None)


@pytest.mark.parametrize("seed", range(4))
def test_regular_updates_with_random_neighbours_leave_a_sound_document(seed):
    """It equals one that is loaded for each update."""
    rng = random.Random(seed)
    kept, taken = BodyDocument(1, [BodyDocument(7, []).replace("abcdef")]), 0
    for _ in range(150):
        snapshot, clocks = kept.snapshot(), kept.clocks()
        author, client, other = rng.choices([*clocks], k=3)
        author = rng.choice((author, rng.randrange(2, 12)))
        at, gone = rng.randrange(clocks[client]), rng.randrange(clocks[other])
        right = rng.choice((None, (client, at + 1), (other, gone)))
        deletes = rng.choice(({}, {other: [(gone, gone + 1)]}))
        update = insertion(author, clocks.get(author, 0), (client, at), right, deletes)
        kept.begin_change()
        try:
            kept.apply(update, [author])
        except PeerError:
            kept.regular_updates = None
        if kept.regular_updates is None:
            kept = BodyDocument(1, [snapshot])
            continue
        new, taken = BodyDocument(1, [snapshot]), taken + 1
        new.apply(update, [author])
        assert (kept.text(), kept.clocks()) == (new.text(), new.clocks())
        assert kept.clocks() == BodyDocument(1, [kept.snapshot()]).clocks()
    assert taken > 30
