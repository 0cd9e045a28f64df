"""Measures a large file over an emulated bad line: `python -m bench.bad_line`.

This process joins two networks of this machine. It keeps each packet back for a while,
and loses some. It has to run as root, and needs `/dev/net/tun`. Stock aiortc carries
bytes over the same line for comparison.
"""

import ctypes
import fcntl
import heapq
import os
import random
import select
import struct
import subprocess
import sys
import threading
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from bench.devices import has_file, in_step, wait_until
from bench.process import PROGRAM, DaemonProcess
from bench.report import Figure, print_table
from daemon.core.home.setup import initialise

DELAY_SECONDS: Final = 0.025
"""Of each packet, so that the way there and back takes twice as long."""
LOSS: Final = 0.01
FILE_MEGABYTES: Final = 20
STOCK_MEGABYTES: Final = 2
_SET_INTERFACE: Final = 0x400454CA
"""TUNSETIFF, from Linux's `<linux/if_tun.h>`."""
_PACKETS_ONLY: Final = 0x1001
"""IFF_TUN | IFF_NO_PI."""
_NETWORK: Final = 0x40000000
"""CLONE_NEWNET, from Linux's `<linux/sched.h>`."""
_HOSTS: Final = ("10.9.0.1", "10.9.0.2")


class Side:
    """One of the two networks, kept alive by a process in it."""

    def __init__(self, host: str) -> None:
        """Make the network, with one interface whose packets this process carries."""
        self.host = host
        self._keeper = subprocess.Popen(["unshare", "--net", "sleep", "infinity"])
        self._network = Path(f"/proc/{self._keeper.pid}/ns/net")
        ours = Path("/proc/self/ns/net").readlink()
        wait_until(lambda: self._network.readlink() != ours)
        self.packets = os.open("/dev/net/tun", os.O_RDWR | os.O_NONBLOCK)
        name = f"line{self.packets}"
        request = struct.pack("16sH", name.encode(), _PACKETS_ONLY)
        fcntl.ioctl(self.packets, _SET_INTERFACE, request)
        _run("ip", "link", "set", name, "netns", str(self._keeper.pid))
        _run(*self.inside, "ip", "address", "add", f"{host}/24", "dev", name)
        _run(*self.inside, "ip", "link", "set", name, "up")
        _run(*self.inside, "ip", "link", "set", "lo", "up")

    @property
    def inside(self) -> Sequence[str]:
        """What a command has to begin with to run in this network."""
        return ("nsenter", f"--net={self._network}")

    @contextmanager
    def entered(self) -> Iterator[None]:
        """Let this thread open its sockets in this network."""
        libc = ctypes.CDLL(None)
        with (
            Path("/proc/thread-self/ns/net").open() as here,
            self._network.open() as there,
        ):
            assert libc.setns(there.fileno(), _NETWORK) == 0
            try:
                yield
            finally:
                libc.setns(here.fileno(), _NETWORK)

    def close(self) -> None:
        """End the network."""
        self._keeper.kill()
        self._keeper.wait()


def carry(ends: tuple[int, int], is_over: threading.Event) -> None:
    """Carry packets between two interfaces, late and not all."""
    waiting: list[tuple[float, int, int, bytes]] = []
    dice, numbers = random.Random(1), count()
    while not is_over.is_set():
        due = waiting[0][0] - time.monotonic() if waiting else 0.1
        ready, _, _ = select.select(ends, [], [], max(0.0, min(due, 0.1)))
        for end in ready:
            with suppress(OSError):  # it is empty, or its network has ended
                packet = os.read(end, 65_536)
                if dice.random() >= LOSS:
                    arrives = time.monotonic() + DELAY_SECONDS
                    to = ends[1] if end == ends[0] else ends[0]
                    heapq.heappush(waiting, (arrives, next(numbers), to, packet))
        while waiting and waiting[0][0] <= time.monotonic():
            _, _, to, packet = heapq.heappop(waiting)
            with suppress(OSError):
                os.write(to, packet)


@contextmanager
def bad_line() -> Iterator[tuple[Side, Side]]:
    """Yield two networks that only a bad line joins."""
    is_over = threading.Event()
    with ExitStack() as stack:
        here, there = (Side(host) for host in _HOSTS)
        stack.callback(here.close)
        stack.callback(there.close)
        ends = here.packets, there.packets
        carrying = threading.Thread(target=carry, args=(ends, is_over))
        carrying.start()
        stack.callback(carrying.join)
        stack.callback(is_over.set)
        yield here, there


def measure_file(here: Side, there: Side, folder: Path) -> Figure:
    """Attach a file on one device; measure until the other one has it durably."""
    initialise(folder / "laptop", "laptop", "key-file", None)
    laptop = DaemonProcess(folder / "laptop", program=(*here.inside, *PROGRAM))
    with here.entered():
        laptop.__enter__()
    code = laptop.ask("POST", "/v1/pairing", {})["code"]
    _run(
        *there.inside, *PROGRAM, "--home", str(folder / "phone"), "join", code,
        "--at", f"{here.host}:{laptop.peer_port}", "--name", "phone", "--key-file",
    )  # fmt: skip
    phone = DaemonProcess(folder / "phone", program=(*there.inside, *PROGRAM))
    with there.entered():
        phone.__enter__()
    wait_until(lambda: in_step((laptop, phone)))
    chunks = (os.urandom(1_000_000) for _ in range(FILE_MEGABYTES))
    file = laptop.stream("/v1/files", chunks, method="PUT")
    node = {"label": "film", "type": "file", "metadata": {"file": file}}
    laptop.ask("PUT", "/v1/nodes/film", node)
    seconds = wait_until(lambda: has_file(phone), every=0.05)
    laptop.kill()
    phone.kill()
    return Figure("a file to another device", 0, "MB/s", FILE_MEGABYTES / seconds)


def measure_stock(here: Side, there: Side, folder: Path) -> Figure:
    """Send bytes over a data channel of aiortc as it is."""
    program = (sys.executable, "-m", "bench.stock_channel", str(folder))
    size = str(STOCK_MEGABYTES * 1_000_000)
    with subprocess.Popen([*here.inside, *program, "offer", size]):
        taken = subprocess.run(
            [*there.inside, *program, "answer", size],
            capture_output=True,
            text=True,
            check=True,
        )
    rate = STOCK_MEGABYTES / float(taken.stdout)
    return Figure("stock aiortc, a reliable channel", 0, "MB/s", rate)


def main() -> None:
    """Print both figures."""
    figures = []
    for measure in (measure_file, measure_stock):
        with bad_line() as (here, there), TemporaryDirectory() as folder:
            figures.append(measure(here, there, Path(folder)))
    print_table(figures)


def _run(*command: str) -> None:
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL)


if __name__ == "__main__":
    main()
