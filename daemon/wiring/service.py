"""Opens all parts of the daemon in order, and closes them in reverse."""

import asyncio
import os
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager, suppress
from functools import cache, partial
from pathlib import Path

from msgspec.structs import replace

from crdt.errors import DamagedError, StoreError
from crdt.ids import format_id
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.graph_snapshot import GraphSnapshot
from crdt.read_model.graph_view import CommittedView
from crdt.store.sqlite_errors import store_errors
from daemon.access.token_requests import TokenRequests
from daemon.api.graph.vaults import admit_newcomers
from daemon.api.openapi import openapi_document
from daemon.api.routes import ROUTES
from daemon.api.service import Service
from daemon.core.home.config import Config, ConfigError, load_config
from daemon.core.home.home import has_store, home_token_check, locked
from daemon.core.home.home_exchange import install_joined_device
from daemon.core.home.migrations.upgrade import upgrade_home
from daemon.core.version import VERSION
from daemon.core.writer.named_keys import real_key
from daemon.core.writer.owner import Owner
from daemon.embeddings.model_choice import ModelChoice
from daemon.embeddings.model_downloads import ModelDownloads
from daemon.notes.folders.notes_folders import NotesFolders
from daemon.spaces.coordinator import SpaceCoordinator
from daemon.spaces.invitations import SpaceInvitations
from daemon.spaces.joining import SpaceJoiner
from daemon.spaces.personal_copies import ended_copies
from daemon.spaces.recovering import StatementExchange
from daemon.spaces.spaces import DAMAGED_SPACE, SharedSpaces
from daemon.spaces.waiting_joins import WaitingSpaces
from daemon.sync.connections.internet import Internet
from daemon.sync.connections.peer_port import PortHandlers
from daemon.sync.devices.notices import Notices
from daemon.sync.pairing.afar import INVITED
from daemon.sync.pairing.nearby import nearby_deps
from daemon.wiring.circles import connect_circles
from daemon.wiring.graph import (
    make_backup_schedule,
    make_backup_writer,
    open_attachments,
    open_erasing,
    open_land,
    open_link_reader,
    open_live,
    open_meaning,
    open_notes_folders,
    open_wikilinks,
    start_search_warmup,
)
from daemon.wiring.peers import make_mesh, make_phone_server, serve_peers
from daemon.wiring.store import (
    CommonParts,
    DaemonStart,
    OpenStore,
    open_api_access,
    open_store,
)
from fractality_client.messages import Message
from transport.containment import keeping_faults
from transport.lifetime import run_with


@asynccontextmanager
async def open_daemon(start: DaemonStart) -> AsyncIterator[Service]:
    """Open all parts, serve other devices, and yield the `Service` for the API."""
    config = start.config
    with suppress(ConfigError):  # the welcome screen may have changed these settings
        config = start.read_config()
    internet = Internet(config, start.home, start.read_config, start.clocks.wall_ms)
    common = CommonParts(internet)
    spaces: SharedSpaces[Service] = SharedSpaces(
        start.home,
        start.key.key,
        lambda folder: _open_shared(start, common, personal, folder),
    )
    coordinator = SpaceCoordinator(start.clocks.awake_ms)
    joiner = SpaceJoiner(
        spaces, coordinator, nearby_deps(internet), start.clocks.wall_ms
    )
    async with AsyncExitStack() as parts:
        parts.enter_context(keeping_faults())
        store = await open_store(parts, start, common, None)
        await parts.enter_async_context(internet)
        personal = await _open_service(store, spaces, joiner, coordinator)
        await coordinator.begin(personal, spaces)
        store.listeners.append(coordinator.committed)
        await parts.enter_async_context(spaces)
        personal.erasing.ended_copies = lambda: ended_copies(personal, [*spaces.opened])
        parts.push_async_callback(joiner.close)
        await parts.enter_async_context(personal.waiting_spaces)
        yield personal


@asynccontextmanager
async def _open_shared(
    daemon: DaemonStart, common: CommonParts, personal: Service, folder: Path
) -> AsyncIterator[Service]:
    """Open a shared space. A fault in any of its parts is raised from the block."""

    def with_own_settings(config: Config) -> Config:
        return replace(config, backup_folder=load_config(folder, {}, {}).backup_folder)

    start = replace(
        daemon,
        home=folder,
        config=with_own_settings(replace(daemon.config, model=personal.wanted_model())),
        read_config=lambda: with_own_settings(daemon.read_config()),
        browsers=None,
    )
    with locked(folder), store_errors():
        await asyncio.to_thread(_prepare, folder, start.key.key)
        async with AsyncExitStack() as parts:
            store = await open_store(parts, start, common, personal)
            service = await _open_service(
                store, personal.spaces, personal.space_joiner, personal.coordinator
            )
            exchange = StatementExchange(
                service, start.clocks, personal.coordinator.check_now
            )
            service.mesh.register(exchange)
            await exchange.begin()
            service.invitations = invitations = await parts.enter_async_context(
                SpaceInvitations(service, common.internet, service.peering.pairing)
            )
            at_port = PortHandlers({INVITED: invitations.answer_at_port}, {})
            parts.enter_context(common.peer_port.serving(at_port))
            await run_with(
                parts,
                _fail_with(store.owner),
                exchange.run(),
                service.peering.pairing.keep_time(),
                service.backups.keep(),
            )
            yield service
            await service.peering.handover.before_stop()


def _prepare(folder: Path, key: bytes) -> None:
    install_joined_device(folder)
    if not has_store(folder):  # opening would make an empty one
        raise DamagedError(DAMAGED_SPACE)
    upgrade_home(folder, key, lambda text, has_steps: None)


def _other_folders(
    own: NotesFolders, personal: Service | None, spaces: SharedSpaces[Service]
) -> list[NotesFolders]:
    found = (each.notes_folders for each in filter(None, (personal, *spaces.opened)))
    return [each for each in found if each is not own]


def _connect_backups(space: Service, personal: Service) -> None:
    space.notes_folders.unsynced_places = partial(_unsynced_places, personal)
    if (automatic := personal.backups.automatic) is not None:
        space.erasing.after_scrub = automatic.replace_erased


def _unsynced_places(personal: Service) -> list[Path]:
    places: list[Path] = []
    for space in (personal, *personal.spaces.opened):
        places += space.backups.places()
        places += (Path(each.path) for each in space.peering.folders.reports())
    return places


async def _fail_with(owner: Owner) -> None:
    await owner.wait_ended()
    raise StoreError(Message("space.store_failed", "Its store has failed."))


async def _open_service(
    store: OpenStore,
    spaces: SharedSpaces[Service],
    joiner: SpaceJoiner[Service],
    coordinator: SpaceCoordinator,
) -> Service:
    """Open the parts of one space."""
    parts, personal = store.parts, store.personal
    access = await open_api_access(store)
    notices = Notices(store.events.is_awaited)
    mesh = await make_mesh(store, notices)
    mesh.register(coordinator)
    wikilinks = await open_wikilinks(store)
    link_reader = await open_link_reader(store)
    live = await open_live(store, mesh)
    meaning = await open_meaning(store, mesh)
    start_search_warmup(store, meaning)
    land = await open_land(store, meaning)
    circles = await connect_circles(store, mesh, meaning, link_reader)
    attachments = await open_attachments(store, mesh)
    notes = await open_notes_folders(store, attachments, wikilinks)
    notes.other_spaces = partial(_other_folders, notes, personal, spaces)
    notes.are_spaces_settled = spaces.are_settled
    notes.forward_save = coordinator.forward_save
    peering = await serve_peers(
        store, mesh, notices, circles.circles, attachments, notes=notes
    )
    erasing = await open_erasing(store, attachments)
    model = ModelChoice(meaning, store.config, store.read_config)

    async def use_present_model() -> str | None:
        name = await model.use_present()
        for each in () if personal else spaces.opened:
            await each.use_present_model()
        return name

    if personal is None:
        downloads = ModelDownloads(os.environ, model.wanted, use_present_model)
        parts.push_async_callback(downloads.close)
        is_home_token = home_token_check(store.home)
        phones = make_phone_server(store, access, mesh)
        token_requests = TokenRequests(store.clocks.randomness)
    else:
        downloads, phones = personal.downloads, personal.phones
        is_home_token = personal.is_home_token
        token_requests = personal.token_requests
    backup_writer = make_backup_writer(store, spaces)
    database, index = store.database, store.owner.replica.index
    service = Service(
        home=store.home,
        is_shared=personal is not None,
        real_key=partial(real_key, index),
        personal=personal,
        spaces=spaces,
        space_joiner=joiner,
        waiting_spaces=personal.waiting_spaces
        if personal
        else WaitingSpaces(joiner, store.owner, store.common.internet),
        internet=store.common.internet,
        coordinator=coordinator,
        is_home_token=is_home_token,
        token_requests=token_requests,
        public_url=store.config.public_url,
        space=format_id(store.held.keys.space_id),
        identity=store.held.identity,
        key_source=store.key.source,
        owner=store.owner,
        live_bodies=live,
        files=attachments,
        meaning=meaning,
        use_present_model=use_present_model,
        wanted_model=model.wanted,
        downloads=downloads,
        land=land,
        thoughts=circles.thoughts,
        circles=circles.circles,
        publishing=circles.publishing,
        note_posting=circles.note_posting,
        bridge=circles.bridge,
        matching=circles.matching,
        shared_notes=circles.shared_notes,
        checks=circles.checkers.status,
        reader=parts.enter_context(GraphReader(database, index)),
        settings_view=parts.enter_context(CommittedView(database, index)),
        slow_reader=store.slow_reader,
        threads=store.threads,
        events=store.events,
        access=access,
        metrics=store.metrics,
        peering=peering,
        phones=phones,
        notes_folders=notes,
        wikilinks=wikilinks,
        link_reader=link_reader,
        openapi=cache(lambda: openapi_document(ROUTES, VERSION)),
        wall_ms=store.clocks.wall_ms,
        started_ms=store.started_ms,
        snapshot=lambda: GraphSnapshot(database, index, store.held.identity.device),
        erasing=erasing,
        file_copies=attachments.safe_on,
        backups=make_backup_schedule(store, backup_writer, notes),
        backup_writer=backup_writer,
    )
    _connect_backups(service, personal or service)
    wikilinks.on_newcomers = partial(admit_newcomers, service)
    return service
