"""Reads a table of nodes or of edges (CSV), as spreadsheets and Gephi save it.

Rules of this file:
1. The header is the row near the top with the most known column names. It determines
   the delimiter, and whether the rows are nodes or edges.
2. A column is numeric only if all its cells are. Ids and names are always text.
"""

import csv
import io
from collections.abc import Iterable, Iterator
from itertools import islice
from typing import Any, Final, Self

import msgspec

from crdt.errors import InvalidError
from crdt.graph.commands import ImportNode, PutNode
from daemon.formats.foreign.numbers import number
from daemon.formats.foreign.rows import ENDS, IDS, TEXTS, FileGraph, taken_ends
from daemon.formats.foreign.whole_file import ReadOptions, whole
from daemon.formats.graphml_names import LABELS, WEIGHTS, plain_name
from daemon.formats.records import (
    END_FORM,
    ROW_FORM,
    IfAbsent,
    Imported,
    NotePlace,
    RecordFailure,
)
from fractality_client.messages import Message

MAX_COLUMNS: Final = 1_000
MAX_CELL_CHARACTERS: Final = 8 * 1024 * 1024
_MAX_CELLS: Final = 100_000
"""Maximum cells per row. Spreadsheets may add thousands of empty ones."""
_TOP_ROWS: Final = 50
_TOP_BYTES: Final = 256 * 1024
_NO_SIGN: Final = "\x1f"
"""The delimiter for a table with one column, so that its commas are text."""
_NAMING: Final = frozenset((*IDS, *LABELS, *TEXTS))
_TEXT_COLUMNS: Final = _NAMING | {"type", "kind", *(e for ends in ENDS for e in ends)}
_KNOWN: Final = _TEXT_COLUMNS | {*WEIGHTS}
_TOTALS: Final = ("total", "grand total", "sum", "summe", "gesamt")
_TRUTH: Final = {"true": True, "false": False}
_NO_HEADER: Final = Message(
    "import.unknown_header",
    "it has no header that is known. A table of nodes needs a column Id, Label, Name"
    " or Text; one of edges needs Source and Target. A matrix cannot be read",
)
_TOO_MANY_CELLS: Final = Message(
    "import.row_too_wide",
    "it has more than {limit:,} cells, and was left out",
    limit=_MAX_CELLS,
)

csv.field_size_limit(MAX_CELL_CHARACTERS)


class _Header(msgspec.Struct, frozen=True):
    """The row that names the columns."""

    sign: str
    line: int
    cells: list[str]
    has_edges: bool
    has_title: bool


class _TooManyCellsError(Exception):
    """A CSV row has too many cells to be parsed in bounded memory."""


class _Lines:
    """Gives lines to `csv.reader`, which has no limit for the cells of a row."""

    def __init__(self, content: bytes, sign: str) -> None:
        self._lines = io.TextIOWrapper(io.BytesIO(content), "utf-8", "replace")
        self._sign = sign
        self.number = 0
        self._row_start = 1
        self._cells = 0

    def start_row(self) -> int:
        """Begin the next row, and return the number of its first line."""
        self._row_start, self._cells = self.number + 1, 0
        return self._row_start

    def __iter__(self) -> Self:
        return self

    def __next__(self) -> str:
        line = next(self._lines)
        self.number += 1
        is_continued = self.number > self._row_start  # which happens only in quotes
        if is_continued or len(line) > _MAX_CELLS:
            self._cells += _unquoted_count(line, self._sign, is_quoted=is_continued)
            if self._cells > _MAX_CELLS:
                raise _TooManyCellsError
        return line


def _unquoted_count(line: str, sign: str, *, is_quoted: bool) -> int:
    count = start = 0
    while (end := line.find('"', start)) >= 0:
        count += 0 if is_quoted else line.count(sign, start, end)
        start, is_quoted = end + 1, not is_quoted
    return count + (0 if is_quoted else line.count(sign, start))


def read(chunks: Iterable[bytes], reading: ReadOptions) -> Iterator[Imported]:
    """Yield the commands for a table; raise `InvalidError` if it has no header."""
    content = whole(chunks, reading)
    if not content.strip():
        return
    header = _header(content[:_TOP_BYTES])
    if header.has_title:
        reading.remarks.append(
            Message(
                "import.header_line",
                "Line {line} is the header. What is above it was left out.",
                line=header.line,
            )
        )
    names = _names(header.cells)
    marks = _decimal_marks(content, header, names, reading)
    rows = FileGraph()
    for place, cells in _body(content, header):
        if isinstance(cells, str):
            yield RecordFailure(place, cells)
            continue
        values = {
            name: _value(cell, marks.get(name))
            for name, cell in zip(names, cells, strict=False)
            if cell
        }
        if any(cells[len(names) :]):
            detail = Message(
                "import.too_many_cells",
                "it has more cells than the header. Is a '{separator}' in a cell"
                " without quotes? It was left out",
                separator=header.sign,
            )
            yield RecordFailure(place, detail)
        elif _is_total(names, values):
            reading.remarks.append(
                Message(
                    "import.sum_skipped",
                    "The sum in {place} was left out.",
                    place=place,
                )
            )
        else:
            yield from _row(rows, values, place, has_edges=header.has_edges)
    for each in rows.edges.drain():
        if isinstance(each, IfAbsent):
            yield NotePlace(each.node.key, "", END_FORM)
        yield each


def _is_total(names: list[str], values: dict[str, Any]) -> bool:
    """Whether a row is a totals row: its first cell says so, and no other has text,
    although the header `names` has several text columns.
    """
    first, *others = values.values()
    if str(first).lower().rstrip(":") not in _TOTALS:
        return False
    has_names = sum(plain_name(name) in _TEXT_COLUMNS for name in names) > 1
    return has_names and not any(isinstance(each, str) for each in others)


