"""Reads the former versions of attachments, to reuse their chunks and to thin them."""

import asyncio
import sys
from collections.abc import Awaitable, Callable, Iterable
from contextlib import suppress
from typing import Final

from crdt.errors import NotFoundError
from crdt.ids import NodeKey
from crdt.read_model.graph_reader import GraphReader
from daemon.attachments.described import hash_of
from daemon.attachments.local_files import LocalFiles
from daemon.attachments.references import References
from daemon.attachments.replaced_files import (
    PastFile,
    file_versions,
    thinned_versions,
)
from transport.file_sync.frames import FileHash

_GATHER_SECONDS: Final = 2.0
"""Attachments that are replaced within this time are thinned together."""


class FileHistory:
    """The versions of a space's attachments that are stored on this device."""

    def __init__(
        self, reader: GraphReader, local_files: LocalFiles, references: References
    ) -> None:
        """`reader` is used in the thread of `local_files`."""
        self._reader = reader
        self._files = local_files
        self._references = references
        self._replaced: set[NodeKey] = set()
        self._is_due = asyncio.Event()

    def note_replaced(self, nodes: Iterable[NodeKey]) -> None:
        """Queue nodes whose attachment was replaced, to thin its versions."""
        self._replaced.update(nodes)
        if self._replaced:
            self._is_due.set()

    async def former(self, file: FileHash) -> FileHash | None:
        """Return the newest stored file that was replaced by `file`, if any."""
        for node in self._references.nodes(file)[:1]:
            found = (each.hash for each in await self._versions(node, file))
            return next((each for each in found if each in self._files.held), None)
        return None

    async def superfluous(
        self, read_needed: Callable[[], Awaitable[set[FileHash]]]
    ) -> set[FileHash]:
        """Wait for replaced files; return the versions to delete.

        `read_needed` returns the files that the trash, merges and erasures keep.
        """
        await self._is_due.wait()
        await asyncio.sleep(_GATHER_SECONDS)
        self._is_due.clear()
        nodes, self._replaced = self._replaced, set()
        found = set[FileHash]()
        for node in nodes:
            if (current := self._references.of_node(node)) is not None:
                versions = await self._versions(node, hash_of(current.hash))
                held = filter(None, (self._files.held.get(e.hash) for e in versions))
                sizes = {e.hash: e.size for e in held if e.hash not in self._references}
                found |= thinned_versions(versions, sizes, current.size)
        return found - await read_needed() if found else found

    async def _versions(self, node: NodeKey, file: FileHash) -> list[PastFile]:
        with suppress(NotFoundError):
            history = await self._files.run(
                lambda _: self._reader.history(node, limit=sys.maxsize)
            )
            return file_versions(file, history)
        return []
