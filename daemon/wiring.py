"""Opens the parts of the daemon from top to bottom, and closes them the other way.

Nothing is decided here. Each part gets what it needs when it is made. Who follows the
commits or the mesh registers there.
"""

import asyncio
import os
import socket
from collections.abc import AsyncIterator, Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack, asynccontextmanager
from functools import cache, partial
from pathlib import Path
from typing import TypeAlias

import msgspec

from consensus.embedding.embedder import Embedder
from crdt.envelope_log.reader import EnvelopeReader
from crdt.graph.scope import NodeScope
from crdt.ids import DeviceId, NodeKey, format_id
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.graph_snapshot import GraphSnapshot
from crdt.read_model.meaning.land_reader import LandReader
from crdt.read_model.meaning.vector_search import VectorSearch
from crdt.read_model.scoped_reader import ScopedReader
from crdt.replica.replica import Replica
from crdt.replica.results import Committed
from crdt.store.database import Database
from crdt.store.key_sources import StoreKey
from daemon.access.access import Access, open_access
from daemon.access.browsers import Browsers
from daemon.api.openapi import openapi_document
from daemon.api.routes import ROUTES
from daemon.api.service import Peering, Service
from daemon.attachments.attachments import AttachmentDeps, Attachments, files_key
from daemon.attachments.by_folder import FilesByFolder
from daemon.attachments.by_relay import FilesByRelays
from daemon.attachments.file_store import FileStore
from daemon.attachments.in_threads import AttachmentsInThreads
from daemon.attachments.local_files import LocalFiles
from daemon.attachments.relay_visit import RelayedDeps
from daemon.circles.consensus.vector_checks import VectorCheckers
from daemon.circles.members.circles import Circles
from daemon.circles.members.joining import JoinCircleDeps
from daemon.circles.members.participation import ParticipationDeps
from daemon.circles.publishing.bridge import Bridge
from daemon.circles.publishing.ledger import Ledger
from daemon.circles.publishing.live_results import LiveResults
from daemon.circles.publishing.publishing import Publishing
from daemon.circles.publishing.thoughts import Thoughts
from daemon.circles.records.store import OwnerStore
from daemon.clocks import Clocks
from daemon.connections.answering import link_stream
from daemon.connections.outer_address import OuterAddress, OuterWish
from daemon.devices.checkpoint_spool import CheckpointSpool
from daemon.devices.mesh import Mesh, MeshDeps
from daemon.devices.notices import Notices
from daemon.devices.overview import Overview
from daemon.devices.presences import (
    Presences,
    presence_frame,
)
from daemon.home.config import Config, change_settings
from daemon.home.home import home_token_check
from daemon.home.setup import Secrets, load_secrets
from daemon.live.aliases import SECRET_BYTES
from daemon.live.bodies import LiveBodies
from daemon.live.room import BodyStore
from daemon.meaning.circle_models import CircleModels
from daemon.meaning.land import Land
from daemon.meaning.meaning import Meaning
from daemon.meaning.model_choice import ModelChoice, model_of
from daemon.meaning.model_downloads import ModelDownloads
from daemon.metrics import Metrics
from daemon.notes_folders.notes_folders import NotesFolders
from daemon.operations.backup_schedule import BackupSchedule
from daemon.operations.backups import ScheduledBackups
from daemon.operations.erasing import Erasing
from daemon.owner.event_log import EventLog
from daemon.owner.graph import Graph
from daemon.owner.owner import Owner
from daemon.pairing.admitting import RosterAdmission
from daemon.pairing.afar import HANDLER_NAME, WaitingAtRelays
from daemon.pairing.carrying_over import CarryingOver
from daemon.pairing.joining_home import HomeJoiner
from daemon.pairing.nearby import nearby_deps, own_addresses
from daemon.pairing.pairing import Pairing
from daemon.phones.server import AppSetting, PhoneServer
from daemon.recovery.roster_request import HANDLER_NAME as RECOVER
from daemon.recovery.roster_request import answer_recovery
from daemon.shared_folders.handover import Handover
from daemon.shared_folders.shared_folders import FolderStep, SharedFolders
from daemon.store_and_forward.box_client import meet_at_box, reaching_as
from daemon.store_and_forward.sealed_folder import SealedFolder
from daemon.version import VERSION
from daemon.wikilinks.wikilinks import Wikilinks
from transport.dialing.endpoint import Endpoint, Stream
from transport.discovery.discovery import Discovery
from transport.discovery.local_addresses import local_networks
from transport.discovery.tokens import TOKEN_BYTES, TokenSecrets, token_secrets
from transport.lifetime import ended_with, run_apart, run_with
from transport.relay.allowances import SpaceDevice
from transport.relay.meeting_frames import LINK

