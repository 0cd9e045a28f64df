"""Stages the commands that create, change, delete and restore one node.

Deleting moves a node to the trash; a node outside the trash is called visible. Metadata
"of the program" are internal fields that Fractality maintains, such as a note's origin.
"""

from typing import Any

import msgspec

from crdt.errors import (
    InvalidError,
    NotFoundError,
)
from crdt.graph import limits
from crdt.graph.commands import (
    AddNode,
    DeleteNode,
    ImportNode,
    ImportWithOrigin,
    PatchNode,
    Pulse,
    PutNode,
    PutUnlisted,
    RestoreNode,
    Revive,
    SetAside,
    TrashMoved,
)
from crdt.graph.origin import (
    FORWARDED,
    MOVED,
    ORIGIN,
    as_returned,
    as_unused,
    as_used,
    forwarded_from,
    is_erased,
    is_personal_copy,
    is_unused,
    origin_of,
    program_metadata,
    shown_metadata,
)
from crdt.graph.records import (
    DEFAULT_NETWORK,
    UNLISTED,
    Metadata,
    Node,
    is_same,
    is_same_node,
)
from crdt.graph.schema import body_stamp, is_restored, next_version, node_changes
from crdt.ids import NodeKey, check_key
from crdt.merging.conflict_records import records_in
from crdt.merging.stored_fronts import front_of
from crdt.read_model.past.node_past import UNDO_REQUEST
from crdt.read_model.past.trash import expiry_ms
from crdt.read_model.rows import absence_of
from crdt.replica.commands.conflict_recording import keep_unsettled
from crdt.replica.commands.outcome import Outcome
from crdt.replica.commands.text_merging import forget_given_text
from crdt.replica.staging.write_batch import WriteBatch
from fractality_client.messages import Message


def put_node(
    batch: WriteBatch, command: PutNode | AddNode, own: Metadata | None = None
) -> Outcome:
    """Create or replace a node; `own` are internal metadata to add."""
    number = batch.index.keys.number(command.key)
    if isinstance(command, AddNode):
        if batch.is_visible(number):
            return Outcome(command.key, is_changed=False)
        present = batch.node(number)
        if present is not None and is_unused(present) and not is_erased(present):
            return from_trash(batch, number, present)
    key = checked_node(command)
    before = _emptied(batch, number)
    if before is None:
        batch.create_node(made_node(command, batch.now_ms, own))
        return Outcome(key, is_created=True)
    return replace_node(
        batch,
        number,
        before,
        label=command.label,
        type=command.type,
        metadata=command.metadata | _lasting_metadata(before) | (own or {}),
        network=command.network,
    )


def import_node(
    batch: WriteBatch, command: ImportNode, own: Metadata | None = None
) -> Outcome:
    """Create or replace a node from an export; `own` are internal metadata to add."""
    key = checked_node(command)
    accumulators = limits.checked_accumulators(command.accumulators)
    if isinstance(command, ImportWithOrigin):
        own = command.own | (own or {})
    number = batch.index.keys.number(key)
    before = _emptied(batch, number)
    if before is None:
        number = batch.create_node(made_node(command, batch.now_ms, own))
        outcome = Outcome(key, is_created=True)
    else:
        outcome = replace_node(
            batch,
            number,
            before,
            label=command.label,
            type=command.type,
            metadata=command.metadata | _lasting_metadata(before) | (own or {}),
            network=command.network,
        )
    has_energy = [
        batch.import_energy(number, device, half_life, landmark)
        for (device, half_life), landmark in accumulators.items()
    ]
    is_changed = outcome.is_changed or any(has_energy)
    return msgspec.structs.replace(outcome, is_changed=is_changed)


def patch_node(batch: WriteBatch, command: PatchNode) -> Outcome:
    """Change the fields that the command has; None removes a metadata key."""
    number, before = visible_node(batch, command.key)
    metadata = before.metadata
    if command.metadata is not msgspec.UNSET:
        limits.check_metadata(command.metadata)
        metadata = _patched(before.metadata, command.metadata)
    changed = {
        field: value
        for field in ("label", "type", "network")
        if (value := getattr(command, field)) is not msgspec.UNSET
    }
    if "label" in changed:
        limits.check_label(changed["label"])
    for field in changed.keys() - {"label"}:
        limits.check_name(field, changed[field])
    limits.check_metadata(shown_metadata(metadata))
    if not is_same(metadata, before.metadata):
        metadata = _with_edited_front(before, metadata)
    return replace_node(batch, number, before, metadata=metadata, **changed)


