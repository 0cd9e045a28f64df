"""Stores and reads a space's data other than its envelopes."""

from collections.abc import Sequence
from typing import Final

import msgspec

from crdt.errors import ConflictError
from crdt.ids import DeviceId, SpaceId
from crdt.vectors import ChainHead, VersionVector, merged
from relay.database.connecting import PostgresConnection
from relay.database.envelopes import add_bytes, unknown_space
from relay.database.stored_space import StoredCheckpoint, StoredSpace
from relay.database.writer import Refusals

_CONTENT: Final = ("envelope", "checkpoint_part", "checkpoint", "chain", "confirmation")


class Registration(msgspec.Struct, frozen=True):
    """A request to register a space."""

    space: SpaceId
    person_public_key: bytes
    quota_bytes: int


class NewStatements(msgspec.Struct, frozen=True):
    """A request to store statements of a space."""

    space: SpaceId
    statements: Sequence[tuple[bytes, bytes]]
    """(hash, statement)"""


class Acknowledged(msgspec.Struct, frozen=True):
    """A request to note which envelopes a reader has."""

    space: SpaceId
    reader: DeviceId
    vector: VersionVector


class LeftConfirmation(msgspec.Struct, frozen=True):
    """A request to store the confirmation of a device."""

    space: SpaceId
    device: DeviceId
    encoded: bytes


async def register(connection: PostgresConnection, wanted: Registration) -> None:
    """Register a space, or change its quota.

    Raises `ConflictError` if it is kept for another person.
    """
    person = await connection.fetchval(
        "SELECT person_public_key FROM space WHERE space_id = $1", wanted.space
    )
    if person not in (None, wanted.person_public_key):
        message = "The relay keeps this space for another person. Nothing was changed."
        raise ConflictError(message)
    await connection.execute(
        "INSERT INTO space (space_id, person_public_key, quota_bytes)"
        " VALUES ($1, $2, $3) ON CONFLICT (space_id)"
        " DO UPDATE SET quota_bytes = excluded.quota_bytes",
        wanted.space,
        wanted.person_public_key,
        wanted.quota_bytes,
    )


async def empty(connection: PostgresConnection, space: SpaceId) -> None:
    """Delete the envelopes and checkpoints of a space; its statements stay."""
    for table in _CONTENT:
        await connection.execute(f"DELETE FROM {table} WHERE space_id = $1", space)
    await connection.execute(
        "UPDATE space SET stored_bytes = (SELECT"
        " coalesce(sum(octet_length(encoded)), 0)::bigint"
        " FROM statement WHERE space_id = $1) WHERE space_id = $1",
        space,
    )


async def add_statements(connection: PostgresConnection, added: NewStatements) -> None:
    """Store new statements. They count against the quota, but may exceed it.

    The removal of a device must reach the others even if the space is full. A roster
    bounds how many statements there can be.
    """
    if not await is_registered(connection, added.space):
        raise unknown_space()
    rows = await connection.fetch(
        "SELECT hash FROM statement WHERE space_id = $1", added.space
    )
    stored = {row[0] for row in rows}
    new = {key: encoded for key, encoded in added.statements if key not in stored}
    await connection.executemany(
        "INSERT INTO statement (space_id, hash, arrival, encoded)"
        " VALUES ($1, $2, $3, $4)",
        [
            (added.space, key, len(stored) + place, encoded)
            for place, (key, encoded) in enumerate(new.items())
        ],
    )
    await add_bytes(connection, {added.space: sum(map(len, new.values()))})


async def note_acknowledged(
    connection: PostgresConnection, notes: Sequence[Acknowledged]
) -> Refusals:
    """Record which envelopes devices have; their stored vectors never decrease."""
    spaces = list({each.space for each in notes})
    rows = await connection.fetch(
        "SELECT space_id FROM space WHERE space_id = ANY($1::bytea[])", spaces
    )
    kept = {row[0] for row in rows}
    vectors: dict[tuple[SpaceId, DeviceId], VersionVector] = {}
    for note in notes:
        key = (note.space, note.reader)
        vectors[key] = merged(vectors.get(key, {}), note.vector)
    await connection.executemany(
        "INSERT INTO acknowledgement (space_id, reader_id, device_id, sequence)"
        " VALUES ($1, $2, $3, $4) ON CONFLICT (space_id, reader_id, device_id)"
        " DO UPDATE SET sequence = greatest(acknowledgement.sequence,"
        " excluded.sequence)",
        [
            (*key, device, sequence)
            for key, vector in vectors.items()
            if key[0] in kept
            for device, sequence in vector.items()
        ],
    )
    return {
        place: unknown_space()
        for place, note in enumerate(notes)
        if note.space not in kept
    }


