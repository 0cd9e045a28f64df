"""Stores and reads the envelopes of spaces.

Rule: the stored envelopes of a device have no gap and end at its head. A reader that
needs an envelope before the first one that is stored needs the checkpoint.
"""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Final

import msgspec

from crdt.errors import ConflictError, NotFoundError, RefusedError
from crdt.ids import DeviceId, SpaceId
from crdt.vectors import VersionVector
from relay.database.connecting import PostgresConnection
from relay.database.stored_space import NewEnvelope, QuotaError
from relay.database.writer import Refusals

_PAGE_ROWS: Final = 4096


class Append(msgspec.Struct, frozen=True):
    """A request to store envelopes of one space: all of them or none."""

    space: SpaceId
    envelopes: Sequence[NewEnvelope]


class AppendPlan(msgspec.Struct, frozen=True):
    """The changes that a batch of `Append` requests causes."""

    new: Sequence[tuple[SpaceId, NewEnvelope]]
    """The envelopes that are not stored yet, in order."""
    refusals: Refusals


def plan_appends(
    appends: Iterable[Append],
    room: Mapping[SpaceId, int],
    heads: Mapping[tuple[SpaceId, DeviceId], int],
) -> AppendPlan:
    """Return which envelopes of a batch are new, and which requests are refused.

    `room` are the bytes that each space may still store. `heads` are the numbers of the
    last stored envelopes. An envelope with a stored number is left out: two devices may
    bring the same.
    """
    left = dict(room)
    ends = dict(heads)
    new: list[tuple[SpaceId, NewEnvelope]] = []
    refusals: dict[int, RefusedError] = {}
    for place, append in enumerate(appends):
        try:
            if append.space not in left:
                raise unknown_space()
            added = _unstored(append, ends)
            size = sum(len(each.encoded) for each in added)
            if added and size > left[append.space]:
                raise full_space()
        except RefusedError as refusal:
            refusals[place] = refusal
            continue
        left[append.space] -= size
        ends.update({(append.space, each.device): each.sequence for each in added})
        new += [(append.space, each) for each in added]
    return AppendPlan(new, refusals)


def _unstored(
    append: Append, heads: Mapping[tuple[SpaceId, DeviceId], int]
) -> list[NewEnvelope]:
    """Return the envelopes that follow the heads, or raise `ConflictError` at a gap."""
    ends: dict[DeviceId, int] = {}
    found = []
    for envelope in append.envelopes:
        device = envelope.device
        end = ends.get(device) or heads.get((append.space, device), 0)
        if envelope.sequence > end + 1:
            message = (
                "The relay lacks an envelope before this one. Nothing was stored: send"
                " what follows the last one that it has."
            )
            raise ConflictError(message)
        if envelope.sequence == end + 1:
            ends[device] = envelope.sequence
            found.append(envelope)
    return found


async def append(connection: PostgresConnection, appends: Sequence[Append]) -> Refusals:
    """Store the envelopes of many requests by a few statements."""
    spaces = list({each.space for each in appends})
    devices = {envelope.device for each in appends for envelope in each.envelopes}
    plan = plan_appends(
        appends,
        await _room(connection, spaces),
        await _heads(connection, spaces, devices),
    )
    if plan.new:
        await _insert(connection, plan.new)
    return plan.refusals


async def _room(
    connection: PostgresConnection, spaces: Collection[SpaceId]
) -> dict[SpaceId, int]:
    rows = await connection.fetch(
        "SELECT space_id, quota_bytes - stored_bytes FROM space"
        " WHERE space_id = ANY($1::bytea[])",
        spaces,
    )
    return {row[0]: row[1] for row in rows}


async def _heads(
    connection: PostgresConnection,
    spaces: Collection[SpaceId],
    devices: Collection[DeviceId],
) -> dict[tuple[SpaceId, DeviceId], int]:
    rows = await connection.fetch(
        "SELECT space_id, device_id, sequence FROM chain"
        " WHERE space_id = ANY($1::bytea[]) AND device_id = ANY($2::bytea[])",
        spaces,
        devices,
    )
    return {(space, device): sequence for space, device, sequence in rows}


async def _insert(
    connection: PostgresConnection, new: Sequence[tuple[SpaceId, NewEnvelope]]
) -> None:
    await connection.execute(
        "INSERT INTO envelope (space_id, device_id, sequence, encoded)"
        " SELECT * FROM unnest($1::bytea[], $2::bytea[], $3::bigint[], $4::bytea[])",
        [space for space, _ in new],
        [each.device for _, each in new],
        [each.sequence for _, each in new],
        [each.encoded for _, each in new],
    )
    heads = {(space, each.device): each for space, each in new}
    await connection.executemany(
        "INSERT INTO chain (space_id, device_id, sequence, hash)"
        " VALUES ($1, $2, $3, $4) ON CONFLICT (space_id, device_id)"
        " DO UPDATE SET sequence = excluded.sequence, hash = excluded.hash",
        [(*key, head.sequence, head.hash) for key, head in heads.items()],
    )
    added = Counter[SpaceId]()
    for space, envelope in new:
        added[space] += len(envelope.encoded)
    await add_bytes(connection, added)


async def add_bytes(
    connection: PostgresConnection, added: Mapping[SpaceId, int]
) -> None:
    """Add to the stored byte counts of spaces; deletions are negative."""
    await connection.executemany(
        "UPDATE space SET stored_bytes = stored_bytes + $2 WHERE space_id = $1",
        list(added.items()),
    )


async def read_envelopes(
    connection: PostgresConnection,
    space: SpaceId,
    device: DeviceId,
    after: int,
    max_bytes: int,
) -> list[bytes]:
    """Return the envelopes that follow number `after`, in order.

    Returns at least one if there is any, and no more than fit into `max_bytes`. Returns
    none if the next envelope is not stored, or no longer.
    """
    rows = await connection.fetch(
        "SELECT encoded FROM ("
        " SELECT sequence, encoded, row_number() OVER following AS place,"
        " sum(octet_length(encoded)) OVER following AS size"
        " FROM envelope WHERE space_id = $1 AND device_id = $2 AND sequence > $3"
        " WINDOW following AS (ORDER BY sequence) LIMIT $5) AS page"
        " WHERE sequence = $3 + place AND (size <= $4 OR place = 1) ORDER BY sequence",
        space,
        device,
        after,
        max_bytes,
        _PAGE_ROWS,
    )
    return [row[0] for row in rows]


async def delete_envelopes(
    connection: PostgresConnection, space: SpaceId, covered: VersionVector
) -> int:
    """Delete the envelopes up to the vector `covered`; return the bytes freed."""
    size = 0
    for device, sequence in covered.items():
        size += await connection.fetchval(
            "WITH deleted AS (DELETE FROM envelope"
            " WHERE space_id = $1 AND device_id = $2 AND sequence <= $3"
            " RETURNING octet_length(encoded) AS size)"
            " SELECT coalesce(sum(size), 0)::bigint FROM deleted",
            space,
            device,
            sequence,
        )
    return size


def unknown_space() -> NotFoundError:
    """Return the error for a space that is not registered, or no longer."""
    return NotFoundError("The relay does not keep this space. Add it to the relay.")


def full_space() -> QuotaError:
    """Return the error for a space that has no room left."""
    return QuotaError(
        "The space has used up its quota on the relay. This was not stored there;"
        " your devices keep it. Ask the relay's operator for a larger quota."
    )
