"""Decides for each path of a notes folder whether it syncs, and if not, why.

Rule: the walk and `fractality why` both use this module. A path that does not sync has
either a `SkipRule` or a `PathObstacle`, which is reported; nothing else leaves a path
out.
"""

import os
import stat
from collections.abc import Callable
from enum import Enum, auto
from pathlib import Path

import msgspec

from crdt.ids import has_control_characters
from daemon.formats.ignore_rules import IgnoreRules
from daemon.notes import foreign_files
from daemon.notes.folders.disk.errors import (
    LINKED_EDITOR,
    MISSING_DISK,
    REFUSED_NAMES,
    TOO_LONG,
    UNOPENABLE,
    WITHHELD,
    read_failure,
)
from daemon.notes.folders.disk.inner_mounts import InnerMounts
from daemon.notes.folders.editor_paths import (
    ALL_EDITOR_FILES,
    EDITOR_FOLDER,
    EditorChoice,
)
from daemon.notes.folders.note_paths import is_synced
from daemon.notes.folders.skip_rules import SkipRule, rule_by_name
from daemon.notes.moving.folder_tree import folders_of, is_within
from fractality_client import platform


class EntryKind(Enum):
    """The type of a directory entry, without following symbolic links."""

    FILE = auto()
    FOLDER = auto()
    LINK = auto()
    SPECIAL = auto()


class PathObstacle(msgspec.Struct, frozen=True):
    """The reason why a path that the person expects to sync does not."""

    path: str
    """The path to report; that of a folder that cannot be entered ends with `/`."""
    reason: str


type PathVerdict = SkipRule | PathObstacle | None
"""Why a path does not sync; None if the file is read, or the folder entered."""


