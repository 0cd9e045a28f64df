"""Collects the rows and energies that a write batch changes, then writes them at once.

Energy is measured in ATP, and stored as a *landmark*: a number that stays constant
while the energy decays (see `crdt.graph.energy`).

Rules of this file:

1. `write_batch` decides the values of rows. This file collects them, writes them in an
   efficient order, and makes them visible to readers after the commit.
2. A node gets 1 ATP when it is created, which decays by the current half-life of its
   network. If the half-life or the network changes, the energy is recomputed.
3. A pulse keeps the half-life that its network had on this device at the time of the
   pulse.
"""

from collections.abc import Sequence

import apsw
import msgspec

from crdt.graph import energy
from crdt.graph.energy import Accumulator, Landmarks, half_life_of, network_of
from crdt.graph.records import Edge, Node
from crdt.ids import DeviceId
from crdt.index.graph_index import GHOST, TRASHED, VISIBLE, GraphIndex
from crdt.read_model.energy_rows import read_landmark, read_landmarks, write_landmark
from crdt.read_model.meaning.embeddings import queue_nodes
from crdt.read_model.rows import (
    EDGE_CHANGE,
    NODE_CHANGE,
    edge_state,
    empty_nodes,
    insert_edges,
    insert_ghosts,
    insert_nodes,
    node_state,
    read_node,
    update_edges,
    update_nodes,
)
from crdt.read_model.text_search.text_index import queue_bodies, replace_texts
from crdt.store.bodies import load_text
from crdt.store.change_feed import FeedStamps, write_erasures, write_scope_exits
from crdt.store.devices import OWN_DEVICE, device_number


