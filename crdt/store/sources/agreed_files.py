"""Stores what was last agreed on the attachments in notes folders."""

from collections.abc import Iterable

import apsw
import msgspec

from crdt.ids import NodeKey
from crdt.store.sources.notes_folders import AgreedModes, FileMark


class AgreedFile(msgspec.Struct, frozen=True, array_like=True):
    """What an attachment in a folder and its node were when they agreed last."""

    node: NodeKey
    path: str
    """Path in the folder of this device."""
    mark: FileMark
    hash: str
    """SHA-256 of the bytes that both had, as the node says it."""
    modes: AgreedModes | None = None
    """None if they were never compared."""


def read_agreed_files(connection: apsw.Connection, folder: int) -> list[AgreedFile]:
    """Return what was last agreed on each attachment of a folder."""
    rows = connection.execute(
        "SELECT state FROM agreed_file WHERE folder = ?", (folder,)
    )
    return [msgspec.msgpack.decode(state, type=AgreedFile) for (state,) in rows]


def write_agreed_files(
    connection: apsw.Connection,
    folder: int,
    files: Iterable[AgreedFile],
    gone: Iterable[NodeKey] = (),
) -> None:
    """Forget what was agreed on the nodes `gone`, then store other agreements."""
    connection.executemany(
        "DELETE FROM agreed_file WHERE folder = ? AND node = ?",
        [(folder, node) for node in gone],
    )
    connection.executemany(
        "INSERT OR REPLACE INTO agreed_file (folder, node, state) VALUES (?, ?, ?)",
        [(folder, each.node, msgspec.msgpack.encode(each)) for each in files],
    )
