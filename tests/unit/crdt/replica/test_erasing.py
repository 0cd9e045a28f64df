"""What is erased is gone, another device can bring it back, and no edit is lost."""

import itertools
import random

import pytest

from crdt.envelopes.payload import ShardChange
from crdt.envelopes.validation import EnvelopeFault
from crdt.errors import ConflictError, NotFoundError
from crdt.graph.commands import (
    DeleteNode,
    PatchNode,
    PutBody,
    PutEdge,
    PutNode,
    RenameNode,
    RestoreNode,
)
from crdt.ids import shard_of
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.meaning.embeddings import (
    NewVector,
    add_model,
    next_in_queue,
    store_vectors,
)
from crdt.read_model.past.erasure_plan import ErasureRequest
from crdt.read_model.past.node_past import DAY_MS, TRASH_MS
from crdt.read_model.past.trash import set_emptying
from crdt.replica.erasing.erasures import ScrubState
from crdt.store import database, store_files
from crdt.store.devices import OWN_DEVICE
from crdt.store.erasures import ErasureKind
from tests.support.replicas.exchanging import (
    check_rebuilt,
    checkpoint_of,
    give,
    running,
)
from tests.support.replicas.remains import in_device
from tests.support.replicas.replicas import Device, content, identity, scratch_folder

FIRST, LATER, VALUE, TEXT, OUT, IN = MARKERS = tuple(
    f"zzq{name}secret" for name in ("first", "later", "value", "text", "out", "in")
)
LINES = f"one\n{TEXT}\nthree\nfour\nfive\n"


def do(device, *commands):
    for outcome in device.replica.apply(commands, device.now_ms):
        assert not isinstance(outcome, Exception), outcome
    device.replica.seal()


def write_secrets(device):
    do(device, PutNode("a", FIRST, metadata={"pin": VALUE}), PutNode("b", "Berries"))
    do(device, PutEdge("a", "b", metadata={"why": OUT}))
    do(device, PutEdge("b", "a", metadata={"why": IN}))
    device.replica.freeze()
    do(device, PatchNode("a", LATER), PutBody("a", LINES))


def sync(*devices):
    """Exchange envelopes, and checkpoints where these are deleted."""
    for _ in range(3):
        for giver, taker in itertools.permutations(devices, 2):
            giver.replica.seal()
            give(giver, taker)
            theirs = taker.replica.vector
            if any(n > theirs.get(d, 0) for d, n in giver.replica.vector.items()):
                parts = checkpoint_of(giver)
                installed = taker.replica.install_checkpoint_parts(parts, taker.now_ms)
                assert installed.is_finished
    assert len({each.replica.digest for each in devices}) == 1


def scrub(device, days=0):
    device.now_ms += days * DAY_MS
    while (state := device.replica.erasures.step(device.now_ms)) is not ScrubState.IDLE:
        assert state is ScrubState.WORKING


def erase(device, *keys, kind=ErasureKind.NODE):
    device.replica.erasures.erase(keys, kind, device.now_ms)
    scrub(device)


def reader(device):
    return GraphReader(device.database, device.replica.index)


def shown(device, key):
    with reader(device) as graph:
        node = graph.node(key)
        return node.label, node.metadata, graph.body(key)


def trash(device):
    with reader(device) as graph:
        since = device.now_ms - TRASH_MS
        found = graph.nodes(limit=1000, in_trash=True, deleted_since_ms=since)
    return {node.key: node.label for node in found}


def pending(device):
    return {e.key: e.waits_for for e in device.replica.erasures.pending(device.now_ms)}


def test_an_erased_node_leaves_every_table_and_page():
    """At once where it was asked, and after the grace period elsewhere."""
    with running(3) as (laptop, desk, away):
        write_secrets(laptop)
        sync(laptop, desk, away)
        held = in_device(laptop, *MARKERS)
        assert held >= {"body", "edge", "envelope", "journal", "node", "node_past"}
        assert held >= {"node_text_data", "shard_block", "pages"}

        erase(laptop, "a")
        sync(laptop, desk)

        assert in_device(laptop, *MARKERS) == set()
        scrub(desk, days=6)
        assert (trash(desk), pending(desk)) == ({}, {"a": None})
        with reader(desk) as graph:
            assert [each.changed for each in graph.history("a", limit=9)] == [
                ("created",)
            ]
        scrub(desk, days=2)
        away.now_ms += 400 * DAY_MS
        sync(laptop, desk, away)
        scrub(away, days=8)
        for device in (laptop, desk, away):
            assert in_device(device, *MARKERS) == set()
            assert shown(device, "b")[0] == "Berries"
            (refusal,) = device.replica.apply([RestoreNode("a")], device.now_ms)
            assert isinstance(refusal, NotFoundError)


