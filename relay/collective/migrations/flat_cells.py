"""Finishes migration 0005: puts a flat list of cells into trees, and recomputes all.

The map answers meanwhile, from the nodes that it had.
"""

import asyncio
from collections import defaultdict
from typing import Final

from consensus.collective.centre_tree import root_of
from consensus.collective.sampling import sampled
from consensus.collective.voices import MAP_PRESETS
from relay.collective import branch_tables, branching
from relay.collective.cell_tables import work_keys
from relay.database.connecting import PostgresConnection
from relay.open_circles.work import WorkKind, ask_for

_SAME_IDEA: Final = 9_000
"""Cells with centres this similar are merged: a flat list split up popular ideas."""
_AT_ONCE: Final = 10_000


async def upgrade(max_children: int, connection: PostgresConnection, _: bytes) -> None:
    """Put all cells into trees, and queue all circles for recomputation."""
    for model in MAP_PRESETS:
        if await adopt_cells(connection, model):
            await branching.split_upwards(connection, root_of(model), max_children)
    after = b""
    while rows := await connection.fetch(
        "SELECT circle_id, sponsor IS NOT NULL FROM open_circle WHERE circle_id > $1"
        " ORDER BY circle_id LIMIT $2",
        after,
        _AT_ONCE,
    ):
        await ask_for(connection, WorkKind.CIRCLE, [circle for circle, _ in rows])
        await ask_for(connection, WorkKind.VOICES, [one for one, on in rows if on])
        after = rows[-1][0]


async def adopt_cells(connection: PostgresConnection, model: bytes) -> bool:
    """Begin a model's tree with its flat cells; return False if there are none."""
    if await branch_tables.read_editions(connection, [root_of(model)]):
        return True
    rows = await connection.fetch(
        "SELECT cell_id, parent_id, centre, is_split FROM cell"
        " WHERE model = $1 AND NOT is_emptied ORDER BY cell_id",
        model,
    )
    present = [row for row in rows if not row["is_split"]]
    if not present:
        return False
    centres = [row["centre"] for row in present]
    distinct = await asyncio.to_thread(sampled, centres, _SAME_IDEA, 1)
    kept = {present[at]["cell_id"]: centres[at] for at in distinct}
    emptying = {row["cell_id"] for row in rows} - kept.keys()
    successors = defaultdict[int, list[int]](list)
    for cell, parent, _, _ in present:
        if cell in kept and parent in emptying:
            successors[parent].append(cell)
    async with connection.transaction():
        if await branching.add_root(connection, model, kept):
            await connection.executemany(
                "UPDATE cell SET is_split = true, successors = $2 WHERE cell_id = $1",
                [(cell, successors[cell]) for cell in sorted(emptying)],
            )
            await connection.execute(
                "UPDATE cell SET is_filling = true WHERE cell_id = ANY($1::integer[])",
                [cell for cells in successors.values() for cell in cells],
            )
            await ask_for(connection, WorkKind.SPLIT, work_keys(emptying))
            await ask_for(connection, WorkKind.CELL, work_keys(kept))
    return True
