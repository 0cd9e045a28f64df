"""Exchanges attachments with the mailbox at a relay, during one connection.

Specification: docs/protocol/files.md, "By a relay". Rules of this file:

1. To `FileExchange`, a relay is one more source of pieces: each piece is verified, and
   partial files are kept, as with a device.
2. Texts go first: a piece is uploaded only while nothing else waits for the relay.
3. Each device announces the files that it lacks and has. Any device removes a file that
   no device lacks; its uploader also does when no node describes it.
4. A device announces its files before it removes pieces, and reconnects until an
   exchange ends cleanly. So an interruption loses no announcement.
"""

import asyncio
from collections import deque
from collections.abc import (
    Awaitable,
    Callable,
    Collection,
    Iterator,
    Mapping,
    Sequence,
)
from contextlib import suppress
from typing import Final

import msgspec

from crdt.circle_records.box_keys import BoxKeys
from crdt.errors import NotFoundError, PeerError, StoreError
from crdt.ids import DeviceId, SpaceId
from crdt.keys.space_keys import EpochKey
from daemon.attachments.attachments import Attachments
from daemon.attachments.file_store import HeldFile
from daemon.sync.store_and_forward.box_client import (
    BoxClient,
    BoxRefusedError,
    BoxView,
)
from transport.file_sync.fetching import WantedFile
from transport.file_sync.frames import (
    MAX_TOLD,
    FileFrame,
    FileHash,
    FilesDropped,
    FilesHeld,
    PieceGiven,
    PiecesWanted,
)
from transport.file_sync.plan import (
    MAX_LEFT_BYTES,
    FileNeeds,
    files_to_ask,
    plan_files,
)
from transport.file_sync.relayed import (
    LeftKind,
    news_name,
    open_left,
    piece_names,
    seal_news,
    seal_piece,
)
from transport.link import LinkClosedError
from transport.relay.allowances import EnteredBox
from transport.relay.box_frames import BoxRefusal
from transport.waiting import wait_at_most

LOOK_SECONDS: Final = 3.0
"""While connected to a relay, the transfer plan is recomputed this often."""
LINGER_SECONDS: Final = 30.0
"""A device that lacks no file disconnects from a relay after this idle time."""
RECENT_MS: Final = 30 * 86_400_000
"""Files that were used within this time are uploaded without a request."""
AGAIN_SECONDS: Final = 86_400.0
"""A file that another device removed from a relay is uploaded again after this time, or
when a device starts requesting it.
"""


class RelayedDeps(msgspec.Struct, frozen=True):
    """The dependencies of the file exchange through relays."""

    space: SpaceId
    device: DeviceId
    relays: Callable[[], Collection[DeviceId]]
    """Returns the relays to be used now."""
    enter: Callable[[DeviceId, bytes], Awaitable[EnteredBox]]
    """Opens the mailbox with this id at a relay, or raises `RelayError`."""
    epochs: Callable[[], Sequence[EpochKey]]
    """Returns the keys of all epochs, the present one last."""
    others: Callable[[], Collection[DeviceId]]
    """Returns the person's other devices."""
    linked: Callable[[], Collection[DeviceId]]
    """Returns the connected devices."""
    wait_quiet: Callable[[DeviceId], Awaitable[None]]
    """Returns when no text waits for a relay; raises `LinkClosedError`."""
    wall_ms: Callable[[], int]
    has_erased: Callable[[], bool] = lambda: False
    """Returns whether this device has ever scrubbed its store."""


