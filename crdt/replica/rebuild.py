"""Builds the read model anew from the stored truth: shards, bodies and energy.

Rules of this file:
1. Everything is computed from whole shards, without the code that updates the read
   model after each change. So each of the two checks the other.
2. Nodes keep their numbers: bodies, energies and streams refer to nodes by them. So do
   edges: steps, which can be undone, and imports refer to them.
"""

import hashlib
from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import cache, partial
from itertools import chain
from typing import Final

import apsw
import msgspec

from crdt.graph import digest
from crdt.graph.records import UNLISTED, Edge, Node
from crdt.graph.schema import fold_edge, fold_node
from crdt.graph.shard_content import ShardContent, shard_content
from crdt.ids import NodeKey, ShardNumber
from crdt.index.adjacency import REMOVED
from crdt.index.graph_index import GraphIndex
from crdt.keys.identity import Identity
from crdt.keys.space_keys import SpaceKeys
from crdt.read_model.meaning.embeddings import queue_all
from crdt.read_model.rows import (
    EMPTY_NODES,
    insert_edges,
    insert_ghosts,
    read_edge,
    update_edges,
    update_nodes,
)
from crdt.read_model.saved_index import load_index
from crdt.read_model.text_search.text_index import ALL_INDEXED, replace_texts
from crdt.store import journal
from crdt.store.bodies import load_body, load_text
from crdt.store.change_feed import FeedStamps, reset_feed
from crdt.store.database import Database
from crdt.store.journal import Totals, read_totals, write_totals
from crdt.store.shards import Shards
from crdt.store.sqlite_errors import store_errors
from crdt.store.store_files import commit_number
from crdt.store.withheld_trash import read_withheld_fields, write_text_hash

_EMPTY_THE_READ_MODEL: Final = f"""
    {EMPTY_NODES};
    UPDATE edge SET state = {REMOVED};
    DELETE FROM index_column;
    DELETE FROM index_change;
    DELETE FROM file_text;
    DELETE FROM file_chunk;
    INSERT INTO node_text (node_text) VALUES ('delete-all');
"""
_LACKS_EDGES: Final = (
    "SELECT count(*) < max(coalesce(max(id), 0),"
    " (SELECT coalesce(max(end_edge), 1) - 1 FROM step)) FROM edge"
)
_FORGET_EDGES: Final = """
    DELETE FROM edge;
    DELETE FROM edge_type;
    UPDATE step SET end_edge = first_edge;
"""
"""SQL that drops all edges: if rows are missing, the rest cannot keep their numbers."""
_VISIBLE_EDGES: Final = (
    "SELECT edge.id FROM edge JOIN node AS s ON s.id = edge.source AND s.state = 1"
    " JOIN node AS t ON t.id = edge.target AND t.state = 1 WHERE edge.state = 1"
)


def rebuild(database: Database, identity: Identity, keys: SpaceKeys) -> Totals:
    """Build the read model of an open store anew and return the new totals.

    No replica may be open. Raises a `StoreError` and changes nothing.
    """
    connection = database.writer
    with store_errors():
        totals = read_totals(connection)
        commit = commit_number(connection) + 1
        connection.execute("BEGIN IMMEDIATE")
        try:
            connection.execute(_EMPTY_THE_READ_MODEL)
            if connection.execute(_LACKS_EDGES).fetchall() == [(1,)]:
                connection.execute(_FORGET_EDGES)
            shards = Shards(connection, identity.client_id)
            journal.replay(connection, totals, shards)
            building = _Building(connection, keys)
            for number in shards.occupied():
                building.add_shard(shards, number)
            queue_all(connection)
            reset_feed(connection)  # followers may have copied damaged rows
            connection.execute(ALL_INDEXED)
            totals.nodes, totals.edges, sum_of_elements = building.finish()
            totals.digest = digest.updated_digest(
                digest.EMPTY, sum_of_elements, 0
            ).to_bytes(digest.DIGEST_BYTES)
            write_totals(connection, totals, commit)
            connection.execute("COMMIT")
        except BaseException:
            if connection.in_transaction:
                connection.execute("ROLLBACK")
            raise
    database.acknowledge(commit)
    return totals


