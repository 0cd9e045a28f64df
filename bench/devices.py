"""Measures synchronisation of several devices: real daemons and links, on loopback."""

import json
import os
import random
import subprocess
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Final

from bench.generator import Vocabulary, batch_lines, key, node_lines
from bench.process import DaemonProcess
from bench.report import Figure, spread
from daemon.core.home.setup import initialise

_EDITS: Final = 200
_EDITS_A_SECOND: Final = 20
_REST_SECONDS: Final = 0.5
_OFFLINE_EDITS: Final = 1_000
_MESH: Final = 8
_IDLE_LINKS: Final = 3
_IDLE_SECONDS: Final = 30
_TIMEOUT_SECONDS: Final = 1800.0
_MEGABYTE: Final = 1_000_000
_FILE_MEGABYTES: Final = 200
_READS_MEANWHILE: Final = (
    "read by HTTP during first sync, giving",
    "read by HTTP during first sync, taking",
)
_READ_EVERY_SECONDS: Final = 0.02
SELDOM_SECONDS: Final = 0.05
"""The polling interval during long work: each poll costs both devices 1 ms."""


def measure_devices(
    seed: int, sizes: Sequence[int] = (10_000, 100_000)
) -> Iterator[Figure]:
    """Yield all figures of several devices, with a first sync of each size."""
    with TemporaryDirectory(prefix="fractality-bench-") as folder:
        yield from _live_and_apart(Path(folder), seed)
    for nodes in sizes:
        yield from measure_first_sync(nodes, seed)
    with TemporaryDirectory(prefix="fractality-bench-") as folder:
        yield from _mesh(Path(folder), seed)
    with TemporaryDirectory(prefix="fractality-bench-") as folder:
        yield from _idle(Path(folder))
    with TemporaryDirectory(prefix="fractality-bench-") as folder:
        yield from _large_file(Path(folder))


def measure_first_sync(nodes: int, seed: int) -> Iterator[Figure]:
    """Yield the figures of a new device that gets a graph of `nodes` nodes."""
    with TemporaryDirectory(prefix="fractality-bench-") as folder:
        with _initialised(Path(folder) / "laptop") as laptop:
            laptop.stream("/v1/batch", batch_lines(nodes, seed))
        yield from first_sync_from(Path(folder) / "laptop", nodes)


def pair(inviter: DaemonProcess, home: Path) -> None:
    """Pair a new device in `home` with a running daemon of the same person."""
    invitation = inviter.ask("POST", "/v1/pairing", {})
    joined = subprocess.run(
        (
            *inviter.program[-1:], "--home", str(home), "--json", "join",
            invitation["code"],
            "--at", f"127.0.0.1:{inviter.peer_port}", "--name", home.name, "--key-file",
        ),
        env=dict(os.environ),
        capture_output=True,
        text=True,
        check=False,
    )  # fmt: skip
    if joined.returncode:
        message = f"pairing failed: {joined.stdout}{joined.stderr}"
        raise RuntimeError(message)


def wait_until(condition: Callable[[], object], *, every: float = 0.01) -> float:
    """Return how many seconds it took until `condition` was true."""
    started = time.perf_counter()
    while not condition():
        if time.perf_counter() - started > _TIMEOUT_SECONDS:
            message = f"the condition was not met within {_TIMEOUT_SECONDS:.0f} s"
            raise TimeoutError(message)
        time.sleep(every)
    return time.perf_counter() - started


def space(daemon: DaemonProcess) -> Any:
    """Return the status of the person's space."""
    return daemon.ask("GET", "/v1/status")["spaces"][0]


def in_step(daemons: Sequence[DaemonProcess]) -> bool:
    """Whether every daemon reports that all devices have converged."""
    spaces = [space(each) for each in daemons]
    return len({each["digest"] for each in spaces}) == 1 and all(
        each["state"] == "synced" and len(each["devices"]) == len(daemons) - 1
        for each in spaces
    )


def _live_and_apart(folder: Path, seed: int) -> Iterator[Figure]:
    with _two(folder) as (laptop, phone):
        wait_until(lambda: in_step((laptop, phone)))
        used = [each.processor_seconds() for each in (laptop, phone)]
        case = f"edit here, visible there, {_EDITS_A_SECOND} edits/s"
        yield spread(case, 0, "ms", live_edits(laptop, phone, seed))
        for where, before, daemon in zip(
            ("here", "there"), used, (laptop, phone), strict=True
        ):
            each_ms = (daemon.processor_seconds() - before) / _EDITS * 1000
            yield Figure(f"processor time of an edit {where}", 0, "ms", each_ms)
        wait_until(lambda: in_step((laptop, phone)))
        yield _apart(laptop, phone, seed)
        phone.kill()
        seconds = _back_after_kill(laptop, phone)
        yield Figure("linked again after kill -9 of one side", 0, "s", seconds)


