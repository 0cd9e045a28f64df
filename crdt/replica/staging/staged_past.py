"""Collects what a write batch replaces, for the past of nodes and for undoing.

Rules of this file:
1. What a command does first to a node, text or edge counts: that is what was there.
2. Each command is a step of its own, unless several belong to one request.
3. New nodes and edges are noted as ranges of row numbers, so that an import stays fast.
4. In a shared space, other devices' changes are also noted as unseen.
"""

from collections.abc import Iterable, Iterator, Mapping

import apsw
import msgspec

from crdt.graph.records import LINKED_TYPES, Edge, Node, is_same
from crdt.index.graph_index import VISIBLE, GraphIndex
from crdt.read_model.past.large_deletions import text_to_keep
from crdt.read_model.past.node_past import (
    Before,
    EdgeBefore,
    FieldsBefore,
    NodeChange,
    edge_made_in,
    fields_of,
    first_new_node,
    is_typing_on,
    last_step,
    last_text,
    latest_changes,
    write_change,
    write_plain,
    write_step,
)
from crdt.read_model.past.unseen import looks_different
from crdt.store.devices import OWN_DEVICE
from crdt.store.unseen_changes import ChangeFlag, extend_unseen, write_unseen


class _Replaced(msgspec.Struct):
    """What one step replaced in a node."""

    fields: FieldsBefore | None = None
    text: str | None = None
    is_typed: bool = False
    edges: dict[tuple[str, str], EdgeBefore] = {}
    was_absent: bool = False
    is_lost: bool = False
    is_deletion: bool = False
    """Whether the node came into the trash, or from there."""
    deleted_texts: list[str] = []
    """Later texts that each get a version, as much of them was deleted."""


class _Step(msgspec.Struct):
    device: int
    request: bytes | None
    first_node: int
    first_edge: int
    new_from: int
    """The first node number that the step's request created; those need no history."""
    sequence: int
    nodes: dict[int, _Replaced] = {}
    arrivals: dict[int, ChangeFlag] = {}

    @property
    def place(self) -> tuple[int, int]:
        """The start of the step: the numbers of the next new node and edge."""
        return self.first_node, self.first_edge

    def replaced(self, number: int) -> _Replaced:
        found = self.nodes.get(number)
        if found is None:
            found = self.nodes[number] = _Replaced()
        return found


