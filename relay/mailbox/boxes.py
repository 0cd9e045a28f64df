"""Lets devices read and write circle mailboxes (boxes), and notifies them of changes.

Specification: docs/protocol/circle-box.md.

1. The relay knows only an item's name and size. A box's key permits every request on
   it.
2. Each request gets one response. Requests above the rate limit wait.
"""

import asyncio
from collections import defaultdict
from collections.abc import Awaitable, Sequence
from contextlib import suppress
from typing import Final, assert_never

from crdt.circle_records.box_keys import SealedItem
from crdt.errors import MalformedError, NotFoundError, PeerError, StoreError
from relay.database.boxes import ATTACHMENT_DAYS, KEPT_DAYS, BoxStore
from relay.database.stored_space import QuotaError
from relay.mailbox.open_space import RelayClocks
from transport.link import Link, LinkClosedError
from transport.rate_limit import TokenBucket
from transport.relay.allowances import ALLOWANCES, BoxPlace
from transport.relay.box_frames import (
    MAX_ITEM_BYTES,
    MAX_PIECE_BYTES,
    BoxAnswer,
    BoxChanged,
    BoxRefusal,
    BoxRequest,
    FetchItems,
    ItemsDone,
    ItemsFetched,
    ItemsListed,
    ItemsRefused,
    ListItems,
    PhoneCalled,
    RemoveItems,
    ReserveRoom,
    StoreItems,
    encode_box_frame,
    read_request,
)
from transport.relay.greeting import RefusalCause
from transport.relay.receiving import BoxVisit

REQUESTS: Final = 200
"""The burst limit per connection; the sustained rate is `REQUESTS_PER_SECOND`."""
REQUESTS_PER_SECOND: Final = 20
_DAY_MS: Final = 24 * 60 * 60 * 1000
_NOT_OWN: Final = "Only the person who has the allowance may reserve room for a box."


