"""Buffers the links of a source until its items are read, then resolves them."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Final

import msgspec

from crdt.graph.commands import ImportEdge, TakeLinks
from crdt.ids import NodeKey
from daemon.formats.fitting import EdgeCommand
from daemon.formats.markdown.notes import SUFFIX
from daemon.formats.records import GoneEdge, IfAbsent
from daemon.notes.imports.held_links import HeldLinks
from daemon.notes.imports.importing import ItemRefusal, PassedOverError
from daemon.notes.imports.items import link_taking
from daemon.notes.imports.parts import ItemLinks
from daemon.notes.imports.source_keys import SourceKeys
from daemon.notes.links.linker import Linker
from daemon.notes.links.names import LinkScope
from daemon.notes.links.targets import AddedNodes, LinkTargets, TextEdges, summed
from fractality_client.messages import Message

_LINKS: Final = 5_000
"""The number of links per batch."""


class SourceLinks:
    """The links of one import."""

    def __init__(self, nodes: Mapping[str, tuple[str, NodeKey]]) -> None:
        """`nodes` gets the name and the node of each item, by its key in the file."""
        self._nodes = nodes
        self._gone_links = defaultdict[str, list[ImportEdge]](list)
        self._added = AddedNodes()
        self.notes: set[NodeKey] = set()
        """The nodes of the items that are notes."""
        self.merged: set[str] = set()
        """The keys of nodes whose text differs from the imported one."""
        self._links = HeldLinks()

    def hold(self, part: IfAbsent | GoneEdge | EdgeCommand | ItemLinks) -> None:
        """Buffer a link or a link target until all items are read."""
        match part:
            case IfAbsent(node=node):
                self._added.nodes[node.key] = node
            case GoneEdge(edge=gone):
                self._gone_links[gone.source].append(gone)
            case _:
                if part.source in self._added.nodes:
                    edges = part.edges() if isinstance(part, ItemLinks) else (part,)
                    self._added.add_edges(edges)
                else:
                    self._links.add(part)

    def groups(self, taken: Collection[str]) -> Iterator[dict[str, list[EdgeCommand]]]:
        """Yield batches of links, grouped by the key of their source node in the file.

        The nodes in `taken` are included even without links.
        """
        unlinked = set(taken)
        group, count = dict[str, list[EdgeCommand]](), 0
        for source, links in self._links.drain():
            group[source] = links
            unlinked.discard(source)
            count += len(links)
            if count >= _LINKS:
                yield group
                group, count = {}, 0
        yield group | {key: [] for key in unlinked}

    def commands(
        self,
        linker: Linker,
        keys: SourceKeys,
        links: Mapping[str, Sequence[EdgeCommand]],
        exported: Collection[str],
    ) -> tuple[list[TakeLinks], list[EdgeCommand], list[ItemRefusal]]:
        """Resolve a batch of links; return commands for items, edges from other nodes,
        and refusals.

        `exported` are nodes that existed before the notes of an export were read.
        """
        takes: list[TakeLinks] = []
        others: list[EdgeCommand] = []
        refusals: list[ItemRefusal] = []
        targets = LinkTargets(linker.names, linker.expected, self._added)
        for source, group in links.items():
            item, key = self._nodes.get(source, ("", None))
            start = key or keys.of_other(source) or ""
            scope = LinkScope(start, keys.source, item.removesuffix(SUFFIX))
            found = TextEdges()
            for link in group:
                refusals += self._lead(link, scope, keys, targets, found)
            if key is None:
                others += found.links
                continue
            is_note = key in self.notes
            if is_note and (denied := linker.deriver.denied_targets(key)):
                found.links = [e for e in found.links if e.target not in denied]
            found.links = summed(found.links) if is_note else found.links
            # An edge to a node that is new here cannot have been removed here.
            kept = [
                each
                for each in found.links
                if isinstance(each, ImportEdge) and each.target in exported
            ]
            written = [*kept, *self._gone_links[source]] if key in exported else ()
            take = link_taking(keys.source, item, key, found, is_note=is_note)
            takes.append(msgspec.structs.replace(take, written=written))
        return takes, others, refusals

    def _lead(
        self,
        link: EdgeCommand,
        scope: LinkScope,
        keys: SourceKeys,
        targets: LinkTargets,
        found: TextEdges,
    ) -> list[ItemRefusal]:
        """Resolve a link into `found`; return a refusal if an end is missing."""
        known = self._nodes.get(link.target)
        if scope.key and known is None and link.target in self._added.nodes:
            targets.lead(link, scope, found)
            return []
        target = keys.of_other(link.target) if known is None else known[1]
        if target is None or not scope.key:
            what = f"edge from '{link.source}' to '{link.target}'"
            key, field = (link.target, "to") if scope.key else (link.source, "from")
            message = Message(
                "node.end_not_found",
                "There is no note '{key}' ({field}).",
                key=key,
                field=field,
            )
            return [ItemRefusal(what, PassedOverError(message))]
        if (link.source, link.target) == (scope.key, target):
            found.links.append(link)
        elif target != scope.key or link.target == link.source:
            moved = msgspec.structs.replace(link, source=scope.key, target=target)
            found.links.append(moved)
        return []
