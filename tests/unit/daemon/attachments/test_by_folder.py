"""Attachments reach a device that is never on together with one that has them."""

import hashlib
from collections.abc import AsyncIterator
from dataclasses import dataclass, field
from typing import Final

import pytest

from crdt.keys.space_keys import EpochKey, epoch_key
from daemon.attachments import by_folder
from daemon.attachments.by_folder import FilesByFolder, OwedFiles
from daemon.sync.store_and_forward.sealed_folder import SealedFolder
from tests.support.replicas.replicas import dice, identity
from tests.support.simulation.folder_swarm import CarriedFiles, at_once
from tests.support.simulation.loop import simulate
from transport.file_sync import plan
from transport.file_sync.fetching import WantedFile
from transport.file_sync.frames import FileHash
from transport.file_sync.plan import MAX_LEFT_BYTES
from transport.folder_sync import carried_files
from transport.folder_sync.sealed_file import folder_keys

MINUTE: Final = 60_000
EPOCHS: Final = [epoch_key(bytes([number]) * 32) for number in range(2)]


@dataclass
class Device:
    """A device with some attachments, and its view of the folder."""

    number: int
    folder: CarriedFiles
    held: dict[FileHash, bytes] = field(default_factory=dict)
    lacking: list[WantedFile] = field(default_factory=list)
    epochs: list[EpochKey] = field(default_factory=lambda: EPOCHS)
    owed: list[FileHash] = field(default_factory=list)
    resets: list[bytes] = field(default_factory=list)
    now_ms: int = 1_800_000_000_000

    def __post_init__(self) -> None:
        me = identity(self.number)
        keys = folder_keys(me.person_secret, me.signing_seed)
        roll = dice(f"files {self.number}")
        sealed = SealedFolder(self.folder, at_once, keys, roll)
        known = {each.id: each for each in self.epochs}
        self.files = FilesByFolder(
            sealed,
            self,
            lambda: (self.epochs[-1], known.get),
            lambda: self.now_ms,
            lambda: OwedFiles(self.owed),
            resets=lambda: self.resets,
        )

    def step(self) -> None:
        """Look at the folder a minute later."""
        self.now_ms += MINUTE
        simulate(self.files.step())

    def unreachable(self) -> list[WantedFile]:
        return [each for each in self.lacking if each.hash not in self.held]

    def given_size(self, file: FileHash) -> int | None:
        return len(self.held[file]) if file in self.held else None

    async def held_part(self, file: FileHash, start: int, end: int) -> bytes:
        return self.held[file][start:end]

    async def take(self, file: WantedFile, chunks: AsyncIterator[bytes]) -> bool:
        content = b"".join([each async for each in chunks])
        found = FileHash(hashlib.sha256(content).digest())
        self.held[found] = content
        return found == file.hash


