"""Opens all parts of the daemon in order, and closes them in reverse."""

import os
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from functools import cache

from crdt.ids import format_id
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.graph_snapshot import GraphSnapshot
from daemon.api.openapi import openapi_document
from daemon.api.routes import ROUTES
from daemon.api.service import Service
from daemon.devices.notices import Notices
from daemon.home.home import home_token_check
from daemon.meaning.model_choice import ModelChoice
from daemon.meaning.model_downloads import ModelDownloads
from daemon.version import VERSION
from daemon.wiring.circles import connect_circles
from daemon.wiring.graph import (
    make_backup_schedule,
    open_attachments,
    open_erasing,
    open_land,
    open_link_reader,
    open_live,
    open_meaning,
    open_notes_folders,
    open_wikilinks,
)
from daemon.wiring.peers import make_mesh, make_phone_server, serve_peers
from daemon.wiring.store import DaemonStart, open_api_access, open_store


@asynccontextmanager
async def open_daemon(start: DaemonStart) -> AsyncIterator[Service]:
    """Open all parts, serve other devices, and yield what the API uses."""
    async with AsyncExitStack() as parts:
        store = await open_store(parts, start)
        access = await open_api_access(store)
        notices = Notices(store.events.is_awaited)
        mesh = await make_mesh(store, notices)
        wikilinks = await open_wikilinks(store, mesh)
        link_reader = await open_link_reader(store)
        live = await open_live(store, mesh)
        meaning = await open_meaning(store, mesh)
        land = await open_land(store, meaning)
        circles = await connect_circles(store, mesh, meaning)
        attachments = await open_attachments(store, mesh)
        notes = await open_notes_folders(store, attachments)
        peering = await serve_peers(
            store, mesh, notices, circles.circles, attachments, notes=notes
        )
        erasing = await open_erasing(store, attachments)
        model = ModelChoice(meaning, store.config, store.read_config)
        downloads = ModelDownloads(os.environ, model.wanted, model.use_present)
        parts.push_async_callback(downloads.close)
        database, index = store.database, store.owner.replica.index
        yield Service(
            home=store.home,
            is_home_token=home_token_check(store.home),
            space=format_id(store.held.keys.space_id),
            identity=store.held.identity,
            key_source=store.key.source,
            owner=store.owner,
            live_bodies=live,
            files=attachments,
            meaning=meaning,
            use_present_model=model.use_present,
            downloads=downloads,
            land=land,
            thoughts=circles.thoughts,
            circles=circles.circles,
            publishing=circles.publishing,
            bridge=circles.bridge,
            checks=circles.checkers.status,
            reader=parts.enter_context(GraphReader(database, index)),
            slow_reader=store.slow_reader,
            threads=store.threads,
            events=store.events,
            access=access,
            metrics=store.metrics,
            peering=peering,
            phones=make_phone_server(store, access, mesh),
            notes_folders=notes,
            wikilinks=wikilinks,
            link_reader=link_reader,
            openapi=cache(lambda: openapi_document(ROUTES, VERSION)),
            wall_ms=store.clocks.wall_ms,
            started_ms=store.started_ms,
            snapshot=lambda: GraphSnapshot(database, index, store.held.identity.device),
            erasing=erasing,
            file_copies=attachments.safe_on,
            backups=make_backup_schedule(store),
        )
