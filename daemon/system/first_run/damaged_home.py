"""Replaces the damaged store of a home by its latest automatic backup.

Rules of this file:

1. The damaged store is set aside, and only once a backup has opened.
2. After a crash in between, the home has no store, and is offered the backup again.
"""

import os
from contextlib import suppress
from itertools import count
from pathlib import Path
from typing import Final

import msgspec
from msgspec.structs import replace

from crdt.errors import ConflictError, DamagedError, NotFoundError
from crdt.store.database import Database
from crdt.store.key_sources import StoreKey
from crdt.store.private_files import write_private
from crdt.store.store_files import (
    CHECK_NAME,
    DATABASE_NAME,
    MARK_NAME,
    integrity_faults,
    verify_key,
)
from daemon.attachments.file_store import disk_errors
from daemon.core.home.home import (
    DAMAGE_FOUND_NAME,
    DAMAGED_NAME,
    FILES_NAME,
    LAST_AUTOMATIC_NAME,
    RESUME_NAME,
    automatic_folder,
    has_store,
    locked,
    make_private,
)
from daemon.core.home.migrations.upgrade import upgrade_home
from daemon.core.home.phrase_copy import read_phrase_copy
from daemon.core.home.setup import AskPassphrase, InitResult, open_key
from daemon.system.backups.automatic_backups import (
    BackedUpDevice,
    adopt_backups,
    backed_up_device,
)
from daemon.system.backups.backups import (
    ScheduledBackup,
    backup_stem,
    scheduled_backups,
)
from daemon.system.first_run.restored_files import FoundAttachments
from daemon.system.first_run.restored_spaces import RestoredSpace
from daemon.system.first_run.restoring import restore_backup, verify_backup
from fractality_client import platform
from fractality_client.messages import Message

DAMAGED: Final = Message(
    "setup.damaged",
    "The database is damaged, and there is an automatic backup. To restore it, open"
    " Fractality, or stop it and run: fractality restore",
)
_NO_BACKUP: Final = Message(
    "setup.no_automatic_backup",
    "This home has no automatic backup. Name one: fractality restore FILE",
)
_INTACT: Final = Message(
    "setup.not_damaged", "The database is not damaged. Nothing was restored."
)


class DamagedHome(msgspec.Struct, frozen=True):
    """A home whose store is damaged or missing, and that has automatic backups."""

    home: Path
    key: StoreKey
    device: BackedUpDevice
    backups: list[ScheduledBackup]
    """The latest first."""

    @property
    def needs_words(self) -> bool:
        """Whether the person must enter the phrase: once confirmed, it has no copy."""
        return read_phrase_copy(self.home, self.key.key) is None

    def restore(
        self, words: str
    ) -> tuple[InitResult, FoundAttachments, list[RestoredSpace]]:
        """Restore the latest intact backup; raises what `restore_backup` raises."""
        unconfirmed = read_phrase_copy(self.home, self.key.key)
        file = self._intact_backup(words := unconfirmed or words)
        with locked(self.home), disk_errors():
            write_private(self.home / RESUME_NAME, b"")
            _set_aside(self.home)
        made, found, spaces = restore_backup(
            self.home,
            file,
            words,
            name=self.device.name,
            key_source=None,
            ask_passphrase=None,
            key=self.key,
            keeps_words=unconfirmed is not None,
        )
        adopt_backups(self.home, BackedUpDevice(made.device, self.device.name))
        spaces = [replace(each, paused=()) for each in spaces]
        return replace(made, paused=()), found, spaces

    def _intact_backup(self, words: str) -> Path:
        for each in self.backups[:-1]:
            with suppress(DamagedError):
                verify_backup(each.path, words)
                return each.path
        verify_backup(self.backups[-1].path, words)
        return self.backups[-1].path


def damaged_home(home: Path, key: StoreKey) -> DamagedHome | None:
    """Return a home with its automatic backups; None if it has none."""
    if (device := backed_up_device(home)) is None:
        return None
    found = reversed(scheduled_backups(automatic_folder(home)))
    own = [e for e in found if e.path.name.startswith(backup_stem(device.id))]
    return DamagedHome(home, key, device, own) if own else None


def has_lost_store(home: Path) -> bool:
    """Whether a home that had automatic backups has no store any more."""
    return not has_store(home) and (home / LAST_AUTOMATIC_NAME).exists()


def check_found_damage(home: Path, key: bytes) -> None:
    """Raise `DamagedError` if a backup has found damage that a start would miss.

    It does so once, so that a person can still open the rest, to rescue later notes.
    """
    if (found := home / DAMAGE_FOUND_NAME).exists():
        found.unlink()
        if not _is_intact(home, key):
            raise DamagedError(DAMAGED)


def examined_home(home: Path, ask_passphrase: AskPassphrase) -> DamagedHome:
    """Return a damaged home. Raises `NotFoundError` if it has no automatic backup,
    and `ConflictError` if its store is intact.
    """
    if not (home / LAST_AUTOMATIC_NAME).exists():
        raise NotFoundError(_NO_BACKUP)
    with locked(home):
        key = open_key(home, ask_passphrase)
        if has_store(home) and _is_intact(home, key.key):
            raise ConflictError(_INTACT)
    if (damaged := damaged_home(home, key)) is None:
        raise NotFoundError(_NO_BACKUP)
    return damaged


def _is_intact(home: Path, key: bytes) -> bool:
    verify_key(home, key)
    try:
        upgrade_home(home, key)
        with Database(home, key) as database:
            return not integrity_faults(database.writer)
    except DamagedError:
        return False


def _set_aside(home: Path) -> None:
    """Move the store's files to a new folder, with hard links to its attachments."""
    folders = (home / DAMAGED_NAME / str(number) for number in count(1))
    folder = next(each for each in folders if not each.exists())
    for each in (folder.parent, folder, folder / FILES_NAME):
        make_private(each)
    for path in (home / FILES_NAME).glob("*"):
        with suppress(OSError):  # some file systems have no hard links
            os.link(path, folder / FILES_NAME / path.name)
    # The database goes first: without its log, it could pass for intact.
    for name in (f"{DATABASE_NAME}*", MARK_NAME, "streams-*.archive"):
        for path in sorted(home.glob(name)):
            path.replace(folder / path.name)
    with suppress(FileNotFoundError):
        (folder / CHECK_NAME).write_bytes((home / CHECK_NAME).read_bytes())
    for each in (folder, folder.parent, home):
        platform.flush_path(each)
