"""Writes the figures of the manual and the README: `python -m bench.figures`.

Each part is written between its marks as soon as it is measured, with its version and
date. A part that fails or is not run keeps its old figures.
"""

import argparse
import os
import platform
import re
import shutil
import sys
import time
import traceback
from collections.abc import Callable, Generator, Iterator, Mapping, Sequence
from contextlib import closing
from datetime import UTC, datetime
from functools import partial
from importlib.metadata import version
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final, NamedTuple

from bench.cases import measure
from bench.circle_sets import measure_circle_sets
from bench.circles import measure_circle
from bench.compare.__main__ import compare
from bench.contributions import measure_contributions
from bench.devices import first_sync_from, measure_devices
from bench.folder_sync.tables import beside_syncthing, model_table
from bench.notes import NOTES, measure_notes
from bench.page import measure_page
from bench.relay_links import measure_relay
from bench.relay_mailbox import measure_mailbox
from bench.report import Figure, rounded
from bench.saves import SAVES, saves_table
from bench.vectors import measure_vectors

REPOSITORY: Final = Path(__file__).parents[1]
PAGE: Final = Path("docs/reference/performance.md")
README: Final = Path("README.md")
NODES: Final = 100_000
MILLION: Final = 1_000_000
CONTRIBUTIONS: Final = 10_000
_QUICK: Final = 1_000
_SEED: Final = 1
_TURNS: Final = 3

_HEADLINES: Final = (
    "One note saved: time",
    "First sync: time",
    "At rest: memory",
    "First reading .*: CPU",
    "First sync: CPU",
)
"""Patterns of the README's rows. The best and worst ratios displace the last ones."""
PARTS: Final = ("vault", "graph", "Yjs")
"""The parts that are measured by default, in this order."""
LONG_PARTS: Final = ("model",)
PRINTED_PARTS: Final = (
    "million",
    "devices",
    "notes",
    "circle",
    "relay",
    "page",
    "saves",
)
"""The parts that the page does not have."""

# Each group maps a row's title in the manual to a benchmark case. If a case has several
# figures, the first is used.
_ONE_DEVICE: Final = {
    "Import in one request": "import by batch",
    "Durable change of a node, right after the import": "change after the import",
    "Memory after the import": "RSS after import",
    "Durable change of a node": "durable change of a node by HTTP",
    "Read of a node": "read by key by HTTP",
    "Neighbours of a node": "neighbours by HTTP",
    "Cheapest path between two nodes": "path by HTTP",
    "List of the latest changes": "latest changes by HTTP",
    "Search for one word": "text search, one word",
    "Search by meaning, given the query vector": "search by meaning",
    "Start-up until the first response": "cold start to first answer",
    "Memory after start-up": "RSS after start",
    "Disk, without embeddings": "disk",
}
_NEW_DEVICE: Final = {
    "First sync of a new device": "first sync to a new device, both durable",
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
    "From opening until the graph view is drawn": "page opened, land there",
    "Panning the graph view": "land while it is moved",
    "A keystroke appears on another device": (
        "letter typed, seen on another device's page"
    ),
}


class Group(NamedTuple):
    """A part of the table."""

    title: str
    rows: Mapping[str, str]
    """The benchmark case of each row, by the row's title."""
    benchmarks: Sequence[Callable[[], Iterator[Figure]]]


def main() -> int:
    """Measure and write one part after the other; return the exit status."""
    arguments = _arguments()
    failed = []
    for part in arguments.parts or PARTS:
        if lacking := _lacking(part, arguments):
            sys.stderr.write(f"{part}: its table is kept, as it needs {lacking}\n")
            continue
        method, begun = provenance((REPOSITORY / PAGE).read_text()), time.monotonic()
        try:
            block = f"{_table(part, arguments)}\n\n{method}"
        except Exception:  # noqa: BLE001  # it is reported, and the other parts go on
            traceback.print_exc()
            failed.append(part)
            continue
        sys.stdout.write(f"{block}\n{part}: {time.monotonic() - begun:.0f} s\n\n")
        sys.stdout.flush()
        pages = {} if part in PRINTED_PARTS else with_part(part, block)
        if not arguments.quick:
            for path, text in pages.items():
                (REPOSITORY / path).write_text(text)
    if failed:
        sys.stderr.write(f"Failed, so their old figures stay: {' '.join(failed)}\n")
    return int(bool(failed))


def _arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m bench.figures")
    parser.add_argument(
        "--parts",
        nargs="+",
        choices=(*PARTS, *LONG_PARTS, *PRINTED_PARTS),
        help=f"measure only these [default: {', '.join(PARTS)}]",
    )
    parser.add_argument("--vault", type=Path, help="a folder of notes; it is only read")
    parser.add_argument("--word", help="the word to replace in the vault's notes")
    parser.add_argument(
        "--syncthing",
        nargs="+",
        default=["syncthing"],
        metavar="PROGRAM",
        help="the builds of Syncthing to compare with",
    )
    parser.add_argument(
        "--release", metavar="PROGRAM", help="another Fractality to compare with"
    )
    parser.add_argument(
        "--quick", action="store_true", help="use less data, and write nothing"
    )
    arguments = parser.parse_args()
    if arguments.vault is not None and not arguments.vault.is_dir():
        parser.error(f"{arguments.vault} is not a folder")
    return arguments


