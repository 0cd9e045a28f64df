"""Opens, adds and deletes the shared spaces of a daemon.

Rules of this file:

1. Each space runs in a task of its own. If it fails, it closes, and the others keep
   running. After a disk error, it is opened again.
2. A space's directory is renamed to its id only when its store is complete and durable.
3. A space closes only after the requests that use it have ended.
"""

import asyncio
import logging
import secrets
import shutil
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import (
    AbstractAsyncContextManager,
    AsyncExitStack,
    asynccontextmanager,
    contextmanager,
)
from pathlib import Path
from typing import Final

from crdt.errors import (
    ConflictError,
    DamagedError,
    DiskFullError,
    FractalityError,
    NotFoundError,
    StoreError,
    WrongKeyError,
)
from daemon.core.faults import logged
from daemon.core.home.home import make_private
from daemon.core.home.space_folders import SPACES_NAME, space_folders
from fractality_client import platform
from fractality_client.messages import Message, message_of
from transport.lifetime import RunningPart
from transport.waiting import wait_at_most

logger = logging.getLogger(__name__)

MAX_SPACES: Final = 32
_FIRST_RETRY_SECONDS: Final = 5.0
_LONGEST_RETRY_SECONDS: Final = 300.0
_UNFINISHED: Final = "unfinished-"
"""Begins the name of a folder that is being made or deleted."""
UNKNOWN_SPACE: Final = Message(
    "request.foreign_space", "This device does not belong to that space."
)
_STOPPED: Final = Message("space.stopped", "It is being closed.")
DAMAGED_SPACE: Final = Message(
    "space.damaged",
    "Its store is damaged. To get the space back, leave it, then ask an admin"
    " for a new invitation or restore a backup of it.",
)
SPACE_FAULT: Final = Message(
    "space.fault", "It had an internal error; see Fractality's log."
)


class SharedSpace[Served]:
    """One shared space, open or not."""

    def __init__(self, folder: Path) -> None:
        self.folder: Final = folder
        self.id: Final = folder.name
        self.served: Served | None = None
        self.cause: str = _STOPPED
        """Why the space is closed, if `served` is None."""
        self.is_settled: Final = asyncio.Event()
        """Set once the space has opened, or failed to."""
        self.stop: Final = asyncio.Event()
        self.users: Final[set[asyncio.Task[object]]] = set()

    @contextmanager
    def using(self) -> Iterator[Served]:
        """Yield the open space. Raises `StoreError` if it is closed, or closes."""
        task = asyncio.current_task()
        if self.served is None or task is None:
            raise self._closed()
        self.users.add(task)
        try:
            yield self.served
        except asyncio.CancelledError:
            # Closing cancels the task, but its request still needs an answer.
            if self.served is None and task.uncancel() == 0:
                raise self._closed() from None
            raise
        finally:
            self.users.discard(task)

    def _closed(self) -> StoreError:
        message = Message(
            "space.closed",
            "This shared space is closed. {reason} Your other spaces are not"
            " affected. 'fractality doctor' checks it.",
            reason=self.cause,
        )
        return StoreError(message)


