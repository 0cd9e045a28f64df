"""Carries over the changes that were made on this device before it rejoined.

The previous store stays in the home until this device is in sync with another. Then
`daemon.core.home.old_stores` deletes it in time. An unreadable store is
kept and retried. Notes folders resume when all changes are carried over: see
`daemon.core.home.device_setup`.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable
from contextlib import ExitStack, suppress
from pathlib import Path
from typing import Final

import msgspec

from crdt.errors import StoreError
from crdt.ids import DeviceId, parse_id
from crdt.replica.carrying_over import FormerDevice, UpgradedDevice, former_device
from crdt.replica.replica import Replica
from crdt.store.database import Database
from crdt.store.key_sources import StoreKey
from crdt.store.sources.waiting_folders import read_waiting_folders
from daemon.core.clocks import Clocks
from daemon.core.home.device_setup import resume_folders
from daemon.core.home.home_exchange import former_stores
from daemon.core.home.setup import load_secrets
from daemon.core.writer.owner import Owner
from transport.containment import places

logger = logging.getLogger(__name__)

_AGAIN_SECONDS: Final = 3600.0
_LOOK_SECONDS: Final = 1.0
_STEP_MS: Final = 30
"""Time budget of a step, which blocks other writes; it may overrun slightly."""


class CarryingOver(msgspec.Struct, frozen=True):
    """Carries over the stores that a rejoin left in the home."""

    home: Path
    key: StoreKey
    owner: Owner
    is_in_step: Callable[[], bool]
    """Whether this device is fully in sync with at least one other."""
    clocks: Clocks
    resume: Callable[[str], Awaitable[object]]
    """Starts the notes folder with this path."""

    async def run(self) -> None:
        """Process the previous stores periodically, until none is left."""
        while former_stores(self.home):
            await self.look_after_all()
            await asyncio.sleep(_AGAIN_SECONDS)

    async def look_after_all(self) -> None:
        """Carry over missing changes, and resume the notes folders."""
        stores = former_stores(self.home)
        carried = [e for e in stores if await self._attempt(self._carry_over, e)]
        for folder in carried:
            await self._attempt(self._resume_folders, folder)

    async def _attempt(
        self, work: Callable[[Path], Awaitable[None]], folder: Path
    ) -> bool:
        try:
            await work(folder)
        except Exception as error:  # noqa: BLE001  # the daemon goes on without it
            what = error if isinstance(error, StoreError) else places(error)
            logger.error("could not carry over changes from %s: %s", folder, what)  # noqa: TRY400  # no content
            return False
        return True

    async def _resume_folders(self, folder: Path) -> None:
        """Resume a previous store's notes folders."""
        device = DeviceId(parse_id(folder.name))

        def resume(replica: Replica) -> list[str]:
            waiting = replica.read_store(read_waiting_folders).values()
            if all(each.device != device for each in waiting):
                return []
            with Database(folder, self.key.key) as former:
                return replica.write_store(
                    lambda store: resume_folders(store, former.writer, device)
                )

        for path in await self.owner.run(resume):
            await self.resume(path)

    async def _carry_over(self, folder: Path) -> None:
        device = DeviceId(parse_id(folder.name))
        if await self.owner.run(lambda replica: replica.has_carried(device)):
            return
        while not self.is_in_step():  # noqa: ASYNC110  # many things decide it
            await asyncio.sleep(_LOOK_SECONDS)
        stack = ExitStack()
        try:
            former = await asyncio.to_thread(self._open, folder, stack)

            def carry_some(replica: Replica) -> bool:
                end_ms = self.clocks.awake_ms() + _STEP_MS
                return replica.carry_over(
                    former,
                    self.clocks.wall_ms(),
                    lambda: self.clocks.awake_ms() >= end_ms,
                )

            while await self.owner.run(carry_some):
                pass
        finally:
            # If this is cancelled, the owner's thread may still read the former store.
            with suppress(StoreError):
                await self.owner.run(lambda _: stack.close())

    def _open(self, folder: Path, stack: ExitStack) -> FormerDevice:
        database = stack.enter_context(Database(folder, self.key.key))
        held = load_secrets(database.writer)
        is_member = held.keys.space == self.owner.replica.keys.space
        kind = former_device if is_member else UpgradedDevice
        return kind(database.writer, held.identity, held.keys)
