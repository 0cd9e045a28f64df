"""Stores the signed records of open circles, and reads them again.

A contribution is stored in columns. Its encoding is canonical, so the signed bytes can
be made again from them.
"""

import asyncio
from collections.abc import Sequence
from typing import Any, Final

import msgspec

from consensus.records.contribution import Contribution, Operation
from crdt.circle_records.items import ItemKind, ItemName
from crdt.circle_records.lww_map import LwwEntry
from crdt.ids import AuthorKey, CircleId
from crdt.keys.crypto import SIGNATURE_BYTES
from relay.database.connecting import PostgresConnection
from relay.open_circles.halfvecs import VECTOR, from_halfvec, to_halfvec
from relay.open_circles.slices import slice_of

_SEQUENCE_BYTES: Final = 8


class KeptCircle(msgspec.Struct, frozen=True):
    """An open circle, without its contributions."""

    circle: CircleId
    founding: bytes
    statements: Sequence[bytes]
    entries: Sequence[LwwEntry]
    """The last-writer-wins entries of the circle's posts."""
    votes: Sequence[bytes]
    moderation: Sequence[bytes] = ()


class NewCircle(msgspec.Struct, frozen=True):
    """A request to register an open circle."""

    circle: CircleId
    founding: bytes
    name: str
    preset: int
    sponsor: bytes | None = None
    """The owner of the circle's map code; None if it is not on the collective map."""
    guest_link: str | None = None


class NewRecords(msgspec.Struct, frozen=True):
    """A request to store records of one kind, and to delete those that they replace."""

    circle: CircleId
    kind: ItemKind
    new: Sequence[tuple[bytes, bytes]]
    """(id, record with its signature), or (hash, statement)"""
    gone: Sequence[bytes] = ()
    contributions: Sequence[Contribution] = ()
    """The decoded contributions, in the order of `new`."""


async def add_circle(connection: PostgresConnection, new: NewCircle) -> None:
    """Register a circle, unless it exists."""
    await connection.execute(
        "INSERT INTO open_circle (circle_id, founding, name, preset, sponsor)"
        " VALUES ($1, $2, $3, $4, $5) ON CONFLICT DO NOTHING",
        new.circle,
        new.founding,
        new.name,
        new.preset,
        new.sponsor,
    )
    if new.guest_link is not None:
        await connection.execute(
            "INSERT INTO guest_link (slice, link, circle_id) VALUES ($1, $2, $3)"
            " ON CONFLICT DO NOTHING",
            slice_of(new.guest_link.encode()),
            new.guest_link,
            new.circle,
        )


async def store_records(connection: PostgresConnection, records: NewRecords) -> None:
    """Store records, skipping already stored ones."""
    match records.kind:
        case ItemKind.STATEMENT:
            await _store(connection, records, "circle_statement", "hash")
        case ItemKind.VOTE:
            await _store(connection, records, "circle_vote", "vote_id")
        case ItemKind.MODERATION:
            await _store(connection, records, "circle_moderation", "record_id")
        case ItemKind.CONTRIBUTION:
            await _store_contributions(connection, records)
        case _:
            raise ValueError(records.kind)


async def _store(
    connection: PostgresConnection, records: NewRecords, table: str, column: str
) -> None:
    await _delete_gone(connection, records, table, column)
    await connection.execute(
        f"INSERT INTO {table} (circle_id, {column}, encoded) SELECT $1::bytea, *"
        " FROM unnest($2::bytea[], $3::bytea[]) ON CONFLICT DO NOTHING",
        records.circle,
        [identity for identity, _ in records.new],
        [encoded for _, encoded in records.new],
    )


