"""Clusters the voices (circles' topics) in one cell into collective nodes.

Rules of this file:

1. Several cells can find the same node, because a voice is stored in several. Of the
   cells with enough of its voices, the one nearest to its centroid owns the node.
2. The rule runs on a sample. Each other voice joins the nearest node, if near enough.
3. Votes are added up only if they are on the same text.
4. Only `decayed` depends on the current time, so nothing is rewritten as time passes.
"""

import math
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from struct import unpack
from typing import Final

import msgspec

from consensus.collective.cells import CellCentres, best_matches, vector_of
from consensus.collective.voices import MAP, MAP_PRESETS, Voice, invitations_of
from consensus.rule.invitations import InviteTree
from consensus.rule.parameters import MIN_AUTHORS
from consensus.rule.resonance import consensus
from consensus.rule.result import ConsensusNode

WEEK_MS: Final = 604_800_000
HALF_LIFE_MS: Final = 13 * WEEK_MS
"""The same half-life as a post has in the score of a circle's topic."""
SHOWN_CIRCLES: Final = 20


class HoldingCircle(msgspec.Struct, frozen=True, array_like=True):
    """A circle with a topic in a collective node, and that topic's label and votes."""

    id: bytes
    """The circle's public id."""
    name: str
    label: str
    people: int
    affirm: int
    dissent: int
    """The number of votes against this circle's own `label`."""


class CollectiveNode(msgspec.Struct, frozen=True):
    """Consensus nodes of at least three circles that are close in meaning."""

    id: bytes
    """The reference of the node's oldest topic, which is stable while others change."""
    key: bytes
    """The key from the consensus rule, as `fractality verify` prints it."""
    model: bytes
    label: str
    resonance: int
    """The score of the rule, in basis points."""
    counted: int
    """How many circles count: at most two of one sponsor."""
    circles: int
    people: int
    """The number of authors, summed over one topic of each circle."""
    affirm: int
    dissent: int
    """The number of votes against `label`, in the circles with exactly this text."""
    changed_ms: int
    holders: tuple[HoldingCircle, ...]
    """Up to `SHOWN_CIRCLES` of the node's circles, those with most people first."""
    vector: bytes
    label_circles: int = 0
    """How many circles have exactly `label`; 0 until a migrated node is recomputed."""

    @property
    def strength(self) -> float:
        """A time-independent sort key that orders nodes like `counted`
        times `decayed`.
        """
        weight = max(self.counted * self.resonance, 1)
        return math.log2(weight) + self.changed_ms / HALF_LIFE_MS

    def decayed(self, now_ms: int) -> int:
        """Return its score: the resonance, halved for each 13 weeks without change."""
        age_ms = max(0, now_ms - self.changed_ms)
        return round(self.resonance * math.exp2(-age_ms / HALF_LIFE_MS))


class FoundNode(msgspec.Struct, frozen=True):
    """A collective node that was found in one cell, and may be owned by another."""

    node: CollectiveNode
    cells: list[int]
    """The cells that have enough of the node's topics to find it, too."""


def find_nodes(voices: Sequence[Voice], sample: Sequence[Voice]) -> list[FoundNode]:
    """Cluster all topics of a cell into collective nodes; `sample` is
    `sample_of(voices)`.
    """
    if not sample:
        return []
    by_id = {each.record.id: each for each in sample}
    preset = MAP_PRESETS[sample[0].record.model]
    tree = InviteTree(invitations_of(voices))
    nodes = consensus(MAP, preset, tree, [each.record for each in sample]).nodes
    vectors = [
        vector_of(unpack(f"<{len(n.centroid) // 2}h", n.centroid)) for n in nodes
    ]
    others = [each for each in voices if each.record.id not in by_id]
    joining = _joining(others, vectors, preset.value.join)
    found = []
    for node, vector, joined in zip(nodes, vectors, joining, strict=True):
        members = [*(by_id[each] for each in node.members), *joined]
        representatives: dict[bytes, Voice] = {}
        for voice in (*(by_id[each] for each in node.representatives), *joined):
            representatives.setdefault(voice.record.author, voice)
        whole = _collective(node, vector, members, representatives, tree)
        found.append(FoundNode(whole, _eligible_cells(members, tree)))
    return found


def belonging(
    cell: int, found: Iterable[FoundNode], centres: Mapping[int, bytes]
) -> list[CollectiveNode]:
    """Return the found nodes that `cell` owns, as their nearest eligible cell.

    `centres` has the cells that can own nodes now, including `cell`.
    """
    kept = []
    for each in found:
        able = CellCentres({n: centres[n] for n in (cell, *each.cells) if n in centres})
        if able.nearest([each.node.vector], 1) == [[cell]]:
            kept.append(each.node)
    return kept


def _joining(
    voices: Sequence[Voice], centroids: Sequence[bytes], least: int
) -> list[list[Voice]]:
    """Assign each voice to its nearest centroid, if their similarity reaches `least`.
    Return the voices of each centroid, the nearest first.
    """
    joined: list[list[Voice]] = [[] for _ in centroids]
    if voices and centroids:
        best = best_matches([each.record.vector for each in voices], centroids)
        for at in sorted(range(len(voices)), key=lambda at: -best[at][1]):
            centroid, similarity = best[at]
            if similarity >= least:
                joined[centroid].append(voices[at])
    return joined


def _eligible_cells(members: Sequence[Voice], tree: InviteTree) -> list[int]:
    """Return the cells that have most of a node's topics, from enough circles to form a
    node.
    """
    counts = Counter(cell for voice in members for cell in voice.cells)
    return [
        cell
        for cell, count in counts.items()
        if 2 * count > len(members)
        and tree.counted({v.record.author for v in members if cell in v.cells})
        >= MIN_AUTHORS
    ]


def _collective(
    node: ConsensusNode,
    vector: bytes,
    members: Sequence[Voice],
    representatives: Mapping[bytes, Voice],
    tree: InviteTree,
) -> CollectiveNode:
    """Build a collective node; `representatives` has one topic per circle, by
    its id.
    """
    oldest = min(members, key=lambda each: (each.since_ms, each.record.reference))
    # Of a circle with several voices here, show the one whose votes are counted.
    same = {v.record.author: v for v in members if v.record.text == node.label}
    holders = [
        HoldingCircle(
            circle, v.circle_name, v.record.text, v.people, v.affirm, v.dissent
        )
        for circle, v in {**representatives, **same}.items()
    ]
    holders.sort(key=lambda each: (-each.people, each.id))
    # As in a topic's score, one circle alone cannot keep a node from decaying.
    newest = {v.record.author: v.changed_ms for v in sorted(members, key=_changed)}
    return CollectiveNode(
        id=oldest.record.reference,
        key=node.key,
        model=node.model,
        label=node.label,
        resonance=node.score,
        counted=tree.counted(representatives),
        circles=len(representatives),
        people=sum(each.people for each in holders),
        affirm=sum(each.affirm for each in same.values()),
        dissent=sum(each.dissent for each in same.values()),
        changed_ms=sorted(newest.values())[-MIN_AUTHORS],
        holders=tuple(holders[:SHOWN_CIRCLES]),
        vector=vector,
        label_circles=len(same),
    )


def _changed(voice: Voice) -> int:
    return voice.changed_ms
