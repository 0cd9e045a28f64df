"""Applies the changes in an item of a source to its node.

Rules of this file:
1. The item's new merge base is stored in the same transaction as its changes.
2. A dry run returns the same outcome and changes nothing.
3. A refused command has staged nothing, as in `crdt.replica.commands.execution`.
"""

from collections.abc import Mapping
from typing import Final, NamedTuple

import msgspec

from crdt.graph import limits
from crdt.graph.commands import (
    DeleteEdge,
    DeleteNode,
    DeriveEdges,
    DeriveLabel,
    DeriveTime,
    DropItem,
    Executable,
    ImportNode,
    MoveItem,
    PutBody,
    PutNode,
    SaidItem,
    SetOrigin,
    TakeItem,
    TakeLinks,
    text_tag,
)
from crdt.graph.derived import is_derived
from crdt.graph.items import (
    ItemFields,
    ItemLink,
    LinkChanges,
    LinkPlace,
    link_changes,
    merged_fields,
)
from crdt.graph.origin import Origin, is_erased, origin_of, shown_metadata, with_origin
from crdt.graph.records import Edge, Metadata, Node, is_same
from crdt.graph.schema import next_version
from crdt.ids import NodeKey, edge_id, format_id
from crdt.merging.conflict_records import ConflictKind, as_stale
from crdt.merging.front_merge import merge_fronts, split_front
from crdt.merging.results import MergedText, SideAuthor, with_authors
from crdt.merging.stored_fronts import front_in, front_of
from crdt.merging.unknown_base import have_edited_lines
from crdt.replica.commands.bodies import put_body
from crdt.replica.commands.conflict_recording import (
    last_editor,
    record_conflicts,
    write_front,
)
from crdt.replica.commands.derived_edges import add_target, derive_edges
from crdt.replica.commands.execution import execute
from crdt.replica.commands.file_times import dated_by_file, derive_time, earlier_save_ms
from crdt.replica.commands.imported_order import (
    follow_order,
    is_rearranged,
    without_renumbering,
)
from crdt.replica.commands.nodes import (
    checked_node,
    from_trash,
    import_node,
    put_node,
    visible_node,
)
from crdt.replica.commands.outcome import Outcome
from crdt.replica.commands.text_merging import (
    checked_versions,
    forget_given_text,
    had_text,
    note_given_text,
    write_given_tag,
    write_given_text,
)
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.bodies import body_hash
from crdt.store.sources.given_items import (
    GivenItem,
    forget_given,
    move_given,
    pack_fields,
    pack_links,
    read_given,
    write_given,
    write_given_links,
)

_NO_TEXT: Final = text_tag("")


def carry_out(batch: WriteBatch, command: Executable) -> Outcome:
    """Stage one command, or raise a `RefusedError`."""
    match command:
        case TakeItem():
            return _take_item(batch, command)
        case TakeLinks():
            return _take_links(batch, command)
        case SaidItem():
            return _said_item(batch, command)
        case DropItem():
            return _drop_item(batch, command)
        case MoveItem():
            return _move_item(batch, command)
        case DeriveLabel():
            return _derive_label(batch, command)
        case DeriveTime():
            return derive_time(batch, command.key)
        case _:
            return execute(batch, command)


def _take_item(batch: WriteBatch, command: TakeItem) -> Outcome:
    store, place = batch.connection, (command.source, command.item)
    given = read_given(store, *place)
    number = batch.index.keys.number(command.node.key)
    if given is None and command.written and batch.is_visible(number):
        given = _as_written(batch, command, command.written)
    packed, tag = pack_fields(_fields(command.node)), text_tag(command.text)
    links = given.packed_links if given else b""
    has_energy = isinstance(command.node, ImportNode) and command.node.accumulators
    is_as_given = given == GivenItem(number, tag, packed, links, command.content)
    # The base of a stale save is a guess, so it is compared with its node in any case.
    is_due = command.is_stale or (has_energy and batch.is_visible(number))
    if is_as_given and not is_due:
        return Outcome(command.node.key, is_changed=False)
    checked_node(command.node)
    limits.check_body(command.text)
    node = _own_node(batch, number, command.origin)
    if node is None:
        outcome = _make(batch, command)
    else:
        if given is None and node.deleted_ms is not None:
            links = pack_links(_present_links(batch, number))
        outcome = _change(batch, command, given, node)
    if not command.is_trial:
        number = batch.index.keys.number(command.node.key)
        known = GivenItem(number, tag, packed, links, command.content)
        write_given(store, place, known, given, batch.past.request)
    return outcome


