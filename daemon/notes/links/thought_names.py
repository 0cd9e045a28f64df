"""Computes the names by which links refer to a node, with or without a file."""

from collections.abc import Iterator
from functools import partial

from crdt.graph.origin import origin_of
from crdt.graph.records import TOPIC_TYPE, Node
from crdt.properties.days import read_day
from crdt.read_model.graph_view import GraphView
from crdt.read_model.text_search.names import labelled_like
from daemon.formats.markdown.note_names import folded, last_name
from daemon.formats.markdown.note_paths import note_paths
from daemon.formats.records import ExportedNode


def file_name_of(node: Node) -> str:
    """Return the file name that a fileless note would get, without `.md`."""
    return note_paths([ExportedNode(node)]).get(node.key, node.label)


def last_names(node: Node) -> set[str]:
    """Return the folded base names (`last_name`) of a node's key, label and file."""
    origin = origin_of(node)
    path = origin.item if origin else file_name_of(node)
    return {form for each in (node.key, node.label, path) for form in name_forms(each)}


def name_forms(name: str) -> Iterator[str]:
    """Yield a name's folded base name, and the date that it denotes, if any."""
    yield last_name(name)
    if (day := read_day(name)) is not None:
        yield day.isoformat()


def thoughts_named(
    graph: GraphView, name: str, *, with_files: bool = False
) -> list[Node]:
    """Return the fileless notes whose label or future file name is `name`.

    With `with_files`, also those that have a file. A topic of a mind map counts only if
    it has a text, and nothing else has the name.
    """
    read = partial(labelled_like, name=name, with_files=with_files)
    found = [node for node in graph.read_store(read) if is_named(node, name)]
    others = [node for node in found if node.type != TOPIC_TYPE or origin_of(node)]
    return others or [node for node in found if node.has_body]


def is_named(node: Node, name: str) -> bool:
    """Whether `name` is a node's label or future file name, ignoring case."""
    return folded(name) in (folded(node.label), folded(file_name_of(node)))
