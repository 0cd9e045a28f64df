"""Restores a backup with its attachments, or checks that this would work.

Rule: the store says which attachments belong to it. One that is missing or damaged is
named, and does not keep the rest from coming back.
"""

import os
import re
import secrets
import shutil
import tempfile
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import IO, Final

import msgspec

from crdt.errors import ConflictError, DamagedError, NotFoundError
from crdt.graph.records import LAND_KEY
from crdt.ids import format_id
from crdt.index.graph_index import TRASHED, VISIBLE
from crdt.keys.crypto import KEY_BYTES
from crdt.keys.phrase import parse_phrase
from crdt.read_model.rows import NODE_COLUMNS, to_node
from crdt.replica.backup import NOT_A_BACKUP, open_backup, verify_seal
from crdt.roster.member_names import check_member, name_of_device
from crdt.store.database import Database, integrity_faults, store_errors, verify_store
from crdt.store.key_sources import KeySource
from crdt.store.settings import (
    StoredSchedule,
    read_files_key,
    read_schedule,
    write_schedule,
)
from daemon.attachments.described import described_file, hash_of
from daemon.attachments.editor_files import decode_editor_files
from daemon.attachments.file_store import FileStore, disk_errors
from daemon.attachments.sealed_file import verified_chunks
from daemon.home import setup
from daemon.home.backup_archive import BackupArchive, open_archive
from daemon.home.home import (
    BACKUP_NAME,
    FILES_NAME,
    has_store,
    locked,
    make_private,
    unfinished_folder,
)
from daemon.home.paused_parts import PausedPart
from daemon.home.space_folders import SPACES_NAME
from daemon.interchange.markdown.attachments import FILE_TYPE
from fractality_client import platform
from fractality_client.messages import Message
from transport.file_sync.frames import FileHash

_SCHEDULED: Final = re.compile(r"fractality-[a-z2-7]{8}-\d{4}-\d\d-\d\d\.backup")
_NO_DEVICE: Final = Message(
    "backup.space_needs_device",
    "A shared space needs a home that has a device. Create one first: fractality init",
)
_NOT_SHARED: Final = Message(
    "backup.of_personal_space",
    "This is the backup of a personal space, which cannot become a shared one. Nothing"
    " was changed.",
)


class FoundAttachments(msgspec.Struct):
    """What a backup has of the attachments of its graph, without the trash."""

    included: bool = False
    """Whether it was made with attachments."""
    whole: int = 0
    missing: list[str] = []
    """The names of those that it lacks."""
    damaged: list[str] = []

    @property
    def is_faulty(self) -> bool:
        """Whether it lacks something that it should have."""
        return bool(self.damaged or (self.included and self.missing))


def restore_backup(
    home: Path,
    file: Path,
    words: str,
    *,
    name: str | None,
    key_source: KeySource | None,
    ask_passphrase: setup.AskPassphrase | None,
    environment: Mapping[str, str] = os.environ,
) -> tuple[setup.InitResult, FoundAttachments]:
    """Make a new device in `home`; raises what `setup.restore` raises."""
    found = FoundAttachments()

    def complete(database: Database) -> None:
        folders = [home / FILES_NAME, *_folders_beside(file)]
        _take_attachments(database, file, archive, folders, found, is_copied=True)
        # Backups of 0.5.0 and before do not name the folder of their schedule.
        if _SCHEDULED.fullmatch(file.name) and read_schedule(database.writer) is None:
            schedule = StoredSchedule(str(file.absolute().parent), is_paused=True)
            with store_errors(), database.writer:
                write_schedule(database.writer, schedule)

    with _opened(file, words, home) as (store, archive):
        made = setup.restore(
            home,
            store,
            words,
            name=name,
            key_source=key_source,
            ask_passphrase=ask_passphrase,
            environment=environment,
            complete=complete,
        )
    return made, found


class RestoredSpace(msgspec.Struct, frozen=True):
    """A shared space that was restored from a backup."""

    id: str
    name: str
    paused: Sequence[PausedPart]
    attachments: FoundAttachments


