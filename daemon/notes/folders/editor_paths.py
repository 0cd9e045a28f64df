"""Defines which files of `.obsidian` sync, and under which option.

Only known files sync: all others may be window layouts or caches. A name that a file
system could confuse with a plugin's file does not count as settings.
"""

import re
from typing import Final

import msgspec

from crdt.graph.conflict_copies import original_name

EDITOR_FOLDER: Final = ".obsidian"
_NAME: Final = r"[^./\\:\x00-\x1f][^/\\:\x00-\x1f]*"
_PLUGINS: Final = re.compile(
    rf"community-plugins\.json"
    rf"|plugins/{_NAME}/(main\.js|styles\.css|(manifest|data)\.json)"
)
_SETTINGS: Final = re.compile(
    r"(?!workspace|community-plugins|.*cache)[a-z0-9_-]+\.json"
    rf"|snippets/{_NAME}\.css|themes/{_NAME}/(theme\.css|manifest\.json)"
)
_FOLDERS: Final = re.compile(rf"\.obsidian(/snippets|/(themes|plugins)(/{_NAME})?)?")


class EditorChoice(msgspec.Struct, frozen=True):
    """The editor files (settings, plugins) that a device has opted in to syncing."""

    settings: bool = False
    plugins: bool = False

    def has_file(self, path: str) -> bool:
        """Whether a file in `.obsidian` syncs; a conflict copy follows its original."""
        while (original := original_name(path)) is not None:
            path = original
        folder, _, name = path.partition("/")
        return folder == EDITOR_FOLDER and bool(
            (self.settings and _SETTINGS.fullmatch(name))
            or (self.plugins and _PLUGINS.fullmatch(name))
        )

    def enters(self, folder: str) -> bool:
        """Whether to scan a folder: not hidden, or a synced part of `.obsidian`."""
        if "/." not in f"/{folder}":
            return True
        return (self.settings or self.plugins) and bool(_FOLDERS.fullmatch(folder))

    def covers(self, path: str) -> bool:
        """Whether a path is a file or folder of `.obsidian` that this device syncs."""
        if not _FOLDERS.fullmatch(path):
            return self.has_file(path)
        if path == EDITOR_FOLDER:
            return self.settings or self.plugins
        is_of_plugins = path.startswith(f"{EDITOR_FOLDER}/plugins")
        return self.plugins if is_of_plugins else self.settings


NO_EDITOR_FILES: Final = EditorChoice()
ALL_EDITOR_FILES: Final = EditorChoice(settings=True, plugins=True)


def is_editor_json(path: str) -> bool:
    """Whether the editor reads a file as JSON. It does not read conflict copies."""
    is_json = path.startswith(f"{EDITOR_FOLDER}/") and path.endswith(".json")
    return is_json and original_name(path) is None


def is_settings(path: str) -> bool:
    """Whether a file is Obsidian JSON that merges key by key. A `manifest.json` does
    not: it must match its plugin's code.
    """
    return is_editor_json(path) and not path.endswith("/manifest.json")
