"""Writes and reads votes on single posts.

Rules of this file:

1. A vote on a post is an ordinary vote record: its key is the post's id, and one of the
   ids that it names is a marker.
2. A marker is not the id of any post, so it never makes a vote count for a topic.
"""

from collections import Counter, defaultdict
from collections.abc import Container, Iterable, Mapping, Sequence
from enum import StrEnum
from typing import Final

import msgspec

from consensus.records.contribution import Author
from consensus.records.vote import MAX_NAMED, PASS_MARK, TEXT_MARK, Choice, Vote


class Stance(StrEnum):
    """What a member says of a contribution."""

    AFFIRM = "affirm"
    DISSENT = "dissent"
    PASS = "pass"  # noqa: S105


type Stances = Mapping[bytes, Mapping[Author, Stance]]
"""Each voter's stance, by the id of the post."""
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
    def of(cls, stances: Iterable[Stance]) -> StanceCount:
        """Tally stances."""
        counts = Counter(stances)
        return cls(counts[Stance.AFFIRM], counts[Stance.DISSENT], counts[Stance.PASS])

    def __add__(self, other: StanceCount) -> StanceCount:
        return StanceCount(
            self.affirm + other.affirm,
            self.dissent + other.dissent,
            self.passed + other.passed,
        )

    @property
    def seen(self) -> int:
        """The total number of votes, including passes."""
        return self.affirm + self.dissent + self.passed


def written(
    stance: Stance | None, of_node: Sequence[bytes] = ()
) -> tuple[list[bytes], Choice]:
    """Encode a stance as a vote record's `names` and `choice`; None withdraws a vote.

    If the post is a topic's label, `of_node` has ids of that topic's posts. Then the
    vote counts for the topic, too.
    """
    mark = PASS_MARK if stance is Stance.PASS else TEXT_MARK
    return [mark, *of_node[: MAX_NAMED - 1]], _CHOICES.get(stance, Choice.WITHDRAW)


def stance_in(vote: Vote) -> Stance | None:
    """Return a vote's stance on the post whose id is its key; None if it has none."""
    if vote.choice is Choice.WITHDRAW:
        return Stance.PASS if PASS_MARK in vote.names else None
    return STANCE_OF_CHOICE[vote.choice] if TEXT_MARK in vote.names else None


def stances_of(votes: Iterable[Vote], live: Container[bytes]) -> Stances:
    """Return the members' current stances on the `live` posts, by post and voter."""
    found: defaultdict[bytes, dict[Author, Stance]] = defaultdict(dict)
    for vote in votes:
        if vote.key in live and (stance := stance_in(vote)) is not None:
            found[vote.key][vote.author] = stance
    return dict(found)
