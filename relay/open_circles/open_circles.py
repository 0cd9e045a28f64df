"""All circles that this relay may read.

1. `keep` accepts records from any client: each circle validates them.
2. Workers compute the results, and send a notification for each.
3. Each circle is cached at most once, and is never evicted while in use.
"""

import asyncio
import logging
from collections import Counter, OrderedDict, defaultdict
from collections.abc import AsyncIterator, Callable, Coroutine, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from datetime import UTC, datetime
from pathlib import Path
from typing import Any, Final

from consensus.guests.access import link_of
from crdt.circle_records.items import ItemKind, SetSum
from crdt.errors import StoreError
from crdt.ids import AuthorKey, CircleId
from crdt.roster.circle_roster import decode_founding
from crdt.roster.statement_kinds import FoundCircle, FoundGuestCircle
from relay.database.listening import keep_listening
from relay.open_circles.change_tables import RESULT_CHANNEL
from relay.open_circles.held_circle import HeldCircle
from relay.open_circles.open_circle import CircleSums, KeptRecords, OpenCircle
from relay.open_circles.record_tables import NewCircle
from relay.open_circles.tables import OpenCircleTables
from transport.circle_sync.frames import NameRange
from transport.lifetime import RunningPart, run_with

logger = logging.getLogger(__name__)

ARCHIVE_SECONDS: Final = 86_400.0
MAX_WEIGHT: Final = 200_000
"""The most records to cache; the least recently used circle is evicted first."""
MAX_SUMS: Final = 50_000
"""Circles whose set checksums are cached, so a poll need not load their records."""


class OpenCircles(RunningPart):
    """The open circles of this relay."""

    def __init__(
        self,
        tables: OpenCircleTables,
        wall_ms: Callable[[], int],
        *,
        archive: Path | None = None,
    ) -> None:
        """The history of old months goes to the folder `archive`."""
        self._archive = archive
        self.tables: Final = tables
        self._wall_ms = wall_ms
        self._circles: OrderedDict[CircleId, OpenCircle] = OrderedDict()
        self._sums: OrderedDict[CircleId, CircleSums] = OrderedDict()
        self._users = Counter[CircleId]()
        self._watchers: defaultdict[CircleId, set[asyncio.Event]] = defaultdict(set)
        self._working: set[asyncio.Future[Any]] = set()

    async def _start(self, parts: AsyncExitStack) -> None:
        """Make the tables, and begin to listen for results.

        Raises `StoreError` if the database has no pgvector.
        """
        await parts.enter_async_context(self.tables)
        parts.push_async_callback(self._finish_work)
        listening = keep_listening(self.tables.dsn, RESULT_CHANNEL, self._tell)
        await run_with(parts, listening, self._keep_archiving())

    async def add(self, founding: bytes, sponsor: bytes | None = None) -> CircleId:
        """Register the circle of a founding statement; return its id.

        With a `sponsor` it is on the collective map. Raises a `PeerError` if it is
        no founding statement, or `StoreError`.
        """
        statement = decode_founding(founding)
        circle, body = CircleId(statement.hash), statement.body
        if isinstance(body, FoundCircle):
            link = link_of(founding) if isinstance(body, FoundGuestCircle) else None
            new = NewCircle(circle, founding, body.name, body.preset, sponsor, link)
            await self.tables.add(new)
        return circle

    async def sums(self, circle: CircleId) -> Sequence[SetSum]:
        """Return the checksums of the shared record sets, in the order of `SHARED`.

        Raises `NotFoundError` if the relay does not keep the circle, or `StoreError`.
        """
        known = self._sums.get(circle)
        if known is None or known.revision != await self.tables.revision(circle):
            known = await self._with(circle, OpenCircle.sums)
        self._sums[circle] = known
        self._sums.move_to_end(circle)
        if len(self._sums) > MAX_SUMS:
            self._sums.popitem(last=False)
        return known.sums

    async def compare(
        self, circle: CircleId, kind: ItemKind, ranges: Sequence[NameRange]
    ) -> list[NameRange]:
        """Answer one step of range-based set reconciliation.

        Raises `MalformedError`, `NotFoundError` or `StoreError`.
        """
        return await self._with(circle, lambda found: found.compare(kind, ranges))

    async def inspect[Found](
        self, circle: CircleId, look: Callable[[HeldCircle], Found]
    ) -> Found:
        """Return the result of `look` on the current records, which it must not retain.

        Raises `NotFoundError` if the relay does not keep the circle, or `StoreError`.
        """
        return await self._with(circle, lambda found: found.inspect(look))

    async def is_kept(self, circle: CircleId) -> bool:
        """Whether the relay keeps a circle. Raises `StoreError`."""
        return await self.tables.has(circle)

    async def has_member(self, circle: CircleId, author: AuthorKey) -> bool:
        """Whether the circle is stored here and has this member.
        Raises `StoreError`.
        """
        if not await self.is_kept(circle):
            return False
        return await self._with(circle, lambda found: found.has_member(author))

    async def keep(
        self, circle: CircleId, kind: ItemKind, contents: Sequence[bytes]
    ) -> KeptRecords:
        """Validate records of a circle, and store the valid ones durably.

        Raises `NotFoundError` if the relay does not keep the circle, or `StoreError`.
        """
        return await self._with(circle, lambda found: found.keep(kind, contents))

    @asynccontextmanager
    async def watching(self, circle: CircleId) -> AsyncIterator[asyncio.Event]:
        """Yield an event that is set after each new result of a circle."""
        event = asyncio.Event()
        self._watchers[circle].add(event)
        try:
            yield event
        finally:
            self._watchers[circle].discard(event)
            if not self._watchers[circle]:
                del self._watchers[circle]

    def _tell(self, changed: str | None) -> None:
        """Wake the subscribers of circle `changed`. None wakes all subscribers, since
        notifications may have been missed.
        """
        watched = self._watchers
        for circle in watched if changed is None else [bytes.fromhex(changed)]:
            for watcher in watched.get(CircleId(circle), ()):
                watcher.set()

    async def _with[Found](
        self,
        circle: CircleId,
        work: Callable[[OpenCircle], Coroutine[None, None, Found]],
    ) -> Found:
        """Run `work` on a circle, shielded from the caller's cancellation.

        Otherwise a thread could still change a circle when a member has hung up.
        """
        found = self._circles.pop(circle, None) or OpenCircle(circle, self.tables)
        self._circles[circle] = found
        self._users[circle] += 1
        task = asyncio.ensure_future(work(found))
        self._working.add(task)
        task.add_done_callback(self._working.discard)
        task.add_done_callback(lambda _: self._leave(circle))
        return await asyncio.shield(task)

    def _leave(self, circle: CircleId) -> None:
        self._users -= Counter([circle])
        excess = sum(each.weight for each in self._circles.values()) - MAX_WEIGHT
        for oldest in [*self._circles]:
            if excess <= 0:
                break
            if oldest not in self._users:
                excess -= self._circles.pop(oldest).weight

    async def _finish_work(self) -> None:
        await asyncio.gather(*self._working, return_exceptions=True)

    async def _keep_archiving(self) -> None:
        while self._archive is not None:
            now = datetime.fromtimestamp(self._wall_ms() / 1000, UTC)
            try:
                await self.tables.archive(now, self._archive)
            except (OSError, StoreError) as error:
                logger.warning("archiving failed: %s", type(error).__name__)
            await asyncio.sleep(ARCHIVE_SECONDS)