def delete_node(
    batch: WriteBatch, command: DeleteNode | SetAside | TrashMoved
) -> Outcome:
    """Move a visible node to the trash."""
    number, before = visible_node(batch, command.key)
    if isinstance(command, SetAside):
        return set_aside(batch, number, before)
    # Clear the "unused" mark: a node that was set aside can have become visible again
    # through another device's edit.
    metadata = as_used(before.metadata)
    if isinstance(command, TrashMoved):
        if command.unless_restored and is_restored(batch.node_entries(before.key)):
            metadata = before.metadata | as_returned(before.metadata)
            return replace_node(batch, number, before, metadata=metadata)
        if command.forwarded:
            devices = sorted({*forwarded_from(before), *command.forwarded})
            metadata = {**metadata, FORWARDED: devices}
        deleted_ms = max(before.updated_ms, batch.now_ms)
        metadata = {**metadata, MOVED: [command.space, deleted_ms]}
    return to_trash(batch, number, before, metadata)


def set_aside(batch: WriteBatch, number: int, before: Node) -> Outcome:
    """Move an unused placeholder or tag to the trash, until something links to it."""
    metadata = as_unused(before.metadata)
    return replace_node(
        batch, number, before, deleted_ms=batch.now_ms, metadata=metadata
    )


def restore_node(batch: WriteBatch, command: RestoreNode | Revive) -> Outcome:
    """Restore a node from the trash, unless it has expired."""
    number = batch.index.keys.number(command.key)
    before = batch.node(number)
    if before is None or before.deleted_ms is None:
        message = Message(
            "trash.not_found", "There is no note '{key}' in the trash.", key=command.key
        )
        raise NotFoundError(message)
    if isinstance(command, Revive):
        revive(batch, number, before)
        return Outcome(before.key)
    is_late = batch.now_ms > expiry_ms(batch.connection, number, before.deleted_ms)
    if is_late and not is_personal_copy(before):
        message = Message(
            "trash.expired",
            "The note '{key}' was deleted more than 30 days ago.",
            key=command.key,
        )
        raise NotFoundError(message)
    return from_trash(batch, number, before, as_returned(before.metadata))


def revive(batch: WriteBatch, number: int, before: Node) -> None:
    """Bring a node back from the trash in the way that a concurrent edit would.

    An ordinary restore would declare that the node is wanted in addition to its
    successor, the node into which it was renamed or merged.
    """
    after = msgspec.structs.replace(
        before,
        deleted_ms=None,
        updated_ms=max(before.updated_ms, batch.now_ms),
        version=next_version(before.version),
    )
    known = msgspec.structs.replace(
        batch.as_in_shard(number, before, after), deleted_ms=None
    )
    batch.write_entries(after.key, node_changes(known, after) | body_stamp(after))
    batch.set_node(number, before, after)


def put_unlisted(batch: WriteBatch, command: PutUnlisted) -> Outcome:
    """Patch the metadata of an internal, unlisted node; None removes a key."""
    limits.check_metadata(shown_metadata(command.metadata))
    batch.past.begin(UNDO_REQUEST)  # not a user's action, so keep it out of undo
    key, now = command.key, batch.now_ms
    number = batch.index.keys.number(key)
    before = batch.node(number)
    if before is None:
        metadata = _patched({}, command.metadata)
        batch.create_node(Node(key, key, key, metadata, DEFAULT_NETWORK, now, now, 1))
        return Outcome(key, is_created=True)
    metadata = _patched(before.metadata, command.metadata)
    return replace_node(batch, number, before, metadata=metadata)


def pulse(batch: WriteBatch, command: Pulse) -> Outcome:
    """Add energy to a visible node."""
    limits.check_energy(command.energy)
    number, node = visible_node(batch, command.key)
    if command.energy == 0:
        return Outcome(node.key, is_changed=False)
    batch.pulse(number, node, command.energy)
    return Outcome(node.key)


def replace_node(
    batch: WriteBatch, number: int, before: Node, **changes: Any
) -> Outcome:
    """Stage `before` with `changes`. Unless they set `deleted_ms`, it is restored."""
    after = msgspec.structs.replace(
        before,
        updated_ms=max(before.updated_ms, batch.now_ms),
        version=next_version(before.version),
        **{"deleted_ms": None, **changes},
    )
    if is_same_node(before, after):
        return Outcome(before.key, is_changed=False)
    batch.change_node(number, before, after)
    if any(each.part == "front" for each in records_in(after.metadata).values()):
        fronts = front_of(before), front_of(after)
        keep_unsettled(batch, number, after, "front", fronts)
    return Outcome(before.key, is_created=before.deleted_ms is not None)