class RelayKnowledge:
    """The known state of the files at one relay, kept between connections."""

    def __init__(self, files: Attachments, deps: RelayedDeps) -> None:
        self.files: Final = files
        self.deps: Final = deps
        self.wished: Final[dict[DeviceId, Collection[FileHash]]] = {}
        """The files that each device announces it lacks."""
        self.seen: Final[dict[bytes, float]] = {}
        """When a file was last complete at the relay, by its first piece's name."""
        self.left: Final[set[FileHash]] = set()
        """The files of which this device may have uploaded pieces."""
        self.told: tuple[EpochKey, frozenset[FileHash]] | None = None
        """The epoch of the last exchange, and the local files announced in it.

        None if that exchange did not end cleanly, and before the first one.
        """

    def lacking(self) -> tuple[FileHash, ...]:
        """Return the missing files to request: no connected device has them."""
        return files_to_ask(self.files.unreachable(by_relays=False))

    def awaited(self) -> frozenset[FileHash]:
        """Return the local files that a disconnected device lacks."""
        return frozenset(each.hash for each in self._awaited())

    def has_news(self) -> bool:
        """Whether this device's file list at the relay needs an update, for devices
        that have no connection to it.
        """
        here = self.to_tell()
        if self.told is None or self.told[0] != self.deps.epochs()[-1]:
            return bool(here) or self.deps.has_erased()
        return bool(self._absent()) and not self.told[1].issuperset(here)

    def undescribed(self) -> set[FileHash]:
        """Return the files that may be at the relay, and that no node describes."""
        return {each for each in self.left if each not in self.files.references}

    def to_tell(self) -> tuple[FileHash, ...]:
        """Return the local files to announce, sorted."""
        return tuple(sorted(each.hash for each in self.recent()[:MAX_TOLD]))

    def needs(self) -> FileNeeds:
        """Return the files that this device lacks, and the files that others need.
        Nothing is uploaded for connected devices.
        """
        wished = frozenset[FileHash]().union(*self.wished.values())
        awaited = self._awaited()
        return FileNeeds(
            lacking=self.files.unreachable(by_relays=False),
            wished=[each.hash for each in awaited if each.hash in wished],
            awaited=[each.hash for each in awaited if self._is_recent(each)],
            elsewhere=[each.hash for each in self.files.awaited(self.deps.others())],
        )

    def may_leave(self, first_piece: bytes) -> bool:
        """Whether to upload a file whose pieces are missing at the relay.

        If it was recently complete there, another device has removed it, and may know
        that no device lacks it.
        """
        seen = self.seen.get(first_piece, -AGAIN_SECONDS)
        return asyncio.get_running_loop().time() - seen >= AGAIN_SECONDS

    def recent(self) -> list[HeldFile]:
        """Return the files here that were used lately, the latest first."""
        held = self.files.local_files.held.values()
        found = [
            each
            for each in held
            if self._is_recent(each) and each.hash in self.files.references
        ]
        return sorted(found, key=lambda each: each.used_ms, reverse=True)

    def _awaited(self) -> list[HeldFile]:
        found = self.files.awaited(self._absent())
        return [each for each in found if each.size <= MAX_LEFT_BYTES]

    def _absent(self) -> frozenset[DeviceId]:
        return frozenset(self.deps.others()) - frozenset(self.deps.linked())

    def _is_recent(self, file: HeldFile) -> bool:
        return file.used_ms > self.deps.wall_ms() - RECENT_MS


