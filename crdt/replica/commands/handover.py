"""Computes what a renamed or merged node (*giver*) passes to its successor (*taker*).

Rules of this file:
1. Nothing is removed from the giver, so that it can be restored as it was.
2. The passed state is recorded as a merge base. Another device may edit or rename the
   giver concurrently; `crossed_renames` handles that.
"""

import hashlib
from collections.abc import Iterator
from itertools import islice
from typing import Final

import msgspec

from crdt.graph import energy
from crdt.graph.commands import PutEdge, text_tag
from crdt.graph.handovers import (
    HANDOVER,
    MOST_STATES,
    KeyUse,
    NodeHandover,
    handovers_in,
    is_handed_over,
)
from crdt.graph.items import ItemFields, merged_fields
from crdt.graph.limits import check_body, check_metadata
from crdt.graph.origin import became, shown_metadata
from crdt.graph.records import Metadata, Node
from crdt.graph.schema import TOMBSTONE, Entries
from crdt.ids import NodeKey
from crdt.merging.property_merge import ABSENT, merge_values
from crdt.merging.results import MergedText
from crdt.merging.text_merge import without_repeats
from crdt.read_model.past.node_past import FieldsBefore, latest_changes
from crdt.replica.commands.text_merging import (
    checked_merge,
    checked_versions,
    copy_given_text,
    forget_given_text,
    move_given_text,
    read_given_text,
    write_given_text,
)
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.settings import write_unchecked_key
from crdt.store.sources.given_items import (
    HANDED_OVER,
    GivenItem,
    forget_given,
    given_names,
    move_given_node,
    pack_fields,
    read_given,
    write_given,
)

type FieldsAndText = tuple[ItemFields, str]
"""The fields of a node that people see, and its text."""
_READ: Final = 4 * MOST_STATES
"""Number of history entries to read for a renamed node's distinct earlier states."""
_OF_ONE_NODE: Final = frozenset({"file", "title"})
"""Properties that a merge takes from the remaining node alone."""


def joined_text(batch: WriteBatch, giver: int, taker: int) -> str:
    """Return the text of `taker`, followed by the content that only `giver` has.

    That includes the label of `giver`, which has no other place.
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
    """The result of merging one node into another."""

    fields: ItemFields
    body: MergedText
    is_again: bool = False
    """Whether the nodes were merged before, so that only later edits are added."""
    disputed: Metadata = {}
    """The values of the giver's properties that conflict with those of the taker."""


def joined(batch: WriteBatch, giver: int, taker: int) -> Joined:
    """Return the result of merging the node `giver` into `taker`; both are visible.

    Raises `InvalidError` if it is too large.
    """
    node, kept = batch.node(giver), batch.node(taker)
    assert node is not None  # noqa: S101  # the caller has checked it
    assert kept is not None  # noqa: S101
    own, given = _fields(kept), read_given(batch.connection, HANDED_OVER, node.key)
    if given is None or given.node != taker:
        theirs, disputed = shown_metadata(node.metadata), dict[str, object]()
        metadata = theirs | own.metadata
        for name in sorted(theirs.keys() & own.metadata.keys() - _OF_ONE_NODE):
            values = own.metadata[name], theirs[name]
            metadata[name], has_conflict = merge_values(name, ABSENT, *values)
            if has_conflict:
                disputed[name] = theirs[name]
        fields = msgspec.structs.replace(own, metadata=metadata)
        check_metadata(fields.metadata)
        text = joined_text(batch, giver, taker)
        check_body(text)
        return Joined(fields, MergedText(text), disputed=disputed)
    fields = merged_fields(given.fields, _fields(node), own)
    check_metadata(fields.metadata)
    # In the order of merged versions: the same lines may meet in other nodes, too.
    one, two = sorted(map(batch.text, (giver, taker)))
    base = _base_text(batch, giver, given)
    if base is None:
        return Joined(fields, checked_versions(two, one), is_again=True)
    merged = checked_merge(base, two, one)
    text = without_repeats(merged.text, one, two)
    return Joined(fields, merged._replace(text=text), is_again=True)


def _base_text(batch: WriteBatch, giver: int, given: GivenItem) -> str | None:
    """Return a node's text at its rename or merge, None if it is no longer stored."""
    source = _source(batch.index.keys.key(giver))
    stored = read_given_text(batch.connection, source, given.node)
    if stored is not None:
        return stored
    texts = (text for _, text in former_states(batch, giver))
    return next((each for each in texts if text_tag(each) == given.tag), None)


def note_handed_over(batch: WriteBatch, giver: int, taker: int) -> None:
    """Record a node's state at its rename or merge, as a base for concurrent edits."""
    node = batch.node(giver)
    if node is None:
        return
    for key, former in given_names(batch.connection, HANDED_OVER).items():
        if former == giver:
            move_base(batch, NodeKey(key), taker)
    note_base(batch, giver, taker, (_fields(node), batch.text(giver)))


