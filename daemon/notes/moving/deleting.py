"""Moves notes, files and whole folders to the trash, as one step."""

from collections.abc import Iterable

import msgspec

from crdt.errors import ConflictError
from crdt.graph.commands import DeleteMap, Executable, KeepSubtopics
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node
from crdt.replica.replica import Replica
from crdt.store.sources.folder_deletions import add_folder_deletions
from daemon.notes.moving.folder_tree import FolderTree, is_within
from daemon.notes.moving.moving import apply_whole
from fractality_client.messages import Message


class DeletionPlan(msgspec.Struct, frozen=True):
    """The targets of a deletion, and the commands that remove them."""

    keys: list[NodeKey]
    empty_folders: list[str]
    commands: list[Executable]


def plan_deletion(
    tree: FolderTree, keys: Iterable[str], paths: Iterable[str]
) -> DeletionPlan:
    """Plan a deletion. A folder that only loses its last file stays."""
    named, folders = tree.chosen(keys, paths)
    if any("/" not in each for each in folders):
        message = Message(
            "tree.delete_source",
            "A whole notes folder cannot be deleted here. Nothing was changed.",
        )
        raise ConflictError(message)

    def is_deleted(path: str) -> bool:
        return any(is_within(path, each) for each in folders)

    within = (key for path, key in tree.files if is_deleted(path))
    nowhere = dict.fromkeys((*named, *within), "")
    empty = [*filter(is_deleted, tree.empty)]
    kept = tree.emptied(nowhere, lambda path: "" if is_deleted(path) else path)
    commands = [
        *(KeepSubtopics(key, of_root=False) for _, key in tree.files if key in nowhere),
        *map(DeleteMap, nowhere),
        *tree.changing(kept, empty),
    ]
    return DeletionPlan([*nowhere], empty, commands)


def apply_deletion(
    replica: Replica, plan: DeletionPlan, now_ms: int, request: bytes
) -> None:
    """Carry out a plan, or raise a `RefusedError` and change nothing."""
    apply_whole(replica, plan.commands, now_ms, request)
    nodes = (any_node(replica, key) for key in plan.keys)
    times = {each.deleted_ms for each in nodes if each and each.deleted_ms}
    replica.write_store(lambda store: add_folder_deletions(store, times))
