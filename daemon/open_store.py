"""Opens the store of a home, with its writer, its readers and those who have access."""

import os
from collections.abc import AsyncIterator, Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack, asynccontextmanager
from functools import partial
from pathlib import Path

import msgspec

from crdt.graph.scope import NodeScope
from crdt.ids import format_id
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.scoped_reader import ScopedReader
from crdt.replica.replica import Replica
from crdt.store.database import Database
from crdt.store.key_sources import StoreKey
from daemon.access.access import Access, open_access
from daemon.home.config import Config
from daemon.home.home import home_token_check
from daemon.home.setup import Secrets, load_secrets
from daemon.metrics import Metrics
from daemon.owner.event_log import EventLog
from daemon.owner.owner import Owner
from daemon.threads import ended_with
from daemon.watchers import Watchers


class OpenStore(msgspec.Struct, frozen=True):
    """The open store of a home, with all that reads and writes it."""

    home: Path
    key: StoreKey
    config: Config
    started_ms: int
    wall_ms: Callable[[], int]
    awake_ms: Callable[[], int]
    """A monotonic clock that stops while the machine sleeps."""
    database: Database
    held: Secrets
    owner: Owner
    watchers: Watchers
    access: Access
    reader: GraphReader
    slow_reader: GraphReader
    threads: ThreadPoolExecutor
    is_home_token: Callable[[str], bool]

    @property
    def space(self) -> str:
        """Id of the person's own space, as text."""
        return format_id(self.held.keys.space_id)


@asynccontextmanager
async def open_store(
    home: Path,
    key: StoreKey,
    config: Config,
    wall_ms: Callable[[], int],
    awake_ms: Callable[[], int],
) -> AsyncIterator[OpenStore]:
    """Open the store and start the owner's thread."""
    started_ms = wall_ms()
    with Database(home, key.key) as database:
        held = load_secrets(database.writer)
        watchers = Watchers(Metrics(), EventLog(0))
        open_replica = partial(_replica, database, held, awake_ms)
        async with AsyncExitStack() as parts:
            owner = await parts.enter_async_context(
                Owner(open_replica, wall_ms, awake_ms, watchers.tell)
            )
            watchers.events.last = owner.replica.totals.events
            index = owner.replica.index
            yield OpenStore(
                home,
                key,
                config,
                started_ms,
                wall_ms,
                awake_ms,
                database,
                held,
                owner,
                watchers,
                await _access(parts, database, owner),
                parts.enter_context(GraphReader(database, index)),
                parts.enter_context(GraphReader(database, index)),
                ended_with(parts, ThreadPoolExecutor(1, "reader")),
                home_token_check(home),
            )


def _replica(
    database: Database, held: Secrets, monotonic_ms: Callable[[], int]
) -> Replica:
    return Replica(
        database,
        held.identity,
        held.keys,
        randomness=os.urandom,
        monotonic_ms=monotonic_ms,
    )


async def _access(parts: AsyncExitStack, database: Database, owner: Owner) -> Access:
    def open_reader(scope: NodeScope) -> ScopedReader:
        return ScopedReader(database, owner.replica.index, scope)

    access = await open_access(owner, open_reader, os.urandom)
    ended_with(parts, access.threads)
    return await parts.enter_async_context(access.keeping())
