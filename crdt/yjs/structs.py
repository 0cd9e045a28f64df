"""Parses the two parts of a Yjs update: structs by client, then the delete set.

Specification: docs/protocol/yjs-update.md. Each function takes the update and a
position, adds what it reads to `ParsedStructs`, and returns the position after it.
"""

import re
from bisect import bisect_right
from typing import Final

import msgspec

from crdt.errors import MalformedError
from crdt.yjs.profile import STRING, Profile
from crdt.yjs.varint import (
    MAX_CLOCK,
    read_client,
    read_clock,
    read_length,
    read_number,
    read_text,
)

_GC: Final = 0
SKIP: Final = 10
_CONTENT: Final = 0x1F
HAS_KEY: Final = 0x20
HAS_RIGHT: Final = 0x40
HAS_LEFT: Final = 0x80
_BEYOND_16_BITS: Final = re.compile("[\U00010000-\U0010ffff]")

type ItemId = tuple[int, int]
"""(client id, clock) of one element of a document."""
type ClockRange = tuple[int, int]
"""Half-open range of clocks: (first, one past the last)."""


type TextItem = tuple[int, int, int, ItemId | None, ItemId | None]
"""(client id, clock, number of clocks, left neighbour, right neighbour) in a text."""


class ParsedStructs(msgspec.Struct):
    """What was read so far; `ParsedUpdate` explains the fields of the same names."""

    clients: dict[int, ClockRange] = {}
    needs: dict[int, int] = {}
    required: dict[int, int] = {}
    """By client id, one past the last clock that an origin or a deletion names."""
    touched: list[tuple[str, str]] = []
    overwritten: list[ItemId] = []
    repeating: set[int] = set()
    chains: list[ClockRange] = []
    """In a map, clocks whose entry was replaced by that of the next clock."""
    cuts: set[ItemId] = set()
    pair_halves: set[ItemId] = set()
    items: list[TextItem] = []
    deletes: dict[int, list[ClockRange]] = {}
    has_skips: bool = False

    def require(self, client: int, clock: int) -> None:
        """Note that all structs of a client before `clock` must be there."""
        if clock > self.required.get(client, 0):
            self.required[client] = clock


def read_clients(
    data: bytes, profile: Profile, max_structs: int, found: ParsedStructs
) -> int:
    """Read the structs of all clients into `found`; return the position after them."""
    section_count, at = read_number(data, 0)
    for _ in range(section_count):
        count, at = read_number(data, at)
        if count == 0:
            raise MalformedError("update: a client without structs")
        max_structs -= count
        if max_structs < 0:
            raise MalformedError("update: more structs than allowed")
        client, at = read_client(data, at, found.clients)
        at = _read_structs(data, at, (client, count), profile, found)
    return at


def _read_structs(
    data: bytes,
    at: int,
    section: tuple[int, int],
    profile: Profile,
    found: ParsedStructs,
) -> int:
    client, count = section
    clock, at = read_clock(data, at)
    first = end = run = clock
    entries = len(found.touched), len(found.overwritten), len(found.chains)
    for _ in range(count):
        is_skip = data[at] == SKIP
        if not is_skip and clock != end:
            run = clock
        length, at = read_struct(data, at, (client, clock), profile, found)
        clock += length
        if is_skip:
            found.has_skips = True
        else:
            end = clock
        if clock > MAX_CLOCK:
            raise MalformedError("update: a clock is too large")
    found.clients[client] = (first, end)
    found.needs[client] = run
    if _repeats(found, client, entries):
        found.repeating.add(client)
    return at


def _repeats(found: ParsedStructs, client: int, before: tuple[int, int, int]) -> bool:
    """Whether a client creates or replaces an entry of a map twice.

    `before` has the lengths of `touched`, `overwritten` and `chains` before its
    structs.
    """
    touched = found.touched[before[0] :]
    replaced = found.overwritten[before[1] :]
    chains = found.chains[before[2] :]
    if len(set(touched)) < len(touched) or len(set(replaced)) < len(replaced):
        return True
    if chains:
        for other, clock in replaced:
            at = bisect_right(chains, (clock, MAX_CLOCK)) - 1
            if other == client and at >= 0 and clock < chains[at][1]:
                return True
    return False


