"""Opens the parts that work on the local graph."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from consensus.embedding.embedder import Embedder
from crdt.ids import NodeKey, format_id
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.graph_view import CommittedView
from crdt.read_model.meaning.land_reader import LandReader
from crdt.read_model.meaning.vector_search import VectorSearch
from daemon.api.service import Service
from daemon.attachments.attachments import AttachmentDeps, Attachments, files_key
from daemon.attachments.file_store import FileStore
from daemon.attachments.in_threads import AttachmentsInThreads
from daemon.attachments.local_files import LocalFiles
from daemon.attachments.text_indexer import TextIndexer
from daemon.core.home.config import change_settings
from daemon.embeddings.land import Land
from daemon.embeddings.meaning import Meaning
from daemon.embeddings.model_choice import model_of
from daemon.embeddings.power import PowerSource
from daemon.embeddings.search_warmup import load_uncached, warm_up
from daemon.embeddings.vector_sharing import VectorSharing
from daemon.notes.folders.notes_folders import NotesFolders
from daemon.notes.link_tracking.link_reader import LinkReader
from daemon.notes.link_tracking.wikilinks import Wikilinks
from daemon.spaces.spaces import SharedSpaces
from daemon.sync.devices.mesh import Mesh
from daemon.sync.devices.presences import (
    Presences,
    presence_frame,
)
from daemon.sync.live.aliases import SECRET_BYTES
from daemon.sync.live.bodies import LiveBodies
from daemon.sync.live.room import BodyStore
from daemon.system.backups.automatic_backups import AutomaticBackups
from daemon.system.backups.backup_schedule import BackupSchedule
from daemon.system.backups.backup_writer import BackupSource, BackupWriter
from daemon.system.backups.backups import ScheduledBackups
from daemon.system.erasing import Erasing
from daemon.wiring.store import OpenStore
from fractality_client import platform
from transport.lifetime import ended_with, run_apart


async def open_wikilinks(store: OpenStore) -> Wikilinks:
    """Start to derive edges from the links in texts."""
    links = Wikilinks(store.owner, store.clocks)
    store.listeners.append(links.committed)
    return await store.parts.enter_async_context(links)


async def open_link_reader(store: OpenStore) -> LinkReader:
    """Open the reader for backlinks and link names."""
    parts, owner = store.parts, store.owner
    view = parts.enter_context(CommittedView(store.database, owner.replica.index))
    reader = LinkReader(view, ended_with(parts, ThreadPoolExecutor(1, "links")))
    await owner.run(lambda replica: replica.observe(reader.note_events))
    return reader


async def open_live(store: OpenStore, mesh: Mesh) -> LiveBodies:
    """Start live editing of node bodies, and the exchange of editors' presences."""

    async def missing(key: NodeKey, state: bytes) -> tuple[bytes, bytes]:
        loop, ask = asyncio.get_running_loop(), store.slow_reader.body_updates_since
        return await loop.run_in_executor(store.threads, ask, key, state)

    def send(node: NodeKey, states: bytes) -> None:
        if (presence := presence_frame(node, states)) is not None:
            mesh.broadcast(presence)

    bodies, clocks = BodyStore(store.owner.write, missing), store.clocks
    live = LiveBodies(bodies, clocks.awake_ms, clocks.randomness(SECRET_BYTES), send)
    store.listeners.append(live.show_commit)
    mesh.register(
        Presences(live, mesh.view.member_name if mesh.view.is_shared else None)
    )
    return await store.parts.enter_async_context(live)


async def open_meaning(store: OpenStore, mesh: Mesh) -> Meaning:
    """Start search by meaning."""
    parts, owner = store.parts, store.owner
    reader = parts.enter_context(VectorSearch(store.database, owner.replica.index))
    threads = ended_with(parts, ThreadPoolExecutor(1, "meaning"))
    folder, cause = model_of(store.config)
    embedder = partial(_embedder_for_search, store)
    sharing = VectorSharing(
        store.held.identity.device,
        mesh,
        lambda tag, hashes: meaning.read(lambda r: r.vectors_by_hash(tag, hashes)),
        store.clocks,
        has_others=lambda: bool(mesh.view.other_devices),
    )
    mesh.register(sharing)
    power = PowerSource(
        lambda: not store.config.embed_on_battery and platform.is_on_battery()
    )
    meaning: Meaning = Meaning(
        owner,
        reader,
        threads,
        embedder,
        folder,
        cause_if_none=cause,
        sharing=sharing,
        power=power,
    )
    await parts.enter_async_context(meaning)
    store.listeners.append(meaning.committed)
    return meaning


