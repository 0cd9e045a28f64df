"""Brings relays and transfer folders up to date for `fractality sync` or shutdown.

A *place* is a relay or a transfer folder. Rules of this file:

1. The target is this device's state at the request; later writes do not extend a wait.
2. The caller learns for each place whether it is up to date, and if not, why.
3. Shutdown does not wait for a place that is up to date, absent or unresponsive.
4. Notes folders are scanned first. Until then, no place counts as up to date.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from typing import Final, Literal, Protocol

import msgspec

from crdt.errors import StoreError
from crdt.replica.replica import Replica
from crdt.vectors import VersionVector, covers
from daemon.sync.devices.overview import Overview
from daemon.sync.devices.report import DeviceReport
from daemon.sync.store_and_forward.scan_report import ScanReport
from daemon.sync.transfer_folders.folder_list import TransferFolders
from daemon.sync.transfer_folders.report import FolderProgress
from transport.dialing.reasons import DialFailed
from transport.space_sync.frames import Condition

logger = logging.getLogger(__name__)

STOP_MS: Final = 5_000
"""The longest time that shutdown waits for relays and transfer folders."""
STOP_READING_MS: Final = 30_000
"""The longest time that shutdown waits for notes folders that are being read."""
SILENT_NOTES_MS: Final = 15_000
"""A sync request stops waiting for a notes folder after this time without progress."""
SILENT_MS: Final = 2_000
"""Shutdown stops waiting for a relay or folder that is unresponsive for this long."""
DIAL_MS: Final = 1_000
"""How long shutdown waits for a relay being dialled, unless a dial has just failed."""
ANSWER_MS: Final = 20_000
"""A sync request is answered after this time at the latest, and can be repeated."""
_LOOK_SECONDS: Final = 0.02


class HandedPlace(msgspec.Struct, frozen=True):
    """The handover progress of one relay or transfer folder."""

    kind: Literal["relay", "folder"]
    name: str
    has_all: bool
    is_busy: bool
    """Whether data is still being sent to it."""
    trouble: tuple[str | None, str | None]
    """The cause and the remedy, if it lacks something."""


class Scanning(Protocol):
    """The notes folders of this device, see `NotesFolders`."""

    def scan(self) -> None:
        """Start reading all changes saved in the notes folders so far."""

    async def scanned(
        self, most_ms: int, silent_ms: int, *, is_stop: bool = False
    ) -> Sequence[ScanReport]:
        """Return each folder's scan progress once none is busy, or after `most_ms`."""


class _Wait(msgspec.Struct):
    """The state of one wait for all relays and transfer folders."""

    vector: VersionVector
    roster: bytes
    is_stop: bool
    begun_ms: int
    heard: dict[str, tuple[object, int]] = {}
    """Each relay's last progress, and the time since which it is unchanged."""


