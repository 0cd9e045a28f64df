"""Repairs invalid XML constructs that outliners write.

These are `&nbsp;`, a bare `&`, surrogate pairs and control characters.
"""

import html
import re
from collections.abc import Iterator
from functools import lru_cache
from typing import Final

_CHUNK_BYTES: Final = 256 * 1024
_HIGH_SURROGATE: Final = (
    rb"&#(?:[xX]0{0,2}[dD][89abAB][0-9a-fA-F]{2}"
    rb"|5529[6-9]|55[3-9]\d\d|56[0-2]\d\d|563[01]\d);"
)
_REFERENCE: Final = re.compile(
    rb"<!\[CDATA\[.*?(?:\]\]>|\Z)"
    rb"|(?:" + _HIGH_SURROGATE + rb")?&#(?:[xX][0-9a-fA-F]{1,6}|\d{1,7});"
    rb"|&{1,256}(?=&)|&(?!(?:amp|lt|gt|quot|apos);)(?:\w{1,32};)?"
    rb"|[\x00-\x08\x0b\x0c\x0e-\x1f]{1,256}",
    re.DOTALL,
)
_CODE: Final = re.compile(rb"#([xX]?)(\w+);")


def repaired_chunks(content: bytes) -> Iterator[bytes]:
    """Yield a document in chunks, so that a repair never needs a second copy of it."""
    chunk = bytearray()
    for part in _parts(content):
        for start in range(0, len(part), _CHUNK_BYTES):
            chunk += part[start : start + _CHUNK_BYTES]
            if len(chunk) >= _CHUNK_BYTES:
                yield bytes(chunk)
                chunk.clear()
    yield bytes(chunk)


def _parts(content: bytes) -> Iterator[bytes | memoryview]:
    view, done = memoryview(content), 0
    for match in _REFERENCE.finditer(content):
        if not content.startswith(b"<", match.start()):
            yield view[done : match.start()]
            yield _repaired(match[0])
            done = match.end()
    yield view[done:]


@lru_cache(maxsize=4096)
def _repaired(reference: bytes) -> bytes:
    codes = [int(code, 16 if x else 10) for x, code in _CODE.findall(reference)]
    text = "".join(chr(min(code, 0x10FFFD)) for code in codes)
    text = text.encode("utf-16", "surrogatepass").decode("utf-16", "replace")
    return b"".join(
        b"&#%d;" % ord(each)
        for each in text or html.unescape(reference.decode())
        if (each >= " " or each in "\t\n\r") and each not in "\ufffe\uffff"
    )