def restore_space(
    home: Path,
    file: Path,
    ask_words: Callable[[], str],
    *,
    member: str,
    device: str | None,
    ask_passphrase: setup.AskPassphrase | None,
    environment: Mapping[str, str] = os.environ,
) -> RestoredSpace:
    """Add a shared space to a home whose daemon is stopped, as a new admin device.

    Raises what `setup.restore` raises; then the home is as it was.
    """
    name, found = name_of_device(check_member(member), device), FoundAttachments()
    if not has_store(home):
        raise NotFoundError(_NO_DEVICE)
    with locked(home), unfinished_folder(home) as scratch:
        key = setup.open_key(home, ask_passphrase, environment=environment).key
        verify_store(home, key)
        words, folder = ask_words(), scratch / SPACES_NAME
        identity = setup.new_device(parse_phrase(words), name)
        with (
            _opened(file, words, scratch) as (store, archive),
            open_backup(store, identity.backup_key()) as backup,
        ):
            if not setup.is_shared_backup(backup):
                # An invitation to it would give away that person's secret.
                raise ConflictError(_NOT_SHARED)
            make_private(folder)
            with setup.restored_store(backup, folder, key, identity) as database:
                folders = _folders_beside(file)
                _take_attachments(
                    database, file, archive, folders, found, is_copied=True
                )
                held = setup.load_secrets(database.writer)
                paused = setup.paused_parts(database.writer)
        space = format_id(held.keys.space_id)
        _install_space(folder, home / SPACES_NAME / space)
    paused = [each.in_space(space) for each in paused]
    return RestoredSpace(space, held.identity.person_name, paused, found)


def _install_space(folder: Path, place: Path) -> None:
    if place.exists():
        message = Message(
            "backup.space_present",
            "This device has that space already. Nothing was changed. To replace its"
            " copy, leave the space first.",
        )
        raise ConflictError(message)
    make_private(place.parent)
    for path in (*folder.iterdir(), folder):
        platform.flush_path(path)
    platform.patiently(lambda: folder.replace(place))
    for path in place.parents[:2]:
        platform.flush_path(path)


def check_backup(file: Path, words: str) -> tuple[int, FoundAttachments]:
    """Return the number of nodes of a backup, and how its attachments are.

    The store is restored into a temporary folder, under a key that is never written.
    Raises what `setup.restore` raises.
    """
    identity, found = setup.new_device(parse_phrase(words), None), FoundAttachments()
    key = secrets.token_bytes(KEY_BYTES)
    with (
        tempfile.TemporaryDirectory(prefix="fractality-check-") as scratch,
        _opened(file, words, Path(scratch)) as (store, archive),
        open_backup(store, identity.backup_key()) as backup,
        setup.restored_store(backup, Path(scratch), key, identity) as database,
        store_errors(),
    ):
        if integrity_faults(database.writer):
            raise DamagedError(NOT_A_BACKUP)
        folders = _folders_beside(file)
        _take_attachments(database, file, archive, folders, found, is_copied=False)
        query = f"SELECT count(*) FROM node WHERE state = {VISIBLE}"
        return int(database.writer.execute(query).get), found


@contextmanager
def _opened(
    file: Path, words: str, home: Path
) -> Iterator[tuple[Path, BackupArchive | None]]:
    """Yield the backup of the store as a file; that of a tar file lies in `home`."""
    key = setup.new_device(parse_phrase(words), None).backup_key()
    with disk_errors(), open_archive(file) as archive:
        if archive is None:
            yield file, None
            return
        store, unpacked = archive.open_store(), home / BACKUP_NAME
        verify_seal(store, key)
        make_private(home)
        with locked(home):
            setup.refuse_existing(home)
        try:
            store.seek(0)
            with open(unpacked, "wb", opener=platform.open_file) as copy:
                shutil.copyfileobj(store, copy)
            yield unpacked, archive
        finally:
            unpacked.unlink(missing_ok=True)


def _folders_beside(file: Path) -> list[Path]:
    """Return the folders that a schedule, or a person, may have copied files to."""
    return [*file.parent.glob(f"fractality-*-{FILES_NAME}"), file.parent / FILES_NAME]


def _take_attachments(
    database: Database,
    backup: Path,
    archive: BackupArchive | None,
    folders: Sequence[Path],
    found: FoundAttachments,
    *,
    is_copied: bool,
) -> None:
    """Verify the attachments of a store, note how they are, and perhaps copy them."""
    key = read_files_key(database.writer) or secrets.token_bytes(KEY_BYTES)
    store = FileStore(database.home, key, secrets.token_bytes)
    found.included = archive is not None or bool(_SCHEDULED.fullmatch(backup.name))
    for file, label in _described(database).items():
        path, is_there, is_whole = store.path(file), False, False
        for source in _copies(path.name, archive, folders):
            with source:
                is_there = True
                is_whole = _take(source, key, file, path if is_copied else None)
            if is_whole:
                break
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
        for node in map(to_node, database.writer.execute(land, (LAND_KEY,))):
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


def _take(source: IO[bytes], key: bytes, file: FileHash, target: Path | None) -> bool:
    """Return whether a sealed file is whole; if so, it is at `target`, too."""
    chunks = verified_chunks(source, key, file)
    try:
        if target is None:
            for _ in chunks:
                pass
            return True
        target.parent.mkdir(mode=0o700, exist_ok=True)
        with open(target, "wb", opener=platform.open_file) as copy:
            copy.writelines(chunks)
            copy.flush()
            platform.flush(copy.fileno())
    except DamagedError:
        if target is not None:
            target.unlink()
        return False
    return True
