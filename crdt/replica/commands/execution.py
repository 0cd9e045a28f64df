"""Dispatches each command to the function that validates and stages it.

To stage a change is to add it to a write batch, which is committed later.

Invariant: every function in this package either stages its whole command, or raises a
`RefusedError` having staged nothing. So a refused command does not affect the other
commands of its batch.
"""

from posixpath import basename
from typing import Any

import msgspec

from crdt.errors import (
    ConflictError,
)
from crdt.graph.branch_deletions import has_branch_entry
from crdt.graph.commands import (
    AddNode,
    AdoptConflicts,
    CreateBody,
    CreateNode,
    DeleteEdge,
    DeleteMap,
    DeleteNode,
    DeriveEdges,
    EditBody,
    EditText,
    EditTree,
    ExpectingCommand,
    ImportEdge,
    ImportNode,
    KeepSubtopics,
    MergeBody,
    MergeNode,
    MoveNodes,
    Once,
    PatchDisputed,
    PatchNode,
    PlainCommand,
    Pulse,
    PutBody,
    PutEdge,
    PutNode,
    PutUnlisted,
    RenameNode,
    ResolveConflict,
    RestoreNode,
    RestoreVersion,
    RevertChanges,
    Revive,
    SetAside,
    SetOrigin,
    SetProgramLinks,
    TrashMoved,
    Undo,
)
from crdt.graph.origin import (
    as_displaced,
    as_followed,
    as_returned,
    item_in,
    moved_space,
    origin_of,
    with_origin,
)
from crdt.graph.program_links import with_program_links
from crdt.ids import NodeKey, is_key
from crdt.read_model.past.node_past import UNDO_REQUEST, last_step, write_redoable
from crdt.read_model.past.undo_plan import plan_redo, plan_undo
from crdt.replica.commands.bodies import edit_body, edit_text, put_body
from crdt.replica.commands.bringing_back import restore
from crdt.replica.commands.child_edges import is_visible
from crdt.replica.commands.conflict_adoption import adopt_conflicts
from crdt.replica.commands.conflict_resolution import resolve_conflict
from crdt.replica.commands.derived_edges import derive_edges
from crdt.replica.commands.edges import delete_edge, import_edge, keep_edges, put_edge
from crdt.replica.commands.nodes import (
    delete_node,
    import_node,
    patch_node,
    pulse,
    put_node,
    put_unlisted,
    replace_node,
    restore_node,
    visible_node,
)
from crdt.replica.commands.other_versions import write_other_values
from crdt.replica.commands.outcome import Outcome
from crdt.replica.commands.preconditions import check_absent, check_expected
from crdt.replica.commands.renames import merge_node, rename_node
from crdt.replica.commands.tree_edits import edit_tree, move_nodes
from crdt.replica.commands.tree_repair import repair_trees
from crdt.replica.commands.undo import bring_back, revert_changes, undo
from crdt.replica.commands.whole_maps import (
    delete_map,
    keep_subtopics,
    restore_with_map,
)
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.sources.given_items import undo_reading
from fractality_client.messages import Message


def execute(batch: WriteBatch, command: PlainCommand) -> Outcome:
    """Stage one command, or raise a `RefusedError`."""
    if isinstance(command, CreateNode | CreateBody):
        check_absent(batch, command)
    elif isinstance(command, ExpectingCommand):
        check_expected(batch, command)
    match command:
        case Once():
            return _once(batch, command)
        case PutNode() | AddNode():
            return put_node(batch, command)
        case PutEdge():
            return put_edge(batch, command, batch.now_ms)
        case PatchDisputed():
            return _patch_disputed(batch, command)
        case PatchNode():
            return patch_node(batch, command)
        case SetOrigin():
            return _set_origin(batch, command)
        case SetProgramLinks():
            return _set_program_links(batch, command)
        case DeriveEdges():
            return derive_edges(batch, command)
        case DeleteMap() | TrashMoved(with_topics=True):
            return delete_map(batch, command)
        case KeepSubtopics():
            return keep_subtopics(batch, command)
        case DeleteNode() | SetAside() | TrashMoved():
            return delete_node(batch, command)
        case RestoreNode():
            return _restore(batch, command)
        case Revive():
            return restore_node(batch, command)
        case RenameNode():
            return rename_node(batch, command)
        case MergeNode():
            return merge_node(batch, command)
        case DeleteEdge():
            return delete_edge(batch, command)
        case EditTree():
            return edit_tree(batch, command)
        case MoveNodes():
            return move_nodes(batch, command)
        case Pulse():
            return pulse(batch, command)
        case PutBody() | MergeBody():
            return put_body(batch, command)
        case EditText():
            return edit_text(batch, command)
        case EditBody():
            return edit_body(batch, command)
        case PutUnlisted():
            return put_unlisted(batch, command)
        case Undo():
            return _undo(batch, command)
        case RestoreVersion():
            return _restore_version(batch, command)
        case RevertChanges():
            return revert_changes(batch, command)
        case ResolveConflict():
            return resolve_conflict(batch, command)
        case AdoptConflicts():
            return adopt_conflicts(batch, command)
        case ImportNode():
            return import_node(batch, command)
        case ImportEdge():
            return import_edge(batch, command)


