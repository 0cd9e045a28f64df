"""Lays out the records of a circle as the lines that `fractality verify` reads."""

from collections.abc import Iterator, Mapping
from typing import Any


def record_lines(records: Mapping[str, Any]) -> Iterator[Mapping[str, Any]]:
    """Yield each line's JSON object from the response of a circle's `records` route."""
    yield from records["members"]
    yield from ({"record": each} for each in records["contributions"])
    yield from ({"vote": each} for each in records["votes"])
    yield from ({"moderation": each} for each in records.get("moderation", ()))
    if "method" in records:
        yield {"method": records["method"]}
