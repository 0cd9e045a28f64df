"""While nobody uses a store, it is made small, and all that was promised stays."""

import os
import random
import shutil
import signal
from collections.abc import Callable, Iterator
from itertools import count
from pathlib import Path
from typing import Final

import apsw
import pytest

from crdt.graph.commands import (
    DeleteNode,
    PatchNode,
    PutBody,
    PutEdge,
    PutNode,
    RestoreNode,
    Undo,
)
from crdt.read_model.past.history import read_version
from crdt.read_model.past.node_past import DAY_MS, TRASH_MS, NodeChange, changes_of
from crdt.read_model.past.thinning import thin
from crdt.replica.backup import open_backup
from crdt.replica.restore import create_store_from_backup
from tests.support.replicas.exchanging import check_equal, check_rebuilt, settle
from tests.support.replicas.replicas import (
    STORE_KEY,
    Device,
    content,
    identity,
    next_undo,
    scratch_folder,
)

NODES: Final = 40
ROUNDS: Final = 12
SMALL: Final = {
    "crdt.store.journal.IDLE_BYTES": 0,
    "crdt.store.database._IDLE_LOG_BYTES": 0,
    "crdt.replica.graph_writer._FREEZE_AT_ONCE": 7,
    "crdt.replica.maintenance._COMPACT_AT_ONCE": 5,
    "crdt.replica.maintenance._FREE_BYTES": 1024,
    "crdt.store.shards._SMALL_SHARD": 0,
    "crdt.read_model.past.past_blocks.PACKED_ROWS": 100,
    "crdt.read_model.past.past_blocks.KEPT_ROWS": 20,
    "crdt.read_model.past.past_blocks.BLOCK_ROWS": 30,
}
"""So that a small store has much to tidy."""


@pytest.fixture(autouse=True)
def _small_steps(monkeypatch: pytest.MonkeyPatch) -> None:
    for name, value in SMALL.items():
        monkeypatch.setattr(name, value)


@pytest.fixture
def folder() -> Iterator[Path]:
    with scratch_folder() as made:
        yield made


def write(device: Device) -> None:
    """Overwrite all labels again and again, with texts, edges and deletions."""
    dice = random.Random(1)
    keys = [f"node {number}" for number in range(NODES)]
    device.replica.apply([PutNode(key, key) for key in keys], device.now_ms)
    for turn in range(ROUNDS):
        dice.shuffle(keys)
        for key in keys:
            device.now_ms += 1000
            device.monotonic_ms += 1000
            device.replica.apply([PatchNode(key, label=f"{key} {turn}")], device.now_ms)
        device.replica.apply(
            [PutBody(keys[0], f"{turn}"), PutEdge(keys[1], keys[2]), *gone(keys[3])],
            device.now_ms,
        )
    device.replica.apply([DeleteNode(keys[4])], device.now_ms)


def gone(key: str) -> tuple[DeleteNode, RestoreNode]:
    """Return commands that leave nothing but a past."""
    return DeleteNode(key), RestoreNode(key)


def tidy(device: Device) -> int:
    """Do all that is done while nobody uses a store; return how many steps it took."""
    store, replica = device.replica.maintenance, device.replica
    for steps in count():
        is_more = (
            store.freeze()
            or store.compact()
            or replica.prune(device.now_ms)
            or store.pack_past(device.now_ms)
            or store.shrink()
        )
        if not is_more:
            return steps
    raise AssertionError


def past(device: Device) -> dict[int, list[NodeChange]]:
    """Return all that is known of the past of each node."""
    numbers = range(1, len(device.replica.index.keys) + 1)
    return {each: changes_of(device.database.writer, each) for each in numbers}


def rows(device: Device, table: str) -> int:
    return len(device.database.writer.execute(f"SELECT 1 FROM {table}").fetchall())