_GraphParts: TypeAlias = tuple[
    Access, LiveBodies, Meaning, Land, Attachments, NotesFolders, Wikilinks, Peering
]


class DaemonStart(msgspec.Struct, frozen=True):
    """What a daemon is opened with."""

    home: Path
    key: StoreKey
    config: Config
    read_config: Callable[[], Config]
    """Returns the settings as they are now."""
    clocks: Clocks
    for_peers: Sequence[socket.socket]
    """Bound to the port for other devices."""
    browsers: Browsers | None
    """Those that are signed in already; None if only the store knows them."""

    @property
    def peer_port(self) -> int:
        """The port for other devices."""
        return int(self.for_peers[0].getsockname()[1])


class _Store(DaemonStart, frozen=True):
    """The open store, on which all other parts stand."""

    parts: AsyncExitStack
    """Closes all that is open."""
    started_ms: int
    database: Database
    held: Secrets
    owner: Owner
    listeners: list[Callable[[Committed], None]]
    """Each is told of all commits, in this order, before those who await them go on."""
    events: EventLog
    metrics: Metrics
    slow_reader: GraphReader
    threads: ThreadPoolExecutor


class _CircleParts(msgspec.Struct, frozen=True):
    """The circles, and what connects them with the graph."""

    circles: Circles
    thoughts: Thoughts
    publishing: Publishing
    bridge: Bridge
    checkers: VectorCheckers


@asynccontextmanager
async def open_daemon(start: DaemonStart) -> AsyncIterator[Service]:
    """Open all parts, serve other devices, and yield what the API uses."""
    async with AsyncExitStack() as parts:
        store = await _open_store(parts, start)
        access = await _open_access(store)
        notices = Notices(store.events.is_awaited)
        mesh = _make_mesh(store, notices)
        links = await _open_wikilinks(store, mesh)
        live = await _open_live(store, mesh)
        meaning = await _open_meaning(store)
        land = await _open_land(store, meaning)
        circles = await _connect_circles(store, mesh, meaning)
        files = await _open_files(store, mesh)
        notes = await _open_notes_folders(store, files)
        peering = await _serve_peers(
            store, mesh, notices, circles.circles, files, notes=notes
        )
        graph = access, live, meaning, land, files, notes, links, peering
        yield _service(store, graph, circles, await _open_erasing(store, files))


