"""Keeps a folder's ledger in step with its stored baseline.

Rules of this file:

1. A frame is written after the store's commit. So the ledger may lag. It leads only
   by the planned write of a note (`planned_writes`).
2. A ledger that cannot be written is deleted, since it would lag further and further.
"""

from collections.abc import Callable, Mapping, Sequence
from functools import cached_property, partial, reduce
from typing import Final

from crdt.graph.origin import is_erased
from crdt.ids import DeviceId, NodeKey
from crdt.read_model.graph_view import any_node
from crdt.read_model.origins import changed_here
from crdt.replica.replica import Replica
from crdt.store.erasures import read_erased
from crdt.store.sources.notes_folders import BaselineEntry
from crdt.vectors import VersionVector, covers, merged
from daemon.notes.folders.in_owner import InOwner, in_groups
from daemon.notes.folders.ledger.frames import (
    LedgerFrame,
    LedgerRecord,
    compacted,
    last_entries,
)
from daemon.notes.folders.ledger.ledger_file import LedgerFile

_DAY_MS: Final = 24 * 3_600_000
_KEPT_MS: Final = 7 * _DAY_MS
"""How long superseded records stay; an editor may hold their texts that long."""
_RETRY_MS: Final = 60_000
_SPARE_RECORDS: Final = 1_000


def own_vector(replica: Replica) -> dict[DeviceId, int]:
    """Return a store's envelopes, with the one that is to carry unsealed changes."""
    vector, own = dict(replica.vector), replica.identity.device
    if replica.seal_due_ms is not None:
        vector[own] = vector.get(own, 0) + 1
    return vector


