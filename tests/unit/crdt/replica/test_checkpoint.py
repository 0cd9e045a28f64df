"""Checkpoints: a whole graph for a device that has little of it, or nothing."""

import random
import shutil
from collections.abc import Sequence
from contextlib import closing

import msgspec
import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st
from msgspec.structs import replace

from crdt.envelope_log.reader import EnvelopeReader
from crdt.envelopes.checkpoint_part import (
    MAX_PART_BYTES,
    CheckpointEnd,
    CheckpointHeader,
    CheckpointPiece,
    Content,
    CoveredChain,
    PartPlace,
    decode_part,
    open_part,
    seal_part,
)
from crdt.envelopes.payload import EnergyChange, ShardChange
from crdt.envelopes.validation import EnvelopeFault
from crdt.errors import DamagedError
from crdt.graph.commands import (
    AnyCommand,
    DeleteNode,
    PatchNode,
    Pulse,
    PutBody,
    PutEdge,
    PutNode,
)
from crdt.graph.energy import MAX_LANDMARK
from crdt.ids import NodeKey, ShardNumber, format_id, shard_of
from crdt.keys.space_keys import epoch_key
from crdt.read_model.graph_reader import GraphReader
from crdt.replica.checkpoint_reader import InstalledPart
from crdt.replica.checkpoint_writer import PIECE_BYTES
from crdt.store.store_files import MARK_NAME
from crdt.yjs.update import encode_creations
from tests.support.replicas.exchanging import (
    check_equal,
    check_rebuilt,
    checkpoint_of,
    give,
    missing,
    running,
    settle,
)
from tests.support.replicas.histories import Write, perform, writes
from tests.support.replicas.replicas import (
    SPACE_KEYS,
    Device,
    content,
    dice,
    identity,
    living,
    scratch_folder,
)

CHECKPOINT = b"\x05" * 16
FLUSHES_EACH_COMMIT = 2
"""The number by which SQLite answers for `synchronous=full`."""


def write(device: Device, *commands: AnyCommand) -> None:
    device.now_ms += 10
    device.monotonic_ms += 1000
    device.replica.apply(commands, device.now_ms)


def install(device: Device, *parts: bytes) -> list[EnvelopeFault | None]:
    """Give a device parts; return why each was refused."""
    return [
        device.replica.install_checkpoint_parts([part], device.now_ms).cause
        for part in parts
    ]


def made(number: int, contents: Content, giver: int = 0) -> bytes:
    """Return a part that a device of the team made by hand."""
    author = identity(giver)
    epoch = SPACE_KEYS.present_epoch
    place = PartPlace(SPACE_KEYS.space, author.device, CHECKPOINT, number, epoch.id)
    return seal_part(place, contents, epoch, author.signing_key(), bytes(32))


def header(*heads: CoveredChain) -> CheckpointHeader:
    return CheckpointHeader(heads, 0, 0, 0)


