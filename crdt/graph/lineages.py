"""Finds the nodes that one note or attachment has had in a person's spaces.

Such a group is a *lineage*. Its nodes are joined by moves, by unsharings, and by the
tags that other members record for their moves. Specification:
docs/protocol/memberships.md. Rules of this file:

1. Likeness joins no nodes: people copy notes on purpose.
2. A member can forge a tag. So a lineage is only ever shown; nothing is merged, trashed
   or erased because of it.
"""

import hmac
from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import Final

import msgspec

from crdt.graph.moves import Move, NoteRef
from crdt.graph.origin import PROGRAM
from crdt.ids import NodeKey
from crdt.keys.crypto import derive

LINEAGE_RECORDS: Final = f"{PROGRAM}lineages"
_TAG_DIGITS: Final = 16
type _Name = tuple[str, NodeKey, str] | str
"""A space, a key and an incarnation; or a tag."""


class LineageRecord(msgspec.Struct, frozen=True, array_like=True):
    """Tells the members of a space that a node there has been in another space."""

    time_ms: int
    key: NodeKey
    incarnations: tuple[str, ...]
    tags: tuple[str, ...]
    """The `lineage_tags` of its other nodes."""


class Lineage(msgspec.Struct):
    """The nodes of one note."""

    notes: dict[NoteRef, int] = {}
    """Each with the time at which the note came to it; 0 if it began there."""
    tags: set[str] = set()

    @property
    def time_ms(self) -> int:
        """When the note last changed its space."""
        return max(self.notes.values())


def lineage_key(person_secret: bytes) -> bytes:
    """Return the key of a space's tags, which only its members have."""
    return derive(person_secret, "lineage key")


def lineage_tags(key: bytes, note: NoteRef) -> list[str]:
    """Return the names of a note for use in other spaces."""
    texts = (f"{note.key} {each}".encode() for each in note.incarnations)
    return [hmac.digest(key, each, "sha256").hex()[:_TAG_DIGITS] for each in texts]


def lineages(
    moves: Iterable[Move], tagged: Iterable[tuple[NoteRef, Iterable[str], int]]
) -> list[Lineage]:
    """Group the notes of `moves`, and the `tagged` ones: (note, tags, time)."""
    times, neighbours = dict[NoteRef, int](), defaultdict[_Name, list[_Name]](list)

    def add(note: NoteRef, time_ms: int, others: Iterable[_Name]) -> None:
        times[note] = max(time_ms, times.get(note, 0))
        first, *names = *_names(note), *others
        neighbours[first] += names
        for each in names:
            neighbours[each].append(first)

    for move in moves:
        add(move.source, 0, ())
        add(move.target, move.time_ms, _names(move.source))
    for note, tags, time_ms in tagged:
        add(note, time_ms, tags)
    found, of_name = list[Lineage](), dict[_Name, Lineage]()
    for note, time_ms in sorted(times.items()):
        if (start := _names(note)[0]) not in of_name:
            found.append(lineage := Lineage())
            names = [*_reachable(start, neighbours)]
            of_name |= dict.fromkeys(names, lineage)
            lineage.tags.update(each for each in names if isinstance(each, str))
        of_name[start].notes[note] = time_ms
    return found


def _names(note: NoteRef) -> list[_Name]:
    return [(note.space, note.key, each) for each in note.incarnations or ("",)]


def _reachable(start: _Name, neighbours: dict[_Name, list[_Name]]) -> Iterator[_Name]:
    seen, waiting = {start}, [start]
    while waiting:
        yield (name := waiting.pop())
        new = {*neighbours[name]} - seen
        seen |= new
        waiting += new
