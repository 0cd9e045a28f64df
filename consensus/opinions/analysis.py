"""Finds the groups and the verdicts of a report, with or without guests."""

from collections.abc import Callable, Mapping, Sequence
from fractions import Fraction
from functools import cached_property
from typing import Final

import msgspec

from consensus.opinions.groups import VoterGroups, groups_of
from consensus.opinions.stances import StanceCount, Stances
from consensus.opinions.verdicts import TextVerdict, distinction, verdict_of
from consensus.opinions.voters import active_voters, votes_by_author
from consensus.records.contribution import Author

METHOD: Final = 2
"""The version of the rules for groups and lists."""
_DISTINCTIVE: Final = 5

type Counted = Callable[[Sequence[Author]], list[Author]]
"""Filters voters to those who count: the first two of each invitation branch."""


class OpinionGroup(msgspec.Struct, frozen=True):
    """People who vote alike."""

    people: int
    distinctive: tuple[str, ...]
    """The ids of up to five texts on which this group differs most from the others."""


class VoteAnalysis:
    """The opinion groups and verdicts of a set of votes, each computed on first use."""

    method = METHOD

    def __init__(self, stances: Stances, counted: Counted) -> None:
        self._stances = stances
        self._counted = counted
        self._by_group: dict[bytes, tuple[StanceCount, ...]] = {}

    @cached_property
    def voters(self) -> list[Author]:
        """The voters who are eligible for an opinion group."""
        return self._counted(active_voters(votes_by_author(self._stances)))

    @cached_property
    def groups(self) -> VoterGroups:
        """The opinion groups, if there are any."""
        return groups_of(self._stances, self.voters)

    def total(self, id_: bytes) -> StanceCount:
        """Return the votes of all counted voters on a text, in a group or not."""
        on_it = self._stances.get(id_, {})
        return StanceCount.of(on_it[each] for each in self._counted(sorted(on_it)))

    def by_group(self, id_: bytes) -> tuple[StanceCount, ...]:
        """Return the votes of each group on a text."""
        if id_ not in self._by_group:
            on_it = self._stances.get(id_, {})
            self._by_group[id_] = tuple(
                StanceCount.of(on_it[who] for who in each.intersection(on_it))
                for each in self.groups
            )
        return self._by_group[id_]

    def divides_groups(self, id_: bytes) -> bool:
        """Whether one opinion group supports a text and another rejects it."""
        return bool(self.groups) and self._judge(id_)[0] is TextVerdict.DIVIDED

    def listed(self, verdict: TextVerdict) -> list[bytes]:
        """Return the ids of the voted texts with this verdict, the clearest first."""
        return _heaviest_first(
            {
                id_: weight
                for id_, (its, weight) in self._verdicts.items()
                if its is verdict
            }
        )

    def described(self) -> tuple[OpinionGroup, ...]:
        """Return the groups with the texts that set them apart."""
        return tuple(
            OpinionGroup(len(group), self._distinctive(at))
            for at, group in enumerate(self.groups)
        )

    @cached_property
    def _verdicts(self) -> Mapping[bytes, tuple[TextVerdict, Fraction]]:
        return {id_: self._judge(id_) for id_ in self._stances}

    def _judge(self, id_: bytes) -> tuple[TextVerdict, Fraction]:
        return verdict_of(self.total(id_), self.by_group(id_))

    def _distinctive(self, group: int) -> tuple[str, ...]:
        weights = {}
        for id_ in self._stances:
            others = [*self.by_group(id_)]
            own = others.pop(group)
            if weight := distinction(own, sum(others, StanceCount())):
                weights[id_] = weight
        return tuple(each.hex() for each in _heaviest_first(weights)[:_DISTINCTIVE])


def _heaviest_first(weights: Mapping[bytes, Fraction]) -> list[bytes]:
    return sorted(sorted(weights), key=weights.__getitem__, reverse=True)
