"""The methods of `GraphReader` that run the queries of `past`."""

import sys
from collections.abc import Mapping
from functools import cached_property
from itertools import islice
from typing import Final

from crdt.errors import NotFoundError
from crdt.graph.records import UNLISTED, Node
from crdt.ids import DeviceId
from crdt.index.graph_index import TRASHED, VISIBLE
from crdt.read_model.node_reader import NodeReader
from crdt.read_model.past.erasure_plan import ErasedNode, ErasureRequest, plan_erasure
from crdt.read_model.past.history import (
    HistoryEntry,
    NodeVersion,
    TextExcerpt,
    derived_changes,
    excerpt,
    read_entries,
    read_trashed,
    read_version,
)
from crdt.read_model.past.node_past import FieldsBefore, fields_of
from crdt.read_model.past.revert_plan import NodeRevert, RevertedChanges, plan_revert
from crdt.read_model.past.trash import trash_start_ms
from crdt.read_model.past.undo_plan import StoredGraph, UndoPlan, plan_redo, plan_undo
from crdt.read_model.past.unseen import (
    Addressee,
    UnseenNode,
    UnseenNodes,
    sequence_spans,
)
from crdt.read_model.rows import (
    read_node,
)
from crdt.store.bodies import load_text
from crdt.store.devices import device_ids
from crdt.store.erasures import ErasureKind, all_pending
from crdt.store.sqlite_errors import store_errors
from fractality_client.messages import Message

SHOWN_CHANGES: Final = 20
"""Number of nodes that the preview of an undo lists."""


class HistoryReader(NodeReader):
    """Reads versions and the trash, and plans undos and erasures."""

    def history(
        self,
        key: str,
        *,
        limit: int,
        before: int = sys.maxsize,
        with_derived: bool = True,
    ) -> list[HistoryEntry]:
        """Return what happened to a node, the latest first, or raise `NotFoundError`.

        The node can be in the trash. The ids of the changes are below `before`.
        Edges that follow from its text count as changes only `with_derived`.
        """
        with store_errors():
            number = self._known(key)
            return read_entries(
                self._connection,
                number,
                ignored_edges=frozenset()
                if with_derived
                else derived_changes(self._connection, self._index, number),
                before=before,
                limit=limit,
                may_read=self._may_read,
            )

    def version(self, key: str, change: int) -> NodeVersion:
        """Return a node as it was before a change, or raise `NotFoundError`."""
        with store_errors():
            number = self._known(key)
            return read_version(self._connection, self._index, number, change)

    def trashed(self, key: str) -> tuple[Node, str]:
        """Return a node in the trash and its text, or raise `NotFoundError`."""
        with store_errors():
            return read_trashed(self._connection, self._known(key))

    @cached_property
    def _unseen(self) -> UnseenNodes:
        return UnseenNodes(self._connection, None)

    def unseen(
        self, seen: Mapping[int, int], person: Addressee
    ) -> tuple[list[UnseenNode], dict[int, tuple[int, int]]]:
        """Return `UnseenNodes.all` and `sequence_spans`, of one snapshot."""
        return self.in_snapshot(
            lambda store: (self._unseen.all(seen, person), sequence_spans(store))
        )

    def since_seen(
        self, key: str, seen: Mapping[int, int]
    ) -> tuple[NodeVersion | None, NodeVersion | None]:
        """Return a node as last seen and as it is, without edges; None if absent."""
        with store_errors():
            number = self._known(key)
            if self._index.states[number] == VISIBLE:
                node, text = self.node(key), load_text(self._connection, number)
            else:
                node, text = self.trashed(key)
            fields, former = self._unseen.last_seen(node, number, seen)
        now = NodeVersion(fields_of(node), text, ())
        last_seen = NodeVersion(fields, former, ()) if fields else None
        return last_seen, now if node.deleted_ms is None else None

    def revert_plan(
        self, key: str, changes: RevertedChanges
    ) -> tuple[NodeRevert, TextExcerpt] | None:
        """Return what reverting does to a node and to its text, if anything."""
        with store_errors():
            graph, number = StoredGraph(self._connection, self._index), self._known(key)
            plan = plan_revert(graph, number, changes)
            return (plan, excerpt(graph.text(number), plan.text)) if plan else None

    def device_ids(self) -> dict[int, DeviceId]:
        """Return the other devices by their local numbers."""
        with store_errors():
            return device_ids(self._connection)

    def erasure_plan(self, request: ErasureRequest) -> list[ErasedNode]:
        """Return the nodes that an erasure concerns, or raise `NotFoundError`."""
        with store_errors():
            return plan_erasure(self._connection, self._index, request)

    def trash_start_ms(self) -> int | None:
        """Return the earliest time from which the trash's retention is counted."""
        with store_errors():
            return trash_start_ms(self._connection)

    def pending_erasures(self) -> int:
        """Return how many erasures by other devices are in their grace period."""
        with store_errors():
            return sum(
                not each.is_confirmed
                and each.kind is not ErasureKind.EXPIRED
                and self._index.keys.key(number) not in UNLISTED
                for number, each in all_pending(self._connection).items()
            )

    def undo_plan(
        self, redo: int = 0, chosen: int | None = None
    ) -> tuple[UndoPlan, Mapping[int, Node]] | None:
        """Plan the undo of the last or the `chosen` step; None if there is none.

        If step `redo` is a redoable undo, its redo is planned instead. The first
        affected nodes come with the plan, by number.
        """
        with store_errors():
            graph = StoredGraph(self._connection, self._index)
            plan = plan_redo(graph, redo) or plan_undo(graph, chosen)
            if plan is None:
                return None
            found = {
                number: read_node(self._connection, number)
                for number in islice(plan.effects, SHOWN_CHANGES)
            }
        return plan, {n: node for n, node in found.items() if node is not None}

    def _may_read(self, _: FieldsBefore) -> bool:
        """Whether this reader's scope includes a node version with these fields."""
        return True

    def _known(self, key: str) -> int:
        """Return the number of a node that is visible or in the trash."""
        number = self._index.keys.number(key)
        if self._index.states[number] not in (VISIBLE, TRASHED):
            message = Message("node.not_found", "There is no note '{key}'.", key=key)
            raise NotFoundError(message)
        return number
