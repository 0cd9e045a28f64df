"""Assembles a parser's records into whole items."""

from collections.abc import Iterable, Iterator

import msgspec

from crdt.graph.commands import ImportEdge, ImportNode, PutBody, PutEdge, PutNode
from daemon.formats.markdown.attachments import FILE_TYPE
from daemon.formats.markdown.notes import is_note
from daemon.formats.records import (
    END_FORM,
    ROW_FORM,
    GoneEdge,
    IfAbsent,
    Imported,
    NodeExtras,
    NotePlace,
    RecordFailure,
    WithoutId,
    WrittenNode,
)


class ReadItem(msgspec.Struct, frozen=True):
    """An item as it was read from its file."""

    node: PutNode | ImportNode
    """The item's node. Its key is valid only within the file, unless it comes from an
    export.
    """
    text: str = ""
    place: NotePlace | None = None
    written: WrittenNode | None = None
    """The export's record of the node, if the file is an exported note."""
    is_only_named: bool = False
    """Whether the item occurs in the file only as an end of edges."""
    extras: NodeExtras | None = None
    text_digest: str = ""
    """The digest of the text from which its key is derived, if it has no id."""
    known_as: str = ""
    """For an item without an id, its name after matching with the last import."""

    @property
    def name(self) -> str:
        """The name of the item in its source."""
        in_file = self.node.key if self.place is None else self.place.path
        return self.known_as or in_file

    @property
    def wanted_key(self) -> str:
        """The key that its node gets in the graph, if it is free."""
        is_file = self.node.type == FILE_TYPE and self.place is not None
        return self.name if is_file or self.known_as else self.node.key

    @property
    def is_note(self) -> bool:
        """Whether it is a note, whose edges follow from its text."""
        place = self.place
        is_file = place is not None and place.form not in (ROW_FORM, END_FORM)
        return is_file and not self.is_exported and is_note(self.name)

    @property
    def is_exported(self) -> bool:
        """Whether the item's key comes from an exported graph."""
        return isinstance(self.node, ImportNode) and not self.node.is_item


class ItemLinks(msgspec.Struct, frozen=True):
    """All links and tags of one item. Single edges would take three times as long."""

    source: str
    """The key of the item's node in the file."""
    links: list[tuple[str, str, float]]
    """(type, key of the other node, weight) of each edge."""
    others: list[PutEdge | ImportEdge] = []
    """The edges that have more fields than type, target and weight."""

    def edges(self) -> Iterator[PutEdge | ImportEdge]:
        yield from self.others
        for kind, target, weight in self.links:
            yield PutEdge(self.source, target, kind, weight)


class WholeDigest(msgspec.Struct, frozen=True, omit_defaults=True):
    """The last record of a folder that the client parsed, with a hash of its files."""

    digest: str
    ignored: str = ""
    """The text of the folder's ignore file. Ignored files are not deletions."""


type Part = (
    ReadItem
    | RecordFailure
    | IfAbsent
    | PutEdge
    | ImportEdge
    | ItemLinks
    | GoneEdge
    | WholeDigest
)


def parts(imported: Iterable[Imported]) -> Iterator[Part]:
    """Combine each node with its text into a `ReadItem`; yield other
    records unchanged.
    """
    item: ReadItem | None = None
    place: NotePlace | None = None
    written: WrittenNode | None = None
    extras: NodeExtras | None = None
    digest = ""
    for each in imported:
        if item is not None:
            is_text = isinstance(each, PutBody) and each.key == item.node.key
            if isinstance(each, PutBody) and is_text:
                yield msgspec.structs.replace(item, text=each.text)
                item = None
                continue
            yield item
            item = None
        match each:
            case NotePlace():
                place = each
            case WrittenNode():
                written = each
            case NodeExtras():
                extras = each
            case WithoutId():
                digest = each.text_digest
            case PutNode() | ImportNode():
                item = ReadItem(
                    each,
                    place=place,
                    written=written,
                    extras=extras,
                    text_digest=digest,
                )
                place = written = extras = None
                digest = ""
            case IfAbsent(node=node, is_item=True):
                yield ReadItem(node, place=place, is_only_named=True)
                place = None
            case PutBody():
                pass
            case _:
                yield each
    if item is not None:
        yield item
