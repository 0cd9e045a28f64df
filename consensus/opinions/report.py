"""Builds the report of a circle: common ground, divisive texts and topics.

Rules of this file:

1. A text's result depends only on votes on that exact text.
2. A report has counts, and no key of a person.
3. Fields for moderation are hashed only if they are set, so older hashes stay valid.
"""

import hashlib
from collections.abc import Callable, Iterable, Mapping, Sequence
from enum import StrEnum
from typing import Any, Final

import msgspec

from consensus.opinions.analysis import OpinionGroup, VoteAnalysis
from consensus.opinions.facets import Facet
from consensus.opinions.stances import StanceCount, Stances, stances_of
from consensus.opinions.verdicts import TextVerdict, agreement
from consensus.opinions.voters import MIN_VOTERS
from consensus.records.contribution import Author, Contribution
from consensus.records.moderation import Moderation
from consensus.records.vote import Vote
from consensus.rule.invitations import InviteTree
from consensus.rule.result import ConsensusNode

MOST_LISTED: Final = 20
"""How many topics a report has at most."""
MOST_THIN: Final = 5_000
"""The maximum number of texts with too few votes in a report."""
_GUEST: Final = b""
_UNMODERATED: Final = Moderation()
_HASHED_IF_SET: Final = frozenset({"question", "description", "hidden", "by_guest"})

_OF_METHOD_2: Final = ("method", "rejected", "groups", "texts")


class ReportBasis(StrEnum):
    """Whether a report's verdicts come from opinion groups or from the plain tally."""

    SIDES = "sides"
    TOO_FEW = "too_few"
    """The report uses the plain tally, because there are too few voters."""
    NO_SIDES = "no_sides"
    """The report uses the plain tally, because the votes show no opinion groups."""


class ToldText(msgspec.Struct, frozen=True):
    """A post or a guest's accepted text, reduced to the fields that a report needs."""

    id: bytes
    author: Author
    """Empty for a guest."""
    text: str
    reference: bytes = b""
    """Of a post; it stays the same when the title changes."""

    @property
    def by_guest(self) -> bool:
        return self.author == _GUEST


class Topic(msgspec.Struct, frozen=True):
    """A topic, reduced to the fields that a report needs."""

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
    """The votes of all members on the text."""
    sides: tuple[StanceCount, ...]
    """The votes of the two largest opinion groups; empty without groups."""
    divided: bool
    """Whether one opinion group supports the text and another rejects it."""
    by_guest: bool = False
    """Whether a guest proposed it. Such a text is in no topic."""


class TextResult(msgspec.Struct, frozen=True):
    """A row of the table of all texts."""

    id: str
    text: str
    verdict: TextVerdict
    members: StanceCount
    guests: StanceCount | None
    """Null in a report that counts only members."""
    groups: tuple[StanceCount, ...]
    by_guest: bool


class ReportedFacet(msgspec.Struct, frozen=True):
    """A subtopic in a report, with the votes on its label."""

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
    """The numbers of authors, texts, voters and votes in a report."""

    authors: int
    texts: int
    voters: int
    votes: int
    counted_voters: int
    """The number of voters with 7 or more votes; at most two per invitation branch."""
    topics: int
    sides: tuple[int, ...]
    """How many counted voters the two largest groups have; empty without groups."""
    hidden: int = 0
    """Texts that a founder has hidden. They and their votes are in no other count."""


class CircleReport(msgspec.Struct, frozen=True):
    """The results of a circle's votes; equal on devices with the same records."""

    basis: ReportBasis
    turnout: Turnout
    common: tuple[VotedText, ...]
    """Texts affirmed by most of each opinion group, and by two thirds of all voters who
    did not pass.
    """
    divided: tuple[VotedText, ...]
    """Texts that one opinion group supports and another rejects. Without groups: texts
    whose minority has at least a third of the votes for and against.
    """
    topics: tuple[ReportedTopic, ...]
    hash: str = ""
    question: str = ""
    description: str = ""
    method: int = 1
    """The analysis version. With 1, `rejected`, `groups` and `texts` are empty."""
    rejected: tuple[VotedText, ...] = ()
    groups: tuple[OpinionGroup, ...] = ()
    """All opinion groups, the largest first."""
    texts: tuple[TextResult, ...] = ()
    """All texts by verdict, the clearest first; at most 5,000 with too few votes."""


def told_text(contribution: Contribution) -> ToldText | None:
    """Reduce a post to the fields that a report needs; return None for a retraction."""
    if not contribution.is_live:
        return None
    return ToldText(
        contribution.id, contribution.author, contribution.text, contribution.reference
    )


