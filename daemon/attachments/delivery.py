"""Tells `fractality sync --check` whether attachments still need this device."""

from collections.abc import Callable, Sequence
from typing import Final

import msgspec

from daemon.attachments.attachments import Attachments
from daemon.sync.devices.overview import Overview
from transport.file_sync.frames import FileHash

_SILENT_MS: Final = 8_000
"""A transfer counts as stopped after this time without progress. It is shorter than
`REST_MS`, so the retries of a device with a full disk do not keep a caller waiting."""


class SyncAttachments(msgspec.Struct, frozen=True):
    """The progress of exchanging attachments with the other devices."""

    complete: bool
    """Whether this device has fetched all attachments of the others, and each that
    another device is missing waits for it at a relay or in a transfer folder."""
    busy: bool
    """Whether attachments are still being transferred; if so, repeat the request."""


class FileDelivery(msgspec.Struct, frozen=True):
    """Finds the attachments that are neither at their device nor stored for it."""

    files: Attachments
    overview: Overview
    stores: Sequence[Callable[[dict[FileHash, int]], set[FileHash]]]
    """Each takes files with their sizes, and returns those at a relay or folder."""

    def progress(self) -> SyncAttachments:
        others = self.overview.others()
        awaited = self.files.awaited([e.device for e in others if e.files.missing])
        sizes = {each.hash: each.size for each in awaited}
        unsent = set(sizes).difference(*(stored(sizes) for stored in self.stores))
        is_unread = self.overview.has_uncounted_files()
        if not (unsent or is_unread or any(each.files.incoming for each in others)):
            return SyncAttachments(complete=True, busy=False)
        can_move = is_unread or any(each.link is not None for each in others)
        is_moving = self.files.exchange.idle_ms < _SILENT_MS
        is_busy = can_move and is_moving and not self.overview.is_paused
        return SyncAttachments(complete=False, busy=is_busy)
