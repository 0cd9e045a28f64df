"""Devices that keep a folder of notes in step, on a real disk, and may be killed."""

import hashlib
import os
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path, PurePath

from crdt.errors import NotFoundError
from crdt.graph.commands import Executable, ResolveConflict
from crdt.graph.file_modes import READABLE
from crdt.graph.records import Metadata
from crdt.ids import NodeKey
from crdt.index.adjacency import PRESENT
from crdt.index.graph_index import VISIBLE
from crdt.read_model.conflicts import OpenConflict, read_conflicts
from crdt.read_model.past.node_past import TRASH_MS
from crdt.replica.replica import Replica
from crdt.store.bodies import load_body
from crdt.store.sources.notes_folders import FileMark, NotesFolder, write_notes_folder
from daemon.attachments.described import file_metadata, hash_of
from daemon.notes.folders.cycle import CycleDeps, FolderCycle
from daemon.notes.folders.disk.errors import ELSEWHERE, NameRefusedError
from daemon.notes.folders.graph.folder_graph import FolderGraph
from daemon.notes.folders.ledger.ledger import FolderLedger
from daemon.notes.folders.ledger.ledger_file import (
    LEDGER_FOLDER,
    LedgerFile,
    ledger_path,
)
from daemon.notes.folders.notes_disk import NotesDisk
from daemon.notes.folders.notes_folders import changed_keys
from daemon.notes.folders.scan.settled_files import EMPTIED_MS
from daemon.notes.folders.scan.vault_scan import OtherSpaces
from tests.support.replicas.exchanging import give, running
from tests.support.replicas.linkers import linker_of
from tests.support.replicas.replicas import Device
from transport.file_sync.fetching import WantedFile
from transport.file_sync.frames import FileHash

_ROUNDS = 40
_NOBODY = 65534


class KilledError(BaseException):
    """The daemon ended here; nothing after it happens."""


