"""Measures what shared spaces cost: `python -m bench.spaces`.

Daemons are real processes on loopback. Two things that are compared take turns, and the
figure is the ratio of their medians. It takes about five minutes.
"""

import argparse
import random
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import Any, Final

from bench.devices import in_step, live_edits, pair, wait_until
from bench.generator import Vocabulary, node_lines
from bench.process import DaemonProcess, resident_megabytes
from bench.report import Figure, machine, spread
from daemon.core.home.setup import initialise

_SPACES: Final = 5
_NOTES: Final = 300
_IDLE_SECONDS: Final = 60
_SETTLE_SECONDS: Final = 20
_TURNS: Final = 2_000


class _InSpace(DaemonProcess):
    """Sends the requests of a running daemon to one of its shared spaces."""

    def __init__(self, daemon: DaemonProcess, space: str) -> None:
        vars(self).update(vars(daemon))
        self._query = f"?space={space}"

    def fetch(self, path: str) -> bytes:
        return super().fetch(path + self._query)

    def follow(self, path: str) -> Iterator[str]:
        return super().follow(path + self._query)

    def _request(self, method: str, path: str, *rest: Any, **more: Any) -> bytes:
        return super()._request(method, path + self._query, *rest, **more)


def main() -> None:
    """Measure and print the figures."""
    argparse.ArgumentParser("bench.spaces", description=__doc__).parse_args()
    sys.stdout.write(machine() + "\n")
    for measure in (_cost, _edits):
        with TemporaryDirectory(prefix="fractality-bench-") as folder:
            for figure in measure(Path(folder)):
                sys.stdout.write(figure.line() + "\n")
                sys.stdout.flush()


def _cost(folder: Path) -> Iterator[Figure]:
    """Compare a daemon in five spaces, each linked to a member, with one in none."""
    plain, shared, other = (_person(folder / name) for name in ("a", "b", "c"))
    with other:
        with plain, shared:
            for each in (plain, shared):
                _fill(each)
            for _ in range(_SPACES):
                _fill(_share(shared, other)[0])
        with plain, shared:
            yield _idle("each connected with a member", plain, shared)
            added = resident_megabytes(shared.pid) - resident_megabytes(plain.pid)
            yield Figure("memory, added", _SPACES, "MB", added)
            start = shared.start_seconds / plain.start_seconds
            yield Figure("personal space: start", _SPACES, "times", start)
            yield from _personal_requests(plain, shared)
    with plain, shared:
        yield _idle("no member online", plain, shared)


def _idle(case: str, plain: DaemonProcess, shared: DaemonProcess) -> Figure:
    time.sleep(_SETTLE_SECONDS)
    before = [each.processor_seconds() for each in (plain, shared)]
    time.sleep(_IDLE_SECONDS)
    without, used = plain.processor_seconds(), shared.processor_seconds()
    share = ((used - before[1]) - (without - before[0])) / _IDLE_SECONDS
    return Figure(f"idle CPU, added; {case}", _SPACES, "%", 100 * share)


def _personal_requests(plain: DaemonProcess, shared: DaemonProcess) -> Iterator[Figure]:
    word = plain.ask("GET", "/v1/nodes/note-1")["label"].split()[0]
    requests: dict[str, Callable[[DaemonProcess, int], object]] = {
        "read": lambda each, n: each.fetch(f"/v1/nodes/note-{n % _NOTES}"),
        "search": lambda each, n: each.fetch(f"/v1/search?mode=text&q={word}"),
        "write": lambda each, n: each.ask("PUT", f"/v1/nodes/{n}", {"label": "New"}),
    }
    for name, request in requests.items():
        took: dict[DaemonProcess, list[float]] = {plain: [], shared: []}
        for turn in range(_TURNS):
            for each in (plain, shared) if turn % 2 else (shared, plain):
                begun = time.perf_counter()
                request(each, turn)
                took[each].append(time.perf_counter() - begun)
        ratio = median(took[shared]) / median(took[plain])
        yield Figure(f"personal space: {name}", _SPACES, "times", ratio)


def _edits(folder: Path) -> Iterator[Figure]:
    """Compare the way of an edit to another person with that to one's own device."""
    with ExitStack() as running:
        # Neither member has a second device, which would follow into the space.
        names = ("desktop", "ada", "ben")
        desktop, ada, ben = (running.enter_context(_person(folder / x)) for x in names)
        pair(desktop, folder / "laptop")
        laptop = DaemonProcess(folder / "laptop", embeddings=False)
        ways = {
            "one's own device": (desktop, running.enter_context(laptop)),
            "another person": _share(ada, ben),
        }
        took: dict[str, list[float]] = {name: [] for name in ways}
        for turn in range(3):
            for name, both in ways.items():
                wait_until(lambda both=both: in_step(both))  # type: ignore[misc]  # bound now
                took[name] += live_edits(*both, seed=turn)
        for name, each in took.items():
            yield spread(f"an edit reaches {name}", 0, "ms", each)


def _person(home: Path) -> DaemonProcess:
    initialise(home, home.name, "key-file", None)
    return DaemonProcess(home, embeddings=False)


def _share(
    founder: DaemonProcess, joiner: DaemonProcess
) -> tuple[DaemonProcess, DaemonProcess]:
    made = founder.ask("POST", "/v1/spaces", {"name": "family", "member": "Ada"})
    space = made["space"]["id"]
    opened = founder.ask("POST", f"/v1/spaces/{space}/invitations", {"member": "Ben"})
    code = {"code": opened["code"], "endpoint": f"127.0.0.1:{founder.peer_port}"}
    joiner.ask("POST", "/v1/spaces/joining", code)
    joiner.ask("POST", "/v1/spaces/joining/accept", {})
    both = _InSpace(founder, space), _InSpace(joiner, space)
    wait_until(lambda: in_step(both))
    return both


def _fill(daemon: DaemonProcess) -> None:
    rng, words = random.Random(1), Vocabulary(1)
    keys = [f"note-{number}" for number in range(_NOTES)]
    lines = (line for key in keys for line in node_lines(key, (), rng, words))
    daemon.send_lines("/v1/batch", "".join(lines).encode())


if __name__ == "__main__":
    main()
