"""A last-writer-wins map of records, which converges for all members of a circle.

Specification: docs/protocol/circle-items.md. Rules of this file:

1. Each author has slots, and each slot holds one record: that of the largest sequence,
   and of equal sequences that of the smaller id. Of each author only a fixed number of
   records is kept, the newest. So the result does not depend on the order of arrival.
2. `plan` changes nothing. The caller stores the change first, and then calls `apply`.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from enum import StrEnum

import msgspec

from crdt.circle_records.items import ItemKind, ItemName, SetSum
from crdt.ids import AuthorKey

type _Slots = Mapping[bytes, "LwwEntry"]


class RejectionReason(StrEnum):
    """Why a record does not enter the map. The value names it in statistics."""

    DUPLICATE = "duplicate"
    SUPERSEDED = "superseded"
    BEYOND_BOUND = "beyond_bound"
    """Its author already has the allowed number of newer records."""


class LwwEntry(msgspec.Struct, frozen=True):
    """The fields of a record that decide whether it is in the map."""

    author: AuthorKey
    slot: bytes
    """Id of the subject of which only the newest record is kept: a device, a published
    node or a consensus node."""
    sequence: int
    name: ItemName

    @property
    def rank(self) -> tuple[int, bytes]:
        """Sorts the records of an author, newest first."""
        return -self.sequence, self.name.id


class StoredItem(msgspec.Struct, frozen=True):
    """A record with its entry in the map."""

    kind: ItemKind
    entry: LwwEntry
    content: bytes


class LwwMapChange(msgspec.Struct, frozen=True):
    """The changes that new records would make to the map."""

    entering: Sequence[LwwEntry]
    leaving: Sequence[LwwEntry]
    """Entries that are replaced, or no longer among the newest of their author."""
    rejected: Mapping[bytes, RejectionReason]
    """Why new records do not enter the map, by their id."""


class LwwMap:
    """The current records of one kind."""

    def __init__(self, max_per_author: int) -> None:
        self._max_per_author = max_per_author
        self._slots: dict[AuthorKey, dict[bytes, LwwEntry]] = {}
        self._by_id: dict[bytes, LwwEntry] = {}
        self._oldest: dict[AuthorKey, tuple[int, bytes]] = {}
        """Cached rank of each author's oldest record, valid until the next change. It
        keeps the check of unverified records cheap, which can name any author.
        """
        self._sum = SetSum()
        self._names: list[ItemName] = []
        self._are_names_stale = False

    def __len__(self) -> int:
        return len(self._by_id)

    def __contains__(self, identity: object) -> bool:
        return identity in self._by_id

    def __iter__(self) -> Iterator[LwwEntry]:
        return iter(self._by_id.values())

    @property
    def sum(self) -> SetSum:
        return self._sum

    def names(self) -> Sequence[ItemName]:
        """Return all names, sorted. Later changes of the map do not change the list."""
        if self._are_names_stale:
            names = [each.name for each in self._by_id.values()]
            names.sort(key=_sort_key)
            self._names = names
            self._are_names_stale = False
        return self._names

    def find(self, identity: bytes) -> LwwEntry | None:
        """Return the record with this id, or None."""
        return self._by_id.get(identity)

    def get(self, author: AuthorKey, slot: bytes) -> LwwEntry | None:
        """Return the record in a slot of an author, or None."""
        return self._slots.get(author, {}).get(slot)

    def entries_of(self, author: AuthorKey) -> Collection[LwwEntry]:
        """Return the records of an author."""
        return self._slots.get(author, {}).values()

    def largest_sequence(self, author: AuthorKey) -> int:
        """Return the largest sequence of an author, 0 without records."""
        return max((each.sequence for each in self.entries_of(author)), default=0)

    def rejection_of(self, entry: LwwEntry) -> RejectionReason | None:
        """Return why a record would not enter the map, or None if it would."""
        if entry.name.id in self._by_id:
            return RejectionReason.DUPLICATE
        slots = self._slots.get(entry.author, {})
        former = slots.get(entry.slot)
        if former is not None and former.rank < entry.rank:
            return RejectionReason.SUPERSEDED
        if former is None and len(slots) >= self._max_per_author:
            is_older = self._oldest_rank(entry.author) < entry.rank
            return RejectionReason.BEYOND_BOUND if is_older else None
        return None

    def plan(self, records: Iterable[LwwEntry]) -> LwwMapChange:
        """Return the changes that `records` would make."""
        rejected: dict[bytes, RejectionReason] = {}
        changed: dict[AuthorKey, dict[bytes, LwwEntry]] = {}
        for entry in records:
            reason = self.rejection_of(entry)
            if reason is not None:
                rejected[entry.name.id] = reason
                continue
            slots = changed.setdefault(entry.author, {})
            other = slots.setdefault(entry.slot, entry)
            if other.name != entry.name:
                slots[entry.slot], worse = sorted((entry, other), key=_rank)
                rejected[worse.name.id] = RejectionReason.SUPERSEDED
        entering: list[LwwEntry] = []
        leaving: list[LwwEntry] = []
        for author, slots in changed.items():
            self._plan_author(author, slots, entering, leaving, rejected)
        return LwwMapChange(entering, leaving, rejected)

    def apply(self, change: LwwMapChange) -> None:
        """Apply a planned change. The map must not have changed since."""
        self._remove(change.leaving)
        for entry in change.entering:
            self._oldest.pop(entry.author, None)
            self._slots.setdefault(entry.author, {})[entry.slot] = entry
            self._by_id[entry.name.id] = entry
            self._sum = self._sum.plus(entry.name.id)
            self._are_names_stale = True

    def remove(self, identities: Iterable[bytes]) -> Sequence[LwwEntry]:
        """Remove the records with these ids; return those that were in the map."""
        found = (self._by_id.get(identity) for identity in set(identities))
        gone = [entry for entry in found if entry is not None]
        self._remove(gone)
        return gone

    def remove_author(self, author: AuthorKey) -> int:
        """Remove all records of an author; return their number."""
        gone = list(self.entries_of(author))
        self._remove(gone)
        return len(gone)

    def _oldest_rank(self, author: AuthorKey) -> tuple[int, bytes]:
        if author not in self._oldest:
            self._oldest[author] = max(map(_rank, self.entries_of(author)))
        return self._oldest[author]

    def _plan_author(
        self,
        author: AuthorKey,
        new: _Slots,
        entering: list[LwwEntry],
        leaving: list[LwwEntry],
        rejected: dict[bytes, RejectionReason],
    ) -> None:
        """Add the effects of an author's new records to the three output arguments."""
        held = self._slots.get(author, {})
        kept = list({**held, **new}.values())
        if len(kept) > self._max_per_author:
            kept = sorted(kept, key=_rank)[: self._max_per_author]
        kept_ids = {entry.name.id for entry in kept}
        for entry in new.values():
            if entry.name.id in kept_ids:
                entering.append(entry)
            else:
                rejected[entry.name.id] = RejectionReason.BEYOND_BOUND
        leaving += [each for each in held.values() if each.name.id not in kept_ids]

    def _remove(self, gone: Iterable[LwwEntry]) -> None:
        for entry in gone:
            self._oldest.pop(entry.author, None)
            slots = self._slots[entry.author]
            del slots[entry.slot]
            if not slots:
                del self._slots[entry.author]
            del self._by_id[entry.name.id]
            self._sum = self._sum.minus(entry.name.id)
            self._are_names_stale = True


def _rank(entry: LwwEntry) -> tuple[int, bytes]:
    return entry.rank


def _sort_key(name: ItemName) -> tuple[int, bytes]:
    return name.epoch, name.id
