"""Takes what changed in an item of a source into its node.

Rules of this file:
1. What the item said last is noted in the same transaction as what it changes.
2. A trial returns the same outcome and changes nothing.
3. A refused command has staged nothing, as in `crdt.replica.commands.execution`.
"""

from collections.abc import Mapping, Sequence
from typing import Final

import msgspec

from crdt.graph import limits
from crdt.graph.commands import (
    AddNode,
    DeleteEdge,
    DeleteNode,
    DropItem,
    Executable,
    ImportEdge,
    ImportNode,
    MoveItem,
    PutBody,
    PutEdge,
    PutNode,
    RestoreNode,
    SaidItem,
    SetOrigin,
    TakeItem,
    TakeLinks,
    text_tag,
)
from crdt.graph.items import (
    ItemFields,
    ItemLink,
    LinkPlace,
    link_changes,
    merged_fields,
)
from crdt.graph.origin import Origin, origin_of, shown_metadata, with_origin
from crdt.graph.records import Metadata, Node, is_same
from crdt.ids import NodeKey, edge_id
from crdt.replica.commands.execution import execute
from crdt.replica.commands.nodes import checked_node, import_node, put_node
from crdt.replica.commands.outcome import Outcome
from crdt.replica.commands.text_merging import (
    forget_given_text,
    guess_given_text,
    note_given_text,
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
    if given == GivenItem(number, tag, packed, links, command.content) and not (
        has_energy and batch.is_visible(number)
    ):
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
    """Return the edges of a deleted note: a new one keeps only those that it gives."""
    edges = (batch.edge(each) for each in batch.index.edges.outgoing(number))
    return {
        (edge.type, edge.target): ItemLink(edge.weight, edge.metadata)
        for edge in edges
        if edge is not None and not edge.is_deleted
    }


def _as_written(batch: WriteBatch, command: TakeItem, node: ImportNode) -> GivenItem:
    """Note what an export said, as if the item had been read then, and return it."""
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
    return node if origin and _is_from(node, origin.source, origin.item) else None


def _is_from(node: Node, source: str, item: str) -> bool:
    origin = origin_of(node)
    return origin is not None and (origin.source, origin.item) == (source, item)


def _make(batch: WriteBatch, command: TakeItem) -> Outcome:
    if not command.is_trial:
        _put(batch, command.node, command.origin, command.own)
        _put_text(batch, command)
    return Outcome(command.node.key, is_created=True)


def _change(
    batch: WriteBatch, command: TakeItem, given: GivenItem | None, node: Node
) -> Outcome:
    """Write what changed in the item since it was read last."""
    number = batch.index.keys.number(node.key)
    present, tag = _fields(node), text_tag(command.text)
    if given is None:
        # Whatever else an export does not name was not there when it was made.
        unnamed = {} if command.origin else present.metadata
        before = ItemFields("", "", "", unnamed)
    else:
        before = given.fields
    merged = merged_fields(before, _fields(command.node), present)
    wanted = _with_fields(command.node, merged)
    checked_node(wanted)
    has_new_text = given is None or given.tag != tag
    is_changed = not is_same(merged, present) or node.deleted_ms is not None
    is_merged = given is not None and _is_changed_here(batch, given, node)
    if command.is_trial:
        has_other_text = has_new_text and _tag(batch, number) != tag
        is_changed = is_changed or has_other_text
    else:
        if node.deleted_ms is not None:
            execute(batch, RestoreNode(node.key))
        _put(batch, wanted, command.origin)
        if given is None:
            _note_first_text(batch, command, node)
        is_changed = (has_new_text and _put_text(batch, command)) or is_changed
        if is_changed and command.own:
            _put_own(batch, command, number)
    return Outcome(
        node.key,
        is_created=node.deleted_ms is not None,
        is_changed=is_changed,
        is_merged=is_changed and is_merged,
    )


def _note_first_text(batch: WriteBatch, command: TakeItem, node: Node) -> None:
    """Note from which text an item was made that was never read."""
    number = batch.index.keys.number(node.key)
    place = batch.connection, command.source, number
    present_text = batch.bodies.load(number).text()
    if node.deleted_ms is None:
        guess_given_text(*place, command.text, present_text)
    else:  # a new note does not get the text of one that was deleted
        write_given_text(*place, present_text)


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
    return execute(batch, put).is_changed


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
    """Return the tag of the text that a node has."""
    text_hash = body_hash(batch.connection, number).hex()
    return text_hash[: len(_NO_TEXT)] or _NO_TEXT


def _is_changed_here(batch: WriteBatch, given: GivenItem, node: Node) -> bool:
    """Whether a node has other fields or another text than its item gave."""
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
    packed = pack_links(now)
    if packed == given.packed_links:
        return Outcome(command.key, is_changed=False)
    changes = link_changes(before, now)
    new = {at for at in changes.put if not now[at].is_shared}
    if not command.is_trial:
        missing = {each.key: each for each in command.missing}
        for link in command.links:
            if (link.type, link.target) in new:
                _put_link(batch, link, missing, command.beyond)
        for kind, target in changes.removed:
            if _has_edge(batch, number, (kind, target)):
                ends = NodeKey(command.key), kind, NodeKey(target)
                execute(batch, DeleteEdge(edge_id(*ends)))
        request = batch.past.request
        if not write_given_links(store, place, packed, request):
            known = msgspec.structs.replace(given, packed_links=packed)
            write_given(store, place, known, given, request)
    left = tuple(target for _, target in changes.removed)
    return Outcome(command.key, is_changed=bool(new or changes.removed), unlinked=left)


def _given_links(
    batch: WriteBatch,
    command: TakeLinks,
    number: int,
    before: Mapping[LinkPlace, ItemLink],
) -> dict[LinkPlace, ItemLink]:
    """Return the edges that an item gives now, but for those to nodes in the trash."""
    missing = {each.key for each in command.missing}
    has_edges = bool(batch.index.edges.outgoing(number))
    now: dict[LinkPlace, ItemLink] = {}
    for link in command.links:
        at = link.type, link.target
        if at in before:
            is_shared = before[at].is_shared
        elif (
            command.is_trial
            or link.target in missing
            or batch.is_visible(batch.index.keys.number(link.target))
        ):
            is_shared = has_edges and _has_edge(batch, number, at)
        else:
            continue
        now[at] = ItemLink(float(link.weight), link.metadata, is_shared)
    return now


def _written_links(command: TakeLinks) -> dict[LinkPlace, ItemLink]:
    return {
        (each.type, each.target): ItemLink(float(each.weight), each.metadata)
        for each in command.written
    }


def _put_link(
    batch: WriteBatch,
    link: PutEdge | ImportEdge,
    missing: Mapping[str, AddNode],
    beyond: Sequence[PutEdge],
) -> None:
    """Stage an edge, after the nodes that it needs."""
    needed = missing.get(link.target)
    is_there = batch.is_visible(batch.index.keys.number(link.target))
    if needed is not None and not is_there and execute(batch, needed).is_created:
        for edge in beyond:
            if edge.source == needed.key:
                _put_link(batch, edge, missing, beyond)
    if is_there or batch.is_visible(batch.index.keys.number(link.target)):
        execute(batch, link)


def _has_edge(batch: WriteBatch, number: int, at: LinkPlace) -> bool:
    """Whether a visible edge begins at a node; `at` is its (type, target)."""
    target = batch.index.keys.number(at[1])
    edge = batch.edge(batch.index.find_edge(number, at[0], target))
    return edge is not None and not edge.is_deleted and batch.is_visible(target)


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
    # A file that the daemon keeps shows all edges, so none has another reason to stay.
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
    write_given(store, place, known, given, batch.past.request)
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
