"""Reads where Obsidian puts new notes, daily notes, attachments and templates.

Its files belong to the person, and may hold anything. They are never written.
"""

import json
from collections.abc import Mapping
from contextlib import suppress
from functools import partial
from types import UnionType
from typing import Any, Final

import msgspec

from daemon.notes.moving.file_names import inner_path, without_suffix

APP_FILE: Final = ".obsidian/app.json"
DAILY_FILE: Final = ".obsidian/daily-notes.json"
TEMPLATES_FILE: Final = ".obsidian/templates.json"
CORE_PLUGINS_FILE: Final = ".obsidian/core-plugins.json"
PLUGINS_FILE: Final = ".obsidian/community-plugins.json"
PERIODIC_FILE: Final = ".obsidian/plugins/periodic-notes/data.json"
SETTINGS_FILES: Final = (
    *(APP_FILE, DAILY_FILE, TEMPLATES_FILE),
    *(CORE_PLUGINS_FILE, PLUGINS_FILE, PERIODIC_FILE),
)
MAX_SETTINGS_BYTES: Final = 1024 * 1024
_MAX_FORMAT: Final = 200
_MAX_FILTERS: Final = 100
BESIDE: Final = "./"
"""The prefix of a folder setting that is relative to the current note's folder."""


class DailySettings(msgspec.Struct, frozen=True, omit_defaults=True):
    """The settings of the plugin that makes a vault's daily notes."""

    folder: str | None = None
    """The folder for daily notes; None means the folder for new notes."""
    format: str = ""
    template: str = ""
    is_periodic: bool = False
    """Whether the plugin is Periodic Notes."""


class VaultSettings(msgspec.Struct, frozen=True, omit_defaults=True):
    """Obsidian's settings for a vault. Folders are paths in it (empty for the top), or
    begin with `BESIDE`.
    """

    notes: str = ""
    attachments: str = ""
    daily: str | None = None
    """The core plugin's folder for daily notes; None if it has no settings."""
    daily_format: str = ""
    """The name of a daily note, in the notation of Moment.js; it may have folders."""
    daily_template: str = ""
    """The path of the template for daily notes, without `.md`."""
    unusable: tuple[str, ...] = ()
    """Files and settings that were ignored, because they are not valid."""
    templates: str = ""
    """The folder of templates; empty if the vault names none."""
    date_format: str = ""
    """The format of `{{date}}` in a template, in the notation of Moment.js."""
    time_format: str = ""
    daily_plugin: DailySettings | None = None
    """The settings of the active daily notes plugin; None if no device has read the
    plugins' files.
    """
    unusable_in_plugins: tuple[str, ...] = ()
    excluded: tuple[str, ...] = ()
    """Obsidian's excluded files: beginnings of paths, or `/regular expressions/`."""

    @property
    def daily_notes(self) -> DailySettings | None:
        """The settings for daily notes; None if the folder may be no vault."""
        if self.daily_plugin or self.daily is None:
            return self.daily_plugin
        return DailySettings(self.daily, self.daily_format, self.daily_template)


def read_settings(files: Mapping[str, bytes]) -> VaultSettings:
    """Parse a vault's settings from the contents of its `SETTINGS_FILES`."""
    unusable: list[str] = []
    app = _fields(APP_FILE, files.get(APP_FILE), unusable)
    daily = _fields(DAILY_FILE, files.get(DAILY_FILE), unusable)
    templates = _fields(TEMPLATES_FILE, files.get(TEMPLATES_FILE), unusable)

    path = partial(_path, unusable=unusable)
    location, notes = app.get("newFileLocation"), ""
    if location == "folder":
        notes = path(app, "newFileFolderPath")
    elif location == "current":
        notes = BESIDE
    elif location not in (None, "root"):
        unusable.append("newFileLocation")
    attachments = path(app, "attachmentFolderPath", may_be_beside=True)
    core, in_plugins = _daily_settings(daily, "template", unusable), list[str]()
    has_daily = bool(core.folder or core.format or core.template)
    return VaultSettings(
        notes,
        attachments,
        (core.folder or "") if has_daily else None,
        core.format,
        core.template,
        (*unusable,),
        templates=inner_path(templates.get("folder")) or "",
        date_format=_format(templates.get("dateFormat")),
        time_format=_format(templates.get("timeFormat")),
        daily_plugin=_daily_plugin(files, core, in_plugins) if files else None,
        unusable_in_plugins=(*in_plugins,),
        excluded=_filters(app.get("userIgnoreFilters")),
    )


