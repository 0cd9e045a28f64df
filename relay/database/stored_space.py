"""The contents of a space in the mailbox."""

from collections.abc import Mapping

import msgspec

from crdt.errors import RefusedError
from crdt.ids import DeviceId
from crdt.vectors import ChainHead, VersionVector


class QuotaError(RefusedError):
    """The space has used up its room on the relay; nothing was stored."""


class StoredCheckpoint(msgspec.Struct, frozen=True):
    """A checkpoint of which the mailbox has all parts."""

    id: bytes
    """16 random bytes, chosen by the device that gave it."""
    giver: DeviceId
    parts: int
    heads: Mapping[DeviceId, ChainHead]
    """The last envelope of each device that the checkpoint covers."""
    bytes: int
    """Size of all parts together."""


class StoredSpace(msgspec.Struct, frozen=True):
    """Everything about a space but its envelopes and the parts of its checkpoint."""

    person_public_key: bytes
    statements: tuple[bytes, ...]
    """The roster's encoded statements, in order of arrival."""
    heads: Mapping[DeviceId, ChainHead]
    """The last envelope of each device, even if it was pruned."""
    checkpoint: StoredCheckpoint | None
    acknowledged: Mapping[DeviceId, VersionVector]
    """By device, which envelopes it has."""
    confirmations: Mapping[DeviceId, bytes]
    """The latest encrypted confirmation of each device."""
    bytes: int
    """What counts against the quota: statements, envelopes and the checkpoint."""
    quota_bytes: int


class NewEnvelope(msgspec.Struct, frozen=True):
    """An envelope to store, already validated by the caller."""

    device: DeviceId
    """Its author."""
    sequence: int
    hash: bytes
    encoded: bytes
