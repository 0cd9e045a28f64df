"""Summarises each branch from its children, so a root summarises the whole map."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from typing import Final

import msgspec

from relay.collective.branch_tables import StoredBranch
from relay.database.connecting import PostgresConnection

MAX_HIGHLIGHTS: Final = 100
"""How many of its strongest nodes a branch lists, and how many rising ones."""
type Highlight = tuple[float, bytes]
"""The sort key and id of a node in a list of the strongest or rising nodes."""


class ChildSummary(msgspec.Struct, frozen=True, array_like=True):
    """How many nodes are below a child of a branch, and the id of the strongest."""

    nodes: int = 0
    strongest: bytes | None = None


class Summary(msgspec.Struct, frozen=True):
    """Counts and highlights of a branch or cell. The best highlight comes first."""

    cells: int = 0
    nodes: int = 0
    strong: list[Highlight] = []
    rising: list[Highlight] = []
    children: dict[int, ChildSummary] = {}


_DECODER: Final = msgspec.msgpack.Decoder(Summary)


async def read_summaries(
    connection: PostgresConnection, branches: Collection[int]
) -> dict[int, Summary]:
    """Return the stored summaries of `branches`, omitting missing ones."""
    rows = await connection.fetch(
        "SELECT branch_id, summary FROM branch WHERE branch_id = ANY($1::integer[])"
        " AND summary IS NOT NULL",
        branches,
    )
    return {branch: _DECODER.decode(packed) for branch, packed in rows}


async def summarise(connection: PostgresConnection, branch: StoredBranch) -> int | None:
    """Store the summary of a branch; return its parent if the summary has changed."""
    read = _summaries_of_cells if branch.height == 1 else read_summaries
    packed = msgspec.msgpack.encode(
        _joined(await read(connection, branch.children.keys()))
    )
    parent: int | None = await connection.fetchval(
        "UPDATE branch SET summary = $2 WHERE branch_id = $1"
        " AND summary IS DISTINCT FROM $2 RETURNING parent_id",
        branch.branch_id,
        packed,
    )
    return parent


def best(highlights: Iterable[Highlight]) -> list[Highlight]:
    """Return the top highlights without duplicates: a moving node is in two cells."""
    ranks = {node: rank for rank, node in sorted(highlights)}
    ordered = sorted(ranks, key=lambda node: (-ranks[node], node))
    return [(ranks[node], node) for node in ordered[:MAX_HIGHLIGHTS]]


def _joined(children: Mapping[int, Summary]) -> Summary:
    parts = children.values()
    return Summary(
        cells=sum(each.cells for each in parts),
        nodes=sum(each.nodes for each in parts),
        strong=best(one for each in parts for one in each.strong),
        rising=best(one for each in parts for one in each.rising),
        children={
            child: ChildSummary(each.nodes, each.strong[0][1] if each.strong else None)
            for child, each in sorted(children.items())
        },
    )


async def _summaries_of_cells(
    connection: PostgresConnection, cells: Collection[int]
) -> dict[int, Summary]:
    counted = await connection.fetch(
        "SELECT cell_id, count(*) FROM collective_node"
        " WHERE cell_id = ANY($1::integer[]) GROUP BY cell_id",
        cells,
    )
    counts = {row[0]: row[1] for row in counted}
    lists = defaultdict[tuple[int, bool], list[Highlight]](list)
    for cell, is_rising, rank, node in await connection.fetch(
        "SELECT cell_id, is_rising, rank, node_id FROM highlight"
        " WHERE cell_id = ANY($1::integer[])",
        cells,
    ):
        lists[cell, is_rising].append((rank, node))
    return {
        cell: Summary(
            1, counts.get(cell, 0), best(lists[cell, False]), lists[cell, True]
        )
        for cell in cells
    }