class StagedRows(msgspec.Struct, eq=False):
    """New values of rows for the read model and the index, by row number."""

    nodes: dict[int, Node | None] = {}
    """Nodes that the batch changes, by number; None if only the key is known."""
    authors: dict[int, int] = {}
    """The local number of the device that changed each node last."""
    new_nodes: list[int] = []
    changed_nodes: set[int] = set()
    rescoped: dict[int, Node] = {}
    """Nodes that may have left the scope of a program, as they were before."""
    edges: dict[int, Edge] = {}
    new_edges: list[int] = []
    changed_edges: set[int] = set()
    new_types: list[tuple[int, str]] = []
    landmarks: dict[int, Landmarks] = {}
    half_lives: dict[str, int] = {}
    """The half-lives, in hours, of networks whose settings the batch may change."""
    texts: set[int] = set()
    """Nodes whose label or body changed, and which need embedding and indexing."""
    properties: set[int] = set()
    """Nodes whose label or properties must be updated in the full-text index."""
    bodies: dict[int, str] = {}
    """New texts of bodies."""
    _states: dict[int, int] = {}
    """The state column of each changed node; `write` fills it for `show`."""
    _indexed_texts: list[str] = []

    def is_visible(self, index: GraphIndex, number: int) -> bool:
        """Whether a node is visible, with the staged changes."""
        if number in self.nodes:
            return node_state(self.nodes[number]) == VISIBLE
        return index.states[number] == VISIBLE

    def write(
        self,
        connection: apsw.Connection,
        index: GraphIndex,
        stamps: FeedStamps,
        *,
        defers_indexing: bool = False,
    ) -> None:
        """Write all rows, in the caller's transaction.

        Most batches have only one or two kinds of rows. The other statements are
        skipped, because a statement is costly even without rows.
        """
        new = set(self.new_nodes)
        if new:
            nodes = [(n, node) for n in self.new_nodes if (node := self.nodes[n])]
            insert_nodes(connection, nodes, self.authors, stamps)
            ghosts = [n for n in self.new_nodes if self.nodes[n] is None]
            insert_ghosts(connection, zip(ghosts, index.keys.keys(ghosts), strict=True))
        changed = sorted(self.changed_nodes - new)
        present = [(n, node) for n in changed if (node := self.nodes[n]) is not None]
        if present:
            update_nodes(connection, present, self.authors, stamps)
        if len(present) < len(changed):
            lost = {n: index.keys.key(n) for n in changed if self.nodes[n] is None}
            empty_nodes(connection, lost, stamps)
        if rescoped := [
            (number, before, self.nodes[number])
            for number, before in self.rescoped.items()
            if index.states[number] in {VISIBLE, TRASHED}
        ]:
            write_scope_exits(connection, rescoped, stamps)
        if stamps.erasures:
            write_erasures(connection, stamps)
        if self.changed_edges:
            self._write_edges(connection, index)
        indexed = self.texts | self.properties
        if defers_indexing and self.bodies:
            edited = self.bodies.keys() - self.properties
            queued = {n for n in edited if index.states[n] == VISIBLE}
            queue_bodies(connection, sorted(queued))
            indexed -= queued
        if indexed:
            self._write_texts(connection, index, indexed)
        if self.texts:
            queue_nodes(connection, sorted(self.texts))
        self._states = {n: node_state(self.nodes[n]) for n in self.changed_nodes}
        self._log_states(connection, index, new)

    def show(self, index: GraphIndex) -> None:
        """Apply the changes to the in-memory index, after the commit."""
        index.set_all_landmarks(self.landmarks)
        index.vocabulary.note(self._indexed_texts)
        for network, half_life in self.half_lives.items():
            index.set_half_life(network, half_life)
        for number, state in self._states.items():
            index.states[number] = state
        edge_states, edges = index.edges.states, self.edges
        for number in self.changed_edges:
            edge_states[number] = edge_state(edges[number])

    def forget(self) -> None:
        """Free the rows one by one, once they are written and shown.

        Freeing a large dict at once would hold the GIL and stall every other thread.
        """
        for rows in (self.nodes, self.edges, self.landmarks):
            while rows:
                rows.popitem()

    def undo(self, index: GraphIndex) -> None:
        """Roll back the index: remove the numbers that this batch added."""
        index.truncate(
            len(index.keys) - len(self.new_nodes),
            len(index.edges) - len(self.new_edges),
            len(index.edge_types) - 1 - len(self.new_types),
        )

    def _write_edges(self, connection: apsw.Connection, index: GraphIndex) -> None:
        if self.new_types:
            connection.executemany(
                "INSERT INTO edge_type (id, name) VALUES (?, ?)", self.new_types
            )
        if self.new_edges:
            rows = ((n, self.edges[n]) for n in self.new_edges)
            insert_edges(connection, index, rows)
        known = self.changed_edges.difference(self.new_edges)
        if known:
            update_edges(connection, ((n, self.edges[n]) for n in sorted(known)))

    def _write_texts(
        self,
        connection: apsw.Connection,
        index: GraphIndex,
        numbers: set[int],
    ) -> None:
        rows = [
            (
                number,
                node,
                load_text(connection, number)
                if node.has_body and number not in self.bodies
                else self.bodies.get(number, ""),
            )
            for number in sorted(numbers)
            if (node := self.nodes.get(number)) is not None
        ]
        # A former ghost has no entry in the full-text index that needs replacing.
        states = index.states
        new = [row for row in rows if states[row[0]] == GHOST]
        old = [row for row in rows if states[row[0]] != GHOST]
        self._indexed_texts += replace_texts(connection, new, are_new=True)
        self._indexed_texts += replace_texts(connection, old, are_new=False)

    def _log_states(
        self, connection: apsw.Connection, index: GraphIndex, new: set[int]
    ) -> None:
        """Record the rows that are stale in the saved index, to reload at startup.

        The saved index holds only states and energies, which most changes do not
        affect.
        """
        states = index.states
        changed = {n for n, state in self._states.items() if states[n] != state}
        nodes = changed.union(self.landmarks) - new
        edges = [
            number
            for number in self.changed_edges.difference(self.new_edges)
            if index.edges.states[number] != edge_state(self.edges[number])
        ]
        if nodes or edges:
            connection.executemany(
                "INSERT INTO index_change (kind, row) VALUES (?, ?)",
                [(NODE_CHANGE, n) for n in nodes] + [(EDGE_CHANGE, n) for n in edges],
            )