async def _open_store(parts: AsyncExitStack, start: DaemonStart) -> _Store:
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
        metrics.commits += committed.state is not None  # else a piece of one
        metrics.events += len(committed.events)
        events.extend(committed.first_event, committed.events)

    replica = partial(_replica, database, held, clocks)
    owner = Owner(replica, clocks.wall_ms, clocks.awake_ms, tell)
    await parts.enter_async_context(owner)
    events = EventLog(owner.replica.totals.events)
    listeners.append(log)
    reader = parts.enter_context(GraphReader(database, owner.replica.index))
    threads = ended_with(parts, ThreadPoolExecutor(1, "reader"))
    return _Store(
        **msgspec.structs.asdict(start),
        parts=parts,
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


def _replica(database: Database, held: Secrets, clocks: Clocks) -> Replica:
    return Replica(
        database,
        held.identity,
        held.keys,
        randomness=clocks.randomness,
        monotonic_ms=clocks.awake_ms,
    )


async def _open_access(store: _Store) -> Access:
    def open_reader(scope: NodeScope) -> ScopedReader:
        return ScopedReader(store.database, store.owner.replica.index, scope)

    access = await open_access(store.owner, open_reader, store.clocks.randomness)
    ended_with(store.parts, access.threads)
    await store.parts.enter_async_context(access.keeping())
    if store.browsers is not None:
        access.take_over(store.browsers)
    return access


def _make_mesh(store: _Store, notices: Notices) -> Mesh:
    """Return the mesh of the person's devices; `_serve_peers` lets it make links."""
    parts, identity = store.parts, store.held.identity
    deps = MeshDeps(
        store.owner,
        identity,
        parts.enter_context(EnvelopeReader(store.database, identity.device)),
        spool=parts.enter_context(CheckpointSpool(store.home)),
        threads=ended_with(parts, ThreadPoolExecutor(1, "envelopes")),
        clocks=store.clocks,
        servers=store.config.ice,
        peer_port=store.peer_port,
        outer=_outer_address(store),
    )
    mesh = Mesh(deps, tell=notices.tell)
    store.listeners.append(mesh.committed)
    return mesh


def _outer_address(store: _Store) -> OuterAddress:
    def keep(wish: OuterWish) -> None:
        change_settings(store.home, store.read_config, msgspec.structs.asdict(wish))

    wish = msgspec.convert(store.config, OuterWish, from_attributes=True)
    return OuterAddress(wish, store.peer_port, store.held.identity.signing_seed, keep)


async def _open_wikilinks(store: _Store, mesh: Mesh) -> Wikilinks:
    """Start to give the links in texts their edges."""
    links = Wikilinks(store.owner, store.clocks)
    store.listeners.append(links.committed)
    mesh.register(links.upgrade)
    return await store.parts.enter_async_context(links)


async def _open_live(store: _Store, mesh: Mesh) -> LiveBodies:
    """Start to serve editors of bodies."""

    async def missing(key: NodeKey, state: bytes) -> tuple[bytes, bytes]:
        loop, ask = asyncio.get_running_loop(), store.slow_reader.body_updates_since
        return await loop.run_in_executor(store.threads, ask, key, state)

    def send(node: NodeKey, states: bytes) -> None:
        if (presence := presence_frame(node, states)) is not None:
            mesh.broadcast(presence)

    bodies, clocks = BodyStore(store.owner.write, missing), store.clocks
    live = LiveBodies(bodies, clocks.awake_ms, clocks.randomness(SECRET_BYTES), send)
    store.listeners.append(live.show_commit)
    mesh.register(Presences(live))
    return await store.parts.enter_async_context(live)


async def _open_meaning(store: _Store) -> Meaning:
    """Start search by meaning."""
    parts, owner = store.parts, store.owner
    reader = parts.enter_context(VectorSearch(store.database, owner.replica.index))
    threads = ended_with(parts, ThreadPoolExecutor(1, "meaning"))
    folder, cause = model_of(store.config)
    embedder = partial(_embedder, store)
    meaning = Meaning(owner, reader, threads, embedder, folder, cause_if_none=cause)
    await parts.enter_async_context(meaning)
    store.listeners.append(meaning.committed)
    return meaning


def _embedder(store: _Store, folder: Path) -> Embedder:
    return Embedder(
        folder,
        store.clocks.awake_ms,
        threads=store.config.embedding_threads,
        idle_ms=store.config.embedding_idle_seconds * 1000,
    )


async def _open_land(store: _Store, meaning: Meaning) -> Land:
    parts, owner = store.parts, store.owner
    reader = parts.enter_context(LandReader(store.database, owner.replica.index))
    meaning.follow_vectors(reader.vectors_changed)
    threads = ended_with(parts, ThreadPoolExecutor(1, "land"))
    land = Land(owner, reader, threads, store.clocks.wall_ms)
    await parts.enter_async_context(land)
    store.listeners.append(land.committed)
    return land


async def _connect_circles(store: _Store, mesh: Mesh, meaning: Meaning) -> _CircleParts:
    """Connect circles with the graph and the models; `_serve_peers` opens them."""
    parts, owner, clocks = store.parts, store.owner, store.clocks
    thoughts = Thoughts(meaning, owner, clocks.randomness)
    parts.callback(thoughts.stop)
    embedder, is_on = partial(_embedder, store), store.config.embeddings
    models = await parts.enter_async_context(
        CircleModels(meaning, embedder, is_on=is_on)
    )
    graph, records = Graph(owner, store.slow_reader, store.threads), OwnerStore(owner)
    results = LiveResults(owner, lambda: store.events.is_followed)
    ledger = Ledger(graph, records, clocks.wall_ms)
    bridge = Bridge(graph, ledger, results.tell)
    run_apart(parts, results.run(bridge))
    checkers = await parts.enter_async_context(VectorCheckers(records, models.of))
    circles = _make_circles(store, mesh, checkers, results)
    publishing = Publishing(models.embedded, ledger, clocks.wall_ms)
    return _CircleParts(circles, thoughts, publishing, bridge, checkers)


def _make_circles(
    store: _Store, mesh: Mesh, checkers: VectorCheckers, results: LiveResults
) -> Circles:
    def announce() -> None:
        for announcement in circles.greeting():
            mesh.broadcast(announcement)

    circles = Circles(
        store.held.identity,
        OwnerStore(store.owner),
        ParticipationDeps(
            clocks=store.clocks,
            servers=store.config.ice,
            addresses=partial(own_addresses, store.peer_port, mesh.outer),
            announce=announce,
            relays=mesh.relays.allowed,
            reach_box=reaching_as(
                SpaceDevice(store.held.keys.space, store.held.identity)
            ),
            meet=meet_at_box,
        ),
        join_deps=JoinCircleDeps(store.clocks.randomness),
        on_open=lambda circle: checkers.opened(circle.records),
        on_change=results.changed,
    )
    mesh.register(circles)
    return circles


async def _open_files(store: _Store, mesh: Mesh) -> Attachments:
    """Begin to keep attachments."""
    clocks, owner, megabytes = store.clocks, store.owner, store.config.files_mb
    key = await files_key(owner, clocks.randomness)
    deps = AttachmentDeps(
        owner,
        store.parts.enter_context(GraphReader(store.database, owner.replica.index)),
        store.home,
        others=lambda: mesh.view.other_devices if mesh.is_running else (),
        clocks=clocks,
        limit=None if megabytes is None else megabytes * 1_000_000,
    )
    local_files = LocalFiles(
        FileStore(store.home, key, clocks.randomness), clocks.wall_ms
    )
    files = Attachments(local_files, mesh, deps)
    store.listeners.append(files.committed)
    mesh.register(files.exchange)
    return await store.parts.enter_async_context(files)


async def _open_erasing(store: _Store, files: Attachments) -> Erasing:
    wall_ms, is_on = store.clocks.wall_ms, store.config.empty_trash
    erasing = Erasing(store.owner, wall_ms, files.tidy, empties_trash=is_on)
    store.listeners.append(erasing.committed)
    return await store.parts.enter_async_context(erasing)


async def _open_notes_folders(store: _Store, files: Attachments) -> NotesFolders:
    """Start to keep folders with notes in step."""
    folders = NotesFolders(
        store.home, store.owner, store.clocks, AttachmentsInThreads(files)
    )
    await store.parts.enter_async_context(folders)
    store.listeners.append(folders.committed)
    return folders


async def _serve_peers(
    store: _Store,
    mesh: Mesh,
    notices: Notices,
    circles: Circles,
    files: Attachments,
    *,
    notes: NotesFolders,
) -> Peering:
    """Begin to exchange with other devices: by links, relays and folders."""
    home, owner, clocks = store.home, store.owner, store.clocks
    enter, identity = store.parts.enter_async_context, store.held.identity
    by_relays = FilesByRelays(files, _relayed_deps(store, mesh))
    mesh.register(by_relays)
    await enter(mesh)
    await enter(mesh.outer)
    await enter(circles)
    step = partial(_files_by_folder, store, files)
    folders = await enter(
        SharedFolders(home, identity, owner, mesh, clocks, inner_step=step)
    )
    discovery = _discovery(store) if store.config.discovery else None
    at_relays = await enter(WaitingAtRelays(mesh.relays.meetings))
    pairing = _pairing(store, mesh, discovery, at_relays)
    await enter(_endpoint(store, mesh, circles, files, pairing))
    overview = Overview(mesh, owner, clocks.wall_ms, clocks.randomness)
    carrying = CarryingOver(home, store.key, owner, overview.is_in_step, clocks)
    await run_with(
        store.parts, notices.run(owner, overview), carrying.run(), by_relays.run()
    )
    if discovery is not None:
        await enter(discovery)
        await run_with(store.parts, mesh.device_addresses.follow_discovery(discovery))
    joiner = HomeJoiner(home, store.key, owner, nearby_deps(), clocks.wall_ms)
    handover = Handover(overview, folders, notes, clocks.awake_ms)
    return Peering(mesh, overview, pairing, joiner, folders, handover)


def _endpoint(
    store: _Store, mesh: Mesh, circles: Circles, files: Attachments, pairing: Pairing
) -> Endpoint:
    """Return what answers other devices at the port for peers."""

    def link(offer: bytes) -> Stream | None:
        return link_stream((mesh.switchboard, *circles.switchboards()), offer)

    async def recover(asked: bytes, _source: str) -> bytes | None:
        return answer_recovery(store.held.identity, mesh.view.holding.roster, asked)

    own = {HANDLER_NAME: pairing.answer, RECOVER: recover, **mesh.handlers}
    streams = {"files": files.exchange.pipe_of, LINK: link}
    return Endpoint(store.for_peers, circles.handlers(own), streams=streams)


def _relayed_deps(store: _Store, mesh: Mesh) -> RelayedDeps:
    def relays() -> frozenset[DeviceId]:
        view = mesh.view
        return frozenset() if view.is_paused else view.others - view.other_devices

    return RelayedDeps(
        space=store.held.keys.space,
        device=store.held.identity.device,
        relays=relays,
        enter=lambda relay, box: mesh.relays.enter_attachments(
            mesh.view.member(relay), box
        ),
        epochs=lambda: store.owner.replica.keys.epochs,
        others=lambda: mesh.view.other_devices,
        linked=lambda: mesh.links.linked,
        wait_quiet=mesh.wait_quiet,
        wall_ms=store.clocks.wall_ms,
        has_erased=lambda: mesh.scrub.erased is not None,
    )


def _files_by_folder(
    store: _Store, files: Attachments, folder: SealedFolder
) -> FolderStep:
    replica = store.owner.replica
    return FilesByFolder(
        folder,
        files,
        lambda: (replica.keys.present_epoch, replica.keys.epoch),
        store.clocks.wall_ms,
    ).step


def _discovery(store: _Store) -> Discovery:
    """Return what announces this device on the local network, and discovers others."""

    def secrets() -> TokenSecrets:
        replica, device = store.owner.replica, store.held.identity.device
        return token_secrets(device, replica.roster.ranked, replica.keys)

    return Discovery(store.peer_port, secrets, local_networks, store.clocks.wall_ms)


def _pairing(
    store: _Store, mesh: Mesh, discovery: Discovery | None, at_relays: WaitingAtRelays
) -> Pairing:
    clocks = store.clocks
    addresses = partial(own_addresses, store.peer_port, mesh.outer)
    admission = RosterAdmission(
        owner=store.owner,
        identity=store.held.identity,
        space=store.held.keys.space,
        addresses=addresses,
        wall_ms=clocks.wall_ms,
        randomness=clocks.randomness,
        tell=mesh.roster_changed,
    )
    return Pairing(
        admission,
        addresses=addresses,
        monotonic_ms=clocks.awake_ms,
        randomness=clocks.randomness,
        at_relays=at_relays,
        offering=None
        if discovery is None
        else lambda nameplate: discovery.offering(
            nameplate, clocks.randomness(TOKEN_BYTES)
        ),
    )


def _models(store: _Store, meaning: Meaning) -> tuple[ModelChoice, ModelDownloads]:
    model = ModelChoice(meaning, store.config, store.read_config)
    downloads = ModelDownloads(os.environ, model.wanted, model.use_present)
    store.parts.push_async_callback(downloads.close)
    return model, downloads


def _service(
    store: _Store, graph: _GraphParts, circles: _CircleParts, erasing: Erasing
) -> Service:
    access, live, meaning, land, files, notes, links, peering = graph
    database, index = store.database, store.owner.replica.index
    model, downloads = _models(store, meaning)
    return Service(
        home=store.home,
        is_home_token=home_token_check(store.home),
        space=format_id(store.held.keys.space_id),
        identity=store.held.identity,
        key_source=store.key.source,
        owner=store.owner,
        live_bodies=live,
        files=files,
        meaning=meaning,
        use_present_model=model.use_present,
        downloads=downloads,
        land=land,
        thoughts=circles.thoughts,
        circles=circles.circles,
        publishing=circles.publishing,
        bridge=circles.bridge,
        checks=circles.checkers.status,
        reader=store.parts.enter_context(GraphReader(database, index)),
        slow_reader=store.slow_reader,
        threads=store.threads,
        events=store.events,
        access=access,
        metrics=store.metrics,
        peering=peering,
        phones=_companions(store, access, peering.mesh),
        notes_folders=notes,
        wikilinks=links,
        openapi=cache(lambda: openapi_document(ROUTES, VERSION)),
        wall_ms=store.clocks.wall_ms,
        started_ms=store.started_ms,
        snapshot=lambda: GraphSnapshot(database, index, store.held.identity.device),
        erasing=erasing,
        file_copies=files.safe_on,
        backups=_backups(store),
    )


def _companions(store: _Store, access: Access, mesh: Mesh) -> PhoneServer:
    def keep(address: str) -> None:
        change_settings(store.home, store.read_config, {"phone_app": address})

    own = SpaceDevice(store.held.keys.space, store.held.identity)
    app = AppSetting(store.config.phone_app, keep)
    phones = PhoneServer(access, mesh, own, store.clocks, port=store.peer_port, app=app)
    mesh.register(phones)
    return phones


def _backups(store: _Store) -> BackupSchedule:
    home, device = store.home, format_id(store.held.identity.device)
    return BackupSchedule(
        store.config.backup_folder,
        home,
        lambda folder, lock: ScheduledBackups(folder, home, device, store.owner, lock),
        lambda name: change_settings(home, store.read_config, {"backup_folder": name}),
        store.owner,
    )
