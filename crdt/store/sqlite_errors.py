"""Turns each apsw error into a `StoreError` that says what the user can do."""

from pathlib import Path
from typing import Final

import apsw

from crdt.errors import (
    DamagedError,
    DiskFullError,
    StoreError,
)
from crdt.store.private_files import NO_ROOM, is_disk_full
from fractality_client.messages import Message

DAMAGE_ADVICE: Final = Message(
    "store.damaged.fix",
    "Nothing was changed. Stop Fractality, and run 'fractality restore' for the"
    " automatic backup, or 'fractality restore FILE' in a new home for another one.",
)


class store_errors:  # noqa: N801  # a class, as each read enters it and generators are slow
    """A context manager that turns SQLite errors into a `StoreError` with advice.

    Pass the `folder` when opening or writing a file, to probe for a full disk. SQLite
    detects that only when it appends: not when it creates a file, or at a quota.
    """

    def __init__(self, folder: Path | None = None) -> None:
        self._folder = folder

    def __enter__(self) -> None:
        pass

    def __exit__(self, _: object, error: BaseException | None, __: object) -> None:
        if error is None:
            return
        if isinstance(error, apsw.FullError):
            raise DiskFullError(NO_ROOM) from error
        if isinstance(error, apsw.CorruptError | apsw.NotADBError):
            message = Message(
                "store.damaged",
                "The store's file is damaged: a part of it fails its check. {advice}",
                advice=DAMAGE_ADVICE,
            )
            raise DamagedError(message) from error
        if isinstance(error, apsw.IOError | apsw.CantOpenError):
            if self._folder is not None and is_disk_full(self._folder):
                raise DiskFullError(NO_ROOM) from error
            message = Message(
                "store.io_error",
                "The store's file cannot be read or written. Check that its disk is"
                " connected and that you may write to the folder, then try again.",
            )
            raise StoreError(message) from error
