"""Reads the notes in a ZIP file, also if it only holds other ZIP files."""

import calendar
import contextlib
import io
import os
import weakref
import zipfile
from collections.abc import Iterator
from pathlib import Path, PurePosixPath
from typing import IO, Final, cast

import msgspec

from crdt.errors import RefusedError
from daemon.formats import code_pages
from daemon.formats.ignore_rules import (
    IGNORE_FILE,
    MAX_IGNORE_BYTES,
    IgnoreFileError,
    flattened,
    rules_in,
)
from daemon.formats.zip_members import DAMAGED, check_members, open_member, open_zip
from daemon.notes.imports.packing.folder import (
    CHUNK_BYTES,
    NOTE,
    Notes,
    OpenedFile,
    has_markdown,
    is_ignored,
    is_sent,
)
from fractality_client.messages import Message

_MAX_INNER_BYTES: Final = 512 * 1024 * 1024
"""The size limit for nested ZIP files, which are held in memory."""
_ALWAYS_INNER_BYTES: Final = 16 * 1024 * 1024
_MAX_INNER_RATIO: Final = 10
_MACINTOSH: Final = "__MACOSX"
"""A folder that macOS adds to archives; it has no notes."""
_UTF8_NAME: Final = 0x800
type _Member = tuple[zipfile.ZipFile, zipfile.ZipInfo]


class _ZippedNotes(Notes, weakref=True):
    """The notes in a ZIP file."""

    members: dict[Path, _Member] = msgspec.field(default_factory=dict)

    @contextlib.contextmanager
    def open(self, file: Path) -> Iterator[OpenedFile]:
        """Open a file; it or its `stream` raise `OSError` if it cannot be read."""
        if self.ignore_file is not None and file.as_posix() == IGNORE_FILE:
            yield OpenedFile(io.BytesIO(self.ignore_file), len(self.ignore_file), 0)
            return
        archive, member = self.members[file]
        year, month, day, *time = member.date_time
        changed = calendar.timegm((year, min(month, 12) or 1, day or 1, *time))
        with open_member(archive, member) as stream:
            yield OpenedFile(cast("IO[bytes]", stream), member.file_size, changed)

    def check_rest(self, file: Path) -> None:
        """Raise `OSError` if a large file is damaged; this decompresses it."""
        with self.open(file) as opened:
            while opened.stream.read(CHUNK_BYTES):
                pass


def zipped_notes(path: Path, encoding: str, content: IO[bytes] | None = None) -> Notes:
    """Return the notes in a ZIP file; a folder that holds all of them is left out.

    `encoding` is that of names which are not UTF-8. With `content`, `path` is only its
    name. Raises `zipfile.BadZipFile`, or `RefusedError` if it holds too much.
    """
    notes = _ZippedNotes(path)
    # It stays open: to open it for each file would take quadratic time.
    if content is None:
        content = path.open("rb")
        weakref.finalize(notes, content.close)
    archive = open_zip(content)
    size = content.seek(0, os.SEEK_END)
    check_members(archive.infolist(), size)
    files = _files(archive, encoding, notes.remarks)
    if files and all(file.suffix.lower() == ".zip" for file in files):
        files = _inner_files(notes, [*files.values()], encoding, size)
        check_members([member for _, member in files.values()], size)
    rules = rules_in(
        {
            "/".join(file.parts[:-1]): _ignore_bytes(member)
            for file, member in files.items()
            if file.name == IGNORE_FILE
        }
    )
    if any(rules.inner_patterns()):
        notes.ignore_file = flattened(rules).encode(errors="replace")
        notes.add_sized(Path(IGNORE_FILE), len(notes.ignore_file))
        files.pop(Path(IGNORE_FILE), None)
    may_be_keep = not has_markdown(files)
    for file in sorted(files, key=_order):
        member = files[file]
        if is_ignored(file, rules):
            notes.ignored += 1
        elif is_sent(file, may_be_keep=may_be_keep):
            notes.members[file] = member
            notes.add_sized(file, member[1].file_size)
        else:
            notes.left_out += 1
    return notes


def _order(file: Path) -> tuple[bool, bool, str]:
    """Return a sort key: metadata files first, then notes, then other files."""
    path = file.as_posix()
    return not path.startswith("."), not path.lower().endswith(NOTE), path


def _ignore_bytes(member: _Member) -> bytes:
    try:
        with open_member(*member) as file:
            return file.read(MAX_IGNORE_BYTES + 1)
    except OSError as error:
        raise IgnoreFileError(str(error.strerror)) from error


def _inner_files(
    notes: Notes, parts: list[_Member], encoding: str, packed: int
) -> dict[Path, _Member]:
    """Return the files of all parts: Notion packs its export twice."""
    advice = Message(
        "zip.nested",
        "{path} holds ZIP files. Unpack them, and import the folder.",
        path=notes.folder,
    )
    limit = min(_MAX_INNER_BYTES, max(_ALWAYS_INNER_BYTES, _MAX_INNER_RATIO * packed))
    if sum(member.file_size for _, member in parts) > limit:
        raise RefusedError(advice)
    files: dict[Path, _Member] = {}
    for archive, member in parts:
        try:
            with open_member(archive, member) as part:
                inner = open_zip(io.BytesIO(part.read(member.file_size)))
        except OSError, zipfile.BadZipFile:
            # It is listed as unreadable, so nothing that it held counts as deleted.
            notes.unreadable[member.filename] = DAMAGED
            continue
        found = _files(inner, encoding, notes.remarks)
        if not files.keys().isdisjoint(found):
            raise RefusedError(advice)
        files |= found
    return files


def _files(
    archive: zipfile.ZipFile, encoding: str, remarks: list[str]
) -> dict[Path, _Member]:
    members = [
        each for each in archive.infolist() if each.filename and not each.is_dir()
    ]
    odd = {e: e.orig_filename.encode("cp437") for e in members if _lacks_encoding(e)}
    found = code_pages.detected(b"\n".join(odd.values()), code_pages.OF_NAMES)
    if found == "utf-8":
        encoding = found
    elif not encoding:
        encoding = found
        remarks.append(
            Message(
                "zip.encoding_guessed",
                "The names of files are not UTF-8, and were read as {encoding}. If"
                " they are wrong, undo the import and name the encoding, as in"
                " --encoding gbk.",
                encoding=encoding,
            )
        )
    files: dict[PurePosixPath, zipfile.ZipInfo] = {}
    for each in members:
        path = odd[each].decode(encoding, "replace") if each in odd else each.filename
        file = PurePosixPath(path.replace("\\", "/"))
        if file.parts[:1] != (_MACINTOSH,):
            files[file] = each
    tops = {file.parts[0] for file in files if len(file.parts) > 1}
    has_top = len(tops) == 1 and all(len(file.parts) > 1 for file in files)
    # A TextBundle's folder has the name of its note.
    has_top = has_top and not min(tops).endswith(".textbundle")
    return {Path(*f.parts[has_top:]): (archive, each) for f, each in files.items()}


def _lacks_encoding(member: zipfile.ZipInfo) -> bool:
    """Whether a ZIP member's name is not ASCII, and has no declared encoding."""
    name = member.filename  # on Windows, each byte of a backslash became a slash
    has_unicode_field = name != member.orig_filename.replace(os.sep, "/")
    return not (member.flag_bits & _UTF8_NAME or has_unicode_field or name.isascii())
