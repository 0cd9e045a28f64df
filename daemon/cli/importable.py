"""Detects the format of a file or folder to import by its name, and streams it."""

import contextlib
import zipfile
from collections.abc import Iterator
from pathlib import Path
from typing import Final

import click
import msgspec

from daemon.cli.text import safe_line
from daemon.formats.code_pages import checked
from daemon.formats.compression import COMPRESSIONS, damaged, decompressed
from daemon.formats.note_apps.advice import advice_for
from daemon.notes.imports.packing.folder import (
    NOTE,
    OTHER_NOTES,
    Notes,
    OpenedFile,
    find_notes,
)
from daemon.notes.imports.packing.zipped_notes import zipped_notes

_CHUNK_BYTES: Final = 64 * 1024
_FORMATS: Final = {
    ".jsonl": "jsonl",
    ".ndjson": "jsonl",
    ".graphml": "graphml",
    ".tar": "markdown",
    ".enex": "enex",
    ".jex": "jex",
    ".json": "json",
    ".canvas": "canvas",
    ".opml": "opml",
    ".mm": "freemind",
    ".xmind": "xmind",
    ".csv": "csv",
    ".tsv": "csv",
}
_PAGES: Final = (".html", ".htm", ".xhtml")
_HELP: Final = (
    "a folder of Markdown notes, a note (.md, .html), a .zip or .tar file of notes,"
    " an export of Evernote or Joplin (.enex, .jex), a graph"
    " (.jsonl, .json, .graphml), a table (.csv, .tsv), or a mind map"
    " (.opml, .mm, .xmind, .canvas)"
)


class Importable(msgspec.Struct):
    """A file or folder, opened for upload to the daemon."""

    file_format: str
    chunks: Iterator[bytes]
    total_bytes: int | None
    """None if it is not known before the end."""
    notes: Notes | None = None
    """The files found so far, if a folder is imported."""


def open_importable(path: Path, encoding: str = "") -> Importable:
    """Open a file or folder to import; raise a usage error if its name shows
    no format.
    """
    suffix = path.suffix.lower()
    if path.is_dir():
        return _of_notes(find_notes(path))
    if suffix in (NOTE, *OTHER_NOTES, *_PAGES):
        notes = _SingleNote(path)
        name = path.stem + NOTE if suffix in OTHER_NOTES else path.name
        notes.add_sized(Path(name), path.stat().st_size)
        return _of_notes(notes)
    if suffix in (".zip", ".textpack"):
        try:
            return _of_notes(zipped_notes(path, encoding and checked(encoding)))
        except zipfile.BadZipFile:
            raise damaged(safe_line(path)) from None
    inner, outer = (".tar", ".gz") if suffix == ".tgz" else (suffix, "")
    if suffix in COMPRESSIONS:
        inner, outer = Path(path.stem).suffix.lower(), suffix
    if inner not in _FORMATS:
        advice = advice_for([path.name]) or f"Use {_HELP}."
        raise click.BadParameter(f"{safe_line(path)} has an unknown format. {advice}")
    if outer:
        chunks = decompressed(_chunks(path), outer, safe_line(path))
        return Importable(_FORMATS[inner], chunks, None)
    return Importable(_FORMATS[inner], _chunks(path), path.stat().st_size)


def _of_notes(notes: Notes) -> Importable:
    return Importable("markdown", notes.stream(), notes.archive_bytes, notes)


def _chunks(path: Path) -> Iterator[bytes]:
    with path.open("rb") as file:
        while chunk := file.read(_CHUNK_BYTES):
            yield chunk


class _SingleNote(Notes):
    """One file, which is a note whatever its suffix; `folder` is its path."""

    @contextlib.contextmanager
    def open(self, file: Path) -> Iterator[OpenedFile]:
        with Notes(self.folder.parent).open(Path(self.folder.name)) as opened:
            yield opened
