"""Gives pieces of files to the devices that ask for them, one after the other."""

import asyncio
from collections import deque
from collections.abc import Awaitable, Callable
from typing import Final

from crdt.errors import MalformedError, NotFoundError, StoreError
from transport.file_sync.fetching import WINDOW
from transport.file_sync.frames import FileHash, PieceGiven, PiecesWanted
from transport.link import LinkClosedError

MAX_WAITING: Final = 8 * WINDOW
"""Pieces that a device may ask for at once. An honest one repeats what did not come."""


class Giving:
    """Answers one device, until it is cancelled."""

    def __init__(
        self,
        read: Callable[[FileHash, int], Awaitable[tuple[bytes, bytes]]],
        give: Callable[[PieceGiven], Awaitable[None]],
        lacking: Callable[[FileHash], None],
    ) -> None:
        """`read` returns a piece and its proof; `lacking` is told of a file without."""
        self._read = read
        self._give = give
        self._lacking = lacking
        self._waiting: deque[tuple[FileHash, int]] = deque()
        self._is_asked = asyncio.Event()

    def ask(self, wanted: PiecesWanted) -> None:
        """Note what the device wants; raise `MalformedError` if it is too much."""
        if len(self._waiting) + wanted.count > MAX_WAITING:
            detail = "A device asked for too many pieces of files at once."
            raise MalformedError(detail)
        for index in range(wanted.first, wanted.first + wanted.count):
            self._waiting.append((wanted.file, index))
        self._is_asked.set()

    async def run(self) -> None:
        """Give pieces as long as the link lasts."""
        while True:
            await self._is_asked.wait()
            while self._waiting:
                file, index = self._waiting.popleft()
                try:
                    content, proof = await self._read(file, index)
                except (NotFoundError, StoreError):
                    self._lacking(file)
                    continue
                try:
                    await self._give(PieceGiven(file, index, proof, content))
                except LinkClosedError:
                    return
            self._is_asked.clear()