def _lacking(part: str, arguments: argparse.Namespace) -> str | None:
    if part in ("vault", "model") and arguments.vault is None:
        return "--vault FOLDER"
    if part == "vault" and not all(map(shutil.which, arguments.syncthing)):
        return "syncthing on the PATH"
    return None


def _table(part: str, arguments: argparse.Namespace) -> str:
    match part:
        case "vault":
            vault, word = arguments.vault, arguments.word
            return beside_syncthing(
                vault,
                word,
                is_quick=arguments.quick,
                syncthings=arguments.syncthing,
                release=arguments.release,
            )
        case "saves":
            return saves_table(
                arguments.release, SAVES // (50 if arguments.quick else 1)
            )
        case "model":
            return model_table(arguments.vault)
        case "Yjs":
            if arguments.quick:
                return compare(1, _QUICK, release=arguments.release)
            return compare(_TURNS, release=arguments.release)
        case _:
            head, *rows = measured(groups(is_quick=arguments.quick)[part])
            return "\n".join((head, "|---|---|", *rows))


def with_part(part: str, block: str) -> dict[Path, str]:
    """Return the texts of the figures page and the README, with one part's block
    replaced.
    """
    page = filled((REPOSITORY / PAGE).read_text(), {part: block})
    readme = filled((REPOSITORY / README).read_text(), headlines(page))
    return {PAGE: page, README: readme}


def groups(*, is_quick: bool = False) -> dict[str, Group]:
    """Return the parts that are a table of single figures."""
    nodes = _QUICK if is_quick else NODES
    return {
        "graph": _graph(nodes),
        "million": _graph(_QUICK if is_quick else MILLION),
        "devices": Group(
            "Devices with few nodes", _DEVICES, [partial(measure_devices, _SEED, ())]
        ),
        "notes": Group(
            f"A folder of {NOTES:,} notes", _NOTES, [partial(measure_notes, _SEED)]
        ),
        "circle": circle_group(_QUICK if is_quick else CONTRIBUTIONS),
        "relay": Group(
            "A relay",
            _RELAY,
            [partial(measure_mailbox, _SEED), partial(measure_relay, _SEED, nodes)],
        ),
        "page": Group(
            f"The web app, {nodes:,} nodes",
            _BROWSER,
            [partial(measure_page, [nodes], nodes)],
        ),
    }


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
    with closing(_figures(group)) as figures:
        for figure in figures:
            sys.stderr.write(figure.line() + "\n")
            found.setdefault(figure.case, figure)
            if wanted <= found.keys():  # the remaining cases can take minutes
                break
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


def block_of(page: str, name: str) -> str:
    """Return the text between the markers of the part `name`."""
    rest = page.partition(f"<!-- make figures: {name} -->\n")[2]
    return rest.partition("\n<!-- end -->")[0]


def headlines(page: str) -> dict[str, str]:
    """Return the README's block: five rows beside Syncthing, the best ratio first."""
    table, _, source = block_of(page, "vault").strip().partition("\n\n")
    head, rule, *rows = (tuple(line.split("|")) for line in table.splitlines())
    column = head.index(" ratio ")
    ratios = {row: float(row[column]) for row in rows if row[column] != " - "}
    ranked = sorted(ratios, key=ratios.__getitem__)
    named = [row for name in _HEADLINES for row in ranked if re.search(name, row[1])]
    chosen = [*dict.fromkeys([ranked[0], ranked[-1], *named])][: len(_HEADLINES)]
    shown = [head, rule, *sorted(chosen, key=ranked.index)]
    lines = ("|".join(row[: column + 1]) + "|" for row in shown)
    return {"vault": "\n".join((*lines, "", source))}


def _graph(nodes: int) -> Group:
    return Group(
        f"A graph of {nodes:,} nodes",
        _ONE_DEVICE | _NEW_DEVICE,
        [lambda: _of_graph(nodes)],
    )


def _of_graph(nodes: int) -> Iterator[Figure]:
    with TemporaryDirectory(prefix="fractality-bench-") as folder:
        home = Path(folder) / "home"
        yield from measure(home, nodes, _SEED)
        yield from first_sync_from(home, nodes)
        yield from measure_vectors(home, nodes, _SEED)


def _figures(group: Group) -> Generator[Figure]:
    for benchmark in group.benchmarks:
        yield from benchmark()


def _cell(figure: Figure) -> str:
    slowest = "" if figure.p99 is None else f" (p99 {rounded(figure.p99)})"
    return f"{rounded(figure.value)} {figure.unit}{slowest}"


def provenance(page: str) -> str:
    """Return a table's version and date, and the machine unless `page` describes it."""
    line = (
        f"Fractality {version('fractality')}, {datetime.now(UTC):%Y-%m-%d},"
        f" load {os.getloadavg()[0]:.1f}."
    )
    machine = this_machine()
    return line if f"The machine has {machine}" in page else f"{line} On {machine}."


def this_machine() -> str:
    """Describe the processor, memory, kernel and Python of this machine."""
    about = Path("/proc/cpuinfo").read_text()
    name = re.search(r"^model name\s*: (.+)$", about, re.MULTILINE)
    memory = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") / 2**30
    return (
        f"{os.cpu_count()} cores ({name[1] if name else platform.machine()}),"
        f" {memory:.0f} GiB of memory, Linux {platform.release().split('-')[0]}"
        f" and Python {platform.python_version()}"
    )


if __name__ == "__main__":
    sys.exit(main())
