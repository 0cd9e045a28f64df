"""Makes the report of a circle: common ground, what divides, and the topics.

Rules of this file:

1. Whatever is said of a text is said by votes on this very text.
2. A report has counts, and no key of a person.
3. Fields for moderation are hashed only if they are set, so older hashes stay.
"""

import hashlib
from collections.abc import Callable, Iterable, Mapping, Sequence
from enum import StrEnum
from fractions import Fraction
from functools import cached_property
from math import prod
from typing import Final, TypeAlias

import msgspec

from consensus.opinions.facets import Facet
from consensus.opinions.sides import MIN_VOTERS, Sides, VoteTable, sides_of
from consensus.opinions.stances import StanceCount, Stances, stances_of
from consensus.records.contribution import Author, Contribution
from consensus.records.moderation import Moderation
from consensus.records.vote import Vote
from consensus.rule.invitations import InviteTree
from consensus.rule.result import ConsensusNode

MOST_LISTED: Final = 20
"""How many texts each list of a report has at most, and how many topics."""
_LEAST: Final = 2
"""One vote says nothing of a group."""
_NOT_LISTED: Final = Fraction(0)
_GUEST: Final = b""
_UNMODERATED: Final = Moderation()
_HASHED_IF_SET: Final = frozenset({"question", "description", "hidden", "by_guest"})

ListWeight: TypeAlias = Callable[[Sequence[StanceCount]], Fraction]
"""Takes the counts of a text by group; returns 0 if it is not to be listed."""


class ReportBasis(StrEnum):
    """What the lists of a report rest on."""

    SIDES = "sides"
    TOO_FEW = "too_few"
    """The plain tally, because too few have voted."""
    NO_SIDES = "no_sides"
    """The plain tally, because the votes show no sides."""


class ToldText(msgspec.Struct, frozen=True):
    """What a report needs of a live contribution, or of a guest's accepted text."""

    id: bytes
    author: Author
    """Empty for a guest."""
    text: str

    @property
    def by_guest(self) -> bool:
        """Whether a guest proposed it."""
        return self.author == _GUEST


class Topic(msgspec.Struct, frozen=True):
    """What a report needs of a consensus node."""

    key: bytes
    label_id: bytes
    people: int
    counted: int
    texts: int


class VotedText(msgspec.Struct, frozen=True):
    """A contribution, and the votes on it."""

    id: str
    text: str
    votes: StanceCount
    """Of all members."""
    sides: tuple[StanceCount, ...]
    """Of the larger and of the smaller side; empty without sides."""
    divided: bool
    """Whether one side carries it and the other one rejects it."""
    by_guest: bool = False
    """Whether a guest proposed it. Such a text is in no topic."""


class ReportedFacet(msgspec.Struct, frozen=True):
    """One point inside a topic."""

    label: VotedText
    people: int
    texts: int


class ReportedTopic(msgspec.Struct, frozen=True):
    """A consensus node: what people talk about."""

    key: str
    label: VotedText
    people: int
    texts: int
    facets: tuple[ReportedFacet, ...]


class Turnout(msgspec.Struct, frozen=True):
    """How many took part."""

    authors: int
    texts: int
    voters: int
    votes: int
    counted_voters: int
    """Those with at least 7 votes; at most two of one branch of invitations."""
    topics: int
    sides: tuple[int, ...]
    """How many counted voters each side has; empty without sides."""
    hidden: int = 0
    """Texts that a founder has hidden. They and their votes are in no other count."""


class CircleReport(msgspec.Struct, frozen=True):
    """What a circle thinks. Devices with the same records make the same report."""

    basis: ReportBasis
    turnout: Turnout
    common: tuple[VotedText, ...]
    """Affirmed by most of each side; without sides, by two thirds of its voters."""
    divided: tuple[VotedText, ...]
    """Carried by one side and rejected by the other; without sides, a third or more of
    those who decided say the opposite of the rest."""
    topics: tuple[ReportedTopic, ...]
    hash: str = ""
    question: str = ""
    description: str = ""


