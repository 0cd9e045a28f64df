"""The part of a device's sync status that concerns attachments."""

from typing import Protocol

import msgspec

from crdt.envelopes.confirmation import ConfirmedFiles
from crdt.ids import DeviceId
from crdt.keys.space_keys import EpochKey
from fractality_client.messages import Message, join_messages


class AttachmentCounts(msgspec.Struct, frozen=True):
    """How the attachments of a device differ from those of this one.

    This device itself is compared with the attachments that the graph describes.
    """

    missing: int = 0
    """Attachments that it should have, and is not known to have."""
    skipped: int = 0
    """Attachments that it does not keep, because it has a size limit or is a relay."""
    unconfirmed: int = 0
    """Always 0."""
    incoming: int = 0
    """Attachments that it has, and that this device still has to fetch."""
    only_there: int = 0
    """Attachments that no other device is known to have."""

    @property
    def has_all(self) -> bool:
        return not (self.missing or self.skipped)

    @property
    def is_pending(self) -> bool:
        return bool(self.missing or self.incoming)


class FileInventory(Protocol):
    """Knows which device has which attachments."""

    def here(self) -> AttachmentCounts:
        """Count the graph's attachments that this device lacks."""

    def count_held(self) -> int:
        """Count the graph's attachments that this device has."""

    def count_unavailable(self) -> int:
        """Count the graph's attachments that no device is known to have."""

    def compare(self, device: DeviceId) -> AttachmentCounts | None:
        """Compare another device with this one; None until the graph has been read."""

    def confirmed(self, epoch: EpochKey) -> ConfirmedFiles | None:
        """Return the attachments for this device's confirmation, once it knows them."""

    def hear(
        self, device: DeviceId, said: ConfirmedFiles, epoch: EpochKey, *, is_last: bool
    ) -> None:
        """Record the attachments in a device's confirmation.

        `is_last` says that the device has acknowledged nothing since it signed that.
        """

    def awaits_confirmation(self, device: DeviceId) -> bool:
        """Whether a device's last confirmation is about other attachments than ours."""


def explain_files(files: AttachmentCounts) -> str:
    """Say in plain words which attachments are not synced; empty if all are."""
    found = []
    if files.missing:
        found.append(
            Message(
                "sync.files_missing",
                "it is missing {count} of the attachments",
                count=files.missing,
            )
        )
    if files.incoming:
        found.append(
            Message(
                "sync.files_incoming",
                "it still has to send {count} of its attachments",
                count=files.incoming,
            )
        )
    return join_messages(found, "; ")
