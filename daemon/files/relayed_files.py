"""Leaves attachments at relays for devices that are off, and takes them from there.

Specification: docs/protocol/files.md, "By a relay". Rules of this file:

1. For the exchange of files, a relay is one more source of pieces. So each piece is
   checked, and what is here in part stays, as with a device.
2. Texts go first: a piece is given only while nothing else waits for the relay.
3. Each device says which files it lacks and holds. Who sees that nobody lacks one any
   more removes its pieces.
4. A device says what it has before it removes pieces, and comes again until a visit
   ends in order. So a break at any moment costs nobody news.
"""

import asyncio
import logging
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
from crdt.errors import FractalityError, NotFoundError, PeerError, StoreError
from crdt.ids import DeviceId, SpaceId
from crdt.keys.space_keys import EpochKey
from daemon.files.attachments import Attachments
from daemon.files.file_store import HeldFile
from daemon.store_and_forward.box_client import (
    BoxClient,
    BoxRefusedError,
    BoxView,
    talking,
)
from transport.file_sync.frames import (
    MAX_TOLD,
    FileFrame,
    FileHash,
    FilesDropped,
    FilesHeld,
    PieceGiven,
    PiecesWanted,
)
from transport.file_sync.relayed import (
    LeftKind,
    news_name,
    open_left,
    piece_names,
    seal_news,
    seal_piece,
)
from transport.folder_sync.carried_files import MAX_CARRIED_BYTES, wishes_for
from transport.link import LinkClosedError
from transport.relay.allowances import EnteredBox
from transport.relay.box_frames import MAX_PIECE_BYTES, BoxRefusal
from transport.waiting import wait_at_most

logger = logging.getLogger(__name__)

LOOK_SECONDS: Final = 3.0
"""How often a device looks whether it has to do something at a relay."""
LINGER_SECONDS: Final = 30.0
"""A device that lacks nothing leaves a relay after this time without any work."""
REVISIT_SECONDS: Final = 600.0
"""Then it comes again, to learn what others have taken or lack."""
MAX_PAUSE_SECONDS: Final = 600.0
"""Between two tries with a relay that does not answer, or takes no attachments. A new
need ends the pause."""
RECENT_MS: Final = 30 * 86_400_000
"""Files that were used in this time are left without being asked for."""
AGAIN_SECONDS: Final = 86_400.0
"""A file that others removed from a relay is left there again after this time, or when
a device begins to ask for it."""


class RelayedDeps(msgspec.Struct, frozen=True):
    """What the exchange of files by relays depends on."""

    space: SpaceId
    device: DeviceId
    relays: Callable[[], Collection[DeviceId]]
    """Returns the relays to be used now."""
    enter: Callable[[DeviceId, bytes], Awaitable[EnteredBox]]
    """Enters the box with this id at a relay, or raises `RelayError`."""
    epochs: Callable[[], Sequence[EpochKey]]
    """Returns the keys of all epochs, the present one last."""
    others: Callable[[], Collection[DeviceId]]
    """Returns the person's other devices."""
    linked: Callable[[], Collection[DeviceId]]
    """Returns the devices with a link to this one."""
    wait_quiet: Callable[[DeviceId], Awaitable[None]]
    """Returns when no text waits for a relay; raises `LinkClosedError`."""
    wall_ms: Callable[[], int]


async def exchange_by_relays(files: Attachments, deps: RelayedDeps) -> None:
    """Exchange files by each relay, until cancelled."""
    running: dict[DeviceId, asyncio.Task[None]] = {}
    async with asyncio.TaskGroup() as tasks:
        while True:
            relays = frozenset(deps.relays()) if files.keeps_all else frozenset()
            for gone in running.keys() - relays:
                running.pop(gone).cancel()
            for new in relays - running.keys():
                needs = FileNeeds(files, deps)
                running[new] = tasks.create_task(_keep_visiting(new, needs))
            await asyncio.sleep(LOOK_SECONDS)


