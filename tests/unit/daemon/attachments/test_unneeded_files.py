"""What is deleted by itself: never a file that a thought has, unless others keep it."""

import os

from crdt.ids import DeviceId
from daemon.attachments.copies import Copies
from daemon.attachments.file_store import HeldFile
from daemon.attachments.unneeded_files import GRACE_MS, superfluous_files, unneeded
from transport.file_sync.frames import FileHash, FilesDropped, FilesHeld

FILES = [FileHash(bytes([number]) * 32) for number in range(4)]
HELD = [HeldFile(file, 100, 1000 * age) for age, file in enumerate(FILES)]
PHONE, STUDIO = DeviceId(b"phone of a test!"), DeviceId(b"studio of a test")


def test_a_file_without_a_thought_goes_after_its_time() -> None:
    """It stays if a node describes it, or if it was used lately."""
    now_ms = GRACE_MS + 2500

    assert unneeded(HELD, {FILES[0]}, now_ms) == [FILES[1], FILES[2]]


def test_the_limit_removes_only_what_others_keep() -> None:
    """The longest unused files go first, until the rest fits."""
    assert superfluous_files(HELD, 250, lambda _: True) == FILES[:2]
    assert superfluous_files(HELD, 250, lambda file: file != FILES[0]) == FILES[1:3]
    assert superfluous_files(HELD, 0, lambda _: False) == []
    assert superfluous_files(HELD, 400, lambda _: True) == []


def test_copies_are_known_also_when_devices_are_off() -> None:
    """What was stored is what was told; a device with little room keeps nothing."""
    copies, again = Copies(), Copies()
    copies.told_held(PHONE, FilesHeld((FILES[0],), is_first=True, keeps_all=False))
    copies.told_held(STUDIO, FilesHeld(tuple(FILES), is_first=True, keeps_all=True))
    copies.told_dropped(STUDIO, FilesDropped((FILES[1],)))
    again.load({each: copies.stored(each) for each in copies.unsaved})

    for known in (copies, again):
        both = (PHONE, STUDIO)
        assert known.holders(FILES[0], both) == {*both}
        assert known.holders(FILES[0], [PHONE]) == {PHONE}
        assert not known.is_kept(FILES[0], [PHONE])
        assert known.lacks(FILES[1], both)
        assert not known.lacks(FILES[2], both)
        assert known.lacks(FILES[2], [DeviceId(os.urandom(16))])


def test_two_devices_that_get_less_room_do_not_both_remove_a_file() -> None:
    """Each remembers that the other kept everything; only a new link confirms it."""
    kept_all = FilesHeld((FILES[0],), is_first=True, keeps_all=True)
    before, phone, studio = Copies(), Copies(), Copies()
    for device, after_start in ((STUDIO, phone), (PHONE, studio)):
        before.told_held(device, kept_all)
        after_start.load({device: before.stored(device)})

    assert not phone.is_kept(FILES[0], [STUDIO])
    assert not studio.is_kept(FILES[0], [PHONE])

    phone.told_held(STUDIO, kept_all)
    studio.told_held(PHONE, FilesHeld((FILES[0],), is_first=True, keeps_all=False))
    assert phone.is_kept(FILES[0], [STUDIO])
    assert not studio.is_kept(FILES[0], [PHONE])
