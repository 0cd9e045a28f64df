"""Exchanges the hashes of a file's pieces, so that unchanged pieces need not travel.

Rule: hashes count only if they give the Merkle root that the graph describes.
"""

import asyncio
from collections import Counter
from collections.abc import Callable, Iterable
from contextlib import suppress
from typing import Final

from crdt.errors import NotFoundError, StoreError
from crdt.ids import DeviceId
from daemon.attachments.local_files import LocalFiles
from transport.file_sync.fetching import MAX_OPEN, WantedFile
from transport.file_sync.frames import (
    MAX_TOLD,
    FileFrame,
    HashesGiven,
    HashesWanted,
)
from transport.file_sync.piece_tree import PieceTree, piece_count

_ANSWER_SECONDS: Final = 10.0
"""The timeout of a request for hashes. After it, the whole file is fetched."""


class PieceHashes:
    """Asks connected devices for the hashes of pieces, and answers them."""

    def __init__(
        self, local_files: LocalFiles, tell: Callable[[DeviceId, FileFrame], None]
    ) -> None:
        self._files = local_files
        self._tell = tell
        self._awaited: dict[
            tuple[DeviceId, HashesWanted], asyncio.Future[tuple[bytes, ...]]
        ] = {}
        self._serving = Counter[DeviceId]()

    async def fetch(
        self, file: WantedFile, holders: Iterable[DeviceId]
    ) -> list[bytes] | None:
        """Return the verified hashes of all pieces; None if no holder gives them."""
        peer = next(iter(holders), None)
        hashes, count = list[bytes](), piece_count(file.size)
        while peer is not None and len(hashes) < count:
            some = await self._ask(peer, HashesWanted(file.hash, len(hashes)))
            if len(some) != min(MAX_TOLD, count - len(hashes)):
                return None
            hashes += some
        return hashes if hashes and PieceTree(hashes).root == file.root else None

    def given(self, peer: DeviceId, answer: HashesGiven) -> None:
        awaited = self._awaited.pop(
            (peer, HashesWanted(answer.file, answer.first)), None
        )
        if awaited is not None and not awaited.done():
            awaited.set_result(answer.hashes)

    def left(self, peer: DeviceId) -> None:
        """Stop waiting for a device whose connection has ended."""
        for asked in [each for device, each in self._awaited if device == peer]:
            self.given(peer, HashesGiven(asked.file, asked.first, ()))

    async def serve(self, peer: DeviceId, asked: HashesWanted) -> None:
        """Send the requested hashes, unless `MAX_OPEN` requests of the peer wait."""
        if self._serving[peer] >= MAX_OPEN:
            return
        self._serving[peer] += 1
        hashes: list[bytes] = []
        with suppress(NotFoundError, StoreError):
            hashes = await self._files.run(
                lambda store: store.piece_hashes(asked.file)[asked.first :][:MAX_TOLD]
            )
        self._serving[peer] -= 1
        self._tell(peer, HashesGiven(asked.file, asked.first, tuple(hashes)))

    async def _ask(self, peer: DeviceId, asked: HashesWanted) -> tuple[bytes, ...]:
        answer = self._awaited[peer, asked] = asyncio.Future[tuple[bytes, ...]]()
        self._tell(peer, asked)
        try:
            return await asyncio.wait_for(answer, _ANSWER_SECONDS)
        except TimeoutError:
            return ()
        finally:
            if self._awaited.get((peer, asked)) is answer:
                del self._awaited[peer, asked]
