"""The graph and what resonates in a circle, joined."""

from collections.abc import AsyncIterator

import pytest

from consensus.records.vote import Choice
from consensus.rule.invitations import InviteTree
from consensus.rule.resonance import consensus
from crdt.circle_records.items import ItemKind
from crdt.errors import InvalidError, NotFoundError
from crdt.graph.commands import DeleteNode
from crdt.ids import NodeKey
from crdt.store.circles.circle_notes import write_alias
from daemon.circles.publishing.kept_nodes import (
    EDGE_TYPE,
    FADED,
    ConsensusSummary,
    kept_key,
)
from daemon.circles.records.store import OwnerStore
from tests.support.circles.desk import MILL, NOW_MS, OTHERS, Desk, people
from tests.support.circles.desk import desk as open_desk
from tests.support.circles.records import writer


@pytest.fixture
async def desk() -> AsyncIterator[Desk]:
    """Open an empty graph and an empty circle."""
    async with open_desk() as opened:
        yield opened


async def test_a_look_tells_what_changed_once(desk: Desk) -> None:
    """Watchers hear of a new node, of each change of it, and when it is gone."""
    await desk.say(OTHERS[:3])
    key = await desk.only_key()
    assert [each.key for each in desk.told if isinstance(each, ConsensusSummary)] == [
        key
    ]

    await desk.bridge.refresh(desk.circle)
    assert len(desk.told) == 1

    await desk.bridge.vote(desk.circle, key.hex(), Choice.AFFIRM)
    names = [said.id for _, said in desk.said]
    ben = writer(people(), "ben").votes(key, choice=Choice.DISSENT, names=names)
    await desk.keep(ItemKind.VOTE, ben)
    await desk.bridge.refresh(desk.circle)
    latest = desk.told[-1]
    assert isinstance(latest, ConsensusSummary)
    assert (latest.affirm, latest.dissent) == (1, 1)

    await desk.fall_silent()
    await desk.bridge.refresh(desk.circle)
    assert desk.told[-1] == key


async def test_a_consensus_node_is_kept(desk: Desk) -> None:
    """It comes into the graph, linked with the person's own part in it."""
    await desk.say(OTHERS[:2])
    await desk.publish("mine", MILL)
    key = await desk.only_key()

    made, linked = await desk.bridge.integrate(desk.circle, key.hex(), None)

    assert (made, linked) == (kept_key(key), ["mine"])
    assert desk.node(made).type == "consensus"
    ((_, edge),) = desk.graph.reader.edges(limit=9, target=made)
    assert (edge.source, edge.type) == ("mine", EDGE_TYPE)
    assert desk.bridge.placement.of(NodeKey("mine")) == [key.hex()]
    assert desk.bridge.placement.of(made) == [key.hex()]
    assert desk.bridge.placement.linked(desk.circle.id, key) == ["mine"]


async def test_it_can_be_linked_with_any_thought(desk: Desk) -> None:
    """A named thought is linked; one that is absent is told, and nothing is kept."""
    await desk.say(OTHERS[:3])
    key = await desk.only_key()
    with pytest.raises(NotFoundError):
        await desk.bridge.integrate(desk.circle, key.hex(), NodeKey("nobody"))
    with pytest.raises(NotFoundError):
        desk.node(kept_key(key))
    await desk.write("other", "Something else")

    _, linked = await desk.bridge.integrate(desk.circle, key.hex(), NodeKey("other"))

    assert linked == ["other"]
    assert desk.bridge.placement.of(NodeKey("other")) == [key.hex()]


async def test_what_is_kept_is_updated(desk: Desk) -> None:
    """Counts change as more people say so; it fades when all of it is withdrawn."""
    await desk.say(OTHERS[:3])
    key = await desk.only_key()
    kept, _ = await desk.bridge.integrate(desk.circle, key.hex(), None)
    assert desk.node(kept).metadata["contributor_count"] == 3

    await desk.say(OTHERS[3:])
    await desk.bridge.refresh(desk.circle)
    assert desk.node(kept).metadata["contributor_count"] == 4
    assert desk.node(kept).metadata["status"] == "consensus"

    await desk.fall_silent()
    await desk.bridge.refresh(desk.circle)
    assert desk.node(kept).metadata["status"] == FADED


async def test_a_deleted_thought_is_not_linked(desk: Desk) -> None:
    """What is in the trash is left there."""
    await desk.say(OTHERS[:2])
    await desk.publish("mine", MILL)
    key = await desk.only_key()
    await desk.owner.write(DeleteNode("mine"))

    _, linked = await desk.bridge.integrate(desk.circle, key.hex(), None)

    assert linked == []


