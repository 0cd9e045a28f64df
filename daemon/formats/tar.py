"""Writes and reads tar archives as streams, without the disk.

The standard library packs and unpacks single headers here. Its archive reader is not
used, because it loads extended headers of any size into memory.

Archives are written as POSIX pax, and read as ustar, pax or GNU. Links, devices and
names that point outside the archive become failures. A file above the limit is skipped.
A damaged header costs its own file: reading goes on at the next header.
"""

import re
import tarfile
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Final

import msgspec

from crdt.errors import InvalidError
from crdt.ids import has_control_characters
from daemon.formats.chunks import ByteReader
from daemon.formats.records import RecordFailure
from fractality_client.messages import Message

MAX_EXTENDED_BYTES: Final = 64 * 1024
_BLOCK: Final = tarfile.BLOCKSIZE
_ZEROS: Final = bytes(_BLOCK)
_NAME, _SIZE, _TYPE = slice(100), slice(124, 136), slice(156, 157)
_MAGIC: Final = slice(257, 262)
_EXTENDED_NAME: Final = re.compile(rb"PaxHeader|@LongLink")
_PART_BYTES: Final = 256 * 1024
_FILE_TYPES: Final = (tarfile.REGTYPE, tarfile.AREGTYPE, tarfile.CONTTYPE)
_EXTENDED_TYPES: Final = (
    tarfile.XHDTYPE,
    tarfile.XGLTYPE,
    tarfile.SOLARIS_XHDTYPE,
    tarfile.GNUTYPE_LONGNAME,
    tarfile.GNUTYPE_LONGLINK,
)


class ArchivedFile(msgspec.Struct, frozen=True):
    """A file with its path inside the archive, separated by `/`."""

    path: str
    content: bytes
    modified_ms: int = 0


class StreamedFile(msgspec.Struct, frozen=True):
    """A file of any size, which is never held as a whole."""

    path: str
    size: int
    chunks: Iterator[bytes]
    """Its bytes. When reading an archive, they are valid only until the next file."""
    modified_ms: int = 0


def write(
    files: Iterable[ArchivedFile | StreamedFile | RecordFailure],
) -> Iterator[bytes]:
    """Yield one archive of `files`; unpacked, only their owner can read them.

    A file that could not be read becomes a link, which a reader takes for a failure.
    """
    for file in files:
        if isinstance(file, RecordFailure):
            absent = tarfile.TarInfo(file.place)
            absent.type = tarfile.SYMTYPE
            yield absent.tobuf(tarfile.PAX_FORMAT)
            continue
        if isinstance(file, ArchivedFile):
            chunks, size = iter((file.content,)), len(file.content)
        else:
            chunks, size = file.chunks, file.size
        member = tarfile.TarInfo(file.path)
        member.size = size
        member.mtime = file.modified_ms // 1000
        member.mode = 0o600
        yield member.tobuf(tarfile.PAX_FORMAT)
        yield from chunks
        yield bytes(-size % _BLOCK)
    yield bytes(2 * _BLOCK)


def read(
    chunks: Iterable[bytes],
    suffix: str,
    limit_bytes: int,
    others: Mapping[str, int] | None = None,
    is_streamed: Callable[[str], bool] = lambda _: False,
) -> Iterator[ArchivedFile | StreamedFile | RecordFailure]:
    """Yield the files of an archive whose names end in `suffix`, in any case.

    `others` has paths of files that are yielded too, each with its own limit. Files
    whose paths `is_streamed` accepts come as streams.
    Raises `InvalidError` if it is no archive, or has no end.
    """
    reader = ByteReader(chunks)
    for member in _members(reader):
        if isinstance(member, RecordFailure):
            yield member
            continue
        path, size = member.name, member.size
        other = (others or {}).get(_plain(path))
        is_whole = path.lower().endswith(suffix) or other is not None
        limit = (other or limit_bytes) if is_whole else size
        fault = _fault(path, member.type, size, limit)
        if not is_whole and (member.isdir() or not is_streamed(_plain(path))):
            _skip(reader, size)
        elif fault is not None:
            _skip(reader, size)
            yield RecordFailure(path.encode(errors="replace").decode(), fault)
        elif is_whole:
            content = reader.read(size)
            if len(content) < size or not reader.skip(-size % _BLOCK):
                raise _cut_short()
            yield ArchivedFile(_plain(path), content, _modified_ms(member))
        else:
            parts = _parts(reader, size)
            yield StreamedFile(_plain(path), size, parts, _modified_ms(member))
            for _ in parts:
                pass  # the consumer may not have read the whole file
            if not reader.skip(-size % _BLOCK):
                raise _cut_short()


def _members(reader: ByteReader) -> Iterator[tarfile.TarInfo | RecordFailure]:
    """Yield each file with its whole name. The caller reads or skips its content."""
    extended: dict[str, str] | None = {}  # None if the next file has lost its name
    for member in _headers(reader):
        if isinstance(member, bytes):
            if member[_TYPE] in _EXTENDED_TYPES or _EXTENDED_NAME.search(member[_NAME]):
                extended = None
                continue
            yield _damaged((extended or {}).get("path") or _text(member[_NAME]))
        elif member.type in _EXTENDED_TYPES:
            more = _extended_header(reader, member)
            extended = None if more is None else (extended or {}) | more
            continue
        elif extended is None:
            _skip(reader, _size(str(member.size)))
            yield _damaged(member.name)
        else:
            member.name = extended.get("path", member.name)
            member.size = _size(extended.get("size", str(member.size)))
            yield member
        extended = {}