def _present_links(batch: WriteBatch, number: int) -> dict[LinkPlace, ItemLink]:
    """Return a deleted note's edges, so that a new note can drop those it lacks."""
    edges = (batch.edge(each) for each in batch.index.edges.outgoing(number))
    return {
        (edge.type, edge.target): ItemLink(edge.weight, edge.metadata)
        for edge in edges
        if edge is not None and not edge.is_deleted
    }


def _as_written(batch: WriteBatch, command: TakeItem, node: ImportNode) -> GivenItem:
    """Record an exported node as the item's merge base, and return that base."""
    number = batch.index.keys.number(node.key)
    given = GivenItem(number, command.written_text, pack_fields(_fields(node)))
    if not command.is_trial:
        place = command.source, command.item
        note_given_text(batch.connection, command.source, number, given.tag)
        write_given(batch.connection, place, given, None, batch.past.request)
    return given


def _own_node(batch: WriteBatch, number: int, origin: Origin | None) -> Node | None:
    """Return the node of an item; one in the trash only if the item made it."""
    node = batch.node(number)
    if node is None or node.deleted_ms is None:
        return node
    if origin is None or is_erased(node):
        return None
    return node if _is_from(node, origin.source, origin.item) else None


def _is_from(node: Node, source: str, item: str) -> bool:
    origin = origin_of(node)
    return origin is not None and (origin.source, origin.item) == (source, item)


def _make(batch: WriteBatch, command: TakeItem) -> Outcome:
    if not command.is_trial:
        command = dated_by_file(command, batch.now_ms)
        _put(batch, command.node, command.origin, command.own)
        _put_text(batch, command)
        if command.own:
            derive_time(batch, command.node.key)
    return Outcome(command.node.key, is_created=True)


def _change(
    batch: WriteBatch, command: TakeItem, given: GivenItem | None, node: Node
) -> Outcome:
    """Apply to a node the changes in its item since the item was last read."""
    number = batch.index.keys.number(node.key)
    present, tag = _fields(node), text_tag(command.text)
    if given is None:
        # Metadata that an exported node lacks is removed; a source's item only adds.
        unnamed = {} if command.origin else present.metadata
        before = ItemFields("", "", "", unnamed)
    else:
        before = given.fields
    merged = merged_fields(before, _fields(command.node), present)
    wanted = _with_fields(command.node, merged)
    checked_node(wanted)
    has_new_text = given is None or given.tag != tag or command.is_stale
    is_changed = not is_same(merged, present) or node.deleted_ms is not None
    is_merged = given is not None and _is_changed_here(batch, given, node)
    if command.is_trial:
        has_other_text = has_new_text and _tag(batch, number) != tag
        is_changed = is_changed or has_other_text
    else:
        if node.deleted_ms is not None:
            from_trash(batch, number, node)  # however long ago it was deleted
        if given is None and node.deleted_ms is None and command.base_front is None:
            command = msgspec.structs.replace(command, base_front="")
        front = _merged_front(batch, command, node)
        _put(batch, wanted, command.origin)
        if given is None:
            is_changed = _put_first_text(batch, command, node) or is_changed
        elif has_new_text:
            is_changed = _put_text(batch, command) or is_changed
        if front is not None:
            text = batch.text(number)
            body = split_front(text)[1] if front.is_in_text else text
            kind: ConflictKind = "stale_save" if command.is_stale else "edits"
            write_front(batch, number, front.merged, body, kind)
        if is_changed and command.own:
            _put_own(batch, command, number)
    return Outcome(
        node.key,
        is_created=node.deleted_ms is not None,
        is_changed=is_changed,
        is_merged=is_changed and is_merged,
    )


