"""Rewrites Yjs updates: removes repeated deletions, and splits large updates.

The Yjs library writes every deletion that its document has ever seen into each update.
An edit of one word would carry thousands of them, and a receiver would have to hold all
the text that they name. So a local edit keeps only its own deletions.

A large update is split between structs, in causal order. A struct that exceeds the
limit stays whole, and deletions come last. Specification: docs/protocol/yjs-update.md.
"""

from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from typing import Final

import msgspec

from crdt.yjs.profile import Profile
from crdt.yjs.structs import ParsedStructs, read_struct
from crdt.yjs.varint import encode_number, read_number

type Deletes = Mapping[int, Sequence[tuple[int, int]]]
"""Half-open ranges of clocks by client id. They are sorted and do not touch."""
_NO_DELETES: Final = b"\x00"
_NO_CLIENTS: Final = b"\x00"


def new_deletes(after: Deletes, before: Deletes) -> Deletes:
    """Return the deletions that are in `after` and not in `before`."""
    result = {
        client: _without(ranges, before.get(client, ()))
        for client, ranges in after.items()
    }
    return {client: ranges for client, ranges in result.items() if ranges}


def merged_deletes(update: Deletes, known: Deletes) -> dict[int, list[tuple[int, int]]]:
    """Return the union of the deletions, only for the clients that `update` names."""
    result = {}
    for client, ranges in update.items():
        union: list[tuple[int, int]] = []
        for first, end in sorted((*ranges, *known.get(client, ()))):
            if union and first <= union[-1][1]:
                union[-1] = union[-1][0], max(end, union[-1][1])
            else:
                union.append((first, end))
        result[client] = union
    return result


def encode_deletes(deletes: Deletes) -> bytes:
    """Return the delete set that ends an update."""
    numbers = [len(deletes)]
    for client, ranges in sorted(deletes.items(), reverse=True):
        numbers += (client, len(ranges))
        for first, end in ranges:
            numbers += (first, end - first)
    return b"".join(map(encode_number, numbers))


def _without(
    ranges: Sequence[tuple[int, int]], known: Sequence[tuple[int, int]]
) -> list[tuple[int, int]]:
    left: list[tuple[int, int]] = []
    at = 0
    for first, end in ranges:
        start = first
        while at < len(known) and known[at][1] <= start:
            at += 1
        ahead = at
        while ahead < len(known) and known[ahead][0] < end:
            if start < known[ahead][0]:
                left.append((start, known[ahead][0]))
            start = max(start, known[ahead][1])
            ahead += 1
        if start < end:
            left.append((start, end))
    return left


class _Struct(msgspec.Struct, frozen=True):
    """One struct of an update, as its bytes."""

    clock: int
    encoded: bytes
    needs: Mapping[int, int]
    """By client id, how many clocks of others must be there before it."""


class _Piece(msgspec.Struct):
    """Structs that will be one update."""

    sections: dict[int, list[_Struct]] = {}
    """By client id, consecutive structs."""
    size: int = 0

    def add(self, client: int, struct: _Struct) -> None:
        self.sections.setdefault(client, []).append(struct)
        self.size += len(struct.encoded)

    def encoded(self) -> bytes:
        parts = [encode_number(len(self.sections))]
        for client, structs in sorted(self.sections.items(), reverse=True):
            parts += map(encode_number, (len(structs), client, structs[0].clock))
            parts += (struct.encoded for struct in structs)
        return b"".join((*parts, _NO_DELETES))


def split_update(update: bytes, profile: Profile, max_bytes: int) -> Iterator[bytes]:
    """Yield updates of about `max_bytes` that together equal `update`.

    Nothing in an update refers to a later one, so that a document can apply each of
    them at once. The strict parser must have accepted `update`, and it must not refer
    to anything outside.
    """
    if len(update) <= max_bytes:
        yield update
        return
    waiting, at = _structs(update, profile)
    piece = _Piece()
    for client, struct in _in_causal_order(waiting):
        if piece.sections and piece.size + len(struct.encoded) > max_bytes:
            yield piece.encoded()
            piece = _Piece()
        piece.add(client, struct)
    if piece.sections:
        yield piece.encoded()
    if update[at:] != _NO_DELETES:
        yield _NO_CLIENTS + update[at:]


def _structs(update: bytes, profile: Profile) -> tuple[dict[int, deque[_Struct]], int]:
    """Return the structs by client id, and where the deletions begin."""
    found: dict[int, deque[_Struct]] = {}
    sections, at = read_number(update, 0)
    for _ in range(sections):
        count, at = read_number(update, at)
        client, at = read_number(update, at)
        clock, at = read_number(update, at)
        structs = found[client] = deque[_Struct]()
        for _ in range(count):
            parsed = ParsedStructs()
            length, end = read_struct(update, at, (client, clock), profile, parsed)
            parsed.required.pop(client, None)
            structs.append(_Struct(clock, update[at:end], parsed.required))
            clock += length
            at = end
    return found, at


def _in_causal_order(
    waiting: dict[int, deque[_Struct]],
) -> Iterator[tuple[int, _Struct]]:
    """Yield (client id, struct) so that each comes after those that it refers to."""
    for first in sorted(waiting):
        path = [first]
        while path:
            structs = waiting[path[-1]]
            if not structs:
                path.pop()
                continue
            missing = (
                client
                for client, clock in structs[0].needs.items()
                if waiting.get(client) and waiting[client][0].clock < clock
            )
            needed = next(missing, None)
            if needed is None:
                yield path[-1], structs.popleft()
                if len(path) > 1:
                    path.pop()
            else:
                path.append(needed)