def told_text(contribution: Contribution) -> ToldText | None:
    """Return what a report needs of a contribution; None of a retraction."""
    if not contribution.is_live:
        return None
    return ToldText(contribution.id, contribution.author, contribution.text)


def topic_of(node: ConsensusNode) -> Topic:
    """Return what a report needs of a node."""
    people, counted = node.contributor_count, node.counted_authors
    return Topic(node.key, node.label_id, people, counted, len(node.members))


def listed_topics(topics: Iterable[Topic]) -> list[Topic]:
    """Return the topics that a report lists, those of most counted authors first."""
    return sorted(topics, key=lambda each: (-each.counted, each.key))[:MOST_LISTED]


class Opinions:
    """The votes of a circle on its contributions, and the sides that they show."""

    def __init__(
        self,
        texts: Iterable[ToldText | None],
        votes: Iterable[Vote],
        tree: InviteTree,
        moderation: Moderation = _UNMODERATED,
    ) -> None:
        """Count the standing votes of members; `texts` includes hidden ones."""
        told = {each.id: each for each in texts if each is not None}
        told |= {
            id_: ToldText(id_, _GUEST, x) for id_, x in moderation.accepted.items()
        }
        self.moderation: Final = moderation
        self.hidden: Final = {
            id_: told.pop(id_) for id_ in sorted(moderation.hidden) if id_ in told
        }
        self.texts: Final = told
        """What can be voted on: live contributions and guests' texts, unless hidden."""
        self.stances: Final[Stances] = stances_of(votes, self.texts)
        self.tree: Final = tree

    @cached_property
    def _voters_and_sides(self) -> tuple[int, Sides | None]:
        """Found only when needed: of a full circle it takes most of a second."""
        table = VoteTable(self.stances, self.tree)
        return len(table.voters), sides_of(table)

    @property
    def _sides(self) -> Sides | None:
        return self._voters_and_sides[1]

    def ranked(self) -> list[bytes]:
        """Return the contributions that have votes, those of most agreement first."""
        weights = {id_: agreement(self._groups(id_)) for id_ in self.stances}
        return sorted(weights, key=lambda id_: (-weights[id_], id_))

    def voted(self, id_: bytes) -> VotedText:
        """Return a live contribution with the votes on it."""
        sides = () if self._sides is None else self._by_side(id_, self._sides)
        total = StanceCount.of(self.stances.get(id_, {}).values())
        told = self.texts[id_]
        return VotedText(
            id_.hex(), told.text, total, sides, is_divided(sides), told.by_guest
        )

    def reported(self, facets: Iterable[Facet]) -> tuple[ReportedFacet, ...]:
        """Return facets with the votes on their labels."""
        return tuple(
            ReportedFacet(self.voted(each.label_id), each.people, len(each.members))
            for each in facets
            if each.label_id in self.texts
        )

    def report(
        self, topics: Sequence[Topic], facets: Mapping[bytes, Sequence[Facet]]
    ) -> CircleReport:
        """Return the report, given all topics, and the facets of the listed ones.

        Topics and facets whose label was withdrawn in the meantime are left out.
        """
        counts = {
            id_: self._groups(id_)
            for id_, on_it in self.stances.items()
            if len(on_it) >= _LEAST
        }
        common, divided = list_weights(has_sides=self._sides is not None)
        report = CircleReport(
            basis=basis_of_report(*self._voters_and_sides),
            turnout=self._turnout(len(topics)),
            common=tuple(map(self.voted, listed_texts(counts, common))),
            divided=tuple(map(self.voted, listed_texts(counts, divided))),
            topics=tuple(
                self._topic(each, facets.get(each.key, ()))
                for each in listed_topics(topics)
                if each.label_id in self.texts
            ),
            question=self.moderation.question,
            description=self.moderation.description,
        )
        hashed = _without_unset(msgspec.to_builtins(report))
        digest = hashlib.sha256(msgspec.msgpack.encode(hashed)).hexdigest()
        return msgspec.structs.replace(report, hash=digest)

    def _groups(self, id_: bytes) -> tuple[StanceCount, ...]:
        """Return the counts of both sides, or the one count of all counted voters."""
        if self._sides is not None:
            return self._by_side(id_, self._sides)
        on_it = self.stances[id_]
        counted = self.tree.first_counted(sorted(on_it))
        return (StanceCount.of(on_it[each] for each in counted),)

    def _by_side(self, id_: bytes, sides: Sides) -> tuple[StanceCount, ...]:
        on_it = self.stances.get(id_, {}).items()
        return tuple(
            StanceCount.of(stance for author, stance in on_it if author in side)
            for side in sides
        )

    def _topic(self, topic: Topic, facets: Sequence[Facet]) -> ReportedTopic:
        label, inside = self.voted(topic.label_id), self.reported(facets)
        return ReportedTopic(topic.key.hex(), label, topic.people, topic.texts, inside)

    def _turnout(self, topics: int) -> Turnout:
        return Turnout(
            authors=len({each.author for each in self.texts.values()} - {_GUEST}),
            texts=len(self.texts),
            voters=len({each for on_it in self.stances.values() for each in on_it}),
            votes=sum(map(len, self.stances.values())),
            counted_voters=self._voters_and_sides[0],
            topics=topics,
            sides=tuple(map(len, self._sides or ())),
            hidden=len(self.hidden),
        )


