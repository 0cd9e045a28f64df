"""Writes the figures of docs/performance.md and the README: `python -m bench.figures`.

A page has marks around what is written here. Nothing is written unless all is measured.
"""

import argparse
import os
import platform
import re
import sys
import time
from collections.abc import Callable, Generator, Iterator, Mapping, Sequence
from contextlib import closing
from datetime import UTC, datetime
from importlib.metadata import version
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final, NamedTuple

from bench.cases import measure
from bench.circle_sets import measure_circle_sets
from bench.circles import measure_circle
from bench.compare.__main__ import CASES, compare
from bench.contributions import measure_contributions
from bench.devices import measure_devices, measure_first_sync
from bench.notes import NOTES, measure_notes
from bench.notes_folders import measure_notes_folders
from bench.page import measure_page
from bench.relay_links import measure_relay
from bench.relay_mailbox import measure_mailbox
from bench.report import Figure, rounded
from bench.vectors import measure_vectors

REPOSITORY: Final = Path(__file__).parents[1]
PAGE: Final = Path("docs/performance.md")
README: Final = Path("README.md")
NODES: Final = 100_000
MILLION: Final = 1_000_000
CONTRIBUTIONS: Final = 10_000
_QUICK: Final = 1_000
_SEED: Final = 1
_TURNS: Final = 3

_IMPORT: Final = "Import in one request"
_WORD: Final = "Search for one word"
_MEMORY: Final = "Memory after start-up"
_FIRST_SYNC: Final = "First sync of a new device"
HEADLINES: Final = (_IMPORT, _WORD, _MEMORY, _FIRST_SYNC, CASES[0].text)
"""The rows that the README repeats."""

# Each row of a group: what the page calls it, and the case of a benchmark. If a case
# has several figures, the first one is taken.
_ONE_DEVICE: Final = {
    _IMPORT: "import by batch",
    "Durable change of a node": "durable change of a node by HTTP",
    "Read of a node": "read by key by HTTP",
    "Neighbours of a node": "neighbours by HTTP",
    "Cheapest path between two nodes": "path by HTTP",
    "List of the latest changes": "latest changes by HTTP",
    _WORD: "text search, one word",
    "Search by meaning, given the query vector": "search by meaning",
    "Start-up until the first response": "cold start to first answer",
    _MEMORY: "RSS after start",
    "Disk, without embeddings": "disk",
}
_NEW_DEVICE: Final = {
    _FIRST_SYNC: "first sync to a new device, both durable",
    "Read of a node during first sync": "read by HTTP during first sync, taking",
    "Memory after first sync": "RSS of the new device after first sync",
}
_DEVICES: Final = {
    "In sync again after a device is killed": "linked again after kill -9 of one side",
    "Eight devices in sync, after 20 edits on each": (
        "8 devices, 20 edits on each, in step"
    ),
    "Idle CPU with three connections, of one core": "idle with 3 links, of a core",
    "A file of 200 MB to another device": "200 MB file to another device",
}
_NOTES: Final = {
    "First import of the folder": "folder of notes, first",
    "Import with one new note": "folder of notes, one new note",
    "First sync as a notes folder": "notes folder, read",
    "A saved file appears on the other device": "saved file, seen there as a file",
}
_CIRCLE: Final = {
    "First consensus": "first consensus",
    "Consensus after ten more contributions": "consensus after ten more",
    "64 contributions checked and stored": "64 contributions kept",
    "Two members find 100 differences": "100 differences found",
}
_RELAY: Final = {
    "An edit reaches the other device through the relay": (
        "edit here, visible there, through a relay"
    ),
    "First sync of 100,000 nodes from the relay": (
        "a new device gets all from a relay alone"
    ),
    "Envelopes stored, from 100 devices": (
        "envelopes of 100 devices stored by a relay"
    ),
    "Memory with its database and 200 idle devices": "the same, with its database",
}
_BROWSER: Final = {
    "From opening until the land is drawn": "page opened, land there",
    "Panning the land": "land while it is moved",
    "A keystroke appears on another device": (
        "letter typed, seen on another device's page"
    ),
}


class Group(NamedTuple):
    """A part of the table."""

    title: str
    rows: Mapping[str, str]
    """The case of each row."""
    benchmarks: Sequence[Callable[[], Iterator[Figure]]]


def main() -> None:
    """Measure, and write both pages."""
    parser = argparse.ArgumentParser(prog="python -m bench.figures")
    extent = parser.add_mutually_exclusive_group()
    extent.add_argument(
        "--million", action="store_true", help="also measure a million nodes"
    )
    extent.add_argument(
        "--quick",
        action="store_true",
        help="try the command with little data: print both pages, and write nothing",
    )
    arguments = parser.parse_args()
    method = _method()
    chosen = quick_groups() if arguments.quick else groups(million=arguments.million)
    lines = [line for group in chosen for line in measured(group)]
    blocks = {
        "machine": method,
        "figures": "\n".join(("| | |", "|---|---|", *lines)),
        "Yjs": compare(1, _QUICK) if arguments.quick else compare(_TURNS),
    }
    page = filled((REPOSITORY / PAGE).read_text(), blocks)
    readme = filled((REPOSITORY / README).read_text(), {"figures": headlines(page)})
    for path, text in ((PAGE, page), (README, readme)):
        if arguments.quick:
            sys.stdout.write(text)
        else:
            (REPOSITORY / path).write_text(text)