class _MergedFront(NamedTuple):
    merged: MergedText
    is_in_text: bool


def _merged_front(
    batch: WriteBatch, command: TakeItem, node: Node
) -> _MergedFront | None:
    """Return the front matter for a saved note, if that of its node has changed too."""
    if command.base_front is None or command.origin is None:
        return None
    valid = command.origin.front or "", front_of(node)
    saved = valid[0] or front_in(command.text)
    present = valid[1] or front_in(batch.text(batch.index.keys.number(node.key)))
    if present == command.base_front or not any(valid):
        return None
    merged = merge_fronts(command.base_front, saved, present)
    # The saved value stays, but as in a text it is the second side.
    swapped = (each._replace(sides=each.sides[::-1]) for each in merged.conflicts)
    merged = merged._replace(conflicts=tuple(swapped))
    if command.is_stale:
        merged = as_stale(merged, saved)
    return _MergedFront(merged, is_in_text=(saved, present) != valid)


def _put_first_text(batch: WriteBatch, command: TakeItem, node: Node) -> bool:
    """Merge an item that was never read into its node; return whether that changes."""
    number = batch.index.keys.number(node.key)
    place, present = (batch.connection, command.source, number), batch.text(number)
    if node.deleted_ms is not None:
        base = present  # a new note does not get the text of one that was deleted
    elif present in ("", command.text):
        return _put_text(batch, command)
    elif had_text(batch.connection, number, command.text):
        base = command.text  # the item is just older
    elif not command.text or (
        command.is_new and not have_edited_lines(present, command.text)
    ):
        base = ""
    else:
        own = SideAuthor(format_id(batch.device), batch.now_ms)
        merged = checked_versions(command.text, present, is_new=command.is_new)
        merged = with_authors(merged, last_editor(batch, node.key), own)
        outcome = put_body(batch, PutBody(node.key, merged.text))
        record_conflicts(batch, number, merged)
        write_given_text(*place, command.text)
        return outcome.is_changed or bool(merged.conflicts)
    write_given_text(*place, base)
    return _put_text(batch, command)


def _put_own(batch: WriteBatch, command: TakeItem, number: int) -> None:
    node = batch.node(number)
    if node is not None:
        same = _with_fields(command.node, _fields(node))
        _put(batch, same, origin_of(node), command.own)


def _put(
    batch: WriteBatch,
    node: PutNode | ImportNode,
    origin: Origin | None,
    more: Metadata | None = None,
) -> None:
    own = {} if origin is None else with_origin(more or {}, origin)
    if isinstance(node, ImportNode):
        import_node(batch, node, own)
    else:
        put_node(batch, node, own)


def _put_text(batch: WriteBatch, command: TakeItem) -> bool:
    """Merge the text of an item into its node; return whether that changes it."""
    put = PutBody(
        key=command.node.key,
        text=command.text,
        source=command.source,
        keeps_time=isinstance(command.node, ImportNode),
    )
    saved_ms = earlier_save_ms(command, batch.now_ms)
    return put_body(batch, put, is_stale=command.is_stale, saved_ms=saved_ms).is_changed


def _fields(node: Node | PutNode | ImportNode) -> ItemFields:
    metadata = shown_metadata(node.metadata)
    return ItemFields(node.label, node.type, node.network, metadata)


def _with_fields(
    node: PutNode | ImportNode, fields: ItemFields
) -> PutNode | ImportNode:
    return msgspec.structs.replace(
        node,
        label=fields.label,
        type=fields.type,
        network=fields.network,
        metadata=fields.metadata,
    )


