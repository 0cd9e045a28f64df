"""Collects how a write batch changes the digest and the numbers of nodes and edges."""

import hashlib

import apsw
import msgspec

from crdt.graph import digest
from crdt.graph.records import UNLISTED, Edge, Node
from crdt.index.adjacency import PRESENT
from crdt.index.graph_index import GraphIndex
from crdt.read_model.rows import read_edge
from crdt.replica.staging.awaited_nodes import AwaitedNodes
from crdt.replica.staging.staged_rows import StagedRows
from crdt.store.bodies import body_hash
from crdt.store.journal import TotalsChange


class StagedCounts(msgspec.Struct, eq=False):
    """Tracks how a write batch changes the graph's digest and visible counts."""

    connection: apsw.Connection
    index: GraphIndex
    rows: StagedRows
    awaited: AwaitedNodes
    digest_key: bytes
    change: TotalsChange

    def count_node(self, number: int, before: Node | None, after: Node | None) -> None:
        """Update digest and counts for a changed node; None means it does not exist."""
        changed = after or before
        is_listed = changed is None or changed.key not in UNLISTED
        hidden = before if before is not None and before.deleted_ms is None else None
        shown = after if after is not None and after.deleted_ms is None else None
        if hidden is not None:
            self.change.removed += digest.node_element(self.digest_key, hidden)
            if shown is None and is_listed:
                self._count_appearance(number, hidden, -1)
        if shown is not None:
            self.change.added += digest.node_element(self.digest_key, shown)
            if hidden is None and is_listed:
                self._count_appearance(number, shown, 1)

    def count_edge(self, edge: Edge, sign: int) -> None:
        """Count an edge that appears (1) or disappears (-1)."""
        element = digest.edge_element(self.digest_key, edge)
        if sign > 0:
            self.change.added += element
        else:
            self.change.removed += element
        self.change.edges += sign

    def _count_appearance(self, number: int, node: Node, sign: int) -> None:
        """Count a node that appears or disappears, with its body and its edges."""
        self.change.nodes += sign
        if node.has_body:
            element = self._body_element(number, node)
            if sign > 0:
                self.change.added += element
            else:
                self.change.removed += element
        edges = self.index.edges
        self.awaited.forget((number,))
        for edge_number in set(edges.outgoing(number) + edges.incoming(number)):
            ends = edges.sources[edge_number], edges.targets[edge_number]
            other = ends[1] if ends[0] == number else ends[0]
            if other != number and not self.rows.is_visible(self.index, other):
                self.awaited.forget((other,))
                continue
            edge = self.rows.edges.get(edge_number)
            if edge is None and edges.states[edge_number] == PRESENT:
                edge = read_edge(self.connection, self.index, edge_number)
            if edge is not None and not edge.is_deleted:
                self.count_edge(edge, sign)

    def _body_element(self, number: int, node: Node) -> int:
        text_hash = body_hash(self.connection, number)
        if number in self.rows.bodies:
            text_hash = hashlib.sha256(self.rows.bodies[number].encode()).digest()
        return digest.body_element(self.digest_key, node.key, text_hash)
