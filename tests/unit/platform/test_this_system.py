"""What the room `platform` promises, on whichever system the tests run."""

import os
import socket
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from fractality_client import platform
from tests.support.runs.rights import let_all_read

NEW = os.O_RDWR | os.O_CREAT | os.O_EXCL
STOPPING = """
import asyncio, os
from fractality_client import platform

async def main():
    stop = asyncio.Event()
    with platform.stop_requests(stop.set):
        print(os.getpid(), flush=True)
        await stop.wait()
    print("in order")

with asyncio.Runner(loop_factory=asyncio.SelectorEventLoop) as runner:
    runner.run(main())
"""


def test_bytes_stay_as_they_are_for_threads_that_share_a_file(tmp_path: Path) -> None:
    """Also line ends, and the byte that ends a text on Windows."""
    pieces = [bytes([number]) + b"\n\x1a\r\n" * 50 for number in range(200)]
    size, file = len(pieces[0]), platform.open_file(tmp_path / "ü字", NEW)

    def write_and_read(number: int) -> bytes:
        platform.write_at(file, pieces[number], number * size)
        return platform.read_at(file, size, number * size)

    with ThreadPoolExecutor(4) as threads:
        assert list(threads.map(write_and_read, range(200))) == pieces
    platform.flush(file)
    os.close(file)
    for each in tmp_path / "ü字", tmp_path:
        platform.flush_path(each)
    assert (tmp_path / "ü字").read_bytes() == b"".join(pieces)


def test_an_open_file_can_be_renamed_and_deleted(tmp_path: Path) -> None:
    """Its reader goes on; errors are the usual ones."""
    file = platform.open_file(tmp_path / "a", NEW)
    platform.write_at(file, b"kept", 0)
    with pytest.raises(FileExistsError):
        platform.open_file(tmp_path / "a", NEW)
    (tmp_path / "a").rename(tmp_path / "b")
    (tmp_path / "b").unlink()

    assert platform.read_at(file, 9, 0) == b"kept"
    os.close(file)
    with pytest.raises(FileNotFoundError):
        platform.open_file(tmp_path / "b", os.O_RDONLY)


def test_a_lock_keeps_others_out_until_its_file_is_closed(tmp_path: Path) -> None:
    """But they can still read the file."""
    (tmp_path / "lock").write_bytes(b"readable")
    first, second = (platform.open_file(tmp_path / "lock", os.O_RDWR) for _ in "12")
    platform.lock(first)
    with pytest.raises(BlockingIOError):
        platform.lock(second)
    assert platform.read_at(second, 8, 0) == b"readable"
    os.close(first)
    platform.lock(second)
    os.close(second)


def test_private_files_are_told_from_others(tmp_path: Path) -> None:
    """New ones are private from the beginning."""
    platform.make_private_folder(tmp_path / "a" / "home")
    file = platform.open_file(tmp_path / "secret", NEW)
    assert platform.is_private(file)
    os.close(file)
    assert platform.is_private(tmp_path / "a" / "home")

    let_all_read(tmp_path / "secret")
    assert not platform.is_private(tmp_path / "secret")
    platform.make_private(tmp_path / "secret")
    assert platform.is_private(tmp_path / "secret")


def test_a_process_survives_the_question_and_stops_when_asked() -> None:
    """On Windows, `os.kill(pid, 0)` would end it."""
    command = [sys.executable, "-c", STOPPING]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        try:
            pid = int(process.stdout.readline())
            assert [platform.is_alive(pid) for _ in range(3)] == [True] * 3
            platform.ask_to_stop(pid)
            assert process.stdout.readline() == "in order\n"
            assert process.wait(60) == 0
        finally:
            process.kill()
    assert not platform.is_alive(pid)


def test_nobody_takes_a_claimed_port_away() -> None:
    """Not even a program that asks to share it."""
    with socket.socket() as ours, socket.socket() as theirs:
        platform.claim_port(ours)
        ours.bind(("127.0.0.1", 0))
        ours.listen()
        theirs.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        with pytest.raises(OSError, match=r"\d"):
            theirs.bind(ours.getsockname())


@pytest.mark.windows
def test_a_file_can_get_the_creation_time_of_another(tmp_path) -> None:
    """On Windows, `st_ctime` is that time."""
    old, new = Path(sys.executable), tmp_path / "new"
    new.touch()
    platform.copy_creation_time(str(old), str(new))

    if "WINEPREFIX" in os.environ:
        pytest.skip("Wine stores no creation time")
    assert new.stat().st_ctime_ns == old.stat().st_ctime_ns
