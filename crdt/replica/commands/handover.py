"""Says what one node gives to another: for a new key, and for duplicates.

Rules of this file:
1. Nothing is taken from the first node, so that it can be restored as it was.
2. It is noted what was given. Somebody who did not know of it may edit the first node
   at the same time, which brings it back. Then this device lets the edit follow, and
   only this one, so that it is there once.
3. If two devices gave all to different nodes, the one that the first node names counts.
"""

from collections.abc import Iterator

import apsw
import msgspec

from crdt.graph import energy
from crdt.graph.commands import MergeNode, PutBody, PutEdge, text_tag
from crdt.graph.items import ItemFields, merged_fields
from crdt.graph.limits import check_body, check_metadata
from crdt.graph.origin import shown_metadata
from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.index.graph_index import VISIBLE, GraphIndex
from crdt.replica.commands.other_versions import write_other_version
from crdt.replica.commands.text_merging import (
    copy_given_text,
    merged_text,
    move_given_text,
    write_given_text,
)
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.sources.given_items import (
    HANDED_OVER,
    GivenItem,
    given_names,
    move_given_node,
    pack_fields,
    read_given,
    write_given,
)


def joined_text(batch: WriteBatch, giver: int, taker: int) -> str:
    """Return the text of the taker, followed by what only the giver says.

    The giver's label is part of that, as there is no other place for it.
    """
    held, node = batch.node(giver), batch.node(taker)
    own, given = batch.text(taker), batch.text(giver)
    if given == own:
        given = ""
    label = "" if held is None else held.label
    if node is not None and label in {node.label, given.split("\n", 1)[0]}:
        label = ""
    text = own
    for part in filter(None, (label, given)):
        ends = len(text) - len(text.rstrip("\n"))
        text += "\n" * (2 - ends if text else 0) + part
    return text


class Joined(msgspec.Struct, frozen=True):
    """What a node is after it got all of another one."""

    fields: ItemFields
    text: str
    is_again: bool = False
    """Whether it had got all before, and now gets what was edited since."""


def joined(batch: WriteBatch, giver: int, taker: int) -> Joined:
    """Return what one visible node is after it got all of another one.

    Raises `InvalidError` if that is too much.
    """
    node, kept = batch.node(giver), batch.node(taker)
    assert node is not None  # noqa: S101  # the caller has checked it
    assert kept is not None  # noqa: S101
    own, given = _fields(kept), read_given(batch.connection, HANDED_OVER, node.key)
    if given is None or given.node != taker:
        metadata = shown_metadata(node.metadata) | own.metadata
        fields = msgspec.structs.replace(own, metadata=metadata)
        check_metadata(fields.metadata)
        text = joined_text(batch, giver, taker)
        check_body(text)
        return Joined(fields, text)
    fields = merged_fields(given.fields, _fields(node), own)
    check_metadata(fields.metadata)
    put = PutBody(kept.key, batch.text(giver), source=_source(node.key))
    text, other = merged_text(batch.connection, taker, put, batch.text(taker))
    if other is not None:
        write_other_version(batch, taker, kept, other)
    return Joined(fields, text, is_again=True)


def note_handed_over(batch: WriteBatch, giver: int, taker: int) -> None:
    """Note what a node has given to another one, for `late_edits`."""
    node, store = batch.node(giver), batch.connection
    if node is None:
        return
    for key, former in given_names(store, HANDED_OVER).items():
        if former == giver:
            move_given_node(store, (HANDED_OVER, key), taker)
            move_given_text(store, _source(NodeKey(key)), giver, taker)
    text = batch.text(giver)
    given = GivenItem(taker, text_tag(text), pack_fields(_fields(node)))
    write_given(store, (HANDED_OVER, node.key), given, None, None)
    write_given_text(store, _source(node.key), taker, text)


def note_other_taker(batch: WriteBatch, key: NodeKey, to: NodeKey) -> None:
    """Note that a node in the trash names the node `to`, as another device gave it all.

    If this device gave it to a third one, that one becomes `to` as well.
    """
    store = batch.connection
    given = read_given(store, HANDED_OVER, key)
    own = None if given is None else batch.index.keys.key(given.node)
    if given is None or own is None or own == to:
        return
    taker = batch.ensure_number(to)
    known = msgspec.structs.replace(given, node=taker)
    write_given(store, (HANDED_OVER, own), known, None, None)
    copy_given_text(store, (_source(key), given.node), (_source(own), taker))


def late_edits(connection: apsw.Connection, index: GraphIndex) -> list[MergeNode]:
    """Return what lets edits follow of nodes that had become others meanwhile."""
    return [
        MergeNode(key, index.keys.key(taker))
        for key, taker in given_names(connection, HANDED_OVER).items()
        if index.states[index.keys.number(key)] == VISIBLE
        and index.states[taker] == VISIBLE
    ]


def _source(key: NodeKey) -> str:
    return f"{HANDED_OVER} {key}"


def _fields(node: Node) -> ItemFields:
    metadata = shown_metadata(node.metadata)
    return ItemFields(node.label, node.type, node.network, metadata)


def given_edges(
    batch: WriteBatch, giver: int, taker: int, *, is_again: bool = False
) -> Iterator[PutEdge]:
    """Yield the edges of the giver as the taker gets them.

    Left out are those that the taker has already, and those between the two nodes; if
    it gets them again, also those that it has lost since.
    """
    edges, keys = batch.index.edges, batch.index.keys
    for number in sorted({*edges.outgoing(giver), *edges.incoming(giver)}):
        edge = batch.edge(number)
        ends = [
            taker if end == giver else end
            for end in (edges.sources[number], edges.targets[number])
        ]
        if edge is None or edge.is_deleted:
            continue
        if ends[0] == ends[1] and edge.source != edge.target:
            continue
        known = batch.edge(batch.index.find_edge(ends[0], edge.type, ends[1]))
        is_wanted = known is None or (known.is_deleted and not is_again)
        if is_wanted and all(map(batch.is_visible, ends)):
            source, target = map(keys.key, ends)
            yield PutEdge(source, target, edge.type, edge.weight, edge.metadata)


def missing_energy(batch: WriteBatch, giver: int, taker: int) -> float:
    """Return by how many ATP the giver has more than the taker, 0 if it has less."""
    most = _atp(batch, giver) - _atp(batch, taker)
    return min(max(most, 0.0), energy.MAX_PULSE)


def _atp(batch: WriteBatch, number: int) -> float:
    staged = batch.rows.landmarks.get(number)
    return energy.atp_of(staged or batch.index.landmarks_of(number), batch.now_ms)
