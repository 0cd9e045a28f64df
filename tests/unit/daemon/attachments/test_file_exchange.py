"""Two devices exchange files in one process; a hostile one gains nothing."""

import asyncio
import os
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Final

import pytest

from crdt.errors import DamagedError
from crdt.ids import DeviceId
from daemon.attachments.exchange import FileExchange
from daemon.attachments.file_store import FileStore
from daemon.attachments.local_files import LocalFiles
from daemon.attachments.piece_requests import MAX_WAITING
from daemon.core.clocks import Clocks
from tests.support.replicas.replicas import scratch_folder
from tests.support.simulation.loop import simulate, wakes_in_an_hour
from tests.support.waiting import until
from transport.addresses import Address
from transport.file_sync.fetching import WantedFile
from transport.file_sync.frames import (
    MAX_ASKED,
    FileHash,
    FilesDropped,
    FilesHeld,
    PieceGiven,
    PiecesWanted,
    encode,
)
from transport.file_sync.piece_tree import PIECE_BYTES
from transport.space_sync.frames import FileNews, FilePiece

LAPTOP, PHONE = DeviceId(b"laptop of a test"), DeviceId(b"phone of a test!")
FILM: Final = os.urandom(11 * PIECE_BYTES + 5)


class Wire:
    """The links of one device to the other, which lose nothing."""

    def __init__(self, me: DeviceId) -> None:
        self.me = me
        self.other: Device | None = None
        self.broken_off: list[DeviceId] = []
        self.given = 0

    def tell(self, _: DeviceId, news: FileNews) -> None:
        if self.other is not None:
            asyncio.get_running_loop().call_soon(self.other.hear, self.me, news)

    async def give_piece(self, _: DeviceId, piece: FilePiece) -> None:
        self.given += 1
        if self.other is not None:
            self.other.hear(self.me, piece)

    async def wait_quiet(self, _: DeviceId) -> None:
        pass

    def addresses(self, _: DeviceId) -> Sequence[Address]:
        return ()

    def break_off(self, peer: DeviceId, cause: object) -> None:
        self.broken_off.append(peer)


class Device:
    """One device: its files, and its exchange with the other."""

    def __init__(self, home: Path, me: DeviceId, clocks: Clocks) -> None:
        home.mkdir()
        self.wire = Wire(me)
        self.local_files = LocalFiles(
            FileStore(home, me * 2, os.urandom), clocks.wall_ms
        )
        self.exchange = FileExchange(
            self.local_files, self.wire, clocks, keeps_all=True
        )
        self.hear = self.exchange.hear


def clocks() -> Clocks:
    """Return clocks that stand still."""
    return Clocks(lambda: 0, lambda: 0, lambda: 0, os.urandom, lambda: 0.5)


@asynccontextmanager
async def linked() -> AsyncIterator[tuple[Device, Device]]:
    """Yield two devices with a link."""
    with scratch_folder() as folder:
        laptop = Device(folder / "laptop", LAPTOP, clocks())
        phone = Device(folder / "phone", PHONE, clocks())
        laptop.wire.other, phone.wire.other = phone, laptop
        async with (
            asyncio.timeout(60),
            laptop.local_files, phone.local_files, laptop.exchange, phone.exchange,
        ):  # fmt: skip
            for each, other in ((laptop, PHONE), (phone, LAPTOP)):
                await each.local_files.load()
                each.exchange.begin()
                each.exchange.greeted(other)
            laptop.exchange.agreed(PHONE)
            phone.exchange.agreed(LAPTOP)
            yield laptop, phone


def test_who_has_nothing_to_fetch_wakes_nobody() -> None:
    """While a linked device holds nothing that is wanted, no time is waited for."""

    async def rest(device: Device) -> int:
        async with device.exchange:
            device.exchange.greeted(PHONE)
            held = FilesHeld((FileHash(bytes(32)),), is_first=True, keeps_all=True)
            device.hear(PHONE, FileNews(encode(held)))
            device.exchange.want(WantedFile(FileHash(bytes(range(32))), 1, bytes(32)))
            return await wakes_in_an_hour()

    with scratch_folder() as folder:
        device = Device(folder / "laptop", LAPTOP, clocks())
        assert simulate(rest(device)) == 0


def add(device: Device, content: bytes) -> WantedFile:
    """Add a file to a device, which tells the other."""
    file = device.local_files.store.add([content])
    device.local_files.note_whole(file.hash, file.size)
    device.exchange.added(file.hash)
    return file


