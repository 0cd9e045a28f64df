"""Describes consensus nodes by their texts: keywords, weeks, and whose they are."""

import asyncio
from collections.abc import Iterable, Mapping, Sequence

import msgspec

from consensus.records.contribution import Author
from consensus.rule.keywords import keywords
from consensus.rule.result import ConsensusNode, Result
from crdt.ids import CircleId
from daemon.circles.records.records import CircleRecords


class Detail(msgspec.Struct, frozen=True):
    """A topic's keywords, and the weeks (`epoch`) of its first and last post."""

    keywords: tuple[str, ...]
    first_epoch: int
    last_epoch: int
    is_mine: bool
    """Whether a contribution of this person is part of it."""


class PublishedWords(msgspec.Struct, frozen=True):
    """The fields of a post from which a topic's details are computed."""

    id: bytes
    author: Author
    text: str
    epoch: int


class Details(msgspec.Struct):
    """Caches the keywords, weeks and authorship of each circle's latest topics."""

    _known: dict[CircleId, tuple[bytes, Mapping[bytes, Detail]]] = {}

    async def of(
        self, records: CircleRecords, result: Result
    ) -> Mapping[bytes, Detail]:
        """Return the details of a result's nodes by their keys."""
        known = self._known.get(records.circle)
        if known is not None and known[0] == result.hash:
            return known[1]
        contributions = await records.read_contributions(
            lambda each: PublishedWords(each.id, each.author, each.text, each.epoch)
        )
        hidden = records.sets.moderation.hidden
        visible = (each for each in contributions if each.id not in hidden)
        found = await asyncio.to_thread(details, result.nodes, visible, records.author)
        self._known[records.circle] = result.hash, found
        return found


def details(
    nodes: Sequence[ConsensusNode], contributions: Iterable[PublishedWords], me: Author
) -> Mapping[bytes, Detail]:
    """Return each topic's keywords, weeks and whether `me` posted in it, by key.

    Contributions that were withdrawn in the meantime are left out.
    """
    held = {each.id: each for each in contributions}
    members = [[held[id_] for id_ in node.members if id_ in held] for node in nodes]
    telling = keywords(
        ([each.text for each in group] for group in members),
        (each.text for each in held.values()),
    )
    found = {}
    for node, group, words in zip(nodes, members, telling, strict=True):
        epochs = [each.epoch for each in group] or [0]
        is_mine = any(each.author == me for each in group)
        found[node.key] = Detail(words, min(epochs), max(epochs), is_mine)
    return found
