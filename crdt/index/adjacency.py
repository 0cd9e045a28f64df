"""The adjacency list of the graph: all edges as numbers, some 25 bytes each.

Edges are numbered from 1 like the rows of the read model. Columns hold each edge's
ends, type and whether it shows; two permutations, by source and by target, hold the
edges of a node side by side. Edges newer than the permutations wait in dicts.

Rule: one thread adds, folds and truncates, and any thread may read meanwhile. So
permutations and dicts are replaced together, and a reader takes both in one step.
"""

from array import array
from collections.abc import Generator, Iterator, Mapping, Sequence
from typing import Final

import msgspec
import numpy as np

from crdt.index.folding import STEP, Folding, inserted

HIDDEN: Final = 0
PRESENT: Final = 1
REMOVED: Final = 2


class _Side(msgspec.Struct, frozen=True):
    """Edges by the node at one of their ends."""

    first: memoryview[int]
    """Per node, the position of its first edge in `numbers`."""
    numbers: memoryview[int]
    """Edge numbers ordered by node."""
    recent: dict[int, list[int]] = msgspec.field(default_factory=dict)
    """Numbers of newer edges by node."""

    def edges(self, node: int) -> list[int]:
        """Return the numbers of a node's edges, ascending."""
        first = self.first
        known = node + 1 < len(first)
        edges = self.numbers[first[node] : first[node + 1]].tolist() if known else []
        newer = self.recent.get(node)
        return edges + newer if newer else edges

    def count(self, node: int) -> int:
        """Return how many edges a node has."""
        first = self.first
        folded = first[node + 1] - first[node] if node + 1 < len(first) else 0
        return folded + len(self.recent.get(node, ()))


