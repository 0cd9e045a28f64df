"""Reads and merges the rows of a table by their cells, however they are padded."""

import re
from collections.abc import Sequence
from typing import Final

from crdt.merging.word_merge import merged_line

_CELL_BORDER: Final = re.compile(r"(?<!\\)\|")
_PREFIX: Final = re.compile(r"[\s>]*+(?:[-*+] (?=\|))?")


def cells_of(row: str) -> list[str]:
    """Return the cells of a row, without their padding."""
    cells = _CELL_BORDER.split(_PREFIX.sub("", row, count=1).rstrip().removeprefix("|"))
    return [each.strip() for each in (cells if cells[-1] else cells[:-1])]


def row_key(row: str) -> str:
    """Return a comparison key that is equal for rows with the same cells."""
    return "|".join(cells_of(row))


def merged_row(base: str, one: str, two: str) -> str | None:
    """Merge two edits of a table row; return None on a conflict."""
    rows = [cells_of(each) for each in (base, one, two)]
    if len({*map(len, rows)}) > 1:
        return None
    merged = [merged_line(*each) for each in zip(*rows, strict=True)]
    if merged in rows[1:]:
        return one if merged == rows[1] else two
    cells = [each for each in merged if each is not None]
    return _row(cells, one) if cells == merged else None


def template_of(one: Sequence[str], two: Sequence[str]) -> list[str]:
    """Infer the base of two tables in which both sides only filled in empty cells."""
    others = {tuple(cells[:1]): cells for cells in map(cells_of, two[2:])}
    rows = [*one[:2]]
    for line in one[2:]:
        cells = cells_of(line)
        other = others.pop(tuple(cells[:1]), [])
        pairs = [*zip(cells, other, strict=False)]
        is_filled_in = all(a == b or not (a and b) for a, b in pairs)
        if len(cells) == len(other) > 0 and cells[0] and is_filled_in:
            rows.append(_row([a if a == b else "" for a, b in pairs], line))
    return rows


def with_same_columns(*tables: Sequence[str]) -> list[Sequence[str]] | None:
    """Return the table lines of the base and both sides, all with the columns that one
    side added.

    Returns None if a column was removed, or if both changed the columns.
    """
    headers = [cells_of(each[0]) for each in tables]
    widths = {*map(len, headers)}
    is_reordered = any(
        name in headers[0] and name != old
        for header in headers[1:]
        for old, name in zip(headers[0], header, strict=False)
    )
    if len(widths) == 1 and not is_reordered:
        return [*tables]
    changed = 2 if headers[1] == headers[0] else 1
    columns = headers[changed]
    if any(len({*each}) < len(each) or {*each} - {*columns} for each in headers):
        return None
    arranged: list[Sequence[str]] = []
    for header, lines in zip(headers, tables, strict=True):
        if header == columns:
            arranged.append(lines)
            continue
        rows = [*tables[changed][:2]]
        for line in lines[2:]:
            if len(cells := cells_of(line)) > len(header):
                return None
            named = dict(zip(header, cells, strict=False))
            rows.append(_row([named.get(name, "") for name in columns], line))
        arranged.append(rows)
    return arranged


def _row(cells: Sequence[str], model: str) -> str:
    """Format cells as a row, with the indentation and line ending of `model`."""
    prefix = model.removesuffix(_PREFIX.sub("", model, count=1))
    line_end = model.removeprefix(model.rstrip("\r\n"))
    return f"{prefix}| {' | '.join(cells)} |{line_end}"
