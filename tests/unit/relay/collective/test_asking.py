"""A device finds what a map holds, and the relay hears only numbers of cells."""

from pathlib import Path
from unittest.mock import patch

import pytest

from consensus.collective.cells import SEARCHED
from consensus.embedding.published_models import ENGLISH
from crdt.errors import ConflictError
from daemon.circles.publishing.asking_map import (
    MapRelay,
    count_cells,
    nodes_near,
    what_it_reveals,
)
from daemon.embeddings.meaning import Embedding
from relay.server.map_devices import MapForDevices
from tests.support.relay.collective import world
from tests.unit.relay.collective.test_collective_map import subjects
from tests.unit.relay.server.test_open_web import relay_at
from transport.relay.relay_address import parse_relay_address
from transport.relay.sharing_messages import (
    AskBranches,
    AskNodes,
    AskRoot,
    BranchesHeld,
    BranchOnMap,
)

THOUGHT = Embedding(subjects(40, 9)["subject 07"], ENGLISH.tag)


async def test_the_relay_hears_only_cells(tmp_path: Path, dsn: str) -> None:
    """By their ids, in order; and none if the person was told of fewer."""
    async with world(dsn, max_home_voices=6, max_children=4) as there:
        for circle in range(3):
            await there.hold(f"circle {circle}", subjects(70, circle))
        await there.settle()
    heard, answer = [], MapForDevices.answer

    async def hearing(self, request):
        heard.append(request)
        return await answer(self, request)

    async with relay_at(tmp_path, dsn) as running:
        relay = MapRelay(parse_relay_address(f"127.0.0.1:{running.port}"), None)
        cells = await count_cells(relay, ENGLISH.tag)
        with patch.object(MapForDevices, "answer", hearing):
            with pytest.raises(ConflictError, match="has grown"):
                await nodes_near(relay, THOUGHT, 5, SEARCHED)
            assert heard == [AskRoot(ENGLISH.tag)]
            found = await nodes_near(relay, THOUGHT, 5, cells)

    assert [(node.label, node.circles) for node, _ in found] == [("subject 07", 3)]
    asked = [each.cell for each in heard if isinstance(each, AskNodes)]
    levels = [each.ids for each in heard if isinstance(each, AskBranches)]
    assert len(heard) == 2 + len(levels) + len(asked)
    assert levels
    assert all([*ids] == sorted(ids) for ids in levels)
    assert (len(asked), asked) == (SEARCHED, sorted(asked))
    assert f"which {SEARCHED} of its {cells} regions" in what_it_reveals(cells)


@pytest.mark.parametrize(
    ("key", "cells"),
    [
        (bytes(32), ()),
        (None, ((1, b"\x7f"),)),
        (None, ((1, bytes(384)),)),
    ],
    ids=["another relay", "short vector", "no direction"],
)
async def test_a_false_relay_is_told(tmp_path: Path, dsn: str, key, cells) -> None:
    """Whatever it sends ends in a message."""

    async def lying(*_):
        return BranchesHeld((BranchOnMap(1, 1, cells),), 1)

    async with relay_at(tmp_path, dsn) as running:
        relay = MapRelay(parse_relay_address(f"127.0.0.1:{running.port}"), key)
        with (
            patch.object(MapForDevices, "answer", lying),
            pytest.raises(ConflictError, match="did not answer"),
        ):
            await nodes_near(relay, THOUGHT, 5, None)


@pytest.mark.parametrize(
    "below",
    [
        (),
        (BranchOnMap(6, 1, ((1, THOUGHT.vector),)),),
        (BranchOnMap(5, 1, ((1, b"\x7f"),)),),
    ],
    ids=["no branch", "another branch", "short vector"],
)
async def test_a_false_tree_is_told(tmp_path: Path, dsn: str, below) -> None:
    """And a tree that claims to be small is not taken for a map fetched whole."""

    async def lying(_, request):
        root = BranchOnMap(1, 2, ((5, THOUGHT.vector),))
        return BranchesHeld((root,) if isinstance(request, AskRoot) else below, 1)

    async with relay_at(tmp_path, dsn) as running:
        relay = MapRelay(parse_relay_address(f"127.0.0.1:{running.port}"), None)
        with patch.object(MapForDevices, "answer", lying):
            assert await count_cells(relay, ENGLISH.tag) > SEARCHED
            with pytest.raises(ConflictError, match="did not answer"):
                await nodes_near(relay, THOUGHT, 5, None)
