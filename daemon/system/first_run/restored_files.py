"""Verifies the attachments of a backup, and copies them into a restored store.

Rule: the store says which attachments belong to it. One that is missing or damaged is
named, and does not keep the rest from coming back.
"""

import os
import re
import secrets
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import IO, Final

import msgspec

from crdt.errors import DamagedError
from crdt.graph.records import SHARED_STATE_KEY
from crdt.index.graph_index import TRASHED, VISIBLE
from crdt.keys.crypto import KEY_BYTES
from crdt.read_model.rows import NODE_COLUMNS, to_node
from crdt.store.database import Database
from crdt.store.settings import read_files_key
from crdt.store.sqlite_errors import store_errors
from daemon.attachments.complete_files import CompleteFiles
from daemon.attachments.described import described_file, hash_of
from daemon.attachments.editor_files import decode_editor_files
from daemon.attachments.sealed_file import verified_chunks
from daemon.core.home.backup_archive import BackupArchive
from daemon.core.home.home import FILES_NAME
from daemon.formats.markdown.attachments import FILE_TYPE
from fractality_client import platform
from transport.file_sync.frames import FileHash

SCHEDULED_NAME: Final = re.compile(r"fractality-[a-z2-7]{8}-\d{4}-\d\d-\d\d\.backup")


class FoundAttachments(msgspec.Struct):
    """What a backup has of the attachments of its graph, without the trash."""

    included: bool = False
    """Whether it was made with attachments."""
    whole: int = 0
    missing: list[str] = []
    """The names of the missing attachments."""
    damaged: list[str] = []

    @property
    def is_faulty(self) -> bool:
        """Whether an attachment that the backup should have is missing or damaged."""
        return bool(self.damaged or (self.included and self.missing))


def folders_beside(file: Path) -> list[Path]:
    """Return the folders near a backup file that may have copies of its attachments."""
    return [*file.parent.glob(f"fractality-*-{FILES_NAME}"), file.parent / FILES_NAME]


def take_attachments(
    database: Database,
    backup: Path,
    archive: BackupArchive | None,
    folders: Sequence[Path],
    found: FoundAttachments,
    *,
    is_copied: bool,
) -> None:
    """Verify a backup's attachments, and record the results in `found`. With
    `is_copied`, also copy them into the store's home.
    """
    key = read_files_key(database.writer) or secrets.token_bytes(KEY_BYTES)
    files = CompleteFiles(database.home / FILES_NAME, key, secrets.token_bytes)
    is_packed = archive is not None and archive.contents().attachments
    found.included = is_packed or bool(SCHEDULED_NAME.fullmatch(backup.name))
    taken: dict[Path, bool | None] = {}

    def take(file: FileHash, path: Path) -> bool | None:
        """Return whether a file or chunk is intact; None if there is no copy."""
        for source in () if path in taken else _copies(path.name, archive, folders):
            with source:
                listed = _take(source, key, file, path if is_copied else None)
            chunks = (take(FileHash(e), files.chunks.path(e)) for e in listed or ())
            taken[path] = listed is not None and all(chunks)
            if taken[path]:
                break
            if is_copied:
                path.unlink(missing_ok=True)
        return taken.setdefault(path, None)

    for file, label in _described(database).items():
        is_whole = take(file, files.path(file))
        is_there = is_whole is not None
        found.included |= is_there
        if label is None:
            continue
        if is_whole:
            found.whole += 1
        else:
            (found.damaged if is_there else found.missing).append(label)


def _described(database: Database) -> dict[FileHash, str | None]:
    """Return the files of a store with their names; None for those in the trash."""
    files: dict[FileHash, str | None] = {}
    query = f"SELECT {NODE_COLUMNS} FROM node WHERE state = ? AND type = ?"
    with store_errors():
        land = f"SELECT {NODE_COLUMNS} FROM node WHERE key = ?"
        for node in map(to_node, database.writer.execute(land, (SHARED_STATE_KEY,))):
            for each in decode_editor_files(node.metadata):
                files[hash_of(each.file.hash)] = None if each.deleted_ms else each.item
        for state in (TRASHED, VISIBLE):
            for node in map(
                to_node, database.writer.execute(query, (state, FILE_TYPE))
            ):
                if (file := described_file(node)) is not None:
                    files[hash_of(file.hash)] = node.label if state == VISIBLE else None
    return files


def _copies(
    name: str, archive: BackupArchive | None, folders: Sequence[Path]
) -> Iterator[IO[bytes]]:
    if archive is not None and (member := archive.open(f"{FILES_NAME}/{name}")):
        yield member
    for folder in folders:
        if os.path.isfile(folder / name) and os.access(folder / name, os.R_OK):
            yield (folder / name).open("rb")


def _take(
    source: IO[bytes], key: bytes, file: FileHash, target: Path | None
) -> list[bytes] | None:
    """Copy a sealed file to `target`, if given. Return the hashes of the chunks that it
    needs; None if it is damaged.
    """
    listed: list[bytes] = []
    chunks = verified_chunks(source, key, file, listed)
    try:
        if target is None:
            for _ in chunks:
                pass
            return listed
        target.parent.mkdir(mode=0o700, exist_ok=True)
        with open(target, "wb", opener=platform.open_file) as copy:
            copy.writelines(chunks)
            copy.flush()
            platform.flush(copy.fileno())
    except DamagedError:
        return None
    return listed
