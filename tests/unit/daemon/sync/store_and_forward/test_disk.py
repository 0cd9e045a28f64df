"""Files of a folder on a real disk."""

import asyncio
import errno
import os
import threading
from pathlib import Path

import pytest

from daemon.sync.store_and_forward.disk import (
    FolderFault,
    FolderFaultError,
    FolderFiles,
    FolderThread,
    mount_of,
)


def test_files_are_written_read_listed_and_deleted(tmp_path: Path) -> None:
    """Nothing else is left behind, and deleting twice is no error."""
    files = FolderFiles(tmp_path, None)

    files.write("one", b"content")
    (tmp_path / "folder").mkdir()

    assert files.sizes() == {"one": 7}
    assert files.read("one", 100) == b"content"
    assert files.read("one", 3) == b"con"
    assert files.read("two", 100) == b""
    files.delete("one")
    files.delete("one")
    assert files.sizes() == {}


def test_an_unfinished_file_has_another_name(tmp_path: Path) -> None:
    """What cannot be written whole is not there at all."""
    files = FolderFiles(tmp_path, None)
    (tmp_path / "one").mkdir()  # so that the last step fails

    with pytest.raises(FolderFaultError):
        files.write("one", b"content")

    assert [each.name for each in tmp_path.iterdir()] == ["one"]


def test_a_folder_that_is_not_there_is_named(tmp_path: Path) -> None:
    """Neither a missing folder nor the place of a pulled stick is written to."""
    for files in (
        FolderFiles(tmp_path / "gone", None),
        FolderFiles(tmp_path, tmp_path),  # nothing is mounted there
    ):
        with pytest.raises(FolderFaultError) as caught:
            files.sizes()
        assert caught.value.fault is FolderFault.ABSENT


@pytest.mark.posix("/proc")
def test_the_place_of_a_disk_is_found() -> None:
    """Folders on the system's own disk have none."""
    assert mount_of(Path("/proc/self")) == Path("/proc")
    assert mount_of(Path("/")) is None


async def test_a_job_that_hangs_blocks_nobody() -> None:
    """Others go on, and it is known for how long it has been running."""
    now_ms = 0
    thread, go_on = FolderThread(lambda: now_ms), threading.Event()
    job = asyncio.create_task(thread(lambda: go_on.wait(60)))
    await asyncio.sleep(0)
    now_ms = 90_000

    assert thread.waiting_ms == 90_000
    go_on.set()
    assert await job
    assert thread.waiting_ms == 0


async def test_the_error_of_a_job_is_raised() -> None:
    """With its type, as if the job had run here."""

    def fail() -> None:
        raise OSError(errno.EIO, os.strerror(errno.EIO))

    with pytest.raises(OSError, match="Input/output"):
        await FolderThread(lambda: 0)(fail)
