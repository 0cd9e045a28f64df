"""Lists the paths of all notes, files and folders, and validates new ones.

A path begins with the name of its source, as in the tree of the web app. Paths that
differ only in case count as equal: many disks cannot hold both.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import partial
from posixpath import dirname, splitext

from crdt.errors import ConflictError, InvalidError, NotFoundError
from crdt.graph.commands import Executable, PutUnlisted
from crdt.graph.empty_folders import MAX_EMPTY_FOLDERS, encode_empty_folder
from crdt.graph.folder_records import shared_tree_paths
from crdt.graph.records import SHARED_STATE_KEY, Metadata
from crdt.graph.scope import EVERYTHING, NodeScope
from crdt.ids import NodeKey
from crdt.read_model.graph_view import GraphView, any_node, visible_node
from crdt.read_model.origins import read_empty_folders, read_files
from crdt.unicode_forms import normalized
from daemon.formats.markdown.note_names import folded
from daemon.formats.markdown.notes import SUFFIX
from daemon.formats.numbered_names import numbered_names
from daemon.notes.foreign_files import is_foreign
from daemon.notes.moving.file_names import (
    MAX_PATH_BYTES,
    checked_name,
    too_long,
)
from fractality_client.messages import Message


class FolderTree:
    """The paths in a graph at one moment, and those that a request adds."""

    def __init__(self, graph: GraphView, scope: NodeScope = EVERYTHING) -> None:
        """Read all paths. With a program's `scope`, no error names one outside it."""
        self.scope = scope
        self._graph = graph
        self.files = sorted(graph.read_store(partial(read_files, prefix="")))
        self._filled = _folders_of_all(path for path, _ in self.files)
        made = graph.read_store(read_empty_folders)
        self.empty = [path for path in made if path not in self._filled]
        """Folders that the person has made, and notes folders, without a file."""
        self._outdated = [path for path in made if path in self._filled and "/" in path]
        self.folders = self._filled | {*self.empty} | _folders_of_all(self.empty)
        paths = (*(path for path, _ in self.files), *sorted(self.folders))
        self._spelled = {folded(path): path for path in paths}
        state = any_node(graph, SHARED_STATE_KEY)
        self._shared = shared_tree_paths(state.metadata if state else {})

    @property
    def sources(self) -> list[str]:
        """The folders at the top."""
        return sorted(each for each in self.folders if "/" not in each)

    def existing_folder(self, path: str) -> str | None:
        """Look up a folder ignoring case; return its actual path, or None."""
        found = path if path in self.folders else self._spelled.get(folded(path))
        return found if found in self.folders else None

    def is_shared(self, path: str) -> bool:
        """Whether a path is in a vault's folder that belongs to a shared space."""
        return any(
            each == shared
            or (each not in self.folders and folded(each) == folded(shared))
            for shared in self._shared
            for each in (path, *folders_of(path))
        )

    def check_personal(self, path: str) -> None:
        """Raise `ConflictError` if a path belongs to a shared space."""
        if self.is_shared(path):
            message = Message(
                "share.folder_of_space",
                "That folder belongs to a shared space. Nothing was changed. Move the"
                " note to that space instead.",
            )
            raise ConflictError(message)

    def chosen(
        self, keys: Iterable[str], paths: Iterable[str]
    ) -> tuple[list[NodeKey], set[str]]:
        """Resolve a request's keys and paths to (node keys, folder paths). Raises if a
        path is missing or out of scope.
        """
        files = dict(self.files)
        found, folders = [*map(NodeKey, keys)], set[str]()
        for each in paths:
            path = normalized("NFC", each).strip("/")
            key = files.get(path) or files.get(path + SUFFIX)
            if not self.scope.covers(dirname(path)):
                raise self.scope.refusal()
            if self.scope.limits_kinds:  # a folder can have files that it does not see
                node = visible_node(self._graph, key) if key else None
                if node is None or not self.scope.has(node):
                    raise self.scope.refusal()
                found.append(node.key)
            elif path in self.folders:
                folders.add(path)
            elif key:
                found.append(key)
            else:
                raise not_found(path)
        return [*dict.fromkeys(found)], folders

    def checked_folder(self, path: str, field: str) -> str:
        """Return a folder that exists or can be made. Raises a `RefusedError`."""
        path = normalized("NFC", path).strip("/")
        if not self.scope.covers(path):
            raise self.scope.refusal()
        self.check_personal(path)
        found, *parts = path.split("/")
        if found not in self.folders:
            message = Message(
                "tree.no_source",
                "There is no notes folder '{name}'. A path must begin with one.",
                name=found,
            )
            raise NotFoundError(message)
        for part in parts:
            if f"{found}/{part}" not in self.folders:
                part = checked_name(part, field)  # noqa: PLW2901  # as it is stored
            found = f"{found}/{part}"
            if found not in self.folders:
                self.check_free(found, field)
        return found

    def check_free(self, path: str, field: str, former: str = "") -> None:
        """Raise unless a file or folder can get a path, instead of its `former` one."""
        check_path(path, field)
        self.check_personal(path)
        other = self._spelled.get(folded(path), former)
        if other != former:
            message = Message(
                "tree.name_taken",
                "'{path}' already exists. Nothing was changed.",
                path=other if self.scope == EVERYTHING else path,
            )
            raise ConflictError(message)

    def take(self, path: str) -> None:
        """Reserve a path for the rest of this request."""
        self._spelled[folded(path)] = path

    def take_free(self, path: str) -> str:
        """Reserve and return a path, with a number added if it is in use."""
        numbered = numbered_names(*splitext(path))
        found = next(each for each in numbered if folded(each) not in self._spelled)
        self.take(found)
        return found

    def changing(
        self, made: Iterable[str], removed: Iterable[str], more: Metadata | None = None
    ) -> list[Executable]:
        """Return commands that create and remove empty folders, and unlist those that
        have files now. `more` are further shared state fields to write.
        """
        change: Metadata = {}
        for path in (*self._outdated, *removed):
            change |= encode_empty_folder(path, exists=False)
        for path in made:
            change |= encode_empty_folder(path, exists=True)
        change |= more or {}
        return [PutUnlisted(key=SHARED_STATE_KEY, metadata=change)] if change else []

    def emptied(
        self, paths: Mapping[NodeKey, str], follow: Callable[[str], str]
    ) -> list[str]:
        """Return the folders that a move leaves empty. `paths` has the files' new
        paths, and `follow` maps a folder's old path to its new one.
        """
        moved = {at: paths.get(key, at) for at, key in self.files}
        after = (*moved.values(), *map(follow, self.empty))
        filled = _folders_of_all(after)
        left = _folders_of_all(at for at, to in moved.items() if at != to)
        return sorted(
            each for each in left - filled if "/" in each and follow(each) == each
        )

    def making(self, path: str) -> tuple[str, list[Executable]]:
        """Return a new folder's path and the commands that create it. Raises a
        `RefusedError`.
        """
        path = self.checked_folder(path, "path")
        self.check_free(path, "path")
        if len(self.empty) >= MAX_EMPTY_FOLDERS:
            message = Message(
                "tree.too_many_empty",
                "There are {limit} empty folders. Fill or remove one first.",
                limit=MAX_EMPTY_FOLDERS,
            )
            raise ConflictError(message)
        return path, self.changing([path], [])

    def removing(self, path: str) -> list[Executable]:
        """Return commands that remove a folder without files. Raises
        a `RefusedError`.
        """
        if path not in self.folders:
            raise not_found(path)
        if path in self._filled or "/" not in path:
            message = Message(
                "tree.not_empty",
                "Only an empty folder inside a notes folder can be removed.",
            )
            raise ConflictError(message)
        parent = dirname(path)
        kept = [parent] if "/" in parent and parent not in self._filled else []
        return self.changing(kept, (e for e in self.empty if is_within(e, path)))


def check_path(path: str, field: str) -> None:
    """Raise `InvalidError` if a notes folder would not sync a file at this path."""
    if len(path.encode()) > MAX_PATH_BYTES:
        raise InvalidError(field, too_long(MAX_PATH_BYTES))
    if is_foreign(path):
        detail = Message(
            "file_name.foreign",
            "looks like a temporary file or a conflict copy, which would not sync",
        )
        raise InvalidError(field, detail)


def not_found(path: str) -> NotFoundError:
    return NotFoundError(
        Message(
            "tree.not_found", "There is no note, file or folder '{path}'.", path=path
        )
    )


def is_within(path: str, folder: str) -> bool:
    """Whether `path` is `folder` or inside it."""
    return f"{path}/".startswith(f"{folder}/")


def folders_of(path: str) -> Iterator[str]:
    """Yield the folders that a path is in, the innermost first."""
    while path := path.rpartition("/")[0]:
        yield path


def _folders_of_all(paths: Iterable[str]) -> set[str]:
    parents = {path.rpartition("/")[0] for path in paths}
    return {each for parent in parents for each in folders_of(f"{parent}/")}
