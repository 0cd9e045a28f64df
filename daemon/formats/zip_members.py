"""Opens ZIP files within limits, and reads their members as streams.

`zipfile` limits its output only for deflate. With other methods it decompresses all
that it has read at once, and a few hundred bytes can hold gigabytes.
"""

import bz2
import contextlib
import copy
import io
import lzma
import struct
import zipfile
import zlib
from collections.abc import Iterator
from typing import IO, Final

from crdt.errors import RefusedError
from daemon.formats.compression import check_unpacked
from fractality_client.messages import Message

MAX_MEMBERS: Final = 250_000
MAX_MEMBER_BYTES: Final = 512 * 1024 * 1024
DAMAGED: Final = Message("zip.file_damaged", "it is damaged, or has a password")
_MAX_DICTIONARY_BYTES: Final = 64 * 1024 * 1024
"""The history that an LZMA decoder keeps in memory."""
_ERRORS: Final = (
    *(EOFError, OSError, RuntimeError, ValueError),
    *(lzma.LZMAError, struct.error, zipfile.BadZipFile, zlib.error),
)


def open_zip(content: IO[bytes]) -> zipfile.ZipFile:
    """Read the directory of a ZIP file, or raise `zipfile.BadZipFile`."""
    try:
        return zipfile.ZipFile(content)
    except _ERRORS as error:
        raise zipfile.BadZipFile from error


def check_members(members: list[zipfile.ZipInfo], packed_bytes: int) -> None:
    """Raise `RefusedError` if the members are too many, or too large unpacked."""
    if len(members) > MAX_MEMBERS:
        raise RefusedError(
            Message(
                "zip.too_many_files",
                "The ZIP file holds more than {limit:,} files. Unpack it, and import"
                " the folder.",
                limit=MAX_MEMBERS,
            )
        )
    sizes = (each.file_size for each in members if each.file_size <= MAX_MEMBER_BYTES)
    check_unpacked(sum(sizes), packed_bytes)


class MemberReader:
    """One file in a ZIP file. It never yields more bytes than the directory says."""

    def __init__(self, stream: IO[bytes] | io.BufferedIOBase, member: zipfile.ZipInfo):
        self._stream, self._member = stream, member
        self._left, self._checksum = member.file_size, 0

    def read(self, count: int, /) -> bytes:
        """Return `count` bytes, fewer at the end; raise `OSError` if it is damaged."""
        count = min(count, self._left)
        with _as_os_error():
            content = self._stream.read(count)
        self._left -= len(content)
        self._checksum = zlib.crc32(content, self._checksum)
        is_wrong = not self._left and self._checksum != self._member.CRC
        if len(content) < count or is_wrong:
            raise OSError(0, DAMAGED)
        return content


@contextlib.contextmanager
def open_member(
    archive: zipfile.ZipFile, member: zipfile.ZipInfo
) -> Iterator[MemberReader]:
    """Open a member; raise `OSError` if it is damaged, encrypted or too large."""
    if member.file_size > MAX_MEMBER_BYTES:
        raise OSError(0, Message("zip.file_too_large", "it is too large"))
    with contextlib.ExitStack() as stack:
        stream: IO[bytes] | io.BufferedIOBase
        with _as_os_error():
            if member.compress_type in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):
                stream = stack.enter_context(archive.open(member))
            else:
                packed = stack.enter_context(archive.open(_as_stored(member)))
                stream = stack.enter_context(_decompressor(packed, member))
        yield MemberReader(stream, member)


def _as_stored(member: zipfile.ZipInfo) -> zipfile.ZipInfo:
    """Return an entry by which `zipfile` gives the compressed bytes, unchecked."""
    stored = copy.copy(member)
    stored.compress_type, stored.file_size = zipfile.ZIP_STORED, member.compress_size
    del stored.CRC
    return stored


def _decompressor(packed: IO[bytes], member: zipfile.ZipInfo) -> io.BufferedIOBase:
    if member.compress_type == zipfile.ZIP_BZIP2:
        return bz2.BZ2File(packed)
    if member.compress_type == zipfile.ZIP_LZMA:
        # The header is described in section 5.8.8 of PKWARE's APPNOTE.TXT.
        properties, dictionary_bytes = struct.unpack("<4xBI", packed.read(9))
        options = {
            "id": lzma.FILTER_LZMA1,
            "lc": properties % 9,
            "lp": properties // 9 % 5,
            "pb": properties // 45,
            "dict_size": min(dictionary_bytes, _MAX_DICTIONARY_BYTES),
        }
        return lzma.LZMAFile(packed, format=lzma.FORMAT_RAW, filters=[options])
    detail = Message(
        "zip.unknown_method", "its compression is not supported; unpack the archive"
    )
    raise OSError(0, detail)


@contextlib.contextmanager
def _as_os_error() -> Iterator[None]:
    try:
        yield
    except _ERRORS as error:
        if isinstance(error, OSError) and error.strerror:
            raise
        raise OSError(0, DAMAGED) from error