def test_earlier_versions_go_and_the_node_stays():
    """Nothing that is shown changes, not even the digest."""
    with running(2) as devices:
        laptop, desk = devices
        write_secrets(laptop)
        do(laptop, PutNode("a", "Apples"), PutBody("a", "one\nthree\n"))
        do(laptop, PutEdge("a", "b"))
        sync(*devices)
        before = content(laptop)
        assert all(in_device(desk, each) for each in MARKERS)

        erase(laptop, "a", kind=ErasureKind.VERSIONS)
        sync(*devices)
        scrub(desk)
        do(desk, PutBody("a", "afterwards"), PutBody("a", "one\nthree\n"))
        scrub(desk, days=8)

        assert content(laptop) == before
        assert "node_past" in in_device(desk, "afterwards")
        for device in devices:
            assert in_device(device, FIRST, LATER, VALUE, TEXT, OUT) == set()
        check_rebuilt(laptop)


def test_a_checkpoint_neither_gives_nor_brings_back_erased_values():
    """The giver is in its grace period, or has not heard of the erasure."""
    with running(4) as (laptop, desk, away, new):
        write_secrets(laptop)
        sync(laptop, desk, away)
        erase(laptop, "a")
        sync(laptop, desk)

        new.replica.install_checkpoint_parts(checkpoint_of(desk), new.now_ms)
        laptop.replica.install_checkpoint_parts(checkpoint_of(away), laptop.now_ms)

        assert in_device(new, *MARKERS) == in_device(laptop, *MARKERS) == set()


@pytest.mark.parametrize("order", [1, -1])
def test_an_erased_edge_can_be_made_again_after_a_checkpoint(order):
    """The new entry must follow the deleted one, or the larger client id decides."""
    with running(2) as devices:
        laptop, new = devices[::order]
        write_secrets(laptop)
        erase(laptop, "a")
        new.replica.install_checkpoint_parts(checkpoint_of(laptop), new.now_ms)

        do(new, PutNode("a", "Apples"))
        do(new, PutEdge("a", "b"))
        do(new, PutEdge("b", "a"))
        sync(laptop, new)

        assert laptop.replica.totals.edges == 2
        check_rebuilt(new)


@pytest.mark.parametrize("by_checkpoint", [False, True])
def test_another_device_brings_it_back_whole(by_checkpoint):
    """Also after a second erasure; and then nobody scrubs it."""
    with running(3) as devices:
        laptop, desk, phone = devices
        write_secrets(laptop)
        sync(*devices)
        before = shown(desk, "a"), content(desk).edges.keys()
        for _ in range(2):
            erase(laptop, "a")
            if by_checkpoint:
                desk.replica.install_checkpoint_parts(
                    checkpoint_of(laptop), desk.now_ms
                )
            sync(*devices)

        desk.replica.erasures.answer(["a"], desk.now_ms, is_kept=True)
        sync(*devices)

        for device in devices:
            assert (shown(device, "a"), content(device).edges.keys()) == before
            assert pending(device) == {}
        assert in_device(phone, IN)


def test_what_was_in_the_trash_comes_back_there():
    """The old key of a renamed node does not become its twin."""
    with running(3) as devices:
        laptop, desk, _ = devices
        write_secrets(laptop)
        do(laptop, RenameNode("a", "c"), DeleteNode("b"))
        sync(*devices)
        before = texts(desk), trash(desk)
        erase(laptop, "a", "b", "c")
        sync(*devices)

        desk.replica.erasures.answer(["a", "b", "c"], desk.now_ms, is_kept=True)
        sync(*devices)

        for device in devices:
            assert (texts(device), trash(device), pending(device)) == (*before, {})
            check_rebuilt(device)


