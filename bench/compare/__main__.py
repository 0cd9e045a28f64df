"""Compares Fractality with Yjs, y-websocket and LevelDB: `python -m bench.compare`.

Both do the same work in turns, a few times. Prints a table in Markdown: the median of
each case, and the least and the largest value in brackets.
"""

import argparse
import json
import os
import subprocess
import sys
from collections import defaultdict
from collections.abc import Sequence
from pathlib import Path
from statistics import median, quantiles
from tempfile import TemporaryDirectory
from typing import Final, NamedTuple

from bench.compare.ours import measure_ours
from bench.generator import batch_lines
from bench.report import machine, rounded

NODES: Final = 10_000
_HERE: Final = Path(__file__).parent
_Values = dict[str, list[float]]


class Case(NamedTuple):
    """A row of the table."""

    text: str
    unit: str
    ours: str
    """Name of the values of Fractality."""
    theirs: str
    """Name of the values of Yjs."""


CASES: Final = (
    Case("An edit is seen on the other device", "ms", "live", "live"),
    Case("Awaited writes, each a node with two edges", "/s", "flushed", "write"),
    Case("The same, with Yjs flushing to the disk, too", "/s", "flushed", "flushed"),
    Case("All in one go, stored", "nodes/s", "import", "import"),
    Case("First sync of a new device, stored", "s", "sync", "sync"),
    Case("1,000 edits on each of two devices apart, equal", "s", "apart", "apart"),
    Case("Start of the process until a node is read", "s", "start", "start"),
    Case("Memory after that", "MB", "memory", "memory"),
    Case("Disk", "MB", "disk", "disk"),
    Case("Disk after each label was written anew 5 times", "MB", *2 * ["overwritten"]),
)


def main() -> None:
    """Measure in turns, and print the table."""
    parser = argparse.ArgumentParser(prog="python -m bench.compare")
    parser.add_argument("--turns", type=int, default=3)
    arguments = parser.parse_args()
    table = compare(arguments.turns)
    load = " ".join(f"{each:.1f}" for each in os.getloadavg())
    sys.stdout.write(f"{machine()}\nload at the end: {load}\n\n{table}\n")


def compare(turns: int) -> str:
    """Measure in turns, and return the table."""
    ours: _Values = defaultdict(list)
    theirs: _Values = defaultdict(list)
    for turn in range(turns):
        lines = b"".join(batch_lines(NODES, turn)).decode().splitlines()
        with TemporaryDirectory(prefix="fractality-compare-") as folder:
            _add(theirs, _measure_theirs(Path(folder), lines))
            _add(ours, measure_ours(Path(folder), lines, turn))
    rows = (_row(case, ours[case.ours], theirs[case.theirs]) for case in CASES)
    return "\n".join(("| | Fractality | Yjs |", "|---|---|---|", *rows))


def _measure_theirs(folder: Path, lines: Sequence[str]) -> _Values:
    commands = folder / "commands"
    commands.write_text("\n".join(lines))
    (folder / "yjs").mkdir()
    program = ("node", "theirs.mjs", str(folder / "yjs"), str(commands))
    done = subprocess.run(program, cwd=_HERE, stdout=subprocess.PIPE, check=True)
    values: _Values = json.loads(done.stdout.splitlines()[-1])
    return values


def _add(all_values: _Values, values: _Values) -> None:
    for name, found in values.items():
        all_values[name] += found


def _row(case: Case, ours: Sequence[float], theirs: Sequence[float]) -> str:
    cells = (_cell(case, each) for each in (ours, theirs))
    return f"| {case.text} | {' | '.join(cells)} |"


def _cell(case: Case, values: Sequence[float]) -> str:
    """Return the median with the least and the largest value, or with the p99."""
    if case.ours == "live":
        p99 = quantiles(values, n=100)[-1]
        return f"{rounded(median(values))} {case.unit} (p99 {rounded(p99)})"
    middle, least, most = map(rounded, (median(values), min(values), max(values)))
    return f"{middle} {case.unit} ({least} to {most})"


if __name__ == "__main__":
    main()
