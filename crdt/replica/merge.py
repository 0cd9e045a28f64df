"""Merges another device's changes into the Yjs documents, and stages the changed rows.

Yjs merges the entries of a shard. Each affected node and edge is then recomputed
(*folded*) from its entries. If a remote change has overwritten a concurrent local edit,
that is recorded, so that it is either merged later or reported to the user.

Invariant: changes arrive here already parsed (`crdt.envelopes.parsed_changes`). If an
update still does not apply to its document, the whole write batch is rolled back.
"""

from collections import Counter
from collections.abc import Callable, Collection, Container, Iterable, Mapping
from enum import StrEnum, auto
from functools import cache

import msgspec

from crdt.envelope_log.authorship import (
    Beginning,
    body_document,
    check_known,
    grown_clocks,
)
from crdt.envelope_log.node_changes import is_unknown_edit
from crdt.envelopes.parsed_changes import (
    ParsedBodyChange,
    ParsedChange,
    ParsedShardChange,
)
from crdt.envelopes.payload import (
    AnyEnergyChange,
    BodyChange,
    EnergyChange,
    HalfLifeEnergyChange,
    ShardChange,
)
from crdt.errors import UnfoundedError
from crdt.graph.branch_deletions import has_branch_entry
from crdt.graph.events import Event
from crdt.graph.origin import CONFLICT
from crdt.graph.placements import claims_in, without_claims
from crdt.graph.properties import FIELDS, is_merged, merged_values, with_fields
from crdt.graph.records import DEFAULT_EDGE_TYPE, Edge, Node, is_same
from crdt.graph.schema import (
    SEPARATOR,
    TOMBSTONE,
    WITHHELD,
    Entries,
    fold_edge,
    fold_node,
)
from crdt.graph.shard_content import (
    AllEntries,
    EdgePlace,
    ShardContent,
    shard_content,
)
from crdt.ids import NodeKey, ShardNumber, is_edge_id
from crdt.read_model.past.node_past import FieldsBefore, fields_of, made_in
from crdt.replica.commands.handover import note_merged_node
from crdt.replica.commands.renamed_folders import note_revival
from crdt.replica.late_edits import note_late_records
from crdt.replica.merging_bodies import merge_body
from crdt.replica.staging.arrived_erasures import note_erasure, note_lost_node
from crdt.replica.staging.staged_withholding import drop_copy, with_copy
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.devices import OWN_DEVICE
from crdt.store.entry_masks import EntryKey
from crdt.store.property_changes import note_properties, note_replaced
from crdt.store.shards import Shards
from crdt.yjs.creations import Creations
from crdt.yjs.derived_clients import is_derived


def merge_changes(
    batch: WriteBatch, shards: Shards, changes: Iterable[ParsedChange], author: int
) -> list[Beginning]:
    """Stage the changes of one envelope, whose whole past must be stored already.

    `author` is the local number of its device. Returns the positions in the documents
    at which the new content begins. Raises `MalformedError` or `ForgedError`, or
    `UnfoundedError` if a change refers to something that the author cannot have known.
    """
    found: list[Beginning] = []
    for change in changes:
        match change:
            case ParsedShardChange(change=ShardChange(shard=shard)):
                before = dict(shards.clocks(shard))
                _merge_shard(batch, shards, change)
                batch.changes.append(change.change)
                found += grown_clocks(shard, before, shards.clocks(shard))
            case ParsedBodyChange():
                found += merge_body(batch, change.change, author, parsed=change.parsed)
            case EnergyChange() | HalfLifeEnergyChange():
                merge_energies(batch, change, author)
    return found


def check_past(batch: WriteBatch, changes: Iterable[ParsedChange], author: int) -> None:
    """Raise `UnfoundedError` if a change refers to what its author had not merged.

    The envelope's past must be stored already. `author` is the device's local number.
    """
    made: set[int] = set()
    for change in changes:
        match change:
            case ParsedShardChange(change=ShardChange(shard=shard), parsed=parsed):
                needs = {} if parsed is None else parsed.needs
                check_known(batch.connection, author, shard, needs)
            case ParsedBodyChange(change=BodyChange(node=key), parsed=parsed):
                document = body_document(batch.index.keys.number(key))
                needs = {
                    client: end
                    for client, end in parsed.needs.items()
                    if client not in made
                }
                check_known(batch.connection, author, document, needs)
                made.update(filter(is_derived, parsed.clients))
            case EnergyChange() | HalfLifeEnergyChange():
                pass