def in_child(work: Callable[[], None]) -> int:
    """Run something in a process of its own; return how that ended."""
    process = os.fork()
    if process == 0:
        ended = 1
        try:
            work()
            ended = 0
        finally:
            os._exit(ended)
    return os.waitstatus_to_exitcode(os.waitpid(process, 0)[1])


def test_a_tidy_store_holds_the_same(folder: Path) -> None:
    """Nodes, texts, digest and the past are as before, in half the room or less."""
    device = Device(folder / "home", members=(identity(0),))
    with device.running():
        write(device)
        before = content(device), past(device)
        changes, size = rows(device, "node_past"), store_size(device)

        assert tidy(device) > 10

        assert (content(device), past(device)) == before
        assert rows(device, "node_past") < changes / 3
        assert rows(device, "journal") == 0
        assert store_size(device) < size / 2
        check_rebuilt(device)


def store_size(device: Device) -> int:
    """Return the size of a store with its log."""
    return sum(each.stat().st_size for each in device.home.iterdir())


# Python 3.12 and newer warn that another thread, as that of xdist, could hold a lock.
# The child needs nothing that such a thread uses.
@pytest.mark.filterwarnings("ignore:.* use of fork:DeprecationWarning")
@pytest.mark.posix("fork")
def test_a_kill_while_tidying_loses_nothing(folder: Path) -> None:
    """Wherever SQLite is in its work, a new start finds everything, and goes on."""
    device = Device(folder / "home", members=(identity(0),))
    with device.running(clean=False):
        write(device)
        before = content(device), past(device)

    def tidy_copy(home: Path, look: Callable[[], bool]) -> None:
        copy = Device(home, members=device.members, now_ms=device.now_ms)
        with copy.running(clean=False):
            copy.database.writer.set_progress_handler(look, 50)
            tidy(copy)

    def killed_after(moment: int) -> Callable[[], bool]:
        moments = count(1)

        def look() -> bool:
            if next(moments) == moment:
                os.kill(os.getpid(), signal.SIGKILL)
            return False

        return look

    for power in range(30):
        home = Path(shutil.copytree(device.home, folder / f"{power}"))
        look = killed_after(2**power)
        status = in_child(lambda home=home, look=look: tidy_copy(home, look))  # type: ignore[misc]  # it is called at once
        copy = Device(home, members=device.members, now_ms=device.now_ms, starts=1)
        with copy.running(clean=False):
            assert (content(copy), past(copy)) == before
            tidy(copy)
            assert (content(copy), past(copy)) == before
        if status == 0:
            break
        assert status == -signal.SIGKILL
    assert power > 6


def test_packed_changes_are_undone_and_brought_back(folder: Path) -> None:
    """What was compressed together is as good as what was not."""
    undone = []
    for name in ("tidied", "other"):
        device = Device(folder / name, members=(identity(0),))
        with device.running() as replica:
            write(device)
            if name == "tidied":
                tidy(device)
            store, number = device.database.writer, replica.index.keys.number("node 7")
            first = past(device)[number][-1].id
            assert read_version(store, replica.index, number, first).fields.label == (
                "node 7"
            )
            for _ in range(3 * NODES):
                plan = next_undo(device)
                assert plan is not None
                (outcome,) = replica.apply([Undo(step=plan.step)], device.now_ms)
                assert not isinstance(outcome, Exception)
            undone.append(content(device))
    assert undone[0] == undone[1]
    assert undone[0].digest == undone[1].digest


