"""On how many devices a node is safe, what is pending, and which envelopes may go."""

from typing import Final

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.envelope_log.reader import EnvelopeReader
from crdt.graph.commands import AnyCommand, DeleteNode, PatchNode, PutBody, PutNode
from crdt.ids import NodeKey
from crdt.read_model.graph_reader import GraphReader
from crdt.replica.pruning import AWAY_MS
from crdt.roster.authoring import add
from crdt.roster.roster import Role
from crdt.roster.statement import apply_for
from crdt.store.settings import TransferFolder, write_folders
from crdt.vectors import (
    LastEnvelope,
    VersionVector,
    count_missing,
    covers,
    held_by_all,
    merged,
    safe_on,
)
from tests.support.replicas.exchanging import check_equal, checkpoint_of, give, settle
from tests.support.replicas.exchanging import missing as lacking
from tests.support.replicas.replicas import Device, identity, scratch_folder

PAIR: Final = (identity(0), identity(1))
TRIO: Final = (*PAIR, identity(2))
A, B = NodeKey("a"), NodeKey("b")
vectors: st.SearchStrategy[VersionVector] = st.dictionaries(
    st.integers(0, 3).map(lambda number: identity(number).device), st.integers(0, 9)
)


def write(device: Device, *commands: AnyCommand) -> None:
    device.now_ms += 10
    device.monotonic_ms += 1000
    device.replica.apply(commands, device.now_ms)


def prune(device: Device) -> None:
    while device.replica.prune(device.now_ms):
        pass


def copies(device: Device, key: NodeKey) -> int:
    """Return on how many other devices a node is as it is here."""
    replica = device.replica
    with GraphReader(device.database, replica.index) as reader:
        change = reader.figures([key], device.now_ms)[0].envelope
    if change is not None:
        change = change[0] or device.identity.device, change[1]
    return safe_on([change], replica.state.floor, replica.acknowledged)[0]


def pending(device: Device, peer: Device) -> int:
    """Return how many envelopes a peer has yet to acknowledge."""
    held = device.replica.acknowledged.get(peer.identity.device, {})
    return count_missing(held, device.replica.vector)


def stored(device: Device) -> int:
    return len(device.database.writer.execute("SELECT 1 FROM envelope").fetchall())


@given(vectors, vectors, vectors)
def test_vectors_join_and_cover(
    one: VersionVector, two: VersionVector, other: VersionVector
) -> None:
    """A joined vector covers both; whoever covers a vector lacks nothing of it."""
    both = merged(one, two)
    assert covers(both, one)
    assert covers(both, two)
    assert covers(other, both) == (covers(other, one) and covers(other, two))
    assert (count_missing(one, two) == 0) == covers(one, two)


@given(vectors, st.lists(vectors, max_size=3))
def test_what_all_hold_each_holds(
    own: VersionVector, said: list[VersionVector]
) -> None:
    """What every reader holds is held by each of them, and is no more than is here."""
    held = {identity(number).device: vector for number, vector in enumerate(said)}
    everywhere = held_by_all(own, held.keys(), held)
    assert covers(own, everywhere)
    assert all(covers(vector, everywhere) for vector in said)
    silent = held_by_all(own, [*held, identity(9).device], held)
    assert set(silent.values()) <= {0}


@given(
    vectors,
    st.lists(vectors, max_size=3),
    st.lists(
        st.none()
        | st.tuples(
            st.integers(0, 3).map(lambda n: identity(n).device), st.integers(0, 9)
        )
    ),
)
def test_a_node_is_where_all_up_to_its_last_change_is(
    floor: VersionVector, said: list[VersionVector], changes: list[LastEnvelope]
) -> None:
    """A device holds a node if it holds its last envelope and all that is older."""
    held = {identity(number).device: vector for number, vector in enumerate(said)}
    counts = [
        sum(
            covers(vector, floor if change is None else {**floor, change[0]: change[1]})
            and (change is None or change[1] > 0)
            for vector in said
        )
        for change in changes
    ]
    assert safe_on(changes, floor, held) == counts


