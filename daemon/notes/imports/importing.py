"""Imports a stream into the graph: a thread reads it, the owner applies it in steps.

The readers of `daemon.formats` are plain generators over chunks. They run in a
thread of their own, which takes chunks from a bounded queue and waits while the owner
works (back-pressure). So a file of any size needs little memory.
"""

import asyncio
import queue
from collections.abc import (
    AsyncIterator,
    Awaitable,
    Callable,
    Iterable,
    Iterator,
    Sequence,
)
from typing import TYPE_CHECKING, Final

import msgspec

from crdt.errors import ConflictError, RefusedError
from crdt.graph.commands import (
    ImportNode,
    PutNode,
)
from crdt.graph.limits import is_metadata_name
from crdt.replica.replica import Replica
from daemon.core.writer.owner import Owner
from fractality_client.messages import Message

if TYPE_CHECKING:
    from concurrent.futures import Future

_WAITING_CHUNKS: Final = 8


class BrokenOffError(RefusedError):
    """The input ended before it was complete; what was applied before that stays."""


class PassedOverError(RefusedError):
    """A part of the input could not be read; it was skipped."""


class UnclearSourceError(ConflictError):
    """The person must decide whether a folder or file belongs to a known source."""

    def __init__(self, sources: Sequence[str], new_source: str) -> None:
        """`sources` are the candidates; `new_source` is the name that a separate source
        would get.
        """
        names = ", ".join(f"'{each}'" for each in sources)
        super().__init__(
            Message(
                "import.unclear_source",
                "It is not clear whether this belongs to {names}. Nothing was changed."
                " If it does, give that name with --source. To keep it apart, use"
                " --source '{new_source}'.",
                names=names,
                new_source=new_source,
            )
        )
        self.sources, self.new_source = sources, new_source


class ItemRefusal(msgspec.Struct, frozen=True):
    """A part of the input that was not imported."""

    item: str
    """The line, note or key that was refused."""
    error: RefusedError


class ItemEffect(msgspec.Struct, frozen=True):
    """The effect of an import on an item that changed in its source."""

    item: str
    effect: str
    """`new`, `changed`, `merged`, `renamed`, `removed`, or `kept` (deleted in the
    source, but edited in the graph).
    """


class Vanished(msgspec.Struct, frozen=True):
    """A loss of so many known items that the person must confirm their deletion."""

    gone: int
    known: int


class ImportProgress(msgspec.Struct, frozen=True):
    """The result of one step."""

    applied: int
    changed: int
    """The number of applied commands that changed the graph."""
    refusals: Sequence[ItemRefusal] = ()
    effects: Sequence[ItemEffect] = ()


type ImportStep = Callable[[Replica], ImportProgress]
"""A part of an import, which the owner carries out."""


class Meanwhile(msgspec.Struct, frozen=True):
    """An import step that runs while the file is read further, since the next step does
    not depend on it.
    """

    step: ImportStep

    def __call__(self, replica: Replica) -> ImportProgress:
        return self.step(replica)


async def take_in_steps(
    owner: Owner,
    steps: Callable[[Iterable[bytes]], Iterator[ImportStep]],
    chunks: AsyncIterator[bytes],
    report: Callable[[ImportProgress], Awaitable[None]],
) -> None:
    """Run the import steps generated from a stream; `report` is awaited after each.

    `steps` runs in a thread, and goes on when its last step is done and durable, or
    before that after a step `Meanwhile`; only one step waits. Raises `InvalidError`,
    `BrokenOffError` or another `FractalityError` if the input cannot be read any
    further. Steps reported before that stay applied.
    """
    loop = asyncio.get_running_loop()
    waiting = _Chunks(loop)

    async def apply(step: ImportStep) -> None:
        await report(await owner.run(step))

    def read() -> None:
        before: Future[None] | None = None
        try:
            for step in steps(waiting):
                if before is not None:
                    before.result()
                before = asyncio.run_coroutine_threadsafe(apply(step), loop)
                if not isinstance(step, Meanwhile):
                    before.result()
        finally:
            if before is not None:
                before.result()

    reading = loop.run_in_executor(None, read)
    reading.add_done_callback(lambda _: waiting.abandon())
    try:
        async for chunk in chunks:
            if reading.done():
                break
            await waiting.put(chunk)
    except BaseException:
        waiting.end(is_broken=True)
        await asyncio.wait((reading,))
        reading.exception()  # a result of the error that is raised here
        raise
    waiting.end(is_broken=False)
    await reading


class _Chunks:
    """Hands chunks from the event loop to a reading thread, a few at a time."""

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        self._loop = loop
        self._queue: queue.SimpleQueue[bytes | None] = queue.SimpleQueue()
        self._room = asyncio.Semaphore(_WAITING_CHUNKS)
        self._is_broken = False

    async def put(self, chunk: bytes) -> None:
        """Add a chunk, waiting until the queue has space or the reader has ended."""
        await self._room.acquire()
        self._queue.put(chunk)

    def end(self, *, is_broken: bool) -> None:
        """Mark the end; if the input is broken, the reader fails there."""
        self._is_broken = is_broken
        self._queue.put(None)

    def abandon(self) -> None:
        """Let a waiting `put` return: the reader has ended."""
        self._room.release()

    def __iter__(self) -> Iterator[bytes]:
        while (chunk := self._queue.get()) is not None:
            self._loop.call_soon_threadsafe(self._room.release)
            yield chunk
        if self._is_broken:
            message = Message(
                "import.interrupted",
                "The input was interrupted; what was imported before that is safe.",
            )
            raise BrokenOffError(message)


def fitting_node(
    node: PutNode | ImportNode,
) -> tuple[PutNode | ImportNode, list[ItemRefusal]]:
    """Return a node without its invalidly named fields, and one refusal if it had any.
    An empty label is replaced by the key.
    """
    refusals: list[ItemRefusal] = []
    odd = [name for name in node.metadata if not is_metadata_name(name)]
    if odd:
        rest = {n: v for n, v in node.metadata.items() if n not in odd}
        node = msgspec.structs.replace(node, metadata=rest)
        detail = Message(
            "import.unnamed_field",
            "A field without a usable name was left out; the rest was kept.",
        )
        refusals.append(ItemRefusal(node.key, PassedOverError(detail)))
    if not node.label:
        node = msgspec.structs.replace(node, label=node.key)
    return node, refusals
