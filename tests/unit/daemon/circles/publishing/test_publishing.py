"""What goes out to a circle, and what the ledger says of it."""

import hashlib
from collections.abc import AsyncIterator

import pytest

from consensus.records.contribution import (
    MAX_EPOCH,
    decode_contribution,
    epoch_start_ms,
)
from consensus.rule.parameters import Preset
from crdt.errors import InvalidError, NotFoundError
from crdt.graph.commands import DeleteNode, MergeNode, PutNode, RenameNode
from crdt.ids import NodeKey
from daemon.circles.publishing.ledger import AGAIN_MS
from daemon.circles.publishing.publishing import Publishing, publishable
from daemon.embeddings.meaning import Embedding
from tests.support.circles.contributions import MODELS, RIGHT_TO_LEFT
from tests.support.circles.desk import EPOCH, MILL, NOW_MS, Desk
from tests.support.circles.desk import desk as open_desk


@pytest.fixture
async def desk() -> AsyncIterator[Desk]:
    """Open a circle in which nobody has said anything."""
    async with open_desk() as opened:
        yield opened


def test_a_text_is_normalised() -> None:
    """What goes out is the text in Unicode NFC, and nothing else about it changes."""
    assert publishable("  cafe\u0301 ") == "  caf\xe9 "


@pytest.mark.parametrize(
    "label",
    ["x" * 281, "\xe9" * 141, "two\nlines", "a\x00b", "\U0001fae8"],
    ids=["long", "long in bytes", "lines", "control", "young"],
)
def test_what_a_circle_cannot_take_is_refused(label: str) -> None:
    """A label that no record may have is refused by the name of its field, unread."""
    with pytest.raises(InvalidError) as told:
        publishable(label)

    assert told.value.field == "label"
    assert label not in str(told.value)


@pytest.mark.parametrize("code", [*range(0x202A, 0x202F), *range(0x2066, 0x206A)])
def test_a_direction_control_is_refused(code: int) -> None:
    """The message says where the invisible character is, and has none of the text."""
    with pytest.raises(InvalidError) as told:
        publishable(f"stop {chr(code)}ton")

    assert told.value.field == "label"
    assert "character 6 is an invisible direction control" in str(told.value)
    assert (f"U+{code:04X}" in str(told.value), "stop" in str(told.value)) == (
        True,
        False,
    )


@pytest.mark.parametrize("text", RIGHT_TO_LEFT)
def test_right_to_left_text_is_published(text: str) -> None:
    """With the marks and joiners that it needs."""
    assert publishable(text) == text


def test_a_text_may_fill_its_room() -> None:
    """280 bytes are taken; a combining mark that NFC folds does not count."""
    assert len(publishable("x" * 280)) == 280
    assert len(publishable("x" * 278 + "e\u0301").encode()) == 280


async def test_what_is_shown_is_what_goes_out(desk: Desk) -> None:
    """The record of the preview is the record that members get, byte for byte."""
    node, records = await desk.write("secret", MILL), desk.circle.records
    shown = (await desk.publishing.draft(records, node)).contribution
    assert await records.contributions() == []

    text, is_new = await desk.publishing.publish(records, node)

    assert is_new
    assert await records.contributions() == [text.contribution]
    assert text.contribution.encoded == shown.encoded
    assert shown.id == hashlib.sha256(shown.encoded).digest()
    read = decode_contribution(shown.encoded)
    assert (read.text, read.model, read.epoch) == (MILL, MODELS[0], EPOCH)
    assert b"secret" not in shown.encoded


async def test_a_text_without_meaning_is_refused(desk: Desk) -> None:
    """A vector of zeros resonates with nothing, so nothing is published with it."""

    async def embed(preset: Preset, text: str, patience_seconds: float) -> Embedding:
        return Embedding(bytes(384), MODELS[0])

    publishing = Publishing(embed, desk.ledger, lambda: NOW_MS)
    with pytest.raises(InvalidError):
        await publishing.draft(desk.circle.records, await desk.write("dots", "…"))


async def test_the_same_again_is_not_new(desk: Desk) -> None:
    """A text that is out already stays as it is; a changed one replaces it."""
    node, records = await desk.write("mill", MILL), desk.circle.records
    first, _ = await desk.publishing.publish(records, node)
    desk.now_ms += 5

    assert (await desk.publishing.draft(records, node)).is_out
    assert await desk.publishing.publish(records, node) == (first, False)

    node = await desk.write("mill", MILL + " now")
    assert not (await desk.publishing.draft(records, node)).is_out
    changed, is_new = await desk.publishing.publish(records, node)
    assert (is_new, changed.since_ms) == (True, NOW_MS)
    assert await desk.ledger.own(records) == [changed]