async def read(device: Device, file: WantedFile) -> bytes:
    """Return a file as somebody sees it who opens it."""
    count = -(-file.size // PIECE_BYTES)
    return b"".join([await device.exchange.piece(file, at) for at in range(count)])


async def until_known(device: Device, file: WantedFile, other: DeviceId) -> None:
    """Return when a device knows that the other holds a file."""
    await until(lambda: device.exchange.copies.holders(file.hash, [other]))


async def test_a_file_is_read_while_it_comes() -> None:
    """Whoever opens it gets the right bytes; then both hold it."""
    async with linked() as (laptop, phone):
        file = add(laptop, FILM)
        await until_known(phone, file, LAPTOP)

        assert await read(phone, file) == FILM

        await until_known(laptop, file, PHONE)
        assert b"".join(phone.local_files.store.read(file.hash)) == FILM
        assert laptop.wire.given == 12


def damage(device: Device, file: WantedFile) -> Path:
    """Change some bytes of the first piece on the disk of a device."""
    path = device.local_files.store.path(file.hash)
    with path.open("r+b") as damaged:
        damaged.seek(PIECE_BYTES // 2)
        damaged.write(b"damage")
    return path


async def open_it(phone: Device, file: WantedFile) -> None:
    """Read the file on the phone, as a person does."""
    assert await read(phone, file) == FILM


async def ask_for_it(phone: Device, file: WantedFile) -> None:
    """Ask the phone for a piece of the file, as another device does."""
    phone.hear(LAPTOP, FileNews(encode(PiecesWanted(file.hash, 0, 1))))
    await until(lambda: file.hash not in phone.local_files.held)


@pytest.mark.parametrize("notice", [open_it, ask_for_it])
async def test_a_damaged_copy_is_mended(
    notice: Callable[[Device, WantedFile], Awaitable[None]],
) -> None:
    """Who notices the damage gets the right bytes; only a damaged piece comes again."""
    async with linked() as (laptop, phone):
        file = add(laptop, FILM)
        await until_known(phone, file, LAPTOP)
        await read(phone, file)
        await until_known(laptop, file, PHONE)
        phone.exchange.lost = lambda _: phone.exchange.want(file)
        damage(phone, file)

        await notice(phone, file)

        assert await read(phone, file) == FILM
        await until(lambda: file.hash in phone.local_files.held)
        assert laptop.wire.given == 12 + 1


async def test_the_only_copy_stays_although_it_is_damaged() -> None:
    """Its other pieces can still be read, and the person learns of the damage."""
    async with linked() as (laptop, phone):
        file = add(phone, FILM)
        path = damage(phone, file)

        await until_known(laptop, file, PHONE)
        laptop.exchange.want(file)
        await until(lambda: not laptop.exchange.can_fetch(file.hash))

        with pytest.raises(DamagedError):
            await phone.exchange.piece(file, 0)
        assert await phone.exchange.piece(file, 1) == FILM[PIECE_BYTES:][:PIECE_BYTES]
        assert path.exists()


NOTHING: Final = FileHash(bytes(32))
HOSTILE: Final[dict[str, list[FileNews | FilePiece]]] = {
    "a piece that nobody wants": [
        FilePiece(encode(PieceGiven(NOTHING, 0, b"", b"x"))),
    ],
    "too many questions": [FileNews(encode(PiecesWanted(NOTHING, 0, MAX_ASKED)))]
    * (MAX_WAITING // MAX_ASKED + 1),
    "news in place of a piece": [FilePiece(encode(FilesDropped((NOTHING,))))],
    "an unknown frame in place of a piece": [FilePiece(b"\x01\x91\xcc\xc8")],
}


@pytest.mark.parametrize("name", HOSTILE)
async def test_whoever_breaks_the_rules_loses_the_session(name: str) -> None:
    """Frames that no honest device sends end the session, and leave nothing."""
    async with linked() as (laptop, phone):
        for frame in HOSTILE[name]:
            phone.hear(LAPTOP, frame)
        assert phone.wire.broken_off == [LAPTOP]
        phone.hear(LAPTOP, FileNews(b"\x01\x92\x00\x00"))
        assert phone.wire.broken_off == [LAPTOP] * 2
        assert laptop.wire.broken_off == []
        assert list(phone.local_files.store.path(NOTHING).parent.iterdir()) == []


async def test_a_liar_is_asked_no_more() -> None:
    """Wrong pieces are not kept; the file comes from who really has it."""
    async with linked() as (laptop, phone):
        file = laptop.local_files.store.add([FILM])
        liar = DeviceId(b"a liar of a test")
        phone.exchange.greeted(liar)
        told = FilesHeld((file.hash,), is_first=True, keeps_all=True)
        phone.wire.other = None
        phone.hear(liar, FileNews(encode(told)))
        phone.exchange.want(file)
        await until(lambda: phone.local_files.store.is_begun(file.hash))
        await phone.local_files.run(lambda _: None)
        for index in range(8):
            lie = PieceGiven(file.hash, index, b"", bytes(PIECE_BYTES))
            phone.hear(liar, FilePiece(encode(lie)))
        phone.wire.other = laptop

        laptop.local_files.note_whole(file.hash, file.size)
        laptop.exchange.added(file.hash)
        await until_known(phone, file, LAPTOP)

        assert await read(phone, file) == FILM
        assert phone.wire.broken_off == []