def groups(*, million: bool) -> list[Group]:
    """Return all that the page shows but the comparison with Yjs."""
    sizes = (NODES, MILLION) if million else (NODES,)
    return [
        *map(_graph, sizes),
        Group("Devices with few nodes", _DEVICES, [lambda: measure_devices(_SEED, ())]),
        Group(
            f"A folder of {NOTES:,} notes",
            _NOTES,
            [lambda: measure_notes(_SEED), lambda: measure_notes_folders(_SEED)],
        ),
        circle_group(CONTRIBUTIONS),
        Group(
            "A relay",
            _RELAY,
            [lambda: measure_mailbox(_SEED), lambda: measure_relay(_SEED)],
        ),
        Group(
            f"The web app, {NODES:,} nodes", _BROWSER, [lambda: measure_page([NODES])]
        ),
    ]


def quick_groups() -> list[Group]:
    """Return the groups that can be measured with little data."""
    return [_graph(_QUICK), circle_group(_QUICK)]


def circle_group(count: int) -> Group:
    """Return the group of a circle with `count` contributions."""
    return Group(
        f"A circle of {count:,} contributions",
        _CIRCLE,
        [
            lambda: measure_contributions(count, _SEED),
            lambda: measure_circle(count, _SEED),
            lambda: measure_circle_sets(count, _SEED),
        ],
    )


def measured(group: Group) -> list[str]:
    """Return the lines of a group; raise `LookupError` if a row has no figure."""
    found: dict[str, Figure] = {}
    wanted = set(group.rows.values())
    begun = time.monotonic()
    with closing(_figures(group)) as figures:
        for figure in figures:
            sys.stderr.write(figure.line() + "\n")
            found.setdefault(figure.case, figure)
            if wanted <= found.keys():  # what would follow can take minutes
                break
    sys.stderr.write(f"{group.title}: {time.monotonic() - begun:.0f} s\n")
    if missing := sorted(wanted - found.keys()):
        message = f"no figure for {missing}; is the model there? Run: make install"
        raise LookupError(message)
    rows = (f"| {text} | {_cell(found[case])} |" for text, case in group.rows.items())
    return [f"| **{group.title}** | |", *rows]


def filled(page: str, blocks: Mapping[str, str]) -> str:
    """Return a page with each block between its marks, or raise `LookupError`."""
    for name, block in blocks.items():
        opening, closing_mark = f"<!-- make figures: {name} -->\n", "\n<!-- end -->"
        before, _, rest = page.partition(opening)
        _, is_marked, after = rest.partition(closing_mark)
        if not is_marked:
            message = f"the page has no marks for {name}"
            raise LookupError(message)
        page = f"{before}{opening}{block}\n{closing_mark}{after}"
    return page


def headlines(page: str) -> str:
    """Return the README's table, and the version that `page` says was measured."""
    (release,) = re.findall(
        r"^Measured on \S+ with (Fractality \S+)", page, re.MULTILINE
    )
    rows = re.findall(r"^\| ([^|]+) \| ([^|]+) \|", page, re.MULTILINE)
    first = dict(reversed(rows))
    lines = (f"| {text} | {first[text]} |" for text in HEADLINES)
    return "\n".join((f"| {release} | |", "|---|---|", *lines))


def _graph(nodes: int) -> Group:
    return Group(
        f"A graph of {nodes:,} nodes",
        _ONE_DEVICE | _NEW_DEVICE,
        [lambda: _one_device(nodes), lambda: measure_first_sync(nodes, _SEED)],
    )


def _one_device(nodes: int) -> Iterator[Figure]:
    with TemporaryDirectory(prefix="fractality-bench-") as folder:
        home = Path(folder) / "home"
        yield from measure(home, nodes, _SEED)
        yield from measure_vectors(home, nodes, _SEED)


def _figures(group: Group) -> Generator[Figure, None, None]:
    for benchmark in group.benchmarks:
        yield from benchmark()


def _cell(figure: Figure) -> str:
    slowest = "" if figure.p99 is None else f" (p99 {rounded(figure.p99)})"
    return f"{rounded(figure.value)} {figure.unit}{slowest}"


def _method() -> str:
    """Return the sentence that says when and where the figures were measured."""
    about = Path("/proc/cpuinfo").read_text()
    name = re.search(r"^model name\s*: (.+)$", about, re.MULTILINE)
    memory = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") / 2**30
    return (
        f"Measured on {datetime.now(UTC):%Y-%m-%d} with Fractality"
        f" {version('fractality')} and Python {platform.python_version()}:"
        f" {os.cpu_count()} cores ({name[1] if name else platform.machine()}),\n"
        f"{memory:.0f} GiB of memory, Linux {platform.release().split('-')[0]}."
        f" The load of the machine was {os.getloadavg()[0]:.1f} at the start."
    )


if __name__ == "__main__":
    main()
