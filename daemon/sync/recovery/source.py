"""The interface of the places from which a person gets a space back.

Without the 24 words, a source can read none of what it gives. So it may be anything
that stores statements. The graph itself comes later, when the new device syncs.
"""

from collections.abc import Callable, Coroutine, Sequence
from typing import Any, TypeAlias

import msgspec

from crdt.errors import NotFoundError
from crdt.ids import DeviceId
from crdt.keys.crypto import PersonKeys
from crdt.keys.identity import Identity
from crdt.store.settings import SharedFolder


class FoundStatements(msgspec.Struct, frozen=True):
    """What a source has of a person. It may be old, wrong or of somebody else."""

    statements: Sequence[bytes]
    """The roster statements of all spaces of the person."""
    addresses: Sequence[tuple[DeviceId, str]] = ()
    """Devices, each with an address where the new device can reach it."""
    folders: Sequence[SharedFolder] = ()
    """Folders through which the new device can sync."""


RecoverySource: TypeAlias = Callable[
    [PersonKeys, Identity], Coroutine[Any, Any, FoundStatements]
]
"""Gets the keys of the person, and the new device, which the person has enrolled.

Raises a `FractalityError` that says what to do."""


class NothingFoundError(NotFoundError):
    """A source does not answer, or has nothing that belongs to the 24 words."""
