"""Gives a home the complete store of a new device, in place of an empty one if needed.

The store of the new device is complete on the disk, in a folder of its own, before an
inviter is told so. From the moment when this folder is renamed to `joined`, the new
device is the home's device. If a crash interrupts what follows, the next start finishes
it.

unfinished   being made; a crash leaves it to be deleted
joined       complete; its files replace those in the home
former/ID    the store of the device ID, which joined anew: what was written on it is
             still to be carried over
former/files attachments that no key of this home opens
before-upgrade/N
             the store that an upgraded one has replaced
"""

from collections.abc import Mapping, Sequence
from itertools import count
from pathlib import Path

from crdt.confidential import Confidential
from crdt.ids import DeviceId, format_id, parse_id
from crdt.keys.identity import Identity
from crdt.roster.statement import Statement
from crdt.store.database import Connection, Database
from crdt.store.newcomers import write_awaits_member
from crdt.store.private_files import write_private
from crdt.store.settings import (
    ALL_CARRIED,
    TransferFolder,
    write_carried,
    write_files_key,
    write_folders,
)
from crdt.store.space_state import LocalSpaces, write_local_spaces, write_sponsor
from crdt.store.sqlite_errors import store_errors
from crdt.store.statements import write_statements
from crdt.store.store_files import CHECK_NAME, DATABASE_NAME, MARK_NAME
from daemon.core.home.device_setup import DeviceSetup, write_setup
from daemon.core.home.home import (
    BEFORE_UPGRADE_NAME,
    FORMER_NAME,
    JOINED_NAME,
    UNFINISHED_NAME,
)
from daemon.core.home.setup import Secrets, store_secrets
from fractality_client import platform


class FormerStore(Confidential, frozen=True):
    """The data that a rejoining device inherits from the home's previous device."""

    device: DeviceId
    shard_secret: bytes
    """Identifies the graph: equal in all its stores, even separately upgraded ones."""
    files_key: bytes | None
    """The key of the attachments in the home, None if there are none."""
    carried: Mapping[DeviceId, int]
    """The number of the next document to copy from each earlier device of the home."""
    setup: DeviceSetup


class NewDevice(Confidential, frozen=True):
    """The initial data of a new device's store."""

    held: Secrets
    statements: Sequence[Statement]
    """The accepted statements of the roster, the device's own addition among them."""
    addresses: Sequence[tuple[DeviceId, str]]
    """Other devices, each with an address."""
    folders: Sequence[TransferFolder] = ()
    """Transfer folders through which it syncs from the beginning."""
    former: FormerStore | None = None
    """The data inherited in a rejoin; None if an empty device is replaced."""
    sponsor: Identity | None = None
    """In a shared space: the lost device whose key admits the new one."""
    recovery_seed: bytes | None = None
    """In a personal space: decrypts the escrowed keys of shared spaces."""
    is_invited: bool = False
    """In a shared space: whether it joins with a code."""


def write_device(folder: Path, key: bytes, made: NewDevice, now_ms: int) -> None:
    """Write the store of a new device, durably."""
    with Database(folder, key) as database:
        connection = database.writer
        with store_errors(), connection:
            write_statements(connection, made.statements)
            write_folders(connection, made.folders)
            if made.recovery_seed is not None:
                state = LocalSpaces(recovery_seed=made.recovery_seed)
                write_local_spaces(connection, state)
            if made.former is not None:
                _write_former(connection, made.former)
            write_contacts(connection, made, now_ms)
        store_secrets(connection, made.held)
    if made.former is not None:
        (folder / FORMER_NAME).write_text(format_id(made.former.device), "ascii")
    for path in folder.iterdir():
        platform.flush_path(path)
    platform.flush_path(folder)


def write_contacts(connection: Connection, made: NewDevice, now_ms: int) -> None:
    """Store how a new device reaches the others, in the caller's transaction."""
    connection.executemany(
        "INSERT OR REPLACE INTO address (peer, address, last_ms) VALUES (?, ?, ?)",
        [(*each, now_ms) for each in set(made.addresses)],
    )
    if made.sponsor is not None:
        write_sponsor(connection, made.sponsor)
    if made.is_invited:
        write_awaits_member(connection, awaits=True)


def _write_former(connection: Connection, former: FormerStore) -> None:
    write_setup(connection, former.setup)
    if former.files_key is not None:
        write_files_key(connection, former.files_key)
    for device, next_document in former.carried.items():
        write_carried(connection, device, next_document)


def mark_joined(home: Path) -> None:
    """Make the complete device in the folder `unfinished` this home's device."""
    platform.patiently(lambda: (home / UNFINISHED_NAME).replace(home / JOINED_NAME))
    platform.flush_path(home)


def mark_upgraded(home: Path) -> None:
    """Make the complete store in the folder `unfinished` this home's store."""
    folder = home / UNFINISHED_NAME
    free = (n for n in count(1) if not (home / BEFORE_UPGRADE_NAME / str(n)).exists())
    write_private(folder / BEFORE_UPGRADE_NAME, str(next(free)).encode())
    for path in (*folder.iterdir(), folder):
        platform.flush_path(path)
    mark_joined(home)


def install_joined_device(home: Path) -> None:
    """Move the files of a device that joined into the home, if there is one.

    The home must be locked and its store closed.
    """
    folder = home / JOINED_NAME
    for name in (FORMER_NAME, BEFORE_UPGRADE_NAME):
        if (folder / name).exists():
            _set_aside(home, home / name / (folder / name).read_text("ascii"))
            (folder / name).unlink()
            platform.flush_path(folder)
    if (folder / DATABASE_NAME).exists():
        # SQLite would replay the write-ahead log of the old store into the new one.
        for ending in ("-wal", "-shm"):
            (home / f"{DATABASE_NAME}{ending}").unlink(missing_ok=True)
        # The store itself comes last: until then the next start does all this again.
        for path in sorted(folder.iterdir(), key=lambda path: path.suffix == ".db"):
            path.replace(home / path.name)
        platform.flush_path(home)
    if folder.exists():
        folder.rmdir()
        platform.flush_path(home)


def _set_aside(home: Path, folder: Path) -> None:
    """Move the store of a home to a folder of its own."""
    for each in (folder.parent, folder):
        each.mkdir(mode=0o700, exist_ok=True)
    # The store itself comes last: once it is there, the home has none of its files.
    for name in (f"{DATABASE_NAME}-wal", CHECK_NAME, MARK_NAME, DATABASE_NAME):
        if (home / name).exists() and not (folder / DATABASE_NAME).is_file():
            (home / name).replace(folder / name)
    for each in (folder, folder.parent, home):
        platform.flush_path(each)


def former_stores(home: Path) -> list[Path]:
    """Return the store folders of this home's devices from before a rejoin."""
    found = (home / FORMER_NAME).glob(f"*/{DATABASE_NAME}")
    return sorted(path.parent for path in found)


def waiting_stores(home: Path, carried: Mapping[DeviceId, int]) -> list[Path]:
    """Return the folders of previous devices whose notes are not all carried over.

    `carried` has the progress for each device.
    """
    return [
        folder
        for folder in former_stores(home)
        if carried.get(DeviceId(parse_id(folder.name))) != ALL_CARRIED
    ]


def has_joined_device(home: Path) -> bool:
    """Whether there is a device for `install_joined_device`."""
    return (home / JOINED_NAME).is_dir()