class FolderLedger:
    """The ledger of one folder. `note` runs in the owner thread; the rest block."""

    def __init__(
        self,
        find: Callable[[], LedgerFile],
        in_owner: InOwner,
        wall_ms: Callable[[], int],
    ) -> None:
        self._find, self._in_owner, self._wall_ms = find, in_owner, wall_ms
        self.inode = 0
        """That of the notes folder itself."""
        self._has_ignored = False
        self._file: LedgerFile | None = None
        """Set while the file agrees with the stored baseline."""
        self._first_vector: VersionVector = {}
        """The store's envelopes when the ledger was first compared with it."""
        self._unwritten: list[LedgerFrame] = []
        self._due_ms = self._room = self._erased_ms = 0

    def read(self) -> list[LedgerFrame]:
        return self._find().read()[0]

    @cached_property
    def last(self) -> LedgerFrame | None:
        """The last frame, as of the first use."""
        return next(reversed(self.read()), None)

    def in_owner[Answer](self, task: Callable[[Replica], Answer]) -> Answer:
        """Run a task in the owner thread, and then append the frames that it noted."""
        try:
            return self._in_owner(task)
        finally:
            frames, self._unwritten = self._unwritten, []
            if frames and self._file is not None:
                self._room -= sum(len(each.records) for each in frames)
                self._guarded(self._file, partial(self._file.append, frames))

    def note(
        self, replica: Replica, entries: Mapping[NodeKey, BaselineEntry | None]
    ) -> None:
        """Queue the baseline entries of a commit; None deletes one."""
        if entries and self._file is not None:
            self._unwritten.append(self._frame(entries, replica))

    def flush(self) -> bool:
        """Make the appended frames durable; return False if there is no ledger."""
        if self._file is not None:
            self._guarded(self._file, self._file.flush)
        return self._file is not None

    def planned(self, frames: Sequence[LedgerFrame]) -> dict[NodeKey, BaselineEntry]:
        """Return the last entries that plan a write, if this store has written them."""
        own, vector = self._in_owner(lambda e: (e.identity.device, own_vector(e)))
        is_own = (
            frames and frames[-1].device == own and covers(vector, frames[-1].vector)
        )
        last = last_entries(frames if is_own else ()).items()
        return {key: e for key, e in last if e and e.planned and e.planned.digest}

    def note_ignored(self, *, has_ignored: bool) -> None:
        """Append a frame if the folder has got its first ignored file, or has none."""
        if has_ignored != self._has_ignored and self._file is not None:
            self._has_ignored = has_ignored
            self.in_owner(lambda e: self._unwritten.append(self._frame({}, e)))

    def is_due(self) -> bool:
        """Whether it has to be compacted, scrubbed or written anew by `follow`."""
        if self._wall_ms() >= self._due_ms or self._room < 0:
            return True
        return self._in_owner(_erased_ms) != self._erased_ms

    def follow(
        self, stored: Callable[[Sequence[LedgerFrame]], Sequence[BaselineEntry]]
    ) -> Sequence[BaselineEntry]:
        """Compact the ledger, and make it end with the stored baseline; return that.

        `stored` gets the frames, from which it may first complete the baseline.
        """
        file, now_ms = self._find(), self._wall_ms()
        self._erased_ms = self._in_owner(_erased_ms)
        found, is_whole = file.read()
        baseline = stored(found)
        self._has_ignored = found[-1].has_ignored if found else self._has_ignored
        own, vector = self._in_owner(lambda e: (e.identity.device, own_vector(e)))
        if not self._due_ms:
            self._first_vector = vector
        # The envelopes of a former device may be void, and their changes made anew.
        frames = found if found and found[-1].device == own else []
        last = last_entries(frames)
        wanted = dict.fromkeys(last) | {each.node: each for each in baseline}
        changed = {key: e for key, e in wanted.items() if e != last.get(key)}
        if changed or not frames:
            frames = [*frames, self._in_owner(partial(self._frame, changed))]
        gone = in_groups([key for key, each in wanted.items() if each is None])
        erased = {e for keys in gone for e in self._in_owner(partial(_erased, keys))}
        frames = compacted(frames, now_ms - _KEPT_MS, erased)
        self._file, self._due_ms = file, now_ms + _DAY_MS
        self._room = _SPARE_RECORDS + sum(len(each.records) for each in frames)
        if frames != found or not is_whole:
            self._guarded(file, partial(file.replace, frames))
        return baseline

    def _guarded(self, file: LedgerFile, write: Callable[[], None]) -> None:
        try:
            write()
        except OSError:
            file.delete()
            self._file, self._due_ms = None, self._wall_ms() + _RETRY_MS

    def _frame(
        self, entries: Mapping[NodeKey, BaselineEntry | None], replica: Replica
    ) -> LedgerFrame:
        vector, own = own_vector(replica), replica.identity.device
        elsewhere = self._elsewhere(vector, replica)
        changed = {*replica.read_store(partial(changed_here, keys=entries))}
        records = [
            LedgerRecord(key, each, key in changed) for key, each in entries.items()
        ]
        folder = self.inode, self._has_ignored
        return LedgerFrame(own, self._wall_ms(), *folder, vector, elsewhere, records)

    def _elsewhere(
        self, vector: VersionVector, replica: Replica
    ) -> dict[DeviceId, int]:
        """Return the part of the store's `vector` that other devices have.

        Acknowledgements reach the store seconds late. But a peer has its own envelopes,
        and one that has arrived came from a device that has it. The others may be from
        a backup of this very device.
        """
        peers, own = replica.acknowledged, replica.identity.device
        received: VersionVector = {
            author: count
            for author, count in vector.items()
            if author != own
            if author in peers or count > self._first_vector.get(author, 0)
        }
        held = reduce(merged, peers.values(), received)
        return {e: min(count, vector.get(e, 0)) for e, count in held.items()}


def _erased_ms(replica: Replica) -> int:
    """Return when the store was last scrubbed of an erased node, or 0."""
    erased = replica.read_store(read_erased)
    return 0 if erased is None else erased.time_ms


def _erased(keys: Sequence[NodeKey], replica: Replica) -> list[NodeKey]:
    return [key for key in keys if (e := any_node(replica, key)) and is_erased(e)]
