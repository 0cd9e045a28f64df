"""Finds the votes on each consensus node, and casts this person's votes.

Rule: the votes on a result depend on the shared sets only ([vote.md]). They are
recomputed when the result or a set changed.
"""

import asyncio
from collections.abc import Mapping

import msgspec

from consensus.opinions.stances import STANCE_OF_CHOICE, Stance, written
from consensus.records.agreement import NodeVotes, votes_by_node
from consensus.records.vote import MAX_NAMED, VOTES_OF_AN_AUTHOR, Choice, ConsensusKey
from consensus.rule.invitations import InviteTree
from consensus.rule.result import ConsensusNode, Result
from crdt.circle_records.items import ItemKind
from crdt.ids import CircleId
from daemon.circles.members.circle import Circle
from daemon.circles.records.records import CircleRecords

type VotesOfResult = Mapping[ConsensusKey, NodeVotes]
type _State = tuple[object, ...]


class Voting(msgspec.Struct):
    """The votes on the nodes of each circle's last result."""

    _known: dict[CircleId, tuple[_State, VotesOfResult]] = {}

    async def of(self, records: CircleRecords, result: Result) -> VotesOfResult:
        """Return the votes that count for each node of a result."""
        sets = records.sets
        state = (result.hash, *(sets.sum(kind) for kind in ItemKind))
        known = self._known.get(records.circle)
        if known is not None and known[0] == state:
            return known[1]
        standing = sets.visible
        place = {id_: node.key for node in result.nodes for id_ in node.members}
        found = await asyncio.to_thread(votes_by_node, sets.votes, place, standing)
        self._known[records.circle] = state, found
        return found


def names_of(circle: Circle, node: ConsensusNode) -> list[bytes]:
    """Return the ids of up to `MAX_NAMED` posts that identify a topic, as in a vote.

    They are of different branches of the invite tree, so that no member with sock
    puppets has more than one of them.
    """
    held = circle.records.sets.maps[ItemKind.CONTRIBUTION]
    found = (held.find(id_) for id_ in node.representatives)
    authors = {each.name.id: each.author for each in found if each is not None}
    chosen = InviteTree(circle.invitations()).one_of_each(authors)
    return (chosen or list(node.members))[:MAX_NAMED]


async def cast(
    circle: Circle, node: ConsensusNode, votes: NodeVotes, choice: Choice
) -> None:
    """Vote on a consensus node and its current label; `votes` are its current votes.

    A withdrawal cancels the person's vote that counts. Raises `ConflictError` if this
    person is not a member.
    """
    stance, former = STANCE_OF_CHOICE.get(choice), votes.get(circle.records.author)
    key = node.label_id if stance or former is None else former.key
    await circle.records.vote(key, *written(stance, names_of(circle, node)))


async def cast_on_text(
    circle: Circle, result: Result, id_: bytes, stance: Stance | None
) -> None:
    """Vote on a contribution, and with that on the node whose label it is, if any.

    Raises `ConflictError` if this person is not a member.
    """
    node = next((each for each in result.nodes if each.label_id == id_), None)
    names = [] if node is None else names_of(circle, node)
    await circle.records.vote(id_, *written(stance, names))


def room_for_votes(circle: Circle) -> int:
    """Return on how many more posts or topics this person can vote before an old vote
    is evicted.
    """
    held = circle.records.sets.maps[ItemKind.VOTE]
    return VOTES_OF_AN_AUTHOR - len(held.entries_of(circle.records.author))