def stage_content(
    batch: WriteBatch, content: ShardContent, changed: ShardContent
) -> None:
    """Recompute from `content` each node and edge that has an entry in `changed`.

    If the values in `changed` are `_Written` states, local edits that were overwritten
    are detected and reported.
    """
    edges = cache(content.edge_counts)
    sources = {key for (key, _), written in changed.edges.items() if "" in written}
    for key in sorted({*changed.nodes, *_hidden(batch, sources)}):
        _stage_node(batch, key, content.nodes[key], changed.nodes[key], edges)
    for source, identity in sorted(changed.edges):
        place = source, identity
        _stage_edge(batch, place, content.edges[place], changed.edges[place])


def stage_difference(batch: WriteBatch, shard: ShardNumber, before: AllEntries) -> None:
    """Stage the nodes and edges whose entries this device has just changed."""
    after = batch.held_entries(shard)
    changed = {
        name: {k: _Written.OTHER if k in before[name] else _Written.NEW for k in keys}
        for name, keys in difference(before, after).items()
    }
    place = shard, batch.keys.shard_secret
    stage_content(batch, shard_content(after, *place), shard_content(changed, *place))


def _hidden(batch: WriteBatch, keys: Iterable[NodeKey]) -> set[NodeKey]:
    """Return the given nodes that are not visible.

    A new edge from such a node means that it may have been deleted by somebody who did
    not know the edge.
    """
    number = batch.index.keys.number
    return {key for key in keys if not batch.is_visible(number(key))}


def merge_energies(batch: WriteBatch, change: AnyEnergyChange, author: int) -> None:
    """Stage the energy that a device gave to nodes, as reported by `author`.

    `author` is the local number of a device. Every node that it can know already has a
    row here, even if its entries were deleted. So energy for any other key is bogus,
    and is ignored.
    """
    for key, landmark in change.accumulators:
        number = batch.index.keys.number(key)
        if number:
            accumulator = change.device, change.half_life, landmark
            batch.energy.merge(number, batch.node(number), accumulator, author)


def _merge_shard(batch: WriteBatch, shards: Shards, change: ParsedShardChange) -> None:
    number, update = change.change.shard, change.change.update
    created = change.creations
    if (
        created is not None
        and shards.clocks(number).get(created.client, 0) == created.clock
        and (
            _stage_new(batch, number, created)
            or _stage_beside(batch, shards, number, created)
        )
    ):
        shards.append(number, update, created)
    else:
        is_newest = shards.check_entries(number, update)
        merge_update(batch, shards, change, knows_newest=is_newest)


def merge_update(
    batch: WriteBatch,
    shards: Shards,
    change: ParsedShardChange,
    *,
    knows_newest: bool = True,
) -> None:
    """Merge an update, then stage every node and edge with a changed entry.

    Entries that the update creates are staged even if the local value won, because
    other devices' changes to them may have arrived earlier. `knows_newest` says whether
    every entry that it replaces is the newest for its key. Raises `UnfoundedError` if
    the update refers to something that the shard lacks.
    """
    number, update = change.change.shard, change.change.update
    if not change.fits(shards.clocks(number)):
        message = "An update of a shard refers to entries that are not there."
        raise UnfoundedError(message)
    document = shards.thaw(number)
    before = document.entries()
    shards.receive(number, update)
    after = document.entries()
    place = number, batch.keys.shard_secret
    created = document.own_keys(change.touched)
    changed = _written(before, after, created, knows_newest=knows_newest)
    stage_content(batch, shard_content(after, *place), shard_content(changed, *place))


class _Written(StrEnum):
    """What the author of an update knew about an entry that it wrote."""

    NEW = auto()
    """There was no such entry here."""
    UNSEEN = auto()
    """The write was concurrent: the author did not know the local entry."""
    OTHER = auto()


def _written(
    before: AllEntries,
    after: AllEntries,
    created: Collection[EntryKey],
    *,
    knows_newest: bool,
) -> dict[str, dict[str, str]]:
    """Return the entries that an update wrote, each with its `_Written` state."""
    found: dict[str, dict[str, str]] = {name: {} for name in before}
    for name, keys in difference(before, after).items():
        for key in keys:
            if key not in before[name]:
                found[name][key] = _Written.NEW
            elif (name, key) in created or not knows_newest:
                found[name][key] = _Written.UNSEEN
            else:
                found[name][key] = _Written.OTHER
    for name, key in created:
        found[name].setdefault(key, _Written.OTHER)
    return found


