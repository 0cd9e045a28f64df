"""Stores the notes folders and their baselines.

A baseline entry is the last synced state of a file and its node. The side that later
differs from it is the one that changed.
"""

import hashlib
from collections.abc import Iterable, Sequence
from typing import Final

import apsw
import msgspec

from crdt.ids import NodeKey
from crdt.store.base_texts import compress, decompress

DIGEST_BYTES: Final = 16
NOTE_ID: Final = "(SELECT id FROM agreed_note WHERE folder = ? AND node = ?)"
"""SQL for the row id of a baseline entry; it takes folder number and node key."""
_OF_FILES: Final = ("agreed_note", "merge_base")
"""Tables with rows per file. A trigger deletes contents with their baseline entry."""


class NotesFolder(msgspec.Struct, frozen=True, array_like=True):
    """A folder of this device that holds notes of one source."""

    path: str
    source: str
    """The name of the source whose notes it holds."""
    mark: str
    """A random name of its ledger, and of this device's temporary files in it."""
    mount: str | None = None
    """Where the disk of the folder is mounted, if it can be taken away."""
    unused_1: int = 0
    has_new_thoughts: bool = False
    """Whether nodes without a source also get a file here."""
    is_paused: bool = False
    is_joining: bool = False
    """Whether it is new or was away, so that its baseline has yet to be found."""
    is_restored: bool = False
    """Whether it came from a backup; it is paused then, and its baseline is old."""
    added_ms: int = 0
    syncs_settings: bool = False
    """Whether the editor's settings sync on this device."""
    syncs_plugins: bool = False
    """Whether the editor's plugins sync on this device."""
    settings_since_ms: int = 0
    """When the device opted in to the settings; 0 if that is not known."""
    plugins_since_ms: int = 0
    marker_stamp: tuple[int, int] | None = None
    """In a shared space: the inode and change time of the folder's marker."""
    shared_paths: tuple[str, ...] = ()
    """In a vault: the paths of shared folders. It skips them even without a marker."""
    unused_3: bool = False
    inner_mounts: tuple[str, ...] = ()
    """The subfolders at which disks were mounted. Without its disk, one is not read."""
    was_paused: bool = False
    """Of a restored folder: whether the person had paused it before the backup."""
    is_removed: bool = False
    """Whether only its baseline is kept, in case the person adds it again."""
    backup_ms: int = 0
    """If texts were lost with a store: the newest time of a file in its backup."""
    unused_2: int = 0
    restores_missing: bool = False
    """Whether it was just added again, so that its missing files are no deletions."""
    is_founding: bool = False
    """Whether it began a new source, and the files that it had are not all read yet."""
    has_bases: bool = False
    """Whether it joins with entries for its files, which outrank its ledger."""
    has_status_note: bool = True
    """Whether a note at its top lists what needs attention."""


YOUNG: Final = -1


class FileMark(msgspec.Struct, frozen=True, array_like=True):
    """The stat fields that show whether a file changed, without reading it."""

    size: int
    time_ns: int
    """When it was changed last, by the clock of its disk."""
    inode: int
    touched_ns: int = 0
    """The file's ctime, which no program can set back. `YOUNG` if it is so recent that
    the file could change again within the same timestamp.
    """

    def proves(self, other: FileMark | None) -> bool:
        """Whether the stat `other` proves that the file's content is unchanged."""
        return self == other and self.touched_ns != YOUNG

    def is_still(self, later: FileMark | None) -> bool:
        """Whether a later stat is equal, ignoring the change time of a `YOUNG` file."""
        return self == later or (self.touched_ns == YOUNG and self.is_renamed(later))

    def is_renamed(self, other: FileMark | None) -> bool:
        """Whether another stat is equal but for the change time, as after a rename."""
        return other == FileMark(
            self.size, self.time_ns, self.inode, other.touched_ns if other else 0
        )


UNMARKED: Final = FileMark(-1, 0, 0)
"""A stat that matches no file, and so forces a read."""
IGNORED: Final = FileMark(-2, 0, 0)
"""A stat that forces a read of a file that was ignored since its last read."""


class PlannedWrite(msgspec.Struct, frozen=True, array_like=True):
    """A file write in progress, recorded for crash recovery."""

    temporary: str
    """The temporary file, with the new bytes, then the replaced ones until deleted."""
    digest: bytes
    """The digest of the new bytes; empty if the file is being removed."""
    node: bytes


class AgreedModes(msgspec.Struct, frozen=True, array_like=True):
    """The last synced permissions of a file and its node; a umask makes them differ."""

    file: int
    node: int


class BaselineEntry(msgspec.Struct, frozen=True, array_like=True):
    """The last synced state of a file and its node."""

    node: NodeKey
    item: str
    """Path of the file in its source, as all devices know it."""
    path: str
    """Path in the folder of this device; another one if the disk refuses the name."""
    file: FileMark
    digest: bytes
    """The `content_digest` of a note, the SHA-256 of any other file."""
    state: bytes
    """The node's last synced state: for a note, a hash of the node data in its file;
    for other files, content hash and version. Empty if unknown.
    """
    planned: PlannedWrite | None = None
    modes: AgreedModes | None = None
    """None if they were never compared."""


def content_digest(content: bytes) -> bytes:
    """Return the digest by which the bytes of a note are known."""
    return hashlib.sha256(content).digest()[:DIGEST_BYTES]


def read_notes_folders(connection: apsw.Connection) -> dict[int, NotesFolder]:
    """Return the folders of this device by their numbers."""
    return {n: e for n, e in read_with_removed(connection).items() if not e.is_removed}


def read_with_removed(connection: apsw.Connection) -> dict[int, NotesFolder]:
    """Return all folders that have a baseline here, by their numbers."""
    rows = connection.execute("SELECT id, settings FROM notes_folder ORDER BY id")
    return {
        int(number): msgspec.msgpack.decode(settings, type=NotesFolder)
        for number, settings in rows
    }