def _tag(batch: WriteBatch, number: int) -> str:
    """Return the hash (`text_tag`) of a node's body, without loading the text."""
    text_hash = body_hash(batch.connection, number).hex()
    return text_hash[: len(_NO_TEXT)] or _NO_TEXT


def _is_changed_here(batch: WriteBatch, given: GivenItem, node: Node) -> bool:
    """Whether a node's fields or text differ from its item as last read."""
    has_same_text = _tag(batch, given.node) == given.tag
    return not has_same_text or not is_same(given.fields, _fields(node))


def _take_links(batch: WriteBatch, command: TakeLinks) -> Outcome:
    """Stage what changed in the links of an item."""
    store, place = batch.connection, (command.source, command.item)
    given = read_given(store, *place)
    number = batch.index.keys.number(command.key)
    if given is None or given.node != number or not batch.is_visible(number):
        return Outcome(command.key, is_changed=False)
    before = given.links if given.packed_links else _written_links(command)
    now = _given_links(batch, command, number, before)
    packed, changes = pack_links(now), link_changes(before, now)
    new = [at for at in changes.put if not now[at].is_shared]
    left = tuple(target for _, target in changes.removed)
    outcome = Outcome(command.key, is_changed=bool(new or left), unlinked=left)
    if command.is_trial:
        return outcome
    changes = LinkChanges(new, changes.removed)
    if command.is_note:
        outcome = derive_edges(batch, _derive_command(command, now, changes))
    elif (new or left) and is_rearranged(batch, command.key, before):
        _change_links(batch, command, without_renumbering(changes, before, now))
        follow_order(batch, command.key, before, now)
    else:
        _change_links(batch, command, changes)
    request = batch.past.request
    if packed != given.packed_links and not write_given_links(
        store, place, packed, request
    ):
        known = msgspec.structs.replace(given, packed_links=packed)
        write_given(store, place, known, given, request)
    return outcome


def _derive_command(
    command: TakeLinks, now: Mapping[LinkPlace, ItemLink], changes: LinkChanges
) -> DeriveEdges:
    """Return the command that derives a note's edges, except pre-existing ones."""
    shared = {at for at, link in now.items() if link.is_shared}
    return DeriveEdges(
        key=command.key,
        links=[e for e in command.links if (e.type, e.target) not in shared],
        missing=command.missing,
        beyond=command.beyond,
        new={*changes.put},
        gone={*changes.removed},
    )


def _change_links(batch: WriteBatch, command: TakeLinks, changes: LinkChanges) -> None:
    keys, new = batch.index.keys, {*changes.put}
    missing = {each.key: each for each in command.missing}
    for link in command.links:
        if (link.type, link.target) in new:
            if link.target in missing:
                add_target(batch, missing[link.target], command.missing, command.beyond)
            if batch.is_visible(keys.number(link.target)):
                execute(batch, link)
    for kind, target in changes.removed:
        if _visible_edge(batch, keys.number(command.key), (kind, target)):
            ends = NodeKey(command.key), kind, NodeKey(target)
            execute(batch, DeleteEdge(edge_id(*ends)))


def _given_links(
    batch: WriteBatch,
    command: TakeLinks,
    number: int,
    before: Mapping[LinkPlace, ItemLink],
) -> dict[LinkPlace, ItemLink]:
    """Return an item's current edges, except those to nodes in the trash."""
    missing = {each.key for each in command.missing}
    has_edges = bool(batch.index.edges.outgoing(number))
    now: dict[LinkPlace, ItemLink] = {}
    for link in command.links:
        at = link.type, link.target
        edge = _visible_edge(batch, number, at) if has_edges else None
        is_set = edge is not None and not (command.is_note and is_derived(edge))
        if at in before:
            is_shared = before[at].is_shared and (is_set or not command.is_note)
        elif (
            command.is_trial
            or link.target in missing
            or batch.is_visible(batch.index.keys.number(link.target))
        ):
            is_shared = is_set
        else:
            continue
        now[at] = ItemLink(float(link.weight), link.metadata, is_shared)
    return now


