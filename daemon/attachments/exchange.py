"""Exchanges files with the person's other devices, while its context is open.

Everything here runs on the event loop. `transport.file_sync.fetching` decides which
pieces to request from which device; this module performs the requests.
"""

import asyncio
import logging
from collections import Counter
from collections.abc import Awaitable, Callable, Coroutine, Iterable, Sequence
from contextlib import AsyncExitStack, suppress
from functools import partial
from hmac import compare_digest
from itertools import count
from typing import Final, Protocol, assert_never

from crdt.errors import (
    DamagedError,
    ForgedError,
    MalformedError,
    NotFoundError,
    PeerError,
    StoreError,
)
from crdt.ids import DeviceId
from crdt.keys.crypto import KEY_BYTES
from daemon.attachments.copies import Copies
from daemon.attachments.file_store import FileStore
from daemon.attachments.local_files import LocalFiles
from daemon.attachments.piece_hashes import PieceHashes
from daemon.attachments.piece_requests import Giving
from daemon.attachments.pipes import GivingPipe, open_pipe
from daemon.core.clocks import Clocks
from daemon.sync.connections.mesh_listener import MeshListener
from fractality_client.messages import Message
from transport.addresses import Address
from transport.containment import ContainedTasks
from transport.dialing.endpoint import Stream
from transport.file_sync.fetching import (
    RUN,
    Ask,
    FetchAction,
    Fetching,
    Prepare,
    Store,
    Suspend,
    WantedFile,
)
from transport.file_sync.frames import (
    MAX_TOLD,
    FileFrame,
    FileHash,
    FilesDropped,
    FilesHeld,
    HashesGiven,
    HashesWanted,
    PieceGiven,
    PiecesWanted,
    PipeOpened,
    decode,
    encode,
)
from transport.file_sync.piece_tree import PIECE_BYTES
from transport.lifetime import RunningPart, run_with
from transport.link import LinkClosedError
from transport.space_sync.actions import EndCause
from transport.space_sync.frames import FileNews, FilePiece, SideFrame

logger = logging.getLogger(__name__)

_TICK_SECONDS: Final = 1.0
_RETRY_TICKS: Final = 30
_TELL_SECONDS: Final = 0.05
"""Attachments that are completed within this time are announced in one frame."""
_PIPE_REST_SECONDS: Final = 60.0
"""Delay before another TCP connection for file pieces is tried, after one ended."""
PATIENCE_SECONDS: Final = 60.0
"""How long a reader of a file that is being fetched waits for each piece."""
_NOWHERE: Final = Message(
    "file.unavailable",
    "This file is not on this device, and no connected device has it. It comes as soon"
    " as a device that has it is on; 'fractality files' shows where it is.",
)
_SLOW: Final = Message(
    "file.transfer_stalled",
    "This file is on its way from another device, but nothing came for a minute. Try"
    " again later; 'fractality devices' shows the connections.",
)


class FilePeers(Protocol):
    """The connections to other devices, as `FileExchange` uses them."""

    def tell(self, peer: DeviceId, news: FileNews, /) -> None:
        """Send a small frame."""

    async def give_piece(self, peer: DeviceId, piece: FilePiece, /) -> None:
        """Send a piece at the lowest priority; raises `LinkClosedError`."""

    async def wait_quiet(self, peer: DeviceId, /) -> None:
        """Return when nothing else is to be sent; raises `LinkClosedError`."""

    def addresses(self, peer: DeviceId, /) -> Sequence[Address]:
        """Return the addresses at which a device may be reached directly."""

    def break_off(self, peer: DeviceId, cause: EndCause, /) -> None:
        """End the session with a device, which is then dialled again."""


