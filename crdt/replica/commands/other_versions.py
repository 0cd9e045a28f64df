"""Keeps a version of a text that cannot be merged, as a node beside the first one.

Rule: its key follows from its content. So it is there once, whoever makes it.
"""

import re
from collections.abc import Iterator, Sequence
from typing import Any, Final

import msgspec

from crdt.graph.commands import text_tag
from crdt.graph.conflict_copies import DISPUTED, copy_mark, copy_path
from crdt.graph.origin import Origin, origin_of, shown_metadata, with_origin
from crdt.graph.properties import FIELDS
from crdt.graph.records import DEFAULT_EDGE_TYPE, OTHER_VERSION, Edge, Metadata, Node
from crdt.ids import MAX_BODY_BYTES, MAX_KEY_BYTES, MAX_LABEL_BYTES, NodeKey, edge_id
from crdt.replica.staging.write_batch import WriteBatch

_SUFFIXES: Final = re.compile(r"(\.[A-Za-z]{1,16}){0,2}\Z")


def write_other_version(
    batch: WriteBatch,
    number: int,
    node: Node,
    text: str,
    mark: str = "",
    *,
    disputed: Sequence[str] = (),
) -> None:
    """Stage a conflict copy of node `number`, with the fields of `node` and `text`.

    A note's copy gets a file beside the original; other copies get an edge. The name is
    derived from `mark`, or else from the text. `disputed` names the conflicting
    properties, if the conflict is not in the text.
    """
    for part in _parts(text):
        _write(batch, number, node, part, mark or part, disputed=disputed)


def write_other_values(batch: WriteBatch, number: int, values: Metadata) -> None:
    """Stage a conflict copy of node `number` that has other `values` of properties."""
    if values and (node := batch.node(number)) is not None:
        other = msgspec.structs.replace(node, metadata=node.metadata | values)
        mark, text = msgspec.json.encode(values).decode(), batch.text(number)
        write_other_version(batch, number, other, text, mark, disputed=[*values])


def write_other_file(batch: WriteBatch, node: Node, file: Any) -> None:
    """Stage a conflict copy of an attachment, if `file` describes a different file."""
    origin, now = origin_of(node), batch.now_ms
    match file, node.metadata.get("file"):
        case {"hash": str(own)}, {"hash": present} if own != present:
            item = copy_path(origin.item if origin else node.label, own)
        case _:
            return
    key = NodeKey(copy_path(node.key, own))
    if len(key.encode()) > MAX_KEY_BYTES:
        key = NodeKey(_with_ending(node.key, copy_mark(own), MAX_KEY_BYTES))
    if batch.node(batch.index.keys.number(key)) is None:
        metadata = with_origin({"file": file}, origin and Origin(origin.source, item))
        label = _with_ending(item.rpartition("/")[2], "", MAX_LABEL_BYTES)
        batch.create_node(Node(key, label, "file", metadata, node.network, now, now, 1))


def _write(
    batch: WriteBatch,
    number: int,
    node: Node,
    text: str,
    mark: str,
    *,
    disputed: Sequence[str],
) -> None:
    origin = origin_of(node)
    ending = copy_mark(text_tag(mark))
    key = NodeKey(_with_ending(node.key, ending, MAX_KEY_BYTES))
    if batch.node(batch.index.keys.number(key)) is not None:
        return
    metadata, label = shown_metadata(node.metadata), node.label
    if origin is None:
        label = _with_ending(label, ending, MAX_LABEL_BYTES)
    else:
        item = _SUFFIXES.sub(lambda end: ending + end[0], origin.item, count=1)
        metadata = with_origin(metadata, msgspec.structs.replace(origin, item=item))
        # A label that differs from the file name would be written as a title.
        if f"/{origin.item}".endswith(f"/{label}.md"):
            label = _with_ending(item.rpartition("/")[2][:-3], "", MAX_LABEL_BYTES)
    if disputed:
        metadata[DISPUTED] = [*disputed]
        metadata |= {e: node.metadata[e] for e in disputed if e in FIELDS}
    now = batch.now_ms
    other = batch.create_node(
        Node(key, label, OTHER_VERSION, metadata, node.network, now, now, 1)
    )
    batch.write_text(other, key, lambda _: text)
    # No edge from a note with a file, which would show it as a link.
    if origin is None and batch.is_visible(number):
        kind = DEFAULT_EDGE_TYPE
        edge = Edge(edge_id(node.key, kind, key), node.key, key, kind, 1.0, {}, now, 1)
        batch.create_edge(edge, (number, other))


def _parts(text: str) -> Iterator[str]:
    """Yield a text in parts that fit into a node: others may have made it longer."""
    if len(text.encode()) <= MAX_BODY_BYTES:
        yield text
        return
    length = MAX_BODY_BYTES // 4  # no character takes more than four bytes
    for start in range(0, len(text), length):
        yield text[start : start + length]


def _with_ending(text: str, ending: str, limit: int) -> str:
    """Return `text` with an ending, cut before it to have at most `limit` bytes."""
    return text.encode()[: limit - len(ending)].decode(errors="ignore") + ending
