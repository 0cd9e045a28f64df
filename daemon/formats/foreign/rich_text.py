"""Keeps the meaning of HTML in a topic, whose label can only be plain text."""

import re
from typing import Final

from daemon.formats.unconverted import Unconverted

# Noncharacters mark where raised and lowered text begins, and where either ends.
_RAISED, _LOWERED, _END = map(chr, range(0xFDD0, 0xFDD3))
_EDGES: Final = {
    "sup": (_RAISED, _END),
    "sub": (_LOWERED, _END),
    **dict.fromkeys(("s", "strike", "del"), ("~~", "~~")),
}
_PLAIN: Final = frozenset(
    (
        *(
            "html",
            "head",
            "body",
            "p",
            "div",
            "br",
            "span",
            "font",
            "small",
            "a",
            "img",
            "li",
        ),
        *("ul", "tbody", "tr", "td", "th", "time", "mention", "text"),
    )
)
_SCRIPT: Final = re.compile(f"([{_RAISED}{_LOWERED}])([0-9+-]++){_END}")
_SMALL_DIGITS: Final = {
    _RAISED: str.maketrans("0123456789+-", "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻"),
    _LOWERED: str.maketrans("0123456789+-", "₀₁₂₃₄₅₆₇₈₉₊₋"),
}
_WRITTEN: Final = str.maketrans({_RAISED: "^(", _LOWERED: "_(", _END: ")"})


def start_of(tag: str, style: str, unconverted: Unconverted) -> str:
    """Return the plain-text replacement of an HTML start tag; count formatting that is
    lost in `unconverted`.
    """
    if tag not in _PLAIN and tag not in _EDGES:
        unconverted.add(f"<{tag}>")
    unconverted.add("line-through", "line-through" in style)
    return _EDGES[tag][0] if tag in _EDGES else ""


def end_of(tag: str) -> str:
    """Return the plain-text replacement of an HTML end tag."""
    return _EDGES[tag][1] if tag in _EDGES else ""


def finished(text: str) -> str:
    """Render the superscripts and subscripts `start_of` marked, as `10⁶` or `x^(n)`."""
    text = _SCRIPT.sub(lambda found: found[2].translate(_SMALL_DIGITS[found[1]]), text)
    return text.translate(_WRITTEN)
