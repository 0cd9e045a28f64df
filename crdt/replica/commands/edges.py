"""Stages commands that make, change and delete edges."""

import msgspec

from crdt.errors import (
    NotFoundError,
)
from crdt.graph import limits
from crdt.graph.commands import (
    DeleteEdge,
    ImportEdge,
    PutEdge,
)
from crdt.graph.derived import as_deliberate, is_derived
from crdt.graph.records import (
    Edge,
    Metadata,
    is_same_edge,
)
from crdt.graph.schema import next_version
from crdt.ids import check_key, edge_id, parse_edge_id
from crdt.replica.commands.nodes import absence
from crdt.replica.commands.outcome import Outcome
from crdt.replica.staging.write_batch import WriteBatch
from fractality_client.messages import Message


def put_edge(
    batch: WriteBatch, command: PutEdge | ImportEdge, created_ms: int, version: int = 1
) -> Outcome:
    """Stage an edge; only a new one gets this time and version."""
    source = check_key(command.source, "from")
    target = check_key(command.target, "to")
    limits.check_name("type", command.type)
    weight = limits.checked_weight(command.weight)
    limits.check_metadata(command.metadata)
    ends = batch.index.keys.number(source), batch.index.keys.number(target)
    for field, key, end in (("from", source, ends[0]), ("to", target, ends[1])):
        if not batch.is_visible(end):
            raise absence(batch, end, key, field)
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


def import_edge(batch: WriteBatch, command: ImportEdge) -> Outcome:
    limits.check_time("created_at", command.created_ms)
    limits.check_version(command.version)
    return put_edge(batch, command, command.created_ms, command.version)


def delete_edge(batch: WriteBatch, command: DeleteEdge) -> Outcome:
    identity = parse_edge_id(command.id)
    number = batch.index.edge_number(identity)
    before = batch.edge(number)
    if before is None or before.is_deleted or not _is_edge_visible(batch, before):
        message = Message("edge.not_found", "There is no edge '{id}'.", id=command.id)
        raise NotFoundError(message)
    remove_edge(batch, number, before, as_deliberate(before.metadata))
    return Outcome(identity)


def remove_edge(batch: WriteBatch, number: int, edge: Edge, metadata: Metadata) -> None:
    """Stage a present edge as deleted, with these metadata."""
    after = msgspec.structs.replace(
        edge, metadata=metadata, version=next_version(edge.version), is_deleted=True
    )
    batch.change_edge(number, edge, after)


def keep_edges(batch: WriteBatch, source: int) -> None:
    """Turn the derived edges of a node into explicit ones."""
    for number in batch.index.edges.outgoing(source):
        edge = batch.edge(number)
        if edge is not None and not edge.is_deleted and is_derived(edge):
            metadata, version = as_deliberate(edge.metadata), next_version(edge.version)
            after = msgspec.structs.replace(edge, metadata=metadata, version=version)
            batch.change_edge(number, edge, after)


def _is_edge_visible(batch: WriteBatch, edge: Edge) -> bool:
    numbers = map(batch.index.keys.number, (edge.source, edge.target))
    return all(map(batch.is_visible, numbers))
