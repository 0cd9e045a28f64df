"""Selects the contributions that count: last-writer-wins, with a quota of each author.

Specification: docs/protocol/consensus.md. Rules of this file:

1. Conflict resolution: for each author and reference the record with the largest
   sequence stands, then the one with the smallest id. The order of arrival does not
   matter, and neither do duplicates.
2. Only the 500 newest live records of each author take part. This is a part of the rule
   rc1, so all devices leave out the same ones.
"""

from bisect import insort
from collections.abc import Iterator

import msgspec

from consensus.records.contribution import Author, Contribution, Reference
from consensus.rule.parameters import QUOTA

type _Standing = tuple[int, bytes, Contribution]
"""The sort key of a live record, and the record: the newest comes first."""


class RecordMapChange(msgspec.Struct, frozen=True):
    """The contributions that begin or cease to take part in consensus."""

    entering: tuple[Contribution, ...] = ()
    leaving: tuple[Contribution, ...] = ()


NOTHING = RecordMapChange()


class RecordMap:
    """The contributions of one circle: a last-writer-wins map."""

    def __init__(self) -> None:
        self._standing: dict[Author, dict[Reference, Contribution]] = {}
        self._live: dict[Author, list[_Standing]] = {}

    def __iter__(self) -> Iterator[Contribution]:
        """Yield every current record, including retractions."""
        for records in self._standing.values():
            yield from records.values()

    def put(self, record: Contribution) -> RecordMapChange:
        """Add a record if it is the newest for its author and reference; return the
        change.
        """
        records = self._standing.setdefault(record.author, {})
        former = records.get(record.reference)
        if former is not None and not _replaces(record, former):
            return NOTHING
        records[record.reference] = record
        live = self._live.setdefault(record.author, [])
        before = live[:QUOTA] if len(live) >= QUOTA else None
        if former is not None and former.is_live:
            live.remove(_place(former))
        if record.is_live:
            insort(live, _place(record))
        if before is not None:
            return _difference(before, live[:QUOTA])
        return RecordMapChange(
            entering=(record,) if record.is_live else (),
            leaving=(former,) if former is not None and former.is_live else (),
        )

    def drop(self, record: Contribution) -> RecordMapChange:
        """Remove a record that this device no longer holds; return what changed."""
        records = self._standing.get(record.author, {})
        former = records.get(record.reference)
        if former is None or former.id != record.id:
            return NOTHING
        del records[record.reference]
        if not former.is_live:
            return NOTHING
        live = self._live[record.author]
        before = live[:QUOTA]
        live.remove(_place(former))
        return _difference(before, live[:QUOTA])

    def forget(self, author: Author) -> RecordMapChange:
        """Remove all records of a former member; return what changed."""
        self._standing.pop(author, None)
        return _difference(self._live.pop(author, [])[:QUOTA], [])


def _replaces(record: Contribution, former: Contribution) -> bool:
    return (-record.sequence, record.id) < (-former.sequence, former.id)


def _place(record: Contribution) -> _Standing:
    # Ids are unique, so sorting never compares the records themselves.
    return -record.sequence, record.id, record


def _difference(before: list[_Standing], after: list[_Standing]) -> RecordMapChange:
    old = {place[1]: place[2] for place in before}
    new = {place[1]: place[2] for place in after}
    return RecordMapChange(
        entering=tuple(each for id_, each in new.items() if id_ not in old),
        leaving=tuple(each for id_, each in old.items() if id_ not in new),
    )
