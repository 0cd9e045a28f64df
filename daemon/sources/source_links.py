"""Holds the links of a source until its items are read, and leads them to nodes."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Final

import msgspec

from crdt.graph.commands import (
    ImportEdge,
    TakeLinks,
)
from crdt.ids import NodeKey
from daemon.interchange.fitting import EdgeCommand
from daemon.interchange.records import (
    GoneEdge,
    IfAbsent,
)
from daemon.sources.held_links import HeldLinks
from daemon.sources.importing import (
    ItemRefusal,
    PassedOverError,
)
from daemon.sources.items import link_taking
from daemon.sources.parts import ItemLinks
from daemon.sources.source_keys import (
    SourceKeys,
)
from daemon.sources.stand_ins import (
    LinkNeeds,
    StandIns,
)

_LINKS: Final = 5_000
"""So many links are written together."""


class SourceLinks:
    """The links of one reading."""

    def __init__(self, nodes: Mapping[str, tuple[str, NodeKey]]) -> None:
        """`nodes` gets the name and the node of each item, by its key in the file."""
        self._nodes = nodes
        self._gone_links = defaultdict[str, list[ImportEdge]](list)
        self._stand_ins = StandIns()
        self._links = HeldLinks()

    def hold(self, part: IfAbsent | GoneEdge | EdgeCommand | ItemLinks) -> None:
        """Keep what waits until all items are read."""
        match part:
            case IfAbsent(node=node):
                self._stand_ins.add(node)
            case GoneEdge(edge=gone):
                self._gone_links[gone.source].append(gone)
            case _:
                if part.source in self._stand_ins:
                    self._stand_ins.add_edges(part)
                else:
                    self._links.add(part)

    def groups(self, taken: Collection[str]) -> Iterator[dict[str, list[EdgeCommand]]]:
        """Yield all links by the node in the file at which they begin.

        The `taken` nodes come also if they have none.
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
        name: str,
        keys: SourceKeys,
        links: Mapping[str, Sequence[EdgeCommand]],
        exported: Collection[str],
    ) -> tuple[list[TakeLinks], list[EdgeCommand], list[ItemRefusal]]:
        """Return what a group of links gives in the source `name`.

        These are the links of items, those that begin at other nodes, and refusals.
        `exported` are nodes that were there before notes of an export were read.
        """
        takes: list[TakeLinks] = []
        others: list[EdgeCommand] = []
        refusals: list[ItemRefusal] = []
        for source, group in links.items():
            item, key = self._nodes.get(source, ("", None))
            needs = LinkNeeds()
            mapped, unknown = self._mapped(keys, source, key, group, needs)
            refusals += unknown
            if key is None:
                others += mapped
                continue
            kept = [each for each in mapped if isinstance(each, ImportEdge)]
            written = [*kept, *self._gone_links[source]] if key in exported else ()
            take = link_taking(name, item, key, mapped, needs)
            takes.append(msgspec.structs.replace(take, written=written))
        return takes, others, refusals

    def _mapped(
        self,
        keys: SourceKeys,
        source: str,
        key: NodeKey | None,
        links: Sequence[EdgeCommand],
        needs: LinkNeeds,
    ) -> tuple[list[EdgeCommand], list[ItemRefusal]]:
        """Return links between nodes of the graph, and those to or from no node.

        `key` is the node at which they begin, None if it is no item.
        """
        found = keys.of_other(source) if key is None else key
        mapped: list[EdgeCommand] = []
        refusals: list[ItemRefusal] = []
        for link in links:
            target = self._target(keys, link.target, needs)
            if target is None or found is None:
                what = f"edge from '{link.source}' to '{link.target}'"
                end = f"'{source}' (from)" if found is None else f"'{link.target}' (to)"
                detail = f"There is no node {end}."
                refusals.append(ItemRefusal(what, PassedOverError(detail)))
            elif target != found or link.target == link.source:
                is_same = link.source == found and link.target == target
                mapped.append(
                    link
                    if is_same
                    else msgspec.structs.replace(link, source=found, target=target)
                )
        return mapped, refusals

    def _target(self, keys: SourceKeys, key: str, needs: LinkNeeds) -> NodeKey | None:
        """Return the node that a link means; add it to `needs` if it may lack."""
        if key in self._nodes:
            return self._nodes[key][1]
        if key in self._stand_ins:
            return self._stand_ins.need(key, keys, needs)
        return keys.of_other(key)
