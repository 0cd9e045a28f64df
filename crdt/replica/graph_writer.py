"""Commits write batches: journal, rows and envelopes in one transaction.

Rules of this file:
1. A change is durable or did not happen: journal, rows, counts and digest are written
   in one transaction. The state in memory follows the commit or is rolled back.
2. An update is deleted from the journal only when it is in a shard's tail and, if it
   is this device's own, in an envelope. So no crash loses it.
3. Times and randomness come from the caller.
4. A read-only device commits no change of its own: no other device would accept it.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager
from copy import copy
from functools import cache
from typing import Final

import msgspec

from crdt.envelope_log.node_changes import NodeChanges
from crdt.envelope_log.outbox import Outbox
from crdt.envelopes.batching import BatchSchedule
from crdt.envelopes.payload import BodyChange, Change, ShardChange
from crdt.errors import ReadOnlyError
from crdt.graph import digest
from crdt.graph.events import Event
from crdt.graph.records import Node
from crdt.ids import DeviceId, NodeKey, ShardNumber
from crdt.keys.identity import Identity
from crdt.keys.space_keys import SpaceKeys
from crdt.read_model.graph_view import stored_node
from crdt.read_model.saved_index import load_index
from crdt.replica.results import UnreportedCommits
from crdt.replica.staging.awaited_nodes import AwaitedNodes
from crdt.replica.staging.mixtures import Mixtures
from crdt.replica.staging.write_batch import PIECE_CHARACTERS, WriteBatch
from crdt.store import journal
from crdt.store.bodies import Bodies
from crdt.store.change_feed import begin_timeline
from crdt.store.database import Connection, Database
from crdt.store.devices import OWN_DEVICE
from crdt.store.early_changes import EarlyEdges
from crdt.store.entry_masks import Entry, EntryKey
from crdt.store.journal import Totals, read_totals, write_totals
from crdt.store.preemption import preemptible
from crdt.store.settings import read_folders
from crdt.store.shards import Shards
from crdt.store.sqlite_errors import store_errors
from crdt.store.store_files import commit_number
from crdt.store.text_versions import TextVersions
from crdt.yjs.masks import new_mask

_KEY_CHARACTERS: Final = 600
"""Upper bound for an entry's key: a node key, and a field or metadata name."""
_FREEZE_AT_ONCE: Final = 256
_CACHED_NODES: Final = 512
_MASK_BYTES: Final = 8
"""Enough for one group of changed notes with the targets of their links."""
_ROWS_FOR_A_STEP: Final = 250
"""New rows per extra step of sorting the in-memory index, so that it keeps up."""


class _Freezing(msgspec.Struct):
    """A freeze in several steps, which covers the journal as of the first step."""

    through: int
    """The last journal row to freeze."""
    journal_bytes: int
    shards: Sequence[ShardNumber]
    """The shards that are not frozen yet."""


