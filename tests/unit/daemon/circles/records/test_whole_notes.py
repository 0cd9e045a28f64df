"""Whole notes on a device: they follow their excerpts."""

from random import Random

import pytest
from msgspec.structs import replace

from consensus.circle_sets.forms import FORMS
from consensus.circle_sets.validation import RecordFault
from consensus.records.moderation import HideText
from crdt.circle_records.items import ItemKind
from crdt.errors import InvalidError
from crdt.ids import NodeKey
from crdt.store.circles.circle_items import read_items
from crdt.store.circles.remains import has_remains
from daemon.circles.records.excerpts import ExcerptDraft
from tests.support.circles.people import Circle
from tests.support.circles.records import Keeper, exchange, sums, writer

POST, EXCERPT, KIND = ItemKind.CONTRIBUTION, ItemKind.EXCERPT, ItemKind.WHOLE_NOTE


async def texts(records):
    """Return the texts of all whole notes that a device shows."""
    found = await records.whole_notes(each.id for each in records.sets.names(POST))
    assert len(found) == records.sets.sum(KIND).count
    return sorted(found.values())


def stored(keeper):
    """Return the texts of all whole notes in a device's store."""
    rows = read_items(keeper.database.writer, keeper.circle.id, KIND)
    return sorted(FORMS[KIND].read(each.content).value.text for each in rows)


@pytest.fixture
def circle():
    """Ada is the founder, Ben and Eve are members."""
    return Circle.of("ada", "ben", "eve")


@pytest.mark.parametrize("excerpt", ["said", ""])
async def test_a_whole_note_is_updated_behind_an_equal_excerpt(
    tmp_path, circle, excerpt
):
    """A repeated or invalid draft signs nothing; the last text survives a restart."""
    ada, ben = (Keeper(tmp_path / name, circle, name) for name in ("ada", "ben"))
    async with ada.running() as there, ben.running() as here:
        post, changes = await ben.publish("mill"), []
        here.on_change(changes.append)
        for whole in ("first", "second", "second"):
            await here.put_excerpts([ExcerptDraft(post, excerpt, whole=whole)])
            await exchange(here, there)
        with pytest.raises(InvalidError):
            await here.put_excerpts([ExcerptDraft(post, "new", whole="x" * 16_001)])
        assert [each.kind for each in changes] == [EXCERPT, KIND] * 2
    async with ada.running() as there:
        assert await texts(there) == stored(ada) == ["second"]


@pytest.mark.parametrize(
    "how", ["withdrawn", "renamed", "taken back", "hidden", "removed"]
)
async def test_a_whole_note_is_erased(tmp_path, circle, how):
    """It is not accepted again. Its author keeps it only if it may return."""
    ada, ben = (Keeper(tmp_path / name, circle, name) for name in ("ada", "ben"))
    async with ada.running() as there, ben.running() as here:
        post = await ben.publish("mill")
        await here.put_excerpts([ExcerptDraft(post, "said", whole="all")])
        await exchange(here, there)
        (former,) = await there.load(KIND, [x.id for x in there.sets.names(KIND)])
        match how:
            case "withdrawn":
                await here.retract(NodeKey("mill"))
            case "renamed":
                await ben.publish("mill", "another title")
            case "taken back":
                await here.put_excerpts([ExcerptDraft(post, "said")])
            case "hidden":
                await there.decide(HideText(post.id, is_hidden=True))
            case "removed":
                circle.say("ada", "removes", "ben")
                statements = [each.encoded for each in circle.everything()]
                await there.keep(ItemKind.STATEMENT, statements)
        await exchange(here, there)
        await there.keep(KIND, [former.content])

        assert await texts(here) == await texts(there) == stored(ada) == []
        assert has_remains(ada.database.writer)
        assert stored(ben) == (["all"] if how in ("hidden", "removed") else [])


async def test_a_whole_note_returns_with_its_hidden_post(tmp_path, circle):
    """The author's device announces it again, also after a restart."""
    ada = Keeper(tmp_path, circle, "ada")
    async with ada.running() as records:
        post = await ada.publish("mill")
        await records.put_excerpts([ExcerptDraft(post, "said", whole="all")])
        await records.decide(HideText(post.id, is_hidden=True))
    async with ada.running() as records:
        assert await texts(records) == []
        changes = []
        records.on_change(changes.append)

        await records.decide(HideText(post.id, is_hidden=False))

        assert [each.kind for each in changes] == [ItemKind.MODERATION, EXCERPT, KIND]
        assert await texts(records) == ["all"]


@pytest.mark.parametrize("seed", range(9))
async def test_any_order_leaves_the_whole_notes_of_the_last_excerpts(
    tmp_path, circle, seed
):
    """A last excerpt without a whole note leaves none."""
    dice, ben, items = Random(seed), writer(circle, "ben"), []
    for note in range(4):
        for sequence in (1, 2):
            said = ben.says(note, sequence)
            items.append((POST, said))
            for edit in (10 // sequence, 20 // sequence):
                quoted = ben.quotes(said, "said", edit)
                whole = ben.completes(quoted, f"{note} {sequence} {edit}")
                items += [(EXCERPT, quoted), (KIND, whole)]
        if note % 2:
            items.append((EXCERPT, ben.quotes(said, "said", 11)))
    eve = Keeper(tmp_path, circle, "eve")
    async with eve.running() as records:
        for _ in range(3):  # records that came too early are offered again
            for kind, content in dice.sample(items, len(items)):
                await records.keep(kind, [content])
        assert await texts(records) == stored(eve) == ["0 2 10", "2 2 10"]
        before = sums(records)
    async with eve.running() as records:
        assert sums(records) == before


async def test_a_whole_note_must_be_of_its_authors_excerpt(tmp_path, circle):
    """Nobody can put a text behind the excerpt of another member or another post."""
    ben, eve = writer(circle, "ben"), writer(circle, "eve")
    posts = [ben.says("mill"), ben.says("weir")]
    mill, weir = (ben.quotes(each, "said") for each in posts)
    async with Keeper(tmp_path, circle, "ada").running() as records:
        await records.keep(POST, posts)
        _, other = (await records.keep(EXCERPT, [mill, weir])).names
        for content, fault in (
            (eve.completes(mill, "x"), RecordFault.SIGNATURE),
            (eve.completes(mill, "x", author=eve.who.author_key), RecordFault.FORM),
            (ben.completes(mill, "x", id=other.id), RecordFault.FORM),
            (ben.completes(mill, "x", sequence=7), RecordFault.FORM),
            (ben.completes(ben.quotes(posts[0], "", 2), "x"), RecordFault.EARLY),
            (ben.completes(ben.quotes(posts[0], "", 0), "x"), RecordFault.SUPERSEDED),
        ):
            assert (await records.keep(KIND, [content])).refused == {fault: 1}


async def test_whole_notes_have_a_rate_limit(tmp_path, circle, monkeypatch):
    """After a burst, one is taken every 20 seconds."""
    monkeypatch.setitem(FORMS, KIND, replace(FORMS[KIND], of_an_author=2))
    ben, eve = writer(circle, "ben"), Keeper(tmp_path, circle, "eve")
    said = ben.says("mill")
    async with eve.running() as records:
        await records.keep(POST, [said])
        for edit in range(3):
            quoted = ben.quotes(said, "said", edit)
            await records.keep(EXCERPT, [quoted])
            kept = await records.keep(KIND, [ben.completes(quoted, "all")])
        assert kept.refused == {RecordFault.RATE: 1}
        eve.monotonic_ms += 20_000

        assert (await records.keep(KIND, [ben.completes(quoted, "all")])).new
