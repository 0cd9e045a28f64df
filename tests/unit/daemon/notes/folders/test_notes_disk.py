"""The files of a folder, while another program writes them as well."""

import errno
import os
import random
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from threading import Event
from typing import Final

import pytest

from crdt.store.sources.notes_folders import (
    UNMARKED,
    YOUNG,
    BaselineEntry,
    NotesFolder,
    PlannedWrite,
    content_digest,
)
from daemon.notes.folders import notes_disk
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.disk.errors import NoteChangedError
from daemon.notes.folders.kinds.notes import NoteHandler
from daemon.notes.folders.note_paths import SyncKind
from daemon.notes.folders.notes_disk import NotesDisk
from daemon.notes.folders.scan.scanner import FolderScanner
from daemon.notes.folders.transfers import Transfers
from daemon.notes.foreign_files import is_conflict_copy
from daemon.sync.store_and_forward.careful_renames import exchange
from daemon.sync.store_and_forward.disk import FolderFault, FolderFaultError
from tests.support.replicas.mirrored import unprivileged
from tests.support.replicas.replicas import scratch_folder

_SAVES: Final = 300
_PATH: Final = "tea.md"


def write(disk: NotesDisk, digest: bytes) -> None:
    """Replace the note, as a change in the graph does."""
    temporary = disk.prepare(_PATH, [b"of the graph"])
    try:
        disk.place(temporary, _PATH, digest)
    except NoteChangedError:
        disk.discard(temporary)
        raise


def remove(disk: NotesDisk, digest: bytes) -> None:
    """Remove the note, as a deletion in the graph does."""
    disk.remove(_PATH, digest)


@pytest.fixture
def folder() -> Iterator[Path]:
    """Make an empty folder."""
    with scratch_folder() as found:
        yield found


def scanner(disk, *known):
    baseline = Baseline()
    for path in known:
        baseline.put(BaselineEntry(path, path, path, UNMARKED, b"", b""))
    handlers = {SyncKind.NOTE: NoteHandler(disk, None, baseline)}
    return FolderScanner(disk, baseline, handlers, Transfers(None, None), lambda: 0)


def on(folder: Path) -> NotesDisk:
    """Begin to use a folder."""
    return NotesDisk(NotesFolder(str(folder), "notes", "-"))


@pytest.mark.posix("modes")
def test_a_note_keeps_its_rights(folder: Path) -> None:
    """Who could not read it before cannot read it when the graph has changed it."""
    note, disk = folder / _PATH, on(folder)
    note.write_bytes(b"secret")
    note.chmod(0o604)

    write(disk, content_digest(b"secret"))

    assert (note.read_bytes(), note.stat().st_mode & 0o777) == (b"of the graph", 0o604)


def test_a_folder_that_is_used_anew_meets_no_file_of_before(folder: Path) -> None:
    """The thread of before may still write a large one."""
    before, disk = on(folder), on(folder)
    old, new = before.prepare(_PATH, [b"old"]), disk.prepare("milk.md", [b"new"])

    before.place(old, _PATH, None)
    disk.place(new, "milk.md", None)

    assert (folder / _PATH).read_bytes() == b"old"
    assert (folder / "milk.md").read_bytes() == b"new"


@pytest.mark.posix("a disk that tells cases apart")
def test_a_new_name_replaces_no_note_that_differs_only_in_case(folder: Path) -> None:
    """Where a disk takes both names for one, there is no other note."""
    disk = on(folder)
    (folder / _PATH).write_bytes(b"one")
    if disk.is_folding():
        disk.move(_PATH, "Tea.md", content_digest(b"one"))
    else:
        (folder / "Tea.md").write_bytes(b"other")
        with pytest.raises(NoteChangedError):
            disk.move(_PATH, "Tea.md", content_digest(b"one"))
        assert (folder / "Tea.md").read_bytes() == b"other"
    assert (folder / _PATH).read_bytes() == b"one"


@pytest.mark.posix("modes")
def test_what_may_not_be_read_stops_no_other_note(folder: Path) -> None:
    """Such as `lost+found` at the top of a disk, or a file of another user."""
    folder.chmod(0o777)
    for path in (_PATH, "milk.md"):
        (folder / path).write_bytes(b"")
    (folder / _PATH).chmod(0)
    (folder / "lost+found").mkdir(mode=0)
    disk = on(folder)
    files = scanner(disk)

    with unprivileged():
        found = disk.scan()
        files.add_settled(found)
        read = files.take()

    assert set(found) == {_PATH, "milk.md"}
    assert set(read) == {"milk.md"}
    assert files.left_out.keys() == {_PATH}


def test_a_file_that_left_before_the_start_waits_for_its_new_name(
    folder: Path,
) -> None:
    """That waits as another note is just leaving, too."""
    (folder / "new.md").write_bytes(b"")
    disk = on(folder)
    files = scanner(disk, "old.md", "leaving.md")
    files.add_settled({"old.md": None, "new.md": disk.mark("new.md")})
    files.add(["leaving.md"])
    assert files.take() == {}


