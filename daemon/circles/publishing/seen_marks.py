"""Syncs among a person's devices which posts and replies they have seen.

The shared state node has a field for each member of a circle: short hashes of that
member's seen records, the oldest first. Rule: a device only adds its missing hashes. So
it repairs a field that a concurrent write has replaced, and all come to rest.
"""

import asyncio
import logging
from base64 import b64decode, b64encode
from collections import defaultdict
from collections.abc import Iterable
from typing import Final

from crdt.errors import FractalityError
from crdt.graph.commands import PutUnlisted
from crdt.graph.records import SHARED_STATE_KEY, UNLISTED, Metadata
from crdt.ids import AuthorKey, CircleId, NodeKey
from crdt.replica.results import Committed
from daemon.circles.members.circle import Circle
from daemon.circles.records.records import CircleRecords
from daemon.core.writer.graph import Graph

logger = logging.getLogger(__name__)

_HASH_BYTES: Final = 4
_MAX_HASHES: Final = 4_000
"""Twice the posts and replies of a member, so that only outdated hashes are dropped."""
_PAUSE_SECONDS: Final = 1.0
"""Marks and arrivals within this time are compared together."""


class SeenMarks:
    """Compares this device's marks with the shared ones whenever either changes."""

    def __init__(self, graph: Graph) -> None:
        self._graph = graph
        self._circles: dict[CircleId, Circle] = {}
        self._due: set[CircleId] = set()
        self._is_due = asyncio.Event()

    def changed(self, circle: Circle) -> None:
        """Queue a circle that was opened, or whose records or marks have changed."""
        self._circles[circle.id] = circle
        self._due.add(circle.id)
        self._is_due.set()

    def committed(self, committed: Committed) -> None:
        """Queue all circles if a commit has changed the shared state node."""
        types = (each.type for each in committed.events)
        if self._circles and UNLISTED[SHARED_STATE_KEY] in types:
            self._due.update(self._circles)
            self._is_due.set()

    async def run(self) -> None:
        """Sync the marks of queued circles until cancelled."""
        while await self._is_due.wait():
            await asyncio.sleep(_PAUSE_SECONDS)
            self._is_due.clear()
            due, self._due = self._due, set()
            for each in sorted(due):
                try:
                    await self._sync(self._circles[each])
                except FractalityError as error:  # the next change tries again
                    logger.warning("seen marks not synced: %s", type(error).__name__)

    async def _sync(self, circle: Circle) -> None:
        fields = await self._graph.read(lambda reader: reader.shared_state())
        records, seen = circle.records, set[bytes]()
        versions = _versions(records)
        changes: Metadata = {}
        for member in records.roster.members.values():
            author = AuthorKey(member.public_key)
            # No key has a line feed, so this is the reference of no note.
            hidden = records.identity.reference(NodeKey(f"\n\n{author.hex()}"))
            name = f"seen.{hidden[:10].hex()}"
            if member.is_removed or not circle.is_active:
                changes |= {name: None} if name in fields else {}
                continue
            shared = dict.fromkeys(_decoded(fields.get(name)))
            own = versions[author].items()
            seen.update(
                e for e, is_unseen in own if is_unseen and e[:_HASH_BYTES] in shared
            )
            marked = {each[:_HASH_BYTES] for each, is_unseen in own if not is_unseen}
            if marked - shared.keys():
                others = (each for each in shared if each not in marked)
                changes[name] = _encoded([*others, *sorted(marked)][-_MAX_HASHES:])
        if seen:
            await circle.mark_seen(seen)
        for name, value in changes.items():
            await self._graph.write(
                PutUnlisted(key=SHARED_STATE_KEY, metadata={name: value})
            )


def _versions(records: CircleRecords) -> defaultdict[AuthorKey, dict[bytes, bool]]:
    """Return whether each present version of a post or a reply is unseen, by author."""
    found, arrivals = defaultdict[AuthorKey, dict[bytes, bool]](dict), records.arrivals
    for post in arrivals.latest_first():
        id_ = post.name.id
        found[post.author][arrivals.version(id_)] = arrivals.is_unseen(id_)
    for reply in records.replies.readable():
        found[reply.place.author][reply.place.name.id] = reply.arrival.is_unseen
    found.pop(records.author, None)
    return found


def _encoded(hashes: Iterable[bytes]) -> str:
    return b64encode(b"".join(hashes)).decode()


def _decoded(field: object) -> list[bytes]:
    try:
        joined = b64decode(field) if isinstance(field, str) else b""
    except ValueError:
        return []
    return [joined[at : at + _HASH_BYTES] for at in range(0, len(joined), _HASH_BYTES)]