def _stage_new(batch: WriteBatch, number: ShardNumber, creations: Creations) -> bool:
    """Fast path for nodes and edges that are all new here; return if it applied.

    It needs no loaded document.
    """
    content = shard_content(creations.entries, number, batch.keys.shard_secret)
    found = (*content.nodes.values(), *content.edges.values())
    if sum(map(len, found)) < creations.count:
        return False  # some entries are misplaced, and may exist already
    if any(map(batch.index.keys.number, content.nodes)):
        return False
    if _hidden(batch, {key for key, _ in content.edges} - content.nodes.keys()):
        return False
    nodes = [
        fold_node(key, found, edges=content.edge_counts)
        for key, found in content.nodes.items()
    ]
    edges = [fold_edge(*place, found) for place, found in content.edges.items()]
    if None in nodes or None in edges or any(_is_known(batch, each) for each in edges):
        return False
    for node in nodes:
        if node is not None:
            batch.set_node(batch.ensure_number(node.key), None, node)
    for edge in edges:
        if edge is not None:
            ends = batch.ensure_number(edge.source), batch.ensure_number(edge.target)
            _note_child_edge(batch, edge, ())
            batch.add_edge(edge, ends)
    return True


def _stage_beside(
    batch: WriteBatch, shards: Shards, number: ShardNumber, creations: Creations
) -> bool:
    """Fast path for new entries of known nodes; return whether it applied.

    This case arises when two devices create or change the same node. It applies if the
    shard has none of these entries, and needs no loaded document either.
    """
    held = shards.created_entries(number)
    if held is None:
        return False
    if any(not held[name].keys().isdisjoint(new) for name, new in _by_map(creations)):
        return False
    new_keys = (key for _, new in _by_map(creations) for key in new)
    nodes = {key.partition(SEPARATOR)[0] for key in new_keys}
    after = {
        name: {**_of_nodes(held[name], nodes), **new}
        for name, new in _by_map(creations)
    }
    place = number, batch.keys.shard_secret
    changed = {
        name: dict.fromkeys(new, _Written.NEW) for name, new in _by_map(creations)
    }
    stage_content(batch, shard_content(after, *place), shard_content(changed, *place))
    return True


def _of_nodes(entries: Mapping[str, str], nodes: Container[str]) -> Entries:
    """Return only the entries of these nodes, as the others are not staged."""
    return {
        key: value
        for key, value in entries.items()
        if key.partition(SEPARATOR)[0] in nodes
    }


def _by_map(creations: Creations) -> Iterable[tuple[str, Mapping[str, str]]]:
    return creations.entries.items()


def _is_known(batch: WriteBatch, edge: Edge | None) -> bool:
    """Whether the store has the edge, or changes of it."""
    if edge is None or edge.id in batch.early:
        return True
    source = batch.index.keys.number(edge.source)
    target = batch.index.keys.number(edge.target) if source else 0
    return bool(target and batch.index.find_edge(source, edge.type, target))


def difference(before: AllEntries, after: AllEntries) -> dict[str, dict[str, str]]:
    """Return the entries that were added, changed or removed."""
    return {name: dict(before[name].items() ^ after[name].items()) for name in before}


def _stage_node(
    batch: WriteBatch,
    key: NodeKey,
    entries: Entries,
    written: Entries,
    edges: Callable[[], Counter[NodeKey]],
) -> None:
    number = batch.ensure_number(key)
    before = batch.node(number)
    after = fold_node(key, entries, lambda: batch.written(number), edges)
    is_withheld = after is not None and WITHHELD in after.metadata
    if after is not None:
        created = [each for each in written if written[each] == _Written.NEW]
        if is_withheld:
            after = with_copy(batch, number, (before, after), entries, created)
        if batch.has_body(number):
            after = msgspec.structs.replace(after, has_body=True)
        if before is not None and batch.origin is not None:
            changes = fields_of(before), fields_of(after)
            lost = _unseen(batch, number, changes, entries, written)
            lost -= _to_merge(batch, number, before, after, lost)
            note_properties(
                batch.connection,
                (number, *batch.origin),
                *map(merged_values, (before, after)),
            )
            # Ignore conflict records: two devices that record the same conflict may
            # name its authors differently.
            lost = {each for each in lost if not each.startswith(f"m.{CONFLICT}")}
            if lost and _is_own(batch, number, changes[0], lost):
                _tell_lost(batch, number, key)
        if any(each.startswith(f"m.{CONFLICT}") for each in written):
            note_late_records(batch, number, after)
        note_merged_node(batch, (before, after), entries, written)
        note_revival(batch, before, after)
        note_erasure(batch, (before, after), entries, created)
        was_in_trash = before is not None and before.deleted_ms is not None
        if has_branch_entry(entries if was_in_trash else written):
            batch.unchecked.add(key)
        if was_in_trash and not is_withheld and drop_copy(batch, number):
            after = msgspec.structs.replace(after, has_body=batch.has_body(number))
        batch.set_node(number, before, after)
    elif before is not None:
        note_lost_node(batch, number, before)
        drop_copy(batch, number)
        batch.make_ghost(number, before)


