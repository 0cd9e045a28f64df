"""Gives relays and folders what they lack, while a person or the stop waits for it.

Rules of this file:

1. What counts is what this device held when it was asked. Later writes make nobody
   wait longer.
2. Who waits is told of each place whether it has everything, and if not, why.
3. A stop does not wait for a place that has everything, is not there, or is silent.
4. What was saved in notes folders is read first. Until then no place has everything.
"""

import asyncio
import logging
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Final, Literal, Protocol

import msgspec

from crdt.errors import StoreError
from crdt.replica.replica import Replica
from crdt.vectors import VersionVector, covers
from daemon.sync.devices.overview import Overview
from daemon.sync.devices.report import DeviceReport
from daemon.sync.store_and_forward.scan_report import ScanReport
from daemon.sync.transfer_folders.report import FolderProgress
from daemon.sync.transfer_folders.shared_folders import SharedFolders
from transport.dialing.reasons import DialFailed
from transport.space_sync.frames import Condition

logger = logging.getLogger(__name__)

STOP_MS: Final = 5_000
"""A stop waits at most so long for the places,"""
STOP_READING_MS: Final = 30_000
"""and so long for notes folders that are being read."""
SILENT_NOTES_MS: Final = 15_000
"""A person does not wait for a notes folder in which nothing goes on for so long."""
SILENT_MS: Final = 2_000
"""A stop does not wait for a place that says nothing for so long."""
DIAL_MS: Final = 1_000
"""A stop waits for a relay that is being dialled at most so long, unless it has
just failed."""
ANSWER_MS: Final = 20_000
"""A person gets an answer after this time, and can ask again."""
_LOOK_SECONDS: Final = 0.02


class HandedPlace(msgspec.Struct, frozen=True):
    """How far a relay or a folder is."""

    kind: Literal["relay", "folder"]
    name: str
    has_all: bool
    is_busy: bool
    """Whether something is still on its way there."""
    trouble: tuple[str | None, str | None]
    """The cause and the remedy, if it lacks something."""


class Scanning(Protocol):
    """The notes folders of this device, see `NotesFolders`."""

    def scan(self) -> None:
        """Begin to read all that was saved in them until now."""

    async def scanned(self, most_ms: int, silent_ms: int) -> Sequence[ScanReport]:
        """Return how far that is when none is busy, or after `most_ms`."""


class _Wait(msgspec.Struct):
    """One wait for all places."""

    vector: VersionVector
    roster: bytes
    is_stop: bool
    begun_ms: int
    heard: dict[str, tuple[object, int]] = {}
    """For each relay, how far it was, and since when."""


class Handover(msgspec.Struct, frozen=True):
    """Waits until relays and folders durably have what this device holds."""

    overview: Overview
    folders: SharedFolders
    notes: Scanning
    awake_ms: Callable[[], int]

    async def for_person(
        self, *, rescan: bool = True
    ) -> tuple[list[HandedPlace], Sequence[ScanReport]]:
        """Return how places and notes folders are when none is busy, or after a while.

        That is `ANSWER_MS`. Without `rescan`, it goes on to wait for the last scan.
        """
        until_ms = self.awake_ms() + ANSWER_MS
        if rescan:
            self.notes.scan()
        notes = await self.notes.scanned(ANSWER_MS, SILENT_NOTES_MS)
        places = await self._hand_over(until_ms - self.awake_ms(), is_stop=False)
        return [_with_notes(each, notes) for each in places], notes

    async def before_stop(self) -> None:
        """Return when all that can be read and handed over soon is."""
        until_ms = self.awake_ms() + STOP_READING_MS
        self.notes.scan()
        with suppress(StoreError):  # it has failed, or another device replaces this one
            while True:
                # In turns, because a service manager may end this process early.
                notes = await self.notes.scanned(STOP_MS, STOP_MS)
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
            has_all = False  # nobody knows whether it has the newest statements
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
            is_busy = not (has_all or folder.is_served or folder.waiting_ms > SILENT_MS)
        else:
            # The stick may be gone, or another one, so only a new look counts.
            has_all = has_all and folder.is_served
            is_busy = not ((folder.is_served and folder.has_files) or folder.is_silent)
        trouble = (None, None) if has_all else (report.cause, report.fix)
        is_busy = is_busy and not view.is_paused
        return HandedPlace("folder", report.path, has_all, is_busy, trouble)


def _with_notes(place: HandedPlace, notes: Sequence[ScanReport]) -> HandedPlace:
    """Return how far a place is, counting what is only in notes folders."""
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
