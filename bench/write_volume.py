"""Measures the bytes written for one edit: `python -m bench.write_volume`.

Two connected devices run; one of them is edited. Each figure is a mean, and includes
the maintenance that follows and the checkpoint of SQLite's write-ahead log.
"""

import argparse
import random
import sys
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from bench.devices import in_step, pair, wait_until
from bench.generator import Vocabulary, batch_lines, key
from bench.process import DaemonProcess
from bench.report import Figure, machine, print_table
from daemon.core.home.setup import initialise

_NODES: Final = 2_000
_EDITS: Final = 300
_EDITS_A_SECOND: Final = 20
"""So few that each edit has its own commit on both devices."""
_NOTES: Final = 50
_LINES: Final = 40
_QUIET_SECONDS: Final = 12.0
"""Longer than the daemon puts off its maintenance."""


def measure_write_volume(
    seed: int, nodes: int = _NODES, *, embeddings: bool = False
) -> Iterator[Figure]:
    """Yield the kilobytes that each device writes for a label, and for a line."""
    rng, words = random.Random(seed), Vocabulary(seed)
    notes = {
        key(number): [words.sentence(rng) for _ in range(_LINES)]
        for number in rng.sample(range(nodes), _NOTES)
    }
    with TemporaryDirectory(prefix="fractality-bench-") as place, ExitStack() as stack:
        laptop, desk = Path(place) / "laptop", Path(place) / "desk"
        initialise(laptop, "laptop", "key-file", None)
        here = stack.enter_context(DaemonProcess(laptop, embeddings=embeddings))
        here.stream("/v1/batch", batch_lines(nodes, seed))
        for name, lines in notes.items():
            here.put_text(f"/v1/nodes/{name}/body", "\n".join(lines))
        pair(here, desk)
        there = stack.enter_context(DaemonProcess(desk, embeddings=embeddings))
        daemons = {"sender": here, "receiver": there}

        def change_label() -> None:
            path = f"/v1/nodes/{key(rng.randrange(nodes))}"
            here.ask("PATCH", path, {"label": words.sentence(rng)})

        def change_line() -> None:
            name = rng.choice([*notes])
            notes[name][rng.randrange(_LINES)] = words.sentence(rng)
            here.put_text(f"/v1/nodes/{name}/body", "\n".join(notes[name]))

        before = _written_at_rest(daemons)
        for case, edit in {"a label": change_label, "a line": change_line}.items():
            _repeat(edit)
            after = _written_at_rest(daemons)
            for side in daemons:
                kilobytes = (after[side] - before[side]) / _EDITS / 1000
                name = f"written for {case} that changes, {side}"
                yield Figure(name, nodes, "kB", kilobytes, count=_EDITS)
            before = after


def _repeat(edit: Callable[[], None]) -> None:
    for _ in range(_EDITS):
        edit()
        time.sleep(1 / _EDITS_A_SECOND)


def _written_at_rest(daemons: Mapping[str, DaemonProcess]) -> dict[str, int]:
    """Return the bytes that each daemon has written, once none writes any more."""
    wait_until(lambda: in_step([*daemons.values()]), every=0.2)
    last = None
    while (now := {side: e.written_bytes() for side, e in daemons.items()}) != last:
        last = now
        time.sleep(_QUIET_SECONDS)
    return now


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--nodes", type=int, default=_NODES)
    parser.add_argument("--model", action="store_true", help="with search by meaning")
    options = parser.parse_args()
    sys.stdout.write(f"{machine()}\n")
    print_table([*measure_write_volume(1, options.nodes, embeddings=options.model)])
