"""The feed of changes: a follower's copy is right, or its position is refused."""

import shutil
from functools import partial

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from crdt.errors import InvalidError
from crdt.graph.commands import DeleteNode, PatchNode, PutBody, PutNode
from crdt.graph.records import UNLISTED
from crdt.graph.scope import NodeScope
from crdt.read_model.changes import NOW, PositionTooOldError, read_changes
from crdt.read_model.scoped_reader import ScopedReader
from crdt.replica.rebuild import rebuild
from crdt.store.database import Database
from crdt.store.programs import Program, write_programs
from tests.support.replicas.exchanging import checkpoint_of, give, running
from tests.support.replicas.histories import perform, writes
from tests.support.replicas.replicas import SPACE_KEYS, STORE_KEY, Device
from tests.support.replicas.trees import write


def program_for(name, *types):
    scope = NodeScope(types)
    return Program(name.encode(), name, can_write=False, scope=scope, created_ms=0)


ALL = program_for("all")
TASKS = program_for("tasks", "task")
THOUGHTS = program_for("thoughts", "thought")


def grant(device, *programs):
    device.replica.write_store(partial(write_programs, programs=programs))


def reading(device, program):
    return ScopedReader(device.database, device.replica.index, program.scope)


def page(device, since, program=ALL, limit=1000):
    with reading(device, program) as reader:
        return reader.in_snapshot(lambda c: read_changes(c, since, program.id, limit))


def told(device, since, program=ALL):
    return [(each.key, each.kind) for each in page(device, since, program).entries]


class Copy:
    """What a follower with the token of a program holds."""

    def __init__(self, reader, program):
        self.reader, self.program = reader, program
        self.position, self.notes = None, {}

    def step(self, limit):
        found = self.reader.in_snapshot(
            lambda store: read_changes(store, self.position, self.program.id, limit)
        )
        assert len(found.entries) == limit or not found.has_more
        for each in found.entries:
            self.notes.pop(each.key, None)
            if each.node:
                self.notes[each.key] = each.node, self.reader.body(each.key)
        self.position = found.position
        return found.has_more

    def check(self):
        while self.step(2):
            pass
        nodes = self.reader.nodes(limit=1000)
        assert self.notes == {e.key: (e, self.reader.body(e.key)) for e in nodes}
        assert not self.notes.keys() & UNLISTED.keys()


@settings(max_examples=15)
@given(
    st.lists(
        st.tuples(st.integers(0, 1), writes, st.booleans(), st.booleans()),
        min_size=4,
        max_size=12,
    )
)
def test_a_copy_is_right_after_any_history(history):
    """Of own writes, envelopes and a checkpoint; also within a scope, page by page."""
    with (
        running(2) as (here, there),
        reading(here, ALL) as whole,
        reading(here, THOUGHTS) as part,
    ):
        grant(here, ALL, THOUGHTS)
        copies = Copy(whole, ALL), Copy(part, THOUGHTS)
        for who, step, is_delivered, is_polled in history:
            perform((here, there)[who], step)
            if is_delivered:
                give(here, there)
                give(there, here)
            for copy in copies if is_polled else ():
                copy.step(1)
        for copy in copies:
            copy.check()

        write(there, PutNode("late", "late"), PutBody("late", "by a checkpoint"))
        for encoded in checkpoint_of(there):
            here.replica.install_checkpoint_parts([encoded], here.now_ms)

        for copy in copies:
            copy.check()
            assert "late" in copy.notes


def test_a_program_is_told_only_of_what_it_could_see():
    """A node that leaves its scope is gone. One that left before is unknown."""
    with running(1) as (device,):
        write(device, *(PutNode(key, key, "task") for key in ("early", "a", "b", "c")))
        write(device, PatchNode("early", type="secret"))
        grant(device, TASKS)
        since = page(device, NOW, TASKS).position

        write(device, PutNode("never", "never", "secret"), PutBody("early", "text"))
        write(
            device,
            PutNode("passing", "passing", "task"),
            PatchNode("passing", type="x"),
        )
        write(device, PatchNode("a", type="secret"), PatchNode("b", type="secret"))
        write(device, DeleteNode("c"), DeleteNode("never"))
        write(device, PatchNode("b", type="task"), PutBody("a", "text"))

        assert told(device, since, TASKS) == [
            ("a", "deleted"),
            ("c", "deleted"),
            ("b", "changed"),
        ]
        assert not page(device, since, TASKS, limit=3).has_more
        assert told(device, None, TASKS) == [("b", "changed")]