def read_struct(
    data: bytes, at: int, place: ItemId, profile: Profile, found: ParsedStructs
) -> tuple[int, int]:
    """Read the struct (client, clock); return how many clocks it takes, and its end."""
    info = data[at]
    if info in (_GC, SKIP):
        if info == _GC and not profile.is_map:
            raise MalformedError("update: garbage in a text")
        return read_length(data, at + 1)
    return _read_item(data, at + 1, (info, *place), profile, found)


def _read_item(
    data: bytes,
    at: int,
    head: tuple[int, int, int],
    profile: Profile,
    found: ParsedStructs,
) -> tuple[int, int]:
    """Read one item. An item with a neighbour inherits its parent and key from it."""
    info, client, clock = head
    left = right = None
    if info & (HAS_LEFT | HAS_RIGHT):
        left, right, at = _read_neighbours(data, at, head, profile, found)
    else:
        if (info & HAS_KEY != 0) != profile.is_map:
            raise MalformedError("update: an entry without a key, or a text with one")
        root = profile.parents.get(data[at : at + 3])
        if root is None:
            raise MalformedError("update: an item outside the roots of its document")
        at += 3
        if profile.is_map:
            key, at = read_text(data, at)
            found.touched.append((root, key))
    read_content = profile.contents.get(info & _CONTENT)
    if read_content is None:
        raise MalformedError("update: content of a kind its document does not hold")
    if info & _CONTENT == STRING:
        _note_pairs(data, at, client, clock, found)
    length, at = read_content(data, at)
    if not profile.is_map:
        found.items.append((client, clock, length, left, right))
    elif length > 1:
        found.chains.append((clock, clock + length - 1))
    return length, at


def _read_neighbours(
    data: bytes,
    at: int,
    head: tuple[int, int, int],
    profile: Profile,
    found: ParsedStructs,
) -> tuple[ItemId | None, ItemId | None, int]:
    """Read the left and the right neighbour of an item, and the position after them."""
    info, client, clock = head
    left = right = None
    if info & HAS_LEFT:
        left, at = _read_origin(data, at, client, clock)
        found.require(left[0], left[1] + 1)
        if profile.is_map:
            found.overwritten.append(left)
        else:
            found.cuts.add((left[0], left[1] + 1))
    if info & HAS_RIGHT:
        if profile.is_map:
            raise MalformedError("update: a map entry with a right neighbour")
        right, at = _read_origin(data, at, client, clock)
        found.require(right[0], right[1] + 1)
        found.cuts.add(right)
    return left, right, at


def _note_pairs(
    data: bytes, at: int, client: int, clock: int, found: ParsedStructs
) -> None:
    text, _ = read_text(data, at)
    if text.isascii():
        return
    for pairs_before, match in enumerate(_BEYOND_16_BITS.finditer(text)):
        found.pair_halves.add((client, clock + match.start() + pairs_before + 1))


def _read_origin(data: bytes, at: int, client: int, clock: int) -> tuple[ItemId, int]:
    """Read the id of a neighbour of the item (client, clock)."""
    origin_client, at = read_client(data, at, ())
    origin_clock, at = read_clock(data, at)
    if origin_client == client and origin_clock >= clock:
        raise MalformedError("update: an item that names itself or its future")
    return (origin_client, origin_clock), at


def read_deletes(data: bytes, at: int, found: ParsedStructs) -> int:
    """Read the delete set into `found`; return the position after it."""
    client_count, at = read_number(data, at)
    for _ in range(client_count):
        client, at = read_client(data, at, found.deletes)
        range_count, at = read_length(data, at)
        ranges: list[ClockRange] = []
        previous_end = 0
        for _ in range(range_count):
            start, at = read_clock(data, at)
            length, at = read_length(data, at)
            if start < previous_end:
                raise MalformedError("update: deletions out of order")
            previous_end = start + length
            ranges.append((start, previous_end))
        if previous_end > MAX_CLOCK:
            raise MalformedError("update: a clock is too large")
        found.deletes[client] = ranges
        found.require(client, previous_end)
    return at
