"""Mirrors the operator's takedowns in a file, so that they survive a restore.

1. File and table are merged, never replaced: a takedown's later version wins.
2. A takedown's jobs are queued in the transaction that stores it, so workers finish
   them if this process is interrupted.
"""

from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Final

import msgspec

from crdt.errors import DamagedError, NewerStoreError, StoreError
from crdt.store.private_files import write_private
from relay.collective.takedown_filter import Takedown, latest
from relay.collective.takedown_search import (
    ConcernedVoice,
    concerned_voices,
    outdated_voices,
)
from relay.collective.takedowns import read_decisions, store_decisions
from relay.collective.taking_down import UrgentWork
from relay.database.connecting import OPEN_SCHEMA, PostgresConnection
from relay.open_circles.work import WorkKind, ask_for

TAKEDOWNS_FILE: Final = "takedowns.json"
_FORMAT: Final = 1
_LOCK: Final = 0x74616B65646F776E


class _TakedownFile(msgspec.Struct, frozen=True):
    format: int
    decisions: msgspec.Raw


async def settle_takedowns(
    connection: PostgresConnection, folder: Path, new: Takedown | None = None
) -> None:
    """Merge the takedown file, the table and `new`, and apply them to the map.

    Raises `StoreError`.
    """
    voices: list[ConcernedVoice] = []
    async with connection.transaction():
        await connection.execute("SELECT pg_advisory_xact_lock($1)", _LOCK)
        stored, filed = await read_decisions(connection), read_file(folder)
        decisions = latest(stored, filed)
        if new is not None:
            decisions = latest(decisions, [_after(decisions, new)])
        lacking = latest(set(decisions) - set(stored))
        await store_decisions(connection, lacking)
        for each in lacking:
            voices += await concerned_voices(connection, each)
        circles = (each.circle for each in voices if each.circle is not None)
        await ask_for(connection, WorkKind.VOICES, circles)
        if decisions != filed:
            _write_file(folder, decisions)
    if not lacking:
        return
    work = UrgentWork(connection)
    await work.upgrade()
    # A worker that did not see the decisions yet may have placed a voice meanwhile.
    for each in lacking:
        voices += await concerned_voices(connection, each)
        voices += await outdated_voices(connection, each)
    await work.carry_out(voices)


async def save_takedowns(connection: PostgresConnection, folder: Path) -> None:
    """Copy takedowns from the table to the file, before the tables are replaced."""
    filed = read_file(folder)
    query = f"SELECT to_regclass('{OPEN_SCHEMA}.takedown') IS NOT NULL"
    if await connection.fetchval(query):
        decisions = latest(await read_decisions(connection), filed)
        if decisions != filed:
            _write_file(folder, decisions)


def read_file(folder: Path) -> list[Takedown]:
    """Return the decisions in a relay's folder. Raises `StoreError`."""
    path = folder / TAKEDOWNS_FILE
    try:
        found = msgspec.json.decode(path.read_bytes(), type=_TakedownFile)
        if found.format > _FORMAT:
            raise NewerStoreError(
                f"A newer version of Fractality wrote {path}. Nothing was changed:"
                " install that version again."
            )
        return msgspec.json.decode(found.decisions, type=list[Takedown])
    except FileNotFoundError:
        return []
    except OSError as error:
        raise StoreError(f"{path} cannot be read: {error.strerror}.") from error
    except msgspec.DecodeError, UnicodeDecodeError:
        raise DamagedError(
            f"{path} is damaged. Nothing was changed: move it away, and it is written"
            " again from the database. Then check 'fractality relay takedowns'."
        ) from None


def _write_file(folder: Path, decisions: Sequence[Takedown]) -> None:
    content = msgspec.json.encode({"format": _FORMAT, "decisions": decisions})
    write_private(folder / TAKEDOWNS_FILE, msgspec.json.format(content) + b"\n")


def _after(decisions: Iterable[Takedown], new: Takedown) -> Takedown:
    """Return `new`, dated after its previous version even if the clock went back."""
    former = [each.changed_ms + 1 for each in decisions if each.id == new.id]
    return msgspec.structs.replace(new, changed_ms=max([new.changed_ms, *former]))
