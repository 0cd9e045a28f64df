"""Brings a cell up to date: computes its collective nodes, unless it must be split."""

import asyncio
from collections.abc import Callable, Sequence

from consensus.collective.collective_nodes import CollectiveNode, belonging, find_nodes
from consensus.collective.sampling import sample_of
from relay.collective import cell_tables, node_tables, voice_tables
from relay.collective.cell_tables import work_keys
from relay.collective.splitting import MapLimits, split_if_full, split_if_overfull
from relay.database.connecting import PostgresConnection
from relay.open_circles.work import WorkKind, ask_for


async def compute_cell(
    wall_ms: Callable[[], int],
    limits: MapLimits,
    connection: PostgresConnection,
    key: bytes,
) -> None:
    """Recompute the nodes of the cell with queue key `key`, or split it if full."""
    cell_id = int.from_bytes(key)
    cell = (await cell_tables.read_cells(connection, [cell_id])).get(cell_id)
    if cell is not None and cell.is_split:
        await ask_for(connection, WorkKind.SPLIT, [key])
    if cell is None or not cell.is_complete:
        return
    if await split_if_overfull(connection, cell, limits):
        return
    voices = await voice_tables.read_voices(connection, cell_id)
    sample = await asyncio.to_thread(sample_of, voices)
    if await split_if_full(
        connection, cell, sample, limits.home_voices, limits.children
    ):
        return
    found = await asyncio.to_thread(find_nodes, voices, sample)
    others = {other for each in found for other in each.cells}
    rivals = (await cell_tables.read_cells(connection, others)).values()
    centres = {e.cell_id: e.centre for e in (cell, *rivals) if e.is_complete}
    await _store(connection, cell_id, belonging(cell_id, found, centres), wall_ms())


async def _store(
    connection: PostgresConnection,
    cell: int,
    nodes: Sequence[CollectiveNode],
    now_ms: int,
) -> None:
    async with connection.transaction():
        former = await node_tables.read_cell(connection, cell)
        known = {each.node: each for each in former}
        if known.keys() == set(nodes):
            return
        changed = [each for each in nodes if each not in known]
        present = await node_tables.note_history(connection, cell, changed, now_ms)
        present += [known[each] for each in nodes if each in known]
        await node_tables.replace_nodes(connection, cell, former, present)
        if branch := await cell_tables.hold_branch_of(connection, cell):
            await ask_for(connection, WorkKind.BRANCH, work_keys([branch]))