def topic_of(node: ConsensusNode) -> Topic:
    """Reduce a topic to the fields that a report needs."""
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
        *,
        analysis: type[VoteAnalysis] = VoteAnalysis,
    ) -> None:
        """Count the members' current votes; `texts` includes hidden ones."""
        kept = map(told_text, moderation.kept_posts)
        told = {each.id: each for each in (*kept, *texts) if each is not None}
        told |= {
            id_: ToldText(id_, _GUEST, x) for id_, x in moderation.accepted.items()
        }
        # The texts may have been read after the decisions, and have newer titles.
        ids = {(each.author, each.reference): id_ for id_, each in told.items()}
        moderation = moderation.with_posts(lambda *post: ids.get(post))
        self.moderation: Final = moderation
        self.hidden: Final = {
            id_: told.pop(id_) for id_ in sorted(moderation.hidden) if id_ in told
        }
        self.texts: Final = told
        """The texts open to votes: live posts and guests' texts, unless hidden."""
        self.stances: Final[Stances] = stances_of(votes, self.texts)
        self.tree: Final = tree
        self.analysis: Final = analysis(self.stances, tree.first_counted)

    def ranked(self) -> list[bytes]:
        """Return the ids of voted texts, the most supported across groups first."""
        found = self.analysis
        weights = {
            id_: agreement(found.by_group(id_) or [found.total(id_)])
            for id_ in self.stances
        }
        return sorted(weights, key=lambda id_: (-weights[id_], id_))

    def count(self, id_: bytes) -> StanceCount:
        """Return the votes of all members on a text."""
        return StanceCount.of(self.stances.get(id_, {}).values())

    def voted(self, id_: bytes) -> VotedText:
        """Return a live contribution with the votes on it."""
        sides = self.analysis.by_group(id_)[:2]
        total = self.count(id_)
        told = self.texts[id_]
        return VotedText(
            id_.hex(),
            told.text,
            total,
            sides,
            self.analysis.divides_groups(id_),
            told.by_guest,
        )

    def reported(self, facets: Iterable[Facet]) -> tuple[ReportedFacet, ...]:
        """Return subtopics with the votes on their labels; skip any whose label is
        withdrawn or hidden.
        """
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
        found = self.analysis
        report = CircleReport(
            basis=basis_of_report(found),
            turnout=self._turnout(len(topics)),
            common=tuple(map(self.voted, found.listed(TextVerdict.COMMON))),
            divided=tuple(map(self.voted, found.listed(TextVerdict.DIVIDED))),
            topics=tuple(
                self._topic(each, facets.get(each.key, ()))
                for each in listed_topics(topics)
                if each.label_id in self.texts
            ),
            question=self.moderation.question,
            description=self.moderation.description,
            method=found.method,
            rejected=tuple(map(self.voted, found.listed(TextVerdict.REJECTED))),
            groups=found.described(),
            texts=text_table(found, self.texts, lambda id_: (self.count(id_), None)),
        )
        digest = report_hash(_without_unset(msgspec.to_builtins(report)))
        return msgspec.structs.replace(report, hash=digest)

    def _topic(self, topic: Topic, facets: Sequence[Facet]) -> ReportedTopic:
        label, inside = self.voted(topic.label_id), self.reported(facets)
        return ReportedTopic(topic.key.hex(), label, topic.people, topic.texts, inside)

    def _turnout(self, topics: int) -> Turnout:
        return Turnout(
            authors=len({each.author for each in self.texts.values()} - {_GUEST}),
            texts=len(self.texts),
            voters=len({each for on_it in self.stances.values() for each in on_it}),
            votes=sum(map(len, self.stances.values())),
            counted_voters=len(self.analysis.voters),
            topics=topics,
            sides=tuple(map(len, self.analysis.groups[:2])),
            hidden=len(self.hidden),
        )


def _without_unset(value: object) -> Any:
    if isinstance(value, dict):
        return {
            name: _without_unset(each)
            for name, each in value.items()
            if each or name not in _HASHED_IF_SET
        }
    if isinstance(value, list | tuple):
        return [*map(_without_unset, value)]
    return value


def basis_of_report(found: VoteAnalysis) -> ReportBasis:
    """Return whether a report rests on opinion groups or on the plain tally,
    and why.
    """
    if found.groups:
        return ReportBasis.SIDES
    return (
        ReportBasis.NO_SIDES if len(found.voters) >= MIN_VOTERS else ReportBasis.TOO_FEW
    )


def text_table(
    found: VoteAnalysis,
    texts: Mapping[bytes, ToldText],
    counts: Callable[[bytes], tuple[StanceCount, StanceCount | None]],
) -> tuple[TextResult, ...]:
    """Return the table of all texts; `counts` gives the votes of members and guests."""
    if found.method == 1:
        return ()
    lists = {verdict: found.listed(verdict) for verdict in TextVerdict}
    lists[TextVerdict.TOO_FEW] += sorted(set(texts).difference(*lists.values()))
    del lists[TextVerdict.TOO_FEW][MOST_THIN:]
    return tuple(
        TextResult(
            id_.hex(),
            texts[id_].text,
            verdict,
            *counts(id_),
            found.by_group(id_),
            texts[id_].by_guest,
        )
        for verdict, ids in lists.items()
        for id_ in ids
    )


def report_hash(fields: Mapping[str, object]) -> str:
    """Return the hash of a report's fields, without those that its method lacks."""
    left_out = _OF_METHOD_2 if fields["method"] == 1 else ()
    hashed = {name: each for name, each in fields.items() if name not in left_out}
    return hashlib.sha256(msgspec.msgpack.encode(hashed)).hexdigest()
