"""Computes a node's label after its file has moved."""

from posixpath import basename

from crdt.graph.origin import Origin, origin_of
from crdt.graph.records import Node
from crdt.read_model.graph_view import body_text
from crdt.replica.replica import Replica
from crdt.unicode_forms import normalized
from daemon.formats.labels import label_of
from daemon.formats.markdown import logseq, notes
from daemon.formats.markdown.note_text import NoteText


def label_at(replica: Replica, node: Node, item: str) -> str:
    """Return a node's label after a move to `item`. Only a label derived from the path
    changes.
    """
    origin = origin_of(node)
    if origin is None or _naming(origin.item) == _naming(item):
        return node.label
    if not notes.is_note(origin.item):
        return file_label(item) if node.label == file_label(origin.item) else node.label
    text = _text_of(replica, node, origin)
    if not notes.gives_label(_path_of(origin.item), text, node.label):
        return node.label
    return notes.label_in(_path_of(item), text)


def has_derived_label(replica: Replica, node: Node) -> bool:
    """Whether a note's label follows from its file."""
    origin = origin_of(node)
    if origin is None or not notes.is_note(origin.item):
        return False
    text = _text_of(replica, node, origin)
    return notes.gives_label(_path_of(origin.item), text, node.label)


def file_label(item: str) -> str:
    """Return the label of a file that is no note."""
    return label_of(basename(item)) or item


def _text_of(replica: Replica, node: Node, origin: Origin) -> NoteText:
    content = (origin.front or "") + body_text(replica, node.key)
    return notes.text_of(content.encode())


def _path_of(item: str) -> str:
    return normalized("NFC", item)[: -len(notes.SUFFIX)]


def _naming(item: str) -> tuple[str, bool]:
    """Return the parts of a path that determine a label: the file name, and whether it
    is a Logseq page.
    """
    return basename(item), logseq.is_page(_path_of(item))
