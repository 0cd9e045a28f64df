"""A conflict follows its note to a successor whose text has changed."""

import msgspec
import pytest

from crdt.graph.records import Node
from crdt.merging.conflict_records import (
    ConflictRecord,
    ConflictText,
    by_name,
    with_side,
)
from crdt.merging.results import TextConflict
from daemon.spaces.moved_conflicts import NodeWithText, adoption

ONE, TWO = "Give 2 ml.\n", "Give 3 ml.\n"


def choices_in(text):
    """Return what each side of the adopted conflicts makes of a successor's text."""
    old = f"Shake it.\n{ONE}{TWO}"
    conflict = TextConflict(old.index(ONE), ONE + TWO, (ONE, TWO))
    records = by_name([ConflictText(old).record(conflict, "edits", "text")], 0)
    metadata = {name: each.as_json() for name, each in records.items()}
    note = NodeWithText(Node("Dose", "Dose", "thought", metadata, "", 0, 0, 1), old)
    adopted = adoption(note, "Dose", text, is_shared=False).records
    found = [
        ConflictText(text).find(msgspec.convert(e, ConflictRecord)) for e in adopted
    ]
    return [with_side(text, found, side) for side in (0, 1) if found]


@pytest.mark.parametrize("between", ["", "Rest.\n"])
def test_a_conflict_stays_open_while_the_successor_has_both_lines(between):
    """The merge of a late edit can put a line of the successor between them."""
    assert choices_in(f"Shake it.\n{ONE}{between}{TWO}") == [
        f"Shake it.\n{ONE}{between}",
        f"Shake it.\n{between}{TWO}",
    ]


def test_a_conflict_that_the_successor_has_settled_stays_behind():
    """One of its lines is gone."""
    assert choices_in(f"Shake it.\nRest.\n{TWO}") == []