def test_a_concurrent_edit_outlives_the_erasure():
    """The node returns with the edited line, and its editor keeps the rest."""
    with running(2) as (laptop, desk):
        write_secrets(laptop)
        sync(laptop, desk)
        do(desk, PutBody("a", LINES.replace("five", "five and six")))
        erase(laptop, "a")
        sync(laptop, desk)
        scrub(desk, days=400)

        assert "and six" in shown(laptop, "a")[2]
        assert TEXT not in shown(laptop, "a")[2]
        assert pending(desk) == {"a": "edit"}
        assert "node_past" in in_device(desk, TEXT)


def test_the_erasers_checkpoint_does_not_undo_the_merge_of_concurrent_edits():
    """It has only their changed characters."""
    with running(4) as devices:
        laptop, desk, phone, pad = devices
        write_secrets(laptop)
        sync(*devices)
        do(desk, PutBody("a", f"{LINES}six\n"))
        give(desk, phone)
        do(phone, PutBody("a", f"{LINES}six\n".replace("five", "five and a half")))
        give(phone, desk)
        give(phone, pad)
        erase(laptop, "a")
        desk.replica.install_checkpoint_parts(checkpoint_of(laptop), desk.now_ms)
        give(phone, laptop)
        laptop.replica.seal()
        pad.replica.install_checkpoint_parts(checkpoint_of(laptop), pad.now_ms)
        give(desk, pad)
        sync(*devices)

        assert shown(phone, "a")[2] == "five and a half\nsix\n"


@pytest.mark.parametrize("kind", [ErasureKind.NODE, ErasureKind.EXPIRED])
@pytest.mark.parametrize("restorers", [1, 2])
def test_a_node_that_was_restored_and_edited_outlives_the_erasure_whole(
    kind, restorers
):
    """It has what it showed, once. Lines that it had lost by then stay away."""
    with running(3) as (laptop, *others):
        write_secrets(laptop)
        do(laptop, DeleteNode("a"))
        sync(laptop, *others)
        text = LINES.replace(TEXT, "two")
        for each in others[:restorers]:
            do(each, RestoreNode("a"), PutBody("a", text))
        erase(laptop, "a", kind=kind)
        sync(laptop, *others)

        assert shown(laptop, "a") == (LATER, {"pin": VALUE}, text)
        scrub(others[0], days=400)
        assert pending(others[0]) == {}
        assert "node_past" not in in_device(others[0], TEXT)


def test_a_restore_that_the_eraser_knew_brings_no_text_back():
    """A concurrent edit then keeps only its own line, as ever."""
    with running(2) as (laptop, desk):
        write_secrets(desk)
        do(desk, DeleteNode("a"))
        do(desk, RestoreNode("a"))
        sync(laptop, desk)
        do(desk, PutBody("a", f"{LINES}six\n"))
        erase(laptop, "a")
        sync(laptop, desk)

        assert shown(laptop, "a")[2] == "six\n"


def test_a_restored_node_keeps_an_edit_that_arrives_with_the_erasure():
    """Both texts stay."""
    with running(3) as (laptop, desk, away):
        write_secrets(laptop)
        sync(laptop, desk, away)
        do(laptop, DeleteNode("a"))
        sync(laptop, desk)
        do(desk, RestoreNode("a"), PutBody("a", f"{LINES}six\n"))
        do(away, PutBody("a", f"new\n{LINES}"))
        erase(laptop, "a")
        sync(laptop, away)
        sync(laptop, desk, away)

        lines = shown(laptop, "a")[2].splitlines()
        assert sorted(lines) == sorted([*LINES.splitlines(), "six", "new"])


@pytest.mark.parametrize("seed", [*range(12), 97, 222])
def test_erasures_converge_with_whatever_crosses_them(seed):
    """Devices end equal, and the last edit of a device that was apart is shown."""
    roll = random.Random(seed)
    with running(3) as devices:
        write_secrets(devices[0])
        for turn in range(4):
            sync(*devices)
            editor, *others = roll.sample(devices, 3)
            if not editor.replica.index.is_visible("a"):
                do(editor, PutNode("a", "again"))
                sync(*devices)
            do(editor, PatchNode("a", metadata={f"turn{turn}": turn}))
            for device in others:
                for _ in range(2):
                    act = roll.choice(
                        (*ErasureKind, DeleteNode("a"), RestoreNode("a"), None)
                    )
                    if act in (ErasureKind.NODE, ErasureKind.VERSIONS):
                        try:
                            erase(device, "a", kind=act)
                        except ConflictError:
                            assert not device.replica.index.is_visible("a")
                    elif isinstance(act, DeleteNode | RestoreNode):
                        device.replica.apply([act], device.now_ms)
            sync(*devices)
            assert shown(others[0], "a")[1][f"turn{turn}"] == turn
        for device in devices:
            check_rebuilt(device)


