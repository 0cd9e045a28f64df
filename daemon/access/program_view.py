"""Restricted views of the writer, the events and the search by meaning, for programs.

Each has the methods that routes for programs use, and no others. So a route that wants
more fails instead of showing too much. `crdt.read_model.scoped_reader` reads.
"""

from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from typing import Final

import msgspec

from crdt.errors import ConflictError, NotFoundError
from crdt.graph.commands import (
    DeleteEdge,
    DeleteNode,
    EditText,
    EditTree,
    Executable,
    Once,
    PatchNode,
    Pulse,
    PutBody,
    PutEdge,
    PutNode,
)
from crdt.graph.events import NODE_EVENTS, Event
from crdt.graph.records import TOPIC_TYPE, Node
from crdt.graph.scope import NodeScope
from crdt.graph.tree_edits import AddTopic
from crdt.ids import parse_edge_id
from crdt.read_model.changes import has_left_scope
from crdt.read_model.meaning.passages import Passage
from crdt.read_model.meaning.vector_search import SimilarNode
from crdt.read_model.scoped_reader import ScopedReader
from crdt.replica.commands.outcome import Outcome
from daemon.access.programs import NotGrantedError
from daemon.attachments.granted_files import GrantedFiles
from daemon.core.writer.event_log import EventLog, EventsLost, Numbered
from daemon.core.writer.owner import Owner
from daemon.embeddings.meaning import EmbeddedQuestion, Meaning
from fractality_client.messages import Message

_OF_NODES: Final = frozenset({"node.changed", "node.deleted", "pulse", "edit.lost"})
_OF_EDGES: Final = frozenset({"edge.changed", "edge.deleted"})


class ProgramWriter:
    """Executes a program's commands if they concern only nodes in its scope."""

    def __init__(
        self,
        owner: Owner,
        reader: ScopedReader,
        files: GrantedFiles,
        carry_out: Callable[[Executable], Awaitable[Outcome]],
    ) -> None:
        """`carry_out` executes a checked command, confining its links to the scope."""
        self._files = files
        self._carry_out = carry_out
        self._owner = owner
        self._reader = reader

    async def write(self, command: Executable) -> Outcome:
        """Carry out one command durably.

        Raises `NotGrantedError`, or the `RefusedError` of the command itself.
        """
        self._check(command)
        if not await self._files.may_describe(command):
            message = Message(
                "program.file_unknown",
                "This program may only describe a file that it can read, or has just"
                " stored. Send the file first.",
            )
            raise NotGrantedError(message)
        return await self._carry_out(self._scoped(command))

    def check_writable(self) -> None:
        """Raise `ReadOnlyError` if this device may not change the graph."""
        self._owner.check_writable()

    def _scoped(self, command: Executable) -> Executable:
        """Add the scope to an `EditTree`: only the writer knows the affected nodes."""
        match command:
            case EditTree():
                return msgspec.structs.replace(command, scope=self._reader.scope)
            case Once(command=inner):
                return msgspec.structs.replace(command, command=self._scoped(inner))
            case _:
                return command

    def _check(self, command: Executable) -> None:
        """Raise a `RefusedError` unless the program may run this command."""
        reader = self._reader
        match command:
            case Once():
                self._check(command.command)
            case PutNode():
                if reader.is_hidden(command.key):
                    message = Message(
                        "program.key_taken",
                        "This key is used already. Choose another one.",
                    )
                    raise ConflictError(message)
                former = reader.metadata(command.key)  # the node keeps its file
                reader.scope.check(command.type, command.network, former)
            case PatchNode():
                node = reader.node(command.key)
                reader.scope.check(
                    node.type if command.type is msgspec.UNSET else command.type,
                    node.network
                    if command.network is msgspec.UNSET
                    else command.network,
                    node.metadata,
                )
            case DeleteNode() | Pulse() | PutBody() | EditText():
                # A node in the trash counts: a deletion may be retried.
                if not reader.has(command.key):
                    message = Message(
                        "node.not_found", "There is no note '{key}'.", key=command.key
                    )
                    raise NotFoundError(message)
            case PutEdge():
                reader.node(command.source)
                reader.node(command.target)
            case EditTree():
                network = reader.node(command.root).network
                if any(isinstance(edit, AddTopic) for edit in command.edits):
                    reader.scope.check(TOPIC_TYPE, network, {})
            case DeleteEdge():
                if not reader.has_edge(parse_edge_id(command.id)):
                    message = Message(
                        "edge.not_found", "There is no edge '{id}'.", id=command.id
                    )
                    raise NotFoundError(message)
            case _:
                message = Message("program.forbidden", "Programs may not do this.")
                raise NotGrantedError(message)

    async def index_queued(self) -> None:
        """Index all edited bodies; this reveals and changes no node."""
        await self._owner.index_queued()