def _headers(reader: ByteReader) -> Iterator[tarfile.TarInfo | bytes]:
    """Yield each header, and the bytes of those that are damaged."""
    passed: bytes | None = None  # the first block since the last file
    is_archive = has_end = has_data = False
    while len(block := reader.read(_BLOCK)) == _BLOCK:
        is_archive |= block[_MAGIC] == b"ustar"
        member = _header(block) if passed is None or block[_MAGIC] == b"ustar" else None
        if member is not None:
            if passed is not None:
                yield passed
            passed, is_archive, has_end, has_data = None, True, False, False
            yield member
            continue
        has_end |= block == _ZEROS
        has_data |= block != _ZEROS
        if passed is None:
            passed = block
            _skip_inner_archive(reader, block)
    if has_data and not is_archive:
        raise InvalidError(
            "archive", Message("tar.invalid", "it is not a tar archive, or is damaged")
        )
    if passed is not None and has_data:
        yield passed
    if not has_end:
        raise _cut_short()


def _header(block: bytes) -> tarfile.TarInfo | None:
    try:
        return tarfile.TarInfo.frombuf(block, "utf-8", "surrogateescape")
    except tarfile.HeaderError:
        return None


def _skip_inner_archive(reader: ByteReader, header: bytes) -> None:
    """Skip a nested archive, so that its headers are not mistaken for outer ones."""
    size = re.match(rb"[0-7]{8}000", header[_SIZE])
    if size and re.search(rb"\.(?:tar|jex)\0", header[_NAME]):
        reader.skip(int(size[0], 8))


def _damaged(name: str) -> RecordFailure:
    """Return the failure for a damaged header. The name may be wrong, so `place` is not
    a path, and no file counts as deleted.
    """
    shown = "".join(filter(str.isprintable, name))
    detail = Message("tar.header_damaged", "its header is damaged, and it was skipped")
    return RecordFailure(f"{shown} (?)".strip(), detail)


def _extended_header(
    reader: ByteReader, member: tarfile.TarInfo
) -> dict[str, str] | None:
    """Return an extended header's fields for the next file; None if it is damaged."""
    if not 0 <= member.size <= MAX_EXTENDED_BYTES:
        raise InvalidError(
            "archive",
            Message(
                "tar.header_too_large", "a header is larger than any file name needs"
            ),
        )
    content = reader.read(member.size)
    if len(content) < member.size or not reader.skip(-member.size % _BLOCK):
        raise _cut_short()
    if member.type == tarfile.GNUTYPE_LONGNAME:
        return {"path": _text(content.rstrip(b"\0"))}
    if member.type in (tarfile.XHDTYPE, tarfile.SOLARIS_XHDTYPE):
        return _pax_records(content)
    return {}


def _pax_records(content: bytes) -> dict[str, str] | None:
    """Return the records of a pax header: lines of `LENGTH NAME=VALUE`."""
    records: dict[str, str] = {}
    at = 0
    while at < len(content):
        length, _, _ = content[at : at + 20].partition(b" ")
        if not length.isdigit() or int(length) <= len(length):
            return None
        if content[at + int(length) - 1 : at + int(length)] != b"\n":
            return None
        record = content[at + len(length) + 1 : at + int(length) - 1]
        name, _, value = record.partition(b"=")
        records[_text(name)] = _text(value)
        at += int(length)
    return records


def _modified_ms(member: tarfile.TarInfo) -> int:
    return max(0, int(member.mtime)) * 1000


def _parts(reader: ByteReader, size: int) -> Iterator[bytes]:
    """Yield the next `size` bytes in parts."""
    while size:
        part = reader.read(min(size, _PART_BYTES))
        if not part:
            raise _cut_short()
        size -= len(part)
        yield part


def _size(digits: str) -> int:
    if not (digits.isascii() and digits.isdigit() and len(digits) < 20):
        raise InvalidError(
            "archive", Message("tar.impossible_size", "a file has an impossible size")
        )
    return int(digits)


def _fault(path: str, kind: bytes, size: int, limit_bytes: int) -> str | None:
    """Return why a file cannot be imported, or None."""
    if kind not in _FILE_TYPES:
        return Message("tar.not_a_file", "it is a link or a device, not a file")
    if has_control_characters(path):
        return Message("tar.name_not_utf8", "its name is not UTF-8 text")
    if path.startswith("/") or ".." in path.split("/"):
        return Message("tar.name_outside", "its name points outside the archive")
    if size > limit_bytes:
        return Message(
            "tar.file_too_large", "it is larger than {limit} bytes", limit=limit_bytes
        )
    return None


def _skip(reader: ByteReader, size: int) -> None:
    if not reader.skip(size + -size % _BLOCK):
        raise _cut_short()


def _plain(path: str) -> str:
    return "/".join(part for part in path.split("/") if part not in ("", "."))


def _text(encoded: bytes) -> str:
    return encoded.decode(errors="surrogateescape")


def _cut_short() -> InvalidError:
    return InvalidError(
        "archive", Message("tar.truncated", "it was cut short; its end is missing")
    )
