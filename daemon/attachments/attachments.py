"""Tracks the attachments that the graph describes, and the devices that have them.

Everything here runs on the event loop; the disk and the graph are read in the thread of
`LocalFiles`.
"""

import asyncio
import logging
from collections.abc import (
    AsyncIterator,
    Awaitable,
    Callable,
    Collection,
    Iterable,
    Sequence,
)
from contextlib import AsyncExitStack, suppress
from functools import partial
from pathlib import Path
from typing import Final

import msgspec

from crdt.errors import RefusedError, StoreError
from crdt.graph.commands import AddNode, DeleteNode, Executable, PutEdge
from crdt.graph.records import SHARED_STATE_KEY, UNLISTED, Node
from crdt.ids import DeviceId, NodeKey
from crdt.keys.crypto import KEY_BYTES, Randomness
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.past.node_past import TRASH_MS
from crdt.replica.replica import Replica
from crdt.replica.results import Committed
from crdt.store.erasures import read_erased_files, write_erased_files
from crdt.store.settings import (
    read_carried,
    read_files_key,
    read_held_files,
    write_files_key,
    write_held_files,
)
from crdt.store.sources.merge_bases import base_files
from daemon.attachments.described import DescribedFile, described_file, hash_of
from daemon.attachments.exchange import FileExchange, FilePeers
from daemon.attachments.file_history import FileHistory
from daemon.attachments.file_store import HeldFile
from daemon.attachments.local_files import LocalFiles
from daemon.attachments.references import References, read_changed, read_files
from daemon.attachments.unneeded_files import superfluous_files, unneeded
from daemon.core.clocks import Clocks
from daemon.core.faults import logged
from daemon.core.home.home_exchange import waiting_stores
from daemon.core.writer.owner import Owner
from transport.file_sync.fetching import WantedFile
from transport.file_sync.frames import FileHash
from transport.file_sync.piece_tree import PIECE_BYTES
from transport.lifetime import RunningPart, run_apart
from transport.waiting import wait_at_most

logger = logging.getLogger(__name__)

_GATHER_SECONDS: Final = 0.5
"""Graph changes are batched for this long, unless a caller waits: most do not concern
files, and each check wakes a thread.
"""
_RETRY_SECONDS: Final = 2.0
"""Time between tries while the store cannot be read."""
_SAVE_SECONDS: Final = 2.0
"""Minimum time between two saves of other devices' file lists."""
_TIDY_SECONDS: Final = 600.0


class AttachmentDeps(msgspec.Struct, frozen=True):
    """The dependencies of `Attachments`."""

    owner: Owner
    reader: GraphReader
    """For the exclusive use of `Attachments`."""
    home: Path
    others: Callable[[], Collection[DeviceId]]
    """Returns the person's other devices."""
    clocks: Clocks
    limit: int | None
    """Maximum bytes to store here, of the most recently opened files; None for all."""
    is_shared: bool = False
    """Then others get only the files that a node describes: a new member must not get
    replaced and deleted ones.
    """


class FileCopies(msgspec.Struct, frozen=True):
    """The copies of an attachment on this device and on others."""

    received: int
    """Bytes of the file that are on this device."""
    holders: frozenset[DeviceId]
    """The other devices that have the complete file."""
    is_pending: bool
    """Whether a device that stores all files still lacks this file."""


async def files_key(owner: Owner, randomness: Randomness) -> bytes:
    """Return the key that seals the files of a home; the first start makes it."""
    key = await owner.run(lambda replica: replica.read_store(read_files_key))
    if key is None:
        key = randomness(KEY_BYTES)
        await owner.run(
            lambda replica: replica.write_store(
                lambda store: write_files_key(store, key)
            )
        )
    return key


