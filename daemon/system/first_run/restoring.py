"""Restores a backup with its attachments and spaces, or checks that this would work."""

import os
import secrets
import tempfile
from collections.abc import Callable, Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path
from typing import IO, Final

from crdt.errors import ConflictError, DamagedError, NotFoundError
from crdt.keys.crypto import KEY_BYTES
from crdt.keys.phrase import parse_phrase
from crdt.replica.backup import open_by_phrase, personal_key, verify_seal
from crdt.roster.member_names import check_member, name_of_device
from crdt.store.database import Connection, Database
from crdt.store.key_sources import KeySource, StoreKey
from crdt.store.settings import (
    StoredSchedule,
    read_schedule,
    write_schedule,
)
from crdt.store.sqlite_errors import store_errors
from crdt.store.store_files import verify_store
from crdt.store.unconfirmed_phrase import write_unconfirmed_phrase
from daemon.attachments.file_store import disk_errors
from daemon.core.home import setup
from daemon.core.home.backup_archive import ArchiveContents, BackupArchive, open_archive
from daemon.core.home.home import (
    AUTOMATIC_NAME,
    FILES_NAME,
    has_store,
    locked,
    make_private,
    unfinished_folder,
)
from daemon.core.home.space_folders import SPACES_NAME
from daemon.system.first_run.restored_files import (
    SCHEDULED_NAME,
    FoundAttachments,
    folders_beside,
    take_attachments,
)
from daemon.system.first_run.restored_spaces import (
    LACKING,
    RestoredSpace,
    SpaceRestorer,
    unpacked,
)
from fractality_client.messages import Message

_NO_DEVICE: Final = Message(
    "backup.space_needs_device",
    "A shared space needs a home that has a device. Create one first: fractality init",
)
_NOT_SHARED: Final = Message(
    "backup.of_personal_space",
    "This is the backup of a personal space, which cannot become a shared one. Nothing"
    " was changed.",
)
_NOTES_DAMAGED: Final = Message(
    "backup.notes_damaged",
    "The notes in this backup are damaged, so neither they nor their attachments can be"
    " restored from it. Nothing was changed. Try another backup.",
)
_PERSONAL_DAMAGED: Final = Message(
    "backup.personal_damaged",
    "Your personal notes in this backup are damaged, so neither they nor their"
    " attachments can be restored from it. Nothing was changed. Try another backup. Its"
    " shared spaces are stored separately: 'fractality restore --check' checks them,"
    " and 'fractality space restore' adds them to a device.",
)


def restore_backup(
    home: Path,
    file: Path,
    words: str,
    *,
    name: str | None,
    key_source: KeySource | None,
    ask_passphrase: setup.AskPassphrase | None,
    environment: Mapping[str, str] = os.environ,
    key: StoreKey | None = None,
    keeps_words: bool = False,
) -> tuple[setup.InitResult, FoundAttachments, list[RestoredSpace]]:
    """Restore a backup into `home` as a new device; errors as for `setup.restore`.

    With `keeps_words`, the store holds the phrase until the person confirms it.
    """
    found, spaces = FoundAttachments(), list[RestoredSpace]()

    def complete(database: Database, key: bytes) -> None:
        restorer = SpaceRestorer(file, archive, database.home, key, home)
        spaces.extend(restorer.restore_all(parse_phrase(words)))
        folders = [home / FILES_NAME, *folders_beside(file)]
        take_attachments(database, file, archive, folders, found, is_copied=True)
        if keeps_words:
            with store_errors():
                write_unconfirmed_phrase(database.writer, words)
        # A scheduled backup may not name the folder of its schedule.
        if (
            SCHEDULED_NAME.fullmatch(file.name)
            and not file.absolute().parent.name.endswith(AUTOMATIC_NAME)
            and read_schedule(database.writer) is None
        ):
            schedule = StoredSchedule(str(file.absolute().parent), is_paused=True)
            with store_errors(), database.writer:
                write_schedule(database.writer, schedule)

    with (
        disk_errors(),
        open_archive(file) as archive,
        _store(file, archive, words, home) as store,
    ):
        made = setup.restore(
            home,
            store,
            words,
            name=name,
            key_source=key_source,
            ask_passphrase=ask_passphrase,
            environment=environment,
            complete=complete,
            key=key,
        )
    return made, found, spaces


