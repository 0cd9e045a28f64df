"""The values that front matter can hold: those of JSON."""

import json
import re
from typing import Final

MAX_DEPTH: Final = 16
_NUMBER: Final = re.compile(r"-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?", re.ASCII)
_WORDS: Final[dict[str, bool | None]] = {
    **dict.fromkeys(("", "~", "null", "Null", "NULL"), None),
    **dict.fromkeys(("true", "True", "TRUE"), True),
    **dict.fromkeys(("false", "False", "FALSE"), False),
}


def is_plain(value: object, depth: int = 1) -> bool:
    """Whether a value fits into front matter: limited depth and 64-bit integers."""
    match value:
        case dict():
            return depth < MAX_DEPTH and all(
                is_plain(inner, depth + 1) for inner in value.values()
            )
        case list():
            return depth < MAX_DEPTH and all(is_plain(v, depth + 1) for v in value)
        case bool():
            return True
        case int():
            return -(2**63) <= value < 2**64
        case _:
            return True


def plain_scalar(text: str) -> str | float | bool | None:
    """Return what an unquoted scalar means."""
    if text in _WORDS:
        return _WORDS[text]
    if not _NUMBER.fullmatch(text) or len(text) > 32:
        return text
    number = json.loads(text)
    # PyYAML writes 1e+16 as 1.0e+16.
    is_kept = is_plain(number) and json.dumps(number) == text.replace(".0e", "e")
    return number if is_kept else text
