"""Reads days and times as people write them in notes, and the names of daily notes.

An order of day and month that countries use differently, as in 02/03/2024, is never
guessed. Times without an offset are taken as UTC; a day alone is its noon in UTC, so
that it is the same day in almost every country.
"""

import re
from datetime import UTC, date, datetime, time, timedelta, timezone
from typing import Final

from crdt.graph.schema import MAX_TIME_MS

_EPOCH: Final = datetime(1970, 1, 1, tzinfo=UTC)
_NOON: Final = time(12, tzinfo=UTC)
_MONTHS: Final = [
    *("jan", "feb", "mar", "apr", "may", "jun"),
    *("jul", "aug", "sep", "oct", "nov", "dec"),
]
_MONTH: Final = (
    r"(?P<month>jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?"
    r"|aug(?:ust)?|sept?(?:ember)?|oct(?:ober)?|nov(?:ember)?|dec(?:ember)?)\.?"
)
_DAY: Final = r"(?P<day>\d{1,2})(?:st|nd|rd|th)?"
_WEEKDAY: Final = (
    r"(?:(?:mon|tues?|wed(?:nes)?|thu(?:rs?)?|fri|sat(?:ur)?|sun)(?:day)?,? +)?"
)
_DAYS: Final = tuple(
    re.compile(_WEEKDAY + pattern, re.IGNORECASE | re.ASCII)
    for pattern in (
        r"(?P<year>\d{4})([-/._]?)(?P<month>\d{2})\2(?P<day>\d{2})",
        r"(?P<day>\d{1,2})\.(?P<month>\d{1,2})\.(?P<year>\d{4})",
        rf"{_MONTH} {_DAY},? (?P<year>\d{{4}})",
        rf"{_DAY} {_MONTH},? (?P<year>\d{{4}})",
    )
)
_TIME: Final = re.compile(
    r"(?:T|,? +|(?<=\d{8}))(?P<hour>\d{1,2}):?(?P<minute>\d{2})"
    r"(?::?(?P<second>\d{2})(?:[.,](?P<fraction>\d+))?)?"
    r"(?: ?(?P<half>[ap])\.?m\.?)?"
    r"(?: ?(?:Z|(?P<sign>[-+])(?P<hours>\d{2}):?(?P<minutes>\d{2})))?",
    re.IGNORECASE | re.ASCII,
)
_UNIX: Final = re.compile(r"(\d{10})(\d{3})?", re.ASCII)
_ORDINALS: Final = {1: "st", 2: "nd", 3: "rd", 21: "st", 22: "nd", 23: "rd", 31: "st"}


def read_day(text: str) -> date | None:
    """Parse `text` as a date, with an optional leading weekday; None if it is none."""
    text = text.strip()
    found = _begin(text)
    return found[0] if found is not None and found[1] == len(text) else None


def read_time(text: str) -> int | None:
    """Parse the time at the start of `text` into Unix milliseconds, or return None.

    The years 1970 to 9999 are valid. `text` may itself be in Unix milliseconds.
    """
    text = text.strip().removeprefix("[[")
    if match := _UNIX.fullmatch(text):
        return int(match[1]) * 1000 + int(match[2] or 0)
    found = _begin(text)
    if found is None:
        return None
    day, end = found
    clock = _TIME.match(text, end)
    moment = datetime.combine(day, _NOON) if clock is None else _moment(day, clock)
    if moment is None:
        return None
    time_ms = (moment - _EPOCH) // timedelta(milliseconds=1)
    return time_ms if 0 <= time_ms <= MAX_TIME_MS else None


def logseq_name(day: date) -> str:
    """Return a day as Logseq names it: Feb 3rd, 2024."""
    month = _MONTHS[day.month - 1].capitalize()
    return f"{month} {day.day}{_ORDINALS.get(day.day, 'th')}, {day.year}"


def _begin(text: str) -> tuple[date, int] | None:
    """Return the day that `text` begins with, and where it ends."""
    for pattern in _DAYS:
        if match := pattern.match(text):
            name = match["month"][:3].lower()
            month = _MONTHS.index(name) + 1 if name in _MONTHS else int(name)
            try:
                return date(int(match["year"]), month, int(match["day"])), match.end()
            except ValueError:
                return None
    return None


def _moment(day: date, clock: re.Match[str]) -> datetime | None:
    hour = int(clock["hour"])
    if clock["half"]:
        hour = hour % 12 + (12 if clock["half"].lower() == "p" else 0)
    hours, minutes = int(clock["hours"] or 0), int(clock["minutes"] or 0)
    offset = timedelta(hours=hours, minutes=minutes)
    thousandths = (clock["fraction"] or "")[:3].ljust(3, "0")
    try:
        zone = timezone(-offset if clock["sign"] == "-" else offset)
        second, microsecond = int(clock["second"] or 0), int(thousandths) * 1000
        moment = time(hour, int(clock["minute"]), second, microsecond, zone)
        return datetime.combine(day, moment)
    except ValueError:
        return None
