"""Replaces the labels and edges that the legacy rules derived from a note.

By those rules the first heading was the label wherever it stood, and all links were
read as Obsidian reads them. Their edges have no mark of being derived.
"""

from collections.abc import Iterable, Iterator
from functools import partial

from msgspec.structs import replace

from crdt.graph.commands import DeriveEdges, DeriveLabel, Executable, PatchNode
from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.read_model.graph_view import body_text
from crdt.read_model.past.node_past import UNDO_REQUEST, changes_of
from daemon.formats.markdown import notes
from daemon.formats.markdown.links import Dialect
from daemon.notes.links.deriving import Deriver, LinkOptions
from daemon.notes.links.linker import Linker
from daemon.notes.links.names import scope_of


def read_again(linker: Linker, keys: Iterable[NodeKey], now_ms: int) -> None:
    """Derive the edges and labels of notes by the present rules."""
    nodes = filter(None, map(linker.names.node, keys))
    commands = [each for node in nodes for each in _deriving(linker.deriver, node)]
    linker.apply(commands, now_ms, UNDO_REQUEST)


def _deriving(deriver: Deriver, node: Node) -> Iterator[Executable]:
    scope, said = scope_of(node), deriver.read(node)
    is_special = notes.dialect_of(scope.path, node.metadata) is not Dialect.OBSIDIAN
    for command in deriver.deriving(node, LinkOptions(), said=said):
        if is_special and isinstance(command, DeriveEdges):
            legacy = deriver.read(node, dialect=Dialect.OBSIDIAN).pointers
            wanted = {(link.type, link.target) for link in command.links}
            gone = deriver.unmarked(legacy, scope, wanted)
            yield replace(command, gone={*command.gone, *gone})
        else:
            yield command
    label, former = said.labels.present, said.labels.by_any_heading
    if node.label in said.labels and label != former:
        yield DeriveLabel(key=node.key, label=label, former=former)


def restore_lost_label(linker: Linker, key: NodeKey, now_ms: int) -> None:
    """Restore a label that a person set here, if it has just lost to the one that
    `read_again` derived on a device which had not seen it.
    """
    replica, node = linker.replica, linker.names.node(key)
    if node is None or not scope_of(node).source:
        return
    # Without the properties, because the person's label may have become a `title`.
    text = notes.stored_text({}, body_text(replica, key))
    labels = notes.read(scope_of(node).path, text).labels
    if node.label != labels.present or labels.present == labels.by_any_heading:
        return
    number = replica.index.keys.number(key)
    changes = replica.read_store(partial(changes_of, node=number))
    lost = next((each.before.fields for each in changes if each.is_lost), None)
    if lost is not None and lost.label not in labels:
        linker.apply([PatchNode(key, label=lost.label)], now_ms, UNDO_REQUEST)
