"""Stores the energy history of nodes (a time series) as points, hours and days.

A stream is local: it has only what happened on this device. A point is written when
something happens to a node, so an inactive node costs nothing. The same transaction
adds each point to its hour and its day (UTC). Of many pulses in a minute only the first
`MAX_POINTS_PER_MINUTE` are stored as points; hours and days count them all.
"""

from collections.abc import Iterable, Iterator
from itertools import groupby
from operator import itemgetter
from typing import Final, Literal

import apsw
import msgspec

from crdt.graph import energy

type Bucket = Literal["raw", "hour", "day"]
MINUTE_MS: Final = 60_000
HOUR_MS: Final = 3_600_000
DAY_MS: Final = 86_400_000
MAX_POINTS_PER_MINUTE: Final = 10
"""Points of one node and type that are stored for one minute."""


class Point(msgspec.Struct, frozen=True):
    """A point of an energy history, or an hour's or day's mean, at its start."""

    time_ms: int
    atp: float
    attention: float
    """0 to 1, see `crdt.graph.energy.attention`."""
    type: str
    """What happened: `pulse`."""
    count: int = 1
    """Number of events in the hour or day; 1 for a single point."""


class Sums(msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True):
    """The count and the summed energy and attention of an hour's or a day's pulses."""

    start_ms: int
    type: str
    count: int
    atp: float
    attention: float


def mean_points(sums: Iterable[Sums]) -> list[Point]:
    """Return the means of sums as points, in order of time.

    Sums with the same start and type are joined to one point.
    """
    added: dict[tuple[int, str], Sums] = {}
    for each in sums:
        place = each.start_ms, each.type
        other = added.get(place, Sums(*place, 0, 0.0, 0.0))
        added[place] = Sums(
            *place,
            each.count + other.count,
            each.atp + other.atp,
            each.attention + other.attention,
        )
    return [
        Point(
            start, each.atp / each.count, each.attention / each.count, kind, each.count
        )
        for (start, kind), each in sorted(added.items())
    ]


_GATHERED: Final = (("stream_hour", HOUR_MS), ("stream_day", DAY_MS))


def record_point(
    connection: apsw.Connection, node: int, time_ms: int, atp: float, kind: str
) -> None:
    """Add a point to a node's energy history, in the caller's transaction."""
    attention = energy.attention(atp)
    for table, width in _GATHERED:
        connection.execute(
            f"INSERT INTO {table} (node, start_ms, type, count, atp, attention)"
            " VALUES (?, ?, ?, 1, ?, ?) ON CONFLICT (node, start_ms, type) DO UPDATE"
            " SET count = count + 1, atp = atp + excluded.atp,"
            " attention = attention + excluded.attention",
            (node, time_ms - time_ms % width, kind, atp, attention),
        )
    minute = time_ms - time_ms % MINUTE_MS
    rows: list[tuple[int]] = connection.execute(  # type: ignore[assignment]  # typed by the schema
        "SELECT count(*) FROM stream WHERE node = ? AND time_ms >= ? AND time_ms < ?"
        " AND type = ?",
        (node, minute, minute + MINUTE_MS, kind),
    ).fetchall()
    if rows[0][0] < MAX_POINTS_PER_MINUTE:
        connection.execute(
            "INSERT OR REPLACE INTO stream (node, time_ms, atp, attention, type)"
            " VALUES (?, ?, ?, ?, ?)",
            (node, time_ms, atp, attention, kind),
        )


def read_points(
    connection: apsw.Connection, node: int, since_ms: int, until_ms: int, limit: int
) -> list[Point]:
    """Return the points of a node's energy history in [since, until), oldest first."""
    rows = connection.execute(
        "SELECT time_ms, atp, attention, type FROM stream"
        " WHERE node = ? AND time_ms >= ? AND time_ms < ?"
        " ORDER BY time_ms, type LIMIT ?",
        (node, since_ms, until_ms, limit),
    )
    return [Point(*row) for row in rows]


def read_sums(
    connection: apsw.Connection,
    node: int,
    since_ms: int,
    until_ms: int,
    *,
    bucket: Literal["hour", "day"],
    limit: int,
) -> list[Sums]:
    """Return a node's energy sums for hours or days that begin in [since, until)."""
    rows = connection.execute(
        f"SELECT start_ms, type, count, atp, attention FROM stream_{bucket}"
        " WHERE node = ? AND start_ms >= ? AND start_ms < ?"
        " ORDER BY start_ms, type LIMIT ?",
        (node, since_ms, until_ms, limit),
    )
    return [Sums(*row) for row in rows]


def pulse_times(
    connection: apsw.Connection, since_ms: int, until_ms: int
) -> Iterator[tuple[int, list[int]]]:
    """Yield (node row, times of its pulses in [since, until), in order)."""
    rows: Iterator[tuple[int, int]] = connection.execute(
        "SELECT node, time_ms FROM stream WHERE time_ms >= ? AND time_ms < ?"
        " AND type = 'pulse' ORDER BY node, time_ms",
        (since_ms, until_ms),
    )
    for node, group in groupby(rows, key=itemgetter(0)):
        yield node, [time for _, time in group]


def known_since(connection: apsw.Connection) -> int | None:
    """Return the time of the oldest point that is not archived, None without any."""
    rows: list[tuple[int | None]] = connection.execute(  # type: ignore[assignment]  # typed by the schema
        "SELECT min(time_ms) FROM stream"
    ).fetchall()
    return rows[0][0]
