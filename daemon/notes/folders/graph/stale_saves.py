"""Finds the bases of saves in the store, for one folder; `save_base` has the rules."""

from collections.abc import Callable, Iterable, Sequence
from functools import partial
from typing import Final

from crdt.ids import NodeKey
from crdt.read_model.text_search.names import mentioning
from crdt.replica.replica import Replica
from crdt.store.sources.replaced_contents import (
    delete_replaced,
    expired_replaced,
    forget_replaced,
    last_replaced_ms,
    read_replaced,
)
from daemon.notes.folders.graph.file_contents import ReadNote
from daemon.notes.folders.graph.folder_source import FolderSource
from daemon.notes.folders.graph.save_base import added_lines, text_before
from daemon.notes.folders.in_owner import InOwner

OPEN_MS: Final = 5 * 60_000
"""How long an editor may hold an outdated text before saving. In later saves, missing
text counts as deleted.
"""


class StaleSaves:
    """Detects saves based on an outdated text. Methods with a `replica` run in the
    owner thread; the others wait for it.
    """

    def __init__(
        self, in_owner: InOwner, source: FolderSource, wall_ms: Callable[[], int]
    ) -> None:
        self._in_owner = in_owner
        self._source = source
        self._wall_ms = wall_ms
        self._added_ms: dict[int, int] = {}
        """When lines were last added to a file, by their hashes."""
        self._expired_ms = 0

    def base_of(self, replica: Replica, read: ReadNote, held: bytes) -> bytes:
        """Return the content on which a saved file is based: `held`, unless the save is
        stale.
        """
        last_ms = self._last_ms(replica, read.agreed.node) if read.agreed else None
        if last_ms is None:
            return held
        return text_before(
            read.content,
            held,
            self._former(replica, read),
            lambda line: self._added_ms.get(hash(line), 0) > last_ms,
            partial(_is_usual, replica),
        )

    def note_lines(self, replica: Replica, files: Iterable[ReadNote]) -> None:
        """Record the lines that these saves add, which may have been moved from another
        file.
        """
        now_ms = self._wall_ms()
        for read in files:
            held = self._source.content(replica, read.agreed) if read.agreed else None
            known = [held or b"", *self._former(replica, read)]
            for line in map(hash, added_lines(read.content, known)):
                self._added_ms[line] = now_ms

    def look_ahead(self, files: Sequence[ReadNote]) -> None:
        """Record the added lines of files that are merged in a later transaction."""
        self._in_owner(partial(self.note_lines, files=files))

    def are_possible(self, nodes: Sequence[NodeKey]) -> bool:
        """Whether a save of any of `nodes` could be based on an outdated text."""
        return self._in_owner(
            lambda replica: any(self._last_ms(replica, e) is not None for e in nodes)
        )

    def rule_out(self, nodes: Sequence[NodeKey]) -> None:
        """Record that no editor holds an outdated text of `nodes`."""
        if nodes:
            forget = partial(forget_replaced, folder=self._source.folder, nodes=nodes)
            self._in_owner(lambda replica: replica.write_store(forget))

    def expire(self) -> None:
        """Drop replaced texts and added lines older than `OPEN_MS`, at most once in
        that interval. Call only when no file awaits reading.
        """
        until_ms = self._wall_ms() - OPEN_MS
        if abs(until_ms - self._expired_ms) < OPEN_MS:
            return
        self._expired_ms = until_ms
        self._added_ms = {e: ms for e, ms in self._added_ms.items() if ms > until_ms}
        find = partial(expired_replaced, folder=self._source.folder, until_ms=until_ms)

        def expire(replica: Replica) -> None:
            if rows := replica.read_store(find):
                replica.write_store(partial(delete_replaced, rows=rows))

        self._in_owner(expire)

    def _former(self, replica: Replica, read: ReadNote) -> list[bytes]:
        """Return a note's texts that were replaced within `OPEN_MS` before a save."""
        agreed = read.agreed
        if agreed is None or (last_ms := self._last_ms(replica, agreed.node)) is None:
            return []
        # The daemon may have been stopped since the save. But the time of a file
        # counts only if it is plausible: programs set it, and disks have own clocks.
        now_ms, file_ms = self._wall_ms(), read.mark.time_ns // 1_000_000
        saved_ms = file_ms if last_ms <= file_ms <= now_ms else now_ms
        place = self._source.folder, agreed.node, saved_ms - OPEN_MS
        return replica.read_store(lambda store: read_replaced(store, *place))

    def _last_ms(self, replica: Replica, node: NodeKey) -> int | None:
        read = partial(last_replaced_ms, folder=self._source.folder, node=node)
        return replica.read_store(read)


def _is_usual(replica: Replica, word: str) -> bool:
    """Whether several nodes have a word."""
    while replica.maintenance.index_queued():
        pass
    return len(replica.read_store(partial(mentioning, name=word, limit=2))) > 1