class GraphWriter:
    """Writes the graph of one space, for the one thread that owns it."""

    def __init__(
        self,
        database: Database,
        identity: Identity,
        keys: SpaceKeys,
        *,
        randomness: Callable[[int], bytes],
        monotonic_ms: Callable[[], int],
        is_shared: bool = False,
    ) -> None:
        """Load the index and replay the journal of an open database."""
        self._database = database
        self.connection = database.writer
        self._identity, self._randomness = identity, randomness
        self._monotonic_ms = monotonic_ms
        self._schedule = BatchSchedule()
        self.bodies = Bodies(self.connection, identity.client_id)
        self.use_keys(keys)
        with store_errors():
            self.totals = read_totals(self.connection)
            self.commits = commit_number(self.connection)
            """How many commits the store has had."""
            self.index = load_index(self.connection)
            self.shards = Shards(
                self.connection,
                identity.client_id,
                self._new_mask if is_shared else None,
            )
            self.node_changes = NodeChanges(self.connection)
            self._unsealed = journal.replay(self.connection, self.totals, self.shards)
        self._nodes: dict[str, Node | None] = {}
        """The nodes that were read since the last transaction."""
        self._early = EarlyEdges(self.connection)
        self.awaited = AwaitedNodes()
        """Counts and digest sums of edges that wait for a node of a checkpoint."""
        self._mixtures = Mixtures()
        self._has_merged = True
        """Whether remote changes may have been merged since the last envelope."""
        self._has_timeline = False
        """Whether the feed of changes has begun a new period since the store opened."""
        self._unreported: UnreportedCommits | None = None
        self.observers: list[Callable[[Sequence[Event]], None]] = []
        """Each gets the events of a batch at once, in the thread that writes."""
        self.deferred: list[Callable[[Connection], None]] = []
        """Writes outside of the graph, with which the next transaction begins."""
        self._freezing: _Freezing | None = None
        self.defers_indexing = False
        """Whether edited bodies are queued for the full-text index."""
        self.is_awaited: Callable[[], bool] = lambda: False
        """Whether other work waits for this thread."""
        self.refusal: str | None = None
        """Why this device is read-only, None if it is not."""
        if self._unsealed:
            self._schedule.add(len(self._unsealed), monotonic_ms())

    @property
    def client_id(self) -> int:
        return self._identity.client_id

    @property
    def seal_due_ms(self) -> int | None:
        """When `seal` should be called, None if nothing is unsealed."""
        return self._schedule.due_ms

    @property
    def has_unsealed(self) -> bool:
        """Whether some changes of this device are in no envelope yet."""
        return bool(self._unsealed)

    def read_node(self, key: str) -> Node | None:
        """Return a node, which is read once between two transactions."""
        if key in self._nodes:
            return self._nodes[key]
        node = stored_node(self.connection, self.index, key)
        if not self.connection.in_transaction:
            if len(self._nodes) >= _CACHED_NODES:
                self._nodes.clear()
            self._nodes[key] = node
        return node

    def check_writable(self) -> None:
        """Raise `ReadOnlyError` if this device is read-only."""
        if self.refusal is not None:
            raise ReadOnlyError(self.refusal)

    def preemptible(self) -> AbstractContextManager[None]:
        """Let long queries of the block raise `PreemptedError` if other work waits."""
        return preemptible(self.connection, self.is_awaited)

    def expect_checkpoint(self) -> None:
        """Prepare for many new nodes and edges, until `end_checkpoint`."""
        if not self.awaited.is_used:
            self.awaited.begin(len(self.index.edges) + 1)
            self._database.expect_much(is_much=True)

    @contextmanager
    def checkpoint_batch(self, giver: int, now_ms: int) -> Iterator[WriteBatch]:
        """Open a write batch for checkpoint parts, committed without a disk flush.

        After a power cut, the sender sends the lost parts again.
        """
        with self._database.unflushed(), self.batch(giver, now_ms) as batch:
            yield batch

    def end_checkpoint(self) -> None:
        """Note that no more parts of a checkpoint come."""
        if self.awaited.is_used:
            self.awaited.end()
            self._database.expect_much(is_much=False)

    def use_keys(self, keys: SpaceKeys) -> None:
        """From now on, seal with the present epoch of these keys."""
        self.keys = keys
        self._outbox = Outbox(
            self.connection,
            self._identity.device,
            cache(self._identity.signing_key),
            keys,
            self._randomness,
        )

    def report(
        self,
        events: Iterable[Event] = (),
        envelopes: Iterable[tuple[DeviceId, int, bytes]] = (),
        bodies: Iterable[BodyChange] = (),
        renamed: Iterable[NodeKey] = (),
    ) -> None:
        """Queue committed events, envelopes and edits for the commit listeners.

        Without arguments it reports only that the state of the replica has changed.
        """
        if self._unreported is None:
            self._unreported = UnreportedCommits()
        self._unreported.events += events
        self._unreported.envelopes += envelopes
        self._unreported.bodies += bodies
        self._unreported.renamed += renamed

    def take_unreported(self) -> UnreportedCommits | None:
        """Return what became durable since the last call, None if nothing did."""
        unreported, self._unreported = self._unreported, None
        return unreported

    def seal(self) -> None:
        """Seal all unsealed changes into envelopes, durably."""
        if not self._unsealed:
            return
        with self.transaction() as totals:
            is_unheard = self._is_unheard
            sealed = self._seal(self._unsealed, totals, is_unheard=is_unheard)
        self._has_merged = False
        self._unsealed = []
        self.report(envelopes=sealed)
        self._schedule.sealed(self._monotonic_ms())

    def freeze(self) -> None:
        """Move fresh updates of all shards into tail rows, durably."""
        if self.totals.frozen_through == self.totals.journal:
            return
        with self.transaction() as totals:
            self.shards.freeze(self.shards.unfrozen)
            totals.frozen_through = totals.journal
            totals.journal_bytes = 0
            journal.trim(self.connection, totals)
        self.shards.forget_fresh()
        self._freezing = None

    def freeze_some(self) -> bool:
        """Freeze a part of a long journal, durably; return whether more is left.

        The journal keeps all of it until the last step. After a crash in between, some
        updates are in the tail and fresh as well, which makes no difference.
        """
        totals = self.totals
        if self._freezing is None:
            if totals.journal_bytes <= journal.IDLE_BYTES:
                return False
            self._freezing = _Freezing(
                totals.journal, totals.journal_bytes, self.shards.unfrozen
            )
        freezing = self._freezing
        left = freezing.shards[_FREEZE_AT_ONCE:]
        with self.transaction() as totals:
            self.shards.freeze(freezing.shards[:_FREEZE_AT_ONCE])
            if not left:
                totals.frozen_through = freezing.through
                totals.journal_bytes -= freezing.journal_bytes
                journal.trim(self.connection, totals)
        self.shards.forget_fresh()
        freezing.shards = left
        self._freezing = freezing if left else None
        return bool(left)

    @contextmanager
    def transaction(self) -> Iterator[Totals]:
        """Commit what the block writes and its changes of the totals, or roll back."""
        totals = msgspec.structs.replace(self.totals)
        self._nodes.clear()
        self.shards.begin()
        with store_errors(self._database.home):
            self.connection.execute("BEGIN IMMEDIATE")
            try:
                for write in self.deferred:
                    write(self.connection)
                yield totals
                write_totals(self.connection, totals, self.commits + 1)
                self.connection.execute("COMMIT")
            except BaseException:
                self.shards.undo()
                if self.connection.in_transaction:
                    self.connection.execute("ROLLBACK")
                raise
        self.deferred.clear()
        self.totals = totals
        self._has_merged = True
        self.commits += 1
        self._database.acknowledge(self.commits)

    @contextmanager
    def batch(self, device: int, now_ms: int) -> Iterator[WriteBatch]:
        """Commit what the block stages in the batch, or roll all of it back.

        `device` is the local number of the device that made the changes. Readers see
        them after the block. Raises a `StoreError` if they cannot be written, or
        `ReadOnlyError`.
        """
        if self.totals.journal_bytes > journal.MAX_BYTES:
            self.freeze()
        batch = self._new_batch(device, now_ms)
        unsealed, schedule = self._unsealed, copy(self._schedule)
        sealed: list[tuple[DeviceId, int, bytes]] = []
        had_merged = self._has_merged
        try:
            with self.transaction() as totals:
                yield batch
                batch.refill()
                if batch.skips_envelope:
                    self._outbox.skip_envelope(totals, batch.skipped)
                changes = self._write(batch, totals)
                is_own = bool(changes) and device == OWN_DEVICE
                is_due = is_own and self._schedule_own(schedule, len(changes))
                journal.append(
                    self.connection,
                    totals,
                    device,
                    changes,
                    is_sealed=is_due or not is_own,
                )
                if is_own:
                    unsealed = [*unsealed, *changes]
                if is_due:
                    sealed = self._seal(unsealed, totals, is_unheard=self._is_unheard)
                    schedule.sealed(self._monotonic_ms())
                    unsealed = []
                self._note_origins(batch, 0 if unsealed else totals.chain_sequence)
        except BaseException:
            self._undo(batch)
            raise
        if batch.skips_envelope and self._unreported is not None:
            self._unreported.envelopes.clear()
        if device == OWN_DEVICE and not batch.skips_envelope:
            self._has_merged = had_merged and not sealed
        self._unsealed, self._schedule = unsealed, schedule
        self._has_timeline = True
        self.report(batch.events, sealed, batch.edits)
        batch.rows.show(self.index)
        added = len(batch.rows.new_nodes) + len(batch.rows.new_edges)
        for observer in self.observers:
            observer(batch.events)
        self.index.fold(1 + added // _ROWS_FOR_A_STEP)
        self.awaited.limit(len(self.index.edges) + 1)

    def _undo(self, batch: WriteBatch) -> None:
        """Reset the in-memory index and caches after a batch was rolled back."""
        batch.rows.undo(self.index)
        self._early = EarlyEdges(self.connection)  # it may know what is not stored
        if self.awaited.is_used:
            self.awaited.begin(len(self.index.edges) + 1)

    def _new_batch(self, device: int, now_ms: int) -> WriteBatch:
        is_noted = device == OWN_DEVICE and self.node_changes.floor is not None
        return WriteBatch(
            self.connection,
            self.index,
            self.keys,
            self._identity.device,
            self._identity.client_id,
            self.bodies,
            now_ms,
            device,
            early=self._early,
            awaited=self.awaited,
            shards=self.shards,
            versions=TextVersions(
                self.connection, self.totals.chain_sequence + 1, now_ms
            ),
            mixtures=self._mixtures,
            origin=(OWN_DEVICE, 0) if is_noted else None,
        )

    def _new_mask(self) -> str:
        return new_mask(self._identity.client_id, self._randomness(_MASK_BYTES))

    def _write(self, batch: WriteBatch, totals: Totals) -> list[Change]:
        """Write what a batch staged; return its changes."""
        changes: list[Change] = [*batch.created]
        for shard, entries in batch.entries.items():
            write = (
                self.shards.write
                if shard in batch.shards_to_thaw
                else self.shards.create
            )
            changes += [
                ShardChange(shard, write(shard, piece)) for piece in _pieces(entries)
            ]
        # Energy comes after its node: others leave out energy for unknown nodes.
        changes += batch.changes
        if not self._has_timeline:
            begin_timeline(self.connection, totals.events)
        batch.write_rows(totals.events + 1, defers_indexing=self.defers_indexing)
        change = batch.totals_change
        totals.nodes += change.nodes
        totals.edges += change.edges
        totals.digest = digest.updated_digest(
            int.from_bytes(totals.digest), change.added, change.removed
        ).to_bytes(digest.DIGEST_BYTES)
        totals.add_events(batch.events)
        if changes or batch.events:
            totals.time_ms = batch.now_ms
        return changes

    def _note_origins(self, batch: WriteBatch, own_sequence: int) -> None:
        """Record the envelope of each changed node; `own_sequence` is 0 if unsealed."""
        self.node_changes.write(
            {
                node: (OWN_DEVICE, own_sequence) if origin[0] == OWN_DEVICE else origin
                for node, origin in batch.origins.items()
            }
        )

    @property
    def _is_unheard(self) -> bool:
        """Whether no other device, relay or transfer folder needs envelopes."""
        return self.node_changes.floor is None and not read_folders(self.connection)

    def _schedule_own(self, schedule: BatchSchedule, count: int) -> bool:
        """Add changes of this device to a schedule; return whether to seal them now."""
        self.check_writable()
        is_alone = self.node_changes.floor is None
        schedule.add(count, self._monotonic_ms(), is_alone=is_alone)
        due_ms = schedule.due_ms
        is_due = due_ms is not None and due_ms <= self._monotonic_ms()
        return is_due or self._is_unheard

    def _seal(
        self, unsealed: list[Change], totals: Totals, *, is_unheard: bool
    ) -> list[tuple[DeviceId, int, bytes]]:
        """Seal changes in the caller's transaction; return the envelopes.

        While nobody can want any, none is made.
        """
        if is_unheard:
            self._outbox.leave_out(totals)
            return []
        has_others = self.node_changes.floor is not None
        number = self.index.keys.number if has_others else None
        sealed = self._outbox.write(
            unsealed, totals, number, has_merged=self._has_merged
        )
        if has_others and self._unsealed:
            self.node_changes.seal(totals.chain_sequence)
        return sealed


def _pieces(entries: Mapping[EntryKey, str]) -> Iterator[list[Entry]]:
    """Yield entries in pieces that are small enough for an envelope."""
    sizes = sum(map(len, entries.values())) + len(entries) * _KEY_CHARACTERS
    if entries and sizes <= PIECE_CHARACTERS:
        yield [(name, key, value) for (name, key), value in entries.items()]
        return
    piece: list[Entry] = []
    size = 0
    for (name, key), value in entries.items():
        piece.append((name, key, value))
        size += len(key) + len(value)
        if size > PIECE_CHARACTERS:
            yield piece
            piece, size = [], 0
    if piece:
        yield piece