def _without_unset(value: object) -> object:
    if isinstance(value, dict):
        return {
            name: _without_unset(each)
            for name, each in value.items()
            if each or name not in _HASHED_IF_SET
        }
    if isinstance(value, list | tuple):
        return [*map(_without_unset, value)]
    return value


def agreement(groups: Sequence[StanceCount]) -> Fraction:
    """Return how likely it is that one more voter of each group affirms."""
    affirm = prod(each.affirm + 1 for each in groups)
    return Fraction(affirm, prod(each.seen + 2 for each in groups))


def basis_of_report(voters: int, sides: Sides | None) -> ReportBasis:
    """Return what the lists rest on, given the number of counted voters."""
    if sides is not None:
        return ReportBasis.SIDES
    return ReportBasis.NO_SIDES if voters >= MIN_VOTERS else ReportBasis.TOO_FEW


def list_weights(*, has_sides: bool) -> tuple[ListWeight, ListWeight]:
    """Return what orders the common ground, and what orders the dividing texts."""
    return (_common, _gap) if has_sides else (_affirmed, _contested)


def listed_texts(
    counts: Mapping[bytes, Sequence[StanceCount]], weight: ListWeight
) -> list[bytes]:
    """Return the ids of the texts of one list, given their counts by group."""
    weights = ((weight(groups), id_) for id_, groups in counts.items())
    ranked = sorted((-each, id_) for each, id_ in weights if each)
    return [id_ for _, id_ in ranked[:MOST_LISTED]]


def is_divided(sides: Sequence[StanceCount]) -> bool:
    """Whether one side carries a text and the other one rejects it."""
    return bool(sides) and _gap(sides) > 0


def _common(sides: Sequence[StanceCount]) -> Fraction:
    is_common = all(_LEAST <= each.affirm > each.seen - each.affirm for each in sides)
    return agreement(sides) if is_common else _NOT_LISTED


def _gap(sides: Sequence[StanceCount]) -> Fraction:
    is_carried = any(_LEAST <= each.affirm > each.dissent for each in sides)
    is_rejected = any(_LEAST <= each.dissent > each.affirm for each in sides)
    if not (is_carried and is_rejected):
        return _NOT_LISTED
    one, other = (Fraction(each.affirm - each.dissent, each.seen + 2) for each in sides)
    return abs(one - other)


def _affirmed(groups: Sequence[StanceCount]) -> Fraction:
    (count,) = groups
    is_affirmed = count.affirm > _LEAST and count.affirm > 2 * (
        count.seen - count.affirm
    )
    return agreement(groups) if is_affirmed else _NOT_LISTED


def _contested(groups: Sequence[StanceCount]) -> Fraction:
    (count,) = groups
    fewer, more = sorted((count.affirm, count.dissent))
    is_contested = fewer > 0 and 2 * fewer >= more and fewer + more > _LEAST
    return Fraction(fewer, count.seen + 2) if is_contested else _NOT_LISTED
