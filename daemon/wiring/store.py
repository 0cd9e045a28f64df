"""Opens the store, on which all other parts depend."""

import logging
import socket
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack
from functools import partial
from pathlib import Path

import msgspec

from consensus.embedding.embedder import Embedder
from crdt.errors import FractalityError
from crdt.graph.scope import NodeScope
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.scoped_reader import ScopedReader
from crdt.replica.replica import Replica
from crdt.replica.results import Committed
from crdt.roster.escrow import recovery_key_of
from crdt.store.database import Database
from crdt.store.key_sources import StoreKey
from crdt.store.sealed_store_key import seal_store_key
from daemon.access.access import Access, open_access
from daemon.access.browsers import Browsers
from daemon.api.service import Service
from daemon.core.clocks import Clocks
from daemon.core.home.config import Config
from daemon.core.home.home import SESSIONS_NAME
from daemon.core.home.ports import KeptPorts
from daemon.core.home.setup import Secrets, load_secrets
from daemon.core.metrics import Metrics
from daemon.core.writer.event_log import EventLog
from daemon.core.writer.owner import Owner
from daemon.formats.markdown.parse_cache import clear_parse_caches
from daemon.sync.connections.internet import Internet
from daemon.sync.connections.peer_port import PeerPort
from daemon.sync.pairing.pairing import PairingPort
from transport.lifetime import ended_with

logger = logging.getLogger(__name__)


class DaemonStart(msgspec.Struct, frozen=True):
    """The settings and resources with which a daemon is opened."""

    home: Path
    key: StoreKey
    config: Config
    read_config: Callable[[], Config]
    """Returns the settings as they are now."""
    clocks: Clocks
    for_peers: Sequence[socket.socket]
    """Bound to the port for other devices."""
    browsers: Browsers | None
    """Browsers that are already signed in; None to use only the stored sessions."""

    @property
    def peer_port(self) -> int:
        return int(self.for_peers[0].getsockname()[1])


class CommonParts(msgspec.Struct, frozen=True):
    """The components that shared spaces have in common with the personal space."""

    internet: Internet
    peer_port: PeerPort = msgspec.field(default_factory=PeerPort)
    pairing: PairingPort = msgspec.field(default_factory=PairingPort)
    embedders: dict[Path, Embedder] = {}
    """The personal space's newest embedder for each model folder."""


class OpenStore(DaemonStart, frozen=True):
    """The open store, and the resources that all other parts share."""

    parts: AsyncExitStack
    """The exit stack that closes the space's components, in reverse order."""
    common: CommonParts
    personal: Service | None
    """For a shared space: the daemon's personal space."""
    started_ms: int
    database: Database
    held: Secrets
    owner: Owner
    listeners: list[Callable[[Committed], None]]
    """Called in this order for each commit, before its awaiting callers resume."""
    events: EventLog
    metrics: Metrics
    slow_reader: GraphReader
    threads: ThreadPoolExecutor


async def open_store(
    parts: AsyncExitStack,
    start: DaemonStart,
    common: CommonParts,
    personal: Service | None,
) -> OpenStore:
    """Open the store and start the owner's thread."""
    clocks, metrics = start.clocks, Metrics()
    started_ms = clocks.wall_ms()
    database = parts.enter_context(Database(start.home, start.key.key))
    held = load_secrets(database.writer)
    listeners: list[Callable[[Committed], None]] = []

    def tell(committed: Committed) -> None:
        for listener in listeners:
            listener(committed)

    def log(committed: Committed) -> None:
        metrics.commits += committed.state is not None  # else part of a split commit
        metrics.events += len(committed.events)
        events.extend(committed.first_event, committed.events)

    replica = partial(_replica, database, held, clocks, is_shared=personal is not None)
    owner = Owner(replica, clocks.wall_ms, clocks.awake_ms, tell, clear_parse_caches)
    await parts.enter_async_context(owner)
    if personal is None:
        _seal_key(start, owner.replica)
    totals = owner.replica.totals
    events = EventLog(totals.events, totals.unstored_event)
    listeners.append(log)
    reader = parts.enter_context(GraphReader(database, owner.replica.index))
    threads = ended_with(parts, ThreadPoolExecutor(1, "reader"))
    return OpenStore(
        **msgspec.structs.asdict(start),
        parts=parts,
        common=common,
        personal=personal,
        started_ms=started_ms,
        database=database,
        held=held,
        owner=owner,
        listeners=listeners,
        events=events,
        metrics=metrics,
        slow_reader=reader,
        threads=threads,
    )


def _seal_key(start: DaemonStart, replica: Replica) -> None:
    """Let the recovery phrase open this home. A full disk only puts that off."""
    enrolment = replica.identity.enrolment
    public = enrolment.recovery_key if enrolment else recovery_key_of(replica.roster)
    try:
        if public is not None:
            seal_store_key(start.home, start.key.key, public)
    except (FractalityError, OSError) as error:
        logger.warning("could not seal the key of the store: %s", type(error).__name__)


def _replica(
    database: Database, held: Secrets, clocks: Clocks, *, is_shared: bool
) -> Replica:
    return Replica(
        database,
        held.identity,
        held.keys,
        randomness=clocks.randomness,
        monotonic_ms=clocks.awake_ms,
        is_shared=is_shared,
    )


async def open_api_access(store: OpenStore) -> Access:
    """Load the tokens of browsers, phones and programs."""

    def open_reader(scope: NodeScope) -> ScopedReader:
        return ScopedReader(store.database, store.owner.replica.index, scope)

    access = await open_access(store.owner, open_reader, store.clocks.randomness)
    ended_with(store.parts, access.threads)
    await store.parts.enter_async_context(access.keeping())
    if store.personal is not None:  # tickets end with the browser that got them
        access.tickets = store.personal.access.tickets
    else:
        access.session_file = store.home / SESSIONS_NAME
    # An open tab has sent its token to the program that has the former port.
    access.end_browsers_before(KeptPorts.of(store.home).moved_ms)
    if store.browsers is not None:
        access.take_over(store.browsers)
    return access
