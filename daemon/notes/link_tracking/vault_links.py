"""Resolves links between the spaces of a vault, on demand.

Each space reads its own names and texts, in its own thread.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import partial
from typing import Final

import msgspec

from crdt.graph.origin import origin_of, shown_metadata
from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.read_model.graph_view import body_text
from crdt.read_model.text_search.names import labels_with_links, mentioning
from daemon.formats.markdown import link_paths, links
from daemon.formats.markdown.links import MarkdownLink
from daemon.formats.markdown.notes import LINK
from daemon.notes.link_tracking.link_reader import LinkReader
from daemon.notes.link_tracking.mentions import first_sentence
from daemon.notes.link_tracking.vault_names import (
    PartFile,
    VaultNames,
    files_called,
    first_names,
    names_in,
)
from daemon.notes.link_tracking.vault_parts import SpaceNode, VaultPart
from daemon.notes.links.names import GraphNames, scope_of
from daemon.notes.links.rewriting import dialect_in
from daemon.notes.moving.relinking import strings_in

_ANY_NAME: Final = MarkdownLink("name", is_relative=False)


class LinkingNotes(msgspec.Struct, frozen=True):
    """One space's nodes that link to a file's name, split by whether the link resolves
    to that file.
    """

    meaning_it: Sequence[NodeKey]
    meaning_others: Collection[NodeKey]


class VaultLinks:
    """Resolves links across the spaces of the vaults that one caller may see."""

    def __init__(
        self, parts: Sequence[VaultPart], readers: Mapping[str, LinkReader]
    ) -> None:
        """`readers` has one for each space of `parts`."""
        self.parts: Final = parts
        self._readers = readers

    async def files(
        self, sought: Collection[str], keyed: Collection[NodeKey] = ()
    ) -> list[PartFile]:
        """Return the files whose base names (`last_name`) are in `sought`, and those
        with the keys `keyed`.
        """
        found: list[PartFile] = []
        for part in self.parts:
            read = partial(files_called, part=part, sought=sought, keyed=keyed)
            found += await self._readers[part.space].read(read)
        return found

    async def names(self, sought: Collection[str]) -> VaultNames:
        """Return a resolver for links to the base names (`last_name`) in `sought`."""
        return VaultNames(self.parts, await self.files(sought))

    async def file(self, space: str, node: Node) -> PartFile | None:
        """Return the file of a node, None if it has none in a vault."""
        origin = origin_of(node)
        for part in self.parts:
            if origin and (part.space, part.source) == (space, origin.source):
                read = partial(_file_in, part=part, key=node.key)
                return await self._readers[space].read(read)
        return None

    async def all_files(self, space: str) -> list[PartFile]:
        """Return all files of a space that are in a vault."""

        def read(names: GraphNames) -> list[PartFile]:
            return [
                PartFile(part, key, file)
                for part in self.parts
                if part.space == space
                for key, file in names.source(part.source).files.items()
            ]

        return await self._readers[space].read(read)

    async def meant(self, space: str, writer: Node, target: str) -> SpaceNode | None:
        """Resolve a link target in the text of `writer`."""
        possible = links.possible_links(target, dialect_in(writer))
        sought = {e for link in possible for e in names_in(link)}
        first = first_names(possible)
        vault = VaultNames(self.parts, await self.files(sought, first), first)

        def find(names: GraphNames) -> SpaceNode | None:
            found = (vault.resolve(names, space, e, scope_of(writer)) for e in possible)
            return next(filter(None, found), None)

        return await self._readers[space].read(find)

    async def link_to(self, file: PartFile, space: str, writer: Node) -> str | None:
        """Return the shortest link name for a file from the text of `writer`, None if
        there is none.
        """
        vault = await self.names(file.file.last_names())
        for target in vault.targets_for(file, space, _ANY_NAME, scope_of(writer)):
            if await self.meant(space, writer, target) == file.node:
                return target
        return None

    async def linking(self, file: PartFile) -> dict[str, LinkingNotes]:
        """Return the nodes with links that may mean a file, by their spaces."""
        sought = file.file.last_names()
        files = await self.files(sought)
        vault = VaultNames(self.parts, files)

        def find(names: GraphNames, space: str) -> LinkingNotes:
            # Without a namesake, the edges in the file's own space are right.
            is_sure = len(files) == 1 and space == file.part.space
            sources = names.graph.index.sources(file.key) if is_sure else ()
            known = {key for kind, key in sources if kind == LINK}
            meaning_it, meaning_others = [*known], set[NodeKey]()
            for writer in possible_writers(names, sought, known):
                meant = {
                    vault.resolve(names, space, link, scope_of(writer))
                    for link in _links_of(names, writer)
                    if not sought.isdisjoint(names_in(link))
                }
                if file.node not in meant:
                    meaning_others.update([writer.key] if meant else ())
                elif SpaceNode(space, writer.key) != file.node:
                    meaning_it.append(writer.key)
            return LinkingNotes(sorted(meaning_it), meaning_others)

        spaces = dict.fromkeys(
            e.space for e in self.parts if e.vault == file.part.vault
        )
        return {e: await self._readers[e].read(partial(find, space=e)) for e in spaces}

    async def mentions(
        self, file: PartFile, space: str, keys: Sequence[NodeKey]
    ) -> list[tuple[Node, list[str] | None]]:
        """Return the nodes `keys`, each with its first sentence linking to `file`."""
        vault = await self.names(file.file.last_names())

        def sentence(names: GraphNames, writer: Node) -> list[str] | None:
            resolve = partial(vault.resolve, names, space, scope=scope_of(writer))
            return first_sentence(names, writer, lambda e: resolve(e) == file.node)

        def find(names: GraphNames) -> list[tuple[Node, list[str] | None]]:
            return [
                (e, sentence(names, e)) for e in filter(None, map(names.node, keys))
            ]

        return await self._readers[space].read(find)


def possible_writers(
    names: GraphNames, sought: Collection[str], known: Collection[NodeKey] = ()
) -> list[Node]:
    """Return the nodes that may link to the base names in `sought`, sorted by key, but
    not the `known` ones.
    """
    graph, keys = names.graph, set[NodeKey]()
    for name in sought:
        for form in {name, link_paths.encoded(name)}:
            keys.update(graph.read_store(partial(mentioning, name=form)))
        labelled = graph.read_store(partial(labels_with_links, name=name))
        keys.update(node.key for node in labelled)
        # A name without words is not in the full-text index, but it has a placeholder.
        keys.update(
            e for key in names.absent(name) for _, e in graph.index.sources(key)
        )
    return [*filter(None, map(names.node, sorted(keys.difference(known))))]


def _file_in(names: GraphNames, part: VaultPart, key: NodeKey) -> PartFile | None:
    file = names.source(part.source).files.get(key)
    return None if file is None else PartFile(part, key, file)


def _links_of(names: GraphNames, writer: Node) -> Iterator[MarkdownLink]:
    yield from links.find(body_text(names.graph, writer.key), dialect_in(writer)).links
    label = "" if origin_of(writer) else writer.label
    for text in (label, *strings_in(shown_metadata(writer.metadata))):
        yield from links.wiki_links(text)
