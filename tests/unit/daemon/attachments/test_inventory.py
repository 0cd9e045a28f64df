"""Which attachments another device is believed to have."""

from contextlib import asynccontextmanager

from msgspec.structs import replace

from crdt.graph.commands import DeleteNode, PutNode
from crdt.ids import DeviceId
from daemon.attachments import inventory
from daemon.attachments.described import describe_unkept, file_metadata
from daemon.attachments.inventory import Inventory
from daemon.attachments.references import References
from daemon.sync.devices.file_status import AttachmentCounts
from tests.support.replicas.replicas import SPACE_KEYS
from tests.unit.daemon.attachments.test_attachments import running
from transport.file_sync.frames import FilesHeld

PEER = DeviceId(b"a second device!")
EPOCH = SPACE_KEYS.present_epoch


async def attach(home, key):
    async def content():
        yield key.encode()

    file = await home.attachments.add(content())
    await describe(home, key, file_metadata(file, "image/png"))


async def describe(home, key, metadata):
    await home.owner.write(PutNode(key, key, type="file", metadata=metadata))


@asynccontextmanager
async def four_photos():
    async with running() as home:
        files = Inventory(home.attachments, lambda: frozenset({PEER}), lambda: None)
        for key in "abcd":
            await attach(home, key)
        await home.attachments.follow_up()
        yield home, files


async def test_a_later_file_is_never_taken_for_confirmed():
    """Neither before its node is read, nor by the confirmation of earlier files."""
    async with four_photos() as (home, files):
        assert files.compare(PEER) == AttachmentCounts(missing=4)
        said = files.confirmed(EPOCH)
        files.hear(PEER, said, EPOCH, is_last=True)
        assert files.compare(PEER) == AttachmentCounts()

        await attach(home, "later")
        assert files.compare(PEER) != AttachmentCounts()
        await home.attachments.follow_up()
        files.hear(PEER, replace(said, lacked=(9,)), EPOCH, is_last=True)
        assert files.compare(PEER) == AttachmentCounts(missing=1)

        await home.owner.write(DeleteNode("later"))
        await home.attachments.follow_up()
        assert files.compare(PEER) == AttachmentCounts()


async def test_a_full_list_confirms_nothing_after_its_end(monkeypatch):
    """The device may lack more files than its confirmation can name."""
    monkeypatch.setattr(inventory, "MAX_LACKED", 2)
    async with four_photos() as (_, files):
        said = replace(files.confirmed(EPOCH), lacked=(0, 2))
        files.hear(PEER, said, EPOCH, is_last=True)
        assert files.compare(PEER) == AttachmentCounts(missing=3)


async def test_an_old_confirmation_does_not_undo_a_size_limit():
    """The device would count as a copy of files that it has evicted."""
    async with four_photos() as (home, files):
        limited = FilesHeld((), is_first=True, keeps_all=False)
        home.attachments.exchange.copies.told_held(PEER, limited)
        files.hear(PEER, files.confirmed(EPOCH), EPOCH, is_last=False)
        assert files.compare(PEER) == AttachmentCounts(skipped=4)


async def test_a_file_that_no_device_has_keeps_none_waiting():
    """It is counted for this device alone."""
    async with four_photos() as (home, files):
        await describe(home, "lost", describe_unkept([b"lost"], "image/png"))
        await home.attachments.follow_up()
        files.hear(PEER, files.confirmed(EPOCH), EPOCH, is_last=True)
        assert files.compare(PEER) == AttachmentCounts()
        assert (files.here().missing, files.count_unavailable()) == (1, 1)


async def test_saving_a_note_lists_no_files(monkeypatch):
    """So its cost does not grow with their number."""
    async with four_photos() as (home, files):
        before, listings = (files.compare(PEER), files.confirmed(EPOCH)), []
        listed = References.__iter__
        monkeypatch.setattr(
            References, "__iter__", lambda self: listings.append(1) or listed(self)
        )
        await home.owner.write(PutNode("note", "A note"))
        await home.attachments.follow_up()
        assert (files.compare(PEER), files.confirmed(EPOCH)) == before
        assert listings == []
