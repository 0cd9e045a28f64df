"""Reads a whole file into memory, and converts it to UTF-8."""

import re
from collections.abc import Iterable
from typing import Final

import msgspec

from crdt.errors import InvalidError
from daemon.formats import code_pages
from fractality_client.messages import Message

MAX_FILE_BYTES: Final = 64 * 1024 * 1024
_WITH_MARK: Final = ("utf-8-sig", "utf-16", "utf-32")
_DECLARED: Final = re.compile(rb"""\s*<\?xml[^>]*encoding=["']([\w.-]+)["']""")


class ReadOptions(msgspec.Struct):
    """The person's options for reading a file, and the remarks to report back."""

    encoding: str = ""
    remarks: list[str] = []
    """Messages on guesses and skipped parts that are not failures."""


def whole(chunks: Iterable[bytes], reading: ReadOptions) -> bytes:
    """Return a file in UTF-8, or raise `InvalidError` as soon as it is too large."""
    held = bytearray()
    for chunk in chunks:
        held += chunk
        if len(held) > MAX_FILE_BYTES:
            limit = MAX_FILE_BYTES // 1024**2
            detail = Message(
                "import.file_too_large",
                "it is larger than {limit} MiB. Split it, or save it as JSON Lines",
                limit=limit,
            )
            raise InvalidError("file", detail)
    content = bytes(held)
    return _recoded(content, _encoding(content, reading))


def _encoding(content: bytes, reading: ReadOptions) -> str:
    """Return the encoding of a file, and add a remark if it is only a guess."""
    found = code_pages.detected(content)
    if reading.encoding and found not in _WITH_MARK:
        return reading.encoding
    if found in ("utf-8", *_WITH_MARK) or (found == "cp1252" and content.isascii()):
        return found
    if declared := _declared(content):
        return declared
    reading.remarks.append(
        Message(
            "import.encoding_guessed",
            "The file is not UTF-8, and was read as {encoding}. If letters are"
            " wrong, undo the import and name the encoding: --encoding cp1250.",
            encoding=found,
        )
    )
    return found


def _declared(content: bytes) -> str:
    """Return the non-Unicode encoding that an XML document declares, or ""."""
    found = _DECLARED.match(content[:256])
    if found is None or found[1].lower().startswith(b"utf"):
        return ""
    try:
        return code_pages.checked(found[1].decode())
    except InvalidError:
        return ""


def _recoded(content: bytes, encoding: str) -> bytes:
    try:
        return content.decode(encoding).encode()
    except UnicodeError:
        detail = Message(
            "import.wrong_encoding",
            "it is not text in {encoding}. Save it as UTF-8, or name its encoding",
            encoding=encoding,
        )
        raise InvalidError("file", detail) from None