async def _keep_visiting(relay: DeviceId, needs: "FileNeeds") -> None:
    """Visit a relay whenever there is a reason, until cancelled."""
    clock = asyncio.get_running_loop().time
    pause, next_visit, next_try = LOOK_SECONDS, 0.0, 0.0
    known = frozenset[FileHash]()
    tried: tuple[Collection[FileHash], Mapping[FileHash, int]] = known, {}
    while True:
        awaited, lacking = needs.awaited(), needs.lacking()
        is_due = awaited and (awaited != known or clock() >= next_visit)
        may_try = clock() >= next_try or (awaited, lacking) != tried
        if may_try and (is_due or lacking or needs.has_news()):
            try:
                await _visit(relay, needs)
            except FractalityError as error:
                logger.info("no files by a relay: %s", type(error).__name__)
                pause = min(2 * pause, MAX_PAUSE_SECONDS)
                next_try, tried = clock() + pause, (awaited, lacking)
            else:
                pause, next_visit = LOOK_SECONDS, clock() + REVISIT_SECONDS
                known = needs.awaited()
        await asyncio.sleep(LOOK_SECONDS)


async def _visit(relay: DeviceId, needs: "FileNeeds") -> None:
    """Exchange files until nothing is left to do, or another epoch begins."""
    deps, wake = needs.deps, asyncio.Event()
    *former, present = (
        BoxKeys.of_attachments(deps.space, each) for each in deps.epochs()
    )
    box = await deps.enter(relay, _box_id(present))
    exchange = needs.files.exchange
    async with talking(box, wake, MAX_PIECE_BYTES) as client:
        await client.reserve_room([*map(_box_id, former)])
        visit = RelayVisit(relay, needs, present, client, wake)
        exchange.relay_linked(relay, visit.ask)
        try:
            await visit.run()
        finally:
            exchange.relay_left(relay)


def _box_id(keys: BoxKeys) -> bytes:
    return keys.signing_key().public_key


class FileNeeds:
    """Which files this device lacks, and which others do."""

    def __init__(self, files: Attachments, deps: RelayedDeps) -> None:
        """Know of no wishes yet."""
        self.files: Final = files
        self.deps: Final = deps
        self.wished: Final[dict[DeviceId, Collection[FileHash]]] = {}
        """By device, which files it says that it lacks."""
        self.seen: Final[dict[bytes, float]] = {}
        """When a file was last whole at the relay, by the name of its first piece."""
        self.told: tuple[EpochKey, frozenset[FileHash]] | None = None
        """The epoch of the last visit, and which files others learn by it are here.

        None if that visit has not ended in order, and before the first one.
        """

    def lacking(self) -> Mapping[FileHash, int]:
        """Return what this device wants of relays: files that no linked device has.

        Returns their sizes, the smallest first.
        """
        unreachable = self.files.unreachable(by_relays=False)
        sizes = {each.hash: each.size for each in unreachable}
        wishes = wishes_for(((size, file) for file, size in sizes.items()), 0)
        return {FileHash(file): sizes[FileHash(file)] for file in wishes.files}

    def awaited(self) -> frozenset[FileHash]:
        """Return the files here that a device lacks which has no link."""
        return frozenset(each.hash for each in self._awaited())

    def has_news(self) -> bool:
        """Whether others may not know which files are here, and have no link to ask."""
        here = self.to_tell()
        if self.told is None or self.told[0] != self.deps.epochs()[-1]:
            return bool(here)
        return bool(self._absent()) and not self.told[1].issuperset(here)

    def to_tell(self) -> tuple[FileHash, ...]:
        """Return the files that others shall know to be here, always in one order."""
        return tuple(sorted(each.hash for each in self.recent()[:MAX_TOLD]))

    def to_give(self) -> list[HeldFile]:
        """Return the files to leave at a relay: first those that somebody asks for."""
        wished = frozenset[FileHash]().union(*self.wished.values())
        found = [
            each
            for each in self._awaited()
            if each.hash in wished or self._is_recent(each)
        ]
        return sorted(found, key=lambda each: each.hash not in wished)

    def may_leave(self, first_piece: bytes) -> bool:
        """Whether to leave a file of which pieces are missing at the relay.

        If it was whole there, another device has removed it, and may know better than
        this one that nobody lacks it.
        """
        seen = self.seen.get(first_piece, -AGAIN_SECONDS)
        return asyncio.get_running_loop().time() - seen >= AGAIN_SECONDS

    def recent(self) -> list[HeldFile]:
        """Return the files here that were used lately, the latest first."""
        held = self.files.shelf.held.values()
        found = [
            each
            for each in held
            if self._is_recent(each) and each.hash in self.files.references
        ]
        return sorted(found, key=lambda each: each.used_ms, reverse=True)

    def _awaited(self) -> list[HeldFile]:
        found = self.files.awaited(self._absent())
        return [each for each in found if each.size <= MAX_CARRIED_BYTES]

    def _absent(self) -> frozenset[DeviceId]:
        return frozenset(self.deps.others()) - frozenset(self.deps.linked())

    def _is_recent(self, file: HeldFile) -> bool:
        return file.used_ms > self.deps.wall_ms() - RECENT_MS


