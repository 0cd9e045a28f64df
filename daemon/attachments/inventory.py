"""Compares the attachments of this device with those of others, for the sync status.

Specification: docs/protocol/files.md, "Sync status". Rule: each result is cached until
a file or a file list changes, so saving a note costs the same with any number of files.
"""

import hashlib
from collections.abc import Callable, Collection
from functools import cached_property
from itertools import islice
from typing import Final

from crdt.envelopes.confirmation import MAX_LACKED, ConfirmedFiles, digest_tag
from crdt.ids import DeviceId
from crdt.keys.space_keys import EpochKey
from daemon.attachments.attachments import Attachments
from daemon.attachments.by_folder import OwedFiles
from daemon.sync.devices.file_status import AttachmentCounts
from transport.file_sync.frames import FileHash
from transport.waiting import wait_at_most

_SETTLE_SECONDS: Final = 1.0


class _Snapshot:
    """The files of the graph and of all devices, between two changes."""

    def __init__(self, files: Attachments, others: frozenset[DeviceId]) -> None:
        self._files = files
        self._copies = files.exchange.copies
        self.others = others
        self.described = frozenset(files.references)
        self.held = self.described.intersection(files.local_files.held)
        self.lacked = self.described - self.held
        self._owed: dict[frozenset[DeviceId], OwedFiles] = {}

    @cached_property
    def ordered(self) -> list[FileHash]:
        return sorted(self.described)

    @cached_property
    def digest(self) -> bytes:
        return hashlib.sha256(b"".join(self.ordered)).digest()

    @cached_property
    def lacked_positions(self) -> tuple[int, ...]:
        found = (at for at, each in enumerate(self.ordered) if each in self.lacked)
        return tuple(islice(found, MAX_LACKED))

    @cached_property
    def unavailable(self) -> int:
        return self._count_absent(self.lacked, self.others)

    @cached_property
    def only_here(self) -> int:
        return self._count_absent(self.held, self.others)

    @cached_property
    def counts(self) -> dict[DeviceId, AttachmentCounts]:
        return {each: self._compare(each) for each in self.others}

    @cached_property
    def differing(self) -> set[DeviceId]:
        """The devices that differ from this one in a file that no node describes."""
        here = set(self._files.local_files.held)
        return {
            each
            for each in self.others
            if not here ^ self._copies.held_by(each) <= self.described
        }

    def owed(self, linked: frozenset[DeviceId]) -> OwedFiles:
        """Return the files that a transfer folder needs; see `Inventory.owed`."""
        if linked not in self._owed:
            self._owed[linked] = self._find_owed(linked)
        return self._owed[linked]

    def _find_owed(self, linked: frozenset[DeviceId]) -> OwedFiles:
        copies, held = self._copies, self._files.local_files.held
        only = self.held.difference(*map(copies.held_by, self.others))
        awaited = {e for e in self.held if copies.lacks(e, self.others - linked)}
        sent = {each for each in only - awaited if copies.lacks(each, linked)}
        # An order that reading a file does not change, or the folder would churn.
        to_write = sorted(
            ((only | awaited) - sent) & held.keys(),
            key=lambda each: (each not in only, held[each].size, each),
        )
        return OwedFiles(to_write, [*sent])

    def _compare(self, device: DeviceId) -> AttachmentCounts:
        there, wants_all = self._copies.held_by(device), self._copies.wants_all(device)
        absent = len(self.held - there)
        lost = self._count_absent(self.lacked, self.others - {device})
        return AttachmentCounts(
            missing=absent if wants_all else 0,
            skipped=0 if wants_all else absent,
            incoming=len(self.lacked & there) if self._files.keeps_all else 0,
            only_there=lost - self.unavailable,
        )

    def _count_absent(
        self, files: frozenset[FileHash], devices: Collection[DeviceId]
    ) -> int:
        """Count the `files` that none of the `devices` has."""
        for each in devices:
            files -= self._copies.held_by(each)
        return len(files)


class Inventory:
    """The `FileInventory` of a space."""

    def __init__(
        self,
        files: Attachments,
        others: Callable[[], frozenset[DeviceId]],
        changed: Callable[[], None],
    ) -> None:
        """`changed` is called when a result may differ from the last one."""
        self._files = files
        self._others = others
        self._changed = changed
        self._cached: _Snapshot | None = None
        self._applied: dict[DeviceId, ConfirmedFiles] = {}
        self._unmatched: set[DeviceId] = set()
        self._was_unknown = False
        files.on_change(lambda _: self._invalidate())
        files.on_followed = self._followed

    def _invalidate(self) -> None:
        self._cached = None
        self._changed()

    def _followed(self) -> None:
        if self._was_unknown:
            self._was_unknown = False
            self._changed()

    @property
    def _snapshot(self) -> _Snapshot:
        others = self._others()
        if self._cached is None or self._cached.others != others:
            self._cached = _Snapshot(self._files, others)
        return self._cached

    async def settle(self) -> None:
        """Wait briefly until every device can be compared with this one."""
        if not all(map(self._is_known, self._others())):
            await wait_at_most(self._files.hurry(), _SETTLE_SECONDS)

    def _is_known(self, device: DeviceId) -> bool:
        """Whether no unread commit can describe a file that only one side has."""
        return self._files.has_begun and (
            self._files.is_followed
            or not (device in self._unmatched or device in self._snapshot.differing)
        )

    def here(self) -> AttachmentCounts:
        lacked = len(self._snapshot.lacked)
        missing = lacked if self._files.keeps_all else self.count_unavailable()
        return AttachmentCounts(
            missing=missing,
            skipped=lacked - missing,
            only_there=self._snapshot.only_here,
        )

    def owed(self, linked: frozenset[DeviceId]) -> OwedFiles:
        """Return the attachments that only this device has, or that a device lacks
        which is not among the connected ones, `linked`.
        """
        return self._snapshot.owed(linked & self._snapshot.others)

    def count_held(self) -> int:
        return len(self._snapshot.held)

    def count_unavailable(self) -> int:
        return self._snapshot.unavailable

    def compare(self, device: DeviceId) -> AttachmentCounts | None:
        if not self._is_known(device):
            self._was_unknown = True
            return None
        return self._snapshot.counts.get(device, AttachmentCounts())

    def confirmed(self, epoch: EpochKey) -> ConfirmedFiles | None:
        if not self._files.has_begun:
            return None
        now = self._snapshot
        tag = digest_tag(epoch, now.digest)
        return ConfirmedFiles(tag, self._files.keeps_all, now.lacked_positions)

    def hear(
        self, device: DeviceId, said: ConfirmedFiles, epoch: EpochKey, *, is_last: bool
    ) -> None:
        if not self._files.has_begun:
            return
        now = self._snapshot
        if said.described != digest_tag(epoch, now.digest):
            self._unmatched.add(device)
            return
        self._unmatched.discard(device)
        if self._applied.get(device) == said:
            return
        self._applied[device] = said
        lacked = set(said.lacked)
        end = max(lacked) if len(said.lacked) == MAX_LACKED else None
        held = {e for at, e in enumerate(now.ordered[:end]) if at not in lacked}
        self._files.exchange.copies.confirmed(
            device,
            held,
            set(now.ordered[:end]) - held if is_last else (),
            keeps_all=said.keeps_all,
        )

    def awaits_confirmation(self, device: DeviceId) -> bool:
        return device in self._unmatched
