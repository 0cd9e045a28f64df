"""Finds out what a new consensus of a circle changes in the tables."""

from collections.abc import Collection, Container, Mapping
from datetime import datetime
from typing import Final

from msgspec.structs import replace

from consensus.opinions.stances import StanceCount, stances_of
from consensus.records.agreement import tally, votes_by_node
from consensus.records.vote import Vote
from consensus.rule.nearness import RelatedNodes
from consensus.rule.result import Result
from consensus.rule.succession import successors
from crdt.circle_records.items import SetSum
from crdt.ids import CircleId
from relay.open_circles.halfvecs import as_stored
from relay.open_circles.result_tables import NewResult, NodeState

NEAR: Final = 8
"""How many similar nodes are noted for each node."""
LEAST_NEAR: Final = 5000
"""The least similarity of related topics, in basis points (the rule's BASE)."""


class MapComparer:
    """Computes the differences between successive results of one circle.

    Assumes that each difference is stored. Create a new instance if one was not, or if
    another process has stored a result of the circle.
    """

    def __init__(self, circle: CircleId, stored: Mapping[bytes, NodeState]) -> None:
        """Begin with the nodes that the tables have, as `read_nodes` returns them."""
        self._circle = circle
        self._stored = stored
        self._related = RelatedNodes(NEAR, LEAST_NEAR)
        self._result: Result | None = None

    def compare(
        self,
        result: Result,
        votes: Collection[Vote],
        standing: Container[bytes],
        *,
        held: SetSum,
        members: int,
        now: datetime,
    ) -> NewResult:
        """Return the changes since the last result. `standing` has the ids of visible
        posts, and `held` the count and checksum of all posts.
        """
        former = nodes = self._stored
        if result is not self._result:
            self._result, nodes = result, _node_states(result, self._related)
        self._stored = _with_votes(nodes.values(), votes, standing)
        return _new_result(
            self._circle,
            result,
            former,
            self._stored,
            held=held,
            members=members,
            now=now,
        )


def _node_states(result: Result, related: RelatedNodes) -> dict[bytes, NodeState]:
    """Return the nodes of a result without their votes, by their keys."""
    near = related.of(result.nodes)
    return {
        node.key: NodeState(
            key=node.key,
            model=node.model,
            label_id=node.label_id,
            label=node.label,
            score=node.shown_score,
            counted_authors=node.counted_authors,
            contributor_count=node.contributor_count,
            members=node.members,
            affirm=0,
            dissent=0,
            centroid=as_stored(node.centroid),
            near=near[node.key],
        )
        for node in result.nodes
    }


def _with_votes(
    nodes: Collection[NodeState], votes: Collection[Vote], standing: Container[bytes]
) -> dict[bytes, NodeState]:
    """Return topics by key, with votes counted; `standing` has the visible
    posts' ids.
    """
    place = {id_: node.key for node in nodes for id_ in node.members}
    by_node = votes_by_node(votes, place, standing)
    on_labels = stances_of(votes, {node.label_id for node in nodes})
    found = {}
    for node in nodes:
        count = tally(by_node.get(node.key, {}))
        on_label = StanceCount.of(on_labels.get(node.label_id, {}).values())
        found[node.key] = replace(
            node,
            affirm=count.affirm,
            dissent=count.dissent,
            label_affirm=on_label.affirm,
            label_dissent=on_label.dissent,
        )
    return found


def _new_result(
    circle: CircleId,
    result: Result,
    former: Mapping[bytes, NodeState],
    present: Mapping[bytes, NodeState],
    *,
    held: SetSum,
    members: int,
    now: datetime,
) -> NewResult:
    """Return the difference between the former and the present nodes of a circle."""
    gone, new = former.keys() - present.keys(), present.keys() - former.keys()
    changed = [each for key, each in present.items() if former.get(key) != each]
    return NewResult(
        circle=circle,
        result_hash=result.hash,
        fingerprint=held.fingerprint,
        members=members,
        contributions=held.count,
        computed_at=now,
        changed=changed,
        moved=frozenset(
            each.key
            for each in changed
            if each.key in new or former[each.key].figures != each.figures
        ),
        gone=sorted(gone),
        continued=successors(
            {key: former[key].members for key in gone},
            {key: present[key].members for key in new},
        ),
    )
