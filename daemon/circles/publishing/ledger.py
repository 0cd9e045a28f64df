"""Lists a circle's posts with their publication times and source nodes: the ledger.

A contribution has a reference from which nobody can compute the key of its node, not
even the author. For contributions of this device, the store has the node. For those of
the person's other devices, the keys of all nodes are tried one by one: when the
reference is seen first, and then again after growing pauses, until a node fits.
The post of a heading is listed with the node of its note.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from typing import Final

import msgspec
from msgspec.structs import replace

from consensus.records.contribution import Contribution, Reference, shown_since_ms
from crdt.graph.origin import became
from crdt.ids import NodeKey
from crdt.read_model.graph_reader import GraphReader
from crdt.roster.circle_keys import CircleIdentity
from crdt.store.circles.circle_notes import Published, read_ledger, write_published
from crdt.store.database import Connection
from daemon.circles.publishing.heading_references import NOTE_BYTES, note_of_heading
from daemon.circles.records.records import CircleRecords
from daemon.circles.records.store import CircleStore
from daemon.core.writer.graph import Graph

MOST_NODES: Final = 200_000
"""The most node keys tried to find a post's source; this takes about a second."""
AGAIN_MS: Final = 2_000
"""The first backoff of the search for a post's node. It doubles up to `RARELY_MS`."""
RARELY_MS: Final = 600_000
_AT_ONCE: Final = 1_000


class PublishedText(msgspec.Struct, frozen=True):
    """A text that members of a circle can read."""

    contribution: Contribution
    node: NodeKey | None
    """This person's node from which it was published. None for a text of somebody else,
    or if another device published it and no node of this device fits."""
    since_ms: int
    """When the node was published first; if this device does not know it, when the week
    of the contribution began."""


class _Try(msgspec.Struct, frozen=True):
    """The time of the next search for a post's source node, and the current backoff."""

    pause_ms: int
    again_ms: int


class Ledger:
    """Lists posts together with their source nodes."""

    def __init__(
        self, graph: Graph, store: CircleStore, wall_ms: Callable[[], int]
    ) -> None:
        self._graph = graph
        self._store = store
        self._wall_ms = wall_ms
        self._tries: dict[Reference, _Try] = {}

    async def own(self, records: CircleRecords) -> list[PublishedText]:
        """Return this person's posts in a circle, newest first."""
        return await self._listed(records, await records.contributions(records.author))

    async def everything(
        self, records: CircleRecords, *, is_bare: bool = False
    ) -> list[PublishedText]:
        """Return all members' posts in a circle, newest first.

        `is_bare` omits their vectors and encodings, which take most of their memory.
        """
        left_out = {"vector": b"", "encoded": b""} if is_bare else {}
        found = await records.read_contributions(lambda x: replace(x, **left_out))
        return await self._listed(records, found)

    async def of_node(
        self, records: CircleRecords, node: NodeKey
    ) -> PublishedText | None:
        """Return the post of a node, or None. Posts of its headings do not count."""
        secret = records.identity.reference_secret
        published = [
            each
            for each in await records.own_contributions(node)
            if note_of_heading(secret, each.reference) is None
        ]
        if not published:
            return None
        contribution = published[0]
        noted = (await self._noted(records)).get(contribution.reference)
        since_ms = (
            shown_since_ms(contribution.epoch, self._wall_ms())
            if noted is None
            else noted.since_ms
        )
        return PublishedText(contribution, node, since_ms)

    async def _listed(
        self, records: CircleRecords, contributions: Iterable[Contribution]
    ) -> list[PublishedText]:
        live = [each for each in contributions if each.is_live]
        now_ms = self._wall_ms()
        noted = await self._noted(records)
        unknown = {
            each.reference: shown_since_ms(each.epoch, now_ms)
            for each in live
            if each.author == records.author and each.reference not in noted
        }
        noted |= await self._recognised(records, unknown)
        found = []
        for each in live:
            row = noted.get(each.reference) if each.author == records.author else None
            if row is None:
                found.append(
                    PublishedText(each, None, shown_since_ms(each.epoch, now_ms))
                )
            else:
                found.append(PublishedText(each, row.node_key, row.since_ms))
        return sorted(found, key=lambda each: (-each.since_ms, each.contribution.id))

    async def _noted(self, records: CircleRecords) -> dict[Reference, Published]:
        """Return the stored source node of each post, by reference."""
        circle = records.circle
        rows = await self._store.read(
            lambda connection: read_ledger(connection, circle)
        )
        return {row.reference: row for row in rows}

    async def _recognised(
        self, records: CircleRecords, unknown: Mapping[Reference, int]
    ) -> dict[Reference, Published]:
        """Find and store the source nodes of posts; `unknown` maps their references to
        publication times.
        """
        due = self._due(unknown)
        if not due:
            return {}
        identity, circle = records.identity, records.circle
        nodes = await self._graph.read(lambda reader: search(reader, identity, due))
        found = {
            reference: Published(reference, node, unknown[reference])
            for reference, node in nodes.items()
        }

        def write(connection: Connection) -> None:
            for each in found.values():
                write_published(connection, circle, each)

        if found:
            await self._store.write(write)
        return found

    def _due(self, references: Iterable[Reference]) -> frozenset[Reference]:
        """Return the references whose source nodes are due to be searched, and schedule
        the next search.
        """
        now_ms = self._wall_ms()
        due = set()
        for each in references:
            last = self._tries.get(each)
            if last is None or last.again_ms <= now_ms:
                pause_ms = AGAIN_MS if last is None else 2 * last.pause_ms
                pause_ms = min(pause_ms, RARELY_MS)
                self._tries[each] = _Try(pause_ms, now_ms + pause_ms)
                due.add(each)
        return frozenset(due)


def search(
    reader: GraphReader, identity: CircleIdentity, wanted: Collection[Reference]
) -> dict[Reference, NodeKey]:
    """Find the source nodes of post references, by hashing each key of the graph."""
    headings: dict[bytes, list[Reference]] = {}
    for each in wanted:
        if (start := note_of_heading(identity.reference_secret, each)) is not None:
            headings.setdefault(start, []).append(each)
    found: dict[Reference, NodeKey] = {}
    for key in _keys(reader):
        reference = identity.reference(key)
        if reference in wanted:
            found[reference] = key
        found |= dict.fromkeys(headings.get(reference[:NOTE_BYTES], ()), key)
        if len(found) == len(wanted):
            break
    return found


def _keys(reader: GraphReader) -> Iterator[NodeKey]:
    """Yield the keys of the nodes, and then those that renamed nodes had before."""
    for in_trash in (False, True):
        after = ""
        for _ in range(0, MOST_NODES, _AT_ONCE):
            nodes = reader.nodes(limit=_AT_ONCE, after=after, in_trash=in_trash)
            yield from (node.key for node in nodes if not in_trash or became(node))
            if len(nodes) < _AT_ONCE:
                break
            after = nodes[-1].key
