"""Maps nodes and edges to entries of a shard, and merges entries back into them.

Each entry is a last-writer-wins register. Rules of this file:
1. A value is a JSON array in a string. This takes little memory, keeps integers exact,
   and avoids nested Yjs types.
2. Every device reads the same entries in the same way and without errors: an entry that
   does not decode counts as absent.
3. `fold_node` and `fold_edge` read the entries of a change back as exactly the record
   that the change was computed from.

Map `n`, per node:   KEY 0x1F @CLIENT    base, one per creating device, never changed
                     KEY 0x1F FIELD      one changed field: label, type, network
                     KEY 0x1F m.NAME     one metadata name
                     KEY 0x1F r.HASH.NAME    a name has lost the value with HASH
                     KEY 0x1F !HASH      tombstone: one for each deletion
                     KEY 0x1F !          says that it was restored
                     KEY 0x1F b.DEVICE   when a device changed the body
                     KEY 0x1F v          the time and version of dropped overlays
Map `e`, per edge:   SOURCE 0x1F eID [0x1F w | m.NAME | r.HASH.NAME | !HASH | !]

A base is [created ms, ...fields]. All other entries, the overlays, are [ms, version,
value]. What deletes also says what it deletes: a tombstone has a hash of the fields,
and each value that a metadata name loses has an entry of its own. So an edit outlives a
deletion whose author did not know of it. Specification: docs/protocol/shard.md.
"""

import hashlib
from base64 import urlsafe_b64encode
from collections import Counter
from collections.abc import Callable, Mapping
from functools import cache, lru_cache
from typing import Any, Final

import msgspec

from crdt.graph.records import (
    DEFAULT_EDGE_TYPE,
    DEFAULT_NETWORK,
    DEFAULT_NODE_TYPE,
    Edge,
    Metadata,
    Node,
    is_shallow,
)
from crdt.ids import MAX_LABEL_BYTES, DeviceId, EdgeId, NodeKey, edge_id, is_key

SEPARATOR: Final = "\x1f"
_METADATA: Final = "m."
_REMOVAL: Final = "r."
TOMBSTONE: Final = "!"
WITHHELD: Final = ".fractality/withheld"
"""Metadata name: the time since which a node is in the trash, whatever is edited."""
_WEIGHT: Final = "w"
_BODY: Final = "b"
_VERSION: Final = "v"
_HASH_BYTES: Final = 9
_REMOVED_NAME_AT: Final = len(_REMOVAL) + _HASH_BYTES * 4 // 3 + 1
"""Where the name begins in the suffix of a removal: after the hash and a full stop."""
_CLIENT_CHARACTERS: Final = 10
"""Base64 of the 7 bytes of a client id, without padding."""
MAX_TIME_MS: Final = 253_402_300_799_999
"""The end of the year 9999: the last instant that RFC 3339 can express."""
MAX_VERSION: Final = 2**53
"""Versions stay below it, because JavaScript cannot represent all larger integers."""

_LAST_VERSION: Final = MAX_VERSION - 1
"""At this version, later changes can no longer be ordered."""

type Entries = dict[str, str]
"""Values of one node or edge by suffix: the part of the map key after its prefix."""


class _NodeBase(msgspec.Struct, array_like=True, frozen=True, omit_defaults=True):
    created_ms: int
    label: str
    type: str = DEFAULT_NODE_TYPE
    network: str = DEFAULT_NETWORK
    metadata: Metadata = {}


class _EdgeBase(msgspec.Struct, array_like=True, frozen=True):
    created_ms: int
    target: str
    type: str = DEFAULT_EDGE_TYPE
    weight: float = 1.0
    metadata: Metadata = {}


class _Stamped(msgspec.Struct, array_like=True, frozen=True):
    time_ms: int
    version: int
    value: Any = msgspec.UNSET


class _Tombstone(msgspec.Struct, array_like=True, frozen=True):
    time_ms: int
    version: int
    value: Any
    fields: str = ""
    """A hash of the editable fields at the time of deletion; empty if unknown."""
    written: int = 0
    """How many characters had ever been written into the body, and how many edges had
    begun at the node."""


class EdgeTimes(msgspec.Struct, frozen=True):
    """When an edge was made and deleted, by the clocks of the devices that did it."""

    made_ms: int
    """When the edge was last created or restored."""
    revived_ms: int | None
    """When the edge was restored after a deletion, or None."""
    deleted_ms: frozenset[int]


