"""Records the history of a circle's consensus nodes.

The history is local: it has the results that this device computed on request. A node
that fades is recorded with no members.

Rules of this file:

1. If a result cannot be recorded, no change is lost: the next result is compared with
   the last recorded one.
2. A node whose key changes keeps its history.
"""

import asyncio
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Final

import msgspec

from consensus.rule.result import ConsensusNode, Result
from consensus.rule.succession import successors
from consensus.views.movement import Moment
from crdt.ids import CircleId
from crdt.store.circles.circle_notes import (
    SeenNode,
    drop_history,
    read_aliases,
    read_history,
    read_seen,
    write_continued,
    write_faded,
    write_seen,
)
from crdt.store.database import Connection
from daemon.circles.records.store import CircleStore

KEPT_MS: Final = 730 * 86_400_000
"""How far back the history goes: two years."""


class _News(msgspec.Struct, frozen=True):
    """The differences from the last result."""

    changed: Sequence[SeenNode]
    """The topics that are new, or whose posts or figures changed."""
    faded: Sequence[bytes]
    """Keys of nodes that are gone, and that no other node continues."""
    continued: Mapping[bytes, bytes]
    """Maps the key of each former node to that of its successor."""


class ConsensusHistory:
    """The history of one circle's consensus nodes, in the store."""

    def __init__(
        self, circle: CircleId, store: CircleStore, wall_ms: Callable[[], int]
    ) -> None:
        self._circle = circle
        self._store = store
        self._wall_ms = wall_ms
        self._last: Mapping[bytes, SeenNode] | None = None

    async def note(self, result: Result) -> None:
        """Durably record how a result differs from the last one.

        Raises a `StoreError`.
        """
        last, is_first = self._last, self._last is None
        if last is None:
            last = {each.key: each for each in await self.seen()}
        present = {node.key: _seen(node) for node in result.nodes}
        news = await asyncio.to_thread(_news, last, present)
        if news.changed or news.faded or news.continued:
            now_ms = self._wall_ms()
            await self._store.write(
                lambda connection: self._write(
                    connection, news, now_ms, is_first=is_first
                )
            )
        self._last = present

    async def seen(self) -> Sequence[SeenNode]:
        """Return the consensus nodes of the last recorded result."""
        circle = self._circle
        return await self._store.read(lambda connection: read_seen(connection, circle))

    async def aliases(self) -> Mapping[bytes, bytes]:
        """Map the key of each former consensus node to that of its successor."""
        circle = self._circle
        return await self._store.read(
            lambda connection: read_aliases(connection, circle)
        )

    async def moments(
        self, keys: Iterable[bytes], since_ms: int = 0
    ) -> Mapping[bytes, Sequence[Moment]]:
        """Return each topic's recorded states since a time, oldest first."""
        circle, wanted = self._circle, tuple(keys)
        return await self._store.read(
            lambda connection: {
                key: [
                    Moment(*row)
                    for row in read_history(connection, circle, key, since_ms)
                ]
                for key in wanted
            }
        )

    def _write(
        self, connection: Connection, news: _News, now_ms: int, *, is_first: bool
    ) -> None:
        circle = self._circle
        if is_first:
            drop_history(connection, circle, now_ms - KEPT_MS)
        write_seen(connection, circle, news.changed, now_ms)
        write_faded(connection, circle, news.faded, now_ms)
        for former, present in news.continued.items():
            write_continued(connection, circle, former, present, now_ms)


def _seen(node: ConsensusNode) -> SeenNode:
    """Return the fields of a consensus node that the history stores."""
    return SeenNode(
        node.key,
        node.members,
        node.label,
        node.shown_score,
        node.counted_authors,
        node.contributor_count,
    )


def _news(last: Mapping[bytes, SeenNode], present: Mapping[bytes, SeenNode]) -> _News:
    gone, new = last.keys() - present.keys(), present.keys() - last.keys()
    continued = successors(
        {key: last[key].members for key in gone},
        {key: present[key].members for key in new},
    )
    return _News(
        changed=[node for key, node in present.items() if last.get(key) != node],
        faded=sorted(gone - continued.keys()),
        continued=continued,
    )
