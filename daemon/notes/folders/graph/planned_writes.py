"""Records durably that files are about to be written, so that a crash hides nothing.

For one changed note, the record is a flushed frame of the ledger. The store gets it
with its next commit, so a save that arrives needs no commit beside its envelope's.
"""

from collections.abc import Sequence
from functools import partial
from operator import attrgetter
from typing import Final

from crdt.ids import NodeKey
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import BaselineEntry, content_digest, read_entry
from daemon.notes.folders.graph.first_meetings import past_contents
from daemon.notes.folders.graph.folder_source import FolderSource
from daemon.notes.folders.in_owner import InOwner
from daemon.notes.folders.ledger.frames import LedgerFrame
from daemon.notes.folders.ledger.ledger import FolderLedger

type _Contents = Sequence[tuple[NodeKey, bytes]]
_file_of: Final = attrgetter("item", "path", "file", "digest")


class PlannedWrites:
    """The planned writes of one folder. All methods block."""

    def __init__(
        self, in_owner: InOwner, source: FolderSource, ledger: FolderLedger | None
    ) -> None:
        self._in_owner, self._source, self._ledger = in_owner, source, ledger
        self._deferred: set[NodeKey] = set()
        """The notes whose last writes the store may lack."""

    def announce(self, entries: Sequence[BaselineEntry], contents: _Contents) -> None:
        """Record entries with their planned writes, and the new `contents` of notes."""
        ledger = self._ledger if len(entries) == len(contents) == 1 else None

        def record(replica: Replica) -> bool:
            if ledger is not None:
                entry = entries[0]
                read = partial(read_entry, folder=self._source.folder, node=entry.node)
                if _follows(entry, replica.read_store(read)):
                    self._source.defer(replica, entry, contents)
                    ledger.note(replica, {entry.node: entry})
                    return True
            self._source.write(replica, entries, contents)
            return False

        is_deferred = self._in_owner(record) if entries else False
        if is_deferred and ledger is not None:
            self._deferred.add(entries[0].node)
            if not ledger.flush():
                self.store()

    def finish(self, entry: BaselineEntry) -> None:
        """Defer the result of a deferred write too, so that the next can follow it."""
        if entry.node in self._deferred:
            self._in_owner(lambda replica: self._source.defer(replica, entry))

    def cancel(self, entry: BaselineEntry) -> None:
        """Store that an entry's write is given up. One without a file is deleted."""
        kept, gone = ([entry], []) if entry.digest else ([], [entry.node])
        self._in_owner(lambda replica: self._source.write(replica, kept, gone=gone))
        if self._ledger is not None and kept:
            self._ledger.flush()  # or a power cut could leave the plan as its last word

    def store(self) -> None:
        """Commit the deferred writes, unless another commit has carried them."""
        if self._deferred:
            self._in_owner(Replica.write_deferred)
            self._deferred.clear()

    def recover(
        self, stored: Sequence[BaselineEntry], frames: Sequence[LedgerFrame]
    ) -> list[BaselineEntry]:
        """Store the writes that a crash has left only in the ledger; return the
        `stored` baseline with them.
        """
        planned = self._ledger.planned(frames) if self._ledger else {}
        lacking = [
            each for e in stored if (each := planned.get(e.node)) and _follows(each, e)
        ]

        def write(entry: BaselineEntry, replica: Replica) -> None:
            key, digest = entry.node, (entry.planned or entry).digest
            shown = self._source.shown.content(replica, key)
            texts = {
                content_digest(e): e for e in (shown, *past_contents(replica, key))
            }
            found = [(key, texts[digest])] if digest in texts else []
            self._source.write(replica, [entry], found)

        for each in lacking:
            self._in_owner(partial(write, each))
        return [*{each.node: each for each in (*stored, *lacking)}.values()]


def _follows(entry: BaselineEntry, stored: BaselineEntry | None) -> bool:
    """Whether an entry plans to replace the very file of the `stored` one.

    No later entry has that file's stat, so this tells a ledger that leads from one that
    lags.
    """
    return (
        stored is not None
        and stored.planned is None
        and stored.file.size >= 0
        and _file_of(stored) == _file_of(entry)
    )