def test_a_position_is_for_one_reader_of_one_store():
    """With another scope, or on another device, it would skip changes."""
    with running(2) as (here, there):
        for device in (here, there):
            write(device, PutNode("a", "a"))
        since = page(here, None).position

        assert told(here, since) == []
        for device, program in ((there, ALL), (here, TASKS)):
            with pytest.raises(PositionTooOldError):
                page(device, since, program)
        with pytest.raises(InvalidError):
            page(here, since[:-1])


def test_a_store_that_was_put_back_refuses_later_positions(tmp_path):
    """Also once it has used their numbers again. Earlier positions go on."""
    device = Device(tmp_path / "home")
    with device.running():
        write(device, PutNode("kept", "kept"))
        earlier = page(device, None).position
        shutil.copytree(device.home, tmp_path / "copy")
        write(device, PutNode("lost", "lost"))
        later = page(device, earlier).position

    device.home = tmp_path / "copy"
    with device.running():
        for key in ("x", "y", "z"):
            with pytest.raises(PositionTooOldError):
                page(device, later)
            write(device, PutNode(key, key))
        assert [key for key, _ in told(device, earlier)] == ["x", "y", "z"]


def test_a_rebuild_makes_followers_begin_again(tmp_path):
    """The feed then has all nodes, and goes on."""
    device = Device(tmp_path)
    with device.running():
        write(device, *(PutNode(key, key) for key in "abc"), DeleteNode("b"))
        since = page(device, None).position
    with Database(device.home, STORE_KEY) as database:
        rebuild(database, device.identity, SPACE_KEYS)

    with device.running():
        with pytest.raises(PositionTooOldError):
            page(device, since)
        first = page(device, None, limit=1)
        write(device, PutBody("a", "text"))
        assert [each.key for each in first.entries] == ["a"]
        assert told(device, first.position) == [("c", "changed"), ("a", "changed")]


def sqlite_steps(connection, read):
    steps = []
    connection.set_progress_handler(lambda: steps.append(None) or False, 1)
    read(connection)
    connection.set_progress_handler(None)
    return len(steps)


@pytest.mark.parametrize("program", [ALL, TASKS], ids=lambda each: each.name)
def test_an_empty_poll_does_not_grow_with_the_graph(program):
    """It takes SQLite as many steps among 3,000 nodes as among 30."""
    counts = []
    for size in (30, 3_000):
        with running(1) as (device,), reading(device, program) as reader:
            grant(device, program)
            write(device, *(PutNode(f"{n}", "x", "task") for n in range(size)))
            since = page(device, NOW, program).position
            write(device, *(PatchNode(f"{n}", type="x") for n in range(size // 3)))
            since = page(device, since, program).position
            poll = partial(read_changes, since=since, program=program.id, limit=50)

            assert reader.in_snapshot(poll).entries == []
            counts.append(reader.in_snapshot(partial(sqlite_steps, read=poll)))

    assert counts[0] == counts[1] > 0


def test_updated_since_lists_what_changed_on_this_device():
    """Also a node whose text alone changed, and an edit that arrives late."""
    with running(2) as (here, there), reading(here, ALL) as reader:
        write(there, PutNode("late", "late"))
        write(here, *(PutNode(key, key) for key in ("text", "still")))
        here.now_ms += 5_000
        moment = here.now_ms

        write(here, PutBody("text", "a line"))
        give(there, here)

        listed = reader.nodes(limit=9, updated_since_ms=moment)
        assert [each.key for each in listed] == ["late", "text"]
        assert listed[0].updated_ms < moment
        assert reader.nodes(limit=9, updated_since_ms=here.now_ms + 1) == []
