"""Two devices that are never linked exchange files by a relay in memory."""

import asyncio
import os
from collections.abc import AsyncIterator, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from typing import Final

import pytest

from crdt.circle_records.box_keys import SealedItem
from crdt.graph.commands import DeleteNode, PutNode
from crdt.ids import DeviceId
from crdt.keys.space_keys import epoch_key
from daemon.attachments import by_relay, relay_visit
from daemon.attachments.by_relay import FilesByRelays
from daemon.attachments.described import file_metadata
from daemon.attachments.relay_visit import RelayedDeps
from daemon.formats.markdown.attachments import FILE_TYPE
from daemon.sync.store_and_forward import visits
from tests.support.circles.box_relay import BoxesInMemory, BoxRelay
from tests.support.links.links import MemoryLink
from tests.support.replicas.replicas import SPACE_KEYS, Device, scratch_folder
from tests.support.waiting import until
from tests.unit.daemon.attachments.test_attachments import Home
from transport.dialing.reasons import RelayFailure
from transport.file_sync.fetching import WantedFile
from transport.file_sync.piece_tree import PIECE_BYTES
from transport.link import LinkClosedError, LinkEnd
from transport.relay.allowances import BoxPlace, EnteredBox
from transport.relay.failures import RelayError

LAPTOP, PHONE = DeviceId(b"laptop of a test"), DeviceId(b"phone of a test!")
RELAY: Final = DeviceId(b"an always-on box")
FILM: Final = os.urandom(11 * PIECE_BYTES + 5)
PIECES: Final = 12
ANSWERS: Final = 14
"""So many come from a relay when a device takes a file of one piece there."""
LONG_SECONDS: Final = 600.0


class Breaking(BoxesInMemory):
    """Loses the link after every fifth piece that comes or goes."""

    def __init__(self) -> None:
        super().__init__()
        self.relay: BoxRelay | None = None
        self.came = self.went = 0

    async def store(
        self,
        place: BoxPlace,
        items: Sequence[SealedItem],
        quota_bytes: int,
        *,
        is_own: bool,
    ) -> None:
        await super().store(place, items, quota_bytes, is_own=is_own)
        if len(items[0].sealed) > PIECE_BYTES:
            self.came += 1
            await self._break(self.came)

    async def fetch(
        self, place: BoxPlace, names: Sequence[bytes]
    ) -> Sequence[SealedItem]:
        found = await super().fetch(place, names)
        if found and len(found[0].sealed) > PIECE_BYTES:
            self.went += 1
            await self._break(self.went)
        return found

    async def _break(self, count: int) -> None:
        if self.relay is not None and count % 5 == 0:
            await self.relay.links[-1].aclose()


class TightBoxes(BoxesInMemory):
    """Has room for so many bytes more."""

    room_bytes = 2**30

    async def store(
        self,
        place: BoxPlace,
        items: Sequence[SealedItem],
        quota_bytes: int,
        *,
        is_own: bool,
    ) -> None:
        size = sum(len(each.sealed) for each in items)
        self.is_full = size > self.room_bytes
        await super().store(place, items, quota_bytes, is_own=is_own)
        self.room_bytes -= size

    async def remove(self, place: BoxPlace, names: Sequence[bytes]) -> None:
        gone = [each for each in self.boxes[place].values() if each.name in names]
        self.room_bytes += sum(len(each.sealed) for each in gone)
        await super().remove(place, names)


class LosingLink(MemoryLink):
    """Takes the place of a link, and ends instead of receiving a certain frame."""

    def __init__(self, link: MemoryLink, lost: int) -> None:
        """Count frames from 1."""
        vars(self).update(vars(link))
        self.until_loss = lost

    async def receive(self) -> bytes:
        frame = await super().receive()
        self.until_loss -= 1
        if self.until_loss == 0:
            await self.aclose()
            raise LinkClosedError(LinkEnd.LOST)
        return frame


