"""The store is tidied when that is worth while."""

from contextlib import suppress
from itertools import count
from typing import Final

import pytest

from crdt.errors import DamagedError, DiskFullError, StoreError
from crdt.graph.commands import PutNode
from crdt.store.journal import IDLE_BYTES
from daemon.core import memory
from daemon.core.writer.upkeep import Upkeep
from tests.support.replicas.replicas import Device, scratch_folder
from tests.support.runs.limits import files_up_to

LOG_BYTES: Final = 3_000_000
"""Less than what is folded in a short pause."""


def test_caches_are_dropped_after_bulk_work_only(monkeypatch) -> None:
    """That needs no growth of the process. A single save keeps its documents."""
    monkeypatch.setattr(memory, "GROWN_BYTES", 2**40)
    with scratch_folder() as folder:
        device, dropped = Device(folder / "home"), []
        with device.running() as replica:
            clock = count(step=20_000).__next__
            upkeep = Upkeep(
                replica, lambda: device.now_ms, clock, bool, lambda: dropped.append(1)
            )
            for nodes, drops in ((1, 0), (1_000, 1), (2, 1)):
                replica.apply(
                    [PutNode(f"{n}", f"{nodes}") for n in range(nodes)], device.now_ms
                )
                upkeep.note_work()
                while upkeep.wait_seconds() is not None:
                    upkeep.step()
                assert len(dropped) == drops
                if nodes == 1_000:
                    assert not replica._writer.shards._loaded  # noqa: SLF001  # nothing else shows a cache


def test_few_changes_are_tidied_up_seldom() -> None:
    """A person who writes now and then costs no further commits; an import does."""
    with scratch_folder() as folder:
        device = Device(folder / "home")
        with device.running() as replica:
            now_ms = 0
            upkeep = Upkeep(replica, lambda: device.now_ms, lambda: now_ms)

            def tidy_after(count: int) -> float | None:
                """Write so many nodes; return how long the store then is left alone."""
                nonlocal now_ms
                nodes = [PutNode(f"{now_ms}-{n}", "x") for n in range(count)]
                replica.apply(nodes, device.now_ms)
                replica.seal()
                upkeep.note_work()
                upkeep.step()
                assert upkeep.wait_seconds() >= 3  # the next autosave may follow
                now_ms += 3_000
                upkeep.step()
                while (wait := upkeep.wait_seconds()) is not None and wait < 1:
                    upkeep.step()
                return wait

            assert tidy_after(1) is None
            now_ms = 4_000
            assert tidy_after(1) == 6
            assert tidy_after(1_000) is None
            now_ms = 17_000
            assert tidy_after(1) is None


@pytest.mark.posix("a limit of the size of files")
def test_a_full_disk_still_has_room_in_the_log() -> None:
    """When the log cannot grow, it is folded into the file, and edits go on."""
    with scratch_folder() as folder:
        device = Device(folder / "home")
        with device.running() as replica, files_up_to(LOG_BYTES):
            upkeep = Upkeep(replica, lambda: device.now_ms, lambda: 0)
            numbers = count()

            def writes_until_full() -> int:
                written = 0
                with suppress(StoreError):
                    while True:
                        node = PutNode(f"{next(numbers)}", "x" * 1000)
                        replica.apply([node], device.now_ms)
                        replica.seal()
                        written += 1
                return written

            first = writes_until_full()
            upkeep.note_fault(StoreError)
            while upkeep.wait_seconds() == 2:
                upkeep.step()

            assert writes_until_full() > first / 2 > 0


def test_a_lasting_fault_is_logged_once() -> None:
    """Other work succeeds meanwhile, as it only reads."""
    with scratch_folder() as folder:
        device = Device(folder / "home")
        with device.running() as replica:
            now_ms = 0
            upkeep = Upkeep(replica, lambda: device.now_ms, lambda: now_ms)

            assert upkeep.note_fault(DiskFullError)
            upkeep.note_work()
            assert not upkeep.note_fault(DiskFullError)
            assert upkeep.note_fault(DamagedError)
            now_ms = 3_600_000
            assert upkeep.note_fault(DiskFullError)


def test_a_damaged_text_index_does_not_keep_the_journal_long() -> None:
    """Texts are merged last: this only saves time, and the index can be damaged."""
    with scratch_folder() as folder:
        device = Device(folder / "home")
        with device.running() as replica:
            upkeep = Upkeep(replica, lambda: device.now_ms, lambda: 0)
            for batch in range(12):
                nodes = [PutNode(f"{batch} {n}", f"{n} " * 50) for n in range(600)]
                replica.apply(nodes, device.now_ms)
            replica.seal()
            assert replica.totals.journal_bytes > IDLE_BYTES
            device.database.writer.execute("DELETE FROM node_text_data WHERE id > 10")
            with pytest.raises(DamagedError):
                tidy(upkeep)
            assert replica.totals.journal_bytes < IDLE_BYTES


def tidy(upkeep: Upkeep) -> None:
    """Do all that the store needs now."""
    while upkeep.wait_seconds() is not None:
        upkeep.step()
