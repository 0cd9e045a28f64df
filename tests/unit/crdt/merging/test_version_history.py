"""Devices agree on a merge, also if their histories of a text differ."""

import pytest

from crdt.ids import NodeKey
from crdt.merging.conflict_records import with_alternative
from crdt.merging.results import MergedText, TextConflict
from crdt.merging.version_history import TextHistory
from crdt.yjs.document import BodyDocument
from crdt.yjs.merges import merge_update
from crdt.yjs.versions import Version, VersionKind

KEY = NodeKey("mill")
OWN, OTHER, SPLIT = 0, 1, 2


def test_a_merge_is_accepted_that_does_not_name_a_split_device():
    """No envelope names a split device. Else both sides correct each other for ever."""
    here, there = BodyDocument(1, []), BodyDocument(2, [])
    first = here.put("written on phone, ", KEY)
    own = here.put("written on phone, built on by laptop", KEY)
    there.put("written on copy, built on by desk", KEY)
    there.apply(here.snapshot(), None)
    checkpoint = there.snapshot()
    merged = "written on copy, built on by desk\nwritten on phone, built on by laptop"

    outcome = TextHistory(
        [
            Version(SPLIT, 2, VersionKind.WHOLE, None, first),
            Version(OWN, 1, VersionKind.WHOLE, None, own),
            Version(OTHER, 3, VersionKind.WHOLE, {OTHER: 3}, checkpoint),
            Version(
                OTHER,
                4,
                VersionKind.MERGE,
                {OWN: 2},
                merge_update(there, merged, KEY, ()),
            ),
        ]
    ).outcome()

    assert outcome.merged.text == merged


@pytest.mark.parametrize(
    ("one", "two", "is_conflict"),
    [
        ("Give her 5.0 ml\nRest.\n", "Give her 5.3 ml\nRest.\n", True),
        ("Rest.\nGive her 5.0 ml\n", "Rest.\nGive her 5.3 ml\n", True),
        ("# Day\nPlans:\n- Call the vet\n", "# Day\nPlans:\n- Buy bread\n", False),
        ("Rest.\n- [ ] Call the vet\n", "Rest.\n- [x] Call the vet\n", False),
        ("# Day\nCall the vet at 9\n", "# Day\nCall the vet at 11\n", True),
    ],
)
def test_separately_created_copies_conflict_where_one_was_edited(one, two, is_conflict):
    """Two computers move a file into a shared folder. Daily notes still just join."""
    versions = [
        Version(at, 1, VersionKind.WHOLE, {}, BodyDocument(at + 1, []).put(text, KEY))
        for at, text in enumerate((one, two))
    ]

    merged = TextHistory(versions).outcome().merged

    lines = merged.text.splitlines()
    assert len(lines) == len({*lines})
    assert len(merged.conflicts) == is_conflict


def test_an_alternative_beside_a_conflict_is_offered_whole():
    """The other base gives a line that no side of the overlapping conflict has."""
    text = "Give 2 ml.\nGive 3 ml.\nWait a day.\n"
    both = TextConflict(0, text[:22], ("Give 2 ml.\n", "Give 3 ml.\n"))

    merged = with_alternative(
        MergedText(text, conflicts=(both,)), MergedText("Give 2 ml.\nWait a week.\n")
    )

    assert any("Wait a week." in each.sides[1] for each in merged.conflicts)
