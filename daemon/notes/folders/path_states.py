"""Determines the state of one path in a notes folder, for `fractality why PATH`.

It runs concurrently with the folder's cycle, so it changes nothing there and reads the
ignore file anew. It reads the cycle's state only in atomic operations.
"""

import os
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Final, Literal

import msgspec
from msgspec.structs import replace

from crdt.store.sources.notes_folders import NotesFolder
from daemon.formats.ignore_rules import IgnoreFileError
from daemon.notes.folders.cycle import FolderCycle
from daemon.notes.folders.disk.classifier import PathClassifier, PathObstacle
from daemon.notes.folders.disk.errors import LINKED_EDITOR, MISSING_DISK, NOT_FOLLOWED
from daemon.notes.folders.note_paths import folded, is_synced, item_at
from daemon.notes.folders.notes_disk import NotesDisk
from daemon.notes.folders.skip_rules import SkipRule, rule_by_name
from daemon.notes.foreign_files import ODD_NAME, shown_name
from daemon.notes.moving.folder_tree import folders_of, is_within
from daemon.sync.store_and_forward.disk import FolderFaultError
from fractality_client import platform
from fractality_client.messages import Message, message_of

type StateName = Literal["synced", "left_out", "attention", "missing", "outside"]

_RENAME: Final = Message("path_state.rename.fix", "To sync it, give it another name.")
_FIXES: Final[Mapping[SkipRule, str]] = {
    SkipRule.IGNORED: Message(
        "path_state.ignored.fix", "To sync it, remove that pattern from the file."
    ),
    SkipRule.HIDDEN: Message(
        "path_state.hidden.fix", "To sync it, use names that do not begin with a dot."
    ),
    SkipRule.HELPER: _RENAME,
    SkipRule.UNFINISHED: _RENAME,
    SkipRule.EDITOR_OFF: Message(
        "path_state.editor_off.fix",
        "In a personal notes folder, opt in with 'fractality folder configure"
        " --settings' or '--plugins'.",
    ),
    SkipRule.LINK: Message(
        "path_state.link.fix",
        "To sync it, put the file or folder itself in place of the link.",
    ),
}
_RETRIED: Final = Message(
    "path_state.retried.fix", "Remove the cause; syncing then continues by itself."
)
_REPLACE_LINK: Final = Message(
    "path_state.linked_editor.fix",
    "Put the file or folder itself in place of the link, or add its path to"
    " .fractalityignore.",
)


class PathState(msgspec.Struct, frozen=True):
    """The sync state of a path, with a remedy."""

    state: StateName
    cause: str
    fix: str | None = None
    rule: SkipRule | None = None
    pattern: tuple[str, str] | None = None
    """The absolute path of an ignore file, and its line that matches."""
    marked: str | None = None
    """The absolute path of the enclosing folder that belongs to a shared space."""


OUTSIDE: Final = PathState(
    "outside",
    Message("path_state.outside", "it is in none of the notes folders of this device"),
    Message(
        "path_state.outside.fix",
        "Move it into one, or add its folder: fractality folder add FOLDER",
    ),
)
_SYNCED: Final = PathState("synced", Message("path_state.synced", "it is synced"))
_WAITING: Final = PathState(
    "attention",
    Message("path_state.waiting", "a change of it is waiting to be synced"),
    Message("path_state.waiting.fix", "Ask again in a moment."),
)
_MISSING: Final = PathState(
    "missing",
    Message("path_state.missing", "neither the folder nor the graph has this path"),
    Message(
        "path_state.missing.fix",
        "Check the name. A deleted note may be in the trash: see 'fractality"
        " restore-node --help'.",
    ),
)


class NotesFolderView(msgspec.Struct, frozen=True):
    """The current state of a notes folder."""

    folder: NotesFolder
    space: str | None = None
    """The id of its shared space."""
    cycle: FolderCycle | None = None
    """None if the folder is paused."""
    left_out: Mapping[str, str] = {}
    is_idle: bool = False
    trouble: tuple[str, str | None] | None = None
    """The problem that stops the whole folder, and its remedy."""


def path_state(view: NotesFolderView, path: str) -> PathState:
    """Return the state of a path in a folder; "" is the folder itself. Blocks."""
    # A link is listed, but its state is that of its rule.
    obstacles = {at: why for at, why in view.left_out.items() if why != NOT_FOLLOWED}
    view = replace(view, left_out=obstacles)
    disk, cycle = _fresh_disk(view), view.cycle
    stopped = None if view.trouble is None else PathState("attention", *view.trouble)
    try:
        disk.ignore.read()
    except IgnoreFileError as error:
        return stopped or PathState("attention", message_of(error), _RETRIED)

    def is_wanted(each: str) -> bool:
        if cycle is not None and each in cycle.baseline.paths:
            return not disk.is_ignored(each)
        return is_synced(each) and not disk.is_ignored(each)

    classifier = disk.classifier(is_wanted)
    path = _as_listed(classifier.root, path)
    if (reported := _reported(view.left_out, path)) is not None:
        return _obstructed(view, reported)
    part, verdict = classifier.of_path(path) if path else ("", None)
    if isinstance(verdict, PathObstacle):
        return stopped or _obstructed(view, verdict)
    if verdict is not None:
        return _by_rule(view, classifier, path, part, verdict)
    if stopped or cycle is None:
        return stopped or _WAITING
    if disk.has(path) and (classifier.root / path).is_dir():
        return _of_folder(view, path)
    return _of_file(view, cycle, disk, path)