def many(device, count=30):
    keys = [f"n{number}" for number in range(count)]
    do(device, *(PutNode(key, f"Label {key}") for key in keys))
    do(device, *(PutBody(key, f"Text {key}") for key in keys))
    do(device, PutEdge("n0", "n1"))
    return keys


def texts(device):
    return {
        key: text
        for key, (_, text) in content(device).nodes.items()
        if device.replica.index.is_visible(key)
    }


def test_a_device_that_erases_everything_destroys_nothing():
    """A checkpoint passes the question about mass deletions, so the scrub waits."""
    with running(2) as (thief, desk):
        keys = many(desk)
        sync(thief, desk)
        before = texts(desk)
        thief.now_ms -= 100 * DAY_MS
        erase(thief, *keys, kind=ErasureKind.NODE)
        desk.replica.install_checkpoint_parts(checkpoint_of(thief), desk.now_ms)
        scrub(desk, days=400)
        while desk.replica.maintenance.thin_past(desk.now_ms):
            pass

        assert pending(desk) == dict.fromkeys(keys, "answer")
        desk.replica.erasures.answer(keys, desk.now_ms, is_kept=True)
        assert texts(desk) == before


def delete_bare(device, keys):
    """Delete entries and letters without a tombstone, as a changed program can."""
    writer = device.replica._writer  # noqa: SLF001  # no command does this
    with writer.batch(OWN_DEVICE, device.now_ms) as batch:
        for key in keys:
            shard = shard_of(batch.keys.shard_secret, key)
            held = batch.held_entries(shard).items()
            gone = [
                (m, k) for m, some in held for k in some if k.startswith(f"{key}\x1f")
            ]
            batch.created.append(
                ShardChange(shard, batch.shards.write(shard, [], gone))
            )
            batch.write_text(batch.index.keys.number(key), key, lambda _: "")
    device.replica.seal()


@pytest.mark.parametrize("by_checkpoint", [False, True])
def test_entries_deleted_without_a_tombstone_go_to_the_trash(by_checkpoint):
    """They come back with their texts and edges."""
    with running(3) as (thief, desk, phone):
        many(desk)
        sync(thief, desk, phone)
        before = texts(desk), content(desk).edges.keys()
        delete_bare(thief, ["n0", "n1"])
        for device in (desk, phone):
            if by_checkpoint:
                parts = checkpoint_of(thief)
                device.replica.install_checkpoint_parts(parts, device.now_ms)
            else:
                assert not give(thief, device)
        sync(desk, phone)

        assert trash(desk) == trash(phone) == {"n0": "Label n0", "n1": "Label n1"}
        do(desk, RestoreNode("n0"), RestoreNode("n1"))
        sync(desk, phone)
        assert (texts(phone), content(phone).edges.keys()) == before
        check_rebuilt(desk)


@pytest.mark.parametrize("way", ["entries", "letters", "erasure"])
def test_every_way_to_remove_much_is_asked_about(way):
    """And the answer to keep it brings all back."""
    with running(2) as (thief, desk):
        keys = many(desk)
        sync(thief, desk)
        before = texts(desk)
        if way == "entries":
            delete_bare(thief, keys)
        elif way == "letters":
            do(thief, *(PutBody(key, "") for key in keys))
        else:
            erase(thief, *keys)

        assert {each.cause for each in give(thief, desk)} == {EnvelopeFault.HELD}
        desk.replica.answer_deletion(thief.identity.device, desk.now_ms, is_kept=True)
        assert not give(thief, desk)
        assert texts(desk) == before


