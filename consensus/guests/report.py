"""Makes one report from the votes of members and of guests.

Rules of this file:

1. Sides and lists come from all votes, but members and guests are always counted apart.
2. While codes are required, the votes of guests without one are in no count. So a
   founder can shut out those who have voted many times by an open link.
3. A report has counts, and no key of a person.
"""

from collections.abc import Sequence
from collections.abc import Set as AbstractSet
from functools import partial
from typing import Final

import msgspec

from consensus.opinions.analysis import OpinionGroup, VoteAnalysis
from consensus.opinions.groups import VoterGroups
from consensus.opinions.report import (
    Opinions,
    ReportBasis,
    TextResult,
    basis_of_report,
    report_hash,
    text_table,
)
from consensus.opinions.stances import Stance, StanceCount, Stances
from consensus.opinions.verdicts import TextVerdict
from consensus.opinions.voters import votes_by_author
from consensus.records.contribution import Author
from consensus.records.moderation import GuestAccess, SetGuestRound
from consensus.rule.invitations import InviteTree

NOT_OPENED: Final = SetGuestRound(
    GuestAccess.LINK, is_open=False, is_report_public=False
)
GUEST: Final = b"g"
MEMBER: Final = b"m"
"""A voter's id is the prefix `GUEST` or `MEMBER` and a key, since a member's key can
also vote as a guest.
"""


class GuestStances(msgspec.Struct, frozen=True):
    """The current votes of the guests of a round."""

    stances: Stances
    with_code: AbstractSet[Author]


class GuestVotedText(msgspec.Struct, frozen=True):
    """A text, and the votes of members and guests on it."""

    id: str
    text: str
    members: StanceCount
    guests: StanceCount
    sides: tuple[StanceCount, ...]
    """The votes of the two largest opinion groups; empty without groups."""
    divided: bool
    """Whether one opinion group supports the text and another rejects it."""
    members_differ: bool
    """Whether members support the text and guests reject it, or the reverse."""


class SideSize(msgspec.Struct, frozen=True):
    """The numbers of members and guests in an opinion group."""

    members: int
    guests: int


class GuestTurnout(msgspec.Struct, frozen=True):
    """The numbers of texts, voters and votes in a report with guests."""

    texts: int
    hidden: int
    members: int
    member_votes: int
    guests: int
    guest_votes: int
    codes: int
    """How many one-time codes were made."""
    uncounted_guests: int
    """The number of guests who voted without a code, if codes are required now."""
    sides: tuple[SideSize, ...]


class GuestReport(msgspec.Struct, frozen=True):
    """The results of the votes of a circle's members and guests."""

    name: str
    question: str
    description: str
    access: GuestAccess
    is_open: bool
    basis: ReportBasis
    turnout: GuestTurnout
    common: tuple[GuestVotedText, ...]
    divided: tuple[GuestVotedText, ...]
    hash: str = ""
    method: int = 1
    """The analysis version. With 1, `rejected`, `groups` and `texts` are empty."""
    rejected: tuple[GuestVotedText, ...] = ()
    groups: tuple[OpinionGroup, ...] = ()
    """All opinion groups, the largest first."""
    texts: tuple[TextResult, ...] = ()
    """All texts by verdict, the clearest first; at most 5,000 with too few votes."""


class JointOpinions:
    """The votes of members and guests on the visible texts, and their sides."""

    def __init__(
        self,
        members: Opinions,
        guests: GuestStances,
        analysis: type[VoteAnalysis] = VoteAnalysis,
    ) -> None:
        self.texts: Final = members.texts
        self.moderation: Final = members.moderation
        self._members = members
        self._round = self.moderation.guest_round or NOT_OPENED
        needs_code = self._round.access is GuestAccess.CODES
        self._uncounted: set[Author] = set()
        self.stances: Final[dict[bytes, dict[Author, Stance]]] = {
            id_: {MEMBER + who: stance for who, stance in on_it.items()}
            for id_, on_it in members.stances.items()
        }
        """All votes, by text and voter."""
        voters: dict[Author, Author] = {}  # interns the voter ids
        for id_ in guests.stances.keys() & self.texts.keys():
            for who, stance in guests.stances[id_].items():
                if needs_code and who not in guests.with_code:
                    self._uncounted.add(who)
                else:
                    voter = voters.setdefault(who, GUEST + who)
                    self.stances.setdefault(id_, {})[voter] = stance
        self.cast: Final = votes_by_author(self.stances)
        """How many votes each voter has cast."""
        self._analysis = analysis(self.stances, partial(_counted, members.tree))

    @property
    def sides(self) -> VoterGroups | None:
        """The opinion groups, if the votes show any."""
        return self._analysis.groups or None

    def report(self, name: str) -> GuestReport:
        """Build the report on the votes, with `name` as the circle's name."""
        found = self._analysis
        report = GuestReport(
            name=name,
            question=self.moderation.question,
            description=self.moderation.description,
            access=self._round.access,
            is_open=self._round.is_open,
            basis=basis_of_report(found),
            turnout=self._turnout(),
            common=tuple(map(self._voted, found.listed(TextVerdict.COMMON))),
            divided=tuple(map(self._voted, found.listed(TextVerdict.DIVIDED))),
            method=found.method,
            rejected=tuple(map(self._voted, found.listed(TextVerdict.REJECTED))),
            groups=found.described(),
            texts=text_table(found, self.texts, self._counts),
        )
        digest = report_hash(msgspec.structs.asdict(report))
        return msgspec.structs.replace(report, hash=digest)

    def _counts(self, id_: bytes) -> tuple[StanceCount, StanceCount]:
        """Return the votes of the members and of the guests on a text."""
        on_it = self.stances.get(id_, {}).items()
        guests = StanceCount.of(stance for who, stance in on_it if who[:1] == GUEST)
        return self._members.count(id_), guests

    def _voted(self, id_: bytes) -> GuestVotedText:
        members, guests = self._counts(id_)
        leads = (members.affirm - members.dissent) * (guests.affirm - guests.dissent)
        return GuestVotedText(
            id=id_.hex(),
            text=self.texts[id_].text,
            members=members,
            guests=guests,
            sides=self._analysis.by_group(id_)[:2],
            divided=self._analysis.divides_groups(id_),
            members_differ=leads < 0,
        )

    def _turnout(self) -> GuestTurnout:
        members, guests = (
            [count for who, count in self.cast.items() if who.startswith(kind)]
            for kind in (MEMBER, GUEST)
        )
        return GuestTurnout(
            texts=len(self.texts),
            hidden=len(self._members.hidden),
            members=len(members),
            member_votes=sum(members),
            guests=len(guests),
            guest_votes=sum(guests),
            codes=len(self.moderation.code_hashes),
            uncounted_guests=len(self._uncounted),
            sides=tuple(map(_size_of, self._analysis.groups[:2])),
        )


def _counted(tree: InviteTree, voters: Sequence[Author]) -> list[Author]:
    """Return the voters who count: all guests, and the first members of each invitation
    branch.
    """
    members = (each[1:] for each in voters if each.startswith(MEMBER))
    counted = [MEMBER + each for each in tree.first_counted(members)]
    return counted + [each for each in voters if each.startswith(GUEST)]


def _size_of(side: AbstractSet[Author]) -> SideSize:
    members = sum(each.startswith(MEMBER) for each in side)
    return SideSize(members, len(side) - members)
