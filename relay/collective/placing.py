"""Updates a circle's voices (its topics as inputs to the map) in their cells.

1. Only the holder of this job's lock writes a circle's voices, so a voice that moves to
   another cell cannot miss its withdrawal.
2. A voice that was taken down is in no cell, so nothing public contains it.
3. The takedowns are read again after the last write. So either this job sees a new
   takedown, or the command that made it sees these voices.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Final

import msgspec

from consensus.collective.cells import COPIES, vector_of
from consensus.collective.voices import MAP_PRESETS, Voice, reference_of, voice_record
from relay.collective import branching, takedown_marks, voice_tables
from relay.collective.cell_tables import work_keys
from relay.collective.directory import CellDirectory
from relay.collective.migrations.flat_cells import adopt_cells
from relay.collective.takedowns import KnownTakedowns
from relay.database.connecting import PostgresConnection
from relay.open_circles.work import WorkKind, ask_for

_AT_ONCE: Final = 256
"""Voices in one transaction, which bounds the cells that a statement touches."""
_MEANING: Final = (
    "sha256(halfvec_send(centroid) || int4send(counted_authors)"
    " || convert_to(label, 'UTF8'))"
)


class _DueNode(msgspec.Struct, frozen=True):
    """A topic whose voice (its record on the map) is missing or outdated."""

    key: bytes
    model: bytes
    label: str
    people: int
    affirm: int
    dissent: int
    """The number of votes against `label`."""
    centroid: Sequence[float]
    meaning: bytes
    """A digest of the fields from which the voice's record is built."""
    since_ms: int
    changed_ms: int


async def place_voices(
    directory: CellDirectory,
    known: KnownTakedowns,
    wall_ms: Callable[[], int],
    connection: PostgresConnection,
    circle: bytes,
) -> None:
    """Write a circle's current topics to their cells, and queue the changed cells."""
    row = await connection.fetchrow(
        "SELECT sponsor, name, takedown_edition FROM open_circle WHERE circle_id = $1",
        circle,
    )
    if row is None or row["sponsor"] is None:
        return
    sponsor, name, edition = row
    is_done = False
    while True:
        takedowns = await known.present(connection)
        if takedowns.edition != edition:
            await takedown_marks.mark_due(connection, takedowns, circle, sponsor)
            edition = takedowns.edition
        elif is_done:
            return
        due = await _read_due(connection, circle, wall_ms())
        vectors = [vector_of(each.centroid) for each in due]
        said = [(n.label, n.model, v) for n, v in zip(due, vectors, strict=True)]
        reasons = takedown_marks.reasons_against(takedowns, circle, sponsor, said)
        allowed = {at: vectors[at] for at, one in enumerate(reasons) if one is None}
        cells = await _nearest_cells(directory, connection, due, allowed)
        voices = _voices(circle, due, vectors, cells, (sponsor, name))
        async with connection.transaction():
            is_done = await _write(connection, circle, due, voices, reasons)


async def _nearest_cells(
    directory: CellDirectory,
    connection: PostgresConnection,
    due: Sequence[_DueNode],
    vectors: Mapping[int, bytes],
) -> dict[int, list[int]]:
    """Return each vector's nearest cells; both are keyed by index in `due`."""
    cells: dict[int, list[int]] = {}
    for model in {due[at].model for at in vectors}:
        places = [at for at in vectors if due[at].model == model]
        some = [vectors[at] for at in places]
        while not (found := await directory.nearest(connection, model, some, COPIES)):
            await _begin_model(connection, model, some[0])
        cells.update(zip(places, found, strict=True))
    return cells


async def _begin_model(
    connection: PostgresConnection, model: bytes, centre: bytes
) -> None:
    """Make the tree of a model, unless another worker is faster."""
    if not await adopt_cells(connection, model):
        await branching.add_first_cell(connection, model, centre)