def start_search_warmup(store: OpenStore, meaning: Meaning) -> None:
    """Start preloading the data that the first search needs."""

    async def words() -> bool:
        loop, reader = asyncio.get_running_loop(), store.slow_reader
        step = partial(load_uncached, reader, GraphReader.load_some_words)
        return await loop.run_in_executor(store.threads, step)

    async def vectors() -> bool:
        step = partial(load_uncached, load=VectorSearch.load_some)
        return meaning.is_on and await meaning.read(step)

    run_apart(store.parts, warm_up(words, vectors))


def _embedder_for_search(store: OpenStore, folder: Path) -> Embedder:
    """Return a new embedder; a shared space reuses the personal space's."""
    known = store.common.embedders
    if store.personal is None:
        known[folder] = make_embedder(store, folder)
    return known.get(folder) or make_embedder(store, folder)


def make_embedder(store: OpenStore, folder: Path) -> Embedder:
    return Embedder(
        folder,
        store.clocks.awake_ms,
        threads=store.config.embedding_threads,
        idle_ms=store.config.embedding_idle_seconds * 1000,
    )


async def open_land(store: OpenStore, meaning: Meaning) -> Land:
    """Start to compute the positions of nodes in the graph view."""
    parts, owner = store.parts, store.owner
    reader = parts.enter_context(LandReader(store.database, owner.replica.index))
    meaning.follow_vectors(reader.vectors_changed)
    threads = ended_with(parts, ThreadPoolExecutor(1, "land"))
    land = Land(owner, reader, threads, store.clocks.wall_ms)
    await parts.enter_async_context(land)
    store.listeners.append(land.committed)
    return land


async def open_attachments(store: OpenStore, mesh: Mesh) -> Attachments:
    """Start storing and syncing attachments."""
    clocks, owner, megabytes = store.clocks, store.owner, store.config.files_mb
    key = await files_key(owner, clocks.randomness)
    deps = AttachmentDeps(
        owner,
        store.parts.enter_context(GraphReader(store.database, owner.replica.index)),
        store.home,
        others=lambda: mesh.view.other_devices,
        clocks=clocks,
        limit=None if megabytes is None else megabytes * 1_000_000,
        is_shared=owner.replica.is_shared,
    )
    local_files = LocalFiles(
        FileStore(store.home, key, clocks.randomness), clocks.wall_ms
    )
    files = Attachments(local_files, mesh, deps)
    store.listeners.append(files.committed)
    mesh.register(files.exchange)
    await store.parts.enter_async_context(files)
    run_apart(store.parts, TextIndexer(owner, files, deps.reader).run())
    return files


async def open_erasing(store: OpenStore, files: Attachments) -> Erasing:
    """Start to carry out erasures and to empty the trash."""
    wall_ms, is_on = store.clocks.wall_ms, store.config.empty_trash
    erasing = Erasing(store.home, store.owner, wall_ms, files.tidy, empties_trash=is_on)
    store.listeners.append(erasing.committed)
    return await store.parts.enter_async_context(erasing)


async def open_notes_folders(
    store: OpenStore, files: Attachments, links: Wikilinks
) -> NotesFolders:
    """Start to sync the notes folders."""
    personal = store.personal.notes_folders if store.personal else None
    links.canvases = in_threads = AttachmentsInThreads(files)
    folders = NotesFolders(
        store.home,
        store.owner,
        store.clocks,
        in_threads,
        links.linker,
        personal=personal,
    )
    await store.parts.enter_async_context(folders)
    store.listeners.append(folders.committed)
    return folders


def make_backup_writer(store: OpenStore, spaces: SharedSpaces[Service]) -> BackupWriter:
    """Return the backup writer: for a shared space alone, or else for all spaces."""

    async def sources() -> list[BackupSource]:
        shared = [] if store.personal else await spaces.all()
        return [
            BackupSource(store.home, store.owner),
            *(
                BackupSource(e.folder, e.served.owner if e.served else None)
                for e in shared
            ),
        ]

    return BackupWriter((store.personal or store).owner, sources)


def make_backup_schedule(
    store: OpenStore, writer: BackupWriter, notes: NotesFolders
) -> BackupSchedule:
    home, device = store.home, format_id(store.held.identity.device)
    check = notes.check_unsynced
    automatic = partial(
        AutomaticBackups,
        home,
        store.key.key,
        writer,
        check,
        wall_ms=store.clocks.wall_ms,
    )
    has_automatic = store.personal is None and store.config.automatic_backups
    return BackupSchedule(
        store.config.backup_folder,
        home,
        lambda folder, lock: ScheduledBackups(folder, device, writer, lock, check),
        lambda name: change_settings(home, store.read_config, {"backup_folder": name}),
        store.owner,
        check_place=check,
        automatic_with=automatic if has_automatic else None,
    )
