"""Finds the baseline of a folder that is shared again after it was unshared.

A file's merge base is the last version that its personal note had from the space,
also through another computer of the person. The ledger has the other files.
"""

from collections import Counter
from collections.abc import Iterable, Mapping
from functools import partial

from crdt.graph.ancestry import Ancestry, ancestry_of
from crdt.graph.origin import is_erased, origin_of
from crdt.read_model.graph_view import any_node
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
