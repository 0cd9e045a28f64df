"""Stores which device each editor belongs to.

An editor is a Yjs client that changes bodies, such as a page in a browser. It chooses
its client id itself. Rule: an id belongs to the device that first used it. So no other
device can write in the name of an editor. A client id that follows from a change
belongs to nobody; a table of its own says who made the change.
"""

import json
from collections.abc import Iterable, Iterator
from collections.abc import Set as AbstractSet
from itertools import groupby
from typing import Final

import apsw

from crdt.envelopes.checkpoint_part import MAX_EDITORS
from crdt.errors import MalformedError
from crdt.ids import FIRST_DERIVED_CLIENT
from crdt.store.devices import FORMER_DEVICE, OWN_DEVICE
from crdt.yjs.derived_clients import is_derived

_EDITORS_OF: Final = (
    "WITH asked AS (SELECT value AS client FROM json_each(?1))"
    " SELECT client FROM asked CROSS JOIN editor USING (client) WHERE device = ?2"
    " UNION ALL SELECT client FROM asked CROSS JOIN derived_client USING (client)"
    " WHERE device = ?2"
)
"""SQL for the client ids in ?1 that device ?2 used; one query, as each edit runs it."""


class TakenClientError(MalformedError):
    """A device writes under the client id of another device's editor."""

    def __init__(self, message: str, owner: int) -> None:
        super().__init__(message)
        self.owner = owner
        """The local number of the device that used the id first."""


def claim_editors(
    connection: apsw.Connection, clients: Iterable[int], device: int
) -> None:
    """Assign editors' Yjs client ids to a device number, in the caller's transaction.

    Devices' own client ids are ignored. A forked device's id may pass to a remote
    device, from which it may have been stolen, but not to this one, whose editors may
    still have its characters. Raises `TakenClientError` if an id has another owner.
    """
    for client in clients:
        if is_derived(client):
            connection.execute(
                "INSERT OR IGNORE INTO derived_client (client, device) VALUES (?, ?)",
                (client, device),
            )
        if client >= FIRST_DERIVED_CLIENT:
            continue
        row = connection.execute(
            "SELECT device FROM editor WHERE client = ?", (client,)
        ).fetchone()
        owner = None if row is None else int(row[0])
        if owner is None or (owner == FORMER_DEVICE and device != OWN_DEVICE):
            connection.execute(
                "INSERT OR REPLACE INTO editor (client, device) VALUES (?, ?)",
                (client, device),
            )
        elif owner != device:
            message = "An update of a body uses the client id of an editor elsewhere."
            raise TakenClientError(message, owner)


def editors_of(
    connection: apsw.Connection, clients: Iterable[int], device: int
) -> list[int]:
    """Return the given client ids under which a device wrote, except its main one."""
    rows = connection.execute(_EDITORS_OF, (json.dumps([*clients]), device))
    return [int(client) for (client,) in rows]


class BodyEditors:
    """Caches which of one body's client ids belong to each device."""

    def __init__(self, connection: apsw.Connection) -> None:
        self._connection = connection
        self._known: dict[int, tuple[set[int], set[int]]] = {}
        """By device: the client ids that were looked up, and those that are its own."""

    def of(self, device: int, clients: AbstractSet[int]) -> AbstractSet[int]:
        """Return those of the body's client ids under which a device wrote."""
        asked, own = self._known.setdefault(device, (set(), set()))
        new = clients - asked
        own.update(editors_of(self._connection, new, device))
        asked |= new
        return own

    def claim(self, clients: AbstractSet[int], device: int) -> None:
        """Assign client ids to a device's editors, see `claim_editors`."""
        claim_editors(self._connection, clients, device)
        for asked, own in self._known.values():
            asked.difference_update(clients)
            own.difference_update(clients)


def editors_by_device(connection: apsw.Connection) -> Iterator[tuple[int, list[int]]]:
    """Yield each device's number with the client ids of some editors of it."""
    rows = connection.execute(
        "SELECT device, client FROM editor WHERE device != ? UNION ALL"
        " SELECT device, client FROM derived_client ORDER BY device",
        (FORMER_DEVICE,),
    )
    for device, found in groupby(rows, key=lambda row: int(row[0])):
        clients = [int(client) for _, client in found]
        for first in range(0, len(clients), MAX_EDITORS):
            yield device, clients[first : first + MAX_EDITORS]
