"""Executes commands: checks each one, then stages its changes in a write batch.

Rule: a function here either raises a `RefusedError` and has staged nothing, or stages
the whole command.
"""

from typing import Any

import msgspec

from crdt.envelopes.payload import BodyChange
from crdt.errors import (
    ConflictError,
    InvalidError,
    NotFoundError,
    PeerError,
    UnfoundedError,
)
from crdt.graph import limits
from crdt.graph.commands import (
    AddNode,
    DeleteEdge,
    DeleteNode,
    EditBody,
    ImportEdge,
    ImportNode,
    MergeNode,
    Once,
    PatchNode,
    PlainCommand,
    Pulse,
    PutBody,
    PutEdge,
    PutNode,
    PutUnlisted,
    RenameNode,
    RestoreNode,
    RestoreVersion,
    SetAside,
    SetOrigin,
    Undo,
)
from crdt.graph.origin import (
    as_become,
    as_unused,
    as_used,
    is_unused,
    program_metadata,
    shown_metadata,
    with_origin,
)
from crdt.graph.records import (
    DEFAULT_NETWORK,
    UNLISTED,
    Edge,
    Metadata,
    Node,
    is_same_edge,
    is_same_node,
)
from crdt.graph.schema import next_version
from crdt.ids import NodeKey, check_key, edge_id, parse_edge_id
from crdt.read_model.past.node_past import TRASH_MS, UNDO_REQUEST, last_heard_ms
from crdt.read_model.past.undo_plan import plan_undo
from crdt.read_model.rows import absence_of
from crdt.replica.handing_over import (
    given_edges,
    joined,
    joined_text,
    missing_energy,
    note_handed_over,
)
from crdt.replica.other_versions import write_other_version
from crdt.replica.text_merging import forget_given_text, merged_text
from crdt.replica.undoing import bring_back, undo
from crdt.replica.write_batch import WriteBatch
from crdt.store.circles.circle_notes import move_published
from crdt.store.devices import OWN_DEVICE
from crdt.store.editors import claim_editors, editors_of
from crdt.store.sources.given_items import undo_reading
from crdt.yjs.document import merge
from crdt.yjs.versions import VersionKind


class Outcome(msgspec.Struct, frozen=True):
    """The result of a command."""

    key: str
    """Key of the node or id of the edge."""
    is_created: bool = False
    is_changed: bool = True
    is_merged: bool = False
    """Whether an item of a source met changes of its node that were made here."""
    unlinked: tuple[str, ...] = ()
    """Keys of nodes to which an item of a source links no longer."""


def execute(batch: WriteBatch, command: PlainCommand) -> Outcome:
    """Stage one command, or raise a `RefusedError`."""
    match command:
        case Once():
            return _once(batch, command)
        case PutNode() | AddNode():
            return put_node(batch, command)
        case PutEdge():
            return _put_edge(batch, command, batch.now_ms)
        case PatchNode():
            return _patch_node(batch, command)
        case SetOrigin(key=key, origin=origin):
            number, before = _visible(batch, key)
            metadata = with_origin(before.metadata, origin)
            return _replace(batch, number, before, metadata=metadata)
        case DeleteNode() | SetAside():
            return _delete_node(batch, command)
        case RestoreNode():
            return _restore_node(batch, command)
        case RenameNode():
            return _rename_node(batch, command)
        case MergeNode():
            return _merge_node(batch, command)
        case DeleteEdge():
            return _delete_edge(batch, command)
        case Pulse():
            return _pulse(batch, command)
        case PutBody():
            return _put_body(batch, command)
        case EditBody():
            return _edit_body(batch, command)
        case PutUnlisted():
            return _put_unlisted(batch, command)
        case Undo():
            return _undo(batch, command)
        case RestoreVersion():
            return _restore_version(batch, command)
        case ImportNode():
            return import_node(batch, command)
        case ImportEdge():
            return _import_edge(batch, command)


def _once(batch: WriteBatch, command: Once) -> Outcome:
    row: tuple[Any, ...] | None = batch.connection.execute(
        "SELECT request, answer FROM receipt WHERE key = ?", (command.receipt,)
    ).fetchone()
    if row is not None:
        if row[0] != command.request:
            message = (
                "This idempotency key was already used for another request. Nothing was"
                " changed. Use a new key for a new request."
            )
            raise ConflictError(message)
        return msgspec.msgpack.decode(row[1], type=Outcome)
    outcome = execute(batch, command.command)
    batch.connection.execute(
        "INSERT INTO receipt (key, request, answer, time_ms) VALUES (?, ?, ?, ?)",
        (
            command.receipt,
            command.request,
            msgspec.msgpack.encode(outcome),
            batch.now_ms,
        ),
    )
    return outcome