def _daily_plugin(
    files: Mapping[str, bytes], core: DailySettings, unusable: list[str]
) -> DailySettings | None:
    """Return the settings of Periodic Notes or of the core plugin, whichever is on.

    None if Periodic Notes is on, but its settings are on another device.
    """
    core_plugins, plugins = (
        _decoded(name, files.get(name), list | dict, unusable)
        for name in (CORE_PLUGINS_FILE, PLUGINS_FILE)
    )
    if isinstance(core_plugins, list):  # as older versions write it
        core_plugins = {"daily-notes": "daily-notes" in core_plugins}
    is_core_on = (core_plugins or {}).get("daily-notes", True)
    otherwise = core if is_core_on else DailySettings()
    if "periodic-notes" not in (plugins or ()):
        return otherwise
    if PERIODIC_FILE not in files:
        return None
    periodic = _periodic(
        _fields(PERIODIC_FILE, files[PERIODIC_FILE], unusable), unusable
    )
    is_silent = periodic == DailySettings("", is_periodic=True)
    if periodic is None or (is_silent and otherwise != DailySettings()):
        return otherwise
    return periodic


def _periodic(fields: Mapping[str, Any], unusable: list[str]) -> DailySettings | None:
    """Return the daily settings of Periodic Notes, None if they are turned off."""
    day, template = fields.get("daily"), "template"
    if isinstance(sets := fields.get("calendarSets"), list):  # since its version 1.0
        active = fields.get("activeCalendarSet")
        found = (e for e in sets if isinstance(e, dict) and e.get("id") == active)
        day, template = next(found, {}).get("day"), "templatePath"
    if not isinstance(day, dict) or not day.get("enabled"):
        return None
    given = _daily_settings(day, template, unusable)
    return DailySettings(
        given.folder or "", given.format, given.template, is_periodic=True
    )


def _daily_settings(
    fields: Mapping[str, Any], template: str, unusable: list[str]
) -> DailySettings:
    """Parse a plugin's settings for daily notes; `template` names the field with the
    template's path.
    """
    path = partial(_path, fields, unusable=unusable)
    folder = path("folder") or ("" if fields.get("folder") == "/" else None)
    return DailySettings(folder, path("format"), without_suffix(path(template)))


def _path(
    fields: Mapping[str, Any],
    name: str,
    *,
    unusable: list[str],
    may_be_beside: bool = False,
) -> str:
    value = fields.get(name)
    found = folder_setting(value) if may_be_beside else inner_path(value)
    if found is None and value is not None:
        unusable.append(name)
    return found or ""


def _filters(value: object) -> tuple[str, ...]:
    given = value[:_MAX_FILTERS] if isinstance(value, list) else []
    return (*filter(None, map(_format, given)),)


def _format(value: object) -> str:
    is_usable = (
        isinstance(value, str) and len(value) <= _MAX_FORMAT and value.isprintable()
    )
    return str(value).strip() if is_usable else ""


def folder_setting(value: object) -> str | None:
    """Normalise a folder setting, keeping a leading `./`; None if it is invalid."""
    path = inner_path(value)
    if path is None or not isinstance(value, str):
        return None
    is_beside = f"{value.strip()}/".replace("\\", "/").startswith(BESIDE)
    return BESIDE + path if is_beside else path


def _fields(name: str, content: bytes | None, unusable: list[str]) -> dict[str, Any]:
    return _decoded(name, content, dict, unusable) or {}


def _decoded(
    name: str, content: bytes | None, kind: type | UnionType, unusable: list[str]
) -> Any:
    """Return the JSON of a file, None if it is missing, empty or of another kind."""
    if not content or not content.strip():
        return None
    with suppress(ValueError, RecursionError):
        value = json.loads(content)  # this knows byte order marks, and UTF-16
        if isinstance(value, kind):
            return value
    unusable.append(name)
    return None