async def test_finding_by_key(desk: Desk) -> None:
    """A whole key, the beginning of one, and a key that another one continues."""
    await desk.say(OTHERS[:3])
    key = await desk.only_key()
    former, circle = bytes([7]) * 32, desk.circle.id
    await OwnerStore(desk.owner).write(
        lambda connection: write_alias(connection, circle, former, key, NOW_MS)
    )

    for text in (key.hex(), key.hex()[:8], key.hex().upper(), former.hex()):
        _, found = await desk.bridge.find(desk.circle, text)
        assert found.key == key
    for text in (key.hex()[:7], "zz", bytes(32).hex(), ""):
        with pytest.raises(NotFoundError):
            await desk.bridge.find(desk.circle, text)


async def test_an_early_date_takes_nothing_from_a_node(desk: Desk) -> None:
    """Another key changes no votes, and links and kept nodes follow it."""
    await desk.say(OTHERS[:3])
    former = await desk.only_key()
    kept, _ = await desk.bridge.integrate(desk.circle, former.hex(), None)
    await desk.bridge.vote(desk.circle, former.hex(), Choice.AFFIRM)
    names = [said.id for _, said in desk.said]
    ben = writer(people(), "ben").votes(former, names=names)
    await desk.keep(ItemKind.VOTE, ben)

    await desk.say(OTHERS[3:], epoch=0)

    view, node = await desk.bridge.find(desk.circle, former.hex())
    assert node.key != former
    assert view.summaries[node.key].affirm == 2
    assert desk.node(kept).metadata["consensus"] == node.key.hex()
    assert former not in desk.told
    view, node = await desk.bridge.vote(desk.circle, node.key.hex(), Choice.WITHDRAW)
    assert view.summaries[node.key].affirm == 1


async def test_a_key_of_others_is_found_without_a_history(desk: Desk) -> None:
    """A device that never saw a key finds the node by the contribution behind it."""
    await desk.say(OTHERS[:3])
    former = consensus(
        desk.circle.id,
        desk.circle.preset,
        InviteTree({}),
        [said for _, said in desk.said],
    ).nodes[0]
    await desk.say(OTHERS[3:], epoch=0)

    _, node = await desk.bridge.find(desk.circle, former.key.hex())

    assert node.key != former.key
    assert set(former.members) < set(node.members)


async def test_a_beginning_of_several_is_refused(
    desk: Desk, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A key that could be several is not guessed."""
    monkeypatch.setattr("daemon.circles.publishing.bridge._LEAST_PREFIX", 0)
    await desk.say(OTHERS[:3])
    await desk.say(OTHERS[:3], "my cat sleeps all day long")

    with pytest.raises(InvalidError):
        await desk.bridge.find(desk.circle, "")


async def test_details(desk: Desk) -> None:
    """Keywords, weeks and whether the person is part of it."""
    await desk.say(OTHERS[:2])
    await desk.publish("mine", MILL)
    view = await desk.bridge.refresh(desk.circle)

    details = await desk.bridge.details.of(desk.circle.records, view.result)

    (detail,) = details.values()
    assert "mill" in detail.keywords
    assert detail.is_mine
    assert (detail.first_epoch, detail.last_epoch) == (2_900, 2_901)


async def test_movements(desk: Desk) -> None:
    """Of what resonates now, the nodes are told that moved since the window began."""
    await desk.say(OTHERS[:3])
    await desk.bridge.refresh(desk.circle)
    day_ms = 86_400_000

    ((node, moved),) = await desk.bridge.movements(desk.circle, day_ms, NOW_MS)

    assert node.key == await desk.only_key()
    assert (moved.kind, moved.after.contributor_count) == ("rising", 3)
    later_ms = NOW_MS + 2 * day_ms
    assert await desk.bridge.movements(desk.circle, day_ms, later_ms) == []


async def test_what_was_seen_is_recalled(desk: Desk) -> None:
    """After a start nodes say where they stood, and only what is new is told."""
    await desk.say(OTHERS[:2])
    await desk.publish("mine", MILL)
    key = await desk.only_key()
    desk.told.clear()
    desk.start()

    await desk.bridge.restore(desk.circle)

    assert desk.bridge.placement.of(NodeKey("mine")) == [key.hex()]
    assert desk.bridge.known(desk.circle.id) is None
    await desk.bridge.refresh(desk.circle)
    assert desk.told == []
    await desk.fall_silent()
    await desk.bridge.refresh(desk.circle)
    assert desk.told == [key]