def put_node(
    batch: WriteBatch, command: PutNode | AddNode, own: Metadata | None = None
) -> Outcome:
    """Stage a node; `own` are new metadata of the program."""
    number = batch.index.keys.number(command.key)
    if isinstance(command, AddNode):
        if batch.is_visible(number):
            return Outcome(command.key, is_changed=False)
        present = batch.node(number)
        if present is not None and is_unused(present):
            return _from_trash(batch, number, present)
    key = checked_node(command)
    before = _emptied(batch, number)
    if before is None:
        batch.create_node(made_node(command, batch.now_ms, own))
        return Outcome(key, is_created=True)
    return _replace(
        batch,
        number,
        before,
        label=command.label,
        type=command.type,
        metadata=command.metadata | _lasting_metadata(before) | (own or {}),
        network=command.network,
    )


def _patch_node(batch: WriteBatch, command: PatchNode) -> Outcome:
    number, before = _visible(batch, command.key)
    metadata = before.metadata
    if command.metadata is not msgspec.UNSET:
        limits.check_metadata(command.metadata)
        merged = before.metadata | command.metadata
        metadata = {name: value for name, value in merged.items() if value is not None}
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
    return _replace(batch, number, before, metadata=metadata, **changed)


def _delete_node(batch: WriteBatch, command: DeleteNode | SetAside) -> Outcome:
    number, before = _visible(batch, command.key)
    # One that was set aside can be visible again by an edit of another device.
    is_unlinked = isinstance(command, SetAside)
    metadata = (as_unused if is_unlinked else as_used)(before.metadata)
    return _to_trash(batch, number, before, metadata)


def _to_trash(
    batch: WriteBatch, number: int, before: Node, metadata: Metadata
) -> Outcome:
    deleted_ms = max(before.updated_ms, batch.now_ms)
    return _replace(batch, number, before, deleted_ms=deleted_ms, metadata=metadata)


def _from_trash(batch: WriteBatch, number: int, before: Node) -> Outcome:
    """Restore a node, with those that were set aside as it did not link to them."""
    outcome = _replace(batch, number, before, metadata=as_used(before.metadata))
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
            _replace(batch, target, node, metadata=as_used(node.metadata))
            waiting += edges.outgoing(target)
    return outcome


def _restore_node(batch: WriteBatch, command: RestoreNode) -> Outcome:
    number = batch.index.keys.number(command.key)
    before = batch.node(number)
    if before is None or before.deleted_ms is None:
        message = f"There is no node '{command.key}' in the trash."
        raise NotFoundError(message)
    heard_ms = last_heard_ms(batch.connection, number)
    if batch.now_ms - max(before.deleted_ms, heard_ms) > TRASH_MS:
        message = f"The node '{command.key}' was deleted more than 30 days ago."
        raise NotFoundError(message)
    return _from_trash(batch, number, before)


def _rename_node(batch: WriteBatch, command: RenameNode) -> Outcome:
    number, node = _visible(batch, command.key)
    if batch.is_visible(batch.index.keys.number(command.to)):
        message = (
            f"There is a node '{command.to}' already. Nothing was changed. Choose"
            " another key, or merge the two nodes."
        )
        raise ConflictError(message)
    moved = ImportNode(
        key=command.to,
        label=node.label,
        type=node.type,
        metadata=shown_metadata(node.metadata),
        network=node.network,
        created_ms=node.created_ms,
        updated_ms=max(node.updated_ms, batch.now_ms),
    )
    outcome = import_node(batch, moved, as_used(program_metadata(node.metadata)))
    taker = batch.index.keys.number(command.to)
    _hand_over(batch, number, taker, joined_text(batch, number, taker))
    return outcome


def _merge_node(batch: WriteBatch, command: MergeNode) -> Outcome:
    number, node = _visible(batch, command.key)
    into, kept = _visible(batch, command.into)
    if number == into:
        raise InvalidError("into", "must be another node")
    both = joined(batch, number, into)
    own = as_used(program_metadata(node.metadata)) | program_metadata(kept.metadata)
    _replace(
        batch,
        into,
        kept,
        label=both.fields.label,
        type=both.fields.type,
        network=both.fields.network,
        metadata=both.fields.metadata | own,
    )
    _hand_over(batch, number, into, both.text, is_again=both.is_again)
    return Outcome(kept.key)


