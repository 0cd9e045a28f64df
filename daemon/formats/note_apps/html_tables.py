"""Makes the tables of a page fit Markdown; the library would keep others as HTML."""

from typing import Final

from turbohtml import Document, Element

_MAX_SPAN: Final = 100
_MAX_FILLERS: Final = 100_000
"""Empty cells that one page may get."""
_ROWS: Final = ":scope > tr, :scope > * > tr"
_CELLS: Final = ":scope > td, :scope > th"


def fit_tables(page: Document) -> None:
    """Give all rows of a table the same cells, or turn it into paragraphs."""
    room = _MAX_FILLERS
    for table in page.select("table"):
        rows = table.select(_ROWS)
        is_layout = table.select_one("table, pre") is not None
        room = room if is_layout else _fill(rows, room)
        if is_layout or room < 0:
            parts = table.select(":scope > *")
            cells = [cell for row in rows for cell in row.select(_CELLS)]
            for each in (table, *parts, *rows, *cells):
                each.tag = "section"


def _fill(rows: list[Element], room: int) -> int:
    """Replace spans and gaps by empty cells; return how many more may be added."""
    spanned: set[tuple[int, int]] = set()
    widths: list[int] = []
    for number, row in enumerate(rows):
        column = 0
        for cell in row.select(_CELLS):
            while (number, column) in spanned:
                cell.insert_before(Element("td"))
                column += 1
            across, down = _span(cell, "colspan"), _span(cell, "rowspan")
            room -= across * down - 1
            if room < 0:
                return room
            spanned.update(
                (number + y, column + x)
                for y in range(down)
                for x in range(across)
                if x or y
            )
            column += 1
        widths.append(column)
    width = max(widths, default=0)
    room -= width * len(rows) - sum(widths)
    for row, filled in zip(rows, widths, strict=True) if room >= 0 else ():
        row.extend(Element("td") for _ in range(width - filled))
    return room


def _span(cell: Element, name: str) -> int:
    """Remove a cell's `colspan` or `rowspan` attribute, and return its value."""
    value = cell.attr(name)
    if value is None:
        return 1
    del cell.attrs[name]
    return min(int(value[:4]), _MAX_SPAN) or 1 if value.isdecimal() else 1
