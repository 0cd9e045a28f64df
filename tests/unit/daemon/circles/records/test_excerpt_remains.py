"""The text of a withdrawn excerpt is nowhere in a member's store."""

from crdt.circle_records.items import ItemKind
from crdt.store.circles.circles import read_circles
from daemon.circles.records.opening import begin_circle, open_circle
from daemon.core.writer.upkeep import Upkeep
from tests.support.circles.clocks import clocks_of
from tests.support.circles.people import Circle, person
from tests.support.circles.records import DirectStore, writer
from tests.support.replicas.remains import in_device
from tests.support.replicas.replicas import Device


async def test_maintenance_clears_what_deleted_excerpts_leave(tmp_path):
    """At once, then at most once a minute, and also after a restart."""
    circle, device, now_ms = Circle.of("ada", "ben"), Device(tmp_path / "home"), 0
    ben = writer(circle, "ben")
    markers = [f"quoted{number:02}marker" for number in range(30)]
    posts = [ben.says(each, text="title") for each in markers]
    excerpts = [ben.quotes(x, y * 100) for x, y in zip(posts, markers, strict=True)]

    def rest(upkeep):
        upkeep.note_work()
        while (wait := upkeep.wait_seconds()) is not None and wait < 1:
            upkeep.step()
        return wait

    with device.running() as replica:
        store = DirectStore(device.database.writer)
        await begin_circle(store, circle.founding.encoded, circle.membership("ada"))
        (stored,) = await store.read(read_circles)
        records = await open_circle(store, stored, person("ada"), clocks_of(lambda: 0))
        await records.keep(ItemKind.CONTRIBUTION, posts)
        await records.keep(ItemKind.EXCERPT, excerpts)
        upkeep = Upkeep(replica, lambda: device.now_ms, lambda: now_ms)

        await records.keep(ItemKind.CONTRIBUTION, [ben.unsays(x) for x in markers[:10]])
        assert rest(upkeep) is None
        assert not in_device(device, *markers[:10])

        await records.keep(
            ItemKind.EXCERPT, [ben.quotes(x, "", 2) for x in posts[10:20]]
        )
        now_ms = 20_000
        assert rest(upkeep) == 40
    with device.running() as replica:
        assert rest(Upkeep(replica, lambda: device.now_ms, lambda: 0)) is None
        assert not in_device(device, *markers[:20])
        assert in_device(device, markers[20]) == {"circle_item", "pages"}