def _hand_over(
    batch: WriteBatch, giver: int, taker: int, text: str, *, is_again: bool = False
) -> None:
    """Stage all that a node holds for another one, and move the first to the trash.

    `text` is what the other one has then.
    """
    giver_key, taker_key = map(batch.index.keys.key, (giver, taker))
    move_published(batch.connection, giver_key, taker_key)
    note_handed_over(batch, giver, taker)
    batch.write_text(taker, taker_key, lambda _: text)
    for edge in list(given_edges(batch, giver, taker, is_again=is_again)):
        _put_edge(batch, edge, batch.now_ms)
    energy = missing_energy(batch, giver, taker)
    if energy:
        _pulse(batch, Pulse(taker_key, energy))
    _, before = _visible(batch, giver_key)
    _to_trash(batch, giver, before, as_become(before.metadata, taker_key))


def _put_edge(
    batch: WriteBatch, command: PutEdge | ImportEdge, created_ms: int, version: int = 1
) -> Outcome:
    source = check_key(command.source, "from")
    target = check_key(command.target, "to")
    limits.check_name("type", command.type)
    weight = limits.checked_weight(command.weight)
    limits.check_metadata(command.metadata)
    ends = batch.index.keys.number(source), batch.index.keys.number(target)
    for field, key, end in (("from", source, ends[0]), ("to", target, ends[1])):
        if not batch.is_visible(end):
            raise _absence(batch, end, key, field)
    number = batch.index.find_edge(ends[0], command.type, ends[1])
    before = batch.edge(number)
    if before is None:
        edge = Edge(
            edge_id(source, command.type, target),
            source,
            target,
            command.type,
            weight,
            command.metadata,
            created_ms,
            version,
        )
        batch.create_edge(edge, ends)
        return Outcome(edge.id, is_created=True)
    after = msgspec.structs.replace(
        before,
        weight=weight,
        metadata=command.metadata,
        version=next_version(before.version),
        is_deleted=False,
    )
    if is_same_edge(before, after):
        return Outcome(before.id, is_changed=False)
    batch.change_edge(number, before, after)
    return Outcome(before.id, is_created=before.is_deleted)


def _delete_edge(batch: WriteBatch, command: DeleteEdge) -> Outcome:
    identity = parse_edge_id(command.id)
    number = batch.index.edge_number(identity)
    before = batch.edge(number)
    if before is None or before.is_deleted or not _is_edge_visible(batch, before):
        message = f"There is no edge '{command.id}'."
        raise NotFoundError(message)
    after = msgspec.structs.replace(
        before, version=next_version(before.version), is_deleted=True
    )
    batch.change_edge(number, before, after)
    return Outcome(identity)


def _pulse(batch: WriteBatch, command: Pulse) -> Outcome:
    limits.check_energy(command.energy)
    number, node = _visible(batch, command.key)
    if command.energy == 0:
        return Outcome(node.key, is_changed=False)
    batch.pulse(number, node, command.energy)
    return Outcome(node.key)


def _put_body(batch: WriteBatch, command: PutBody) -> Outcome:
    limits.check_body(command.text)
    number, node = _visible(batch, command.key)
    if not command.text and not batch.has_body(number):
        return Outcome(node.key, is_changed=False)
    is_first = not batch.has_body(number)
    merged = merged_text(batch.connection, number, command, batch.text(number))
    is_changed = batch.write_text(number, node.key, lambda _: merged.text)
    if merged.other is not None:
        write_other_version(batch, number, node, merged.other)
    if is_changed and not (is_first and command.keeps_time):
        batch.note_edit(number)
    return Outcome(node.key, is_changed=is_changed)


def _edit_body(batch: WriteBatch, command: EditBody) -> Outcome:
    number, node = _visible(batch, command.key)
    document = batch.bodies.load(number)
    before = document.text()
    size = len(before.encode())
    try:
        own = editors_of(batch.connection, document.clocks(), OWN_DEVICE)
        updates = document.edit(command.updates, (batch.client_id, *own))
        if not updates:
            return Outcome(node.key, is_changed=False)
        text = document.text()
        if len(text.encode()) > size:
            # Two devices can together exceed the limit: then edits may still shorten.
            limits.check_body(text)
        claim_editors(batch.connection, document.writers, OWN_DEVICE)
        if batch.has_others:
            batch.versions.add_own(number, VersionKind.TYPED, merge(updates))
        hashes = batch.bodies.save(number, document)
    except UnfoundedError as error:
        raise ConflictError(str(error), "update") from None
    except PeerError as error:
        raise InvalidError("update", str(error)) from None
    batch.note_edit(number)
    batch.past.note_text(number, before, is_typed=True)
    edits = [BodyChange(node.key, update) for update in updates]
    batch.changes += edits
    batch.set_body(number, text, hashes, edits)
    return Outcome(node.key)


