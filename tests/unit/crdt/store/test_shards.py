"""Shards: whatever layers their updates lie in, they hold what was written."""

import random
from collections.abc import Iterator
from contextlib import contextmanager
from copy import deepcopy
from typing import Final

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from crdt.errors import DamagedError, MalformedError
from crdt.ids import ShardNumber
from crdt.store.database import Connection, Database
from crdt.store.shards import LOADED_COUNT, Shards, pack, unpack
from crdt.yjs.document import ShardDocument
from crdt.yjs.profile import EDGES, NODES
from tests.support.replicas.replicas import STORE_KEY, scratch_folder

CLIENT: Final = 7
Model = dict[ShardNumber, dict[tuple[str, str], str]]
"""Values by shard, map and key."""

numbers = st.integers(0, 2).map(ShardNumber)
names = st.sampled_from((NODES, EDGES))
map_keys = st.sampled_from(("a", "b", "c\x1f@1", "é"))
values = st.text(max_size=4)
entry_lists = st.dictionaries(
    st.tuples(names, map_keys), values, min_size=1, max_size=4
)
steps: st.SearchStrategy[tuple[str, ShardNumber, dict[tuple[str, str], str]]] = (
    st.one_of(
        st.tuples(st.just("write"), numbers, entry_lists),
        st.tuples(st.just("write"), numbers, entry_lists),
        st.tuples(st.just("undo"), numbers, entry_lists),
        st.tuples(
            st.sampled_from(("freeze", "compact", "reload")), numbers, st.just({})
        ),
    )
)


@contextmanager
def connected() -> Iterator[Connection]:
    with scratch_folder() as home, Database(home, STORE_KEY) as database:
        yield database.writer


def entries(shards: Shards, number: ShardNumber) -> dict[tuple[str, str], str]:
    found = shards.thaw(number).entries()
    assert shards.created_entries(number) in (None, found)
    return {(name, key): value for name in found for key, value in found[name].items()}


def write(
    shards: Shards,
    number: ShardNumber,
    wanted: dict[tuple[str, str], str],
    model: Model,
) -> bytes:
    """Write new keys without loading the shard and known ones with it."""
    held = model.setdefault(number, {})
    listed = [(name, key, value) for (name, key), value in wanted.items()]
    is_new = not held.keys() & wanted.keys()
    held |= wanted
    return (shards.create if is_new else shards.write)(number, listed)


def snapshot(shards: Shards, number: ShardNumber) -> bytes:
    """Return a shard's whole state: a load may join the updates that it consists of."""
    return ShardDocument(CLIENT, shards.updates(number)).snapshot()


def freeze(shards: Shards) -> None:
    shards.begin()
    shards.freeze(shards.unfrozen)
    shards.forget_fresh()