_encode = msgspec.json.Encoder().encode
_decode_node = msgspec.json.Decoder(_NodeBase, strict=True).decode
_decode_edge = msgspec.json.Decoder(_EdgeBase, strict=True).decode
_encode_sorted = msgspec.json.Encoder(order="deterministic").encode
_decode_tombstone = msgspec.json.Decoder(_Tombstone, strict=True).decode
_decode_stamped = msgspec.json.Decoder(_Stamped, strict=True).decode


def next_version(version: int) -> int:
    """Return the next version, but at most the largest that readers accept."""
    return min(version + 1, _LAST_VERSION)


def node_prefix(key: NodeKey) -> str:
    """Return the prefix of all entries of a node in map `n`."""
    return key + SEPARATOR


def edge_prefix(source: NodeKey, identity: EdgeId) -> str:
    """Return the key of an edge's base in map `e`. Keys of overlays start with it."""
    return f"{source}{SEPARATOR}e{identity}"


def new_node_entry(node: Node, client_id: int) -> tuple[str, str]:
    """Return the suffix and value of a new node's base."""
    base = _NodeBase(
        node.created_ms, node.label, node.type, node.network, node.metadata
    )
    return _base_suffix(client_id), _encode(base).decode()


def created_entries(node: Node, client_id: int) -> Entries:
    """Return all entries of a node that is made with its time and its version."""
    entries = dict((new_node_entry(node, client_id),))
    if node.updated_ms != node.created_ms or node.version != 1:
        entries |= node_restamp(node)
    return entries


@lru_cache(maxsize=16)
def _base_suffix(client_id: int) -> str:
    client = urlsafe_b64encode(client_id.to_bytes(7))[:_CLIENT_CHARACTERS]
    return f"@{client.decode()}"


def is_later(value: str, held: str) -> bool:
    """Whether the entry `value` is a later change of a field than the entry `held`."""
    change, other = _overlay(value), _overlay(held)
    if change is None:
        return False  # a base is never changed
    return other is None or (change.version, change.time_ms) > (
        other.version,
        other.time_ms,
    )


def new_edge_value(edge: Edge) -> str:
    """Return the value of a new edge's base."""
    base = _EdgeBase(
        edge.created_ms, edge.target, edge.type, edge.weight, edge.metadata
    )
    return _encode(base).decode()


def node_changes(before: Node, after: Node, written: int = 0) -> Entries:
    """Return the entries that turn `before` into `after`.

    They carry the time and version of `after`. `written` is how many characters were
    ever written into its body, and how many edges ever began at it. It is needed only
    if `after` is deleted.
    """
    stamp = (after.updated_ms, after.version)
    entries = {
        field: _stamped(*stamp, new)
        for field, old, new in (
            ("label", before.label, after.label),
            ("type", before.type, after.type),
            ("network", before.network, after.network),
        )
        if old != new
    }
    entries |= _metadata_changes(before.metadata, after.metadata, stamp)
    is_moved = before.deleted_ms != after.deleted_ms
    if after.deleted_ms is not None and (entries or is_moved):
        stamp = after.deleted_ms, after.version
        entries |= _tombstone(*stamp, _node_fields(after), written)
    elif is_moved:
        entries[TOMBSTONE] = _stamped(*stamp, value=False)
    return entries


def node_restamp(node: Node) -> Entries:
    """Return an entry that changes nothing but an imported node's time and version."""
    return {"label": _stamped(node.updated_ms, node.version, node.label)}


def body_stamp(
    node: Node, device: DeviceId | None = None, saved_ms: int = 0
) -> Entries:
    """Return the entry that says that the body of a node was changed, and by whom.

    It has the time and version of the node after the change. `saved_ms` is when the
    note's file was saved, if the daemon read it only later.
    """
    stamp = node.updated_ms, node.version, *([saved_ms] if saved_ms else ())
    return {_body_suffix(device): _encode(stamp).decode()}


def edited_ms(entries: Mapping[str, str], device: DeviceId | None) -> int:
    """Return when a device last changed the body of a node, 0 if that is unknown.

    None stands for the entry that names no device.
    """
    stamp = _overlay(entries.get(_body_suffix(device), ""))
    if stamp is None:
        return 0
    is_saved = isinstance(stamp.value, int) and 0 < stamp.value < stamp.time_ms
    return int(stamp.value) if is_saved else stamp.time_ms


def _body_suffix(device: DeviceId | None) -> str:
    return f"{_BODY}.{urlsafe_b64encode(device[:6]).decode()}" if device else _BODY


