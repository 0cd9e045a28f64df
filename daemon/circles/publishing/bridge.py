"""Connects the person's graph with the consensus of circles.

Rules of this file:

1. Consensus is computed only on request. The topics saved in the graph are then updated
   too, and subscribers are notified.
2. Nothing here publishes anything.
3. Several devices of a person may update the graph concurrently: they write the same
   values.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Final

import msgspec
from msgspec.structs import replace

from consensus.records.agreement import tally
from consensus.records.vote import Choice
from consensus.rule.result import ConsensusNode, Result
from consensus.views.movement import Movement, movement
from crdt.errors import InvalidError, NotFoundError
from crdt.graph.commands import PutEdge
from crdt.ids import CircleId, NodeKey
from crdt.store.circles.circle_notes import SeenNode
from daemon.circles.consensus.details import Details
from daemon.circles.members.circle import Circle
from daemon.circles.publishing.kept_nodes import (
    EDGE_TYPE,
    ConsensusSummary,
    add_command,
    existing,
    kept_key,
    kept_nodes,
    links,
    summary,
    update_command,
)
from daemon.circles.publishing.ledger import Ledger
from daemon.circles.publishing.placement import PlacedNode, Placement
from daemon.circles.publishing.reporting import Reporting
from daemon.circles.publishing.successors import successors_of
from daemon.circles.publishing.voting import VotesOfResult, Voting, cast
from daemon.core.writer.graph import Graph
from daemon.embeddings.meaning import Embedding
from fractality_client.messages import Message

_LEAST_PREFIX: Final = 8


class Wisdom(msgspec.Struct, frozen=True):
    """A consensus node that is similar to a note."""

    circle: CircleId
    consensus: ConsensusSummary
    resonance: int
    """The similarity of the note and the consensus node, in basis points."""


class ConsensusView(msgspec.Struct, frozen=True):
    """The present consensus of a circle, with the figures that are shown."""

    result: Result
    summaries: Mapping[bytes, ConsensusSummary]
    votes: VotesOfResult

    def node(self, key: bytes) -> ConsensusNode:
        """Return the consensus node with this key, which has to be there."""
        return next(each for each in self.result.nodes if each.key == key)

    def places(self, ids: Iterable[bytes]) -> Mapping[bytes, ConsensusNode]:
        """Map each post id in `ids` to its topic, omitting posts that are in none."""
        wanted = frozenset(ids)
        return {
            id_: node
            for node in self.result.nodes
            for id_ in wanted.intersection(node.members)
        }


class Bridge:
    """Updates the graph from the consensus of circles, and finds consensus nodes."""

    def __init__(
        self,
        graph: Graph,
        ledger: Ledger,
        tell: Callable[[CircleId, Iterable[ConsensusSummary | bytes]], None],
    ) -> None:
        """`tell` is called with changes: a node's new figures, or its key if gone."""
        self.placement = Placement()
        self.details = Details()
        self.reporting = Reporting()
        self._voting = Voting()
        self._graph = graph
        self._ledger = ledger
        self._tell = tell
        self._last: dict[CircleId, Mapping[bytes, ConsensusSummary]] = {}

    async def refresh(self, circle: Circle) -> ConsensusView:
        """Compute the consensus, update the saved topics and the topics of the user's
        nodes, and notify subscribers of changes.
        """
        seen = () if circle.id in self._last else await circle.history.seen()
        result = await circle.consensus.result()
        votes = await self._voting.of(circle.records, result)
        summaries = {
            node.key: summary(node, tally(votes.get(node.key, {})))
            for node in result.nodes
        }
        before = self._last.get(circle.id)
        if before != summaries:
            self._last[circle.id] = summaries
            await self._update_kept(circle, result.nodes, summaries)
            changed = (
                _news(seen, result, summaries)
                if before is None
                else _differences(before, summaries)
            )
            gone = [each for each in changed if isinstance(each, bytes)]
            heirs = await successors_of(circle, gone, result.nodes)
            self._tell(
                circle.id, [_continued(each, summaries, heirs) for each in changed]
            )
        await self._update_placement(circle, result.nodes)
        return ConsensusView(result, summaries, votes)

    async def restore(self, circle: Circle) -> None:
        """After a start, restore from the history which of the person's nodes are in
        which topics.
        """
        if circle.id not in self._last:
            await self._update_placement(circle, await circle.history.seen())

    async def find(
        self, circle: Circle, text: str
    ) -> tuple[ConsensusView, ConsensusNode]:
        """Return the consensus node with a key, which may be shortened or a former one.

        Raises `NotFoundError`, or `InvalidError` naming `key` if several match.
        """
        view = await self.refresh(circle)
        wanted = text.lower()
        names = [each.key.hex() for each in view.result.nodes]
        found = [name for name in names if name == wanted]
        if not found and len(wanted) >= _LEAST_PREFIX:
            found = [name for name in names if name.startswith(wanted)]
        if not found and (former := _key_of(wanted)) is not None:
            heirs = await successors_of(circle, [former], view.result.nodes)
            found = [each.hex() for each in heirs.values()]
        if not found:
            message = Message(
                "consensus.not_found",
                "There is no such topic in this circle now. Topics"
                " change when members publish and withdraw.",
            )
            raise NotFoundError(message)
        if len(found) > 1:
            raise InvalidError(
                "key",
                Message(
                    "consensus.ambiguous_id",
                    "matches several topics; give more digits",
                ),
            )
        return view, view.node(bytes.fromhex(found[0]))

    async def vote(
        self, circle: Circle, text: str, choice: Choice
    ) -> tuple[ConsensusView, ConsensusNode]:
        """Vote on the consensus node with the key `text`; return the updated view and
        node.

        Raises `NotFoundError`, `InvalidError`, or `ConflictError` if this person is
        not a member.
        """
        view, node = await self.find(circle, text)
        await cast(circle, node, view.votes.get(node.key, {}), choice)
        return await self.find(circle, node.key.hex())

    async def wisdom(
        self, circle: Circle, embedding: Embedding, limit: int
    ) -> list[Wisdom]:
        """Return the consensus nodes near an embedding, nearest first."""
        view = await self.refresh(circle)
        near = await circle.consensus.nodes_near(
            embedding.vector, embedding.model, limit
        )
        return [
            Wisdom(circle.id, view.summaries[node.key], resonance)
            for node, resonance in near
            if node.key in view.summaries
        ]

    async def integrate(
        self, circle: Circle, text: str, thought: NodeKey | None
    ) -> tuple[NodeKey, list[NodeKey]]:
        """Add a consensus node to the graph, with an edge from a thought.

        Without a thought, the edges come from the person's nodes that are part of it.
        Return its key in the graph, and the keys where the edges begin. Raises
        `NotFoundError` if the consensus node or the thought does not exist.
        """
        view, found = await self.find(circle, text)
        if thought is not None:
            await self._graph.read(lambda reader: reader.node(thought))
        await self._graph.write(add_command(circle.id, view.summaries[found.key]))
        key = kept_key(found.key)
        if thought is None:
            own = self.placement.linked(circle.id, found.key)
            sources = await self._graph.read(lambda reader: existing(reader, own))
        else:
            sources = [thought]
        for source in sources:
            await self._graph.write(PutEdge(source, key, EDGE_TYPE))
        await self._update_placement(circle, view.result.nodes)
        return key, sources

    async def keeps(self, circle: CircleId) -> bool:
        """Whether any consensus node of a circle is saved in the graph."""
        return bool(await self._graph.read(lambda reader: kept_nodes(reader, circle)))

    async def movements(
        self, circle: Circle, window_ms: int, now_ms: int
    ) -> list[tuple[ConsensusNode, Movement]]:
        """Return the topics whose contributors or score changed notably in the last
        `window_ms`, those with the most contributors first.
        """
        view = await self.refresh(circle)
        moments = await circle.history.moments(view.summaries)
        found = [
            (node, moved)
            for node in view.result.nodes
            if (moved := movement(moments[node.key], window_ms, now_ms)) is not None
        ]
        return sorted(found, key=lambda pair: (-pair[0].contributor_count, pair[0].key))

    def known(self, circle: CircleId) -> Mapping[bytes, ConsensusSummary] | None:
        """Return the last consensus that was computed in this run, None without one."""
        return self._last.get(circle)

    async def _update_placement(
        self, circle: Circle, nodes: Sequence[ConsensusNode | SeenNode]
    ) -> None:
        """Update which of the person's nodes belong to which consensus nodes."""
        places = {id_: node.key for node in nodes for id_ in node.members}
        placed = [
            PlacedNode(text.node, places[text.contribution.id])
            for text in await self._ledger.own(circle.records)
            if text.node is not None and text.contribution.id in places
        ]
        linked = await self._graph.read(lambda reader: links(reader, circle.id))
        heirs = await successors_of(circle, [each.consensus for each in linked], nodes)
        placed += [
            replace(each, consensus=heirs[each.consensus])
            for each in linked
            if each.consensus in heirs
        ]
        self.placement.put(circle.id, placed)

    async def _update_kept(
        self,
        circle: Circle,
        nodes: Sequence[ConsensusNode],
        summaries: Mapping[bytes, ConsensusSummary],
    ) -> None:
        """Update the consensus nodes that are saved in the graph."""
        kept = await self._graph.read(lambda reader: kept_nodes(reader, circle.id))
        heirs = await successors_of(circle, [each.consensus for each in kept], nodes)
        for each in kept:
            patch = update_command(each, summaries, heirs)
            if patch is not None:
                await self._graph.write(patch)


