"""Caches the guests' view of one circle: its settings, texts and report.

Rule: a decision of a founder reaches each process within `FRESH_MS`. The order of the
texts and a public report may be older, but never show a text that is gone.
"""

import asyncio
import math
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import Executor
from random import Random
from typing import Any, Final

import msgspec

from consensus.guests.access import round_id
from consensus.guests.report import GuestReport, JointOpinions
from consensus.opinions.report import Opinions, ToldText
from consensus.opinions.rounds import draw_weight, drawn_order, ranked_texts
from consensus.opinions.stances import StanceCount
from consensus.records.moderation import Moderation
from consensus.records.vote import Vote
from consensus.rule.invitations import InviteTree
from crdt.circle_records.items import ItemKind
from crdt.ids import AuthorKey, CircleId
from crdt.roster.circle_roster import circle_name, founding_of
from relay.database.reader import AnyReader
from relay.guests import reading
from relay.open_circles.held_circle import HeldCircle
from relay.open_circles.open_circles import OpenCircles
from relay.open_circles.reporting import read_texts, read_topics

MAX_LISTED: Final = 2_000
"""The maximum number of texts that are listed for a guest."""
FRESH_MS: Final = 1_000
ORDER_MS: Final = 5_000
"""The maximum age of the vote counts that decide the order of a guest's texts."""
_OF_TEXTS: Final = (ItemKind.STATEMENT, ItemKind.CONTRIBUTION, ItemKind.MODERATION)


class RoundDeps(msgspec.Struct, frozen=True):
    """The dependencies that all voting rounds share."""

    circles: OpenCircles
    reader: AnyReader
    steady_ms: Callable[[], int]
    threads: Executor
    reporting: asyncio.Lock = msgspec.field(default_factory=asyncio.Lock)
    """One report is made at a time, so that its memory is needed once."""

    async def compute[Found](
        self, work: Callable[..., Found], *arguments: Any
    ) -> Found:
        """Return `work(*arguments)`, computed outside the event loop."""
        loop = asyncio.get_running_loop()
        return await loop.run_in_executor(self.threads, work, *arguments)


class _Records(msgspec.Struct, frozen=True):
    """The records of a circle at one revision."""

    round_id: bytes
    name: str
    moderation: Moderation
    founders: frozenset[AuthorKey]
    members: frozenset[AuthorKey]
    tree: InviteTree
    votes: Sequence[Vote]
    text_sums: object
    """Checksums of the record sets that decide which posts are visible."""
    revision: object


class RoundView(msgspec.Struct, frozen=True):
    """A circle and its visible texts."""

    records: _Records
    contributions: Sequence[ToldText]
    texts: Mapping[bytes, ToldText]

    def opinions(self) -> Opinions:
        """Analyse the members' votes."""
        records = self.records
        return Opinions(
            self.contributions, records.votes, records.tree, records.moderation
        )


class _Made(msgspec.Struct, frozen=True):
    """The time and inputs of a cached text order or report."""

    at_ms: float = -math.inf
    text_sums: object = None
    votes: object = None


