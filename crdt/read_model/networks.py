"""Reads the networks of a graph: their nodes, energy, half-life and daily history."""

from collections.abc import Callable

import apsw
import msgspec

from crdt.errors import NotFoundError
from crdt.graph.records import DEFAULT_NETWORK
from crdt.index.energies import energies_of_groups
from crdt.index.graph_index import GraphIndex
from crdt.read_model.streams import Sums
from fractality_client.messages import Message


class Network(msgspec.Struct, frozen=True):
    """The present state of a network."""

    name: str
    nodes: int
    atp: float
    """The total energy of the network's nodes."""
    half_life: int
    """In hours."""


def read_networks(
    connection: apsw.Connection, index: GraphIndex, now_ms: int
) -> list[Network]:
    """Return the default network, then all others that have nodes or settings."""
    members: dict[str, list[int]] = {name: [] for name in index.half_lives}
    members.pop(DEFAULT_NETWORK, None)
    for number, name in connection.execute(
        "SELECT id, network FROM node"
        f" WHERE state = 1 AND network != '{DEFAULT_NETWORK}'"
    ):
        members.setdefault(name, []).append(number)
    sums = energies_of_groups(index, members, DEFAULT_NETWORK, now_ms)
    names = sorted(sums, key=lambda name: (name != DEFAULT_NETWORK, name))
    return [Network(name, *sums[name], index.half_life(name)) for name in names]


def check_network(connection: apsw.Connection, index: GraphIndex, network: str) -> None:
    """Raise `NotFoundError` if a network has neither nodes nor settings."""
    if network == DEFAULT_NETWORK or network in index.half_lives:
        return
    row = connection.execute(
        "SELECT 1 FROM node WHERE state = 1 AND network = ?"
        f" AND network != '{DEFAULT_NETWORK}'",
        (network,),
    ).fetchone()
    if row is None:
        message = Message(
            "network.not_found", "There is no network '{network}'.", network=network
        )
        raise NotFoundError(message)


def read_days(
    connection: apsw.Connection, network: str, since_ms: int, until_ms: int, limit: int
) -> list[Sums]:
    """Return a network's energy sums for each day in [since, until) that has pulses.

    They cover the nodes that belong to the network now.
    """
    rows = connection.execute(
        "SELECT start_ms, stream_day.type, sum(count), sum(atp), sum(attention)"
        " FROM stream_day JOIN node ON node.id = stream_day.node"
        " WHERE node.state = 1 AND network = ? AND start_ms >= ? AND start_ms < ?"
        " GROUP BY start_ms, stream_day.type ORDER BY start_ms, stream_day.type"
        " LIMIT ?",
        (network, since_ms, until_ms, limit),
    )
    return [Sums(*row) for row in rows]


def network_filter(connection: apsw.Connection, network: str) -> Callable[[int], bool]:
    """Return a function that tells whether a node, by number, is in a network."""
    known: dict[int, bool] = {}

    def belongs(number: int) -> bool:
        if number not in known:
            row = connection.execute(
                "SELECT network FROM node WHERE id = ?", (number,)
            ).fetchone()
            known[number] = row is not None and row[0] == network
        return known[number]

    return belongs
