"""Finds the baseline of a folder that is shared again after it was unshared.

A file's merge base is the last version that its personal note had from the space,
also through another computer of the person. The ledger has the other files.
"""

from collections import Counter
from collections.abc import Iterable, Mapping
from functools import partial

from msgspec.structs import replace

from crdt.graph.ancestry import Ancestry, ancestry_of
from crdt.graph.origin import is_erased, origin_of
from crdt.read_model.graph_view import any_node
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import read_agreed
from daemon.formats.markdown.notes import is_note
from daemon.notes.folders.graph.first_meetings import past_contents
from daemon.notes.folders.graph.old_copies import BasedFile
from daemon.notes.folders.graph.unshared_files import based_on_ancestor
from daemon.notes.folders.note_paths import item_at


def personal_ancestries(
    replica: Replica, vault: int, path: str, space: str
) -> dict[str, Ancestry]:
    """Return, by relative path, the `Ancestry` of each note below `path` that was
    unshared from `space`. `vault` is the notes folder's row id.

    Ignored notes count too: after an interrupted sharing, the vault ignores all.
    """
    return {
        entry.path.removeprefix(f"{path}/"): found
        for entry in replica.read_store(partial(read_agreed, folder=vault))
        if entry.path.startswith(f"{path}/") and is_note(entry.path)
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
    """Pair files that are shared again with their former nodes and merge bases.

    Each entry has the item of the unsharing, so a later rename of its file shows.
    """
    found = list[BasedFile]()
    for path, each in ancestries.items():
        node = any_node(replica, each.key)
        origin = None if node is None or is_erased(node) else origin_of(node)
        if node and origin and origin.source == source:
            contents = [*past_contents(replica, each.key)]
            entry, base = based_on_ancestor(path, node, each, contents)
            found.append((replace(entry, item=each.item or item_at(path)), base))
    return found
