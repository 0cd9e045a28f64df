"""Stores the phones of this device, and how far it has processed their outboxes."""

import hashlib
from collections.abc import Sequence

import apsw
import msgspec

from crdt.confidential import Confidential
from crdt.keys.crypto import device_id
from crdt.store.erasures import ErasureKind, all_pending, read_erased


class Phone(Confidential, frozen=True, array_like=True):
    """The right of one phone to use a part of the API."""

    key: bytes
    """The public key by which it proves itself."""
    secret: bytes
    """Shared by the phone and this device; requests without it get no response."""
    outbox: bytes
    """The id of its outbox, which stays the same if it is paired anew."""
    name: str
    created_ms: int
    used_ms: int
    """Time of its last request, exact to an hour; or that of its end."""
    is_ended: bool = False
    """Whether access has ended. The record stays a while, to notify the phone."""
    spaces: tuple[str, ...] = ()
    """The ids of the shared spaces that it may use, beside the personal one."""

    @property
    def id(self) -> str:
        """The phone's id in the API."""
        return device_id(self.key)[:8].hex()


class OutboxOutcomes(msgspec.Struct, frozen=True):
    """The results of a phone's queued moves, deletions and requests, by number."""

    skipped: list[int] = []
    """The outbox entries that were not applied, and that the phone must be told of."""
    steps: dict[int, int] = {}
    """The undo step of each recent outbox entry; 0 if the entry changed nothing."""


def read_phones(connection: apsw.Connection) -> list[Phone]:
    query = "SELECT value FROM setting WHERE name = 'phones'"
    row = connection.execute(query).fetchone()
    return [] if row is None else msgspec.msgpack.decode(row[0], type=list[Phone])


def write_phones(connection: apsw.Connection, phones: Sequence[Phone]) -> None:
    """Replace the stored phones, in the caller's transaction."""
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES ('phones', ?)",
        (msgspec.msgpack.encode(phones),),
    )


def read_taken(connection: apsw.Connection, phone: Phone) -> int:
    """Return the number of the last processed entry of a phone's outbox."""
    query = "SELECT value FROM setting WHERE name = ?"
    row = connection.execute(query, (_taken(phone),)).fetchone()
    return 0 if row is None else int(row[0])


def write_taken(connection: apsw.Connection, phone: Phone, number: int) -> None:
    """Store an outbox entry's number, in the transaction that executes the entry."""
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
        (_taken(phone), number),
    )


def _taken(phone: Phone) -> str:
    return f"phone outbox {phone.outbox.hex()}"


def read_outcomes(connection: apsw.Connection, phone: Phone) -> OutboxOutcomes:
    query = "SELECT value FROM setting WHERE name = ?"
    row = connection.execute(query, (f"{_taken(phone)} outcomes",)).fetchone()
    if row is None:
        return OutboxOutcomes()
    return msgspec.msgpack.decode(row[0], type=OutboxOutcomes)


def write_outcomes(
    connection: apsw.Connection, phone: Phone, outcomes: OutboxOutcomes
) -> None:
    """Replace the outcomes of a phone's outbox, in the caller's transaction."""
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
        (f"{_taken(phone)} outcomes", msgspec.msgpack.encode(outcomes)),
    )


def read_erasure_tag(connection: apsw.Connection) -> int:
    """Return a number that changes when this device hears of an erasure or scrubs.

    It is 0 before the first erasure. The daily emptying of the trash does not count.
    """
    pending = sorted(
        (node, each.first_change)
        for node, each in all_pending(connection).items()
        if each.kind is not ErasureKind.EXPIRED
    )
    erased = read_erased(connection)
    if not pending and erased is None:
        return 0
    digest = hashlib.sha256(msgspec.msgpack.encode((pending, erased))).digest()
    return int.from_bytes(digest[:6])  # JavaScript holds this exactly
