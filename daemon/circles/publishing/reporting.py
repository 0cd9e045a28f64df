"""Analyses the votes on a circle's contributions, and builds its report.

Rule: only the last requested circle is cached, with the facets of a few nodes.
"""

import asyncio
from typing import Final

from consensus.opinions.facets import Facet, facets_of, taken_ids
from consensus.opinions.report import (
    CircleReport,
    Opinions,
    ToldText,
    listed_topics,
    told_text,
    topic_of,
)
from consensus.opinions.rounds import round_of
from consensus.rule.invitations import InviteTree
from consensus.rule.result import ConsensusNode, Result
from crdt.circle_records.items import ItemKind
from daemon.circles.members.circle import Circle

_KEPT_NODES: Final = 64


class Reporting:
    """Computes opinions and reports, caching those of the last requested circle."""

    def __init__(self) -> None:
        self._texts: tuple[object, list[ToldText | None]] = None, []
        self._opinions: tuple[object, Opinions] | None = None
        self._facets: dict[object, tuple[Facet, ...]] = {}

    async def opinions(self, circle: Circle) -> Opinions:
        """Analyse the votes on a circle's posts; this is cached."""
        sets = circle.records.sets
        state = (circle.id, *(sets.sum(kind) for kind in ItemKind))
        if self._opinions is not None and self._opinions[0] == state:
            return self._opinions[1]
        votes, tree = sets.votes, InviteTree(circle.invitations())
        moderation = sets.moderation
        told = (circle.id, sets.sum(ItemKind.CONTRIBUTION))
        if self._texts[0] != told:
            self._texts = told, await circle.records.read_contributions(told_text)
        found = await asyncio.to_thread(
            Opinions, self._texts[1], votes, tree, moderation
        )
        self._opinions = state, found
        return found

    async def facets(self, circle: Circle, node: ConsensusNode) -> tuple[Facet, ...]:
        """Return the subtopics of a consensus node."""
        sets = circle.records.sets
        places = map(sets.maps[ItemKind.CONTRIBUTION].find, node.members)
        ids = taken_ids({each.name.id: each.author for each in places if each})
        if not ids:
            return ()
        state = (sets.sum(ItemKind.STATEMENT), *ids)
        if (found := self._facets.pop(state, None)) is None:
            tree = InviteTree(circle.invitations())
            members = await circle.records.contributions_by_id(ids)
            found = await asyncio.to_thread(facets_of, members, tree)
        self._facets[state] = found
        if len(self._facets) > _KEPT_NODES:
            del self._facets[next(iter(self._facets))]
        return found

    async def report(self, circle: Circle) -> CircleReport:
        result = await circle.consensus.result()
        nodes = {node.key: node for node in result.nodes}
        topics = [*map(topic_of, result.nodes)]
        facets = {
            each.key: await self.facets(circle, nodes[each.key])
            for each in listed_topics(topics)
        }
        opinions = await self.opinions(circle)
        return await asyncio.to_thread(opinions.report, topics, facets)

    async def round(self, circle: Circle, result: Result) -> list[bytes]:
        """Return the ids of the posts that this person should vote on next."""
        people = {node.label_id: node.contributor_count for node in result.nodes}
        nodes = {node.key: node for node in result.nodes}
        for topic in listed_topics(map(topic_of, result.nodes)):
            facets = await self.facets(circle, nodes[topic.key])
            people = {each.label_id: each.people for each in facets} | people
        found = await self.opinions(circle)
        held = circle.records.sets.maps
        with_excerpts = {
            post.name.id
            for post in held[ItemKind.CONTRIBUTION]
            if held[ItemKind.EXCERPT].get(post.author, post.slot)
        }
        me = circle.records.author
        return await asyncio.to_thread(
            round_of, me, found.texts, found.stances, people, with_excerpts
        )
