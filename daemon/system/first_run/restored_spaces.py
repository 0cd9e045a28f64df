"""Restores the shared spaces of a backup, each as a new device that starts paused.

With the person's phrase it gets the role of the device that wrote the backup. With the
phrase of the space it becomes an admin.
"""

import secrets
import shutil
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import IO, Final

import msgspec

from crdt.errors import ConflictError, DamagedError, InvalidError, WrongKeyError
from crdt.ids import format_id
from crdt.index.graph_index import VISIBLE
from crdt.keys.backup_keys import open_backup_key
from crdt.keys.crypto import person_keys
from crdt.keys.identity import DEVICE_RANDOMNESS_BYTES, Identity
from crdt.replica.backup import NOT_A_BACKUP, WRONG_PHRASE, open_backup
from crdt.roster.member_requests import sibling_identity
from crdt.store.database import Connection
from crdt.store.space_state import write_sponsor
from crdt.store.sqlite_errors import store_errors
from crdt.store.store_files import integrity_faults
from daemon.core.home import setup
from daemon.core.home.backup_archive import BackupArchive
from daemon.core.home.home import BACKUP_NAME, make_private
from daemon.core.home.paused_parts import PausedPart
from daemon.core.home.space_folders import SPACES_NAME
from daemon.system.first_run.restored_files import (
    FoundAttachments,
    folders_beside,
    take_attachments,
)
from fractality_client import platform
from fractality_client.messages import Message

LACKING: Final = "it is missing or damaged in this backup"


class RestoredSpace(msgspec.Struct, frozen=True):
    """A shared space of a backup."""

    id: str
    name: str
    paused: Sequence[PausedPart] = ()
    attachments: FoundAttachments = msgspec.field(default_factory=FoundAttachments)
    nodes: int = 0
    fault: str | None = None
    """Why it cannot be restored."""


class SpaceRestorer(msgspec.Struct, frozen=True):
    """Restores or verifies the shared spaces of one backup."""

    file: Path
    archive: BackupArchive | None
    scratch: Path
    key: bytes
    """The key of the new stores."""
    home: Path | None
    """The home to restore into; None only verifies."""

    def restore_all(self, entropy: bytes) -> list[RestoredSpace]:
        """Restore each space; one that fails is named, and does not stop the others."""
        found = []
        for space in self.archive.contents().spaces if self.archive else ():
            if self.home is not None:  # a home without a device may have one left
                _set_aside(self.home, space)
            try:
                found.append(self.restore(space, entropy, None))
            except DamagedError, WrongKeyError:
                found.append(RestoredSpace(space, space, fault=LACKING))
        return found

    def restore(self, space: str, entropy: bytes, name: str | None) -> RestoredSpace:
        """Restore a space of a tar file; `name` is needed with the space's phrase."""
        sealed = self.archive.contents().spaces[space] if self.archive else ()
        if self.archive is None or not sealed:
            raise DamagedError(NOT_A_BACKUP)
        opened = (open_backup_key(each, person_keys(entropy)) for each in sealed)
        if (found := next(filter(None, opened), None)) is None:
            raise WrongKeyError(WRONG_PHRASE)
        if found.sponsor is None:
            identity = self.new_admin(entropy, name)
        else:
            randomness = secrets.token_bytes(DEVICE_RANDOMNESS_BYTES)
            identity = sibling_identity(found.sponsor, randomness)
        with (
            unpacked(self.archive.open_store(space), self.scratch) as store,
            open_backup(store, found.key) as backup,
        ):
            return self.from_store(backup, identity, found.sponsor)

    def new_admin(self, entropy: bytes, name: str | None) -> Identity:
        """Create an admin device's identity from a shared space's recovery phrase.
        Raises `InvalidError` without a `name`, unless the backup is only verified.
        """
        if name is None and self.home is not None:
            detail = Message(
                "backup.needs_member", "must be given (--as) with the phrase of a space"
            )
            raise InvalidError("member", detail)
        return setup.new_device(entropy, name)

    def from_store(
        self, backup: Connection, identity: Identity, sponsor: Identity | None = None
    ) -> RestoredSpace:
        """Restore or verify the open backup of one store."""
        found, folder = FoundAttachments(), self.scratch / secrets.token_hex(8)
        make_private(folder)
        try:
            with (
                setup.restored_store(backup, folder, self.key, identity) as database,
                store_errors(),
            ):
                store, is_copied = database.writer, self.home is not None
                if not is_copied and integrity_faults(store):
                    raise DamagedError(NOT_A_BACKUP)
                beside = folders_beside(self.file)
                take_attachments(
                    database,
                    self.file,
                    self.archive,
                    beside,
                    found,
                    is_copied=is_copied,
                )
                with store:
                    write_sponsor(store, sponsor)
                held, paused = setup.load_secrets(store), setup.paused_parts(store)
                query = f"SELECT count(*) FROM node WHERE state = {VISIBLE}"
                nodes = int(store.execute(query).get)
            space = format_id(held.keys.space_id)
            if self.home is not None:
                _install_space(folder, self.home / SPACES_NAME / space)
        finally:
            shutil.rmtree(folder, ignore_errors=True)
        paused = [each.in_space(space) for each in paused]
        return RestoredSpace(space, held.identity.person_name, paused, found, nodes)


@contextmanager
def unpacked(member: IO[bytes], folder: Path) -> Iterator[Path]:
    """Yield a member of a tar file as a file in a folder."""
    path = folder / BACKUP_NAME
    try:
        member.seek(0)
        with open(path, "wb", opener=platform.open_file) as copy:
            shutil.copyfileobj(member, copy)
        yield path
    finally:
        path.unlink(missing_ok=True)


def _set_aside(home: Path, space: str) -> None:
    place = home / SPACES_NAME / space
    with suppress(FileNotFoundError):
        place.rename(place.with_name(f"{space}-before-restore-{secrets.token_hex(4)}"))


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
