"""Which backups of a schedule are kept."""

import asyncio
import io
import os
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass
from datetime import date, timedelta
from pathlib import Path
from threading import Event

import pytest
from hypothesis import given
from hypothesis import strategies as st

from daemon.core.writer.owner import Owner
from daemon.system.backups.backup_writer import BackupSource, BackupWriter
from daemon.system.backups.backups import (
    ScheduledBackups,
    copy_attachments,
    copy_whole,
    superfluous,
)
from tests.support.replicas.replicas import START_MS, Device, scratch_folder
from tests.support.waiting import until

FIRST = date(2026, 1, 1)


@given(st.sets(st.integers(1, 900), min_size=1, max_size=900))
def test_backups_thin_out_with_age(numbers: set[int]) -> None:
    """Day by day the last seven stay, few others, and one of each of 12 months."""
    held: set[date] = set()
    made = [FIRST + timedelta(days=number) for number in sorted(numbers)]
    for day in made:
        held.add(day)
        held -= superfluous(held)

    assert set(made[-7:]) <= held
    assert len(held) <= 7 + 4 + 12
    months = list(dict.fromkeys((day.year, day.month) for day in reversed(made)))
    assert {(day.year, day.month) for day in held} >= set(months[:12])


class BreakingFile(io.BytesIO):
    """A file of which only the beginning can be read."""

    def read(self, size: int | None = -1) -> bytes:
        del size
        if self.tell():
            raise OSError("read error")
        return super().read(10)


def test_half_a_backup_does_not_stay(tmp_path: Path) -> None:
    """On a full disk its remains would take the room of the next one."""
    with pytest.raises(OSError, match="read error"):
        copy_whole(
            iter(BreakingFile(bytes(20)).read, b""), tmp_path / "backup", Event()
        )

    assert list(tmp_path.iterdir()) == []


@dataclass
class Keeping:
    """A device that backs itself up."""

    files: Path
    """The attachments of its home."""
    target: Path
    lock: asyncio.Lock
    task: asyncio.Task[None]

    async def stop(self) -> None:
        self.task.cancel()
        with suppress(asyncio.CancelledError):
            await self.task


@asynccontextmanager
async def keeping(prepare: Callable[[Path, Path], object]) -> AsyncIterator[Keeping]:
    """Make a backup; `prepare` gets the folder of the attachments and its copy."""
    with scratch_folder() as folder:
        device = Device(folder / "home")
        target = folder / "disk"
        target.mkdir()
        with device.running():
            files = device.home / "files"
            files.mkdir()
            prepare(files, target / "fractality-12345678-files")
            replica = device.replica
            owner = Owner(lambda: replica, lambda: START_MS, lambda: 0, lambda _: None)
            lock = asyncio.Lock()
            sources = [BackupSource(device.home, owner)]
            writer = BackupWriter(owner, lambda: asyncio.sleep(0, sources))
            backups = ScheduledBackups(target, "12345678", writer, lock)
            async with asyncio.timeout(60), owner:
                task = asyncio.create_task(backups.keep())
                kept = Keeping(files, target, lock, task)
                yield kept
                await kept.stop()


async def test_the_graph_is_backed_up_before_its_attachments() -> None:
    """If there is no room for large files, the thoughts are safe all the same."""
    async with keeping(lambda _, copies: copies.touch()) as kept:  # none can be copied
        await until(lambda: [*kept.target.glob("*.backup")])


@pytest.mark.posix("a named pipe")
async def test_nobody_waits_for_a_film_that_is_copied() -> None:
    """Meanwhile others can make a backup, and the daemon can stop."""
    async with keeping(lambda files, _: os.mkfifo(files / "film")) as kept:
        # A pipe is opened when somebody reads it, and it ends when its writer wants.
        with await asyncio.to_thread((kept.files / "film").open, "wb", 0) as film:
            assert not kept.lock.locked()

            await kept.stop()

            with pytest.raises(BrokenPipeError):
                film.writelines([bytes(2**16)] * 64)


def test_attachments_leave_room_for_later_backups(tmp_path: Path) -> None:
    """Else the disk would be full of films, and no thought were saved any more."""
    (tmp_path / "files").mkdir()
    (tmp_path / "files" / "film").write_bytes(bytes(1000))
    copies = tmp_path / "copies"

    with pytest.raises(OSError, match="No space left"):
        copy_attachments(tmp_path, copies, 2**60, Event())
    assert list(copies.iterdir()) == []
    copy_attachments(tmp_path, copies, 0, Event())
    assert (copies / "film").read_bytes() == bytes(1000)
