"""Who waits for notes folders waits as long as they are being read, and no longer."""

import itertools
import queue
import threading
from pathlib import Path
from unittest.mock import Mock

from crdt.store.sources.notes_folders import NotesFolder
from daemon.notes.folders.kept_folder import Activity, KeptFolder
from daemon.notes.folders.notes_folders import NotesFolders, _Used


def cycle(step, waiting=dict):
    state = {"gone": None, "left_out": {}, "is_behind": False}
    return Mock(step=step, unread=list, waiting=waiting, **state)


def folders_with(root: Path, kept: KeptFolder) -> NotesFolders:
    """Return folders whose clock goes on by 100 ms whenever it is read."""
    clocks = Mock(awake_ms=itertools.count(step=100).__next__)
    folders = NotesFolders(root, Mock(), clocks, Mock(), Mock())
    used = _Used(1, NotesFolder(str(root), "notes", "0"), kept)
    folders._used[str(root)] = used  # noqa: SLF001  # no real disk hangs on demand
    return folders


async def test_a_disk_that_hangs_is_not_waited_for(tmp_path: Path) -> None:
    """The folder is busy only while work goes on, and read when that is done."""
    answers, progress = threading.Event(), Activity()
    hanging = cycle(lambda _: answers.wait() and None)
    kept = KeptFolder(tmp_path, hanging, progress, queue.SimpleQueue())
    folders = folders_with(tmp_path, kept)
    try:
        folders.scan()
        (silent,) = await folders.scanned(10**9, 1_000)
        assert (silent.is_read, silent.is_busy) == (False, False)
        assert "does not answer" in str(silent.trouble[0])
        progress.advance()
        assert (await folders.scanned(0, 1_000))[0].is_busy
        answers.set()
        assert (await folders.scanned(10**9, 10**9))[0].is_read
    finally:
        answers.set()
        kept.end()


async def test_later_saves_make_nobody_wait_longer(tmp_path: Path) -> None:
    """A program that saves a new file in each step never lets the folder rest."""
    numbers = itertools.count()
    busy = cycle(lambda _: 1, lambda: {f"{next(numbers)}.md": None})
    kept = KeptFolder(tmp_path, busy, Activity(), queue.SimpleQueue())
    folders = folders_with(tmp_path, kept)
    try:
        folders.scan()
        assert (await folders.scanned(10**9, 10**9))[0].is_read
        assert not kept.is_in_step
    finally:
        kept.end()
