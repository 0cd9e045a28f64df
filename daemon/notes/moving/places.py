"""Determines where new notes, daily notes and attachments go.

The person's choice comes first, then the settings of the vault. Both are fields of the
shared state node, so a device without `.obsidian` agrees with the others.
"""

import posixpath
from typing import Final, Literal, get_args

import msgspec
from msgspec.structs import replace

from crdt.errors import InvalidError
from crdt.graph.commands import PutUnlisted
from crdt.graph.folder_records import shared_tree_paths
from crdt.graph.records import SHARED_STATE_KEY, Metadata
from crdt.ids import key_hash
from crdt.read_model.graph_view import GraphView, any_node
from crdt.read_model.origins import note_sources
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import read_notes_folders
from daemon.notes.moving.file_names import checked_name, inner_path
from daemon.notes.moving.folder_tree import FolderTree, is_within
from daemon.notes.moving.obsidian import (
    BESIDE,
    DailySettings,
    VaultSettings,
    folder_setting,
)
from fractality_client.messages import Message

type PlaceKind = Literal["notes", "daily", "attachments"]
PLACE_KINDS: Final[tuple[PlaceKind, ...]] = get_args(PlaceKind.__value__)
_CHOSEN: Final = "place."
"""The field prefix for the folder chosen per kind of file. The value begins with a
source or `BESIDE`.
"""
_VAULT: Final = "vault."
"""The field prefix for a vault's settings, followed by the hash of its source."""
_SEPARATE: Final = ("daily_plugin", "unusable_in_plugins", "excluded")
"""Settings that are stored in fields of their own, beside the vault's field."""


class NewFilePlaces:
    """The current default folders for new files. Values are untrusted, as any device
    may write them.
    """

    def __init__(self, graph: GraphView) -> None:
        state = any_node(graph, SHARED_STATE_KEY)
        self._fields = {} if state is None else state.metadata

    def chosen(self, kind: PlaceKind) -> str | None:
        """Return the folder that the person chose for new files of a kind, or None."""
        value = self._fields.get(_CHOSEN + kind)
        if not isinstance(value, str):
            return None
        if value.startswith(BESIDE):
            return None if kind == "daily" else folder_setting(value)
        source, _, folder = value.partition("/")
        return value if source and inner_path(folder) == folder else None

    def vault(self, source: str) -> VaultSettings:
        """Return the settings of a vault, as a device with its files last read them."""
        name = _name(source)
        newer = {
            e: v
            for e in _SEPARATE
            if (v := self._fields.get(f"{name}.{e}")) is not None
        }
        try:
            found = msgspec.convert(
                (self._fields.get(name) or {}) | newer, VaultSettings
            )
        except msgspec.ValidationError, TypeError:
            return VaultSettings()
        return replace(
            found,
            notes=folder_setting(found.notes) or "",
            attachments=folder_setting(found.attachments) or "",
            daily=inner_path(found.daily),
        )

    def folder(self, kind: PlaceKind, source: str, beside: str = "") -> str:
        """Return the folder in a source for a new file; `beside` is a note's item.

        The top of the source takes the place of a shared folder.
        """
        folder = self.wanted_folder(kind, source, beside)
        return "" if folder and self.is_shared(source, folder) else folder

    def is_shared(self, source: str, item: str) -> bool:
        """Whether a path in a vault belongs to a shared space."""
        shared = shared_tree_paths(self._fields)
        return any(is_within(f"{source}/{item}", each) for each in shared)

    def wanted_folder(self, kind: PlaceKind, source: str, beside: str) -> str:
        """Return the folder that the settings name, whichever space it belongs to."""
        chosen = self.chosen(kind) or ""
        chosen_source, _, folder = chosen.partition("/")
        if chosen.startswith(BESIDE):
            folder = chosen
        elif chosen_source != source and kind == "daily":
            vault = self.vault(source)
            named = (vault.daily_notes or DailySettings("")).folder
            folder = vault.notes if named is None else inner_path(named) or ""
        elif chosen_source != source:
            folder = getattr(self.vault(source), kind)
        if folder.startswith(BESIDE):
            below = folder.removeprefix(BESIDE)
            return posixpath.join(posixpath.dirname(beside), below).rstrip("/")
        return folder

    def chosen_source(self, kind: PlaceKind) -> str | None:
        """Return the source of the folder chosen for new files of a kind, if any."""
        chosen = self.chosen(kind)
        return None if not chosen or chosen.startswith(BESIDE) else chosen.split("/")[0]


def new_note_folder(graph: GraphView, source: str) -> str:
    """Return the default folder for new notes in a source."""
    return NewFilePlaces(graph).folder("notes", source)


def known_sources(graph: GraphView) -> list[str]:
    """Return the sources that have notes, or a notes folder on this device."""
    local = graph.read_store(read_notes_folders).values()
    return sorted(graph.read_store(note_sources) | {each.source for each in local})


def choosing(graph: GraphView, kind: PlaceKind, folder: str | None) -> PutUnlisted:
    """Return the command that sets the folder for new files of a kind. The folder need
    not exist. Raises a `RefusedError`.
    """
    if folder is not None and not folder.startswith(BESIDE):
        folder = FolderTree(graph).checked_folder(folder, "folder")
    elif folder is not None:
        if kind == "daily" or folder_setting(folder) is None:
            detail = Message("place.not_a_folder", "must be a folder in a notes folder")
            raise InvalidError("folder", detail)
        parts = filter(None, folder.removeprefix(BESIDE).split("/"))
        folder = BESIDE + "/".join(checked_name(each, "folder") for each in parts)
    return PutUnlisted(key=SHARED_STATE_KEY, metadata=encode_choice(kind, folder))


def encode_choice(kind: PlaceKind, folder: str | None) -> Metadata:
    """Return the metadata that sets the folder for new files; None selects the vault's
    setting.
    """
    return {_CHOSEN + kind: folder}


def share_settings(
    replica: Replica, source: str, settings: VaultSettings, now_ms: int
) -> None:
    """Tell all devices of the settings of a vault, if they have changed."""
    name, shared = _name(source), NewFilePlaces(replica).vault(source)
    if settings.daily_plugin is None and shared.daily_plugin is not None:
        kept = shared.daily_plugin if shared.daily_plugin.is_periodic else None
        settings = replace(settings, daily_plugin=kept)
    if replica.may_write and shared != settings:
        fields = msgspec.json.decode(msgspec.json.encode(settings))
        newer = {f"{name}.{each}": fields.pop(each, None) for each in _SEPARATE}
        change = PutUnlisted(
            key=SHARED_STATE_KEY, metadata={name: fields or None} | newer
        )
        replica.apply([change], now_ms)


def _name(source: str) -> str:
    return f"{_VAULT}{key_hash(source):016x}"
