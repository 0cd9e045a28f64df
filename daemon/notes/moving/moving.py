"""Moves and renames notes, files and folders, and updates the affected links.

Rules of this file:
1. A move is one step for undo. If any part is refused, nothing changes.
2. A move is one transaction. If many texts link to a few moved files, it only stores
   their new targets, and `link_updates` applies those in batches. So other writes need
   not wait.
3. Only the graph changes. Each notes folder then moves its files.
4. Nothing gets a path that is in use.
"""

from collections.abc import Callable, Generator, Iterator, Mapping, Sequence
from functools import partial
from itertools import batched
from posixpath import basename, dirname

import msgspec
from msgspec.structs import replace

from crdt.errors import ConflictError, InvalidError, NotFoundError, RefusedError
from crdt.graph.commands import Executable, PatchNode, PutBody, SetOrigin
from crdt.graph.limits import check_body
from crdt.graph.origin import Origin, origin_of, with_origin
from crdt.graph.records import Metadata, Node
from crdt.graph.scope import EVERYTHING, NodeScope
from crdt.ids import NodeKey
from crdt.replica.replica import Replica
from crdt.store.bodies import body_hashes
from crdt.store.database import Connection
from crdt.store.sources.pending_links import write_pending_links
from daemon.formats.markdown.note_paths import describes_file, has_note
from daemon.formats.markdown.notes import SUFFIX, is_note
from daemon.notes.foreign_files import is_helper
from daemon.notes.links.link_updates import (
    BATCH_TEXTS,
    NewTargets,
    encoded_batches,
    update_links,
)
from daemon.notes.links.linker import Linker
from daemon.notes.links.names import scope_of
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
    linker: Linker,
    files: CanvasFiles,
    wanted: WantedMove,
    wall_ms: Callable[[], int],
    request: bytes,
) -> Iterator[MoveOutcome | None]:
    """Carry out a move, or raise a `RefusedError` and change nothing.

    Yields None wherever other writes may run, and at last the outcome.
    """
    yield from _settling(linker, wall_ms)
    plan = _MovePlan(linker, wanted)
    # A program's move also marks links, which must not lag behind it.
    if wanted.scope == EVERYTHING and len(plan.moved) <= BATCH_TEXTS < len(
        plan.writers
    ):
        plan = yield from _plan_ahead(linker, plan, wall_ms)
    outcome = _commit(linker, files, plan, wall_ms(), request)
    while update_links(linker.replica, wall_ms()):
        yield None
    yield outcome


def _settling(linker: Linker, wall_ms: Callable[[], int]) -> Iterator[None]:
    """Bring the edges up to date in batches: links are found by them."""
    # The second call begins with the texts that were written between the batches.
    while linker.settle(wall_ms()) or linker.settle(wall_ms()):
        yield None


def _plan_ahead(
    linker: Linker, first: _MovePlan, wall_ms: Callable[[], int]
) -> Generator[None, None, _MovePlan]:
    """Find the new targets of the links in other texts, in batches.

    Returns a current plan with the targets for the texts that are still unchanged.
    """
    wanted, before = first.wanted, _versions(linker, first.writers)
    others = sorted(first.writers - first.files.keys())
    found: dict[NodeKey, NewTargets] = dict.fromkeys(others, ())
    for batch in batched(others, BATCH_TEXTS, strict=False):
        yield None
        with linker.names.including(wanted.foreign):
            texts = relinking.relink(linker, first.moved, first.follow, batch)
        for key, text in texts.items():
            found[key] = text.targets
            for body in (each for each in text.commands if isinstance(each, PutBody)):
                check_body(body.text)
    yield from _settling(linker, wall_ms)
    plan = _MovePlan(linker, wanted)
    now = _versions(linker, plan.writers)
    # The writers include the namesakes. If one has moved, any target may be wrong.
    paths = [{scope_of(node) for node, _ in each.values()} for each in (before, now)]
    if paths[0] == paths[1] and plan.moved == first.moved:
        plan.ahead = {k: e for k, e in found.items() if now.get(k) == before.get(k)}
    return plan


def _versions(linker: Linker, keys: set[NodeKey]) -> dict[NodeKey, tuple[Node, bytes]]:
    """Return the visible nodes among `keys`, each with the hash of its text."""
    nodes = filter(None, map(linker.names.node, keys))
    numbers = {linker.replica.index.keys.number(node.key): node for node in nodes}
    hashes = linker.replica.read_store(lambda store: body_hashes(store, numbers))
    return {node.key: (node, hashes.get(at, b"")) for at, node in numbers.items()}


def _commit(
    linker: Linker,
    files: CanvasFiles,
    plan: _MovePlan,
    now_ms: int,
    request: bytes,
) -> MoveOutcome:
    """Write a move, and store the link updates that were planned ahead."""
    wanted, tree, moved, ahead = plan.wanted, plan.tree, plan.moved, plan.ahead
    replica, scope = linker.replica, wanted.scope
    try:
        with linker.names.including(wanted.foreign):
            writers = plan.writers - ahead.keys()
            found = relinking.relink(linker, moved, plan.follow, writers, scope)
            relinked = {key: each.commands for key, each in found.items()}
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
    later = {key: targets for key, targets in ahead.items() if targets}
    batches = encoded_batches(later, [e for e, _ in plan.files.values()], request)
    with linker.moving(plan.files.keys() - relinked.keys()):
        apply_whole(
            replica,
            commands,
            now_ms,
            request,
            partial(write_pending_links, batches=batches),
        )
    texts = sum(not is_hidden(linker.names, scope, key) for key in {*relinked, *later})
    return MoveOutcome(len(moved), texts, empty, former if scope == EVERYTHING else {})


def apply_whole(
    replica: Replica,
    commands: Sequence[Executable],
    now_ms: int,
    request: bytes | None = None,
    beside: Callable[[Connection], None] = lambda _: None,
) -> None:
    """Carry out all commands, or raise the `RefusedError` of one and change nothing.

    `beside` writes other tables in the same transaction.
    """

    def check(store: Connection, outcomes: Sequence[object]) -> None:
        for each in outcomes:
            if isinstance(each, RefusedError):
                raise each
        beside(store)

    if commands:
        replica.apply(commands, now_ms, request, beside=check)


class _MovePlan:
    """The new paths of a move, checked."""

    def __init__(self, linker: Linker, wanted: WantedMove) -> None:
        self._names, self.wanted = linker.names, wanted
        self.tree = tree = FolderTree(linker.replica, wanted.scope)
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
        self.moved = [_at(linker.replica, *each) for each in self.files.values()]
        """The `files` as they will be."""
        with linker.names.including(wanted.foreign):
            self.writers = relinking.possible_writers(linker, self.moved)
        self.ahead: Mapping[NodeKey, NewTargets] = {}
        """The `writers` whose links are updated after the move, in batches."""

    def follow(self, path: str) -> str:
        """Return where a path is after the folders have moved."""
        for folder in (path, *folders_of(path)):
            if folder in self._folders:
                return self._folders[folder] + path.removeprefix(folder)
        return path

    def _node(self, key: NodeKey) -> Node:
        node = self._names.node(key)
        if node is None or not self.tree.scope.has(node):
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
        self.tree.check_free(new, "name", path)
        self.tree.take(new)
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
