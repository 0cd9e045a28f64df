"""Decides whether a change of votes needs a cell to be computed again.

Votes do not affect which voices form a node, and a node shows only some of them. So
most votes change nothing in the cells that have their voice.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence

from consensus.collective.collective_nodes import CollectiveNode
from consensus.collective.voices import Voice
from relay.collective import cell_tables, node_tables, voice_tables
from relay.database.connecting import PostgresConnection
from relay.open_circles.work import WorkKind, ask_for


async def check_votes(connection: PostgresConnection, key: bytes) -> None:
    """Queue the cell `key` for recomputation, unless its vote counts are current."""
    cell_id = int.from_bytes(key)
    cell = (await cell_tables.read_cells(connection, [cell_id])).get(cell_id)
    if cell is None or not cell.is_complete or await _is_outdated(connection, cell_id):
        await ask_for(connection, WorkKind.CELL, [key])


async def _is_outdated(connection: PostgresConnection, cell: int) -> bool:
    nodes = await node_tables.read_cell(connection, cell)
    by_text = defaultdict[str, list[Voice]](list)
    for voice in await voice_tables.read_voices(connection, cell) if nodes else ():
        by_text[voice.record.text].append(voice)
    return not all(_has_votes(each.node, by_text) for each in nodes)


def _has_votes(node: CollectiveNode, by_text: Mapping[str, Sequence[Voice]]) -> bool:
    """Whether a node's vote counts are certainly current. Voices are matched by text,
    since a cell does not record which voices form a node.
    """
    same = by_text.get(node.label, ())
    counted = len(same), sum(x.affirm for x in same), sum(x.dissent for x in same)
    return counted == (node.label_circles, node.affirm, node.dissent) and all(
        (voice.affirm, voice.dissent) == (holder.affirm, holder.dissent)
        for holder in node.holders
        for voice in by_text.get(holder.label, ())
        if voice.record.author == holder.id
    )
