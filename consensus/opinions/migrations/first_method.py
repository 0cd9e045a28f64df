"""The sides and lists of method 1."""

from collections.abc import Sequence
from fractions import Fraction
from functools import cached_property
from typing import Final

from consensus.opinions.analysis import OpinionGroup, VoteAnalysis
from consensus.opinions.groups import VoterGroups
from consensus.opinions.migrations.sides import AnyVoteTable, VoteTable, sides_of
from consensus.opinions.migrations.sparse_sides import SparseVoteTable
from consensus.opinions.stances import StanceCount
from consensus.opinions.verdicts import TextVerdict, agreement

_MOST_LISTED: Final = 20
_LEAST: Final = 2
_NOT_LISTED: Final = Fraction(0)


class FirstAnalysis(VoteAnalysis):
    """The vote analysis of method 1: at most two opinion groups, and two lists of
    texts.
    """

    method = 1

    @cached_property
    def groups(self) -> VoterGroups:
        """The two opinion groups, if the votes show any."""
        return sides_of(self._table()) or ()

    def listed(self, verdict: TextVerdict) -> list[bytes]:
        """Return the ids of the top texts with this verdict."""
        return super().listed(verdict)[:_MOST_LISTED]

    def described(self) -> tuple[OpinionGroup, ...]:
        """Return nothing: this method does not describe its sides."""
        return ()

    def _table(self) -> AnyVoteTable:
        return VoteTable(self._stances, self.voters)

    def _judge(self, id_: bytes) -> tuple[TextVerdict, Fraction]:
        counts = self.by_group(id_) or (self.total(id_),)
        common, divided = (_common, _gap) if self.groups else (_affirmed, _contested)
        if weight := common(counts):
            return TextVerdict.COMMON, weight
        weight = divided(counts)
        return TextVerdict.DIVIDED if weight else TextVerdict.MIXED, weight


class FirstJointAnalysis(FirstAnalysis):
    """Method 1 for the votes of members and guests together."""

    def _table(self) -> AnyVoteTable:
        return SparseVoteTable(self._stances, self.voters)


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
