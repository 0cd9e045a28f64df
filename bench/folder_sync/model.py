"""Measures the CPU time of the embedding model for a folder, on two devices in turn."""

import time
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

from bench.devices import wait_until
from bench.folder_sync import files, usage
from bench.folder_sync.programs import Fractality
from bench.folder_sync.workload import working_copy
from bench.process import DaemonProcess
from bench.report import Figure


def measure_model(source: Path) -> Iterator[Figure]:
    """Yield the model's CPU minutes until all is embedded, on each device."""
    with working_copy(source) as (root, here, there), ExitStack() as stack:
        program = Fractality(root, stack, embeddings=True)
        program.start()
        program.add(here)
        notes = len(files.notes_in(here))
        yield Figure("first device", notes, "min", _minutes(program))
        program.join(there)
        yield Figure("second device", notes, "min", _minutes(program))


def _minutes(program: Fractality) -> float:
    """Wait until the latest device has all vectors; return its model's CPU time."""
    wait_until(program.is_done, every=1)
    daemon = program.daemons[-1]
    while _is_embedding(daemon):
        time.sleep(2)
    return (usage.cpu_seconds(daemon.pid) - daemon.processor_seconds()) / 60


def _is_embedding(daemon: DaemonProcess) -> bool:
    status = daemon.ask("GET", "/v1/status")["embeddings"]
    if status["state"] in ("off", "waiting"):
        raise RuntimeError(status["cause"])
    return bool(status["queued"])
