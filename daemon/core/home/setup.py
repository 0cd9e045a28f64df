"""Sets up a home: for a new person and device, or for a new device from a backup."""

import os
import secrets
import socket
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final, Self

import msgspec

from consensus.embedding.published_models import GRANITE
from crdt.confidential import Confidential
from crdt.errors import (
    ConflictError,
    DamagedError,
    KeyUnavailableError,
)
from crdt.ids import format_id
from crdt.keys.crypto import KEY_BYTES
from crdt.keys.identity import (
    DEVICE_RANDOMNESS_BYTES,
    Identity,
    decode_identity,
    encode_identity,
    new_identity,
)
from crdt.keys.phrase import ENTROPY_BYTES, new_phrase, parse_phrase
from crdt.keys.space_keys import (
    SpaceKeys,
    decode_space_keys,
    encode_space_keys,
    new_space_keys,
)
from crdt.read_model.stream_archive import unpack_backup
from crdt.replica.backup import open_by_phrase, read_record
from crdt.store.database import Connection, Database
from crdt.store.key_sources import (
    KeySource,
    StoreKey,
    create_store_key,
    find_store_key,
    has_store_key,
)
from crdt.store.schema_versions import is_legacy
from crdt.store.sealed_store_key import seal_store_key
from crdt.store.settings import is_of_shared_space, read_folders, read_schedule
from crdt.store.sources.notes_folders import read_notes_folders
from crdt.store.sqlite_errors import store_errors
from crdt.store.store_files import DATABASE_NAME
from crdt.store.unconfirmed_phrase import write_unconfirmed_phrase
from daemon.core.home.config import speaks_english, write_model
from daemon.core.home.home import (
    CONFIG_NAME,
    FILES_NAME,
    has_store,
    hide_from_git,
    locked,
    make_private,
    unfinished_folder,
)
from daemon.core.home.machine_home import provide_credential, read_credential
from daemon.core.home.paused_parts import PausedPart, paused_part
from fractality_client import platform
from fractality_client.messages import Message

if TYPE_CHECKING:
    from crdt.store.migrations.legacy_store import LegacyStore

AskPassphrase = Callable[[], str]
OF_SHARED_SPACE: Final = Message(
    "backup.of_shared_space",
    "This is the backup of a shared space, which cannot become your"
    " personal one. Nothing was changed. Set up this device first, then"
    " run: fractality space restore FILE --as MEMBER",
)


class InitResult(Confidential, frozen=True):
    """A device that has just been made."""

    words: str
    """The person's 24 words; empty if they were given, not made."""
    person: str
    device: str
    key_source: KeySource
    paused: Sequence[PausedPart] = ()

    @classmethod
    def of(
        cls,
        words: str,
        identity: Identity,
        source: KeySource,
        paused: Sequence[PausedPart] = (),
    ) -> Self:
        """Describe a new device; `words` is empty if the person supplied the phrase."""
        person, device = format_id(identity.person), format_id(identity.device)
        return cls(words, person, device, source, paused)


class Secrets(msgspec.Struct, frozen=True):
    """The identity and keys of this device, as the store keeps them."""

    identity: Identity
    keys: SpaceKeys


def initialise(
    home: Path,
    name: str | None,
    key_source: KeySource | None,
    ask_passphrase: AskPassphrase | None,
    *,
    words: str | None = None,
    keeps_words: bool = False,
    environment: Mapping[str, str] = os.environ,
) -> InitResult:
    """Make a new person and their first device in `home`.

    `words` are those that the person has written down already; without them, new ones
    are made. Raises `ConflictError` if there is a device already, or the error that
    prevented the store. After an error a second try works: nothing unfinished is left.
    With `keeps_words`, the store holds them until the person confirms them.
    """
    entropy = parse_phrase(words or new_words())
    identity = new_device(entropy, name)
    keys = new_space_keys(secrets.token_bytes(KEY_BYTES))
    make_private(home)
    with locked(home):
        refuse_existing(home)
        key = new_home_key(home, key_source, ask_passphrase, environment)
        with _moved_on_success(home) as folder, Database(folder, key.key) as database:
            store_secrets(database.writer, Secrets(identity, keys))
            if keeps_words:
                with store_errors():
                    write_unconfirmed_phrase(database.writer, new_phrase(entropy))
            if identity.enrolment is not None:
                seal_store_key(folder, key.key, identity.enrolment.recovery_key)
        hide_from_git(home)
        choose_model(home, environment)
    return InitResult.of(new_phrase(entropy), identity, key.source)


