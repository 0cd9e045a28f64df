"""The order in which posts arrived on a device, and which of them are unseen."""

from consensus.records.moderation import HideText
from crdt.circle_records.items import ItemKind
from tests.support.circles.people import Circle
from tests.support.circles.records import Keeper, sums, writer


async def receive(records, content):
    (name,) = (await records.keep(ItemKind.CONTRIBUTION, [content])).names
    return name.id


def listed(records):
    """Return the ids of all posts, the latest first, and the ids of the unseen."""
    arrivals = records.arrivals
    unseen = {each.name.id for each in arrivals.unseen()}
    return [each.name.id for each in arrivals.latest_first()], unseen


async def test_order_and_marks_survive_a_restart(tmp_path):
    """Times grow while the clock goes back; a mark changes no set; own are seen."""
    circle = Circle.of("ada", "ben")
    ada, ben, ids = Keeper(tmp_path, circle, "ada"), writer(circle, "ben"), []
    for number in range(4):
        async with ada.running() as records:
            ada.now_ms -= 1000
            ids.append(await receive(records, ben.says(number)))
    async with ada.running() as records:
        ids.append((await ada.publish("mill")).id)
        before = sums(records)
        assert await records.mark_seen({ids[0], ids[2], ids[4], bytes(32)}) == 2
        assert listed(records) == (ids[::-1], {ids[1], ids[3]})
    async with ada.running() as records:
        assert listed(records) == (ids[::-1], {ids[1], ids[3]})
        times = [*map(records.arrivals.time_ms, ids)]
        assert (times, sums(records)) == (sorted({*times}), before)


async def test_only_readable_posts_are_listed_and_counted(tmp_path):
    """Withdrawn, replaced and hidden posts are not, nor those of former members."""
    circle = Circle.of("ada", "ben", "eve")
    ada, ben = Keeper(tmp_path, circle, "ada"), writer(circle, "ben")
    async with ada.running() as records:
        ids = [await receive(records, ben.says(number)) for number in range(3)]
        await receive(records, writer(circle, "eve").says(0))
        await receive(records, ben.unsays(0))
        renamed = await receive(records, ben.says(1, 2, "another title"))
        await records.decide(HideText(ids[2], is_hidden=True))
        circle.say("ada", "removes", "eve")
        await records.keep(ItemKind.STATEMENT, [x.encoded for x in circle.everything()])
        assert listed(records) == ([renamed], {renamed})
    async with ada.running() as records:
        assert listed(records) == ([renamed], {renamed})


async def test_other_words_are_news_and_other_links_are_not(tmp_path):
    """Each step is followed by a restart."""
    circle = Circle.of("ada", "ben")
    ada, ben, states = Keeper(tmp_path, circle, "ada"), writer(circle, "ben"), []
    for sequence, text in enumerate(["Lava", f"[Lava](post:{'0' * 32})", "Magma"]):
        async with ada.running() as records:
            post, later = [await receive(records, ben.says(each)) for each in range(2)]
            await records.keep(
                ItemKind.EXCERPT, [quoted := ben.quotes(ben.says(0), "Rock", sequence)]
            )
            await records.keep(ItemKind.WHOLE_NOTE, [ben.completes(quoted, text)])
        async with ada.running() as records:
            states.append((*listed(records), records.arrivals.of(post).is_updated))
            await records.mark_seen({post, later})

    assert states == [
        ([later, post], {post, later}, False),
        ([later, post], set(), False),
        ([post, later], {post}, True),
    ]