class Adjacency:
    """All edges of a graph, as numbers."""

    def __init__(self) -> None:
        """Position 0 of every column is unused."""
        self.sources = array("I", [0])
        self.targets = array("I", [0])
        self.types = array("I", [0])
        self.states = bytearray(1)
        self._folded = 0
        self._sides: tuple[_Side, _Side] = (_empty_side(), _empty_side())
        """Edges by source and by target."""
        self._folding = Folding()

    def __len__(self) -> int:
        """Return the greatest edge number in use."""
        return len(self.sources) - 1

    def add(self, source: int, target: int, edge_type: int) -> int:
        """Return the number of a new, still hidden edge."""
        self.targets.append(target)
        self.types.append(edge_type)
        self.states.append(HIDDEN)
        self.sources.append(source)
        number = len(self.sources) - 1
        outgoing, incoming = self._sides
        outgoing.recent.setdefault(source, []).append(number)
        incoming.recent.setdefault(target, []).append(number)
        return number

    def add_all(
        self, sources: Sequence[int], targets: Sequence[int], types: Sequence[int]
    ) -> range:
        """Add many edges, still hidden; return their numbers."""
        numbers = range(len(self) + 1, len(self) + 1 + len(sources))
        self.targets.extend(targets)
        self.types.extend(types)
        self.states.extend(bytes(len(sources)))
        self.sources.extend(sources)
        for side, ends in zip(self._sides, (sources, targets), strict=True):
            recent = side.recent
            for number, end in zip(numbers, ends, strict=True):
                if end in recent:
                    recent[end].append(number)
                else:
                    recent[end] = [number]
        return numbers

    def truncate(self, length: int) -> None:
        """Remove edges numbered above `length`; they must not be sorted in yet."""
        outgoing, incoming = self._sides
        for _ in range(len(self) - length):
            outgoing.recent[self.sources.pop()].pop()
            incoming.recent[self.targets.pop()].pop()
            self.types.pop()
            self.states.pop()

    def outgoing(self, node: int) -> list[int]:
        """Return the numbers of all edges that start at `node`, in any state."""
        return self._sides[0].edges(node)

    def incoming(self, node: int) -> list[int]:
        """Return the numbers of all edges that end at `node`, in any state."""
        return self._sides[1].edges(node)

    def linked(self, node: int, node_states: bytearray, shown: int) -> dict[int, None]:
        """Return the other ends of a node's present edges, each once.

        Ends whose state in `node_states` is not `shown` are left out. One long function
        that creates no objects on the way, because this is the most frequent question.
        """
        states = self.states
        found: dict[int, None] = {}
        outgoing, incoming = self._sides
        for side, column in ((outgoing, self.targets), (incoming, self.sources)):
            first, numbers, recent = side.first, side.numbers, side.recent
            if node + 1 < len(first):
                for edge in numbers[first[node] : first[node + 1]]:
                    if states[edge] == PRESENT:
                        other = column[edge]
                        if node_states[other] == shown:
                            found[other] = None
            if recent:
                for edge in recent.get(node, ()):
                    if states[edge] == PRESENT and node_states[column[edge]] == shown:
                        found[column[edge]] = None
        return found

    def find(self, source: int, target: int, edge_type: int) -> int:
        """Return the number of the edge with these ends and type, or 0.

        It searches the edges of the end that has fewer, so hubs cost little.
        """
        outgoing, incoming = self._sides
        count = outgoing.count(source)
        if not count:
            return 0
        if count <= incoming.count(target):
            candidates, column, other = outgoing.edges(source), self.targets, target
        else:
            candidates, column, other = incoming.edges(target), self.sources, source
        types = self.types
        for edge in candidates:
            if column[edge] == other and types[edge] == edge_type:
                return edge
        return 0

    def fold_some(self, *, everything: bool = False) -> bool:
        """Do one step of merging recent edges into the sorted columns, if many wait or
        `everything` is set. Return whether a step was due.
        """
        folded, recent = self._folded, len(self) - self._folded
        return self._folding.step(
            self._fold, folded=folded, recent=recent, everything=everything
        )

    def _fold(self, count: int) -> Iterator[None]:
        start, end = self._folded + 1, self._folded + 1 + count
        columns, sides = (self.sources, self.targets), list[_Side]()
        for side, ends in zip(self._sides, columns, strict=True):
            sides.append((yield from _with_edges(side, ends[start:end], start)))
        for side, ends in zip(sides, columns, strict=True):
            for number, node in enumerate(ends[end:], end):  # added meanwhile
                side.recent.setdefault(node, []).append(number)
        self._sides = sides[0], sides[1]
        self._folded = end - 1

    def columns(self) -> dict[str, memoryview]:
        """Merge all recent edges into the columns, and return those for `restore`."""
        while self.fold_some(everything=True):
            pass
        outgoing, incoming = self._sides
        return {
            "edge_sources": memoryview(self.sources).cast("B"),
            "edge_targets": memoryview(self.targets).cast("B"),
            "edge_types": memoryview(self.types).cast("B"),
            "edge_states": memoryview(self.states),
            "outgoing_first": outgoing.first.cast("B"),
            "outgoing_edges": outgoing.numbers.cast("B"),
            "incoming_first": incoming.first.cast("B"),
            "incoming_edges": incoming.numbers.cast("B"),
        }

    def restore(self, columns: Mapping[str, bytearray]) -> None:
        """Load all edges from the byte columns that `columns` returned."""
        self.sources = array("I")
        self.sources.frombytes(columns["edge_sources"])
        self.targets = array("I")
        self.targets.frombytes(columns["edge_targets"])
        self.types = array("I")
        self.types.frombytes(columns["edge_types"])
        self.states = columns["edge_states"]
        outgoing, incoming = (
            _Side(
                memoryview(columns[f"{side}_first"]).cast("I"),
                memoryview(columns[f"{side}_edges"]).cast("I"),
            )
            for side in ("outgoing", "incoming")
        )
        self._sides = outgoing, incoming
        self._folded = len(self)


def _with_edges(
    side: _Side, ends: array[int], first_number: int
) -> Generator[None, None, _Side]:
    """Return the edge index `side` with more edges added; yield after each step."""
    # Node and edge number are one integer: sorting it is ten times as fast as argsort.
    pairs = np.array(ends, np.uint64) << np.uint64(32)
    pairs |= np.arange(first_number, first_number + len(ends), dtype=np.uint64)
    pairs.sort()
    nodes = (pairs >> np.uint64(32)).astype(np.intp)
    old = np.asarray(side.first)
    first = np.empty(max(len(old), int(nodes[-1]) + 2), np.uint32)
    for start in range(0, len(first), STEP):
        some = np.arange(start, min(start + STEP, len(first)))
        first[some] = old.take(some, mode="clip") + np.searchsorted(nodes, some)
        yield
    places = old.take(nodes + 1, mode="clip").astype(np.intp)
    new = pairs.astype(np.uint32)
    numbers = yield from inserted(np.asarray(side.numbers), places, new)
    return _Side(first.data, numbers.data)


def _empty_side() -> _Side:
    return _Side(memoryview(array("I", [0])), memoryview(array("I")))
