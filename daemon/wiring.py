"""Puts the parts of a running daemon together: devices, circles, search by meaning.

Nothing is decided here. `app` uses it to serve a home.
"""

import asyncio
import os
import socket
from collections.abc import AsyncIterator, Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path

import msgspec

from consensus.embedding.embedder import Embedder
from consensus.embedding.model_folder import find_model
from crdt.envelope_log.reader import EnvelopeReader
from crdt.ids import DeviceId, NodeKey
from crdt.keys.crypto import KEY_BYTES
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.meaning.land_reader import LandReader
from crdt.read_model.meaning.vector_search import VectorSearch
from crdt.store.database import Database
from crdt.store.key_sources import StoreKey
from crdt.store.settings import read_files_key, write_files_key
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
from daemon.devices.checkpoint_spool import CheckpointSpool
from daemon.devices.mesh import Mesh, MeshDeps
from daemon.devices.notices import Notices
from daemon.devices.overview import Overview
from daemon.devices.presences import presence_frame, presence_frames, show_presence
from daemon.files.attachments import AttachmentDeps, Attachments
from daemon.files.exchange import FileExchange
from daemon.files.file_store import FileStore
from daemon.files.relayed_files import RelayedDeps, exchange_by_relays
from daemon.files.shelf import Shelf
from daemon.folders.folders import Folders
from daemon.home.config import Config
from daemon.home.setup import Secrets
from daemon.live.bodies import LiveBodies
from daemon.meaning.circle_models import CircleModels
from daemon.meaning.land import Land
from daemon.meaning.meaning import TURNED_OFF, Meaning, not_installed
from daemon.owner.event_log import EventLog
from daemon.owner.graph import Graph
from daemon.owner.owner import Owner
from daemon.pairing.admitting import RosterAdmission
from daemon.pairing.carrying_over import CarryingOver
from daemon.pairing.joining import HANDLER_NAME
from daemon.pairing.joining_home import HomeJoiner
from daemon.pairing.nearby import nearby_deps, own_addresses
from daemon.pairing.pairing import Pairing
from daemon.recovery.asking import HANDLER_NAME as RECOVER
from daemon.recovery.asking import answer_recovery
from daemon.store_and_forward.box_client import reaching_as
from daemon.threads import ended_with
from transport.dialing.endpoint import Endpoint
from transport.discovery.discovery import Discovery
from transport.discovery.local_addresses import local_addresses
from transport.discovery.tokens import TOKEN_BYTES, TokenSecrets, token_secrets
from transport.links.ice_servers import IceServers
from transport.relay.allowances import SpaceDevice


class PeeringDeps(msgspec.Struct, frozen=True):
    """What the parts for other devices depend on."""

    home: Path
    key: StoreKey
    held: Secrets
    database: Database
    owner: Owner
    clocks: Clocks


class Peering(msgspec.Struct):
    """The parts for other devices: sync, pairing and circles."""

    deps: PeeringDeps
    mesh: Mesh
    overview: Overview
    notices: Notices
    pairing: Pairing
    joiner: HomeJoiner
    circles: Circles
    folders: Folders
    port: int
    """The port of the endpoint; 0 before it listens."""

    @asynccontextmanager
    async def serving(
        self, sockets: Sequence[socket.socket], *, is_seen: bool
    ) -> AsyncIterator[None]:
        """Serve other devices on bound sockets.

        `is_seen` announces this device on the local network.
        """
        async with AsyncExitStack() as stack:
            await stack.enter_async_context(self.mesh)
            self.circles.pause(is_paused=self.mesh.view.is_paused)
            await stack.enter_async_context(self.circles)
            await stack.enter_async_context(self.folders)
            handlers = self.circles.handlers(
                {
                    HANDLER_NAME: self.pairing.answer,
                    RECOVER: self._answer_recovery,
                    **self.mesh.handlers,
                }
            )
            endpoint = await stack.enter_async_context(
                Endpoint(sockets, handlers, streams=self.mesh.streams)
            )
            self.port = self.mesh.whereabouts.peer_port = endpoint.port
            self.circles.check_now()
            tasks = await stack.enter_async_context(asyncio.TaskGroup())
            telling = self.notices.run(self.deps.owner, self.overview)
            stack.callback(tasks.create_task(telling).cancel)
            stack.callback(tasks.create_task(self._carrying_over().run()).cancel)
            if self.folders.files is not None:
                carrying = exchange_by_relays(self.folders.files, self._relayed_deps())
                stack.callback(tasks.create_task(carrying).cancel)
            if is_seen:
                await stack.enter_async_context(self._discovery(endpoint.port))
            yield

    def _carrying_over(self) -> CarryingOver:
        deps, is_in_step = self.deps, self.overview.is_in_step
        return CarryingOver(deps.home, deps.key, deps.owner, is_in_step, deps.clocks)

    def _relayed_deps(self) -> RelayedDeps:
        """Return what the exchange of attachments by relays needs."""
        mesh, view, deps = self.mesh, self.mesh.view, self.deps
        return RelayedDeps(
            space=deps.held.keys.space,
            device=deps.held.identity.device,
            relays=lambda: () if view.is_paused else view.others - view.other_devices,
            enter=lambda relay, box: mesh.relays.enter_attachments(
                view.member(relay), box
            ),
            epochs=lambda: deps.owner.replica.keys.epochs,
            others=lambda: view.other_devices,
            linked=lambda: mesh.links.linked,
            wait_quiet=mesh.wait_quiet,
            wall_ms=deps.clocks.wall_ms,
        )

    async def _answer_recovery(self, asked: bytes, _source: str) -> bytes | None:
        roster = self.mesh.view.holding.roster
        return answer_recovery(self.deps.held.identity, roster, asked)

    @asynccontextmanager
    async def _discovery(self, port: int) -> AsyncIterator[None]:
        """Announce this device on the local network, and discover others."""
        async with (
            Discovery(
                port, self._token_secrets, local_addresses, self.deps.clocks.wall_ms
            ) as discovery,
            asyncio.TaskGroup() as tasks,
        ):
            self.pairing.offering = lambda nameplate: discovery.offering(
                nameplate, os.urandom(TOKEN_BYTES)
            )
            following = tasks.create_task(
                self.mesh.whereabouts.follow_discovery(discovery)
            )
            yield
            following.cancel()

    def _token_secrets(self) -> TokenSecrets:
        replica = self.deps.owner.replica
        return token_secrets(
            self.deps.held.identity.device, replica.roster.ranked, replica.keys
        )


