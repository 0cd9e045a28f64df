"""The index of the graph in memory: keys, edges, visibility and energy by number.

It holds no text, costs tens of bytes per node and edge, and answers in microseconds.
It is derived from the read model: saved as columns now and then, updated at start, and
built anew when the columns are missing.

Rule: nodes and edges get their numbers here before their commit, but stay hidden. The
owner's thread shows them when the commit is durable, so no reader sees a state that may
still be rolled back.
"""

from array import array
from collections.abc import Iterator, Mapping, Sequence
from itertools import count
from typing import Final

from crdt.graph import energy
from crdt.ids import EdgeId, NodeKey, edge_id, source_hash
from crdt.index.adjacency import PRESENT, Adjacency
from crdt.index.key_table import KeyTable
from crdt.index.vocabulary import Vocabulary

GHOST: Final = 0
"""The state of a node that an edge refers to, but that no device has created yet."""
VISIBLE: Final = 1
TRASHED: Final = 2
UNLISTED_STATE: Final = 3
"""The state of hidden internal nodes, see `crdt.graph.records.UNLISTED`."""


class GraphIndex:
    """The nodes and edges of one graph, as numbers."""

    def __init__(self) -> None:
        """Position 0 of every column is unused."""
        self.keys = KeyTable()
        self.edges = Adjacency()
        self.vocabulary = Vocabulary()
        self.checkboxes: dict[int, tuple[bytes, str]] = {}
        """By node number: the hash of a text that a search has read, and the names of
        its kinds of checkbox. All readers share it; a program's lasts one request.
        """
        self.states = bytearray(1)
        self.landmarks = array("d", [energy.EMPTY_LANDMARK])
        self.shares: dict[int, tuple[energy.Share, ...]] = {}
        """By node number, energy with its own half-life, start or cap; rarely any."""
        self._half_lives: dict[str, int] = {}
        self.edge_types: list[str] = [""]
        self._edge_type_numbers: dict[str, int] = {"": 0}

    def add_node(self, key: NodeKey) -> int:
        """Add a key whose node is not yet visible (a ghost); return its number."""
        self.states.append(GHOST)
        self.landmarks.append(energy.EMPTY_LANDMARK)
        return self.keys.add(key)

    def add_nodes(self, keys: Sequence[NodeKey]) -> range:
        """Add many keys whose nodes are not yet visible; return their numbers."""
        self.states.extend(bytes(len(keys)))  # GHOST is 0
        self.landmarks.extend([energy.EMPTY_LANDMARK] * len(keys))
        return self.keys.add_all(keys)

    def edge_type_number(self, name: str) -> int | None:
        """Return the number of an edge type, or None if no edge has had it."""
        return self._edge_type_numbers.get(name)

    def add_edge_type(self, name: str) -> int:
        """Return the number of a new edge type."""
        self.edge_types.append(name)
        self._edge_type_numbers[name] = len(self.edge_types) - 1
        return len(self.edge_types) - 1

    def truncate(self, nodes: int, edges: int, edge_types: int) -> None:
        """Remove all numbers above these; they were added and never shown."""
        self.edges.truncate(edges)
        self.keys.truncate(nodes)
        del self.states[nodes + 1 :]
        for node in range(nodes + 1, len(self.landmarks)):
            self.shares.pop(node, None)
        del self.landmarks[nodes + 1 :]
        for name in self.edge_types[edge_types + 1 :]:
            del self._edge_type_numbers[name]
        del self.edge_types[edge_types + 1 :]

    def links(
        self, node: int, *, outgoing: bool = True, incoming: bool = True
    ) -> Iterator[tuple[int, int]]:
        """Yield (edge number, number of the other end) of every visible link.

        An edge from a node to itself comes once, as outgoing if that is asked for.
        """
        edges, states = self.edges, self.states
        if outgoing:
            for edge in edges.outgoing(node):
                other = edges.targets[edge]
                if edges.states[edge] == PRESENT and states[other] == VISIBLE:
                    yield edge, other
        if incoming:
            for edge in edges.incoming(node):
                other = edges.sources[edge]
                if (
                    edges.states[edge] == PRESENT
                    and states[other] == VISIBLE
                    and not (outgoing and other == node)
                ):
                    yield edge, other

    def targets(self, key: str) -> set[tuple[str, NodeKey]]:
        """Return (type, target) of a node's present edges, also to hidden nodes."""
        edges = self.edges
        return {
            (self.edge_types[edges.types[at]], self.keys.key(edges.targets[at]))
            for at in edges.outgoing(self.keys.number(key))
            if edges.states[at] == PRESENT
        }

    def sources(self, key: str) -> set[tuple[str, NodeKey]]:
        """Return (type, source) of the present edges from visible nodes to a node."""
        edges = self.edges
        return {
            (self.edge_types[edges.types[at]], self.keys.key(edges.sources[at]))
            for at in edges.incoming(self.keys.number(key))
            if edges.states[at] == PRESENT and self.states[edges.sources[at]] == VISIBLE
        }

    def is_visible(self, key: str) -> bool:
        """Whether there is such a node, and it is not in the trash."""
        return self.states[self.keys.number(key)] == VISIBLE

    def find_edge(self, source: int, edge_type: str, target: int) -> int:
        """Return the number of an edge, in any state, or 0; ends are by number."""
        kind = self._edge_type_numbers.get(edge_type)
        return 0 if kind is None else self.edges.find(source, target, kind)

    def edge_number(self, identity: EdgeId) -> int:
        """Return the number of the edge with an id, in any state, or 0."""
        for source in self.keys.numbers(source_hash(identity)):
            key = self.keys.key(source)
            for edge in self.edges.outgoing(source):
                target = self.keys.key(self.edges.targets[edge])
                if edge_id(key, self.edge_types[self.edges.types[edge]], target) == (
                    identity
                ):
                    return edge
        return 0

    def neighbours(self, key: str) -> list[NodeKey]:
        """Return the keys linked with a node in either direction, each once."""
        node = self.keys.number(key)
        states = self.states
        if states[node] != VISIBLE:
            return []
        others = self.edges.linked(node, states, VISIBLE)
        others.pop(node, None)
        return self.keys.keys(others)

    def atp(self, node: int, now_ms: int) -> float:
        """Return the energy of a visible node."""
        if node in self.shares:
            return energy.atp_of(self.landmarks_of(node), now_ms)
        return energy.atp(self.landmarks[node], now_ms)

    def landmarks_of(self, node: int) -> energy.Landmarks:
        """Return a node's stored energy, from which its ATP at any time is computed."""
        return self.landmarks[node], self.shares.get(node, ())

    def set_landmarks(self, node: int, landmarks: energy.Landmarks) -> None:
        self.set_all_landmarks({node: landmarks})

    def set_all_landmarks(self, landmarks: Mapping[int, energy.Landmarks]) -> None:
        column, others = self.landmarks, self.shares
        for node, (landmark, shares) in landmarks.items():
            column[node] = landmark
            if shares:
                others[node] = shares
            elif node in others:
                del others[node]

    def half_life(self, network: str) -> int:
        """Return the half-life of a network, in hours."""
        return self._half_lives.get(network, energy.HALF_LIFE)

    @property
    def half_lives(self) -> Mapping[str, int]:
        """The half-lives of networks that do not have the default one, in hours."""
        return dict(self._half_lives)

    def set_half_life(self, network: str, hours: int) -> None:
        """Set the half-life of a network."""
        if hours == energy.HALF_LIFE:
            self._half_lives.pop(network, None)
        else:
            self._half_lives[network] = hours

    def fold(self, steps: int | None = None) -> None:
        """Merge recently added keys and edges into the sorted columns, if many wait.

        `steps` limits the work per table; the next call resumes it.
        """
        for table in (self.keys, self.edges):
            for _ in count() if steps is None else range(steps):
                if not table.fold_some():
                    break

    def fold_some(self) -> bool:
        """Do one step of sorting recent entries into columns; False if none is left."""
        return any(each.fold_some(everything=True) for each in (self.keys, self.edges))

    def columns(self) -> dict[str, memoryview]:
        """Return the index as named byte columns, for `restore`."""
        return {
            **self.keys.columns(),
            **self.edges.columns(),
            "node_states": memoryview(self.states),
            "node_landmarks": memoryview(self.landmarks).cast("B"),
            "nodes_with_shares": memoryview(array("q", self.shares)).cast("B"),
        }

    def restore(self, columns: Mapping[str, bytearray]) -> None:
        """Load columns saved by `columns`; the caller adds edge types and shares."""
        self.keys.restore(columns)
        self.edges.restore(columns)
        self.states = columns["node_states"]
        self.landmarks = array("d")
        self.landmarks.frombytes(columns["node_landmarks"])
