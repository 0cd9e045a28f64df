"""Converts the table `agreed_file`, the former separate baseline of attachments."""

import apsw
import msgspec
from msgspec.structs import replace

from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import (
    AgreedModes,
    BaselineEntry,
    FileMark,
    write_agreed,
)
from crdt.unicode_forms import normalized


class AgreedFile(msgspec.Struct, frozen=True, array_like=True):
    """The last synced state of an attachment's file and its node."""

    node: NodeKey
    path: str
    """Path in the folder of this device."""
    mark: FileMark
    hash: str
    """SHA-256 of the bytes that both had, as the node says it."""
    modes: AgreedModes | None = None
    """None if they were never compared."""


def convert_agreed_files(connection: apsw.Connection, folder: int) -> None:
    """Move legacy attachment rows into the baseline, in the caller's transaction."""
    query = "DELETE FROM agreed_file WHERE folder = ? RETURNING state"
    entries: list[BaselineEntry] = []
    for (state,) in connection.execute(query, (folder,)):
        old = msgspec.msgpack.decode(state, type=AgreedFile)
        item, digest = normalized("NFC", old.path), bytes.fromhex(old.hash)
        entry = BaselineEntry(old.node, item, old.path, old.mark, digest, b"")
        entries.append(replace(entry, modes=old.modes))
    write_agreed(connection, folder, entries)
