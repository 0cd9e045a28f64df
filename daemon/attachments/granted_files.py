"""Limits a program to the attachments of the notes in its scope."""

from collections.abc import AsyncIterator
from typing import Final

import msgspec

from crdt.errors import ConflictError
from crdt.graph.commands import AddNode, Executable, Once, PatchNode, PutEdge, PutNode
from crdt.graph.scope import NodeScope
from crdt.read_model.scoped_reader import ScopedReader
from daemon.attachments.attachments import Attachments
from daemon.attachments.described import DescribedFile, file_in, hash_of
from daemon.formats.markdown.attachments import ATTACHED, FILE_TYPE
from fractality_client.messages import Message
from transport.file_sync.fetching import WantedFile
from transport.file_sync.frames import FileHash


class GrantedFiles:
    """The attachments as a program sees them.

    It has only the methods that routes for programs use, so other calls fail.
    """

    def __init__(
        self, files: Attachments, reader: ScopedReader, sent: set[bytes]
    ) -> None:
        """Expose the attachments of the nodes that `reader` can see.

        `sent` has the hashes of the program's uploads; new ones are added to it.
        """
        self._sent = sent
        self.unscoped: Final = files
        """All attachments, for work whose results the program does not see."""
        self._reader = reader

    async def add(self, chunks: AsyncIterator[bytes]) -> WantedFile:
        """Store a file, see `Attachments`."""
        added = await self.unscoped.add(chunks)
        self._sent.add(added.hash)
        return added

    async def may_describe(self, command: Executable) -> bool:
        """Whether a command refers only to a file whose bytes the program already has.

        Otherwise it could read any file by putting the hash into its own node.
        """
        described = self._described_by(command)
        if described is None or self._reader.scope == NodeScope():
            return True
        file = hash_of(described.hash)
        if file not in self._sent and not self._is_granted(file):
            await self.unscoped.follow_up()  # a granted node may be very recent
        return file in self._sent or self._is_granted(file)

    def _described_by(self, command: Executable) -> DescribedFile | None:
        """Return the file description that a command writes into a node, if any.

        The node's type is ignored: a concurrent request may change it to `file`.
        """
        match command:
            case Once():
                return self._described_by(command.command)
            case PutNode() if self._reader.scope.admits(FILE_TYPE, command.network):
                return file_in(command.metadata)
            case PatchNode():
                node = self._reader.node(command.key)
                patch = {} if command.metadata is msgspec.UNSET else command.metadata
                if self._reader.scope.admits(FILE_TYPE, node.network):
                    is_new_type = command.type == FILE_TYPE
                    return file_in({**node.metadata, **patch} if is_new_type else patch)
                return None
            case _:
                return None

    async def attach(self, file: AddNode, to: PutEdge, request: bytes) -> bool:
        """Add the node of a new file, and attach it to a note in the scope.

        The file's node may be outside the scope: it belongs to the note.
        """
        self._reader.node(to.source)
        if self._reader.has(file.key) or self._reader.is_hidden(file.key):
            message = Message(
                "program.key_taken", "This key is used already. Choose another one."
            )
            raise ConflictError(message)
        return await self.unscoped.attach(file, to, request)

    def read(self, file: WantedFile, start: int, end: int) -> AsyncIterator[bytes]:
        """Yield bytes of a file that `find` has found."""
        return self.unscoped.read(file, start, end)

    async def find(self, file: FileHash) -> DescribedFile | None:
        """Return a file's description, None if the program may not read it.

        It may if the file's node, or a note that it is attached to, is in its scope.
        """
        described = await self.unscoped.find(file)
        if not self._is_granted(file):
            await self.unscoped.follow_up()  # a granted node may be very recent
        return described if self._is_granted(file) else None

    def is_gone(self, file: str | None) -> bool:
        """Whether a former file of a node in the scope is not kept any more."""
        return self.unscoped.is_gone(file)

    def _is_granted(self, file: FileHash) -> bool:
        reader = self._reader
        return any(
            reader.has(node) or reader.is_attached(node, ATTACHED)
            for node in self.unscoped.references.nodes(file)
        )