class RelayVisit:
    """What this device does while it is linked with the box of the attachments."""

    def __init__(
        self,
        relay: DeviceId,
        needs: FileNeeds,
        keys: BoxKeys,
        client: BoxClient,
        wake: asyncio.Event,
    ) -> None:
        """Do nothing yet. `wake` is set when something has changed."""
        self._relay = relay
        self._needs = needs
        self._exchange = needs.files.exchange
        self._keys = keys
        self._client = client
        self._wake = wake
        self._view = BoxView()
        self._asked: deque[PiecesWanted] = deque()
        self._offered: Mapping[FileHash, int] = {}
        """The sizes of the files that the relay has whole, and this device lacks."""
        self._said: dict[bytes, FileFrame] = {}
        """What the relay has from this device about its files, by name."""
        self._is_full = False
        """Whether the relay had no room for a piece."""
        self._is_silenced = False
        """Whether it had no room for what this device says."""
        self._to_give: Iterator[HeldFile] = iter(())
        self._chosen_s = -LOOK_SECONDS
        """When `_to_give` was chosen."""
        self._names: dict[tuple[FileHash, int], Sequence[bytes]] = {}

    def ask(self, wanted: PiecesWanted) -> None:
        """Note which pieces the exchange of files wants."""
        self._asked.append(wanted)
        self._wake.set()

    async def run(self) -> None:
        """Take, give and remove files until nothing is left to do.

        Raises the errors of `BoxClient`, also if the relay took no news to the end.
        """
        clock, epochs = asyncio.get_running_loop().time, self._needs.deps.epochs
        present, worked = epochs()[-1], clock()
        self._needs.told = None
        await self._look()
        await self._say()  # before pieces take all the room
        while epochs()[-1] == present:
            if await self._work():
                worked = clock()
            elif self._needs.lacking() or clock() - worked < LINGER_SECONDS:
                await wait_at_most(self._wake, LOOK_SECONDS)
            elif self._is_silenced:
                raise BoxRefusedError(BoxRefusal.FULL)
            else:
                self._needs.told = present, frozenset(self._needs.to_tell())
                return

    async def _work(self) -> bool:
        """Do what is most urgent; return whether there was anything."""
        if self._wake.is_set():
            self._wake.clear()
            await self._look()
        if self._asked:
            await self._take(self._asked.popleft())
            return True
        self._offer()
        return await self._give() or await self._say() or await self._remove()

    async def _look(self) -> None:
        """Read what other devices say, if it is new."""
        arrived = await self._client.list(self._view)
        own = self._needs.deps.device
        devices = {
            news_name(self._keys, kind, device): device
            for device in (own, *self._needs.deps.others())
            for kind in (LeftKind.HELD, LeftKind.LACKED)
        }
        news = arrived & devices.keys() - self._said.keys()
        async for items in self._client.fetch(news):
            for item in items:
                with suppress(PeerError):
                    said = open_left(self._keys, item)
                    if devices[item.name] == own:
                        self._said[item.name] = said
                    else:
                        self._hear(devices[item.name], said)
        await self._use_room()

    async def _use_room(self) -> None:
        """Try again what the relay had no room for: words first, then pieces."""
        self._is_full, self._chosen_s = False, -LOOK_SECONDS
        if self._is_silenced:
            self._is_silenced = False
            await self._say()

    def _hear(self, device: DeviceId, said: FileFrame) -> None:
        copies = self._exchange.copies
        match said:
            case FilesHeld():
                copies.told_held(device, said)
            case FilesDropped(files):
                copies.told_lacked(device, said)
                wished = self._needs.wished
                for new in set(files).difference(wished.get(device, ())):
                    self._needs.seen.pop(piece_names(self._keys, new, 0)[0], None)
                wished[device] = files
            case _:
                pass

    def _offer(self) -> None:
        """Tell the exchange of files which ones can be fetched here."""
        names = self._view.names
        there = {
            file: size
            for file, size in self._needs.lacking().items()
            if names.issuperset(self._pieces(file, size))
        }
        if there != self._offered:
            self._offered = there
            self._exchange.relay_holds(self._relay, there)

    async def _take(self, wanted: PiecesWanted) -> None:
        """Fetch pieces for the exchange of files."""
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

    async def _give(self) -> bool:
        """Leave the next file that somebody lacks; return whether there was one."""
        now_s = asyncio.get_running_loop().time()
        if now_s - self._chosen_s >= LOOK_SECONDS:
            self._to_give, self._chosen_s = iter(self._needs.to_give()), now_s
        for held in () if self._is_full else self._to_give:
            names = self._pieces(held.hash, held.size)
            if self._view.names.issuperset(names):
                self._needs.seen[names[0]] = now_s
                continue
            if not self._needs.may_leave(names[0]):
                continue
            try:
                await self._give_pieces(held, names)
            except BoxRefusedError:
                self._is_full = True
                return False
            except (NotFoundError, StoreError):
                continue  # it was just removed here
            return True
        return False

    async def _give_pieces(self, held: HeldFile, names: Sequence[bytes]) -> None:
        """Leave the pieces that the relay lacks, until others are wanted here."""
        for index, name in enumerate(names):
            if name in self._view.names:
                continue
            if self._asked:
                return
            with suppress(LinkClosedError):
                await self._needs.deps.wait_quiet(self._relay)
            content, proof = await self._exchange.read_piece(held.hash, index)
            piece = PieceGiven(held.hash, index, proof, content)
            item = seal_piece(self._keys, name, piece, held.size)
            await self._client.store(self._view, [item])
        self._needs.seen[names[0]] = asyncio.get_running_loop().time()

    async def _remove(self) -> bool:
        """Remove the pieces of files that nobody lacks; return whether there were."""
        others, lacks = self._needs.deps.others(), self._exchange.copies.lacks
        there = self._view.names
        needless = [
            self._pieces(held.hash, held.size)
            for held in self._needs.recent()
            if self._pieces(held.hash, 0)[0] in there and not lacks(held.hash, others)
        ]
        if not needless:
            return False
        # The first pieces go last: by them the others are found after a break.
        further = {name for names in needless for name in names[1:]}
        await self._client.remove(self._view, further & there)
        await self._client.remove(self._view, {names[0] for names in needless})
        await self._use_room()
        return True

    def _pieces(self, file: FileHash, size: int) -> Sequence[bytes]:
        """Return the names of the pieces of a file, which are worked out only once."""
        names = self._names.get((file, size))
        if names is None:
            names = self._names[file, size] = piece_names(self._keys, file, size)
        return names

    async def _say(self) -> bool:
        """Tell the others what this device has and lacks; return whether it is new.

        A full relay may take it after `_remove`, or when others have made room.
        """
        here = self._needs.to_tell()
        has_said = False
        for kind, said in (
            (LeftKind.HELD, FilesHeld(here, is_first=False, keeps_all=True)),
            (LeftKind.LACKED, FilesDropped(tuple(self._needs.lacking()))),
        ):
            name = news_name(self._keys, kind, self._needs.deps.device)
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
