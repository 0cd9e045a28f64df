"""Holds the links of a file until all its items were read."""

from collections import defaultdict
from collections.abc import Iterator
from typing import Final

import msgspec

from daemon.formats.fitting import EdgeCommand
from daemon.formats.held import HeldRecords
from daemon.notes.imports.parts import ItemLinks

_BUCKETS: Final = 64
_LINKS: Final = msgspec.json.Decoder(list[EdgeCommand])
_ITEMS: Final = msgspec.json.Decoder(list[ItemLinks])


class HeldLinks:
    """Buffers links in compressed memory, and returns them grouped by source node."""

    def __init__(self) -> None:
        self._items: HeldRecords[ItemLinks] = HeldRecords(_ITEMS)
        self._links: list[HeldRecords[EdgeCommand]] = [
            HeldRecords(_LINKS) for _ in range(_BUCKETS)
        ]

    def add(self, part: EdgeCommand | ItemLinks) -> None:
        """Hold a link, or all those of an item."""
        if isinstance(part, ItemLinks):
            self._items.add(part)
        else:
            self._links[hash(part.source) % _BUCKETS].add(part)

    def drain(self) -> Iterator[tuple[str, list[EdgeCommand]]]:
        """Yield the key of each node in the file that has links, with all its links.

        Items come in their original order, so that rows which change together are
        adjacent.
        """
        for item in self._items.drain():
            yield item.source, [*item.edges()]
        for bucket in self._links:
            group = defaultdict[str, list[EdgeCommand]](list)
            for link in bucket.drain():
                group[link.source].append(link)
            yield from group.items()
