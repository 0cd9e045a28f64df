"""Backs up, restores and distributes a relay: its folder together with its database.

Each job raises a `StoreError` that says what to do, and has changed nothing then.
"""

import errno
import shutil
import tempfile
from collections.abc import AsyncIterator, Iterator
from contextlib import AsyncExitStack, asynccontextmanager, contextmanager
from pathlib import Path
from typing import Final

import msgspec

from crdt.errors import StoreError, StoreInUseError
from crdt.store.private_files import write_private
from fractality_client import platform
from relay.database.connecting import (
    OPEN_SCHEMA,
    PostgresConnection,
    check_server,
    connect,
    database_errors,
    lock,
)
from relay.database.embedded_server import EmbeddedServer
from relay.database.server_programs import server_account, server_programs
from relay.server.relay_home import CODE_FILE, KEYS_FILE, RelayHome
from relay.upkeep import backing_up, distributing, restoring
from relay.upkeep.backup_folder import (
    ARCHIVE,
    CONTENTS_FILE,
    BackupContents,
    checked_contents,
    copy_file,
    damaged,
    new_backup,
)
from relay.upkeep.migrations import dumps
from relay.upkeep.takedown_file import save_takedowns, settle_takedowns

_NO_ROOM: Final = (errno.ENOSPC, errno.EDQUOT, errno.EFBIG)
_RUNS: Final = (
    "The relay is running. Nothing was changed: stop all its processes and workers"
    " first."
)


class RelayPlace(msgspec.Struct, frozen=True):
    """The location of a relay's files and database, as given to `relay run`."""

    folder: Path
    dsn: str | None = None
    """None for the embedded database."""
    programs: Path | None = None


def check_place(place: RelayPlace) -> None:
    """Raise `StoreError` unless a relay of this system account has run at `place`."""
    home = RelayHome(place.folder)
    with _file_errors():
        _check_owner(place.folder)
        if not (place.folder / KEYS_FILE).exists():
            raise StoreError(
                f"No relay has run in {place.folder}. Specify its folder with --folder."
            )
        if place.dsn is None and not (home.database / "data").exists():
            raise StoreError(
                f"The relay in {place.folder} has no database of its own. Give the same"
                " --dsn as to 'fractality relay run'."
            )


async def back_up(place: RelayPlace, target: Path) -> BackupContents:
    """Make the new folder `target` a backup of a relay, which may be running."""
    check_place(place)
    with _file_errors(), new_backup(target) as folder:
        for name in (KEYS_FILE, CODE_FILE):
            if (place.folder / name).exists():
                copy_file(place.folder / name, folder / name)
        async with relay_database(place, is_alone=False) as (connection, dsn):
            archive = place.folder / ARCHIVE
            return await backing_up.back_up(connection, dsn, archive, folder)


async def restore(
    place: RelayPlace, backup: Path, *, may_replace: bool
) -> BackupContents:
    """Restore a backup into a stopped or new relay.

    Takedowns that the folder or the replaced database knows stay in force.
    """
    with _file_errors(), _in_todays_format(backup, place) as folder:
        _check_owner(place.folder)
        contents = checked_contents(folder)
        restoring.check_versions(contents)
        if KEYS_FILE not in contents.files:
            raise damaged(KEYS_FILE)
        keys, own = (folder / KEYS_FILE).read_bytes(), place.folder / KEYS_FILE
        if not may_replace and own.exists() and own.read_bytes() != keys:
            raise _in_the_way(f"{place.folder} has the keys of another relay")
        place.folder.mkdir(mode=0o755, parents=True, exist_ok=True)
        async with relay_database(place, is_alone=True) as (connection, _):
            if not may_replace and await restoring.has_rows(connection):
                raise _in_the_way("The relay's database is not empty")
            await save_takedowns(connection, place.folder)
            await restoring.restore(connection, folder, contents)
            _put_files(folder, contents, place.folder)
            if OPEN_SCHEMA in contents.versions:
                await settle_takedowns(connection, place.folder)
    return contents


