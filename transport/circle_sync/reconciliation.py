"""Range-based set reconciliation: finds the few names that two devices do not share.

Specification: docs/protocol/circle-sync.md. Rules of this file:

1. A step depends only on the local names and the peer's last ranges. Ranges with equal
   fingerprints are done. Others are split into 16, or listed if they hold few names.
2. The size of a step is limited. The rest becomes one range that is compared later. It
   begins where the step ended, so every step makes progress.
3. Input of a peer raises nothing but `MalformedError`.
"""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import Final

import msgspec

from crdt.errors import MalformedError
from transport.circle_sync.frames import (
    ID_BYTES,
    KEY_BYTES,
    Listed,
    NameRange,
    Split,
    Wanted,
)
from transport.circle_sync.sorted_names import (
    EMPTY_FINGERPRINT,
    FINGERPRINT_BYTES,
    SortedNames,
)

BUCKETS: Final = 16
MAX_LISTED: Final = 48
"""Up to this many names, a list is smaller than further fingerprints."""
SHORT_ID_BYTES: Final = 8
MAX_STEP_BYTES: Final = 60 * 1024
_RANGE_BYTES: Final = 2 * KEY_BYTES + 32
"""The maximum size of a range, excluding its ids and fingerprints."""

type _Bounds = tuple[bytes, bytes]
"""Lower bound, included, and upper bound, excluded. An empty upper bound has no end."""


class ReconciliationStep(msgspec.Struct):
    """The result of one step of a comparison."""

    ranges: list[NameRange] = []
    """The ranges to send to the peer. If there are none, the comparison is over."""
    to_give: list[bytes] = []
    """Keys that this device has and the peer lacks."""
    lacking: int = 0
    """How many names the peer listed that this device lacks. A range that the peer did
    not list counts as one if this device has nothing in it."""
    spent_bytes: int = 0


def opening_ranges(
    names: SortedNames, id_bytes: int = SHORT_ID_BYTES
) -> list[NameRange]:
    """Return the first ranges of a set reconciliation, which cover all names. Listed
    ids are shortened to `id_bytes`.
    """
    return [_describe(names, (b"", b""), 0, len(names), id_bytes)]


def answer_ranges(
    names: SortedNames, ranges: Sequence[NameRange], id_bytes: int = SHORT_ID_BYTES
) -> ReconciliationStep:
    """Compare the peer's ranges with the local names, and return the next step.

    Raises `MalformedError` if the ranges are out of order or malformed.
    """
    step = ReconciliationStep()
    spans = [each for received in ranges for each in _unpack_ranges(received)]
    for (_, upper), (lower, _) in pairwise(bounds for bounds, _ in spans):
        if not upper or lower < upper:
            raise MalformedError(_MALFORMED)
    for bounds, received in spans:
        if step.spent_bytes > MAX_STEP_BYTES:
            rest = (bounds[0], spans[-1][0][1])
            start, end = _positions(names, rest)
            step.ranges.append(_split(names, [rest], [(start, end)]))
            break
        _answer_range(names, bounds, received, id_bytes, step)
    return step


def _answer_range(
    names: SortedNames,
    bounds: _Bounds,
    received: bytes | Listed | Wanted,
    id_bytes: int,
    step: ReconciliationStep,
) -> None:
    """Compare one range. `received` is its fingerprint, or the ids in it."""
    start, end = _positions(names, bounds)
    keys = names.keys[start:end]
    match received:
        case Listed():
            listed = _ids(received)
            held = {key[-received.id_bytes :] for key in keys}
            step.to_give += (
                key for key in keys if key[-received.id_bytes :] not in listed
            )
            lacking = sorted(listed - held)
            step.lacking += len(lacking)
            if lacking:
                packed = b"".join(lacking)
                _add_range(
                    step, Wanted(*bounds, received.id_bytes, packed), len(packed)
                )
        case Wanted():
            wanted = _ids(received)
            step.to_give += (key for key in keys if key[-received.id_bytes :] in wanted)
        case _ if received == names.fingerprint(start, end):
            pass
        case _ if received == EMPTY_FINGERPRINT:
            step.to_give += keys
        case _:
            step.lacking += not keys
            found = _describe(names, bounds, start, end, id_bytes)
            listed_bytes = len(found.ids) if isinstance(found, Listed) else 0
            _add_range(step, found, listed_bytes or BUCKETS * FINGERPRINT_BYTES)


