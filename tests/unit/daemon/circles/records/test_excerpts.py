"""Excerpts on a device: they follow their posts, and name nothing that is unposted."""

from hashlib import sha256
from random import Random

import pytest
from msgspec.structs import replace

from consensus.circle_sets.forms import FORMS
from consensus.circle_sets.validation import RecordFault
from consensus.records.contribution import contribute, decode_contribution
from consensus.records.excerpt import MAX_LINKS, sign_excerpt, write_excerpt
from consensus.records.moderation import HideText
from crdt.circle_records.items import ItemKind
from crdt.errors import ConflictError, InvalidError
from crdt.ids import NodeKey
from crdt.keys.crypto import SIGNATURE_BYTES
from crdt.store.circles import circle_items
from daemon.circles.records.excerpts import ExcerptDraft
from tests.support.circles.contributions import MODELS, vector
from tests.support.circles.people import Circle
from tests.support.circles.records import Keeper, exchange, put_excerpt, sums, writer

KIND = ItemKind.EXCERPT
POST = ItemKind.CONTRIBUTION


def id_of(content):
    return sha256(content[:-SIGNATURE_BYTES]).digest()


async def texts(records):
    """Return the texts of all excerpts that a device shows."""
    found = await records.excerpts(each.id for each in records.sets.names(POST))
    return sorted(each.text for each in found.values())


def stored(keeper):
    """Return the texts of all excerpts in a device's store."""
    rows = circle_items.read_items(keeper.database.writer, keeper.circle.id, KIND)
    return sorted(FORMS[KIND].read(each.content).value.text for each in rows)


@pytest.fixture
def circle():
    """Ada is the founder, Ben and Eve are members."""
    return Circle.of("ada", "ben", "eve")


async def test_an_excerpt_reaches_others_with_posted_links_only(tmp_path, circle):
    """Unposted and withdrawn notes are left out; saying it again signs nothing."""
    ada, ben = (Keeper(tmp_path / name, circle, name) for name in ("ada", "ben"))
    async with ada.running() as there, ben.running() as here:
        post, parent, link, gone = [await ben.publish(each) for each in "abcd"]
        await here.retract(NodeKey("d"))
        unposted = here.identity.reference(NodeKey("private"))
        links = [unposted, link.reference, gone.reference, post.reference] * 2
        changes = []
        here.on_change(changes.append)
        for _ in range(2):
            await put_excerpt(here, post, "Two\nlines", parent.reference, links)
            await put_excerpt(here, link, "", unposted, [gone.reference])
        assert [(each.kind, len(each.new)) for each in changes] == [(KIND, 1)]
        await exchange(here, there)
    async with ada.running() as there:
        (found,) = (await there.excerpts([post.id, link.id, gone.id])).values()
    assert (found.post, found.text) == (post.id, "Two\nlines")
    assert (found.parent, found.links) == (parent.reference, (link.reference,))


async def test_an_empty_excerpt_takes_the_former_back(tmp_path, circle):
    """Also from a device whose clock is behind; the former is never accepted again."""
    ada, ben = (Keeper(tmp_path / name, circle, name) for name in ("ada", "ben"))
    async with ada.running() as there, ben.running() as here:
        post = await ben.publish("mill")
        await put_excerpt(here, post, "said", None, ())
        (former,) = await here.load(KIND, [x.id for x in here.sets.names(KIND)])
        await exchange(here, there)
        ben.now_ms -= 1000
        await put_excerpt(here, post, "", None, ())
        await exchange(here, there)

        kept = await there.keep(KIND, [former.content])

        assert kept.refused == {RecordFault.SUPERSEDED: 1}
        assert (await texts(there), stored(ada), stored(ben)) == ([], [""], [""])


