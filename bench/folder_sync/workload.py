"""The steps that both programs go through, and what each of them costs.

A step ends when the two folders have equal bytes and both devices have become idle.
"""

import random
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import Final, NamedTuple

from bench.devices import wait_until
from bench.folder_sync import files, usage
from bench.folder_sync.programs import SyncProgram
from bench.report import Figure

_IDLE_SHARE: Final = 0.05
"""Devices that use less than this share of a core are idle."""
_BOOK_BYTES: Final = 30_000_000


class Pace(NamedTuple):
    """The durations of the steps that do not depend on the folder."""

    saves: int = 15
    rest_seconds: float = 20
    idle_seconds: int = 6
    """The idle time after which devices have finished their deferred work."""
    appends: int = 20


class _Used(NamedTuple):
    """Seconds of CPU time and megabytes written, by all devices."""

    cpu: float
    written: float


@contextmanager
def working_copy(source: Path) -> Iterator[tuple[Path, Path, Path]]:
    """Yield a temporary folder, a copy of `source` in it, and an empty folder."""
    with TemporaryDirectory(prefix="fractality-bench-") as place:
        here, there = (Path(place, name, "notes") for name in ("here", "there"))
        files.copy_folder(source, here)
        there.mkdir(parents=True)
        yield Path(place), here, there


def measure_folder(
    source: Path,
    program: Callable[[Path, ExitStack], SyncProgram],
    pace: Pace,
    word: str | None = None,
) -> Iterator[Figure]:
    """Yield the figures of all steps; `nodes` is the number of files of the step.

    Raises `RuntimeError` or `TimeoutError` if the folders do not become equal.
    """
    with working_copy(source) as (root, here, there), ExitStack() as stack:
        word = word or files.commonest_word(here)
        run = _Run(program(root, stack), here, there, pace.idle_seconds)
        yield from run.first_reading()
        yield from run.change("first sync", run.join)
        yield from run.change("replace", partial(files.replace_word, here, word))
        yield from run.change("rename", partial(files.rename_largest_folder, here))
        yield from run.rest(pace.rest_seconds)
        yield from run.saves(pace.saves, pace.rest_seconds)
        yield from run.appends(pace.appends)


class _Run:
    def __init__(
        self, program: SyncProgram, here: Path, there: Path, idle_seconds: int
    ) -> None:
        self._idle_seconds = idle_seconds
        self._program = program
        self._here = here
        self._there = there
        self._original = files.digests(here)

    def first_reading(self) -> Iterator[Figure]:
        self._program.start()
        before = self._used()
        self._program.add(self._here)
        self._settle()
        yield from self._costs("first reading", len(self._original), before)

    def join(self) -> int:
        self._program.join(self._there)
        return len(self._original)

    def change(self, step: str, act: Callable[[], int]) -> Iterator[Figure]:
        """Yield the costs of the change that `act` makes; it returns the number of
        files.
        """
        before, begun = self._used(), time.perf_counter()
        count = act()
        wanted = files.sizes(self._here)
        expected = self._original if act == self.join else None
        wait_until(lambda: self._has_arrived(wanted), every=1)
        yield Figure(f"{step}, time", count, "s", time.perf_counter() - begun)
        self._settle()
        yield from self._costs(step, count, before)
        self._check_equal(expected)

    def rest(self, seconds: float) -> Iterator[Figure]:
        time.sleep(seconds)  # deferred maintenance belongs to the steps before
        before = self._used()
        time.sleep(seconds)
        share = self._since(before).cpu / seconds * 100
        yield Figure("rest, CPU", 0, "%", share)
        yield Figure("rest, memory", 0, "MB", self._memory("VmRSS"))

    def saves(self, count: int, upkeep_seconds: float) -> Iterator[Figure]:
        notes = files.notes_in(self._here)
        chosen = notes[:: max(1, len(notes) // count)][:count]
        before, waits = self._used(), []
        for note in chosen:
            text = note.read_bytes() + b"\nOne more line.\n"
            note.write_bytes(text)
            copy = self._there / note.relative_to(self._here)
            waits.append(
                wait_until(partial(files.has_content, copy, text), every=0.005)
            )
            time.sleep(0.5)
        used = self._since(before)
        yield Figure("save, time", 1, "s", median(waits), count=len(waits))
        yield Figure("save, CPU", 1, "s", used.cpu / len(waits))
        yield Figure("save, written", 1, "MB", used.written / len(waits))
        time.sleep(upkeep_seconds)
        written = self._since(before).written / len(waits)
        yield Figure("save, written with the upkeep", 1, "MB", written)
        self._check_equal(None)

    def appends(self, count: int) -> Iterator[Figure]:
        """Yield the costs of small appends to a large file, each of which is synced."""
        book, program = self._here / "book.pdf", self._program
        kept = program.kept_megabytes()
        received, before = 0.0, self._used()
        for number in range(count + 1):
            with book.open("ab") as file:
                file.write(
                    random.Random(number).randbytes(2_000 if number else _BOOK_BYTES)
                )
            program.scan()
            wait_until(partial(self._has_arrived, files.sizes(self._here)), every=0.2)
            if not number:
                self._settle()
                received, before = program.received_megabytes(), self._used()
        sent = (program.received_megabytes() - received) / count
        self._settle()
        yield Figure("append, sent for one", count, "MB", sent)
        written = self._since(before).written / count
        yield Figure("append, written for one", count, "MB", written)
        yield Figure(
            "append, kept in a home", count, "MB", program.kept_megabytes() - kept
        )
        self._check_equal(None)

    def _has_arrived(self, wanted: dict[str, int]) -> bool:
        try:
            return files.sizes(self._there) == wanted
        except FileNotFoundError:  # a file was moved during the walk
            return False

    def _check_equal(self, expected: dict[str, bytes] | None) -> None:
        here = files.digests(self._here)
        if here != files.digests(self._there) or expected not in (None, here):
            message = "the copies of the folder differ"
            raise RuntimeError(message)

    def _settle(self) -> None:
        def is_idle() -> bool:
            before = self._used()
            time.sleep(1)
            return self._since(before).cpu < _IDLE_SHARE

        wait_until(
            lambda: (
                all(is_idle() for _ in range(self._idle_seconds))
                and self._program.is_done()
            )
        )

    def _used(self) -> _Used:
        processes = self._program.processes
        return _Used(
            sum(map(usage.cpu_seconds, processes)),
            sum(map(usage.written_megabytes, processes)),
        )

    def _since(self, before: _Used) -> _Used:
        now = self._used()
        return _Used(now.cpu - before.cpu, now.written - before.written)

    def _memory(self, field: str) -> float:
        return max(usage.memory_megabytes(e, field) for e in self._program.processes)

    def _costs(self, step: str, count: int, before: _Used) -> Iterator[Figure]:
        used = self._since(before)
        yield Figure(f"{step}, CPU", count, "s", used.cpu)
        yield Figure(f"{step}, written", count, "MB", used.written)
        yield Figure(f"{step}, peak memory", count, "MB", self._memory("VmHWM"))
