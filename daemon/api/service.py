"""The parts of the daemon that the handlers of the API use."""

import asyncio
from collections.abc import Awaitable, Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Final

import msgspec

from crdt.errors import StoreError
from crdt.graph.records import Node
from crdt.ids import CircleId
from crdt.keys.identity import Identity
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.graph_snapshot import GraphSnapshot
from crdt.read_model.graph_view import GraphView
from crdt.store.key_sources import KeySource
from crdt.store.store_files import DATABASE_NAME
from daemon.access.access import Access
from daemon.access.phone_server.server import PhoneServer
from daemon.access.program_view import ProgramEvents, ProgramMeaning, ProgramWriter
from daemon.access.token_requests import TokenRequests
from daemon.api.streaming import Turns
from daemon.attachments.attachments import Attachments
from daemon.attachments.delivery import FileDelivery
from daemon.attachments.granted_files import GrantedFiles
from daemon.attachments.inventory import Inventory
from daemon.circles.consensus.vector_checks import CheckStatus
from daemon.circles.members.circles import Circles
from daemon.circles.publishing.bridge import Bridge
from daemon.circles.publishing.note_posting import NotePosting
from daemon.circles.publishing.placement import Placement
from daemon.circles.publishing.publishing import Publishing
from daemon.circles.publishing.thoughts import Thoughts
from daemon.core.metrics import Metrics
from daemon.core.shown_numbers import ShownNumbers
from daemon.core.writer.event_log import EventLog
from daemon.core.writer.owner import Owner
from daemon.embeddings.land import Land
from daemon.embeddings.meaning import Meaning
from daemon.embeddings.model_downloads import ModelDownloads
from daemon.notes.folders.notes_folders import NotesFolders
from daemon.notes.link_tracking.link_reader import LinkReader
from daemon.notes.link_tracking.scoped_links import ScopedLinks
from daemon.notes.link_tracking.wikilinks import Wikilinks
from daemon.spaces.coordinator import SpaceCoordinator
from daemon.spaces.invitations import SpaceInvitations
from daemon.spaces.joining import SpaceJoiner
from daemon.spaces.spaces import SharedSpaces
from daemon.spaces.waiting_joins import WaitingSpaces
from daemon.sync.connections.internet import Internet
from daemon.sync.devices.mesh import Mesh
from daemon.sync.devices.overview import Overview
from daemon.sync.live.bodies import LiveBodies
from daemon.sync.pairing.joining_home import HomeJoiner
from daemon.sync.pairing.pairing import Pairing
from daemon.sync.transfer_folders.folder_list import TransferFolders
from daemon.sync.transfer_folders.handover import Handover
from daemon.system.backups.backup_schedule import BackupSchedule
from daemon.system.backups.backup_writer import BackupWriter
from daemon.system.erasing import Erasing
from daemon.system.first_run.first_run import FirstRun
from daemon.system.first_run.unlocking import FREE_GUESSES, GUESS_SECONDS, Unlocking
from transport.rate_limit import TokenBucket

if TYPE_CHECKING:
    from daemon.circles.matching.matching import Matching
    from daemon.circles.matching.shared_notes import SharedNotes

_BAD_CODES: Final = 10
"""The number of wrong sign-in codes per minute before rate limiting begins."""


class ServedHome(msgspec.Struct, kw_only=True, eq=False):
    """The state that every request needs, even before the home has a device."""

    home: Path
    is_home_token: Callable[[str], bool]
    """Whether a text is the token of the home itself."""
    space: str
    """Id of the space, as text; empty if there is no device."""
    access: Access
    metrics: Metrics
    wall_ms: Callable[[], int]
    public_url: str | None = None
    """The origin at which browsers reach the web app through a proxy."""
    is_serving: bool = True
    bad_codes: TokenBucket = msgspec.field(
        default_factory=lambda: TokenBucket(_BAD_CODES, _BAD_CODES / 60, 0)
    )
    """The rate limiter for wrong sign-in codes from browsers."""
    guesses: TokenBucket = msgspec.field(
        default_factory=lambda: TokenBucket(FREE_GUESSES, 1 / GUESS_SECONDS, 0)
    )
    """The rate limiter for passphrases, of all browsers together."""
    first_run: FirstRun | None = None
    """Set only while the home has no device."""
    unlocking: Unlocking | None = None
    """Set only while the home waits for its passphrase."""
    internet: Internet = msgspec.field(default_factory=Internet)
    quit_requested: asyncio.Event = msgspec.field(default_factory=asyncio.Event)

    @property
    def has_open_store(self) -> bool:
        """Whether the home has a device and is unlocked."""
        return self.first_run is None and self.unlocking is None

    def end_streams(self) -> None:
        """End the open streams, which would keep the server from stopping."""


class Peering(msgspec.Struct, frozen=True):
    """The components for syncing with the person's other devices."""

    mesh: Mesh
    overview: Overview
    pairing: Pairing
    joiner: HomeJoiner
    folders: TransferFolders
    handover: Handover
    inventory: Inventory
    delivery: FileDelivery


