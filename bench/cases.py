"""Measures one device: start, import, HTTP requests, and reads inside the process."""

import random
import time
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final
from urllib.parse import quote

from bench.generator import Vocabulary, batch_lines, key, node_lines
from bench.process import DaemonProcess
from bench.report import Figure, spread
from crdt.index.graph_index import VISIBLE
from crdt.index.traversal import nearby
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.saved_index import load_index
from crdt.store.database import Database
from daemon.core.home.setup import initialise, open_key

_MEGABYTE: Final = 1_000_000
_STARTS: Final = 10
_READS: Final = 2_000
_WRITES: Final = 300
_AWAITED_WRITES: Final = 500
_TIDYING_SECONDS: Final = 10
_SEARCHES: Final = 100
_PATHS: Final = 20
_IN_PROCESS: Final = 20_000


def measure_start() -> Iterator[Figure]:
    """Yield the start time and the memory of a device with an empty graph."""
    seconds, megabytes = [], []
    with TemporaryDirectory(prefix="fractality-bench-") as folder:
        home = Path(folder) / "home"
        initialise(home, "bench", "key-file", None)
        for _ in range(_STARTS):
            with DaemonProcess(home) as daemon:
                seconds.append(daemon.start_seconds)
                megabytes.append(_resident(daemon))
    yield spread("cold start to first answer", 0, "s", seconds)
    yield spread("RSS after start", 0, "MB", megabytes)


def measure(home: Path, nodes: int, seed: int) -> Iterator[Figure]:
    """Yield the figures of a graph of `nodes` nodes in a new home."""
    initialise(home, "bench", "key-file", None)
    with DaemonProcess(home) as daemon:
        yield from _import(daemon, nodes, seed)
        yield from _requests(daemon, nodes, seed)
        writes = awaited_writes(daemon, nodes, seed)
        yield Figure("awaited write of a node with two edges", nodes, "/s", writes)
    yield Figure("stop", nodes, "s", daemon.stop_seconds)
    with DaemonProcess(home) as daemon:
        yield Figure("cold start to first answer", nodes, "s", daemon.start_seconds)
        yield Figure("RSS after start", nodes, "MB", _resident(daemon))
    yield Figure("disk", nodes, "MB", _disk(home))
    yield from _in_process(home, nodes, seed)


def _import(daemon: DaemonProcess, nodes: int, seed: int) -> Iterator[Figure]:
    # Generating the lines takes as long as storing them.
    lines = [*batch_lines(nodes, seed)]
    started = time.perf_counter()
    done = daemon.stream("/v1/batch", lines)
    seconds = time.perf_counter() - started
    if done["failed"]:
        message = f"{done['failed']} lines of the batch failed"
        raise RuntimeError(message)
    yield Figure("import by batch", nodes, "s", seconds)
    yield Figure("import by batch", nodes, "commands/s", done["applied"] / seconds)
    stall = daemon.metric("event_loop_longest_stall_seconds")
    yield Figure("longest stall of the event loop", nodes, "ms", stall * 1000)
    rng, vocabulary = random.Random(seed), Vocabulary(seed)

    def change() -> None:
        label = vocabulary.sentence(rng)
        daemon.ask("PUT", f"/v1/nodes/{key(rng.randrange(nodes))}", {"label": label})

    yield spread("change after the import", nodes, "ms", _timed(change, _WRITES, 1000))
    time.sleep(_TIDYING_SECONDS)
    yield Figure("RSS after import", nodes, "MB", _resident(daemon))