class MortalDisk(NotesDisk):
    """A disk beside which the daemon is killed at any moment."""

    def __init__(
        self, folder: NotesFolder, tick: Callable[[], None], refused: str
    ) -> None:
        super().__init__(folder)
        self._tick = tick
        self._refused = refused

    def mark(self, path: str) -> FileMark | None:
        """Return the mark of a file; one of a temporary file is read beside renames."""
        if PurePath(path).name.startswith("."):
            self._tick()
        return super().mark(path)

    def prepare(self, path, chunks, shared=READABLE, group=None):
        if set(path) & set(self._refused):
            raise NameRefusedError(path)
        temporary = super().prepare(path, chunks, shared, group)
        try:
            self._tick()
        except KilledError:
            whole = self._root / temporary
            os.truncate(whole, whole.stat().st_size // 2)
            raise
        return temporary

    def place(
        self, temporary: str, path: str, expected: bytes | FileMark | None
    ) -> FileMark:
        self._tick()
        mark = super().place(temporary, path, expected)
        self._tick()
        return mark

    def move(self, path: str, to: str, expected: bytes | FileMark) -> None:
        if set(to) & set(self._refused):
            raise NameRefusedError(to)
        super().move(path, to, expected)
        self._tick()

    def remove(
        self, path: str, expected: bytes | FileMark, leaving: str | None = None
    ) -> None:
        super().remove(path, expected, leaving)
        self._tick()


class Bytes:
    """The files of all devices."""

    def __init__(self) -> None:
        self.files: dict[str, bytes] = {}
        self.is_connected = True

    def add(self, chunks: Iterable[bytes], media_type: str) -> Metadata:
        """Keep a small file."""
        content = b"".join(chunks)
        digest = hashlib.sha256(content).digest()
        self.files[digest.hex()] = content
        return file_metadata(
            WantedFile(FileHash(digest), len(content), digest), media_type
        )

    def held(self, hash_, _max_bytes):
        """Return a file, None if nobody has it."""
        return self.files.get(hash_)

    def lacking(self, hashes):
        """Return the files that no device has."""
        return {hash_of(each).hex() for each in hashes} - self.files.keys()

    def read(self, hash_: str) -> Iterator[bytes]:
        """Yield the first half of a file, and the second one if it can be had."""
        content = self.files[hash_]
        yield content[: len(content) // 2]
        if not self.is_connected:
            raise NotFoundError("no device has it")
        yield content[len(content) // 2 :]


@dataclass(eq=False)
class Mirrored:
    """A device and its folder."""

    device: Device
    folder: Path
    cycle: FolderCycle = field(init=False)
    files: Bytes = field(default_factory=Bytes)
    is_sure: bool = False
    """Whether the person says at once that files were deleted on purpose."""
    jobs: list | None = None
    """With a list, the worker does one job between two steps; else each at once."""
    settings: dict = field(default_factory=dict)
    round_trips: int = 0
    has_new_thoughts: bool = False
    is_joining: bool = False
    """Whether the folder is just being added."""
    refused: str = ""
    """Characters that the disk does not allow in names."""
    ticks: int | None = None
    """After so many acts of the daemon it is killed."""
    intruder: tuple[int, Callable[[], object]] | None = None
    """After so many acts of the daemon somebody does something."""
    others: OtherSpaces | None = None
    source: str = "notes"
    ledger_mark: str = ""
    """If it has a ledger: the folder's mark."""

    def __post_init__(self) -> None:
        self.folder.mkdir(exist_ok=True)
        self.begin()

    @property
    def replica(self) -> Replica:
        """The graph of the device."""
        return self.device.replica

    def begin(self) -> None:
        """Start anew, as after a kill: only the disk and the store are as they were."""
        self.ticks = None
        self.replica._writer.deferred.clear()  # noqa: SLF001  # a kill loses them
        settings = NotesFolder(
            str(self.folder),
            self.source,
            self.ledger_mark or f"{self.device.number:04}",
            has_new_thoughts=self.has_new_thoughts,
            is_joining=self.is_joining,
            **self.settings,
        )
        self.replica.write_store(lambda store: write_notes_folder(store, settings, 1))
        if self.jobs:
            self.jobs.clear()
        self.ledger_file = LedgerFile(ledger_path(settings, None, ()), bytes(32))
        ledger = FolderLedger(lambda: self.ledger_file, self._in_owner, self._now_ms)
        graph = FolderGraph(
            self._in_owner,
            linker_of,
            1,
            settings,
            self._now_ms,
            ledger=ledger if self.ledger_mark else None,
        )
        disk = MortalDisk(settings, self._tick, self.refused)
        deps = CycleDeps(
            self.files,
            lambda job: job() if self.jobs is None else self.jobs.append(job),
            lambda: self.device.monotonic_ms,
            lambda: self.replica.is_read_only,
            self.others,
            self._rename_source,
            lambda: self.replica.is_outside,
        )
        self.cycle = FolderCycle(disk, graph, deps)

    def _now_ms(self) -> int:
        return self.device.now_ms

    def _rename_source(self, source: str) -> None:
        self.source = source
        self.begin()

    def look(self, ms: int = EMPTIED_MS, *, walks: bool = True) -> bool:
        """Do what can be done now; return whether something is left to do."""
        committed = self.replica.take_committed()
        if committed is not None:
            keys = changed_keys(committed)
            self.cycle.nodes_changed(keys)
        if self.jobs:
            self.jobs.pop(0)()
        elif self.jobs is None or walks:
            self.cycle.look_again()
        waits = self.cycle.step() is not None
        if self.cycle.gone is not None and self.is_sure:
            self.cycle.answer(are_deleted=True)
            waits = True
        if ELSEWHERE in self.cycle.left_out.values():
            waits = bool(self.cycle.waiting())
        self.device.monotonic_ms += ms
        self.device.now_ms += ms
        return waits or committed is not None

    def settle(self) -> None:
        """Let time pass until nothing is left to do."""
        self.cycle.look_again()
        for _ in range(_ROUNDS if self.jobs is None else 10 * _ROUNDS):
            # On FAT, each walk would give the worker all young files again.
            if not self.look(walks=False):
                return
        raise AssertionError("the folder does not come to rest")

    def pass_days(self, days: int) -> None:
        """Let history and trash expire."""
        self.device.now_ms += days * 86_400_000
        self.device.monotonic_ms += days * 86_400_000
        while self.replica.prune(self.device.now_ms):
            pass
        now_ms = self.device.now_ms
        until_ms = self.replica.settled_ms(now_ms) - TRASH_MS
        self.replica.erasures.empty_trash(until_ms, now_ms)

    def folders(self) -> set[str]:
        """Return the paths of all subfolders."""
        found = (path for path in self.folder.rglob("*") if path.is_dir())
        return {path.relative_to(self.folder).as_posix() for path in found}

    def survive(
        self, ticks: int, intruder: tuple[int, Callable[[], None]] | None = None
    ) -> None:
        """Kill the daemon after so many acts, and start it anew."""
        self.ticks, self.intruder = ticks, intruder
        try:
            self.settle()
        except KilledError:
            self.begin()
        self.ticks = self.intruder = None

    def disturbed(self, ticks: int, act: Callable[[], object]) -> None:
        """Let somebody act after so many acts of the daemon, in the middle of them."""
        self.intruder = ticks, act
        self.settle()
        self.intruder = None

    def read(self) -> dict[str, str]:
        """Return the text of each file, hidden ones, too."""
        return {
            path.relative_to(self.folder).as_posix(): path.read_bytes().decode()
            for path in sorted(self.folder.rglob("*"))
            if path.is_file() and path.parent.name != LEDGER_FOLDER
        }

    def do(self, *commands: Executable) -> None:
        """Change the graph as a person does."""
        for outcome in self.replica.apply(commands, self.device.now_ms):
            assert not isinstance(outcome, Exception), outcome

    def texts(self) -> dict[NodeKey, str]:
        """Return the text of each visible node."""
        index = self.replica.index
        keys = [index.keys.key(number) for number in range(1, len(index.keys) + 1)]
        return {
            key: self.replica.read_store(lambda store: load_body(store, n, 1).text())  # noqa: B023  # used at once
            for n, key in enumerate(keys, start=1)
            if index.states[n] == VISIBLE
        }

    def conflicts(self) -> list[OpenConflict]:
        """Return all open conflicts."""
        return self.replica.read_store(
            lambda store: [*read_conflicts(store, None, ("", ""))]
        )

    def keep(self, side: str) -> None:
        """Settle the only conflict."""
        (conflict,) = self.conflicts()
        self.do(ResolveConflict(key=conflict.node.key, id=conflict.id, keep=side))

    def labels(self) -> dict[str, str]:
        """Return the labels of all visible nodes."""
        rows = self.replica.read_store(
            lambda store: store.execute("SELECT key, label FROM node WHERE state = 1")
        )
        return {str(key): str(label) for key, label in rows}

    def linked(self, key: str) -> set[str]:
        """Return the keys of the nodes to which links of a node lead."""
        index = self.replica.index
        edges = index.edges.outgoing(index.keys.number(key))
        return {
            index.keys.key(index.edges.targets[edge])
            for edge in edges
            if index.edges.states[edge] == PRESENT
        }

    def write(self, path: str, text: str) -> None:
        """Save a file as most editors do."""
        target = self.folder / path
        target.parent.mkdir(parents=True, exist_ok=True)
        target.write_bytes(text.encode())

    def _in_owner[Answer](self, task: Callable[[Replica], Answer]) -> Answer:
        self._tick()
        self.round_trips += 1
        answer = task(self.replica)
        self._tick()
        return answer

    def _tick(self) -> None:
        if self.ticks is not None:
            self.ticks -= 1
            if self.ticks < 0:
                raise KilledError
        if self.intruder is not None:
            ticks, act = self.intruder
            self.intruder = None if ticks == 0 else (ticks - 1, act)
            if ticks == 0:
                act()


@contextmanager
def with_folders(count: int) -> Iterator[list[Mirrored]]:
    """Run some devices of one person, each with an empty folder."""
    with running(count) as devices:
        files = Bytes()
        yield [
            Mirrored(each, each.home.parent / f"notes {number}", files)
            for number, each in enumerate(devices)
        ]


@contextmanager
def unprivileged() -> Iterator[None]:
    """Be nobody for a while if this is root, who may read everything."""
    is_root = os.geteuid() == 0
    try:
        if is_root:
            os.seteuid(_NOBODY)
        yield
    finally:
        if is_root:
            os.seteuid(0)


def join(one: Mirrored) -> None:
    """Add a folder with the files that it has, and let it come to rest."""
    one.is_joining = True
    one.begin()
    one.settle()
    one.is_joining = False


def exchange(*devices: Mirrored) -> None:
    """Bring all devices and their folders into step."""
    for _ in range(_ROUNDS):
        for each in devices:
            each.settle()
        vectors = [dict(each.replica.vector) for each in devices]
        for giver in devices:
            for taker in devices:
                if giver is not taker:
                    give(giver.device, taker.device)
        if [dict(each.replica.vector) for each in devices] == vectors:
            break
    for each in devices:
        each.settle()
