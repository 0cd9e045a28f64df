"""Watches a folder for changed files, using the operating system's notifications.

Invariant: whenever a notification may have been missed, the watches are set up again,
and then a full scan is requested.

This module must detect those cases itself, because the library (watchfiles) does not
report them. It stops at a name that is not UTF-8, and is silent when the system's queue
overflows or a disk is unmounted. When it polls, it compares times in whole seconds, and
so misses a second change within the same second.
"""

import logging
import os
import posixpath
import threading
import time
from collections import deque
from collections.abc import Callable, Collection, Iterator
from contextlib import suppress
from pathlib import Path
from typing import Final

from watchfiles import Change, watch

from crdt.ids import has_control_characters
from daemon.formats.folder_marker import MARKER_FILE
from daemon.formats.ignore_rules import (
    IGNORE_FILE,
    IgnoreFileError,
    IgnoreRules,
    read_rules,
)
from daemon.notes.folders.disk.ignore_file import ignore_stamp
from daemon.notes.folders.disk.settings_files import settings_stamp
from daemon.notes.folders.editor_paths import NO_EDITOR_FILES, EditorChoice
from daemon.notes.foreign_files import is_conflict_copy, stands_for
from fractality_client import platform

logger = logging.getLogger(__name__)
logging.getLogger("watchfiles").setLevel(logging.WARNING)  # it logs every change

_STEP_MS: Final = 100
"""Debounce: changes that follow each other faster than this are reported together."""
_TOGETHER_MS: Final = 400
"""The longest that the debounce may delay a change."""
_LOOK_MS: Final = 60_000
_BEGIN_SECONDS: Final = 10.0
"""The longest that `Watcher.wait` waits for the watches, as on a slow disk."""
_CHECK_SECONDS: Final = 1.0
_PAUSE_SECONDS: Final = 0.3
_STALL_SECONDS: Final = 2.0
_MANY: Final = 1_000
"""After a stall, or this many changes, the system's event queue may have overflowed."""
_MANY_IN_TREE: Final = 50
"""The number of changes after which a recursive watch may have dropped events.

Windows buffers only some hundred events, and macOS also drops events under load.
"""
_REPEAT_SECONDS: Final = 2.1
"""When polling, each change is reported a second time after this delay."""
_POLLING_VARIABLE: Final = "WATCHFILES_FORCE_POLLING"
UNWATCHED_SECONDS: Final = 5.0
"""The interval of full scans if the system refuses to watch the folder."""
_UNWATCHED_LOOKS: Final = 6
"""The number of fallback scans after which watching is tried again."""


