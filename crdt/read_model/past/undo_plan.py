"""Plans an undo, for both its preview and its execution.

Rules of this file:
1. An undo reverts only values that are still as the step left them. Later edits are
   preserved, even within one text.
2. A step is skipped if its undo would have no visible effect, because other devices
   replaced or deleted its changes. Nodes that stay in the trash are not changed. After
   `MAX_PASSED` skipped steps there is nothing to undo, to bound the work.
3. Placeholders and tags follow their edges. Their removal or return is no user action,
   and is not undone.
4. `crdt.replica.commands.undo` writes the plan, and decides nothing itself.
"""

import sys
from collections.abc import Collection, Container, Iterable, Iterator, Mapping, Sequence
from functools import cache
from itertools import islice, pairwise
from typing import Final, Literal, Protocol

import apsw
import msgspec

from crdt.graph.origin import (
    as_unused,
    is_erased,
    is_unused,
    item_in,
    program_metadata,
    shown_metadata,
)
from crdt.graph.placements import without_claims
from crdt.graph.records import (
    DEFAULT_EDGE_TYPE,
    TOPIC_TYPE,
    Edge,
    Metadata,
    Node,
    has_same,
    is_same,
)
from crdt.index.adjacency import PRESENT
from crdt.index.graph_index import VISIBLE, GraphIndex
from crdt.merging.results import MergedText
from crdt.merging.text_merge import merge_texts
from crdt.read_model.past.node_past import (
    Before,
    EdgeBefore,
    FieldsBefore,
    Step,
    changed_in,
    changes_in,
    changes_of,
    fields_of,
    redoable_step,
    undoable_steps,
)
from crdt.read_model.past.undo_trees import ReplacedChildEdge, kept_child_edges
from crdt.read_model.rows import read_edge, read_node
from crdt.store.bodies import load_text

type UndoEffect = Literal["remove", "restore", "change"]
MAX_PASSED: Final = 200
_TOPICS: Final = (
    f"SELECT id FROM node WHERE type = '{TOPIC_TYPE}' AND state = {VISIBLE}"
    " AND type != 'thought'"
)
"""Naming the default type lets SQLite use the partial index of types."""


class PresentGraph(Protocol):
    """The graph as it is now: for a reader, or with the changes of a write batch."""

    @property
    def connection(self) -> apsw.Connection:
        """The database connection, for reading node history."""

    @property
    def index(self) -> GraphIndex:
        """The numbers of nodes and edges."""

    def is_visible(self, number: int) -> bool:
        """Whether a node is visible."""

    def node(self, number: int) -> Node | None:
        """Return a node, None if only its key is known."""

    def edge(self, number: int) -> Edge | None:
        """Return an edge, None for 0."""

    def text(self, number: int) -> str:
        """Return the text of a node."""


class StoredGraph:
    """The graph as the store has it."""

    def __init__(self, connection: apsw.Connection, index: GraphIndex) -> None:
        self.connection = connection
        self.index = index

    def is_visible(self, number: int) -> bool:
        return self.index.states[number] == VISIBLE

    def node(self, number: int) -> Node | None:
        """Return a node, None if only its key is known."""
        return read_node(self.connection, number)

    def edge(self, number: int) -> Edge | None:
        """Return an edge, None for 0."""
        return read_edge(self.connection, self.index, number) if number else None

    def text(self, number: int) -> str:
        return load_text(self.connection, number)


class FormerNode(msgspec.Struct, frozen=True):
    """The values to which a node reverts; unchanged parts are absent."""

    fields: FieldsBefore | None = None
    text: str | None = None
    edges: Sequence[EdgeBefore] = ()
    merge: MergedText | None = None
    """The merge that gave `text`, if the text was edited since."""


class UndoPlan(msgspec.Struct, frozen=True):
    """What an undo does."""

    step: int
    """The id of the step to undo."""
    time_ms: int
    removed: Sequence[int]
    """Numbers of nodes that the step made."""
    removed_edges: Sequence[int]
    reverted: Mapping[int, FormerNode]
    """The values to restore, by node number."""
    effects: Mapping[int, UndoEffect]
    """The visible effect on each affected node, by number."""
    shown_edges: int
    """How many visible edges the undo removes because the step created them."""
    passed: Sequence[int] = ()
    """The steps to mark as undone, including skipped later ones that had no effect."""


