"""Takes the detailed history of old months out of the database, into compressed files.

The history by hour stays. Rule: a month is deleted only after its file is on the disk.
"""

import gzip
import os
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime, timedelta
from pathlib import Path
from typing import BinaryIO, Final

from relay.database.connecting import OPEN_SCHEMA, PostgresConnection
from relay.open_circles.result_tables import has_months, month_of

KEPT_DAYS: Final = 92
"""How long the detailed history of topics stays in the database before archiving."""


async def oldest_month(
    connection: PostgresConnection, now: datetime
) -> datetime | None:
    """Return the first month that is to be archived, None if there is none."""
    first = await connection.fetchval("SELECT min(changed_at) FROM activity")
    if first is None:
        return None
    month = month_of(first)
    return month if next_month(month) <= now - timedelta(days=KEPT_DAYS) else None


async def export_month(
    connection: PostgresConnection, month: datetime, folder: Path
) -> None:
    """Write the history of a month to `activity-YYYY-MM.csv.gz` in a folder.

    A file of the same name is replaced: the last attempt was cut off before the month
    was deleted.
    """
    path = folder / f"activity-{month:%Y-%m}.csv.gz"
    with _whole_file(path) as file, gzip.GzipFile(fileobj=file, mode="wb") as packed:

        async def write(part: bytes) -> None:
            packed.write(part)

        await connection.copy_from_query(
            "SELECT * FROM activity WHERE changed_at >= $1 AND changed_at < $2",
            month,
            next_month(month),
            output=write,
            format="csv",
            header=True,
        )


async def drop_month(connection: PostgresConnection, month: datetime) -> None:
    """Delete the detailed history of a month."""
    if await has_months(connection):
        await connection.execute(
            f"DROP TABLE IF EXISTS {OPEN_SCHEMA}.activity_{month:%Y%m}"
        )
        return
    end = next_month(month)
    if await connection.fetchval(
        "SELECT count(*) FROM pg_extension WHERE extname = 'timescaledb'"
    ):
        # Older months are gone already. A chunk can reach into the next month.
        await connection.execute(
            "SELECT drop_chunks('activity', older_than => $1::timestamptz)", end
        )
    await connection.execute(
        "DELETE FROM activity WHERE changed_at >= $1 AND changed_at < $2", month, end
    )


@contextmanager
def _whole_file(path: Path) -> Iterator[BinaryIO]:
    """Write a file atomically: it appears at `path` only when complete and durable."""
    path.parent.mkdir(exist_ok=True)
    unfinished = path.with_suffix(".unfinished")
    with unfinished.open("wb") as file:
        yield file
        file.flush()
        os.fsync(file.fileno())
    unfinished.rename(path)


def next_month(month: datetime) -> datetime:
    """Return the start of the next month; `month` must be the first day of a month."""
    return month_of(month + timedelta(days=32))