def _requests(daemon: DaemonProcess, nodes: int, seed: int) -> Iterator[Figure]:
    rng = random.Random(f"requests {seed}")
    vocabulary = Vocabulary(seed)

    def node() -> str:
        return key(rng.randrange(nodes))

    def word() -> str:
        return rng.choice(vocabulary.words)

    def put_new() -> None:
        path = f"/v1/nodes/new-{rng.getrandbits(64):x}"
        daemon.ask("PUT", path, {"label": vocabulary.sentence(rng)})

    def put_old() -> None:
        label = vocabulary.sentence(rng)
        daemon.ask("PUT", f"/v1/nodes/{node()}", {"label": label})

    def list_latest() -> None:
        daemon.ask("GET", "/v1/nodes?order=updated")

    def find_path() -> None:
        daemon.ask("GET", f"/v1/path?from={node()}&to={node()}")

    def search() -> None:
        daemon.ask("GET", f"/v1/search?q={quote(f'{word()} {word()}')}&mode=text")

    def search_one() -> None:
        daemon.ask("GET", f"/v1/search?q={quote(word())}&mode=text")

    def search_sentence() -> None:  # unlike `word`, it has the frequent words
        text = vocabulary.sentence(rng, rng.randint(1, 8))
        daemon.ask("GET", f"/v1/search?q={quote(text)}&mode=text")

    cases: tuple[tuple[str, int, Callable[[], object]], ...] = (
        ("durable write of a new node by HTTP", _WRITES, put_new),
        ("durable change of a node by HTTP", _WRITES, put_old),
        (
            "read by key by HTTP",
            _READS,
            lambda: daemon.ask("GET", f"/v1/nodes/{node()}"),
        ),
        (
            "neighbours by HTTP",
            _READS,
            lambda: daemon.ask("GET", f"/v1/nodes/{node()}/neighbours"),
        ),
        ("path by HTTP", _PATHS, find_path),
        ("latest changes by HTTP", _SEARCHES, list_latest),
        ("text search, one word", _SEARCHES, search_one),
        ("text search, two words", _SEARCHES, search),
        ("text search, up to eight words", _SEARCHES, search_sentence),
    )
    for name, count, case in cases:
        yield spread(name, nodes, "ms", _timed(case, count, 1000))


def awaited_writes(daemon: DaemonProcess, nodes: int, seed: int) -> float:
    """Write nodes with two edges each, one request at a time; return nodes
    per second.
    """
    rng, vocabulary = random.Random(f"writes {seed}"), Vocabulary(seed)
    bodies = []
    for number in range(_AWAITED_WRITES):
        targets = [key(rng.randrange(nodes)) for _ in range(2)]
        lines = node_lines(f"single-{seed}-{number}", targets, rng, vocabulary)
        bodies.append("".join(lines).encode())
    started = time.perf_counter()
    for body in bodies:
        if daemon.send_lines("/v1/batch", body)["failed"]:
            message = "a single write failed"
            raise RuntimeError(message)
    return _AWAITED_WRITES / (time.perf_counter() - started)


def _in_process(home: Path, nodes: int, seed: int) -> Iterator[Figure]:
    rng = random.Random(f"in process {seed}")
    keys = [key(rng.randrange(nodes)) for _ in range(_IN_PROCESS)]
    with Database(home, open_key(home, None).key) as database:
        index = load_index(database.writer)
        with GraphReader(database, index) as reader:

            def walk(start: str) -> None:
                for _ in nearby(index, index.keys.number(start), depth=3):
                    pass

            def neighbours(number: int) -> None:
                index.edges.linked(number, index.states, VISIBLE)

            by_key: tuple[tuple[str, Callable[[str], object]], ...] = (
                ("read by key in process", reader.node),
                ("neighbours by key in process", index.neighbours),
                ("walk of 3 steps in process", walk),
            )
            for name, case in by_key:
                yield spread(name, nodes, "us", _timed_with(case, keys))
            numbers = list(map(index.keys.number, keys))
            values = _timed_with(neighbours, numbers)
            yield spread("neighbours by number in process", nodes, "us", values)


def _timed(case: Callable[[], object], count: int, scale: float) -> list[float]:
    """Return how long each of `count` calls took, in seconds times `scale`."""
    values = []
    for _ in range(count):
        started = time.perf_counter()
        case()
        values.append((time.perf_counter() - started) * scale)
    return values


def _timed_with[Item](
    case: Callable[[Item], object], items: Sequence[Item]
) -> list[float]:
    """Return how many microseconds the call with each item took."""
    upcoming = iter(items)
    return _timed(lambda: case(next(upcoming)), len(items), 1e6)


def _resident(daemon: DaemonProcess) -> float:
    return daemon.metric("resident_bytes") / _MEGABYTE


def _disk(home: Path) -> float:
    return sum(path.stat().st_size for path in home.iterdir()) / _MEGABYTE