def _put_unlisted(batch: WriteBatch, command: PutUnlisted) -> Outcome:
    limits.check_metadata(command.metadata)
    batch.past.begin(UNDO_REQUEST)  # a person did not do it, and shall not undo it
    key, now = command.key, batch.now_ms
    number = batch.index.keys.number(key)
    before = batch.node(number)
    if before is None:
        batch.create_node(
            Node(key, key, key, command.metadata, DEFAULT_NETWORK, now, now, 1)
        )
        return Outcome(key, is_created=True)
    metadata = before.metadata | command.metadata
    return _replace(batch, number, before, metadata=metadata)


def _undo(batch: WriteBatch, command: Undo) -> Outcome:
    batch.past.write()
    plan = plan_undo(batch)
    if plan is None or plan.step != command.step:
        message = (
            "Something else was changed meanwhile. Nothing was undone. Look again."
        )
        raise ConflictError(message)
    batch.past.begin(UNDO_REQUEST)
    undo_reading(batch.connection, plan.step)
    undo(batch, plan)
    return Outcome("")


def _restore_version(batch: WriteBatch, command: RestoreVersion) -> Outcome:
    batch.past.write()
    bring_back(batch, batch.index.keys.number(command.key), command.change)
    return Outcome(command.key)


def _import_edge(batch: WriteBatch, command: ImportEdge) -> Outcome:
    limits.check_time("created_at", command.created_ms)
    limits.check_version(command.version)
    return _put_edge(batch, command, command.created_ms, command.version)


def import_node(
    batch: WriteBatch, command: ImportNode, own: Metadata | None = None
) -> Outcome:
    """Stage a node from an export; `own` are new metadata of the program."""
    key = checked_node(command)
    accumulators = limits.checked_accumulators(command.accumulators)
    number = batch.index.keys.number(key)
    before = _emptied(batch, number)
    if before is None:
        number = batch.create_node(made_node(command, batch.now_ms, own))
        outcome = Outcome(key, is_created=True)
    else:
        outcome = _replace(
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


def _lasting_metadata(before: Node) -> Metadata:
    """Return what stays when all metadata are replaced: nothing of one in the trash."""
    return {} if before.deleted_ms is not None else program_metadata(before.metadata)


def _emptied(batch: WriteBatch, number: int) -> Node | None:
    """Return the node whose key a new one gets, None if there is none.

    One in the trash loses its text and edges: only `RestoreNode` brings them back.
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


def _replace(batch: WriteBatch, number: int, before: Node, **changes: Any) -> Outcome:
    """Stage `before` with changes; a node in the trash is restored by default."""
    after = msgspec.structs.replace(
        before,
        updated_ms=max(before.updated_ms, batch.now_ms),
        version=next_version(before.version),
        **{"deleted_ms": None, **changes},
    )
    if is_same_node(before, after):
        return Outcome(before.key, is_changed=False)
    batch.change_node(number, before, after)
    return Outcome(before.key, is_created=before.deleted_ms is not None)


def _visible(batch: WriteBatch, key: str) -> tuple[int, Node]:
    number = batch.index.keys.number(key)
    node = batch.node(number)
    if node is None or node.deleted_ms is not None or key in UNLISTED:
        raise _absence(batch, number, key)
    return number, node


def _absence(
    batch: WriteBatch, number: int, key: str, field: str = ""
) -> NotFoundError:
    """Return the error for a node that is not visible, with the batch's changes."""
    node = batch.node(number)
    is_in_trash = (
        node is not None
        and node.deleted_ms is not None
        and node.key not in UNLISTED
        and not is_unused(node)
    )
    return absence_of(key, field, is_in_trash=is_in_trash)


def _is_edge_visible(batch: WriteBatch, edge: Edge) -> bool:
    numbers = map(batch.index.keys.number, (edge.source, edge.target))
    return all(map(batch.is_visible, numbers))


def checked_node(command: PutNode | AddNode | ImportNode) -> NodeKey:
    """Check the fields of a node; return its key, or raise `InvalidError`."""
    key = check_key(command.key)
    if key in UNLISTED:
        raise InvalidError("key", "is the program's own; choose another one")
    limits.check_label(command.label)
    limits.check_name("type", command.type)
    limits.check_name("network", command.network)
    limits.check_metadata(command.metadata)
    if isinstance(command, ImportNode):
        limits.check_time("created_at", command.created_ms)
        limits.check_time("updated_at", command.updated_ms)
        limits.check_version(command.version)
    return key


def made_node(
    command: PutNode | AddNode | ImportNode, now_ms: int, own: Metadata | None = None
) -> Node:
    """Return what a command makes if no node has its key; its fields are checked."""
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
