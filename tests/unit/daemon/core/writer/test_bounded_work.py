"""The work of a write, and of all that follows it, does not grow with the graph."""

import gc
import sys
from functools import partial

import apsw
import pytest

from crdt.graph.commands import PatchNode, PutBody, PutNode
from crdt.read_model import origins
from crdt.read_model.past.node_past import DAY_MS
from crdt.read_model.text_search import names
from crdt.read_model.text_search.file_texts import unread_files
from daemon.core.writer.upkeep import Upkeep
from tests.support.replicas.replicas import Device

AFTER_COMMITS = (
    origins.has_notes,
    origins.source_names,
    origins.note_sources,
    origins.read_paths,
    origins.count_minor,
    names.awaited_names,
    unread_files,
)


def instructions(connection, work, unit=1):
    """Return how many instructions SQLite's virtual machine runs for some work."""
    counted = []
    connection.set_progress_handler(lambda: counted.append(1) or False, unit)
    work()
    connection.set_progress_handler(None)
    return len(counted) * unit


def work_in(home, size):
    device = Device(home)
    with device.running() as replica:
        replica.maintenance.defer_indexing()
        store = device.database.writer
        upkeep = Upkeep(replica, lambda: device.now_ms, lambda: device.now_ms)
        count = partial(instructions, store)

        def steps():
            upkeep.note_work()
            while upkeep.wait_seconds() is not None:
                device.now_ms += 3_600_000  # so the hourly steps are due, too
                yield upkeep.step

        nodes = [PutNode(f"n{n}", f"tea {n}") for n in range(size)]
        replica.apply(nodes, device.now_ms, request=b"import")
        for step in steps():
            step()
        found = {
            type(each).__name__: count(partial(replica.apply, [each], device.now_ms))
            for each in (
                PutNode("a", "b"),
                PatchNode("n1", label="c"),
                PutBody("n2", "d"),
            )
        }
        found |= {each.__name__: count(partial(each, store)) for each in AFTER_COMMITS}
        found["labels"] = count(partial(names.labels_with_links, store, "tea"))
        found["longest step"] = max(map(count, steps()))
        return found


def test_ten_times_the_nodes_cost_no_more_work(tmp_path):
    """For a write, the queries after it, and the longest step of maintenance."""
    small, large = (work_in(tmp_path / str(size), size) for size in (1_000, 10_000))
    assert {k: (small[k], n) for k, n in large.items() if n > 1.3 * small[k]} == {}


def longest_wait(home, size):
    """Return the most instructions of a step while a write waits, with old history."""
    device = Device(home)
    with device.running() as replica:
        replica.maintenance.defer_indexing()
        store, keys = device.database.writer, [f"n{n}" for n in range(size)]
        upkeep = Upkeep(replica, lambda: device.now_ms, lambda: device.now_ms)
        replica.apply([PutNode(key, "tea") for key in keys], device.now_ms)
        for word in ("pot", "cup", "mug"):
            replica.apply(
                [PutBody(key, f"{word} " * 70) for key in keys], device.now_ms
            )

        def tidy(*, is_awaited=False, steps=-1):
            upkeep.note_work()
            while upkeep.wait_seconds() is not None and (steps := steps - 1):
                device.now_ms += 3_600_000
                step = partial(upkeep.step, lambda: is_awaited)
                yield instructions(store, step, unit=100)

        assert max(tidy()) > 0
        changes = store.execute("SELECT count(*) FROM node_past").get
        device.now_ms += 40 * DAY_MS
        longest = max(tidy(is_awaited=True, steps=10))
        assert store.execute("SELECT count(*) FROM node_past").get == changes
        assert max(tidy()) > 2 * longest
        assert store.execute("SELECT count(*) FROM node_past").get == size
        return longest


def test_a_scan_of_the_history_gives_way_to_a_write(tmp_path):
    """It is rolled back, and done when nobody waits."""
    small, large = (longest_wait(tmp_path / str(size), size) for size in (150, 600))
    assert large < 1.3 * small


@pytest.mark.skipif(sys.version_info >= (3, 15), reason="its only wheel has the leak")
def test_nested_queries_leave_no_cursor():
    """Each live cursor makes all later queries of its connection slower."""
    store = apsw.Connection("")
    for _ in store.execute("SELECT 1"):
        assert store.execute("SELECT 2").get == 2
    assert [e for e in gc.get_referrers(store) if isinstance(e, apsw.Cursor)] == []
