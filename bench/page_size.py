"""Compares the page sizes of a new store: `python -m bench.page_size NODES...`.

One device without the model imports a graph, and then changes labels one by one. Each
figure includes the maintenance that follows.
"""

import random
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final
from unittest.mock import patch

from bench.generator import Vocabulary, batch_lines, key
from bench.process import DaemonProcess
from bench.report import Figure, machine
from daemon.core.home.setup import initialise

_PAGE_BYTES: Final = 1024, 4096
_WRITES: Final = 600
_QUIET_SECONDS: Final = 12
_IDLE_SECONDS: Final = 0.15
"""Of CPU time within the quiet time."""


def measure_page_size(page_bytes: int, nodes: int) -> Iterator[Figure]:
    """Yield CPU time, bytes written and disk use with one page size."""
    rng, vocabulary = random.Random(1), Vocabulary(1)
    with TemporaryDirectory(prefix="fractality-bench-") as folder:
        home, name = Path(folder) / "home", f"pages of {page_bytes}"
        with patch("crdt.store.database._PAGE_BYTES", page_bytes):
            initialise(home, "bench", "key-file", None)
        with DaemonProcess(home, embeddings=False) as daemon:
            started = daemon.processor_seconds(), daemon.written_bytes()
            daemon.stream("/v1/batch", [*batch_lines(nodes, 1)])
            imported = _used_until_idle(daemon)
            disk = sum(e.stat().st_size for e in home.iterdir() if e.is_file())
            for _ in range(_WRITES):
                label = {"label": vocabulary.sentence(rng)}
                daemon.ask("PUT", f"/v1/nodes/{key(rng.randrange(nodes))}", label)
            changed = _used_until_idle(daemon)
    yield Figure(f"{name}: import, CPU", nodes, "s", imported[0] - started[0])
    yield Figure(f"{name}: import", nodes, "MB", (imported[1] - started[1]) / 1e6)
    yield Figure(f"{name}: disk", nodes, "MB", disk / 1e6)
    written = (changed[1] - imported[1]) / _WRITES
    yield Figure(f"{name}: a change", nodes, "kB", written / 1000)


def _used_until_idle(daemon: DaemonProcess) -> tuple[float, int]:
    """Return the CPU time and the bytes written so far, once maintenance has ended."""
    while True:
        before = daemon.processor_seconds()
        time.sleep(_QUIET_SECONDS)
        if daemon.processor_seconds() - before < _IDLE_SECONDS:
            return daemon.processor_seconds(), daemon.written_bytes()


if __name__ == "__main__":
    sys.stdout.write(f"{machine()}\n")
    for count in map(int, sys.argv[1:] or ["10000"]):
        for size in _PAGE_BYTES:
            for figure in measure_page_size(size, count):
                sys.stdout.write(f"{figure.line()}\n")