class SharedSpaces[Served](RunningPart):
    """The shared spaces of a home. They open in the background."""

    def __init__(
        self,
        home: Path,
        key: bytes,
        open_space: Callable[[Path], AbstractAsyncContextManager[Served]],
    ) -> None:
        """`key` is that of the home's store; `open_space` takes a space's folder."""
        self.key: Final = key
        self._home = home
        self._folder = home / SPACES_NAME
        self._open_space = open_space
        self._spaces: dict[str, SharedSpace[Served]] = {}
        self._tasks: dict[str, asyncio.Task[None]] = {}
        self._is_started = self._is_ending = False
        self.changed = asyncio.Event()
        """Set and replaced when a space opens, closes, is deleted or gets a phone."""

    def tell_change(self) -> None:
        """Wake the tasks that wait for a change in the list of spaces."""
        self.changed.set()
        self.changed = asyncio.Event()

    async def _start(self, parts: AsyncExitStack) -> None:
        parts.push_async_callback(self.close)
        for each in self._folder.glob(f"{_UNFINISHED}*"):
            await asyncio.to_thread(shutil.rmtree, each, ignore_errors=True)
        for folder in space_folders(self._home):
            self._begin(folder)
        self._is_started = True

    async def close(self) -> None:
        """Close all spaces, at the same time."""
        self._is_ending = True
        for each in self._spaces.values():
            each.stop.set()
        await asyncio.gather(*self._tasks.values())

    def __contains__(self, space: object) -> bool:
        """Whether this device has a copy of the space with an id."""
        return space in self._spaces

    @property
    def held(self) -> list[SharedSpace[Served]]:
        """All shared spaces, including those still opening. Thread-safe."""
        return [*self._spaces.values()]

    @property
    def opened(self) -> list[Served]:
        """The shared spaces that are open now."""
        found = [each.served for each in self.held]
        return [each for each in found if each is not None]

    def are_settled(self) -> bool:
        """Whether each space is open or has failed, and none is closing.

        Any thread may call it.
        """
        return self._is_started and all(map(self._is_settled, self.held))

    def _is_settled(self, space: SharedSpace[Served]) -> bool:
        if not space.stop.is_set():
            return space.is_settled.is_set()
        # A space whose deletion has failed stays closed, and must not be waited for.
        task = self._tasks.get(space.id)
        return not self._is_ending and (task is None or task.done())

    async def all(self) -> list[SharedSpace[Served]]:
        """Return all shared spaces, once each is open or has failed."""
        found = [await self.find(each) for each in [*self._spaces]]
        return [each for each in found if each is not None]

    async def find(self, space: str) -> SharedSpace[Served] | None:
        """Return the space with an id, once it is open or has failed."""
        found = self._spaces.get(space)
        while found is not None and not found.is_settled.is_set():
            await found.is_settled.wait()
            found = self._spaces.get(space)  # it may be reopening by now
        return found

    async def get(self, space: str) -> SharedSpace[Served]:
        """Return a space once it is open or has failed, or raise `NotFoundError`."""
        found = await self.find(space)
        if found is None:
            raise NotFoundError(UNKNOWN_SPACE)
        return found

    def check_room(self, space: str | None = None) -> None:
        """Raise `ConflictError` if a further space, with this id, cannot be added."""
        if space in self._spaces:
            message = Message(
                "space.already_here",
                "This device has that space already. To rejoin it, leave it first.",
            )
            raise ConflictError(message)
        if len(self._spaces) >= MAX_SPACES:
            message = Message(
                "space.too_many",
                "A device can be in {limit} shared spaces. Leave one first.",
                limit=MAX_SPACES,
            )
            raise ConflictError(message)

    @asynccontextmanager
    async def unfinished(self) -> AsyncIterator[Path]:
        """Yield an empty folder for `add`; unless it is added, it is deleted."""
        folder = self._folder / f"{_UNFINISHED}{secrets.token_hex(8)}"
        make_private(self._folder)
        make_private(folder)
        try:
            yield folder
        finally:
            await asyncio.to_thread(shutil.rmtree, folder, ignore_errors=True)

    async def add(self, space: str, unfinished: Path) -> SharedSpace[Served]:
        """Install a staging folder with a complete store as a space, and open it."""
        self.check_room(space)
        self._rename(unfinished, self._folder / space)
        self._begin(self._folder / space)
        return await self.get(space)

    async def delete(self, space: SharedSpace[Served]) -> None:
        """Close a space, and delete this device's copy of it."""
        space.stop.set()
        if (task := self._tasks.get(space.id)) is not None:
            await asyncio.shield(task)
        if self._spaces.get(space.id) is space:  # else another request was faster
            async with self.unfinished() as folder:
                self._rename(space.folder, folder / space.id)
                del self._spaces[space.id], self._tasks[space.id]
                self.tell_change()

    async def reopen(
        self, space: SharedSpace[Served], change: Callable[[Path], None]
    ) -> SharedSpace[Served]:
        """Close a space, change its folder in a thread, and open it. Requests wait."""
        closing = self._tasks[space.id]

        @asynccontextmanager
        async def opening() -> AsyncIterator[Served]:
            await closing
            await asyncio.to_thread(change, space.folder)
            async with self._open_space(space.folder) as served:
                yield served

        self._spaces[space.id].stop.set()
        self._begin(space.folder, opening())
        return await self.get(space.id)

    def _rename(self, folder: Path, to: Path) -> None:
        platform.patiently(lambda: folder.replace(to))
        platform.flush_path(self._folder)
        platform.flush_path(self._home)

    def _begin(
        self, folder: Path, opening: AbstractAsyncContextManager[Served] | None = None
    ) -> None:
        space = self._spaces[folder.name] = SharedSpace[Served](folder)
        self._tasks[space.id] = asyncio.create_task(
            self._keep_open(space, opening or self._open_space(folder))
        )

    async def _keep_open(
        self, space: SharedSpace[Served], opening: AbstractAsyncContextManager[Served]
    ) -> None:
        seconds = _FIRST_RETRY_SECONDS
        while type(await _run(space, opening, self.tell_change)) in (
            StoreError,
            DiskFullError,
        ):
            if await wait_at_most(space.stop, seconds):
                return
            seconds = min(2 * seconds, _LONGEST_RETRY_SECONDS)
            opening = self._open_space(space.folder)


async def _run[Served](
    space: SharedSpace[Served],
    opening: AbstractAsyncContextManager[Served],
    tell_change: Callable[[], None],
) -> Exception | None:
    """Keep a space open until it is stopped; return the error that ends it earlier."""
    try:
        async with opening as served:
            space.served, space.cause = served, _STOPPED
            space.is_settled.set()
            tell_change()
            try:
                await space.stop.wait()
            finally:
                space.served = None
                await _cancel(space.users)
    except Exception as group:  # noqa: BLE001  # it ends only this space
        error = _first(group)
        space.cause = _cause(error)
        logger.error("shared space %s was closed: %s", space.id, logged(error))  # noqa: TRY400  # no content
        return error
    finally:
        space.is_settled.set()
        tell_change()
    return None


def _cause(error: Exception) -> str:
    if isinstance(error, DamagedError | WrongKeyError):
        return DAMAGED_SPACE  # their own advice is for the personal space
    return message_of(error) if isinstance(error, FractalityError) else SPACE_FAULT


async def _cancel(tasks: set[asyncio.Task[object]]) -> None:
    for each in tasks:
        each.cancel()
    if tasks:
        await asyncio.wait([*tasks], timeout=5)


def _first(error: Exception) -> Exception:
    while isinstance(error, ExceptionGroup):
        error = error.exceptions[0]
    return error
