"""Reads what one page of the collective map shows, at any depth of its tree."""

from collections.abc import Sequence
from typing import Final

import msgspec

from consensus.collective.centre_tree import root_of
from consensus.collective.collective_nodes import CollectiveNode
from consensus.collective.voices import MAP_PRESETS
from relay.collective import reading
from relay.collective.node_tables import CellNode
from relay.collective.takedowns import Takedowns, read_takedowns
from relay.database.connecting import PostgresConnection

LISTED: Final = 5
FEW_TOPICS: Final = 16
"""A page with fewer branches and cells to draw expands the largest branches."""
FEW_NODES: Final = 300
"""An area of several cells is shown as nodes if it has at most this many."""


class MapOverview(msgspec.Struct, frozen=True):
    """Summary data of the whole map."""

    roots: Sequence[reading.CollectiveTopics]
    """The root of each model that has nodes, the largest first."""
    strongest: Sequence[CellNode]
    rising: Sequence[CellNode]
    takedowns: Takedowns


class MapArea(msgspec.Struct, frozen=True):
    """The content of one map page: either branches and cells (`topics`), or nodes."""

    parent: int | None
    """The branch to which one zooms out; None at a root."""
    topics: Sequence[reading.CollectiveTopic] = ()
    """Only topics that have nodes, the largest first."""
    nodes: Sequence[CollectiveNode] = ()
    """The strongest first."""


async def read_overview(connection: PostgresConnection) -> MapOverview:
    """Return the map's roots, strongest and fastest-rising nodes, and
    takedown counts.
    """
    roots = [await reading.read_topics(connection, root_of(x)) for x in MAP_PRESETS]
    return MapOverview(
        roots=sorted((x for x in roots if x and x.nodes), key=lambda x: -x.nodes),
        strongest=await reading.read_highlights(connection, LISTED, "strong"),
        rising=await reading.read_highlights(connection, LISTED, "rising"),
        takedowns=await read_takedowns(connection),
    )


async def read_branch_area(
    connection: PostgresConnection, branch: int
) -> MapArea | None:
    """Return the topics of a branch, or its nodes if they are few."""
    found = await reading.read_topics(connection, branch)
    if found is None:
        return None
    topics = await _expand_topics(connection, _filled(found.children))
    is_small = len(topics) < FEW_TOPICS and sum(x.nodes for x in topics) <= FEW_NODES
    if all(each.is_cell for each in topics) and (is_small or len(topics) == 1):
        nodes = await _read_nodes(connection, [x.id for x in topics])
        return MapArea(found.parent, nodes=nodes)
    return MapArea(found.parent, topics=topics)


async def _expand_topics(
    connection: PostgresConnection, topics: list[reading.CollectiveTopic]
) -> list[reading.CollectiveTopic]:
    """Replace the largest branches by their children, until there are enough topics."""
    for _ in range(FEW_TOPICS):
        largest = next((each for each in topics if not each.is_cell), None)
        if largest is None or len(topics) >= FEW_TOPICS:
            break
        below = await reading.read_topics(connection, largest.id)
        # The summary of a branch that was just split can lag behind its parent's.
        if below is None or not below.nodes:
            break
        topics.remove(largest)
        topics = _filled([*topics, *below.children])
    return topics


def _filled(topics: Sequence[reading.CollectiveTopic]) -> list[reading.CollectiveTopic]:
    return sorted((x for x in topics if x.nodes), key=lambda x: (-x.nodes, x.id))


async def read_cell_area(connection: PostgresConnection, cell: int) -> MapArea | None:
    """Return the nodes of a cell; None if there is no such cell any more."""
    parent = await reading.read_branch_of(connection, cell)
    if parent is None:
        return None
    return MapArea(parent, nodes=await _read_nodes(connection, [cell]))


async def _read_nodes(
    connection: PostgresConnection, cells: Sequence[int]
) -> list[CollectiveNode]:
    found = [
        node
        for cell in cells
        for node in await reading.read_whole_cell(connection, cell)
    ]
    # If two cells have the same node, use the copy with more circles.
    distinct = {each.id: each for each in sorted(found, key=lambda x: x.circles)}
    return sorted(distinct.values(), key=lambda each: (-each.strength, each.id))
