"""Carries out an operator's decisions about the map; the relay may run or be stopped.

When a function returns, the map is as its decision says. Each raises `StoreError`,
`InvalidError` or `NotFoundError`.
"""

import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import msgspec

from crdt.errors import InvalidError, NotFoundError, StoreError
from relay.collective import takedown_subjects as subjects
from relay.collective.collective_map import map_code, sponsor_of
from relay.collective.takedown_filter import Takedown, TakedownKind, takedown_id
from relay.collective.takedown_search import circles_of_sponsor
from relay.collective.takedowns import read_decisions
from relay.database.connecting import OPEN_SCHEMA, PostgresConnection, share
from relay.database.migrating import migrations
from relay.server.relay_home import RelayHome
from relay.server.upkeep_jobs import RelayPlace, check_place, relay_database
from relay.upkeep.catalog import PACKAGES, read_versions
from relay.upkeep.takedown_file import settle_takedowns


async def take_down_text(place: RelayPlace, text: str) -> Takedown:
    """Take a text off the map, whichever circles have it now or later."""
    async with _map_of(place) as connection:
        decision = await subjects.about_text(connection, text)
        return await _decide(connection, place, decision)


async def take_down_node(place: RelayPlace, given: str) -> Takedown:
    """Take a collective node off the map, given its id or the address of its page."""
    node = subjects.node_id_in(given)
    async with _map_of(place) as connection:
        former = await _active(connection, takedown_id(TakedownKind.NODE, node))
        decision = former or await subjects.about_node(connection, node)
        return await _decide(connection, place, decision)


async def take_down_circle(place: RelayPlace, given: str) -> Takedown:
    """Take a circle off the map, given its public id."""
    circle = subjects.public_id_in(given)
    async with _map_of(place) as connection:
        decision = await subjects.about_circle(connection, circle)
        return await _decide(connection, place, decision)


async def revoke_code(
    place: RelayPlace, given: str, *, takes_circles: bool
) -> tuple[Takedown, int]:
    """Revoke a map code, given in full or by name. Return the takedown, and the number
    of circles that the code admitted.
    """
    async with _map_of(place) as connection:
        keys, name = RelayHome(place.folder).keys(), given.partition(".")[0]
        sponsor = sponsor_of(keys, given if "." in given else map_code(keys, name))
        if sponsor is None:
            raise InvalidError("name", "this is not a map code of this relay")
        # Revoking it again must not bring its circles back.
        former = await _active(connection, takedown_id(TakedownKind.CODE, sponsor))
        takes_circles |= former is not None and former.takes_circles
        decision = await subjects.about_code(
            connection, name, sponsor, takes_circles=takes_circles
        )
        await _decide(connection, place, decision)
        return decision, len(await circles_of_sponsor(connection, sponsor))


async def undo_takedown(place: RelayPlace, decision_id: str) -> Takedown:
    """Undo a takedown. Content that another takedown covers stays off the map."""
    async with _map_of(place) as connection:
        former = await _active(connection, decision_id)
        if former is None:
            raise NotFoundError(
                "No takedown has this id. Nothing was changed: 'fractality relay"
                " takedowns' lists them."
            )
        undone = msgspec.structs.replace(former, is_active=False)
        return await _decide(connection, place, undone)


async def list_takedowns(place: RelayPlace) -> list[Takedown]:
    """Return the decisions that are in force, the oldest first."""
    async with _map_of(place) as connection:
        return [each for each in await read_decisions(connection) if each.is_active]


async def _active(connection: PostgresConnection, decision_id: str) -> Takedown | None:
    decisions = await read_decisions(connection)
    return next((d for d in decisions if d.id == decision_id and d.is_active), None)


async def _decide(
    connection: PostgresConnection, place: RelayPlace, decision: Takedown
) -> Takedown:
    dated = msgspec.structs.replace(decision, changed_ms=time.time_ns() // 1_000_000)
    await settle_takedowns(connection, place.folder, dated)
    return dated


@asynccontextmanager
async def _map_of(place: RelayPlace) -> AsyncIterator[PostgresConnection]:
    """Yield a database connection after checking its version; lock out restores."""
    check_place(place)
    async with relay_database(place, is_alone=False) as (connection, _):
        await share(connection)
        version = (await read_versions(connection)).get(OPEN_SCHEMA)
        if version != max(migrations(PACKAGES[OPEN_SCHEMA])):
            raise StoreError(
                "This database has no collective map of this version of Fractality."
                " Nothing was changed: give the same --dsn as to 'fractality relay run"
                " --open-circles', and run both with the same version."
            )
        await settle_takedowns(connection, place.folder)
        yield connection
