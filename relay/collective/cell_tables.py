"""Stores the map's cells. A split cell keeps its row, which lists its successors."""

import hashlib
from collections.abc import Collection, Iterable, Iterator, Sequence
from itertools import count
from typing import Final

import msgspec

from relay.database.connecting import PostgresConnection

_COLUMNS: Final = (
    "cell_id, model, centre, branch_id, is_split, is_emptied, is_filling, successors"
)
_RESERVED_IDS: Final = 16
"""Ids that are reserved for the roots of the trees."""


class MapCell(msgspec.Struct, frozen=True):
    """A cell of the map."""

    cell_id: int
    model: bytes
    centre: bytes
    branch_id: int | None
    """None until `migrations.flat_cells` has put it into a tree."""
    is_split: bool
    is_emptied: bool
    """It was split, and its voices have moved."""
    is_filling: bool
    """Its voices are still on their way from the cell that was split."""
    successors: Sequence[int]

    @property
    def is_complete(self) -> bool:
        """Whether it has all its voices, so that its nodes can be computed."""
        return not (self.is_split or self.is_filling)


async def read_cells(
    connection: PostgresConnection, ids: Collection[int]
) -> dict[int, MapCell]:
    """Return the cells in `ids` that exist."""
    rows = await connection.fetch(
        f"SELECT {_COLUMNS} FROM cell WHERE cell_id = ANY($1::integer[])", ids
    )
    return {row[0]: MapCell(*row) for row in rows}


async def add_cells(
    connection: PostgresConnection,
    model: bytes,
    centres: Sequence[bytes],
    branch: int,
    parent: int | None = None,
) -> dict[int, bytes]:
    """Add a cell per centre to `branch`; return the centres by new id. If the cell
    `parent` is given, mark it as split into the new cells.
    """
    added = {}
    for centre in centres:
        for cell in possible_ids(centre):
            if await connection.fetchval(
                "INSERT INTO cell (cell_id, parent_id, model, centre, branch_id,"
                " is_filling) VALUES ($1, $2, $3, $4, $5, $6)"
                " ON CONFLICT DO NOTHING RETURNING true",
                *(cell, parent, model, centre, branch, parent is not None),
            ):
                added[cell] = centre
                break
    if parent is not None:
        await connection.execute(
            "UPDATE cell SET is_split = true, successors = $2 WHERE cell_id = $1",
            parent,
            [*added],
        )
    return added


async def mark_emptied(connection: PostgresConnection, cell: MapCell) -> None:
    """Note that the last voice has left a cell for its successors."""
    await connection.execute(
        "UPDATE cell SET is_filling = false, is_emptied = is_split"
        " WHERE cell_id = ANY($1::integer[])",
        [cell.cell_id, *cell.successors],
    )


async def hold_branch_of(connection: PostgresConnection, cell: int) -> int | None:
    """Return a cell's branch id, locked against change until the transaction ends."""
    branch: int | None = await connection.fetchval(
        "SELECT branch_id FROM cell WHERE cell_id = $1 FOR SHARE", cell
    )
    return branch


def possible_ids(centre: bytes) -> Iterator[int]:
    """Yield ids for a new cell or branch. A counter would lock the whole map."""
    for attempt in count():
        digest = hashlib.sha256(attempt.to_bytes(4) + centre).digest()
        if (found := int.from_bytes(digest[:4]) >> 1) >= _RESERVED_IDS:
            yield found


def work_keys(ids: Iterable[int]) -> list[bytes]:
    """Return the keys of cells or branches in the queue of work."""
    return [each.to_bytes(4) for each in ids]
