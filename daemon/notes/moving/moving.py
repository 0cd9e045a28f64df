"""Moves and renames notes, files and folders, and updates the affected links.

Rules of this file:
1. A move is one transaction and one step for undo. If any part is refused, nothing
   changes.
2. Only the graph changes. Each notes folder then moves its files.
3. Nothing gets a path that is in use.
"""

from collections.abc import Mapping, Sequence
from posixpath import basename, dirname

import msgspec
from msgspec.structs import replace

from crdt.errors import ConflictError, InvalidError, NotFoundError, RefusedError
from crdt.graph.commands import Executable, PatchNode, SetOrigin
from crdt.graph.origin import Origin, origin_of, with_origin
from crdt.graph.records import Metadata, Node
from crdt.graph.scope import EVERYTHING, NodeScope
from crdt.ids import NodeKey
from crdt.replica.replica import Replica
from daemon.formats.markdown.note_paths import describes_file, has_note
from daemon.formats.markdown.notes import SUFFIX, is_note
from daemon.notes.foreign_files import is_helper
from daemon.notes.links.linker import Linker
from daemon.notes.links.source_names import ForeignFile
from daemon.notes.links.thought_names import file_name_of
from daemon.notes.moving import relinking
from daemon.notes.moving.canvases import CanvasFiles, relink_canvases
from daemon.notes.moving.file_names import checked_name, without_suffix
from daemon.notes.moving.folder_tree import (
    FolderTree,
    check_path,
    folders_of,
    is_within,
)
from daemon.notes.moving.labels import label_at
from daemon.notes.moving.places import (
    PLACE_KINDS,
    NewFilePlaces,
    encode_choice,
)
from daemon.notes.moving.within_scope import is_hidden, marking_redirected
from fractality_client.messages import Message


class WantedMove(msgspec.Struct, frozen=True):
    """A requested move or rename. Paths begin with the name of their source."""

    keys: Sequence[str] = ()
    paths: Sequence[str] = ()
    """The paths of the notes (`.md` is optional), files and folders to move."""
    to: str | None = None
    """The new folder, which need not exist; None leaves each in its own."""
    name: str | None = None
    """The new name, if one thing is moved."""
    foreign: Sequence[ForeignFile] = ()
    """The files of shared folders in the vault. Links to them keep their meaning."""
    scope: NodeScope = EVERYTHING
    """The requesting program's scope, which limits the sources and targets of
    the move.
    """


class MoveOutcome(msgspec.Struct, frozen=True):
    """The result of a move."""

    files: int
    texts: int
    """How many notes and canvases have links that were changed, within the scope."""
    empty_folders: Mapping[str, str]
    """The new path of each moved empty folder; an undo does not revert these."""
    former_places: Mapping[str, str]
    """The former default folders for new files that the move changed; an undo does not
    restore them.
    """


def move(
    linker: Linker, files: CanvasFiles, wanted: WantedMove, now_ms: int, request: bytes
) -> MoveOutcome:
    """Carry out a move, or raise a `RefusedError` and change nothing."""
    replica, scope = linker.replica, wanted.scope
    tree = FolderTree(replica, scope)
    plan = _MovePlan(linker, tree, wanted)
    moved = [_at(replica, node, path) for node, path in plan.files.values()]
    while linker.settle(now_ms):  # links are found by their edges
        pass
    try:
        with linker.names.including(wanted.foreign):
            relinked = relinking.relink(linker, moved, plan.follow, scope)
            relinked |= relink_canvases(
                linker, files, moved, plan.follow, now_ms, within=scope
            )
    except relinking.LinkLostError as error:
        if is_hidden(linker.names, scope, NodeKey(error.key or "")):
            raise relinking.LinkLostError(None) from None
        raise
    commands: list[Executable] = [*marking_redirected(linker, moved, scope)]
    for node in moved:
        before, path = plan.files[node.key]
        origin, follows = _origin_at(before, path), node.key in plan.with_folder
        commands.append(SetOrigin(key=node.key, origin=origin, with_folder=follows))
        if node.label != before.label:
            commands.append(PatchNode(node.key, label=node.label))
    # These come later, because a changed property changes the origin, too.
    commands += (command for each in relinked.values() for command in each)
    empty = {e: plan.follow(e) for e in tree.empty if plan.follow(e) != e}
    former, choices = _following_choices(replica, plan)
    paths = {key: path for key, (_, path) in plan.files.items()}
    commands += tree.changing(
        [*empty.values(), *tree.emptied(paths, plan.follow)], empty, choices
    )
    with linker.moving(plan.files.keys() - relinked.keys()):
        apply_whole(replica, commands, now_ms, request)
    texts = sum(not is_hidden(linker.names, scope, key) for key in relinked)
    return MoveOutcome(len(moved), texts, empty, former if scope == EVERYTHING else {})


def apply_whole(
    replica: Replica,
    commands: Sequence[Executable],
    now_ms: int,
    request: bytes | None = None,
) -> None:
    """Carry out all commands, or raise the `RefusedError` of one and change nothing."""

    def check(_: object, outcomes: Sequence[object]) -> None:
        for each in outcomes:
            if isinstance(each, RefusedError):
                raise each

    if commands:
        replica.apply(commands, now_ms, request, beside=check)


