"""Stores voices (circles' topics as inputs to the map) in their cells."""

from collections.abc import Collection, Sequence
from typing import Final

import msgspec

from consensus.collective.voices import Voice
from consensus.records.contribution import decode_contribution
from relay.database.connecting import PostgresConnection


class _StoredVoice(msgspec.Struct, frozen=True, array_like=True):
    """The column `voice`, in MessagePack: a `Voice` with its record as bytes."""

    record: bytes
    sponsor: bytes
    circle_name: str
    people: int
    affirm: int
    dissent: int
    since_ms: int
    changed_ms: int
    cells: tuple[int, ...]


_DECODER: Final = msgspec.msgpack.Decoder(_StoredVoice)


async def remove_voices(
    connection: PostgresConnection, cells: Collection[int], references: Sequence[bytes]
) -> None:
    """Delete the voices with the ids `references` from `cells`."""
    await connection.execute(
        "DELETE FROM cell_voice WHERE cell_id = ANY($1::integer[])"
        " AND reference = ANY($2::bytea[])",
        cells,
        references,
    )


async def remove_copies(
    connection: PostgresConnection, voices: Sequence[Voice]
) -> None:
    """Take voices out of all their cells."""
    cells = {cell for voice in voices for cell in voice.cells}
    await remove_voices(connection, cells, [each.record.reference for each in voices])


async def add_copies(
    connection: PostgresConnection, circles: Sequence[bytes], voices: Sequence[Voice]
) -> None:
    """Store each voice in all its cells; `circles` has one circle id per voice."""
    rows = [
        (cell, voice.record.reference, cell == voice.cells[0], packed, circle)
        for voice, packed, circle in zip(
            voices, map(_packed, voices), circles, strict=True
        )
        for cell in voice.cells
    ]
    if rows:
        await connection.execute(
            "INSERT INTO cell_voice (cell_id, reference, is_home, voice, circle_id)"
            " SELECT * FROM unnest($1::integer[], $2::bytea[], $3::boolean[],"
            " $4::bytea[], $5::bytea[])",
            *zip(*rows, strict=True),
        )


async def read_named(
    connection: PostgresConnection, cell: int, references: Collection[bytes]
) -> list[Voice]:
    """Return the voices in a cell that have one of the `references`."""
    rows = await connection.fetch(
        "SELECT voice FROM cell_voice WHERE cell_id = $1"
        " AND reference = ANY($2::bytea[])",
        cell,
        references,
    )
    return [_unpacked(packed) for (packed,) in rows]


async def read_voices(
    connection: PostgresConnection, cell: int, most_at_home: int | None = None
) -> list[Voice]:
    """Return a cell's voices: all, or up to `most_at_home` whose nearest cell it is."""
    rows = await connection.fetch(
        "SELECT voice FROM cell_voice WHERE cell_id = $1"
        " AND (is_home OR $2::integer IS NULL) ORDER BY reference LIMIT $2",
        cell,
        most_at_home,
    )
    return [_unpacked(packed) for (packed,) in rows]


async def count_at_home(connection: PostgresConnection, cell: int) -> int:
    """Count the voices whose nearest cell is `cell`."""
    count: int = await connection.fetchval(
        "SELECT count(*) FROM cell_voice WHERE cell_id = $1 AND is_home", cell
    )
    return count


async def some_circles_in(
    connection: PostgresConnection, cell: int, most: int
) -> list[bytes]:
    """Return the ids of up to `most` circles that have a voice in a cell."""
    rows = await connection.fetch(
        "SELECT circle_id FROM cell_voice WHERE cell_id = $1 LIMIT $2", cell, most
    )
    return [*{circle for (circle,) in rows}]


async def cells_around(connection: PostgresConnection, cell: int) -> set[int]:
    """Return the cells that share a voice with `cell`."""
    rows = await connection.fetch(
        "SELECT voice FROM cell_voice WHERE cell_id = $1", cell
    )
    return {other for (packed,) in rows for other in _DECODER.decode(packed).cells}


def _packed(voice: Voice) -> bytes:
    record, *others = msgspec.structs.astuple(voice)
    return msgspec.msgpack.encode((record.encoded, *others))


def _unpacked(packed: bytes) -> Voice:
    record, *others = msgspec.structs.astuple(_DECODER.decode(packed))
    return Voice(decode_contribution(record), *others)
