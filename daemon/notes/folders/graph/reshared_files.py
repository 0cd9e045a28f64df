"""Finds the baseline of a folder that is shared again after it was unshared.

A file's merge base is the last version that its personal note had from the space. A
note that was deleted meanwhile gets an entry too, so that it counts as a missing file.
"""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from functools import partial
from posixpath import basename

from crdt.graph.ancestry import Ancestry, ancestry_of
from crdt.graph.origin import became, is_erased, is_marked, origin_of
from crdt.graph.records import Node
from crdt.read_model.graph_view import any_node, visible_node
from crdt.read_model.origins import read_items
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import IGNORED, read_agreed
from daemon.notes.folders.graph.first_meetings import past_contents
from daemon.notes.folders.graph.old_copies import BasedFile
from daemon.notes.folders.graph.unshared_files import based_on_ancestor


def personal_ancestries(
    replica: Replica, vault: int, path: str, space: str
) -> dict[str, Ancestry]:
    """Return, by relative path, the `Ancestry` of each note below `path` that was
    unshared from `space`. `vault` is the notes folder's row id.
    """
    return {
        entry.path.removeprefix(f"{path}/"): found
        for entry in replica.read_store(partial(read_agreed, folder=vault))
        if entry.path.startswith(f"{path}/") and entry.file != IGNORED
        if (node := any_node(replica, entry.node)) and (found := ancestry_of(node))
        if found.space == space
    }


def deleted_notes(
    replica: Replica, source: str, requests: Collection[str]
) -> list[tuple[str, Ancestry]]:
    """Return name and ancestry of each deleted note that these requests unshared."""
    rows = replica.read_store(partial(read_items, source=source))
    heirs = [
        (basename(origin.item), node, found)
        for _, key, _ in rows
        if (node := any_node(replica, key)) and (found := ancestry_of(node))
        if found.unshared in requests and (origin := origin_of(node))
    ]
    kept = {found.key for _, node, found in heirs if not _is_deleted(node)}
    return [(name, found) for name, _, found in heirs if found.key not in kept]


def _is_deleted(node: Node) -> bool:
    return node.deleted_ms is not None and not (became(node) or is_marked(node))


def sources_of(replica: Replica, ancestries: Iterable[Ancestry]) -> Counter[str]:
    """Count the ancestor notes in the shared space by their source."""
    nodes = filter(None, (any_node(replica, each.key) for each in ancestries))
    return Counter(each.source for each in map(origin_of, nodes) if each)


def shared_bases(
    replica: Replica, source: str, ancestries: Mapping[str, Ancestry]
) -> list[BasedFile]:
    """Pair files that are shared again with their former nodes and merge bases."""
    return [
        based_on_ancestor(path, node, each, [*past_contents(replica, each.key)])
        for path, each in ancestries.items()
        if (node := any_node(replica, each.key)) and not is_erased(node)
        if (origin := origin_of(node)) and origin.source == source
    ]


def deleted_bases(
    replica: Replica,
    source: str,
    deleted: Iterable[tuple[str, Ancestry]],
    items: Collection[str],
) -> list[BasedFile]:
    """Return entries for the shared notes whose personal ones were `deleted`. Skip one
    that was renamed since, or whose path is among the `items` of the folder's files.
    """
    based = (
        based_on_ancestor(origin.item, node, each, [*past_contents(replica, node.key)])
        for name, each in deleted
        if (node := visible_node(replica, each.key)) and (origin := origin_of(node))
        if origin.source == source
        and basename(origin.item) == name
        and origin.item not in items
    )
    return [(entry, base) for entry, base in based if base is not None]