async def put_confirmation(
    connection: PostgresConnection, left: LeftConfirmation
) -> None:
    """Replace the confirmation of a device. The roster bounds them, not the quota."""
    if not await is_registered(connection, left.space):
        raise unknown_space()
    await connection.execute(
        "INSERT INTO confirmation (space_id, device_id, encoded) VALUES ($1, $2, $3)"
        " ON CONFLICT (space_id, device_id) DO UPDATE SET encoded = excluded.encoded",
        left.space,
        left.device,
        left.encoded,
    )


async def is_registered(connection: PostgresConnection, space: SpaceId) -> bool:
    """Whether the relay keeps a space."""
    return bool(
        await connection.fetchval(
            "SELECT count(*) FROM space WHERE space_id = $1", space
        )
    )


async def spaces_of(
    connection: PostgresConnection, person_public_key: bytes
) -> list[SpaceId]:
    """Return the spaces that the relay keeps for a person."""
    rows = await connection.fetch(
        "SELECT space_id FROM space WHERE person_public_key = $1 ORDER BY space_id",
        person_public_key,
    )
    return [row[0] for row in rows]


async def read_space(
    connection: PostgresConnection, space: SpaceId
) -> StoredSpace | None:
    """Return what is stored of a space, None if the relay does not keep it."""
    async with connection.transaction(isolation="repeatable_read", readonly=True):
        row = await connection.fetchrow(
            "SELECT person_public_key, stored_bytes, quota_bytes FROM space"
            " WHERE space_id = $1",
            space,
        )
        if row is None:
            return None
        statements = await connection.fetch(
            "SELECT encoded FROM statement WHERE space_id = $1 ORDER BY arrival", space
        )
        chains = await connection.fetch(
            "SELECT device_id, sequence, hash FROM chain WHERE space_id = $1", space
        )
        confirmations = await connection.fetch(
            "SELECT device_id, encoded FROM confirmation WHERE space_id = $1", space
        )
        return StoredSpace(
            person_public_key=row["person_public_key"],
            statements=tuple(each[0] for each in statements),
            heads={DeviceId(each[0]): ChainHead(each[1], each[2]) for each in chains},
            checkpoint=await read_checkpoint(connection, space),
            acknowledged=await _read_acknowledged(connection, space),
            bytes=row["stored_bytes"],
            quota_bytes=row["quota_bytes"],
            confirmations={DeviceId(each[0]): each[1] for each in confirmations},
        )


async def read_checkpoint(
    connection: PostgresConnection, space: SpaceId
) -> StoredCheckpoint | None:
    """Return the checkpoint of a space, None if there is none."""
    row = await connection.fetchrow(
        "SELECT checkpoint_id, giver_id, parts, stored_bytes FROM checkpoint"
        " WHERE space_id = $1 AND parts IS NOT NULL",
        space,
    )
    if row is None:
        return None
    heads = await connection.fetch(
        "SELECT device_id, covered_sequence, covered_hash FROM chain"
        " WHERE space_id = $1 AND covered_sequence > 0",
        space,
    )
    return StoredCheckpoint(
        id=row["checkpoint_id"],
        giver=DeviceId(row["giver_id"]),
        parts=row["parts"],
        heads={DeviceId(each[0]): ChainHead(each[1], each[2]) for each in heads},
        bytes=row["stored_bytes"],
    )


async def _read_acknowledged(
    connection: PostgresConnection, space: SpaceId
) -> dict[DeviceId, VersionVector]:
    rows = await connection.fetch(
        "SELECT reader_id, device_id, sequence FROM acknowledgement"
        " WHERE space_id = $1",
        space,
    )
    found: dict[DeviceId, dict[DeviceId, int]] = {}
    for reader, device, sequence in rows:
        found.setdefault(reader, {})[device] = sequence
    return dict(found)
