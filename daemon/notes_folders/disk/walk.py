"""Lists the files of a folder."""

import os
from collections.abc import Iterator
from pathlib import Path

from crdt.ids import has_control_characters
from daemon.interchange.folder_marker import MARKER_FILE
from daemon.interchange.ignore_rules import IgnoreRules
from daemon.notes_folders.disk.errors import read_failure
from daemon.notes_folders.disk.subfolders import FINDER_FILE
from daemon.notes_folders.editor_paths import EditorChoice
from daemon.sources import foreign_files


def files_below(
    root: Path,
    passed: dict[str, str],
    rules: IgnoreRules,
    editor: EditorChoice,
    empty: set[str],
) -> Iterator[tuple[str, os.DirEntry[str]]]:
    """Yield the files below a folder, but none in hidden or ignored folders.

    `passed` gets what cannot be read. Nothing counts as gone because of that: each
    known file is looked at by its path. `empty` gets the empty folders.
    """
    waiting = [""]
    while waiting:
        folder = waiting.pop()
        try:
            with os.scandir(root / folder) as listing:
                entries = list(listing)
        except OSError as error:
            if not folder:
                raise
            if folder != "lost+found/" and not has_vanished(error, root / folder):
                passed[folder] = read_failure(error, root / folder)
            continue
        if folder and any(entry.name == MARKER_FILE for entry in entries):
            rules.note_marked(folder.removesuffix("/"))
            continue
        if folder and all(entry.name == FINDER_FILE for entry in entries):
            empty.add(folder.removesuffix("/"))
        for entry in entries:
            path, is_hidden = f"{folder}{entry.name}", entry.name.startswith(".")
            is_folder = entry.is_dir(follow_symlinks=False)
            if (
                rules.ignores_folder(path)
                if is_folder
                else not is_hidden and rules.ignores(path)
            ):
                continue
            if has_control_characters(entry.name):
                if not is_hidden and entry.name != "Icon\r":  # that is Finder's
                    passed[foreign_files.shown_name(path)] = foreign_files.ODD_NAME
            elif entry.is_file(follow_symlinks=False):
                yield path, entry
            elif is_folder and editor.enters(path):
                waiting.append(f"{path}/")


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
