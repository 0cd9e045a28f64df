"""The result of the rule: consensus nodes, and a hash by which devices compare results.

Specification: docs/protocol/consensus.md.
"""

import hashlib
from collections.abc import Container, Iterable
from enum import StrEnum

import msgspec

from consensus.records.contribution import Contribution
from consensus.rule.parameters import CONSENSUS_FROM, Preset


class Status(StrEnum):
    """Whether a topic has at least `CONSENSUS_FROM` counted authors, or is emerging."""

    EMERGING = "emerging"
    CONSENSUS = "consensus"


class ConsensusNode(msgspec.Struct, frozen=True):
    """A cluster of texts of several people that are close in meaning.

    Closeness is resonance. It is not agreement: that is told by votes.
    """

    key: bytes
    model: bytes
    counted_authors: int
    contributor_count: int
    """How many different authors there are, including those that do not count."""
    members: tuple[bytes, ...]
    """The ids of its contributions, in order."""
    representatives: tuple[bytes, ...]
    """For each author the id of the contribution closest to the centroid, in order."""
    label_id: bytes
    label: str
    score: int
    """Resonance by the rule, in basis points: a part of the result's hash."""
    shown_score: int
    """The displayed score in basis points, on which future dates have no influence."""
    centroid: bytes
    """The mean vector as little-endian int16; not a part of the result's hash."""

    @property
    def status(self) -> Status:
        """`CONSENSUS` from four counted authors on, else `EMERGING`."""
        if self.counted_authors < CONSENSUS_FROM:
            return Status.EMERGING
        return Status.CONSENSUS


class Result(msgspec.Struct, frozen=True):
    """All nodes of a circle, in the order of their keys."""

    nodes: tuple[ConsensusNode, ...]
    hash: bytes


def result_of(nodes: Iterable[ConsensusNode]) -> Result:
    """Return the nodes in the order of their keys, with the hash over them."""
    ordered = tuple(sorted(nodes, key=lambda node: node.key))
    digest = hashlib.sha256()
    for node in ordered:
        digest.update(node.key)
        digest.update(node.counted_authors.to_bytes(4))
        digest.update(len(node.members).to_bytes(4))
        digest.update(b"".join(node.members))
        digest.update(node.label_id)
        digest.update(node.score.to_bytes(4))
    return Result(ordered, digest.digest())


def node_key(circle: bytes, preset: Preset, core: Iterable[Contribution]) -> bytes:
    """Derive a topic's key from the earliest of the posts that seeded it (`core`)."""
    first = min(core, key=lambda each: (each.epoch, each.id))
    return _key(circle, preset, first.model, first.id)


def nodes_by_member_keys(
    keys: Container[bytes],
    circle: bytes,
    preset: Preset,
    nodes: Iterable[ConsensusNode],
) -> dict[bytes, bytes]:
    """Map each of `keys` to the key of the topic that now has the post from which that
    key derives.

    Keys that derive from no post in `nodes` are left out.
    """
    return {
        key: node.key
        for node in nodes
        for member in node.members
        if (key := _key(circle, preset, node.model, member)) in keys
    }


def _key(circle: bytes, preset: Preset, model: bytes, first: bytes) -> bytes:
    domain = f"fractality/{preset.value.rule}/key".encode()
    content = domain + circle + model + bytes([preset.value.byte]) + first
    return hashlib.sha256(content).digest()