class _MovePlan:
    """The new paths of a move, checked."""

    def __init__(self, linker: Linker, tree: FolderTree, wanted: WantedMove) -> None:
        self._names, self._tree = linker.names, tree
        self._paths = {key: path for path, key in tree.files}
        self.files: dict[NodeKey, tuple[Node, str]] = {}
        self.with_folder: set[NodeKey] = set()
        """The `files` that move only because a folder around them does."""
        self._folders: dict[str, str] = {}
        keys, folders = tree.chosen(wanted.keys, wanted.paths)
        if wanted.name is not None and len(keys) + len(folders) != 1:
            detail = Message("tree.one_name", "needs exactly one note, file or folder")
            raise InvalidError("name", detail)
        to = None if wanted.to is None else tree.checked_folder(wanted.to, "to")
        # What is in a folder that moves goes with it.
        for path in sorted(folders):
            if folders.isdisjoint(folders_of(path)):
                self._add_folder(path, to, wanted.name)
        for key in keys:
            if folders.isdisjoint(folders_of(self._paths.get(key, ""))):
                self._add_file(self._node(key), to, wanted.name)
        for path, key in tree.files if self._folders else ():
            if (new := self.follow(path)) != path:
                if not is_helper(path):  # the graph may have those
                    check_path(new, "to")
                tree.check_personal(new)
                self.files[key] = self._node(key), new
                self.with_folder.add(key)

    def follow(self, path: str) -> str:
        """Return where a path is after the folders have moved."""
        for folder in (path, *folders_of(path)):
            if folder in self._folders:
                return self._folders[folder] + path.removeprefix(folder)
        return path

    def _node(self, key: NodeKey) -> Node:
        node = self._names.node(key)
        if node is None or not self._tree.scope.has(node):
            raise NotFoundError(
                Message("node.not_found", "There is no note '{key}'.", key=key)
            )
        return node

    def _add_folder(self, path: str, to: str | None, name: str | None) -> None:
        if "/" not in path:
            message = Message(
                "tree.whole_source",
                "A notes folder itself cannot be moved or renamed here.",
            )
            raise ConflictError(message)
        if to is not None and is_within(to, path):
            message = Message(
                "tree.into_itself",
                "A folder cannot be moved into itself. Nothing was changed.",
            )
            raise ConflictError(message)
        name = basename(path) if name is None else checked_name(name, "name")
        new = f"{to or dirname(path)}/{name}"
        if self._claims(path, new):
            self._folders[path] = new

    def _add_file(self, node: Node, to: str | None, name: str | None) -> None:
        path = self._paths.get(node.key, "")
        is_a_note = path.lower().endswith(SUFFIX) if path else not describes_file(node)
        folder = to or dirname(path)
        can_have_file = origin_of(node) is None and (has_note(node) or not is_a_note)
        if not folder or not (path or can_have_file):
            message = Message(
                "tree.no_file",
                "'{key}' is not a note or file in a folder. Nothing was changed.",
                key=node.key,
            )
            raise ConflictError(message)
        if path and name is None:
            name = basename(path)
        elif is_a_note:
            name = basename(file_name_of(node)) if name is None else name
            suffix = path[-len(SUFFIX) :] or SUFFIX
            name = checked_name(without_suffix(name.strip()), "name") + suffix
        elif is_note(
            name := checked_name(node.label if name is None else name, "name")
        ):
            detail = Message("file_name.of_note", "must not end in .md, as notes do")
            raise InvalidError("name", detail)
        if self._claims(path, f"{folder}/{name}"):
            self.files[node.key] = node, f"{folder}/{name}"

    def _claims(self, path: str, new: str) -> bool:
        """Reserve `new` for the entry at `path`; return False if they are equal."""
        if path == new:
            return False
        if path and path.partition("/")[0] != new.partition("/")[0]:
            message = Message(
                "tree.other_source",
                "Notes cannot be moved to another notes folder, because their links"
                " would break. Nothing was changed.",
            )
            raise ConflictError(message)
        self._tree.check_free(new, "name", path)
        self._tree.take(new)
        return True


def _origin_at(node: Node, path: str) -> Origin:
    source, _, item = path.partition("/")
    return replace(origin_of(node) or Origin(source, item), item=item)


def _at(replica: Replica, node: Node, path: str) -> Node:
    """Return a copy of a node as it would be after a move to `path`."""
    origin = _origin_at(node, path)
    metadata = with_origin(node.metadata, origin)
    return replace(node, label=label_at(replica, node, origin.item), metadata=metadata)


def _following_choices(
    replica: Replica, plan: _MovePlan
) -> tuple[dict[str, str], Metadata]:
    """Return the default folders for new files that a move affects, and the metadata
    that updates them.
    """
    places, former = NewFilePlaces(replica), dict[str, str]()
    change: Metadata = {}
    for kind in PLACE_KINDS:
        if (chosen := places.chosen(kind)) and plan.follow(chosen) != chosen:
            former[kind] = chosen
            change |= encode_choice(kind, plan.follow(chosen))
    return former, change
