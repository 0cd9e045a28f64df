"""Finds the members of a tar file that may be damaged, cut short or repacked.

A member with a damaged header is offered, too. That is safe because the reader of a
backup verifies each member.
"""

import io
import os
import re
import tarfile
from contextlib import suppress
from typing import IO, Final

_BLOCK: Final = tarfile.BLOCKSIZE
_NAME, _SIZE, _MAGIC = slice(100), slice(124, 136), slice(257, 262)
_OWN_NAME: Final = re.compile(r"(?:files/[^/.]+|spaces/\w{26}\.backup|[^/]+)$")
"""Matches a member's name without any leading folder that repacking added."""
_MOST_FINAL_ZEROS: Final = 4
"""How many trailing zeros may belong to a member, whose last bytes are random."""


class ArchiveMembers:
    """The members of an open, possibly damaged tar file."""

    def __init__(self, file: IO[bytes]) -> None:
        self._file, self._size = file, file.seek(0, os.SEEK_END)
        # The library would stop at the first damaged header, so it opens an empty file.
        self._tar = tarfile.TarFile(fileobj=io.BytesIO(bytes(_BLOCK)))
        self._tar.fileobj = file
        self._whole: dict[str, tarfile.TarInfo] = {}
        self._damaged: list[tuple[bytes, tarfile.TarInfo]] = []
        has_magic = _is_nearly(self._block(0)[_MAGIC], b"ustar")
        # The backup of one store is never a whole number of blocks.
        at = 0 if has_magic or self._size % _BLOCK == 0 else self._size
        while at < self._size:
            at = self._read_member(at) or self._read_damaged(at)
        self.is_archive: Final = has_magic or bool(self._whole)

    def open(self, name: str) -> IO[bytes] | None:
        """Open the member with this name; None if there is none."""
        field = name.encode().ljust(_NAME.stop, b"\0")
        similar = (member for own, member in self._damaged if _is_nearly(own, field))
        member = self._whole.get(name) or next(similar, None)
        return None if member is None else self._tar.extractfile(member)

    def _block(self, at: int) -> bytes:
        self._file.seek(at)
        return self._file.read(_BLOCK)

    def _read_member(self, at: int) -> int | None:
        """Read the header at `at`; return the next header's offset, None if damaged."""
        self._file.seek(at)
        try:
            member = tarfile.TarInfo.fromtarfile(self._tar)
        except tarfile.TarError, ValueError:
            return None
        name = _OWN_NAME.search(member.name[-_NAME.stop :])
        if name and member.isreg() and member.offset_data + member.size <= self._size:
            self._whole[name[0]] = member
        return max(self._tar.offset, at + _BLOCK)

    def _read_damaged(self, at: int) -> int:
        """Treat all bytes up to the next header as one member; return that offset."""
        header, member = self._block(at), tarfile.TarInfo()
        member.offset_data = end = at + _BLOCK
        filled = 0
        while (block := self._block(end)) and block[_MAGIC] != b"ustar":
            if content := block.rstrip(b"\0"):
                filled = end + len(content) - member.offset_data
            end += len(block)
        member.size = min(_size(header, filled), end - member.offset_data)
        self._damaged.append((header[_NAME], member))
        return end


def _size(header: bytes, filled: int) -> int:
    """Infer a tar member's size from its damaged `header` and from `filled`, the length
    of its data without trailing zeros.
    """
    fields = {b"%011o\0" % n: n for n in range(filled, filled + _MOST_FINAL_ZEROS + 1)}
    for field, size in fields.items():
        with suppress(tarfile.HeaderError):
            mended = header[: _SIZE.start] + field + header[_SIZE.stop :]
            tarfile.TarInfo.frombuf(mended, "utf-8", "replace")
            # A damaged checksum can fit, too. Final zeros are the rarer cause.
            if header[_SIZE] not in fields or size < fields[header[_SIZE]]:
                return size
    return fields.get(header[_SIZE], filled)


def _is_nearly(found: bytes, wanted: bytes) -> bool:
    """Whether at most one byte differs."""
    return sum(a == b for a, b in zip(found, wanted, strict=False)) >= len(wanted) - 1
