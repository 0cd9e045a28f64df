"""Writes the merges and repairs that remote changes make necessary."""

from collections.abc import Sequence
from contextlib import suppress
from typing import Final

import msgspec

from crdt.errors import StoreError
from crdt.graph.commands import Executable, RestoreNode
from crdt.ids import NodeKey
from crdt.read_model.past.node_past import UNDO_REQUEST
from crdt.replica.checkpoint_reader import CheckpointInstaller
from crdt.replica.commands.bringing_back import (
    emptied_text,
    refill_restored,
    revive_edited,
    trash_lost_node,
)
from crdt.replica.commands.crossed_renames import has_crossed, join_crossed
from crdt.replica.commands.plain_runs import carry_out_all
from crdt.replica.commands.renamed_folders import must_erase_again
from crdt.replica.commands.tree_repair import repair_trees
from crdt.replica.erasing.erasures import Erasures
from crdt.replica.graph_writer import GraphWriter
from crdt.replica.inbox import Inbox
from crdt.replica.merging_versions import list_unmerged, merge_versions
from crdt.replica.staging.joined_texts import separations
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.devices import OWN_DEVICE
from crdt.store.erasures import ErasureKind, read_lost
from crdt.store.settings import read_unchecked_keys
from crdt.store.sqlite_errors import store_errors
from crdt.store.text_versions import all_unmerged, unmerged_nodes
from crdt.store.unchecked_trees import forget_unchecked, read_unchecked

_LOST_AT_ONCE: Final = 100
_CHECKED_AT_ONCE: Final = 10_000


class FollowUps(msgspec.Struct, frozen=True):
    """Merges and repairs after remote changes, each in a commit of its own."""

    writer: GraphWriter
    inbox: Inbox
    installer: CheckpointInstaller
    erasures: Erasures
    _listed: set[int] = set()
    """The nodes whose mixed lines were listed during a checkpoint."""

    def write(self, now_ms: int, *, may_write: bool) -> None:
        """Commit all due merges and repairs, as far as this device `may_write`."""
        self.trash_lost(now_ms, may_write=may_write)
        self.restore_kept(now_ms)
        with suppress(StoreError), store_errors():  # the next change tries again
            self.installer.attribute_covered()
        joined, self.inbox.joined = self.inbox.joined, []
        if may_write:
            with store_errors():
                puts = separations(self.writer.connection, self.writer.index, joined)
            # The separators are automatic, so they are not offered for undo.
            self._apply(puts, now_ms, UNDO_REQUEST)
        self.merge_versions(now_ms, may_write=may_write)

    def trash_lost(self, now_ms: int, *, may_write: bool) -> None:
        """Put nodes into the trash whose entries another device has deleted."""
        if not may_write or self.installer.present is not None:
            return
        # After an error the nodes stay queued.
        with suppress(StoreError), store_errors():
            while lost := read_lost(self.writer.connection, _LOST_AT_ONCE):
                with self.writer.batch(OWN_DEVICE, now_ms) as batch:
                    for number, each in lost.items():
                        trash_lost_node(batch, number, each)

    def restore_kept(self, now_ms: int) -> None:
        """Restore the nodes of a remote mass deletion that the user has rejected.

        Also saves the open questions and answers about mass deletions.
        """
        deletions = self.inbox.mass_deletions
        if deletions.to_restore and self.writer.refusal is None:
            restores = [RestoreNode(key) for key in deletions.to_restore]
            with self.writer.batch(OWN_DEVICE, now_ms) as batch:
                carry_out_all(batch, restores, b"kept %d" % now_ms)
                for key in deletions.to_restore:
                    _refill(batch, key)
                deletions.write(())
            deletions.saved(())
        elif deletions.is_unsaved:
            with self.writer.transaction():
                deletions.write(())
            deletions.saved(())

    def merge_versions(self, now_ms: int, *, may_write: bool) -> None:
        """Merge the concurrent versions of texts, then concurrently renamed nodes.

        Trees are repaired last.
        """
        if self.installer.present is not None:
            self._list_unmerged(now_ms)  # more of a text may come
            return
        self._listed.clear()
        self.trash_lost(now_ms, may_write=may_write)
        # After an error the nodes stay queued, and `Replica.prune` tries again.
        with suppress(StoreError), store_errors():
            while nodes := unmerged_nodes(self.writer.connection):
                with self.writer.batch(OWN_DEVICE, now_ms) as batch:
                    for number in nodes:
                        merge_versions(batch, number, may_write=may_write)
                        if may_write:
                            refill_restored(batch, number)
                            revive_edited(batch, number)
            is_writable = self.writer.refusal is None
            if is_writable and has_crossed(self.writer.connection, self.writer.index):
                self._erase_again(now_ms)
                with self.writer.batch(OWN_DEVICE, now_ms) as batch:
                    batch.past.begin(b"joined %d" % now_ms)
                    join_crossed(batch)
            if may_write:
                self._repair_trees(now_ms)

    def _list_unmerged(self, now_ms: int) -> None:
        with suppress(StoreError), store_errors():
            if nodes := all_unmerged(self.writer.connection) - self._listed:
                with self.writer.batch(OWN_DEVICE, now_ms) as batch:
                    for number in nodes:
                        list_unmerged(batch, number)
                self._listed.update(nodes)

    def _erase_again(self, now_ms: int) -> None:
        with self.writer.batch(OWN_DEVICE, now_ms) as batch:
            queued = read_unchecked_keys(batch.connection)
            keys = [each for each in queued if must_erase_again(batch, each)]
        if keys:
            self.erasures.erase(keys, ErasureKind.NODE, now_ms)

    def _repair_trees(self, now_ms: int) -> None:
        while keys := read_unchecked(self.writer.connection, _CHECKED_AT_ONCE):
            with self.writer.batch(OWN_DEVICE, now_ms) as batch:
                batch.past.begin(UNDO_REQUEST)
                forget_unchecked(batch.connection, keys)
                repair_trees(batch, keys)

    def _apply(
        self, commands: Sequence[Executable], now_ms: int, request: bytes
    ) -> None:
        if commands:
            with self.writer.batch(OWN_DEVICE, now_ms) as batch:
                carry_out_all(batch, commands, request)


def _refill(batch: WriteBatch, key: NodeKey) -> None:
    """Restore a visible node's text from history, if another device emptied it."""
    number = batch.index.keys.number(key)
    if batch.is_visible(number):
        text = emptied_text(batch, number, is_in_trash=False)
        if text is not None:
            batch.write_text(number, key, lambda _: text)
