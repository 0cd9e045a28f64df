"""Keeps a store small and fast to open, in short steps while nobody uses it.

A step either handles a bounded number of rows, or is preempted when other work waits.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from itertools import accumulate
from typing import Any, Final

from crdt.read_model import stream_archive
from crdt.read_model.migrations.older_texts import (
    add_spellings,
    has_older_texts,
    index_older_texts,
    lacks_spellings,
)
from crdt.read_model.past.node_past import TYPING_MS
from crdt.read_model.past.past_blocks import is_packing_due, pack_changes
from crdt.read_model.past.thinning import thin
from crdt.read_model.saved_index import IndexSaver, unsaved_rows
from crdt.read_model.text_search.text_index import (
    has_queued_bodies,
    index_queued_bodies,
    merge_texts,
)
from crdt.replica.graph_writer import GraphWriter
from crdt.store.circles.remains import forget_remains, has_remains
from crdt.store.database import Database, pages_in, release_free_pages
from crdt.store.devices import OWN_DEVICE
from crdt.store.sqlite_errors import store_errors

SAVE_INDEX_ROWS: Final = 100_000
"""The index is saved again when a start would have to read this many rows."""
_COMPACT_AT_ONCE: Final = 64
_COMPACT_BYTES: Final = 128 * 1024
"""Limit for the compressed shards in one step; the first may be larger."""
_INDEX_AT_ONCE: Final = 2000
_WEIGH_AT_ONCE: Final = 2000
"""Energy rows per maintenance step of recomputing; they take less than 50 ms."""
_PAGE_COUNTS: Final = ("freelist_count", "page_count")
_FREE_BYTES: Final = 256 * 1024
_FREE_SHARE: Final = 3
"""Up to a third of the file may be free pages; the next writes use them."""
_FREED_BYTES: Final = 2 * 1024 * 1024


class Maintenance:
    """Maintains one store; clients and other devices see no change."""

    def __init__(
        self,
        database: Database,
        writer: GraphWriter,
        randomness: Callable[[int], bytes],
        *,
        keeps_authors: bool = False,
    ) -> None:
        """With `keeps_authors`, history never joins changes of different devices."""
        self._keeps_authors = keeps_authors
        self._database = database
        self._connection = database.writer
        self._writer = writer
        self._randomness = randomness
        self._saver: IndexSaver | None = None

    def freeze(self) -> bool:
        """Move some updates from a long journal to shards; return if more are left."""
        return self._writer.freeze_some()

    def compact(self) -> bool:
        """Compact some shards with long tails; return whether more are left."""
        shards = self._writer.shards
        due = shards.due_for_compaction()
        sizes = accumulate(map(shards.frozen_bytes, due[:_COMPACT_AT_ONCE]))
        count = max(1, sum(size <= _COMPACT_BYTES for size in sizes))
        if due:
            with self._writer.transaction():
                for number in due[:count]:
                    shards.compact(number)
        return len(due) > count

    def shrink(self) -> bool:
        """Give some free pages back to the disk; return whether more are left.

        At last it empties the log, if no reader needs it.
        """
        connection = self._connection
        with store_errors():
            free, pages = (connection.pragma(name) for name in _PAGE_COUNTS)
            if free < max(pages_in(connection, _FREE_BYTES), pages // _FREE_SHARE):
                self._database.empty_log()
                return False
            release_free_pages(connection, _FREED_BYTES)
        return True

    def has_excerpt_remains(self) -> bool:
        """Whether free space may hold the text of a deleted excerpt of a circle."""
        with store_errors():
            return has_remains(self._connection)

    def drop_excerpt_remains(self) -> bool:
        """Clear some free space left by deleted excerpts; return if more is left."""
        if self._database.drop_remains():
            return True
        with store_errors():
            forget_remains(self._connection)
        self._database.truncate_log()  # if a reader needs it, `shrink` does so later
        return False

    def make_room(self) -> None:
        """Checkpoint the write-ahead log, so the next commits need no new space."""
        self._database.fold_log()

    def merge_texts(self) -> bool:
        """Merge some parts of the index of texts; return whether more are left."""
        with self._database.unflushed(), store_errors():
            return merge_texts(self._connection)

    def drop_cache(self) -> None:
        """Free the cached pages, shards and texts: each change adds some."""
        self._writer.shards.drop_cache()
        self._writer.bodies.clear_cache()
        with store_errors():
            self._connection.pragma("shrink_memory")

    def index_texts(self) -> bool:
        """Reindex a batch of texts that an older index format lacks, the newest first.

        Returns whether more are left. Until then searches do not find them.
        """
        with store_errors():
            if not has_older_texts(self._connection):
                return False
        with self._writer.transaction():
            has_more = index_older_texts(self._connection, _INDEX_AT_ONCE)
        if not has_more:
            self._writer.index.vocabulary.clear()
        return has_more

    def add_spellings(self) -> bool:
        """Index the spellings of some older texts; return whether more are left."""
        with store_errors():
            if not lacks_spellings(self._connection):
                return False
        with self._database.unflushed(), self._writer.transaction():
            texts = add_spellings(self._connection)
            has_more = lacks_spellings(self._connection)
        self._writer.index.vocabulary.note(texts)
        return has_more

    def defer_indexing(self) -> None:
        """Queue edited bodies from now on. Call `index_queued` before each search."""
        self._writer.defers_indexing = True

    @contextmanager
    def yielding(self, is_awaited: Callable[[], bool]) -> Iterator[None]:
        """Let the scans of the block raise `PreemptedError` once other work waits."""
        before, self._writer.is_awaited = self._writer.is_awaited, is_awaited
        try:
            yield
        finally:
            self._writer.is_awaited = before

    def index_queued(self) -> bool:
        """Index some edited bodies; return whether more are left."""
        with store_errors():
            if not has_queued_bodies(self._connection):
                return False
        with self._database.unflushed(), self._writer.transaction():
            texts = index_queued_bodies(self._connection)
            has_more = has_queued_bodies(self._connection)
        self._writer.index.vocabulary.note(texts)
        return has_more

    def weigh_energy(self, now_ms: int) -> bool:
        """Recompute the energy of some nodes that a removed device pulsed.

        Returns whether more is left.
        """
        with store_errors():
            row = self._connection.execute(
                "SELECT id, unweighed_from FROM device WHERE unweighed_from IS NOT NULL"
            ).fetchone()
            if row is None:
                return False
            device, first = row
            found: list[tuple[Any, ...]] = self._connection.execute(
                "SELECT node, author FROM energy WHERE node >= ? ORDER BY node LIMIT ?",
                (first, _WEIGH_AT_ONCE),
            ).fetchall()
        nodes = {node for node, author in found if author == device}
        following = None
        if len(found) == _WEIGH_AT_ONCE:
            # The last node can have more rows than were read.
            nodes.add(found[-1][0])
            following = found[-1][0] + 1
        with self._writer.batch(OWN_DEVICE, now_ms) as batch:
            for number in nodes:
                node = batch.node(number)
                if node is not None:
                    batch.energy.refresh(number, node)
            batch.connection.execute(
                "UPDATE device SET unweighed_from = ? WHERE id = ?", (following, device)
            )
        return True

    def save_index(self, *, at_least: int = SAVE_INDEX_ROWS) -> None:
        """Save the index if a start would have to read `at_least` rows without it."""
        while self.save_index_part(at_least=at_least):
            pass

    def save_index_part(self, *, at_least: int = SAVE_INDEX_ROWS) -> bool:
        """Do a step of `save_index`; return whether more are left."""
        index = self._writer.index
        saver, self._saver = self._saver, None  # after a failure it begins anew
        if saver is None:
            with store_errors():
                if unsaved_rows(self._connection, index) < at_least:
                    return False
            if index.fold_some():
                return True
        with self._writer.transaction():
            saver = saver or IndexSaver(self._connection, index)
            has_more = saver.write_some()
        self._saver = saver if has_more else None
        return has_more

    def forget_receipts(self, before_ms: int) -> None:
        """Delete receipts of idempotent requests from before a time."""
        with self._writer.transaction(), self._writer.preemptible():
            self._connection.execute(
                "DELETE FROM receipt WHERE time_ms < ?", (before_ms,)
            )

    def pack_past(self, now_ms: int) -> bool:
        """Compress many changes of nodes together; return whether more are left."""
        with store_errors():
            if not is_packing_due(self._connection):
                return False
        with self._writer.transaction():
            pack_changes(self._connection, now_ms - TYPING_MS)
        return True

    def thin_past(self, now_ms: int) -> bool:
        """Coalesce a batch of old node history; return whether more is left."""
        with self._writer.transaction(), self._writer.preemptible():
            return thin(self._connection, now_ms, keeps_authors=self._keeps_authors)

    def archive(self, now_ms: int) -> bool:
        """Archive a batch of old energy history; return whether more is left."""
        with store_errors():
            if not stream_archive.is_due(self._connection, now_ms):
                return False
        with self._writer.transaction():
            stream_archive.archive_some(
                self._connection, self._database.home, now_ms, self._randomness
            )
        return True
