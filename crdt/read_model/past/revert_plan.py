"""Plans how to revert one member's unseen changes of a node, and keep all others."""

import json
from collections.abc import Mapping, Sequence, Set
from itertools import groupby
from typing import Any, Final

import msgspec

from crdt.graph.origin import is_erased
from crdt.graph.records import TOPIC_TYPE
from crdt.merging.text_merge import merge_texts
from crdt.read_model.past.node_past import (
    Before,
    FieldsBefore,
    changes_since,
    fields_of,
)
from crdt.read_model.past.undo_plan import (
    FormerNode,
    PresentGraph,
    UndoEffect,
    merged_fields,
)
from crdt.read_model.past.unseen import IS_UNSEEN, looks_different
from crdt.store.erasures import read_pending
from crdt.store.unseen_changes import ChangeFlag

_ARRIVALS: Final = (
    "SELECT device, sequence, step, flags FROM unseen_change"
    f" WHERE node = :node AND {IS_UNSEEN}"
)


class RevertedChanges(msgspec.Struct, frozen=True):
    """Which changes to revert. Devices have their local numbers."""

    seen: Mapping[int, int]
    """The last sequence of each device that the person has seen."""
    through: Mapping[int, int]
    """The last sequence to revert, for each device of the member."""


class NodeRevert(msgspec.Struct, frozen=True):
    """The fields and texts to write, to revert a member's changes of one node."""

    effect: UndoEffect
    steps: Sequence[FormerNode]
    """The values to write, in this order."""
    text: str
    """The node's text after the revert."""

    @property
    def fields(self) -> FieldsBefore | None:
        """The node's fields after the revert."""
        return self.steps[0].fields

    @property
    def has_conflict(self) -> bool:
        """Whether a later edit changed the same words."""
        merges = filter(None, (each.merge for each in self.steps))
        return any(each.conflicts or each.other is not None for each in merges)


def plan_revert(
    graph: PresentGraph, number: int, changes: RevertedChanges
) -> NodeRevert | None:
    """Plan a node's revert; None if it would change nothing, or undo others' edits."""
    node, store = graph.node(number), graph.connection
    if node is None or node.type == TOPIC_TYPE:
        return None  # the place of a topic depends on edges
    if is_erased(node) or read_pending(store, number):
        return None
    values: dict[str, int | str] = {"node": number, "seen": json.dumps(changes.seen)}
    rows: list[Any] = store.execute(_ARRIVALS, values).fetchall()
    own = {
        step: flags
        for device, sequence, step, flags in rows
        if sequence <= changes.through.get(device, 0)
    }
    if not own or any(flags & ChangeFlag.MIXED for *_, flags in rows):
        return None
    runs = _runs(graph, number, own.keys())
    fields = present = fields_of(node)
    text = present_text = graph.text(number)
    if any(flags & ChangeFlag.NEW for flags in own.values()):
        gone = FormerNode(msgspec.structs.replace(present, is_deleted=True))
        is_removed = not (present.is_deleted or _has_other_edits(runs, present))
        return NodeRevert("remove", [gone], text) if is_removed else None
    steps: list[FormerNode] = []
    after_fields, after_text = fields, text
    for is_own, before in reversed(runs):
        if is_own and before.fields is not None:
            fields = merged_fields(before.fields, after_fields, fields)
        if is_own and before.text is not None:
            merge = merge_texts(after_text, text, before.text)
            steps.append(FormerNode(text=merge.text, merge=merge))
            text = merge.text
        after_fields = before.fields or after_fields
        after_text = after_text if before.text is None else before.text
    if fields.is_deleted:
        gone = FormerNode(fields)
        return None if present.is_deleted else NodeRevert("remove", [gone], text)
    if text == present_text and not looks_different(fields, present):
        return None
    effect: UndoEffect = "restore" if present.is_deleted else "change"
    return NodeRevert(effect, [FormerNode(fields), *steps], text)


def _has_other_edits(runs: Sequence[tuple[bool, Before]], now: FieldsBefore) -> bool:
    for is_own, before in reversed(runs):
        after, now = now, before.fields or now
        if not is_own and (before.text is not None or looks_different(now, after)):
            return True
    return False


def _runs(graph: PresentGraph, number: int, own: Set[int]) -> list[tuple[bool, Before]]:
    """Join consecutive changes, and say whether they are among the steps `own`."""
    changes = changes_since(graph.connection, number, min(own))
    visible = (e for e in changes if e.before.fields or e.before.text is not None)
    runs = []
    for is_own, run in groupby(visible, key=lambda each: each.step in own):
        before = Before()
        for each in run:
            before = before.joined(each.before)
        runs.append((is_own, before))
    return runs
