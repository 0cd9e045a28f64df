"""Builds the report of an open circle from its tables, on demand.

Rules of this file:

1. A report is made from one state of the tables, and again only after a new result.
2. One is made at a time, so that its memory is needed once.
"""

import asyncio
from collections.abc import Container, Sequence
from typing import Final

from consensus.opinions.facets import LARGE_FROM, Facet, facets_of, taken_ids
from consensus.opinions.report import (
    CircleReport,
    Opinions,
    ToldText,
    Topic,
    listed_topics,
)
from consensus.rule.invitations import InviteTree
from crdt.ids import CircleId
from relay.database.connecting import PostgresConnection
from relay.database.reader import AnyReader
from relay.open_circles import record_tables
from relay.open_circles.change_tables import last_revision
from relay.open_circles.held_circle import HeldCircle

_KEPT: Final = 64


class CircleReports:
    """A cache of the most recently requested reports."""

    def __init__(self) -> None:
        self._known: dict[CircleId, tuple[object, CircleReport | None]] = {}
        self._making = asyncio.Lock()

    async def of(self, reader: AnyReader, circle: CircleId) -> CircleReport | None:
        """Return the report of a circle, None if the relay does not keep it."""
        stamp = await reader.read(_stamp, circle)
        if not self._has(circle, stamp):
            async with self._making:
                if not self._has(circle, stamp):
                    made = await reader.read(_report, circle)
                    if len(self._known) >= _KEPT:
                        del self._known[next(iter(self._known))]
                    self._known[circle] = stamp, made
        return self._known[circle][1]

    def _has(self, circle: CircleId, stamp: object) -> bool:
        return circle in self._known and self._known[circle][0] == stamp


async def _stamp(connection: PostgresConnection, circle: CircleId) -> object:
    query = "SELECT result_stamp FROM open_circle WHERE circle_id = $1"
    return await connection.fetchval(query, circle)


async def _report(
    connection: PostgresConnection, circle: CircleId
) -> CircleReport | None:
    async with connection.transaction(isolation="repeatable_read", readonly=True):
        stored = await record_tables.read_circle(connection, circle)
        if stored is None:
            return None
        revision = await last_revision(connection, circle)
        held = await asyncio.to_thread(HeldCircle, stored, revision)
        tree, members = held.tree, held.sets.members
        texts = await read_texts(connection, circle, members)
        topics = await read_topics(connection, circle)
        facets = {
            each.key: await _facets(connection, circle, each, tree)
            for each in listed_topics(topics)
            if each.texts >= LARGE_FROM
        }
    opinions = await asyncio.to_thread(
        Opinions, texts, held.sets.votes, tree, held.sets.moderation
    )
    return await asyncio.to_thread(opinions.report, topics, facets)


async def read_texts(
    connection: PostgresConnection, circle: CircleId, members: Container[bytes]
) -> list[ToldText]:
    """Return the live contributions of the members, including hidden ones."""
    rows = await connection.fetch(
        "SELECT contribution_id, author_id, text, reference FROM contribution"
        " WHERE circle_id = $1 AND text <> ''",
        circle,
    )
    return [ToldText(*row) for row in rows if row[1] in members]


async def read_topics(connection: PostgresConnection, circle: CircleId) -> list[Topic]:
    """Return the consensus nodes of a circle."""
    rows = await connection.fetch(
        "SELECT node_key, label_id, contributor_count, counted_authors, member_count"
        " FROM consensus_node WHERE circle_id = $1",
        circle,
    )
    return [Topic(*row) for row in rows]


async def _facets(
    connection: PostgresConnection, circle: CircleId, topic: Topic, tree: InviteTree
) -> Sequence[Facet]:
    rows = await connection.fetch(
        "SELECT contribution_id, author_id FROM contribution WHERE circle_id = $1"
        " AND contribution_id IN (SELECT contribution_id FROM node_member"
        " WHERE circle_id = $1 AND node_key = $2)",
        circle,
        topic.key,
    )
    ids = taken_ids({row[0]: row[1] for row in rows})
    members = await record_tables.read_contributions(connection, circle, ids)
    return await asyncio.to_thread(facets_of, members, tree)