def live_edits(
    laptop: DaemonProcess, phone: DaemonProcess, seed: int, count: int = _EDITS
) -> list[float]:
    """Return for each new label the milliseconds until the other device reports it."""
    rng, words = random.Random(seed), Vocabulary(seed)
    names = [f"live-{number}" for number in range(count)]
    lines = (line for name in names for line in node_lines(name, (), rng, words))
    laptop.send_lines("/v1/batch", "".join(lines).encode())
    last = laptop.ask("GET", f"/v1/nodes/{names[-1]}")["label"].encode()
    wait_until(lambda: last in phone.fetch(f"/v1/nodes/{names[-1]}"))
    time.sleep(_REST_SECONDS)
    seen: dict[str, float] = {}
    everything = threading.Event()
    watcher = threading.Thread(
        target=_watch, args=(phone, seen, everything, count), daemon=True
    )
    watcher.start()
    time.sleep(_REST_SECONDS)  # until the watcher has subscribed to events
    sent: dict[str, float] = {}
    begun = time.perf_counter()
    for number, name in enumerate(names):
        time.sleep(max(0.0, begun + number / _EDITS_A_SECOND - time.perf_counter()))
        sent[name] = time.perf_counter()
        laptop.ask("PATCH", f"/v1/nodes/{name}", {"label": words.sentence(rng)})
    everything.wait(_TIMEOUT_SECONDS)
    return [(seen[name] - moment) * 1000 for name, moment in sent.items()]


def _watch(
    phone: DaemonProcess,
    seen: dict[str, float],
    everything: threading.Event,
    count: int,
) -> None:
    for line in phone.follow("/v1/events"):
        if line.startswith("data: "):
            event = json.loads(line.removeprefix("data: "))
            if str(event.get("key", "")).startswith("live-"):
                seen.setdefault(event["key"], time.perf_counter())
        if len(seen) == count:
            everything.set()
            return


def _apart(laptop: DaemonProcess, phone: DaemonProcess, seed: int) -> Figure:
    """Edit on two disconnected devices; measure the time from reconnection until they
    are in sync.
    """
    edit_apart(laptop, phone, seed)
    wait_until(lambda: _is_linked(laptop))
    seconds = wait_until(lambda: in_step((laptop, phone)))
    name = f"{_OFFLINE_EDITS} edits on each side apart, in step after link"
    return Figure(name, 0, "s", seconds)


def edit_apart(laptop: DaemonProcess, phone: DaemonProcess, seed: int) -> None:
    """Write 1,000 times on each of two disconnected devices, then let
    them reconnect.
    """
    words = Vocabulary(seed)
    for daemon in (laptop, phone):
        daemon.ask("POST", "/v1/sync", {"paused": True})
    for name, daemon in (("laptop", laptop), ("phone", phone)):
        rng = random.Random(f"{name} {seed}")
        lines = (
            json.dumps(
                {
                    "op": "put_node",
                    "key": f"apart-{rng.randrange(_OFFLINE_EDITS)}",
                    "label": words.sentence(rng),
                }
            )
            + "\n"
            for _ in range(_OFFLINE_EDITS)
        )
        daemon.stream("/v1/batch", (line.encode() for line in lines))
    for daemon in (laptop, phone):
        daemon.ask("POST", "/v1/sync", {"paused": False})


def _large_file(folder: Path) -> Iterator[Figure]:
    """Attach a file on one device; measure until the other one has it durably."""
    with _two(folder) as (laptop, phone):
        wait_until(lambda: in_step((laptop, phone)))
        chunks = (os.urandom(_MEGABYTE) for _ in range(_FILE_MEGABYTES))
        file = laptop.stream("/v1/files", chunks, method="PUT")
        before = [each.processor_seconds() for each in (laptop, phone)]
        node = {"label": "film", "type": "file", "metadata": {"file": file}}
        laptop.ask("PUT", "/v1/nodes/film", node)
        seconds = wait_until(lambda: has_file(phone))
        after = [each.processor_seconds() for each in (laptop, phone)]
        phone.kill()
    name = f"{_FILE_MEGABYTES} MB file to another device"
    yield Figure(name, 0, "MB/s", _FILE_MEGABYTES / seconds)
    for side, begun, ended in zip(("giving", "taking"), before, after, strict=True):
        yield Figure(f"{name}, processor time {side}", 0, "s", ended - begun)


