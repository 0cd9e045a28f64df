"""Finds out for which consensus nodes votes count, and counts them.

Specification: docs/protocol/vote.md. Rules of this file:

1. A vote follows the contributions that it names, never the key of a node: one member
   can change a key with a wrong date.
2. A member has one vote on each node: the newest that counts for it.
3. A vote on a label ends when that post is changed or withdrawn.
4. The result depends on the sets of the circle only, so it is equal on all devices.
"""

from collections import Counter, defaultdict
from collections.abc import Container, Iterable, Mapping

import msgspec

from consensus.records.contribution import Author
from consensus.records.vote import Choice, ConsensusKey, Vote

type NodeVotes = Mapping[Author, Vote]
"""The vote of each member that counts for a node, including withdrawals."""


class VoteCount(msgspec.Struct, frozen=True):
    """How many members affirm a node, and how many dissent."""

    affirm: int = 0
    dissent: int = 0


def nodes_of(
    names: Iterable[bytes],
    place: Mapping[bytes, ConsensusKey],
    standing: Container[bytes],
) -> list[ConsensusKey]:
    """Return the topics, at most two, that have at least half of the posts in `names`.

    Only the current posts in `standing` count. `place` maps post ids to topics.
    """
    there = [name for name in names if name in standing]
    shares = Counter(place[name] for name in there if name in place)
    return [key for key, count in shares.items() if 2 * count >= len(there)]


def votes_by_node(
    votes: Iterable[Vote],
    place: Mapping[bytes, ConsensusKey],
    standing: Container[bytes],
) -> Mapping[ConsensusKey, NodeVotes]:
    """Return each member's newest vote on each topic, given current members' votes.

    `place` maps post ids to topics; `standing` has the ids of the current posts.
    """
    found: defaultdict[ConsensusKey, dict[Author, Vote]] = defaultdict(dict)
    # Members who vote on one node mostly name the same contributions.
    named: dict[bytes, list[ConsensusKey]] = {}
    for vote in votes:
        if vote.joined_names not in named:
            named[vote.joined_names] = nodes_of(vote.names, place, standing)
        for key in named[vote.joined_names]:
            former = found[key].get(vote.author)
            if former is None or _age(vote) < _age(former):
                found[key][vote.author] = vote
    # Only now, so that an ended vote does not bring back the one that it replaced.
    return {
        key: {
            author: vote
            for author, vote in newest.items()
            if vote.key in standing or not vote.is_on_post
        }
        for key, newest in found.items()
    }


def tally(votes: NodeVotes) -> VoteCount:
    """Return how many of the members affirm, and how many dissent."""
    choices = Counter(vote.choice for vote in votes.values())
    return VoteCount(choices[Choice.AFFIRM], choices[Choice.DISSENT])


def _age(vote: Vote) -> tuple[int, bytes]:
    """Return the sort key that puts an author's newest vote first."""
    return -vote.sequence, vote.id
