"""Finds the contributions of a circle that are closest to a vector.

Rules of this file:

1. Contributions of small circles are compared one by one, by an index on the circle.
   Those of large circles come into an approximate index (HNSW), a few at a time.
2. An answer is never shorter than it could be. The approximate index can stop too early
   if a filter leaves few rows; then all contributions are compared.
3. Vectors of different models may differ in how many numbers they have. Each dimension
   has an approximate index of its own, and a query names it as the index does.
"""

from typing import Final

import msgspec

from crdt.ids import CircleId
from relay.database.connecting import PostgresConnection
from relay.open_circles.map_reader import TEXT_COLUMNS, MapContribution

INDEX_FROM: Final = 10_000
"""The posts per circle from which an index is used; a scan then takes about 30 ms."""
INDEX_AT_ONCE: Final = 200
"""Posts indexed per transaction: under a second, so that envelopes do not wait."""
_SETTINGS: Final = (
    "SET LOCAL citus.propagate_set_commands = 'local'",  # without Citus it does nothing
    "SET LOCAL hnsw.iterative_scan = 'relaxed_order'",
    "SET LOCAL hnsw.ef_search = 100",
)


class SimilarityQuery(msgspec.Struct, frozen=True):
    """A query for the posts closest to a vector."""

    circle: CircleId
    model: bytes
    """Only vectors of the same model can be compared."""
    numbers: tuple[float, ...]
    first: int
    excluding: bytes = b""
    """An author whose contributions are left out."""


async def nearest(
    connection: PostgresConnection, query: SimilarityQuery
) -> list[tuple[MapContribution, float]]:
    """Return the closest contributions with their cosines, the closest first."""
    hidden = await connection.fetchval(
        "SELECT hidden FROM open_circle WHERE circle_id = $1", query.circle
    )
    filters = query.circle, query.model, query.excluding, hidden or []
    arguments = *filters, query.numbers, query.first
    size = len(query.numbers)
    similar = (
        f"SELECT {TEXT_COLUMNS}, embedding::halfvec({size})"
        f" <=> $5::real[]::halfvec({size}) AS distance"
        f" FROM contribution WHERE {_matches(size)}"
    )
    async with connection.transaction(readonly=True):
        for setting in _SETTINGS:
            await connection.execute(setting)
        rows = await connection.fetch(
            f"WITH found AS MATERIALIZED (({similar} AND is_indexed"
            " ORDER BY distance LIMIT $6) UNION ALL"
            f" ({similar} AND NOT is_indexed ORDER BY distance LIMIT $6))"
            " SELECT * FROM found ORDER BY distance, contribution_id LIMIT $6",
            *arguments,
        )
        if len(rows) < query.first and len(rows) < await _count(
            connection, size, filters
        ):
            await connection.execute("SET LOCAL enable_indexscan = off")
            rows = await connection.fetch(
                f"{similar} ORDER BY distance, contribution_id LIMIT $6", *arguments
            )
    return [(MapContribution(*values), 1 - distance) for *values, distance in rows]


def _matches(dimension: int) -> str:
    """Return the SQL condition for the posts that are comparable with the query."""
    return (
        "circle_id = $1 AND model = $2 AND author_id <> $3"
        " AND contribution_id <> ALL($4::bytea[])"
        f" AND vector_dims(embedding) = {dimension}"
    )


async def _count(
    connection: PostgresConnection, dimension: int, filters: tuple[object, ...]
) -> int:
    """Count the posts that match the `filters` of a similarity query."""
    count: int = await connection.fetchval(
        f"SELECT count(*) FROM contribution WHERE {_matches(dimension)}", *filters
    )
    return count


async def index_some(connection: PostgresConnection, circle: CircleId) -> None:
    """Add one batch of a circle's posts to the approximate (HNSW) index."""
    dimension = await connection.fetchval(
        "SELECT vector_dims(embedding) FROM contribution"
        " WHERE circle_id = $1 AND embedding IS NOT NULL LIMIT 1",
        circle,
    )
    if dimension is not None:
        # While no row of a dimension is indexed, its index is made at once.
        await ensure_index(connection, dimension)
    await connection.execute(
        "UPDATE contribution SET is_indexed = true WHERE circle_id = $1"
        " AND contribution_id = ANY(ARRAY(SELECT contribution_id FROM contribution"
        " WHERE circle_id = $1 AND NOT is_indexed LIMIT $2))",
        circle,
        INDEX_AT_ONCE,
    )


async def ensure_index(
    connection: PostgresConnection, dimension: int, seconds: float | None = None
) -> None:
    """Make the approximate index of a dimension if it is missing."""
    name = f"contribution_nearest_{dimension}"
    # IF NOT EXISTS alone would hold up writers, even if the index is there.
    if await connection.fetchval("SELECT to_regclass($1) IS NULL", name):
        await connection.execute(
            f"CREATE INDEX IF NOT EXISTS {name} ON contribution"
            f" USING hnsw ((embedding::halfvec({dimension})) halfvec_cosine_ops)"
            f" WHERE is_indexed AND vector_dims(embedding) = {dimension}",
            timeout=seconds,
        )


async def needs_index(connection: PostgresConnection, circle: CircleId) -> bool:
    """Whether a circle is large and has contributions that are not in the index."""
    size, waiting = await connection.fetchrow(
        "SELECT count(*), count(*) FILTER (WHERE NOT is_indexed) FROM contribution"
        " WHERE circle_id = $1",
        circle,
    ) or (0, 0)
    return size > INDEX_FROM and waiting > 0
