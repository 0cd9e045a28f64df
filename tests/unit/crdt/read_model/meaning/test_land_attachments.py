"""Attachments take no room on the land, and links are listed for drawing."""

import math
import struct

import msgspec

from crdt.graph.commands import PutEdge, PutNode, PutUnlisted
from crdt.graph.records import SHARED_STATE_KEY
from crdt.graph_layout.plan import Beacon, encode_plan
from crdt.ids import key_hash
from tests.support.replicas.replicas import START_MS
from tests.unit.crdt.read_model.meaning.test_land_reader import (
    TEXTS,
    embed,
    lands,
    lay_out,
    places,
    write,
)

PICTURES = [f"p{n}" for n in range(100)]


def attach(device, land):
    nodes = [PutNode(key, f"Pasted image {key}.png", type="file") for key in PICTURES]
    edges = [PutEdge("k3", key, "attachment") for key in PICTURES]
    device.replica.apply([*nodes, *edges], device.now_ms)
    land.nodes_changed(PICTURES)
    embed(device, land)


def test_attachments_stand_beside_their_note_and_are_no_beacons():
    """They cause no new plan, while doubled notes do, however many files there are."""
    with lands(1) as ((device, land),):
        attach(device, land)
        assert land.count_ways() == (0, len(TEXTS))
        lay_out(device, land)

        found = places(device, land)
        assert len(land.plan.beacons) == len(TEXTS)
        assert land.plan.thoughts == len(TEXTS) + len(PICTURES)
        assert max(math.dist(found[key], found["k3"]) for key in PICTURES) <= 2_001
        assert land.count_ways() == (len(TEXTS), 0)
        assert land.thoughts_to_plan(START_MS) is None

        write(device, TEXTS, 100)
        assert land.count_ways() == (len(TEXTS), len(TEXTS))
        embed(device, land)
        assert land.thoughts_to_plan(START_MS) is not None


def test_a_plan_with_attachments_is_replaced_once():
    """A device of 0.7 makes such plans."""
    with lands(1) as ((device, land),):
        attach(device, land)
        lay_out(device, land)
        land.regions()
        beacons = [*land.plan.beacons, Beacon(key_hash("p1"), (9, 9))]
        old = encode_plan(msgspec.structs.replace(land.plan, beacons=beacons))
        device.replica.apply(
            [PutUnlisted(key=SHARED_STATE_KEY, metadata=old)], device.now_ms
        )

        lay_out(device, land)

        assert land.thoughts_to_plan(START_MS) is None
        assert len(land.plan.beacons) == len(TEXTS)


def test_links_of_notes_come_first_and_tags_have_none():
    """A link of a note to itself is left out, too."""
    with lands(1) as ((device, land),):
        attach(device, land)
        edges = [PutEdge("k1", to, "link") for to in ("t", "k1", "k2")]
        device.replica.apply([PutNode("t", "t", type="tag"), *edges], device.now_ms)
        land.nodes_changed(["t"])

        content = land.links(START_MS)

        count, total, *ends = struct.unpack(f"<{len(content) // 4}I", content)
        assert count == total == len(PICTURES) + 1
        assert device.replica.index.keys.keys([ends[0], ends[count]]) == ["k1", "k2"]
