"""Consensus nodes that are kept in the graph."""

from collections.abc import Mapping
from typing import Any

import msgspec
from msgspec.structs import replace

from crdt.graph.commands import PatchNode
from crdt.graph.records import Node
from crdt.ids import CircleId, NodeKey
from daemon.circles.publishing.kept_nodes import (
    FADED,
    NODE_TYPE,
    ConsensusSummary,
    add_command,
    kept,
    kept_key,
    successor,
    update_command,
)

CIRCLE = CircleId(bytes([9]) * 32)
KEY = bytes([1]) * 32
LATER = bytes([2]) * 32
SUMMARY = ConsensusSummary(KEY, "A mill for all", "emerging", 7_432, 3, 5, 1, 0)


def node(**changes: Any) -> Node:
    """Return the node in the graph that keeps `SUMMARY`."""
    made = add_command(CIRCLE, SUMMARY)
    kept_node = Node(
        key=NodeKey(made.key),
        label=made.label,
        type=made.type,
        metadata=made.metadata,
        network=made.network,
        created_ms=0,
        updated_ms=0,
        version=1,
    )
    return msgspec.structs.replace(kept_node, **changes)


def updated(
    before: Node,
    present: Mapping[bytes, ConsensusSummary],
    aliases: Mapping[bytes, bytes] | None = None,
) -> PatchNode | None:
    """Return what brings a kept node up to date."""
    found = kept(before)
    assert found is not None
    return update_command(found, present, aliases or {})


def patched(before: Node, patch: PatchNode | None) -> Node:
    """Return a node after a patch."""
    assert patch is not None
    metadata = {} if patch.metadata is msgspec.UNSET else patch.metadata
    label = before.label if patch.label is msgspec.UNSET else patch.label
    return msgspec.structs.replace(
        before, label=label, metadata=before.metadata | metadata
    )


def test_a_kept_node_is_known_again() -> None:
    """Whatever device made it, the node says what it keeps, under the same key."""
    found = kept(node())

    assert found is not None
    assert (found.node.key, found.circle) == (kept_key(KEY), CIRCLE)
    assert found.consensus == KEY


def test_other_nodes_keep_nothing() -> None:
    """Another type, or metadata that a person changed, make no kept node."""
    assert kept(node(type="thought")) is None
    for odd in ({}, {"circle": 7, "consensus": []}, {"circle": "zz", "consensus": ""}):
        assert kept(node(metadata=odd)) is None


def test_nothing_follows_from_nothing() -> None:
    """As long as it stands as it stood, there is nothing to write."""
    assert updated(node(), {KEY: SUMMARY}) is None


def test_a_change_is_followed_once() -> None:
    """Score, counts, votes and label are brought up, and then all is as it should."""
    moved = replace(SUMMARY, label="The mill", score=8_000, affirm=2, member_count=6)

    after = patched(node(), updated(node(), {KEY: moved}))

    assert (after.key, after.label) == (node().key, "The mill")
    assert after.metadata["resonance_score"] == 0.8
    assert (after.metadata["affirm"], after.metadata["member_count"]) == (2, 6)
    assert updated(after, {KEY: moved}) is None


def test_a_direction_control_does_not_enter_the_graph() -> None:
    """An older device can have published one. The label is still followed."""
    turned = replace(SUMMARY, label="Sell \u202eton")

    after = patched(node(), updated(node(), {KEY: turned}))

    assert after.label == add_command(CIRCLE, turned).label == r"Sell \u202eton"
    assert updated(after, {KEY: turned}) is None
    assert patched(after, updated(after, {KEY: SUMMARY})).label == SUMMARY.label


def test_what_the_person_wrote_stays() -> None:
    """A label that the person changed is not followed any more; the figures are."""
    own = node(label="What I make of it")
    moved = replace(SUMMARY, label="The mill", score=8_000)

    after = patched(own, updated(own, {KEY: moved}))

    assert after.label == "What I make of it"
    assert after.metadata["resonance_score"] == 0.8


def test_a_new_key_is_followed_by_its_alias() -> None:
    """When another key goes on as this one did, the node in the graph stays itself."""
    moved = replace(SUMMARY, key=LATER)

    after = patched(node(), updated(node(), {LATER: moved}, {KEY: LATER}))

    assert after.key == kept_key(KEY)
    assert after.metadata["consensus"] == LATER.hex()
    assert updated(after, {LATER: moved}, {KEY: LATER}) is None


def test_what_resonates_no_more_fades() -> None:
    """Without an heir the node stays, and says that it has faded; it may come back."""
    faded = patched(node(), updated(node(), {}))

    assert faded.metadata["status"] == FADED
    assert faded.type == NODE_TYPE
    assert updated(faded, {}) is None
    back = patched(faded, updated(faded, {KEY: SUMMARY}))
    assert back.metadata["status"] == "emerging"


def test_aliases_in_a_circle_end() -> None:
    """Keys that name each other as heirs lead nowhere, and soon."""
    assert successor(KEY, {}, {KEY: LATER, LATER: KEY}) is None
    assert successor(KEY, {LATER: None}, {KEY: LATER, LATER: KEY}) == LATER


def test_a_label_that_was_saved_as_it_is_gets_disarmed():
    """It could be read as an inline field."""
    summary = replace(SUMMARY, label="std::vector")
    old = node(
        label=summary.label, metadata={**node().metadata, "label": summary.label}
    )

    assert patched(old, updated(old, {KEY: summary})).label == "std:\u2060:vector"
