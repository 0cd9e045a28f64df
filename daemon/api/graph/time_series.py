"""Parses the time range of a request, and represents energy histories in the API."""

from collections.abc import Sequence

from crdt.graph.schema import MAX_TIME_MS
from crdt.read_model.streams import Point
from daemon.api import shapes
from daemon.formats.timestamps import format_time, parse_time


def bounds(since: str | None, until: str | None) -> tuple[int, int]:
    """Parse a requested time range into ms; a missing bound is unlimited."""
    return (
        0 if since is None else parse_time(since, "since"),
        MAX_TIME_MS if until is None else parse_time(until, "until"),
    )


def stream_document(points: Sequence[Point]) -> shapes.StreamDocument:
    """Return the API representation of an energy history."""
    return shapes.StreamDocument(
        [
            shapes.StreamPoint(
                format_time(point.time_ms),
                point.atp,
                point.attention,
                point.type,
                point.count,
            )
            for point in points
        ]
    )
