"""Limits a program to the attachments of the thoughts that it may use."""

from collections.abc import AsyncIterator

from crdt.errors import ConflictError
from crdt.graph.commands import AddNode, PutEdge
from crdt.read_model.scoped_reader import ScopedReader
from daemon.attachments.attachments import Attachments
from daemon.attachments.described import DescribedFile
from daemon.interchange.markdown.attachments import ATTACHED
from fractality_client.messages import Message
from transport.file_sync.fetching import WantedFile
from transport.file_sync.frames import FileHash


class GrantedFiles:
    """The attachments as a program sees them.

    It has only what routes for programs use, so a route that wants more fails.
    """

    def __init__(self, files: Attachments, reader: ScopedReader) -> None:
        """Let a program see what belongs to the nodes of its reader."""
        self._files = files
        self._reader = reader

    async def add(self, chunks: AsyncIterator[bytes]) -> WantedFile:
        """Store a file, see `Attachments`."""
        return await self._files.add(chunks)

    async def attach(self, file: AddNode, to: PutEdge, request: bytes) -> bool:
        """Add the node of a new file, and attach it to a thought of the scope.

        The node itself can be outside: it belongs to the thought.
        """
        self._reader.node(to.source)
        if self._reader.has(file.key) or self._reader.is_hidden(file.key):
            message = Message(
                "program.key_taken", "This key is used already. Choose another one."
            )
            raise ConflictError(message)
        return await self._files.attach(file, to, request)

    def read(self, file: WantedFile, start: int, end: int) -> AsyncIterator[bytes]:
        """Yield bytes of a file that `find` has found."""
        return self._files.read(file, start, end)

    async def find(self, file: FileHash) -> DescribedFile | None:
        """Return what the graph says about a file, None if it is not granted.

        A file is granted if its node is, or a thought to which it is attached.
        """
        described = await self._files.find(file)
        if not self._is_granted(file):
            await self._files.follow_up()  # a granted node may be just new
        return described if self._is_granted(file) else None

    def _is_granted(self, file: FileHash) -> bool:
        reader = self._reader
        return any(
            reader.has(node) or reader.is_attached(node, ATTACHED)
            for node in self._files.references.nodes(file)
        )
