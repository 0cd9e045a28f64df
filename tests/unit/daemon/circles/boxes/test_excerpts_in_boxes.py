"""Excerpts and whole notes pass through a mailbox, and leave it with their posts."""

from collections import Counter
from hashlib import sha256

import pytest

from consensus.records.moderation import HideText
from crdt.circle_records.box_keys import BoxKeys
from crdt.circle_records.items import ItemKind
from crdt.ids import NodeKey
from crdt.keys.crypto import SIGNATURE_BYTES
from daemon.circles.boxes import exchange
from daemon.circles.records.excerpts import ExcerptDraft
from daemon.sync.store_and_forward import box_client
from relay.database.stored_space import QuotaError
from tests.support.circles.box_relay import RELAY, BoxesInMemory, BoxRelay
from tests.support.circles.people import Circle
from tests.support.circles.records import Keeper, put_excerpt, sums, writer
from tests.support.waiting import until

KIND = ItemKind.EXCERPT
LONG = "x" * 2000
"""Only an excerpt is that large, so the test can tell it in a mailbox."""


class CountingBoxes(BoxesInMemory):
    """Counts how often each excerpt is fetched, and can have room for few items."""

    def __init__(self):
        super().__init__()
        self.fetched = Counter()
        self.room = 1000

    async def store(self, place, items, quota_bytes, *, is_own):
        if len(self.boxes[place]) + len(items) > self.room:
            raise QuotaError
        await super().store(place, items, quota_bytes, is_own=is_own)

    async def fetch(self, place, names):
        found = await super().fetch(place, names)
        self.fetched.update(x.name for x in found if len(x.sealed) > len(LONG))
        return found


@pytest.fixture
def relay():
    return BoxRelay(CountingBoxes())


@pytest.fixture
def circle():
    return Circle.of("ada", "ben", "cleo", "dan")


@pytest.fixture
async def members(tmp_path, circle):
    """Ada, who has the relay, Ben and Cleo."""
    card = writer(circle, "ada").is_at(str(RELAY))
    ada, ben, cleo = (Keeper(tmp_path / x, circle, x) for x in ("ada", "ben", "cleo"))
    async with ada.running(), ben.running(), cleo.running():
        for each in (ada, ben, cleo):
            await each.records.keep(ItemKind.CARD, [card])
        yield ada, ben, cleo


async def visit(relay, *keepers):
    for each in keepers:
        async with relay.visited_by(each.records):
            pass


async def post(keeper, node):
    said = await keeper.publish(node)
    await put_excerpt(keeper.records, said, LONG, None, ())
    return said


async def leave(relay, keeper, kind, content):
    """Put a record into the mailbox and remove nothing."""
    records = keeper.records
    keys = BoxKeys.of_epoch(records.circle, records.membership.present_epoch)
    identity = sha256(content[:-SIGNATURE_BYTES]).digest()
    item = keys.seal(keys.name(kind, identity, is_lasting=False), kind, content)
    (place,) = relay.store.boxes
    await relay.store.store(place, [item], 0, is_own=False)


def boxed(relay):
    return sum(len(each.sealed) > len(LONG) for each in relay.items)


def held(keeper):
    return keeper.records.sets.sum(KIND).count


@pytest.mark.parametrize("how", ["withdrawn", "replaced", "taken back", "hidden"])
async def test_an_excerpt_leaves_the_mailbox(relay, members, how):
    """A member who still has it does not bring it back."""
    ada, ben, cleo = members
    said = await post(ben, "mill")
    await visit(relay, ben, cleo, ada)
    assert (await cleo.records.excerpts([said.id]))[said.id].text == LONG
    match how:
        case "withdrawn":
            await ben.records.retract(NodeKey("mill"))
        case "replaced":
            await ben.publish("mill", "another text")
        case "taken back":
            await put_excerpt(ben.records, said, "", None, ())
        case "hidden":
            await ada.records.decide(HideText(said.id, is_hidden=True))

    for each in (ada if how == "hidden" else ben, cleo, ben, ada):
        await visit(relay, each)
        assert (boxed(relay), await each.records.excerpts([said.id])) == (0, {})
    if how == "hidden":
        await ada.records.decide(HideText(said.id, is_hidden=False))
        await visit(relay, ada, ben, cleo)
        assert (boxed(relay), held(cleo)) == (1, 1)


@pytest.mark.parametrize("is_withdrawn", [False, True])
async def test_an_early_excerpt_waits_for_its_post(
    relay, circle, members, is_withdrawn
):
    """It is fetched once more when the post, or its withdrawal, has come."""
    ada, _, _ = members
    dan = writer(circle, "dan")
    said = dan.says("mill")
    await visit(relay, ada)
    await leave(relay, ada, KIND, dan.quotes(said, LONG))
    async with relay.visited_by(ada.records) as boxes:
        for node in "abc":
            await ada.publish(node)
            await until(lambda: boxes.has_all)
        assert (held(ada), boxed(relay), relay.store.fetched.total()) == (0, 1, 1)

        later = dan.unsays("mill") if is_withdrawn else said
        await ada.records.keep(ItemKind.CONTRIBUTION, [later])
        await until(lambda: boxes.has_all)

        assert held(ada) == boxed(relay) == (0 if is_withdrawn else 1)
        assert relay.store.fetched.total() == 2


