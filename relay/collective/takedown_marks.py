"""Compares the voices of a circle with the takedowns, for the job that places them."""

from collections.abc import Sequence

from consensus.collective.cells import vector_of
from consensus.collective.voices import public_id
from relay.collective.takedown_filter import TakedownFilter
from relay.database.connecting import PostgresConnection


def reasons_against(
    takedowns: TakedownFilter,
    circle: bytes,
    sponsor: bytes,
    voices: Sequence[tuple[str, bytes, bytes]],
) -> list[str | None]:
    """Return for each (label, model, vector) the id of a takedown of that voice or of
    its whole circle, or None.
    """
    whole = takedowns.of_circle(public_id(circle), sponsor)
    return [whole] * len(voices) if whole else takedowns.of_voices(voices)


async def mark_due(
    connection: PostgresConnection,
    takedowns: TakedownFilter,
    circle: bytes,
    sponsor: bytes,
) -> None:
    """Flag a circle's voices for placing again if `takedowns` removes or
    restores them.
    """
    rows = await connection.fetch(
        "SELECT node_key, taken_down_by, label, model, centroid::real[] AS centroid"
        " FROM consensus_node AS node JOIN circle_voice AS voice"
        " USING (circle_id, node_key) WHERE node.circle_id = $1"
        " AND voice.circle_id = $1",
        circle,
    )
    voices = [(row["label"], row["model"], vector_of(row["centroid"])) for row in rows]
    reasons = reasons_against(takedowns, circle, sponsor, voices)
    due = [
        row["node_key"]
        for row, reason in zip(rows, reasons, strict=True)
        if row["taken_down_by"] != reason
    ]
    if due:
        await connection.execute(
            "UPDATE circle_voice SET is_due = true WHERE circle_id = $1"
            " AND node_key = ANY($2::bytea[])",
            circle,
            due,
        )
    await connection.execute(
        "UPDATE open_circle SET takedown_edition = $2 WHERE circle_id = $1",
        circle,
        takedowns.edition,
    )
