"""Opens the parts that talk to other devices, relays, transfer folders and phones."""

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial

import msgspec

from crdt.envelope_log.reader import EnvelopeReader
from crdt.ids import DeviceId
from daemon.access.access import Access
from daemon.access.phone_server.app_files import packaged_address
from daemon.access.phone_server.server import AppSetting, PhoneServer
from daemon.api.service import Peering
from daemon.attachments.attachments import Attachments
from daemon.attachments.by_folder import FilesByFolder, OwedFiles
from daemon.attachments.by_relay import FilesByRelays
from daemon.attachments.delivery import FileDelivery
from daemon.attachments.inventory import Inventory
from daemon.attachments.relay_visit import RelayedDeps
from daemon.circles.members.circles import Circles
from daemon.core.home.config import change_settings
from daemon.notes.folders.notes_folders import NotesFolders
from daemon.sync.connections.answering import link_stream
from daemon.sync.connections.outer_address import OuterAddress, OuterWish
from daemon.sync.connections.peer_port import PortHandlers
from daemon.sync.devices.checkpoint_spool import CheckpointSpool
from daemon.sync.devices.mesh import Mesh, MeshDeps
from daemon.sync.devices.notices import Notices
from daemon.sync.devices.overview import Overview
from daemon.sync.devices.space_view import read_start_state
from daemon.sync.pairing.admitting import RosterAdmission
from daemon.sync.pairing.afar import HANDLER_NAME, INVITED, WaitingAtRelays
from daemon.sync.pairing.carrying_over import CarryingOver
from daemon.sync.pairing.invitation_topics import InvitationTopics
from daemon.sync.pairing.joining_home import HomeJoiner
from daemon.sync.pairing.nearby import nearby_deps, own_addresses
from daemon.sync.pairing.pairing import Pairing
from daemon.sync.recovery.roster_request import HANDLER_NAME as RECOVER
from daemon.sync.recovery.roster_request import answer_recovery
from daemon.sync.store_and_forward.sealed_folder import SealedFolder
from daemon.sync.transfer_folders.folder_list import TransferFolders
from daemon.sync.transfer_folders.handover import Handover
from daemon.wiring.store import OpenStore
from transport.dialing.endpoint import Endpoint, Stream
from transport.discovery.discovery import Discovery
from transport.discovery.local_addresses import local_networks
from transport.discovery.tokens import TOKEN_BYTES, TokenSecrets, token_secrets
from transport.lifetime import ended_with, run_with
from transport.relay.allowances import SpaceDevice
from transport.relay.meeting_frames import LINK


async def make_mesh(store: OpenStore, notices: Notices) -> Mesh:
    """Return the mesh of the person's devices; `serve_peers` starts it."""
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
        outer=store.personal.mesh.outer if store.personal else _outer_address(store),
        internet=store.common.internet,
    )
    mesh = Mesh(deps, await store.owner.run(read_start_state), tell=notices.tell)
    store.listeners.append(mesh.committed)
    return mesh


def _outer_address(store: OpenStore) -> OuterAddress:
    def keep(wish: OuterWish) -> None:
        change_settings(store.home, store.read_config, msgspec.structs.asdict(wish))

    wish = msgspec.convert(store.config, OuterWish, from_attributes=True)
    return OuterAddress(wish, store.peer_port, store.held.identity.signing_seed, keep)


async def serve_peers(
    store: OpenStore,
    mesh: Mesh,
    notices: Notices,
    circles: Circles,
    files: Attachments,
    *,
    notes: NotesFolders,
) -> Peering:
    """Begin to exchange with other devices: directly, by relays and by folders."""
    home, owner, clocks = store.home, store.owner, store.clocks
    enter, identity = store.parts.enter_async_context, store.held.identity
    by_relays = FilesByRelays(files, _relayed_deps(store, mesh))
    mesh.register(by_relays)
    mesh.view.files = inventory = Inventory(
        files, lambda: mesh.view.other_devices, mesh.confirmations.files_changed
    )
    await enter(mesh)
    if store.personal is None:
        await enter(mesh.outer)
    await enter(circles)
    carrier = partial(
        _files_by_folder, store, files, lambda: inventory.owed(mesh.connections.linked)
    )
    personal = store.personal.peering.folders if store.personal else None
    folders = await enter(
        TransferFolders(
            home,
            identity,
            owner,
            mesh,
            clocks,
            carrier_in=carrier,
            personal=personal,
            notes=notes,
        )
    )
    discovery = _discovery(store) if store.config.discovery else None
    at_relays = await enter(WaitingAtRelays(mesh.relays.meetings))
    topics = await enter(InvitationTopics(store.common.internet))
    pairing = _pairing(store, mesh, discovery, at_relays, topics)
    store.parts.callback(pairing.leave_port)
    await _answer_at_port(store, mesh, circles, files)
    overview = Overview(mesh, owner, clocks.wall_ms, clocks.randomness)
    resume = partial(notes.pause, is_paused=False, others=())
    carrying = CarryingOver(home, store.key, owner, overview.is_in_step, clocks, resume)
    await run_with(
        store.parts, notices.run(owner, overview), carrying.run(), by_relays.run()
    )
    if discovery is not None:
        await enter(discovery)
        await run_with(store.parts, mesh.device_addresses.follow_discovery(discovery))
    joiner = HomeJoiner(
        home, store.key, owner, nearby_deps(store.common.internet), clocks.wall_ms
    )
    handover = Handover(overview, folders, notes, clocks.awake_ms, inventory.settle)
    delivery = FileDelivery(files, overview, (by_relays.stored, folders.stored))
    return Peering(
        mesh, overview, pairing, joiner, folders, handover, inventory, delivery
    )


