"""Measures an hour of autosaves on two devices: `python -m bench.saves [PROGRAM]`.

An editor saves every two seconds. Here each save of the file follows as soon as the one
before has arrived in the other folder. PROGRAM is another version to compare with.
"""

import random
import sys
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from bench.devices import wait_until
from bench.folder_sync import usage
from bench.folder_sync.files import has_content
from bench.folder_sync.programs import Fractality, fractality_version
from bench.generator import Vocabulary
from bench.process import PROGRAM
from bench.report import Figure, machine, rounded

SAVES: Final = 1_800
_PARTS: Final = 18
_WORDS_IN_A_LINE: Final = 12
_CORRECTED: Final = 0.1
"""The share of saves that also replace an earlier word."""
_TIDYING_SECONDS: Final = 12


def saves_table(release: str | None, saves: int = SAVES) -> str:
    """Return the figures in Markdown, beside those of another version."""
    programs = [PROGRAM] if release is None else [PROGRAM, [release]]
    with ThreadPoolExecutor() as threads:  # they mostly wait for the file watcher
        ours, *others = threads.map(lambda e: [*measure_saves(1, e, saves)], programs)
    rows = [[e.case, f"{rounded(e.value)} {e.unit}"] for e in ours]
    head = [f"{saves:,} saves of a note", "Fractality"]
    if release is not None:
        head += f"Fractality {fractality_version(release)}", "ratio"
        for row, one, other in zip(rows, ours, others[0], strict=True):
            row.append(f"{rounded(other.value)} {other.unit}")
            row.append(f"{one.value / other.value:.2f}")
    first, *lines = (f"| {' | '.join(row)} |" for row in (head, *rows))
    return "\n".join((first, "|" + "---|" * len(head), *lines))


def measure_saves(
    seed: int, program: Sequence[str] = PROGRAM, saves: int = SAVES
) -> Iterator[Figure]:
    """Yield the CPU time and the bytes written, summed over both devices."""
    with TemporaryDirectory(prefix="fractality-bench-") as place, ExitStack() as stack:
        here, there = (Path(place, name, "Note.md") for name in ("here", "there"))
        here.parent.mkdir()
        there.parent.mkdir()
        here.write_text("Today\n")
        devices = Fractality(Path(place), stack, program=program)
        devices.start()
        devices.add(here.parent)
        devices.join(there.parent)
        wait_until(devices.is_done)

        def used() -> tuple[float, float]:
            cpu = sum(map(usage.cpu_seconds, devices.processes))
            return cpu, sum(map(usage.written_megabytes, devices.processes))

        def save(name: str, times: int) -> tuple[float, float]:
            for _ in range(times):
                here.with_name(name).write_bytes(text := next(texts).encode())
                copy = there.with_name(name)
                wait_until(partial(has_content, copy, text), every=0.005)
            return used()

        texts, count = _texts(seed), saves // _PARTS
        marks = [used(), *(save(here.name, count) for _ in range(_PARTS))]
        time.sleep(_TIDYING_SECONDS)
        end = used()
        # This separates the cost of the text's length from that of its earlier saves.
        anew = [save("New.md", 2), save("New.md", count)]
    yield Figure("All: CPU", 1, "s", end[0] - marks[0][0])
    yield Figure("All: written", 1, "MB", end[1] - marks[0][1])
    for case, (before, after) in (
        (f"One of the first {count}", marks[:2]),
        (f"One of the last {count}", marks[-2:]),
        ("One in a new note of that length", anew),
    ):
        yield Figure(f"{case}: CPU", 1, "ms", (after[0] - before[0]) * 1000 / count)
        yield Figure(f"{case}: written", 1, "kB", (after[1] - before[1]) * 1000 / count)


def _texts(seed: int) -> Iterator[str]:
    """Yield texts of which each has one more word."""
    rng, vocabulary = random.Random(seed), Vocabulary(seed)
    words = ["Today"]
    while True:
        if rng.random() < _CORRECTED:
            words[rng.randrange(len(words))] = rng.choice(vocabulary.words)
        words.append(rng.choice(vocabulary.sentence(rng).split()))
        starts = range(0, len(words), _WORDS_IN_A_LINE)
        yield "".join(
            " ".join(words[at : at + _WORDS_IN_A_LINE]) + "\n" for at in starts
        )


if __name__ == "__main__":
    sys.stdout.write(f"{machine()}\n\n{saves_table(next(iter(sys.argv[1:]), None))}\n")