def _add_range(step: ReconciliationStep, found: NameRange, content_bytes: int) -> None:
    step.ranges.append(found)
    step.spent_bytes += content_bytes + _RANGE_BYTES


def _describe(
    names: SortedNames, bounds: _Bounds, start: int, end: int, id_bytes: int
) -> Split | Listed:
    """Return the names or fingerprints of a range whose fingerprints differ.

    For a range without local names this is the fingerprint of nothing: the peer then
    sends all that it has there.
    """
    count = end - start
    if count == 0:
        return _split(names, [bounds], [(start, end)])
    if count <= MAX_LISTED:
        ids = b"".join(key[-id_bytes:] for key in names.keys[start:end])
        return Listed(*bounds, id_bytes, ids)
    cuts = [start + count * bucket // BUCKETS for bucket in range(BUCKETS + 1)]
    edges = [_shortest_bound(names.keys[at - 1], names.keys[at]) for at in cuts[1:-1]]
    inner = list(pairwise([bounds[0], *edges, bounds[1]]))
    return _split(names, inner, list(pairwise(cuts)))


def _split(
    names: SortedNames, bounds: Sequence[_Bounds], places: Sequence[tuple[int, int]]
) -> Split:
    """Return adjoining ranges with their fingerprints."""
    prints = b"".join(names.fingerprint(start, end) for start, end in places)
    uppers = [upper for _, upper in bounds]
    return Split(bounds[0][0], _pack_bounds(bounds[0][0], uppers), prints)


def _shortest_bound(below: bytes, above: bytes) -> bytes:
    """Return the shortest bound that separates two adjacent keys."""
    return above[: _common_length(below, above) + 1]


def _common_length(one: bytes, other: bytes) -> int:
    """Return the length of the common prefix."""
    at = 0
    for here, there in zip(one, other, strict=False):
        if here != there:
            break
        at += 1
    return at


def _positions(names: SortedNames, bounds: _Bounds) -> tuple[int, int]:
    """Return the indices at which a range begins and ends among the names."""
    lower, upper = bounds
    return names.first_from(lower), names.first_from(upper) if upper else len(names)


def _unpack_ranges(
    received: NameRange,
) -> Iterator[tuple[_Bounds, bytes | Listed | Wanted]]:
    """Yield the bounds of each range, with its fingerprint or its ids."""
    if not isinstance(received, Split):
        if received.upper and received.upper <= received.lower:
            raise MalformedError(_MALFORMED)
        yield (received.lower, received.upper), received
        return
    lower, uppers = received.lower, _unpack_bounds(received.lower, received.bounds)
    if len(received.fingerprints) != len(uppers) * FINGERPRINT_BYTES:
        raise MalformedError(_MALFORMED)
    for at, upper in enumerate(uppers):
        if (at and not lower) or (upper and upper <= lower):
            raise MalformedError(_MALFORMED)
        begin = at * FINGERPRINT_BYTES
        yield (lower, upper), received.fingerprints[begin : begin + FINGERPRINT_BYTES]
        lower = upper


def _ids(received: Listed | Wanted) -> frozenset[bytes]:
    """Return the ids of a range as a set."""
    size, packed = received.id_bytes, received.ids
    if size not in {SHORT_ID_BYTES, ID_BYTES} or len(packed) % size:
        raise MalformedError(_MALFORMED)
    return frozenset(packed[at : at + size] for at in range(0, len(packed), size))


def _pack_bounds(lower: bytes, uppers: Sequence[bytes]) -> bytes:
    """Return the bytes of sorted bounds: shared prefixes are left out."""
    packed, before = bytearray(), lower
    for upper in uppers:
        shared = _common_length(before, upper)
        packed += bytes([shared, len(upper) - shared]) + upper[shared:]
        before = upper
    return bytes(packed)


def _unpack_bounds(lower: bytes, packed: bytes) -> list[bytes]:
    """Return the bounds that were packed, or raise `MalformedError`."""
    uppers: list[bytes] = []
    at, before = 0, lower
    while at < len(packed):
        shared, added = packed[at], packed[at + 1 : at + 2]
        end = at + 2 + (added[0] if added else KEY_BYTES)
        is_whole = shared <= len(before) and end <= len(packed)
        if not is_whole or shared + end - at - 2 > KEY_BYTES:
            raise MalformedError(_MALFORMED)
        before = before[:shared] + packed[at + 2 : end]
        uppers.append(before)
        at = end
    return uppers


_MALFORMED: Final = "A device compared ranges that do not follow their format."
