"""Deletes the stores that an upgrade, a restore or a rejoin has set aside in a home.

They open with the home's key, and cannot be scrubbed: an older program must read them,
or they are damaged. So they go at the first erasure, and else after a month.
"""

import shutil
from collections.abc import Container
from pathlib import Path
from typing import Final

from crdt.ids import DeviceId, format_id
from crdt.store.database import Connection
from crdt.store.erasures import read_erased
from crdt.store.settings import ALL_CARRIED, read_carried
from crdt.store.sources.waiting_folders import read_waiting_folders
from daemon.core.home.home import BEFORE_UPGRADE_NAME, DAMAGED_NAME
from daemon.core.home.home_exchange import former_stores

KEPT_MS: Final = 30 * 24 * 3600 * 1000


def old_stores(home: Path) -> list[Path]:
    """Return the folders of all stores that are set aside."""
    numbered = (home / BEFORE_UPGRADE_NAME, home / DAMAGED_NAME)
    found = (each for parent in numbered for each in sorted(parent.glob("[0-9]*")))
    return [*found, *former_stores(home)]


def delete_old_stores(home: Path, store: Connection, now_ms: int) -> None:
    """Delete those that are due. A former device's stays until all of it is taken."""
    erased = read_erased(store)
    due_ms = max(now_ms - KEPT_MS, erased.time_ms if erased else 0)
    needed = {e for e in former_stores(home) if e.name not in _taken_over(store)}
    for folder in {*old_stores(home)} - needed:
        # The folder changed when the store was moved there, or carried over. The store
        # itself may be much older.
        if folder.stat().st_mtime * 1000 <= due_ms:
            shutil.rmtree(folder, ignore_errors=True)  # `erasures` lists what is left


def _taken_over(store: Connection) -> Container[str]:
    """Return the former devices whose changes and notes folders this one has."""
    waiting: set[DeviceId] = {e.device for e in read_waiting_folders(store).values()}
    carried = {e for e, at in read_carried(store).items() if at == ALL_CARRIED}
    return {format_id(each) for each in carried - waiting}
