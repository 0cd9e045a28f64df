"""The reports about other devices that the API shows."""

from collections.abc import Sequence
from typing import Literal

import msgspec

from crdt.ids import DeviceId
from crdt.keys.identity import Identity
from crdt.roster.roster import Role
from daemon.core.version import VERSION
from daemon.sync.devices.file_status import AttachmentCounts

type ReportedLinkKind = Literal["webrtc", "relay", "tcp"]


class DeviceReport(msgspec.Struct, frozen=True):
    """A device of the person and its sync status."""

    device: DeviceId
    name: str
    role: str
    is_this: bool
    is_removed: bool
    link: ReportedLinkKind | None
    pending_out: int
    pending_in: int
    last_ack_ms: int | None
    is_safe: bool
    is_digest_equal: bool
    cause: str | None
    fix: str | None
    version: str | None = None
    through: str | None = None
    """The relay or folder through which a disconnected device confirmed its sync."""
    unknown_to: Sequence[str] = ()
    """For a relay: the names of disconnected devices that may not know it."""
    has_fault: bool = False
    """Whether waiting, or switching it on, will not bring it in sync."""
    has_changes: bool = True
    """Whether it durably has all envelopes of this device."""
    is_synced: bool = True
    files: AttachmentCounts = AttachmentCounts()


class PeerReport(msgspec.Struct, frozen=True):
    """The link to another device, and its known addresses."""

    device: DeviceId
    name: str
    link: ReportedLinkKind | None
    rtt_ms: float | None
    bytes_out: int
    bytes_in: int
    addresses: Sequence[str]


class PlanReport(msgspec.Struct, frozen=True):
    """The action that this device is taking to sync with another."""

    device: DeviceId
    name: str
    plan: str


def unenrolled_report(identity: Identity) -> DeviceReport:
    """Return the report on this device while it is in no roster, as after
    an upgrade.
    """
    return DeviceReport(
        device=identity.device,
        name=identity.device_name,
        role=Role.ADMIN.value,
        is_this=True,
        is_removed=False,
        link=None,
        pending_out=0,
        pending_in=0,
        last_ack_ms=None,
        is_safe=True,
        is_digest_equal=True,
        cause=None,
        fix=None,
        version=VERSION,
    )
