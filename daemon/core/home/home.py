"""The home: the folder that holds everything of one device. Its files and its lock.

store.db, -wal, -shm   the encrypted store        crdt.store.database
files                  attachments, sealed       daemon.attachments
streams-N.archive      old histories, sealed      crdt.read_model.stream_archive
store.check, store.mark, store-key.json, store-key.sealed, store.key
                       open and guard the store   crdt.store
config.toml            settings that the person may write
token                  gives programs access to the API, mode 0600
ports.json             the ports that were taken in place of the default ones
run.json               port and process of the running daemon
sessions.json          hashes of the browsers' tokens, for a locked daemon
open.html              leads a browser to the page, with a code that works once
programs               the tokens of programs, one file for each, mode 0600
.gitignore             keeps the home out of any git repository around it
service.log, service.json
                       log and state of a service without systemd
failure.html           tells a browser why the daemon did not start
launch.lock            held while a command starts or stops the daemon
lock                   held while a process uses the home
backup, backup.unfinished
                       the backup that is being made
given-backup           a backup that the browser sent, until a device is made from it
backed-up              its time is that of the last complete backup
automatic-backups      daily backups, unless they are beside the home
last-automatic-backup  names the device of the automatic backups
phrase.sealed          a copy of the recovery phrase, until the person confirms it
damage-found           a backup found the store damaged; the next start checks it
damaged/N              a damaged store that a backup has replaced
resume-due             the next start resumes what that restore has paused
unfinished             the store of a new device that is being made
joined                 the complete store of a device that joined; replaces the store
spaces/ID              a shared space: a small home   daemon.spaces
before-upgrade         the store as it was before each upgrade
"""

import hmac
import logging
import os
import re
import secrets
import shutil
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Final

import msgspec

from crdt.errors import InvalidError, KeyUnavailableError, StoreInUseError
from crdt.store.private_files import read_small, write_private
from crdt.store.store_files import DATABASE_NAME
from fractality_client import platform
from fractality_client.messages import Message

CONFIG_NAME: Final = "config.toml"
TOKEN_NAME: Final = "token"  # noqa: S105  # the name of its file
RUN_NAME: Final = "run.json"
SESSIONS_NAME: Final = "sessions.json"
OPEN_NAME: Final = "open.html"
PROGRAMS_NAME: Final = "programs"
LOCK_NAME: Final = "lock"
NTFY_QUOTA_NAME: Final = "ntfy-quota.json"
UNFINISHED_NAME: Final = "unfinished"
JOINED_NAME: Final = "joined"
FORMER_NAME: Final = "former"
BEFORE_UPGRADE_NAME: Final = "before-upgrade"
BACKUP_NAME: Final = "backup"
GIVEN_BACKUP_NAME: Final = "given-backup"
FILES_NAME: Final = "files"
CHUNK_PREFIX: Final = "chunk-"
"""Begins the names of the chunks that attachments in `FILES_NAME` share."""
BACKED_UP_NAME: Final = "backed-up"
AUTOMATIC_NAME: Final = "automatic-backups"
LAST_AUTOMATIC_NAME: Final = "last-automatic-backup"
PHRASE_NAME: Final = "phrase.sealed"
DAMAGED_NAME: Final = "damaged"
DAMAGE_FOUND_NAME: Final = "damage-found"
RESUME_NAME: Final = "resume-due"
IGNORE_NAME: Final = ".gitignore"
_TOKEN_BYTES: Final = 32
_TOKEN: Final = re.compile(rb"[A-Za-z0-9_-]{43}")
"""The form of a token: `_TOKEN_BYTES` in base64url."""
_PROGRAM: Final = re.compile(r"[a-z0-9][a-z0-9-]{0,31}")
logger = logging.getLogger(__name__)


class RunRecord(msgspec.Struct, frozen=True):
    """The content of `run.json`: where a running daemon listens."""

    pid: int
    port: int
    peer_port: int
    url: str


def has_store(home: Path) -> bool:
    """Whether the home has a device, or one that joined and is not installed yet."""
    places = (home, home / JOINED_NAME)
    return any((place / DATABASE_NAME).exists() for place in places)