class StagedPast(msgspec.Struct, eq=False):
    """Collects the node history and undo steps of one write batch."""

    connection: apsw.Connection
    index: GraphIndex
    device: int
    """Local number of the device that makes the next changes."""
    now_ms: int
    sequence: int = 0
    """The sequence of the envelope being staged; 0 if its changes are never unseen."""
    _steps: list[_Step] = []

    def begin(self, request: bytes | None = None) -> None:
        """Begin a step: the changes of the next command."""
        steps = self._steps
        if steps and request is not None and steps[-1].request == request:
            return
        place = len(self.index.keys) + 1, len(self.index.edges) + 1
        is_empty = steps and not (steps[-1].nodes or steps[-1].arrivals)
        if is_empty and steps[-1].place == place:
            steps.pop()
        if steps and request is not None and steps[-1].request == request:
            return
        new_from = place[0]
        if request is not None and not steps:
            # An import has many transactions, and its edges come after all nodes.
            new_from = first_new_node(self.connection, request) or new_from
        steps.append(_Step(self.device, request, *place, new_from, self.sequence))

    @property
    def request(self) -> bytes | None:
        """The request to which the present command belongs."""
        return self._step().request

    def note_node(self, number: int, before: Node | None, after: Node | None) -> None:
        """Note that the fields of a node change."""
        step = self._step()
        if step.sequence and after is not None and after.type not in LINKED_TYPES:
            if before is None:
                self.note_arrival(number, ChangeFlag.NEW)
            elif looks_different(fields_of(before), fields_of(after)):
                self.note_arrival(number, ChangeFlag.FIELDS)
        if before is None:
            if number < step.new_from:
                step.replaced(number).was_absent = True
            return
        fields = fields_of(before)
        if number >= step.new_from or (after and is_same(fields, fields_of(after))):
            return
        replaced = step.replaced(number)
        if fields.is_deleted or after is None or after.deleted_ms is not None:
            replaced.is_deletion = True
        if replaced.fields is None and not replaced.was_absent:
            replaced.fields = fields

    def note_arrival(self, number: int, arrival: ChangeFlag) -> None:
        """Note a change that the person has yet to see."""
        step = self._step()
        if step.sequence:
            step.arrivals[number] = step.arrivals.get(number, arrival) | arrival

    def note_new_nodes(self, nodes: Mapping[int, Node]) -> None:
        """Note nodes that were staged in bulk, by number."""
        if self.sequence:
            for number, node in nodes.items():
                if node.type not in LINKED_TYPES:
                    self.note_arrival(number, ChangeFlag.NEW)

    def note_text(self, number: int, before: str, *, is_typed: bool) -> None:
        """Note that the body of a node changes; `is_typed` if letter by letter."""
        step = self._step()
        if number < step.new_from:
            replaced = step.replaced(number)
            if replaced.text is None:
                replaced.text, replaced.is_typed = before, is_typed

    def note_edited_text(
        self, number: int, before: str, after: str, *, is_typed: bool
    ) -> None:
        """Record a body edit that may be combined with earlier ones. A large deletion
        gets a version of its own.
        """
        step = self._step()
        is_first = number < step.new_from and step.replaced(number).text is None
        self.note_text(number, before, is_typed=is_typed)
        if is_first and not is_typed:
            return  # it gets a version anyway
        text = text_to_keep(self.connection, number, before, after)
        if text is not None:
            step.replaced(number).deleted_texts.append(text)

    def note_edge(self, source: int, before: Edge | None, after: Edge) -> None:
        """Note that an edge changes that begins at the node `source`."""
        step = self._step()
        if source >= step.new_from:
            return
        was = before or after
        edge = EdgeBefore(
            was.type,
            was.target,
            was.weight,
            was.metadata,
            before is not None and not before.is_deleted,
        )
        step.replaced(source).edges.setdefault((was.type, was.target), edge)

    def note_new_edges(self, sources: Iterable[int], edges: Iterable[Edge]) -> None:
        """Note new edges; `sources` are the numbers of the nodes where they begin."""
        first = self._step().new_from
        for source, edge in zip(sources, edges, strict=True):
            if source < first:
                self.note_edge(source, None, edge)

    def fields_before(self, number: int) -> Iterator[tuple[int, FieldsBefore]]:
        """Yield the fields of a node before each change, and who made it.

        The latest change comes first. Devices have their local numbers.
        """
        for step in reversed(self._steps):
            replaced = step.nodes.get(number)
            if replaced is not None and replaced.fields is not None:
                yield step.device, replaced.fields
        for change in latest_changes(self.connection, number):
            if change.before.fields is not None:
                yield change.device, change.before.fields

    def replaced_now(self, number: int) -> tuple[FieldsBefore | None, str | None]:
        """Return fields and text of a node, if the present step replaced them."""
        replaced = self._step().nodes.get(number) or _Replaced()
        return replaced.fields, replaced.text

    def edge_author(self, source: int, number: int, edge: Edge) -> int | None:
        """Return the device that made the last change of an edge, if it is known.

        `source` is the number of its source, `number` its own.
        """
        name = edge.type, edge.target
        for step in reversed(self._steps):
            if source in step.nodes and name in step.nodes[source].edges:
                return step.device
        for change in latest_changes(self.connection, source):
            if name in {(each.type, each.target) for each in change.before.edges}:
                return change.device
        return edge_made_in(self.connection, number)

    def note_lost(self, number: int) -> None:
        """Record that a local edit lost against a concurrent one."""
        self._step().replaced(number).is_lost = True

    def write(self) -> None:
        """Write all steps until now, in the caller's transaction.

        Commands that read the past need this, too.
        """
        self.begin()
        ends = [(step.first_node, step.first_edge) for step in self._steps[1:]]
        for step, end in zip(self._steps, ends, strict=False):
            changes = [
                (number, each)
                for number, replaced in step.nodes.items()
                for each in self._versions(step, number, replaced)
            ]
            if changes or end != (step.first_node, step.first_edge):
                new = step.first_node, end[0], step.first_edge, end[1]
                self._write(step, changes, new)
            if step.arrivals:
                envelope = step.device, step.sequence
                place = last_step(self.connection) or 0, self.now_ms
                write_unseen(self.connection, envelope, *place, step.arrivals)
        self._steps.clear()

    def _write(
        self, step: _Step, changes: list[tuple[int, _Replaced]], new: tuple[int, ...]
    ) -> None:
        place = self.connection, self.now_ms, step.device, step.request, new
        number = write_step(*place)
        plain: list[NodeChange] = []
        for node, replaced in changes:
            before = Before(
                replaced.fields,
                replaced.text,
                tuple(replaced.edges.values()),
                replaced.was_absent,
            )
            change = NodeChange(
                0, node, number, self.now_ms, step.device, replaced.is_lost, before
            )
            if self._is_plain(change, replaced):
                plain.append(change)
            else:
                write_change(self.connection, change, is_typed=replaced.is_typed)
        write_plain(self.connection, plain)

    def _is_plain(self, change: NodeChange, replaced: _Replaced) -> bool:
        """Whether a change can go directly into a compressed history block."""
        return (
            change.device == OWN_DEVICE  # else it could interrupt what somebody types
            and change.before.text is None
            and not replaced.is_deletion
            and self.index.states[change.node] == VISIBLE
        )

    def _versions(
        self, step: _Step, number: int, replaced: _Replaced
    ) -> Iterator[_Replaced]:
        """Yield a step's history entry for a node, and one per large deletion."""
        texts = replaced.deleted_texts
        is_new_node = bool(texts) and replaced.text is None
        if not is_new_node and self._is_kept(step, number, replaced):
            yield replaced
            last = replaced.text
        else:
            last = last_text(self.connection, number) if texts else None
        for text in texts:
            if text != last:
                yield _Replaced(text=text, is_typed=replaced.is_typed)
            last = text

    def _is_kept(self, step: _Step, number: int, replaced: _Replaced) -> bool:
        """Whether a change needs a history entry, unlike continued typing."""
        is_only_typed = replaced.is_typed and not (
            replaced.fields or replaced.edges or replaced.was_absent or replaced.is_lost
        )
        store, now_ms = self.connection, self.now_ms
        if not (is_only_typed and is_typing_on(store, number, step.device, now_ms)):
            return True
        if not step.sequence:
            return False
        # What the person has seen stays a version, to compare with.
        if not extend_unseen(store, number, (step.device, step.sequence), now_ms):
            return True
        if not replaced.deleted_texts:
            step.arrivals.pop(number, None)
        return False

    def _step(self) -> _Step:
        if not self._steps:
            self.begin()
        return self._steps[-1]
