"""Changes of files are told by the operating system."""

import os
import queue
import sys
from collections.abc import Iterator
from pathlib import Path
from unittest.mock import Mock

import pytest
from watchfiles import Change

from daemon.notes.folders import runner
from daemon.notes.folders.scan import watching
from daemon.notes.folders.scan.watching import Watcher
from fractality_client import platform
from tests.support.daemons.daemons import wait_until


@pytest.fixture
def _eager_threads() -> Iterator[None]:
    """Let each thread go on as soon as it can, not when another one has to wait."""
    before = sys.getswitchinterval()
    sys.setswitchinterval(1e-9)
    yield
    sys.setswitchinterval(before)


@pytest.mark.usefixtures("_eager_threads")
def test_a_watcher_that_has_begun_misses_no_change(tmp_path: Path) -> None:
    """So who has looked at all files need not look again."""
    for number in range(8):
        folder = tmp_path / f"{number}"
        folder.mkdir()
        told = queue.SimpleQueue[object]()
        watcher = Watcher(folder, told.put)
        watcher.wait()
        (folder / "tea.md").touch()
        assert told.get(timeout=10) == ["tea.md"]
        watcher.end()


class Told:
    """Follows a folder as a mirror does: by what a watcher tells, and nothing else."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.calls = queue.SimpleQueue[object]()
        self.watcher = Watcher(folder, self.calls.put)
        self.watcher.wait()

    def until(self, wanted: object) -> None:
        """Wait until this is told."""
        while self.calls.get(timeout=10) != wanted:
            pass

    def check_watched(self, path: str) -> None:
        """Wait for a look at all files; a change after it must be told by its path."""
        self.until(None)
        wait_until(lambda: self.watcher.is_watching)
        (self.folder / path).write_text("Green.\n")
        self.until([path])


@pytest.fixture
def told(tmp_path: Path) -> Iterator[Told]:
    """Watch a folder with another one in it."""
    (tmp_path / "notes" / "a").mkdir(parents=True)
    found = Told(tmp_path / "notes")
    yield found
    found.watcher.end()


@pytest.mark.posix("a disk that allows all names")
def test_the_watcher_comes_back_after_a_name_that_is_no_text(told: Told) -> None:
    """The library ends there."""
    (told.folder / os.fsdecode(b"Caf\xe9.md")).touch()
    told.check_watched("a/tea.md")


def test_new_folders_are_watched(told: Told) -> None:
    """Also one that takes the place of the whole folder, as a disk does."""
    (told.folder / "b").mkdir()
    told.check_watched("b/tea.md")
    told.folder.rename(told.folder.with_name("away"))
    told.until(None)
    (told.folder / "c").mkdir(parents=True)
    told.check_watched("c/tea.md")


def test_all_is_looked_at_after_the_daemon_stood_still(told: Told) -> None:
    """The queue of the system may have overflowed meanwhile, and nobody says so."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(watching, "_STALL_SECONDS", 0)
        told.until(None)
    wait_until(lambda: told.watcher.is_watching)


def test_files_are_looked_at_while_the_system_refuses_to_watch(
    told: Told, monkeypatch: pytest.MonkeyPatch
) -> None:
    """That is said, and watching begins again by itself."""

    def refuse(*_paths: str, **_options: object) -> None:
        raise OSError("OS file watch limit reached")

    monkeypatch.setattr(watching, "UNWATCHED_SECONDS", 0.05)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(watching, "watch", refuse)
        (told.folder / "b").mkdir()
        for _ in range(3):
            told.until(None)
        assert told.watcher.is_refused
        assert not told.watcher.is_watching
    wait_until(lambda: not told.watcher.is_refused)
    told.check_watched("b/tea.md")


def test_news_do_not_put_off_the_look_at_all_files(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Else a change on a network disk is never found while somebody works."""
    monkeypatch.setattr(runner, "LOOK_SECONDS", 0.2)
    mirror = Mock(gone=None, left_out={}, **{"step.return_value": None})
    thread = runner.CycleRunner(mirror)
    thread.begin(lambda: None)

    def has_looked() -> bool:
        thread.nodes_changed([])
        return mirror.look_again.call_count > 1

    try:
        wait_until(has_looked)
    finally:
        thread.end(1)


def test_polling_misses_no_second_save_within_a_second(tmp_path, monkeypatch) -> None:
    """The library compares whole seconds, so the file is told once more."""
    monkeypatch.setenv("WATCHFILES_FORCE_POLLING", "1")
    monkeypatch.setattr(watching, "_REPEAT_SECONDS", 0.6)
    note = tmp_path / "tea.md"
    note.write_text("Black.\n")
    os.utime(note, (1_000, 1_000))
    told = Told(tmp_path)
    try:
        told.until(None)  # a save may also have come just before the start
        os.utime(note, (2_000.1, 2_000.1))
        told.until(["tea.md"])
        os.utime(note, (2_000.9, 2_000.9))
        told.until(["tea.md"])
    finally:
        told.watcher.end()


@pytest.mark.parametrize("needs_polling", [False, True])
def test_only_disks_without_events_are_polled(tmp_path, monkeypatch, needs_polling):
    """Left to itself, the library polls everywhere under WSL."""
    watch = Mock(side_effect=watching.watch)
    monkeypatch.setattr(watching, "watch", watch)
    monkeypatch.setattr(platform, "needs_polling", lambda _: needs_polling)
    Told(tmp_path).watcher.end()
    assert watch.call_args.kwargs["force_polling"] is needs_polling


@pytest.mark.parametrize(
    ("paths", "is_tree", "is_complete"),
    [
        (["notes/tea.md"], True, True),
        (["Notes/tea.md"], True, False),
        (["notes/tea.md", *(f"notes/.git/{n}" for n in range(60))], False, True),
        (["notes/tea.md", *(f"notes/.git/{n}" for n in range(60))], True, False),
    ],
    ids=["usual", "other spelling", "burst with inotify", "burst in a tree"],
)
def test_doubtful_events_lead_to_a_scan(told, monkeypatch, paths, is_tree, is_complete):
    """A Mac reports the disk's own spelling; it and Windows lose events in a burst."""
    monkeypatch.setattr(platform, "WATCHES_TREES", is_tree)
    parent = Path(platform.watched_path(told.folder)).parent
    changes = {(Change.modified, str(parent / each)) for each in paths}
    files = told.watcher._files(changes)  # noqa: SLF001  # Linux has no such events
    assert files == (["tea.md"] if is_complete else None)
