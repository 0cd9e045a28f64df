"""Gives elements of a Yjs document other ids, in the bytes of an update.

Two histories of one device use the same ids (client id, clock) for different elements.
Under other ids both fit into one document. All references change with the elements:
neighbours and deletions. So documents that rename the same elements alike can still be
merged. Specification of the bytes: docs/protocol/yjs-update.md.
"""

from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from graphlib import CycleError, TopologicalSorter
from itertools import pairwise
from operator import itemgetter
from typing import Final

import msgspec

from crdt.errors import MalformedError
from crdt.yjs.derived_clients import is_derived, renamed_client
from crdt.yjs.profile import DELETED, STRING, Profile
from crdt.yjs.rewrite import encode_deletes, merged_deletes
from crdt.yjs.structs import (
    HAS_KEY,
    HAS_LEFT,
    HAS_RIGHT,
    SKIP,
    ClockRange,
    ItemId,
    ParsedStructs,
    TextItem,
    read_deletes,
    read_struct,
)
from crdt.yjs.varint import encode_number, read_number, read_text

type Names = Mapping[int, Sequence[tuple[int, int]]]
"""By client id: (clock, new client id), ascending. The elements from this clock on have
the new client id, and clocks from 0 on."""

_CONTENT: Final = 0x1F
_GC: Final = 0


def rename(update: bytes, profile: Profile, names: Names) -> list[bytes]:
    """Return updates that together equal `update`, with renamed elements.

    The strict parser must have accepted `update`, and it must begin at clock 0 of each
    new client id. The first of the returned updates has the elements that keep their
    client ids, and all deletions.
    """
    kept, renamed, deletes = _renamed_parts(update, profile, names)
    return [_encoded(kept) + deletes, _encoded(renamed) + encode_deletes({})]


def replace_clients(
    update: bytes, profile: Profile, clients: Mapping[int, int]
) -> bytes:
    """Return an update that the strict parser has accepted, with other client ids.

    Raises `MalformedError` if it has structs of both an id and its replacement.
    """
    names = {client: [(0, other)] for client, other in clients.items()}
    kept, renamed, deletes = _renamed_parts(update, profile, names)
    if not kept.keys().isdisjoint(renamed):
        raise MalformedError("update: a client comes twice")
    return _encoded(kept | renamed) + deletes


def _renamed_parts(
    update: bytes, profile: Profile, names: Names
) -> tuple[dict[int, list[_Piece]], dict[int, list[_Piece]], bytes]:
    """Return the structs that keep their ids, the other ones, and the deletions."""
    kept = defaultdict[int, list[_Piece]](list)
    renamed = defaultdict[int, list[_Piece]](list)
    sections, at = read_number(update, 0)
    for _ in range(sections):
        count, at = read_number(update, at)
        client, at = read_number(update, at)
        clock, at = read_number(update, at)
        for _ in range(count):
            place = client, clock
            length, end = read_struct(update, at, place, profile, ParsedStructs())
            struct = _Struct(update[at:end], place, length)
            for part in struct.parts(_cuts(client, (clock, clock + length), names)):
                other, new_clock = _renamed(part.place, names)
                group = kept if other == client else renamed
                group[other].append(_Piece(new_clock, part.encoded(names)))
            clock, at = clock + length, end
    found = ParsedStructs()
    read_deletes(update, at, found)
    return kept, renamed, _encode_renamed_deletes(found.deletes, names)


def with_derived(names: Names, items: Iterable[TextItem]) -> Names:
    """Extend an id mapping by the derived ids that depend on renamed elements.

    `items` are those of the whole text.
    """
    neighbours = defaultdict[int, set[ItemId]](set)
    for client, _, _, *sides in items:
        if is_derived(client):
            neighbours[client].update(each for each in sides if each)
    found = dict(names)
    order = TopologicalSorter(
        {
            client: {other for other, _ in places} - {client}
            for client, places in neighbours.items()
        }
    )
    # Whoever tries 2**48 changes can find some that follow from each other. They stay.
    with suppress(CycleError):
        order.prepare()
    while ready := order.get_ready():
        for client in ready:
            places = ((each, _renamed(each, found)) for each in neighbours[client])
            moved = [each for each in places if each[0] != each[1]]
            if moved:
                found[client] = [(0, renamed_client(client, moved))]
        order.done(*ready)
    return found


class _Piece(msgspec.Struct, frozen=True):
    """An encoded Yjs struct with its first clock."""

    clock: int
    encoded: bytes


