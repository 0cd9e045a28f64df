"""Queries a node's history and its earlier versions."""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence, Set
from typing import Final, Literal

import apsw
import msgspec

from crdt.errors import NotFoundError
from crdt.graph.derived import DERIVED_MARK
from crdt.graph.origin import has_outlived_erasure, is_erased, shown_metadata
from crdt.graph.records import Node, is_same
from crdt.ids import DeviceId
from crdt.index.adjacency import PRESENT
from crdt.index.graph_index import GraphIndex
from crdt.read_model.past.node_past import (
    Before,
    EdgeBefore,
    FieldsBefore,
    NodeChange,
    changes_of,
    fields_of,
    made_in,
    replaced_since,
)
from crdt.read_model.rows import read_edge, read_node
from crdt.store.bodies import load_text
from crdt.store.devices import OWN_DEVICE, device_ids
from crdt.store.erasures import ErasureKind, read_pending
from crdt.yjs.text_difference import difference
from fractality_client.messages import Message

CREATION: Final = 0
"""Id of the history entry for a node's creation."""
_MAX_EXCERPT: Final = 80
"""Maximum characters of a text excerpt in a history entry."""
_MAX_PARTS: Final = 8
_MAX_COMPARED: Final = 2_000_000
"""Maximum characters of earlier texts to diff for one page of a history."""
_HASH: Final = re.compile("[0-9a-f]{64}")


class TextExcerpt(msgspec.Struct, frozen=True):
    """The beginnings of the text that a change removed and added."""

    removed: str
    added: str


class HistoryEntry(msgspec.Struct, frozen=True):
    """One change of a node."""

    id: int
    """The version with this id is the node before the change."""
    time_ms: int
    device: DeviceId | Literal["local"] | None
    """The device that made the change; None if unknown."""
    changed: Sequence[str]
    """`created`, `deleted`, `restored`, `label`, `type`, `network`, `metadata`, `body`
    or `edges`."""
    is_lost: bool
    """Whether it replaced an edit of this device that was made at the same time."""
    text: TextExcerpt | None = None
    """What it changed in the text, unless the texts are too long to compare."""
    former_file: str | None = None
    """The hash of the attachment that the node described before the change."""


class NodeVersion(msgspec.Struct, frozen=True):
    """A node as it once was."""

    fields: FieldsBefore
    text: str
    edges: Sequence[EdgeBefore]
    """The node's outgoing edges at that time."""


def read_entries(
    connection: apsw.Connection,
    number: int,
    *,
    before: int,
    limit: int,
    may_read: Callable[[FieldsBefore], bool],
    ignored_edges: Set[int] = frozenset(),
) -> list[HistoryEntry]:
    """Return the last changes of a node with ids below `before`, the latest first.

    Text excerpts come only from versions whose fields pass `may_read`. `ignored_edges`
    has the ids of changes whose edges do not count.
    """
    node = read_node(connection, number)
    changes = _shown_changes(connection, number, node)
    entries = _entries(connection, number, node, changes, ignored_edges)
    page = [entry for entry in entries if entry.id < before][:limit]
    if node is None or not any("body" in entry.changed for entry in page):
        return page
    text = load_text(connection, number)
    wanted = {entry.id for entry in page}
    texts = _excerpts(changes, text, fields_of(node), wanted, may_read)
    return [msgspec.structs.replace(entry, text=texts.get(entry.id)) for entry in page]


def derived_changes(
    connection: apsw.Connection, index: GraphIndex, number: int
) -> set[int]:
    """Return the ids of the changes of a node that touched no edge but derived ones."""
    node = read_node(connection, number)
    present = () if node is None else _edges(connection, index, node)
    after = {(each.type, each.target): each for each in present}
    found = set[int]()
    for change in changes_of(connection, number):
        before = {(each.type, each.target): each for each in change.before.edges}
        touched = [*before.values(), *(after[each] for each in before if each in after)]
        if all(DERIVED_MARK in each.metadata for each in touched if each.is_present):
            found.add(change.id)
        after |= before
    return found


def read_trashed(connection: apsw.Connection, number: int) -> tuple[Node, str]:
    """Return a deleted node and its text, unless it was erased."""
    node, pending = read_node(connection, number), read_pending(connection, number)
    is_pending = pending is not None and pending.kind is not ErasureKind.VERSIONS
    if node is None or node.deleted_ms is None or is_pending or is_erased(node):
        raise NotFoundError(Message("trash.gone", "That is not in the trash."))
    return node, load_text(connection, number)


def _shown_changes(
    connection: apsw.Connection, number: int, node: Node | None
) -> list[NodeChange]:
    """Return the changes of a node without those that wait to be scrubbed.

    If a concurrent edit revived an erased node, all are shown, as the edit's context.
    """
    changes, pending = changes_of(connection, number), read_pending(connection, number)
    if pending is None or node is None:
        return changes
    if has_outlived_erasure(node) and pending.kind is not ErasureKind.VERSIONS:
        return changes
    last = pending.last_change
    return [each for each in changes if last is not None and each.id > last]