class Boxes:
    """The circle mailboxes of this relay, and the devices connected to them."""

    def __init__(
        self,
        store: BoxStore,
        quota_bytes: int,
        clocks: RelayClocks,
        attachment_bytes: int = 0,
    ) -> None:
        """`quota_bytes` limits all circle boxes of one person together, and
        `attachment_bytes` the attachments of one space.
        """
        self._store = store
        self._quota_bytes = quota_bytes // ALLOWANCES
        self._attachment_bytes = attachment_bytes
        self._storing_piece = asyncio.Lock()
        self._clocks = clocks
        self._changed: defaultdict[BoxPlace, dict[Link, asyncio.Event]] = defaultdict(
            dict
        )

    @property
    def links(self) -> int:
        """How many devices are linked with boxes."""
        return sum(map(len, self._changed.values()))

    async def open(self, place: BoxPlace, *, is_own: bool) -> RefusalCause | None:
        """Open a box, creating it if needed; return the cause of a refusal, or None."""
        day = self._clocks.wall_ms() // _DAY_MS
        return await _refusal(self._store.open(place, day, is_own=is_own))

    async def open_attachments(self, place: BoxPlace) -> RefusalCause | None:
        """Open or create an attachment box; return the cause of a refusal, or None."""
        if not self._attachment_bytes:
            return RefusalCause.FULL
        # An abandoned box expires together with its last item.
        day = self._clocks.wall_ms() // _DAY_MS - KEPT_DAYS + ATTACHMENT_DAYS
        refusal = await _refusal(self._store.open(place, day, is_own=True))
        return refusal or await _refusal(self._store.drop_old(place))

    async def takes_phone(self, place: BoxPlace) -> bool:
        """Whether a phone may use a box: its daemon has reserved room for it."""
        return await self._store.is_reserved(place)

    async def leave_item(self, place: BoxPlace, item: SealedItem) -> bool:
        """Store an item of a phone; return whether it is on the disk."""
        work = self._store.store(place, [item], self._quota_bytes, is_own=False)
        if await _refusal(work) is not None:
            return False
        for event in self._changed.get(place, {}).values():
            event.set()
        return True

    def is_attended(self, place: BoxPlace) -> bool:
        """Whether a device is linked with a box."""
        return place in self._changed

    def call(self, place: BoxPlace, number: bytes) -> None:
        """Send a phone's stream token `number` to the devices connected to its box."""
        for link in self._changed.get(place, ()):
            link.send_at_once(encode_box_frame(PhoneCalled(number)))

    async def converse(self, visit: BoxVisit) -> None:
        """Answer the requests of a device until its link ends."""
        place, link = visit.place, visit.link
        event = self._changed[place][link] = asyncio.Event()
        try:
            async with asyncio.TaskGroup() as tasks:
                telling = tasks.create_task(_keep_telling(link, event))
                with suppress(LinkClosedError, PeerError):
                    await self._answer_all(visit)
                telling.cancel()
        finally:
            del self._changed[place][link]
            if not self._changed[place]:
                del self._changed[place]
            await link.aclose()

    async def _answer_all(self, visit: BoxVisit) -> None:
        steady_ms, link = self._clocks.steady_ms, visit.link
        max_item_bytes = MAX_PIECE_BYTES if visit.has_attachments else MAX_ITEM_BYTES
        bucket = TokenBucket(REQUESTS, REQUESTS_PER_SECOND, steady_ms())
        while True:
            request = read_request(await link.receive(), max_item_bytes)
            if not bucket.take(steady_ms()):
                await asyncio.sleep(1 / REQUESTS_PER_SECOND)
            answer = await self._answer(visit, request)
            await link.send(encode_box_frame(answer))

    async def _answer(self, visit: BoxVisit, request: BoxRequest) -> BoxAnswer:
        store, place, is_own = self._store, visit.place, visit.is_own
        try:
            match request:
                case ListItems(after):
                    found = await store.list(place, after)
                    return ItemsListed(found.digest, found.last, tuple(found.names))
                case FetchItems(names):
                    return ItemsFetched(tuple(await store.fetch(place, names)))
                case StoreItems(items) if visit.has_attachments:
                    # Store chunks one at a time, so that no envelope waits for many of
                    # them.
                    async with self._storing_piece:
                        room = self._attachment_bytes
                        await store.store(place, items, room, is_own=is_own)
                case StoreItems(items):
                    await store.store(place, items, self._quota_bytes, is_own=is_own)
                case RemoveItems(names):
                    await store.remove(place, names)
                case ReserveRoom(former):
                    if not is_own:
                        raise MalformedError(_NOT_OWN)
                    await store.reserve(place, former)
                    if visit.has_attachments:
                        await self._end_links(place, former)
                    return ItemsDone()
                case _:
                    assert_never(request)
        except QuotaError:
            return ItemsRefused(BoxRefusal.FULL)
        except NotFoundError, StoreError:
            return ItemsRefused(BoxRefusal.BUSY)
        for other, event in self._changed[place].items():
            if other is not visit.link:
                event.set()
        return ItemsDone()

    async def _end_links(self, place: BoxPlace, former: Sequence[bytes]) -> None:
        """Disconnect all devices from `former` boxes: removed ones cannot return."""
        for box in former:
            for link in list(self._changed.get(BoxPlace(place.account, box), ())):
                await link.aclose()


async def _keep_telling(link: Link, event: asyncio.Event) -> None:
    """Notify a device of changes, coalescing them while it does not read."""
    with suppress(LinkClosedError):
        while True:
            await event.wait()
            event.clear()
            await link.send(encode_box_frame(BoxChanged()))


async def _refusal(work: Awaitable[None]) -> RefusalCause | None:
    """Await a store operation; return the cause of its failure, or None on success."""
    try:
        await work
    except QuotaError:
        return RefusalCause.FULL
    except StoreError:
        return RefusalCause.BUSY
    return None
