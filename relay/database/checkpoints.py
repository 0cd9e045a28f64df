"""Stores checkpoints, part by part, and deletes the envelopes that they replace.

A checkpoint is unfinished until all its parts are stored. Unfinished ones do not count
against the quota, but together they may take as much room again: a space that is full
gets room by a new checkpoint.
"""

from collections.abc import Mapping

import msgspec

from crdt.errors import ConflictError
from crdt.ids import DeviceId, SpaceId
from crdt.vectors import (
    EMPTY_CHAIN,
    MAX_SEQUENCE,
    ChainHead,
    VersionVector,
    covers,
)
from relay.database.connecting import PostgresConnection
from relay.database.envelopes import (
    add_bytes,
    delete_envelopes,
    full_space,
    unknown_space,
)
from relay.database.spaces import read_checkpoint


class NewPart(msgspec.Struct, frozen=True):
    """A request to store a part of an unfinished checkpoint."""

    space: SpaceId
    checkpoint: bytes
    giver: DeviceId
    number: int
    part: bytes


class Completion(msgspec.Struct, frozen=True):
    """A request to make an uploaded checkpoint the current one of its space."""

    space: SpaceId
    checkpoint: bytes
    parts: int
    heads: Mapping[DeviceId, ChainHead]
    has_to_cover: VersionVector


class PruneRequest(msgspec.Struct, frozen=True):
    """A request to delete envelopes that every reader has."""

    space: SpaceId
    vector: VersionVector


async def put_part(connection: PostgresConnection, new: NewPart) -> None:
    """Store a checkpoint part, discarding the sender's other unfinished checkpoint.

    Raises `QuotaError` if unfinished checkpoints exceed the quota, and `ConflictError`
    if another device is uploading a checkpoint with this id.
    """
    known = await connection.fetchrow(
        "SELECT giver_id, parts FROM checkpoint"
        " WHERE space_id = $1 AND checkpoint_id = $2",
        new.space,
        new.checkpoint,
    )
    if known is not None and known["giver_id"] != new.giver:
        message = "Another device is uploading this checkpoint. Nothing was changed."
        raise ConflictError(message)
    if known is not None and known["parts"] is not None:
        return
    await _check_room(connection, new)
    if known is None:
        await _begin(connection, new)
    added = await connection.execute(
        "INSERT INTO checkpoint_part (space_id, checkpoint_id, number, encoded)"
        " VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING",
        new.space,
        new.checkpoint,
        new.number,
        new.part,
    )
    if added == "INSERT 0 1":
        await connection.execute(
            "UPDATE checkpoint SET stored_bytes = stored_bytes + $3"
            " WHERE space_id = $1 AND checkpoint_id = $2",
            new.space,
            new.checkpoint,
            len(new.part),
        )


async def _check_room(connection: PostgresConnection, new: NewPart) -> None:
    """Raise `QuotaError` if the part would take unfinished checkpoints over the quota.

    Uploads that it replaces, or that began more than a day ago, do not count.
    """
    quota = await connection.fetchval(
        "SELECT quota_bytes FROM space WHERE space_id = $1", new.space
    )
    if quota is None:
        raise unknown_space()
    used = await connection.fetchval(
        "SELECT coalesce(sum(stored_bytes), 0)::bigint FROM checkpoint"
        " WHERE space_id = $1 AND parts IS NULL"
        " AND (checkpoint_id = $2 OR giver_id <> $3)"
        " AND begun_at > now() - interval '1 day'",
        new.space,
        new.checkpoint,
        new.giver,
    )
    if used + len(new.part) > quota:
        raise full_space()


async def _begin(connection: PostgresConnection, new: NewPart) -> None:
    """Begin a checkpoint; delete unfinished ones from this sender or over a day old."""
    outdated = await connection.fetch(
        "SELECT checkpoint_id FROM checkpoint WHERE space_id = $1 AND parts IS NULL"
        " AND (giver_id = $2 OR begun_at <= now() - interval '1 day')",
        new.space,
        new.giver,
    )
    for row in outdated:
        await _delete_checkpoint(connection, new.space, row[0])
    await connection.execute(
        "INSERT INTO checkpoint (space_id, checkpoint_id, giver_id)"
        " VALUES ($1, $2, $3)",
        new.space,
        new.checkpoint,
        new.giver,
    )


