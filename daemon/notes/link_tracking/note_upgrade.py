"""Reads all notes again when the rules for their labels and links have changed.

That is after an upgrade, once all devices have it, and if a device of 0.5.0 joins. See
`daemon.notes.links.upgrade`.
"""

import asyncio
import logging
from collections.abc import Sequence
from contextlib import AsyncExitStack, suppress
from functools import partial
from typing import TYPE_CHECKING, Final

from crdt.errors import FractalityError
from crdt.ids import DeviceId, NodeKey
from crdt.keys.device_names import open_name
from crdt.read_model.origins import has_notes, note_keys
from crdt.read_model.text_search.text_index import index_again
from crdt.replica.replica import Replica
from crdt.replica.results import Committed
from crdt.store.sources.note_rules import NoteRules, is_upgraded
from daemon.core.clocks import Clocks
from daemon.core.faults import logged
from daemon.core.writer.owner import Owner
from daemon.notes.links import upgrade
from daemon.sync.connections.mesh_listener import MeshListener
from transport.lifetime import RunningPart, run_apart
from transport.space_sync.frames import ProgramVersion, SideFrame

if TYPE_CHECKING:
    from daemon.notes.links.linker import GetLinker

logger = logging.getLogger(__name__)

_GROUP: Final = 25
_RETRY_SECONDS: Final = 3.0
_PAUSE_SECONDS: Final = 0.5
_ADVICE: Final = (
    "Notes keep the titles and links that 0.5.0 gave them until all devices run 0.6.0"
    " or later. Update Fractality on {}, and let it sync."
)


class NoteUpgrade(RunningPart, MeshListener):
    """Tracks the other devices' releases while its context is open, and reparses notes
    when the rules change.
    """

    def __init__(self, owner: Owner, clocks: Clocks, get_linker: "GetLinker") -> None:
        self._owner = owner
        self._clocks = clocks
        self._get_linker = get_linker
        self._rules = NoteRules()
        self._seen: dict[DeviceId, bool] = {}
        self._roster: object = None
        self._changed = asyncio.Event()
        self.advice: list[str] = []
        """Messages that name the devices to upgrade before new parsing rules apply."""

    async def _start(self, parts: AsyncExitStack) -> None:
        with suppress(FractalityError):  # a full disk; it is tried again
            await self._update()  # before any notes folder is read
        self._changed.set()
        run_apart(parts, self._follow())

    def receive(self, peer: DeviceId, frame: SideFrame, /) -> None:
        """Record a peer's release from a `ProgramVersion` frame; recheck the rules."""
        if isinstance(frame, ProgramVersion):
            self._seen[peer] = is_upgraded(frame.version)
            self._changed.set()

    def committed(self, committed: Committed) -> None:
        """Recheck the rules if a commit may have changed devices or their releases."""
        state = committed.state
        has_other_roster = state is not None and state.roster is not self._roster
        is_open = self._rules.waiting or not self._rules.is_listed
        if has_other_roster or (committed.events and is_open):
            self._changed.set()

    async def _follow(self) -> None:
        while True:
            await self._changed.wait()
            self._changed.clear()
            try:
                await self._update()
                if upgrade.is_due(self._rules):
                    await self._read_again(self._rules)
            except Exception as error:  # noqa: BLE001  # it is tried again
                logger.warning("could not reread notes: %s", logged(error))
                self._changed.set()
                await asyncio.sleep(_RETRY_SECONDS)
            await asyncio.sleep(_PAUSE_SECONDS)

    async def _update(self) -> None:
        seen = dict(self._seen)
        await self._owner.run(partial(self._update_rules, seen=seen))
        self._seen = dict(self._seen.items() - seen.items())

    def _update_rules(self, replica: Replica, seen: dict[DeviceId, bool]) -> None:
        rules = self._rules = upgrade.update_rules(
            replica, seen, self._clocks.wall_ms()
        )
        self._roster, members = replica.roster, replica.roster.members
        sealed = ((each, members[each].sealed_name) for each in rules.waiting)
        names = ", ".join(sorted(open_name(replica.keys, *each) for each in sealed))
        is_told = names and replica.read_store(has_notes)
        self.advice = [_ADVICE.format(names)] if is_told else []

    async def _read_again(self, begun: NoteRules) -> None:
        """Read all notes again; if that is interrupted, it begins anew later."""
        keys = await self._owner.run(self._notes_at_rest)
        if keys is None:
            self._changed.set()
            return
        for start in range(0, len(keys), _GROUP):
            group = keys[start : start + _GROUP]
            await self._owner.run(partial(self._read_some, keys=group))
            if self._changed.is_set():
                await self._update()
                if bool(self._rules.waiting) != bool(begun.waiting):
                    await self._owner.run(upgrade.note_mixed)
                    return
        await self._owner.run(partial(upgrade.note_applied, begun=begun))

    def _read_some(self, replica: Replica, keys: Sequence[NodeKey]) -> None:
        # 0.5.0 has not indexed the names of files.
        numbers = [*map(replica.index.keys.number, keys)]
        replica.write_store(partial(index_again, numbers=numbers))
        if replica.may_write:
            self._get_linker(replica).read_again(keys, self._clocks.wall_ms())

    def _notes_at_rest(self, replica: Replica) -> list[NodeKey] | None:
        """Return all notes; None while more are arriving, perhaps parsed by the former
        rules.
        """
        is_paused = self._get_linker(replica).is_paused
        return None if is_paused else replica.read_store(note_keys)
