"""Ranks stored vectors by their cosine with a question, in SQL, by sqlite-vec.

The filters stand in the same statement, so a node that does not pass them takes no
place in the result. See docs/decisions/vector-index.md.
"""

import json
from collections.abc import Callable, Sequence
from importlib.util import find_spec
from pathlib import Path
from typing import Any, Final, Literal

import apsw
import msgspec

from crdt.graph.scope import NodeScope
from crdt.index.graph_index import VISIBLE
from crdt.index.passage_index import PLACE_BITS
from crdt.index.resonance import DIGITS
from crdt.read_model.meaning.passages import MODEL_SHIFT
from crdt.read_model.node_lists import ChosenNodes, scope_conditions

FEW_VECTORS: Final = 2_000
"""Up to this count, all vectors are ranked. Above it, sign bits choose candidates."""
_MOST_CANDIDATES: Final = 10_000
CANDIDATES: Final = 400
CANDIDATE_DIVISOR: Final = 1_000
"""A vector search first ranks one in this many vectors, and at least `CANDIDATES`."""
_DISTANCE: Final = "ifnull(vec_distance_cosine(vec_int8(v.vector), vec_int8(?)), 1.0)"
"""SQL for the cosine distance to the query; 1 for a zero vector."""


class VectorTable(msgspec.Struct, frozen=True):
    """An SQL table of vectors, numbered `node << place_bits | passage index`."""

    name: str
    place_bits: int


LABELS: Final = VectorTable("vector", 0)
PASSAGES: Final = VectorTable("passage", PLACE_BITS)


class VectorQuery(msgspec.Struct, frozen=True):
    """A vector of a model, and which nodes may be found by it."""

    vector: bytes
    model: int
    scopes: Sequence[NodeScope] = ()
    """A node must be in each of them."""
    without: int = 0
    """The number of a node that is left out."""
    digest_weight: float = 1 / 3
    """The share of a digest's cosine that is added to that of a static passage."""


class RankedVector(msgspec.Struct, frozen=True):
    """A node's vector that is most similar to a query, with that similarity."""

    number: int
    resonance: float
    compared: int
    """How many vectors of that node were compared."""


def load_extension(connection: apsw.Connection) -> bool:
    """Give a connection the functions of sqlite-vec; return whether that worked."""
    # To import the package would load a second SQLite, which Python may lack.
    package = find_spec("sqlite_vec")
    if package is None or package.origin is None:
        return False
    try:
        connection.enable_load_extension(enable=True)
        try:
            connection.load_extension(str(Path(package.origin).with_name("vec0")))
        finally:
            connection.enable_load_extension(enable=False)
    except AttributeError, apsw.Error:  # SQLite can be built without extensions
        return False
    return True


def nearest_vectors(
    connection: apsw.Connection,
    table: VectorTable,
    query: VectorQuery,
    limit: int,
    *,
    total: int,
    candidates: Callable[[int], Sequence[int]],
) -> list[RankedVector]:
    """Return the nearest vectors of up to `limit` nodes that pass the filters.

    The table has `total` vectors. `candidates(n)` returns the n that are probably
    nearest. If too few pass the filters, n grows, and at last all are ranked.
    """
    if total <= FEW_VECTORS:
        return _ranked(connection, table, query, "vectors", limit)
    count = max(CANDIDATES, total // CANDIDATE_DIVISOR, 4 * limit)
    enough = count // 2  # among fewer, the signs would miss some of the nearest
    while count <= min(total, _MOST_CANDIDATES):
        found = _ranked(connection, table, query, candidates(count), count)
        if len(found) >= limit and sum(each.compared for each in found) >= enough:
            return found[:limit]
        count *= 4
    return _ranked(connection, table, query, "nodes", limit)


def rank_nodes(
    connection: apsw.Connection,
    table: VectorTable,
    query: VectorQuery,
    nodes: Sequence[int],
) -> dict[int, RankedVector]:
    """Return the nearest vector of each of these nodes that has any, by node."""
    among = VectorQuery(query.vector, query.model, [ChosenNodes(numbers=nodes)])
    found = _ranked(connection, table, among, "nodes", len(nodes))
    return {each.number >> table.place_bits: each for each in found}


def _ranked(
    connection: apsw.Connection,
    table: VectorTable,
    query: VectorQuery,
    source: Sequence[int] | Literal["vectors", "nodes"],
    limit: int,
) -> list[RankedVector]:
    """Rank vectors by their cosine with the query, the best first, one per node.

    `source` lists candidates, or names the table to scan. Scanning `nodes` is faster if
    few of them pass the filters.
    """
    bits = table.place_bits
    zero = query.model << MODEL_SHIFT << bits
    vectors = f"{table.name} v"
    to_node = f"CROSS JOIN node ON node.id = (v.id - {zero}) >> {bits}"
    chosen = []
    if source == "vectors":
        end = zero + (1 << MODEL_SHIFT << bits)
        rows = f"{vectors} {to_node} AND v.id >= {zero} AND v.id < {end}"
    elif source == "nodes":
        first = f"{zero} + (node.id << {bits})"
        rows = f"node CROSS JOIN {vectors} ON v.id >= {first}"
        rows += f" AND v.id < {first} + {1 << bits}"
    else:
        rows = f"(SELECT value FROM json_each(?)) CROSS JOIN {vectors}"
        rows += f" ON v.id = {zero} + value {to_node}"
        chosen = [json.dumps(source)]
    conditions, names = scope_conditions(query.scopes)
    # A label has one vector, and to group these would only cost time.
    best, group = ("min({}), count(*)", "GROUP BY node.id") if bits else ("{}, 1", "")
    found: list[Any] = connection.execute(
        f"SELECT v.id - {zero}, {best.format(_DISTANCE)} FROM {rows}"
        f" WHERE state = {VISIBLE} AND node.id != ? AND length(v.vector) > 0"
        f" AND {' AND '.join(['true', *conditions])} {group} ORDER BY 2, 1 LIMIT ?",
        (query.vector, *chosen, query.without, *names, limit),
    ).fetchall()
    return [
        RankedVector(number, round(max(0.0, 1.0 - distance), DIGITS), compared)
        for number, distance, compared in found
    ]