def restore_space(
    home: Path,
    file: Path,
    ask_words: Callable[[], str],
    *,
    member: str | None,
    device: str | None,
    ask_passphrase: setup.AskPassphrase | None,
    environment: Mapping[str, str] = os.environ,
) -> list[RestoredSpace]:
    """Add those shared spaces of a backup that a home lacks; its daemon is stopped.

    Raises what `setup.restore` raises.
    """
    name = None if member is None else name_of_device(check_member(member), device)
    if not has_store(home):
        raise NotFoundError(_NO_DEVICE)
    with locked(home), unfinished_folder(home) as scratch:
        key = setup.open_key(home, ask_passphrase, environment=environment).key
        verify_store(home, key)
        entropy = parse_phrase(words := ask_words())
        with disk_errors(), open_archive(file) as archive:
            restorer = SpaceRestorer(file, archive, scratch, key, home)
            if spaces := [*archive.contents().spaces] if archive else []:
                new = [e for e in spaces if not (home / SPACES_NAME / e).exists()]
                return [restorer.restore(e, entropy, name) for e in new or spaces[:1]]
            with (
                _store(file, archive, words, scratch) as store,
                _opened(store, words) as backup,
            ):
                if not setup.is_shared_backup(backup):
                    # An invitation to it would give away that person's secret.
                    raise ConflictError(_NOT_SHARED)
                return [restorer.from_store(backup, restorer.new_admin(entropy, name))]


def check_backup(file: Path, words: str) -> list[RestoredSpace]:
    """Verify a backup; return the result for its main store, then for each space.

    They are restored into a temporary folder, under a key that is never written.
    Raises what `setup.restore` raises, but a damaged main store only gets a `fault` if
    a shared space can still be restored.
    """
    entropy, key = parse_phrase(words), secrets.token_bytes(KEY_BYTES)
    with (
        tempfile.TemporaryDirectory(prefix="fractality-check-") as scratch,
        disk_errors(),
        open_archive(file) as archive,
    ):
        checker = SpaceRestorer(file, archive, Path(scratch), key, None)
        contents = archive.contents() if archive else ArchiveContents()
        if contents.spaces and not contents.personal:
            return [checker.restore(each, entropy, None) for each in contents.spaces]
        try:
            with (
                _store(file, archive, words, Path(scratch)) as store,
                _opened(store, words) as backup,
            ):
                main = checker.from_store(backup, setup.new_device(entropy, None))
        except DamagedError:
            spaces = checker.restore_all(entropy)
            if all(each.fault for each in spaces):
                raise
            return [RestoredSpace("", "", fault=LACKING), *spaces]
        return [main, *checker.restore_all(entropy)]


def verify_backup(file: Path, words: str) -> None:
    """Raise `DamagedError` or `WrongKeyError` unless the phrase opens a backup."""
    with disk_errors(), open_archive(file) as archive, file.open("rb") as plain:
        _verify(archive.open_store() if archive else plain, words)


def _verify(store: IO[bytes], words: str) -> None:
    entropy = parse_phrase(words)
    verify_seal(store, personal_key(store, entropy, setup.new_device(entropy, None)))


def _opened(store: Path, words: str) -> AbstractContextManager[Connection]:
    entropy = parse_phrase(words)
    return open_by_phrase(store, entropy, setup.new_device(entropy, None))


@contextmanager
def _store(
    file: Path, archive: BackupArchive | None, words: str, home: Path
) -> Iterator[Path]:
    """Yield the path of the personal store's backup: `file` itself, or the member of
    `archive`, verified and temporarily unpacked into `home`.
    """
    if archive is None:
        yield file
        return
    contents = archive.contents()
    if not contents.personal:
        raise ConflictError(setup.OF_SHARED_SPACE)
    store = None
    try:
        _verify(store := archive.open_store(), words)
    except DamagedError:
        if contents.spaces:
            raise DamagedError(_PERSONAL_DAMAGED) from None
        if store is None:  # it may be any tar file
            raise
        raise DamagedError(_NOTES_DAMAGED) from None
    make_private(home)
    with locked(home):
        setup.refuse_existing(home)
    with unpacked(store, home) as path:
        yield path
