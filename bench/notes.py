"""Measures reading a folder of notes: first, again unchanged, and one changed note."""

import random
import resource
import subprocess
import time
from collections.abc import Iterator
from itertools import islice
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from bench.generator import Vocabulary
from bench.process import PROGRAM, DaemonProcess
from bench.report import Figure
from daemon.core.home.setup import initialise

NOTES: Final = 6_500
LINKS: Final = 38_000
_SENTENCES: Final = 25


def notes(seed: int) -> Iterator[tuple[str, str]]:
    """Yield (path, text) of notes in folders, with links, tags and properties."""
    rng = random.Random(f"notes {seed}")
    vocabulary = Vocabulary(seed)
    names = [
        f"area {number % 40}/{vocabulary.sentence(rng)[:40].strip()} {number}"
        for number in range(NOTES)
    ]
    for number, name in enumerate(names):
        lines = [vocabulary.sentence(rng) for _ in range(_SENTENCES)]
        for _ in range(LINKS * (number + 1) // NOTES - LINKS * number // NOTES):
            target = rng.choice(names).rpartition("/")[2]
            lines[rng.randrange(_SENTENCES)] += f" [[{target}]]"
        front = f"---\ntags: [topic{number % 300}]\nrank: {number}\n---\n"
        yield f"{name}.md", f"{front}# {name}\n\n" + "\n\n".join(lines) + "\n"


def write_notes(folder: Path, seed: int, count: int = NOTES) -> None:
    """Write the first `count` notes into a folder."""
    for path, text in islice(notes(seed), count):
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_text(text)


def measure_notes(seed: int) -> Iterator[Figure]:
    """Yield how long a folder takes: first, unchanged, and with one change."""
    with TemporaryDirectory(prefix="fractality-bench-") as place:
        home, folder = Path(place) / "home", Path(place) / "notes"
        write_notes(folder, seed)
        initialise(home, "bench", "key-file", None)
        with DaemonProcess(home) as daemon:
            yield from _reading(daemon, home, folder, "first")
            yield from _reading(daemon, home, folder, "unchanged")
            (folder / "new.md").write_text("A new note.")
            yield from _reading(daemon, home, folder, "one new note")


def _reading(
    daemon: DaemonProcess, home: Path, folder: Path, what: str
) -> Iterator[Figure]:
    """Import a folder; yield the seconds until it is done, and the processor's.

    These are those of the daemon and the command line together.
    """
    before = daemon.processor_seconds() + _children_seconds()
    command = (*PROGRAM, "--home", str(home), "import", str(folder))
    started = time.perf_counter()
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
    seconds = time.perf_counter() - started
    used = daemon.processor_seconds() + _children_seconds() - before
    yield Figure(f"folder of notes, {what}", NOTES, "s", seconds)
    yield Figure(f"folder of notes, {what}, CPU", NOTES, "s", used)


def _children_seconds() -> float:
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime
