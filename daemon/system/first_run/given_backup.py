"""The backup from which a home is to be made: one that a browser sent, or a file."""

import asyncio
import os
from collections.abc import AsyncIterator, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from secrets import token_hex
from typing import IO, Final

from crdt.errors import DiskFullError, InvalidError
from daemon.core.home.home import GIVEN_BACKUP_NAME
from fractality_client import platform
from fractality_client.messages import Message

_NEW_FILE: Final = os.O_WRONLY | os.O_CREAT | os.O_EXCL
_NOT_KEPT: Final = Message(
    "setup.backup_unwritable",
    "The backup could not be written to the disk of this machine; perhaps it is full."
    " Free some space and send it again, or name the path of the file.",
)


class GivenBackup:
    """Keeps the last backup that was sent, in the home."""

    def __init__(self, home: Path) -> None:
        self._home = home
        self._path = home / GIVEN_BACKUP_NAME

    async def receive(self, chunks: AsyncIterator[bytes]) -> None:
        """Keep a backup in place of an earlier one, once all of it has come.

        Raises `DiskFullError` if there is no room for it.
        """
        with self._new_file() as file:
            async for chunk in chunks:
                await asyncio.to_thread(file.write, chunk)

    def find(self, named: str | None) -> Path:
        """Return the backup at the path `named`, or else the uploaded one.

        Raises `InvalidError` if there is none.
        """
        # Errors: no such user behind `~`, a name that is too long, a private folder.
        with suppress(RuntimeError, OSError):
            path = self._path if named is None else Path(named).expanduser().absolute()
            if path.is_file():
                return path
        detail = Message(
            "setup.backup_not_found",
            "there is no such file on this machine; nothing was changed",
        )
        raise InvalidError("file", detail)

    def drop(self) -> None:
        """Delete the uploaded backup, including one left by an earlier process."""
        for path in self._home.glob(f"{GIVEN_BACKUP_NAME}*"):
            path.unlink()

    @contextmanager
    def _new_file(self) -> Iterator[IO[bytes]]:
        """Yield a file that replaces the uploaded backup if the block succeeds."""
        unfinished = self._home / f"{GIVEN_BACKUP_NAME}-{token_hex(8)}"
        try:
            with os.fdopen(platform.open_file(unfinished, _NEW_FILE), "wb") as file:
                yield file
            unfinished.replace(self._path)
        except ConnectionError:
            raise  # the browser has gone
        except OSError as error:
            raise DiskFullError(_NOT_KEPT) from error
        finally:
            unfinished.unlink(missing_ok=True)
