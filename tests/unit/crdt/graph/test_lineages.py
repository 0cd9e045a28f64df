"""Moves and tags join the nodes of one note, and nothing else does."""

import random

import pytest

from crdt.graph.lineages import (
    LINEAGE_RECORDS,
    LineageRecord,
    lineage_key,
    lineage_tags,
    lineages,
)
from crdt.graph.moves import PERSONAL, Move, NoteRef, recording
from crdt.read_model.moved_notes import read_moves, read_records
from tests.support.replicas.exchanging import running

KEY = lineage_key(b"the secret of a shared space")


def groups(moves, tagged=()):
    return {frozenset(each.notes) for each in lineages(moves, tagged)}


@pytest.mark.parametrize("seed", range(9))
def test_each_note_has_one_lineage_in_any_order_of_records(seed):
    """The notes use few keys again and again, and are moved from any of their nodes."""
    dice, moves, notes = random.Random(seed), [], [[] for _ in range(6)]
    for time_ms in range(60):
        nodes = dice.choice(notes)
        place = dice.choice((PERSONAL, "family")), dice.choice("abc")
        new = NoteRef(*place, (str(time_ms),))
        moves += [Move(time_ms, dice.choice(nodes), new)] if nodes else []
        nodes.append(new)
    dice.shuffle(moves)

    assert groups(moves) == {frozenset(each) for each in notes if len(each) > 1}


def test_a_node_that_two_devices_made_is_known_by_either_incarnation():
    """A record has those that its writer knew."""
    start, end = NoteRef(PERSONAL, "tea", ("a",)), NoteRef("club", "tea", ("d",))
    made, merged = (NoteRef("family", "tea", e) for e in (("b",), ("c", "b")))

    (found,) = lineages([Move(1, start, made), Move(2, merged, end)], ())

    assert found.notes == {start: 0, made: 1, merged: 0, end: 2}


def test_a_tag_joins_the_move_of_another_member():
    """A note with an unknown tag stays alone."""
    shared, own = NoteRef("family", "tea", ("a",)), NoteRef(PERSONAL, "tea", ("b",))
    theirs, other = NoteRef("club", "tea", ("c",)), NoteRef("club", "pot", ("d",))
    tags = lineage_tags(KEY, shared)
    tagged = (shared, tags, 0), (theirs, tags, 2), (other, ["0123"], 3)

    assert groups([Move(1, shared, own)], tagged) == {
        frozenset({shared, own, theirs}),
        frozenset({other}),
    }


def test_a_tag_needs_the_secret_of_its_space():
    """A later note with the same key has another one."""
    first, later = (NoteRef("family", "tea", (each,)) for each in "ab")
    keys = KEY, lineage_key(b"a guess")

    assert len({lineage_tags(key, e)[0] for key in keys for e in (first, later)}) == 4
    assert lineage_tags(KEY, first) == ["ee50b3c439ddb3bc"]


def test_a_members_records_never_count_as_moves():
    """Late changes follow only moves."""
    record = LineageRecord(1, "tea", ("a",), ("0123",))
    with running(1) as (here,):
        here.replica.apply(recording([record], LINEAGE_RECORDS), 1_000)
        read = here.replica.read_store

        assert read(lambda e: read_records(e, LINEAGE_RECORDS, LineageRecord)) == [
            record
        ]
        assert read(read_moves) == []
