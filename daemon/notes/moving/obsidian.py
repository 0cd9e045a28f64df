"""Reads where Obsidian puts new notes, daily notes, attachments and templates.

Its files belong to the person, and may hold anything. They are never written.
"""

import json
from collections.abc import Mapping
from typing import Any, Final

import msgspec

from daemon.notes.moving.file_names import inner_path, without_suffix

APP_FILE: Final = ".obsidian/app.json"
DAILY_FILE: Final = ".obsidian/daily-notes.json"
TEMPLATES_FILE: Final = ".obsidian/templates.json"
SETTINGS_FILES: Final = (APP_FILE, DAILY_FILE, TEMPLATES_FILE)
MAX_SETTINGS_BYTES: Final = 1024 * 1024
_MAX_FORMAT: Final = 200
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
    templates: str = ""
    """The folder of templates; empty if the vault names none."""
    date_format: str = ""
    """Of `{{date}}` in a template, in the notation of Moment.js."""
    time_format: str = ""


def read_settings(files: Mapping[str, bytes]) -> VaultSettings:
    """Return what some of the `SETTINGS_FILES` say."""
    unusable: list[str] = []
    app = _fields(APP_FILE, files.get(APP_FILE), unusable)
    daily = _fields(DAILY_FILE, files.get(DAILY_FILE), unusable)
    # Faults of this file are not listed. A device of 0.7.0 would then find that the
    # shared settings differ from its own, and replace them.
    templates = _fields(TEMPLATES_FILE, files.get(TEMPLATES_FILE), [])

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
        notes,
        attachments,
        folder if has_daily else None,
        form,
        template,
        (*unusable,),
        templates=inner_path(templates.get("folder")) or "",
        date_format=_format(templates.get("dateFormat")),
        time_format=_format(templates.get("timeFormat")),
    )


def _format(value: object) -> str:
    is_usable = (
        isinstance(value, str) and len(value) <= _MAX_FORMAT and value.isprintable()
    )
    return str(value).strip() if is_usable else ""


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
