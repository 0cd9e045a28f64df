"""Lists the open conflicts of a graph: records in notes, and conflict copies."""

from collections.abc import Iterator
from itertools import groupby
from typing import Any, Final, Literal

import apsw
import msgspec

from crdt.graph.conflict_copies import (
    DISPUTED,
    MAY_CONFLICT,
    is_conflict_copy,
    original_name,
)
from crdt.graph.origin import CONFLICT, moved_to, origin_of
from crdt.graph.properties import FIELDS, with_fields
from crdt.graph.records import OTHER_VERSION, Metadata, Node
from crdt.index.graph_index import TRASHED, VISIBLE
from crdt.merging.conflict_records import ConflictKind, open_conflicts, records_in
from crdt.merging.results import SideAuthor
from crdt.merging.stored_fronts import front_of
from crdt.properties.property_lines import property_text
from crdt.read_model.copy_authors import copy_authors
from crdt.read_model.origins import read_item_node
from crdt.read_model.rows import NODE_COLUMNS, to_node
from crdt.store.bodies import load_text
from crdt.store.devices import OWN_DEVICE
from crdt.store.interim_conflicts import read_interim

COPY_ID: Final = "copy"


class OpenConflict(msgspec.Struct, frozen=True):
    """An unresolved conflict."""

    node: Node
    """The note that contains the conflict, or the conflict copy."""
    id: str
    kind: ConflictKind | Literal["copy"]
    sides: tuple[str, str] | None
    """The two conflicting texts; None for a conflict copy of a whole text or file."""
    shown: str = ""
    """The note's current text at the conflict."""
    line: int | None = None
    """The conflict's line in the body, from 1; None if it is not in the body."""
    original: Node | None = None
    authors: tuple[SideAuthor, SideAuthor] = SideAuthor(), SideAuthor()


def read_conflicts(
    connection: apsw.Connection, key: str | None, after: tuple[str, str]
) -> Iterator[OpenConflict]:
    """Yield the conflicts after a (key, id): all, or those that concern one node."""
    found = _conflicts(connection, key, after[0])
    for name, group in groupby(found, lambda each: each.node.key):
        own = [*group]
        places = [(name, each.id) for each in own]
        yield from own[places.index(after) + 1 :] if after in places else own


def _conflicts(
    connection: apsw.Connection, key: str | None, start: str
) -> Iterator[OpenConflict]:
    rows: list[Any] = connection.execute(
        f"SELECT key, id FROM node WHERE {MAY_CONFLICT} AND key >= ? ORDER BY key",
        (start,),
    ).fetchall()
    interim = read_interim(connection)
    query = "SELECT key, id FROM node WHERE id = ? AND key >= ?"
    mixed = (
        row for each in interim for row in connection.execute(query, (each, start))
    )
    for name, number in sorted({*rows, *mixed}):
        is_asked = key in (None, name)
        if not is_asked and original_name(name) is None:
            continue
        node = _visible(connection, name)
        if node is None:
            continue
        if is_conflict_copy(node):
            original = original_of(connection, node)
            if is_asked or (original and original.key == key):
                sides = _disputed_values(original, node)
                authors = copy_authors(connection, original, node, disputed_names(node))
                yield OpenConflict(
                    node, COPY_ID, "copy", sides, original=original, authors=authors
                )
        if is_asked:
            yield from _recorded(connection, number, node, interim.get(number, {}))


def copies_with_originals(connection: apsw.Connection) -> list[tuple[Node, Node]]:
    """Pair each conflict copy with its original, if that still exists."""
    rows = connection.execute(
        f"SELECT {NODE_COLUMNS} FROM node WHERE {MAY_CONFLICT} AND key >= ''"
        f" AND +state = {VISIBLE} ORDER BY key"
    ).fetchall()
    copies = filter(is_conflict_copy, map(to_node, rows))
    return [(e, original) for e in copies if (original := original_of(connection, e))]


def moved_with_conflicts(connection: apsw.Connection) -> list[Node]:
    """Return the conflicted notes and copies this device moved to another space."""
    rows = connection.execute(
        f"SELECT {NODE_COLUMNS} FROM node WHERE {MAY_CONFLICT} AND key >= ''"
        f" AND +state = {TRASHED} AND +changed_by = {OWN_DEVICE}"
    )
    return [node for node in map(to_node, rows) if moved_to(node) is not None]


def original_of(connection: apsw.Connection, copy: Node) -> Node | None:
    """Return the visible original of a conflict copy, or None."""
    origin = origin_of(copy)
    by_key = _visible(connection, original_name(copy.key) or "")
    if origin is None:
        return by_key
    # A copy that came from another space may have the key of another folder's note.
    other = origin_of(by_key) if by_key else None
    is_foreign = other is not None and other.source != origin.source
    if by_key and copy.type == OTHER_VERSION and not is_foreign:
        return by_key
    return read_item_node(connection, origin.source, original_name(origin.item) or "")


def disputed_names(copy: Node) -> list[str]:
    """Return a conflict copy's disputed properties; none for a whole-note copy."""
    names = copy.metadata.get(DISPUTED)
    return [e for e in names if isinstance(e, str)] if isinstance(names, list) else []


def disputed_fields(copy: Node) -> dict[str, str]:
    """Return a conflict copy's side of a disputed label, type or network."""
    values = {field: copy.metadata.get(name) for name, field in FIELDS.items()}
    return {field: each for field, each in values.items() if isinstance(each, str)}


def _disputed_values(original: Node | None, copy: Node) -> tuple[str, str] | None:
    if original is None or not (names := disputed_names(copy)):
        return None
    one, two = (
        "".join(property_text(FIELDS.get(e, e), values.get(e)) for e in names)
        for values in (with_fields(original), with_fields(copy) | copy.metadata)
    )
    return one, two


def _visible(connection: apsw.Connection, key: str) -> Node | None:
    row = connection.execute(
        f"SELECT {NODE_COLUMNS} FROM node WHERE key = ? AND state = {VISIBLE}", (key,)
    ).fetchone()
    return None if row is None else to_node(row)


def _recorded(
    connection: apsw.Connection, number: int, node: Node, interim: Metadata
) -> Iterator[OpenConflict]:
    records = records_in(interim | node.metadata)
    if not records:
        return
    text = load_text(connection, number)
    found = open_conflicts(records, text=text, front=front_of(node))
    order = {
        n: (records[n].part, e.start, -len(e.passage), n) for n, e in found.items()
    }
    ends, offered = {"front": -1, "text": -1}, set[str]()
    for name in sorted(found, key=order.__getitem__):
        (start, passage, sides, authors), record = found[name], records[name]
        # With three versions, one conflict is a side of another, which comes first.
        # But a line of a stale save may stand in the inner conflict alone.
        lines = {line for each in (passage, *sides) for line in each.splitlines()}
        if start + len(passage) > ends[record.part]:
            ends[record.part], offered = start + len(passage), set()
        elif lines <= offered:
            continue
        offered |= lines
        start += len(passage) - len(passage.lstrip("\r\n"))
        line = text.count("\n", 0, start) + 1 if record.part == "text" else None
        identity = name.removeprefix(CONFLICT)
        yield OpenConflict(
            node, identity, record.kind, sides, passage, line, authors=authors
        )
