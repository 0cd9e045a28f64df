"""Detects the encoding of a text with chardet, and checks one that a person names.

Rule: only Unicode can be detected reliably. Any other guess is reported to the person.
"""

from collections.abc import Sequence
from typing import Final

from crdt.errors import InvalidError
from fractality_client.messages import Message

OF_NAMES: Final = (
    *("utf-8", "cp850", "cp852", "cp857", "cp862", "cp866", "cp737", "cp874"),
    *("gb18030", "cp932", "cp949", "big5"),
)
"""The encodings of names in ZIP files: UTF-8 on macOS, DOS code pages on Windows."""


def checked(encoding: str) -> str:
    """Return `encoding` if it names a supported text codec, or raise `InvalidError`."""
    try:
        if encoding.lower() not in ("punycode", "idna"):  # these take quadratic time
            b"text".decode(encoding, "replace")
            return encoding
    except LookupError, ValueError:
        pass
    raise InvalidError(
        "encoding",
        Message(
            "import.unknown_encoding",
            "it is not known. Examples: cp1250, gbk, shift_jis",
        ),
    )


def detected(content: bytes, among: Sequence[str] | None = None) -> str:
    """Return the name of the likeliest codec for a text; `utf-8` for binary content.

    The default candidates are Unicode and the code pages of Windows and ISO. With
    those of DOS and the old Mac OS too, short Western texts are misread.
    """
    from chardet import EncodingEra, detect  # slow to load

    usual = EncodingEra.MODERN_WEB | EncodingEra.LEGACY_ISO
    found = detect(
        content,
        encoding_era=EncodingEra.ALL if among else usual,
        include_encodings=among,
        max_bytes=len(content) + 1,  # the first letter that is not ASCII may come late
        prefer_superset=True,
        compat_names=False,
        no_match_encoding=None,
        empty_input_encoding=None,
    )
    return found["encoding"] or "utf-8"