class RelayVisit:
    """One exchange of attachments, while connected to their mailbox at a relay."""

    def __init__(
        self,
        relay: DeviceId,
        known: RelayKnowledge,
        keys: BoxKeys,
        client: BoxClient,
        wake: asyncio.Event,
    ) -> None:
        """The caller sets `wake` when there may be new work."""
        self._relay = relay
        self._known = known
        self._exchange = known.files.exchange
        self._keys = keys
        self._client = client
        self._wake = wake
        self._view = BoxView()
        self._asked: deque[PiecesWanted] = deque()
        self._offered: Mapping[FileHash, int] = {}
        """The sizes of the files that the relay has whole, and this device lacks."""
        self._said: dict[bytes, FileFrame] = {}
        """This device's file announcements at the relay, by item name."""
        self._is_full = False
        """Whether the relay had no room for a piece."""
        self._is_silenced = False
        """Whether the relay had no space for this device's announcement."""
        self._to_give: Iterator[tuple[FileHash, int]] = iter(())
        self._chosen_s = -LOOK_SECONDS
        """When the files to upload were last chosen, in event loop seconds."""
        self._names: dict[tuple[FileHash, int], Sequence[bytes]] = {}

    def ask(self, wanted: PiecesWanted) -> None:
        """Queue a request of `FileExchange` for pieces."""
        self._asked.append(wanted)
        self._wake.set()

    async def run(self) -> None:
        """Download, upload and remove files until nothing is left to do.

        Raises the errors of `BoxClient`, also if the announcement never fitted.
        """
        clock, epochs = asyncio.get_running_loop().time, self._known.deps.epochs
        present, worked = epochs()[-1], clock()
        self._known.told = None
        await self._look()
        await self._remove_undescribed()  # while our old announcement names them
        await self._announce()  # before pieces fill the mailbox
        while epochs()[-1] == present:
            if await self._work():
                worked = clock()
            elif self._known.lacking() or clock() - worked < LINGER_SECONDS:
                await wait_at_most(self._wake, LOOK_SECONDS)
            elif self._is_silenced:
                raise BoxRefusedError(BoxRefusal.FULL)
            else:
                self._known.told = present, frozenset(self._known.to_tell())
                return

    async def _work(self) -> bool:
        """Do the most urgent task; return whether there was one."""
        if self._wake.is_set():
            self._wake.clear()
            await self._look()
        await self._remove_undescribed()
        if self._asked:
            await self._download(self._asked.popleft())
            return True
        if await self._upload_next():
            return True
        plan = plan_files(
            self._known.needs(), self._known.files.given_size, self._is_there
        )
        self._offer(plan.take)
        self._to_give = iter(plan.leave.items())
        self._chosen_s = asyncio.get_running_loop().time()
        return (
            await self._upload_next()
            or await self._announce()
            or await self._remove(plan.keep)
        )

    def _is_there(self, file: WantedFile) -> bool:
        return self._view.names.issuperset(self._pieces(file.hash, file.size))

    async def _look(self) -> None:
        """Read the new file announcements of other devices."""
        arrived = await self._client.list(self._view)
        own = self._known.deps.device
        devices = {
            news_name(self._keys, kind, device): device
            for device in (own, *self._known.deps.others())
            for kind in (LeftKind.HELD, LeftKind.LACKED)
        }
        news = arrived & devices.keys() - self._said.keys()
        async for items in self._client.fetch(news):
            for item in items:
                with suppress(PeerError):
                    said = open_left(self._keys, item)
                    if devices[item.name] == own:
                        self._said[item.name] = said
                        if isinstance(said, FilesHeld):
                            self._known.left.update(said.files)
                    else:
                        self._hear(devices[item.name], said)
        await self._use_room()

    async def _use_room(self) -> None:
        """Retry uploads that a full relay refused: announcements first, then pieces."""
        self._is_full, self._chosen_s = False, -LOOK_SECONDS
        if self._is_silenced:
            self._is_silenced = False
            await self._announce()

    def _hear(self, device: DeviceId, said: FileFrame) -> None:
        copies = self._exchange.copies
        match said:
            case FilesHeld():
                copies.told_held(device, said)
            case FilesDropped(files):
                copies.told_lacked(device, said)
                wished = self._known.wished
                for new in set(files).difference(wished.get(device, ())):
                    self._known.seen.pop(piece_names(self._keys, new, 0)[0], None)
                wished[device] = files
            case _:
                pass

    def _offer(self, files: Collection[WantedFile]) -> None:
        """Tell `FileExchange` which files it can fetch from this relay."""
        there = {each.hash: each.size for each in files}
        if there != self._offered:
            self._offered = there
            self._exchange.relay_holds(self._relay, there)

    async def _download(self, wanted: PiecesWanted) -> None:
        """Download the pieces that `FileExchange` requested."""
        file, end = wanted.file, wanted.first + wanted.count
        names = self._pieces(file, self._offered.get(file, 0))
        missing = set(names[wanted.first : end])
        async for items in self._client.fetch(missing.copy()):
            for item in items:
                with suppress(PeerError):
                    piece = open_left(self._keys, item)
                    if isinstance(piece, PieceGiven):
                        self._exchange.relay_gave(self._relay, piece)
                        missing.discard(item.name)
        if missing or not names[wanted.first : end]:
            self._exchange.relay_lacks(self._relay, file)

    async def _upload_next(self) -> bool:
        """Upload the next file if the plan is recent; return whether there was one."""
        now_s = asyncio.get_running_loop().time()
        if self._is_full or now_s - self._chosen_s >= LOOK_SECONDS:
            return False
        for file, size in self._to_give:
            names = self._pieces(file, size)
            if self._view.names.issuperset(names):
                self._known.seen[names[0]] = now_s
                continue
            if not self._known.may_leave(names[0]):
                continue
            try:
                await self._upload_pieces(file, size, names)
            except BoxRefusedError:
                self._is_full = True
                return False
            except NotFoundError, StoreError:
                continue  # it was just removed here
            return True
        return False

    async def _upload_pieces(
        self, file: FileHash, size: int, names: Sequence[bytes]
    ) -> None:
        """Upload the pieces that the relay lacks; stop if a download is waiting."""
        self._known.left.add(file)
        for index, name in enumerate(names):
            if name in self._view.names:
                continue
            if self._asked:
                return
            with suppress(LinkClosedError):
                await self._known.deps.wait_quiet(self._relay)
            content, proof = await self._exchange.read_piece(file, index)
            piece = PieceGiven(file, index, proof, content)
            item = seal_piece(self._keys, name, piece, size)
            await self._client.store(self._view, [item])
        self._known.seen[names[0]] = asyncio.get_running_loop().time()

    async def _remove(self, keep: Collection[FileHash]) -> bool:
        """Remove the files that no device lacks; return whether there were any."""
        there = self._view.names
        needless = [
            self._pieces(held.hash, held.size)
            for held in self._known.recent()
            if held.hash not in keep and self._pieces(held.hash, 0)[0] in there
        ]
        if not needless:
            return False
        await self._remove_pieces(needless)
        await self._use_room()
        return True

    async def _remove_undescribed(self) -> None:
        """Remove the pieces of files that were deleted or erased."""
        gone = self._known.undescribed()
        there = [each for each in gone if self._pieces(each, 0)[0] in self._view.names]
        if there:
            # Their sizes are gone with their nodes.
            await self._remove_pieces(
                [piece_names(self._keys, each, MAX_LEFT_BYTES) for each in there]
            )
        for each in gone:
            self._known.seen.pop(self._pieces(each, 0)[0], None)  # it may be restored
        self._known.left.difference_update(gone)

    async def _remove_pieces(self, files: Collection[Sequence[bytes]]) -> None:
        # Remove first pieces last: after an interruption, they identify the rest.
        further = {name for names in files for name in names[1:]}
        await self._client.remove(self._view, further & self._view.names)
        await self._client.remove(self._view, {names[0] for names in files})

    def _pieces(self, file: FileHash, size: int) -> Sequence[bytes]:
        """Return the cached mailbox names of a file's pieces."""
        names = self._names.get((file, size))
        if names is None:
            names = self._names[file, size] = piece_names(self._keys, file, size)
        return names

    async def _announce(self) -> bool:
        """Upload this device's lists of stored and missing files, if they changed.

        Returns whether any was stored. A full relay may accept them after `_remove`, or
        when other devices have freed space.
        """
        here = self._known.to_tell()
        has_said = False
        for kind, said in (
            (LeftKind.HELD, FilesHeld(here, is_first=False, keeps_all=True)),
            (LeftKind.LACKED, FilesDropped(self._known.lacking())),
        ):
            name = news_name(self._keys, kind, self._known.deps.device)
            is_there = name in self._view.names
            if self._is_silenced or (is_there and self._said.get(name) == said):
                continue
            if is_there:
                await self._client.remove(self._view, [name])
            item = seal_news(self._keys, name, kind, said)
            try:
                await self._client.store(self._view, [item])
            except BoxRefusedError as error:
                if error.cause is not BoxRefusal.FULL:
                    raise
                self._is_silenced = True
                continue
            self._said[name] = said
            has_said = True
        return has_said
