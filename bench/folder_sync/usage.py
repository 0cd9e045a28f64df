"""Reads the CPU, disk and memory use of a process and its children from /proc."""

import os
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path


def family(process: int) -> list[int]:
    """Return a process and all its running descendants."""
    found = [process]
    for each in found:
        with suppress(OSError):  # it has ended meanwhile
            for children in Path(f"/proc/{each}/task").glob("*/children"):
                found.extend(map(int, children.read_text().split()))
    return found


def cpu_seconds(process: int) -> float:
    """Return the user and system time, with that of running and ended children."""
    ticks = 0
    for each in family(process):
        with suppress(OSError):
            fields = Path(f"/proc/{each}/stat").read_text().rpartition(")")[2]
            ticks += sum(map(int, fields.split()[11:15]))
    return ticks / os.sysconf("SC_CLK_TCK")


def written_megabytes(process: int) -> float:
    """Return the megabytes written to disk; a tmpfs does not count."""
    return sum(_fields(process, "io", "write_bytes")) / 1e6


def memory_megabytes(process: int, field: str) -> float:
    """Return `VmRSS` or the peak, `VmHWM`, of the largest process of a family."""
    return max(_fields(process, "status", field)) * 1024 / 1e6


def _fields(process: int, file: str, name: str) -> Iterable[int]:
    for each in family(process):
        with suppress(OSError):
            for line in Path(f"/proc/{each}/{file}").read_text().splitlines():
                if line.startswith(f"{name}:"):
                    yield int(line.split()[1])