def _differences(
    before: Mapping[bytes, ConsensusSummary], after: Mapping[bytes, ConsensusSummary]
) -> list[ConsensusSummary | bytes]:
    changed = [each for key, each in after.items() if before.get(key) != each]
    return [*changed, *(key for key in before if key not in after)]


def _continued(
    change: ConsensusSummary | bytes,
    summaries: Mapping[bytes, ConsensusSummary],
    heirs: Mapping[bytes, bytes],
) -> ConsensusSummary | bytes:
    """If `change` is the key of a vanished node that has a successor, return the
    successor's figures.
    """
    if isinstance(change, bytes) and change in heirs:
        return replace(summaries[heirs[change]], key=change)
    return change


def _news(
    seen: Sequence[SeenNode],
    result: Result,
    summaries: Mapping[bytes, ConsensusSummary],
) -> list[ConsensusSummary | bytes]:
    """Return the changes since the last result that was recorded before a restart."""
    before = {node.key: (node.members, node.label) for node in seen}
    changed = [
        summaries[node.key]
        for node in result.nodes
        if before.get(node.key) != (node.members, node.label)
    ]
    return [*changed, *(key for key in before if key not in summaries)]


def _key_of(text: str) -> bytes | None:
    try:
        key = bytes.fromhex(text)
    except ValueError:
        return None
    return key if len(key) == 32 else None