class HeldRound:
    """A cache of one circle's guest voting round: its texts and reports. Its methods
    raise `NotFoundError` or `StoreError`.
    """

    def __init__(self, circle: CircleId, deps: RoundDeps) -> None:
        self.circle: Final = circle
        self._deps = deps
        self._view: RoundView | None = None
        self._checked_ms = -math.inf
        self._viewing, self._ordering = asyncio.Lock(), asyncio.Lock()
        self._order: tuple[_Made, Sequence[ToldText], Sequence[float]] = _Made(), (), ()
        self._dice = Random()  # noqa: S311  # the order is no secret
        self._report: tuple[_Made, GuestReport] | None = None

    async def view(self, max_age_ms: int = FRESH_MS) -> RoundView:
        """Return a view of the circle that is at most `max_age_ms` old."""
        since_ms = self._deps.steady_ms() - max_age_ms
        async with self._viewing:
            if self._view is None or self._checked_ms <= since_ms:
                began_ms = self._deps.steady_ms()
                self._view = await self._viewed(self._view)
                self._checked_ms = began_ms
            return self._view

    async def order(self, view: RoundView) -> Sequence[ToldText]:
        """Return the texts for one guest to vote on, in a weighted random order."""
        async with self._ordering:
            if not self._is_recent(self._order[0], view, ORDER_MS):
                read = self._deps.reader.read
                counts = await read(reading.count_votes, self.circle)
                topics = await read(read_topics, self.circle)
                people = {each.label_id: each.people for each in topics}
                weighted = await self._deps.compute(_weighted, view, counts, people)
                made = _Made(self._deps.steady_ms(), view.records.text_sums)
                self._order = made, *weighted
        _, texts, weights = self._order
        return [texts[at] for at in drawn_order(weights, self._dice.expovariate)]

    async def report(self, view: RoundView, max_age_ms: int = 0) -> GuestReport:
        """Return the report on members' and guests' votes. Votes younger than
        `max_age_ms` may be missing.
        """
        deps, known = self._deps, self._report
        if known and self._is_recent(known[0], view, max_age_ms):
            return known[1]
        async with deps.reporting:
            stamp = await deps.reader.read(reading.read_stamp, self.circle)
            votes, known = (view.records.revision, stamp), self._report
            if known is None or not (
                known[0].votes == votes or self._is_recent(known[0], view, max_age_ms)
            ):
                packed = await deps.reader.read(reading.read_votes, self.circle)
                report = await deps.compute(_reported, view, packed)
                made = _Made(deps.steady_ms(), view.records.text_sums, votes)
                known = self._report = made, report
            return known[1]

    def _is_recent(self, made: _Made, view: RoundView, max_age_ms: int) -> bool:
        is_young = self._deps.steady_ms() - made.at_ms < max_age_ms
        return is_young and made.text_sums == view.records.text_sums

    async def _viewed(self, former: RoundView | None) -> RoundView:
        deps = self._deps
        records = await deps.circles.inspect(self.circle, _records_of)
        if former is not None and former.records.text_sums == records.text_sums:
            return msgspec.structs.replace(former, records=records)
        told = await deps.reader.read(read_texts, self.circle, records.members)
        visible = await deps.compute(
            Opinions, told, (), records.tree, records.moderation
        )
        return RoundView(records, told, visible.texts)


def _records_of(held: HeldCircle) -> _Records:
    sets, roster = held.sets, held.sets.membership.roster
    return _Records(
        round_id=round_id(founding_of(roster).encoded),
        name=circle_name(roster),
        moderation=sets.moderation,
        founders=sets.founders,
        members=sets.members,
        tree=held.tree,
        votes=sets.votes,
        text_sums=tuple(map(sets.sum, _OF_TEXTS)),
        revision=held.revision,
    )


def _weighted(
    view: RoundView, of_guests: Mapping[bytes, StanceCount], people: Mapping[bytes, int]
) -> tuple[list[ToldText], list[float]]:
    """Return the texts to list for guests, and their sampling weights. `of_guests` has
    the guests' vote counts, and `people` the topic sizes, both by text id.
    """
    members = view.opinions()
    counts = {
        id_: members.count(id_) + of_guests.get(id_, StanceCount())
        for id_ in view.texts
    }
    ids = ranked_texts(view.texts, counts, people)[:MAX_LISTED]
    weights = [people.get(id_, 1) * draw_weight(counts[id_]) for id_ in ids]
    return [view.texts[id_] for id_ in ids], weights


def _reported(view: RoundView, packed: reading.PackedVotes) -> GuestReport:
    moderation = view.records.moderation
    guests = packed.unpacked(moderation.code_hashes)
    return JointOpinions(view.opinions(), guests).report(view.records.name)
