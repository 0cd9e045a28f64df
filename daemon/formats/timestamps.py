"""Converts times between Unix milliseconds and RFC 3339 text, without loss.

Only integers are used: seconds as a float would lose milliseconds in far years.
"""

from datetime import UTC, date, datetime, timedelta
from functools import lru_cache
from typing import Final

from crdt.errors import InvalidError
from crdt.graph.schema import MAX_TIME_MS
from fractality_client.messages import Message

_EPOCH: Final = datetime(1970, 1, 1, tzinfo=UTC)
_MILLISECOND: Final = timedelta(milliseconds=1)
_DAY_MS: Final = 24 * 60 * 60 * 1000
_MINUTE_MS: Final = 60 * 1000


def format_time(time_ms: int) -> str:
    """Return Unix milliseconds as text in UTC, such as 2026-01-02T03:04:05.678Z."""
    # A list can have a hundred times, and `datetime` takes about twice as long.
    days, rest = divmod(time_ms, _DAY_MS)
    minutes, rest = divmod(rest, _MINUTE_MS)
    return f"{_day(days)}T{_minute(minutes)}:{rest // 1000:02}.{rest % 1000:03}Z"


@lru_cache(maxsize=1024)
def _day(days: int) -> str:
    """Return the date `days` days after 1 January 1970."""
    return (date(1970, 1, 1) + timedelta(days=days)).isoformat()


@lru_cache(maxsize=24 * 60)
def _minute(minutes: int) -> str:
    """Return hours and minutes for the minutes since midnight."""
    return f"{minutes // 60:02}:{minutes % 60:02}"


def parse_time(text: str, field: str) -> int:
    """Return a time as Unix milliseconds; a time without an offset is UTC.

    Raises `InvalidError` for `field` if `text` is not a time from 1970 to 9999.
    """
    try:
        moment = datetime.fromisoformat(text)
    except ValueError:
        raise InvalidError(
            field,
            Message(
                "value.invalid_time", "must be a time such as 2026-01-02T03:04:05Z"
            ),
        ) from None
    if moment.tzinfo is None:
        moment = moment.replace(tzinfo=UTC)
    time_ms = (moment - _EPOCH) // _MILLISECOND
    if not 0 <= time_ms <= MAX_TIME_MS:
        raise InvalidError(
            field,
            Message("value.time_out_of_range", "must be a time from 1970 to 9999"),
        )
    return time_ms
