"""Finds the collective nodes near a note, without sending the note to the relay.

Rules of this file:

1. The relay gets only ids of branches and cells, sorted. Vectors are compared on this
   device.
2. The map is queried only on the person's request, and a saved result is not updated:
   otherwise the relay would see the same cells again and again.
"""

from collections.abc import AsyncIterator, Iterable, Mapping
from contextlib import asynccontextmanager
from typing import TYPE_CHECKING, Final

import msgspec

from consensus.collective.cells import SEARCHED, closest
from consensus.collective.centre_tree import BranchCentres, TreeSearch
from consensus.embedding.published_models import near_enough
from crdt.errors import ConflictError
from crdt.graph.commands import AddNode, Executable, PatchNode, PutEdge
from crdt.ids import NodeKey
from daemon.circles.members.open_sharing import visiting
from daemon.circles.publishing.kept_nodes import EDGE_TYPE
from daemon.embeddings.meaning import Embedding
from fractality_client.messages import Message
from transport.dialing.reasons import RelayFailure
from transport.relay.failures import RelayError
from transport.relay.relay_address import RelayAddress
from transport.relay.sharing_messages import NodeOnMap

if TYPE_CHECKING:  # it loads OpenSSL
    from transport.relay.sharing import MapRoot, OpenRelay

NODE_TYPE: Final = "collective"
_ONE: Final = 10_000
_ROOT: Final = 0
_REVEALS_NOTHING: Final = Message(
    "map.fetches_all",
    "This map is small, so all of it is fetched. The relay sees your address, and"
    " learns nothing about your note.",
)


class MapRelay(msgspec.Struct, frozen=True):
    """A relay whose collective map is queried."""

    address: RelayAddress
    key: bytes | None
    """The relay's key; known if one of the person's circles is on its map."""


def what_it_reveals(cells: int) -> str:
    """Return the privacy notice to show before querying a map with `cells` cells."""
    if cells <= SEARCHED:
        return _REVEALS_NOTHING
    return Message(
        "map.fetches_cells",
        "Your note and its vector stay on this device. The relay sees your address,"
        " and which {fetched} of its {cells:,} regions are fetched, with the"
        " branches that lead to them. From that it can tell the subject of your"
        " note, but not what it says.",
        fetched=SEARCHED,
        cells=cells,
    )


async def count_cells(relay: MapRelay, model: bytes) -> int:
    """Return how many cells a map has for a model. Raises `ConflictError`."""
    async with _visiting(relay) as visit:
        return _cells_below(await visit.root(model))


async def nodes_near(
    relay: MapRelay, thought: Embedding, limit: int, cells: int | None
) -> list[tuple[NodeOnMap, int]]:
    """Return the closest collective nodes, with their similarities in basis points.

    `cells` is the map size in the privacy notice that the person saw. Raises
    `ConflictError`, also if the query would now reveal much more.
    """
    async with _visiting(relay) as visit:
        root = await visit.root(thought.model)
        if cells is not None and _cells_below(root) > _most_told_by(cells):
            message = Message(
                "map.grown",
                "The map has grown, so this would reveal more. Nothing was asked.",
            )
            raise ConflictError(message, "cells")
        chosen = await _nearest_cells(visit, root, thought) if root.children else []
        found = [node for cell in sorted(chosen) for node in await visit.nodes(cell)]
        _check_vectors((each.vector for each in found), thought)
    nodes = [*{each.id: each for each in found}.values()]
    best = closest(thought.vector, [each.vector for each in nodes], limit)
    least = near_enough(thought.model) * _ONE
    return [(nodes[at], near) for at, near in best if near >= least]


def keeping(
    thought: NodeKey, node: str, label: str, figures: Mapping[str, object]
) -> tuple[NodeKey, list[Executable]]:
    """Return the graph key for a collective node, and the commands that save it there.

    An already saved node gets the new figures; its label stays.
    """
    key = NodeKey(f"collective-{node}")
    metadata = {"collective": node, **figures}
    return key, [
        AddNode(key, label, NODE_TYPE, metadata),
        PatchNode(key, metadata=metadata),
        PutEdge(thought, key, EDGE_TYPE),
    ]


async def _nearest_cells(
    visit: OpenRelay, root: MapRoot, thought: Embedding
) -> list[int]:
    """Return the ids of the collective map's cells nearest to an embedding, fetching
    the tree of centroids one level at a time.
    """
    search = TreeSearch(_ROOT, [thought.vector], SEARCHED)
    level = {_ROOT: root.children}
    for height in range(root.height, 0, -1):
        for children in level.values():
            _check_vectors(children.values(), thought)
        search.descend(
            {n: BranchCentres(height, children) for n, children in level.items()}
        )
        fetched = await visit.branches(search.wanted())
        level = {each.id: dict(each.children) for each in fetched}
    return search.nearest[0]


def _cells_below(root: MapRoot) -> int:
    """Return a map's number of cells. A tree of several levels counts as larger than
    `SEARCHED`, so that a relay cannot pass it off as fully fetched.
    """
    return len(root.children) if root.height == 1 else max(root.cells, SEARCHED + 1)


def _most_told_by(cells: int) -> int:
    """Return the largest map size for which the privacy notice for `cells` still
    roughly holds.
    """
    return SEARCHED if cells <= SEARCHED else 2 * cells


def _check_key(relay: MapRelay, key: bytes) -> None:
    if relay.key not in (None, key):
        raise RelayError(RelayFailure.NOT_PROVED)


def _check_vectors(vectors: Iterable[bytes], thought: Embedding) -> None:
    if any(len(each) != len(thought.vector) or not any(each) for each in vectors):
        raise RelayError(RelayFailure.MALFORMED)


@asynccontextmanager
async def _visiting(relay: MapRelay) -> AsyncIterator[OpenRelay]:
    try:
        async with visiting(relay.address) as visit:
            _check_key(relay, visit.public_key)
            yield visit
    except RelayError as error:
        if error.failure in (RelayFailure.NO_RELAY, RelayFailure.MALFORMED):
            message = Message(
                "map.not_served",
                "The map did not answer: {reason}. Its relay must run with"
                " --open-circles.",
                reason=error.failure,
            )
        else:
            message = Message(
                "map.no_answer",
                "The map did not answer: {reason}.",
                reason=error.failure,
            )
        raise ConflictError(message) from None
