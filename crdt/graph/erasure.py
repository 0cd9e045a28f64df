"""Computes which entries an erasure deletes and writes.

An erasure is an ordinary Yjs update, so it deletes only what its author knew. Its
*marker* is an entry that tells other devices to scrub their copies. Specification:
docs/protocol/shard.md.
"""

from collections.abc import Mapping
from typing import Final

import msgspec

from crdt.graph.ancestry import ancestry_to_keep
from crdt.graph.derived import without_mark
from crdt.graph.origin import (
    CONFLICT,
    MOVED,
    ORIGIN,
    PROGRAM,
    Origin,
    as_become,
    as_erased,
    became,
    incarnations,
    is_erased,
    moved_to,
    origin_of,
)
from crdt.graph.records import Metadata, Node, is_same
from crdt.graph.schema import (
    SEPARATOR,
    TOMBSTONE,
    Entries,
    fold_edge,
    fold_node,
    new_edge_value,
    new_node_entry,
    next_version,
    node_changes,
    version_stamp,
)
from crdt.graph.shard_content import EdgePlace
from crdt.graph.spelled_names import is_property_entry
from crdt.ids import NodeKey

ERASED_LABEL: Final = "(erased)"
MARKER: Final = "x."
"""Prefix of the entry suffixes of erasure markers."""
NO_SCRUB: Final = "none"
PLAIN_MARKER: Final = f'[0,0,"{NO_SCRUB}"]'
"""An erasure marker that requests no scrub, and only flags its shard as erased from."""
_OF_HANDOVERS: Final = ("h.", "g.", "j")
_METADATA: Final = "m."
_INCARNATIONS: Final = f"{PROGRAM}incarnations"


def last_incarnations(node: Node) -> tuple[str, ...]:
    """Return the `incarnations` of a node; of an erased one, those from before.

    A device may notice only after the erasure that the note's file has moved.
    """
    match node.metadata.get(_INCARNATIONS):
        case [_, *_] as tags if is_erased(node):
            return (*map(str, tags),)
        case _:
            return incarnations(node)


def erased_entries(
    node: Node, held: Entries, *, client: int, now_ms: int, written: int, expired: bool
) -> Entries:
    """Return all entries of a node after its erasure: a blank node in the trash.

    `written` counts the characters ever written into its body. A node that `expired` in
    the trash keeps the pointer to its successor, as it can no longer be edited.
    """
    metadata: Metadata = {}
    label, origin, heir = ERASED_LABEL, origin_of(node), became(node)
    if expired and heir is not None:
        metadata = as_become(metadata, heir)
    if moved_to(node) is not None:
        metadata[MOVED] = True  # so a returning file is not taken for a stale copy
    if not expired and origin is not None:
        # A concurrent edit brings the note back, and then it needs its file.
        label = origin.item.rpartition("/")[2].removesuffix(".md")[:255] or label
        metadata[ORIGIN] = msgspec.to_builtins(Origin(origin.source, origin.item))
        metadata |= ancestry_to_keep(node)  # the shared note may outlive this one
        metadata[_INCARNATIONS] = [*last_incarnations(node)]
    blank = msgspec.structs.replace(
        node,
        label=label,
        metadata=as_erased(metadata),
        version=next_version(node.version),
        deleted_ms=None,
    )
    deleted_ms = node.deleted_ms if expired else max(node.updated_ms, now_ms)
    deleted = msgspec.structs.replace(blank, deleted_ms=deleted_ms)
    kept = {s: v for s, v in held.items() if expired and s.startswith(_OF_HANDOVERS)}
    return {
        **kept,
        **dict([new_node_entry(blank, client)]),
        **node_changes(blank, deleted, written),
        **_marker(blank, held, client, "expired" if expired else "node"),
    }


def present_entries(node: Node, held: Entries, client: int) -> Entries:
    """Return a visible node's entries with all superseded values erased."""
    # A conflict record can hold lines that the note has lost.
    shown = {n: each for n, each in node.metadata.items() if not n.startswith(CONFLICT)}
    node = msgspec.structs.replace(node, metadata=shown)
    kept = {
        suffix: value
        for suffix, value in held.items()
        if not suffix.startswith(("@", MARKER))
        and not _is_hidden(suffix, node.metadata)
        and not (suffix.startswith(TOMBSTONE) and suffix != TOMBSTONE)
    }
    base = dict([new_node_entry(node, client)])
    return kept | base | _marker(node, held, client, "versions")


