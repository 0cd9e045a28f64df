"""Tells what links may mean in a folder, from the nodes that its notes have."""

from collections.abc import Iterator
from functools import partial

import msgspec

from crdt.graph.commands import Executable, PutEdge, SetAside, TakeLinks
from crdt.graph.origin import origin_of
from crdt.ids import NodeKey
from crdt.read_model.origins import read_origins
from crdt.replica.replica import Replica
from crdt.store.sources.given_items import read_given
from daemon.interchange.markdown import logseq, notes, properties
from daemon.interchange.markdown.attachments import ATTACHED
from daemon.interchange.markdown.notes import LINK, PLACEHOLDER_TYPE
from daemon.interchange.records import KnownNote
from daemon.sources.source_keys import body_text, visible_node
from daemon.sources.stand_ins import only_stands


def known_notes(replica: Replica, source: str) -> list[KnownNote]:
    """Return the notes of a source as links see them."""
    origins = replica.read_store(partial(read_origins, source=source))
    return [
        known_note(replica, origin.item, key)
        for key, origin in origins
        if notes.is_note(origin.item)
    ]


def known_note(replica: Replica, item: str, key: NodeKey) -> KnownNote:
    """Return a note as links see it; `item` is its path."""
    path = item[: -len(notes.SUFFIX)]
    node = visible_node(replica, key)
    names = [] if node is None else [*properties.aliases(node.metadata)]
    if logseq.page_of(path, "") is None:
        return KnownNote(path, key, names)
    page = logseq.page_of(path, body_text(replica, key))
    if page is None:
        return KnownNote(path, key, names)
    return KnownNote(path, key, [*names, *page.names], page.day)


def found_by_others(replica: Replica, item: str, key: NodeKey) -> Iterator[Executable]:
    """Yield what changes in notes that linked to a new one before it was there.

    `item` is the path of the new note or other file, `key` its node.
    """
    is_file = not notes.is_note(item)
    parts = (item if is_file else item[: -len(notes.SUFFIX)]).split("/")
    index = replica.index
    for start in range(len(parts)):
        name = notes.key_of("/".join(parts[start:]))
        node = visible_node(replica, name)
        # The new node may have replaced the one that stood for it.
        is_own = name == key
        if not (is_file if is_own else node and node.type == PLACEHOLDER_TYPE):
            continue
        edges = index.edges.incoming(index.keys.number(name))
        ends = {index.keys.key(index.edges.sources[number]) for number in edges}
        found = _Found(name, key, ATTACHED if is_file else LINK)
        moved = [_with_target(replica, end, found) for end in sorted(ends)]
        yield from (command for command in moved if command is not None)
        if None not in moved and node is not None and not is_own and only_stands(node):
            yield SetAside(name)


def moved_attachment(
    replica: Replica, old: NodeKey, new: NodeKey
) -> Iterator[Executable]:
    """Yield what lets the notes that were read here show another node of a file."""
    index = replica.index
    edges = index.edges.incoming(index.keys.number(old))
    for end in sorted({index.keys.key(index.edges.sources[at]) for at in edges}):
        if moved := _with_target(replica, end, _Found(old, new, ATTACHED)):
            yield moved


class _Found(msgspec.Struct, frozen=True):
    """A new note or file, which links named before it was there."""

    old: NodeKey
    """The node that stood for it."""
    new: NodeKey
    kind: str
    """The type of an edge from a text to it."""


def _with_target(replica: Replica, linking: NodeKey, found: _Found) -> TakeLinks | None:
    """Return how a note gets a link to another node, None if it did not give one."""
    node = visible_node(replica, linking)
    origin = None if node is None else origin_of(node)
    if origin is None:
        return None
    given = replica.read_store(
        partial(read_given, source=origin.source, item=origin.item)
    )
    links = {} if given is None else given.links
    if found.old not in {target for _, target in links}:
        return None  # a person made this edge
    return TakeLinks(
        source=origin.source,
        item=origin.item,
        key=linking,
        links=[
            PutEdge(
                source=linking,
                target=found.new if target == found.old else target,
                type=found.kind if (kind, target) == (LINK, found.old) else kind,
                weight=link.weight,
                metadata=link.metadata,
            )
            for (kind, target), link in links.items()
        ],
    )
