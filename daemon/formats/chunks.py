"""Cuts a stream of bytes into lines, larger chunks, or blocks of a given size."""

import json
from codecs import getincrementaldecoder
from collections.abc import Iterable, Iterator
from itertools import chain
from typing import Final

_BYTE_ORDER_MARK: Final = b"\xef\xbb\xbf"
_MARK_BYTES: Final = 4


def as_utf8(chunks: Iterable[bytes]) -> Iterator[bytes]:
    """Transcode JSON or markup to UTF-8 if it is in UTF-16 or UTF-32.

    Other bytes are yielded as they are.
    """
    parts = gathered(chunks, _MARK_BYTES)
    first = next(parts, b"")
    encoding = json.detect_encoding(first)
    if encoding.startswith("utf-8"):
        yield first
        yield from parts
        return
    decoder = getincrementaldecoder(encoding)("replace")
    for part in chain((first,), parts):
        yield decoder.decode(part).encode()
    yield decoder.decode(b"", final=True).encode()


def numbered_lines(
    chunks: Iterable[bytes], limit_bytes: int
) -> Iterator[tuple[int, bytes | None]]:
    """Yield (number from 1, line without its end) for every line that is not blank.

    A line that is longer than `limit_bytes` is None, and is never held as a whole.
    """
    number = 1
    started = bytearray()
    is_too_long = False
    for chunk in chunks:
        *ended, rest = chunk.split(b"\n")
        for part in ended:
            started += part
            if is_too_long or len(started) > limit_bytes:
                yield number, None
            elif line := _content(number, started):
                yield number, line
            number += 1
            is_too_long = False
            started.clear()
        started += rest
        if len(started) > limit_bytes:
            is_too_long = True
        if is_too_long:
            started.clear()
    if is_too_long:
        yield number, None
    elif line := _content(number, started):
        yield number, line


def gathered(chunks: Iterable[bytes], least_bytes: int) -> Iterator[bytes]:
    """Yield the same bytes in chunks of at least `least_bytes`, except the last."""
    waiting = bytearray()
    for chunk in chunks:
        waiting += chunk
        if len(waiting) >= least_bytes:
            yield bytes(waiting)
            waiting.clear()
    if waiting:
        yield bytes(waiting)


class ByteReader:
    """Reads or skips a given number of bytes from a stream of chunks."""

    def __init__(self, chunks: Iterable[bytes]) -> None:
        self._chunks = iter(chunks)
        self._waiting = bytearray()

    def read(self, count: int) -> bytes:
        """Return the next `count` bytes, or fewer at the end of the stream."""
        while len(self._waiting) < count:
            chunk = next(self._chunks, None)
            if chunk is None:
                break
            self._waiting += chunk
        content = bytes(self._waiting[:count])
        del self._waiting[:count]
        return content

    def skip(self, count: int) -> bool:
        """Skip `count` bytes without holding them; return False if there were fewer."""
        while count > len(self._waiting):
            count -= len(self._waiting)
            chunk = next(self._chunks, None)
            if chunk is None:
                self._waiting.clear()
                return False
            self._waiting[:] = chunk
        del self._waiting[:count]
        return True


def _content(number: int, line: bytearray) -> bytes:
    start = _BYTE_ORDER_MARK if number == 1 else b""
    return bytes(line.removeprefix(start).strip())