def _entries(
    connection: apsw.Connection,
    number: int,
    node: Node | None,
    changes: Iterable[NodeChange],
    ignored_edges: Set[int],
) -> list[HistoryEntry]:
    """Return a node's history entries, without text excerpts."""
    devices: dict[int, DeviceId | Literal["local"]] = {OWN_DEVICE: "local"}
    devices.update(device_ids(connection))
    after = None if node is None else fields_of(node)
    entries: list[HistoryEntry] = []
    for change in changes:
        changed = _changed(change.before, after)
        if change.id in ignored_edges:
            changed = [each for each in changed if each != "edges"]
        after = change.before.fields or after
        device = devices.get(change.device)
        if changed:  # otherwise only reserved metadata changed
            file = None if change.before.was_absent else _file_in(after)
            entries.append(
                HistoryEntry(
                    change.id,
                    change.time_ms,
                    device,
                    changed,
                    change.is_lost,
                    None,
                    file,
                )
            )
    if node is not None and not (entries and "created" in entries[-1].changed):
        made = made_in(connection, number)
        device = None if made is None else devices.get(made)
        entries.append(
            HistoryEntry(CREATION, node.created_ms, device, ("created",), is_lost=False)
        )
    return entries


def _file_in(fields: FieldsBefore | None) -> str | None:
    file = fields.metadata.get("file") if fields and fields.type == "file" else None
    digest = file.get("hash") if isinstance(file, dict) else None
    return digest if isinstance(digest, str) and _HASH.fullmatch(digest) else None


def _excerpts(
    changes: Iterable[NodeChange],
    text: str,
    fields: FieldsBefore,
    wanted: Set[int],
    may_read: Callable[[FieldsBefore], bool],
) -> dict[int, TextExcerpt]:
    """Return excerpts of the text edits of the `wanted` changes, by change id.

    `text` and `fields` are the present ones.
    """
    found: dict[int, TextExcerpt] = {}
    room = _MAX_COMPARED
    for change in changes:
        earlier = change.before.fields or fields
        if change.before.text is not None:
            if change.id in wanted and may_read(earlier) and may_read(fields):
                room -= len(change.before.text) + len(text)
                if room < 0:
                    break
                found[change.id] = excerpt(change.before.text, text)
            text = change.before.text
        fields = earlier
    return found


def excerpt(before: str, after: str) -> TextExcerpt:
    """Return the beginnings of what an edit of a text removed and added."""
    changes = difference(before, after)[:_MAX_PARTS]
    return TextExcerpt(
        _beginning(before[each.start : each.end] for each in changes),
        _beginning(each.text for each in changes),
    )


def _beginning(parts: Iterable[str]) -> str:
    """Join text fragments with ellipses into one line, cut to the excerpt length."""
    lines = (" ".join(part[: 2 * _MAX_EXCERPT].split()) for part in parts)
    whole = " … ".join(filter(None, lines))
    return whole if len(whole) <= _MAX_EXCERPT else f"{whole[: _MAX_EXCERPT - 1]}…"


def read_version(
    connection: apsw.Connection, index: GraphIndex, number: int, change: int
) -> NodeVersion:
    """Return a node as it was before a change, or raise `NotFoundError`."""
    node = read_node(connection, number)
    known = {each.id for each in _shown_changes(connection, number, node)}
    before = replaced_since(connection, number, change)
    if node is None or change not in known or before.was_absent:
        message = Message(
            "version.not_found",
            "There is no such version of this note, or it is not kept any more.",
        )
        raise NotFoundError(message)
    edges = {(each.type, each.target): each for each in _edges(connection, index, node)}
    edges |= {(each.type, each.target): each for each in before.edges}
    text = before.text
    if text is None:
        text = load_text(connection, number)
    return NodeVersion(
        before.fields or fields_of(node),
        text,
        [edge for edge in edges.values() if edge.is_present],
    )


def _edges(
    connection: apsw.Connection, index: GraphIndex, node: Node
) -> Iterator[EdgeBefore]:
    """Yield the edges that begin at a node now."""
    for number in index.edges.outgoing(index.keys.number(node.key)):
        edge = read_edge(connection, index, number)
        if edge is not None and index.edges.states[number] == PRESENT:
            yield EdgeBefore(
                edge.type, edge.target, edge.weight, edge.metadata, is_present=True
            )


def _changed(before: Before, after: FieldsBefore | None) -> Sequence[str]:
    """Return the names of what a change replaced."""
    names: list[str] = []
    if before.was_absent:
        names.append("created")
    if before.fields is not None and after is not None:
        if before.fields.is_deleted != after.is_deleted:
            names.append("deleted" if after.is_deleted else "restored")
        names += (
            name
            for name in ("label", "type", "network")
            if getattr(before.fields, name) != getattr(after, name)
        )
        metadata = shown_metadata(before.fields.metadata)
        if not is_same(metadata, shown_metadata(after.metadata)):
            names.append("metadata")
    if before.text is not None:
        names.append("body")
    if before.edges:
        names.append("edges")
    return names