@dataclass(slots=True, eq=False)
class _Building:
    """Writes the rows of a new read model, shard by shard."""

    connection: apsw.Connection
    keys: SpaceKeys
    index: GraphIndex = field(init=False)
    node_count: int = 0
    sum_of_elements: int = 0

    def __post_init__(self) -> None:
        self.index = load_index(self.connection)

    def add_shard(self, shards: Shards, number: ShardNumber) -> None:
        """Write the rows of one shard's nodes and edges."""
        entries = shards.thaw(number).entries()
        content = shard_content(entries, number, self.keys.shard_secret)
        self._add_nodes(content)
        self._add_edges(content)
        self.index.fold()

    def finish(self) -> tuple[int, int, int]:
        """Return the number of visible nodes and edges, and the sum for the digest.

        Call it last: an edge is visible only if both its nodes are, in any shard.
        """
        edge_count = 0
        for (number,) in self.connection.execute(_VISIBLE_EDGES):
            edge = read_edge(self.connection, self.index, number)
            if edge is not None:
                edge_count += 1
                self.sum_of_elements += digest.edge_element(self.keys.digest_key, edge)
        return self.node_count, edge_count, self.sum_of_elements

    def _add_nodes(self, content: ShardContent) -> None:
        counts = cache(content.edge_counts)
        found = (
            fold_node(key, entries, partial(self._written, key), counts)
            for key, entries in content.nodes.items()
        )
        nodes = [node for node in found if node is not None]
        self._ensure_rows([node.key for node in nodes])
        rows: list[tuple[int, Node, str]] = []
        for node in nodes:
            number = self.index.keys.number(node.key)
            if node.key in UNLISTED:
                update_nodes(self.connection, ((number, node),), {}, FeedStamps())
                if node.deleted_ms is None:
                    element = digest.node_element(self.keys.digest_key, node)
                    self.sum_of_elements += element
                continue
            text = load_text(self.connection, number)
            write_text_hash(self.connection, number, text)
            shown = msgspec.structs.replace(node, has_body=bool(text))
            if node.deleted_ms is not None and (
                copy := read_withheld_fields(self.connection, number)
            ):
                shown = copy.shown(shown)
            rows.append((number, shown, text))
            if shown.deleted_ms is None:
                self._count_node(shown, text)
        shown_nodes = ((number, node) for number, node, _ in rows)
        update_nodes(self.connection, shown_nodes, {}, FeedStamps())
        replace_texts(self.connection, rows, are_new=True)

    def _add_edges(self, content: ShardContent) -> None:
        found = (fold_edge(*place, entries) for place, entries in content.edges.items())
        edges = [edge for edge in found if edge is not None]
        self._ensure_rows(chain.from_iterable((e.source, e.target) for e in edges))
        new: list[tuple[int, Edge]] = []
        known: list[tuple[int, Edge]] = []
        for edge in edges:
            kind = self.index.edge_type_number(edge.type)
            if kind is None:
                kind = self.index.add_edge_type(edge.type)
                self.connection.execute(
                    "INSERT INTO edge_type (id, name) VALUES (?, ?)", (kind, edge.type)
                )
            source = self.index.keys.number(edge.source)
            target = self.index.keys.number(edge.target)
            if number := self.index.edges.find(source, target, kind):
                known.append((number, edge))
            else:
                new.append((self.index.edges.add(source, target, kind), edge))
        insert_edges(self.connection, self.index, new)
        update_edges(self.connection, known)

    def _ensure_rows(self, keys: Iterable[NodeKey]) -> None:
        """Give a number and a row to every key that has none."""
        unknown = [
            key for key in dict.fromkeys(keys) if not self.index.keys.number(key)
        ]
        rows = [(self.index.add_node(key), key) for key in unknown]
        insert_ghosts(self.connection, rows)

    def _written(self, key: NodeKey) -> int:
        number = self.index.keys.number(key)
        return sum(load_body(self.connection, number, 1).clocks().values())

    def _count_node(self, node: Node, text: str) -> None:
        key = self.keys.digest_key
        self.node_count += 1
        self.sum_of_elements += digest.node_element(key, node)
        if text:
            text_hash = hashlib.sha256(text.encode()).digest()
            self.sum_of_elements += digest.body_element(key, node.key, text_hash)