class Handover(msgspec.Struct, frozen=True):
    """Waits until relays and transfer folders durably have this device's changes."""

    overview: Overview
    folders: TransferFolders
    notes: Scanning
    awake_ms: Callable[[], int]
    settle_files: Callable[[], Awaitable[None]]
    """Waits briefly until the attachments of the last commit are known."""

    async def for_person(
        self, *, rescan: bool = True
    ) -> tuple[list[HandedPlace], Sequence[ScanReport]]:
        """Sync for up to `ANSWER_MS`; return the progress of each relay and folder.

        Without `rescan`, it keeps waiting for the previous scan of the notes folders.
        """
        until_ms = self.awake_ms() + ANSWER_MS
        if rescan:
            self.notes.scan()
        notes = await self.notes.scanned(ANSWER_MS, SILENT_NOTES_MS)
        await self.settle_files()
        own_files = self.overview.mesh.confirmations.own_files
        before = own_files()
        places = await self._hand_over(until_ms - self.awake_ms(), is_stop=False)
        await self.settle_files()
        if own_files() != before:
            # Request and confirm the new attachments before a USB stick is unplugged.
            places = await self._hand_over(until_ms - self.awake_ms(), is_stop=False)
        return [_with_notes(each, notes) for each in places], notes

    async def before_stop(self) -> None:
        """Scan notes folders and hand changes over, within shutdown's time limits."""
        until_ms = self.awake_ms() + STOP_READING_MS
        self.notes.scan()
        with suppress(StoreError):  # it has failed, or another device replaces this one
            while True:
                # In turns, because a service manager may end this process early.
                notes = await self.notes.scanned(STOP_MS, STOP_MS, is_stop=True)
                await self._hand_over(STOP_MS, is_stop=True)
                if not any(e.is_busy for e in notes) or self.awake_ms() >= until_ms:
                    break
                logger.info("shutdown is waiting for a notes folder scan")
            for each in notes:
                if not each.is_read:
                    cause = each.trouble[0]
                    logger.warning("notes folder scan incomplete: %s", cause)

    async def _hand_over(self, most_ms: int, *, is_stop: bool) -> list[HandedPlace]:
        mesh = self.overview.mesh
        if not self.overview.relays() and not self.folders.progress():
            return []
        await self.overview.owner.run(Replica.seal)
        holding, begun_ms = mesh.view.holding, self.awake_ms()
        until_ms = begun_ms + most_ms
        wait = _Wait(holding.vector, holding.roster.fingerprint, is_stop, begun_ms)
        self.folders.sync_now()
        mesh.confirmations.hurry()
        while True:
            places = [self._relay(each, wait) for each in self.overview.relays()]
            places += [self._folder(each, wait) for each in self.folders.progress()]
            if not any(each.is_busy for each in places) or self.awake_ms() >= until_ms:
                return places
            await asyncio.sleep(_LOOK_SECONDS)

    def _relay(self, relay: DeviceReport, wait: _Wait) -> HandedPlace:
        mesh, device = self.overview.mesh, relay.device
        record, link = mesh.view.record(device), mesh.connections.link(device)
        has_all = covers(record.vector, wait.vector)
        if link is None:
            is_busy = mesh.connections.is_dialling(device)
            if wait.is_stop:
                has_failed = isinstance(mesh.connections.explain(device), DialFailed)
                is_early = self.awake_ms() < wait.begun_ms + DIAL_MS
                is_busy = is_busy and is_early and not has_failed
            has_all = False  # it may lack the newest statements
        else:
            has_all = has_all and mesh.has_agreed(device)
            # Once it has all, a relay that never shows a confirmation back is silent.
            is_silent = self._is_silent(relay.name, has_all or link.bytes_in, wait)
            if has_all:
                is_busy = not (is_silent or mesh.confirmations.is_left_at(device))
                mesh.confirmations.hurry()
            else:
                takes = record.condition is Condition.READY and record.stalled is None
                is_busy = takes and not (is_silent and wait.is_stop)
        trouble = (None, None) if has_all else (relay.cause, relay.fix)
        is_busy = is_busy and not mesh.view.is_paused
        return HandedPlace("relay", relay.name, has_all, is_busy, trouble)

    def _is_silent(self, name: str, state: object, wait: _Wait) -> bool:
        """Whether the state of a relay has been the same for `SILENT_MS`."""
        now_ms = self.awake_ms()
        if name not in wait.heard or wait.heard[name][0] != state:
            wait.heard[name] = state, now_ms
        return now_ms - wait.heard[name][1] >= SILENT_MS

    def _folder(self, folder: FolderProgress, wait: _Wait) -> HandedPlace:
        view, report = self.overview.mesh.view, folder.report
        rosters = wait.roster, view.holding.roster.fingerprint
        vector, roster = folder.given or ({}, None)
        has_all = covers(vector, wait.vector) and roster in rosters
        if wait.is_stop:
            is_done = (has_all or folder.is_served) and (
                folder.has_files or not folder.lacks_files
            )
            is_busy = not (is_done or folder.waiting_ms > SILENT_MS)
        else:
            # The stick may be gone or replaced, so only a new scan counts.
            has_all = has_all and folder.is_served and not folder.lacks_files
            is_busy = not ((folder.is_served and folder.has_files) or folder.is_silent)
        trouble = (None, None) if has_all else (report.cause, report.fix)
        is_busy = is_busy and not view.is_paused
        return HandedPlace("folder", report.path, has_all, is_busy, trouble)


def _with_notes(place: HandedPlace, notes: Sequence[ScanReport]) -> HandedPlace:
    """Mark a relay's or folder's progress incomplete if a notes folder is unread."""
    unread = [each for each in notes if not each.is_read]
    if not unread:
        return place
    cause = f"it lacks what was not read from {unread[0].path}"
    return msgspec.structs.replace(
        place,
        has_all=False,
        is_busy=place.is_busy or any(each.is_busy for each in unread),
        trouble=(cause, None) if place.has_all else place.trouble,
    )