def test_a_node_is_safe_where_its_last_change_is_acknowledged() -> None:
    """Each change starts at none; unsealed, it is nowhere but here."""
    with scratch_folder() as folder:
        here, there, third = (
            Device(folder / f"{n}", n, members=TRIO) for n in range(3)
        )
        with here.running() as replica, there.running(), third.running():
            write(here, PutNode("a", "a"), PutNode("b", "b"))
            assert (copies(here, A), copies(here, B)) == (0, 0)
            give(here, there)
            assert (copies(here, A), copies(here, B)) == (1, 1)
            give(here, third)
            assert (copies(here, A), copies(here, B)) == (2, 2)
            prune(here)
            assert (copies(here, A), copies(here, B)) == (2, 2)

            write(here, PatchNode("a", label="new"))
            assert (copies(here, A), copies(here, B)) == (0, 2)
            assert pending(here, there) == 1
            give(here, there)
            assert (copies(here, A), copies(here, B)) == (1, 2)
            assert pending(here, there) == 0
            assert pending(here, third) == 1

            replica.apply([PutBody("b", "text")], here.now_ms)
            replica.apply([DeleteNode("b")], here.now_ms)
            assert replica.seal_due_ms is not None
            assert copies(here, B) == 0
            give(here, there)
            assert copies(here, B) == 1


def test_what_a_device_lacks_has_a_name() -> None:
    """It lacks exactly the nodes that changed since it acknowledged anything."""
    with scratch_folder() as folder:
        here, there = (Device(folder / f"{n}", n, members=PAIR) for n in range(2))

        def lacks(limit: int = 9) -> list[str]:
            held = here.replica.acknowledged.get(there.identity.device, {})
            with GraphReader(here.database, here.replica.index) as reader:
                found = reader.missing_nodes(held, here.identity.device, limit)
            return [node.key for _, node in found]

        with here.running() as replica, there.running():
            write(here, PutNode("a", "a"), PutNode("b", "b"), PutNode("c", "c"))
            give(here, there)
            assert lacks() == []
            write(here, PutNode("a", "new"))
            write(here, DeleteNode("c"))
            replica.apply([PutBody("b", "not in an envelope yet")], here.now_ms + 10)
            assert sorted(lacks()) == ["a", "b"]
            assert len(lacks(limit=1)) == 1
            give(here, there)
            assert lacks() == []


def test_a_node_of_another_device_is_safe_there() -> None:
    """Its author holds it; that it says so with its own vector is enough."""
    with scratch_folder() as folder:
        here, there = (Device(folder / f"{n}", n, members=TRIO) for n in range(2))
        with here.running() as replica, there.running() as other:
            write(there, PutNode("a", "a"))
            give(there, here)
            assert copies(here, A) == 0
            peer = there.identity.device
            replica.note_acknowledged(peer, other.vector, here.now_ms)
            assert copies(here, A) == 1
            assert copies(there, A) == 1


def test_what_is_known_of_others_survives() -> None:
    """After a stop, counts and pending are as they were; a crash forgets the newest."""
    with scratch_folder() as folder:
        here, there = (Device(folder / f"{n}", n, members=PAIR) for n in range(2))
        peer = there.identity.device
        with there.running():
            with here.running(clean=False) as replica:
                write(here, PutNode("a", "a"))
                give(here, there)
                replica.save_acknowledgements()
                acknowledged = replica.acknowledged
                write(here, PutNode("b", "b"))
                replica.note_acknowledged(peer, replica.vector, here.now_ms)
                assert copies(here, B) == 1
            with here.running() as replica:
                assert replica.acknowledged == acknowledged
                assert (copies(here, A), copies(here, B)) == (1, 0)
                assert pending(here, there) == 1
                give(here, there)
            with here.running() as replica:
                assert (copies(here, A), copies(here, B)) == (1, 1)


def test_a_relay_may_lose_what_it_had() -> None:
    """Of a relay the last word counts, also after a stop; of a device the best."""
    with scratch_folder() as folder:
        here = Device(folder / "here", members=PAIR[:1])
        relay = identity(5)
        with here.running() as replica:
            applicant = apply_for(relay, replica.keys.space)
            replica.make_statement(
                lambda roster, me, keys: add(roster, me, keys, applicant, Role.RELAY),
                here.now_ms,
            )
            write(here, PutNode("a", "a"))
            assert copies(here, A) == 0
            replica.note_acknowledged(relay.device, replica.vector, here.now_ms)
            assert copies(here, A) == 1
            replica.save_acknowledgements()
            replica.note_acknowledged(relay.device, {}, here.now_ms)
            assert copies(here, A) == 0
        with here.running():
            assert copies(here, A) == 0


def test_a_lone_device_makes_no_envelopes() -> None:
    """Nobody could ask for them. Who joins later gets a checkpoint of all."""
    with scratch_folder() as folder:
        here = Device(folder / "here", members=PAIR[:1])
        late = Device(folder / "late", 1, members=PAIR)
        with here.running() as replica, late.running() as newcomer:
            write(here, PutNode("a", "a"))
            replica.seal()
            assert stored(here) == 0
            assert copies(here, A) == 0

            replica.receive_statements(newcomer.statements, here.now_ms)
            assert replica.vector == {here.identity.device: 1}
            newcomer.receive_statements(replica.statements, here.now_ms)
            for part in checkpoint_of(here):
                assert (
                    newcomer.install_checkpoint_parts([part], late.now_ms).cause is None
                )
            write(here, PutNode("b", "b"))
            assert stored(here) == 1
            settle((here, late))
            check_equal((here, late))