def edge_restamp(edge: Edge) -> Entries:
    """Return an entry that changes nothing but an imported edge's version."""
    return {_WEIGHT: _stamped(edge.created_ms, edge.version, edge.weight)}


def edge_changes(before: Edge, after: Edge, now_ms: int) -> Entries:
    """Return the entries that turn `before` into `after` at `now_ms`."""
    stamp = (now_ms, after.version)
    entries = _metadata_changes(before.metadata, after.metadata, stamp)
    if before.weight != after.weight:
        entries[_WEIGHT] = _stamped(*stamp, after.weight)
    if after.is_deleted and (entries or not before.is_deleted):
        entries |= _tombstone(*stamp, _edge_fields(after))
    elif before.is_deleted and not after.is_deleted:
        entries[TOMBSTONE] = _stamped(*stamp, value=False)
    return entries


def fold_node(
    key: NodeKey,
    entries: Mapping[str, str],
    written: Callable[[], int] = lambda: 0,
    edges: Callable[[], Counter[NodeKey]] = Counter,
) -> Node | None:
    """Merge the entries of a node, or return None if it has no base.

    `written` returns how many characters were ever written into its body, and `edges`
    how many edges ever began at each node. They are called only for a node that
    somebody deleted.

    Bases merge in the order (created, suffix): the latest wins for each field and
    each metadata name. Overlays win over all bases.
    """
    if len(entries) == 1:
        ((suffix, value),) = entries.items()
        lone = _decoded(_decode_node, value) if suffix.startswith("@") else None
        if lone is None or not _is_sound(lone.created_ms, lone.label):
            return None
        content = lone.label, lone.type, lone.metadata, lone.network
        return _if_withheld(Node(key, *content, lone.created_ms, lone.created_ms, 1))
    bases, overlays = _bases_and_overlays(entries)
    if not bases:
        return None
    newest = bases[-1][2]
    metadata: Metadata = {}
    for _, _, base in bases:
        metadata |= base.metadata
    fields = {"label": newest.label, "type": newest.type, "network": newest.network}
    for suffix, overlay in overlays.items():
        if suffix in fields and _is_sound(overlay.time_ms, overlay.value):
            fields[suffix] = overlay.value
    node = Node(
        key=key,
        label=fields["label"],
        type=fields["type"],
        network=fields["network"],
        metadata=_fold_metadata(metadata, overlays),
        created_ms=bases[0][0],
        updated_ms=max(bases[0][0], *(o.time_ms for o in overlays.values()), 0),
        version=max(1, *(o.version for o in overlays.values()), 0),
    )
    place = entries, overlays, _node_fields(node)
    deleted_ms = _deleted_ms(*place, written, lambda: edges()[key])
    if deleted_ms is None:
        return _if_withheld(node)
    return msgspec.structs.replace(node, deleted_ms=deleted_ms)


def _if_withheld(node: Node) -> Node:
    """Return a node in the trash if it is withheld, else as it is."""
    since_ms = node.metadata.get(WITHHELD)
    if isinstance(since_ms, int) and 0 <= since_ms <= MAX_TIME_MS:
        return msgspec.structs.replace(node, deleted_ms=int(since_ms))
    return node


def is_edit_entry(suffix: str) -> bool:
    """Whether an entry of a node records an edit or a restore."""
    kind = suffix.partition(".")[0]
    return kind in {"label", "type", "network", "m", "r", _BODY, TOMBSTONE}


def metadata_name(suffix: str) -> str | None:
    """Return the metadata name that an overlay changes or removes, if it does."""
    if suffix.startswith(_REMOVAL):
        return suffix[_REMOVED_NAME_AT:]
    return suffix.removeprefix(_METADATA) if suffix.startswith(_METADATA) else None


def version_stamp(node: Node) -> Entries:
    """Return an entry that only gives a node its time and version."""
    return {_VERSION: _encode((node.updated_ms, node.version)).decode()}


def stamp_of(value: str) -> tuple[int, int] | None:
    """Return the time and version of an overlay, None if it is invalid."""
    overlay = _overlay(value)
    return None if overlay is None else (overlay.time_ms, overlay.version)


def written_metadata(entries: Mapping[str, str]) -> Metadata:
    """Return the last value that each name was changed to, even if it was removed."""
    return {
        suffix.removeprefix(_METADATA): overlay.value
        for suffix, value in entries.items()
        if suffix.startswith(_METADATA) and (overlay := _overlay(value)) is not None
    }


