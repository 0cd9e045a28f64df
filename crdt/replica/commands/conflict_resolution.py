"""Stages a person's decision about a conflict."""

from crdt.errors import NotFoundError
from crdt.graph import limits
from crdt.graph.commands import DeleteNode, PutBody, ResolveConflict
from crdt.graph.conflict_copies import KEPT_COPY, is_conflict_copy
from crdt.graph.origin import CONFLICT, origin_of, shown_metadata
from crdt.graph.records import DEFAULT_NODE_TYPE, OTHER_VERSION, Metadata, Node
from crdt.graph.replaced_files import joined_versions, with_replaced
from crdt.merging.conflict_records import open_conflicts, records_in, with_side
from crdt.merging.results import MergedText
from crdt.merging.stored_fronts import front_of
from crdt.read_model.conflicts import COPY_ID, disputed_names, original_of
from crdt.replica.commands.bodies import put_body
from crdt.replica.commands.conflict_recording import (
    drop_settled,
    set_metadata,
    write_front,
)
from crdt.replica.commands.nodes import delete_node, replace_node, visible_node
from crdt.replica.commands.outcome import Outcome
from crdt.replica.staging.write_batch import WriteBatch
from fractality_client.messages import Message


def resolve_conflict(batch: WriteBatch, command: ResolveConflict) -> Outcome:
    """Keep one side of a conflict, or both. Raises `NotFoundError` if it is settled."""
    number, node = visible_node(batch, command.key)
    if command.id == COPY_ID and is_conflict_copy(node):
        _resolve_copy(batch, number, node, command.keep)
        return Outcome(node.key)
    records, name = records_in(node.metadata), CONFLICT + command.id
    parts = {"text": batch.text(number), "front": front_of(node)}
    found = open_conflicts(records, **parts)
    if name not in found:
        message = Message(
            "conflict.settled",
            "There is no such conflict, or it was already resolved. Nothing was"
            " changed.",
        )
        raise NotFoundError(message)
    conflict, part = found[name], records[name].part
    chosen = [] if command.keep == "both" else [conflict]
    kept = with_side(parts[part], chosen, int(command.keep == "second"))
    limits.check_body(kept)
    same = {
        each
        for each, other in found.items()
        if (other.start, {*other.sides}) == (conflict.start, {*conflict.sides})
    }
    rest = {each: value for each, value in node.metadata.items() if each not in same}
    set_metadata(batch, number, rest)
    if part == "text":
        put_body(batch, PutBody(node.key, kept))
    else:
        write_front(batch, number, MergedText(kept), parts["text"])
        drop_settled(batch, number)
    return Outcome(node.key)


def _resolve_copy(batch: WriteBatch, number: int, copy: Node, keep: str) -> None:
    original = original_of(batch.connection, copy)
    if keep == "second" and original is not None:
        _take_copy(batch, number, copy, original.key)
        delete_node(batch, DeleteNode(copy.key))
    elif keep == "first":
        delete_node(batch, DeleteNode(copy.key))
    elif copy.type == OTHER_VERSION:
        usual = "note" if origin_of(copy) else DEFAULT_NODE_TYPE
        replace_node(batch, number, copy, type=original.type if original else usual)
    else:
        set_metadata(batch, number, copy.metadata | {KEPT_COPY: True})


def _take_copy(batch: WriteBatch, copied: int, copy: Node, key: str) -> None:
    """Give the original what its copy has. Its history keeps what it had."""
    number, node = visible_node(batch, key)
    names, values = disputed_names(copy), shown_metadata(copy.metadata)
    if names:
        values = {name: values[name] for name in names if name in values}
    metadata = node.metadata | values | _replacing_file(node, copy)
    limits.check_metadata(shown_metadata(metadata))
    limits.check_body(batch.text(copied))
    replace_node(batch, number, node, metadata=metadata)
    if not names and node.type != "file":
        put_body(batch, PutBody(key, batch.text(copied)))


def _replacing_file(node: Node, copy: Node) -> Metadata:
    """Return the description of a copy's file, which says what it replaces."""
    match node.type, node.metadata.get("file"), copy.metadata.get("file"):
        case "file", {"hash": str(replaced), **rest}, dict(file):
            before = rest.get("before")
            earlier = before if isinstance(before, list) else []
            order = {
                "before": [*with_replaced(replaced, earlier)],
                "version": joined_versions(node.metadata["file"], file),
            }
            return {"file": file | order}
        case _:
            return {}
