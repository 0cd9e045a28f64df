"""Serves other devices' requests for pieces of files, in order."""

import asyncio
from collections import deque
from collections.abc import Awaitable, Callable
from typing import Final

from crdt.errors import MalformedError, NotFoundError, StoreError
from transport.file_sync.fetching import WINDOW
from transport.file_sync.frames import FileHash, PieceGiven, PiecesWanted
from transport.link import LinkClosedError

MAX_WAITING: Final = 8 * WINDOW
"""Maximum pending pieces per device. An honest device may repeat its requests."""


class Giving:
    """Serves one device's requests for pieces, until cancelled."""

    def __init__(
        self,
        read: Callable[[FileHash, int], Awaitable[tuple[bytes, bytes]]],
        give: Callable[[PieceGiven], Awaitable[None]],
        lacking: Callable[[FileHash], None],
    ) -> None:
        """`read` returns a piece and its proof; `lacking` reports a missing file."""
        self._read = read
        self._give = give
        self._lacking = lacking
        self._waiting: deque[tuple[FileHash, int]] = deque()
        self._is_asked = asyncio.Event()

    def ask(self, wanted: PiecesWanted) -> None:
        """Queue a request; raise `MalformedError` if too many pieces are pending."""
        if len(self._waiting) + wanted.count > MAX_WAITING:
            detail = "A device asked for too many pieces of files at once."
            raise MalformedError(detail)
        for index in range(wanted.first, wanted.first + wanted.count):
            self._waiting.append((wanted.file, index))
        self._is_asked.set()

    async def run(self) -> None:
        """Send the requested pieces until the connection closes."""
        while True:
            await self._is_asked.wait()
            while self._waiting:
                file, index = self._waiting.popleft()
                try:
                    content, proof = await self._read(file, index)
                except NotFoundError, StoreError:
                    self._lacking(file)
                    continue
                try:
                    await self._give(PieceGiven(file, index, proof, content))
                except LinkClosedError:
                    return
            self._is_asked.clear()
