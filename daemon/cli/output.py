"""Prints JSON, tables, and lists of names with values.

Rule: callers make all text safe to print first (see `text`).
Rule: on a terminal a table is cut to its width; in a file or a pipe nothing is cut.
"""

import json
import re
import shutil
import sys
from collections.abc import Iterable, Sequence
from typing import Any, Final

import click
import msgspec

from daemon.cli.exits import home_option
from daemon.cli.session import Session, default_home
from daemon.cli.text import cut, safe_json, safe_line, width

_GAP: Final = "  "
_LEAST_WIDTH: Final = 12
_COMMAND: Final = re.compile(
    r"(?<!there: )(?<!other device, run: )\bfractality (?=[a-z]|--space )"
    r"(?![^']*' on (?:that|the other) device)"
)
"""Matches suggested commands for this device, not those for another device's home."""


def to_json(document: Any) -> str:
    """Return `document` as one line of JSON that is safe to print."""
    compact = json.dumps(document, ensure_ascii=False, separators=(",", ":"))
    return safe_json(compact)


def print_json(document: Any) -> None:
    """Print an answer of the API as JSON; print nothing for an empty answer."""
    if document is not None:
        click.echo(to_json(document))


def print_fields(fields: Iterable[tuple[str, str]], indent: int = 0) -> None:
    """Print names and values in two columns; all lines of a value are aligned."""
    rows = list(fields)
    column = max((width(name) for name, _ in rows), default=0)
    for name, value in rows:
        padding = " " * (column - width(name) + 2)
        lines = value.split("\n")
        click.echo(" " * indent + click.style(name, dim=True) + padding + lines[0])
        for line in lines[1:]:
            click.echo(" " * (indent + column + 2) + line)


def hint(text: str) -> None:
    """Print a remark on stderr: it is not part of the answer."""
    click.secho(pasteable(text), err=True, dim=True)


def pasteable(text: str) -> str:
    """Add this run's --home and --space options to the commands suggested in `text`."""
    context = click.get_current_context(silent=True)
    session = None if context is None else context.find_root().obj
    if isinstance(session, Session):
        option = safe_line(home_option(session.home, default_home().absolute()))
        text = _COMMAND.sub(lambda _: f"fractality{option} ", session.in_space(text))
    return text


class Column(msgspec.Struct, frozen=True):
    """One column of a table."""

    title: str
    wide: bool = False
    """On a narrow terminal, the cells of this column are cut."""
    right: bool = False
    """Aligned to the right, for numbers."""
    spare: bool = False
    """On a terminal too narrow for the whole table, this column is left out."""


def print_table(
    columns: Sequence[Column], rows: Sequence[Sequence[str]], *, header: bool = True
) -> None:
    """Print `rows` as aligned columns, one cell per column.

    With rich, a command with 20 rows would take a third longer, and one with 1,000 rows
    three times as long.
    """
    titles = [column.title.upper() if header else "" for column in columns]
    needed = [max(map(width, cells)) for cells in zip(titles, *rows, strict=True)]
    room: Sequence[int] = needed
    if sys.stdout.isatty():
        room = fitting(columns, needed, shutil.get_terminal_size().columns)
    if header:
        click.secho(_aligned(columns, room, titles), dim=True)
    for row in rows:
        click.echo(_aligned(columns, room, row))


def fitting(
    columns: Sequence[Column], needed: Sequence[int], available: int
) -> Sequence[int]:
    """Return column widths that fit a terminal, 0 for a column that is left out.

    The widest column is cut first. So one very long key leaves room for the labels, and
    all others stay whole.
    """
    room = list(needed)

    def excess() -> int:
        shown = [each for each in room if each]
        return sum(shown) + len(_GAP) * (len(shown) - 1) - available

    for at in reversed(range(len(columns))):
        if columns[at].spare and excess() > 0:
            room[at] = 0
    wide = [at for at, column in enumerate(columns) if column.wide]
    while excess() > 0 and any(room[at] > _LEAST_WIDTH for at in wide):
        room[max(reversed(wide), key=room.__getitem__)] -= 1
    return room


def _aligned(
    columns: Sequence[Column], room: Sequence[int], cells: Sequence[str]
) -> str:
    """Return one row as a line of text."""
    padded = []
    for column, space, cell in zip(columns, room, cells, strict=True):
        if not space:
            continue
        shown = cut(cell, space)
        padding = " " * (space - width(shown))
        padded.append(padding + shown if column.right else shown + padding)
    return _GAP.join(padded).rstrip()
