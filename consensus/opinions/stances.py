"""Writes and reads votes on single contributions.

Rules of this file:

1. Such a vote is an ordinary vote record: its key is the id of the contribution, and
   one of its names is a mark. So devices of all releases keep it and hand it on.
2. A mark is the id of no contribution. So it makes a vote count for no node.
"""

import hashlib
from collections import Counter, defaultdict
from collections.abc import Container, Iterable, Mapping, Sequence
from enum import StrEnum
from typing import Final, TypeAlias

import msgspec

from consensus.records.contribution import Author
from consensus.records.vote import MAX_NAMED, Choice, Vote

TEXT_MARK: Final = hashlib.sha256(b"fractality/1 vote on a contribution").digest()
PASS_MARK: Final = hashlib.sha256(b"fractality/1 pass on a contribution").digest()


class Stance(StrEnum):
    """What a member says of a contribution."""

    AFFIRM = "affirm"
    DISSENT = "dissent"
    PASS = "pass"  # noqa: S105


Stances: TypeAlias = Mapping[bytes, Mapping[Author, Stance]]
"""By the id of a contribution, what each member says who has voted on it."""
STANCE_OF_CHOICE: Final = {Choice.AFFIRM: Stance.AFFIRM, Choice.DISSENT: Stance.DISSENT}
_CHOICES: Final[Mapping[Stance | None, Choice]] = {
    stance: choice for choice, stance in STANCE_OF_CHOICE.items()
}


class StanceCount(msgspec.Struct, frozen=True):
    """How many people affirm a contribution, dissent from it, and pass."""

    affirm: int = 0
    dissent: int = 0
    passed: int = 0

    @classmethod
    def of(cls, stances: Iterable[Stance]) -> "StanceCount":
        """Return the count of some stances."""
        counts = Counter(stances)
        return cls(counts[Stance.AFFIRM], counts[Stance.DISSENT], counts[Stance.PASS])

    def __add__(self, other: "StanceCount") -> "StanceCount":
        """Return the count of both."""
        return StanceCount(
            self.affirm + other.affirm,
            self.dissent + other.dissent,
            self.passed + other.passed,
        )

    @property
    def seen(self) -> int:
        """How many have voted."""
        return self.affirm + self.dissent + self.passed


def written(
    stance: Stance | None, of_node: Sequence[bytes] = ()
) -> tuple[list[bytes], Choice]:
    """Return the names and the choice of a vote; None takes a vote back.

    If the contribution is the label of a node, `of_node` has names of that node. Then
    the vote counts for the node, too.
    """
    mark = PASS_MARK if stance is Stance.PASS else TEXT_MARK
    return [mark, *of_node[: MAX_NAMED - 1]], _CHOICES.get(stance, Choice.WITHDRAW)


def stance_in(vote: Vote) -> Stance | None:
    """Return what a vote says of the contribution whose id is its key, if anything."""
    if vote.choice is Choice.WITHDRAW:
        return Stance.PASS if PASS_MARK in vote.names else None
    return STANCE_OF_CHOICE[vote.choice] if TEXT_MARK in vote.names else None


def stances_of(votes: Iterable[Vote], live: Container[bytes]) -> Stances:
    """Return what the standing votes of members say of live contributions."""
    found: defaultdict[bytes, dict[Author, Stance]] = defaultdict(dict)
    for vote in votes:
        if vote.key in live and (stance := stance_in(vote)) is not None:
            found[vote.key][vote.author] = stance
    return dict(found)
