"""Boxes at a relay: PostgreSQL keeps them, and who is linked is told of changes."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Final

import pytest

from crdt.circle_records.box_keys import SealedItem, xor_of
from crdt.ids import DeviceId
from relay.database.boxes import (
    ATTACHMENT_DAYS,
    ITEM_OVERHEAD_BYTES,
    KEPT_DAYS,
    MAX_BOXES,
    SHARED_PART,
)
from relay.database.mailbox import Mailbox
from relay.mailbox.boxes import Boxes
from relay.mailbox.open_space import RelayClocks
from tests.support.links.links import MemoryLink, memory_pair
from tests.support.relay.postgres import run_sql
from transport.link import LinkClosedError
from transport.relay.allowances import ALLOWANCES, BoxPlace
from transport.relay.box_frames import (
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
    RemoveItems,
    ReserveRoom,
    StoreItems,
    encode_box_frame,
    read_box_answer,
)
from transport.relay.greeting import RefusalCause
from transport.relay.receiving import BoxVisit

ACCOUNT: Final = b"account of circle"[:16]
PLACE: Final = BoxPlace(ACCOUNT, b"b" * 32)
QUOTA: Final = 2000
ATTACHMENTS: Final = 2 * (MAX_PIECE_BYTES + ITEM_OVERHEAD_BYTES)
"""Room for two pieces."""
DAY_MS: Final = 24 * 60 * 60 * 1000


def item(number: int, size: int = 100, *, is_lasting: bool = False) -> SealedItem:
    """Return an item whose name says its number."""
    first = b"\x80" if is_lasting else b"\0"
    return SealedItem(first + number.to_bytes(15), bytes([number]) * size)


class Relay:
    """Boxes in a database, with a clock of their own."""

    def __init__(self, mailbox: Mailbox) -> None:
        self.day = 20_000
        clocks = RelayClocks(lambda: self.day * DAY_MS, lambda: 0, bytes)
        self.mailbox = mailbox
        self.boxes = Boxes(mailbox.boxes, QUOTA * ALLOWANCES, clocks, ATTACHMENTS)

    @asynccontextmanager
    async def entered(
        self, place: BoxPlace = PLACE, *, is_own: bool = False
    ) -> AsyncIterator[Visitor]:
        """Yield a device that has entered a box."""
        assert await self.boxes.open(place, is_own=is_own) is None
        here, there = memory_pair(DeviceId(b"h" * 16), DeviceId(b"t" * 16))
        async with self._talking(BoxVisit(place, there, is_own), here) as visitor:
            yield visitor

    @asynccontextmanager
    async def entered_attachments(
        self, place: BoxPlace = PLACE
    ) -> AsyncIterator[Visitor]:
        """Yield a device that has entered a box of its attachments."""
        assert await self.boxes.open_attachments(place) is None
        here, there = memory_pair(DeviceId(b"h" * 16), DeviceId(b"t" * 16))
        visit = BoxVisit(place, there, is_own=True, has_attachments=True)
        async with self._talking(visit, here) as visitor:
            yield visitor

    @asynccontextmanager
    async def _talking(
        self, visit: BoxVisit, here: MemoryLink
    ) -> AsyncIterator[Visitor]:
        talk = asyncio.create_task(self.boxes.converse(visit))
        yield Visitor(here)
        await here.aclose()
        await talk


class Visitor:
    """A device in a box."""

    def __init__(self, link: MemoryLink) -> None:
        self.link = link

    async def ask(self, request: BoxRequest) -> BoxAnswer:
        """Return the answer to a request."""
        await self.link.send(encode_box_frame(request))
        return await self.hear()

    async def hear(self) -> BoxAnswer:
        """Return the next frame."""
        async with asyncio.timeout(60):
            return read_box_answer(await self.link.receive(), MAX_PIECE_BYTES)


@pytest.fixture
async def relay(dsn: str) -> AsyncIterator[Relay]:
    """Return a relay without boxes."""
    async with Mailbox(dsn, patience_seconds=5) as mailbox:
        yield Relay(mailbox)


async def test_who_comes_later_finds_what_was_left(relay: Relay) -> None:
    """Items are listed from any number on, with the digest of all, and are fetched."""
    one, two, three = map(item, (1, 2, 3))
    async with relay.entered() as ada:
        assert await ada.ask(StoreItems((one, two))) == ItemsDone()
        assert await ada.ask(StoreItems((two, three))) == ItemsDone()

    async with relay.entered() as ben:
        digest = xor_of([one.name, two.name, three.name])
        names = (one.name, two.name, three.name)
        assert await ben.ask(ListItems(0)) == ItemsListed(digest, 3, names)
        assert await ben.ask(ListItems(2)) == ItemsListed(digest, 3, names[2:])
        assert await ben.ask(ListItems(3)) == ItemsListed(digest, 3, ())
        wanted = FetchItems((three.name, one.name, item(9).name))
        assert await ben.ask(wanted) == ItemsFetched((one, three))
    async with relay.entered(BoxPlace(ACCOUNT, b"c" * 32)) as stranger:
        assert await stranger.ask(ListItems(0)) == ItemsListed(bytes(16), 0, ())
        assert await stranger.ask(wanted) == ItemsFetched(())


async def test_others_can_read_on_from_a_number(relay: Relay) -> None:
    """A relay that a circle lets read gets whole items, page by page."""
    items = [item(number) for number in range(1, 5)]
    async with relay.entered() as ada:
        await ada.ask(StoreItems(tuple(items)))

    store = relay.mailbox.boxes

    page = await store.since(PLACE, 1, 250)
    assert [(each.arrival, each.item) for each in page] == [
        (2, items[1]),
        (3, items[2]),
    ]
    assert [each.arrival for each in await store.since(PLACE, 3, 1)] == [4]
    assert await store.since(PLACE, 4) == []


async def test_who_is_linked_is_told(relay: Relay) -> None:
    """Everybody but the device that changed the box hears that it has changed."""
    async with relay.entered() as ada, relay.entered() as ben:
        assert await ben.ask(ListItems(0)) == ItemsListed(bytes(16), 0, ())
        assert relay.boxes.links == 2

        assert await ada.ask(StoreItems((item(1),))) == ItemsDone()

        assert await ben.hear() == BoxChanged()


async def test_only_lasting_items_stay_whatever_is_asked(relay: Relay) -> None:
    """Other items can be removed, and then make room and leave the digest."""
    kept, gone = item(1, 900, is_lasting=True), item(2, 900)
    async with relay.entered(is_own=True) as ada:
        assert await ada.ask(StoreItems((kept, gone))) == ItemsDone()
        assert await ada.ask(StoreItems((item(3),))) == ItemsRefused(BoxRefusal.FULL)

        assert await ada.ask(RemoveItems((kept.name, gone.name))) == ItemsDone()

        assert await ada.ask(ListItems(0)) == ItemsListed(kept.name, 1, (kept.name,))
        assert await ada.ask(StoreItems((item(3),))) == ItemsDone()
        assert await ada.ask(ListItems(1)) == ItemsListed(
            xor_of([kept.name, item(3).name]), 3, (item(3).name,)
        )


async def test_all_boxes_of_an_allowance_share_its_quota(relay: Relay) -> None:
    """What one box takes, another lacks; other allowances have their own."""
    large = item(1, QUOTA // SHARED_PART - ITEM_OVERHEAD_BYTES)
    other_box, other_account = b"c" * 32, b"account of others"[:16]
    async with (
        relay.entered() as one,
        relay.entered(BoxPlace(ACCOUNT, other_box)) as two,
        relay.entered(BoxPlace(other_account, other_box)) as three,
    ):
        assert await one.ask(StoreItems((large,))) == ItemsDone()
        assert await two.ask(StoreItems((item(2, 1),))) == ItemsRefused(BoxRefusal.FULL)
        assert await three.ask(StoreItems((large,))) == ItemsDone()


async def test_who_was_removed_cannot_use_up_the_room(relay: Relay) -> None:
    """Whatever they store by the allowance, the reserved box has room.

    What they left in the former box goes.
    """
    former, present = PLACE, BoxPlace(ACCOUNT, b"n" * 32)
    async with relay.entered(former, is_own=True) as ada:
        assert await ada.ask(ReserveRoom(())) == ItemsDone()
    async with relay.entered(former) as removed:
        filling = item(1, QUOTA - ITEM_OVERHEAD_BYTES, is_lasting=True)
        assert await removed.ask(StoreItems((filling,))) == ItemsDone()
    for number in range(MAX_BOXES):  # as many as the allowance allows
        await relay.boxes.open(BoxPlace(ACCOUNT, number.to_bytes(32)), is_own=False)
    assert await relay.boxes.open(present, is_own=False) is RefusalCause.FULL

    async with relay.entered(present, is_own=True) as ada:
        assert await ada.ask(ReserveRoom((former.box,))) == ItemsDone()

    made_up = BoxPlace(ACCOUNT, (1).to_bytes(32))
    async with relay.entered(made_up) as removed, relay.entered(present) as ben:
        for number in range(9):
            await removed.ask(StoreItems((item(number, 400, is_lasting=True),)))
        assert await removed.ask(StoreItems((item(9),))) == ItemsRefused(
            BoxRefusal.FULL
        )
        large = item(1, QUOTA // SHARED_PART - ITEM_OVERHEAD_BYTES - 200)
        assert await ben.ask(StoreItems((large,))) == ItemsDone()
    async with relay.entered(former, is_own=True) as ada:
        assert await ada.ask(ListItems(0)) == ItemsListed(bytes(16), 0, ())
        assert await ada.ask(StoreItems((item(2),))) == ItemsDone()


async def test_only_the_person_who_has_it_reserves_room(relay: Relay) -> None:
    """Another member who tries ends its link, and nothing changes."""
    async with relay.entered() as ada:
        assert await ada.ask(StoreItems((item(1),))) == ItemsDone()
    async with relay.entered(BoxPlace(ACCOUNT, b"n" * 32)) as ben:
        with pytest.raises(LinkClosedError):
            await ben.ask(ReserveRoom((PLACE.box,)))
    async with relay.entered() as ada:
        assert await ada.ask(FetchItems((item(1).name,))) == ItemsFetched((item(1),))


async def test_a_box_that_nobody_visits_goes(relay: Relay, dsn: str) -> None:
    """It makes room when another one is opened; boxes in use stay."""
    async with relay.entered() as ada:
        await ada.ask(StoreItems((item(1),)))
    for number in range(1, MAX_BOXES):
        place = BoxPlace(ACCOUNT, number.to_bytes(32))
        assert await relay.boxes.open(place, is_own=False) is None
    new = [BoxPlace(ACCOUNT, each * 32) for each in (b"x", b"y", b"z")]
    assert await relay.boxes.open(new[0], is_own=False) is RefusalCause.FULL
    relay.day += KEPT_DAYS
    used = BoxPlace(ACCOUNT, (1).to_bytes(32))
    assert await relay.boxes.open(used, is_own=False) is None
    relay.day += 1

    opened = [await relay.boxes.open(place, is_own=False) for place in new]

    assert opened == [None] * 3

    assert await run_sql(dsn, "SELECT count(*) FROM relay.box") == 1 + len(new)
    assert await run_sql(dsn, "SELECT count(*) FROM relay.box_item") == 0


async def test_attachments_have_room_of_their_own(relay: Relay) -> None:
    """Their items are larger than others, and more than the quota is refused."""
    pieces = [item(number, MAX_PIECE_BYTES) for number in (1, 2, 3)]
    async with relay.entered_attachments() as ada:
        for piece in pieces[:2]:
            assert await ada.ask(StoreItems((piece,))) == ItemsDone()
        assert await ada.ask(StoreItems((pieces[2],))) == ItemsRefused(BoxRefusal.FULL)
        assert await ada.ask(FetchItems((pieces[1].name,))) == ItemsFetched(
            (pieces[1],)
        )
    async with relay.entered() as ben:
        with pytest.raises(LinkClosedError):
            await ben.ask(StoreItems((pieces[2],)))


async def test_a_removed_device_leaves_the_attachments(relay: Relay) -> None:
    """With the next epoch the former box is emptied, and its links end."""
    async with (
        relay.entered_attachments() as removed,
        relay.entered_attachments(BoxPlace(ACCOUNT, b"n" * 32)) as ada,
    ):
        assert await removed.ask(ReserveRoom(())) == ItemsDone()
        assert await removed.ask(StoreItems((item(1),))) == ItemsDone()

        assert await ada.ask(ReserveRoom((PLACE.box,))) == ItemsDone()

        with pytest.raises(LinkClosedError):
            await removed.ask(StoreItems((item(2),)))
    async with relay.entered_attachments() as ada:
        assert await ada.ask(ListItems(0)) == ItemsListed(bytes(16), 0, ())


async def test_attachments_go_after_some_time(relay: Relay, dsn: str) -> None:
    """Then there is room again, though a device never came for them."""
    old, new = item(1, MAX_PIECE_BYTES), item(2, MAX_PIECE_BYTES)
    aging = f"UPDATE relay.box_item SET arrived_on = current_date - {ATTACHMENT_DAYS}"
    async with relay.entered_attachments() as ada:
        assert await ada.ask(StoreItems((old,))) == ItemsDone()
        await run_sql(dsn, f"{aging} - 1")
        assert await ada.ask(StoreItems((new,))) == ItemsDone()

    async with relay.entered_attachments() as ada:
        assert await ada.ask(ListItems(0)) == ItemsListed(new.name, 2, (new.name,))
        assert await ada.ask(StoreItems((old,))) == ItemsDone()


async def test_a_malformed_request_ends_the_link(relay: Relay) -> None:
    """The others go on."""
    async with relay.entered() as ada, relay.entered() as hostile:
        await hostile.link.send(b"\x01\x92\x00\xff")
        assert await ada.ask(ListItems(0)) == ItemsListed(bytes(16), 0, ())
        while relay.boxes.links > 1:
            await ada.ask(ListItems(0))