async def test_withdrawing(desk: Desk) -> None:
    """What is taken back is told, is out no longer, and cannot be taken back twice."""
    records = desk.circle.records
    await desk.publish("mill", MILL)

    gone = await records.retract(NodeKey("mill"))

    assert gone.text == MILL
    assert await desk.ledger.own(records) == []
    with pytest.raises(NotFoundError):
        await records.retract(NodeKey("mill"))


async def test_a_renamed_node_is_out_once(desk: Desk) -> None:
    """Under its new key it is replaced and taken back, and nothing of it stays out."""
    records = desk.circle.records
    await desk.publish("mill", MILL)
    await desk.owner.write(RenameNode("mill", "watermill"))
    assert [text.node for text in await desk.ledger.own(records)] == ["watermill"]

    await desk.publish("watermill", f"{MILL} now")
    (text,) = await desk.ledger.own(records)
    assert text.contribution.text == f"{MILL} now"

    await records.retract(NodeKey("watermill"))
    assert await desk.ledger.own(records) == []


async def test_a_former_key_takes_back_too(desk: Desk) -> None:
    """Another device knows only that one, and a renaming can be undone."""
    records = desk.circle.records
    await desk.publish("mill", MILL)
    await desk.owner.write(RenameNode("mill", "watermill"))

    await records.retract(NodeKey("mill"))

    assert await desk.ledger.own(records) == []


async def test_merged_nodes_are_taken_back_together(desk: Desk) -> None:
    """Who merges duplicates has one node, so no text of the others stays out."""
    records = desk.circle.records
    await desk.publish("mill", MILL)
    await desk.publish("weir", "the weir turns")
    await desk.owner.write(MergeNode("mill", "weir"))

    assert (await records.retract(NodeKey("weir"))).text == "the weir turns"

    assert await desk.ledger.own(records) == []


async def test_the_ledger_is_ones_own(desk: Desk) -> None:
    """It tells of which node and since when; what others said is not in it."""
    records = desk.circle.records
    await desk.say(["ben"])
    await desk.publish("weir", "the weir turns")

    (text,) = await desk.ledger.own(records)

    assert (text.node, text.since_ms) == ("weir", NOW_MS)
    assert await desk.ledger.of_node(records, NodeKey("weir")) == text
    everything = await desk.ledger.everything(records)
    assert {each.node for each in everything} == {"weir", None}


async def test_a_text_of_the_future_is_of_now(desk: Desk) -> None:
    """Whatever week a member writes into a text, everybody can list the texts."""
    await desk.say(["ben"], epoch=MAX_EPOCH)

    (text,) = await desk.ledger.everything(desk.circle.records)

    assert text.since_ms == NOW_MS


async def test_what_another_device_published_is_recognised(desk: Desk) -> None:
    """Its node is found by trying the keys of the graph, and noted once it is found."""
    records, weir = desk.circle.records, NodeKey("weir")
    await desk.owner.write_all(
        [PutNode(f"n{number:05}", "x") for number in range(2_100)]
    )
    await desk.publish_elsewhere(weir, "the weir turns")
    assert [text.node for text in await desk.ledger.own(records)] == [None]

    await desk.write(weir, "the weir turns")
    assert [text.node for text in await desk.ledger.own(records)] == [None]
    desk.now_ms += AGAIN_MS
    (text,) = await desk.ledger.own(records)

    assert (text.node, text.since_ms) == (weir, epoch_start_ms(EPOCH))
    assert await desk.ledger.of_node(records, weir) == text
    desk.start()
    await desk.owner.write(DeleteNode(weir))
    assert await desk.ledger.own(records) == [text]


async def test_a_text_published_elsewhere_keeps_its_time(desk: Desk) -> None:
    """Published again with other words, a node is out since the week of the first."""
    await desk.publish_elsewhere(NodeKey("weir"), "the weir turns")

    await desk.publish("weir", "the weir stands")

    (text,) = await desk.ledger.own(desk.circle.records)
    assert text.contribution.text == "the weir stands"
    assert (text.node, text.since_ms) == ("weir", epoch_start_ms(EPOCH))


async def test_a_long_thought_stays_here(desk: Desk) -> None:
    """A label that no circle can take is refused, and nothing goes out."""
    records, node = desk.circle.records, await desk.write("long", "word " * 60)
    with pytest.raises(InvalidError):
        await desk.publishing.publish(records, node)

    assert await records.contributions() == []
