"""Checks the shared spaces of a home for `doctor`. Their stores are only read."""

from collections.abc import Iterator
from contextlib import closing, suppress
from pathlib import Path
from typing import Final

from msgspec.structs import replace

from crdt.errors import FractalityError, StoreError
from crdt.store.database import connect
from crdt.store.sqlite_errors import DAMAGE_ADVICE, store_errors
from crdt.store.store_files import DATABASE_NAME, verify_store
from daemon.core.home.home import has_store
from daemon.core.home.setup import load_secrets
from daemon.core.home.space_commands import with_space
from daemon.core.home.space_folders import space_folders
from daemon.system.backups.backups import backup_age
from daemon.system.doctor.store_examination import RESTORE, examine_file
from daemon.system.finding import CheckFailedError, Finding
from fractality_client.spaces import (
    ListedSpace,
    chosen_space,
    folder_of_space,
    spaces_of_home,
)

_ANSWER_SECONDS: Final = 5.0
_REPLACE: Final = (
    "Your other spaces are not affected. Copy {folder} to a safe place, and run:"
    " fractality space leave {id} --force. Then run 'fractality space follow {id}' if"
    " another device of yours has it. Or ask an admin for an invitation, or restore a"
    " backup: fractality space restore FILE"
)
_RESTART: Final = "Restart the daemon. If the space stays closed, check its log."


def examine_spaces(home: Path, key: bytes, chosen: str | None) -> Iterator[Finding]:
    """Yield all findings of the `chosen` space; without one, a summary of each."""
    spaces = stored_spaces(home, key)
    closed: dict[str, str | None] = {}
    with suppress(FractalityError):  # no daemon runs
        running = spaces_of_home(home, _ANSWER_SECONDS) if spaces else []
        closed = {each.id: each.closed for each in running}
    wanted = None if chosen is None else chosen_space(spaces, chosen).id
    for space in spaces:
        if wanted not in (None, space.id):
            continue
        folder = folder_of_space(home, space.id)
        findings = [_in_space(each, space.id) for each in _examine(folder, key)]
        if (cause := closed.get(space.id)) and all(each.ok for each in findings):
            findings.append(
                Finding(ok=False, title="closed", detail=cause, fix=_RESTART)
            )
        title = f"space {space.name}"
        if chosen is None and all(each.ok for each in findings):
            yield Finding(
                ok=True, title=title, detail=f"intact; backup: {_backup(folder)}"
            )
            continue
        for each in findings:
            if chosen is not None or not each.ok:
                yield replace(each, title=f"{title}, {each.title}")
        if chosen is not None:
            yield Finding(ok=True, title=f"{title}, backup", detail=_backup(folder))


def stored_spaces(home: Path, key: bytes) -> list[ListedSpace]:
    """Return the shared spaces by their stores; a damaged one is named by its id."""
    return [ListedSpace(each.name, _name(each, key)) for each in space_folders(home)]


def _name(folder: Path, key: bytes) -> str:
    try:
        with (
            store_errors(),
            closing(connect(folder / DATABASE_NAME, key, is_read_only=True)) as store,
        ):
            return load_secrets(store).identity.person_name
    except FractalityError:
        return folder.name


def _examine(folder: Path, key: bytes) -> Iterator[Finding]:
    fix = _REPLACE.format(folder=folder, id=folder.name)
    if not has_store(folder):
        yield Finding(ok=False, title="store", detail="it is missing", fix=fix)
        return
    try:
        verify_store(folder, key)
    except StoreError as error:
        yield Finding(ok=False, title="store", detail=_fault(str(error)), fix=fix)
        return
    for each in examine_file(folder, key):
        is_damaged = each.fix == RESTORE
        yield replace(each, detail=_fault(each.detail), fix=fix) if is_damaged else each


def _fault(detail: str) -> str:
    """Return an error's text without the advice that is meant for a personal store."""
    return detail.replace(DAMAGE_ADVICE, "").rstrip()


def _in_space(finding: Finding, space: str) -> Finding:
    fix = finding.fix and with_space(finding.fix, space)
    return replace(finding, detail=with_space(finding.detail, space), fix=fix)


def _backup(folder: Path) -> str:
    """Describe a shared space's backup age. An old backup is no failure here, since it
    is part of the personal backup.
    """
    try:
        return backup_age(folder)
    except CheckFailedError as error:
        return str(error)
