"""The land on the devices of one person."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from functools import partial

from crdt.graph.commands import PatchNode, PutEdge, PutNode, PutUnlisted
from crdt.graph.records import SHARED_STATE_KEY
from crdt.graph_layout.plan import Spot, encode_name, encode_plan
from crdt.graph_layout.planning import draw_plan
from crdt.ids import key_hash
from crdt.read_model.meaning import embeddings
from crdt.read_model.meaning.embeddings import NewVector
from crdt.read_model.meaning.land_reader import LandReader, write_places
from tests.support.circles.stand_in_model import vector
from tests.support.replicas.exchanging import running, settle
from tests.support.replicas.replicas import START_MS, Device

SUBJECTS = ("bread oven rye", "river weir trout", "cello bow string", "roof tile rain")
TEXTS = [f"{SUBJECTS[n % 4]} {n}" for n in range(40)]


def write(device: Device, texts: Sequence[str], first: int = 0) -> None:
    nodes = [PutNode(f"k{n}", text) for n, text in enumerate(texts, first)]
    device.replica.apply(nodes, device.now_ms)


def embed(device: Device, land: LandReader) -> None:
    """Give each text its vector, as the embedding process does."""
    model = device.replica.write_store(
        lambda connection: embeddings.add_model(connection, b"tag.....", "folder")
    )
    while queued := embeddings.next_in_queue(device.database.writer, model.number, 100):
        made = [
            NewVector(each.node, each.text_hash, vector(each.text or ""))
            for each in queued
        ]
        device.replica.write_store(
            partial(embeddings.store_vectors, model=model.number, made=made)
        )
        land.vectors_changed([each.node for each in queued])


def lay_out(device: Device, land: LandReader) -> None:
    found = land.thoughts_to_plan(START_MS)
    assert found is not None
    laid = draw_plan(found[0], found[1], [region for region, _ in land.regions()])
    command = PutUnlisted(key=SHARED_STATE_KEY, metadata=encode_plan(laid.plan))
    device.replica.apply([command], device.now_ms)


def places(device: Device, land: LandReader) -> dict[str, Spot | None]:
    """Return where the nodes of a device stand, by their keys."""
    keys = device.replica.index.keys
    numbers = range(1, len(keys) + 1)
    found = zip(keys.keys(numbers), land.places(numbers), strict=True)
    return {str(key): place for key, place in found if key != SHARED_STATE_KEY}


@contextmanager
def lands(count: int) -> Iterator[list[tuple[Device, LandReader]]]:
    """Run devices that hold `TEXTS` with vectors, and the land of each."""
    with running(count) as devices:
        readers = [LandReader(each.database, each.replica.index) for each in devices]
        write(devices[0], TEXTS)
        settle(devices)
        for device, land in zip(devices, readers, strict=True):
            embed(device, land)
        yield list(zip(devices, readers, strict=True))
        for land in readers:
            land.__exit__()


def test_all_devices_have_the_same_land() -> None:
    """Both lay it out at once; one plan holds, and every thought has one place."""
    with lands(2) as ((one, here), (other, there)):
        write(other, ["written on the other device: rye bread"], 100)
        embed(other, there)
        lay_out(one, here)
        lay_out(other, there)
        assert places(one, here) != places(other, there)

        settle([one, other])
        embed(one, here)

        found = places(other, there)
        for key, spot in places(one, here).items():
            assert spot is not None
            # The last bit of a sum may differ with how many are placed at once.
            assert apart(spot, found[key] or (0, 0)) <= 2
        assert here.regions() == there.regions()


def test_thoughts_of_one_subject_stand_together() -> None:
    """Nine of ten thoughts are nearer to the middle of theirs than to any other."""
    with lands(1) as ((device, land),):
        lay_out(device, land)
        found = places(device, land)
        groups = [
            [spot for n in range(at, 40, 4) if (spot := found[f"k{n}"])]
            for at in range(4)
        ]
        middles = [
            [sum(side) / len(group) for side in zip(*group, strict=True)]
            for group in groups
        ]

        right = sum(
            min(range(4), key=lambda at: apart(spot, middles[at])) == own
            for own, group in enumerate(groups)
            for spot in group
        )

        assert right >= 36


def apart(spot: Spot, middle: Sequence[float]) -> float:
    return float(sum((a - b) ** 2 for a, b in zip(spot, middle, strict=True)))


def test_a_new_thought_moves_no_other() -> None:
    """It stands among its like; the plan holds until the thoughts have doubled."""
    with lands(1) as ((device, land),):
        lay_out(device, land)
        before = places(device, land)
        write(device, ["cello string bow and rosin"], 50)
        embed(device, land)
        after = places(device, land)

        assert {key: after[key] for key in before} == before
        assert land.thoughts_to_plan(START_MS) is None

        write(device, [f"{text} again" for text in TEXTS], 60)
        embed(device, land)
        assert land.thoughts_to_plan(START_MS) is not None


def test_a_name_given_by_a_person_stays() -> None:
    """It survives a new layout, as the region keeps its id."""
    with lands(1) as ((device, land),):
        lay_out(device, land)
        (region, size), *_ = land.regions()
        name = PutUnlisted(
            key=SHARED_STATE_KEY, metadata=encode_name(region.id, "The oven")
        )
        device.replica.apply([name], device.now_ms)
        write(device, [f"{text} again" for text in TEXTS], 60)
        embed(device, land)
        lay_out(device, land)

        named = {each.id: each.name for each, _ in land.regions()}

        assert size > 0
        assert named[region.id] == "The oven"


def test_after_a_start_thoughts_stand_where_they_stood() -> None:
    """Saved places need no vectors; a text that has changed since is placed anew."""
    with lands(1) as ((device, land),):
        lay_out(device, land)
        write(device, [f"{text} again" for text in TEXTS[:30]], 100)
        write(device, [f"{text} and again" for text in TEXTS[:30]], 200)
        embed(device, land)
        before = places(device, land)
        saved = land.places_to_save()
        assert saved is not None
        assert land.places_to_save() is None
        device.replica.write_store(lambda store: write_places(store, *saved))
        device.replica.apply([PatchNode("k100", TEXTS[1])], device.now_ms)
        embed(device, land)
        moved = places(device, land)["k100"]
        blank = "UPDATE vector SET vector = zeroblob(384) WHERE id & 0xffff > 42"
        device.replica.write_store(lambda store: store.execute(blank).fetchall())

        with LandReader(device.database, device.replica.index) as new:
            assert places(device, new) == {**before, "k100": moved}


def test_nonsense_by_another_device_counts_as_no_plan() -> None:
    """Whatever stands in the plan's place, each thought has a place."""
    with lands(1) as ((device, land),):
        for plan in (1, {}, {"thoughts": 1, "beacons": "AAA=", "regions": []}):
            command = PutUnlisted(key=SHARED_STATE_KEY, metadata={"plan": plan})
            device.replica.apply([command], device.now_ms)
            assert None not in places(device, land).values()


