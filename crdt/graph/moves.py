"""Records that name the successor of a note that moved to another space.

Specification: docs/protocol/memberships.md. Rules of this file:

1. Records are in the personal space only, so members do not learn where a note went.
2. A record is written once and never changed. Concurrent moves of a note each keep
   theirs.
3. A key is used again by the next file at its path. So a record names a note by its key
   and its `incarnations`.
"""

import hashlib
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import Final

import msgspec

from crdt.graph.commands import Executable, PutNode, PutUnlisted, SetAside
from crdt.graph.origin import PROGRAM, incarnations
from crdt.graph.records import Node
from crdt.ids import NodeKey

MOVES: Final = f"{PROGRAM}moves"
PERSONAL: Final = ""
"""Stands for the personal space where the id of a space is expected."""
_PER_NODE: Final = 50


class NoteRef(msgspec.Struct, frozen=True, array_like=True, order=True):
    """A note or attachment in one of the person's spaces."""

    space: str
    key: NodeKey
    incarnations: tuple[str, ...]

    @classmethod
    def of(cls, space: str, node: Node) -> NoteRef:
        return cls(space, node.key, incarnations(node))

    def is_same(self, other: NoteRef) -> bool:
        """Whether both refer to one note, and not only to one key."""
        is_common = not {*self.incarnations}.isdisjoint(other.incarnations)
        return is_common and (self.space, self.key) == (other.space, other.key)


class Move(msgspec.Struct, frozen=True, array_like=True, order=True):
    """The note `source` continues as the note `target`."""

    time_ms: int
    source: NoteRef
    target: NoteRef


def recording(
    records: Sequence[msgspec.Struct], field: str = MOVES
) -> Iterator[Executable]:
    """Yield the commands that store records in a metadata `field`.

    They go into unused placeholders, which are synced but never listed. The keys of
    these begin with the field's name.
    """
    for start in range(0, len(records), _PER_NODE):
        encoded = msgspec.json.encode(records[start : start + _PER_NODE])
        key = NodeKey(f"{field}/{hashlib.sha256(encoded).hexdigest()[:16]}")
        yield PutNode(key=key, label=key, type="placeholder")
        yield PutUnlisted(key=key, metadata={field: msgspec.json.decode(encoded)})
        yield SetAside(key)


def records_in[Record](node: Node, field: str, kind: type[Record]) -> list[Record]:
    """Return the records that a node holds in a `field`; none if they are invalid."""
    try:
        found = msgspec.convert(node.metadata.get(field), list[object])
        return [msgspec.convert(each, kind) for each in found]
    except msgspec.ValidationError:
        return []


class MoveGraph:
    """Follows notes through their recorded moves."""

    def __init__(self, moves: Iterable[Move] = ()) -> None:
        self.moves: Final = frozenset(moves)
        self._by_source = defaultdict[tuple[str, NodeKey], list[Move]](list)
        for each in sorted(self.moves, reverse=True):
            self._by_source[each.source.space, each.source.key].append(each)
        self.spaces: Final = frozenset(each.source.space for each in self.moves)
        """The spaces that notes have left."""
        self.diverged: Final = [
            each
            for moves in self._by_source.values()
            for each in (moves if len(moves) > 1 else ())
            if self.moves_of(each.source)[0] == each
            if len(self.successors(each.source)) > 1
        ]
        """The latest move of each note that devices moved to different places."""

    def moves_of(self, note: NoteRef) -> list[Move]:
        """Return the moves of a note, the latest first. Several are concurrent."""
        found = self._by_source.get((note.space, note.key), ())
        return [each for each in found if each.source.is_same(note)]

    def successors(self, note: NoteRef) -> list[NoteRef]:
        """Return the notes at which the moves of a note end, that of the latest move
        first. A note that has not moved is its own successor.
        """
        ends, seen, waiting = list[NoteRef](), set[NoteRef](), [note]
        while waiting:
            if (each := waiting.pop()) in seen:
                continue
            seen.add(each)
            if moves := self.moves_of(each):
                waiting += (move.target for move in reversed(moves))
            elif not any((e.space, e.key) == (each.space, each.key) for e in ends):
                ends.append(each)
        return ends
