"""Puts the parts together, and runs the whole daemon."""

import asyncio
import gc
import os
import random
import socket
import sys
from collections.abc import AsyncIterator, Callable, Coroutine, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from functools import cache, partial
from pathlib import Path
from typing import Final, TypeAlias

import msgspec

from consensus.embedding.published_models import ENGLISH
from crdt.ids import NodeKey, format_id
from crdt.read_model.graph_snapshot import GraphSnapshot
from daemon.access.browsers import FIRST_CODE_MS
from daemon.api.openapi import openapi_document
from daemon.api.page import missing_page
from daemon.api.routes import ROUTES
from daemon.api.server import ApiServer
from daemon.api.service import Service
from daemon.circles.members.circles import Circles
from daemon.circles.publishing.thoughts import Thoughts
from daemon.clocks import Clocks
from daemon.files.attachments import Attachments
from daemon.files.in_threads import AttachmentsInThreads
from daemon.home.config import Config, ConfigError
from daemon.home.home import RunRecord, run_record_kept
from daemon.live.aliases import SECRET_BYTES
from daemon.live.bodies import LiveBodies
from daemon.live.room import BodyStore
from daemon.meaning.circle_models import CircleModels
from daemon.meaning.land import Land
from daemon.meaning.meaning import Meaning
from daemon.meaning.model_downloads import ModelDownloads
from daemon.meaning.model_offer import offer_model
from daemon.metrics import forget_stalls
from daemon.notes_folders.notes_folders import NotesFolders
from daemon.open_store import OpenStore
from daemon.operations.backups import ScheduledBackups
from daemon.operations.notify import ALIVE, READY, STOPPING, notify, watchdog_interval
from daemon.owner.graph import Graph
from daemon.owner.owner import Owner
from daemon.pairing.joining_home import HomeJoiner
from daemon.version import VERSION
from daemon.wiring import (
    GraphSide,
    Peering,
    PeeringDeps,
    connecting_graph,
    open_files,
    open_land,
    open_meaning,
    open_peering,
    use_model_of,
)
from transport.links.switchboard import steady_ms

_COLLECT_AFTER: Final = (1_000, 200, 100)
"""Thresholds of the garbage collector. It looks at new objects often, since ten times
as many take up to 5 ms. It looks at all rarely: after an import, that blocks the event
loop for 30 ms."""
_Settings: TypeAlias = Callable[[], Config]


async def serve_all(
    store: OpenStore,
    listening: socket.socket,
    for_peers: Sequence[socket.socket],
    *,
    read_config: _Settings,
    stop: asyncio.Event,
) -> bool:
    """Answer all requests until `stop` is set, and serve peers on bound sockets.

    `read_config` returns the settings as they are now.
    Returns whether a device that joined replaces this one.
    """
    async with (
        _service(store, read_config) as service,
        service.peering.serving(for_peers, is_seen=store.config.discovery),
        ApiServer(service, ROUTES, listening) as server,
    ):
        url = f"http://127.0.0.1:{server.port}"
        record = RunRecord(os.getpid(), server.port, service.peering.port, url)
        with run_record_kept(store.home, record):
            await _run(store, service, server.port, stop)
    return service.peering.joiner.has_joined.is_set()


async def _run(
    store: OpenStore, service: Service, port: int, stop: asyncio.Event
) -> None:
    """Do what goes on beside requests, until `stop` is set."""
    # These objects live as long as the daemon, so no collection need see them.
    gc.freeze()
    gc.set_threshold(*_COLLECT_AFTER)
    url = f"http://127.0.0.1:{port}"
    _print(f"Fractality {VERSION} serves {store.home} at {url}")
    if (why := missing_page()) is not None:
        sys.stderr.write(f"{why}\n")
    elif sys.stdout.isatty():  # only a person can read it
        code = store.access.browsers.issue_code(store.wall_ms(), FIRST_CODE_MS).code
        _print(f"Open it in your browser: {url}/#open={code}")
    notify(os.environ, READY)
    forget_stalls()
    async with asyncio.TaskGroup() as tasks:
        work = _background(service, store.config.backup_folder, stop)
        background = [tasks.create_task(each) for each in work]
        await stop.wait()
        notify(os.environ, STOPPING)
        for task in background:
            task.cancel()