def write_notes_folder(
    connection: apsw.Connection, folder: NotesFolder, number: int | None = None
) -> int:
    """Store a folder, a new one without a number; return its number."""
    connection.execute(
        "INSERT OR REPLACE INTO notes_folder (id, settings) VALUES (?, ?)",
        (number, msgspec.msgpack.encode(folder)),
    )
    return number or int(connection.last_insert_rowid())


def update_notes_folder(
    connection: apsw.Connection, number: int, **changes: object
) -> None:
    """Change some settings of a folder, unless it was removed."""
    folder = read_notes_folders(connection).get(number)
    if folder is not None:
        changed = msgspec.structs.replace(folder, **changes)
        write_notes_folder(connection, changed, number)


def delete_notes_folder(connection: apsw.Connection, number: int) -> None:
    """Delete the settings and the baseline of a notes folder."""
    connection.execute("DELETE FROM notes_folder WHERE id = ?", (number,))
    for table in (*_OF_FILES, "agreed_file", "agreed_folder"):
        connection.execute(f"DELETE FROM {table} WHERE folder = ?", (number,))


def forget_removed(connection: apsw.Connection, source: str | None = None) -> None:
    """Delete the baselines of the removed folders of a source, or of all sources."""
    for number, each in read_with_removed(connection).items():
        if each.is_removed and source in (None, each.source):
            delete_notes_folder(connection, number)


def read_agreed(connection: apsw.Connection, folder: int) -> list[BaselineEntry]:
    """Return the baseline entries of a notes folder."""
    rows = connection.execute(
        "SELECT node, state FROM agreed_note WHERE folder = ? ORDER BY node", (folder,)
    )
    return [_decode(node, state) for node, state in rows]


def read_entry(
    connection: apsw.Connection, folder: int, node: NodeKey
) -> BaselineEntry | None:
    """Return the baseline entry of a node, if it has one."""
    query = "SELECT state FROM agreed_note WHERE folder = ? AND node = ?"
    state = connection.execute(query, (folder, node)).get
    return None if state is None else _decode(node, state)


def is_in_baseline(connection: apsw.Connection, node: NodeKey, file: object) -> bool:
    """Whether any folder's baseline has the attachment with this description."""
    entries = (read_entry(connection, e, node) for e in read_notes_folders(connection))
    hashes = [each.digest.hex() for each in entries if each]
    return isinstance(file, dict) and file.get("hash") in hashes


def read_content(
    connection: apsw.Connection, folder: int, note: BaselineEntry
) -> bytes | None:
    """Return the last synced bytes of a note's file."""
    row = connection.execute(
        f"SELECT content FROM agreed_content WHERE note = {NOTE_ID} AND digest = ?",
        (folder, note.node, note.digest),
    ).fetchone()
    return None if row is None else decompress(connection, row[0])


def write_agreed(
    connection: apsw.Connection,
    folder: int,
    notes: Iterable[BaselineEntry],
    contents: Sequence[tuple[NodeKey, bytes]] = (),
) -> None:
    """Store baseline entries, and the new `contents` to which their digests refer."""
    notes = list(notes)
    connection.executemany(
        "INSERT INTO agreed_note (folder, node, state) VALUES (?1, ?2, ?3)"
        " ON CONFLICT (folder, node) DO UPDATE SET state = ?3",
        [(folder, note.node, _encode(note)) for note in notes],
    )
    for node, content in contents:
        number = connection.execute("SELECT id FROM node WHERE key = ?", (node,)).get
        packed = compress(connection, number or 0, content)
        connection.execute(
            "INSERT INTO agreed_content (note, digest, content)"
            f" VALUES ({NOTE_ID}, ?, ?) ON CONFLICT DO NOTHING",
            (folder, node, content_digest(content), packed),
        )
    connection.executemany(
        f"DELETE FROM agreed_content WHERE note = {NOTE_ID} AND digest NOT IN (?, ?)"
        f" AND length(digest) = {DIGEST_BYTES}",  # see `replaced_contents`
        [(folder, e.node, e.digest, (e.planned or e).digest) for e in notes],
    )


def _encode(note: BaselineEntry) -> bytes:
    """Encode an entry, omitting its key (in the row) and a path equal to its item."""
    path = "" if note.path == note.item else note.path
    return msgspec.msgpack.encode(msgspec.structs.replace(note, node="", path=path))


def _decode(node: str, state: bytes) -> BaselineEntry:
    note = msgspec.msgpack.decode(state, type=BaselineEntry)
    return msgspec.structs.replace(note, node=node, path=note.path or note.item)


def forget_agreed(
    connection: apsw.Connection, folder: int, nodes: Iterable[NodeKey]
) -> None:
    """Delete the baseline entries of these nodes."""
    places = [(folder, node) for node in nodes]
    for table in _OF_FILES:
        connection.executemany(
            f"DELETE FROM {table} WHERE folder = ? AND node = ?", places
        )


def read_agreed_folders(connection: apsw.Connection, folder: int) -> set[str]:
    """Return the empty subfolders in a notes folder's baseline."""
    query = "SELECT path FROM agreed_folder WHERE folder = ?"
    return {path for (path,) in connection.execute(query, (folder,))}


def write_agreed_folders(
    connection: apsw.Connection, folder: int, paths: Iterable[str]
) -> None:
    """Replace the empty subfolders in a baseline, in the caller's transaction."""
    connection.execute("DELETE FROM agreed_folder WHERE folder = ?", (folder,))
    connection.executemany(
        "INSERT INTO agreed_folder VALUES (?, ?)", [(folder, path) for path in paths]
    )
