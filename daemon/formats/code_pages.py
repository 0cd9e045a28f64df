"""Guesses the encoding of a text that does not declare it.

Rule: only Unicode can be detected reliably. Any other guess is reported to the person.
"""

import re
from collections.abc import Sequence
from typing import Final

from crdt.errors import InvalidError
from fractality_client.messages import Message

_EAST_ASIAN: Final = ("gb18030", "cp932", "cp949", "cp950")
OF_FILES: Final = ("cp1252", "cp1251", *_EAST_ASIAN, "cp1253", "cp1255", "cp1256")
"""The code pages of Windows text files; the first is for Latin scripts."""
OF_NAMES: Final = ("cp850", "cp866", *_EAST_ASIAN)
"""The code pages of file names in ZIP files."""
_SAMPLE_BYTES: Final = 64 * 1024
_OTHER: Final = re.compile(rb"[\x80-\xff]")
_IDEOGRAPH: Final = re.compile("[\u4e00-\u9fff]")
_RUN: Final = re.compile(rb"[\x80-\xff]{3,}|(?:[\x80-\xff]{1,2}[@-~]){3,}")
"""A run of non-ASCII characters, which is typical of non-Latin scripts."""


def checked(encoding: str) -> str:
    """Return `encoding` if it names a supported text codec, or raise `InvalidError`."""
    try:
        if encoding.lower() not in ("punycode", "idna"):  # these take quadratic time
            b"text".decode(encoding, "replace")
            return encoding
    except (LookupError, ValueError):
        pass
    raise InvalidError(
        "encoding",
        Message(
            "import.unknown_encoding",
            "it is not known. Examples: cp1250, gbk, shift_jis",
        ),
    )


def guessed(content: bytes, among: Sequence[str] = OF_FILES) -> str:
    """Return the likeliest encoding of a text that is not UTF-8."""
    first = _OTHER.search(content)
    start = content.rfind(b"\n", 0, first.start()) + 1 if first else 0
    sample = content[start : start + _SAMPLE_BYTES]
    if len(sample) == _SAMPLE_BYTES:
        sample = sample.rpartition(b"\n")[0] or sample
    in_runs = sum(len(_OTHER.findall(run)) for run in _RUN.findall(sample))
    if in_runs * 2 <= len(_OTHER.findall(sample)):
        return among[0]
    from charset_normalizer import from_bytes  # slow, and seldom needed

    # Chinese is valid Korean, too, but with many more ideographs than Korean has.
    korean = sample.decode("cp949", "ignore")
    is_unlikely = len(_IDEOGRAPH.findall(korean)) * 20 > len(_OTHER.findall(sample))
    likely = [each for each in among[1:] if each != "cp949" or not is_unlikely]
    best = from_bytes(sample, cp_isolation=likely).best()
    return among[0] if best is None else best.encoding
