"""Imports single notes of a folder as soon as they change.

Only changed notes are read. Their links are resolved among the source's nodes, so no
other file is needed. Used in the owner thread.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import partial

import msgspec
from msgspec.structs import replace

from crdt.errors import InvalidError
from crdt.graph.commands import (
    Executable,
    PutEdge,
    SaidItem,
    TakeItem,
    TakeLinks,
    text_tag,
)
from crdt.graph.items import ItemFields
from crdt.graph.opaque_keys import is_opaque
from crdt.graph.origin import origin_of, shown_metadata
from crdt.graph.records import Metadata, is_same
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node, visible_node
from crdt.read_model.origins import item_key, read_items
from crdt.replica.replica import Replica
from crdt.store.bodies import body_hash
from crdt.store.sources.given_items import read_given
from crdt.store.sources.notes_folders import content_digest
from daemon.formats.markdown import notes
from daemon.formats.markdown.links import MarkdownLink
from daemon.formats.markdown.note_index import NoteIndex
from daemon.formats.markdown.reader import place_of
from daemon.formats.markdown.relabelling import is_mixed
from daemon.formats.records import RecordFailure
from daemon.formats.tar import ArchivedFile
from daemon.notes.imports.items import link_taking, taking
from daemon.notes.imports.parts import ReadItem, parts
from daemon.notes.imports.source_keys import SourceIdentity, SourceKeys
from daemon.notes.links.linker import Linker
from daemon.notes.links.names import LinkScope, scope_of
from daemon.notes.links.rewriting import renaming, rewritten
from daemon.notes.links.targets import TextEdges
from fractality_client.messages import Message


class TakenNote(msgspec.Struct, frozen=True):
    """The commands that import one note. Execute them all in one `Replica.apply`."""

    key: NodeKey
    """The node of the note; it may be a new one."""
    commands: Sequence[Executable]
    faults: Sequence[RecordFailure] = ()
    """Problems with parts of the note, to report to the person."""
    pointers: notes.Pointers | None = None

    def edited_from(self, base: bytes, *, is_stale: bool) -> TakenNote:
        """Return a copy for a file edited from `base` while its node also changed."""
        return self._with(base_front=notes.text_of(base).front, is_stale=is_stale)

    def as_new(self) -> TakenNote:
        """Return a copy that treats the file as new, although its node may exist."""
        return self._with(is_new=True)

    def _with(self, **changes: object) -> TakenNote:
        commands = [
            replace(each, **changes) if isinstance(each, TakeItem) else each
            for each in self.commands
        ]
        return replace(self, commands=commands)

    @property
    def placeholders(self) -> list[str]:
        """The names of the placeholders that its links need."""
        return [
            node.label if is_opaque(node.key) else node.key
            for each in self.commands
            if isinstance(each, TakeLinks)
            for node in each.missing
            if node.type == notes.PLACEHOLDER_TYPE
        ]


class SourceNotes:
    """Imports and relinks the notes of one source, one at a time."""

    def __init__(self, linker: Linker, source: str) -> None:
        self.source = source
        self._replica = linker.replica
        self._events = -1
        self._linker = linker
        self._known: dict[NodeKey, str] = {}
        """The item of each visible node."""
        self._shared: set[str] = set()
        """Items that several nodes have, visible or in the trash."""

    @property
    def _index(self) -> NoteIndex:
        return self._linker.names.source(self.source).index

    def take(
        self,
        file: ArchivedFile,
        own: Callable[[NodeKey], Metadata] = lambda _: {},
        key: NodeKey | None = None,
    ) -> TakenNote:
        """Return the commands that import a new or changed note; its path names the
        item.

        If the daemon wrote the file itself, they only record its content. `own` returns
        internal metadata for its node. `key` is the node of a file that has synced.
        Raises `InvalidError` if it cannot be a node.
        """
        return self._take(file, own, key)

    def said(self, file: ArchivedFile, later: TakenNote | None = None) -> SaidItem:
        """Return the command that records `file` as a note's last imported version, the
        base for importing `later`.
        """
        if later is not None and (stored := self._stored_version(file, later)):
            return stored
        key = None if later is None else later.key
        take, links, *_ = self._take(file, lambda _: {}, key, later).commands
        return SaidItem(
            source=self.source,
            item=file.path,
            take=take if isinstance(take, TakeItem) else None,
            links=links if isinstance(links, TakeLinks) else None,
        )

    def _stored_version(self, file: ArchivedFile, later: TakenNote) -> SaidItem | None:
        """Build the `SaidItem` for `file` from the record of its last import, without
        parsing; None if that record does not match.

        Its stored links must still be the node's edges: a name may have changed since.
        """
        index, take = self._replica.index, later.commands[0]
        read = partial(read_given, source=self.source, item=file.path)
        given = self._replica.read_store(read)
        if (
            given is None
            or not isinstance(take, TakeItem)
            or not given.packed_links
            or given.content != content_digest(file.content)
            or given.node != index.keys.number(later.key)
            or (links := given.links).keys() != index.targets(later.key)
        ):
            return None
        edges = TextEdges(
            [
                PutEdge(later.key, target, kind, link.weight, link.metadata)
                for (kind, target), link in links.items()
            ]
        )
        node = replace(take.node, **msgspec.structs.asdict(given.fields))
        text = notes.text_of(file.content).body
        return SaidItem(
            source=self.source,
            item=file.path,
            take=replace(take, node=node, text=text, content=given.content),
            links=link_taking(self.source, file.path, later.key, edges, is_note=True),
        )

    def _take(
        self,
        file: ArchivedFile,
        own: Callable[[NodeKey], Metadata],
        key: NodeKey | None,
        other: TakenNote | None = None,
    ) -> TakenNote:
        """Return the commands that import a note; `other` is another version of it that
        was just parsed.
        """
        self._refresh()
        note = notes.parse(file)
        place = place_of(file, note)
        if place is None:
            detail = Message(
                "note.of_an_export",
                "it belongs to an export; 'fractality import' reads it",
            )
            raise InvalidError("note", detail)
        read = parts([place, *note.commands])
        (item,) = (part for part in read if isinstance(part, ReadItem))
        key = key or self._keys.of_item(item)
        take, _ = taking(self.source, item, key, own(key))
        if other is not None and (other.key, other.pointers) == (key, note.pointers):
            links = other.commands[1]
        else:
            scope = LinkScope(key, self.source, note.pointers.path)
            edges = self._linker.deriver.edges_of(note.pointers, scope)
            links = link_taking(self.source, item.name, key, edges, is_note=True)
        return TakenNote(key, [take, links], note.faults, note.pointers)

    def follow(self, keys: Iterable[NodeKey]) -> None:
        """Update the cached names for changed nodes, which avoids a full reload.

        The caller must report all changes, though it may do so a moment later.
        """
        if self._events < 0:
            return
        for key in keys:
            node = visible_node(self._replica, key)
            origin = None if node is None else origin_of(node)
            known = origin.item if origin and origin.source == self.source else None
            if known == self._known.get(key):
                continue
            former = self._known.get(key)
            by_item = self._keys.by_item
            if (
                known is None
                or former in self._shared
                or by_item.get(known, key) != key
            ):
                self._events = -1  # the store tells which of several nodes has an item
                return
            if former is not None:
                by_item.pop(former, None)
            self._keys.by_item[known], self._known[key] = key, known
        self._events = self._replica.totals.events

    def find_untold(self, item: str) -> None:
        """Reload all names if an item has a node that was not yet passed to `follow`.

        Another device may have created it, and a new file must not become a duplicate.
        """
        key = self._replica.read_store(partial(item_key, source=self.source, item=item))
        known = self.keys().get(item)
        if key != known and (key is not None or known in self._known):
            self._events = -1
        elif key is None and known is not None and any_node(self._replica, known):
            self._keys.forget(item)  # its node has expired in the trash

    def key_of(self, item: ReadItem) -> NodeKey:
        """Return the key of an item's node; a new one gets a free key."""
        self._refresh()
        return self._keys.of_item(item)

    def keys(self) -> Mapping[str, NodeKey]:
        """Return the node key for each path in the source."""
        self._refresh()
        return self._keys.by_item

    def is_free(self, name: str, key: NodeKey) -> bool:
        """Whether a link with this name resolves to no note or file but `key`."""
        found = self._index.resolve(MarkdownLink(name, is_relative=False), "")
        return found in (None, key)

    def relink(self, key: NodeKey, name: str, former: str) -> Iterator[Executable]:
        """Yield commands that update the links to a note that is about to be renamed.

        `former` is its last name on this device, as in `mend_links`.
        """

        def is_match(link: MarkdownLink, found: NodeKey | None) -> bool:
            return found == key or (found is None and is_mixed(link, former, name))

        return self._relinked(key, name, former, is_match)

    def mend_links(self, key: NodeKey, name: str, former: str) -> Iterator[Executable]:
        """Yield commands that update the links to a note that was already renamed.

        Their links may still have its last name on this device, `former`. If two
        devices gave it names while they were apart, a link may have both at once.
        """

        def is_match(link: MarkdownLink, found: NodeKey | None) -> bool:
            return found is None and is_mixed(link, former, name)

        return self._relinked(key, name, former, is_match)

    def _relinked(
        self,
        key: NodeKey,
        name: str,
        former: str,
        is_match: Callable[[MarkdownLink, NodeKey | None], bool],
    ) -> Iterator[Executable]:
        """Yield commands that change the links to a note to `name`.

        `is_match` selects them, given a link and the note to which it resolves.
        """
        names = self._linker.names
        # A link that has lost its note leads to a placeholder by now.
        lost = [
            each
            for each in names.all_absent()
            if is_mixed(
                MarkdownLink(names.spelled(each), is_relative=False), former, name
            )
        ]
        sources = self._replica.index.sources
        ends = {end for target in (key, *lost) for _, end in sources(target)}
        for node in filter(None, map(names.node, sorted({key, *ends}))):
            scope = scope_of(node)

            def is_wanted(link: MarkdownLink, path: str = scope.path) -> bool:
                return is_match(link, self._index.resolve(link, path))

            if scope.source == self.source:
                yield from rewritten(
                    self._replica, node, is_wanted, renaming(name), may_be_merged=True
                )

    def _refresh(self) -> None:
        """Read the keys of all notes anew if anything in the graph has changed."""
        events = self._replica.totals.events
        if events == self._events:
            return
        self._events = events
        self._keys = SourceKeys(self._replica, SourceIdentity(self.source))
        rows = self._replica.read_store(partial(read_items, source=self.source))
        self._known = {key: item for item, key, is_visible in rows if is_visible}
        self._shared = {
            item
            for item, count in Counter(item for item, *_ in rows).items()
            if count > 1
        }


def is_as_read(replica: Replica, source: str, item: str) -> bool:
    """Whether an item's node is unchanged since the item was last imported."""
    given = replica.read_store(partial(read_given, source=source, item=item))
    if given is None:
        return False
    node = visible_node(replica, replica.index.keys.key(given.node))
    if node is None:
        return False
    metadata = shown_metadata(node.metadata)
    fields = ItemFields(node.label, node.type, node.network, metadata)
    text_hash = replica.read_store(partial(body_hash, number=given.node)).hex()
    tag = text_hash[: len(given.tag)] or text_tag("")
    return tag == given.tag and is_same(fields, given.fields)
