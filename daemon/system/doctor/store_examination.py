"""Checks the store for `doctor`, also while a daemon has it open.

Rule: the store is only read. It is neither changed nor locked.
"""

from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path
from typing import Final

from crdt.errors import (
    DamagedError,
    DiskFullError,
    KeyGoneError,
    NotAskableError,
    StoreError,
)
from crdt.read_model.stream_archive import archive_files, read_streams
from crdt.read_model.text_search.file_texts import file_problems
from crdt.store.database import Connection, connect
from crdt.store.key_sources import KEY_FILE_NAME, KeySource, StoreKey
from crdt.store.schema_versions import is_legacy, newest_schema
from crdt.store.sealed_store_key import has_sealed_key
from crdt.store.settings import read_carried
from crdt.store.sqlite_errors import store_errors
from crdt.store.store_files import (
    CHECK_NAME,
    DATABASE_NAME,
    commit_number,
    integrity_faults,
    marked_commit,
    verify_commits,
    verify_store,
)
from daemon.core.home.home import has_store
from daemon.core.home.home_exchange import former_stores, waiting_stores
from daemon.core.home.migrations.upgrade import announcement
from daemon.core.home.setup import load_secrets
from daemon.system.finding import CheckFailedError, Finding, check

RESTORE: Final = (
    "Stop Fractality, and run 'fractality restore' for the automatic backup. Or keep"
    " this home as it is and restore a backup into a new one:"
    " fractality --home NEW restore FILE"
)
_KEY: Final = (
    "Put the key back in its original location. If it is lost, restore a backup into"
    " a new home: fractality --home NEW restore FILE"
)
_BY_PHRASE: Final = (
    "open the home with your recovery phrase: fractality passphrase --reset"
)
_UPGRADE: Final = "Install the newest version of this program."
_ARCHIVE: Final = (
    "Restore the file from a copy of the home. Without it, only old history is"
    " missing; everything else works."
)
_FORMER: Final = (
    "Restore the folder 'former' from a copy of the home. Without it, the last"
    " changes made before this device rejoined are missing. The daemon retries every"
    " hour, and deletes nothing in that folder."
)
_FILES_SHOWN: Final = 20
_FAULTS_SHOWN: Final = 3
_KEPT: Final[dict[KeySource, str]] = {
    "systemd-credential": "stored by systemd, which passes it to the service",
    "keyring": "stored in the keyring of this login session",
    "passphrase": "protected by a passphrase",
    "key-file": (
        f"stored in {KEY_FILE_NAME} beside the store: anyone who can copy this home"
        " can read it; a keyring or a passphrase is safer"
    ),
}


def examine_store(home: Path, find_key: Callable[[], StoreKey]) -> Iterator[Finding]:
    """Check the key, the store, its pages, its last writes and its archive."""
    if not has_store(home):
        fix = "Create one: fractality init; or restore one: fractality restore FILE"
        yield Finding(ok=False, title="device", detail="there is none yet", fix=fix)
        return
    try:
        key = find_key()
        verify_store(home, key.key)
    except StoreError as error:
        fix = _key_fix(home, error)
        yield Finding(ok=False, title="store key", detail=str(error), fix=fix)
        return
    yield Finding(ok=True, title="store key", detail=_KEPT[key.source])
    yield from examine_file(home, key.key)


def _key_fix(home: Path, error: StoreError) -> str:
    if isinstance(error, DamagedError):
        return RESTORE
    if isinstance(error, NotAskableError):
        return "Run it in a terminal: fractality doctor"
    if not (has_sealed_key(home) and (home / CHECK_NAME).exists()):
        return _KEY
    if isinstance(error, KeyGoneError):
        return f"Quit Fractality, and {_BY_PHRASE} --keyring"
    return f"Put the key back in its original location. If it is lost, {_BY_PHRASE}"