async def _answer_at_port(
    store: OpenStore, mesh: Mesh, circles: Circles, files: Attachments
) -> None:
    """Begin to answer other devices at the port for peers."""

    def link(offer: bytes) -> Stream | None:
        return link_stream((mesh.switchboard, *circles.switchboards()), offer)

    async def recover(asked: bytes, _source: str) -> bytes | None:
        return answer_recovery(store.held.identity, mesh.view.holding.roster, asked)

    port, own = store.common.peer_port, {RECOVER: recover, **mesh.handlers}
    streams = {"files": files.exchange.pipe_of, LINK: link}
    if store.personal is not None:
        store.parts.enter_context(port.serving(PortHandlers(own, streams)))
        return
    own[HANDLER_NAME] = store.common.pairing.answer
    own[INVITED] = _leave_to_shared_spaces
    served = port.with_shared(PortHandlers(circles.handlers(own), streams))
    endpoint = Endpoint(store.for_peers, served.handlers, streams=served.streams)
    await store.parts.enter_async_context(endpoint)


async def _leave_to_shared_spaces(_request: bytes, _source: str) -> None:
    """Answer nothing, so that the port asks the shared spaces."""


def _relayed_deps(store: OpenStore, mesh: Mesh) -> RelayedDeps:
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
        linked=lambda: mesh.connections.linked,
        wait_quiet=mesh.wait_quiet,
        wall_ms=store.clocks.wall_ms,
        has_erased=lambda: mesh.scrub.erased is not None,
    )


def _files_by_folder(
    store: OpenStore,
    files: Attachments,
    owed: Callable[[], OwedFiles],
    folder: SealedFolder,
) -> FilesByFolder:
    replica = store.owner.replica
    return FilesByFolder(
        folder,
        files,
        lambda: (replica.keys.present_epoch, replica.keys.epoch),
        store.clocks.wall_ms,
        owed,
        resets=lambda: replica.roster.resets,
    )


def _discovery(store: OpenStore) -> Discovery:
    """Return the `Discovery` that announces and finds devices on the local network."""

    def secrets() -> TokenSecrets:
        replica, device = store.owner.replica, store.held.identity.device
        return token_secrets(device, replica.roster.ranked, replica.keys)

    return Discovery(store.peer_port, secrets, local_networks, store.clocks.wall_ms)


def _pairing(
    store: OpenStore,
    mesh: Mesh,
    discovery: Discovery | None,
    at_relays: WaitingAtRelays,
    topics: InvitationTopics,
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
        is_shared=store.personal is not None,
    )
    return Pairing(
        admission,
        addresses=addresses,
        monotonic_ms=clocks.awake_ms,
        randomness=clocks.randomness,
        at_relays=at_relays,
        topics=topics,
        port=store.common.pairing,
        offering=None
        if discovery is None
        else lambda nameplate: discovery.offering(
            nameplate, clocks.randomness(TOKEN_BYTES)
        ),
    )


def make_phone_server(store: OpenStore, access: Access, mesh: Mesh) -> PhoneServer:
    """Return the server for phones; it listens once the API runs."""

    def keep(address: str) -> None:
        change_settings(store.home, store.read_config, {"phone_app": address})

    own = SpaceDevice(store.held.keys.space, store.held.identity)
    app = AppSetting(store.config.phone_app or packaged_address(), keep)
    phones = PhoneServer(access, mesh, own, store.clocks, port=store.peer_port, app=app)
    mesh.register(phones)
    return phones