class _Struct(msgspec.Struct, frozen=True):
    """One struct of an update: its bytes, its id, and how many clocks it takes."""

    data: bytes
    place: ItemId
    length: int

    def parts(self, cuts: Sequence[int]) -> Iterator[_Struct]:
        """Yield the parts of the struct, split at the clocks `cuts`."""
        if not cuts:
            yield self
            return
        # Halves first: else a long text would be copied once for each cut.
        middle = len(cuts) // 2
        before, after = self.split(cuts[middle] - self.place[1])
        yield from before.parts(cuts[:middle])
        yield from after.parts(cuts[middle + 1 :])

    def split(self, at: int) -> tuple[_Struct, _Struct]:
        """Split the struct before its element number `at`, as the Yjs library does."""
        client, clock = self.place
        place, length = (client, clock + at), self.length - at
        info = self.data[0]
        if info in {_GC, SKIP}:
            first = self.data[:1] + encode_number(at)
            second = self.data[:1] + encode_number(length)
        else:
            start = self._content_start()
            before, after = self._split_content(start, at)
            first = self.data[:start] + before
            kind = info & (_CONTENT | HAS_RIGHT | HAS_KEY) | HAS_LEFT
            left = encode_number(client) + encode_number(clock + at - 1)
            second = bytes((kind,)) + left + self._right() + after
        return _Struct(first, self.place, at), _Struct(second, place, length)

    def encoded(self, names: Names) -> bytes:
        """Return the struct's bytes with renamed neighbours."""
        info, at = self.data[0], 1
        if info in {_GC, SKIP}:
            return self.data
        neighbours = b""
        for flag in (HAS_LEFT, HAS_RIGHT):
            if info & flag:
                client, at = read_number(self.data, at)
                clock, at = read_number(self.data, at)
                neighbours += b"".join(
                    map(encode_number, _renamed((client, clock), names))
                )
        return self.data[:1] + neighbours + self.data[at:]

    def _right(self) -> bytes:
        """Return the bytes of the right neighbour, if it has one."""
        at = 1
        if not self.data[0] & HAS_RIGHT:
            return b""
        if self.data[0] & HAS_LEFT:
            at = _after_numbers(self.data, at, 2)
        return self.data[at : _after_numbers(self.data, at, 2)]

    def _content_start(self) -> int:
        info, at = self.data[0], 1
        if info & (HAS_LEFT | HAS_RIGHT):
            neighbours = bool(info & HAS_LEFT) + bool(info & HAS_RIGHT)
            return _after_numbers(self.data, at, 2 * neighbours)
        at += 3  # the root type that it belongs to
        return read_text(self.data, at)[1] if info & HAS_KEY else at

    def _split_content(self, start: int, at: int) -> tuple[bytes, bytes]:
        match self.data[0] & _CONTENT:
            case kind if kind == DELETED:
                return encode_number(at), encode_number(self.length - at)
            case kind if kind == STRING:
                text = read_text(self.data, start)[0].encode("utf-16-le")
                halves = text[: 2 * at], text[2 * at :]
                first, second = (each.decode("utf-16-le").encode() for each in halves)
                return (
                    encode_number(len(first)) + first,
                    encode_number(len(second)) + second,
                )
            case _:
                raise AssertionError("only these contents take several clocks")


def _after_numbers(data: bytes, at: int, count: int) -> int:
    for _ in range(count):
        _, at = read_number(data, at)
    return at


def _cuts(client: int, clocks: ClockRange, names: Names) -> list[int]:
    """Return the clocks in a range at which the renaming switches the client id."""
    beginnings, first_clock = names.get(client, ()), itemgetter(0)
    first = bisect_right(beginnings, clocks[0], key=first_clock)
    end = bisect_left(beginnings, clocks[1], key=first_clock)
    return [clock for clock, _ in beginnings[first:end]]


def _renamed(place: ItemId, names: Names) -> ItemId:
    """Return the new id of an element."""
    client, clock = place
    beginnings = names.get(client, ())
    number = bisect_right(beginnings, clock, key=itemgetter(0)) - 1
    if number < 0:
        return place
    first, other = beginnings[number]
    return other, clock - first


def _encoded(clients: Mapping[int, Sequence[_Piece]]) -> bytes:
    """Return the structs of an update."""
    parts = [encode_number(len(clients))]
    for client, pieces in sorted(clients.items(), reverse=True):
        parts += map(encode_number, (len(pieces), client, pieces[0].clock))
        parts += (piece.encoded for piece in pieces)
    return b"".join(parts)


def _encode_renamed_deletes(
    deletes: Mapping[int, Sequence[ClockRange]], names: Names
) -> bytes:
    found = defaultdict[int, list[ClockRange]](list)
    for client, ranges in deletes.items():
        for first, end in ranges:
            edges = [first, *_cuts(client, (first, end), names), end]
            for start, stop in pairwise(edges):
                other, clock = _renamed((client, start), names)
                found[other].append((clock, clock + stop - start))
    return encode_deletes(merged_deletes(found, {}))
