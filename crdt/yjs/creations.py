"""A fast reader for updates that only create new entries of a shard.

Specification: docs/protocol/yjs-update.md. Most updates of a graph are of this kind.
`encode_creations` writes them without loading a Yjs document, and this file reads them
without one.

Rule: any other update gives None, and the strict parser in `update` must read it. So
does one with a masked entry: only the document can tell whether its mask is new.
"""

from collections.abc import Mapping
from typing import Final

import msgspec

from crdt.errors import MalformedError
from crdt.yjs.masks import is_mask
from crdt.yjs.profile import ANY, ONE_STRING, SHARD
from crdt.yjs.structs import HAS_KEY
from crdt.yjs.update import MAX_STRUCTS
from crdt.yjs.varint import MAX_CLOCK, read_client, read_clock, read_number, read_text

_HEADS: Final = {
    bytes((ANY | HAS_KEY,)) + parent: root for parent, root in SHARD.parents.items()
}
_HEAD_BYTES: Final = 4
_ONE_CLIENT: Final = b"\x01"
_NO_DELETES: Final = b"\x00"


class Creations(msgspec.Struct, frozen=True):
    """The new entries of one client, with consecutive clocks."""

    client: int
    clock: int
    """Clock of the first entry. Each entry takes one clock."""
    entries: Mapping[str, Mapping[str, str]]
    """Values by map and key."""
    count: int
    """Number of entries."""

    @property
    def end(self) -> int:
        """One past the clock of the last entry."""
        return self.clock + self.count


def read_creations(update: bytes) -> Creations | None:
    """Return the entries that an update creates, or None if it does anything else."""
    if update[:1] != _ONE_CLIENT or update[-1:] != _NO_DELETES:
        return None
    try:
        return _read(update)
    except IndexError, MalformedError, UnicodeDecodeError:
        return None


def _read(update: bytes) -> Creations | None:
    count, at = read_number(update, 1)
    client, at = read_client(update, at, ())
    clock, at = read_clock(update, at)
    if not 0 < count <= MAX_STRUCTS or clock + count > MAX_CLOCK:
        return None
    entries: dict[str, dict[str, str]] = {root: {} for root in _HEADS.values()}
    for _ in range(count):
        root = _HEADS.get(update[at : at + _HEAD_BYTES])
        if root is None:
            return None
        key, at = read_text(update, at + _HEAD_BYTES)
        if update[at : at + len(ONE_STRING)] != ONE_STRING or is_mask(key):
            return None
        entries[root][key], at = read_text(update, at + len(ONE_STRING))
    is_whole = at == len(update) - 1
    is_new = sum(map(len, entries.values())) == count  # else a key came twice
    return Creations(client, clock, entries, count) if is_whole and is_new else None