def plan_undo(graph: PresentGraph, chosen: int | None = None) -> UndoPlan | None:
    """Plan the undo of the last or a chosen step; None if there is nothing to undo."""
    if chosen is not None:
        return _plan_chosen(graph, chosen)
    passed: list[int] = []
    later: dict[int, bool] = {}
    end = sys.maxsize
    for steps in islice(undoable_steps(graph.connection), MAX_PASSED + 1):
        passed += (step.id for step in steps)
        last = steps[0].id
        for node, is_by_other in changed_in(graph.connection, last + 1, end):
            later[node] = later.get(node, False) or is_by_other
        end = last
        plan = _plan(graph, steps, later)
        if plan.effects or plan.shown_edges:
            return msgspec.structs.replace(plan, passed=passed)
    return None


def plan_redo(graph: PresentGraph, step: int) -> UndoPlan | None:
    """Plan a redo; None if `step` is no undo that can be redone."""
    undo = redoable_step(graph.connection, step)
    return None if undo is None else _plan(graph, [undo], _changed_after(graph, step))


def _plan_chosen(graph: PresentGraph, step: int) -> UndoPlan | None:
    before = min(max(step, 0) + 1, sys.maxsize)
    steps = next(undoable_steps(graph.connection, before), None)
    if steps is None or steps[0].id != step:
        return None
    plan = _plan(graph, steps, _changed_after(graph, step))
    if not (plan.effects or plan.shown_edges):
        return None
    return msgspec.structs.replace(plan, passed=[each.id for each in steps])


def _changed_after(graph: PresentGraph, step: int) -> dict[int, bool]:
    later: dict[int, bool] = {}
    for node, is_by_other in changed_in(graph.connection, step + 1, sys.maxsize):
        later[node] = later.get(node, False) or is_by_other
    return later


def former_node(
    graph: PresentGraph, number: int, node: Node, before: Before, since: Before | None
) -> FormerNode:
    """Return the values that revert a node to `before`, preserving later edits.

    `since` has the values that those edits replaced. Without it, all is reverted.
    """
    fields, text, present = before.fields, before.text, fields_of(node)
    if since is None:
        if fields is not None:
            own = program_metadata(present.metadata)
            metadata = shown_metadata(fields.metadata) | own
            fields = msgspec.structs.replace(fields, metadata=metadata)
        return FormerNode(fields, text, before.edges)
    if fields is not None:
        fields = merged_fields(fields, since.fields or present, present)
    merge = None
    if text is not None and since.text is not None:
        merge = merge_texts(since.text, graph.text(number), text)
        text = merge.text
    left = {(edge.type, edge.target): edge for edge in since.edges}
    edges = [
        edge
        for edge in before.edges
        if (after := left.get((edge.type, edge.target))) is None
        or _is_same_edge(after, _present_edge(graph, number, edge))
    ]
    return FormerNode(fields, text, edges, merge)


def _plan(
    graph: PresentGraph, steps: Sequence[Step], later: Mapping[int, bool]
) -> UndoPlan:
    """Return what an undo of the steps of one request does, the latest step first.

    `later` has the nodes that changed since then, and if another device did that.
    """
    last, befores = steps[0], _replaced_in(graph.connection, steps)
    made = dict.fromkeys(n for n, before in befores.items() if before.was_absent)
    made |= dict.fromkeys(number for step in steps for number in step.nodes)
    removed = dict.fromkeys(n for n in made if not later.get(n) and graph.is_visible(n))
    reverted: dict[int, FormerNode] = {}
    between = {
        node
        for step, earlier in pairwise(steps)
        for node, _ in changed_in(graph.connection, earlier.id + 1, step.id - 1)
    }
    for number, before in befores.items():
        # An import split by another step can have history for nodes that it created.
        node = None if number in made else graph.node(number)
        if node is None or is_erased(node):
            continue
        since = Before()
        if number in later or number in between:
            since = _replaced_after(graph.connection, steps, number)
        former = former_node(graph, number, node, before, since)
        if node.deleted_ms is None or (former.fields and not former.fields.is_deleted):
            reverted[number] = former
    edges = _edges_as_left(graph, steps, later)
    kept = _kept_in_trees(graph, befores, reverted, made, edges)
    if kept:
        edges = [number for number in edges if number not in kept]
        reverted = {n: _without(graph, n, each, kept) for n, each in reverted.items()}
    then = _UndoPreview(graph, reverted, removed, shows_moves=last.has_request)
    effects: dict[int, UndoEffect] = {
        number: effect
        for number in reverted
        if (effect := then.effect(number)) is not None
    }
    return UndoPlan(
        last.id,
        last.time_ms,
        [*removed],
        edges,
        reverted,
        {**effects, **dict.fromkeys(removed, "remove")},
        sum(_is_shown(graph, number) for number in edges),
    )


