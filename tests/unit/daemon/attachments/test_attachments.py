"""The attachments of one device: they follow the graph, and serve other threads."""

import asyncio
import os
import threading
from collections.abc import AsyncIterator, Callable, Collection, Sequence
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any, Final

import apsw
import pytest

from crdt.errors import NotFoundError, StoreError
from crdt.graph.commands import AddNode, DeleteNode, PutEdge, PutNode
from crdt.graph.records import Metadata, Node
from crdt.ids import DeviceId, NodeKey, format_id
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.past.node_past import TRASH_MS
from crdt.replica.results import Committed
from crdt.store.settings import HeldFiles, read_held_files, write_held_files
from daemon.attachments import attachments
from daemon.attachments.attachments import AttachmentDeps, Attachments
from daemon.attachments.described import describe_unkept, hash_of
from daemon.attachments.file_store import FileStore
from daemon.attachments.in_threads import AttachmentsInThreads
from daemon.attachments.local_files import LocalFiles
from daemon.attachments.references import read_changed
from daemon.attachments.unneeded_files import GRACE_MS
from daemon.core.clocks import Clocks
from daemon.core.writer.owner import Owner
from daemon.formats.markdown.attachments import FILE_TYPE
from tests.support.replicas.replicas import START_MS, Device, scratch_folder
from transport.addresses import Address
from transport.file_sync.frames import MAX_FILE_BYTES, FileHash, FilesHeld
from transport.file_sync.piece_tree import PIECE_BYTES
from transport.space_sync.frames import FileNews, FilePiece

CONTENT: Final = os.urandom(600_000)


class Nobody:
    """The links of a device that has none."""

    def tell(self, peer: DeviceId, news: FileNews) -> None: ...
    async def give_piece(self, peer: DeviceId, piece: FilePiece) -> None: ...
    async def wait_quiet(self, peer: DeviceId) -> None: ...
    def break_off(self, peer: DeviceId, cause: object) -> None: ...
    def addresses(self, peer: DeviceId) -> Sequence[Address]:
        return ()


class Home:
    """A device with a graph and attachments, and a clock that a test can move."""

    def __init__(self, device: Device, others: Collection[DeviceId] = ()) -> None:
        self.now_ms = START_MS
        clocks = Clocks(
            lambda: self.now_ms, lambda: 0, lambda: 0, os.urandom, lambda: 1
        )
        local_files = LocalFiles(
            FileStore(device.home, bytes(32), os.urandom), clocks.wall_ms
        )
        replica = device.replica
        self.owner = Owner(
            lambda: replica,
            clocks.wall_ms,
            clocks.awake_ms,
            self._tell,
        )
        self.reader = GraphReader(device.database, replica.index)
        deps = AttachmentDeps(
            self.owner,
            self.reader,
            device.home,
            others=lambda: others,
            clocks=clocks,
            limit=None,
        )
        self.attachments = Attachments(local_files, Nobody(), deps)

    def _tell(self, committed: Committed) -> None:
        self.attachments.committed(committed)


@asynccontextmanager
async def running(
    prepare: Callable[[Path], object] = lambda _: None,
) -> AsyncIterator[Home]:
    """Run the attachments of a new device, whose folder `prepare` may change."""
    with scratch_folder() as folder:
        device = Device(folder / "home")
        with device.running():
            prepare(device.home)
            home = Home(device)
            with home.reader:
                async with asyncio.timeout(60), home.owner, home.attachments:
                    yield home


def describing(file: Metadata) -> Node:
    """Return a node that describes a file."""
    return Node(NodeKey("a"), "a", FILE_TYPE, file, "default", 1, 1, 1)


async def test_until_it_is_known_where_a_file_is_one_device_counts() -> None:
    """Its node may be on more: who is promised too much could lose the file."""
    async with running() as home:
        file = describe_unkept([CONTENT], "image/png")
        assert home.attachments.safe_on(describing(file)) == (1, False)


async def test_a_file_without_its_thought_is_not_left_over() -> None:
    """The thought can go while its file is uploaded."""
    async with running() as home:
        with pytest.raises(NotFoundError):
            await home.attachments.attach(
                AddNode("file", "x"), PutEdge("gone", "file", "attachment"), b"1"
            )

        assert home.owner.replica.totals.nodes == 0


