"""Reads where Obsidian puts new notes, daily notes and attachments.

Its files belong to the person, and may hold anything. They are never written.
"""

import json
from collections.abc import Mapping
from typing import Any, Final

import msgspec

from daemon.sources.arranging.file_names import inner_path, without_suffix

APP_FILE: Final = ".obsidian/app.json"
DAILY_FILE: Final = ".obsidian/daily-notes.json"
SETTINGS_FILES: Final = (APP_FILE, DAILY_FILE)
MAX_SETTINGS_BYTES: Final = 1024 * 1024
BESIDE: Final = "./"
"""Begins a folder that is relative to that of a note."""


class VaultSettings(msgspec.Struct, frozen=True, omit_defaults=True):
    """Folders are paths in the vault, or begin with `BESIDE`. The top is empty."""

    notes: str = ""
    attachments: str = ""
    daily: str | None = None
    """None if the vault says nothing about daily notes."""
    daily_format: str = ""
    """The name of a daily note, in the notation of Moment.js; it may have folders."""
    daily_template: str = ""
    """The path of a note, without `.md`."""
    unusable: tuple[str, ...] = ()
    """Files and settings that were ignored, because they are not valid."""


def read_settings(files: Mapping[str, bytes]) -> VaultSettings:
    """Return what some of the `SETTINGS_FILES` say."""
    unusable: list[str] = []
    app, daily = (_fields(name, files.get(name), unusable) for name in SETTINGS_FILES)

    def path(
        fields: Mapping[str, Any], name: str, *, may_be_beside: bool = False
    ) -> str:
        value = fields.get(name)
        found = folder_setting(value) if may_be_beside else inner_path(value)
        if found is None and value is not None:
            unusable.append(name)
        return found or ""

    location, notes = app.get("newFileLocation"), ""
    if location == "folder":
        notes = path(app, "newFileFolderPath")
    elif location == "current":
        notes = BESIDE
    elif location not in (None, "root"):
        unusable.append("newFileLocation")
    attachments = path(app, "attachmentFolderPath", may_be_beside=True)
    folder, form = path(daily, "folder"), path(daily, "format")
    template = without_suffix(path(daily, "template"))
    has_daily = bool(folder or form or template)
    return VaultSettings(
        notes, attachments, folder if has_daily else None, form, template, (*unusable,)
    )


def folder_setting(value: object) -> str | None:
    """Return a folder in the vault or beside a note, None if the value is neither."""
    path = inner_path(value)
    if path is None or not isinstance(value, str):
        return None
    is_beside = f"{value.strip()}/".replace("\\", "/").startswith(BESIDE)
    return BESIDE + path if is_beside else path


def _fields(name: str, content: bytes | None, unusable: list[str]) -> dict[str, Any]:
    if not content or not content.strip():
        return {}
    try:
        fields = json.loads(content)  # this knows byte order marks, and UTF-16
    except (ValueError, RecursionError):
        fields = None
    if not isinstance(fields, dict):
        unusable.append(name)
        return {}
    return fields
