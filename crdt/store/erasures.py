"""Stores what this device still has to scrub, and what it has scrubbed.

All of it is in table `setting`: a migration would leave a whole copy of the store
behind. All functions write in the caller's transaction. See docs/reference/erasing.md.
"""

from collections.abc import Iterable, Iterator
from enum import StrEnum
from typing import Final

import apsw
import msgspec

from crdt.ids import KEY_END, DeviceId

_PENDING: Final = "erasure "
_LOST: Final = "lost node "
_FILE: Final = "erased file "
_ERASED: Final = "erased range"
_SCRUB: Final = "scrub"
_SEARCHED: Final = "shards searched for erasures"
IS_KEPT: Final = (
    "EXISTS (SELECT 1 FROM setting WHERE name IN"
    f" ('{_PENDING}' || node_past.node, '{_LOST}' || node_past.node))"
)
"""SQL condition for the history from which an erased node may yet be restored."""


class ErasureKind(StrEnum):
    """What an erasure removes."""

    NODE = "node"
    VERSIONS = "versions"
    EXPIRED = "expired"
    """A node whose time in the trash is over."""


class PendingErasure(msgspec.Struct, frozen=True):
    """An erasure of which this device still has the content."""

    kind: ErasureKind
    due_ms: int
    """When the grace period ends, by the clock of this device."""
    device: int
    """Local number of the device that erased."""
    removed_devices: int
    """The count of removed devices when this device learned of the erasure."""
    first_change: int
    """The first history change that holds the content which the erasure replaced."""
    last_change: int | None = None
    """The changes up to this id are erased. None while more of them may arrive."""
    envelopes: dict[DeviceId, int] = {}
    """The envelopes that may hold the content; set with `last_change`."""
    is_confirmed: bool = False
    """Whether the person asked for it on this device."""


class LostNode(msgspec.Struct, frozen=True):
    """A node whose entries another device deleted without a tombstone."""

    device: int
    first_change: int
    created_ms: int


class ErasedRange(msgspec.Struct, frozen=True):
    """Which copies at relays and in shared folders may hold erased content."""

    envelopes: dict[DeviceId, int]
    """Envelopes up to this version vector may hold erased content."""
    erasures: dict[DeviceId, int]
    """A checkpoint may hold erased content unless it covers this version vector."""
    time_ms: int = 0


class ScrubStage(StrEnum):
    """The passes that scrub erased content from the whole store, in order."""

    ENVELOPES = "envelopes"
    BLOCKS = "blocks"
    INDEX_BEGIN = "index begin"
    INDEX = "index"
    PAGES = "pages"
    LOG = "log"
    DONE = "done"


class ScrubProgress(msgspec.Struct, frozen=True):
    """The stored progress of scrubbing erased content from the whole store."""

    stage: ScrubStage = ScrubStage.DONE
    last_block: int = 0
    not_before_ms: int = 0
    finished_ms: int = 0


def read_pending(connection: apsw.Connection, node: int) -> PendingErasure | None:
    """Return the pending erasure of a node, by its number."""
    return _read(connection, f"{_PENDING}{node}", PendingErasure)


def all_pending(connection: apsw.Connection) -> dict[int, PendingErasure]:
    """Return all pending erasures, by the numbers of their nodes."""
    return {
        int(node): msgspec.msgpack.decode(value, type=PendingErasure)
        for node, value in _with_prefix(connection, _PENDING)
    }


def write_pending(
    connection: apsw.Connection, node: int, pending: PendingErasure | None
) -> None:
    """Store the pending erasure of a node; None deletes it."""
    _write(connection, f"{_PENDING}{node}", pending)


def read_lost(connection: apsw.Connection, limit: int) -> dict[int, LostNode]:
    """Return some nodes that have to be put into the trash, by their numbers."""
    return {
        int(node): msgspec.msgpack.decode(value, type=LostNode)
        for node, value in _with_prefix(connection, _LOST, limit)
    }


def write_lost(connection: apsw.Connection, node: int, lost: LostNode | None) -> None:
    """Record that a node has lost its entries; None deletes the record."""
    _write(connection, f"{_LOST}{node}", lost)


def read_erased(connection: apsw.Connection) -> ErasedRange | None:
    """Return the range of envelopes that this device has scrubbed, or None."""
    return _read(connection, _ERASED, ErasedRange)


def write_erased(connection: apsw.Connection, erased: ErasedRange) -> None:
    """Store the range of envelopes that this device has scrubbed."""
    _write(connection, _ERASED, erased)


def read_progress(connection: apsw.Connection) -> ScrubProgress:
    """Return how far the scrub of the whole store has come."""
    return _read(connection, _SCRUB, ScrubProgress) or ScrubProgress()


def write_progress(connection: apsw.Connection, progress: ScrubProgress) -> None:
    """Store how far the scrub of the whole store has come."""
    _write(connection, _SCRUB, progress)


def read_erased_files(connection: apsw.Connection) -> list[str]:
    """Return the hashes of attachments of erased nodes that may still be here."""
    return [file for file, _ in _with_prefix(connection, _FILE)]


def write_erased_files(
    connection: apsw.Connection, files: Iterable[str], *, are_gone: bool
) -> None:
    """Store that attachments are to be deleted, or that this is done."""
    for file in files:
        _write(connection, _FILE + file, None if are_gone else True)


def read_searched_shards(connection: apsw.Connection) -> int:
    """Return the first shard that was not yet searched for erasure markers."""
    return _read(connection, _SEARCHED, int) or 0


def write_searched_shards(connection: apsw.Connection, end: int) -> None:
    """Store the first shard that was not yet searched for erasure markers."""
    _write(connection, _SEARCHED, end)


def removed_devices(connection: apsw.Connection) -> int:
    """Return how many devices were removed."""
    return int(connection.execute("SELECT count(*) FROM device WHERE is_former").get)


def _read[Stored](
    connection: apsw.Connection, name: str, kind: type[Stored]
) -> Stored | None:
    value = connection.execute("SELECT value FROM setting WHERE name = ?", (name,)).get
    return None if value is None else msgspec.msgpack.decode(value, type=kind)


def _write(connection: apsw.Connection, name: str, value: object) -> None:
    if value is None:
        connection.execute("DELETE FROM setting WHERE name = ?", (name,))
    else:
        connection.execute(
            "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
            (name, msgspec.msgpack.encode(value)),
        )


def _with_prefix(
    connection: apsw.Connection, prefix: str, limit: int = -1
) -> Iterator[tuple[str, bytes]]:
    for name, value in connection.execute(
        "SELECT name, value FROM setting WHERE name > ? AND name < ? LIMIT ?",
        (prefix, prefix + KEY_END, limit),
    ):
        yield name.removeprefix(prefix), value