@settings(max_examples=settings().max_examples // 2)
@given(
    history=st.lists(st.tuples(st.integers(0, 1), writes), max_size=8),
    own=st.lists(writes, max_size=3),
    is_frozen=st.booleans(),
)
@example(
    history=[
        (1, Write([PutNode("a", "a", metadata={"x": 1})])),
        (1, Write([PutNode("a", "a", metadata={"x": True})])),
    ],
    own=[],
    is_frozen=True,
)
def test_a_checkpoint_gives_all(
    history: list[tuple[int, Write]], own: list[Write], *, is_frozen: bool
) -> None:
    """Whoever installs one, empty or not, shows what its giver shows and goes on."""
    with running(3) as devices:
        giver, other, taker = devices
        for who, step in history:
            perform(devices[who], step)
            give(other, giver)
        for step in own:
            perform(taker, step)
        if is_frozen:
            giver.replica.freeze()
        parts = checkpoint_of(giver)
        giver.replica.seal()

        assert set(install(taker, *parts)) == {None}
        held = giver.replica.vector
        if not own:
            assert content(taker).nodes == content(giver).nodes
            give(giver, taker)
            assert taker.replica.vector == held
            assert content(taker) == content(giver)
            assert living(taker.replica).links == living(giver.replica).links
        check_rebuilt(taker)
        settle(devices)
        check_equal(devices)


@settings(max_examples=settings().max_examples // 8)
@given(st.data(), st.integers(0, 2**32))
def test_a_checkpoint_that_breaks_off_leaves_a_whole_graph(
    data: st.DataObject, seed: int
) -> None:
    """Killed after any part, a replica is consistent, and resumes or begins again."""
    roll = random.Random(seed)
    with scratch_folder() as folder:
        giver, taker = Device(folder / "giver"), Device(folder / "taker", 1)
        with giver.running():
            for number in range(12):
                write(
                    giver,
                    PutNode(f"{number}", "x" * 50, metadata={"x": roll.random()}),
                    PutEdge(f"{number}", f"{roll.randrange(number + 1)}"),
                    PutBody(f"{number}", f"text {number}"),
                    Pulse(f"{number}", 1),
                )
            write(giver, DeleteNode("3"), PatchNode("4", label="new"))
            parts = small_parts(giver, roll.randrange(300, 3000))
        at = 0
        while at < len(parts):
            count = data.draw(st.integers(1, len(parts)))
            with taker.running(clean=False) as replica:
                resumed = replica.installation
                assert (resumed.next_number if resumed else 0) == at
                assert set(install(taker, *parts[at : at + count])) == {None}
            at += count
            with taker.running(clean=False) as replica:
                check_rebuilt(taker)
                assert (replica.vector == {}) == (at < len(parts))
            if at < len(parts) and data.draw(st.booleans()):
                at = 0
                with taker.running(clean=False):
                    assert install(taker, parts[0]) == [None]
                at = 1
        with giver.running(clean=False), taker.running(clean=False):
            assert content(taker) == content(giver)
            assert taker.replica.vector == giver.replica.vector


@settings(max_examples=settings().max_examples // 2)
@given(
    history=st.lists(writes, max_size=8),
    steps=st.lists(
        st.tuples(st.integers(1, 5), writes | st.none()), min_size=1, max_size=6
    ),
    piece_bytes=st.integers(100, 1500),
)
def test_writes_between_parts_count(
    history: list[Write], steps: list[tuple[int, Write | None]], piece_bytes: int
) -> None:
    """Counts and digest are those of all rows, whoever writes while parts come in."""
    with running(2) as (giver, taker):
        for step in history:
            perform(giver, step)
        parts = small_parts(giver, piece_bytes)
        while parts:
            for count, own in steps:
                some, parts = parts[:count], parts[count:]
                if some:
                    install_together(taker, *some)
                if own is not None:
                    perform(taker, own)
        check_rebuilt(taker)


def install_all(device: Device, parts: Sequence[bytes]) -> InstalledPart:
    """Let a device store parts that have come at the same time."""
    some = parts
    return device.replica.install_checkpoint_parts(some, device.now_ms)


def install_together(device: Device, *parts: bytes) -> None:
    """Let a device merge parts that have come at the same time."""
    assert install_all(device, parts).cause is None


def test_a_bad_part_stops_only_what_follows() -> None:
    """Of parts that come together, those before a bad one are durable."""
    with running(2) as (giver, taker):
        write(giver, *(PutNode(f"{n}", "x" * 500) for n in range(40)))
        parts = small_parts(giver, 2000)
        bad = made(1, CheckpointPiece((update_by(4242, "x"),)))
        with_gap = [*parts[:5], parts[6]]
        replica = taker.replica
        assert install_all(taker, with_gap).cause is EnvelopeFault.GAP
        assert replica.installation is not None
        assert replica.installation.next_number == 5
        # What is known already may come again, as after a broken link.
        assert install_all(taker, parts[3:]).is_finished
        assert content(taker) == content(giver)

        start = [made(0, header()), bad, made(2, CheckpointEnd())]
        assert install_all(taker, start).cause is EnvelopeFault.FORGED


def test_energy_counts_that_comes_before_its_node() -> None:
    """Parts that come together give the same as one after the other, in any order."""
    with running(2) as (giver, taker):
        write(giver, PutNode("a", "a"), PutNode("b", "b"), PutEdge("a", "b"))
        write(giver, Pulse("b", 5))
        home = shard_of(SPACE_KEYS.shard_secret, NodeKey("b"))
        opened = [
            open_part(decode_part(part), SPACE_KEYS.present_epoch)
            for part in checkpoint_of(giver)
        ]
        pieces = [each for each in opened if isinstance(each, CheckpointPiece)]
        changes = [change for piece in pieces for change in piece.changes]
        last = [c for c in changes if isinstance(c, ShardChange) and c.shard == home]
        first = [change for change in changes if change not in last]

        install_together(
            taker,
            made(0, header()),
            made(1, CheckpointPiece(tuple(first))),
            made(2, CheckpointPiece(tuple(last))),
            made(3, CheckpointEnd()),
        )

        assert living(taker.replica).energies == living(giver.replica).energies
        check_rebuilt(taker)


def test_a_power_cut_takes_back_only_parts() -> None:
    """A store that lost the last parts opens and goes on; own writes are never lost."""
    with running(2) as (giver, taker), scratch_folder() as folder:
        write(giver, *(PutNode(f"{n}", "x" * 500) for n in range(40)))
        parts = small_parts(giver, 2000)
        install_together(taker, *parts[:5])
        cut = Device(folder / "cut", 1)
        shutil.copytree(taker.home, cut.home)
        install_together(taker, *parts[5:8])
        shutil.copy(taker.home / MARK_NAME, cut.home)

        with cut.running() as replica:
            assert replica.installation is not None
            assert replica.installation.next_number == 5
            install_together(cut, *parts[5:])
            assert content(cut) == content(giver)

        shutil.copytree(taker.home, folder / "later")
        assert taker.database.writer.pragma("synchronous") == FLUSHES_EACH_COMMIT
        write(taker, PutNode("own", "mine"))
        shutil.copy(taker.home / MARK_NAME, folder / "later")
        with pytest.raises(DamagedError), Device(folder / "later", 1).running():
            pass


def test_rows_that_are_filled_together_lie_side_by_side() -> None:
    """What only edges name yet has the order in which a checkpoint brings it."""
    with running(2) as (giver, taker):
        write(giver, *(PutNode(f"{n}", "x") for n in range(60)))
        write(giver, *(PutEdge(f"{n}", f"{n * 7 % 60}") for n in range(1, 60)))
        install_together(taker, *small_parts(giver, 20_000)[:3])

        named = "SELECT key FROM node WHERE state = 0 ORDER BY id"
        keys = [NodeKey(key) for (key,) in taker.database.writer.execute(named)]
        shards = [shard_of(SPACE_KEYS.shard_secret, key) for key in keys]
        assert len(shards) > 5
        assert shards == sorted(shards)


def test_a_checkpoint_takes_memory_only_while_it_comes() -> None:
    """SQLite keeps more pages in memory until the last part."""
    with running(2) as (giver, taker):
        write(giver, *(PutNode(f"{n}", "x") for n in range(9)))
        parts, store = small_parts(giver, 300), taker.database.writer
        usual = store.pragma("cache_size")
        install_together(taker, *parts[:-1])
        assert store.pragma("cache_size") != usual
        install_together(taker, parts[-1])
        assert store.pragma("cache_size") == usual


def small_parts(device: Device, piece_bytes: int) -> list[bytes]:
    """Return a checkpoint in more parts than it needs."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("crdt.replica.checkpoint_writer.PIECE_BYTES", piece_bytes)
        patch.setattr("crdt.replica.checkpoint_writer.MAX_APPLYING_US", piece_bytes)
        return checkpoint_of(device)


def test_a_checkpoint_does_not_say_who_wrote() -> None:
    """The history of a node says so, and names this device only for its own changes."""
    with running(2) as (giver, taker):
        write(giver, PutNode("a", "a"))
        install(taker, *checkpoint_of(giver))
        write(taker, PatchNode("a", label="b"))

        for device, authors in ((giver, ["local"]), (taker, ["local", None])):
            with GraphReader(device.database, device.replica.index) as reader:
                assert [each.device for each in reader.history("a", limit=9)] == authors


def test_the_events_of_a_checkpoint_name_its_sender() -> None:
    """They are not local: whoever follows local writes would do the sender's work."""
    with running(2) as (giver, taker):
        write(giver, PutNode("a", "a"), PutNode("b", "b"), PutBody("a", "text"))
        write(giver, PutEdge("a", "b"))
        taker.replica.take_committed()

        install(taker, *checkpoint_of(giver))

        events = taker.replica.take_committed().events
        assert {each.type for each in events} == {"node.changed", "edge.changed"}
        assert {each.origin for each in events} == {format_id(giver.identity.device)}


def test_parts_out_of_place_are_refused() -> None:
    """A part comes right behind the one before it, of the same checkpoint and giver."""
    with running(2) as (giver, taker):
        write(giver, *(PutNode(f"{n}", "x" * 500) for n in range(40)))
        parts = small_parts(giver, 2000)
        assert len(parts) > 6
        assert install(taker, parts[1]) == [EnvelopeFault.GAP]
        assert install(taker, *parts[:2], parts[1], parts[3]) == [
            None,
            None,
            EnvelopeFault.DUPLICATE,
            EnvelopeFault.GAP,
        ]
        assert install(taker, made(2, CheckpointEnd())) == [EnvelopeFault.GAP]
        assert set(install(taker, *parts[2:])) == {None}
        assert install(taker, parts[-1]) == [EnvelopeFault.GAP]
        assert content(taker) == content(giver)


def test_what_is_no_part_is_refused() -> None:
    """Strangers, other spaces, flipped bits, missing keys: nothing is changed."""
    with running(2) as (giver, taker):
        write(giver, PutNode("a", "a"))
        parts = checkpoint_of(giver)
        view = content(taker), taker.replica.totals
        flipped = parts[0][:-1] + bytes([parts[0][-1] ^ 1])
        moved = parts[0].replace(SPACE_KEYS.space_id, b"\x01" * 16)
        later = epoch_key(b"\x21" * 32)
        place = decode_part(parts[0]).place
        unknown = seal_part(
            replace(place, epoch_key_id=later.id),
            header(),
            later,
            giver.identity.signing_key(),
            bytes(32),
        )
        for part, cause in (
            (b"", EnvelopeFault.MALFORMED),
            (parts[0][:-1], EnvelopeFault.MALFORMED),
            (bytes(MAX_PART_BYTES + 1), EnvelopeFault.MALFORMED),
            (flipped, EnvelopeFault.FORGED),
            (moved, EnvelopeFault.FOREIGN_SPACE),
            (made(0, header(), giver=99), EnvelopeFault.STRANGER),
            (unknown, EnvelopeFault.NO_KEY),
        ):
            assert install(taker, part) == [cause]
        assert (content(taker), taker.replica.totals) == view
        assert taker.replica.installation is None


def test_a_header_comes_first_and_only_there() -> None:
    """A first part that is no header, and a header further on, are malformed."""
    with running(2) as (_, taker):
        piece = CheckpointPiece((EnergyChange(identity(0).device, ()),))
        assert install(taker, made(0, piece)) == [EnvelopeFault.MALFORMED]
        assert install(taker, made(0, header()), made(1, header())) == [
            None,
            EnvelopeFault.MALFORMED,
        ]
        assert install(taker, made(1, piece), made(2, CheckpointEnd())) == [None, None]


def update_by(client: int, key: str) -> ShardChange:
    found = [("n", f"{key}\x1f@1", '[5, "new"]')]
    return ShardChange(ShardNumber(7), encode_creations(client, 0, found))


def test_nobody_writes_under_an_id_that_is_not_known() -> None:
    """Updates bear client ids of the roster.

    This device's own are its own to make: a checkpoint can only bring them back.
    """
    unknown = 4242
    with running(2) as (_, taker):
        own = taker.identity.client_id
        assert install(taker, made(0, header())) == [None]
        for client in (unknown, own):
            part = made(1, CheckpointPiece((update_by(client, "x"),)))
            assert install(taker, part) == [EnvelopeFault.FORGED]


def test_a_checkpoint_tells_of_a_copy_of_this_device() -> None:
    """A header that names more of this device's envelopes than there are is refused."""
    with running(2) as (_, taker):
        own = CoveredChain(taker.identity.device, 1, bytes(32))
        assert install(taker, made(0, header(own))) == [
            EnvelopeFault.COPY_OF_THIS_DEVICE
        ]
        write(taker, PutNode("a", "a"))
        assert install(taker, made(0, header(own))) == [None]


def test_a_checkpoint_brings_nothing_back() -> None:
    """What the taker changed or deleted since stays as it is, and heads stay ahead."""
    with running(2) as (giver, taker):
        write(giver, PutNode("a", "old"), PutNode("b", "b"), PutEdge("a", "b"))
        parts = checkpoint_of(giver)
        give(giver, taker)
        write(giver, PutNode("c", "c"))
        give(giver, taker)
        write(taker, PatchNode("a", label="new"), DeleteNode("b"))
        before, vector = content(taker), taker.replica.vector

        assert set(install(taker, *parts)) == {None}
        assert (content(taker), taker.replica.vector) == (before, vector)


def test_a_new_node_wins_over_changes_that_a_checkpoint_brought() -> None:
    """A checkpoint can hold changes of a node without the node itself."""
    with running(2) as (giver, taker):
        early = "n", "a\x1flabel", '[1,2,"early"]'
        update = encode_creations(giver.identity.client_id, 0, [early])
        shard = shard_of(SPACE_KEYS.shard_secret, NodeKey("a"))
        piece = CheckpointPiece((ShardChange(shard, update),))
        assert install(taker, made(0, header()), made(1, piece)) == [None, None]
        write(taker, PutNode("a", "mine"))
        with GraphReader(taker.database, taker.replica.index) as reader:
            assert reader.node("a").label == "mine"
        check_rebuilt(taker)


def test_after_a_checkpoint_the_tail_follows() -> None:
    """Envelopes behind the checkpoint continue the chains; those before it are gone."""
    with running(3) as (giver, taker, third):
        for number in range(3):
            write(giver, PutNode(f"{number}", "x"))
        (head, *_) = missing(giver, taker)
        assert taker.replica.receive_envelopes([head], taker.now_ms) == []
        assert set(install(taker, *checkpoint_of(giver))) == {None}
        own = giver.identity.device
        with EnvelopeReader(taker.database, taker.identity.device) as reader:
            assert reader.after(own, 2, 1) == []
            write(giver, PutNode("later", "x"))
            assert give(giver, taker) == []
            assert reader.after(own, 2, 1) == []
            assert len(reader.after(own, 3, 1)) == 1
        assert {each.cause for each in give(taker, third)} == set()
        assert third.replica.vector == {}
        check_equal((giver, taker))


def test_large_shards_and_bodies_come_in_pieces() -> None:
    """One node with thousands of edges, or a long text, takes several small parts."""
    roll = dice("large")
    with running(2) as (giver, taker):
        write(giver, *(PutNode(f"{n}", "x") for n in range(60)))
        for first in range(0, 60, 20):
            write(
                giver,
                *(
                    PutEdge("0", f"{n}", metadata={"x": roll(16_000).hex()})
                    for n in range(first, first + 20)
                ),
            )
        write(giver, PutBody("1", roll(400_000).hex()))
        parts = checkpoint_of(giver)

        assert sorted(map(len, parts))[-2] <= 512 * 1024
        assert len(parts) > 5
        assert set(install(taker, *parts)) == {None}
        assert content(taker) == content(giver)
        check_rebuilt(taker)


def test_many_long_texts_are_spread_over_parts() -> None:
    """Texts are quick to take in, so the size of a part is limited as well."""
    roll = dice("long")
    with running(1) as (giver,):
        write(giver, *(PutNode(f"{n}", "x") for n in range(8)))
        write(giver, *(PutBody(f"{n}", roll(200_000).hex()) for n in range(8)))

        assert max(map(len, checkpoint_of(giver))) <= 512 * 1024


@pytest.mark.parametrize("is_deferred", [False, True])
def test_a_change_too_large_for_an_envelope_comes_by_a_checkpoint(
    monkeypatch, is_deferred
) -> None:
    """Also if it was acknowledged before it is sealed. Later changes have envelopes."""
    monkeypatch.setattr("crdt.envelopes.envelope.MAX_ENVELOPE_BYTES", 100_000)
    with running(2) as (giver, taker):
        write(taker, PutNode("a", "a"), PutBody("a", "first\n"))
        write(giver, PutNode("b", "b"))
        settle((giver, taker))
        giver.monotonic_ms += 0 if is_deferred else 1000
        long = PutBody("a", "first\n" + dice("long")(550_000).hex())
        giver.replica.apply([long], giver.now_ms)
        assert (giver.replica.seal_due_ms is not None) == is_deferred
        write(giver, PutNode("c", "c"))

        assert give(giver, taker) == []
        assert "c" not in content(taker).nodes
        assert set(install(taker, *checkpoint_of(giver))) == {None}
        write(giver, PutBody("a", "second\n"))
        write(taker, PutNode("d", "d"))

        settle((giver, taker))
        check_equal((giver, taker))


def test_a_checkpoint_is_of_one_moment() -> None:
    """What is written while it is read does not show in it."""
    with running(2) as (giver, taker):
        write(giver, *(PutNode(f"{n}", "x" * 2000) for n in range(500)))
        before, vector = content(giver), giver.replica.vector
        parts = giver.replica.begin_checkpoint()
        taken = [next(parts)]
        write(giver, PutNode("late", "x"), DeleteNode("1"))
        giver.replica.freeze()
        taken += parts
        assert set(install(taker, *taken)) == {None}
        assert content(taker) == before
        assert taker.replica.vector == vector
        with closing(parts):
            give(giver, taker)
        check_equal((giver, taker))


def test_energies_come_along() -> None:
    """Accumulators of every device, one that nobody's node has yet as well."""
    with running(3) as (giver, other, taker):
        write(giver, PutNode("a", "a"), Pulse("a", 3))
        give(giver, other)
        write(other, Pulse("a", 2))
        give(other, giver)
        assert set(install(taker, *checkpoint_of(giver))) == {None}
        assert content(taker).energy == content(giver).energy
        assert len(content(taker).energy) == 2
        check_equal((giver, taker))


def test_contents_that_no_giver_writes_are_malformed() -> None:
    """Energy beyond all clocks, keys that are none, or nothing at all do not decode."""
    device = identity(0).device
    for piece in (
        CheckpointPiece(()),
        CheckpointPiece((EnergyChange(device, ((NodeKey("a"), MAX_LANDMARK * 2),)),)),
        CheckpointPiece((EnergyChange(device, ((NodeKey("\x00"), 1.0),)),)),
    ):
        with running(2) as (_, taker):
            assert install(taker, made(0, header()), made(1, piece)) == [
                None,
                EnvelopeFault.MALFORMED,
            ]


def test_a_part_says_what_it_was_made_of() -> None:
    """A part opens to the content that was sealed, and to nothing with another key."""
    contents = header(CoveredChain(identity(1).device, 7, b"\x01" * 32))
    part = decode_part(made(0, contents))
    assert open_part(part, SPACE_KEYS.present_epoch) == contents
    assert msgspec.msgpack.encode(contents)[0] == 0x95
    assert PIECE_BYTES < 512 * 1024
