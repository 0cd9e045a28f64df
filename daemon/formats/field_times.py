"""Finds creation and modification times in user-defined fields."""

from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import Any, Final

from crdt.properties.days import read_day, read_time

_CREATED: Final = ("created", "created at", "date created", "creation date", "date")
_UPDATED: Final = (
    *("updated", "updated at", "date updated", "last updated", "lastmod"),
    *("modified", "modified at", "date modified", "last modified"),
)


def times(
    fields: Mapping[str, Any], name: str, modified_ms: int
) -> tuple[int, int] | None:
    """Return a note's creation and modification times, in Unix milliseconds.

    Without a field, the creation time is the date in `name`, and both fall back to the
    file's `modified_ms`. Returns None if no time is known.
    """
    named = by_plain_names(fields)
    day = read_time(name) if name[:1].isdigit() and read_day(name) else None
    created = _first_time(named, _CREATED) or day or modified_ms
    updated = _first_time(named, _UPDATED) or modified_ms
    return (created or updated, max(created, updated)) if created or updated else None


def _first_time(named: Mapping[str, Any], names: Iterable[str]) -> int:
    times = (read_time(str(named[name])) for name in names if name in named)
    return next((time_ms for time_ms in times if time_ms is not None), 0)


def by_plain_names(fields: Mapping[str, Any]) -> dict[str, Any]:
    """Return the fields with lower-case names, and spaces in place of `_` and `-`."""
    return {_plain(name): value for name, value in fields.items()}


@lru_cache(maxsize=1024)  # the notes of a vault have the same fields
def _plain(name: str) -> str:
    return name.lower().replace("_", " ").replace("-", " ")
