"""Erases nodes, and decides when this device scrubs what was erased.

Rules of this file:
1. The device that was asked scrubs at once. Any other waits for the grace period by its
   own clock, and for the person's answer if the erasures look like an attack.
2. Nothing of a node is scrubbed that a concurrent edit has brought back.
3. The trash is emptied only of nodes that no device can have edited unseen.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from enum import Enum, auto
from typing import Final, Literal

import msgspec
from msgspec.structs import replace

from crdt.envelope_log.chains import ChainStore
from crdt.errors import ConflictError, NotFoundError
from crdt.graph.origin import has_outlived_erasure
from crdt.graph.records import TAG_PREFIX, UNLISTED, Node
from crdt.ids import DeviceId, NodeKey, ShardNumber, shard_of
from crdt.index.adjacency import PRESENT
from crdt.read_model.past.node_past import UNDO_REQUEST
from crdt.read_model.past.past_blocks import newest_change
from crdt.read_model.past.trash import (
    count_restorable,
    expired_nodes,
    nodes_to_withhold,
)
from crdt.read_model.rows import read_node
from crdt.read_model.text_search.word_forms import clear_stem_cache
from crdt.replica.commands.bringing_back import cancel_erasure
from crdt.replica.erasing.erasure_commit import (
    stage_erasure,
    stage_new_bases,
    stage_withholding,
)
from crdt.replica.erasing.node_scrub import former_files, scrub_node, sources_of
from crdt.replica.erasing.region_names import drop_unused_words
from crdt.replica.erasing.store_scrub import StoreScrub
from crdt.replica.graph_writer import GraphWriter
from crdt.replica.migrations.earlier_erasures import search_shards
from crdt.replica.staging.mass_deletions import AT_LEAST, SHARE
from crdt.store.database import Database
from crdt.store.devices import OWN_DEVICE, device_ids
from crdt.store.erasures import (
    ErasedRange,
    ErasureKind,
    PendingErasure,
    ScrubProgress,
    ScrubStage,
    all_pending,
    read_erased,
    read_pending,
    read_progress,
    removed_devices,
    write_erased,
    write_pending,
    write_progress,
)
from crdt.store.sqlite_errors import store_errors
from crdt.vectors import VersionVector, merged
from fractality_client.messages import Message

AT_ONCE: Final = 50
"""Number of nodes that one transaction erases or scrubs."""
_EXPIRED_EVERY_MS: Final = 7 * 24 * 3600 * 1000
"""The whole store is scrubbed at most this often for what expired in the trash."""
_EDITED: Final = (
    "SELECT key FROM node WHERE version > 1 OR id IN (SELECT source FROM edge JOIN node"
    f" ON node.id = target WHERE edge.state != {PRESENT} AND key GLOB '{TAG_PREFIX}*')"
)


class ScrubState(Enum):
    """The progress of scrubbing erased content after one step."""

    IDLE = auto()
    WORKING = auto()
    WAITING = auto()
    """The scrub waits for a database reader to finish."""


class ErasureState(msgspec.Struct, frozen=True):
    """An erasure that this device has not scrubbed yet."""

    key: NodeKey
    kind: ErasureKind
    device: DeviceId | None
    """Who erased; None for this device, and if a checkpoint brought it."""
    due_ms: int
    waits_for: Literal["edit", "answer"] | None


class Erasures:
    """The erasures of one store, for the thread that owns it."""

    def __init__(
        self,
        database: Database,
        writer: GraphWriter,
        chains: ChainStore,
        *,
        vector: Callable[[], VersionVector],
        is_installing: Callable[[], bool],
    ) -> None:
        """`is_installing` says whether a checkpoint is being installed."""
        self._connection = database.writer
        self._writer = writer
        self._vector = vector
        self._is_installing = is_installing
        self._store_scrub = StoreScrub(database, writer, chains)
        self._due: list[int] = []

    def erase(self, keys: Collection[str], kind: ErasureKind, now_ms: int) -> None:
        """Erase nodes or their earlier versions, in one commit. `step` scrubs.

        Raises a `RefusedError`; then nothing is changed.
        """
        self._writer.check_writable()
        with store_errors():
            nodes = [self._erasable(key, kind) for key in dict.fromkeys(keys)]
        self._erase(nodes, kind, now_ms)

    def edited_shards(self) -> list[ShardNumber]:
        """Return the shards with a node that has changed or lost a tag since it was
        made.
        """
        secret = self._writer.keys.shard_secret
        with store_errors():
            keys = [NodeKey(str(key)) for (key,) in self._connection.execute(_EDITED)]
        return sorted({shard_of(secret, key) for key in keys})

    def drop_first_values(self, shards: Iterable[ShardNumber], now_ms: int) -> None:
        """Drop former labels, properties and tags from shards, so that new members do
        not get them. Does nothing while read-only or installing a checkpoint.
        """
        if self._writer.refusal is None and not self._is_installing():
            with store_errors(), self._writer.batch(OWN_DEVICE, now_ms) as batch:
                batch.past.begin(UNDO_REQUEST)
                for shard in shards:
                    stage_new_bases(batch, shard)

    def withhold_trash(self, now_ms: int) -> bool:
        """Withhold some trashed nodes from new members; return whether there were any.

        Does nothing while read-only or installing a checkpoint.
        """
        if self._writer.refusal is not None or self._is_installing():
            return False
        with store_errors():
            if nodes := nodes_to_withhold(self._connection, AT_ONCE):
                with self._writer.batch(OWN_DEVICE, now_ms) as batch:
                    batch.past.begin(UNDO_REQUEST)
                    stage_withholding(batch, nodes)
        return bool(nodes)

    def erase_region_words(self, now_ms: int) -> None:
        """Remove words that no label has any more from the names of regions."""
        if self._writer.refusal is not None:
            return  # the device that erased has done it
        with store_errors():
            state = drop_unused_words(self._writer, now_ms)
        if state is not None:
            self._erase([state], ErasureKind.VERSIONS, now_ms)

    def search_earlier(self, now_ms: int) -> bool:
        """Scan the next shards for erasures that were never queued; False when done."""
        with store_errors():
            return search_shards(self._writer, now_ms)

    def empty_trash(
        self, before_ms: int, now_ms: int, ended: Sequence[str] = ()
    ) -> bool:
        """Erase some nodes that are in the trash since before a time.

        `ended` are the personal copies of shared notes that no longer exist; other
        copies stay. Returns whether there were any.
        """
        with store_errors():
            nodes = expired_nodes(self._connection, before_ms, AT_ONCE, ended)
        if nodes:
            self._erase(nodes, ErasureKind.EXPIRED, now_ms)
        return bool(nodes)

    def pending(self, now_ms: int) -> list[ErasureState]:
        """Return the erasures of which this device still has the content."""
        with store_errors():
            return [
                each for _, each in self._states(now_ms) if each.key not in UNLISTED
            ]

    def kept_files(self) -> set[str]:
        """Return the hashes of attachments that pending erasures may bring back."""
        with store_errors():
            nodes = all_pending(self._connection)
            return {file for n in nodes for file in former_files(self._connection, n)}

    def answer(self, keys: Collection[str], now_ms: int, *, is_kept: bool) -> None:
        """Confirm pending erasures, or restore the nodes if `is_kept`. Raises
        `NotFoundError` for a key without a pending erasure.
        """
        if is_kept:
            self._writer.check_writable()
        index, store = self._writer.index, self._connection
        with self._writer.batch(OWN_DEVICE, now_ms) as batch:
            for key in keys:
                number = index.keys.number(key)
                pending = read_pending(store, number)
                if pending is None:
                    raise NotFoundError(
                        Message(
                            "erasure.not_pending",
                            "No erasure of '{key}' is pending here.",
                            key=key,
                        )
                    )
                if is_kept:
                    batch.past.begin(b"kept %d" % now_ms)
                    cancel_erasure(batch, number, pending)
                else:
                    write_pending(store, number, replace(pending, is_confirmed=True))

    def step(self, now_ms: int, *, scrubs_expired: bool = True) -> ScrubState:
        """Do one short step of the scrubbing that is due."""
        with store_errors():
            if not self._due:
                arriving = self._close_ranges()
                self._due = [
                    number
                    for number, each in self._states(now_ms)
                    if each.waits_for is None
                    and each.due_ms <= now_ms
                    and number not in arriving
                    and (scrubs_expired or each.kind is not ErasureKind.EXPIRED)
                ]
            if self._due:
                some, self._due = self._due[-AT_ONCE:], self._due[:-AT_ONCE]
                self._scrub(some, now_ms)
                return ScrubState.WORKING
            progress = read_progress(self._connection)
            if progress.stage is ScrubStage.DONE or now_ms < progress.not_before_ms:
                return ScrubState.IDLE
            has_worked = self._store_scrub.step(progress, now_ms)
        return ScrubState.WORKING if has_worked else ScrubState.WAITING

    def _erasable(self, key: str, kind: ErasureKind) -> Node:
        node = read_node(self._connection, self._writer.index.keys.number(key))
        if node is None or key in UNLISTED:
            raise NotFoundError(
                Message(
                    "erasure.node_not_found",
                    "There is no note '{key}'. Nothing was erased.",
                    key=key,
                )
            )
        if kind is ErasureKind.VERSIONS and node.deleted_ms is not None:
            message = Message(
                "erasure.node_in_trash",
                "The note '{key}' is in the trash. Nothing was erased. Erase all of"
                " it, or restore it first.",
                key=key,
            )
            raise ConflictError(message)
        return node

    def _erase(self, nodes: Sequence[Node], kind: ErasureKind, now_ms: int) -> None:
        # The envelope of the erasure has no content, so it can stay for other devices.
        self._writer.seal()
        envelopes, store = dict(self._vector()), self._connection
        with self._writer.batch(OWN_DEVICE, now_ms) as batch:
            batch.past.begin(UNDO_REQUEST)
            stage_erasure(batch, nodes, kind)
            batch.past.write()
            own = PendingErasure(
                kind,
                due_ms=0,
                device=OWN_DEVICE,
                removed_devices=0,
                first_change=0,
                last_change=newest_change(store),
                envelopes=envelopes,
                is_confirmed=True,
            )
            for node in nodes:
                write_pending(store, batch.index.keys.number(node.key), own)

    def _close_ranges(self) -> Collection[int]:
        """Record the last change and envelopes that each new erasure covers.

        Returns the nodes whose range stays open, as a checkpoint is being installed.
        """
        store = self._connection
        found = all_pending(store).items()
        new = {number: each for number, each in found if each.last_change is None}
        if not new or self._is_installing():
            return new
        self._writer.seal()
        last, envelopes = newest_change(store), dict(self._vector())
        with self._writer.transaction():
            for number, each in new.items():
                closed = replace(each, last_change=last, envelopes=envelopes)
                write_pending(store, number, closed)
        return ()

    def _states(self, now_ms: int) -> Iterator[tuple[int, ErasureState]]:
        store = self._connection
        found = all_pending(store)
        if not found:
            return
        devices, removed = device_ids(store), removed_devices(store)
        are_many = self._are_many(found.values(), now_ms)
        for number, each in found.items():
            node = read_node(store, number)
            waits_for: Literal["edit", "answer"] | None = None
            if node is None or _is_outlived(node, each):
                waits_for = "edit"
            elif not each.is_confirmed and (
                removed > each.removed_devices
                or (are_many and each.kind is not ErasureKind.EXPIRED)
            ):
                waits_for = "answer"
            key, device = self._writer.index.keys.key(number), devices.get(each.device)
            due_ms = 0 if each.is_confirmed else each.due_ms
            yield number, ErasureState(key, each.kind, device, due_ms, waits_for)

    def _are_many(self, found: Iterable[PendingErasure], now_ms: int) -> bool:
        """Whether others erased as large a part of the graph as a mass deletion."""
        kinds = [each.kind for each in found if not each.is_confirmed]
        whole = kinds.count(ErasureKind.NODE)
        count = whole + kinds.count(ErasureKind.VERSIONS)
        if count < AT_LEAST:
            return False
        others = self._writer.totals.nodes + count_restorable(self._connection, now_ms)
        return count * SHARE > others + whole

    def _scrub(self, numbers: Iterable[int], now_ms: int) -> None:
        """Scrub erased nodes from rows and shards; schedule the whole store's scrub."""
        writer, store = self._writer, self._connection
        writer.seal()
        writer.freeze()
        writer.bodies.clear_cache()
        clear_stem_cache()
        index, changed, scrubbed = writer.index, set[int](), list[PendingErasure]()
        with writer.transaction():
            for number in numbers:
                node, pending = read_node(store, number), read_pending(store, number)
                if not node or not pending or not _is_still_due(node, pending, now_ms):
                    continue
                scrub_node(store, index, node, pending)
                write_pending(store, number, None)
                changed |= {number, *sources_of(index, number)}
                scrubbed.append(pending)
            secret = writer.keys.shard_secret
            for shard in {shard_of(secret, index.keys.key(each)) for each in changed}:
                writer.shards.compact(shard)
            if scrubbed:
                self._plan_passes(scrubbed, now_ms)

    def _plan_passes(self, scrubbed: Iterable[PendingErasure], now_ms: int) -> None:
        store = self._connection
        progress = read_progress(store)
        asked = [each for each in scrubbed if each.kind is not ErasureKind.EXPIRED]
        if asked:
            before = read_erased(store)
            envelopes: VersionVector = before.envelopes if before else {}
            for each in asked:
                envelopes = merged(envelopes, each.envelopes)
            erased = ErasedRange(dict(envelopes), dict(self._vector()), now_ms)
            write_erased(store, erased)
            not_before_ms = 0
        elif progress.stage is ScrubStage.DONE:
            not_before_ms = min(progress.finished_ms, now_ms) + _EXPIRED_EVERY_MS
        else:
            not_before_ms = progress.not_before_ms
        write_progress(store, ScrubProgress(ScrubStage.ENVELOPES, 0, not_before_ms))


def _is_outlived(node: Node, pending: PendingErasure) -> bool:
    """Whether a concurrent edit revived an erased node, and nobody has decided."""
    is_whole = pending.kind is not ErasureKind.VERSIONS
    return is_whole and has_outlived_erasure(node) and not pending.is_confirmed


def _is_still_due(node: Node, pending: PendingErasure, now_ms: int) -> bool:
    is_over = pending.is_confirmed or pending.due_ms <= now_ms
    is_closed = pending.last_change is not None
    return is_over and is_closed and not _is_outlived(node, pending)
