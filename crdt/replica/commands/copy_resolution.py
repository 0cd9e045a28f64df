"""Stages a person's decision about a conflict copy."""

from collections.abc import Mapping
from typing import Any, Final

from crdt.errors import NotFoundError
from crdt.graph import limits
from crdt.graph.commands import DeleteNode, PutBody
from crdt.graph.conflict_copies import KEPT_COPY, cause_of, original_name
from crdt.graph.editor_fields import EDITOR_FIELD, editor_name
from crdt.graph.origin import origin_of, shown_metadata
from crdt.graph.records import (
    DEFAULT_NODE_TYPE,
    OTHER_VERSION,
    SHARED_STATE_KEY,
    Metadata,
    Node,
)
from crdt.graph.replaced_files import as_successor, joined_versions
from crdt.read_model.conflicts import disputed_fields, disputed_names, original_of
from crdt.replica.commands.bodies import put_body
from crdt.replica.commands.conflict_recording import (
    set_metadata,
)
from crdt.replica.commands.nodes import delete_node, replace_node, visible_node
from crdt.replica.staging.write_batch import WriteBatch
from fractality_client.messages import Message

_DEVICE_DIGITS: Final = 16


def resolve_copy(batch: WriteBatch, number: int, copy: Node, keep: str) -> None:
    """Keep the original (`first`), the copy (`second`), or both."""
    original = original_of(batch.connection, copy)
    if cause_of(copy) is not None:
        _resolve_editor_copy(batch, number, copy, keep)
    elif keep == "second" and original is not None:
        _take_copy(batch, number, copy, original.key)
        delete_node(batch, DeleteNode(copy.key))
    elif keep == "first":
        delete_node(batch, DeleteNode(copy.key))
    elif copy.type == OTHER_VERSION:
        usual = "note" if origin_of(copy) else DEFAULT_NODE_TYPE
        replace_node(batch, number, copy, type=original.type if original else usual)
    else:
        kept = copy.metadata | {KEPT_COPY: True}
        if isinstance(file := kept.get("file"), dict):
            kept["file"] = _without(file, "base")
        set_metadata(batch, number, kept)


def _take_copy(batch: WriteBatch, copied: int, copy: Node, key: str) -> None:
    """Replace the original's content by its conflict copy's; history keeps the old."""
    number, node = visible_node(batch, key)
    names, values = disputed_names(copy), shown_metadata(copy.metadata)
    if names:
        values = {name: values[name] for name in names if name in values}
    metadata = node.metadata | values | _replacing_file(batch, node, copy)
    limits.check_metadata(shown_metadata(metadata))
    limits.check_body(batch.text(copied))
    fields = disputed_fields(copy)
    for field, value in fields.items():
        if field == "label":
            limits.check_label(value)
        else:
            limits.check_name(field, value)
    replace_node(batch, number, node, metadata=metadata, **fields)
    if not names and node.type != "file":
        put_body(batch, PutBody(key, batch.text(copied)))


def _replacing_file(batch: WriteBatch, node: Node, copy: Node) -> Metadata:
    match node.type, node.metadata.get("file"), copy.metadata.get("file"):
        case "file", dict(present), dict(file):
            return {"file": _chosen(batch, present, file)}
        case _:
            return {}


def _resolve_editor_copy(batch: WriteBatch, number: int, copy: Node, keep: str) -> None:
    """Resolve the conflict of one of the editor's files.

    The node only names the copy. Both files are described in the shared state node,
    which no program or phone can write.
    """
    origin = origin_of(copy)
    source, item = (origin.source, origin.item) if origin else ("", "")
    original = original_name(item) or ""
    own, target = (EDITOR_FIELD + editor_name(source, e) for e in (item, original))
    state_number = batch.index.keys.number(SHARED_STATE_KEY)
    state = batch.node(state_number)
    fields = {} if state is None else dict(state.metadata)
    match keep, fields.get(own), fields.get(target):
        case "second", {"file": dict(file)}, {"file": dict(present)}:
            chosen = _without(_chosen(batch, present, file), "before")
            changes = {"file": chosen, "time_ms": batch.now_ms}
            fields[target] = _without(fields[target], "deleted_ms") | changes
            fields[own] = fields[own] | {"deleted_ms": batch.now_ms}
        case "second", _, _:
            message = Message(
                "conflict.copy_missing",
                "This device does not have that version. Nothing was changed.",
            )
            raise NotFoundError(message)
        case "first", dict(field), _:
            fields[own] = field | {"deleted_ms": batch.now_ms}
        case "both", {"file": dict(file)}, _:
            fields[own] = fields[own] | {"file": _without(file, "base")}
            set_metadata(batch, number, copy.metadata | {KEPT_COPY: True})
        case _:
            pass
    if state is not None:
        replace_node(batch, state_number, state, metadata=fields)
    delete_node(batch, DeleteNode(copy.key))


def _chosen(
    batch: WriteBatch, present: Mapping[str, Any], copy: Mapping[str, Any]
) -> Metadata:
    """Return the description with which a copy replaces the present file.

    If that was edited since the merge, the description is concurrent with those edits.
    The folders that have them then merge both, from the `base` of the copy.
    """
    writer, base = batch.device.hex()[:_DEVICE_DIGITS], copy.get("base")
    if isinstance(base, dict) and base.get("hash") != present.get("hash"):
        return as_successor(copy, base, writer, batch.now_ms)
    both = {**present, "version": joined_versions(present, copy)}
    return as_successor(_without(copy, "base"), both, writer, batch.now_ms)


def _without(fields: Mapping[str, Any], name: str) -> Metadata:
    return {each: value for each, value in fields.items() if each != name}