def _row(
    rows: FileGraph, values: dict[str, Any], place: str, *, has_edges: bool
) -> Iterator[Imported]:
    if has_edges:
        source, target = taken_ends(values) or ("", "")
        yield from rows.edge(source, target, values, place)
    elif found := rows.node_of(values):
        for each in rows.node(*found, place):
            if isinstance(each, PutNode | ImportNode):
                yield NotePlace(each.key, "", ROW_FORM)
            yield each
    else:
        yield RecordFailure(
            place,
            Message(
                "import.row_without_id",
                "a row was left out: it has no id, label or text",
            ),
        )


def _rows(content: bytes, sign: str) -> Iterator[tuple[int, list[str] | str]]:
    """Yield (first line number, cells or error message) for each non-empty row."""
    lines = _Lines(content, sign)
    reader = csv.reader(lines, delimiter=sign, skipinitialspace=True, strict=True)
    while True:
        line = lines.start_row()
        try:
            cells = [cell.strip() for cell in next(reader)]
        except StopIteration:
            return
        except _TooManyCellsError:
            yield line, _TOO_MANY_CELLS
        except csv.Error as error:
            is_long = "limit" in str(error)
            cause = (
                Message("import.cell_too_long", "a cell is too long")
                if is_long
                else Message(
                    "import.unclosed_quote", 'a quote (") is not closed properly'
                )
            )
            yield (
                line,
                Message(
                    "import.lines_skipped",
                    "{reason}; all up to line {line} was left out",
                    reason=cause,
                    line=lines.number,
                ),
            )
        else:
            if any(cells):
                yield line, cells


def _header(top: bytes) -> _Header:
    # Gephi also reads spaces, but titles have them, too.
    for signs, least in ((_NO_SIGN + ",;\t|", 1), (" ", 2)):
        best, most = None, least - 1
        for sign in signs:
            for count, (line, cells) in enumerate(islice(_rows(top, sign), _TOP_ROWS)):
                if isinstance(cells, str):
                    continue
                names = {*map(plain_name, cells[:MAX_COLUMNS])}
                has_edges = any(names.issuperset(ends) for ends in ENDS)
                known = len(names & _KNOWN)
                is_above = best is not None and known == most and line < best.line
                if (has_edges or names & _NAMING) and (known > most or is_above):
                    best, most = _Header(sign, line, cells, has_edges, count > 0), known
        if best is not None and len(best.cells) > MAX_COLUMNS:
            raise InvalidError(
                "file",
                Message(
                    "import.too_many_columns",
                    "it has more than {limit:,} columns",
                    limit=MAX_COLUMNS,
                ),
            )
        if best is not None:
            return best
    raise InvalidError("file", _NO_HEADER)


def _names(cells: list[str]) -> list[str]:
    """Return the names of the columns; none is empty, and no two are equal."""
    names: dict[str, None] = {}
    for column, cell in enumerate(cells, 1):
        name = cell or f"column {column}"
        while name in names:
            name = f"{name} {column}"
        names[name] = None
    return [*names]


def _body(content: bytes, header: _Header) -> Iterator[tuple[str, list[str] | str]]:
    for line, cells in _rows(content, header.sign):
        if line > header.line and cells not in (header.cells, ["```"]):
            yield f"line {line}", cells


def _decimal_marks(
    content: bytes, header: _Header, names: list[str], reading: ReadOptions
) -> dict[str, str]:
    """Return the decimal mark of each column that has numbers."""
    possible = {n: {".", ","} for n in names if plain_name(n) not in _TEXT_COLUMNS}
    weights = {n for n in names if header.has_edges and plain_name(n) in WEIGHTS}
    doubtful: dict[str, str] = {}
    odd: list[str] = []
    for place, cells in _body(content, header):
        for name, cell in zip(
            names, () if isinstance(cells, str) else cells, strict=False
        ):
            if not cell or not possible.get(name):
                continue
            read = {mark: number(cell, mark) for mark in possible[name]}
            fitting = {mark for mark, value in read.items() if value is not None}
            if not fitting and name in weights:  # it does not spoil the other weights
                odd = odd or [f"{place} has '{cell[:40]}'"]
                continue
            possible[name] = fitting
            if len(fitting) == 2 and read["."] != read[","]:
                doubtful.setdefault(name, cell)
    reading.remarks += (
        Message(
            "import.invalid_weight",
            "A weight that is not a number counts as 1, and is kept as metadata:"
            " {value}.",
            value=e,
        )
        for e in odd
    )
    told = {mark for marks in possible.values() if len(marks) == 1 for mark in marks}
    marks = {name: max(each) for name, each in possible.items() if each}
    marks |= {name: "" for name in possible if name not in marks}
    for name, cell in doubtful.items():
        if len(possible[name]) < 2:
            continue
        mark = "," if "," in cell else "."
        if len(told) == 1:
            marks[name] = min(told)
        elif mark + header.sign in (".,", ",;"):  # spreadsheets pair them so
            marks[name] = mark
        else:
            del marks[name]
            reading.remarks.append(
                Message(
                    "import.number_ambiguous",
                    "The column '{name}' stays text, because {cell} may have decimal"
                    " places or thousands. To get numbers, save it without a thousands"
                    " separator.",
                    name=name,
                    cell=cell,
                )
            )
    return marks


def _value(cell: str, mark: str | None) -> Any:
    """Parse a cell as a number with the decimal `mark`, or as a boolean if `mark` is
    empty. Return it unchanged if that fails, or if `mark` is None.
    """
    if mark is None:
        return cell
    found = number(cell, mark) if mark else _TRUTH.get(cell.lower())
    return cell if found is None else found