@pytest.fixture(autouse=True)
def _small(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let a part have a few bytes."""
    monkeypatch.setattr(carried_files, "FILE_BYTES", 10)
    monkeypatch.setattr(by_folder, "FILE_BYTES", 10)


def given(giver: Device, taker: Device, content: bytes) -> FileHash:
    """Let a device have a file that the other one lacks; return its hash."""
    file = FileHash(hashlib.sha256(content).digest())
    giver.held[file] = content
    taker.lacking.append(WantedFile(file, len(content), bytes(32)))
    return file


@pytest.mark.parametrize("size", [0, 9, 10, 11, 25])
def test_a_file_lies_there_until_all_have_it(size: int) -> None:
    """Who lacks it gets it whole, and nothing of it stays."""
    folder = CarriedFiles()
    laptop, phone = Device(0, folder), Device(1, folder)
    file = given(laptop, phone, bytes(range(size)))

    for each in (laptop, phone, laptop, phone):
        each.step()
    assert phone.held[file] == bytes(range(size))

    for _ in range(14):
        laptop.step()
        phone.step()
    assert folder.content == {}


def test_nothing_is_written_that_nobody_lacks() -> None:
    """Neither what others have, nor what would take too much room."""
    folder = CarriedFiles()
    laptop, phone = Device(0, folder), Device(1, folder)
    laptop.held[FileHash(bytes(32))] = b"held by both"
    large = MAX_LEFT_BYTES + 1
    phone.lacking.append(WantedFile(FileHash(bytes(32)), large, bytes(32)))

    for each in (laptop, phone, laptop, phone):
        each.step()

    assert folder.content == {}


def test_a_removed_device_cannot_open_a_file() -> None:
    """It knows the keys of the folder, but not that of the present epoch."""
    folder = CarriedFiles()
    laptop, removed = Device(0, folder), Device(1, folder, epochs=EPOCHS[:1])
    file = given(laptop, removed, b"a new picture")

    for each in (removed, laptop, removed):
        each.step()

    assert file not in removed.held


def test_a_part_that_was_cut_is_not_taken() -> None:
    """It is taken when the rest has come."""
    folder = CarriedFiles()
    laptop, phone = Device(0, folder), Device(1, folder)
    file = given(laptop, phone, b"a picture")
    phone.step()
    laptop.step()
    whole = dict(folder.content)
    folder.content = {name: each[:-1] for name, each in whole.items()}
    phone.step()
    assert file not in phone.held

    folder.content = whole
    phone.step()
    assert phone.held[file] == b"a picture"


def test_a_part_that_was_still_being_written_is_taken_once_it_is_whole():
    """The reader does not wait for the minute after which a failure is retried."""
    folder = CarriedFiles()
    laptop, phone = Device(0, folder), Device(1, folder)
    file = given(laptop, phone, bytes(range(25)))
    laptop.owed = [file]
    laptop.step()
    name, whole = next(iter(folder.content.items()))
    folder.content[name] = whole[:-1]
    phone.step()
    assert file not in phone.held

    folder.content[name] = whole
    simulate(phone.files.step())

    assert phone.held[file] == bytes(range(25))


def test_a_file_that_is_gone_leaves_the_folder_at_once():
    """Although a device that is off still asks for it."""
    folder = CarriedFiles()
    laptop, phone = Device(0, folder), Device(1, folder)
    file = given(laptop, phone, b"a picture of three parts")
    phone.step()
    wishes = dict(folder.content)
    laptop.step()
    assert len(folder.content) == len(wishes) + 3

    del laptop.held[file]
    laptop.step()

    assert folder.content == wishes


def test_an_owed_file_is_written_without_a_request():
    """It is missing until then, and one trip of the folder brings it."""
    folder = CarriedFiles()
    laptop, phone = Device(0, folder), Device(1, folder)
    laptop.owed = [file := given(laptop, phone, b"a new PDF of three parts")]
    assert laptop.files.count_missing() == 1

    laptop.step()
    assert (laptop.files.count_missing(), laptop.files.is_out_of_room) == (0, False)
    phone.step()

    assert phone.held[file] == b"a new PDF of three parts"


def test_owed_files_without_room_are_missing_and_give_way_to_a_request(monkeypatch):
    """A device that is lost, and so lacks everything, does not block the others."""
    monkeypatch.setattr(plan, "ROOM_BYTES", 25)
    folder = CarriedFiles()
    laptop, phone, lost = (Device(each, folder) for each in range(3))
    laptop.owed = [given(laptop, lost, bytes([each]) * 10) for each in range(3)]
    laptop.step()
    assert (laptop.files.count_missing(), laptop.files.is_out_of_room) == (1, True)

    file = given(laptop, phone, b"asked for later")
    for each in phone, laptop, phone:
        each.step()

    assert phone.held[file] == b"asked for later"


def test_a_new_member_gets_a_file_whose_writer_stays_away() -> None:
    """An earlier member reads the parts under the former key, and writes them anew."""
    folder, resets = CarriedFiles(), [EPOCHS[1].id]
    away = Device(0, folder, epochs=EPOCHS[:1])
    earlier = Device(1, folder, resets=resets)
    new = Device(2, folder, epochs=EPOCHS[1:], resets=resets)
    file = given(away, new, b"a picture of the mill")
    earlier.lacking = new.lacking
    away.owed.append(file)

    for each in (away, new, earlier, earlier, new):
        each.step()

    assert new.held[file] == b"a picture of the mill"
