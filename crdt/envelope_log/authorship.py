"""Records which envelope wrote each part of a document, by client id and clock.

An envelope may refer only to changes that its author had merged: its causal past. This
table identifies the other changes in a document. If a device has signed several
histories, it also attributes changes to them.

Rules of this file:
1. A row is written with its envelope, or with the checkpoint that has its changes. It
   is kept, so that all devices have the same rows.
2. A checkpoint omits the causal past of each envelope. Its last envelopes are assumed
   to depend on all of it, so that no device is accused by mistake.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Final

import apsw

from crdt.envelopes.payload import BodyChange, Change, ShardChange
from crdt.errors import UnfoundedError
from crdt.ids import SHARD_COUNT, NodeKey
from crdt.store.devices import OWN_DEVICE
from crdt.vectors import ChainHead
from crdt.yjs.profile import BODY, SHARD, Profile
from crdt.yjs.update import parse
from crdt.yjs.varint import read_number

type Beginning = tuple[int, int, int]
"""(document number, client id, first clock that an envelope wrote)."""
NO_DOCUMENT: Final = -1
"""The document number for an envelope that changes no document."""
_LACKED: Final = f"""
    SELECT held.device, held.sequence AS last, coalesce(past.sequence, 0) AS known
    FROM (SELECT device, sequence FROM chain UNION ALL SELECT {OWN_DEVICE}, ?2) AS held
    LEFT JOIN past ON past.author = ?1 AND past.device = held.device
    WHERE held.device != ?1 AND last > known
    AND held.device NOT IN (SELECT device FROM renamed)
"""
"""SQL for the chains that author `?1` had not fully merged. It omits devices whose
histories were split, as no envelope refers to them.
"""


def body_document(node: int) -> int:
    """Return the document number of a node's body."""
    return SHARD_COUNT + node


def grown_clocks(
    document: int, before: Mapping[int, int], after: Mapping[int, int]
) -> list[Beginning]:
    """Return the first new clock of each client whose state vector entry grew."""
    return [
        (document, client, before.get(client, 0))
        for client, end in after.items()
        if end > before.get(client, 0)
    ]


def write_authorship(
    connection: apsw.Connection,
    device: int,
    envelope: ChainHead,
    beginnings: Iterable[Beginning],
) -> None:
    """Store the first clocks of an envelope's changes, in the caller's transaction.

    `device` is the author's local number. Only the first beginning for each document
    and client counts.
    """
    rows = list(beginnings) or [(NO_DOCUMENT, 0, 0)]
    place = envelope.sequence, envelope.mark
    write_authorships(connection, device, [(*place, *each) for each in rows])


def write_authorships(
    connection: apsw.Connection,
    device: int,
    written: Iterable[tuple[int, bytes, int, int, int]],
) -> None:
    """Store the first clocks of the changes in several envelopes of a device.

    `written` has (sequence, hash prefix, document, client id, clock).
    """
    connection.executemany(
        "INSERT OR IGNORE INTO authorship (device, sequence, mark, document, client,"
        f" clock) VALUES ({device:d}, ?, ?, ?, ?, ?)",
        written,
    )


def forget_authorship(connection: apsw.Connection, device: int, sequence: int) -> None:
    """Delete a checkpoint's authorship rows for an envelope that has now arrived."""
    connection.execute(
        "DELETE FROM authorship WHERE device = ? AND sequence = ?", (device, sequence)
    )


def mark_of(connection: apsw.Connection, device: int, sequence: int) -> bytes | None:
    """Return the hash prefix of a stored or pruned envelope, None if unknown."""
    row = connection.execute(
        "SELECT mark FROM authorship WHERE device = ? AND sequence = ? LIMIT 1",
        (device, sequence),
    ).fetchone()
    return None if row is None else bytes(row[0])


def check_known(
    connection: apsw.Connection, author: int, document: int, needs: Mapping[int, int]
) -> None:
    """Raise `UnfoundedError` if an author refers to changes that it had not merged.

    `needs` is the state vector that its update requires. The causal past of the
    envelope must already be stored.
    """
    for client, end in needs.items():
        # A client's changes all come from one device, so check only the last needed
        # change. If several devices made it, the author must have merged one of them.
        row = connection.execute(
            "SELECT a.device != ?1 AND a.sequence > coalesce(past.sequence, 0) AS later"
            " FROM authorship AS a LEFT JOIN past"
            " ON past.author = ?1 AND past.device = a.device"
            " WHERE a.document = ?2 AND a.client = ?3 AND a.clock < ?4"
            " ORDER BY a.clock DESC, later LIMIT 1",
            (author, document, client, end),
        ).fetchone()
        if row is not None and row[0]:
            message = "A change refers to what its author had yet to receive."
            raise UnfoundedError(message)


def lacks_envelopes(connection: apsw.Connection, author: int, own_count: int) -> bool:
    """Whether this device has any envelope that an author had not merged.

    `own_count` is how many envelopes this device has written.
    """
    query = f"SELECT 1 FROM ({_LACKED}) LIMIT 1"
    return bool(connection.execute(query, (author, own_count)).get)


def lacks_unnoted(connection: apsw.Connection, author: int, own_count: int) -> bool:
    """Whether an author had not merged an envelope that has no authorship rows.

    A device without peers writes no such rows.
    """
    query = (
        f"SELECT 1 FROM ({_LACKED}) AS lacked WHERE last - known > (SELECT"
        " count(DISTINCT sequence) FROM authorship"
        " WHERE device = lacked.device AND sequence > known) LIMIT 1"
    )
    return bool(connection.execute(query, (author, own_count)).get)


def unknown_clocks(
    connection: apsw.Connection, author: int, document: int
) -> dict[int, int]:
    """Return by client id the first clock of a document that an author did not have."""
    rows = connection.execute(
        "SELECT client, min(clock) FROM (SELECT client, clock FROM authorship AS a"
        " LEFT JOIN past ON past.author = ?1 AND past.device = a.device"
        " WHERE document = ?2 GROUP BY client, clock HAVING min(a.device != ?1"
        " AND a.sequence > coalesce(past.sequence, 0)"
        " AND a.device NOT IN (SELECT device FROM renamed))) GROUP BY client",
        (author, document),
    )
    return dict[int, int](rows)


def beginnings(
    changes: Iterable[Change], number: Callable[[NodeKey], int]
) -> Iterator[Beginning]:
    """Yield the first clocks of changes that this device just made.

    `number` returns the number of a node.
    """
    for change in changes:
        for document, clocks in _first_clocks(change, number):
            for client, clock in clocks.items():
                yield document, client, clock


def _first_clocks(
    change: Change, number: Callable[[NodeKey], int]
) -> Iterable[tuple[int, Mapping[int, int]]]:
    """Return a change's document number, with the first clock of each client."""
    match change:
        case ShardChange(shard=shard, update=update):
            return [(shard, _beginnings(update, SHARD))]
        case BodyChange(node=key, update=update):
            return [(body_document(number(key)), _beginnings(update, BODY))]
        case _:
            return []


def _beginnings(update: bytes, profile: Profile) -> Mapping[int, int]:
    sections, at = read_number(update, 0)
    if sections == 1:
        _, at = read_number(update, at)
        client, at = read_number(update, at)
        clock, _ = read_number(update, at)
        return {client: clock}
    written = parse(update, profile).clients
    return {client: first for client, (first, _) in written.items()}