def has_file(daemon: DaemonProcess) -> bool:
    """Whether the only file has arrived as a whole."""
    files = daemon.ask("GET", "/v1/files")["items"]
    return bool(files) and files[0]["received"] == files[0]["size"]


def _is_linked(daemon: DaemonProcess) -> bool:
    return any(each["online"] for each in space(daemon)["devices"])


def _back_after_kill(laptop: DaemonProcess, phone: DaemonProcess) -> float:
    """Restart the killed device; return the seconds until both devices are in sync."""
    with phone:
        started = time.perf_counter()
        laptop.ask("PUT", "/v1/nodes/while-away", {"label": "written meanwhile"})
        wait_until(lambda: in_step((laptop, phone)))
        return time.perf_counter() - started


def first_sync_from(home: Path, nodes: int) -> Iterator[Figure]:
    """Yield the figures of a first sync from `home` to a new device, whose home is
    created beside it.
    """
    folder = home.parent
    with DaemonProcess(home) as laptop:
        pair(laptop, folder / "phone")
        started = time.perf_counter()
        with DaemonProcess(folder / "phone") as phone, ExitStack() as stack:
            reading = [
                stack.enter_context(_reading(each, nodes)) for each in (laptop, phone)
            ]
            wait_until(lambda: in_step((laptop, phone)), every=SELDOM_SECONDS)
            seconds = time.perf_counter() - started - phone.start_seconds
            stack.close()
            for case, taken in zip(_READS_MEANWHILE, reading, strict=True):
                yield spread(case, nodes, "ms", taken)
            yield Figure(
                "first sync to a new device, both durable", nodes, "s", seconds
            )
            resident = phone.metric("resident_bytes") / _MEGABYTE
            yield Figure(
                "RSS of the new device after first sync", nodes, "MB", resident
            )


@contextmanager
def _reading(daemon: DaemonProcess, nodes: int) -> Iterator[list[float]]:
    """Read nodes all the time; the list gets how many milliseconds each one took."""
    taken: list[float] = []
    is_over = threading.Event()

    def read_all() -> None:
        read, number = daemon.reader(), 0
        while not is_over.wait(_READ_EVERY_SECONDS):
            number += 1
            taken.append(read(f"/v1/nodes/{key(number % nodes)}"))

    reader = threading.Thread(target=read_all)
    reader.start()
    try:
        yield taken
    finally:
        is_over.set()
        reader.join()


def _mesh(folder: Path, seed: int) -> Iterator[Figure]:
    rng, words = random.Random(seed), Vocabulary(seed)
    with _group(folder, _MESH) as daemons:
        for daemon in daemons:
            for _ in range(20):
                daemon.ask(
                    "PUT",
                    f"/v1/nodes/mesh-{rng.randrange(60)}",
                    {"label": words.sentence(rng)},
                )
        seconds = wait_until(lambda: in_step(daemons), every=0.05)
        yield Figure(f"{_MESH} devices, 20 edits on each, in step", 0, "s", seconds)


def _idle(folder: Path) -> Iterator[Figure]:
    with _group(folder, _IDLE_LINKS + 1) as daemons:
        time.sleep(5)
        before = daemons[0].processor_seconds()
        time.sleep(_IDLE_SECONDS)
        share = (daemons[0].processor_seconds() - before) / _IDLE_SECONDS * 100
        yield Figure(f"idle with {_IDLE_LINKS} links, of a core", 0, "%", share)
        resident = daemons[0].metric("resident_bytes") / _MEGABYTE
        yield Figure(f"idle with {_IDLE_LINKS} links, RSS", 0, "MB", resident)


@contextmanager
def _group(folder: Path, count: int) -> Iterator[list[DaemonProcess]]:
    """Run `count` devices of one person, and yield them once they are in sync."""
    with ExitStack() as open_daemons:
        daemons = [open_daemons.enter_context(_initialised(folder / "device-0"))]
        for number in range(1, count):
            home = folder / f"device-{number}"
            pair(daemons[0], home)
            daemons.append(open_daemons.enter_context(DaemonProcess(home)))
        wait_until(lambda: in_step(daemons), every=0.2)
        yield daemons


@contextmanager
def _two(folder: Path) -> Iterator[tuple[DaemonProcess, DaemonProcess]]:
    """Run two devices of one person; the caller must end the second one."""
    with _initialised(folder / "laptop") as laptop:
        pair(laptop, folder / "phone")
        phone = DaemonProcess(folder / "phone")
        phone.__enter__()
        yield laptop, phone


def _initialised(home: Path) -> DaemonProcess:
    initialise(home, home.name, "key-file", None)
    return DaemonProcess(home)
