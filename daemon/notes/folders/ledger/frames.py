"""The frames and records of a ledger, and the choice of those that still count."""

from collections import Counter, defaultdict
from collections.abc import Callable, Container, Iterable, Sequence
from typing import Final

import msgspec
from msgspec.structs import replace

from crdt.ids import DeviceId, NodeKey
from crdt.store.sources.notes_folders import BaselineEntry
from crdt.vectors import VersionVector, covers

_MOST_RECORDS: Final = 100
"""The most records that compaction leaves of one node."""


class LedgerRecord(msgspec.Struct, frozen=True, array_like=True):
    """A new state of a file and its node."""

    key: NodeKey
    entry: BaselineEntry | None
    """None if the node no longer has a file."""
    is_own: bool
    """Whether the frame's device has made the node's last change."""


class LedgerFrame(msgspec.Struct, frozen=True, array_like=True):
    """The records of one commit, with the state of the store after it."""

    device: DeviceId
    time_ms: int
    inode: int
    """That of the notes folder itself."""
    has_ignored: bool
    """Whether the folder has files that are or were ignored."""
    vector: dict[DeviceId, int]
    """The store's envelopes, with the one that is to carry its unsealed changes."""
    elsewhere: dict[DeviceId, int]
    """The part of `vector` that other devices are known to have."""
    records: Sequence[LedgerRecord]


type NodeRecords = list[tuple[LedgerFrame, LedgerRecord]]
"""The records of one node, oldest first."""


def histories(frames: Iterable[LedgerFrame]) -> dict[NodeKey, NodeRecords]:
    found = defaultdict[NodeKey, NodeRecords](list)
    for frame in frames:
        for record in frame.records:
            found[record.key].append((frame, record))
    return dict(found)


def last_entries(frames: Iterable[LedgerFrame]) -> dict[NodeKey, BaselineEntry | None]:
    return {each.key: each.entry for frame in frames for each in frame.records}


def common_part(
    history: NodeRecords, held: VersionVector, has_had: Callable[[BaselineEntry], bool]
) -> NodeRecords:
    """Return the records before the first whose change a store lacks.

    `held` are the store's envelopes. Without all of a frame's, `has_had` says whether
    the node has had an entry's content and path.
    """
    before = None
    for count, (frame, record) in enumerate(history):
        entry, own = record.entry, frame.vector.get(frame.device, 0)
        is_lost = record.is_own and own > held.get(frame.device, 0)
        if not (
            covers(held, frame.vector)
            or _is_same_file(before, entry)
            or (not is_lost and (entry is None or has_had(entry)))
        ):
            return history[:count]
        before = entry
    return history


def _is_same_file(before: BaselineEntry | None, after: BaselineEntry | None) -> bool:
    """Whether an entry has only a new stat, or cancels a planned write."""
    if before is None or after is None or after.planned is not None:
        return False
    return all(getattr(before, e) == getattr(after, e) for e in ("digest", "item"))


def compacted(
    frames: Sequence[LedgerFrame], since_ms: int, erased: Container[NodeKey]
) -> list[LedgerFrame]:
    """Drop the records that were superseded before a time, and all but the last of the
    `erased` nodes. The last frame stays, for its vectors.
    """
    kept, counts, ended = list[LedgerFrame](), Counter[NodeKey](), set[NodeKey]()
    for frame in reversed(frames):
        is_old, records = frame.time_ms < since_ms, list[LedgerRecord]()
        for each in (e for e in frame.records if e.key not in ended):
            counts[each.key] += 1
            if is_old or each.key in erased or counts[each.key] == _MOST_RECORDS:
                ended.add(each.key)
            if each.entry is not None or not is_old:
                records.append(each)
        if records or not kept:
            kept.append(replace(frame, records=records))
    return kept[::-1]