def examine_file(home: Path, key: bytes) -> Iterator[Finding]:
    """Check a store whose key is known to be right."""
    # Read this before the store is opened: later commits must not count as missing.
    marked = marked_commit(home)
    try:
        with store_errors(home):
            connection = connect(home / DATABASE_NAME, key, is_read_only=True)
    except DiskFullError:
        detail = "it cannot be opened, because its disk is full"
        yield Finding(ok=False, title="store", detail=detail, fix="Free some space.")
        return
    except StoreError as error:
        yield Finding(ok=False, title="store", detail=str(error), fix=RESTORE)
        return
    with closing(connection):
        if _is_legacy(connection):
            yield check("store", lambda: _legacy(connection, home), RESTORE)
            yield check("pages", lambda: _pages(connection), RESTORE)
            return
        schema = check("store", lambda: _schema(connection), _UPGRADE)
        yield schema
        if schema.ok:
            yield check("device", lambda: _device(connection), RESTORE)
            yield check("pages", lambda: _pages(connection), RESTORE)
            yield check("writes", lambda: _writes(connection, marked), RESTORE)
            yield check("archive", lambda: _archive(connection, home), _ARCHIVE)
            yield from _unsearched_files(connection)
            if former_stores(home):
                yield check(
                    "former device", lambda: _former(connection, home, key), _FORMER
                )


def _unsearched_files(connection: Connection) -> Iterator[Finding]:
    """Report the attachments whose text is not indexed; this is not a failure."""
    try:
        with store_errors():
            has_table = connection.table_exists(None, "file_text")
            problems = file_problems(connection) if has_table else []
    except StoreError:
        return  # the check of the pages says what is wrong
    if problems:
        named = ", ".join(
            f"{key} ({problem})" for key, problem in problems[:_FILES_SHOWN]
        )
        more = ", ..." if len(problems) > _FILES_SHOWN else ""
        detail = f"{len(problems)} not searched, or only in part: {named}{more}"
        yield Finding(ok=True, title="attachments", detail=detail)


def _is_legacy(connection: Connection) -> bool:
    try:
        with store_errors():
            return is_legacy(connection)
    except StoreError:
        return False  # the next check says what is wrong


def _legacy(connection: Connection, home: Path) -> str:
    from crdt.store.migrations.legacy_store import LegacyStore

    with store_errors():
        return announcement(home, LegacyStore(connection).left_behind(), " ")


def _schema(connection: Connection) -> str:
    with store_errors():
        version = connection.pragma("user_version")
        ((library,),) = connection.execute("SELECT sqlite_version()").fetchall()
    newest = newest_schema()
    if version > newest:
        raise CheckFailedError(
            f"has version {version}; this program supports up to {newest}"
        )
    later = "" if version == newest else f"; the next start migrates it to {newest}"
    return f"opens, schema version {version}{later}, SQLite {library}"


def _device(connection: Connection) -> str:
    held = load_secrets(connection)
    return f"{held.identity.device_name} of {held.identity.person_name}"


def _pages(connection: Connection) -> str:
    faults = integrity_faults(connection)
    if faults:
        more = len(faults) - _FAULTS_SHOWN
        shown = "; ".join(faults[:_FAULTS_SHOWN])
        raise CheckFailedError(shown + (f"; and {more} more" if more > 0 else ""))
    return f"all {connection.pragma('page_count'):,} are intact"


def _writes(connection: Connection, marked: int) -> str:
    verify_commits(connection, marked)
    with store_errors():
        return f"all {commit_number(connection):,} acknowledged writes are present"


def _archive(connection: Connection, home: Path) -> str:
    if connection.pragma("user_version") != newest_schema():
        return "checked once the store has the newest version"
    with store_errors():
        found = archive_files(connection)
        for part in found:
            read_streams(connection, home, part)
    return f"all {len(found):,} files of old history are intact"


def _former(connection: Connection, home: Path, key: bytes) -> str:
    """Describe the status of the stores left over from a rejoin."""
    with store_errors():
        waiting = waiting_stores(home, read_carried(connection))
    for folder in waiting:
        verify_store(folder, key)
        with store_errors():
            former = connect(folder / DATABASE_NAME, key, is_read_only=True)
        with closing(former):
            _pages(former)
    if waiting:
        return (
            "changes made before this device rejoined will be added once it is in"
            " sync with another device"
        )
    return (
        "all changes made before this device rejoined are present; the old store is"
        " deleted after 30 days"
    )
