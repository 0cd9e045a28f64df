"""Compares Fractality with 0.10.0 and Yjs: `python -m bench.compare`.

All do the same work in turns, a few times. Prints a table in Markdown.
"""

import argparse
import json
import os
import subprocess
import sys
from collections import defaultdict
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from statistics import median, quantiles
from tempfile import TemporaryDirectory, mkdtemp
from typing import Final, NamedTuple

from bench.compare.ours import Contender, measure_new, measure_settled, settled_pair
from bench.folder_sync.programs import fractality_version
from bench.generator import batch_lines
from bench.process import PROGRAM
from bench.report import machine, rounded

NODES: Final = 10_000
RELEASE: Final = "dee49cae"
"""The commit of 0.10.0."""
_RELEASED: Final = Path(sys.prefix, "releases", RELEASE, "bin", "fractality")
CONTENDERS: Final = {
    "Fractality": Contender(PROGRAM),
    "without the model": Contender(PROGRAM, embeddings=False),
}
_HERE: Final = Path(__file__).parent
_Values = dict[str, list[float]]


class Case(NamedTuple):
    """A row of the table."""

    text: str
    unit: str
    ours: str
    """The key of Fractality's measurements."""
    theirs: str
    """The key of Yjs's measurements."""


CASES: Final = (
    Case("An edit reaches the other device", "ms", "live", "live"),
    Case("Sequential writes, each a node with two edges", "/s", "flushed", "write"),
    Case("The same, with fsync in Yjs too", "/s", "flushed", "flushed"),
    Case("Bulk import, until stored", "nodes/s", "import", "import"),
    Case("First sync of a new device, until stored", "s", "sync", "sync"),
    Case(
        "Convergence after 1,000 offline edits on each of two devices",
        "s",
        "apart",
        "apart",
    ),
    Case("Process start until the first response", "s", "start", "start"),
    Case("Memory after process start", "MB", "memory", "memory"),
    Case("Disk when idle", "MiB", "disk", "disk"),
)


def main() -> None:
    """Measure in turns, and print the table."""
    parser = argparse.ArgumentParser(prog="python -m bench.compare")
    parser.add_argument("--turns", type=int, default=3)
    parser.add_argument("--nodes", type=int, default=NODES)
    arguments = parser.parse_args()
    table = compare(arguments.turns, arguments.nodes, release=str(_RELEASED))
    load = " ".join(f"{each:.1f}" for each in os.getloadavg())
    sys.stdout.write(f"{machine()}\nload at the end: {load}\n\n{table}\n")


def compare(turns: int, nodes: int = NODES, *, release: str | None = None) -> str:
    """Measure in turns, and return the table; `release` is another Fractality."""
    columns = dict(CONTENDERS)
    if release is not None:
        columns[fractality_version(release)] = Contender((release,))
    ours: list[_Values] = [defaultdict(list) for _ in columns]
    theirs: _Values = defaultdict(list)
    graph = [*batch_lines(nodes, 0)]
    with TemporaryDirectory(prefix="fractality-compare-") as root:

        def folder() -> Path:
            return Path(mkdtemp(dir=root))

        contenders = columns.values()
        with ThreadPoolExecutor() as threads:  # nothing is being timed yet
            pairs = [
                *threads.map(lambda c: settled_pair(c, folder(), graph), contenders)
            ]
        for turn in range(turns):
            _add(theirs, _measure_theirs(folder(), graph))
            for values, contender in zip(ours, contenders, strict=True):
                _add(values, measure_new(contender, folder(), graph, nodes))
            for values, devices in zip(ours, pairs, strict=True):
                _add(values, measure_settled(devices, nodes, turn))
    rows = (
        _row(case, [*(each[case.ours] for each in ours), theirs[case.theirs]])
        for case in CASES
    )
    head = f"| | {' | '.join(columns)} | Yjs |"
    return "\n".join((head, "|---" * (len(columns) + 2) + "|", *rows))


def _measure_theirs(folder: Path, graph: Sequence[bytes]) -> _Values:
    commands = folder / "commands"
    commands.write_bytes(b"".join(graph))
    (folder / "yjs").mkdir()
    program = ("node", "theirs.mjs", str(folder / "yjs"), str(commands))
    done = subprocess.run(program, cwd=_HERE, stdout=subprocess.PIPE, check=True)
    values: _Values = json.loads(done.stdout.splitlines()[-1])
    return values


def _add(all_values: _Values, values: _Values) -> None:
    for name, found in values.items():
        all_values[name] += found


def _row(case: Case, columns: Sequence[Sequence[float]]) -> str:
    """Return a table row: our figure, then each other contender's median and our ratio
    to that median.
    """
    ours, *others = columns
    cells = (
        f"{rounded(median(each))} (**{median(ours) / median(each):.2f}**)"
        for each in others
    )
    return f"| {case.text} | {_cell(case, ours)} | {' | '.join(cells)} |"


def _cell(case: Case, values: Sequence[float]) -> str:
    """Return the median with the least and the largest value, or with the p99."""
    if case.ours == "live":
        p99 = quantiles(values, n=100)[-1]
        return f"{rounded(median(values))} {case.unit} (p99 {rounded(p99)})"
    middle, least, most = map(rounded, (median(values), min(values), max(values)))
    return f"{middle} {case.unit}" + (f" ({least} to {most})" if least != most else "")


if __name__ == "__main__":
    main()
