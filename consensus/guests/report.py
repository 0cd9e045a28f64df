"""Makes one report from the votes of members and of guests.

Rules of this file:

1. Sides and lists come from all votes, but members and guests are always counted apart.
2. While codes are required, the votes of guests without one are in no count. So a
   founder can shut out those who have voted many times by an open link.
3. A report has counts, and no key of a person.
"""

import hashlib
from collections.abc import Mapping, Sequence
from collections.abc import Set as AbstractSet
from functools import cached_property
from typing import Final

import msgspec

from consensus.guests.sparse_sides import SparseVoteTable
from consensus.opinions.report import (
    Opinions,
    ReportBasis,
    basis_of_report,
    is_divided,
    list_weights,
    listed_texts,
)
from consensus.opinions.sides import Sides, active_voters, sides_of, votes_by_author
from consensus.opinions.stances import Stance, StanceCount, Stances
from consensus.records.contribution import Author
from consensus.records.moderation import GuestAccess, SetGuestRound

NOT_OPENED: Final = SetGuestRound(
    GuestAccess.LINK, is_open=False, is_report_public=False
)
GUEST: Final = b"g"
MEMBER: Final = b"m"
"""A voter is one of these bytes and a key, since a member's key can vote as a guest."""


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
    """Of the larger and of the smaller side; empty without sides."""
    divided: bool
    """Whether one side carries it and the other one rejects it."""
    members_differ: bool
    """Whether the members carry it and the guests reject it, or the reverse."""


class SideSize(msgspec.Struct, frozen=True):
    """How many people a side has."""

    members: int
    guests: int


class GuestTurnout(msgspec.Struct, frozen=True):
    """How many took part."""

    texts: int
    hidden: int
    members: int
    member_votes: int
    guests: int
    guest_votes: int
    codes: int
    """How many one-time codes were made."""
    uncounted_guests: int
    """Who voted without a code, if codes are required now."""
    sides: tuple[SideSize, ...]


class GuestReport(msgspec.Struct, frozen=True):
    """What the members and the guests of a circle think."""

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


class JointOpinions:
    """The votes of members and guests on the visible texts, and their sides."""

    def __init__(self, members: Opinions, guests: GuestStances) -> None:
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
        """By text and voter."""
        voters: dict[Author, Author] = {}  # so that each name is in memory once
        for id_ in guests.stances.keys() & self.texts.keys():
            for who, stance in guests.stances[id_].items():
                if needs_code and who not in guests.with_code:
                    self._uncounted.add(who)
                else:
                    voter = voters.setdefault(who, GUEST + who)
                    self.stances.setdefault(id_, {})[voter] = stance
        self.cast: Final = votes_by_author(self.stances)
        """How many votes each voter has cast."""

    @cached_property
    def sides(self) -> Sides | None:
        """The two sides, if the votes show any."""
        return sides_of(SparseVoteTable(self.stances, self._voters))

    def report(self, name: str) -> GuestReport:
        """Return the report of the circle with this name."""
        common, divided = list_weights(has_sides=self.sides is not None)
        report = GuestReport(
            name=name,
            question=self.moderation.question,
            description=self.moderation.description,
            access=self._round.access,
            is_open=self._round.is_open,
            basis=basis_of_report(len(self._voters), self.sides),
            turnout=self._turnout(),
            common=tuple(map(self._voted, listed_texts(self._groups, common))),
            divided=tuple(map(self._voted, listed_texts(self._groups, divided))),
        )
        digest = hashlib.sha256(msgspec.msgpack.encode(report)).hexdigest()
        return msgspec.structs.replace(report, hash=digest)

    @cached_property
    def _voters(self) -> list[Author]:
        return self._counted(active_voters(self.cast))

    @cached_property
    def _groups(self) -> Mapping[bytes, tuple[StanceCount, ...]]:
        """By text, the counts of both sides, or the one of all counted voters."""
        found = {}
        for id_, on_it in self.stances.items():
            groups = self.sides or (frozenset(self._counted(sorted(on_it))),)
            found[id_] = tuple(
                StanceCount.of(stance for who, stance in on_it.items() if who in group)
                for group in groups
            )
        return found

    def _counted(self, voters: Sequence[Author]) -> list[Author]:
        """Return all guests, and of the members the first of each branch."""
        members = (each[1:] for each in voters if each.startswith(MEMBER))
        counted = [MEMBER + each for each in self._members.tree.first_counted(members)]
        return counted + [each for each in voters if each.startswith(GUEST)]

    def _voted(self, id_: bytes) -> GuestVotedText:
        on_it = self.stances[id_].items()
        members, guests = (
            StanceCount.of(stance for who, stance in on_it if who.startswith(kind))
            for kind in (MEMBER, GUEST)
        )
        sides = () if self.sides is None else self._groups[id_]
        leads = (members.affirm - members.dissent) * (guests.affirm - guests.dissent)
        return GuestVotedText(
            id=id_.hex(),
            text=self.texts[id_].text,
            members=members,
            guests=guests,
            sides=sides,
            divided=is_divided(sides),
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
            sides=tuple(map(_size_of, self.sides or ())),
        )


def _size_of(side: AbstractSet[Author]) -> SideSize:
    members = sum(each.startswith(MEMBER) for each in side)
    return SideSize(members, len(side) - members)