def test_many_changes_at_once_are_compressed_at_once(
    folder: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The past and what an undo brings back are the same as if each had a row."""
    found = []
    for many in (10, 1000):
        monkeypatch.setattr("crdt.read_model.past.node_past.MANY_ROWS", many)
        device = Device(folder / f"{many}", members=(identity(0),))
        with device.running() as replica:
            write(device)
            overwritten = [PatchNode(f"node {n}", label="new") for n in range(NODES)]
            others = DeleteNode("node 9"), PutBody("node 8", "text"), *gone("node 7")
            for request in (b"first", b"second"):
                replica.apply([*overwritten, *others], device.now_ms, request)
                replica.apply([RestoreNode("node 9")], device.now_ms)
            assert (rows(device, "past_block") > 0) == (many == 10)
            found.append((content(device), past(device)))
            for _ in range(4):
                plan = next_undo(device)
                assert plan is not None
                replica.apply([Undo(step=plan.step)], device.now_ms)
            found.append((content(device), past(device)))
    assert found[:2] == found[2:]


def test_the_oldest_changes_go_first(
    folder: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """What takes too much room is forgotten in order, packed or not, with its steps.

    The past of what is in the trash stays.
    """
    monkeypatch.setattr("crdt.read_model.past.thinning._THINNED_AT_ONCE", 20)
    device = Device(folder / "home", members=(identity(0),))
    with device.running():
        write(device)
        tidy(device)
        store = device.database.writer
        query = "SELECT id FROM node WHERE deleted_ms IS NOT NULL"
        trash = {number for (number,) in store.execute(query)}

        def changes(*, in_trash: bool) -> list[tuple[int, int]]:
            found = (each for some in past(device).values() for each in some)
            return sorted(
                (c.id, c.step) for c in found if (c.node in trash) == in_trash
            )

        known, kept = changes(in_trash=False), changes(in_trash=True)
        while thin(store, device.now_ms, most_bytes=5_000):
            pass
        left = changes(in_trash=False)
        assert changes(in_trash=True) == kept != []
        assert 20 < len(left) < len(known) / 2
        assert left == known[-len(left) :]
        for _ in range(2 * len(left)):
            plan = next_undo(device)
            if plan is None:
                break
            assert plan.step > known[-len(left) - 1][1]
            device.replica.apply([Undo(step=plan.step)], device.now_ms)
        assert plan is None


def test_old_changes_are_joined_though_they_were_packed(folder: Path) -> None:
    """After a month, a store that was tidied has the same past as one that was not."""
    tidied = Device(folder / "tidied", members=(identity(0),))
    other = Device(folder / "other", members=(identity(0),))
    found = []
    for device in (tidied, other):
        with device.running() as replica:
            write(device)
            if device is tidied:
                tidy(device)
                assert rows(device, "past_block") > 3
            while replica.maintenance.thin_past(device.now_ms + TRASH_MS + DAY_MS):
                pass
            assert rows(device, "past_block") == 0
            found.append(past(device))
    assert found[0] == found[1]


def test_pages_in_memory_are_given_back(folder: Path) -> None:
    """A long run adds pages with each change; while nobody uses the store, they go."""
    device = Device(folder / "home", members=(identity(0),))
    with device.running() as replica:
        write(device)
        before = apsw.memory_used()
        replica.maintenance.drop_cache()
        assert apsw.memory_used() < before * 2 / 3


def test_a_restored_backup_has_the_packed_past(folder: Path) -> None:
    """The former device is named as the author of what it changed."""
    device = Device(folder / "home", members=(identity(0),))
    with device.running() as replica:
        write(device)
        tidy(device)
        before = past(device)
        replica.back_up(folder / "backup", device.now_ms)
    restored = folder / "restored"
    restored.mkdir()
    with open_backup(folder / "backup", device.identity.backup_key()) as backup:
        create_store_from_backup(backup, restored, STORE_KEY, identity(1))

    again = Device(restored, 1, now_ms=device.now_ms, starts=1)
    with again.running():
        after = past(again)
        assert {each.device for changes in after.values() for each in changes} != {0}
        assert [len(changes) for changes in after.values()] == [
            len(changes) for changes in before.values()
        ]


def test_a_device_that_reads_gets_all_of_a_tidy_store(folder: Path) -> None:
    """Tidying takes nothing from those who were away meanwhile."""
    here, there = (
        Device(folder / f"{n}", n, members=(identity(0), identity(1))) for n in range(2)
    )
    with here.running(), there.running():
        write(here)
        tidy(here)
        settle((here, there))
        tidy(there)
        check_equal((here, there))