@settings(max_examples=settings().max_examples // 2)
@given(st.lists(steps, max_size=20))
@example([(action, 2, {(NODES, "a"): ""}) for action in 3 * ["write"] + 2 * ["undo"]])
def test_shards_hold_what_was_written(
    history: list[tuple[str, ShardNumber, dict[tuple[str, str], str]]],
) -> None:
    """Created or overwritten, taken back, frozen, compacted or read again."""
    model: Model = {}
    with connected() as connection:
        shards = Shards(connection, CLIENT)
        for action, number, wanted in history:
            shards.begin()
            match action:
                case "write":
                    write(shards, number, wanted, model)
                case "undo":
                    before = snapshot(shards, number)
                    write(shards, number, wanted, deepcopy(model))
                    shards.undo()
                    assert snapshot(shards, number) == before
                case "freeze":
                    freeze(shards)
                case "compact":
                    freeze(shards)
                    if number in set(shards.occupied()):
                        shards.compact(number)
                case _:
                    freeze(shards)
                    shards = Shards(connection, CLIENT)
        assert {number: entries(shards, number) for number in model} == model
        assert set(shards.occupied()) == model.keys()


def test_small_shards_share_a_block_until_the_last_has_a_snapshot() -> None:
    """Compressed together they take less; nothing stays of what nobody needs."""
    numbers = [ShardNumber(number) for number in range(9)]
    model: Model = {}
    with connected() as connection:

        def blocks() -> list[int]:
            query = "SELECT length(contents) FROM shard_block"
            return [size for (size,) in connection.execute(query)]

        shards = Shards(connection, CLIENT)
        for number in numbers:
            write(shards, number, {(NODES, f"a {number}"): "a label" * 9}, model)
        alone = sum(len(pack(map(bytes, shards.updates(each)))) for each in numbers)
        freeze(shards)
        assert len(blocks()) == 1
        assert sum(blocks()) < alone / 3
        for number in numbers:
            assert len(blocks()) == 1
            shards.begin()
            shards.compact(number)
        assert not blocks()
        assert {number: entries(shards, number) for number in model} == model


def test_a_block_has_a_place_for_each_of_its_shards() -> None:
    """However little a device wrote to each."""
    nothing = b"\0\0"
    numbers = [ShardNumber(number) for number in range(1500)]
    with connected() as connection:
        shards = Shards(connection, CLIENT)
        for number in numbers:
            shards.replay(number, nothing)
        freeze(shards)
        again = Shards(connection, CLIENT)
        assert all([*again.updates(each)] == [nothing] for each in numbers)


def test_a_change_of_many_shards_keeps_few_loaded() -> None:
    """Shards that were dropped from memory are thawed with what they held."""
    dice = random.Random(3)
    model: Model = {}
    with connected() as connection:
        shards = Shards(connection, CLIENT)
        for turn in range(3 * LOADED_COUNT):
            number = ShardNumber(dice.randrange(2 * LOADED_COUNT))
            write(shards, number, {(NODES, "a"): f"{turn}"}, model)
            if turn % 200 == 0:
                freeze(shards)
        assert {number: entries(shards, number) for number in model} == model


def test_edits_of_the_same_entries_do_not_pile_up() -> None:
    """A shard takes as much after a thousand edits as after some; so does its file."""
    number, model = ShardNumber(1), Model()
    sizes: list[int] = []
    with connected() as connection:
        shards = Shards(connection, CLIENT)
        for turn in range(1000):
            shards.begin()
            if turn % 10 == 5:
                write(shards, number, {(NODES, "b"): "no"}, deepcopy(model))
                shards.undo()
                shards.begin()
            write(shards, number, {(NODES, "a"): f"{turn:0200}"}, model)
            if turn % 100 == 99:
                sizes.append(sum(map(len, shards.updates(number))))
        freeze(shards)
        shards.compact(number)

        assert max(sizes) < 2 * min(sizes)
        assert shards.frozen_bytes(number) < 1000
        assert entries(Shards(connection, CLIENT), number) == model[number]


def test_what_is_frozen_and_fresh_counts_once() -> None:
    """After a crash between two steps of freezing, the journal has it all once more."""
    number, model = ShardNumber(1), Model()
    with connected() as connection:
        shards = Shards(connection, CLIENT)
        updates = [
            write(shards, number, {(NODES, "a"): f"{turn}"}, model) for turn in range(9)
        ]
        freeze(shards)
        again = Shards(connection, CLIENT)
        for update in updates:
            again.replay(number, update)
        again.begin()
        write(again, number, {(NODES, "b"): "later"}, model)

        assert entries(again, number) == model[number]


def test_a_replayed_journal_continues_the_clock() -> None:
    """What was written before a crash is there, and what follows goes behind it."""
    number = ShardNumber(1)
    with connected() as connection:
        shards = Shards(connection, CLIENT)
        updates = [
            shards.create(number, [(NODES, "a", "1"), (NODES, "b", "1")]),
            shards.write(number, [(NODES, "a", "2")]),
        ]
        again = Shards(connection, CLIENT)
        for update in updates:
            again.replay(number, update)
        again.begin()
        again.create(number, [(EDGES, "c", "3")])

        assert entries(again, number) == {
            (NODES, "a"): "2",
            (NODES, "b"): "1",
            (EDGES, "c"): "3",
        }


def test_a_shard_that_lost_own_changes_is_damaged() -> None:
    """Writing on from a clock that was used before would diverge for ever."""
    number = ShardNumber(1)
    with connected() as connection:
        shards = Shards(connection, CLIENT)
        shards.create(number, [(NODES, "a", "1")])
        freeze(shards)
        connection.execute("DELETE FROM shard_block")

        with pytest.raises(DamagedError):
            Shards(connection, CLIENT).thaw(number)


def test_an_update_that_does_not_apply_is_taken_back() -> None:
    """After `undo` a shard that met an update of another kind is as before."""
    number = ShardNumber(1)
    with connected() as connection:
        shards = Shards(connection, CLIENT)
        shards.begin()
        shards.create(number, [(NODES, "a", "1")])
        shards.begin()
        with pytest.raises(MalformedError):
            shards.receive(number, b"\xff" * 5)
        shards.undo()

        assert entries(shards, number) == {(NODES, "a"): "1"}


@given(st.lists(st.binary(max_size=50)))
def test_packing_keeps_pieces_apart(pieces: list[bytes]) -> None:
    """What is packed comes out as it was, piece by piece."""
    assert unpack(pack(pieces)) == pieces
