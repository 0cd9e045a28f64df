"""Rejoins the nodes that concurrent renames and merges (*handovers*) have split.

Rules of this file:
1. An edit that is concurrent with a handover revives the old node. Only the device
   whose handover wins forwards the edit to the successor.
2. If two devices gave a node different successors, the losing device merges its
   successor into the winner's, based on the last state that both knew.
3. If nodes were merged into each other, one of them is restored from the trash.
"""

from collections import Counter
from collections.abc import Iterator

import apsw

from crdt.errors import RefusedError
from crdt.graph.commands import MergeNode
from crdt.graph.handovers import KeyUse, NodeHandover
from crdt.graph.origin import became
from crdt.ids import NodeKey
from crdt.index.graph_index import VISIBLE, GraphIndex
from crdt.read_model.rows import read_node
from crdt.replica.commands.handover import (
    FieldsAndText,
    former_states,
    move_base,
    note_base,
    note_unknown_base,
    state_tag,
)
from crdt.replica.commands.nodes import revive
from crdt.replica.commands.renamed_folders import delete_again
from crdt.replica.commands.renames import merge_node
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.settings import read_unchecked_keys, write_unchecked_key
from crdt.store.sources.given_items import HANDED_OVER, forget_given, given_names


def has_crossed(connection: apsw.Connection, index: GraphIndex) -> bool:
    """Whether concurrent renames or merges may need a repair."""
    for key, taker in _edited(connection, index):
        node = read_node(connection, taker)
        if node and node.key != key and (node.deleted_ms is None or became(node)):
            return True
    return bool(read_unchecked_keys(connection))


def join_crossed(batch: WriteBatch) -> None:
    """Stage this device's repairs of renames and merges with concurrent changes."""
    for key in read_unchecked_keys(batch.connection):
        write_unchecked_key(batch.connection, key, is_unchecked=False)
        _end(batch, batch.handovers.use(key))
        _join_branches(batch, key)
        delete_again(batch, key)
    for key, taker in list(_edited(batch.connection, batch.index)):
        if batch.is_visible(batch.index.keys.number(key)):
            _pass_edit_on(batch, key, batch.index.keys.key(taker))


def _edited(
    connection: apsw.Connection, index: GraphIndex
) -> Iterator[tuple[NodeKey, int]]:
    """Yield (key, successor) of revived nodes that this device renamed or merged."""
    for key, taker in given_names(connection, HANDED_OVER).items():
        if index.states[index.keys.number(key)] == VISIBLE:
            yield NodeKey(key), taker


def _end(batch: WriteBatch, use: KeyUse) -> int:
    """Return a key's last successor, or 0. It may be deleted, or yet to arrive.

    A node that is in the trash because of a cycle of renames is revived.
    """
    end = batch.handovers.end(use)
    number = 0 if end is None else batch.ensure_number(end.key)
    node = batch.node(number)
    if node is not None and became(node) is not None:
        revive(batch, number, node)
    return number


def _join_branches(batch: WriteBatch, key: NodeKey) -> None:
    counting: dict[int, NodeHandover] = {}
    for each in batch.handovers.of(key):
        other = counting.setdefault(each.generation, each)
        if other is each or each.client != batch.client_id:
            continue
        giver, taker = (
            _end(batch, KeyUse(e.to, e.to_generation)) for e in (each, other)
        )
        node = batch.node(taker)
        is_deleted = not taker or (node is not None and node.deleted_ms is not None)
        if giver != taker and batch.is_visible(giver) and not is_deleted:
            known = {*each.states} & {*other.states}
            if base := _base(batch, key, known, (giver, taker)):
                note_base(batch, giver, taker, base)
            else:
                note_unknown_base(batch, giver, taker)
            _merge(batch, giver, taker)


def _base(
    batch: WriteBatch, key: NodeKey, known: set[str], both: tuple[int, int]
) -> FieldsAndText | None:
    """Return a renamed node's latest state whose hash is `known`, as a merge base.

    None if the history lacks it, or if one of `both` successors has little of its text,
    and so may be another note that reused the key.
    """
    texts = [batch.text(number) for number in both]
    states = former_states(batch, batch.index.keys.number(key))
    state = next((each for each in states if state_tag(each) in known), None)
    if state is not None and all(_has_most(text, state[1]) for text in texts):
        return state
    return None


def _has_most(text: str, base: str) -> bool:
    lines = Counter(base.splitlines())
    return 2 * (lines - Counter(text.splitlines())).total() <= lines.total()


def _pass_edit_on(batch: WriteBatch, key: NodeKey, taker: NodeKey) -> None:
    handovers = batch.handovers
    use = handovers.use(key)
    found = [each for each in handovers.of(key) if each.generation == use.generation]
    is_own = not found or found[0].client == batch.client_id or found[0].to == taker
    end = _end(batch, use if found else handovers.use(taker)) if is_own else 0
    if end:
        move_base(batch, key, end)
        _merge(batch, batch.index.keys.number(key), end)
    else:
        forget_given(batch.connection, HANDED_OVER, key)


def _merge(batch: WriteBatch, giver: int, taker: int) -> None:
    """Merge `giver` into `taker` if that is visible; otherwise it is retried later."""
    key, into = map(batch.index.keys.key, (giver, taker))
    if giver != taker and batch.is_visible(taker):
        try:
            merge_node(batch, MergeNode(key, into))
        except RefusedError:  # together they are too large, so both stay
            forget_given(batch.connection, HANDED_OVER, key)
