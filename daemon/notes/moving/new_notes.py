"""Gives a new note its path: the one that was asked for, or the one for new notes."""

import re
from contextlib import suppress
from functools import cached_property
from posixpath import basename, join
from typing import Final

from crdt.errors import InvalidError
from crdt.graph.commands import SetOrigin
from crdt.graph.origin import Origin, origin_of
from crdt.graph.records import Node
from crdt.graph.scope import EVERYTHING, NodeScope
from crdt.read_model.graph_view import GraphView, visible_node
from crdt.store.sources.notes_folders import read_notes_folders
from crdt.unicode_forms import normalized
from daemon.formats.markdown.notes import SUFFIX
from daemon.notes.links.names import GraphNames
from daemon.notes.links.thought_names import file_name_of
from daemon.notes.moving.file_names import (
    checked_name,
    name_fault,
    without_suffix,
)
from daemon.notes.moving.folder_tree import FolderTree, folders_of
from daemon.notes.moving.newcomers import free_item
from daemon.notes.moving.places import NewFilePlaces, known_sources
from fractality_client.messages import Message

_NEW_FOLDERS: Final = re.compile(r"[^\W\d_]\S+")
"""Matches a prefix that counts as new folders; `Buy 1` in `Buy 1/2 kg` does not."""


def checked_note_path(tree: FolderTree, folder: str, name: str) -> tuple[str, str]:
    """Return the label and the path of a new note. Raises a `RefusedError`.

    The name may begin with folders below `folder`.
    """
    below, _, name = name.strip().lstrip("/").rpartition("/")
    label = checked_name(without_suffix(name), "name")
    path = f"{tree.checked_folder(f'{folder}/{below}', 'name')}/{label}{SUFFIX}"
    tree.check_free(path, "name")
    return label, path


def usual_folder(graph: GraphView, scope: NodeScope = EVERYTHING) -> str:
    """Return the folder for new notes, or else the first of a program's scope.

    Raises `InvalidError` if there is no notes folder, or several that may be meant.
    """
    places = NewFilePlaces(graph)
    local = graph.read_store(read_notes_folders).values()
    taking = sorted(each.source for each in local if each.has_new_thoughts)
    known = known_sources(graph)
    chosen = [each for each in known if each == places.chosen_source("notes")]
    for source in chosen or taking or (known if len(known) == 1 else ()):
        folder = join(source, places.folder("notes", source)).rstrip("/")
        if scope.covers(folder):
            return folder
    if scope.folders:
        return scope.folders[0]
    detail = Message(
        "tree.folder_needed", "is needed, because no notes folder takes new notes"
    )
    raise InvalidError("folder", detail)


def granted_folder(graph: GraphView, path: str) -> str:
    """Return a folder for a program's scope, as the tree spells it. It need not exist.

    A path without a source is taken to be in the one for new notes. Raises a
    `RefusedError`.
    """
    tree, path = FolderTree(graph), normalized("NFC", path).strip("/")
    if path.partition("/")[0] not in tree.sources:
        with suppress(InvalidError):  # `checked_folder` says what is missing
            path = f"{usual_folder(graph).partition('/')[0]}/{path}"
    if tree.is_shared(path):  # the grant counts once the folder is personal again
        return path
    for start in (path, *folders_of(path)):
        if found := tree.existing_folder(start):
            return tree.checked_folder(found + path.removeprefix(start), "folders")
    return tree.checked_folder(path, "folders")


class NewNotePlace:
    """Chooses the path of a note that a person creates in the web app."""

    def __init__(self, graph: GraphView, beside: str | None) -> None:
        """`beside` is the key of the note that is open."""
        self._graph, self._places = graph, NewFilePlaces(graph)
        node = None if beside is None else visible_node(graph, beside)
        self._beside = None if node is None else origin_of(node)
        local = graph.read_store(read_notes_folders).values()
        self._has_local = bool(local)
        chosen = self._places.chosen_source("notes")
        taking = sorted(each.source for each in local if each.has_new_thoughts)
        self._sources = self._near_first(taking)
        """The sources that receive new notes by default."""
        self._is_chosen = chosen is not None and chosen in known_sources(graph)
        if chosen and self._is_chosen:
            self._sources = [chosen]

    @cached_property
    def _tree(self) -> FolderTree:
        return FolderTree(self._graph)

    def named(self, text: str) -> tuple[str, str] | None:
        """Return (label, path) for a title like `Projects/Shed`; None if it names no
        usable folder. Raises a `RefusedError` if the path is in use.
        """
        folder, _, name = text.rpartition("/")
        parts = [*folder.split("/"), name]
        if any(name_fault(each) for each in parts):
            return None
        others = self._near_first(self._tree.sources)
        for source in (*self._sources, *others):
            if self._tree.is_shared(f"{source}/{folder}"):
                return None
            if found := self._tree.existing_folder(f"{source}/{folder}"):
                return checked_note_path(self._tree, found, name)
        # Files are not encrypted: a folder that takes no new notes gets none by chance.
        sources = self._sources or ([] if self._has_local else others)
        if sources and _NEW_FOLDERS.fullmatch(folder):
            return checked_note_path(self._tree, sources[0], text)
        return None

    def usual(self, node: Node, names: GraphNames) -> str | None:
        """Return a free path in the folder for new notes; None if a notes folder should
        choose it.
        """
        if not self._sources:
            return None
        source, near = self._sources[0], self._beside
        beside = near.item if near and near.source == source else ""
        inner = self._places.folder("notes", source, beside)
        name = file_name_of(node)
        is_usual = not self._is_chosen and inner == self._places.folder("notes", source)
        if is_usual and name != node.label and not node.has_body:
            return None  # the file then shows the label as its text
        folder = join(source, inner).rstrip("/")
        folder = (inner and self._tree.existing_folder(folder)) or folder
        path = normalized("NFC", f"{folder}/{basename(name)}{SUFFIX}")
        item = path.removeprefix(f"{source}/")
        return f"{source}/{free_item(names, node.key, Origin(source, item))}"

    def for_file(self, name: str, source: str | None) -> str | None:
        """Return a free path for a file name, by default in a source for new notes."""
        source = source or next(iter(self._sources), None)
        if source is None:
            return None
        folder = join(source, self._places.folder("notes", source)).rstrip("/")
        folder = self._tree.existing_folder(folder) or folder
        return self._tree.take_free(f"{folder}/{name}")

    def _near_first(self, sources: list[str]) -> list[str]:
        near = self._beside and self._beside.source
        return sorted(sources, key=lambda each: each != near)


def placing(key: str, path: str) -> SetOrigin:
    """Return the command that sets a node's path, which begins with its source."""
    source, _, item = path.partition("/")
    return SetOrigin(key=key, origin=Origin(source, item))
