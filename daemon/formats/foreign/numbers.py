"""Reads numbers as spreadsheets write them, with a decimal point or a decimal comma."""

import re
from typing import Final

_MAX_CHARACTERS: Final = 24
_MAX_DIGITS: Final = 15
"""Longer digit strings are identifiers, and other programs would round them."""
_SPACES: Final = " '\u2019\xa0\u202f"
"""Thousands separators besides the point and the comma."""
_NUMBERS: Final = {
    mark: re.compile(
        rf"[-\u2212]?(?:(?:0|[1-9]\d*|[1-9]\d{{0,2}}(?:[{group}{_SPACES}]\d{{3}})+)"
        rf"(?:[{mark}]\d+)?|[{mark}]\d+)(?:[eE][-+]\d\d?|E\d\d?)?",
        re.ASCII,
    )
    for mark, group in (".,", ",.")
}
_PLAIN: Final = {
    mark: str.maketrans(f"{mark}\u2212", ".-", f"{group}{_SPACES}")
    for mark, group in (".,", ",.")
}


def number(text: str, mark: str) -> int | float | None:
    """Parse a number with the decimal `mark`; None for other text, such as `007`."""
    if len(text) > _MAX_CHARACTERS or not _NUMBERS[mark].fullmatch(text):
        return None
    plain = text.translate(_PLAIN[mark])
    if not plain.lstrip("-").isdigit():
        return float(plain)
    return int(plain) if len(plain) <= _MAX_DIGITS else None
