"""Gives files that were attached in the graph a place in the folder of their notes."""

import posixpath
from collections.abc import Iterable, Iterator
from functools import partial
from itertools import count

from crdt.graph.commands import Executable, SetOrigin
from crdt.graph.origin import Origin, item_in, origin_of
from crdt.ids import NodeKey
from crdt.index.adjacency import PRESENT
from crdt.read_model.graph_view import visible_node
from crdt.read_model.origins import item_keys
from crdt.replica.replica import Replica
from daemon.attachments.described import described_file
from daemon.formats.markdown.attachments import ATTACHED
from daemon.notes.folders.note_paths import folded, is_kept_attachment
from daemon.notes.links.names import scope_of
from daemon.notes.moving.places import NewFilePlaces


def adopted(
    replica: Replica, source: str, notes: Iterable[NodeKey]
) -> list[Executable]:
    """Return commands that add the attachments of `notes` to their source.

    Otherwise the notes would link to files that are not in their folder.
    """
    index = replica.index
    edges, wanted = index.edges, index.edge_type_number(ATTACHED)
    ends = {
        index.keys.key(edges.targets[at]): key
        for key in sorted(notes, reverse=True)
        for at in edges.outgoing(index.keys.number(key))
        if edges.types[at] == wanted and edges.states[at] == PRESENT
    }
    files = [
        (key, node.label, ends[key])
        for key in sorted(ends)
        if (node := visible_node(replica, key)) is not None
        and origin_of(node) is None
        and described_file(node) is not None
    ]
    return [*_placing(replica, source, files)] if files else []


def placing_new_file(
    replica: Replica, key: str, label: str, note: str, default: str = ""
) -> list[Executable]:
    """Return commands that assign a new attachment a path in its note's source.

    `default` is the folder to use if the space has no setting.
    """
    source = scope_of(visible_node(replica, note)).source
    if not source or visible_node(replica, key) is not None:
        return []
    places = NewFilePlaces(replica)
    if places.chosen("attachments"):
        default = ""
    if not (default or places.folder("attachments", source, _item_of(replica, note))):
        return []
    return [*_placing(replica, source, [(key, label, note)], default)]


def _placing(
    replica: Replica,
    source: str,
    files: Iterable[tuple[str, str, str]],
    default: str = "",
) -> Iterator[Executable]:
    """Yield commands that assign unused paths to `files`: (key, label, note key)."""
    taken = {*map(folded, replica.read_store(partial(item_keys, source=source)))}
    places = NewFilePlaces(replica)
    for key, label, note in files:
        folder = places.folder("attachments", source, _item_of(replica, note))
        items = (posixpath.join(folder or default, name) for name in _names(label))
        item = next(each for each in items if folded(each) not in taken)
        taken.add(folded(item))
        if is_kept_attachment(item):
            yield SetOrigin(key=key, origin=Origin(source, item))


def _item_of(replica: Replica, note: str) -> str:
    node = visible_node(replica, note)
    return (node and item_in(node.metadata)) or ""


def _names(label: str) -> Iterator[str]:
    """Yield names for a file, the best first."""
    name = label.replace("/", "_")
    stem, ending = posixpath.splitext(name)
    yield name
    yield from (f"{stem} {number}{ending}" for number in count(2))