def _bases_and_overlays(
    entries: Mapping[str, str],
) -> tuple[list[tuple[int, str, _NodeBase]], dict[str, _Stamped]]:
    """Return the valid entries of a node: (created, suffix, base), and overlays."""
    bases: list[tuple[int, str, _NodeBase]] = []
    overlays: dict[str, _Stamped] = {}
    for suffix, value in entries.items():
        if suffix.startswith("@"):
            base = _decoded(_decode_node, value)
            if base is not None and _is_sound(base.created_ms, base.label):
                bases.append((base.created_ms, suffix, base))
        elif (overlay := _overlay(value)) is not None:
            overlays[suffix] = overlay
    bases.sort(key=lambda item: item[:2])
    return bases, overlays


def _deleted_ms(
    entries: Mapping[str, str],
    overlays: Mapping[str, _Stamped],
    fields: object,
    written: Callable[[], int] = lambda: 0,
    edges: Callable[[], int] = lambda: 0,
) -> int | None:
    """Return when a node or edge with these fields was deleted, None if it was not.

    A deletion covers only the state that its author knew, so a concurrent edit wins.
    `written` and `edges` count the characters and edges that a node ever had.
    """
    found = [
        suffix
        for suffix, overlay in overlays.items()
        if suffix.startswith(TOMBSTONE) and overlay.value is True
    ]
    if not found:
        return None
    version = max(overlay.version for overlay in overlays.values())
    state, written, edges = _hash(fields), cache(written), cache(edges)

    def counts(suffix: str) -> bool:
        deleted = _decoded(_decode_tombstone, entries[suffix])
        if deleted is None or not deleted.fields:
            return suffix == TOMBSTONE  # this form counts no edges
        if suffix != TOMBSTONE and deleted.version == _LAST_VERSION:
            return False  # nothing could outlive it
        return (
            deleted.version >= version
            and deleted.fields == state
            and deleted.written >= written() + (edges() if suffix != TOMBSTONE else 0)
        )

    return max((overlays[each].time_ms for each in found if counts(each)), default=None)


def is_restored(entries: Mapping[str, str]) -> bool:
    """Whether a node was taken out of the trash since it was last put there."""
    found = (
        _overlay(e) for suffix, e in entries.items() if suffix.startswith(TOMBSTONE)
    )
    last = max(filter(None, found), key=lambda each: each.version, default=None)
    return last is not None and last.value is False


def overridden_deletion(
    entries: Mapping[str, str], deleted: Node, written: int
) -> int | None:
    """Return when a node with the fields of `deleted` was deleted, if nobody has since
    restored it, and its body and edges still add up to `written`.
    """
    restore = _overlay(entries.get(TOMBSTONE, ""))
    found = (
        _decoded(_decode_tombstone, value)
        for suffix, value in entries.items()
        if suffix.startswith(TOMBSTONE) and suffix != TOMBSTONE
    )
    state = _hash(_node_fields(deleted))
    times = (
        each.time_ms
        for each in filter(None, found)
        if each.fields == state and each.written >= written
        if restore is None or restore.version < each.version
    )
    return max(times, default=None)


def _tombstone(time_ms: int, version: int, fields: object, written: int = 0) -> Entries:
    """Return the entry that deletes a node or edge with these fields."""
    state = _hash(fields)
    # Each tombstone gets its own suffix, so that concurrent deletions both count.
    is_last = version == _LAST_VERSION
    identity = "" if is_last else _hash((version, state, written))
    value = (time_ms, version, True, state, written)
    return {TOMBSTONE + identity: _encode(value).decode()}


def _node_fields(node: Node) -> object:
    return node.label, node.type, node.network, node.metadata


def _edge_fields(edge: Edge) -> object:
    return _weight(edge.weight, 1.0), edge.metadata


def _hash(value: object) -> str:
    digest = hashlib.sha256(_encode_sorted(value)).digest()
    return urlsafe_b64encode(digest[:_HASH_BYTES]).decode()


def fold_edge(
    source: NodeKey, identity: EdgeId, entries: Mapping[str, str]
) -> Edge | None:
    """Merge the entries of an edge, or return None if it has no valid base.

    The id computed from source, type and target of the base must equal `identity`.
    """
    base = _decoded(_decode_edge, entries.get("", ""))
    if base is None or not (
        _is_sound(base.created_ms, base.type) and is_key(base.target)
    ):
        return None
    target = NodeKey(base.target)
    if edge_id(source, base.type, target) != identity:
        return None
    weight = base.weight + 0.0  # as `_weight` returns it
    lone = Edge(
        identity, source, target, base.type, weight, base.metadata, base.created_ms, 1
    )
    return lone if len(entries) == 1 else _changed_edge(lone, entries)


