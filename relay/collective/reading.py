"""Queries the collective map, reading few cells at a time."""

from collections.abc import Awaitable, Callable, Collection, Iterable, Mapping, Sequence
from itertools import chain
from typing import Final, Literal

import msgspec

from consensus.collective.cells import COPIES, SEARCHED, closest
from consensus.collective.centre_tree import root_of
from consensus.collective.collective_nodes import CollectiveNode
from consensus.collective.voices import MAP_PRESETS
from consensus.rule.parameters import BASE
from relay.collective.branch_tables import read_branches
from relay.collective.cell_tables import read_cells
from relay.collective.directory import CellDirectory
from relay.collective.node_tables import (
    NODE_COLUMNS,
    CellNode,
    cell_node,
    halfvec_text,
    read_cell,
)
from relay.collective.summaries import ChildSummary, Summary, best, read_summaries
from relay.database.connecting import PostgresConnection

NEIGHBOURS: Final = 8
_MOST_SPLITS: Final = 2
_MOST_CELLS: Final = 32
"""The most successors of split cells that a query reads in one step."""


class NearQuery(msgspec.Struct, frozen=True):
    """A query for the nodes that are closest to a vector."""

    model: bytes
    vector: bytes
    first: int
    cells: int = SEARCHED


class CollectiveTopic(msgspec.Struct, frozen=True):
    """A summary of one branch or cell of the map, as its parent branch lists it."""

    id: int
    is_cell: bool
    centre: bytes
    nodes: int
    strongest: CellNode | None


class CollectiveTopics(msgspec.Struct, frozen=True):
    """A branch of the map's tree of cells, with a summary of each child."""

    branch: int
    parent: int | None
    model: bytes
    nodes: int
    children: Sequence[CollectiveTopic]


async def count_cells(connection: PostgresConnection, models: Iterable[bytes]) -> int:
    """Return the total number of cells of `models`, from their root summaries."""
    roots = await read_summaries(connection, [root_of(each) for each in models])
    return sum(each.cells for each in roots.values())


async def read_topics(
    connection: PostgresConnection, branch_id: int
) -> CollectiveTopics | None:
    """Return a branch; None if there is none with this id, or if it was split."""
    found = await read_branches(connection, [branch_id])
    if not found or found[0].is_split:
        return None
    (branch,) = found
    summary = (await read_summaries(connection, [branch_id])).get(branch_id, Summary())
    below = {n: summary.children.get(n, ChildSummary()) for n in branch.children}
    ids = [each.strongest for each in below.values() if each.strongest]
    nodes = await read_by_ids(connection, ids)
    children = [
        CollectiveTopic(
            child,
            branch.height == 1,
            branch.children[child],
            each.nodes,
            nodes.get(each.strongest or b""),
        )
        for child, each in below.items()
    ]
    return CollectiveTopics(
        branch_id, branch.parent_id, branch.model, summary.nodes, children
    )


async def read_branch_of(connection: PostgresConnection, cell: int) -> int | None:
    """Return the id of a cell's parent branch; None if the cell is unknown or split."""
    found = (await read_cells(connection, [cell])).get(cell)
    return None if found is None or found.is_split else found.branch_id


async def read_nearest(
    connection: PostgresConnection, directory: CellDirectory, query: NearQuery
) -> list[tuple[CellNode, int]]:
    """Return the closest nodes of the nearest cells, with their similarities."""
    found = await directory.nearest(
        connection, query.model, [query.vector], query.cells
    )
    if found is None:
        return []

    async def read(cells: Collection[int]) -> list[CellNode]:
        rows = await connection.fetch(
            f"SELECT {NODE_COLUMNS} FROM collective_node"
            " WHERE cell_id = ANY($1::integer[])"
            " ORDER BY centroid <=> $2::text::halfvec LIMIT $3",
            cells,
            halfvec_text(query.vector),
            2 * query.first,  # two cells can have the same node
        )
        return [cell_node(*row) for row in rows]

    nodes = await _read_through_splits(connection, found[0], read)
    vectors = [each.node.vector for each in nodes]
    return [
        (nodes[at], near) for at, near in closest(query.vector, vectors, query.first)
    ]


async def read_whole_cell(
    connection: PostgresConnection, cell: int
) -> list[CollectiveNode]:
    """Return a cell's nodes ordered by id, even if it has just been split."""

    async def read(cells: Collection[int]) -> list[CellNode]:
        return [each for n in cells for each in await read_cell(connection, n)]

    found = await _read_through_splits(connection, [cell], read)
    return sorted((each.node for each in found), key=lambda node: node.id)


async def _read_through_splits(
    connection: PostgresConnection,
    cells: Collection[int],
    read: Callable[[Collection[int]], Awaitable[list[CellNode]]],
) -> list[CellNode]:
    """Return the nodes of cells, and of the successors of those that were split.

    The nodes are read first, so none is missed without a snapshot; Citus has none.
    """
    found = await read(cells)
    for _ in range(_MOST_SPLITS):
        known = await read_cells(connection, cells)
        cells = [n for each in known.values() for n in each.successors][:_MOST_CELLS]
        if not cells:
            break
        found += await read(cells)
    return [*_distinct(found).values()]


async def read_neighbours(
    connection: PostgresConnection, directory: CellDirectory, node: CollectiveNode
) -> list[tuple[CellNode, int]]:
    """Return the nodes near `node` with their similarities, including other cells."""
    query = NearQuery(node.model, node.vector, NEIGHBOURS + 1, COPIES)
    return [
        (other, near)
        for other, near in await read_nearest(connection, directory, query)
        if near >= BASE and other.node.id != node.id
    ][:NEIGHBOURS]


async def read_by_ids(
    connection: PostgresConnection, ids: Sequence[bytes]
) -> Mapping[bytes, CellNode]:
    """Return the nodes in `ids` that exist."""
    async with connection.transaction(isolation="repeatable_read", readonly=True):
        rows = await connection.fetch(
            "SELECT cell_id, node_id FROM collective_place"
            " WHERE node_id = ANY($1::bytea[])",
            ids,
        )
        return await _read_at(connection, [(cell, node) for cell, node in rows])


async def read_highlights(
    connection: PostgresConnection, first: int, kind: Literal["strong", "rising"]
) -> list[CellNode]:
    """Return the strongest nodes of the whole map, or those that rise most."""
    roots = await read_summaries(connection, [root_of(each) for each in MAP_PRESETS])
    lists = (
        each.rising if kind == "rising" else each.strong for each in roots.values()
    )
    ids = [node for _, node in best(chain.from_iterable(lists))[:first]]
    found = await read_by_ids(connection, ids)
    return [found[node] for node in ids if node in found]


async def _read_at(
    connection: PostgresConnection, places: Sequence[tuple[int, bytes]]
) -> Mapping[bytes, CellNode]:
    found: list[CellNode] = []
    cells = sorted({cell for cell, _ in places})
    for first in range(0, len(cells), SEARCHED):
        rows = await connection.fetch(
            f"SELECT {NODE_COLUMNS} FROM collective_node"
            " WHERE cell_id = ANY($1::integer[]) AND node_id = ANY($2::bytea[])",
            cells[first : first + SEARCHED],
            [node for _, node in places],
        )
        found += [cell_node(*row) for row in rows]
    return _distinct(found)


def _distinct(nodes: Iterable[CellNode]) -> dict[bytes, CellNode]:
    """Deduplicate nodes by id, preferring the copy with more circles."""
    ordered = sorted(nodes, key=lambda each: (each.node.circles, each.cell))
    return {each.node.id: each for each in ordered}
