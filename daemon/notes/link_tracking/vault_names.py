"""Resolves links in a vault whose files belong to several spaces.

A link resolves, in this order, to:
1. the file that Obsidian finds in the vault on disk;
2. its target in its own space;
3. a note of another space that had the name when it was first read. The key of a
   shared note is a hash, so the link must spell that note's first path in its space.

Links in a note without a file are resolved in its own space first. Nothing is stored,
so no space learns a name of another one.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

import msgspec
from msgspec.structs import replace

from crdt.graph.opaque_keys import opaque_key
from crdt.ids import NodeKey
from daemon.formats.markdown import link_paths
from daemon.formats.markdown.links import MarkdownLink
from daemon.formats.markdown.note_index import OTHER_SUFFIXES, NoteIndex
from daemon.formats.markdown.notes import SUFFIX, key_of
from daemon.notes.link_tracking.vault_parts import SpaceNode, VaultPart
from daemon.notes.links.names import GraphNames, LinkScope
from daemon.notes.links.placeholders import only_stands
from daemon.notes.links.source_names import ForeignFile, SourceFile
from daemon.notes.links.thought_names import name_forms


class PartFile(msgspec.Struct, frozen=True):
    """A note or another file in a part of a vault."""

    part: VaultPart
    key: NodeKey
    file: SourceFile

    @property
    def node(self) -> SpaceNode:
        return SpaceNode(self.part.space, self.key)

    @property
    def path(self) -> str:
        """Its whole path in the vault."""
        return self.part.path_of(self.file.item)

    @property
    def link_path(self) -> str:
        """The path in the vault as a link has it: without `.md` for a note."""
        return self.path[: -len(SUFFIX)] if self.file.note else self.path

    def in_vault(self) -> ForeignFile:
        """Return this file as the enclosing personal notes folder sees it."""
        key = NodeKey(f"\n{self.part.space}/{self.key}")  # no key has a line break
        note = self.file.note and replace(self.file.note, path=self.link_path, key=key)
        return ForeignFile(self.part.vault, key, SourceFile(self.path, note))


def names_in(link: MarkdownLink) -> set[str]:
    """Return each base name (`last_name`) that a link's target may have."""
    targets = [link.target, link.otherwise]
    if link.target.lower().endswith(OTHER_SUFFIXES):
        targets.append(link.target.rpartition(".")[0])
    return {form for each in targets if each for form in name_forms(each)}


def first_names(links: Iterable[MarkdownLink]) -> dict[NodeKey, str]:
    """Return the names that links may mean, by the keys of shared notes so named."""
    paths = (each.target.removesuffix(SUFFIX).split("/") for each in links)
    names = {"/".join(each[at:]) for each in paths for at in range(len(each))}
    return {opaque_key(key_of(each)): each for each in names if each}


def files_called(
    names: GraphNames,
    part: VaultPart,
    sought: Collection[str],
    keyed: Iterable[NodeKey] = (),
) -> list[PartFile]:
    """Return a vault part's files whose base names (`last_name`) are in `sought`, and
    those with the keys `keyed`.
    """
    source = names.source(part.source)
    keys = {key for name in sought for key in source.called(name)}
    keys.update(key for key in keyed if key in source.files)
    return [PartFile(part, key, source.files[key]) for key in sorted(keys)]


class VaultNames:
    """Resolves the links with certain names. It never changes, so threads share it."""

    def __init__(
        self,
        parts: Sequence[VaultPart],
        files: Iterable[PartFile],
        first_names: Mapping[NodeKey, str] | None = None,
    ) -> None:
        """`files` must include every file with one of the names to be resolved."""
        self._first_names = first_names or {}
        self._parts = parts
        self._files: dict[NodeKey, PartFile] = {}
        self._places: dict[SpaceNode, PartFile] = {}
        self._present = defaultdict[str, NoteIndex](NoteIndex)
        self._former = defaultdict[str, NoteIndex](NoteIndex)
        # While a folder is being shared, both spaces have its files.
        for each in sorted(files, key=lambda each: not each.part.path):
            self._add(each)

    def _add(self, each: PartFile) -> None:
        part, note = each.part, each.file.note
        entry = NodeKey(str(len(self._files)))
        self._files[entry] = self._places[each.node] = each
        present, former = self._present[part.vault], self._former[part.vault]
        if note is None:
            present.add_attachment(each.path, entry)
        else:
            present.add(each.link_path, entry, note.names, note.day)
            former.add(part.path_of(self._first_names.get(each.key, each.key)), entry)

    def file(self, node: SpaceNode | None) -> PartFile | None:
        """Return a node's file, if it is among the files that this resolver knows."""
        return None if node is None else self._places.get(node)

    def path_of(self, space: str, scope: LinkScope) -> str | None:
        """Return where a note is in its vault, without `.md`; None if it is in none."""
        part = self._part(space, scope)
        return None if part is None else part.path_of(scope.path)

    def resolve(
        self, names: GraphNames, space: str, link: MarkdownLink, scope: LinkScope
    ) -> SpaceNode | None:
        """Resolve a link in a text of `space`; `names` belongs to that space."""
        found = self.on_disk(space, link, scope)
        if found is not None and self._part(space, scope) is not None:
            return found.node
        own = names.resolve_node(link, scope)
        if own is not None and not only_stands(own):
            return SpaceNode(space, own.key)
        found = found or self._find(self._former, space, link, scope)
        return None if found is None else found.node

    def on_disk(
        self, space: str, link: MarkdownLink, scope: LinkScope
    ) -> PartFile | None:
        """Return the file that an editor finds for a link."""
        return self._find(self._present, space, link, scope)

    def targets_for(
        self,
        file: PartFile,
        space: str,
        like: MarkdownLink,
        scope: LinkScope,
        *,
        is_exact: bool = False,
    ) -> Iterator[str]:
        """Yield link targets that resolve to `file`, the closest to `like` first."""
        forms = link_paths.forms(
            like,
            file.link_path,
            self.path_of(space, scope) or "",
            is_exact=is_exact,
            is_unique=not self._present[file.part.vault].has_namesakes(file.path),
        )
        for target in (*forms, f"{file.part.vault}/{file.link_path}"):
            link = MarkdownLink(target, like.is_relative)
            if self.on_disk(space, link, scope) == file:
                yield target

    def _part(self, space: str, scope: LinkScope) -> VaultPart | None:
        own = (e for e in self._parts if (e.space, e.source) == (space, scope.source))
        return next(own, None)

    def _find(
        self,
        indexes: dict[str, NoteIndex],
        space: str,
        link: MarkdownLink,
        scope: LinkScope,
    ) -> PartFile | None:
        for vault, asked, path in self._questions(space, link, scope):
            index = indexes.get(vault)
            if index and (entry := index.resolve(asked, path, by_key=False)):
                return self._files[entry]
        return None

    def _questions(
        self, space: str, link: MarkdownLink, scope: LinkScope
    ) -> Iterator[tuple[str, MarkdownLink, str]]:
        """Yield the lookups for a link: (vault, link as read there, path of the linking
        note).
        """
        if (part := self._part(space, scope)) is not None:
            yield part.vault, link, part.path_of(scope.path)
            return
        for each in (e for e in self._parts if e.space == space):
            if not scope.source:
                yield each.vault, link, each.path_of("")
            if link.target.startswith(f"{each.vault}/"):
                path = link.target.removeprefix(each.vault)
                yield each.vault, replace(link, target=path), ""
