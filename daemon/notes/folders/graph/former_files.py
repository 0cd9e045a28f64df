"""Finds the paths and contents that an editor may still have for a note."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from functools import partial
from itertools import islice, pairwise

from crdt.graph.ancestry import MAX_VERSIONS
from crdt.graph.origin import former_items, item_tag, origin_of
from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.merging.text_merge import merge_texts
from crdt.read_model.moved_notes import with_former_paths
from crdt.replica.replica import Replica
from crdt.store.devices import OWN_DEVICE
from daemon.notes.folders.graph.first_meetings import past_versions

type FormerHolders = dict[str, list[Node]]
"""Nodes by the `item_tag` of each path that they have left; the last changed first."""


def former_holders(replica: Replica, source: str, since_ms: int) -> FormerHolders:
    """Return the nodes of a source that were renamed or moved to another space, and
    have changed since a time.
    """
    nodes = replica.read_store(partial(with_former_paths, since_ms=since_ms))
    holders = defaultdict[str, list[Node]](list)
    for node in sorted(nodes, key=lambda each: each.updated_ms, reverse=True):
        if (origin := origin_of(node)) and origin.source == source:
            own, tags = {item_tag(origin.item)}, {*former_items(node.metadata)}
            for tag in tags - own if node.deleted_ms is None else tags | own:
                holders[tag].append(node)
    return dict(holders)


def last_contents(replica: Replica, key: NodeKey) -> list[bytes]:
    """Return the files of a note that an editor may still hold: its last versions from
    the newest, and then those that lack the changes of other devices.
    """
    versions = [*islice(past_versions(replica, key), MAX_VERSIONS)]
    return [*(content for content, _ in versions), *_without_arrivals(versions)]


def _without_arrivals(versions: Sequence[tuple[bytes, int]]) -> Iterator[bytes]:
    """Yield a note's contents with this device's edits, but without later remote ones.

    An editor that did not reload has saved these. They were merged at once, so the
    note's history lacks them.
    """
    held: list[bytes] = []
    for (old, device), (new, _) in pairwise(reversed(versions)):
        if device == OWN_DEVICE:
            merges = (merge_texts(*_texts(old, each, new)) for each in held)
            held = [each.text.encode() for each in merges if not each.conflicts]
            yield from held
        else:
            held.append(old)


def closest(saved: bytes, versions: Sequence[bytes]) -> bytes:
    """Return the version from which a save differs least; of equal ones, the last."""
    lines = Counter(saved.splitlines())

    def distance(version: bytes) -> int:
        other = Counter(version.splitlines())
        return ((lines - other) + (other - lines)).total()

    return min(reversed(versions), key=distance)


def _texts(*contents: bytes) -> Iterator[str]:
    return (each.decode(errors="replace") for each in contents)
