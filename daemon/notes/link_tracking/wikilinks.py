"""Watches commits and editors to keep edges in sync with links.

The Markdown parser is slow to import, so it is loaded on first use.
"""

import asyncio
import logging
from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import AsyncExitStack, asynccontextmanager, suppress
from functools import partial
from typing import TYPE_CHECKING, Final

from crdt.errors import FractalityError, ReadOnlyError
from crdt.graph.derived import is_derived
from crdt.graph.scope import EVERYTHING, NodeScope
from crdt.ids import NodeKey
from crdt.read_model.origins import has_notes
from crdt.read_model.past.node_past import UNDO_REQUEST
from crdt.read_model.rows import read_edges, read_node
from crdt.read_model.text_search.names import awaited_names, labels_with_links
from crdt.replica.replica import Replica
from crdt.replica.results import Committed
from daemon.core.clocks import Clocks
from daemon.core.faults import logged
from daemon.core.writer.owner import Owner
from daemon.notes.migrations.note_migration import NoteMigration
from transport.lifetime import RunningPart, run_apart

if TYPE_CHECKING:
    from crdt.graph.events import Event
    from daemon.notes.link_tracking.edited_text import EditedText
    from daemon.notes.link_tracking.requests import LinkRequest
    from daemon.notes.links.linker import Linker
    from daemon.notes.moving.canvases import CanvasFiles

logger = logging.getLogger(__name__)

_REST_SECONDS: Final = 1.0
_GATHER_SECONDS: Final = 0.2
_MOST_GATHERINGS: Final = 15
_BULK: Final = 20
_MANY: Final = 200
"""This many changes at once mean an import or a first sync, whose end is awaited."""
_FOLLOWED: Final = "node.", "edge.deleted"
_REQUEST_BYTES: Final = 16


class _Editing:
    """A text that editors have open."""

    def __init__(self, key: NodeKey, text: str) -> None:
        self.key = key
        self.changed = asyncio.Event()
        self.is_left = False
        self.is_written = False
        """Whether the text has changed since the last pause in typing."""
        self._first = text
        self._text: EditedText | None = None

    async def next_change(self) -> bool:
        """Wait for an edit or the editor's end; return False if typing pauses first."""
        with suppress(TimeoutError):
            async with asyncio.timeout(_REST_SECONDS if self.is_written else None):
                await self.changed.wait()
        has_changed = self.changed.is_set()
        self.changed.clear()
        return has_changed

    def look(self, request: LinkRequest, *, has_rested: bool) -> None:
        from daemon.notes.link_tracking.edited_text import EditedText

        self._text = self._text or EditedText(self.key, self._first)
        if has_rested:
            self._text.rested(request)
        else:
            self._text.changed(request)


class Wikilinks(RunningPart):
    """Keeps links and edges in step while its context is open."""

    def __init__(self, owner: Owner, clocks: Clocks) -> None:
        self._owner = owner
        self._clocks = clocks
        self._migration = NoteMigration(owner, clocks, self.linker)
        self._linker: Linker | None = None
        self.canvases: CanvasFiles | None = None
        """The store of the canvases' bytes; None until the attachments have started."""
        self.on_newcomers: Callable[[Sequence[NodeKey]], Awaitable[None]] | None = None
        """Updates the links that `Linker.newcomers` take from other spaces."""
        self._events: list[Event] = []
        """Changes that were not looked at yet, up to one more than `_MANY`."""
        self._has_events = asyncio.Event()
        self._heard = 0
        """A running count of commit events, used to detect bulk changes."""
        self._typing: set[NodeKey] = set()
        self._editing: dict[NodeKey, _Editing] = {}
        self._editors = Counter[NodeKey]()
        self._tasks: set[asyncio.Task[None]] = set()

    async def _start(self, parts: AsyncExitStack) -> None:
        await parts.enter_async_context(self._migration)
        run_apart(parts, self._follow_changes())
        parts.push_async_callback(lambda: asyncio.gather(*self._tasks))

    def committed(self, committed: Committed) -> None:
        """Queue a commit's changed nodes and open texts, to update their edges."""
        self._migration.committed(committed)
        self._heard += len(committed.events)
        for each in committed.bodies if self._editing else ():
            if (editing := self._editing.get(each.node)) is not None:
                self._typing.add(editing.key)
                editing.is_written = True
                editing.changed.set()
        for event in committed.events:
            if event.type.startswith(_FOLLOWED) and event.key not in self._typing:
                self._has_events.set()
                if len(self._events) > _MANY:
                    break
                self._events.append(event)

    def linker(self, replica: Replica) -> Linker:
        """Return the linker, in the owner's thread. It then follows all changes."""
        if self._linker is None:
            from daemon.notes.links.linker import Linker

            linker, missed = Linker(replica), [*self._events]
            if len(missed) > _MANY:
                linker.names.forget()
            linker.names.note_events(missed)
            linker.note_events(missed)
            linker.typing, self._linker = self._typing, linker
        return self._linker

    async def run[Result](
        self,
        work: Callable[[LinkRequest], Result],
        request: bytes | None = None,
        scope: NodeScope = EVERYTHING,
    ) -> Result:
        """Run `work` in the owner thread, as part of the undo step `request`."""
        request = request or self._clocks.randomness(_REQUEST_BYTES)

        def begin(replica: Replica) -> Result:
            from daemon.notes.link_tracking.requests import LinkRequest

            linker, now_ms = self.linker(replica), self._clocks.wall_ms()
            return work(LinkRequest(linker, now_ms, request, scope, self.canvases))

        return await self._owner.run(begin)

    async def link_new(
        self, key: NodeKey, text: str, request: bytes, *, placeholders: bool
    ) -> None:
        """Derive a new note's edges, and those of unresolved links to its name."""

        def link(each: LinkRequest) -> None:
            each.derive([key], placeholders=placeholders)
            each.follow_name(key)

        has_signs = "[" in text or "#" in text
        if has_signs or await self._owner.run(partial(_may_be_linked, keys=[key])):
            await self.run(link, request)

    async def link_edited(
        self,
        key: NodeKey,
        former: str | None,
        *,
        placeholders: bool,
        within: NodeScope = EVERYTHING,
    ) -> None:
        """Derive a text's edges after an edit; `former` is the previous text."""

        def link(each: LinkRequest) -> None:
            if former is not None:
                each.lift_front(key, former, may_replace=False)
            each.derive([key], placeholders=placeholders, former=former)

        await self._attempt(link, within)

    async def link_reverted(self, keys: Sequence[NodeKey]) -> None:
        """Derive edges again after an undo, for nodes that ever had derived edges."""
        for key in keys:
            types = await self._owner.run(partial(_linked_types, key=key))
            if types:
                await self.link_edited(key, None, placeholders="placeholder" in types)

    async def admit_reverted(self, keys: Sequence[str]) -> None:
        """Keep nodes that an undo has restored from taking others' paths or links."""
        await self._attempt(lambda each: each.admit(keys))

    @asynccontextmanager
    async def edited(self, key: NodeKey, text: str) -> AsyncIterator[None]:
        """Keep a node's edges in sync with its links while an editor has it open.
        `text` is its initial body.
        """
        self._editors[key] += 1
        try:
            if key not in self._editing:
                editing = self._editing[key] = _Editing(key, text)
                task = asyncio.create_task(self._follow_text(editing))
                self._tasks.add(task)
                task.add_done_callback(self._tasks.discard)
            yield
        finally:
            self._editors[key] -= 1
            if not self._editors[key]:
                del self._editors[key]
                editing = self._editing.pop(key)
                editing.is_left = True
                editing.changed.set()

    async def _follow_text(self, editing: _Editing) -> None:
        await self._attempt(lambda _: None)  # so the linker knows who is typing
        while editing.is_written or not editing.is_left:
            has_rested = editing.is_left or not await editing.next_change()
            if editing.is_written:
                editing.is_written = not has_rested
                await self._attempt(partial(editing.look, has_rested=has_rested))
            if not editing.is_written:
                self._typing.discard(editing.key)

    async def _follow_changes(self) -> None:
        while True:
            await self._has_events.wait()
            await self._gather()
            if len(self._events) > _MANY and self._owner.is_busy():
                continue
            self._has_events.clear()
            keys = [NodeKey(each.key) for each in self._events]
            with suppress(FractalityError):  # the store takes no work now
                if self._linker is not None or await self._owner.run(
                    partial(_is_needed, keys=keys)
                ):
                    await self._settle()
            del self._events[: len(keys)]

    async def _gather(self) -> None:
        """Wait for the rest of a bulk change, which may concern one text many times."""
        for _ in range(_MOST_GATHERINGS):
            before = self._heard
            await asyncio.sleep(_GATHER_SECONDS)
            if self._heard - before < _BULK:
                return

    async def _settle(self) -> None:
        while await self._attempt(lambda each: each.linker.settle(each.now_ms)):
            pass
        if await self._attempt(lambda each: each.linker.is_paused):
            self._has_events.set()
        if self._linker is not None and self._linker.newcomers:
            keys = await self._attempt(_take_newcomers)
            if keys and self.on_newcomers is not None:
                try:
                    await self.on_newcomers(keys)
                except Exception as error:  # noqa: BLE001  # edges must still follow
                    logger.warning("could not update links: %s", logged(error))

    async def _attempt[Result](
        self, work: Callable[[LinkRequest], Result], scope: NodeScope = EVERYTHING
    ) -> Result | None:
        """Run background work on links, outside the undo history."""
        try:
            return await self.run(work, UNDO_REQUEST, scope)
        except ReadOnlyError:
            return None  # the device that changed the text derives its edges
        except Exception as error:  # noqa: BLE001  # the next text must be followed
            logger.warning("could not create edges for links: %s", logged(error))
            return None


def _take_newcomers(request: LinkRequest) -> list[NodeKey]:
    keys, request.linker.newcomers = request.linker.newcomers, set()
    return sorted(keys)


def _linked_types(replica: Replica, key: NodeKey) -> set[str]:
    """Return the types of the nodes to which a text has or had derived edges."""
    index = replica.index
    numbers = index.edges.outgoing(index.keys.number(key))
    edges = replica.read_store(lambda store: [*read_edges(store, index, numbers)])
    targets = (index.keys.number(each.target) for each in edges if is_derived(each))
    nodes = (replica.read_store(partial(read_node, number=each)) for each in targets)
    return {node.type for node in nodes if node is not None}


def _is_needed(replica: Replica, keys: Sequence[NodeKey]) -> bool:
    """Whether changes to `keys` need the linker: the graph has note files, or an
    unresolved link may name one of them.
    """
    return replica.read_store(has_notes) or _may_be_linked(replica, keys[:_MANY])


def _may_be_linked(replica: Replica, keys: Sequence[NodeKey]) -> bool:
    """Whether an unresolved link may match the name of one of these nodes."""
    if replica.read_store(awaited_names):
        return True
    numbers = map(replica.index.keys.number, keys)
    nodes = (replica.read_store(partial(read_node, number=each)) for each in numbers)
    return any(
        replica.read_store(partial(labels_with_links, name=node.label))
        for node in nodes
        if node is not None
    )
