"""Splits a full cell, and moves its voices.

The successors inherit the nodes, and are computed once the last voice has left the old
cell. So the map stays available, and no node is lost meanwhile.

Placing takes no lock, so a voice can enter a cell just after its split. That queues the
cell's job, which moves the voice on.
"""

import asyncio
from collections.abc import Mapping, Sequence
from typing import Final

import msgspec

from consensus.collective.cells import COPIES, CellCentres, split_centres
from consensus.collective.centre_tree import MAX_CHILDREN
from consensus.collective.sampling import sample_of
from consensus.collective.voices import Voice, reference_of
from relay.collective import (
    branch_tables,
    branching,
    cell_tables,
    node_tables,
    voice_tables,
)
from relay.collective.cell_tables import MapCell, work_keys
from relay.collective.directory import CellDirectory
from relay.database.connecting import PostgresConnection
from relay.open_circles.work import WorkKind, ask_for, hold_off

MAX_HOME_VOICES: Final = 500
"""A cell is split when it is the nearest cell of more sampled voices than this."""
_READ: Final = 8_000
"""The most voices that are read to decide how to split a cell."""
_CIRCLES_AT_ONCE: Final = 128
"""Circles moved per batch; each needs a PostgreSQL lock."""
_VOICES_AT_ONCE: Final = 512
_BUSY_SECONDS: Final = 0.05


class MapLimits(msgspec.Struct, frozen=True):
    """The sizes above which cells and branches are split."""

    home_voices: int = MAX_HOME_VOICES
    children: int = MAX_CHILDREN


async def continue_split(
    directory: CellDirectory,
    limits: MapLimits,
    connection: PostgresConnection,
    key: bytes,
) -> None:
    """Split the cell with queue key `key` if it is full. If it was split, move a batch
    of its voices out, or finish the split when none is left.
    """
    cells = await cell_tables.read_cells(connection, [int.from_bytes(key)])
    for cell in cells.values():
        if cell.is_complete:
            await split_if_overfull(connection, cell, limits)
        elif cell.is_split and not await _move_some(directory, connection, cell):
            await _end_split(connection, cell)


async def split_if_overfull(
    connection: PostgresConnection, cell: MapCell, limits: MapLimits
) -> bool:
    """Split a cell if a subset of its voices proves it full; return if it did."""
    count = await voice_tables.count_at_home(connection, cell.cell_id)
    if count <= limits.home_voices:
        return False
    voices = await voice_tables.read_voices(connection, cell.cell_id, _READ)
    sample = await asyncio.to_thread(sample_of, voices)
    # Scale the limit for the unread voices, unless they may repeat a popular idea.
    share = len(voices) / count if len(sample) == len(voices) else 1
    most = max(round(limits.home_voices * share), limits.home_voices // 4)
    return await split_if_full(connection, cell, sample, most, limits.children)


async def split_if_full(
    connection: PostgresConnection,
    cell: MapCell,
    sample: Sequence[Voice],
    most: int,
    max_children: int,
) -> bool:
    """Split a cell into parts of up to `most` sampled voices; return if it did."""
    old = cell.cell_id
    vectors = [each.record.vector for each in sample if each.cells[0] == old]
    centres = await asyncio.to_thread(split_centres, vectors, most)
    if not centres:
        return False
    async with connection.transaction():
        branch = await branching.lock_branch_of(connection, old)
        successors = await cell_tables.add_cells(
            connection, cell.model, centres, branch.branch_id, old
        )
        await branch_tables.replace_child(connection, branch, old, successors)
        await _hand_over(connection, old, successors)
        await ask_for(connection, WorkKind.SPLIT, work_keys([old]))
        await ask_for(connection, WorkKind.BRANCH, work_keys([branch.branch_id]))
    await branching.split_upwards(connection, branch.branch_id, max_children)
    return True


async def _hand_over(
    connection: PostgresConnection, old: int, successors: Mapping[int, bytes]
) -> None:
    """Give each node of a cell to the nearest successor."""
    nodes = await node_tables.read_cell(connection, old)
    nearest = CellCentres(successors).nearest([each.node.vector for each in nodes], 1)
    await node_tables.replace_nodes(connection, old, nodes, ())
    for successor in successors:
        moved = [
            msgspec.structs.replace(node, cell=successor)
            for node, cells in zip(nodes, nearest, strict=True)
            if cells == [successor]
        ]
        await node_tables.replace_nodes(connection, successor, (), moved)


async def _move_some(
    directory: CellDirectory, connection: PostgresConnection, cell: MapCell
) -> bool:
    """Move voices out of a split cell; return False if it has none."""
    old = cell.cell_id
    circles = await voice_tables.some_circles_in(connection, old, _CIRCLES_AT_ONCE)
    if not circles:
        return False
    async with connection.transaction():
        # Lock as the circles' own jobs do, so a moving voice cannot miss its
        # withdrawal.
        held = await hold_off(connection, WorkKind.VOICES, circles)
        touched = await _move(directory, connection, cell, held) if held else set()
        await ask_for(connection, WorkKind.SPLIT, work_keys([old]))
        await ask_for(connection, WorkKind.CELL, work_keys(touched - {old}))
    if not touched:
        await asyncio.sleep(_BUSY_SECONDS)
    return True


async def _move(
    directory: CellDirectory,
    connection: PostgresConnection,
    cell: MapCell,
    circles: Sequence[bytes],
) -> set[int]:
    """Place some circles' voices anew; return the cells that lose or gain one."""
    rows = await connection.fetch(
        "SELECT circle_id, node_key FROM circle_voice"
        " WHERE circle_id = ANY($1::bytea[]) AND $2 = ANY(cells) LIMIT $3",
        *(circles, cell.cell_id, _VOICES_AT_ONCE),
    )
    names = {reference_of(circle, key): (circle, key) for circle, key in rows}
    voices = await voice_tables.read_named(connection, cell.cell_id, names.keys())
    vectors = [each.record.vector for each in voices]
    nearest = await directory.nearest(connection, cell.model, vectors, COPIES)
    if not nearest:
        return set()
    moved = [
        msgspec.structs.replace(voice, cells=tuple(cells))
        for voice, cells in zip(voices, nearest, strict=True)
    ]
    await voice_tables.remove_copies(connection, voices)
    owners = [names[each.record.reference] for each in moved]
    await voice_tables.add_copies(connection, [circle for circle, _ in owners], moved)
    await connection.executemany(
        "UPDATE circle_voice SET cells = $3 WHERE circle_id = $1 AND node_key = $2",
        [(*owner, each.cells) for owner, each in zip(owners, moved, strict=True)],
    )
    return {n for each in (*voices, *moved) for n in each.cells}


async def _end_split(connection: PostgresConnection, cell: MapCell) -> None:
    """Finish a split: queue the emptied cell's successors and their neighbours.

    The neighbours may still have nodes that now belong to the successors.
    """
    if cell.is_emptied:
        return
    around = {
        other
        for successor in cell.successors
        for other in await voice_tables.cells_around(connection, successor)
    }
    async with connection.transaction():
        # A cell that the upgrade has merged into another still has its nodes.
        nodes = await node_tables.read_cell(connection, cell.cell_id)
        await node_tables.replace_nodes(connection, cell.cell_id, nodes, ())
        await cell_tables.mark_emptied(connection, cell)
        await ask_for(connection, WorkKind.SPLIT, work_keys(cell.successors))
        await ask_for(connection, WorkKind.CELL, work_keys({*cell.successors, *around}))
