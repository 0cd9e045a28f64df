"""Reads a note of a legacy export, which has no hidden graph file.

Such a note describes its node in the field `fractality` of its front matter. All other
fields are metadata. If the text was edited since, its links and tags count, too.
"""

import hashlib
from typing import Any, Final

import msgspec

from crdt.errors import InvalidError
from crdt.graph.commands import ImportEdge, ImportNode, PutBody
from crdt.graph.records import Metadata
from crdt.ids import check_key
from crdt.properties import front_matter
from daemon.formats.markdown import links
from daemon.formats.markdown.notes import SUFFIX, Note, Pointers
from daemon.formats.tar import ArchivedFile
from daemon.formats.timestamps import parse_time
from fractality_client.messages import message_of

_FIELD: Final = "fractality"
_DIGEST_CHARACTERS: Final = 16


class _EdgeEntry(msgspec.Struct, frozen=True):
    to: str
    type: str
    weight: float
    created_at: str
    metadata: str = "{}"


class _NodeBlock(msgspec.Struct, frozen=True):
    key: str
    label: str
    type: str
    network: str
    created_at: str
    updated_at: str
    body: str
    """A digest of the text as it was exported."""
    metadata: str | None = None
    """All metadata as JSON, if YAML could not hold them."""
    edges: list[_EdgeEntry] = []


class _EdgesBlock(msgspec.Struct, frozen=True):
    """More edges of a node that has too many for one note."""

    more_edges_of: str
    edges: list[_EdgeEntry]


def parse(file: ArchivedFile) -> Note | None:
    """Parse a note of a legacy export; return None for any other note.

    Raises `InvalidError` if its `fractality` field is damaged.
    """
    if f"\n{_FIELD}:".encode() not in file.content:
        return None
    try:
        front, body = front_matter.split(file.content.decode())
        fields = front_matter.decode(front or "")
    except UnicodeDecodeError, InvalidError:
        return None
    block = fields.pop(_FIELD, None)
    if not isinstance(block, dict) or not {"key", "more_edges_of"} & block.keys():
        return None
    path = file.path[: -len(SUFFIX)]
    try:
        if "key" in block:
            return _note(path, msgspec.convert(block, _NodeBlock), fields, body)
        more = msgspec.convert(block, _EdgesBlock)
        source = check_key(more.more_edges_of)
        return Note([], Pointers(path, source, edges=_edges(source, more.edges)))
    except (msgspec.MsgspecError, RecursionError) as error:
        raise InvalidError(_FIELD, message_of(error)) from None


def _note(path: str, block: _NodeBlock, fields: Metadata, body: str) -> Note:
    key = check_key(block.key)
    node = ImportNode(
        key=key,
        label=block.label,
        type=block.type,
        metadata=fields if block.metadata is None else _object(block.metadata),
        network=block.network,
        created_ms=parse_time(block.created_at, "created_at"),
        updated_ms=parse_time(block.updated_at, "updated_at"),
    )
    digest = hashlib.sha256(body.encode()).hexdigest()[:_DIGEST_CHARACTERS]
    found = links.find("" if block.body == f"sha256-{digest}" else body)
    pointers = Pointers(
        path,
        key,
        [*found.links.items()],
        tags=[*links.normal_tags(found.tags)],
        edges=_edges(key, block.edges),
    )
    return Note([node, PutBody(key=key, text=body, keeps_time=True)], pointers)


def _edges(source: str, entries: list[_EdgeEntry]) -> list[ImportEdge]:
    return [
        ImportEdge(
            source=source,
            target=entry.to,
            type=entry.type,
            weight=entry.weight,
            metadata=_object(entry.metadata),
            created_ms=parse_time(entry.created_at, "created_at"),
        )
        for entry in entries
    ]


def _object(text: str) -> Metadata:
    return msgspec.json.decode(text, type=dict[str, Any])
