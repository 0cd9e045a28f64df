"""Measures polls of the feed of changes: `python -m bench.changes`."""

import argparse
import http.client
import json
import sys
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, closing
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from bench.generator import batch_lines
from bench.process import DaemonProcess
from bench.report import Figure, machine, print_table, spread
from daemon.core.home.setup import initialise

_POLLS: Final = 500
_PAGE: Final = 1_000
_QUIET_SECONDS: Final = 5.0


class _Poller:
    """Polls one daemon's feed of changes with one token."""

    def __init__(self, port: int, token: str) -> None:
        self._port, self._headers = port, {"Authorization": f"Bearer {token}"}
        self._since = ""

    def catch_up(self) -> float:
        """Read all pending pages of the feed; return the seconds that this took."""
        with closing(http.client.HTTPConnection("127.0.0.1", self._port)) as connection:
            connection.connect()
            started, has_more = time.perf_counter(), True
            while has_more:
                path = f"/v1/changes?limit={_PAGE}{self._since}"
                connection.request("GET", path, headers=self._headers)
                page = json.loads(connection.getresponse().read())
                self._since, has_more = f"&since={page['position']}", page["more"]
            return time.perf_counter() - started


def measure_polls(sizes: Sequence[int], seed: int) -> Iterator[Figure]:
    """Yield the times of polls with the home's token, and with one for a folder.

    The daemons of all sizes are asked in turns, so that other load hits them alike.
    """
    with TemporaryDirectory(prefix="fractality-bench-") as place, ExitStack() as stack:
        pollers: dict[tuple[str, int], _Poller] = {}
        for nodes in sizes:
            home = Path(place) / f"home{nodes}"
            initialise(home, "bench", "key-file", None)
            daemon = stack.enter_context(DaemonProcess(home, embeddings=False))
            daemon.stream("/v1/batch", batch_lines(nodes, seed))
            tokens = {
                "home's token": (home / "token").read_text(),
                "token for a folder": _grant(daemon, Path(place) / f"vault{nodes}"),
            }
            _wait_for_rest(daemon)
            for name, token in tokens.items():
                pollers[name, nodes] = _Poller(daemon.port, token)
        for (name, nodes), poller in pollers.items():
            case = f"all changes from the beginning, {name}"
            yield Figure(case, nodes, "s", poller.catch_up())
        rounds = [
            [e.catch_up() * 1000 for e in pollers.values()] for _ in range(_POLLS)
        ]
        for (name, nodes), *times in zip(pollers, *rounds, strict=True):
            yield spread(f"empty poll for changes, {name}", nodes, "ms", times)


def _grant(daemon: DaemonProcess, vault: Path) -> str:
    """Add a notes folder; return a token for a folder of it that has one note."""
    (vault / "Inbox").mkdir(parents=True)
    (vault / "Inbox" / "Note.md").write_text("A note.\n")
    daemon.ask("POST", "/v1/notes-folders", {"path": str(vault), "source": "notes"})
    daemon.ask("POST", "/v1/sync", {"wait": True})
    grant = {"name": "narrow", "folders": ["notes/Inbox"]}
    return str(daemon.ask("POST", "/v1/programs", grant)["token"])


def _wait_for_rest(daemon: DaemonProcess) -> None:
    """Return when the maintenance after the import has ended."""
    while True:
        before = daemon.processor_seconds()
        time.sleep(_QUIET_SECONDS)
        if daemon.processor_seconds() - before < _QUIET_SECONDS / 50:
            return


def main() -> None:
    """Print the figures as JSON lines, then as a table."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--sizes", default="1000,100000", help="numbers of nodes")
    parser.add_argument("--seed", type=int, default=1)
    arguments = parser.parse_args()
    sys.stdout.write(f"{machine()}\n")
    sizes = [int(each) for each in arguments.sizes.split(",")]
    figures = [*measure_polls(sizes, arguments.seed)]
    sys.stdout.writelines(f"{each.line()}\n" for each in figures)
    print_table(figures)


if __name__ == "__main__":
    main()