async def distribute(dsn: str, *, has_open_circles: bool) -> distributing.Distribution:
    """Distribute the tables of a relay that is stopped, or of a new one."""
    async with relay_database(RelayPlace(Path(), dsn), is_alone=True) as (
        connection,
        _,
    ):
        return await distributing.distribute(
            connection, has_open_circles=has_open_circles
        )


@asynccontextmanager
async def relay_database(
    place: RelayPlace, *, is_alone: bool
) -> AsyncIterator[tuple[PostgresConnection, str]]:
    """Yield a connection and its address; the embedded server runs meanwhile."""
    async with AsyncExitStack() as stack:
        dsn = place.dsn
        if dsn is None:
            server = EmbeddedServer(RelayHome(place.folder).database, place.programs)
            try:
                dsn = await stack.enter_async_context(server)
            except StoreInUseError:
                if is_alone:
                    raise StoreInUseError(_RUNS) from None
                dsn = server.address()
        stack.enter_context(database_errors())
        connection = await connect(dsn)
        stack.push_async_callback(connection.close)
        await check_server(connection)
        if is_alone:
            try:
                await lock(connection)
            except StoreInUseError:
                raise StoreInUseError(_RUNS) from None
        with _file_errors(only_files=True):
            yield connection, dsn


@contextmanager
def _in_todays_format(backup: Path, place: RelayPlace) -> Iterator[Path]:
    """Yield the backup's folder, or a converted copy if `pg_dump` made it."""
    if (backup / CONTENTS_FILE).exists():
        yield backup
        return
    if not (backup / dumps.MAILBOX_DUMP).exists():
        raise StoreError(
            f"{backup} is not a relay backup: it has neither {CONTENTS_FILE} nor"
            f" {dumps.MAILBOX_DUMP}. Nothing was changed."
        )
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        for each in (KEYS_FILE, CODE_FILE):
            if (backup / each).exists():
                copy_file(backup / each, folder / each)
        dumps.convert(backup, _pg_restore(folder, place.programs), folder)
        yield folder


def _pg_restore(empty: Path, programs: Path | None) -> Path:
    """Return the path of the newest `pg_restore`, even without a local server."""
    try:
        return server_programs(empty, server_account(), programs) / "pg_restore"
    except StoreError:
        found = shutil.which("pg_restore", path=programs)
        if found is None:
            raise
        return Path(found)


def _put_files(backup: Path, contents: BackupContents, folder: Path) -> None:
    for name in contents.files:
        if name in {KEYS_FILE, CODE_FILE}:
            write_private(folder / name, (backup / name).read_bytes())
        elif name.startswith(f"{ARCHIVE}/"):
            unfinished = (folder / name).with_suffix(".unfinished")
            unfinished.unlink(missing_ok=True)
            copy_file(backup / name, unfinished)
            unfinished.replace(folder / name)


def _check_owner(folder: Path) -> None:
    """Refuse any account but the folder's owner, even root: the relay could not use the
    files that it would write.
    """
    if folder.exists() and folder.stat().st_uid != platform.user_id():
        raise StoreError(
            f"{folder} belongs to another account. Nothing was changed: run this as"
            " the account of the relay, for example by  sudo -u fractality-relay"
        )


def _in_the_way(what: str) -> StoreError:
    return StoreError(
        f"{what}. Nothing was changed: add --replace to put the backup in its place."
    )


@contextmanager
def _file_errors(*, only_files: bool = False) -> Iterator[None]:
    """Name the file in I/O errors; with `only_files`, let connection errors through."""
    try:
        yield
    except OSError as error:
        if only_files and error.filename is None and error.errno not in _NO_ROOM:
            raise
        what = error.filename or "A file of the backup"
        raise StoreError(f"{what} cannot be used: {error.strerror}.") from error
