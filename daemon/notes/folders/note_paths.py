"""Decides which files of a folder are notes, and which paths a note may have there.

Names from other devices are untrusted: none may lead out of the folder, or to a hidden
file other than those of `editor_paths`.
"""

import re
import unicodedata
from collections.abc import Callable, Container, Iterable, Iterator
from enum import Enum, auto
from itertools import filterfalse
from pathlib import PurePosixPath
from posixpath import splitext
from typing import Final

from daemon.formats.markdown.notes import SUFFIX, is_note
from daemon.formats.numbered_names import numbered_names
from daemon.notes.folders.editor_paths import ALL_EDITOR_FILES, EDITOR_FOLDER
from daemon.notes.foreign_files import is_foreign, is_helper
from fractality_client import platform

STATUS_NOTE: Final = "Fractality status.md"
"""The status note at the top of a folder. It describes only this device, so it does not
sync.
"""
_FORBIDDEN: Final = re.compile(r'[<>:"\\|?*\x00-\x1f]|[. ]+(?=/|\.md$)')
"""Characters that Windows, and disks that it formatted, do not allow in a name."""
_MISREAD: Final = re.compile(
    r"^(con|prn|aux|nul|con(in|out)\$|(com|lpt)[\d¹²³]) *(?=\.|$)|[. ]$|~\d$",
    re.IGNORECASE,
)
"""Names that Windows truncates, or reads as a device or a folder's short name."""
_ENDING: Final = re.compile(r"\.\w{1,20}")
_SUBSTITUTE: Final = r"( \d+|~[0-9a-f]{6})*"
"""What follows the name in a substitute path. Existing files may have the second."""
_PORTABLE_CHARACTERS: Final = 40
_MAX_PART_BYTES: Final = 255
_MAX_PATH_BYTES: Final = 3_000


class SyncKind(Enum):
    """The kinds of synced file, in the order in which they are read so that links
    resolve.
    """

    ATTACHMENT = auto()
    NOTE = auto()
    EDITOR = auto()


def kind_at(path: str) -> SyncKind:
    if path.startswith(f"{EDITOR_FOLDER}/"):
        return SyncKind.EDITOR
    return SyncKind.NOTE if is_note(path) else SyncKind.ATTACHMENT


def is_synced(path: str) -> bool:
    """Whether a file is synced, unless it is ignored."""
    if ALL_EDITOR_FILES.has_file(path):
        return is_safe_path(path) and not is_foreign(path)
    return is_kept_note(path) or is_kept_attachment(path)


def is_kept_note(path: str) -> bool:
    """Whether a path in the folder is a note that syncs."""
    return is_note(path) and path != STATUS_NOTE and not is_foreign(path)


def is_kept_attachment(path: str) -> bool:
    """Whether a path is an attachment that syncs: neither partial nor hidden."""
    return _is_plain_attachment(path) and not is_foreign(path)


def may_be_attachment(item: str) -> bool:
    """Whether a path syncs as an attachment, if the graph has it."""
    return _is_plain_attachment(item) and (is_helper(item) or not is_foreign(item))


def is_device_file(path: str) -> bool:
    """Whether a path is the status note or a helper file, which sync only if the graph
    already has them.
    """
    return path == STATUS_NOTE or is_helper(path)


def _is_plain_attachment(path: str) -> bool:
    return (
        not is_note(path)
        and is_safe_path(path)
        and not any(part.startswith(".") for part in path.split("/"))
    )


def second_version(path: str, digest: bytes) -> str:
    """Return the path for a version of a file that lost its name to a newer one."""
    stem, ending = _split_ending(path)
    return f"{stem} (conflicted copy {digest.hex()[:6]}){ending}"


def item_at(path: str) -> str:
    """Convert a path on this disk to an item, the path that all devices use."""
    return unicodedata.normalize("NFC", path)


def is_safe_item(item: str) -> bool:
    """Whether an item can be the path of a synced file inside a folder."""
    return is_synced(item) and is_safe_path(item)


def is_safe_path(path: str) -> bool:
    """Whether a path can be that of a file inside a folder."""
    parts = path.split("/")
    return (
        "\0" not in path
        and path.encode(errors="replace").decode() == path  # no bytes but UTF-8
        and len(path.encode()) <= _MAX_PATH_BYTES
        and all(part and len(part.encode()) <= _MAX_PART_BYTES for part in parts)
    )


def folded(path: str) -> str:
    """Return a key that is equal for paths that some file systems treat as the same."""
    return unicodedata.normalize("NFC", path).casefold()


def portable_path(path: str) -> str:
    """Return a path like this one that every disk allows."""
    stem, ending = _split_ending(path)
    parts = [
        part[:_PORTABLE_CHARACTERS] for part in _FORBIDDEN.sub("_", stem).split("/")
    ]
    parts[-1] = (parts[-1] or "_") + ending
    return "/".join(_MISREAD.sub(r"_\g<0>_", part) for part in parts)


def is_substitute(path: str, item: str) -> bool:
    """Whether a file may have got `path` because its item was taken or not allowed."""
    names = map(_split_ending, (item, portable_path(item)))
    return item_at(path) != item and any(
        re.fullmatch(re.escape(stem) + _SUBSTITUTE + re.escape(ending), item_at(path))
        for stem, ending in names
    )


def next_path(path: str, to: str, exists: Callable[[str], bool]) -> str:
    """Return the next step in moving a file from `path` to `to`.

    If it is in its own way, as from `tea` to `tea/tea` or back, that is an intermediate
    path.
    """
    outer, inner = sorted((path, to), key=len)
    is_in_way = is_any_below([inner], {outer})
    return next(filterfalse(exists, numbered_paths(outer))) if is_in_way else to


def is_any_below(paths: Iterable[str], others: Container[str]) -> bool:
    """Whether any of `paths` is inside a folder that is named in `others`."""
    return any(str(e) in others for path in paths for e in PurePosixPath(path).parents)


def local_path(item: str) -> str:
    """Return the path `item`, or a portable variant if this system forbids it."""
    return item if platform.allows_path(item) else portable_path(item)


def numbered_paths(path: str) -> Iterator[str]:
    """Yield a path, then the same with `1`, `2` and so on after its name."""
    return numbered_names(*_split_ending(path))


def _split_ending(path: str) -> tuple[str, str]:
    stem, ending = (path[: -len(SUFFIX)], SUFFIX) if is_note(path) else splitext(path)
    return (stem, ending) if _ENDING.fullmatch(ending) else (path, "")