def _fresh_disk(view: NotesFolderView) -> NotesDisk:
    folder = view.folder
    if view.cycle is not None:
        folder = replace(folder, inner_mounts=view.cycle.inner_mounts)
    return NotesDisk(folder, space=view.space)


def _as_listed(root: Path, path: str) -> str:
    """Return a path in the case and the Unicode form that the disk has."""
    found: list[str] = []
    for part in path.split("/") if path else ():
        names = [part]
        with suppress(OSError):
            names = os.listdir(root.joinpath(*found))
        form = folded if os.path.lexists(root.joinpath(*found, part)) else item_at
        same = (each for each in names if form(each) == form(part))
        found.append(part if part in names else min(same, default=part))
    return "/".join(found)


def _reported(left_out: Mapping[str, str], path: str) -> PathObstacle | None:
    folders = (f"{each}/" for each in (path, *folders_of(path)))
    for each in (path, shown_name(path), item_at(path), *folders):
        if each in left_out:
            return PathObstacle(each, left_out[each])
    # A request has the name of such a folder only as it is reported.
    odd = (each for each in folders_of(path) if left_out.get(each) == ODD_NAME)
    return next((PathObstacle(each, ODD_NAME) for each in odd), None)


def _obstructed(view: NotesFolderView, obstacle: PathObstacle) -> PathState:
    fix: str = _REPLACE_LINK if obstacle.reason == LINKED_EDITOR else _RETRIED
    if obstacle.reason == MISSING_DISK:
        mounts = view.cycle.inner_mounts if view.cycle else view.folder.inner_mounts
        around = (each for each in mounts if is_within(obstacle.path, each))
        mount = Path(view.folder.path, min(around, default=obstacle.path))
        fix = Message(
            "path_state.missing_disk.fix",
            "Connect the disk. If it is gone for good: {command}",
            command=f"fractality folder forget-disk {platform.quote(str(mount))}",
        )
    return PathState("attention", obstacle.reason, fix)


def _by_rule(
    view: NotesFolderView,
    classifier: PathClassifier,
    path: str,
    part: str,
    rule: SkipRule,
) -> PathState:
    root, cycle = Path(view.folder.path), view.cycle
    if rule is SkipRule.MARKED:
        cause = Message(
            "path_state.marked",
            "{folder} is left to a shared space, but no open space syncs it",
            folder=root / part,
        )
        fix = Message("path_state.marked.fix", "See 'fractality status'.")
        return PathState("attention", cause, fix, marked=str(root / part))
    if cycle is not None:
        is_replaced = rule in (SkipRule.LINK, SkipRule.SPECIAL)
        if is_replaced and path in cycle.baseline.paths:
            return _WAITING
        if not os.path.lexists(classifier.root / path):
            if (renamed := _under_other_name(cycle, path)) is not None:
                return renamed
            if rule is not SkipRule.EDITOR_OFF and not _is_in_graph(cycle, path):
                return _MISSING
    state = PathState("left_out", rule.value, _FIXES.get(rule), rule)
    if rule is not SkipRule.IGNORED:
        return state
    whole = classifier.root / part
    is_folder = part != path or whole.is_dir()
    found = classifier.rules.pattern_for(part, is_folder=is_folder)
    if found is None:
        return state
    return replace(state, pattern=(os.path.normpath(root / found[0]), found[1]))


def _of_folder(view: NotesFolderView, path: str) -> PathState:
    inside = sorted(e for e in view.left_out if not path or is_within(e, path))
    if inside:
        cause = Message(
            "attention.left_out",
            "it leaves out {count} of its files, such as {name}: {reason}",
            count=len(inside),
            name=inside[0],
            reason=view.left_out[inside[0]],
        )
        fix = Message(
            "notes_folder.unread_files.fix",
            "'fractality folder list' names them, with the reasons.",
        )
        return PathState("attention", cause, fix)
    if path and (rule := rule_by_name(f"{path}/")) is not None:
        return PathState("left_out", rule.value, _FIXES.get(rule), rule)
    return _SYNCED if view.is_idle else _WAITING


def _of_file(
    view: NotesFolderView, cycle: FolderCycle, disk: NotesDisk, path: str
) -> PathState:
    key = cycle.baseline.paths.get(path)
    entry = None if key is None else cycle.baseline.entries.get(key)
    if entry is None and not disk.has(path):
        if (renamed := _under_other_name(cycle, path)) is not None:
            return renamed
        return _WAITING if _is_in_graph(cycle, path) else _MISSING
    with suppress(FolderFaultError):  # the cycle is about to find that, too
        if entry is not None and entry.file.is_still(disk.mark(path)):
            node = cycle.nodes.visible.get(entry.node)
            if view.is_idle or (node is not None and node.state == entry.state):
                return _SYNCED
    return _WAITING


def _under_other_name(cycle: FolderCycle, path: str) -> PathState | None:
    """Return the state of a graph path whose file has a different name on this disk."""
    for key in cycle.baseline.by_item[item_at(path)]:
        entry = cycle.baseline.entries.get(key)
        if entry is not None and entry.path != path:
            cause = Message(
                "path_state.other_name",
                "it is synced, and is called {name} on this device",
                name=entry.path,
            )
            return PathState("synced", cause)
    return None


def _is_in_graph(cycle: FolderCycle, path: str) -> bool:
    item = item_at(path)
    return any(is_within(each.item, item) for each in [*cycle.nodes.visible.values()])
