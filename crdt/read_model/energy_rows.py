"""Stores the energies of nodes, with the device that reported each.

Rule: a row has the energy that `device` added to a node under one half-life, as
reported by `author`. The two differ only for energy imported from a file. So a device's
claims can be ignored once it is removed.
"""

from typing import Any, Final

import apsw

from crdt.graph import energy
from crdt.graph.energy import Accumulator

type EnergyPlace = tuple[int, int, int, int]
"""(node, pulsing device, half-life, reporting device), by number."""
_ROWS: Final = (
    "SELECT device, half_life, landmark, author,"
    " author AND (SELECT is_former FROM device WHERE id = author)"
    " FROM energy WHERE node = ?"
)
"""SQL for a node's energy rows. This device, number 0, has no row in `device`."""


def read_landmark(connection: apsw.Connection, place: EnergyPlace) -> float:
    """Return an energy row's value (log2, forward-decayed); -inf if absent."""
    row = connection.execute(
        "SELECT landmark FROM energy"
        " WHERE node = ? AND device = ? AND half_life = ? AND author = ?",
        place,
    ).fetchone()
    return energy.EMPTY_LANDMARK if row is None else float(row[0])


def read_landmarks(connection: apsw.Connection, node: int) -> list[Accumulator]:
    """Return a node's stored energy: one total per pulsing device and half-life.

    Reports of several devices merge by maximum. A removed device's report counts only
    for its own pulses, and only if no other device reports them.
    """
    found: dict[tuple[Any, Any], Accumulator] = {}
    for row in connection.execute(_ROWS, (node,)):
        device, half_life, landmark, author, is_former = row
        if is_former and author != device:
            continue
        known = found.get((device, half_life))
        is_better = known is None or (not is_former, landmark) > (
            not known[2],
            known[1],
        )
        if is_better:
            found[device, half_life] = half_life, landmark, bool(is_former)
    return list(found.values())


def write_landmark(
    connection: apsw.Connection, place: EnergyPlace, landmark: float
) -> None:
    """Store an energy value (log2, forward-decayed), in the caller's transaction."""
    connection.execute(
        "INSERT INTO energy (node, device, half_life, author, landmark)"
        " VALUES (?1, ?2, ?3, ?4, ?5)"
        " ON CONFLICT (node, device, half_life, author) DO UPDATE SET landmark = ?5",
        (*place, landmark),
    )
