"""Computes the consensus of circles, in a worker.

1. A circle stays cached while memory allows, and then only its changes are read.
2. A cached circle is trusted only if its last job succeeded.
"""

import os
from collections import OrderedDict
from collections.abc import Callable, Sequence
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Final

from msgspec.structs import replace

from consensus.records.contribution import Contribution, epoch_at
from consensus.rule.resonance import Resonance
from crdt.circle_records.items import ItemKind
from crdt.ids import CircleId
from relay.database.connecting import PostgresConnection
from relay.open_circles import change_tables, record_tables, result_tables, similarity
from relay.open_circles.change_tables import RESULT_CHANNEL, STAMP_BYTES, LaterRecords
from relay.open_circles.comparing import MapComparer
from relay.open_circles.held_circle import HeldCircle
from relay.open_circles.result_tables import NewResult
from relay.open_circles.work import QueuedJob, WorkKind, ask_for, give_up, prefer

if TYPE_CHECKING:
    from consensus.rule.result import Result

MAX_WEIGHT: Final = 72_000
"""The most records that a worker caches: a full circle, and some small ones."""
LARGE_WEIGHT: Final = 2_000
"""From this many records on, a circle's job prefers the worker that has it cached."""


class _Computed:
    """A circle and its consensus."""

    def __init__(self, held: HeldCircle, records: Sequence[Contribution]) -> None:
        self.held: Final = held
        self.stamp = b""
        """The random id of the result that this worker stored last."""
        self.preferred_by: PostgresConnection | None = None
        self.comparer = MapComparer(held.circle, {})
        self._resonance = Resonance(held.circle, held.preset)
        self._last: tuple[int, Result] | None = None
        """The cached (week number, consensus); any change but a vote clears it."""
        self._hidden = held.sets.moderation.hidden
        self._withheld: dict[bytes, Contribution] = {}
        """Hidden contributions, which may be shown again."""
        self._put(records)

    def catch_up(self, later: LaterRecords) -> bool:
        """Apply newer records; return False if the circle must be reloaded instead."""
        if not self.held.catch_up(later):
            return False
        former, self._hidden = self._hidden, self.held.sets.moderation.hidden
        is_same = not (later.statements or later.contributions or later.former_members)
        if is_same and former == self._hidden:
            return True
        self._last = None
        for author in later.former_members:
            self._resonance.forget(author)
        self._put(later.contributions)
        return True

    def result(self, now_ms: int) -> NewResult:
        """Return how the present consensus differs from the last one."""
        sets, epoch = self.held.sets, epoch_at(now_ms)
        if self._last is None or self._last[0] != epoch:
            self._last = epoch, self._resonance.result(self.held.tree, epoch)
        result = self.comparer.compare(
            self._last[1],
            sets.votes,
            sets.visible,
            held=sets.sum(ItemKind.CONTRIBUTION),
            members=len(sets.members),
            now=datetime.fromtimestamp(now_ms / 1000, UTC),
        )
        return replace(result, hidden=sorted(self._hidden))

    def _put(self, records: Sequence[Contribution]) -> None:
        members = self.held.sets.members
        self._resonance.put(each for each in records if each.author in members)
        if self._hidden or self._withheld:
            self._withhold()

    def _withhold(self) -> None:
        """Remove hidden posts from the clustering, and restore unhidden ones."""
        sets, hidden = self.held.sets, self._hidden
        gone = {each.id: each for each in self._resonance.records if each.id in hidden}
        self._resonance.drop(gone.values())
        visible, standing = sets.visible, sets.maps[ItemKind.CONTRIBUTION]
        self._resonance.put(x for x in self._withheld.values() if x.id in visible)
        self._withheld = {
            id_: each
            for id_, each in (self._withheld | gone).items()
            if id_ in hidden and id_ in standing
        }


