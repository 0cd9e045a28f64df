"""Reads all notes again, once, in a store whose notes the legacy rules have read.

The Markdown parser is slow to import, so it is loaded only for such a store.
"""

import asyncio
import logging
from collections.abc import Sequence
from contextlib import AsyncExitStack, suppress
from functools import partial
from typing import TYPE_CHECKING, Final

from crdt.errors import FractalityError
from crdt.ids import NodeKey
from crdt.read_model.origins import has_notes, note_keys
from crdt.read_model.text_search.text_index import index_again
from crdt.replica.replica import Replica
from crdt.replica.results import Committed
from crdt.store.migrations.note_rules import (
    NoteRules,
    read_note_rules,
    write_note_rules,
)
from daemon.core.clocks import Clocks
from daemon.core.faults import logged
from daemon.core.writer.owner import Owner
from transport.lifetime import RunningPart, run_apart

if TYPE_CHECKING:
    from daemon.notes.links.linker import GetLinker

logger = logging.getLogger(__name__)

_GROUP: Final = 25
_RETRY_SECONDS: Final = 3.0


class NoteMigration(RunningPart):
    """Migrates the labels and edges of notes in the background. If it is interrupted,
    it begins anew at the next start.
    """

    def __init__(self, owner: Owner, clocks: Clocks, get_linker: GetLinker) -> None:
        self._owner = owner
        self._clocks = clocks
        self._get_linker = get_linker
        self._rules = NoteRules()
        self._lost: set[NodeKey] = set()
        """Nodes in which an edit of this device has lost to a concurrent one."""
        self._has_lost = asyncio.Event()

    async def _start(self, parts: AsyncExitStack) -> None:
        with suppress(FractalityError):  # a full disk; the notes are then read again
            await self._owner.run(self._load)  # before any notes folder is read
        if not self._rules.is_current:
            run_apart(parts, self._migrate())
        if self._had_legacy_notes:
            run_apart(parts, self._restore_labels())

    def committed(self, committed: Committed) -> None:
        """Queue the nodes whose labels another device's migration may have replaced."""
        for event in committed.events if self._had_legacy_notes else ():
            if event.type == "edit.lost":
                self._lost.add(NodeKey(event.key))
                self._has_lost.set()

    @property
    def _had_legacy_notes(self) -> bool:
        return self._rules.was_migrated or not self._rules.is_current

    def _load(self, replica: Replica) -> None:
        self._rules = replica.read_store(read_note_rules)
        if not self._rules.is_current and not replica.read_store(has_notes):
            self._save(replica, NoteRules("present"))

    def _save(self, replica: Replica, rules: NoteRules) -> None:
        replica.write_store(partial(write_note_rules, rules=rules))
        self._rules = rules

    async def _migrate(self) -> None:
        while not self._rules.is_current:
            try:
                await self._read_all()
            except Exception as error:  # noqa: BLE001  # it is tried again
                logger.warning("could not reread notes: %s", logged(error))
                await asyncio.sleep(_RETRY_SECONDS)

    async def _read_all(self) -> None:
        keys = await self._owner.run(self._notes_at_rest)
        if keys is None:
            await asyncio.sleep(_RETRY_SECONDS)
            return
        for start in range(0, len(keys), _GROUP):
            group = keys[start : start + _GROUP]
            await self._owner.run(partial(self._read_some, keys=group))
        done = NoteRules("present", was_migrated=True)
        await self._owner.run(partial(self._save, rules=done))

    def _notes_at_rest(self, replica: Replica) -> list[NodeKey] | None:
        """Return all notes; None while an import or a checkpoint adds more."""
        is_paused = self._get_linker(replica).is_paused
        return None if is_paused else replica.read_store(note_keys)

    def _read_some(self, replica: Replica, keys: Sequence[NodeKey]) -> None:
        from daemon.notes.migrations.legacy_rules import read_again

        # The full-text index of such a store lacks the names of files.
        numbers = [*map(replica.index.keys.number, keys)]
        replica.write_store(partial(index_again, numbers=numbers))
        if replica.may_write:
            read_again(self._get_linker(replica), keys, self._clocks.wall_ms())

    async def _restore_labels(self) -> None:
        while True:
            await self._has_lost.wait()
            self._has_lost.clear()
            while self._lost:
                key = self._lost.pop()
                try:
                    await self._owner.run(partial(self._restore_label, key=key))
                except FractalityError as error:  # the history still has the label
                    logger.warning("could not restore a label: %s", logged(error))

    def _restore_label(self, replica: Replica, key: NodeKey) -> None:
        from daemon.notes.migrations.legacy_rules import restore_lost_label

        restore_lost_label(self._get_linker(replica), key, self._clocks.wall_ms())
