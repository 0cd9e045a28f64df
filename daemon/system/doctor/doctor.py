"""Diagnoses a home and its machine, and says how to fix what is wrong.

Rule: `examine` changes nothing, shows no secret and works while a daemon runs.
`rebuild` is the only repair, and no daemon may run then.
"""

import os
import shutil
import subprocess
import sys
from collections.abc import Iterator, Mapping
from getpass import getpass
from importlib.metadata import version
from pathlib import Path
from platform import python_version
from typing import TYPE_CHECKING, Final

from consensus.embedding.model_folder import find_model
from crdt.errors import ConflictError, NotFoundError, StoreInUseError
from crdt.store.database import Database
from crdt.store.key_sources import AskPassphrase, StoreKey
from crdt.store.store_files import verify_store
from daemon.client import DaemonAbsentError, connect
from daemon.core.home.config import Config, load_config
from daemon.core.home.home import (
    CONFIG_NAME,
    FILES_NAME,
    FORMER_NAME,
    TOKEN_NAME,
    has_store,
    locked,
    read_token,
)
from daemon.core.home.home_exchange import install_joined_device
from daemon.core.home.machine_home import SYSTEM_HOME
from daemon.core.home.migrations.upgrade import upgrade_home
from daemon.core.home.ports import KeptPorts
from daemon.core.home.setup import load_secrets, open_key
from daemon.core.installation import install_command
from daemon.system.backups.backups import backup_age
from daemon.system.doctor.space_examination import examine_spaces, stored_spaces
from daemon.system.doctor.store_examination import examine_store
from daemon.system.finding import CheckFailedError, Finding, check
from daemon.system.system_service import service
from daemon.system.system_service.manager import ServiceError, ServiceManager
from fractality_client import platform
from fractality_client.spaces import chosen_space, folder_of_space

if TYPE_CHECKING:  # 'fractality doctor' does not wait for Yjs and numpy
    from crdt.store.journal import Totals


LEAST_FREE_BYTES: Final = 1 << 30
_ANSWER_SECONDS: Final = 5.0
_MIB: Final = 1 << 20
_UNKNOWN: Final = (
    "If you have a backup of the store that they belong to, restore it into a new"
    " home, and move them to its folder 'files'. Otherwise they cannot be decrypted:"
    " delete them."
)


def examine(
    home: Path,
    *,
    environment: Mapping[str, str] = os.environ,
    manager: ServiceManager | None = None,
) -> list[Finding]:
    """Return the result of each check, with a fix if it failed."""
    return list(_examine(home, environment, manager))


def examine_space(
    home: Path, space: str, *, environment: Mapping[str, str] = os.environ
) -> list[Finding]:
    """Return the results for one shared space, given by its name or id."""
    _require_device(home)
    key = open_key(home, _passphrase_prompt(), environment=environment)
    verify_store(home, key.key)
    return list(examine_spaces(home, key.key, space))


def _require_device(home: Path) -> None:
    if not has_store(home):
        raise NotFoundError(f"There is no device in {home}; nothing was changed.")


def rebuild(
    home: Path, *, space: str | None = None, environment: Mapping[str, str] = os.environ
) -> Totals:
    """Build the read model (lists, text search, counts, digest) anew from the shards.

    `space` is the name or id of a shared space. Returns the new counts. Raises
    `NotFoundError` if there is no device, and `StoreInUseError` while a daemon runs;
    then nothing is changed.
    """
    from crdt.replica.rebuild import rebuild as rebuild_read_model

    _require_device(home)
    with locked(home):
        install_joined_device(home)
        key = open_key(home, _passphrase_prompt(), environment=environment)
        folder = home
        if space is not None:
            chosen = chosen_space(stored_spaces(home, key.key), space)
            folder = folder_of_space(home, chosen.id)
            install_joined_device(folder)
            _require_device(folder)
        upgrade_home(folder, key.key)
        with Database(folder, key.key) as database:
            held = load_secrets(database.writer)
            return rebuild_read_model(database, held.identity, held.keys)


def _examine(
    home: Path, environment: Mapping[str, str], manager: ServiceManager | None
) -> Iterator[Finding]:
    yield check("program", _program, f"Reinstall it: {install_command()}")
    if not home.is_dir():
        fix = "Create one: fractality init; or restore one: fractality restore FILE"
        yield Finding(ok=False, title="home", detail=f"{home} does not exist", fix=fix)
        return
    yield from _rights(home)
    if warning := platform.home_warning(home, environment):
        detail = "the home is not safe there"
        yield Finding(ok=False, title="location", detail=detail, fix=warning)
    settings = check("settings", lambda: _settings(home, environment), "Correct them.")
    yield settings
    yield check(
        "token", lambda: _token(home), "Restart the daemon, which creates a new one."
    )
    yield check("disk", lambda: _disk(home), "Free some space.")
    aside = home / FORMER_NAME / FILES_NAME
    if aside.is_dir():
        yield check("unknown files", lambda: _unknown(aside), _UNKNOWN)
    yield check(
        "daemon",
        lambda: _daemon(home),
        "It may be starting or stopping: try again. If this persists, stop it and"
        " check its log.",
    )
    if has_store(home):
        yield check(
            "backup",
            lambda: backup_age(home),
            "Create one on another disk: fractality backup FILE; or daily ones:"
            " fractality backup --schedule FOLDER",
        )
    manager = manager or service.this_manager(
        "system" if home == SYSTEM_HOME else "user", home, environment
    )
    yield check("service", lambda: _service(manager), f"See: {manager.log}")
    yield from _stores(home, environment)
    detail = "unknown until the settings are valid"
    if settings.ok:
        detail = _meaning(load_config(home, environment, {}))
    yield Finding(ok=True, title="meaning", detail=detail)


