"""The attachments that are stored on this device, as the event loop sees them."""

import asyncio
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack
from typing import Final

from daemon.attachments.file_store import FileStore, HeldFile
from transport.file_sync.frames import FileHash
from transport.lifetime import RunningPart

_NOTED_MS: Final = 60_000
"""The resolution of a file's last-use time."""


class LocalFiles(RunningPart):
    """Tracks the complete local attachments, and does their disk I/O in a thread."""

    def __init__(self, store: FileStore, wall_ms: Callable[[], int]) -> None:
        self.store = store
        self.held: dict[FileHash, HeldFile] = {}
        self._wall_ms = wall_ms
        self._threads = ThreadPoolExecutor(1, "files")

    async def _start(self, parts: AsyncExitStack) -> None:
        """Arrange for the files to be closed after all work on them."""
        parts.callback(self._threads.shutdown)
        parts.push_async_callback(self.run, FileStore.close)

    async def load(self) -> None:
        """Load the list of stored files."""
        for file in await self.run(FileStore.load):
            self.held[file.hash] = file

    async def run[Result](self, work: Callable[[FileStore], Result]) -> Result:
        """Run `work` in the thread of the files, after all earlier work."""
        loop = asyncio.get_running_loop()
        return await loop.run_in_executor(self._threads, work, self.store)

    def note_whole(self, file: FileHash, size: int) -> None:
        """Record that a file is now complete and durable."""
        self.held[file] = HeldFile(file, size, self._wall_ms())

    def note_used(self, file: FileHash) -> None:
        """Update the last-use time of a file."""
        held, now_ms = self.held[file], self._wall_ms()
        if now_ms - held.used_ms > _NOTED_MS:
            self.held[file] = HeldFile(file, held.size, now_ms)
            self._threads.submit(self.store.touch, file)

    async def set_back(self, file: FileHash) -> None:
        """Mark a damaged file as partial; its intact pieces need not be refetched."""
        del self.held[file]
        await self.run(lambda store: store.set_back(file))

    async def remove(self, file: FileHash) -> None:
        self.held.pop(file, None)
        await self.run(lambda store: store.remove(file))
