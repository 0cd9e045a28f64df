"""Turns changes of entries into changes of a shard's Yjs maps; see `crdt.yjs.masks`."""

from collections.abc import Callable, Sequence

from crdt.graph.schema import SEPARATOR
from crdt.graph.shard_content import AllEntries
from crdt.graph.spelled_names import spells_name
from crdt.yjs.masks import is_mask, masked_value, stored_keys

type Entry = tuple[str, str, str]
"""(map name, map key, value)."""
type EntryKey = tuple[str, str]
"""(map name, map key)."""
type NewMask = Callable[[], str]


def stored_changes(
    stored: AllEntries,
    entries: Sequence[Entry],
    deleted: Sequence[EntryKey],
    new_mask: NewMask | None,
) -> tuple[list[Entry], list[EntryKey]]:
    """Return the Yjs entries to set, and the Yjs keys to delete, so that a shard gets
    `entries` and loses `deleted`. `stored` are the shard's Yjs maps.

    An existing entry keeps its Yjs key. With `new_mask`, a new entry is masked if it
    spells a name, or is an overlay of a masked edge. Shadowed entries are deleted too.
    """
    places = {
        (name, key): found
        for name, by_key in stored.items()
        for key, found in stored_keys(by_key).items()
    }
    gone = [(name, e) for (name, _), found in places.items() for e in found[:-1]]
    gone += [(name, places.pop((name, key))[-1]) for name, key in deleted]
    written: list[Entry] = []
    for name, key, value in entries:
        if (name, key) not in places:
            base = places.get((name, key.rpartition(SEPARATOR)[0]), [""])[-1]
            is_masked = is_mask(base) or spells_name(name, key, value)
            places[name, key] = [new_mask() if new_mask and is_masked else key]
        place = places[name, key][-1]
        written.append(
            (name, place, masked_value(key, value) if is_mask(place) else value)
        )
    return written, gone