async def _read_due(
    connection: PostgresConnection, circle: bytes, now_ms: int
) -> list[_DueNode]:
    rows = await connection.fetch(
        "SELECT node.node_key, model, label, counted_authors, label_affirm,"
        f" label_dissent, centroid::real[], {_MEANING}, coalesce(since_ms, $2),"
        f" CASE WHEN meaning = {_MEANING} THEN changed_ms ELSE $2 END"
        " FROM consensus_node AS node LEFT JOIN circle_voice AS voice"
        " ON voice.circle_id = $1 AND voice.circle_id = node.circle_id"
        " AND voice.node_key = node.node_key"
        " WHERE node.circle_id = $1 AND model = ANY($3::bytea[])"
        " AND (is_due OR (meaning, voice.affirm, voice.dissent)"
        f" IS DISTINCT FROM ({_MEANING}, label_affirm, label_dissent)) LIMIT $4",
        circle,
        now_ms,
        [*MAP_PRESETS],
        _AT_ONCE,
    )
    return [_DueNode(*row) for row in rows]


def _voices(
    circle: bytes,
    due: Sequence[_DueNode],
    vectors: Sequence[bytes],
    cells: Mapping[int, list[int]],
    sponsor_and_name: tuple[bytes, str],
) -> list[Voice]:
    return [
        Voice(
            voice_record(
                circle,
                node.key,
                node.people,
                label=node.label,
                model=node.model,
                vector=vectors[at],
                changed_ms=node.changed_ms,
            ),
            *sponsor_and_name,
            node.people,
            node.affirm,
            node.dissent,
            node.since_ms,
            node.changed_ms,
            tuple(cells.get(at, ())),
        )
        for at, node in enumerate(due)
    ]


async def _write(
    connection: PostgresConnection,
    circle: bytes,
    due: Sequence[_DueNode],
    voices: Sequence[Voice],
    reasons: Sequence[str | None],
) -> bool:
    """Write the `voices` of the `due` topics, with their takedown ids `reasons`, and
    delete voices of removed topics. Return whether this was the last batch.
    """
    gone = await connection.fetch(
        "SELECT node_key FROM circle_voice WHERE circle_id = $1 EXCEPT"
        " SELECT node_key FROM consensus_node WHERE circle_id = $1 LIMIT $2",
        circle,
        _AT_ONCE,
    )
    former = await connection.fetch(
        "DELETE FROM circle_voice WHERE circle_id = $1 AND node_key = ANY($2::bytea[])"
        " RETURNING node_key, cells, meaning",
        circle,
        [*(each.key for each in due), *(key for (key,) in gone)],
    )
    left = {cell for row in former for cell in row["cells"]}
    if left:
        references = [reference_of(circle, row["node_key"]) for row in former]
        await voice_tables.remove_voices(connection, left, references)
    if voices:
        await voice_tables.add_copies(connection, [circle] * len(voices), voices)
        await _note_places(connection, circle, due, voices, reasons)
    # A voice with the same meaning in the same cells differs only in its votes.
    before = {(key, meaning, *cells): cells for key, cells, meaning in former}
    now = {
        (n.key, n.meaning, *v.cells): v.cells for n, v in zip(due, voices, strict=True)
    }
    either = before | now
    changed = {cell for each in before.keys() ^ now.keys() for cell in either[each]}
    await ask_for(connection, WorkKind.CELL, work_keys(changed))
    await ask_for(connection, WorkKind.VOTES, work_keys(left - changed))
    return max(len(due), len(gone)) < _AT_ONCE


async def _note_places(
    connection: PostgresConnection,
    circle: bytes,
    due: Sequence[_DueNode],
    voices: Sequence[Voice],
    reasons: Sequence[str | None],
) -> None:
    rows = [
        (n.key, n.meaning, n.affirm, n.dissent, n.since_ms, n.changed_ms, _array(v))
        for n, v in zip(due, voices, strict=True)
    ]
    await connection.execute(
        "INSERT INTO circle_voice (circle_id, node_key, meaning, affirm, dissent,"
        " since_ms, changed_ms, cells, taken_down_by)"
        " SELECT $1::bytea, a, b, c, d, e, f, g::integer[], h"
        " FROM unnest($2::bytea[], $3::bytea[], $4::integer[], $5::integer[],"
        " $6::bigint[], $7::bigint[], $8::text[], $9::text[])"
        " AS given (a, b, c, d, e, f, g, h)",
        circle,
        *zip(*rows, strict=True),
        reasons,
    )


def _array(voice: Voice) -> str:
    """Return a voice's cell ids as text, since `unnest` flattens nested arrays."""
    return "{" + ",".join(map(str, voice.cells)) + "}"
