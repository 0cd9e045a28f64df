"""Validates and stores the records of one open circle.

1. Records pass the same checks and conflict rules as on a device.
2. A record enters memory only after it is stored, so it can be resent if writing fails.
3. Other processes write, too. So each request first reads their changes.
"""

import asyncio
from collections import Counter
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Final

import msgspec

from consensus.circle_sets.sets import RecordSets
from consensus.circle_sets.validation import (
    RecordFault,
    RejectedRecord,
    ValidRecord,
    new_statements,
    validate,
)
from consensus.records.contribution import Contribution
from crdt.circle_records.items import ItemKind, SetSum
from crdt.errors import ConflictError
from crdt.ids import AuthorKey, CircleId
from crdt.roster.circle_roster import present_members
from relay.open_circles.change_tables import CircleRevision, NewChange
from relay.open_circles.held_circle import HeldCircle
from relay.open_circles.record_tables import NewRecords
from relay.open_circles.tables import OpenCircleTables
from transport.circle_sync.frames import NameRange
from transport.circle_sync.reconciliation import answer_ranges
from transport.relay.sharing_messages import SHARED

_HARMLESS: Final = frozenset(
    {RecordFault.DUPLICATE, RecordFault.SUPERSEDED, RecordFault.BEYOND_BOUND}
)


class KeptRecords(msgspec.Struct, frozen=True):
    """The counts of stored and refused records of an upload."""

    new: int
    refused: Counter[RecordFault]

    @property
    def left_out(self) -> int:
        """The number of records that are neither stored nor superseded."""
        return sum(n for fault, n in self.refused.items() if fault not in _HARMLESS)


class CircleSums(msgspec.Struct, frozen=True):
    """The checksums of a circle's shared record sets at one revision."""

    revision: CircleRevision
    sums: tuple[SetSum, ...]


class OpenCircle:
    """One open circle. Its methods raise `NotFoundError` or `StoreError`."""

    def __init__(self, circle: CircleId, tables: OpenCircleTables) -> None:
        self.circle: Final = circle
        self._tables = tables
        self._held: HeldCircle | None = None
        self._changing = asyncio.Lock()
        self.weight = 1
        """The approximate memory use, in units of one post."""

    async def has_member(self, author: AuthorKey) -> bool:
        """Whether `author` is a member according to the relay's copy of the roster."""
        async with self._changing:
            return author in (await self._present()).sets.members

    async def inspect[Found](self, look: Callable[[HeldCircle], Found]) -> Found:
        """Call `look` on the circle's current records, and return its result."""
        async with self._changing:
            return look(await self._present())

    async def sums(self) -> CircleSums:
        """Return the checksums of the record sets that members upload."""
        async with self._changing:
            held = await self._present()
            return CircleSums(held.revision, tuple(map(held.sets.sum, SHARED)))

    async def compare(
        self, kind: ItemKind, ranges: Sequence[NameRange]
    ) -> list[NameRange]:
        """Answer one step of set reconciliation. May raise `MalformedError`."""
        async with self._changing:
            held = await self._present()
            names = await asyncio.to_thread(held.sorted_names, kind)
        return (await asyncio.to_thread(answer_ranges, names, ranges)).ranges

    async def keep(self, kind: ItemKind, contents: Sequence[bytes]) -> KeptRecords:
        """Validate records, and store the valid ones durably.

        Cards are ignored: they have addresses, which a relay does not need. So are
        excerpts, whole notes and replies, which are for members only.
        """
        if kind not in SHARED:
            return KeptRecords(0, Counter())
        async with self._changing:
            while True:
                held = await self._present()
                with suppress(ConflictError):  # another process was faster
                    if kind is ItemKind.STATEMENT:
                        return await self._keep_statements(held, contents)
                    return await self._keep_records(held, kind, contents)

    async def _present(self) -> HeldCircle:
        """Return the circle as the database has it now."""
        held = self._held
        later = await self._tables.later(self.circle, held.revision) if held else None
        if held and later and later.revision == held.revision:
            return held
        self._held = None
        is_present = False
        if held and later:
            is_present = await asyncio.to_thread(held.catch_up, later)
        if not (held and is_present):
            whole = await self._tables.read(self.circle)
            held = await asyncio.to_thread(HeldCircle, *whole)
        self._held, self.weight = held, held.weight
        return held

    async def _keep_statements(
        self, held: HeldCircle, contents: Sequence[bytes]
    ) -> KeptRecords:
        before = held.sets.membership
        found, faults = await asyncio.to_thread(new_statements, before, contents)
        after, unfit = await asyncio.to_thread(before.with_new, found)
        new = [
            (name, each.encoded)
            for name, each in after.statements.items()
            if name not in before.statements
        ]
        if new:
            former = held.sets.members.difference(present_members(after.roster))
            records = NewRecords(self.circle, ItemKind.STATEMENT, new)
            await self._store(held, records, sorted(former))
            held.sets.change_membership(after)
        return KeptRecords(len(new), faults + Counter({RecordFault.STATEMENT: unfit}))

    async def _keep_records(
        self, held: HeldCircle, kind: ItemKind, contents: Sequence[bytes]
    ) -> KeptRecords:
        valid: dict[bytes, ValidRecord] = {}
        faults = Counter[RecordFault]()
        for each in await asyncio.to_thread(_validated, held.sets, kind, contents):
            match each:
                case RejectedRecord(fault):
                    faults[fault] += 1
                case ValidRecord(item=item):
                    valid[item.name.id] = each
        plan = held.sets.maps[kind].plan(each.placed for each in valid.values())
        entering = [valid[each.name.id] for each in plan.entering]
        if entering:
            records = NewRecords(
                self.circle,
                kind,
                [(each.item.name.id, each.item.content) for each in entering],
                [each.name.id for each in plan.leaving],
                [x.value for x in entering if isinstance(x.value, Contribution)],
            )
            await self._store(held, records)
        by_id = {key: each.value for key, each in valid.items()}
        held.sets.carry_out(kind, plan, by_id)
        self.weight = held.weight
        faults.update(RecordFault(reason) for reason in plan.rejected.values())
        return KeptRecords(len(entering), faults)

    async def _store(
        self, held: HeldCircle, records: NewRecords, former: Sequence[AuthorKey] = ()
    ) -> None:
        """Store records, and delete the records of `former` members. Raises
        `ConflictError` if the cache `held` is behind the database.
        """
        votes, decisions = (
            [x.name.id for who in former for x in held.sets.maps[kind].entries_of(who)]
            for kind in (ItemKind.VOTE, ItemKind.MODERATION)
        )
        after = held.revision.following()
        await self._tables.store(
            NewChange(records, held.revision, after, former, votes, decisions)
        )
        held.revision = after


def _validated(
    sets: RecordSets, kind: ItemKind, contents: Sequence[bytes]
) -> list[ValidRecord | RejectedRecord]:
    return [validate(sets, kind, content) for content in contents]
