"""Changes the links that would lead elsewhere in an export, and no others.

An export is one folder, in which notes of several sources meet, and some get new names.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from functools import partial
from typing import Any

from msgspec.structs import replace

from crdt.graph.records import Edge
from crdt.ids import NodeKey
from daemon.formats.markdown import link_paths, properties
from daemon.formats.markdown.links import (
    Dialect,
    MarkdownLink,
    PlacedLink,
    link_places,
    replaced,
)
from daemon.formats.markdown.note_index import NoteIndex, absolute_target
from daemon.formats.markdown.note_names import NoteNames, folded
from daemon.formats.markdown.note_paths import label_name, note_origin
from daemon.formats.markdown.notes import SUFFIX, dialect_of, is_note
from daemon.formats.records import ExportedNode


class ExportLinks:
    """The targets of links in the graph, and the names of those in an export."""

    def __init__(self, nodes: Iterable[ExportedNode], names: NoteNames) -> None:
        self._names = names
        self._sources = defaultdict[str, NoteIndex](NoteIndex)
        self._called: dict[NodeKey, tuple[str, ...]] = {}
        self._labelled = defaultdict[str, list[NodeKey]](list)
        """The notes without a file, by their `folded` labels and file names."""
        for each in nodes:
            node, origin = each.node, each.origin
            aliases = [*properties.aliases(node.metadata)]
            item = origin.item if origin else node.label
            whole = f"{origin.source}/{item}" if origin else label_name(node.label)
            self._called[node.key] = node.key, node.label, whole, *aliases
            if origin and is_note(item):
                self._sources[origin.source].add(
                    item[: -len(SUFFIX)], node.key, aliases
                )
            elif origin:
                self._sources[origin.source].add_attachment(item, node.key)
            elif names.path_of(node.key):
                for name in {folded(node.label), folded(whole)}:
                    self._labelled[name].append(node.key)

    def relinked(
        self, exported: ExportedNode, edges: Sequence[Edge], path: str
    ) -> ExportedNode:
        """Return a node whose links keep their targets in the note at `path`."""
        node, origin = exported.node, note_origin(exported)
        former = origin.item[: -len(SUFFIX)] if origin else ""
        index = self._sources[origin.source] if origin else NoteIndex()
        linked = defaultdict[str, list[NodeKey]](list)
        for key in (*(each.target for each in edges), node.key):
            for name in _link_names(self._called.get(key, ())):
                linked[name].append(key)

        def lost_target(link: MarkdownLink) -> NodeKey | None:
            own, name = (
                index.resolve(link, former),
                folded(absolute_target(link, former)),
            )
            found = [own] if own else linked.get(name, [])
            meant = [each for each in found if self._names.path_of(each)]
            if not meant and len(labelled := self._labelled.get(name, [])) == 1:
                meant = labelled
            is_kept = not meant or self._names.resolve(link, path) in meant
            return None if is_kept else meant[0]

        def changed(value: Any, dialect: Dialect = Dialect.OBSIDIAN) -> Any:
            if isinstance(value, list):
                return [changed(each) for each in value]
            if not isinstance(value, str) or "[" not in value:
                return value
            places = link_places(
                value, lambda e: bool(lost_target(e)), dialect, with_definitions=True
            )
            repair = partial(self._repair, value, path)
            repairs = (next(repair(e, lost_target(e.link)), None) for e in places)
            return replaced(value, filter(None, repairs))

        metadata = {name: changed(value) for name, value in node.metadata.items()}
        label = node.label if exported.body or origin else changed(node.label)
        body = changed(exported.body, dialect_of(former or node.key, node.metadata))
        return replace(
            exported, node=replace(node, label=label, metadata=metadata), body=body
        )

    def _repair(
        self, text: str, path: str, place: PlacedLink, key: NodeKey | None
    ) -> Iterator[tuple[int, int, str]]:
        """Yield the edits (start, end, text) that lead a link to a node, best first."""
        link, to = place.link, key and self._names.path_of(key)
        style = {"is_exact": link.is_relative, "is_unique": True}
        for target in link_paths.forms(link, to, path, **style) if to else ():
            new = replace(link, target=target, is_tentative=False)
            is_right = self._names.resolve(new, path) == key
            if is_right and (change := link_paths.retargeted(text, place, target)):
                yield change


def _link_names(paths: Iterable[str]) -> set[str]:
    """Return the `folded` targets that may mean paths: `a/b` and `b` for `a/b`."""
    split = (folded(each).removesuffix(SUFFIX).split("/") for each in paths)
    return {"/".join(parts[at:]) for parts in split for at in range(len(parts))}
