"""Knows by which names links mean a thought that has no file."""

from functools import partial

from crdt.graph.records import Node
from crdt.read_model.words.names import labelled_like
from crdt.replica.replica import Replica
from daemon.interchange.markdown.note_names import folded
from daemon.interchange.markdown.note_paths import note_paths
from daemon.interchange.records import ExportedNode


def file_name_of(node: Node) -> str:
    """Return the name that the file of a thought gets, without `.md`."""
    return note_paths([ExportedNode(node)]).get(node.key, node.label)


def thoughts_named(
    replica: Replica, name: str, *, with_files: bool = False
) -> list[Node]:
    """Return the thoughts with a name as their label, or as that of their future file.

    With `with_files`, also those that have a file.
    """
    read = partial(labelled_like, name=name, with_files=with_files)
    wanted = folded(name)
    return [
        node
        for node in replica.read_store(read)
        if wanted in (folded(node.label), folded(file_name_of(node)))
    ]
