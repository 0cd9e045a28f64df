"""Edges of a file, which wait until all its nodes were read.

In this graph, an edge is known by its two ends and its type. Files of other programs
may have several such edges, and edges to nodes of which they say nothing else.
"""

from array import array
from bisect import bisect_left, bisect_right
from collections.abc import Hashable, Iterator
from typing import Final

import msgspec

from crdt.graph.commands import ImportNode, PutNode
from crdt.ids import MAX_TYPE_BYTES
from daemon.formats.fitting import (
    EdgeCommand,
    NodeCommand,
    fitted_edge,
    fitted_node,
)
from daemon.formats.held import HeldRecords
from daemon.formats.labels import clipped
from daemon.formats.records import IfAbsent, Imported, RecordFailure
from fractality_client.messages import Message

_EDGES: Final = msgspec.json.Decoder(list[EdgeCommand])
_PARTS: Final = 256


class HeldEdges:
    """The edges of one file, held until its nodes are there.

    If `are_distinct`, none of them replaces another: of several edges with the same
    ends and type, the second gets the type `TYPE (2)`, and so on.
    """

    def __init__(self, *, are_distinct: bool) -> None:
        self._are_distinct = are_distinct
        self._edges: HeldRecords[EdgeCommand] = HeldRecords(_EDGES)
        self._nodes = _Tally()
        self._triples = _Tally()

    def with_node(self, node: NodeCommand, text: str, place: str) -> Iterator[Imported]:
        """Yield the commands for a node of the file, and note its key."""
        if not node.key:
            yield RecordFailure(
                place,
                Message("import.empty_key", "a node was left out: its key is empty"),
            )
            return
        for command in fitted_node(node, text, place):
            if isinstance(command, ImportNode | PutNode):
                self._nodes.add(command.key)
            yield command

    def take(self, edge: EdgeCommand, place: str) -> Iterator[RecordFailure]:
        """Queue an edge, and yield a failure for each part that cannot be kept.

        Raises `InvalidError` if there are too many.
        """
        if not edge.source or not edge.target:
            yield RecordFailure(
                place,
                Message(
                    "import.edge_with_one_end",
                    "an edge was left out: it has only one end",
                ),
            )
            return
        for part in fitted_edge(edge, place):
            if isinstance(part, RecordFailure):
                yield part
            else:
                self._edges.add(part)
                if self._are_distinct:
                    self._triples.add((part.source, part.type, part.target))

    def drain(self) -> Iterator[Imported]:
        """Yield the edges in order, each after a stub node for any missing end."""
        self._nodes.sort()
        self._triples.sort()
        numbers: dict[int, int] = {}
        made: set[int] = set()
        for edge in self._edges.drain():
            for key in (edge.source, edge.target):
                if not self._nodes.count(key) and hash(key) not in made:
                    made.add(hash(key))
                    yield IfAbsent(PutNode(key=key, label=key), is_item=True)
            triple = (edge.source, edge.type, edge.target)
            if self._triples.count(triple) <= 1:
                yield edge
                continue
            number = numbers.get(hash(triple), 0) + 1
            kind = edge.type
            while number > 1 and self._is_taken(edge, kind := _numbered(edge, number)):
                number += 1
            numbers[hash(triple)] = number
            yield msgspec.structs.replace(edge, type=kind)

    def _is_taken(self, edge: EdgeCommand, kind: str) -> bool:
        return self._triples.count((edge.source, kind, edge.target)) > 0


class _Tally:
    """Counts very many values by their hashes, with eight bytes for each."""

    def __init__(self) -> None:
        self._parts = [array("q") for _ in range(_PARTS)]
        """The hashes, in buckets: sorting one at a time needs little extra memory."""

    def add(self, value: Hashable) -> None:
        """Add a value; `sort` must follow before the next `count`."""
        found = hash(value)
        self._parts[found % _PARTS].append(found)

    def sort(self) -> None:
        """Sort the added hashes, as `count` requires."""
        for number, part in enumerate(self._parts):
            self._parts[number] = array("q", sorted(part))

    def count(self, value: Hashable) -> int:
        """Return how often a value was added."""
        found = hash(value)
        part = self._parts[found % _PARTS]
        return bisect_right(part, found) - bisect_left(part, found)


def _numbered(edge: EdgeCommand, number: int) -> str:
    suffix = f" ({number})"
    return clipped(edge.type, MAX_TYPE_BYTES - len(suffix)) + suffix
