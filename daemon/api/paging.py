"""Cuts a list that is in memory into pages."""

from collections.abc import Callable, Sequence

from daemon.api.cursors import decode_cursor, encode_cursor


def page_of[Entry](
    entries: Sequence[Entry],
    name: Callable[[Entry], str],
    limit: int,
    cursor: str | None,
) -> tuple[Sequence[Entry], str | None]:
    """Return the entries after `cursor`, and the cursor of the next page or None.

    If the entry of the cursor is gone, the first page is returned.
    """
    after = decode_cursor(cursor)
    names = [name(each) for each in entries]
    begin = names.index(after) + 1 if after in names else 0
    page = entries[begin : begin + limit]
    is_more = begin + limit < len(entries)
    return page, encode_cursor(name(page[-1])) if is_more else None