def _patch_disputed(batch: WriteBatch, command: PatchDisputed) -> Outcome:
    number, before = visible_node(batch, command.key)
    outcome = patch_node(batch, command)
    values = {name: before.metadata.get(name) for name in command.metadata or ()}
    write_other_values(batch, number, values)
    return outcome


def _restore(batch: WriteBatch, command: RestoreNode) -> Outcome:
    key = NodeKey(command.key)
    if not is_key(key) or not has_branch_entry(batch.node_entries(key)):
        return restore(batch, command)
    if is_visible(batch, key):  # a descendant's restore may have just restored it
        return Outcome(key, is_changed=False)
    outcome, keys = restore_with_map(batch, key)
    repair_trees(batch, keys)  # restore its ancestors, as other devices would
    return outcome


def _set_origin(batch: WriteBatch, command: SetOrigin) -> Outcome:
    number, before = visible_node(batch, command.key)
    if origin_of(before) is None:
        keep_edges(batch, number)  # a note with a file derives no edges from its label
    metadata = with_origin(before.metadata, command.origin)
    if command.with_folder:
        metadata |= as_followed(before.metadata, command.origin.item)
    if command.is_displaced:
        metadata |= as_displaced(command.origin.item)
    former, item = item_in(before.metadata) or "", command.origin.item
    is_renamed = basename(former) != basename(item) and not command.is_displaced
    if moved_space(before) and is_renamed:
        # The person has seen that a moved note is back, and keeps both.
        metadata |= as_returned(before.metadata)
    return replace_node(batch, number, before, metadata=metadata)


def _set_program_links(batch: WriteBatch, command: SetProgramLinks) -> Outcome:
    number, before = visible_node(batch, command.key)
    metadata = with_program_links(before.metadata, command.links)
    return replace_node(batch, number, before, metadata=metadata)


def _once(batch: WriteBatch, command: Once) -> Outcome:
    row: tuple[Any, ...] | None = batch.connection.execute(
        "SELECT request, answer FROM receipt WHERE key = ?", (command.receipt,)
    ).fetchone()
    if row is not None:
        if row[0] != command.request:
            message = Message(
                "request.idempotency_key_reused",
                "This idempotency key was already used for another request. Nothing"
                " was changed. Use a new key for a new request.",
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


def _undo(batch: WriteBatch, command: Undo) -> Outcome:
    batch.past.write()
    redo = plan_redo(batch, command.step)
    plan = redo or plan_undo(batch, command.step if command.selective else None)
    if plan is None or plan.step != command.step:
        message = Message(
            "undo.outdated",
            "Something else was changed meanwhile. Nothing was undone. Look again.",
        )
        raise ConflictError(message)
    store, previous = batch.connection, last_step(batch.connection)
    if redo is None:
        batch.past.begin(UNDO_REQUEST)
        undo_reading(store, plan.step)
    else:
        write_redoable(store, plan.step, can_redo=False)
    undo(batch, plan)
    batch.past.write()
    step = last_step(store)
    if step is None or step == previous:
        return Outcome("", is_changed=False)
    if redo is None:
        write_redoable(store, step, can_redo=True)
    return Outcome("", step=step)


def _restore_version(batch: WriteBatch, command: RestoreVersion) -> Outcome:
    batch.past.write()
    bring_back(batch, batch.index.keys.number(command.key), command.change)
    return Outcome(command.key)
