"""Finds the notes that an interrupted `space move` has left in two spaces."""

from functools import partial
from typing import Final

from crdt.graph.origin import item_in
from crdt.index.graph_index import VISIBLE
from crdt.read_model.graph_view import visible_node
from crdt.replica.replica import Replica
from crdt.store.space_state import BegunMove
from daemon.spaces.person import PersonSpaces
from daemon.system.attention import Attention
from fractality_client.messages import Message

_PERSONAL: Final = Message("move.personal_space", "Personal")


async def half_moved(person: PersonSpaces) -> list[Attention]:
    """Return a notice for each begun move whose original and copy both exist."""
    spaces = {each.space: each for each in (person.personal, *person.spaces.opened)}
    found = []
    for move in [*person.state.begun_moves]:
        source, target = spaces.get(move.source), spaces.get(move.target)
        if source is None or target is None:
            continue
        node = await source.owner.run(partial(visible_node, key=move.key))
        if node is None:
            person.state.begun_moves.discard(move)
        elif await target.owner.run(partial(_has_copy, move=move)):
            cause = Message(
                "move.in_both_spaces",
                "its move to {space} was interrupted, so both spaces have it",
                space=_PERSONAL
                if target is person.personal
                else target.identity.person_name,
            )
            fix = Message("move.in_both_spaces.fix", "Delete one of the two.")
            name = item_in(node.metadata) or node.label or node.key
            found.append(Attention("notice", "space", name, cause, fix))
    return found


def _has_copy(replica: Replica, move: BegunMove) -> bool:
    query = f"SELECT 1 FROM node WHERE state = {VISIBLE} AND created_ms = ? LIMIT 1"
    return bool(replica.read_store(lambda e: e.execute(query, (move.created_ms,)).get))