def note_base(batch: WriteBatch, giver: int, taker: int, base: FieldsAndText) -> None:
    """Record the state of `giver` that its successor `taker` already contains."""
    key, (fields, text) = batch.index.keys.key(giver), base
    given = GivenItem(taker, text_tag(text), pack_fields(fields))
    write_given(batch.connection, (HANDED_OVER, key), given, None, None)
    write_given_text(batch.connection, _source(key), taker, text)


def note_unknown_base(batch: WriteBatch, giver: int, taker: int) -> None:
    """Record that `taker` succeeds `giver`, without a known merge base."""
    key = batch.index.keys.key(giver)
    given = GivenItem(taker, "", pack_fields(ItemFields("", "", "", {})))
    write_given(batch.connection, (HANDED_OVER, key), given, None, None)
    forget_given_text(batch.connection, taker, _source(key))


def move_base(batch: WriteBatch, key: NodeKey, taker: int) -> None:
    """Reassign the merge base of a renamed or merged key to a new successor."""
    given = read_given(batch.connection, HANDED_OVER, key)
    if given is not None and given.node != taker:
        move_given_node(batch.connection, (HANDED_OVER, key), taker)
        move_given_text(batch.connection, _source(key), given.node, taker)


def new_handover(batch: WriteBatch, giver: int, to: KeyUse) -> NodeHandover:
    """Return the record that announces a rename or merge to other devices."""
    use = batch.handovers.use(batch.index.keys.key(giver))
    tags = dict.fromkeys(map(state_tag, islice(former_states(batch, giver), _READ)))
    return NodeHandover(use.generation, *to, batch.client_id, [*tags][:MOST_STATES])


def former_states(batch: WriteBatch, number: int) -> Iterator[FieldsAndText]:
    """Yield a node's present and earlier fields and text, the latest first."""
    node = batch.node(number)
    if node is None:
        return
    fields, text = _fields(node), batch.text(number)
    yield fields, text
    for change in latest_changes(batch.connection, number):
        before = change.before
        fields = fields if before.fields is None else _fields(before.fields)
        text = text if before.text is None else before.text
        yield fields, text


def state_tag(state: FieldsAndText) -> str:
    """Return a short hash of a node's fields and text."""
    fields, text = state
    return hashlib.sha256(pack_fields(fields) + text.encode()).hexdigest()[:8]


def note_merged_node(
    batch: WriteBatch,
    change: tuple[Node | None, Node],
    entries: Entries,
    written: Entries,
) -> None:
    """Update the records of renames and merges after a remote change to a node.

    `change` is the node before and after, and `entries` are all that it has now.
    """
    before, after = change
    if TOMBSTONE in written and not is_handed_over(entries):
        was_in_trash = before is not None and before.deleted_ms is not None
        if handovers_in(entries) or (was_in_trash and after.deleted_ms is None):
            # The remote device restored the node on purpose, not by a concurrent edit.
            forget_given(batch.connection, HANDED_OVER, after.key)
    taker = became(after)
    if taker is not None:
        found = handovers_in(entries)
        is_own_stated = any(each.client == batch.client_id for each in found)
        if not is_own_stated or all(each.to != taker for each in found):
            _note_other_taker(batch, after.key, taker)
    if taker is not None or any(suffix.startswith(HANDOVER) for suffix in written):
        write_unchecked_key(batch.connection, after.key, is_unchecked=True)


def _note_other_taker(batch: WriteBatch, key: NodeKey, to: NodeKey) -> None:
    """Record that another device renamed or merged `key` into `to`.

    If this device chose another successor, that will be merged into `to`, too. This is
    for renames and merges that have no handover entry.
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


def _source(key: NodeKey) -> str:
    return f"{HANDED_OVER} {key}"


def _fields(node: Node | FieldsBefore) -> ItemFields:
    metadata = shown_metadata(node.metadata)
    return ItemFields(node.label, node.type, node.network, metadata)


def given_edges(
    batch: WriteBatch, giver: int, taker: int, *, is_again: bool = False
) -> Iterator[PutEdge]:
    """Yield the commands that copy the edges of `giver` to its successor `taker`.

    Edges that the successor has and edges between the two are skipped. With `is_again`,
    so are edges that it has lost since.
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
    """Return the ATP that raises the successor `taker` to the energy of `giver`."""
    most = _atp(batch, giver) - _atp(batch, taker)
    return min(max(most, 0.0), energy.MAX_PULSE)


def _atp(batch: WriteBatch, number: int) -> float:
    staged = batch.rows.landmarks.get(number)
    return energy.atp_of(staged or batch.index.landmarks_of(number), batch.now_ms)
