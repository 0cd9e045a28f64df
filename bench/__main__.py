"""Runs all benchmarks and prints their figures: `python -m bench`."""

import argparse
import sys
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory

from bench.cases import measure, measure_start
from bench.circle_sets import measure_circle_sets
from bench.circles import measure_circle
from bench.contributions import measure_contributions
from bench.dense_circle import measure_dense_circle
from bench.devices import measure_devices
from bench.folder_sync.programs import Fractality
from bench.folder_sync.workload import Pace, measure_folder
from bench.land import measure_land
from bench.notes import measure_notes, write_notes
from bench.open_circle import measure_open_circle
from bench.relay_links import measure_relay
from bench.relay_mailbox import measure_mailbox
from bench.report import Figure, machine, print_table
from bench.saves import measure_saves
from bench.vectors import measure_vectors


def main() -> None:
    """Measure graphs of the given sizes and print the figures."""
    parser = argparse.ArgumentParser(prog="python -m bench", description=__doc__)
    parser.add_argument(
        "--sizes",
        default="10000,100000,1000000",
        help="numbers of nodes, each with two edges [default: %(default)s]",
    )
    parser.add_argument(
        "--devices",
        action=argparse.BooleanOptionalAction,
        default=True,
        help="also measure several devices of one person, and a relay",
    )
    parser.add_argument("--seed", type=int, default=1)
    arguments = parser.parse_args()
    figures: list[Figure] = []
    sys.stdout.write(f"{machine()}\n")
    for figure in _measured(arguments):
        figures.append(figure)
        sys.stdout.write(figure.line() + "\n")
        sys.stdout.flush()
    print_table(figures)


def _measured(arguments: argparse.Namespace) -> Iterator[Figure]:
    yield from measure_start()
    yield from measure_notes(arguments.seed)
    for size in map(int, filter(None, arguments.sizes.split(","))):
        with TemporaryDirectory(prefix="fractality-bench-") as folder:
            home = Path(folder) / "home"
            yield from measure(home, size, arguments.seed)
            yield from measure_vectors(home, size, arguments.seed)
            yield from measure_land(home, size)
        yield from measure_contributions(size, arguments.seed)
        yield from measure_dense_circle(size, arguments.seed)
        yield from measure_circle(size, arguments.seed)
        yield from measure_circle_sets(size, arguments.seed)
    if arguments.devices:
        yield from measure_devices(arguments.seed)
        yield from measure_saves(arguments.seed, saves=180)
        with TemporaryDirectory(prefix="fractality-bench-") as folder:
            write_notes(Path(folder), arguments.seed)
            yield from measure_folder(Path(folder), Fractality, Pace())
        yield from measure_mailbox(arguments.seed)
        yield from measure_relay(arguments.seed)
        yield from measure_open_circle(arguments.seed)


main()
