"""Keeps a new or restored file from taking the name or the links of another one."""

from collections.abc import Iterator
from posixpath import splitext

from msgspec.structs import replace

from crdt.graph.commands import Executable, PatchNode, SetOrigin
from crdt.graph.origin import Origin, origin_of
from crdt.graph.records import Node
from crdt.ids import NodeKey
from daemon.formats.markdown.note_names import folded, last_name
from daemon.formats.numbered_names import numbered_names
from daemon.notes.links.linker import Linker
from daemon.notes.links.names import GraphNames
from daemon.notes.moving.labels import label_at


def free_item(names: GraphNames, key: NodeKey, origin: Origin) -> str:
    """Return the path of `origin` for a node; numbered if another file has it."""
    source = names.source(origin.source)

    def is_free(item: str) -> bool:
        others = (e for e in source.called(last_name(item)) if e != key)
        return all(folded(source.files[each].item) != folded(item) for each in others)

    return next(filter(is_free, numbered_names(*splitext(origin.item))))


def giving_way(linker: Linker, node: Node) -> Iterator[Executable]:
    """Yield commands that rename a node's file if another one has its path."""
    origin = origin_of(node)
    item = origin and free_item(linker.names, node.key, origin)
    if origin and item and item != origin.item:
        yield SetOrigin(key=node.key, origin=replace(origin, item=item))
        if (label := label_at(linker.replica, node, item)) != node.label:
            yield PatchNode(node.key, label=label)