async def test_an_import_adds_files_and_an_export_reads_them() -> None:
    """Both work in threads of their own; the same content is described the same."""
    async with running() as home:
        files = AttachmentsInThreads(home.attachments)
        await home.attachments.find(FileHash(bytes(32)))
        described = await asyncio.to_thread(files.add, [CONTENT], "image/png")
        again = await asyncio.to_thread(files.add, [CONTENT[:5], CONTENT[5:]], "")
        assert described["file"]["hash"] == again["file"]["hash"]
        assert described["file"]["type"] == "image/png"

        name = described["file"]["hash"]
        with pytest.raises(NotFoundError):
            await asyncio.to_thread(list, files.read(name))
        await home.owner.write(
            PutNode(key="a", label="a", type=FILE_TYPE, metadata=described)
        )
        read = await asyncio.to_thread(list, files.read(name))

        assert b"".join(read) == CONTENT
        assert home.attachments.safe_on(describing(described)) == (1, False)


async def test_nobody_waits_while_the_folder_cannot_be_read(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Who asks for a file learns why there is none; later all is as usual."""
    monkeypatch.setattr(attachments, "_RETRY_SECONDS", 0.01)
    nothing = FileHash(bytes(32))
    async with running(lambda home: (home / "files").touch()) as home:
        with pytest.raises(StoreError, match=r"File (already )?exists"):
            await home.attachments.find(nothing)
        home.attachments.local_files.store.path(nothing).parent.unlink()

        while True:
            try:
                assert await home.attachments.find(nothing) is None
                break
            except StoreError:
                await asyncio.sleep(0)


async def test_after_a_fault_of_the_store_files_are_followed_again(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Meanwhile nobody waits; later nothing is missing."""
    faults = [StoreError("The disk is faulty.")]

    def faulty(reader: GraphReader, keys: Collection[str]) -> Any:
        if faults:
            raise faults.pop()
        return read_changed(reader, keys)

    monkeypatch.setattr(attachments, "read_changed", faulty)
    monkeypatch.setattr(attachments, "_RETRY_SECONDS", 0.01)
    async with running() as home:
        files = AttachmentsInThreads(home.attachments)
        await home.attachments.find(FileHash(bytes(32)))
        described = await asyncio.to_thread(files.add, [CONTENT], "image/png")

        await home.owner.write(PutNode("a", "a", FILE_TYPE, described))
        await home.attachments.follow_up()
        assert not faults
        await home.owner.write(PutNode("b", "b"))
        await home.attachments.follow_up()

        file = hash_of(described["file"]["hash"])
        assert home.attachments.references.nodes(file) == ["a"]


async def test_after_a_fault_of_the_store_what_others_hold_is_stored(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """They say it only once, so the next save has to know it still."""
    faults, is_faulty = [StoreError("The disk is faulty.")], threading.Event()

    def faulty(store: apsw.Connection, known: dict[DeviceId, HeldFiles]) -> None:
        if faults:
            is_faulty.set()
            raise faults.pop()
        write_held_files(store, known)

    monkeypatch.setattr(attachments, "write_held_files", faulty)
    monkeypatch.setattr(attachments, "_SAVE_SECONDS", 0.01)
    phone, file = DeviceId(bytes(16)), FileHash(bytes(32))
    told = FilesHeld((file,), is_first=True, keeps_all=True)
    async with running() as home:
        home.attachments.exchange.copies.told_held(phone, told)
        assert await asyncio.to_thread(is_faulty.wait, 60)
        stored: dict[DeviceId, HeldFiles] = {}
        while not stored:
            stored = await home.owner.run(lambda each: each.read_store(read_held_files))
        assert stored == {phone: HeldFiles(keeps_all=True, joined=file)}


@pytest.mark.parametrize("hash_", ["0" * 64 + "\n", "0" * 63, "G" * 64])
async def test_a_node_without_a_real_hash_describes_no_file(hash_: str) -> None:
    """Any program may write such a node; all other files are as before."""
    async with running() as home:
        files = AttachmentsInThreads(home.attachments)
        await home.attachments.find(FileHash(bytes(32)))
        described = await asyncio.to_thread(files.add, [CONTENT], "image/png")
        odd = {"file": {"hash": hash_, "size": 1}}

        await home.owner.write(PutNode("a", "a", FILE_TYPE, odd))
        await home.owner.write(PutNode("b", "b", FILE_TYPE, described))
        await home.attachments.follow_up()

        assert list(home.attachments.references) == [hash_of(described["file"]["hash"])]


@pytest.mark.timeout(20)  # to look for each piece of the largest file takes minutes
async def test_an_export_leaves_out_a_file_that_is_not_as_described() -> None:
    """A wrong size would tear the archive. One that is lost or damaged is left out."""
    async with running() as home:
        files = AttachmentsInThreads(home.attachments)
        await home.attachments.find(FileHash(bytes(32)))
        described = (await asyncio.to_thread(files.add, [CONTENT], "image/png"))["file"]
        lost = described | {"hash": "0" * 64}
        for key, file in {"a": described, "b": lost}.items():
            await home.owner.write(PutNode(key, key, FILE_TYPE, {"file": file}))

        def opened(file: dict[str, Any]) -> tuple[int, bytes] | None:
            key = NodeKey("a")
            node = Node(key, key, FILE_TYPE, {"file": file}, "default", 1, 1, 1)
            found = files.open(node)
            return None if found is None else (found[0], b"".join(found[1]))

        read = await asyncio.to_thread(opened, described)
        assert read == (len(CONTENT), CONTENT)
        for size in (1, MAX_FILE_BYTES):
            wrong = described | {"size": size, "tree": "0" * 64}
            assert await asyncio.to_thread(opened, wrong) is None
        assert await asyncio.to_thread(opened, lost) is None
        path = home.attachments.local_files.store.path(hash_of(described["hash"]))
        path.write_bytes(path.read_bytes()[:-100_000])  # its first piece is whole
        assert await asyncio.to_thread(opened, described) is None


async def test_a_large_file_is_exported_piece_by_piece() -> None:
    """It is never held as a whole, and no piece of it comes twice or not at all."""
    film = os.urandom(33 * PIECE_BYTES + 1)
    async with running() as home:
        files = AttachmentsInThreads(home.attachments)
        await home.attachments.find(FileHash(bytes(32)))
        described = await asyncio.to_thread(files.add, [film], "video/mp4")
        await home.owner.write(PutNode("film", "film", FILE_TYPE, described))
        node = Node(NodeKey("film"), "", FILE_TYPE, described, "default", 1, 1, 1)

        found = await asyncio.to_thread(files.open, node)

        assert found is not None
        assert found[0] == len(film)
        assert await asyncio.to_thread(b"".join, found[1]) == film


async def test_a_file_goes_a_while_after_its_last_thought() -> None:
    """The trash still counts as one; when it is emptied, the file goes, too."""
    async with running() as home:
        files = AttachmentsInThreads(home.attachments)
        await home.attachments.find(FileHash(bytes(32)))
        described = await asyncio.to_thread(files.add, [CONTENT], "image/png")
        await home.owner.write(
            PutNode(key="a", label="a", type=FILE_TYPE, metadata=described)
        )
        held = home.attachments.local_files.held

        await home.owner.write(DeleteNode(key="a"))
        home.now_ms += TRASH_MS - 1
        await home.attachments.tidy()
        assert held

        home.now_ms += TRASH_MS
        await home.attachments.tidy()
        assert not held


async def test_a_replaced_file_stays_for_the_grace_period() -> None:
    """However long ago it was last used: the history can bring its thought back."""
    async with running() as home:
        files = AttachmentsInThreads(home.attachments)
        await home.attachments.find(FileHash(bytes(32)))
        described = await asyncio.to_thread(files.add, [CONTENT], "image/png")
        await home.owner.write(PutNode("a", "a", FILE_TYPE, described))
        await home.attachments.follow_up()
        held = home.attachments.local_files.held

        home.now_ms += 2 * GRACE_MS
        await home.owner.write(PutNode("a", "no file"))
        await home.attachments.tidy()
        await home.attachments.follow_up()
        home.now_ms += GRACE_MS - 1
        await home.attachments.tidy()
        assert held

        home.now_ms += 2
        await home.attachments.tidy()
        assert not held


async def test_files_wait_for_the_thoughts_of_a_former_device() -> None:
    """A device that joins anew begins without thoughts, but has their files."""

    async def chunks() -> AsyncIterator[bytes]:
        yield CONTENT

    async with running() as home:
        file = await home.attachments.add(chunks())
        held = home.attachments.local_files.held
        folder = home.attachments.local_files.store.path(file.hash).parents[1]
        former = folder / "former" / format_id(bytes(16)) / "store.db"
        former.parent.mkdir(parents=True)
        former.touch()

        home.now_ms += 2 * GRACE_MS
        await home.attachments.tidy()
        assert held

        former.unlink()
        await home.attachments.tidy()
        assert not held


async def test_attachments_end_when_the_store_takes_nothing() -> None:
    """They end even if they cannot save what others hold, as after joining anew."""
    async with running() as home:
        home.attachments.exchange.copies.unsaved.add(DeviceId(bytes(16)))
        await home.owner.retire(lambda _: None)
