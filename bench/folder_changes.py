"""Measures the CPU time of small changes in notes folders of two sizes.

Usage: python -m bench.folder_changes [PROGRAM]

PROGRAM is the `fractality` of another release, which then reads the pictures, too. One
device runs, without the model.
"""

import json
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from typing import Final

import click

from bench.process import PROGRAM, DaemonProcess

_SIZES: Final = (2_000, 20_000)
_PICTURES: Final = 2_000
_CHANGES: Final = 25
_PAUSE_SECONDS: Final = 0.9
_IDLE_SECONDS: Final = 3.0
_IDLE_CPU_SECONDS: Final = 0.05


@contextmanager
def _device(program: Sequence[str]) -> Iterator[tuple[DaemonProcess, Path]]:
    with TemporaryDirectory() as root:
        home, folder = Path(root, "home"), Path(root, "notes")
        folder.mkdir()
        init = (*program, "--home", str(home), "init", "--yes", "--key-file")
        subprocess.run(init, check=True, capture_output=True)
        with DaemonProcess(home, embeddings=False, program=program) as daemon:
            yield daemon, folder


def _at_rest(daemon: DaemonProcess, nodes: int) -> float:
    """Wait until a daemon is idle and has `nodes` nodes; return its CPU time."""
    while True:
        before = daemon.processor_seconds()
        time.sleep(_IDLE_SECONDS)
        seconds = daemon.processor_seconds()
        if seconds - before >= _IDLE_CPU_SECONDS:
            continue
        status = daemon.ask("GET", "/v1/status")
        is_read = all(each["in_step"] for each in status["notes_folders"])
        if is_read and status["spaces"][0]["nodes"] == nodes:
            return seconds


def changes(size: int) -> dict[str, float]:
    """Return the milliseconds of CPU for each kind of change."""
    with _device(PROGRAM) as (daemon, folder):
        for number in range(size):
            text = f"Entry {number} follows [[note{number // 2}]].\n"
            (folder / f"note{number}.md").write_text(text)
        daemon.ask("POST", "/v1/notes-folders", {"path": str(folder)})
        _at_rest(daemon, size)
        # The first change after a start builds the index of names.
        (folder / "note0.md").write_text("See [[note1]].\n")
        found, before = dict[str, float](), _at_rest(daemon, size)
        names = {
            "save": "note{}.md",
            "new note": "new{}.md",
            "new picture": "image{}.png",
        }
        for added, (kind, name) in enumerate(names.items()):
            for number in range(_CHANGES):
                with (folder / name.format(number)).open("a") as file:
                    file.write(f"One more line, number {number}.\n")
                time.sleep(_PAUSE_SECONDS)
            after = _at_rest(daemon, size + added * _CHANGES)
            found[kind], before = round((after - before) * 1000 / _CHANGES, 1), after
        return found


def pictures(program: Sequence[str]) -> float:
    """Return the seconds of CPU for the first reading of many small pictures."""
    with _device(program) as (daemon, folder):
        for number in range(_PICTURES):
            (folder / f"{number}.png").write_bytes(Random(number).randbytes(4_000))
        before = _at_rest(daemon, 0)
        daemon.ask("POST", "/v1/notes-folders", {"path": str(folder)})
        return round(_at_rest(daemon, _PICTURES) - before, 1)


def main() -> None:
    """Print a line of JSON for each measurement."""
    for size in _SIZES:
        click.echo(json.dumps({"notes": size, "cpu_ms": changes(size)}))
    for program in (*PROGRAM, *sys.argv[1:]):
        click.echo(
            json.dumps({"program": program, "pictures_cpu_s": pictures([program])})
        )


if __name__ == "__main__":
    main()
