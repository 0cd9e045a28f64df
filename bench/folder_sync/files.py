"""Copies, compares and changes the folder that the benchmark syncs."""

import hashlib
import os
import re
import shutil
from collections import Counter
from pathlib import Path
from typing import Final

from daemon.notes.imports.packing.folder import find_notes

REPLACED_NOTES: Final = 2_000
_FRONT_MATTER: Final = re.compile(r"\A---\r?\n.*?\n---\r?\n", re.DOTALL)
_WORD: Final = re.compile(r"[^\W\d_]{5,}")


def copy_folder(source: Path, target: Path) -> None:
    """Copy the files that Fractality syncs, so that both programs get the same.

    Raises `ValueError` if there is no note.
    """
    for path in find_notes(source).files:
        if not path.parts[0].startswith("."):
            (target / path).parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(source / path, target / path)
    if not notes_in(target):
        message = f"{source} has no notes"
        raise ValueError(message)


def sizes(root: Path) -> dict[str, int]:
    """Return the size of each file that is not hidden, by its relative path."""
    found = {}
    for folder, inner, names in os.walk(root):
        inner[:] = [each for each in inner if not each.startswith(".")]
        for path in (f"{folder}/{each}" for each in names if not each.startswith(".")):
            found[path[len(str(root)) + 1 :]] = os.lstat(path).st_size
    return found


def digests(root: Path) -> dict[str, bytes]:
    """Return the SHA-256 of each file that is not hidden, by its relative path."""
    return {
        path: hashlib.sha256((root / path).read_bytes()).digest()
        for path in sizes(root)
    }


def notes_in(root: Path) -> list[Path]:
    """Return the Markdown files, in order."""
    return [root / path for path in sorted(sizes(root)) if path.lower().endswith(".md")]


def commonest_word(root: Path) -> str:
    """Return the word of five or more letters that is in the text of most notes."""
    counts: Counter[str] = Counter()
    for note in notes_in(root):
        text = _FRONT_MATTER.sub("", note.read_bytes().decode(errors="replace"))
        counts.update(set(_WORD.findall(text)))
    return max(sorted(counts), key=counts.__getitem__, default="\n")


def replace_word(root: Path, word: str) -> int:
    """Change a word in up to `REPLACED_NOTES` notes; return in how many."""
    old = word.encode()
    chosen = [each for each in notes_in(root) if old in each.read_bytes()]
    for note in chosen[:REPLACED_NOTES]:
        note.write_bytes(note.read_bytes().replace(old, b"revised " + old))
    return min(len(chosen), REPLACED_NOTES)


def rename_largest_folder(root: Path) -> int:
    """Rename the subfolder with the most notes, if any; return its number of files."""
    counts = Counter(each.parent for each in notes_in(root) if each.parent != root)
    if not counts:
        return 0
    ((folder, _),) = counts.most_common(1)
    return len(sizes(folder.rename(folder.with_name(f"{folder.name} renamed"))))


def has_content(path: Path, content: bytes) -> bool:
    """Whether a file has exactly these bytes."""
    try:
        return path.read_bytes() == content
    except FileNotFoundError:  # it is being replaced
        return False
