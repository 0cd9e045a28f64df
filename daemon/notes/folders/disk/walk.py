"""Lists the files of a folder."""

import os
from collections.abc import Iterable, Iterator
from pathlib import Path

import msgspec

from daemon.formats.folder_marker import MARKER_FILE
from daemon.formats.ignore_rules import IGNORE_FILE, IgnoreRules
from daemon.notes.folders.disk.classifier import (
    EntryKind,
    PathClassifier,
    PathObstacle,
    PathVerdict,
    kind_of_entry,
)
from daemon.notes.folders.skip_rules import SkipRule
from daemon.notes.foreign_files import is_folder_view


class WalkedPaths(msgspec.Struct):
    """The entered folders, empty folders and ignored paths of a directory walk."""

    entered: list[str] = []
    empty: set[str] = set()
    ignored: list[str] = []
    """The files and folders that a pattern covers."""
    hidden: list[str] = []
    """The files whose names begin with a dot."""
    links: list[str] = []
    """The symbolic links that are neither hidden nor ignored."""


def files_below(
    classifier: PathClassifier, passed: dict[str, str], found: WalkedPaths
) -> Iterator[tuple[str, os.DirEntry[str], PathVerdict]]:
    """Yield each file in the folders that are entered, with its verdict.

    Obstacles are added to `passed`, and other results to `found`. An obstacle makes no
    file count as deleted: each known file is checked by its path.
    """

    def note(verdict: PathVerdict) -> None:
        if isinstance(verdict, PathObstacle):
            passed[verdict.path] = verdict.reason

    root, waiting, entered = classifier.root, [""], found.entered
    unlisted: dict[str, OSError] = {}
    while waiting:
        folder = waiting.pop()
        try:
            with os.scandir(root / folder) as listing:
                entries = list(listing)
        except OSError as error:
            if not folder:
                raise
            if not has_vanished(error, root / folder):
                unlisted[folder] = error
            continue
        if folder and _has_marker(classifier.rules, folder, entries):
            continue
        if folder:
            entered.append(folder)
            if all(is_folder_view(entry.name) for entry in entries):
                found.empty.add(folder)
        start = f"{folder}/" if folder else ""
        for entry in entries:
            path, kind = start + entry.name, kind_of_entry(entry)
            verdict = classifier.of_entry(path, kind)
            if verdict is SkipRule.IGNORED or verdict is SkipRule.LINK:
                (found.links if verdict is SkipRule.LINK else found.ignored).append(
                    path
                )
            elif verdict is not None:
                note(verdict)
            if kind is EntryKind.FILE:
                if entry.name.startswith("."):
                    found.hidden.append(path)
                yield path, entry, verdict
            elif verdict is None:
                waiting.append(path)
    classifier.mounts.learn(entered)
    for folder, failure in unlisted.items():
        note(classifier.of_unlisted(folder, failure))
    for mount in classifier.mounts.missing():  # its mount point may be gone, too
        note(classifier.of_path(mount)[1])


def _has_marker(
    rules: IgnoreRules, folder: str, entries: Iterable[os.DirEntry[str]]
) -> bool:
    """Whether a subfolder has a marker. Report that and its ignore file to `rules`."""
    names = {entry.name for entry in entries}
    if MARKER_FILE in names:
        rules.note_marked(folder)
    elif IGNORE_FILE in names:
        rules.note_ignore_file(folder)
    return MARKER_FILE in names


def has_vanished(error: OSError, path: Path) -> bool:
    """Whether an error came because a file or folder was removed since it was listed.

    Windows also says "not found" of a path that is too long for it.
    """
    if not isinstance(error, FileNotFoundError | NotADirectoryError):
        return False
    try:
        return path.name not in os.listdir(path.parent) or os.path.lexists(path)
    except OSError:
        return True
