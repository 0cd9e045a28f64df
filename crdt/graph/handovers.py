"""Handovers: shard entries that point from a renamed or merged node to its successor.

Specification: docs/protocol/shard.md. Rules of this file:

1. A key can be reused. Each use that ends with a handover is a *generation*.
2. Each handover has its own permanent entry. So all devices resolve an old key to the
   same node, and detect concurrent handovers that diverge.
3. Of several handovers of one generation, the latest wins.
"""

import hashlib
from collections.abc import Callable, Mapping, Sequence
from typing import Annotated, Final, NamedTuple

import msgspec

from crdt.graph.origin import became
from crdt.graph.records import Node, is_shallow
from crdt.graph.schema import MAX_VERSION, TOMBSTONE, Entries
from crdt.ids import NodeKey, is_key

HANDOVER: Final = "h."
"""Prefix of the entry suffixes of handovers."""
_BEGUN: Final = "g."
REJOINED: Final = "j"
"""Entry suffix that marks a node into which a diverged handover was merged."""
MOST_STATES: Final = 16
_MOST_STEPS: Final = 100
"""A longer chain of renames is not followed: a hostile device can make it."""
_Count = Annotated[int, msgspec.Meta(ge=0, lt=MAX_VERSION)]


class NodeHandover(msgspec.Struct, frozen=True, array_like=True):
    """A rename or merge: one generation of a key continues under the key `to`."""

    generation: _Count
    to: NodeKey
    to_generation: _Count
    client: int
    """The Yjs client id of the device that renamed or merged the node."""
    states: Sequence[str] = ()
    """Hashes of the node's states up to its rename or merge, the latest first."""


class _Entry(NamedTuple):
    time_ms: _Count
    version: _Count
    handover: NodeHandover


class KeyUse(NamedTuple):
    """One generation of a key: its use by a node until a rename or merge."""

    key: NodeKey
    generation: int


_decode_entry: Final = msgspec.json.Decoder(_Entry).decode
_decode_restore: Final = msgspec.json.Decoder(tuple[int, int, bool]).decode
_decode_begun: Final = msgspec.json.Decoder(tuple[int, int, _Count]).decode


def generation_entry(node: Node, generation: int) -> Entries:
    """Return the entry that records the key generation of a just restored node."""
    value = msgspec.json.encode((node.updated_ms, node.version, generation))
    return {f"{_BEGUN}{generation}.{node.version}": value.decode()}


def rejoined_entry(node: Node) -> Entries:
    """Return the entry that marks a node as the end of several chains of renames."""
    return {REJOINED: msgspec.json.encode((node.updated_ms, node.version)).decode()}


def handover_entry(node: Node, handover: NodeHandover) -> Entries:
    """Return the entry that points from a renamed or merged node to its successor."""
    way = msgspec.json.encode(
        (handover.generation, handover.to, handover.to_generation)
    )
    value = msgspec.json.encode((node.updated_ms, node.version, handover))
    return {HANDOVER + hashlib.sha256(way).hexdigest()[:12]: value.decode()}


class Handovers(msgspec.Struct, frozen=True):
    """Follows keys through their renames and merges."""

    entries: Callable[[NodeKey], Mapping[str, str]]
    node: Callable[[NodeKey], Node | None]

    def of(self, key: NodeKey) -> list[NodeHandover]:
        """Return all renames and merges of a key, the latest first."""
        return handovers_in(self.entries(key))

    def use(self, key: NodeKey) -> KeyUse:
        """Return the current generation of a key, which can be reused after a rename.

        A renamed node that an edit revived still belongs to its old generation.
        """
        stated = self._stated(key)
        end = self.end(stated)
        return end if end and end.key == key else stated

    def next_use(self, key: NodeKey) -> KeyUse:
        """Return the generation that a new node would get under a free key."""
        return KeyUse(key, max((e.generation + 1 for e in self.of(key)), default=0))

    def end(self, use: KeyUse) -> KeyUse | None:
        """Follow renames and merges to the last successor; None if there are too many.

        Concurrent renames can form a cycle, which resolves to its smallest key.
        """
        way: dict[KeyUse, None] = {}
        for _ in range(_MOST_STEPS):
            if use in way:
                passed = list(way)
                return min(passed[passed.index(use) :])
            way[use] = None
            following = self._following(use)
            if following is None:
                return use
            use = following
        return None

    def _following(self, use: KeyUse) -> KeyUse | None:
        found = _read(self.entries(use.key))
        for _, _, each in found:
            if each.generation == use.generation:
                return KeyUse(each.to, each.to_generation)
        # A rename without a handover entry only names its successor.
        node = self.node(use.key)
        if node is None or any(each.version >= node.version for each in found):
            return None
        to, last = became(node), self._stated(use.key).generation
        return self._stated(to) if to and use.generation <= last else None

    def _stated(self, key: NodeKey) -> KeyUse:
        return KeyUse(key, _generation(self.entries(key)))


def handovers_in(entries: Mapping[str, str]) -> list[NodeHandover]:
    """Return the renames and merges in a node's entries, the latest first."""
    return [each.handover for each in _read(entries)]


def is_handed_over(entries: Mapping[str, str]) -> bool:
    """Whether a node was renamed or merged away, and not knowingly restored since."""
    generation = _generation(entries)
    return any(each.generation == generation for each in handovers_in(entries))


def _generation(entries: Mapping[str, str]) -> int:
    """Return the last generation of a key.

    A restore after a handover that states no generation begins the next one.
    """
    begun = [
        found
        for suffix, value in entries.items()
        if suffix.startswith(_BEGUN) and (found := _decoded(_decode_begun, value))
    ]
    restore = _decoded(_decode_restore, entries.get(TOMBSTONE, ""))
    is_stated = restore is None or any(each[:2] == restore[:2] for each in begun)
    restored = 0 if restore is None or is_stated else restore[1]
    ended = (e.handover.generation + (restored > e.version) for e in _read(entries))
    return max([*ended, *(generation for _, _, generation in begun)], default=0)


def _decoded[Decoded](decode: Callable[[str], Decoded], value: str) -> Decoded | None:
    try:
        return decode(value) if is_shallow(value) else None
    except msgspec.DecodeError, UnicodeError:
        return None


def _read(entries: Mapping[str, str]) -> list[_Entry]:
    """Return the valid entries of handovers, the latest first."""
    found = (
        entry
        for suffix, value in entries.items()
        if suffix.startswith(HANDOVER)
        and (entry := _decoded(_decode_entry, value))
        and is_key(entry.handover.to)
    )
    return sorted(found, key=_order, reverse=True)


def _order(entry: _Entry) -> tuple[object, ...]:
    """Return a sort key that orders handovers equally on all devices."""
    each = entry.handover
    return entry.version, entry.time_ms, each.to, each.to_generation, each.generation