def _kept_in_trees(
    graph: PresentGraph,
    befores: Mapping[int, Before],
    reverted: Mapping[int, FormerNode],
    made: Collection[int],
    new_edges: Iterable[int],
) -> set[int]:
    """Return the `child` edges that an undo must skip to keep mind maps connected."""
    edges, child = graph.index.edges, graph.index.edge_type_number(DEFAULT_EDGE_TYPE)
    rows = graph.connection.execute(_TOPICS) if made else ()
    topics = {number for (number,) in rows if number in made}
    hidden = ((n, graph.node(n)) for n in made if not graph.is_visible(n))
    topics |= {number for number, node in hidden if node and node.type == TOPIC_TYPE}
    found = [*_replaced_child_edges(graph, befores, reverted)]
    if not found and not topics:
        return set()
    # Edges from nodes that the step created have no history rows.
    new = {n for n in new_edges if edges.types[n] == child and edges.sources[n] in made}
    replaced = {each.edge.target for each in found}
    for number in new:
        target = edges.targets[number]
        is_concerned = target in topics or graph.index.keys.key(target) in replaced
        if is_concerned and (edge := graph.edge(number)):
            found.append(
                ReplacedChildEdge(number, edge, was_present=False, can_revert=True)
            )
    return kept_child_edges(found, {*graph.index.keys.keys(topics)})


def _replaced_child_edges(
    graph: PresentGraph,
    befores: Mapping[int, Before],
    reverted: Mapping[int, FormerNode],
) -> Iterator[ReplacedChildEdge]:
    """Yield the `child` edges whose presence differs from that before a step."""
    for source, before in befores.items():
        former = reverted.get(source, FormerNode())
        can_revert = {(each.type, each.target) for each in former.edges}
        for each in (e for e in before.edges if e.type == DEFAULT_EDGE_TYPE):
            number = _edge_number(graph, source, each)
            edge = graph.edge(number)
            if edge and (edge.is_deleted or not each.is_present):
                is_as_left = (each.type, each.target) in can_revert
                yield ReplacedChildEdge(number, edge, each.is_present, is_as_left)


def _without(
    graph: PresentGraph, source: int, former: FormerNode, kept: Container[int]
) -> FormerNode:
    edges = [e for e in former.edges if _edge_number(graph, source, e) not in kept]
    return msgspec.structs.replace(former, edges=edges)


def _replaced_in(
    connection: apsw.Connection, steps: Sequence[Step]
) -> Mapping[int, Before]:
    """Return each node's values before `steps` (latest first), by node number."""
    found: dict[int, Before] = {}
    for step in reversed(steps):
        for change in reversed(changes_in(connection, step.id)):
            earlier = found.get(change.node)
            found[change.node] = (
                change.before if earlier is None else earlier.joined(change.before)
            )
    return found


def _replaced_after(
    connection: apsw.Connection, steps: Sequence[Step], number: int
) -> Before:
    """Return a node's values as `steps` (latest first) left them, where later changes
    replaced them.
    """
    later, own = Before(), {step.id for step in steps}
    for change in reversed(changes_of(connection, number)):
        if change.step in own:
            later = Before()
        elif change.step > steps[-1].id:
            later = later.joined(change.before)
    return later


def _edges_as_left(
    graph: PresentGraph, steps: Sequence[Step], later: Container[int]
) -> list[int]:
    """Return the edges that steps made, without those that somebody changed since."""

    @cache
    def replaced(source: int) -> Mapping[tuple[str, str], EdgeBefore]:
        edges = _replaced_after(graph.connection, steps[:1], source).edges
        return {(edge.type, edge.target): edge for edge in edges}

    found: list[int] = []
    for number in (number for step in steps for number in step.edges):
        source = graph.index.edges.sources[number]
        edge = graph.edge(number) if source in later else None
        left = replaced(source).get((edge.type, edge.target)) if edge else None
        if left is None or _is_same_edge(left, _present_edge(graph, source, left)):
            found.append(number)
    return found