def test_a_shared_folder_counts_as_somebody() -> None:
    """A lone device keeps envelopes for its folder, and drops them with it."""
    with scratch_folder() as folder:
        here = Device(folder / "here", members=PAIR[:1])
        with here.running() as replica:
            shared = TransferFolder("/media/stick", None)
            replica.write_store(lambda store: write_folders(store, [shared]))
            write(here, PutNode("a", "a"))
            replica.seal()
            prune(here)
            assert stored(here) == 1

            replica.write_store(lambda store: write_folders(store, []))
            prune(here)
            assert stored(here) == 0


def test_what_the_only_relay_has_goes() -> None:
    """Without another device, envelopes are kept until the relay has them."""
    with scratch_folder() as folder:
        here, relay = Device(folder / "here", members=PAIR[:1]), identity(5)
        with here.running() as replica:
            applicant = apply_for(relay, replica.keys.space)
            replica.make_statement(
                lambda roster, me, keys: add(roster, me, keys, applicant, Role.RELAY),
                here.now_ms,
            )
            write(here, PutNode("a", "a"))
            prune(here)
            assert stored(here) == 1
            replica.note_acknowledged(relay.device, replica.vector, here.now_ms)
            prune(here)
            assert stored(here) == 0
            assert copies(here, A) == 1


def test_what_every_reader_has_goes() -> None:
    """An envelope stays until all have acknowledged it, and later ones stay."""
    with scratch_folder() as folder:
        here, there, third = (
            Device(folder / f"{n}", n, members=TRIO) for n in range(3)
        )
        with here.running() as replica, there.running(), third.running():
            for number in range(300):
                write(here, PutNode(f"{number}", "x"))
            give(here, there)
            prune(here)
            assert stored(here) == 300
            give(here, third)
            assert replica.prune(here.now_ms)
            assert stored(here) == 300 - 256
            write(here, PutNode("later", "x"))
            prune(here)
            assert stored(here) == 1
            assert replica.vector == {here.identity.device: 301}
            settle((here, there, third))
            check_equal((here, there, third))


def test_a_newcomer_gets_a_checkpoint_of_what_went() -> None:
    """Who lacks what was pruned is given nothing piecemeal, and all at once."""
    with scratch_folder() as folder:
        here, there, late = (
            Device(folder / f"{n}", n, members=PAIR if n < 2 else TRIO)
            for n in range(3)
        )
        with here.running() as replica, there.running():
            write(here, PutNode("a", "a"))
            give(here, there)
            prune(here)
            with late.running() as newcomer:
                replica.receive_statements(newcomer.statements, here.now_ms)
                assert lacking(here, late) == []
                newcomer.receive_statements(replica.statements, here.now_ms)
                for part in checkpoint_of(here):
                    installed = newcomer.install_checkpoint_parts([part], late.now_ms)
                    assert installed.cause is None
                check_equal((here, late))


@pytest.mark.parametrize("is_full", [False, True])
def test_a_device_long_away_holds_up_only_so_much(
    monkeypatch: pytest.MonkeyPatch, *, is_full: bool
) -> None:
    """After 30 days of silence its envelopes go, once they take too much room."""
    monkeypatch.setattr("crdt.replica.pruning.KEPT_BYTES", 100 if is_full else 10**6)
    with scratch_folder() as folder:
        here, there, _ = (Device(folder / f"{n}", n, members=TRIO) for n in range(3))
        with here.running() as replica, there.running():
            replica.note_acknowledged(identity(2).device, {}, here.now_ms)
            write(here, PutNode("a", "a"))
            give(here, there)
            prune(here)
            assert stored(here) == 1
            here.now_ms += AWAY_MS
            give(here, there)
            prune(here)
            assert stored(here) == (0 if is_full else 1)
            assert copies(here, A) == 1


def test_a_reader_opens_while_the_owner_writes() -> None:
    """What is given to others is read beside the owner, committed states only."""
    with scratch_folder() as folder:
        here = Device(folder / "here", members=PAIR)
        with here.running():
            write(here, PutNode("a", "a"))
            own = here.identity.device
            with EnvelopeReader(here.database, own) as reader:
                here.database.writer.execute("BEGIN IMMEDIATE")
                here.database.writer.execute("DELETE FROM envelope")
                assert reader.after(own, 0, 1)
                here.database.writer.execute("ROLLBACK")