def choose_model(home: Path, environment: Mapping[str, str]) -> None:
    """Choose the embedding model of a new home.

    It is `GRANITE` unless the system language is English. A home that
    already has settings keeps them.
    """
    if not speaks_english(environment) and not (home / CONFIG_NAME).exists():
        write_model(home, GRANITE.name)


def new_words() -> str:
    """Generate a new recovery phrase."""
    return new_phrase(secrets.token_bytes(ENTROPY_BYTES))


def restore(
    home: Path,
    file: Path,
    words: str,
    *,
    name: str | None,
    key_source: KeySource | None,
    ask_passphrase: AskPassphrase | None,
    environment: Mapping[str, str] = os.environ,
    complete: Callable[[Database, bytes], None] = lambda _store, _key: None,
    key: StoreKey | None = None,
) -> InitResult:
    """Make a new device in `home` from the backup of a store, for the same person.

    `words` are the person's 24 words. Before anything is written, it raises
    `InvalidError` if they are no recovery phrase, `WrongKeyError` if they are another
    person's, and `DamagedError` if the backup is damaged. A later failure leaves a home
    without a store. `complete` may add to the new store before it is in the home.
    `key` is the home's store key, if it has one that is open already.
    """
    identity = new_device(entropy := parse_phrase(words), name)
    with open_by_phrase(file, entropy, identity) as backup:
        if is_shared_backup(backup):  # else private notes would reach all its members
            raise ConflictError(OF_SHARED_SPACE)
        make_private(home)
        with locked(home):
            refuse_existing(home)
            key = key or new_home_key(home, key_source, ask_passphrase, environment)
            with (
                _moved_on_success(home) as folder,
                restored_store(backup, folder, key.key, identity) as database,
            ):
                complete(database, key.key)
                paused = paused_parts(database.writer)
            hide_from_git(home)
            choose_model(home, environment)
    return InitResult.of("", identity, key.source, paused)


def is_shared_backup(backup: Connection) -> bool:
    """Whether an open backup is that of a shared space."""
    with store_errors():
        return not is_legacy(backup) and is_of_shared_space(backup)


@contextmanager
def restored_store(
    backup: Connection, folder: Path, key: bytes, identity: Identity
) -> Iterator[Database]:
    """Make the store of a new device in an empty folder, and yield it open."""
    # These load Yjs, which the other commands here do not wait for.
    from crdt.replica.restore import create_store_from_backup, pause_outside
    from crdt.store.migrations.legacy_store import LegacyStore

    legacy = LegacyStore(backup) if is_legacy(backup) else None
    person = legacy.origin()[0] if legacy else read_record(backup).person_name
    identity = msgspec.structs.replace(identity, person_name=person)
    if legacy is None:
        create_store_from_backup(backup, folder, key, identity)
    else:
        write_converted(legacy, folder, key, identity)
        unpack_backup(backup, folder)
    with Database(folder, key) as database:
        pause_outside(database.writer)
        yield database


def paused_parts(restored: Connection) -> list[PausedPart]:
    """Return the paused parts of a restored store, in the best order to resume them."""
    with store_errors():
        notes, schedule = read_notes_folders(restored).values(), read_schedule(restored)
        return [
            paused_part("sync"),
            *(paused_part("shared_folder", e.path) for e in read_folders(restored)),
            *(paused_part("notes_folder", each.path) for each in notes),
            *([paused_part("backup_schedule", schedule.path)] if schedule else ()),
        ]


def write_converted(
    legacy: LegacyStore, folder: Path, key: bytes, identity: Identity
) -> None:
    """Convert a legacy store into a store of the current format in `folder`."""
    from crdt.replica.migrations.upgrading import convert_legacy

    now_ms = time.time_ns() // 1_000_000
    convert_legacy(
        legacy, folder, key, identity, randomness=secrets.token_bytes, now_ms=now_ms
    )