def merged_fields(
    before: FieldsBefore, after: FieldsBefore, present: FieldsBefore
) -> FieldsBefore:
    """Revert to `before` each of the `present` fields that still equals `after`."""
    return FieldsBefore(
        before.label if present.label == after.label else present.label,
        before.type if present.type == after.type else present.type,
        before.network if present.network == after.network else present.network,
        _merged_metadata(before.metadata, after.metadata, present.metadata),
        before.is_deleted
        if present.is_deleted == after.is_deleted
        else present.is_deleted,
    )


def _merged_metadata(before: Metadata, after: Metadata, present: Metadata) -> Metadata:
    merged = dict(present)
    for name in {**before, **after}:
        if has_same(present, after, name) or _has_same_file(present, after, name):
            merged.pop(name, None)
            if name in before:
                merged[name] = before[name]
    return merged


def _has_same_file(left: Metadata, right: Metadata, name: str) -> bool:
    """Whether both `file` fields have the same hash. An undo changes their versions."""
    match name, left.get(name), right.get(name):
        case "file", {"hash": one, "version": {}}, {"hash": other}:
            return is_same(one, other)
        case _:
            return False


class _UndoPreview(msgspec.Struct, frozen=True):
    """Compares the visible graph after an undo with the present one."""

    graph: PresentGraph
    reverted: Mapping[int, FormerNode]
    removed: Container[int]
    shows_moves: bool
    """Whether a changed path counts as an effect; not if a notes folder chose it."""

    def effect(self, number: int) -> UndoEffect | None:
        """Return the visible effect of reverting a node, None if there is none."""
        node, former = self.graph.node(number), self.reverted[number]
        if node is None:
            return None
        present = fields_of(node)
        fields = former.fields or present
        if is_unused(node) or _is_set_aside(fields):
            return None
        if fields.is_deleted:
            return "remove"
        if present.is_deleted:
            return "restore"
        is_changed = (
            not is_same(_shown(present), _shown(fields))
            or (
                self.shows_moves
                and item_in(present.metadata) != item_in(fields.metadata)
            )
            or (former.text is not None and former.text != self.graph.text(number))
            or any(self._is_edge_changed(number, edge) for edge in former.edges)
        )
        return "change" if is_changed else None

    def _is_edge_changed(self, source: int, edge: EdgeBefore) -> bool:
        """Whether reverting an outgoing edge of a node to `edge` would be visible."""
        target = self.graph.index.keys.number(edge.target)
        now = _present_edge(self.graph, source, edge)
        was_shown = now.is_present and self.graph.is_visible(target)
        is_shown = edge.is_present and self._is_visible(target)
        return was_shown != is_shown or (is_shown and not _is_same_edge(now, edge))

    def _is_visible(self, number: int) -> bool:
        fields = self.reverted.get(number, FormerNode()).fields
        if fields is not None:
            return not fields.is_deleted
        if self.graph.is_visible(number):
            return number not in self.removed
        node = self.graph.node(number)
        return node is not None and is_unused(node)


def _is_set_aside(fields: FieldsBefore) -> bool:
    return fields.is_deleted and as_unused(fields.metadata) == fields.metadata


def _shown(fields: FieldsBefore) -> FieldsBefore:
    """Return a node's fields without reserved metadata."""
    return msgspec.structs.replace(fields, metadata=shown_metadata(fields.metadata))


def _edge_number(graph: PresentGraph, source: int, edge: EdgeBefore) -> int:
    target = graph.index.keys.number(edge.target)
    return graph.index.find_edge(source, edge.type, target)


def _present_edge(graph: PresentGraph, source: int, edge: EdgeBefore) -> EdgeBefore:
    """Return an edge as it is now."""
    now = graph.edge(_edge_number(graph, source, edge))
    if now is None:
        return msgspec.structs.replace(edge, is_present=False)
    return EdgeBefore(
        edge.type, edge.target, now.weight, now.metadata, is_present=not now.is_deleted
    )


def _is_same_edge(left: EdgeBefore, right: EdgeBefore) -> bool:
    """Whether two edges are equal or both absent, ignoring placement claims."""
    if not (left.is_present and right.is_present):
        return left.is_present == right.is_present
    return is_same(*((e.weight, without_claims(e.metadata)) for e in (left, right)))


def _is_shown(graph: PresentGraph, number: int) -> bool:
    """Whether an edge is there, and both its ends are visible."""
    edges = graph.index.edges
    return edges.states[number] == PRESENT and all(
        map(graph.is_visible, (edges.sources[number], edges.targets[number]))
    )
