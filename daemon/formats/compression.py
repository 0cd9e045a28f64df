"""Decompresses streams, and limits how much a small archive can unpack to."""

import bz2
import gzip
import io
import lzma
import zlib
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import IO, Final, cast

from crdt.errors import RefusedError
from daemon.formats.chunks import ByteReader
from fractality_client.messages import Message

ALWAYS_UNPACKED_BYTES: Final = 512 * 1024 * 1024
MAX_RATIO: Final = 100
"""Maximum ratio of unpacked to packed size, beyond `ALWAYS_UNPACKED_BYTES`."""
_CHUNK_BYTES: Final = 64 * 1024
COMPRESSIONS: Final[Mapping[str, Callable[[IO[bytes]], io.BufferedIOBase]]] = {
    ".gz": lambda source: gzip.GzipFile(fileobj=source),
    ".bz2": bz2.BZ2File,
    ".xz": lzma.LZMAFile,
}


def check_unpacked(unpacked_bytes: int, packed_bytes: int) -> None:
    """Raise `RefusedError` if an archive holds too much for its size."""
    if unpacked_bytes > max(ALWAYS_UNPACKED_BYTES, MAX_RATIO * packed_bytes):
        raise RefusedError(
            Message(
                "import.archive_too_large",
                "The archive unpacks to more than {limit} MiB and more than {ratio}"
                " times its size. If you trust it, unpack it and import the result.",
                limit=ALWAYS_UNPACKED_BYTES // 1024**2,
                ratio=MAX_RATIO,
            )
        )


def decompressed(chunks: Iterable[bytes], suffix: str, name: str) -> Iterator[bytes]:
    """Yield the content of the file `name`; `suffix` is one of `COMPRESSIONS`.

    Raises `RefusedError` if it is damaged, or holds too much.
    """
    source, size = _CountedReader(chunks), 0
    try:
        with COMPRESSIONS[suffix](cast("IO[bytes]", source)) as file:
            while chunk := file.read(_CHUNK_BYTES):
                size += len(chunk)
                check_unpacked(size, source.count)
                yield chunk
    except (EOFError, OSError, lzma.LZMAError, zlib.error) as error:
        if isinstance(error, OSError) and error.errno is not None:
            raise  # a disk error; those of gzip and bz2 have no errno
        raise damaged(name) from error


def damaged(name: str) -> RefusedError:
    """Return the error for an archive that cannot be read any further."""
    return RefusedError(
        Message(
            "import.archive_damaged",
            "{name} is damaged or incomplete. What was already imported is kept.",
            name=name,
        )
    )


class _CountedReader:
    def __init__(self, chunks: Iterable[bytes]) -> None:
        self._reader = ByteReader(chunks)
        self.count = 0

    def read(self, count: int, /) -> bytes:
        content = self._reader.read(count)
        self.count += len(content)
        return content