def _unseen(
    batch: WriteBatch,
    number: int,
    changes: tuple[FieldsBefore, FieldsBefore],
    entries: Entries,
    written: Entries,
) -> set[str]:
    """Return the fields that were overwritten by a device that had not seen them.

    `changes` are the node's fields before and after.
    """
    replaced = changes[0].different(changes[1])
    found = {each for each in replaced if written.get(each) == _Written.UNSEEN}
    is_made_twice = sum(suffix.startswith("@") for suffix in entries) > 1
    if is_made_twice and is_unknown_edit(batch.connection, batch.past.device, number):
        # The node was created on two devices, and the former values of these fields
        # were in the entry that created it.
        found |= {each for each in replaced if written.get(each) == _Written.NEW}
        if any(suffix.startswith("@") for suffix in written):
            found |= replaced - written.keys()
    return found


def _to_merge(
    batch: WriteBatch, number: int, node: Node, after: Node, lost: set[str]
) -> set[str]:
    """Queue a node's overwritten values for a merge; return their metadata entries."""
    if node.type == "file" and node.deleted_ms is not None:
        return set()  # a file that was deleted here needs no conflict copy
    names = {each: each[2:] for each in lost if each.startswith("m.")}
    names |= {
        e: name for name, e in FIELDS.items() if e in lost and is_merged(after, name)
    }
    found = {
        each: name
        for each, name in names.items()
        if is_merged(node, name) and _is_own(batch, number, fields_of(node), {each})
    }
    if found:
        place = number, batch.past.device
        note_replaced(batch.connection, place, with_fields(node), found.values())
    return found.keys() - FIELDS.values()


def _is_own(
    batch: WriteBatch, number: int, present: FieldsBefore, names: set[str]
) -> bool:
    """Whether this device was the last to change any of these fields of a node."""
    left = set(names)
    for device, fields in batch.past.fields_before(number):
        changed = left & fields.different(present)
        if changed and device == OWN_DEVICE:
            return True
        left -= changed
        if not left:
            return False
        present = fields
    return made_in(batch.connection, number) == OWN_DEVICE


def _stage_edge(
    batch: WriteBatch, place: EdgePlace, entries: Entries, written: Entries
) -> None:
    source, identity = place
    after = fold_edge(source, identity, entries)
    if after is None:
        if not is_edge_id(identity):
            return  # not a valid edge id, so no edge will arrive
        number = batch.index.edge_number(identity)
        before = batch.edge(number)
        if before is None:
            batch.early.add(identity)
        elif not before.is_deleted:
            gone = msgspec.structs.replace(before, is_deleted=True)
            batch.set_edge(number, before, gone)
        return
    _note_child_edge(batch, after, entries)
    ends = batch.ensure_number(source), batch.ensure_number(after.target)
    number = batch.index.find_edge(ends[0], after.type, ends[1])
    before = batch.edge(number)
    if before is None:
        batch.add_edge(after, ends)
        return
    if (
        batch.has_others
        and _is_edit_lost(before, after, written)
        and batch.past.edge_author(ends[0], number, before) == OWN_DEVICE
    ):
        _tell_lost(batch, ends[0], source)
    batch.set_edge(number, before, after)


def _note_child_edge(batch: WriteBatch, edge: Edge, suffixes: Iterable[str]) -> None:
    """Queue a tree check for a `child` edge that may be part of a move."""
    if edge.version > 1 and edge.type == DEFAULT_EDGE_TYPE:
        was_deleted = any(suffix.startswith(TOMBSTONE) for suffix in suffixes)
        if edge.is_deleted or was_deleted or claims_in(edge.metadata):
            batch.unchecked.add(edge.target)


def _is_edit_lost(before: Edge, after: Edge, written: Entries) -> bool:
    """Whether an edge's weight or metadata was overwritten by a concurrent write."""
    is_unseen = any(
        known == _Written.UNSEEN and not suffix.startswith(TOMBSTONE)
        for suffix, known in written.items()
    )
    fields = [(each.weight, without_claims(each.metadata)) for each in (before, after)]
    return is_unseen and not before.is_deleted and not is_same(*fields)


def _tell_lost(batch: WriteBatch, number: int, key: NodeKey) -> None:
    batch.past.note_lost(number)
    batch.events.append(Event("edit.lost", key))