def test_an_edit_of_a_beacon_leaves_it_where_it_stands() -> None:
    """The place of a laid out thought is fixed until the next layout."""
    with lands(1) as ((device, land),):
        lay_out(device, land)
        before = places(device, land)
        device.replica.apply([PatchNode("k1", "river weir trout 1 and more")], START_MS)
        embed(device, land)

        assert places(device, land)["k1"] == before["k1"]


def test_without_vectors_linked_thoughts_stand_together() -> None:
    """Each stands beside the thought to which it was linked first, on all devices."""
    with running(2) as devices:
        one, other = devices
        for number, text in enumerate(TEXTS[:20]):
            one.now_ms += 10
            write(one, [text], number)
        for target in range(1, 10):
            link(one, "k0", f"k{target}")
        settle(devices)
        with (
            LandReader(one.database, one.replica.index) as here,
            LandReader(other.database, other.replica.index) as there,
        ):
            found = places(one, here)
            link(one, "k5", "k9")
            settle(devices)

            assert places(one, here)["k9"] == found["k9"]
            assert places(one, here) == places(other, there)
            middle = found["k0"]
            assert middle is not None
            for number in range(1, 10):
                spot = found[f"k{number}"]
                assert spot is not None
                assert apart(spot, middle) < 2_000**2


def link(device: Device, source: str, target: str) -> None:
    device.now_ms += 10
    device.replica.apply([PutEdge(source, target)], device.now_ms)


def test_the_land_knows_types_however_many_commits_came() -> None:
    """While nobody looks, it notes no more than it needs to read them later."""
    with running(1) as (device,):
        write(device, TEXTS)
        with LandReader(device.database, device.replica.index) as land:
            before = land.columns(device.now_ms, 1)
            device.replica.apply([PatchNode("k1", type="idea")], device.now_ms)
            land.nodes_changed(["k1"])
            for _ in range(3_000):
                land.nodes_changed(["k2"])

            after = land.columns(device.now_ms, 1)

            assert [land.types[at] for at in after[-len(TEXTS) :]].count("idea") == 1
            assert set(before[-len(TEXTS) :]) == {0}


def test_beacons_without_vectors_tell_no_place() -> None:
    """A device without a model shows the plan of another, and places no new text."""
    with lands(1) as ((one, here),):
        lay_out(one, here)
        vector_of_text = vector("cello bow")
        assert here.place_of(vector_of_text, 1) is not None
        one.replica.write_store(lambda store: store.execute("DELETE FROM vector"))

        with LandReader(one.database, one.replica.index) as new:
            assert new.place_of(vector_of_text, 1) is None
            found = places(one, here)
            beacons = {key_hash(key) for key in found} & {
                each.key_hash for each in new.plan.beacons
            }
            assert len(beacons) == len(TEXTS)
            assert places(one, new) == found
