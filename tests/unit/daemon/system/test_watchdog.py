"""A daemon whose event loop stands still ends itself; one that is busy lives on."""

import subprocess
import sys
from typing import Final

import pytest

from daemon.system.watchdog import STUCK

_PROGRAM: Final = """
import asyncio, signal, threading
from daemon.system.watchdog import loop_watched

checks = threading.Semaphore(0)

def pause(is_over):
    checks.release()
    return is_over.wait(0.02)

def wait_for_checks():
    for _ in range(20):
        checks.acquire()

async def serve():
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, print)
    with loop_watched(pause):
        {body}
    print("served")

asyncio.run(serve())
"""


def run(body: str) -> subprocess.CompletedProcess[str]:
    """Run a watched loop that does something, in a process of its own."""
    return subprocess.run(
        [sys.executable, "-c", _PROGRAM.format(body=body)],
        capture_output=True,
        text=True,
        timeout=60,
        check=False,
    )


@pytest.mark.posix("signals")
def test_a_loop_that_stands_still_ends_the_process() -> None:
    """The exit status is a failure, and the log says where it stood."""
    ended = run("while True: pass")

    assert ended.returncode == STUCK
    assert "is blocked" in ended.stderr
    assert "in serve" in ended.stderr


@pytest.mark.parametrize("body", ["await asyncio.to_thread(wait_for_checks)", "pass"])
@pytest.mark.posix("signals")
def test_a_loop_that_turns_is_left_alone(body: str) -> None:
    """However long it waits, and when it ends at once."""
    ended = run(body)

    assert (ended.returncode, ended.stdout) == (0, "served\n")