class PathClassifier(msgspec.Struct, frozen=True):
    """Decides which paths of one notes folder sync. Its methods may access the disk."""

    root: Path
    rules: IgnoreRules
    editor: EditorChoice
    mounts: InnerMounts
    is_wanted: Callable[[str], bool]
    """Whether to sync the file at a path; not asked for dot files."""
    is_withheld: Callable[[str], bool]

    def of_entry(self, path: str, kind: EntryKind) -> PathVerdict:
        """Classify an entry of a folder that the scan has entered."""
        name = path.rpartition("/")[2]
        if kind is EntryKind.FOLDER:
            return self._of_folder(path, name)
        is_hidden = name.startswith(".")
        if not is_hidden and self.rules.ignores(path):
            return SkipRule.IGNORED
        if has_control_characters(name):
            if is_hidden or foreign_files.is_helper(path):
                return SkipRule.HIDDEN if is_hidden else SkipRule.HELPER
            return _odd_name(path)
        if kind is EntryKind.FILE:
            return self._of_file(path, is_hidden=is_hidden)
        return self._of_other(path, kind, is_hidden=is_hidden)

    def of_unlisted(self, folder: str, error: OSError) -> SkipRule | PathObstacle:
        """Classify a folder that could not be listed."""
        around, _, name = folder.rpartition("/")
        is_on_top = not around or around in self.mounts.known
        if (name == "lost+found" and is_on_top) or foreign_files.is_helper(
            f"{folder}/"
        ):
            return SkipRule.HELPER
        return PathObstacle(f"{folder}/", read_failure(error, self.root / folder))

    def of_path(self, path: str) -> tuple[str, PathVerdict]:
        """Classify any path as a scan would, even a missing one; also return the
        deciding part of the path.
        """
        for part in (*reversed([*folders_of(path)]), path):
            verdict = self._of_part(part, is_last=part == path)
            if verdict in (SkipRule.EDITOR_OFF, SkipRule.EDITOR_LOCAL):
                return path, self._hidden_rule(path)
            if verdict is not None:
                return part, verdict
        return path, None

    def _of_part(self, path: str, *, is_last: bool) -> PathVerdict:
        whole = self.root / path
        kind: EntryKind | None = None
        try:
            kind = _kind_of(os.lstat(whole).st_mode)
        except FileNotFoundError, NotADirectoryError:
            pass
        except OSError as error:
            if error.errno not in REFUSED_NAMES:
                return PathObstacle(path, read_failure(error, whole))
        if kind is None and is_last and path not in self.mounts.known:
            return self._of_absent(path)
        if kind is None or (kind is EntryKind.FILE and not is_last):
            return self.of_entry(path, EntryKind.FOLDER)
        verdict = self.of_entry(path, kind)
        if verdict is None and kind is EntryKind.FOLDER:
            try:
                os.scandir(whole).close()
            except OSError as error:
                return self.of_unlisted(path, error)
        return verdict

    def _of_absent(self, path: str) -> PathVerdict:
        verdict = self.of_entry(path, EntryKind.FILE)
        if isinstance(verdict, SkipRule):
            return verdict
        placeholders = foreign_files.placeholders_of(path)
        if any(os.path.lexists(self.root / each) for each in placeholders):
            return PathObstacle(path, foreign_files.PLACEHOLDER)
        return None

    def _of_folder(self, path: str, name: str) -> PathVerdict:
        if self.rules.ignores_folder(path):
            has_pattern = self.rules.pattern_for(path, is_folder=True) is not None
            return SkipRule.IGNORED if has_pattern else SkipRule.MARKED
        if not self.editor.enters(path):
            return self._hidden_rule(path)
        if has_control_characters(name):
            return _odd_name(path)
        if (mount := self.mounts.missing_around(path)) is not None:
            return PathObstacle(f"{mount}/", MISSING_DISK)
        return None

    def _of_file(self, path: str, *, is_hidden: bool) -> PathVerdict:
        if (original := foreign_files.stands_for(path)) is not None:
            if self.is_wanted(original) and not os.path.lexists(self.root / original):
                return PathObstacle(original, foreign_files.PLACEHOLDER)
            return SkipRule.HELPER
        if is_hidden:
            return self._hidden_rule(path)
        if self.is_wanted(path):
            return (
                None if platform.allows_path(path) else PathObstacle(path, UNOPENABLE)
            )
        return self._of_unwanted(path)

    def _of_unwanted(self, path: str) -> SkipRule | PathObstacle:
        if self.is_withheld(path) and is_synced(path):
            return PathObstacle(path, WITHHELD)
        if foreign_files.is_conflict_copy(path):
            return PathObstacle(path, foreign_files.CONFLICT_COPY)
        if is_within(path, EDITOR_FOLDER) and not self.editor.has_file(path):
            return self._hidden_rule(path)
        return rule_by_name(path) or PathObstacle(path, TOO_LONG)

    def _of_other(self, path: str, kind: EntryKind, *, is_hidden: bool) -> PathVerdict:
        """Classify a symbolic link or special file. A link is an obstacle only if it
        blocks editor files that the person opted in to.
        """
        is_editors = self.editor.covers(path)
        if kind is EntryKind.LINK and (is_editors or not is_hidden):
            if self.rules.pattern_for(path, is_folder=True) is not None:
                return SkipRule.IGNORED
            if is_editors:
                return PathObstacle(path, LINKED_EDITOR)
        if is_hidden:
            return self._hidden_rule(path)
        if kind is EntryKind.SPECIAL:
            return SkipRule.SPECIAL
        return rule_by_name(path) or SkipRule.LINK

    def _hidden_rule(self, path: str) -> SkipRule:
        if not is_within(path, EDITOR_FOLDER):
            return SkipRule.HIDDEN
        is_file = os.path.isfile(self.root / path)
        could_sync = ALL_EDITOR_FILES.has_file if is_file else ALL_EDITOR_FILES.covers
        return SkipRule.EDITOR_OFF if could_sync(path) else SkipRule.EDITOR_LOCAL


def kind_of_entry(entry: os.DirEntry[str]) -> EntryKind:
    """Return the type of a directory entry, usually without a system call."""
    if entry.is_file(follow_symlinks=False):
        return EntryKind.FILE
    if entry.is_dir(follow_symlinks=False):
        return EntryKind.FOLDER
    return EntryKind.LINK if entry.is_symlink() else EntryKind.SPECIAL


def _kind_of(mode: int) -> EntryKind:
    if stat.S_ISREG(mode):
        return EntryKind.FILE
    if stat.S_ISDIR(mode):
        return EntryKind.FOLDER
    return EntryKind.LINK if stat.S_ISLNK(mode) else EntryKind.SPECIAL


def _odd_name(path: str) -> PathObstacle:
    return PathObstacle(foreign_files.shown_name(path), foreign_files.ODD_NAME)