def test_a_rename_leaves_a_copy_that_the_plan_finds():
    """Also through several renames."""
    with running(1) as (laptop,):
        write_secrets(laptop)
        do(laptop, RenameNode("a", "c"), RenameNode("c", "d"))
        with reader(laptop) as graph:
            keys = [each.key for each in graph.erasure_plan(ErasureRequest(["d"]))]
        erase(laptop, *keys)

        assert keys == ["d", "c", "a"]
        assert in_device(laptop, *MARKERS) == set()


def empty_trash(device, days):
    device.now_ms += days * DAY_MS
    before_ms = device.replica.settled_ms(device.now_ms) - TRASH_MS
    while device.replica.erasures.empty_trash(before_ms, device.now_ms):
        pass
    scrub(device)


def start_emptying(device, *, is_on=True):
    device.replica.write_store(lambda s: set_emptying(s, device.now_ms, is_on=is_on))


def test_the_trash_of_an_upgraded_store_gets_its_whole_time():
    """It is listed for 30 days, and then erased; the setting keeps it for good."""
    with scratch_folder() as folder:
        laptop = Device(folder, members=())
        with laptop.running():
            write_secrets(laptop)
            do(laptop, DeleteNode("a"))
            start_emptying(laptop, is_on=False)
            empty_trash(laptop, 400)
            assert trash(laptop) == {"a": LATER}
            start_emptying(laptop)
            empty_trash(laptop, 29)
            assert trash(laptop) == {"a": LATER}
            empty_trash(laptop, 2)
            assert in_device(laptop, *MARKERS) == set()


def test_the_trash_waits_for_devices_that_may_have_edited():
    """A device that is off may have restored the node. Then both scrub it."""
    with scratch_folder() as folder:
        members = identity(0), identity(1)
        laptop, desk = (Device(folder / f"{n}", n, members=members) for n in (0, 1))
        with laptop.running(), desk.running():
            start_emptying(laptop)
            write_secrets(laptop)
            do(laptop, DeleteNode("a"))
            sync(laptop, desk)
            while laptop.replica.prune(laptop.now_ms):
                pass
            empty_trash(laptop, 400)
            assert "node" in in_device(laptop, LATER)

            desk.now_ms = laptop.now_ms
            sync(laptop, desk)
            empty_trash(laptop, 0)
            sync(laptop, desk)
            scrub(desk)

            assert in_device(laptop, *MARKERS) == set()
            assert in_device(desk, *MARKERS) <= {"envelope"}  # until it is pruned


def test_one_node_of_many_leaves_the_text_index_and_the_vectors():
    """SQLite by itself merges only an index of which much is deleted."""
    with running(1) as (laptop,):
        others = (PutNode(f"n{number}", f"Label {number}") for number in range(200))
        do(laptop, PutNode("a", TEXT), *others)
        store, number = laptop.database.writer, laptop.replica.index.keys.number("a")
        model = add_model(store, b"tag.....", "folder").number
        (queued,) = (e for e in next_in_queue(store, model, 999) if e.node == number)
        store_vectors(
            store, model, [NewVector(number, queued.text_hash, TEXT.encode())]
        )
        assert in_device(laptop, TEXT) >= {"node_text_data", "vector"}

        erase(laptop, "a")

        assert in_device(laptop, TEXT) == set()


@pytest.mark.parametrize("is_large", [False, True])
def test_a_scrub_goes_on_after_a_kill_at_every_step(is_large, monkeypatch):
    """A large file is written anew at its next start."""
    if is_large:
        monkeypatch.setattr(database, "_VACUUM_BYTES", 0)
    with scratch_folder() as folder:
        laptop, steps = Device(folder), 0
        with laptop.running(clean=False):
            write_secrets(laptop)
            laptop.replica.erasures.erase(["a"], ErasureKind.NODE, laptop.now_ms)
            digest = laptop.replica.digest
        state, rewrites = None, 0
        while state is not ScrubState.IDLE:
            with laptop.running(clean=False) as replica:
                state, steps = replica.erasures.step(laptop.now_ms), steps + 1
                rewrites += database.is_rewrite_due(laptop.database.writer)
        with laptop.running():
            assert (steps > 6, rewrites) == (True, is_large)
            assert in_device(laptop, *MARKERS) == set()
            assert laptop.replica.digest == digest
            assert store_files.integrity_faults(laptop.database.writer) == []
            check_rebuilt(laptop)
