"""Finds the personal copies of shared notes whose successors have been erased.

A copy holds the history from before sharing. It stays in the trash while its successor
exists, and also while this device cannot tell.
"""

from collections.abc import Sequence
from contextlib import suppress
from functools import partial

from crdt.graph.moves import PERSONAL, MoveGraph, NoteRef
from crdt.graph.origin import became, is_erased, is_personal_copy, was_moved
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node
from crdt.read_model.moved_notes import moved_nodes, read_moves
from crdt.replica.replica import Replica
from crdt.store.erasures import read_pending
from daemon.spaces.open_space import RunningSpace


async def ended_copies(
    personal: RunningSpace, shared: Sequence[RunningSpace]
) -> list[str]:
    """Return the keys of the personal copies whose successors are all erased."""
    ends = await personal.owner.run(_successors) if shared else {}
    erased = set[NoteRef]()
    for name, space in ((PERSONAL, personal), *((e.space, e) for e in shared)):
        if notes := [e for some in ends.values() for e in some if e.space == name]:
            with suppress(RuntimeError):  # a space closes, and takes no work
                erased |= await space.owner.run(partial(_erased, notes))
    return [key for key, notes in ends.items() if erased.issuperset(notes)]


def _successors(replica: Replica) -> dict[NodeKey, list[NoteRef]]:
    graph = MoveGraph(replica.read_store(read_moves))
    return {
        node.key: ends
        for node in filter(is_personal_copy, replica.read_store(moved_nodes))
        if (ends := graph.successors(NoteRef.of(PERSONAL, node)))
    }


def _erased(notes: Sequence[NoteRef], replica: Replica) -> set[NoteRef]:
    """Return the notes that were erased for good, and not only renamed or moved."""

    def is_gone(key: NodeKey) -> bool:
        node, seen = any_node(replica, key), {key}
        while node and (heir := became(node)) and heir not in seen:
            node, seen = any_node(replica, heir), seen | {heir}
        if node is None or not is_erased(node) or was_moved(node):
            return False
        number = replica.index.keys.number(node.key)
        return replica.read_store(lambda store: read_pending(store, number)) is None

    return {each for each in notes if is_gone(each.key)}