async def complete(connection: PostgresConnection, wanted: Completion) -> None:
    """Make an uploaded checkpoint the space's current one, replacing the older.

    Heads that are behind the checkpoint move to it. The envelopes that the *older*
    checkpoint covers are deleted; those between the two stay until they are pruned, so
    that a device that lacks only a few does not need the whole checkpoint. Raises
    `ConflictError` if parts are missing, or if the checkpoint lacks envelopes that it
    has to cover.
    """
    older = await read_checkpoint(connection, wanted.space)
    if older is not None and older.id == wanted.checkpoint:
        return
    size = await _complete_size(connection, wanted)
    covers_now = _vector(wanted.heads)
    if not covers(covers_now, wanted.has_to_cover):
        message = "The relay has a newer checkpoint. Nothing was changed."
        raise ConflictError(message)
    freed = 0
    if older is not None:
        await _delete_checkpoint(connection, wanted.space, older.id)
        freed = older.bytes
        needless = {
            device: min(head.sequence, covers_now.get(device, 0))
            for device, head in older.heads.items()
        }
        freed += await delete_envelopes(connection, wanted.space, needless)
    freed += await _move_heads(connection, wanted)
    await connection.execute(
        "UPDATE checkpoint SET parts = $3 WHERE space_id = $1 AND checkpoint_id = $2",
        wanted.space,
        wanted.checkpoint,
        wanted.parts,
    )
    await add_bytes(connection, {wanted.space: size - freed})


async def _complete_size(connection: PostgresConnection, wanted: Completion) -> int:
    """Return a checkpoint's size, or raise `ConflictError` if parts are missing."""
    row = await connection.fetchrow(
        "SELECT count(*), max(number), sum(octet_length(encoded))::bigint"
        " FROM checkpoint_part WHERE space_id = $1 AND checkpoint_id = $2",
        wanted.space,
        wanted.checkpoint,
    )
    if row is None or row[0] != wanted.parts or row[1] != wanted.parts - 1:
        message = "Parts of the checkpoint are missing: send it again."
        raise ConflictError(message)
    return int(row[2])


async def _move_heads(connection: PostgresConnection, wanted: Completion) -> int:
    """Record the chain heads that a checkpoint covers; return the envelope bytes freed.

    Stored envelopes are of use only if they follow the checkpoint without a gap.
    """
    rows = await connection.fetch(
        "SELECT device_id, sequence, hash, (SELECT min(sequence) FROM envelope"
        " WHERE space_id = $1 AND envelope.device_id = chain.device_id)"
        " FROM chain WHERE space_id = $1",
        wanted.space,
    )
    heads = dict(wanted.heads)
    useless: dict[DeviceId, int] = {}
    for device, sequence, digest, first in rows:
        covered = wanted.heads.get(device, EMPTY_CHAIN).sequence
        follows = first is not None and first <= covered + 1 <= sequence
        if follows or sequence == covered:
            heads[device] = ChainHead(sequence, digest)
        else:
            useless[device] = MAX_SEQUENCE
    await connection.execute("DELETE FROM chain WHERE space_id = $1", wanted.space)
    await connection.executemany(
        "INSERT INTO chain (space_id, device_id, sequence, hash, covered_sequence,"
        " covered_hash) VALUES ($1, $2, $3, $4, $5, $6)",
        [
            (wanted.space, device, head.sequence, head.hash, start.sequence, start.hash)
            for device, head in heads.items()
            for start in (wanted.heads.get(device, EMPTY_CHAIN),)
        ],
    )
    return await delete_envelopes(connection, wanted.space, useless)


async def prune(connection: PostgresConnection, wanted: PruneRequest) -> None:
    """Delete the envelopes that both the request's vector and the checkpoint cover."""
    checkpoint = await read_checkpoint(connection, wanted.space)
    if checkpoint is None:
        return
    covered = {
        device: min(head.sequence, wanted.vector[device])
        for device, head in checkpoint.heads.items()
        if device in wanted.vector
    }
    freed = await delete_envelopes(connection, wanted.space, covered)
    await add_bytes(connection, {wanted.space: -freed})


async def read_part(
    connection: PostgresConnection, space: SpaceId, checkpoint: bytes, number: int
) -> bytes | None:
    """Return a part of a checkpoint, None if it is not stored, or no longer."""
    found: bytes | None = await connection.fetchval(
        "SELECT encoded FROM checkpoint_part"
        " WHERE space_id = $1 AND checkpoint_id = $2 AND number = $3",
        space,
        checkpoint,
        number,
    )
    return found


async def _delete_checkpoint(
    connection: PostgresConnection, space: SpaceId, checkpoint: bytes
) -> None:
    for table in ("checkpoint_part", "checkpoint"):
        await connection.execute(
            f"DELETE FROM {table} WHERE space_id = $1 AND checkpoint_id = $2",
            space,
            checkpoint,
        )


def _vector(heads: Mapping[DeviceId, ChainHead]) -> VersionVector:
    return {device: head.sequence for device, head in heads.items()}