def to_trash(
    batch: WriteBatch, number: int, before: Node, metadata: Metadata
) -> Outcome:
    """Move a node to the trash now, with these metadata."""
    deleted_ms = max(before.updated_ms, batch.now_ms)
    return replace_node(batch, number, before, deleted_ms=deleted_ms, metadata=metadata)


def visible_node(batch: WriteBatch, key: str) -> tuple[int, Node]:
    """Return the number and the node for a visible key, or raise `NotFoundError`."""
    number = batch.index.keys.number(key)
    node = batch.node(number)
    if node is None or node.deleted_ms is not None or key in UNLISTED:
        raise absence(batch, number, key)
    return number, node


def absence(batch: WriteBatch, number: int, key: str, field: str = "") -> NotFoundError:
    """Return the error for a node that is missing, or in the trash, in this batch."""
    node = batch.node(number)
    is_in_trash = (
        node is not None
        and node.deleted_ms is not None
        and node.key not in UNLISTED
        and not is_unused(node)
        and not is_erased(node)
    )
    return absence_of(key, field, is_in_trash=is_in_trash)


def checked_node(command: PutNode | AddNode | ImportNode) -> NodeKey:
    """Validate a command's fields; return its key, or raise `InvalidError`."""
    key = check_key(command.key)
    if key in UNLISTED:
        raise InvalidError(
            "key", Message("value.reserved", "it is reserved; choose another one")
        )
    limits.check_node(command)
    if isinstance(command, ImportNode):
        limits.check_time("created_at", command.created_ms)
        limits.check_time("updated_at", command.updated_ms)
        limits.check_version(command.version)
    return key


def made_node(
    command: PutNode | AddNode | ImportNode, now_ms: int, own: Metadata | None = None
) -> Node:
    """Return the new node that a command describes; the caller has validated it."""
    created_ms, updated_ms, version = now_ms, now_ms, 1
    if isinstance(command, ImportNode):
        created_ms, version = command.created_ms, command.version
        updated_ms = max(created_ms, command.updated_ms)
    return Node(
        NodeKey(command.key),
        command.label,
        command.type,
        command.metadata | (own or {}),
        command.network,
        created_ms,
        updated_ms,
        version,
    )


def from_trash(
    batch: WriteBatch, number: int, before: Node, own: Metadata | None = None
) -> Outcome:
    """Restore a node, and the unused placeholders and tags that it links to. `own` are
    internal metadata to add.
    """
    metadata = as_used(before.metadata) | (own or {})
    outcome = replace_node(batch, number, before, metadata=metadata)
    edges = batch.index.edges
    waiting = list(edges.outgoing(number))
    while waiting:
        place = waiting.pop()
        target = edges.targets[place]
        node = None if batch.is_visible(target) else batch.node(target)
        if node is None or not is_unused(node):
            continue
        edge = batch.edge(place)
        if edge is not None and not edge.is_deleted:
            replace_node(batch, target, node, metadata=as_used(node.metadata))
            waiting += edges.outgoing(target)
    return outcome


def _patched(metadata: Metadata, patch: Metadata) -> Metadata:
    """Apply a patch to metadata. An existing None is an empty property, and stays."""
    return {
        name: value
        for name, value in (metadata | patch).items()
        if value is not None or name not in patch
    }


def _with_edited_front(before: Node, metadata: Metadata) -> Metadata:
    """Return a note's new metadata, with the same change made in its front matter.

    Otherwise each device would rewrite those lines itself.
    """
    origin = origin_of(before)
    if origin is None or not origin.front:
        return metadata
    front = front_of(msgspec.structs.replace(before, metadata=metadata))
    edited = msgspec.structs.replace(origin, front=front or None)
    return metadata | {ORIGIN: msgspec.to_builtins(edited)}


def _lasting_metadata(before: Node) -> Metadata:
    """Return the internal metadata that survive a replacement; none from the trash."""
    return {} if before.deleted_ms is not None else program_metadata(before.metadata)


def _emptied(batch: WriteBatch, number: int) -> Node | None:
    """Return the node that a put will replace, or None if the key is free.

    If that node is in the trash, its text and edges are deleted first. Reusing a key
    must not bring them back; only `RestoreNode` does that.
    """
    before = batch.node(number)
    if before is None or before.deleted_ms is None:
        return before
    edges = batch.index.edges
    for edge_number in {*edges.outgoing(number), *edges.incoming(number)}:
        edge = batch.edge(edge_number)
        if edge is not None and not edge.is_deleted:
            version = next_version(edge.version)
            gone = msgspec.structs.replace(edge, version=version, is_deleted=True)
            batch.change_edge(edge_number, edge, gone)
    if batch.has_body(number):
        batch.write_text(number, before.key, lambda _: "")
    forget_given_text(batch.connection, number)
    return batch.node(number)