def _background(
    service: Service, backup_folder: str | None, stop: asyncio.Event
) -> Sequence[Coroutine[None, None, None]]:
    """Return what goes on for as long as the daemon runs."""
    peering = service.peering
    return (
        _keep_watchdog(),
        _stop_with(service.owner, stop),
        _stop_when_joined(peering.joiner, stop),
        peering.pairing.keep_time(),
        _keep_backups(service, backup_folder),
        offer_model(service.downloads),
    )


async def _keep_watchdog() -> None:
    """Tell systemd regularly that the event loop works."""
    interval = watchdog_interval(os.environ, os.getpid())
    while interval is not None:
        notify(os.environ, ALIVE)
        await asyncio.sleep(interval)


async def _keep_backups(service: Service, folder: str | None) -> None:
    """Make a backup each day if there is a folder for them."""
    if folder is not None:
        device = format_id(service.identity.device)
        await ScheduledBackups(
            Path(folder), service.home, device, service.owner, service.backing_up
        ).keep()


async def _stop_with(owner: Owner, stop: asyncio.Event) -> None:
    """Stop the daemon if the owner's thread ends by a fault."""
    await owner.wait_ended()
    stop.set()


async def _stop_when_joined(joiner: HomeJoiner, stop: asyncio.Event) -> None:
    """Stop serving this device once another one that joined replaces it."""
    await joiner.has_joined.wait()
    stop.set()


@asynccontextmanager
async def _service(store: OpenStore, read_config: _Settings) -> AsyncIterator[Service]:
    """Put together everything that the API uses."""
    async with AsyncExitStack() as parts:
        live, peering = await _open_peering(parts, store)
        meaning, thoughts, models = await _open_meaning(parts, store)
        joined = await _connect_circles(parts, store, models, peering.circles)
        yield Service(
            home=store.home,
            is_home_token=store.is_home_token,
            space=store.space,
            identity=store.held.identity,
            key_source=store.key.source,
            owner=store.owner,
            live_bodies=live,
            files=(files := await _open_files(parts, store, peering)),
            meaning=meaning,
            use_present_model=partial(_use_present_model, meaning, store, read_config),
            downloads=_open_downloads(parts, meaning, store, read_config),
            land=await _open_land(parts, store, meaning),
            thoughts=thoughts,
            circles=peering.circles,
            publishing=joined.publishing,
            bridge=joined.bridge,
            checks=joined.checkers.status,
            reader=store.reader,
            slow_reader=store.slow_reader,
            threads=store.threads,
            events=store.watchers.events,
            access=store.access,
            metrics=store.watchers.metrics,
            peering=peering,
            notes_folders=await _open_notes_folders(parts, store, files),
            openapi=cache(lambda: openapi_document(ROUTES, VERSION)),
            wall_ms=store.wall_ms,
            started_ms=store.started_ms,
            snapshot=_snapshots(store),
            node_copies=peering.overview.safe_on,
            file_copies=files.safe_on,
            placement=joined.bridge.placement,
        )


async def _open_live(parts: AsyncExitStack, store: OpenStore) -> LiveBodies:
    """Start to serve editors of bodies, which watch the graph; `parts` ends it."""
    live = LiveBodies(_body_store(store), store.awake_ms, os.urandom(SECRET_BYTES))
    await parts.enter_async_context(live)
    store.watchers.show = live.show_commit
    return live


async def _open_peering(
    parts: AsyncExitStack, store: OpenStore
) -> tuple[LiveBodies, Peering]:
    """Open what serves editors and other devices, and let it watch the graph."""
    live = await _open_live(parts, store)
    held, clocks = store.held, _clocks(store)
    deps = PeeringDeps(store.home, store.key, held, store.database, store.owner, clocks)
    events = store.watchers.events
    peering = open_peering(parts, deps, store.config.ice, live, events)
    store.watchers.others.append(peering.mesh.committed)
    return live, peering