def _stores(home: Path, environment: Mapping[str, str]) -> Iterator[Finding]:
    keys: list[StoreKey] = []

    def find_key() -> StoreKey:  # a passphrase is asked for only once
        keys.append(open_key(home, _passphrase_prompt(), environment=environment))
        return keys[0]

    findings = [*examine_store(home, find_key)]
    yield from findings
    if findings[0].ok:  # with a wrong key, each space would look damaged
        yield from examine_spaces(home, keys[0].key, None)


def _program() -> str:
    libraries = ", ".join(
        f"{name} {version(package)}"
        for name, package in (("apsw", "apsw-sqlite3mc"), ("pycrdt", "pycrdt"))
    )
    python = python_version()
    return f"fractality {version('fractality')}, Python {python}, {libraries}"


def _rights(home: Path) -> Iterator[Finding]:
    name = platform.quote(str(home))
    close = platform.COMMANDS["close folder"].format(name)
    yield check("home", lambda: _home(home), f"Restrict access: {close}")
    close = platform.COMMANDS["close content"].format(name)
    yield check("files", lambda: _files(home), f"Restrict access: {close}")


def _home(home: Path) -> str:
    if not platform.is_private(home):
        raise CheckFailedError(f"other users can access {home}")
    return f"{home}, accessible only to its owner"


def _files(home: Path) -> str:
    open_files = sorted(
        path.name
        for path in home.iterdir()
        # SQLite gives its own files the rights of the store; on Windows, of the home.
        if path.name != CONFIG_NAME and not path.name.endswith((".db-wal", ".db-shm"))
        if path.is_file() and not platform.is_private(path)
    )
    if open_files:
        raise CheckFailedError(f"other users can access {', '.join(open_files)}")
    return "all are accessible only to their owner"


def _settings(home: Path, environment: Mapping[str, str]) -> str:
    config = load_config(home, environment, {})
    port = KeptPorts.of(home).port if config.port is None else config.port
    return f"valid; the API's port is {port or 'any free one'}"


def _meaning(config: Config) -> str:
    off = "only full-text search is available; everything else works"
    if not config.embeddings:
        return f"turned off by the setting 'embeddings': {off}"
    folder = find_model(config.model)
    if folder is None:
        return f"off: {off}; 'fractality model' lists the models"
    if _loads_onnxruntime():
        return f"on; the model is in {folder}"
    return (
        f"on, with the slow encoder; the model is in {folder}. onnxruntime cannot be"
        " loaded, so embedding takes about three times as long. It is not built for"
        " Python 3.15, Intel Macs or musl"
    )


def _loads_onnxruntime() -> bool:
    """Whether onnxruntime loads, tried in a subprocess since it may crash."""
    command = sys.executable, "-P", "-c", "import onnxruntime"
    environment = {**os.environ, "ORT_DISABLE_TELEMETRY": "1"}
    ran = subprocess.run(command, env=environment, capture_output=True, check=False)  # noqa: S603  # ours
    return ran.returncode == 0


def _token(home: Path) -> str:
    if not (home / TOKEN_NAME).exists():
        return "will be created at the first start"
    read_token(home)
    return "present, accessible only to its owner"


def _disk(home: Path) -> str:
    store_bytes = sum(path.stat().st_size for path in home.glob("store.db*"))
    return free_space(shutil.disk_usage(home).free, store_bytes)


def free_space(free_bytes: int, store_bytes: int) -> str:
    """Return how much space is free; raises `CheckFailedError` if it is too little."""
    told = f"{free_bytes // _MIB:,} MiB free, the store takes {store_bytes // _MIB:,}"
    if free_bytes < max(LEAST_FREE_BYTES, store_bytes):
        raise CheckFailedError(
            f"{told}; writes fail on a full disk, and backups need space"
        )
    return told


def _unknown(folder: Path) -> str:
    """Report the attachments that were set aside because no key here opens them."""
    sizes = [path.stat().st_size for path in folder.iterdir()]
    if not sizes:
        return "none"
    files = "1 file" if len(sizes) == 1 else f"{len(sizes):,} files"
    raise CheckFailedError(
        f"{files} with {sum(sizes) // 1000000:,} MB in {folder}: damaged, or from"
        " another store"
    )


def _daemon(home: Path) -> str:
    try:
        with locked(home):
            return "not running; start it with: fractality run"
    except StoreInUseError:
        pass
    try:
        client = connect(home, _ANSWER_SECONDS)
        client.get("/healthz")
    except DaemonAbsentError as error:
        detail = "a process has locked the home, but no daemon responds"
        raise CheckFailedError(detail) from error
    return f"running on port {client.port}"


def _service(manager: ServiceManager) -> str:
    try:
        told = service.status(manager)
    except NotFoundError, ConflictError:
        return (
            "not installed for this home; install it with: fractality service install"
        )
    except ServiceError as error:
        return f"unknown: {error}"
    state = told.partition("\n")[0]
    if state.startswith("failed"):
        raise CheckFailedError(state)
    return state


def _passphrase_prompt() -> AskPassphrase | None:
    """Return a function that asks for the passphrase, None without a terminal."""
    if not sys.stdin.isatty():
        return None
    return lambda: getpass("Passphrase of the store: ")