class Attachments(RunningPart):
    """Stores, fetches and deletes a space's attachments, while its context is open."""

    def __init__(
        self, local_files: LocalFiles, peers: FilePeers, deps: AttachmentDeps
    ) -> None:
        self.local_files: Final = local_files
        self.references: Final = References()
        self._history = FileHistory(deps.reader, local_files, self.references)
        self.exchange: Final = FileExchange(
            local_files,
            peers,
            deps.clocks,
            keeps_all=deps.limit is None,
            lost=lambda file: self._fetch([file]),
            changed=self._tell,
            former=self._history.former,
            may_give=self._is_described if deps.is_shared else None,
        )
        self.has_changes: Final = asyncio.Event()
        """Set when a file has arrived or its node has changed; see `TextIndexer`."""
        self.on_followed: Callable[[], None] = lambda: None
        """Called when `references` has caught up with the last commit."""
        self._deps = deps
        self._changed: dict[str, None] = {}
        self._is_changed = asyncio.Event()
        self._is_followed = asyncio.Event()
        """Set while `references` is up to date with the last commit."""
        self._is_asked = asyncio.Event()
        """Set while a caller waits for `_is_followed`."""
        self._is_tried = asyncio.Event()
        """Set after an attempt to list the local files."""
        self._fault: StoreError | None = None
        """The error that prevented listing the local files."""
        self._listeners: list[Callable[[bool], None]] = []

    def on_change(self, listener: Callable[[bool], None]) -> None:
        """Call `listener` whenever the files that any device lacks may have changed.

        Its argument is whether the graph describes a new file.
        """
        self._listeners.append(listener)

    def _tell(self, *, has_new: bool = False) -> None:
        self.has_changes.set()
        self.exchange.note_activity()
        for listener in self._listeners:
            listener(has_new)

    async def _start(self, parts: AsyncExitStack) -> None:
        """Start loading the local files and the graph's file descriptions."""
        parts.push_async_callback(self._save_at_end)
        await parts.enter_async_context(self.local_files)
        await parts.enter_async_context(self.exchange)
        run_apart(parts, self._keep())

    async def _save_at_end(self) -> None:
        # A store refuses this once its device has joined anew; that one has to start.
        with suppress(StoreError):
            await self._save()

    def committed(self, committed: Committed) -> None:
        """Note which nodes changed, after a commit."""
        for event in committed.events:
            if event.type in {"node.changed", "node.deleted"}:
                self._changed[event.key] = None
            elif event.type == UNLISTED[SHARED_STATE_KEY]:
                self._changed[SHARED_STATE_KEY] = None
        if self._changed:
            self._is_followed.clear()
            self._is_changed.set()

    async def find(self, file: FileHash) -> DescribedFile | None:
        """Return the graph's description of a file, None if no node describes it.

        Raises a `StoreError`, as `add` and `read` do, while attachments cannot be used.
        """
        await self._wait_begun()
        if file not in self.references:
            await self.follow_up()
        return self.references.described(file)

    async def _is_described(self, file: FileHash) -> bool:
        if file not in self.references:
            await self.follow_up()
        return file in self.references

    async def follow_up(self) -> None:
        """Wait until `references` is up to date with the last commit.

        At the start, and if the store cannot be read, it may be incomplete.
        """
        if self.has_begun:
            await self.hurry().wait()

    def hurry(self) -> asyncio.Event:
        """Update `references` without delay; return an event that is set afterwards."""
        if not self.is_followed:
            self._is_asked.set()
        return self._is_followed

    @property
    def is_followed(self) -> bool:
        """Whether `references` is up to date with the last commit."""
        return self._is_followed.is_set()

    async def add(self, chunks: AsyncIterator[bytes]) -> WantedFile:
        """Store a file; return when it is on the disk.

        Raises `InvalidError` if it is too large, or a `StoreError`.
        """
        await self._wait_begun()
        new = await asyncio.to_thread(self.local_files.store.begin)
        try:
            async for chunk in chunks:
                await asyncio.to_thread(new.write, chunk)
            file = await asyncio.to_thread(new.finish)
        except BaseException:
            new.abandon()
            raise
        self.note_added(file)
        return file

    async def attach(
        self,
        file: AddNode,
        to: PutEdge,
        request: bytes,
        placing: Callable[[Replica], Sequence[Executable]] = lambda _: (),
    ) -> bool:
        """Add a file's node and edge if missing; return whether the edge is new.

        `request` is a new id under which both are undone together. `placing` returns
        commands that give the file a path. Raises a `RefusedError`.
        """
        added, linked, *_ = await self._deps.owner.run(
            lambda replica: replica.apply(
                (file, to, *placing(replica)), self._deps.clocks.wall_ms(), request
            )
        )
        if isinstance(added, RefusedError):
            raise added
        if isinstance(linked, RefusedError):  # the note was deleted during the upload
            if added.is_created:
                await self._deps.owner.write(DeleteNode(file.key))
            raise linked
        return linked.is_created

    def note_added(self, file: WantedFile) -> None:
        """Register a file that was stored without `add`, as by an import."""
        self.local_files.note_whole(file.hash, file.size)
        self.exchange.added(file.hash)
        self.has_changes.set()

    async def read(
        self, file: WantedFile, start: int, end: int
    ) -> AsyncIterator[bytes]:
        """Yield a file's bytes from `start` to before `end`, fetching them if needed.

        Raises `NotFoundError` if no connected device has the file.
        """
        await self._wait_begun()
        while start < end:
            index, skipped = divmod(start, PIECE_BYTES)
            piece = await self.exchange.piece(file, index)
            part = piece[skipped : skipped + end - start]
            yield part
            start += len(part)

    @property
    def keeps_all(self) -> bool:
        """Whether this device stores all files; False until its files are loaded."""
        return self._deps.limit is None and self.has_begun

    def awaited(self, devices: Collection[DeviceId]) -> list[HeldFile]:
        """Return the local files that any of `devices` lacks, newest first."""
        lacks = self.exchange.copies.lacks
        found = (
            held
            for held in self.local_files.held.values()
            if held.hash in self.references and lacks(held.hash, devices)
        )
        return sorted(found, key=lambda held: held.used_ms, reverse=True)

    def unreachable(self, *, by_relays: bool = True) -> list[WantedFile]:
        """Return the missing files that no connected device can supply.

        With `by_relays`, also omit files that a relay can supply. Empty unless
        `keeps_all`.
        """
        if not self.keeps_all:
            return []
        can_fetch = partial(self.exchange.can_fetch, by_relays=by_relays)
        found = (
            self.references.described(file)
            for file in self.references
            if file not in self.local_files.held and not can_fetch(file)
        )
        return [
            wanted
            for each in found
            if each is not None and (wanted := each.wanted) is not None
        ]

    async def lacking(self, files: Iterable[FileHash]) -> list[FileHash]:
        """Return the `files` that are missing here. With a size limit, omit files that
        another device stores permanently.

        Raises a `StoreError` while attachments cannot be used.
        """
        await self._wait_begun()
        others, is_kept = self._deps.others(), self.exchange.copies.is_kept
        return [
            file
            for file in files
            if file not in self.local_files.held
            and (self._deps.limit is None or not is_kept(file, others))
        ]

    def held_size(self, file: FileHash) -> int | None:
        """Return the size of a complete local file, else None."""
        held = self.local_files.held.get(file)
        return None if held is None else held.size

    def given_size(self, file: FileHash) -> int | None:
        """Return the size of a complete local file that others may have, else None."""
        is_past = self._deps.is_shared and file not in self.references
        return None if is_past else self.held_size(file)

    async def held_part(self, file: FileHash, start: int, end: int) -> bytes:
        """Return a byte range of a complete local file.

        Raises `NotFoundError`, or a `StoreError`.
        """
        read = partial(self.local_files.store.read, file, start, end)
        return await asyncio.to_thread(lambda: b"".join(read()))

    async def take(self, file: WantedFile, chunks: AsyncIterator[bytes]) -> bool:
        """Store a file that did not arrive over a connection.

        Returns whether its content matches `file`; raises as `add` does.
        """
        if (await self.add(chunks)).hash != file.hash:
            return False
        await self.exchange.forget(file.hash)
        return True

    def copies(self, file: FileHash) -> FileCopies:
        known, others = self.exchange.copies, self._deps.others()
        is_lacking = self._deps.limit is None and file not in self.local_files.held
        return FileCopies(
            received=self.exchange.received(file),
            holders=known.holders(file, others),
            is_pending=is_lacking or known.lacks(file, others),
        )

    def is_gone(self, file: str | None) -> bool:
        """Whether no device is known to have a file that no node describes any more."""
        if file is None or not self.has_begun or hash_of(file) in self.references:
            return False
        is_here = hash_of(file) in self.local_files.held
        return not is_here and not self.copies(hash_of(file)).holders

    async def count_only_here(self) -> int:
        """Return how many files of the graph only this device is known to hold."""
        await self._wait_begun()
        await self.follow_up()
        held = (each for each in self.local_files.held if each in self.references)
        return sum(not self.copies(each).holders for each in held)

    def safe_on(self, node: Node) -> tuple[int, bool] | None:
        """Return how many devices have a node's file, and whether a copy is pending.

        Returns None for a node without a file. Until files are loaded, the count is 1.
        """
        described = described_file(node)
        if described is None:
            return None
        if not self.has_begun:
            return 1, False
        file = hash_of(described.hash)
        copies = self.copies(file)
        return len(copies.holders) + (file in self.local_files.held), copies.is_pending

    @property
    def has_begun(self) -> bool:
        """Whether the list of local files is loaded."""
        return self._is_tried.is_set() and self._fault is None

    async def _wait_begun(self) -> None:
        """Wait until the local files are listed, or raise the listing's error."""
        await self._is_tried.wait()
        if self._fault is not None:
            raise self._fault.with_traceback(None)

    async def _keep(self) -> None:
        """Track the graph's changes, and run the periodic tasks."""
        await self._try_to_begin()
        while self._fault is not None:
            await asyncio.sleep(_RETRY_SECONDS)
            await self._try_to_begin()
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(self._follow_graph())
            tasks.create_task(self._repeat(self._save_news, _SAVE_SECONDS))
            tasks.create_task(self._repeat(self._thin, 0))
            tasks.create_task(self._repeat(self.tidy, _TIDY_SECONDS))

    async def _try_to_begin(self) -> None:
        """List the local files, or record the error that prevented it."""
        try:
            await self._begin()
        except StoreError as error:
            if self._fault is None:
                logger.warning("attachments are unavailable: %s", error)
            self._fault = error
        else:
            self._fault = None
        self._is_tried.set()
        self._tell()

    async def _begin(self) -> None:
        await self.local_files.load()
        stored = await self._deps.owner.run(
            lambda replica: replica.read_store(read_held_files)
        )
        self.exchange.copies.load(stored)
        nodes = await self.local_files.run(
            lambda _: list(read_files(self._deps.reader))
        )
        self.references.update(dict(nodes))
        self.exchange.begin()
        self._fetch(self.references)

    async def _follow_graph(self) -> None:
        while True:
            if not self._changed:
                self._is_asked.clear()
                self._is_followed.set()
                self.on_followed()
            await self._is_changed.wait()
            await wait_at_most(self._is_asked, _GATHER_SECONDS)
            self._is_changed.clear()
            changed, self._changed = self._changed, {}
            try:
                found, is_all = await self._read_changed(changed)
            except Exception as error:  # noqa: BLE001  # they are read later
                what = logged(error)
                logger.warning("could not update attachments from the graph: %s", what)
                await self._wait_after_fault(changed)
                continue
            if not is_all and not self.references.is_affected_by(found):
                continue
            before = set(self.references)
            corrected = self.references.described_otherwise(found.values())
            self._history.note_replaced(self.references.replaced(found))
            if is_all:
                self.references.replace(found)
            else:
                self.references.update(found)
            released = before.difference(self.references)
            for file in released & self.local_files.held.keys():
                # Its grace period begins: the history may bring its node back.
                self.local_files.note_used(file)
            for file in released | corrected:
                await self.exchange.forget(file)
            self._fetch({hash_of(each.hash) for each in found.values() if each})
            if any(found.values()):
                self.has_changes.set()
            after = set(self.references)
            if self._deps.is_shared:  # it may have been refused while it had no node
                for file in (after - before) & self.local_files.held.keys():
                    self.exchange.added(file)
            if before != after:
                self._tell(has_new=not after <= before)

    async def _wait_after_fault(self, unread: dict[str, None]) -> None:
        """Release waiting callers after a read error; retry `unread` nodes later."""
        self._is_asked.clear()
        self._is_followed.set()
        await asyncio.sleep(_RETRY_SECONDS)
        self._is_followed.clear()
        self._changed = unread | self._changed
        self._is_changed.set()

    async def _read_changed(
        self, keys: Collection[str]
    ) -> tuple[dict[NodeKey, DescribedFile | None], bool]:
        return await self.local_files.run(
            lambda _: read_changed(self._deps.reader, keys)
        )

    def _fetch(self, files: Iterable[FileHash]) -> None:
        """Start fetching the missing `files`, unless this device has a size limit."""
        if self._deps.limit is not None:
            return
        for file in files:
            described = self.references.described(file)
            wanted = None if described is None else described.wanted
            if wanted is not None and file not in self.local_files.held:
                self.exchange.want(wanted)

    async def _repeat(
        self, work: Callable[[], Awaitable[None]], seconds: float
    ) -> None:
        while True:
            await asyncio.sleep(seconds)
            try:
                await work()
            except Exception as error:  # noqa: BLE001  # it is tried again
                logger.warning("attachment task failed: %s", logged(error))

    async def _save_news(self) -> None:
        """Wait until another device announces a change of its files, and store it."""
        await self.exchange.copies.has_news.wait()
        await self._save()

    async def _save(self) -> None:
        """Store the file lists that other devices announced."""
        copies = self.exchange.copies
        known = {device: copies.stored(device) for device in copies.unsaved}
        copies.unsaved.clear()
        copies.has_news.clear()
        if not known:
            return
        try:
            await self._deps.owner.run(
                lambda replica: replica.write_store(
                    lambda store: write_held_files(store, known)
                )
            )
        except StoreError:
            copies.unsaved.update(known)
            copies.has_news.set()
            raise

    async def tidy(self) -> None:
        """Delete erased and long unreferenced attachments, and enforce the
        size limit.
        """
        await self._wait_begun()
        run = self._deps.owner.run
        carried = await run(lambda r: r.read_store(read_carried))
        erased = await run(lambda r: r.read_store(read_erased_files))
        if erased:
            await self.follow_up()  # else a request could fetch an erased file again
        # Notes of this home's previous device may still arrive, and need their files.
        is_whole = not waiting_stores(self._deps.home, carried)
        described, bases = await self._described_and_bases()
        held, limit = self.local_files.held, self._deps.limit
        now_ms = self._deps.clocks.wall_ms()
        # A file's grace period starts only when `references` has seen the change.
        needed = described.union(self.references, bases)
        removed = unneeded(held.values(), needed, now_ms) if is_whole else []
        removed += (_hashes(erased) & held.keys()).difference(described, removed)
        if limit is not None:
            others = self._deps.others()
            removed += superfluous_files(
                (each for each in held.values() if each.hash not in removed),
                limit,
                lambda file: self.exchange.copies.is_kept(file, others),
            )
        await self._remove(removed)
        await self.local_files.run(lambda store: store.remove_parts(described))
        if erased:
            forget = partial(write_erased_files, files=erased, are_gone=True)
            await run(lambda replica: replica.write_store(forget))

    async def _thin(self) -> None:
        """Delete versions of attachments that are replaced again and again."""

        async def read_needed() -> set[FileHash]:
            described, bases = await self._described_and_bases()
            await self.follow_up()
            return described.union(self.references, bases)

        await self._remove([*await self._history.superfluous(read_needed)])

    async def _remove(self, files: Sequence[FileHash]) -> None:
        if files:
            self.exchange.dropped(files)
            for file in files:
                await self.local_files.remove(file)
            self._tell()

    async def _described_and_bases(self) -> tuple[set[FileHash], set[FileHash]]:
        """Return the files of nodes, trash and pending erasures; and merge bases."""
        run = self._deps.owner.run
        described = await self.local_files.run(lambda _: self._all_described())
        described |= _hashes(await run(lambda r: r.erasures.kept_files()))
        return described, _hashes(await run(lambda r: r.read_store(base_files)))

    def _all_described(self) -> set[FileHash]:
        """Return the files of all nodes, also of those in the trash."""
        trash_ms = self._deps.clocks.wall_ms() - TRASH_MS
        return {
            hash_of(file.hash)
            for since_ms in (None, trash_ms)
            for _, file in read_files(self._deps.reader, since_ms)
        }


def _hashes(files: Iterable[str]) -> set[FileHash]:
    return {hash_of(each) for each in files}