def open_peering(
    parts: AsyncExitStack,
    deps: PeeringDeps,
    servers: IceServers,
    live: LiveBodies,
    events: EventLog,
) -> Peering:
    """Return the parts for other devices; `Peering.serving` starts them.

    `parts` closes what must be closed before the store.
    """
    notices = Notices(events.is_awaited)
    mesh = _mesh(_mesh_parts(parts, deps, servers), notices, live)
    clocks = deps.clocks
    overview = Overview(mesh, deps.owner, clocks.wall_ms, clocks.randomness)
    pairing = _pairing(deps, mesh, lambda: peering.port)
    joiner = HomeJoiner(deps.home, deps.key, deps.owner, nearby_deps(), clocks.wall_ms)
    circles = mesh.circles = _circles(deps, servers, mesh, lambda: peering.port)
    folders = Folders(deps.home, deps.held.identity, deps.owner, mesh, clocks)
    peering = Peering(
        deps, mesh, overview, notices, pairing, joiner, circles, folders, port=0
    )
    return peering


def _pairing(deps: PeeringDeps, mesh: Mesh, port: Callable[[], int]) -> Pairing:
    clocks = deps.clocks
    admission = RosterAdmission(
        owner=deps.owner,
        identity=deps.held.identity,
        space=deps.held.keys.space,
        addresses=lambda: own_addresses(port()),
        wall_ms=clocks.wall_ms,
        randomness=clocks.randomness,
        tell=mesh.roster_changed,
    )
    return Pairing(
        admission,
        addresses=lambda: own_addresses(port()),
        monotonic_ms=clocks.awake_ms,
        randomness=clocks.randomness,
    )


def _circles(
    deps: PeeringDeps, servers: IceServers, mesh: Mesh, port: Callable[[], int]
) -> Circles:
    """Return the circles of this person, none of them open yet."""

    def announce() -> None:
        for announcement in circles.announcements():
            mesh.broadcast(announcement)

    held = deps.held
    circles = Circles(
        held.identity,
        OwnerStore(deps.owner),
        ParticipationDeps(
            clocks=deps.clocks,
            servers=servers,
            addresses=lambda: own_addresses(port()) if port() else (),
            announce=announce,
            relays=mesh.relays.allowed,
            reach_box=reaching_as(SpaceDevice(held.keys.space, held.identity)),
        ),
        join_deps=JoinCircleDeps(deps.clocks.randomness),
    )
    return circles


def _mesh_parts(
    parts: AsyncExitStack, deps: PeeringDeps, servers: IceServers
) -> MeshDeps:
    """Open the readers that the mesh uses."""
    identity, owner, clocks = deps.held.identity, deps.owner, deps.clocks
    envelopes = parts.enter_context(EnvelopeReader(deps.database, identity.device))
    spool = parts.enter_context(CheckpointSpool(deps.home))
    threads = ended_with(parts, ThreadPoolExecutor(1, "envelopes"))
    return MeshDeps(owner, identity, envelopes, threads, spool, clocks, servers)