@pytest.mark.parametrize("seed", range(9))
async def test_any_order_leaves_the_excerpts_of_the_last_posts(tmp_path, circle, seed):
    """Excerpts of former posts go, whatever their sequences; also from the store."""
    dice, ada, ben = Random(seed), writer(circle, "ada"), writer(circle, "ben")
    items, expected = [], []
    for note in range(6):
        for sequence in (1, 2):
            said = ben.says(note, sequence)
            items.append((POST, said))
            for edit in (10 // sequence, 20 // sequence):
                text = f"{note} {sequence} {edit}"
                items.append((KIND, ben.quotes(said, text, edit)))
        if note == 0:
            items.append((POST, ben.unsays(note, 3)))
        if note in (1, 2):
            items.append(
                (
                    ItemKind.MODERATION,
                    ada.decides(HideText(id_of(said), is_hidden=True)),
                )
            )
        if note == 2:
            shown = HideText(id_of(said), is_hidden=False)
            items.append((ItemKind.MODERATION, ada.decides(shown, 2)))
        if note >= 2:
            expected.append(f"{note} 2 10")
    eve = Keeper(tmp_path, circle, "eve")
    async with eve.running() as records:
        for _ in range(2):  # what came too early is offered again
            for kind, content in dice.sample(items, len(items)):
                await records.keep(kind, [content])
        assert await texts(records) == stored(eve) == expected
        before = sums(records)
    async with eve.running() as records:
        assert (await texts(records), sums(records)) == (expected, before)


async def test_an_excerpt_is_refused_by_the_state_of_its_post(tmp_path, circle):
    """Only that of a replaced post is not asked for again; a quarantine erases it."""
    ben, eve = writer(circle, "ben"), Keeper(tmp_path, circle, "eve")
    first, second = ben.says("mill", 1), ben.says("mill", 2)
    old, new = ben.quotes(first, "old"), ben.quotes(second, "new")
    async with eve.running() as records:
        assert (await records.keep(KIND, [new])).refused == {RecordFault.EARLY: 1}
        await records.keep(POST, [second])
        kept = await records.keep(KIND, [old, new])
        assert kept.refused == {RecordFault.SUPERSEDED: 1}
        assert records.sets.lacking(KIND, kept.names) == []
        assert stored(eve) == ["new"]

        await records.quarantine([id_of(second)])

        assert (await records.keep(KIND, [new])).refused == {RecordFault.QUARANTINED: 1}
        assert (stored(eve), records.sets.sum(KIND).count) == ([], 0)


async def test_an_excerpt_must_be_of_its_authors_live_post(tmp_path, circle):
    """Nobody can put words below another's post, or below a retraction."""
    ben, eve = writer(circle, "ben"), writer(circle, "eve")
    said, unsaid = ben.says("mill"), ben.unsays("weir")
    post = decode_contribution(said[:-SIGNATURE_BYTES])

    def altered(who, **fields):
        excerpt = write_excerpt(replace(post, **fields), 1, "x")
        return excerpt.encoded + sign_excerpt(who.who.author.signing_key(), excerpt)

    async with Keeper(tmp_path, circle, "ada").running() as records:
        await records.keep(POST, [said, unsaid])
        for content, fault in (
            (altered(eve), RecordFault.SIGNATURE),
            (altered(eve, author=eve.who.author_key), RecordFault.FORM),
            (altered(ben, reference=bytes(16)), RecordFault.FORM),
            (altered(ben, sequence=7), RecordFault.FORM),
            (altered(ben, circle=bytes(32)), RecordFault.CIRCLE),
            (bytes(FORMS[KIND].most_bytes + 1), RecordFault.SIZE),
        ):
            assert (await records.keep(KIND, [content])).refused == {fault: 1}
        await records.keep(KIND, [ben.quotes(unsaid, "x")])

        assert await texts(records) == []


async def test_only_the_author_keeps_the_excerpt_of_a_hidden_post(tmp_path, circle):
    """It is not passed on, can be edited, and returns with the post after a restart."""
    ada, ben = (Keeper(tmp_path / name, circle, name) for name in ("ada", "ben"))
    async with ada.running() as there:
        async with ben.running() as here:
            post, other = await ben.publish("mill"), await ben.publish("weir")
            await here.put_excerpts([ExcerptDraft(x, "said") for x in (post, other)])
            names = [each.id for each in here.sets.names(KIND)]
            await exchange(here, there)
            await there.decide(*(HideText(x.id, is_hidden=True) for x in (post, other)))
            await exchange(here, there)
            assert (
                await here.load(KIND, names) == await texts(here) == stored(ada) == []
            )
            await put_excerpt(here, post, "edited", None, ())
            await here.retract(NodeKey("weir"))
            assert (here.sets.sum(KIND).count, stored(ben)) == (0, ["edited"])
        async with ben.running() as here:
            assert here.sets.sum(KIND).count == 0
            changes = []
            here.on_change(changes.append)
            await there.decide(HideText(post.id, is_hidden=False))
            await exchange(here, there)

            assert [each.kind for each in changes] == [ItemKind.MODERATION, KIND]
            assert await texts(here) == await texts(there) == ["edited"]


async def test_the_excerpts_of_a_former_member_are_erased(tmp_path, circle):
    """Only their own device keeps them, outside the set."""
    eve, ben = (Keeper(tmp_path / name, circle, name) for name in ("eve", "ben"))
    async with eve.running() as there, ben.running() as here:
        post = await ben.publish("mill")
        await put_excerpt(here, post, "said", None, ())
        await exchange(here, there)
        circle.say("ada", "removes", "ben")
        await there.keep(ItemKind.STATEMENT, [x.encoded for x in circle.everything()])
        await exchange(here, there)

        assert (stored(eve), stored(ben)) == ([], ["said"])
        assert here.sets.sum(KIND).count == there.sets.sum(KIND).count == 0
        with pytest.raises(ConflictError, match="no longer a member"):
            await put_excerpt(here, post, "more", None, ())


async def test_an_excerpt_that_0_7_0_left_behind_is_erased(
    tmp_path, circle, monkeypatch
):
    """That release can use the same store, and replaces a post without its excerpt."""
    ben = Keeper(tmp_path, circle, "ben")
    async with ben.running() as records:
        for node in ("mill", "weir"):
            await put_excerpt(records, await ben.publish(node), node, None, ())
        with monkeypatch.context() as patch:
            patch.setattr(circle_items, "delete_texts", lambda *_: None)
            await ben.publish("mill", "another text")
        assert stored(ben) == ["mill", "weir"]
    async with ben.running() as records:
        assert await texts(records) == stored(ben) == ["weir"]


async def test_an_author_who_keeps_editing_is_slowed_down(
    tmp_path, circle, monkeypatch
):
    """After a burst, one excerpt is taken every 20 seconds."""
    monkeypatch.setitem(FORMS, KIND, replace(FORMS[KIND], of_an_author=3))
    ben, eve = writer(circle, "ben"), Keeper(tmp_path, circle, "eve")
    said = ben.says("mill")
    edits = [ben.quotes(said, f"{number}", number) for number in range(5)]
    async with eve.running() as records:
        await records.keep(POST, [said])
        assert (await records.keep(KIND, edits)).refused[RecordFault.RATE] == 2
        eve.monotonic_ms += 20_000
        await records.keep(KIND, edits)

        assert await texts(records) == ["3"]


async def test_a_batch_is_one_change_or_none(tmp_path, circle):
    """Of posts, of excerpts and of withdrawals; links beyond the limit are left out."""
    ben = Keeper(tmp_path, circle, "ben")
    async with ben.running() as records:
        nodes = [NodeKey(f"{number}") for number in range(MAX_LINKS + 2)]
        references = [records.identity.reference(each) for each in nodes]
        said = {"text": "title", "model": MODELS[0], "vector": vector(0), "epoch": 2900}
        posts = [
            contribute(records.circle, records.author, each, number, **said)
            for number, each in enumerate(references)
        ]
        changes = []
        records.on_change(changes.append)
        await records.contribute_all([(*x, 0) for x in zip(posts, nodes, strict=True)])
        drafts = [ExcerptDraft(each, "said", None, references) for each in posts]
        with pytest.raises(InvalidError):
            await records.put_excerpts([*drafts[1:], ExcerptDraft(posts[0], "\0")])
        await records.put_excerpts(drafts)
        assert await records.retract_all([*references[1:], bytes(16)]) == posts[1:]
        with pytest.raises(ConflictError):
            await records.put_excerpts([ExcerptDraft(x, "late") for x in posts[:2]])

        (left,) = (await records.excerpts(each.id for each in posts)).values()
        assert (left.text, list(left.links)) == ("said", references[1:-1])
        assert [each.kind for each in changes] == [POST, KIND, POST]