async def test_an_excerpt_that_is_read_before_its_withdrawal_goes(
    relay, circle, members
):
    """The author's device has withdrawn the post, and left the excerpt there."""
    ada, _, _ = members
    dan = writer(circle, "dan")
    said = dan.says("mill")
    await visit(relay, ada)
    await leave(relay, ada, ItemKind.CONTRIBUTION, said)
    await leave(relay, ada, KIND, dan.quotes(said, LONG))
    for number in range(10):  # as many as this relay gives in one answer
        await leave(relay, ada, ItemKind.VOTE, dan.votes(number))
    await leave(relay, ada, ItemKind.CONTRIBUTION, dan.unsays("mill"))

    await visit(relay, ada)

    assert (held(ada), boxed(relay)) == (0, 0)


async def test_a_quarantine_removes_nothing_from_the_mailbox(relay, members):
    """Members without the model would bring it back, again and again."""
    ada, ben, _ = members
    said = await post(ben, "mill")
    await visit(relay, ben)
    async with relay.visited_by(ada.records) as boxes:
        await ada.records.quarantine([said.id])
        for node in "abc":
            await until(lambda: boxes.has_all)
            await ada.publish(node)

        assert (held(ada), boxed(relay), relay.store.fetched.total()) == (0, 1, 2)


async def test_no_excerpt_stays_in_the_mailbox_of_a_former_epoch(
    relay, circle, members
):
    """Also while the relay's owner is away; one that was only there is not lost."""
    _, ben, cleo = members
    await post(ben, "mill")
    await visit(relay, ben)
    await post(cleo, "weir")
    await visit(relay, cleo)
    (former,) = relay.store.boxes.values()
    before, circle.is_apart = circle.membership("ada"), True
    circle.say("ada", "removes", "dan")
    await ben.records.keep(ItemKind.STATEMENT, circle.news("ada", before))
    await ben.records.retract(NodeKey("mill"))

    await visit(relay, ben)
    assert (held(ben), boxed(relay)) == (1, 1)
    await visit(relay, cleo)

    assert all(len(each.sealed) < len(LONG) for each in former.values())
    assert (sums(ben.records), boxed(relay)) == (sums(cleo.records), 1)


async def test_no_excerpt_stays_at_a_relay_that_is_given_up(relay, circle, members):
    """Nobody would come to remove it when it is withdrawn."""
    ada, _, _ = members
    await post(ada, "mill")
    async with relay.visited_by(ada.records):
        assert boxed(relay) == 1
        moved = writer(circle, "ada").is_at("192.0.2.1:7374", sequence=2)
        await ada.records.keep(ItemKind.CARD, [moved])

        await until(lambda: not boxed(relay))


async def test_excerpts_give_way_at_a_full_relay(relay, members, monkeypatch):
    """Posts still get through, and the device does not claim that all is there."""
    monkeypatch.setattr(exchange, "ITEMS_AT_ONCE", 1)
    ada, ben, _ = members
    for node in "abc":
        await post(ada, node)
    async with relay.visited_by(ada.records) as boxes:
        relay.store.room = len(relay.items)
        said = await ada.publish("weir")
        await until(lambda: boxed(relay) == 2 and len(relay.items) == relay.store.room)
        async with relay.visited_by(ben.records, lambda: held(ben) == 2):
            await until(lambda: said.id in ben.records.sets.visible)
        assert not boxes.has_all

        await ada.records.retract(NodeKey("weir"))
        relay.store.room += 1
        await until(lambda: boxes.has_all)
        assert (boxed(relay), relay.visits) == (3, 2)


async def post_whole(keeper, node):
    """Post a note of which only the whole text is large."""
    said = await keeper.publish(node)
    await keeper.records.put_excerpts([ExcerptDraft(said, "short", whole=LONG)])
    return said


@pytest.mark.parametrize("how", ["withdrawn", "taken back", "hidden"])
async def test_a_whole_note_leaves_the_mailbox(relay, members, how):
    """A member who still has it does not bring it back."""
    ada, ben, _ = members
    said = await post_whole(ada, "mill")
    await visit(relay, ada, ben)
    assert await ben.records.whole_notes([said.id]) == {said.id: LONG}
    match how:
        case "withdrawn":
            await ada.records.retract(NodeKey("mill"))
        case "taken back":
            await put_excerpt(ada.records, said, "short", None, ())
        case "hidden":
            await ada.records.decide(HideText(said.id, is_hidden=True))

    for each in (ada, ben):
        await visit(relay, each)
        assert (boxed(relay), await each.records.whole_notes([said.id])) == (0, {})


async def test_whole_notes_are_fetched_last_and_once(relay, members, monkeypatch):
    """A new member has all titles and excerpts before the first whole note."""
    monkeypatch.setattr(box_client, "ITEMS_AT_ONCE", 4)  # names come in random order
    ada, ben, _ = members
    for number in range(30):
        await post_whole(ada, f"{number}")
    kinds = []
    ben.records.on_change(lambda change: kinds.extend(x.kind for x in change.new))

    await visit(relay, ada, ben)

    assert kinds[-30:] == [ItemKind.WHOLE_NOTE] * 30
    assert relay.store.fetched.total() == 30


async def test_whole_notes_give_way_first(relay, members, monkeypatch):
    """At a full relay, a new post and its excerpt take the room of whole notes."""
    monkeypatch.setattr(exchange, "ITEMS_AT_ONCE", 1)
    ada, ben, _ = members
    for node in "abc":
        await post_whole(ada, node)
    async with relay.visited_by(ada.records) as boxes:
        relay.store.room = len(relay.items)
        await post_whole(ada, "weir")
        await until(lambda: boxed(relay) == 1 and len(relay.items) == relay.store.room)
        async with relay.visited_by(ben.records, lambda: held(ben) == 4):
            assert not boxes.has_all
