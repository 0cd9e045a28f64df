"""Merges whole texts with concurrent edits.

Rules of this file:
1. The merge base is the text that the writer read, as long as the node's history has
   it.
2. The last text from a file is recorded, so that only later changes in the file are
   applied.
"""

import zlib

import apsw

from crdt.errors import ConflictError
from crdt.graph.commands import PutBody, text_tag
from crdt.graph.limits import check_body
from crdt.merging.results import MergedText
from crdt.merging.text_merge import merge_texts
from crdt.merging.unknown_base import both_versions, merge_new_notes
from crdt.read_model.past.node_past import latest_changes
from crdt.store.sources.given_items import source_hash
from fractality_client.messages import Message


def merged_text(
    connection: apsw.Connection, number: int, command: PutBody, present: str
) -> MergedText:
    """Return the text that a node gets by a command; `present` is what it has.

    Raises `ConflictError` if the text that the writer read is not known any more, and
    `InvalidError` if the result is too long.
    """
    if command.source:
        return _from_source(connection, number, command, present)
    if not command.base or command.base == text_tag(present):
        return MergedText(command.text)
    read = _find(connection, number, command.base)
    if read is None:
        message = Message(
            "text.changed_since_read",
            "The text was changed since you read it. Nothing was written. Read it"
            " again, and make your change there.",
        )
        raise ConflictError(message)
    return checked_merge(read, command.text, present)


def _from_source(
    connection: apsw.Connection, number: int, command: PutBody, present: str
) -> MergedText:
    """Return the text after the changes in a file since it was last imported."""
    row = connection.execute(
        "SELECT tag, text FROM given_text WHERE source = ? AND node = ?",
        (source_hash(command.source), number),
    ).fetchone()
    tag = text_tag(command.text)
    if row is None:
        merged = MergedText(command.text or present)
    elif row[0] == tag:
        return MergedText(present)
    else:
        read = _given(connection, number, (row[0], row[1]), present)
        merged = checked_merge(present if read is None else read, command.text, present)
    kept = None if merged.text == command.text else zlib.compress(command.text.encode())
    write_given_tag(connection, command.source, number, tag, kept)
    return merged


def _given(
    connection: apsw.Connection,
    number: int,
    given: tuple[str, bytes | None],
    present: str,
) -> str | None:
    """Return a source's last imported text, from its (tag, stored bytes or None)."""
    tag, packed = given
    if packed is not None:
        return zlib.decompress(packed).decode()
    return present if tag == text_tag(present) else _find(connection, number, tag)


def had_text(connection: apsw.Connection, number: int, text: str) -> bool:
    """Whether a node's history has exactly this text as an earlier body."""
    return _find(connection, number, text_tag(text)) is not None


def note_given_text(
    connection: apsw.Connection, source: str, number: int, tag: str
) -> None:
    """Record the tag of the text that a node last imported from a source."""
    connection.execute(
        "INSERT OR IGNORE INTO given_text (source, node, tag) VALUES (?, ?, ?)",
        (source_hash(source), number, tag),
    )


def write_given_text(
    connection: apsw.Connection, source: str, number: int, text: str
) -> None:
    """Store the full text that a node last imported from a source."""
    packed = zlib.compress(text.encode())
    write_given_tag(connection, source, number, text_tag(text), packed)


def write_given_tag(
    connection: apsw.Connection,
    source: str,
    number: int,
    tag: str,
    packed: bytes | None = None,
) -> None:
    """Replace the record of a node's last imported text. Without the compressed text,
    the node or its history must have it.
    """
    connection.execute(
        "INSERT OR REPLACE INTO given_text (source, node, tag, text)"
        " VALUES (?, ?, ?, ?)",
        (source_hash(source), number, tag, packed),
    )


def read_given_text(
    connection: apsw.Connection, source: str, number: int
) -> str | None:
    """Return the text that `write_given_text` stored, None if it is gone."""
    query = "SELECT text FROM given_text WHERE source = ? AND node = ?"
    packed = connection.execute(query, (source_hash(source), number)).get
    return None if packed is None else zlib.decompress(packed).decode()


def move_given_text(
    connection: apsw.Connection, source: str, number: int, to: int
) -> None:
    """Reassign the record of a source's last imported text to the node `to`."""
    connection.execute(
        "UPDATE OR REPLACE given_text SET node = ? WHERE source = ? AND node = ?",
        (to, source_hash(source), number),
    )


def copy_given_text(
    connection: apsw.Connection, given: tuple[str, int], to: tuple[str, int]
) -> None:
    """Copy the record of a last imported text from one (source, node) to another."""
    connection.execute(
        "INSERT OR REPLACE INTO given_text (source, node, tag, text)"
        " SELECT ?, ?, tag, text FROM given_text WHERE source = ? AND node = ?",
        (source_hash(to[0]), to[1], source_hash(given[0]), given[1]),
    )


def forget_given_text(
    connection: apsw.Connection, number: int, source: str | None = None
) -> None:
    """Delete the record of a node's last imported text, for one source or all."""
    connection.execute(
        "DELETE FROM given_text WHERE node = ? AND source = coalesce(?, source)",
        (number, source and source_hash(source)),
    )


def _find(connection: apsw.Connection, number: int, tag: str) -> str | None:
    """Return the earlier body with the hash `tag` from a node's history, or None."""
    for change in latest_changes(connection, number):
        text = change.before.text
        if text is not None and text_tag(text) == tag:
            return text
    return None


def checked_merge(read: str, written: str, present: str) -> MergedText:
    """Return a present text after the changes that turned `read` into `written`.

    Raises `InvalidError` if it is too long.
    """
    merged = merge_texts(read, present, written)
    check_body(merged.text)
    return merged


def checked_versions(written: str, present: str, *, is_new: bool = False) -> MergedText:
    """Keep both texts, for lack of a merge base; raise `InvalidError` if too long.

    `is_new` means that `written` was created separately, and is no outdated copy.
    """
    merged = (merge_new_notes if is_new else both_versions)(present, written)
    check_body(merged.text)
    return merged


def merged_texts(read: str, written: str, present: str) -> str:
    """Return the text of a three-way merge, see `checked_merge`."""
    return checked_merge(read, written, present).text
