"""Measures erasing and the emptying of the trash: `python -m bench.erasing`."""

import json
import random
import sys
import time
from collections.abc import Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from bench.devices import wait_until
from bench.generator import Vocabulary
from bench.process import DaemonProcess, resident_megabytes
from bench.report import Figure, machine, print_table
from daemon.core.home.setup import initialise
from tests.support.daemons import later
from tests.support.daemons.daemons import Api

_NOTE_BYTES: Final = 2_000
_DELETED: Final = 5_000
_KEPT: Final = 100_000
_TEXTS: Final = 5_000
"""Of different texts: making them takes longer than storing them."""


def measure_trash(seed: int) -> Iterator[Figure]:
    """Yield the size of a store whose notes were all deleted, then 40 days later."""
    with TemporaryDirectory(prefix="fractality-bench-") as place:
        home = Path(place) / "home"
        with _filled(home, _DELETED, seed) as daemon:
            deletions = ({"op": "delete_node", "key": f"n{n}"} for n in range(_DELETED))
            daemon.stream("/v1/batch", _lines(deletions))
        yield Figure("store after deleting all notes", _DELETED, "MB", _megabytes(home))
        variables = {later.DAYS: "40"}
        with DaemonProcess(
            home, embeddings=False, program=later.PROGRAM, variables=variables
        ) as daemon:
            wait_until(lambda: daemon.ask("GET", "/v1/erasures")["is_scrubbed"])
        yield Figure("the same 40 days later", _DELETED, "MB", _megabytes(home))


def measure_erasure(count: int, seed: int) -> Iterator[Figure]:
    """Yield what erasing one of many notes costs, while somebody writes."""
    with TemporaryDirectory(prefix="fractality-bench-") as place:
        home = Path(place) / "home"
        with _filled(home, count, seed) as daemon, ThreadPoolExecutor(1) as thread:
            time.sleep(30)  # for the maintenance after the import
            process = json.loads((home / "run.json").read_text())["pid"]
            api = Api(daemon.port, (home / "token").read_text())

            def erase() -> None:
                api.request("POST", "/v1/erasures", {"keys": ["n7"]})
                wait_until(lambda: api.get("/v1/erasures")["is_scrubbed"])

            before = most = resident_megabytes(process)
            started, longest = time.perf_counter(), 0.0
            erasing = thread.submit(erase)
            while not erasing.done():
                asked = time.perf_counter()
                daemon.ask("PUT", "/v1/nodes/other", {"label": f"At {asked}"})
                longest = max(longest, time.perf_counter() - asked)
                most = max(most, resident_megabytes(process))
                time.sleep(0.02)
            erasing.result()
            seconds = time.perf_counter() - started
        yield Figure("store", count, "MB", _megabytes(home))
        yield Figure("erasing one note", count, "s", seconds)
        yield Figure("longest write meanwhile", count, "ms", longest * 1000)
        yield Figure("more memory meanwhile", count, "MB", most - before)
        with DaemonProcess(home, embeddings=False) as daemon:
            yield Figure("the next start", count, "s", daemon.start_seconds)


def _filled(home: Path, count: int, seed: int) -> DaemonProcess:
    """Make a home with notes; return its daemon, which does not run yet."""
    initialise(home, "laptop", "key-file", None)
    rng, vocabulary, texts = random.Random(seed), Vocabulary(seed), []
    for _ in range(_TEXTS):
        text = ""
        while len(text) < _NOTE_BYTES:
            text += f"{vocabulary.sentence(rng)}\n"
        texts.append(text)
    commands = (
        command
        for number in range(count)
        for command in (
            {"op": "put_node", "key": f"n{number}", "label": vocabulary.sentence(rng)},
            {"op": "put_body", "key": f"n{number}", "text": texts[number % _TEXTS]},
        )
    )
    with DaemonProcess(home, embeddings=False) as daemon:
        daemon.stream("/v1/batch", _lines(commands))
    return DaemonProcess(home, embeddings=False)


def _lines(commands: Iterable[dict[str, str]]) -> Iterator[bytes]:
    return (f"{json.dumps(each)}\n".encode() for each in commands)


def _megabytes(home: Path) -> float:
    return sum(each.stat().st_size for each in home.glob("store.db*")) / 1e6


if __name__ == "__main__":
    sys.stdout.write(f"{machine()}\n")
    print_table([*measure_trash(1)])
    print_table([*measure_erasure(_KEPT, 1)])