def open_key(
    home: Path,
    ask_passphrase: AskPassphrase | None,
    *,
    environment: Mapping[str, str] = os.environ,
) -> StoreKey:
    """Return the key of an existing home.

    Raises `KeyUnavailableError` if it cannot be found or opened.
    """
    if not has_store_key(home):
        message = (
            f"The home {home} has a store but no record of its key (store-key.json)."
            " Nothing was changed: put that file back, or restore a backup."
        )
        raise KeyUnavailableError(message)
    credential = partial(read_credential, home)
    return find_store_key(home, environment, ask_passphrase, read_credential=credential)


def store_secrets(connection: Connection, held: Secrets) -> None:
    """Write the identity and keys of this device, in a transaction of its own."""
    with store_errors(), connection:
        connection.executemany(
            "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
            (
                ("identity", encode_identity(held.identity)),
                ("space_keys", encode_space_keys(held.keys)),
            ),
        )


def load_secrets(connection: Connection) -> Secrets:
    """Return the identity and keys of this device, or raise `DamagedError`."""
    with store_errors():
        found: list[tuple[Any, ...]] = connection.execute(
            "SELECT name, value FROM setting WHERE name IN ('identity', 'space_keys')"
        ).fetchall()
    rows = dict(found)
    if len(rows) != 2:
        message = (
            "The store does not say which device it belongs to: its creation was"
            " interrupted. If nothing was written yet, remove the home and start"
            " again."
        )
        raise DamagedError(message)
    identity = decode_identity(rows["identity"])
    return Secrets(identity, decode_space_keys(rows["space_keys"]))


def new_device(entropy: bytes, name: str | None) -> Identity:
    """Return a new device of the person with this entropy, named like the machine."""
    logins = map(os.environ.get, ("USER", "LOGNAME", "USERNAME"))
    login = next(filter(None, logins), "me")
    return new_identity(
        entropy,
        secrets.token_bytes(DEVICE_RANDOMNESS_BYTES),
        person_name=login,
        device_name=name or machine_name(),
    )


def machine_name() -> str:
    """Return the name of this machine, which a device gets if it is given none."""
    return socket.gethostname() or "device"


def new_home_key(
    home: Path,
    source: KeySource | None,
    ask_passphrase: AskPassphrase | None,
    environment: Mapping[str, str],
) -> StoreKey:
    """Return a new key for a home without a store, or reuse a failed attempt's key."""
    if has_store_key(home):
        return open_key(home, ask_passphrase, environment=environment)
    if source is None and provide_credential(home, secrets.token_bytes(KEY_BYTES)):
        source = "systemd-credential"
    return create_store_key(
        home,
        environment,
        ask_passphrase if source == "passphrase" else None,
        secrets.token_bytes,
        preference=source,
        read_credential=partial(read_credential, home),
    )


@contextmanager
def _moved_on_success(home: Path) -> Iterator[Path]:
    """Yield a folder; its files move into the home if the block ends without error."""
    with unfinished_folder(home) as folder:
        yield folder
        if (files := folder / FILES_NAME).exists():
            # One by one: the person may have put attachments into the home already.
            (home / FILES_NAME).mkdir(mode=0o700, exist_ok=True)
            for path in list(files.iterdir()):
                path.replace(home / FILES_NAME / path.name)
            platform.flush_path(home / FILES_NAME)
            files.rmdir()
        for path in folder.iterdir():
            platform.flush_path(path)
        # The store itself comes last: with it the home has a device.
        for path in sorted(folder.iterdir(), key=lambda path: path.suffix == ".db"):
            path.replace(home / path.name)
        platform.flush_path(home)


def refuse_existing(home: Path) -> None:
    """Raise `ConflictError` if the home has a store, or leftover files of one."""
    if has_store(home):
        message = f"There is a device in {home} already; nothing was changed."
        raise ConflictError(message)
    if (home / f"{DATABASE_NAME}-wal").exists():
        # SQLite would replay it as the write-ahead log of the new store.
        message = (
            f"{home} contains {DATABASE_NAME}-wal, the write-ahead log of a store"
            " whose other files are missing; nothing was changed. Put them back, or"
            " use another home."
        )
        raise ConflictError(message)