class ProgramEvents:
    """The event log, filtered to the nodes and edges in a program's scope."""

    def __init__(self, events: EventLog, reader: ScopedReader, program: str) -> None:
        """`program` is the id of the program that listens."""
        self._program = program
        self._events = events
        self._reader = reader

    @property
    def last(self) -> int:
        """Number of the newest event, even if the program may not see it."""
        return self._events.last

    async def follow(self, after: int) -> AsyncIterator[Numbered]:
        """Yield the events after number `after` that the program may see."""
        async for numbered in self._events.follow(after):
            event = numbered.event
            if isinstance(event, EventsLost) or self._is_shown(event):
                yield numbered
            elif self._has_left(event, numbered.number):
                yield Numbered(numbered.number, Event("node.deleted", event.key))

    def _has_left(self, event: Event, number: int) -> bool:
        """Whether a node has left the scope by this event."""
        return event.type in NODE_EVENTS and self._reader.in_snapshot(
            lambda store: has_left_scope(store, self._program, event.key, number)
        )

    def _is_shown(self, event: Event) -> bool:
        if event.type in _OF_NODES:
            return self._reader.has(event.key)
        return event.type in _OF_EDGES and all(
            end is not None and self._reader.has(end)
            for end in (event.source, event.target)
        )


class ProgramMeaning:
    """Search by meaning that finds the nodes of a scope only."""

    def __init__(self, meaning: Meaning, reader: ScopedReader) -> None:
        self._meaning = meaning
        self._reader = reader

    @property
    def is_on(self) -> bool:
        """Whether there is a model, see `Meaning`."""
        return self._meaning.is_on

    async def question(self, text: str, timeout_seconds: float) -> EmbeddedQuestion:
        """Return a search text as a vector, see `Meaning`."""
        return await self._meaning.question(text, timeout_seconds)

    async def find(
        self, question: EmbeddedQuestion, limit: int, *scopes: NodeScope
    ) -> list[SimilarNode]:
        """Return the nodes most similar to the query, best first, that are in the
        program's scope and in all `scopes`.
        """
        return await self._meaning.find(question, limit, self._reader.scope, *scopes)

    async def passages(
        self, question: EmbeddedQuestion, found: Sequence[SimilarNode]
    ) -> dict[str, Passage]:
        """Return the passages by which nodes were found, by the keys of the nodes."""
        granted = [each for each in found if self._includes(each.node)]
        return await self._meaning.passages(question, granted)

    async def resonances(
        self, question: EmbeddedQuestion, keys: Sequence[str]
    ) -> dict[str, float]:
        """Return each node's similarity to the query; omit nodes without a vector."""
        granted = [key for key in keys if self._reader.has(key)]
        return await self._meaning.resonances(question, granted)

    async def resonant(
        self, key: str, limit: int, threshold: float, *scopes: NodeScope
    ) -> list[tuple[Node, float]]:
        """Return the nodes nearest in meaning to a node, best first."""
        self._reader.node(key)
        scopes = (self._reader.scope, *scopes)
        return await self._meaning.resonant(key, limit, threshold, *scopes)

    def _includes(self, node: Node) -> bool:
        return self._reader.scope.has(node)
