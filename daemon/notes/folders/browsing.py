"""Lists the directories of this machine, so that a person can choose one."""

import os
import string
from contextlib import suppress
from pathlib import Path
from typing import Final

import msgspec

from crdt.errors import InvalidError
from crdt.ids import has_control_characters
from fractality_client.messages import Message

MOST_DIRECTORIES: Final = 1000
_VAULT_MARKS: Final = (".obsidian", "logseq/config.edn", "dendron.yml")


class Directory(msgspec.Struct, frozen=True):
    """A directory on the daemon's machine."""

    name: str
    path: str
    is_vault: bool
    """Whether Obsidian, Logseq or Dendron keeps its settings there."""


class DirectoryListing(msgspec.Struct, frozen=True):
    """A directory, and those in it. Files and hidden directories are not listed."""

    directory: Directory
    parent: str | None
    """Null at the top."""
    items: list[Directory]
    """By name. At the top of a drive, the other drives come first."""
    is_complete: bool
    """False if there are more than 1,000 of them."""


def list_directories(text: str) -> DirectoryListing:
    """List the subdirectories of the path `text`, or raise `InvalidError`. Blocks.

    `~` is the person's home.
    """
    try:
        path = Path(os.path.normpath(os.path.expanduser(text)))
        if not path.is_absolute() or not path.is_dir():
            raise _absent()
        with os.scandir(path) as entries:
            names = [each.name for each in entries if _is_listed(each)]
    except ValueError:
        raise _absent() from None
    except OSError as error:
        detail = Message(
            "directory.unreadable", "cannot be read: {reason}", reason=error.strerror
        )
        raise InvalidError("path", detail) from None
    names.sort(key=str.casefold)
    is_top = path.parent == path
    paths = [*(_other_drives(path) if is_top else ()), *(path / e for e in names)]
    return DirectoryListing(
        _directory(path),
        None if is_top else str(path.parent),
        [_directory(each) for each in paths[:MOST_DIRECTORIES]],
        len(paths) <= MOST_DIRECTORIES,
    )


def _absent() -> InvalidError:
    return InvalidError(
        "path", Message("folder.not_found", "must be an existing folder")
    )


def _is_listed(entry: os.DirEntry[str]) -> bool:
    if not entry.name.startswith(".") and not has_control_characters(entry.name):
        with suppress(OSError):
            return entry.is_dir()
    return False


def _other_drives(top: Path) -> list[Path]:
    drives = (Path(f"{e}:/") for e in string.ascii_uppercase) if top.drive else ()
    return [each for each in drives if each != top and os.path.isdir(each)]


def _directory(path: Path) -> Directory:
    is_vault = any(os.path.exists(path / each) for each in _VAULT_MARKS)
    return Directory(path.name or str(path), str(path), is_vault)