class ScopedService(ServedHome, kw_only=True):
    """The daemon's components for one space, as any caller may use them.

    For a program, five of them are wrappers that enforce its scope.
    """

    is_shared: bool
    """Whether it is a shared space. Then `home` is its folder in the home."""
    real_key: Callable[[str], str]
    """Of a shared space: returns the key of the node that a request means by a key."""
    personal: Service | None
    """Of a shared space: the daemon's personal space."""
    spaces: SharedSpaces[Service]
    """All shared spaces of the daemon."""
    space_joiner: SpaceJoiner[Service]
    waiting_spaces: WaitingSpaces[Service]
    invitations: SpaceInvitations | None = None
    """Of a shared space: its invitations that last for days."""
    coordinator: SpaceCoordinator
    token_requests: TokenRequests
    """Apps' requests for a token; all spaces share this object."""
    identity: Identity
    key_source: KeySource
    owner: Owner | ProgramWriter
    live_bodies: LiveBodies
    files: Attachments | GrantedFiles
    meaning: Meaning | ProgramMeaning
    use_present_model: Callable[[], Awaitable[str | None]]
    """Lets search use the model that the settings name now; returns that name."""
    wanted_model: Callable[[], str | None]
    """Returns the configured model's name without loading it; None if embeddings are
    off.
    """
    downloads: ModelDownloads
    land: Land
    thoughts: Thoughts
    circles: Circles
    publishing: Publishing
    note_posting: NotePosting
    bridge: Bridge
    matching: Callable[[], Matching]
    """Returns the component that matches notes with posts; the first call starts it."""
    shared_notes: Callable[[], SharedNotes]
    """Of a shared space: returns its notes, for the personal space's `matching`."""
    checks: Callable[[CircleId], CheckStatus]
    """Returns how many contributions of a circle are checked."""
    events: EventLog | ProgramEvents
    peering: Peering
    phones: PhoneServer
    notes_folders: NotesFolders
    wikilinks: Wikilinks | ScopedLinks
    link_reader: LinkReader
    openapi: Callable[[], bytes]
    """Returns the OpenAPI document; the first call generates it."""
    started_ms: int
    snapshot: Callable[[], GraphSnapshot]
    exports: Turns = msgspec.field(default_factory=lambda: Turns(3))
    """Limits concurrent exports: SQLite keeps each closed snapshot's descriptor for
    reuse.
    """
    numbers: ShownNumbers = msgspec.field(default_factory=ShownNumbers)
    backups: BackupSchedule
    backup_writer: BackupWriter
    erasing: Erasing
    reader: GraphReader
    """For reads by key on the event loop; they take microseconds."""
    settings_view: GraphView
    """An unscoped view for reading vault settings on the event loop; no program's scope
    includes them.
    """
    slow_reader: GraphReader
    """The reader for everything but lookups by key; it runs in `threads`."""
    threads: ThreadPoolExecutor
    """Has one thread, because only one thread at a time can use a reader."""
    file_copies: Callable[[Node], tuple[int, bool] | None]
    """Returns the number of devices with a node's attachment, and whether one still
    lacks it; None if the node has no attachment.
    """

    async def read[Result](self, question: Callable[[GraphReader], Result]) -> Result:
        """Run a read that would block the event loop in the reader's thread."""
        loop = asyncio.get_running_loop()
        return await loop.run_in_executor(self.threads, question, self.slow_reader)

    async def search[Result](self, question: Callable[[GraphReader], Result]) -> Result:
        """Run a query in the reader's thread, once the full-text index has the last
        edits.
        """
        if self.reader.has_queued_bodies():
            with suppress(StoreError):  # on a full disk, search what is indexed
                await self.owner.index_queued()
        return await self.read(question)

    def unconfirmed_phrase(self) -> str | None:
        """Return the person's recovery phrase, None once it is confirmed."""
        return (self.personal or self).reader.unconfirmed_phrase()

    @property
    def mesh(self) -> Mesh:
        """The links and sessions with the person's other devices."""
        return self.peering.mesh

    @property
    def devices(self) -> Overview:
        """The state of the person's devices, as the API shows it."""
        return self.peering.overview

    @property
    def placement(self) -> Placement:
        """The index from the person's nodes to the circle topics that they
        belong to.
        """
        return self.bridge.placement

    def store_bytes(self) -> int:
        """Return the size of the store's files."""
        return sum(path.stat().st_size for path in self.home.glob(f"{DATABASE_NAME}*"))


class Service(ScopedService, kw_only=True):
    """The parts of a running daemon for one space, without a program's scope."""

    owner: Owner
    files: Attachments
    meaning: Meaning
    events: EventLog
    wikilinks: Wikilinks

    def other_spaces(self) -> list[Service]:
        """Return the daemon's other spaces that are open."""
        found = (self.personal or self, *self.spaces.opened)
        return [each for each in found if each is not self]

    def covered_spaces(self) -> list[Service]:
        """Return a shared space alone, or the personal one with all that are open."""
        return [self] if self.is_shared else [self, *self.spaces.opened]

    def end_streams(self) -> None:
        """End the open streams, which would keep the server from stopping."""
        for each in (self, *self.spaces.opened):
            each.live_bodies.stop()
