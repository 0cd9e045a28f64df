"""Finds the voices that a takedown affects, by indexes and in the nearest cells.

Some queries go to every Citus node, but none reads more rows than it finds.
"""

from collections.abc import Collection, Iterable
from contextlib import suppress
from typing import Final

import msgspec

from consensus.collective.cells import SEARCHED
from crdt.errors import InvalidError
from relay.collective import voice_tables
from relay.collective.directory import CellDirectory
from relay.collective.searching import read_matches, word_query
from relay.collective.takedown_filter import (
    Takedown,
    TakedownFilter,
    TakedownKind,
    plain,
)
from relay.collective.word_tables import texts_of
from relay.collective.words import MAX_QUERY_CHARACTERS
from relay.database.connecting import PostgresConnection

_MATCHES: Final = 100


class ConcernedVoice(msgspec.Struct, frozen=True):
    """A voice that a takedown, or its undoing, may remove from the map or restore."""

    circle: bytes | None
    """The id of the voice's circle; None if only its cells need recomputing."""
    cells: Collection[int]
    """The cells that currently contain the voice."""
    node_key: bytes | None = None
    """The key of the voice's topic, if the voice is currently taken down."""


async def concerned_voices(
    connection: PostgresConnection, decision: Takedown
) -> list[ConcernedVoice]:
    """Return the voices that a takedown has removed or still has to remove."""
    found = await _taken_down_by(connection, decision.id)
    if not decision.is_active:
        return found
    for text in decision.texts:
        found += await voices_with_text(connection, text)
    if (meaning := decision.meaning) is not None:
        known = {cell for each in found for cell in each.cells}
        nearest = await CellDirectory().nearest(
            connection, meaning.model, [meaning.vector], SEARCHED
        )
        cells = known.union(*nearest or ())
        found += await _voices_around(connection, decision, cells)
    if decision.kind is TakedownKind.CIRCLE:
        circles = await circles_with_public_ids(connection, [decision.subject])
        found += await _voices_of(connection, circles)
    if decision.takes_circles:
        sponsored = await circles_of_sponsor(connection, decision.subject)
        found += await _voices_of(connection, sponsored)
    return found


async def outdated_voices(
    connection: PostgresConnection, decision: Takedown
) -> list[ConcernedVoice]:
    """Return voices and cells that still show a takedown's texts due to a pending job.

    This cannot be called in a transaction.
    """
    if not decision.is_active:
        return []
    cells = await cells_showing(connection, decision.texts)
    around = await _voices_around(connection, decision, cells)
    return [ConcernedVoice(None, cells), *around]


async def cells_showing(
    connection: PostgresConnection, texts: Iterable[str]
) -> set[int]:
    """Return the cells with a node that shows any of `texts`, using the word index."""
    cells = set[int]()
    for text in texts:
        with suppress(InvalidError):  # it has no word
            query = word_query(text[:MAX_QUERY_CHARACTERS], _MATCHES)
            for each in (await read_matches(connection, query)).nodes:
                if plain(text) in map(plain, texts_of(each.node)):
                    cells.add(each.cell)
    return cells


async def voices_with_text(
    connection: PostgresConnection, text: str
) -> list[ConcernedVoice]:
    """Return the voices with a label, however many spaces are between its words."""
    rows = await connection.fetch(
        "SELECT circle_id, label, cells FROM consensus_node"
        " JOIN circle_voice USING (circle_id, node_key)"
        " WHERE replace(label, ' ', '') = $1",
        text.replace(" ", ""),
    )
    return [
        ConcernedVoice(circle, cells)
        for circle, label, cells in rows
        if plain(label) == plain(text)
    ]


async def circles_with_public_ids(
    connection: PostgresConnection, public_ids: Collection[bytes]
) -> dict[bytes, str]:
    """Return the names of the circles with these public ids, keyed by circle id."""
    rows = await connection.fetch(
        "SELECT circle_id, name FROM open_circle WHERE sponsor IS NOT NULL"
        " AND sha256('fractality/1 map circle'::bytea || circle_id) = ANY($1::bytea[])",
        [*public_ids],
    )
    return {row["circle_id"]: row["name"] for row in rows}


async def circles_of_sponsor(
    connection: PostgresConnection, sponsor: bytes
) -> list[bytes]:
    """Return the ids of the circles that were founded with one map code."""
    rows = await connection.fetch(
        "SELECT circle_id FROM open_circle WHERE sponsor = $1", sponsor
    )
    return [circle for (circle,) in rows]


async def _taken_down_by(
    connection: PostgresConnection, decision: str
) -> list[ConcernedVoice]:
    rows = await connection.fetch(
        "SELECT circle_id, node_key FROM circle_voice WHERE taken_down_by = $1",
        decision,
    )
    return [ConcernedVoice(circle, (), key) for circle, key in rows]


async def _voices_of(
    connection: PostgresConnection, circles: Iterable[bytes]
) -> list[ConcernedVoice]:
    found = []
    for circle in circles:
        rows = await connection.fetch(
            "SELECT cells FROM circle_voice WHERE circle_id = $1", circle
        )
        found.append(ConcernedVoice(circle, {n for (cells,) in rows for n in cells}))
    return found


async def _voices_around(
    connection: PostgresConnection, decision: Takedown, first: Iterable[int]
) -> list[ConcernedVoice]:
    """Find the voices that a takedown affects.

    The search begins in the `first` cells, and follows each match to its other cells.
    """
    takedowns, waiting = TakedownFilter([decision]), set(first)
    searched, authors, cells = set[int](), set[bytes](), set[int]()
    while waiting:
        cell = waiting.pop()
        searched.add(cell)
        voices = await voice_tables.read_voices(connection, cell)
        said = [(v.record.text, v.record.model, v.record.vector) for v in voices]
        for voice, reason in zip(voices, takedowns.of_voices(said), strict=True):
            if reason is not None:
                authors.add(voice.record.author)
                cells.update(voice.cells)
        waiting |= cells - searched
    circles = await circles_with_public_ids(connection, authors)
    return [ConcernedVoice(None, cells), *(ConcernedVoice(n, ()) for n in circles)]
