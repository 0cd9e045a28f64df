"""Gives files that were attached in the graph a place in the folder of their notes."""

import posixpath
from collections.abc import Iterable, Iterator
from functools import partial
from itertools import count

from crdt.graph.commands import Executable, SetOrigin
from crdt.graph.origin import Origin, origin_of
from crdt.ids import NodeKey
from crdt.index.adjacency import PRESENT
from crdt.read_model.graph_view import visible_node
from crdt.read_model.origins import item_keys
from crdt.replica.replica import Replica
from daemon.attachments.described import described_file
from daemon.interchange.markdown.attachments import ATTACHED
from daemon.notes_folders.note_paths import folded, is_kept_attachment


def adopted(
    replica: Replica, source: str, notes: Iterable[NodeKey]
) -> list[Executable]:
    """Return what makes files of some notes items of the same source.

    Without that, the notes would link to something that is not in their folder.
    """
    index = replica.index
    edges, wanted = index.edges, index.edge_type_number(ATTACHED)
    ends = {
        index.keys.key(edges.targets[at])
        for key in notes
        for at in edges.outgoing(index.keys.number(key))
        if edges.types[at] == wanted and edges.states[at] == PRESENT
    }
    files = [
        node
        for key in sorted(ends)
        if (node := visible_node(replica, key)) is not None
        and origin_of(node) is None
        and described_file(node) is not None
    ]
    if not files:
        return []
    taken = {*map(folded, replica.read_store(partial(item_keys, source=source)))}
    commands: list[Executable] = []
    for node in files:
        item = next(each for each in _names(node.label) if folded(each) not in taken)
        taken.add(folded(item))
        if is_kept_attachment(item):
            commands.append(SetOrigin(key=node.key, origin=Origin(source, item)))
    return commands


def _names(label: str) -> Iterator[str]:
    """Yield names for a file, the best first."""
    name = label.replace("/", "_")
    stem, ending = posixpath.splitext(name)
    yield name
    yield from (f"{stem} {number}{ending}" for number in count(2))
