"""Converts a backup that was made with `pg_dump` to the current format.

`pg_restore` would bring back the tables of that time as plain ones, and cannot drop a
schema that has newer tables. So only the rows are taken from it.
"""

import re
import subprocess
from collections.abc import Iterable, Iterator
from contextlib import ExitStack
from datetime import UTC, datetime
from itertools import takewhile
from pathlib import Path
from typing import Final

from crdt.errors import DamagedError
from relay.upkeep.backup_folder import SavedTable, new_table, write_contents

MAILBOX_DUMP: Final = "relay.dump"
_OPEN_DUMP: Final = "open.dump"
_COPY: Final = re.compile(
    rb"COPY (relay|open_circles)\.\"?([a-z_]+?)(?:_(\d{4})(\d\d))?\"?"
    rb" \((.*)\) FROM stdin;"
)
"""Matches a dump's COPY line: schema, table, a partition's year and month, columns."""


def convert(backup: Path, pg_restore: Path, folder: Path) -> None:
    """Write the tables of the dumps in `backup`, and a list of contents, into `folder`.

    Raises `DamagedError`.
    """
    versions: dict[str, int] = {}
    tables: dict[str, SavedTable] = {}
    months: list[datetime] = []
    with ExitStack() as stack:
        files = {}
        for found, rows in _blocks(backup, pg_restore):
            schema, name, columns = (found[at].decode() for at in (1, 2, 5))
            if name == "migration":
                versions[schema] = max(map(int, rows), default=0)
                continue
            if found[3]:
                months.append(datetime(int(found[3]), int(found[4]), 1, tzinfo=UTC))
            path = f"{schema}.{name}"
            if path not in files:
                files[path] = stack.enter_context(new_table(folder, path))
            count = tables[path].rows if path in tables else 0
            count += sum(1 for row in rows if files[path].write(row))
            tables[path] = SavedTable(columns.replace('"', "").split(", "), count, None)
    write_contents(folder, versions, tables, months)


def _blocks(
    backup: Path, pg_restore: Path
) -> Iterator[tuple[re.Match[bytes], Iterable[bytes]]]:
    """Yield the matched COPY line and the rows of each table in a backup's dumps."""
    for dump in (backup / MAILBOX_DUMP, backup / _OPEN_DUMP):
        if not dump.exists():
            continue
        with subprocess.Popen(  # noqa: S603  # our own arguments to a known program
            [pg_restore, "--data-only", "--file=-", dump.absolute()],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,  # it may quote rows
        ) as process:
            lines = iter(process.stdout or ())
            for line in lines:
                if found := _COPY.match(line):
                    yield found, takewhile(b"\\.\n".__ne__, lines)
        if process.returncode != 0:
            raise DamagedError(
                f"{pg_restore} cannot read {dump}. Nothing was changed: use another"
                " backup, or name a PostgreSQL as new as the dump by --programs."
            )
