"""Reads histories of energy, from the store and archive files, and their trends.

Rule: each read sees one committed state, because archiving moves history from the store
to a file.
"""

from pathlib import Path

import apsw
import msgspec

from crdt.graph.records import Node
from crdt.index.graph_index import GraphIndex
from crdt.index.trends import (
    EARLIER_WINDOWS,
    DetectedTrend,
    PulseHistory,
    detect_trends,
)
from crdt.read_model.rows import read_node
from crdt.read_model.stream_archive import old_streams
from crdt.read_model.streams import (
    Bucket,
    Point,
    Sums,
    known_since,
    mean_points,
    pulse_times,
    read_points,
    read_sums,
)


class Trend(msgspec.Struct, frozen=True):
    """A node with a trend in its history, and its present number of links."""

    node: Node
    pattern: DetectedTrend
    links: int


def read_trends(
    connection: apsw.Connection, index: GraphIndex, window_ms: int, now_ms: int
) -> tuple[list[Trend], int]:
    """Return the nodes that rise, fall or burst, and how many tests were made."""
    since = known_since(connection)
    if since is None:
        return [], 0
    start = now_ms - (EARLIER_WINDOWS + 1) * window_ms
    histories = [
        PulseHistory(number, times, max(since, node.created_ms))
        for number, times in pulse_times(connection, start, now_ms)
        if (node := read_node(connection, number)) and node.deleted_ms is None
    ]
    found, asked = detect_trends(histories, window_ms, now_ms)
    return [
        Trend(node, pattern, sum(1 for _ in index.links(pattern.node)))
        for pattern in found
        if (node := read_node(connection, pattern.node)) and node.deleted_ms is None
    ], asked


def read_history(
    connection: apsw.Connection,
    home: Path,
    node: int,
    since_ms: int,
    until_ms: int,
    *,
    bucket: Bucket,
    limit: int,
) -> list[Point]:
    """Return a node's energy history in [since, until), oldest first.

    Raises `DamagedError` if an archive file that it needs is missing or damaged.
    """
    bounds = since_ms, until_ms
    with connection:
        match bucket:
            case "raw":
                points = _old_points(connection, home, node, bounds, limit)
                points += read_points(connection, node, *bounds, limit)
                points.sort(key=lambda point: (point.time_ms, point.type))
            case "hour":
                sums = _old_hours(connection, home, node, bounds, limit)
                sums += read_sums(connection, node, *bounds, bucket="hour", limit=limit)
                points = mean_points(sums)
            case "day":
                points = mean_points(
                    read_sums(connection, node, *bounds, bucket="day", limit=limit)
                )
    return points[:limit]


def _old_points(
    connection: apsw.Connection,
    home: Path,
    node: int,
    bounds: tuple[int, int],
    limit: int,
) -> list[Point]:
    found: list[Point] = []
    for part, stream in old_streams(connection, home, node, *bounds):
        if len(found) >= limit and part.first_ms > found[limit - 1].time_ms:
            break
        found += [
            old.point() for old in stream.points if bounds[0] <= old.time_ms < bounds[1]
        ]
        found.sort(key=lambda point: (point.time_ms, point.type))
    return found


def _old_hours(
    connection: apsw.Connection,
    home: Path,
    node: int,
    bounds: tuple[int, int],
    limit: int,
) -> list[Sums]:
    found: list[Sums] = []
    for part, stream in old_streams(connection, home, node, *bounds):
        # Files overlap by at most an hour, so a later file adds nothing to these hours.
        if len(found) > 2 * limit and part.first_ms > found[2 * limit].start_ms:
            break
        found += [old for old in stream.hours if bounds[0] <= old.start_ms < bounds[1]]
        found.sort(key=lambda sums: (sums.start_ms, sums.type))
    return found
