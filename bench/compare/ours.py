"""Does the work of the comparison with Fractality: real daemons, by their API."""

import subprocess
import sys
import time
from collections.abc import Sequence
from pathlib import Path
from typing import Final, NamedTuple

from bench.cases import awaited_writes
from bench.devices import (
    SELDOM_SECONDS,
    edit_apart,
    in_step,
    live_edits,
    pair,
    wait_until,
)
from bench.process import DaemonProcess

LIVE_EDITS: Final = 100
MEBIBYTE: Final = 2**20
_MEGABYTE: Final = 1_000_000
_TIDYING_SECONDS: Final = 12
_MODEL: Final = Path(sys.prefix, "share", "fractality", "models", "english")


class Contender(NamedTuple):
    """A version of Fractality, with its model or without."""

    program: Sequence[str]
    embeddings: bool = True

    def daemon(self, home: Path) -> DaemonProcess:
        """Return the daemon of a home; it does not run yet."""
        # A release has no model of its own.
        variables = {"FRACTALITY_MODEL": str(_MODEL)}
        return DaemonProcess(
            home, embeddings=self.embeddings, program=self.program, variables=variables
        )

    def first_device(self, home: Path) -> DaemonProcess:
        """Make a home, and return its daemon."""
        command = *self.program, "--home", str(home), "init", "--key-file", "--yes"
        subprocess.run(command, capture_output=True, check=True)
        return self.daemon(home)


class Pair(NamedTuple):
    """Two devices that have the graph with all its vectors."""

    laptop: DaemonProcess
    phone: DaemonProcess
    disk: float
    """The first device's disk use when idle, in MiB."""


def settled_pair(contender: Contender, folder: Path, graph: Sequence[bytes]) -> Pair:
    """Create two paired devices with the graph, and wait until sync, embedding and
    maintenance have ended.
    """
    with contender.first_device(folder / "laptop") as laptop:
        _import(laptop, graph)
        pair(laptop, folder / "phone")
        with contender.daemon(folder / "phone") as phone:
            wait_until(lambda: in_step((laptop, phone)), every=1)
            _wait_for_vectors(laptop, phone)
            time.sleep(_TIDYING_SECONDS)
    size = sum(each.stat().st_size for each in laptop.home.rglob("*"))
    return Pair(laptop, phone, size / MEBIBYTE)


def measure_new(
    contender: Contender, folder: Path, graph: Sequence[bytes], nodes: int
) -> dict[str, list[float]]:
    """Measure how a first and a second device get the graph."""
    with contender.first_device(folder / "laptop") as laptop:
        seconds = _import(laptop, graph)
        pair(laptop, folder / "phone")
        with contender.daemon(folder / "phone") as phone:
            sync = wait_until(lambda: in_step((laptop, phone)), every=SELDOM_SECONDS)
    return {"import": [nodes / seconds], "sync": [sync]}


def measure_settled(devices: Pair, nodes: int, seed: int) -> dict[str, list[float]]:
    """Measure the daily work of two devices; they are settled again afterwards."""
    with devices.laptop as laptop:
        found = {
            "disk": [devices.disk],
            "start": [laptop.start_seconds],
            "memory": [laptop.metric("resident_bytes") / _MEGABYTE],
        }
        with devices.phone as phone:
            wait_until(lambda: in_step((laptop, phone)))
            _wait_for_vectors(laptop, phone)
            found["live"] = live_edits(laptop, phone, seed, LIVE_EDITS)
            wait_until(lambda: in_step((laptop, phone)))
            edit_apart(laptop, phone, seed)
            found["apart"] = [wait_until(lambda: in_step((laptop, phone)))]
            _wait_for_vectors(laptop, phone)
        found["flushed"] = [awaited_writes(laptop, nodes, seed)]
    return found


def _import(daemon: DaemonProcess, graph: Sequence[bytes]) -> float:
    """Send the graph as one batch; return how many seconds it took."""
    begun = time.perf_counter()
    done = daemon.stream("/v1/batch", graph)
    assert done["done"], done
    assert not done["failed"], done
    return time.perf_counter() - begun


def _wait_for_vectors(*daemons: DaemonProcess) -> None:
    def is_done(daemon: DaemonProcess) -> bool:
        status = daemon.ask("GET", "/v1/status")["embeddings"]
        return status["state"] == "off" or not status["queued"]

    wait_until(lambda: all(map(is_done, daemons)), every=0.25)