def is_default_home(home: Path) -> bool:
    """Whether a home is the user's usual one. Any other may be a throwaway."""
    return home.absolute() == platform.default_home(os.environ)


def automatic_folder(home: Path) -> Path:
    """Return the folder for automatic backups: beside the usual home, else inside.

    So a throwaway home, a container and the system service write nothing outside.
    """
    beside = Path(f"{os.path.abspath(home)}-{AUTOMATIC_NAME}")
    is_beside = is_default_home(home) or os.path.isdir(beside)
    return beside if is_beside else home.absolute() / AUTOMATIC_NAME


def make_private(home: Path) -> None:
    """Create a home that only its owner can enter; an existing one is not changed."""
    platform.make_private_folder(home)


@contextmanager
def unfinished_folder(home: Path) -> Iterator[Path]:
    """Yield an empty folder for a new device; what is in it at the end is deleted."""
    folder = home / UNFINISHED_NAME
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(mode=0o700)
    try:
        yield folder
    finally:
        shutil.rmtree(folder, ignore_errors=True)


def hide_from_git(home: Path) -> None:
    """Let git ignore a home, so that nobody publishes it with the folder around it."""
    if not (home / IGNORE_NAME).exists():
        write_private(home / IGNORE_NAME, b"*\n")


@contextmanager
def locked(home: Path) -> Iterator[None]:
    """Lock the home for this process, or raise `StoreInUseError` at once."""
    descriptor = platform.open_file(home / LOCK_NAME, os.O_RDWR | os.O_CREAT)
    try:
        try:
            platform.lock(descriptor)
        except BlockingIOError:
            message = (
                f"Another process uses the home {home}: a daemon is running there."
                " Nothing was changed; 'fractality status' shows it."
            )
            raise StoreInUseError(message) from None
        yield
    finally:
        # The system releases the lock with the descriptor, also after a crash.
        os.close(descriptor)


def home_token_check(home: Path) -> Callable[[str], bool]:
    """Return a function that checks whether a string is the home's API token."""
    token = api_token(home).encode()
    return lambda given: hmac.compare_digest(given.encode(errors="replace"), token)


def api_token(home: Path) -> str:
    """Return the token of the API.

    If there is none, or if it is damaged or others could read it, a new one is made.
    """
    path = home / TOKEN_NAME
    if path.exists():
        try:
            return read_token(home)
        except KeyUnavailableError:
            logger.warning(
                "The file %s was damaged, or readable by other users. A new token was"
                " created; programs that have the old one must read the file again.",
                path,
            )
    token = secrets.token_urlsafe(_TOKEN_BYTES)
    write_private(path, token.encode())
    return token


def read_token(home: Path) -> str:
    """Return the token in the home.

    Raises `KeyUnavailableError` if it is absent or damaged, or if others can read it.
    """
    path = home / TOKEN_NAME
    token = read_small(path, is_secret=True).strip()
    # An empty token would let everybody in, and a short one could be guessed.
    if _TOKEN.fullmatch(token) is None:
        message = f"{path} is damaged: it does not contain a whole token."
        raise KeyUnavailableError(message)
    return token.decode()


def keep_program_token(home: Path, name: str, token: str) -> Path:
    """Write the token of a program to a file that only its owner may read."""
    path = _program_path(home, name)
    path.parent.mkdir(mode=0o700, exist_ok=True)
    write_private(path, token.encode())
    return path


def forget_program_token(home: Path, name: str) -> None:
    """Delete the file with the token of a program, if there is one."""
    _program_path(home, name).unlink(missing_ok=True)


def _program_path(home: Path, name: str) -> Path:
    if _PROGRAM.fullmatch(name) is None:
        detail = Message(
            "program.invalid_name",
            "must have lower-case letters, digits and '-' only, at most 32",
        )
        raise InvalidError("name", detail)
    return home / PROGRAMS_NAME / name


@contextmanager
def run_record_kept(home: Path, record: RunRecord) -> Iterator[None]:
    """Keep `run.json` in the home while the daemon listens."""
    hide_from_git(home)
    path = home / RUN_NAME
    # After a power cut it is wrong in any case.
    write_private(path, msgspec.json.encode(record), is_flushed=False)
    try:
        yield
    finally:
        platform.patiently(lambda: path.unlink(missing_ok=True))
