"""Finds, reads and writes the file of a ledger. All functions block."""

import hashlib
import os
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path
from typing import Final

import msgspec

from crdt.errors import ForgedError
from crdt.keys.crypto import derive, open_repeatable, seal_repeatably
from crdt.store.sources.notes_folders import NotesFolder
from daemon.notes.folders.ledger.frames import LedgerFrame
from fractality_client import platform

LEDGER_FOLDER: Final = ".fractality.nosync"
"""iCloud skips a name with this ending."""
_LENGTH_BYTES: Final = 4
_decode: Final = msgspec.msgpack.Decoder(LedgerFrame).decode


def has_ledger(path: str | Path, mark: str) -> bool:
    """Whether the folder at `path` is the notes folder with this mark, or a copy."""
    return os.path.isfile(Path(path, LEDGER_FOLDER, f".{mark}"))


def ledger_path(
    folder: NotesFolder, space: str | None, vaults: Iterable[NotesFolder]
) -> Path:
    """Return the path of a folder's ledger. That of a shared folder is in its vault.

    The name has a mark, so a ledger that another sync tool has brought is never read.
    """
    for vault in vaults if space else ():
        for parent in Path(folder.path).parents:
            if parent == Path(vault.path) or has_ledger(parent, vault.mark):
                name = f"{vault.mark} {space} {folder.source}".encode()
                tag = hashlib.sha256(name).hexdigest()[:16]
                return parent / LEDGER_FOLDER / f".{vault.mark}-{tag}"
    return Path(folder.path, LEDGER_FOLDER, f".{folder.mark}")


class LedgerFile:
    """A file of sealed frames. Writing raises `OSError`.

    Only `flush` waits for the disk: the store repairs the ledger.
    """

    def __init__(self, path: Path, person_secret: bytes) -> None:
        self._path = path
        self._key = derive(person_secret, "ledger key")
        self._name = path.name.encode()

    def read(self) -> tuple[list[LedgerFrame], bool]:
        """Return the frames up to the first damage, and whether the file is whole."""
        frames, start = list[LedgerFrame](), 0
        with suppress(OSError, ForgedError, msgspec.DecodeError):
            content = self._path.read_bytes()
            while start < len(content):
                body = start + _LENGTH_BYTES
                start = body + int.from_bytes(content[start:body])
                sealed = content[body:start]
                frames.append(_decode(open_repeatable(self._key, sealed, self._name)))
            return frames, bool(frames)
        return frames, False

    def append(self, frames: Iterable[LedgerFrame]) -> None:
        with self._path.open("r+b") as file:  # frames alone would be no whole ledger
            file.seek(0, os.SEEK_END)
            file.write(self._sealed(frames))

    def flush(self) -> None:
        with self._path.open("r+b") as file:
            platform.flush(file.fileno())

    def replace(self, frames: Iterable[LedgerFrame]) -> None:
        folder, temporary = self._path.parent, self._path.with_suffix(".tmp")
        folder.mkdir(mode=0o700, exist_ok=True)
        if not (folder / ".gitignore").exists():
            (folder / ".gitignore").write_bytes(b"*\n")
        temporary.write_bytes(self._sealed(frames))
        temporary.replace(self._path)

    def delete(self) -> None:
        for each in (self._path, self._path.with_suffix(".tmp")):
            with suppress(OSError):
                each.unlink()

    def _sealed(self, frames: Iterable[LedgerFrame]) -> bytes:
        plain = map(msgspec.msgpack.encode, frames)
        sealed = (seal_repeatably(self._key, each, self._name) for each in plain)
        return b"".join(len(each).to_bytes(_LENGTH_BYTES) + each for each in sealed)
