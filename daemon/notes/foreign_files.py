"""Distinguishes other programs' auxiliary files from the person's own.

Imports and notes folders both use this module, so they classify files alike.
"""

import re
from typing import Final

from crdt.ids import has_control_characters
from fractality_client.messages import Message
from fractality_client.platform import cloud_files

CONFLICT_COPY: Final = (
    "another program put this second version there; compare the two, then delete it"
)
PLACEHOLDER: Final = Message(
    "note.not_downloaded", "it is only in the cloud; let that program download it"
)
ODD_NAME: Final = "its name is not UTF-8 text; rename it"

_COPY_WORDS: Final = (
    "conflicted copy",  # Dropbox, Nextcloud, Obsidian Sync; then Dropbox's languages
    "in konflikt stehende kopie",
    "copie en conflit",
    "copia en conflicto",
    "copia in conflitto",
    "pia em conflito",
    "conflicterende kopie",
    "競合コピー",
    "冲突副本",
    "SFConflict ",  # Seafile
    "conflict_on_",  # Unison
    "# edit conflict ",  # Proton Drive
)
_COPY_MARKS: Final = (
    rf"(?:{'|'.join(_COPY_WORDS)})(?:[^/]{{0,120}}\d[^/]{{0,40}}| [0-9a-f]{{6}})?\)",
    r"\.sync-conflict-\d{8}-\d{6}(?:-\w+)?",  # Syncthing
    r"_conflict-\d{8}-\d{6}",  # ownCloud
    r"-\d{6}-\d{4}_(?:case|upload|download)?conflict(?:_\d+)?",  # Synology Drive
    r" [(\[]conflicted(?: \d+)?[)\]]",  # pCloud
    r" \[conflict(?: \d+)?\]",  # Google Drive
    r"\.conflict\d+|\.\.path[12]",  # rclone bisync
    r"(?-i:\.Conflict)",  # Resilio Sync
    r"(?-i:-(?:DESKTOP|LAPTOP)-[A-Z0-9]{7,8}(?:-\d+)?)",  # OneDrive
)
_COPY: Final = re.compile(
    rf"(?:{'|'.join(_COPY_MARKS)})(?: \(\d+\))?(?:\.\w+){{0,2}}$", re.IGNORECASE
)
_COPY_HINTS: Final = ("onfl", "..path", "top-", "競合", "冲突")
"""A fast precheck: every conflict copy's name has one of these substrings."""
_BACKUP: Final = re.compile(r"(?:^|/)logseq/(?:bak|version-files)/")
_UNFINISHED: Final = (
    *("~", ".tmp", ".part", ".partial", ".crdownload", ".download", ".crswap"),
    *("___jb_tmp___", "___jb_old___", "___jb_bak___"),
)
_TEMPORARY: Final = re.compile(r"\.tmp\.\d+\.[0-9a-f]+$")
"""`NAME.tmp.PID.HEX`, which editors and coding agents write before they rename it."""
_FOLDER_VIEWS: Final = frozenset(
    {".ds_store", "icon\r", "desktop.ini"}
    | {"thumbs.db", "thumbs.db:encryptable", "ehthumbs.db", "ehthumbs_vista.db"}
)
_SYSTEM_FOLDERS: Final = frozenset(
    {"$recycle.bin", "system volume information", "@eadir"}
)
"""Folders that Windows and Synology's servers create on disks."""


def is_foreign(path: str) -> bool:
    """Whether a file only serves another program, and so is not a note."""
    return is_helper(path) or is_unfinished(path) or is_conflict_copy(path)


def is_folder_view(name: str) -> bool:
    """Whether a file only tells a file manager how to show the folder that it is in."""
    return name.lower() in _FOLDER_VIEWS


def is_helper(path: str) -> bool:
    """Whether a file manager or an editor keeps a file for itself on this device."""
    folder, _, name = path.lower().rpartition("/")
    if name in _FOLDER_VIEWS or (name[:1] == name[-1:] == "#" and name.strip("#")):
        return True  # the second is Emacs's, with unsaved text
    return not _SYSTEM_FOLDERS.isdisjoint(folder.split("/"))


def is_unfinished(path: str) -> bool:
    """Whether a file is a program's temporary file, backup or placeholder."""
    name = path.rpartition("/")[2]
    return (
        name.lower().endswith(_UNFINISHED)
        or name.startswith("~$")
        or _TEMPORARY.search(name) is not None
        or name.endswith(cloud_files.PLACEHOLDER_SUFFIXES)
        or ("logseq/" in path and _BACKUP.search(path) is not None)
    )


def is_conflict_copy(path: str) -> bool:
    """Whether a path is a conflict copy made by another sync program."""
    name = path.rpartition("/")[2]
    small = name.lower()
    return any(each in small for each in _COPY_HINTS) and bool(_COPY.search(name))


def stands_for(path: str) -> str | None:
    """Return the file that a cloud drive's placeholder stands for; else None."""
    folder, slash, name = path.rpartition("/")
    name = cloud_files.original_name(name) or ""
    return f"{folder}{slash}{name}" if name and not name.startswith(".") else None


def placeholders_of(path: str) -> list[str]:
    """Return the paths that cloud drives use for a file's placeholder."""
    folder, slash, name = path.rpartition("/")
    return [folder + slash + each for each in cloud_files.placeholder_names(name)]


def shown_name(path: str) -> str:
    """Return a path as text that can be sent and printed, whatever its bytes are."""
    if not has_control_characters(path):
        return path
    return path.encode(errors="surrogateescape").decode(errors="backslashreplace")