class Watcher:
    """Watches the files of a folder in its own thread, until `end` is called."""

    def __init__(
        self,
        root: Path,
        tell: Callable[[Collection[str] | None], None],
        editor: EditorChoice = NO_EDITOR_FILES,
    ) -> None:
        """Start watching. `tell` gets the changed paths, or None for a full scan."""
        self._folder, self._root = root, str(root)
        self._tell = tell
        self._editor = editor
        self._begun, self._ended = threading.Event(), threading.Event()
        self._is_late = self._is_polling = False
        self._repeats = deque[tuple[float, Collection[str] | None]]()
        self._rules = IgnoreRules()
        self._rules_stamp: bytes | str = b""
        self._settings_stamp: object = None
        self._folders: dict[str, tuple[int, int]] = {}
        self._have_mounts_changed: Callable[[], bool] = bool
        self._asked = self._checked = 0.0
        self.is_watching = False
        """Whether the watches are active, so that all changes are being reported."""
        self.is_refused = False
        """Whether the system refuses to watch the folder, as at its watch limit."""
        threading.Thread(target=self._run, name="watch", daemon=True).start()

    def wait(self) -> None:
        """Wait until the watches are active.

        If that takes too long, return anyway, and request a full scan once they are.
        """
        if not self._begun.wait(_BEGIN_SECONDS):
            self._is_late = True

    def is_set(self) -> bool:
        """Whether the library should stop watching.

        The library treats this object as its stop event, and polls this method. So the
        first call also shows that the watches are active.
        """
        if not self.is_watching:
            if self._folders != dict(_folders(self._root, self._rules, self._editor)):
                return True
            if self._is_late or self._begun.is_set():
                self._tell(None)
            self._repeat_later(None)
            self.is_watching, self.is_refused = True, False
            self._asked = time.monotonic()
            self._begun.set()
        while self._repeats and self._repeats[0][0] <= time.monotonic():
            self._tell(self._repeats.popleft()[1])
        return self._ended.is_set() or self._may_have_missed()

    def end(self) -> None:
        """Ask the thread to stop; do not wait for it."""
        self._ended.set()

    def _repeat_later(self, files: Collection[str] | None) -> None:
        """When polling, report files again once the second of their change is over."""
        if self._is_polling:
            self._repeats.append((time.monotonic() + _REPEAT_SECONDS, files))

    def _may_have_missed(self) -> bool:
        before, self._asked = self._asked, time.monotonic()
        if self._asked - before > _STALL_SECONDS:
            return True
        if self._asked - self._checked < _CHECK_SECONDS:
            return False
        self._checked = self._asked
        if (stamp := settings_stamp(self._folder)) != self._settings_stamp:
            self._settings_stamp = stamp
            self._tell(None)
        is_same = _identity(self._root) == self._folders.get(self._root)
        is_same = is_same and ignore_stamp(Path(self._root)) == self._rules_stamp
        is_same = is_same and not self._rules.changes_below()
        return not is_same or self._have_mounts_changed()

    def _run(self) -> None:
        with platform.mount_watch() as self._have_mounts_changed:
            while not self._ended.is_set():
                began = time.monotonic()
                self._root = platform.watched_path(self._folder)
                self._is_polling = _is_polled(self._folder)
                self._repeats.clear()
                self._rules_stamp = ignore_stamp(Path(self._root))
                self._settings_stamp = settings_stamp(self._folder)
                with suppress(IgnoreFileError):  # the cycle reports the error
                    self._rules = read_rules(Path(self._root))
                self._folders = dict(_folders(self._root, self._rules, self._editor))
                if not self._folders:
                    self._look_instead(1, _CHECK_SECONDS)
                elif not self._watch():
                    self._look_instead(_UNWATCHED_LOOKS, UNWATCHED_SECONDS)
                self._ended.wait(began + _PAUSE_SECONDS - time.monotonic())

    def _look_instead(self, looks: int, seconds: float) -> None:
        self._begun.set()
        for _ in range(looks):
            self._tell(None)
            if self._ended.wait(seconds):
                return

    def _watch(self) -> bool:
        """Watch until a change may have been missed; False if the system refuses."""
        try:
            # Not recursive on Linux: the library would give up at an unreadable folder,
            # follow symbolic links, and waste watches on `.git`.
            for changes in watch(
                *([self._root] if platform.WATCHES_TREES else self._folders),
                watch_filter=None,
                debounce=_TOGETHER_MS,
                step=_STEP_MS,
                stop_event=self,
                rust_timeout=_LOOK_MS,
                raise_interrupt=False,
                recursive=platform.WATCHES_TREES,
                ignore_permission_denied=False,
                force_polling=self._is_polling,  # else it polls all disks under WSL
            ):
                files = self._files(changes)
                if files is None:
                    break
                if files:
                    self._tell(files)
                    self._repeat_later(files)
        except Exception as error:  # noqa: BLE001  # it begins anew, or files are looked at
            if not self.is_watching and self._folders == dict(
                _folders(self._root, self._rules, self._editor)
            ):
                if not self.is_refused:
                    kind = type(error).__name__
                    logger.warning("could not watch a notes folder: %s", kind)
                self.is_refused = True
                return False
        finally:
            self.is_watching = False
        return True

    def _files(self, changes: Collection[tuple[Change, str]]) -> list[str] | None:
        """Return the changed files, or None if a full scan is needed."""
        if len(changes) >= (_MANY_IN_TREE if platform.WATCHES_TREES else _MANY):
            return None
        files = set[str]()
        for change, text in changes:
            if text in self._folders:
                if platform.WATCHES_TREES and change is Change.modified:
                    continue  # a file in it changed, and has its own event
                return None
            if not text.startswith(os.path.join(self._root, "")):
                return None  # the system spells the folder's path differently
            path = _inner(text, self._root)
            path = stands_for(path) or path
            if posixpath.basename(path) in (IGNORE_FILE, MARKER_FILE):
                return None
            is_copy = is_conflict_copy(path) and self._editor.enters(
                posixpath.dirname(path)
            )
            if not (
                self._editor.enters(path) or self._editor.has_file(path) or is_copy
            ):
                continue
            if os.path.isdir(text) and not self._rules.ignores_folder(path):
                return None
            if change is Change.added and path in self._rules.marked:
                return None  # a full scan reports it
            # The folder records a new file that it ignores, in case that is moved.
            if not self._rules.ignores(path) or (
                change is Change.added
                and not self._rules.ignores_folder(posixpath.dirname(path))
            ):
                files.add(path)
        return sorted(files)


def _is_polled(folder: Path) -> bool:
    """Whether a folder needs polling; the library's environment variable overrides."""
    wish = os.environ.get(_POLLING_VARIABLE, "").lower()
    if wish:
        return wish not in {"false", "disable", "disabled"}
    return platform.needs_polling(folder)


def _inner(path: str, root: str) -> str:
    return os.path.relpath(path, root).replace(os.sep, "/")


def _identity(path: str) -> tuple[int, int] | None:
    try:
        found = os.stat(path)
    except OSError:
        return None
    return found.st_dev, found.st_ino


def _folders(
    root: str, rules: IgnoreRules, editor: EditorChoice
) -> Iterator[tuple[str, tuple[int, int]]]:
    """Yield the folder and its synced subfolders, each with (device, inode)."""
    waiting = [root]
    while waiting:
        folder = waiting.pop()
        with suppress(OSError), os.scandir(folder) as entries:
            waiting += [
                each.path
                for each in entries
                if each.is_dir(follow_symlinks=False)
                and editor.enters(_inner(each.path, root))
                and not has_control_characters(each.name)
                and not rules.ignores_folder(_inner(each.path, root))
            ]
            if (identity := _identity(folder)) is not None:
                yield folder, identity
