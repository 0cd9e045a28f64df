"""Finds the programs of PostgreSQL, and the account that runs them.

PostgreSQL refuses to run as root. So a relay that is started as root runs it as another
account.
"""

import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Any, Final

import msgspec

from crdt.errors import StoreError
from relay.database.connecting import OLDEST_VERSION

INSTALLED_BY_MAKE: Final = Path(sys.prefix, "postgresql", "bin")
"""Where `scripts/postgresql` puts the programs if the system offers none."""
_DEBIAN: Final = Path("/usr/lib/postgresql")
_ACCOUNTS: Final = ("postgres", "nobody")


class ServerAccount(msgspec.Struct, frozen=True):
    """The account of the operating system that runs the server and owns its files."""

    user: int
    group: int
    is_other: bool
    """Whether the account differs from this process's own."""

    def options(self) -> dict[str, Any]:
        """Return the `subprocess` arguments that run a program under this account."""
        if not self.is_other:
            return {}
        return {"user": self.user, "group": self.group, "extra_groups": ()}

    def own(self, path: Path) -> None:
        """Make this account the owner of a file or folder."""
        if self.is_other:
            os.chown(path, self.user, self.group)


def server_account() -> ServerAccount:
    """Return this process's own account, or an unprivileged one if it is root.

    Raises `StoreError` if there is none.
    """
    import pwd  # tests of devices import the mailbox, also on Windows

    if os.geteuid() != 0:
        return ServerAccount(os.geteuid(), os.getegid(), is_other=False)
    for name in _ACCOUNTS:
        try:
            found = pwd.getpwnam(name)
        except KeyError:
            continue
        return ServerAccount(found.pw_uid, found.pw_gid, is_other=True)
    message = (
        "PostgreSQL does not run as root, and this machine has no account for it. Run "
        " useradd --system postgres  and try again, or start the relay as another"
        " user."
    )
    raise StoreError(message)


class ServerPrograms(msgspec.Struct, frozen=True):
    """The programs of one installed PostgreSQL."""

    folder: Path
    """It contains `initdb`, `postgres` and `pg_ctl`."""
    version: int
    """The major version, which determines the data format."""
    has_vector: bool
    """Whether the extension pgvector is installed beside them."""


def server_programs(
    folder: Path, account: ServerAccount, given: Path | None = None
) -> Path:
    """Return the folder of the programs that suit the database in `folder`.

    They are looked for in `given`, or else on the whole machine. Raises `StoreError` if
    there are none.
    """
    places = program_places() if given is None else [given]
    found = programs_in(places, account)
    suitable = choose(found, database_version(folder))
    if suitable is not None:
        return suitable.folder
    has = " and ".join(sorted({f"PostgreSQL {each.version}" for each in found}))
    if not has:
        has = "none that another account than root may run" * account.is_other or "none"
    raise StoreError(
        _missing_programs_text(folder, "this machine" if given is None else given, has)
    )


def database_version(folder: Path) -> int | None:
    """Return which PostgreSQL made the database in `folder`, None if there is none."""
    try:
        return int((folder / "data" / "PG_VERSION").read_text())
    except FileNotFoundError:
        return None


def choose(
    found: Sequence[ServerPrograms], version: int | None = None
) -> ServerPrograms | None:
    """Return the best programs for a database of a main version, or for a new one.

    Those with pgvector are better than those without, and then newer ones than older.
    """
    suitable = (
        each
        for each in found
        if each.version >= OLDEST_VERSION and version in {None, each.version}
    )
    return max(suitable, key=lambda each: (each.has_vector, each.version), default=None)


def program_places() -> list[Path]:
    """Return the folders where this machine may have programs of PostgreSQL."""
    places = [INSTALLED_BY_MAKE, *map(Path, os.get_exec_path())]
    if (pg_config := shutil.which("pg_config")) is not None:
        places.append(Path(_output_of(pg_config, "--bindir", server_account())))
    return [*places, *_DEBIAN.glob("*/bin")]


def programs_in(places: Iterable[Path], account: ServerAccount) -> list[ServerPrograms]:
    """Return the PostgreSQL installations in `places` that `account` can run."""
    real = dict.fromkeys((each / "postgres").resolve() for each in places)
    found = []
    for program in real:
        said = _output_of(program, "--version", account)
        version = re.search(r"\(PostgreSQL\) (\d+)", said)
        if version is not None:
            shared = Path(
                _output_of(program.with_name("pg_config"), "--sharedir", account)
            )
            has_vector = (shared / "extension" / "vector.control").exists()
            found.append(ServerPrograms(program.parent, int(version[1]), has_vector))
    return found


def _output_of(program: Path | str, option: str, account: ServerAccount) -> str:
    """Return a program's output; empty if the account cannot run it."""
    try:
        ran: subprocess.CompletedProcess[str] = subprocess.run(  # noqa: S603  # PostgreSQL's, from a trusted folder
            [program, option],
            capture_output=True,
            text=True,
            check=False,
            cwd="/",
            **account.options(),
        )
    except OSError:
        return ""
    return ran.stdout.strip()


def _missing_programs_text(folder: Path, place: Path | str, has: str) -> str:
    """Return the error text for missing PostgreSQL; `has` describes the findings."""
    version = database_version(folder)
    if version is not None:
        return (
            f"The database in {folder} was made by PostgreSQL {version}, and {place}"
            f" has {has}. Nothing was changed: install PostgreSQL {version} again, or"
            " follow 'A newer PostgreSQL' in 'fractality manual reference/relay'."
        )
    return (
        f"The relay needs the programs of PostgreSQL {OLDEST_VERSION} or newer, and"
        f" {place} has {has}. Nothing was changed: install PostgreSQL ('make"
        " postgresql' does it), or name the folder of its programs with --programs."
    )


def can_reach(folder: Path, account: ServerAccount) -> bool:
    """Whether the account may enter a folder, and all folders above it."""
    tried = subprocess.run(  # noqa: S603  # a command of our own
        ["/bin/sh", "-c", 'cd "$0"', folder],
        stderr=subprocess.DEVNULL,
        check=False,
        cwd="/",
        **account.options(),
    )
    return tried.returncode == 0