def _written_links(command: TakeLinks) -> dict[LinkPlace, ItemLink]:
    return {
        (each.type, each.target): ItemLink(float(each.weight), each.metadata)
        for each in command.written
    }


def _visible_edge(batch: WriteBatch, number: int, at: LinkPlace) -> Edge | None:
    """Return a visible edge that begins at a node; `at` is its (type, target)."""
    target = batch.index.keys.number(at[1])
    edge = batch.edge(batch.index.find_edge(number, at[0], target))
    is_visible = edge is not None and not edge.is_deleted and batch.is_visible(target)
    return edge if is_visible else None


def _derive_label(batch: WriteBatch, command: DeriveLabel) -> Outcome:
    number, node = visible_node(batch, command.key)
    limits.check_label(command.label)
    origin = origin_of(node)
    place = (origin.source, origin.item) if origin else ("", "")
    given = read_given(batch.connection, *place)
    if given is not None and given.fields.label == command.former:
        # Else the next import would take the new label for a change by a person.
        fields = msgspec.structs.replace(given.fields, label=command.label)
        known = msgspec.structs.replace(given, packed_fields=pack_fields(fields))
        write_given(batch.connection, place, known, given, None)
    if node.label != command.former:
        return Outcome(node.key, is_changed=False)
    version = next_version(node.version)
    after = msgspec.structs.replace(node, label=command.label, version=version)
    batch.change_node(number, node, after)
    return Outcome(node.key)


def _said_item(batch: WriteBatch, command: SaidItem) -> Outcome:
    store, place = batch.connection, (command.source, command.item)
    given = read_given(store, *place)
    if command.take is None:
        if given is not None:
            forget_given_text(store, given.node)
            forget_given(store, *place)
        left = () if given is None else tuple(target for _, target in given.links)
        return Outcome(command.item, is_changed=False, unlinked=left)
    node, text = command.take.node, command.take.text
    # A file that the daemon writes shows all edges, so none outlives its link.
    links = {
        (each.type, each.target): ItemLink(float(each.weight), each.metadata)
        for each in (command.links.links if command.links else ())
    }
    number = batch.index.keys.number(node.key)
    known = GivenItem(
        number,
        text_tag(text),
        pack_fields(_fields(node)),
        pack_links(links),
        command.take.content,
    )
    if known != given:
        write_given(store, place, known, given, batch.past.request)
    if text and _tag(batch, number) == known.tag:  # then it needs no copy
        write_given_tag(store, command.source, number, known.tag)
    else:
        write_given_text(store, command.source, number, text)
    return Outcome(command.item, is_changed=False)


def _drop_item(batch: WriteBatch, command: DropItem) -> Outcome:
    given = read_given(batch.connection, command.source, command.item)
    node = None if given is None else batch.node(given.node)
    if given is None or node is None:
        return Outcome(command.item, is_changed=False)
    is_own = node.deleted_ms is None and _is_from(node, command.source, command.item)
    is_kept = is_own and _is_changed_here(batch, given, node)
    if not command.is_trial:
        if is_own and not is_kept:
            execute(batch, DeleteNode(node.key))
        forget_given(batch.connection, command.source, command.item)
    left = tuple(target for _, target in given.links) if not is_kept else ()
    return Outcome(
        node.key,
        is_changed=is_own and not is_kept,
        is_merged=is_kept,
        unlinked=left,
    )


def _move_item(batch: WriteBatch, command: MoveItem) -> Outcome:
    given = read_given(batch.connection, command.source, command.item)
    node = None if given is None else batch.node(given.node)
    origin = None if node is None else origin_of(node)
    if node is None or origin is None or node.deleted_ms is not None:
        return Outcome(command.item, is_changed=False)
    if not command.is_trial:
        moved = msgspec.structs.replace(origin, item=command.to)
        execute(batch, SetOrigin(key=node.key, origin=moved))
        move_given(batch.connection, command.source, command.item, command.to)
    return Outcome(node.key)