class LosingRelay(BoxRelay):
    """Does what a device asks, but one answer is lost together with the link."""

    lost_answer = 0
    """Which one the next visitor loses; 0 for none."""
    losing: LosingLink | None = None

    async def reach_attachments(self, relay: DeviceId, box: bytes) -> EnteredBox:
        entered = await super().reach_attachments(relay, box)
        if not self.lost_answer:
            return entered
        assert isinstance(entered.link, MemoryLink)
        self.losing = LosingLink(entered.link, self.lost_answer)
        self.lost_answer = 0
        return EnteredBox(self.losing, entered.is_own)

    @property
    def has_lost(self) -> bool:
        """Whether it has happened."""
        return self.losing is not None and self.losing.until_loss <= 0


@pytest.fixture(autouse=True)
def _quick(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let nobody wait for seconds."""
    monkeypatch.setattr(relay_visit, "LOOK_SECONDS", 0.01)
    monkeypatch.setattr(by_relay, "GATHER_SECONDS", 0.01)
    monkeypatch.setattr(visits, "FIRST_PAUSE_SECONDS", 0.01)
    monkeypatch.setattr(visits, "MAX_PAUSE_SECONDS", 0.01)


@asynccontextmanager
async def homes() -> AsyncIterator[tuple[Home, Home]]:
    """Run the attachments of a laptop and a phone."""
    async with AsyncExitStack() as stack:
        folder = stack.enter_context(scratch_folder())
        found = []
        for number, other in enumerate((PHONE, LAPTOP)):
            device = Device(folder / str(number), number)
            stack.enter_context(device.running())
            home = Home(device, {other})
            stack.enter_context(home.reader)
            await stack.enter_async_context(home.owner)
            await stack.enter_async_context(home.attachments)
            found.append(home)
        yield found[0], found[1]


@asynccontextmanager
async def visiting(
    home: Home, device: DeviceId, relay: BoxRelay, *, has_erased: bool = False
) -> AsyncIterator[None]:
    """Let a device exchange files by the relay."""

    async def at_once(_: DeviceId) -> None:
        """Let no piece wait: there are no texts."""

    other = {LAPTOP, PHONE} - {device}
    deps = RelayedDeps(
        space=SPACE_KEYS.space,
        device=device,
        relays=lambda: {RELAY},
        enter=relay.reach_attachments,
        epochs=lambda: [epoch_key(bytes(32))],
        others=lambda: other,
        linked=tuple,
        wait_quiet=at_once,
        wall_ms=lambda: home.now_ms,
        has_erased=lambda: has_erased,
    )
    task = asyncio.create_task(FilesByRelays(home.attachments, deps).run())
    yield
    task.cancel()
    await asyncio.gather(task, return_exceptions=True)


async def added(home: Home, content: bytes, node: str = "film") -> WantedFile:
    """Add a file that a node describes."""

    async def chunks() -> AsyncIterator[bytes]:
        yield content

    file = await home.attachments.add(chunks())
    await attach(home, file, node)
    return file


async def attach(home: Home, file: WantedFile, node: str = "film") -> None:
    """Let a node describe a file."""
    described = file_metadata(file, "video/mp4")
    await home.owner.write(PutNode(node, node, FILE_TYPE, described))


async def test_what_broke_off_goes_on() -> None:
    """Each piece goes to the relay once and, but for those under way, comes once.

    Then nothing of the file stays there, and both devices know that both have it.
    """
    store = Breaking()
    relay = store.relay = BoxRelay(store)
    async with asyncio.timeout(60), homes() as (laptop, phone):
        file = await added(laptop, FILM)
        async with visiting(laptop, LAPTOP, relay):
            await until(lambda: store.came == PIECES and len(relay.items) == PIECES + 2)

        await attach(phone, file)
        async with visiting(phone, PHONE, relay):
            await until(lambda: file.hash in phone.attachments.local_files.held)
            await until(lambda: len(relay.items) == 4)
        async with visiting(laptop, LAPTOP, relay):
            copies = laptop.attachments.exchange.copies
            await until(lambda: bool(copies.holders(file.hash, [PHONE])))

        held = phone.attachments.local_files.store.read(file.hash)
        assert b"".join(held) == FILM
        assert store.came == PIECES
        assert store.went <= PIECES + 2


@pytest.mark.parametrize("is_full", [False, True])
async def test_a_break_at_any_moment_costs_no_news(*, is_full: bool) -> None:
    """Whatever was done last, the giver learns who has the file, and no piece stays.

    So it is at a relay that has no room for a word before the pieces are removed.
    """
    async with asyncio.timeout(60), asyncio.TaskGroup() as tasks:
        for lost_answer in range(1, ANSWERS + 1):
            tasks.create_task(exchange_with_a_break(lost_answer, is_full=is_full))


async def exchange_with_a_break(lost_answer: int, *, is_full: bool) -> None:
    """Let the phone take a file; it loses its link with the answer of this number."""
    store = TightBoxes()
    relay = LosingRelay(store)
    async with homes() as (laptop, phone):
        file = await added(laptop, bytes(20_000))
        async with visiting(laptop, LAPTOP, relay):
            await until(lambda: len(relay.items) == 3)

        if is_full:
            store.room_bytes = 0
        await attach(phone, file)
        held = phone.attachments.local_files.held
        relay.lost_answer = lost_answer
        async with visiting(phone, PHONE, relay):
            await until(
                lambda: relay.has_lost or (file.hash in held and is_tidy(relay))
            )
            async with visiting(laptop, LAPTOP, relay):
                copies = laptop.attachments.exchange.copies
                await until(lambda: copies.holders(file.hash, [PHONE]))
                await until(lambda: is_tidy(relay))


def is_tidy(relay: BoxRelay) -> bool:
    """Whether a relay has only what both devices say."""
    return len(relay.items) == 4


async def test_a_new_need_ends_the_pause_after_a_failure(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """A device that was offline for long leaves a new file as soon as it can."""
    failures = [RelayError(RelayFailure.UNREACHABLE)]

    class FailingOnce(BoxRelay):
        async def reach_attachments(self, relay: DeviceId, box: bytes) -> EnteredBox:
            if failures:
                raise failures.pop()
            return await super().reach_attachments(relay, box)

    relay = FailingOnce()
    async with asyncio.timeout(60), homes() as (laptop, _):
        await added(laptop, b"a film")
        await until(lambda: laptop.attachments.awaited([PHONE]))
        monkeypatch.setattr(visits, "FIRST_PAUSE_SECONDS", LONG_SECONDS)
        monkeypatch.setattr(visits, "MAX_PAUSE_SECONDS", LONG_SECONDS)
        async with visiting(laptop, LAPTOP, relay):
            await until(lambda: not failures)
            await added(laptop, b"another film", "another")
            await until(lambda: len(relay.items) == 4)


async def test_at_a_full_relay_words_come_before_pieces() -> None:
    """Who has made room says first what it has, and only then leaves more."""
    store = TightBoxes()
    relay = BoxRelay(store)
    async with asyncio.timeout(60), homes() as (laptop, phone):
        file = await added(laptop, bytes(20_000))
        async with visiting(laptop, LAPTOP, relay):
            await until(lambda: len(relay.items) == 3)

        store.room_bytes = 0
        await added(phone, bytes(20_001), "it would take all the room")
        await attach(phone, file)
        async with visiting(phone, PHONE, relay):
            await until(lambda: is_tidy(relay))


@pytest.mark.parametrize("restarts", [False, True])
async def test_a_file_that_no_node_describes_leaves_the_relay(*, restarts):
    """Although a device that is off still lacks it. Other files stay."""
    relay = BoxRelay(BoxesInMemory())
    async with asyncio.timeout(60), homes() as (laptop, _), AsyncExitStack() as visit:
        await added(laptop, FILM)
        await added(laptop, b"a picture", "picture")
        await visit.enter_async_context(visiting(laptop, LAPTOP, relay))
        await until(lambda: len(relay.items) == PIECES + 3)

        if restarts:
            await visit.aclose()
        await laptop.owner.write(DeleteNode("film"))
        if restarts:
            await laptop.attachments.follow_up()
            again = visiting(laptop, LAPTOP, relay, has_erased=True)
            await visit.enter_async_context(again)

        await until(lambda: len(relay.items) == 3)