async def _store_contributions(
    connection: PostgresConnection, records: NewRecords
) -> None:
    await _delete_gone(connection, records, "contribution", "contribution_id")
    new = records.contributions
    await connection.execute(
        "INSERT INTO contribution (circle_id, contribution_id, author_id, reference,"
        " sequence, epoch, model, signature, text, embedding)"
        " SELECT $1::bytea, a, b, c, d, e, f, g, h, i::halfvec FROM unnest($2::bytea[],"
        " $3::bytea[], $4::bytea[], $5::bytea[], $6::bigint[], $7::bytea[],"
        " $8::bytea[], $9::text[], $10::text[]) AS new (a, b, c, d, e, f, g, h, i)"
        " ON CONFLICT DO NOTHING",
        records.circle,
        [each.id for each in new],
        [each.author for each in new],
        [each.reference for each in new],
        [each.sequence.to_bytes(_SEQUENCE_BYTES) for each in new],
        [each.epoch for each in new],
        [each.model for each in new],
        [content[-SIGNATURE_BYTES:] for _, content in records.new],
        [each.text for each in new],
        [to_halfvec(each.vector, VECTOR) if each.is_live else None for each in new],
    )


async def _delete_gone(
    connection: PostgresConnection, records: NewRecords, table: str, column: str
) -> None:
    if records.gone:
        await connection.execute(
            f"DELETE FROM {table} WHERE circle_id = $1 AND {column} = ANY($2::bytea[])",
            records.circle,
            records.gone,
        )


async def forget_author(
    connection: PostgresConnection, whose: tuple[CircleId, AuthorKey]
) -> None:
    """Delete the contributions of an author of a circle."""
    await connection.execute(
        "DELETE FROM contribution WHERE circle_id = $1 AND author_id = $2", *whose
    )


async def is_kept(connection: PostgresConnection, circle: CircleId) -> bool:
    """Whether the relay keeps a circle."""
    count = await connection.fetchval(
        "SELECT count(*) FROM open_circle WHERE circle_id = $1", circle
    )
    return bool(count)


async def read_circle(
    connection: PostgresConnection, circle: CircleId
) -> KeptCircle | None:
    """Return what is stored of a circle, None if the relay does not keep it."""
    async with connection.transaction(isolation="repeatable_read", readonly=True):
        founding = await connection.fetchval(
            "SELECT founding FROM open_circle WHERE circle_id = $1", circle
        )
        if founding is None:
            return None
        statements = await connection.fetch(
            "SELECT encoded FROM circle_statement WHERE circle_id = $1", circle
        )
        entries = await connection.fetch(
            "SELECT author_id, reference, sequence, epoch, contribution_id"
            " FROM contribution WHERE circle_id = $1",
            circle,
        )
        votes = await connection.fetch(
            "SELECT encoded FROM circle_vote WHERE circle_id = $1", circle
        )
        moderation = await connection.fetch(
            "SELECT encoded FROM circle_moderation WHERE circle_id = $1", circle
        )
    return KeptCircle(
        circle,
        founding,
        [row[0] for row in statements],
        await asyncio.to_thread(_places, entries),  # no envelope waits for that
        [row[0] for row in votes],
        [row[0] for row in moderation],
    )


def _places(rows: Sequence[Any]) -> list[LwwEntry]:
    return [
        LwwEntry(
            AuthorKey(author),
            reference,
            int.from_bytes(sequence),
            ItemName(epoch, identity),
        )
        for author, reference, sequence, epoch, identity in rows
    ]


async def read_contributions(
    connection: PostgresConnection,
    circle: CircleId,
    ids: Sequence[bytes] | None = None,
) -> list[Contribution]:
    """Return all or some contributions of a circle, without their encoded bytes."""
    query = (
        "SELECT author_id, reference, sequence, text, model, epoch, contribution_id,"
        " halfvec_send(embedding) FROM contribution WHERE circle_id = $1"
    )
    if ids is None:
        rows = await connection.fetch(query, circle)
    else:
        query += " AND contribution_id = ANY($2::bytea[])"
        rows = await connection.fetch(query, circle, ids)
    return [
        Contribution(
            circle=circle,
            author=author,
            reference=reference,
            sequence=int.from_bytes(sequence),
            operation=Operation.RETRACT if sent is None else Operation.CONTRIBUTE,
            text=text,
            model=model,
            vector=b"" if sent is None else from_halfvec(sent, VECTOR),
            epoch=epoch,
            encoded=b"",
            id=identity,
        )
        for author, reference, sequence, text, model, epoch, identity, sent in rows
    ]


def numbers_of(vector: bytes) -> list[int]:
    """Decode a record's vector from signed bytes."""
    return memoryview(vector).cast("b").tolist()
