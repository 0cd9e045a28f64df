"""Describes what a program may do, for the commands that grant and list access."""

import os
from collections.abc import Iterable
from typing import Final

from daemon.cli.output import Column
from daemon.cli.text import safe_line
from daemon.client import Document

ACCESS_COLUMNS: Final = (
    Column("may"),
    Column("types", wide=True),
    Column("networks", wide=True),
    Column("folders", wide=True),
    Column("origin", wide=True),
)


def rights(program: Document) -> str:
    """Return the rights of a program or a request, such as `read and write`."""
    names = {"write": "write", "replace": "replace", "matches": "see matches"}
    *first, last = "read", *(names[each] for each in names if program.get(each))
    return f"{', '.join(first)} and {last}" if first else last


def access_cells(program: Document) -> tuple[str, ...]:
    """Return the cells for `ACCESS_COLUMNS`."""
    limits = (program.get(each, ()) for each in ("types", "networks", "folders"))
    return (
        rights(program),
        *(safe_line(", ".join(each) or "all") for each in limits),
        safe_line(program.get("origin") or "-"),
    )


def folder_names(given: Iterable[str]) -> list[str]:
    """Make the folders that exist on disk absolute; the others are paths in
    the tree.
    """
    # `Path.absolute` would keep "..", and `Path.is_dir` raises for a long name.
    return [os.path.abspath(each) if os.path.isdir(each) else each for each in given]