def without_first_values(key: NodeKey, held: Entries, client: int) -> Entries:
    """Return equivalent entries for a node, without its superseded values.

    This is no erasure: it has no marker, and every device keeps its history.
    """
    node = fold_node(key, held) if len(held) > 1 else None
    if node is None:
        return held
    bases = (fold_node(key, {s: v}) for s, v in held.items() if s.startswith("@"))
    overlays = {s: v for s, v in held.items() if not s.startswith("@")}
    shown = {s: v for s, v in overlays.items() if not _is_past(s, node.metadata)}
    if shown == overlays and all(_is_part_of(each, node) for each in bases if each):
        return held
    base = dict([new_node_entry(node, client)])
    # The dropped overlays may have given the node its time and version.
    fewer = shown | base, shown | base | version_stamp(node)
    return next((e for e in fewer if fold_node(key, e) == node), overlays | base)


def _is_past(suffix: str, metadata: Metadata) -> bool:
    """Whether an overlay tells only of a value that the node has lost."""
    is_removal = is_property_entry(suffix) and not suffix.startswith(_METADATA)
    return is_removal or _is_hidden(suffix, metadata)


def _is_part_of(base: Node, node: Node) -> bool:
    return base.label == node.label and all(
        name in node.metadata and is_same(value, node.metadata[name])
        for name, value in base.metadata.items()
    )


def present_edge_entries(place: EdgePlace, held: Entries) -> Entries:
    """Return the entries of an edge without any metadata that it does not show."""
    edge, first = fold_edge(*place, held), fold_edge(*place, {"": held.get("", "")})
    if edge is None or first is None or len(held) == 1:
        return held
    has_values = without_mark(edge.metadata) or without_mark(first.metadata)
    if not has_values and not any(each.startswith(_METADATA) for each in held):
        return held
    if edge.is_deleted:
        return {}
    kept = {s: v for s, v in held.items() if not _is_hidden(s, edge.metadata)}
    return kept | {"": new_edge_value(edge)}


def marked_kind(entries: Mapping[str, str], suffix: str) -> str:
    """Return the kind of erasure that a marker records; empty if it is invalid."""
    try:
        return _decode_marker(entries.get(suffix, ""))[2]
    except msgspec.DecodeError, UnicodeError:
        return ""


def erased_among(node: Node, held: Entries, late: Entries) -> set[str]:
    """Return the suffixes of the `late` entries of a node, or of one of its edges, that
    an erasure has deleted. `held` are the node's present entries.

    That is the node's first base, and if all of it was erased, the changes up to then.
    """
    kinds = {e: marked_kind(held, e) for e in held if e.startswith(MARKER)}
    if {*kinds.values()} <= {NO_SCRUB, ""}:
        return set()
    whole = (e for e, kind in kinds.items() if kind in ("node", "expired"))
    until_ms = max((_decode_marker(held[each])[0] for each in whole), default=-1)
    times = {suffix: msgspec.json.decode(value)[0] for suffix, value in late.items()}
    return {
        suffix
        for suffix, ms in times.items()
        if (ms == node.created_ms if suffix.startswith("@") else ms <= until_ms)
    }


def may_have_marker(update: bytes) -> bool:
    """Whether an update of a shard may create a marker; it is not parsed."""
    return (SEPARATOR + MARKER).encode() in update


def _marker(node: Node, held: Entries, client: int, kind: str) -> Entries:
    """Return a marker with a new suffix. It changes neither time nor version."""
    counts = (each.split(".")[1] for each in held if each.startswith(MARKER))
    count = max((int(n) for n in counts if n.isdecimal() and len(n) < 16), default=0)
    value = msgspec.json.encode((node.updated_ms, node.version, kind)).decode()
    return {f"{MARKER}{count + 1}.{client % 0x1000000:x}": value}


def _is_hidden(suffix: str, metadata: Metadata) -> bool:
    name = suffix.removeprefix(_METADATA)
    return suffix.startswith(_METADATA) and name not in metadata


_decode_marker: Final = msgspec.json.Decoder(tuple[int, int, str]).decode
