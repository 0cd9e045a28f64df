"""The interface of the places from which a person gets a space back.

Without the 24 words, a source can read none of what it gives. So it may be anything
that stores statements. The graph itself comes later, when the new device syncs.
"""

from collections.abc import Callable, Coroutine, Sequence
from typing import Any

import msgspec

from crdt.errors import NotFoundError
from crdt.ids import DeviceId
from crdt.keys.crypto import PersonKeys
from crdt.keys.identity import Identity
from crdt.store.settings import TransferFolder


class FoundStatements(msgspec.Struct, frozen=True):
    """A person's unverified statements from a source; they may be stale or foreign."""

    statements: Sequence[bytes]
    """The roster statements of all spaces of the person."""
    addresses: Sequence[tuple[DeviceId, str]] = ()
    """Devices, each with an address where the new device can reach it."""
    folders: Sequence[TransferFolder] = ()
    """Folders through which the new device can sync."""


type RecoverySource = Callable[
    [PersonKeys, Identity], Coroutine[Any, Any, FoundStatements]
]
"""Fetches statements, given the person's keys and the newly enrolled device.

Raises a `FractalityError` that says what to do."""


class NothingFoundError(NotFoundError):
    """A source does not answer, or has nothing that belongs to the 24 words."""