async def _open_meaning(
    parts: AsyncExitStack, store: OpenStore
) -> tuple[Meaning, Thoughts, CircleModels]:
    """Start search by meaning, and let it watch the graph; `parts` ends it."""
    found = await open_meaning(
        parts, store.database, store.owner, store.config, _clocks(store)
    )
    store.watchers.others.append(found[0].committed)
    return found


async def _use_present_model(
    meaning: Meaning, store: OpenStore, read_config: _Settings
) -> str | None:
    """Let search use the model that the settings name now; return its name or folder.

    Raises a `ConfigError`. All other settings stay as they were at the start.
    """
    model = read_config().model
    await use_model_of(meaning, msgspec.structs.replace(store.config, model=model))
    return model


def _open_downloads(
    parts: AsyncExitStack,
    meaning: Meaning,
    store: OpenStore,
    read_config: _Settings,
) -> ModelDownloads:
    """Return what downloads models when a person asks; `parts` ends it."""

    def wanted() -> str | None:
        try:
            model = read_config().model
        except ConfigError:
            model = store.config.model
        return (model or ENGLISH.name) if store.config.embeddings else None

    use_model = partial(_use_present_model, meaning, store, read_config)
    downloads = ModelDownloads(os.environ, wanted, use_model)
    parts.push_async_callback(downloads.close)
    return downloads


async def _open_files(
    parts: AsyncExitStack, store: OpenStore, peering: Peering
) -> Attachments:
    """Begin to keep attachments, and let them watch the graph; `parts` ends it."""
    files = await open_files(parts, peering.deps, peering.mesh, store.config.files_mb)
    peering.folders.files = files
    store.watchers.others.append(files.committed)
    return files


async def _open_land(parts: AsyncExitStack, store: OpenStore, meaning: Meaning) -> Land:
    """Start to keep the land, and let it watch the graph; `parts` ends it."""
    land = await open_land(parts, store.database, store.owner, meaning, store.wall_ms)
    store.watchers.others.append(land.committed)
    return land


async def _open_notes_folders(
    parts: AsyncExitStack, store: OpenStore, files: Attachments
) -> NotesFolders:
    """Start to keep folders with notes in step; `parts` ends it."""
    folders = NotesFolders(
        store.home, store.owner, _clocks(store), AttachmentsInThreads(files)
    )
    await parts.enter_async_context(folders)
    store.watchers.others.append(folders.committed)
    return folders


async def _connect_circles(
    parts: AsyncExitStack, store: OpenStore, models: CircleModels, circles: Circles
) -> GraphSide:
    """Connect circles with the graph and the embeddings; `parts` ends it."""
    graph = Graph(store.owner, store.slow_reader, store.threads)
    events = store.watchers.events
    joined = await parts.enter_async_context(
        connecting_graph(graph, models, store.wall_ms, lambda: events.is_followed)
    )
    circles.on_change = joined.watching.changed
    circles.on_open = lambda circle: joined.checkers.opened(circle.records)
    return joined


def _snapshots(store: OpenStore) -> Callable[[], GraphSnapshot]:
    index, device = store.owner.replica.index, store.held.identity.device
    return lambda: GraphSnapshot(store.database, index, device)


def _body_store(store: OpenStore) -> BodyStore:
    async def missing(key: NodeKey, state: bytes) -> tuple[bytes, bytes]:
        loop, ask = asyncio.get_running_loop(), store.slow_reader.body_updates_since
        return await loop.run_in_executor(store.threads, ask, key, state)

    return BodyStore(store.owner.write, missing)


def _clocks(store: OpenStore) -> Clocks:
    return Clocks(
        wall_ms=store.wall_ms,
        steady_ms=lambda: int(steady_ms()),
        awake_ms=store.awake_ms,
        randomness=os.urandom,
        dice=random.random,
    )


def _print(text: str) -> None:
    sys.stdout.write(text + "\n")
    sys.stdout.flush()
