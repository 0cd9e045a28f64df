"""Reads the energy and last change of nodes for lists, in one query per page."""

import json
from collections.abc import Iterable
from typing import Any, Final, Literal

import apsw
import msgspec

from crdt.ids import DeviceId
from crdt.index.graph_index import VISIBLE, GraphIndex
from crdt.store.devices import OWN_DEVICE, device_ids
from crdt.vectors import VersionVector

_LAST_CHANGES: Final = (
    "SELECT node.id, changed_by, author.device_id, change.device, signer.device_id,"
    " sequence FROM node LEFT JOIN device AS author ON author.id = changed_by"
    " LEFT JOIN node_change AS change ON change.node = node.id"
    " LEFT JOIN device AS signer ON signer.id = change.device"
    " WHERE node.id IN (SELECT value FROM json_each(?))"
)


class NodeFigures(msgspec.Struct, frozen=True):
    """The energy of a node, and its last change."""

    atp: float
    author: DeviceId | Literal["local"] | None = None
    """The device that made the last change, None if unknown."""
    envelope: tuple[DeviceId | None, int] | None = None
    """(device, sequence) of the envelope with the node's last change. The device is
    None for this device; the sequence is 0 until sealed. None if every device has the
    change.
    """


def read_figures(
    connection: apsw.Connection, index: GraphIndex, keys: Iterable[str], now_ms: int
) -> list[NodeFigures]:
    """Return the energy and last change of each node, including trashed ones."""
    numbers = [index.keys.number(key) for key in keys]
    rows: Iterable[Any] = connection.execute(_LAST_CHANGES, (json.dumps(numbers),))
    changes = {
        number: (
            "local" if maker == OWN_DEVICE else author,
            None if holder is None else (signer, sequence),
        )
        for number, maker, author, holder, signer, sequence in rows
    }
    return [
        NodeFigures(index.atp(number, now_ms), *changes.get(number, ()))
        for number in numbers
    ]


def numbers_of_missing(
    connection: apsw.Connection, held: VersionVector, own: DeviceId, limit: int
) -> list[int]:
    """Return up to `limit` visible nodes whose last change is not covered by `held`.

    `own` is this device.
    """
    numbers: list[int] = []
    for number, device in {OWN_DEVICE: own, **device_ids(connection)}.items():
        rows: Iterable[Any] = connection.execute(
            "SELECT id FROM node_change JOIN node ON id = node_change.node"
            f" WHERE state = {VISIBLE} AND device = ?"
            " AND (sequence > ? OR sequence = 0) LIMIT ?",
            (number, held.get(device, 0), limit - len(numbers)),
        )
        numbers += [row[0] for row in rows]
    return numbers
