"""Knows which other devices hold which files, as they said last, also while off."""

import asyncio
from collections.abc import Collection
from typing import Final

from crdt.ids import DeviceId
from crdt.store.settings import HeldFiles
from transport.file_sync.fetching import MAX_HELD
from transport.file_sync.frames import FileHash, FilesDropped, FilesHeld
from transport.file_sync.piece_tree import HASH_BYTES


class Copies:
    """What each other device holds."""

    def __init__(self) -> None:
        self._held: dict[DeviceId, set[FileHash]] = {}
        self._keepers: set[DeviceId] = set()
        """Devices that remove no file as long as the graph has it."""
        self._met: set[DeviceId] = set()
        """Devices that had a link since the start."""
        self.unsaved: Final[set[DeviceId]] = set()
        self.has_news: Final = asyncio.Event()
        """Set whenever a device says something."""

    def load(self, stored: dict[DeviceId, HeldFiles]) -> None:
        """Take over what was stored."""
        for device, known in stored.items():
            joined = known.joined
            self._held[device] = {
                FileHash(joined[at : at + HASH_BYTES])
                for at in range(0, len(joined), HASH_BYTES)
            }
            if known.keeps_all:
                self._keepers.add(device)

    def stored(self, device: DeviceId) -> HeldFiles:
        """Return what is to be stored about a device."""
        joined = b"".join(sorted(self._held.get(device, ())))
        return HeldFiles(device in self._keepers, joined)

    def told_held(self, device: DeviceId, told: FilesHeld) -> None:
        """Note what a device says that it holds."""
        held = self._held.setdefault(device, set())
        if told.is_first:
            held.clear()
            self._met.add(device)
        held.update(told.files[: MAX_HELD - len(held)])
        self._keepers.discard(device)
        if told.keeps_all:
            self._keepers.add(device)
        self._note_news(device)

    def told_dropped(self, device: DeviceId, told: FilesDropped) -> None:
        """Note what a device says that it does not hold."""
        self._held.setdefault(device, set()).difference_update(told.files)
        self._note_news(device)

    def told_lacked(self, device: DeviceId, told: FilesDropped) -> None:
        """Note which files a device lacks that holds all others."""
        self._keepers.add(device)
        self.told_dropped(device, told)

    def _note_news(self, device: DeviceId) -> None:
        self.unsaved.add(device)
        self.has_news.set()

    def holders(
        self, file: FileHash, among: Collection[DeviceId]
    ) -> frozenset[DeviceId]:
        """Return which of some devices hold a file."""
        return frozenset(each for each in among if file in self._held.get(each, ()))

    def is_kept(self, file: FileHash, among: Collection[DeviceId]) -> bool:
        """Whether one of some devices holds a file and will not remove it.

        What it said before this start does not count. Else two devices that both got
        less room could remove the last copies: each remembers that the other kept all.
        """
        return not self._keepers.isdisjoint(self.holders(file, self._met & {*among}))

    def lacks(self, file: FileHash, among: Collection[DeviceId]) -> bool:
        """Whether one of some devices lacks a file that it wants to hold.

        A device that never said anything about files may want it, too.
        """
        return any(
            file not in self._held.get(each, ())
            and (each in self._keepers or each not in self._held)
            for each in among
        )