class CircleJob:
    """The circles that one worker has in memory."""

    def __init__(
        self, wall_ms: Callable[[], int], max_weight: int = MAX_WEIGHT
    ) -> None:
        self._wall_ms = wall_ms
        self._max_weight = max_weight
        self._circles: OrderedDict[CircleId, _Computed] = OrderedDict()

    def jobs(self) -> dict[WorkKind, QueuedJob]:
        """Return the job handlers that compute a circle's topics and index
        its posts.
        """
        return {WorkKind.CIRCLE: self._compute, WorkKind.INDEX: _index}

    async def _compute(self, connection: PostgresConnection, key: bytes) -> None:
        circle = CircleId(key)
        row = await connection.fetchrow(
            "SELECT result_stamp FROM open_circle WHERE circle_id = $1", circle
        )
        if row is None:  # somebody has emptied the database
            await self._drop(connection, circle)
            return
        try:
            found = await self._present(connection, circle)
            if found.stamp != row["result_stamp"]:
                stored = await result_tables.read_nodes(connection, circle)
                found.comparer = MapComparer(circle, stored)
            found.stamp = await _store(connection, found.result(self._wall_ms()))
        except BaseException:
            self._circles.pop(circle, None)  # its preference ends with the connection
            raise
        is_large = found.held.weight >= LARGE_WEIGHT
        is_free = is_large and found.preferred_by is not connection
        if is_free and await prefer(connection, WorkKind.CIRCLE, circle):
            found.preferred_by = connection

    async def _present(
        self, connection: PostgresConnection, circle: CircleId
    ) -> _Computed:
        """Return a circle as the database has it now."""
        if not await self._caught_up(connection, circle):
            await self._drop(connection, circle)
            async with connection.transaction(
                isolation="repeatable_read", readonly=True
            ):
                held = HeldCircle(*await change_tables.read_whole(connection, circle))
                await self._make_room(connection, circle, held.weight)
                records = await record_tables.read_contributions(connection, circle)
            self._circles[circle] = _Computed(held, records)
        self._circles.move_to_end(circle)
        return self._circles[circle]

    async def _caught_up(
        self, connection: PostgresConnection, circle: CircleId
    ) -> bool:
        found = self._circles.get(circle)
        if found is None:
            return False
        later = await change_tables.read_later(connection, circle, found.held.revision)
        if later is None:
            return False
        weight = found.held.weight + len(later.contributions)
        await self._make_room(connection, circle, weight)
        return found.catch_up(later)

    async def _make_room(
        self, connection: PostgresConnection, circle: CircleId, weight: int
    ) -> None:
        """Evict other cached circles until `circle` fits with `weight` records: the
        oldest first, and large ones only if necessary.
        """
        others = {
            key: each.held.weight
            for key, each in self._circles.items()
            if key != circle
        }
        excess = sum(others.values()) + weight - self._max_weight
        is_too_few = sum(x for x in others.values() if x < LARGE_WEIGHT) < excess
        for key in sorted(
            others, key=lambda x: (others[x] < LARGE_WEIGHT) == is_too_few
        ):
            if excess <= 0:
                break
            excess -= others[key]
            await self._drop(connection, key)

    async def _drop(self, connection: PostgresConnection, circle: CircleId) -> None:
        found = self._circles.pop(circle, None)
        if found is not None and found.preferred_by is connection:
            await give_up(connection, WorkKind.CIRCLE, circle)


async def _store(connection: PostgresConnection, result: NewResult) -> bytes:
    """Store a circle's result and notify its subscribers; return its new random id."""
    stamp, circle = os.urandom(STAMP_BYTES), result.circle
    async with connection.transaction():
        await connection.execute(
            "UPDATE open_circle SET result_stamp = $2 WHERE circle_id = $1",
            circle,
            stamp,
        )
        await result_tables.store_result(connection, result)
        if result.contributions > similarity.INDEX_FROM:
            await ask_for(connection, WorkKind.INDEX, [circle])
        await connection.execute(
            "SELECT pg_notify($1, $2)", RESULT_CHANNEL, circle.hex()
        )
    return stamp


async def _index(connection: PostgresConnection, key: bytes) -> None:
    """Add one batch of a circle's posts to the HNSW index, so other jobs get a turn."""
    if await similarity.needs_index(connection, CircleId(key)):
        await similarity.index_some(connection, CircleId(key))
        await ask_for(connection, WorkKind.INDEX, [key])