class StagedEnergy(msgspec.Struct, eq=False):
    """Stages the changes of energies in a batch."""

    connection: apsw.Connection
    index: GraphIndex
    rows: StagedRows
    device: DeviceId
    now_ms: int
    _is_used: bool | None = None
    """Whether any node was ever given energy; None if not known yet."""
    _given_ghosts: set[int] = set()
    """Nodes that may have energy rows, though they did not exist within this batch."""

    def has_any(self, number: int) -> bool:
        """Whether a node was ever given energy."""
        return bool(self._given(number))

    def half_life(self, network: str) -> int:
        """Return the half-life of a network, with the changes of the batch."""
        staged = self.rows.half_lives.get(network)
        return self.index.half_life(network) if staged is None else staged

    def change_node(
        self, number: int, before: Node | None, after: Node, *, is_new: bool
    ) -> None:
        """Stage the energy of a node that changes from `before` to `after`."""
        network = network_of(after.key)
        if network is not None:
            self.rows.half_lives[network] = half_life_of(after)
        if is_new and number not in self._given_ghosts:
            half_life = self.half_life(after.network)
            self.rows.landmarks[number] = energy.total_landmarks(
                after.created_ms, half_life, (), self.now_ms
            )
        elif (
            before is None
            or before.created_ms != after.created_ms
            or before.network != after.network
        ):
            self.refresh(number, after)

    def make_ghost(self, number: int, before: Node) -> None:
        """Clear the energy of a node without entries, and any half-life it set."""
        network = network_of(before.key)
        if network is not None:
            self.rows.half_lives[network] = energy.HALF_LIFE
        self.rows.landmarks[number] = energy.NO_ENERGY
        self._given_ghosts.add(number)

    def refresh(self, number: int, node: Node) -> None:
        """Stage the energy of a node, from its creation and its energy rows."""
        self.rows.landmarks[number] = energy.total_landmarks(
            node.created_ms,
            self.half_life(node.network),
            self._given(number),
            self.now_ms,
        )

    def pulse(self, number: int, node: Node, amount: float) -> tuple[int, float]:
        """Stage energy that the user adds to a node on this device.

        Returns this device's new accumulator: (half-life, landmark).
        """
        half_life = self.half_life(node.network)
        while True:
            place = number, OWN_DEVICE, half_life, OWN_DEVICE
            before = read_landmark(self.connection, place)
            is_usable = energy.is_possible(before, self.now_ms, half_life)
            if is_usable or half_life == energy.MAX_HALF_LIFE:
                break
            # The accumulator was written while the clock was far ahead, so it is
            # ignored for now, and a pulse added to it would be, too. Use the next one.
            half_life += 1
        landmark = energy.add_pulse(before, amount, self.now_ms, half_life)
        write_landmark(self.connection, place, landmark)
        self._is_used = True
        self.refresh(number, node)
        return half_life, landmark

    def merge(
        self,
        number: int,
        node: Node | None,
        accumulator: tuple[DeviceId, int, float],
        author: int,
    ) -> bool:
        """Stage energy from another device or a file; return whether it is new.

        `accumulator` is (the device that gave the energy, half-life, landmark).
        `author` is the local number of the device that reports it.
        """
        device, half_life, landmark = accumulator
        place = number, self.number(device), half_life, author
        if landmark <= read_landmark(self.connection, place):
            return False
        write_landmark(self.connection, place, landmark)
        self._is_used = True
        if node is None:
            self._given_ghosts.add(number)
        else:
            self.refresh(number, node)
        return True

    def number(self, device: DeviceId) -> int:
        """Return the local number of a device; give it a new one if it has none."""
        is_own = device == self.device
        return OWN_DEVICE if is_own else device_number(self.connection, device)

    def holds(self, number: int, device: DeviceId, half_life: int) -> float:
        """Return the stored (log2) energy of a device's own pulses on a node."""
        giver = self.number(device)
        return read_landmark(self.connection, (number, giver, half_life, giver))

    def refresh_networks(self) -> None:
        """Stage the energies of all nodes whose network changed its half-life."""
        if not self.rows.half_lives:
            return
        # Nodes in this batch may have an energy that was computed with a half-life
        # which the batch changed afterwards.
        touched = self.rows.nodes.keys() | self.rows.landmarks.keys()
        for number in touched:
            node = self._node(number)
            if node is not None and node.network in self.rows.half_lives:
                self.refresh(number, node)
        for network, half_life in self.rows.half_lives.items():
            if half_life == self.index.half_life(network):
                continue
            for number, created_ms in self.connection.execute(
                "SELECT id, created_ms FROM node WHERE network = ? AND state > 0",
                (network,),
            ):
                if number not in touched:
                    found = read_landmarks(self.connection, number)
                    self.rows.landmarks[number] = energy.total_landmarks(
                        created_ms, half_life, found, self.now_ms
                    )

    def _given(self, number: int) -> Sequence[Accumulator]:
        """Return the stored energy accumulators of a node."""
        if self._is_used is None:
            query = "SELECT EXISTS (SELECT 1 FROM energy)"
            self._is_used = self.connection.execute(query).fetchall() == [(1,)]
        return read_landmarks(self.connection, number) if self._is_used else ()

    def _node(self, number: int) -> Node | None:
        if number in self.rows.nodes:
            return self.rows.nodes[number]
        return read_node(self.connection, number)