@pytest.mark.parametrize(
    ("new", "note", "aside", "is_done", "left"),
    [
        (b"new", b"old", b"new", False, {b"old"}),
        (b"new", b"new", b"old", True, {b"new"}),
        (b"new", b"new", None, True, {b"new"}),
        (b"new", b"new", b"just saved", False, {b"just saved"}),
        (b"new", b"newer", b"just saved", True, {b"newer", b"just saved"}),
        (None, b"old", None, False, {b"old"}),
        (None, None, b"old", True, set()),
        (None, None, None, True, set()),
        (None, None, b"just saved", False, {b"just saved"}),
        (None, b"newer", b"just saved", True, {b"newer", b"just saved"}),
    ],
)
@pytest.mark.posix("a disk that swaps names")
def test_a_kill_loses_nothing(
    folder: Path,
    new: bytes | None,
    note: bytes | None,
    aside: bytes | None,
    left: set[bytes],
    *,
    is_done: bool,
) -> None:
    """Whatever a kill left in the temporary file `aside`, all that was saved stays.

    The text `old` became `new`, or was removed. Perhaps somebody wrote the note since.
    """
    disk = on(folder)
    temporary = disk.aside(_PATH)
    for path, content in ((_PATH, note), (temporary, aside)):
        if content is not None:
            (folder / path).write_bytes(content)

    planned = PlannedWrite(temporary, content_digest(new) if new else b"", b"")
    assert on(folder).is_done(planned, _PATH, content_digest(b"old")) == is_done
    disk.scan()
    disk.remove_leftovers()

    assert {path.read_bytes() for path in folder.iterdir()} == left
    others = {path.name for path in folder.iterdir()} - {_PATH}
    assert len(others) == max(0, len(left) - 1)
    assert all(map(is_conflict_copy, others))


@pytest.mark.parametrize("change", [write, remove])
def test_what_a_program_saves_meanwhile_stays(
    folder: Path, change: Callable[[NotesDisk, bytes], None]
) -> None:
    """Each version was read before it went, or the program itself replaced it."""
    disk = on(folder)
    note, beside, dice = folder / _PATH, folder / "tea.tmp", random.Random(1)
    saved, known = {b"%d" % number for number in range(_SAVES)}, set[bytes]()
    is_changed = Event()

    def save() -> None:
        for content in saved:
            beside.write_bytes(content)
            for _ in range(dice.randrange(40)):
                note.exists()
            try:
                exchange(str(beside), str(note))
                known.add(beside.read_bytes())
            except FileNotFoundError:
                beside.rename(note)
            is_changed.clear()
            is_changed.wait()

    with ThreadPoolExecutor() as threads:
        saving = threads.submit(save)
        while not saving.done():
            with suppress(NoteChangedError):
                _, content = disk.read(_PATH, 100) or (None, b"")
                known.add(content)
                change(disk, content_digest(content))
            is_changed.set()
        saving.result()
    last = note.read_bytes() if note.exists() else b""
    assert saved <= {*known, last}


def test_a_file_that_only_gets_old_is_not_changed(
    folder: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """On a disk with times to the second, that can happen in the middle of any act."""
    (folder / _PATH).write_bytes(b"tea")
    os.utime(folder / _PATH, (10**9, 10**9))
    disk, tick = NotesDisk(NotesFolder(str(folder), "notes", "0")), "_TICK_NS"
    files, mark = scanner(disk), disk.mark
    monkeypatch.setattr(notes_disk, tick, 10**20)
    files.add([_PATH])
    young, _ = files.look(_PATH, 0)

    def ageing(path: str):
        found = mark(path)
        monkeypatch.setattr(notes_disk, tick, 0)
        return found

    monkeypatch.setattr(disk, "mark", ageing)
    assert disk.read(_PATH, 10) == (young, b"tea")
    assert young.touched_ns == YOUNG != mark(_PATH).touched_ns
    assert files.look(_PATH, 10_000) == (mark(_PATH), True)
    assert [*disk.chunks(_PATH, young)] == [b"tea"]
    disk.remove(_PATH, young)
    assert not disk.has(_PATH)


def test_a_file_gets_the_creation_time_of_the_one_it_replaces(tmp_path, monkeypatch):
    """The system is asked before the swap, and not for a new file."""
    disk, asked = notes_disk.disk_at(tmp_path), []
    monkeypatch.setattr(
        notes_disk.platform,
        "copy_creation_time",
        lambda *files: asked.append([Path(each).read_bytes() for each in files]),
    )
    disk.place(disk.prepare(_PATH, [b"old"]), _PATH, None)
    disk.place(disk.prepare(_PATH, [b"new"]), _PATH, content_digest(b"old"))

    assert asked == [[b"old", b"new"]]


def test_a_folder_that_may_not_be_listed_is_unreadable(tmp_path, monkeypatch):
    """As under the privacy protection of macOS, where `stat` still works."""

    def refuse(_path):
        raise PermissionError(errno.EPERM, "Operation not permitted")

    disk = notes_disk.disk_at(tmp_path)
    with monkeypatch.context() as guarded:
        guarded.setattr(os, "scandir", refuse)
        for look in (disk.check, disk.scan):
            with pytest.raises(FolderFaultError) as raised:
                look()
            assert raised.value.fault is FolderFault.UNREADABLE


@pytest.mark.parametrize("path", ["tea.md", "drinks/tea.md"])
def test_a_notes_folder_that_was_just_renamed_is_not_made_anew(tmp_path, path) -> None:
    """A note in there would count as synced, and then as moved out of its space."""
    (root := tmp_path / "family").mkdir()
    disk = NotesDisk(NotesFolder(str(root), "family", "0"))
    root.rename(tmp_path / "Home")

    with pytest.raises(FolderFaultError):
        disk.prepare(path, [b"Green."])

    assert not disk.folders.make("drinks")
    assert not root.exists()
