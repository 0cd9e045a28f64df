"""Upgrades the store of a home that an older program wrote.

Rule: the only copy is never changed. The new store is made in the folder `unfinished`
and checked. Then it takes the place of the old one, as that of a device that joined
does, and the old one moves to the folder `before-upgrade`.
"""

import sys
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Final

from crdt.errors import ConflictError, DiskFullError
from crdt.roster.roster import Roster
from crdt.store.database import Connection, connect, is_outdated
from crdt.store.schema_versions import is_legacy
from crdt.store.settings import LeftBehind
from crdt.store.sqlite_errors import store_errors
from crdt.store.store_files import DATABASE_NAME, marked_commit, verify_commits
from daemon.core.home.home import BEFORE_UPGRADE_NAME, unfinished_folder
from daemon.core.home.home_exchange import install_joined_device, mark_upgraded
from daemon.core.home.setup import write_converted
from fractality_client.messages import Message

_ENROLLING: Final = "fractality words --enrol"
_NO_ROOM: Final = (
    "There is no room on the disk to upgrade this home. Nothing was changed, and the"
    " program that wrote it still opens it. Free about three times as much space as"
    f" {DATABASE_NAME} takes, and try again."
)


def announce_in_terminal(text: str, has_steps: bool) -> None:  # noqa: FBT001  # a callback
    """Print an upgrade notice; with `has_steps`, ask a terminal user to confirm."""
    sys.stderr.write(f"{text}\n")
    if has_steps and sys.stdin.isatty():
        sys.stderr.write("Upgrade now? [y/N]: ")
        sys.stderr.flush()
        if sys.stdin.readline().strip().lower() not in {"y", "yes"}:
            raise ConflictError("Nothing was changed.")


def upgrade_home(
    home: Path,
    key: bytes,
    announce: Callable[[str, bool], None] = announce_in_terminal,
) -> None:
    """Upgrade the store of a locked home, if an older program wrote it.

    Before that, `announce` is called with what will happen, and whether the person has
    something to do afterwards. It may raise, to prevent the upgrade. After a
    `StoreError` nothing is changed.
    """
    from crdt.replica.migrations.upgrading import migrate_copy
    from crdt.store.migrations.legacy_store import LegacyStore

    if not is_outdated(home, key):
        return
    try:
        with _old_store(home, key) as old, unfinished_folder(home) as folder:
            legacy = LegacyStore(old) if is_legacy(old) else None
            left = LeftBehind() if legacy is None else legacy.left_behind()
            announce(announcement(home, left, "\n"), left != LeftBehind())
            if legacy is None:
                migrate_copy(old, folder, key)
            else:
                write_converted(legacy, folder, key, legacy.identity())
            old.close()
            mark_upgraded(home)
    except DiskFullError:
        raise DiskFullError(_NO_ROOM) from None
    install_joined_device(home)


def check_enrolled(roster: Roster) -> None:
    """Raise `ConflictError` if the space has no roster yet, as after an upgrade."""
    if not roster.heads:
        message = Message(
            "device.not_enrolled",
            "This device was upgraded from an older Fractality. Before it can sync, it"
            " needs your recovery phrase once: {command}. Or let it join a device that"
            " has had it: fractality join CODE --again",
            command=_ENROLLING,
        )
        raise ConflictError(message)


def steps_left(left: LeftBehind, *, is_enrolled: bool) -> list[str]:
    """Return the manual steps that restore devices and circles after an upgrade."""
    steps = []
    if left.devices:
        first = "" if is_enrolled else f"'{_ENROLLING}' and "
        steps.append(
            f"Your devices must be paired again: {', '.join(left.devices)}. Update"
            f" Fractality there. Then run {first}'fractality pair' on one device, and"
            " 'fractality join CODE --again' on each other one. What they hold is"
            " merged."
        )
    if left.circles:
        steps.append(
            "These circles must be founded and joined again:"
            f" {', '.join(left.circles)}. Your own notes stay in your graph; publish"
            " them again."
        )
    return steps


def announcement(home: Path, left: LeftBehind, separator: str) -> str:
    """Return the notice before a home's upgrade, with the manual steps to follow it."""
    first = (
        "This home is of an older Fractality, and will be upgraded with all your"
        f" notes. Its old store stays in {home / BEFORE_UPGRADE_NAME} for 30 days, or"
        " until you erase something."
    )
    return separator.join((first, *steps_left(left, is_enrolled=False)))


@contextmanager
def _old_store(home: Path, key: bytes) -> Iterator[Connection]:
    with store_errors():
        path = home / DATABASE_NAME
        with closing(connect(path, key, is_read_only=True)) as connection:
            verify_commits(connection, marked_commit(home))
            yield connection