def edge_times(edge: Edge, entries: Mapping[str, str]) -> EdgeTimes:
    """Return when an edge was created, restored and deleted, from its entries."""
    tombstones = [
        overlay
        for suffix, value in entries.items()
        if suffix.startswith(TOMBSTONE) and (overlay := _overlay(value)) is not None
    ]
    revived_ms = next((o.time_ms for o in tombstones if o.value is False), None)
    return EdgeTimes(
        edge.created_ms if revived_ms is None else revived_ms,
        revived_ms,
        frozenset(each.time_ms for each in tombstones if each.value is True),
    )


def _changed_edge(base: Edge, entries: Mapping[str, str]) -> Edge:
    """Return an edge with its overlay entries applied."""
    overlays = {
        suffix: overlay
        for suffix, value in entries.items()
        if suffix and (overlay := _overlay(value)) is not None
    }
    weight = base.weight
    if _WEIGHT in overlays:
        weight = _weight(overlays[_WEIGHT].value, weight)
    edge = msgspec.structs.replace(
        base,
        weight=weight,
        metadata=_fold_metadata(base.metadata, overlays),
        version=max(1, *(o.version for o in overlays.values()), 0),
    )
    is_deleted = _deleted_ms(entries, overlays, _edge_fields(edge)) is not None
    return msgspec.structs.replace(edge, is_deleted=is_deleted)


def _decoded[Decoded](decode: Callable[[str], Decoded], value: str) -> Decoded | None:
    if not is_shallow(value):
        return None
    try:
        return decode(value)
    except msgspec.MsgspecError, UnicodeError:
        return None


def _overlay(value: str) -> _Stamped | None:
    overlay = _decoded(_decode_stamped, value)
    if overlay is None or not _is_sound(overlay.time_ms, ""):
        return None
    return overlay if 0 <= overlay.version < MAX_VERSION else None


def _is_sound(time_ms: int, text: object) -> bool:
    return (
        0 <= time_ms <= MAX_TIME_MS
        and isinstance(text, str)
        and (
            len(text) * 4 <= MAX_LABEL_BYTES
            or len(text.encode(errors="replace")) <= MAX_LABEL_BYTES
        )
    )


def _weight(value: object, otherwise: float) -> float:
    """Return a weight in the form in which the read model returns it, without -0.0."""
    try:
        return float(value) + 0.0 if isinstance(value, int | float) else otherwise
    except OverflowError:
        return otherwise


def _stamped(time_ms: int, version: int, value: Any) -> str:
    return _encode((time_ms, version, value)).decode()


def _metadata_changes(
    before: Metadata, after: Metadata, stamp: tuple[int, int]
) -> Entries:
    changed = {
        _METADATA + name: _stamped(*stamp, value)
        for name, value in after.items()
        if name not in before or _encode(before[name]) != _encode(value)
    }
    is_last = stamp[1] == _LAST_VERSION
    removed = {
        _METADATA + name if is_last else _removal(name, value): _encode(stamp).decode()
        for name, value in before.items()
        if name not in after
    }
    return changed | removed


def _removal(name: str, value: object) -> str:
    """Return the entry suffix that records the removal of a metadata value."""
    return f"{_REMOVAL}{_hash(value)}.{name}"


def _fold_metadata(base: Metadata, overlays: Mapping[str, _Stamped]) -> Metadata:
    metadata = dict(base)
    for suffix, overlay in overlays.items():
        if not suffix.startswith(_METADATA):
            continue
        name = suffix.removeprefix(_METADATA)
        if overlay.value is msgspec.UNSET:
            metadata.pop(name, None)
        else:
            metadata[name] = overlay.value
    removals = (suffix for suffix in overlays if suffix.startswith(_REMOVAL))
    for name in {suffix[_REMOVED_NAME_AT:] for suffix in removals} & metadata.keys():
        removal = overlays.get(_removal(name, metadata[name]))
        change = overlays.get(_METADATA + name)
        version = 0 if change is None else change.version
        if removal is not None and version <= removal.version < _LAST_VERSION:
            del metadata[name]
    return metadata
