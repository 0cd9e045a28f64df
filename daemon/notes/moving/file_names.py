"""Checks the names that a person gives to notes, files and folders.

A name must work on each system that a device may run, and in a link.
"""

from typing import Final

from crdt.errors import InvalidError
from crdt.ids import has_control_characters
from crdt.unicode_forms import normalized
from daemon.formats.markdown.note_paths import is_reserved, unusable_signs
from daemon.formats.markdown.notes import SUFFIX
from fractality_client.messages import Message

MAX_NAME_BYTES: Final = 240
"""Most disks allow 255, and a device may have to add a suffix."""
MAX_PATH_BYTES: Final = 1000


def checked_name(name: str, field: str) -> str:
    """Return a name in NFC and without outer blanks, or raise `InvalidError`."""
    name = normalized("NFC", name.replace("\xa0", " ").strip())
    if fault := name_fault(name):
        raise InvalidError(field, fault)
    return name


def name_fault(name: str) -> Message | None:
    """Return why a name cannot be that of a file or folder, None if it can."""
    if not name:
        return Message("value.empty", "must not be empty")
    if has_control_characters(name):
        return Message(
            "value.control_characters", "must not contain control characters"
        )
    if signs := unusable_signs(name):
        return Message(
            "file_name.signs",
            "must not contain {signs}, which some systems or links do not allow",
            signs=" ".join(signs),
        )
    if name[0] in ". " or name[-1] in ". ":
        return Message("file_name.dot", "must not begin or end with a dot or a space")
    if is_reserved(name):
        return Message("file_name.reserved", "is a name that Windows reserves")
    if len(name.encode()) > MAX_NAME_BYTES:
        return too_long(MAX_NAME_BYTES)
    return None


def too_long(limit: int) -> Message:
    """Return the error message for a name or path longer than `limit` bytes."""
    return Message("file_name.too_long", "must be at most {limit} bytes", limit=limit)


def without_suffix(name: str) -> str:
    """Return the name of a note without `.md`, which a person may have typed."""
    return name[: -len(SUFFIX)] if name.lower().endswith(SUFFIX) else name


def inner_path(text: object) -> str | None:
    """Parse a setting as a path inside a folder; None if it is invalid or leads
    outside.

    The top is the empty path. Unlike a new name, it may be one that only some systems
    allow: the folder may exist already.
    """
    if not isinstance(text, str) or has_control_characters(text):
        return None
    path = normalized("NFC", text.strip().replace("\\", "/"))
    parts = [part for part in path.split("/") if part not in ("", ".")]
    if (
        any(e.startswith(".") or len(e.encode()) > MAX_NAME_BYTES for e in parts)
        or path[1:3] == ":/"
        or path.startswith("~/")
        or len(path.encode()) > MAX_PATH_BYTES
    ):
        return None
    return "/".join(parts)
