"""Writes dates in the common formats of Moment.js, which Obsidian's settings use."""

import re
from datetime import date
from typing import Final

ISO_DAY: Final = "YYYY-MM-DD"
_TOKEN: Final = re.compile(r"\[([^][]*)]|([A-Za-z\\])\2*o?")
_STRFTIME: Final = {
    "YYYY": "%Y",
    "YY": "%y",
    "MM": "%m",
    "DD": "%d",
    "WW": "%V",
    "GGGG": "%G",
    "MMMM": "%B",
    "MMM": "%b",
    "dddd": "%A",
    "ddd": "%a",
    "HH": "%H",
    "hh": "%I",
    "mm": "%M",
    "ss": "%S",
    "A": "%p",
}
"""Tokens of Moment.js. A single letter is the number without its leading zero."""
_NUMBERS: Final = frozenset({"YYYY", "YY", "MM", "M", "DD", "D"})


def formatted(form: str, time: date) -> str | None:
    """Return a time in a format, in English; None if that has an unknown token."""

    def text_of(token: re.Match[str]) -> str:
        if token[1] is not None:
            return token[1]
        if token[0] in _STRFTIME:
            return time.strftime(_STRFTIME[token[0]])
        return str(int(time.strftime(_STRFTIME[token[0] * 2])))

    try:
        return _TOKEN.sub(text_of, form)
    except (KeyError, ValueError):
        return None


def numeric_date(form: str, day: date) -> str | None:
    """Do the same only for the numbers of year, month and day.

    Names and weeks depend on a locale, which only a browser knows.
    """
    tokens = {each[0] for each in _TOKEN.finditer(form) if each[1] is None}
    return formatted(form, day) if tokens <= _NUMBERS else None