def _mesh(deps: MeshDeps, notices: Notices, live: LiveBodies) -> Mesh:
    """Connect the mesh with the watchers of events and the editors of bodies."""

    def tell(kind: str, peer: DeviceId) -> None:
        notices.tell(kind, peer)
        if kind == "peer.offline":
            live.remove_source(peer)

    mesh = Mesh(
        deps,
        tell=tell,
        heard=lambda peer, presence: show_presence(live, peer, presence),
        presences=lambda: presence_frames(live),
    )

    def carry(node: NodeKey, states: bytes) -> None:
        presence = presence_frame(node, states)
        if presence is not None:
            mesh.broadcast(presence)

    live.send_presences = carry
    return mesh


class GraphSide(msgspec.Struct, frozen=True):
    """The parts that connect the graph with the circles."""

    publishing: Publishing
    bridge: Bridge
    watching: LiveResults
    checkers: VectorCheckers


@asynccontextmanager
async def connecting_graph(
    graph: Graph,
    models: CircleModels,
    wall_ms: Callable[[], int],
    is_watched: Callable[[], bool],
) -> AsyncIterator[GraphSide]:
    """Yield the parts that connect the graph with the circles, and run them."""
    watching = LiveResults(graph.owner, is_watched)
    store = OwnerStore(graph.owner)
    ledger = Ledger(graph, store, wall_ms)
    bridge = Bridge(graph, ledger, watching.tell)
    task = asyncio.create_task(watching.run(bridge))
    try:
        async with VectorCheckers(store, models.of) as checkers:
            publishing = Publishing(models.embedded, ledger, wall_ms)
            yield GraphSide(publishing, bridge, watching, checkers)
    finally:
        task.cancel()
        await asyncio.gather(task, return_exceptions=True)


async def open_files(
    parts: AsyncExitStack, deps: PeeringDeps, mesh: Mesh, files_mb: int | None
) -> Attachments:
    """Begin to keep attachments, at most so many megabytes; `parts` ends it."""
    clocks, owner = deps.clocks, deps.owner
    key = await owner.run(lambda replica: replica.read_store(read_files_key))
    if key is None:
        key = clocks.randomness(KEY_BYTES)
        await owner.run(
            lambda replica: replica.write_store(
                lambda store: write_files_key(store, key)
            )
        )
    limit = None if files_mb is None else files_mb * 1_000_000
    attachment_deps = AttachmentDeps(
        owner,
        parts.enter_context(GraphReader(deps.database, owner.replica.index)),
        deps.home,
        others=lambda: mesh.view.other_devices if mesh.is_running else (),
        wall_ms=clocks.wall_ms,
        limit=limit,
    )
    shelf = Shelf(FileStore(deps.home, key, clocks.randomness), clocks.wall_ms)
    exchange = FileExchange(shelf, mesh, clocks, keeps_all=limit is None)
    mesh.files = exchange
    attachments = Attachments(shelf, exchange, attachment_deps)
    return await parts.enter_async_context(attachments)


async def open_land(
    parts: AsyncExitStack,
    database: Database,
    owner: Owner,
    meaning: Meaning,
    wall_ms: Callable[[], int],
) -> Land:
    """Start to keep the land; `parts` ends it."""
    reader = parts.enter_context(LandReader(database, owner.replica.index))
    meaning.follow_vectors(reader.vectors_changed)
    threads = ended_with(parts, ThreadPoolExecutor(1, "land"))
    return await parts.enter_async_context(Land(owner, reader, threads, wall_ms))


async def open_meaning(
    parts: AsyncExitStack,
    database: Database,
    owner: Owner,
    config: Config,
    clocks: Clocks,
) -> tuple[Meaning, Thoughts, CircleModels]:
    """Start search by meaning, live thoughts and models; `parts` ends all."""
    reader = parts.enter_context(VectorSearch(database, owner.replica.index))
    threads = ended_with(parts, ThreadPoolExecutor(1, "meaning"))

    def embedder(folder: Path) -> Embedder:
        return Embedder(
            folder,
            clocks.awake_ms,
            threads=config.embedding_threads,
            idle_ms=config.embedding_idle_seconds * 1000,
        )

    folder, cause = _model_of(config)
    meaning = Meaning(owner, reader, threads, embedder, folder, cause_if_none=cause)
    await parts.enter_async_context(meaning)
    thoughts = Thoughts(meaning, owner, clocks.randomness)
    parts.callback(thoughts.stop)
    models = CircleModels(meaning, embedder, is_on=config.embeddings)
    return meaning, thoughts, await parts.enter_async_context(models)


async def use_model_of(meaning: Meaning, config: Config) -> None:
    """Let a running search by meaning use the model that the settings name now."""
    folder, cause = _model_of(config)
    await meaning.use(folder, cause_if_none=cause)


def _model_of(config: Config) -> tuple[Path | None, str]:
    """Return the folder of the model, and why nothing is embedded if there is none."""
    if not config.embeddings:
        return None, TURNED_OFF
    return find_model(config.model), not_installed(config.model)
