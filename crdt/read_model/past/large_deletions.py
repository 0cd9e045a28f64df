"""Finds the texts that history must keep because much of them was deleted.

Typing is recorded as one change for minutes. Without a version of its own, what was
typed and deleted within that time would be lost.

Consecutive small deletions, as from a held key, count together. Until they are large,
only the deleted characters are stored: a whole text for each typo would cost too much.
"""

from typing import Final

import apsw
import msgspec

from crdt.graph.commands import text_tag
from crdt.yjs.text_difference import common_start, difference

LARGE_DELETION: Final = 40
"""In characters: about a short sentence."""
_LEAST: Final = 8
"""Minimum characters for a deletion that is large because it is most of the text."""
_SETTING: Final = "small deletions "


class _SmallDeletions(msgspec.Struct, frozen=True, array_like=True):
    """The last consecutive deletions in the text of a node."""

    tag: str
    """The `text_tag` of the text after the deletions."""
    parts: list[tuple[int, str]] | None
    """(offset, deleted text) of each deletion; None if the history already has it."""


def is_large_deletion(before: str, after: str) -> bool:
    """Whether a change deletes or replaces much of a text."""
    _, old, new = _changed_part(before, after)
    return _is_large(old, new, len(before))


def text_to_keep(
    connection: apsw.Connection, node: int, before: str, after: str
) -> str | None:
    """Return the text to add to the history if an edit completes a large deletion.

    Consecutive small deletions are tracked in the caller's transaction.
    """
    if before == after:
        return None
    start, deleted, inserted = _changed_part(before, after)
    kept = before if _is_large(deleted, inserted, len(before)) else None
    if inserted:
        forget_small_deletions(connection, node)
        return kept
    parts = None if kept else _deleted_parts(connection, node, before)
    if parts is not None:
        parts.append((start, deleted))
        if sum(len(part) for _, part in parts) >= LARGE_DELETION:
            kept = after
            for at, part in reversed(parts):
                kept = kept[:at] + part + kept[at:]
            parts = None
    state = msgspec.msgpack.encode(_SmallDeletions(text_tag(after), parts))
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
        (f"{_SETTING}{node}", state),
    )
    return kept


def forget_small_deletions(connection: apsw.Connection, node: int) -> None:
    """Delete a node's record of small deletions, in the caller's transaction."""
    connection.execute("DELETE FROM setting WHERE name = ?", (f"{_SETTING}{node}",))


def _deleted_parts(
    connection: apsw.Connection, node: int, text: str
) -> list[tuple[int, str]] | None:
    """Return (offset, deleted text) of the small deletions that led to `text`; None if
    a version already has the deleted text.
    """
    query = "SELECT value FROM setting WHERE name = ?"
    stored = connection.execute(query, (f"{_SETTING}{node}",)).get
    if stored is None:
        return []
    last = msgspec.msgpack.decode(stored, type=_SmallDeletions)
    return last.parts if last.tag == text_tag(text) else []


def _is_large(old: str, new: str, length: int) -> bool:
    """Whether an edit removes a sentence's worth, or most of `length` characters."""
    large = min(LARGE_DELETION, max(_LEAST, length // 2 + 1))
    return len(old) >= large and (
        len(old) - len(new) >= large
        or sum(each.end - each.start for each in difference(old, new)) >= large
    )


def _changed_part(before: str, after: str) -> tuple[int, str, str]:
    """Return where texts begin to differ, and both without their common ends."""
    start = common_start(before, after)
    end = common_start(before[start:][::-1], after[start:][::-1])
    return start, before[start : len(before) - end], after[start : len(after) - end]