class FileExchange(RunningPart, MeshListener):
    """Fetches wanted files from connected devices, and serves their requests."""

    def __init__(
        self,
        local_files: LocalFiles,
        peers: FilePeers,
        clocks: Clocks,
        *,
        keeps_all: bool,
        lost: Callable[[FileHash], None] = lambda file: None,
        changed: Callable[[], None] = lambda: None,
        former: Callable[[FileHash], Awaitable[FileHash | None]] | None = None,
        may_give: Callable[[FileHash], Awaitable[bool]] | None = None,
    ) -> None:
        """`keeps_all` is announced to other devices.

        `lost` is called when a file is damaged here and must be fetched, and `changed`
        when the files of this device or a connected one may have changed. `former`
        returns the stored version that a file replaces, and `may_give` whether other
        devices may have a file.
        """
        self._former = former
        self._may_give = may_give
        self.piped_in: Final = Counter[DeviceId]()
        self.piped_out: Final = Counter[DeviceId]()
        """The bytes that went through the pipes of each connected device."""
        self._hashes = PieceHashes(local_files, self._tell)
        self.lost = lost
        self._changed = changed
        self.copies: Final = Copies(changed)
        self._local_files = local_files
        self._peers = peers
        self._clocks = clocks
        self._keeps_all = keeps_all
        self._fetching = Fetching()
        self._giving: dict[DeviceId, tuple[Giving, asyncio.Task[None]]] = {}
        self._has_begun = False
        self._agreed: set[DeviceId] = set()
        """Connected devices that are ready for file announcements."""
        self._giving_pipes: dict[DeviceId, tuple[bytes, GivingPipe]] = {}
        """By device: the name and sending end of its TCP connection for file pieces."""
        self._relays: dict[DeviceId, Callable[[PiecesWanted], None]] = {}
        """Connected relays with files, each with a function that requests pieces."""
        self._taking_pipes: dict[DeviceId, asyncio.Task[None]] = {}
        self._finishing: set[FileHash] = set()
        """Files of which all pieces are here, and which are not durable yet."""
        self._postponed: list[WantedFile] = []
        """Files that could not be written to disk; they are retried."""
        self._is_due = asyncio.Event()
        """Set while the timer task has work."""
        self._told: set[DeviceId] = set()
        """Connected devices that were sent this device's file list."""
        self._untold: list[FileHash] = []
        self._moved = asyncio.Event()
        self._active_ms = self._now()
        self._tasks = ContainedTasks("the transfer of an attachment")

    async def _start(self, parts: AsyncExitStack) -> None:
        """Start the timer task. Partly fetched files stay for the next start."""
        await parts.enter_async_context(self._tasks)
        parts.callback(self._leave_all)
        await run_with(parts, self._keep_time())

    def _leave_all(self) -> None:
        for peer in list(self._giving):
            self.left(peer)

    @property
    def idle_ms(self) -> int:
        """The time since a piece was transferred, or `note_activity` was called."""
        return self._now() - self._active_ms

    def note_activity(self) -> None:
        self._active_ms = self._now()

    def want(self, file: WantedFile) -> None:
        """Fetch a missing file as soon as a connected device has it."""
        if file.hash in self._finishing or file.hash in self._local_files.held:
            return
        self._perform(self._fetching.want(file, self._now()))

    async def forget(self, file: FileHash) -> None:
        """Stop fetching a file."""
        self._fetching.forget(file)
        await self._local_files.run(lambda store: store.pause(file))

    def added(self, file: FileHash) -> None:
        """Announce to all devices that this device has a complete file."""
        if not self._untold:
            loop = asyncio.get_running_loop()
            loop.call_later(_TELL_SECONDS, self._tell_new)
        self._untold.append(file)
        self._changed()

    def dropped(self, files: Sequence[FileHash]) -> None:
        """Tell all devices that files are not here any more."""
        self._changed()
        for start in range(0, len(files), MAX_TOLD):
            frame = FilesDropped(tuple(files[start : start + MAX_TOLD]))
            for peer in self._told:
                self._tell(peer, frame)

    async def piece(self, file: WantedFile, index: int) -> bytes:
        """Return a piece of a file, as soon as it is here; it is fetched before others.

        Raises `NotFoundError` if no linked device holds the file, or if none gives it,
        and a `StoreError` if it cannot be read here.
        """
        if file.hash in self._local_files.held:
            try:
                return await self._held_piece(file.hash, index)
            except DamagedError:
                if not await self._refetch_damaged(file.hash):
                    raise
        piece = await self._coming_piece(file, index)
        return await self._held_piece(file.hash, index) if piece is None else piece

    async def _held_piece(self, file: FileHash, index: int) -> bytes:
        start = index * PIECE_BYTES
        pieces = self._local_files.store.read(file, start, start + PIECE_BYTES)
        return await asyncio.to_thread(next, pieces, b"")

    async def _coming_piece(self, file: WantedFile, index: int) -> bytes | None:
        """Wait for a piece of a file; return None if the file is complete by then."""
        try:
            async with asyncio.timeout(PATIENCE_SECONDS):
                while file.hash not in self._local_files.held:
                    moved = self._moved
                    if self._fetching.has_piece(file.hash, index):
                        return await self._local_files.run(
                            lambda store: store.partial_piece(file.hash, index)
                        )
                    if not self._fetching.has_holder(file.hash):
                        raise NotFoundError(_NOWHERE)
                    self.want(file)
                    self._perform(self._fetching.hurry(file.hash, index, self._now()))
                    await moved.wait()
        except TimeoutError:
            raise NotFoundError(_SLOW) from None
        finally:
            self._fetching.calm(file.hash)
        return None

    def can_fetch(self, file: FileHash, *, by_relays: bool = True) -> bool:
        """Whether a connected device, or with `by_relays` a relay, has a file."""
        return self._fetching.has_holder(file, () if by_relays else self._relays)

    def received(self, file: FileHash) -> int:
        """Return how many bytes of a file are here, whole pieces only."""
        held = self._local_files.held.get(file)
        return self._fetching.kept_bytes(file) if held is None else held.size

    def greeted(self, peer: DeviceId, /) -> None:
        """Register a new connection to a device."""
        self.left(peer)
        self._fetching.linked(peer, self._now())
        giving = Giving(
            self.read_piece,
            partial(self._give, peer),
            lambda file: self._tell(peer, FilesDropped((file,))),
        )
        self._giving[peer] = giving, self._run_for(peer, giving.run())

    def relay_linked(
        self, relay: DeviceId, ask: Callable[[PiecesWanted], None]
    ) -> None:
        """Add a relay as a source of pieces; `ask` requests pieces from it.

        The relay is not sent announcements or pieces in this way.
        """
        self._relays[relay] = ask
        self._fetching.linked(relay, self._now())

    def relay_left(self, relay: DeviceId) -> None:
        """Stop requesting pieces from a relay."""
        del self._relays[relay]
        self._perform(self._fetching.unlinked(relay, self._now()))

    def relay_holds(self, relay: DeviceId, files: Iterable[FileHash]) -> None:
        """Record the complete files that a relay has."""
        held = FilesHeld(tuple(files), is_first=True, keeps_all=False)
        self._perform(self._fetching.told_held(relay, held, self._now()))

    def relay_lacks(self, relay: DeviceId, file: FileHash) -> None:
        """Note that a relay does not have a file any more."""
        dropped = FilesDropped((file,))
        self._perform(self._fetching.told_dropped(relay, dropped, self._now()))

    def relay_gave(self, relay: DeviceId, piece: PieceGiven) -> None:
        """Accept a piece from a relay; raise `MalformedError` if it is unrequested."""
        self._perform(self._fetching.receive(relay, piece, self._now()))

    def begin(self) -> None:
        """Start announcing the local files to peers; call it once they are listed."""
        self._has_begun = True
        for peer in list(self._agreed):
            self.agreed(peer)

    def agreed(self, peer: DeviceId, /) -> None:
        """Send a connected device the list of local files, once."""
        if peer in self._told or peer not in self._giving:
            return
        self._agreed.add(peer)
        if not self._has_begun:
            return
        self._told.add(peer)
        self._run_for(peer, self._tell_all(peer))

    async def _tell_all(self, peer: DeviceId) -> None:
        """Send a device the list of local files, in batches to avoid congestion."""
        held = tuple(self._local_files.held)
        with suppress(LinkClosedError):
            for start in range(0, max(1, len(held)), MAX_TOLD):
                some = held[start : start + MAX_TOLD]
                self._tell(peer, FilesHeld(some, start == 0, self._keeps_all))
                if len(held) > MAX_TOLD:
                    await self._peers.wait_quiet(peer)

    def left(self, peer: DeviceId, /) -> None:
        """Handle the end of the connection to a device."""
        self._told.discard(peer)
        self._hashes.left(peer)
        del self.piped_in[peer], self.piped_out[peer]
        self._agreed.discard(peer)
        giving = self._giving.pop(peer, None)
        if giving is not None:
            giving[1].cancel()
        if (pipe := self._giving_pipes.pop(peer, None)) is not None:
            pipe[1].close()
        if (taking := self._taking_pipes.pop(peer, None)) is not None:
            taking.cancel()
        self._perform(self._fetching.unlinked(peer, self._now()))

    def receive(self, peer: DeviceId, frame: SideFrame, /) -> None:
        """Handle a frame of a device if it is about files."""
        if isinstance(frame, FileNews | FilePiece):
            self.hear(peer, frame)

    def hear(self, peer: DeviceId, frame: FileNews | FilePiece, /) -> None:
        """Handle a frame of a device; one that breaks the rules ends the session."""
        if peer not in self._giving:
            return
        try:
            self._perform(self._answer(peer, _decoded(frame)))
        except PeerError:
            self._peers.break_off(peer, EndCause.MALFORMED)

    def _answer(self, peer: DeviceId, said: FileFrame) -> Iterable[FetchAction]:
        match said:
            case FilesHeld():
                self.copies.told_held(peer, said)
                return self._fetching.told_held(peer, said, self._now())
            case FilesDropped():
                self.copies.told_dropped(peer, said)
                return self._fetching.told_dropped(peer, said, self._now())
            case PiecesWanted():
                self._giving[peer][0].ask(said)
            case HashesWanted():
                self._run_for(peer, self._hashes.serve(peer, said))
            case HashesGiven():
                self._hashes.given(peer, said)
            case PieceGiven():
                return self._fetching.receive(peer, said, self._now())
            case PipeOpened(name, key):
                if (before := self._giving_pipes.pop(peer, None)) is not None:
                    before[1].close()
                self._giving_pipes[peer] = name, GivingPipe(key)
            case _:
                assert_never(said)
        return ()

    def _perform(self, actions: Iterable[FetchAction]) -> None:
        for action in actions:
            match action:
                case Ask(peer, wanted) if peer in self._relays:
                    self._relays[peer](wanted)
                case Ask(peer, wanted):
                    self._tell(peer, wanted)
                    if wanted.count == RUN and peer not in self._taking_pipes:
                        taking = self._run_for(peer, self._take_by_pipe(peer))
                        self._taking_pipes[peer] = taking
                case Prepare(file):
                    retry = partial(self._prepare_later, file)
                    self._tasks.create_task(self._prepare(file), retry)
                case Suspend(unheld):
                    self._tasks.create_task(self._suspend(unheld))
                case Store():
                    retry = partial(self._store_later, action)
                    self._tasks.create_task(self._store(action), retry)
        if self._fetching.is_busy:
            self._is_due.set()

    def _run_for(
        self, peer: DeviceId, job: Coroutine[None, None, None]
    ) -> asyncio.Task[None]:
        """Run a job of a connection. If it fails, a new connection begins anew."""
        end = partial(self._peers.break_off, peer, EndCause.FAILED)
        return self._tasks.create_task(job, end)

    async def _suspend(self, file: FileHash) -> None:
        await self._local_files.run(lambda store: store.pause(file))

    async def _prepare(self, file: WantedFile) -> None:
        try:
            kept = await self._stored_pieces(file)
        except StoreError as error:
            logger.warning("could not download an attachment: %s", type(error).__name__)
            self._prepare_later(file)
            return
        self._perform(self._fetching.prepared(file.hash, kept, self._now()))
        await self._finish_whole(file)
        self._wake_readers()

    def _prepare_later(self, file: WantedFile) -> None:
        self._fetching.forget(file.hash)
        self._fetching.prepared(file.hash, (), self._now())
        self._postpone(file)

    async def _stored_pieces(self, file: WantedFile) -> list[int]:
        """Open a download, with the pieces that the file's former version has too."""
        former = hashes = None
        if self._former and self._giving and file.size > PIECE_BYTES:
            former = await self._former(file.hash)
        if former is not None:
            holders = self.copies.holders(file.hash, self._giving.keys())
            hashes = await self._hashes.fetch(file, sorted(holders))
        if not self._fetching.is_wanted(file.hash):
            return []

        def resume(store: FileStore) -> list[int]:
            kept = store.resume(file)
            return store.reuse(file.hash, hashes, former) if hashes and former else kept

        return await self._local_files.run(resume)

    async def _store(self, action: Store) -> None:
        peer, file, piece = action.peer, action.file, action.piece
        try:
            await self._local_files.run(
                lambda store: store.keep(file, piece.index, piece.proof, piece.content)
            )
        except ForgedError:
            self._perform(self._fetching.unfit(peer, piece, self._now()))
        except StoreError:
            self._fetching.full(peer, piece, self._now())
        else:
            self.note_activity()
            self._perform(self._fetching.stored(peer, piece, self._now()))
            await self._finish_whole(file)
        self._wake_readers()

    def _store_later(self, action: Store) -> None:
        self._fetching.full(action.peer, action.piece, self._now())
        self._postpone(action.file)

    async def _finish_whole(self, file: WantedFile) -> None:
        """Finalise a file if all its pieces have arrived."""
        if not self._fetching.is_complete(file.hash):
            return
        self._fetching.forget(file.hash)
        self._finishing.add(file.hash)
        try:
            is_right = await self._local_files.run(
                lambda store: store.finish(file.hash)
            )
        except StoreError as error:
            logger.warning(
                "could not finish an attachment download: %s", type(error).__name__
            )
            self._postpone(file)
            return
        finally:
            self._finishing.discard(file.hash)
        if is_right:
            self._local_files.note_whole(file.hash, file.size)
            self.added(file.hash)
        else:
            logger.warning(
                "deleted an attachment that does not match its node's metadata"
            )
        self._wake_readers()

    async def read_piece(self, file: FileHash, index: int) -> tuple[bytes, bytes]:
        """Return a piece of a complete local file, and its Merkle proof.

        Raises `NotFoundError` or a `StoreError`.
        """
        self.note_activity()
        if self._may_give is not None and not await self._may_give(file):
            raise NotFoundError(_NOWHERE)
        try:
            return await self._local_files.run(lambda store: store.piece(file, index))
        except DamagedError:
            await self._refetch_damaged(file)
            raise

    async def _refetch_damaged(self, file: FileHash) -> bool:
        """Refetch the damaged pieces of a local file; return False if no peer has it.

        Then the file is left alone: its intact pieces may be the only copies.
        """
        if not self._fetching.has_holder(file):
            return False
        if file in self._local_files.held:  # else another task has just done it
            await self._local_files.set_back(file)
            self.dropped([file])
            self.lost(file)
        return True

    def pipe_of(self, name: bytes) -> Stream | None:
        """Return the handler for an incoming TCP pipe, if a device announced `name`."""
        for known, pipe in self._giving_pipes.values():
            if compare_digest(known, name) and pipe.is_waiting:
                return pipe.use
        return None

    async def _take_by_pipe(self, peer: DeviceId) -> None:
        """Get pieces from a device over TCP, if it can be reached."""
        name, key = self._clocks.randomness(16), self._clocks.randomness(KEY_BYTES)
        self._tell(peer, PipeOpened(name, key))
        frames = await open_pipe(self._peers.addresses(peer), name, key)
        if frames is not None:
            async for frame in frames:
                self.piped_in[peer] += len(frame)
                self.hear(peer, FilePiece(frame))
            self._perform(self._fetching.pipe_ended(peer, self._now()))
        await asyncio.sleep(_PIPE_REST_SECONDS)
        self._taking_pipes.pop(peer, None)

    async def _give(self, peer: DeviceId, piece: PieceGiven) -> None:
        pipe = self._giving_pipes.get(peer)
        if pipe is not None and pipe[1].is_quick:
            await self._peers.wait_quiet(peer)
            with suppress(LinkClosedError):
                await pipe[1].send(frame := encode(piece))
                self.piped_out[peer] += len(frame)
                return
        await self._peers.give_piece(peer, FilePiece(encode(piece)))

    def _tell(self, peer: DeviceId, frame: FileFrame) -> None:
        self._peers.tell(peer, FileNews(encode(frame)))

    def _tell_new(self) -> None:
        files, self._untold = self._untold, []
        for start in range(0, len(files), MAX_TOLD):
            some = tuple(files[start : start + MAX_TOLD])
            for peer in self._told:
                self._tell(
                    peer, FilesHeld(some, is_first=False, keeps_all=self._keeps_all)
                )

    def _postpone(self, file: WantedFile) -> None:
        self._postponed.append(file)
        self._is_due.set()

    async def _keep_time(self) -> None:
        for tick in count(1):
            await self._is_due.wait()
            await asyncio.sleep(_TICK_SECONDS)
            self._is_due.clear()
            self._perform(self._fetching.expire(self._now()))
            if tick % _RETRY_TICKS == 0:
                postponed, self._postponed = self._postponed, []
                for file in postponed:
                    self.want(file)
            if self._postponed:
                self._is_due.set()

    def _wake_readers(self) -> None:
        """Wake the readers that wait for a piece."""
        self._moved.set()
        self._moved = asyncio.Event()

    def _now(self) -> int:
        return self._clocks.steady_ms()


def _decoded(frame: FileNews | FilePiece) -> FileFrame:
    """Decode a frame's content.

    Raises `MalformedError`, also if a `FilePiece` contains no piece: that would bypass
    the limits on the number and size of announcements.
    """
    said = decode(frame.content)
    if isinstance(frame, FilePiece) and not isinstance(said, PieceGiven):
        detail = "A device sent something else in place of a piece of a file."
        raise MalformedError(detail)
    return said
