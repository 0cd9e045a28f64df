"""Derives the edges of texts, and updates them when a text or a name changes.

Rules of this file:
1. The device that changes a text derives its edges. When a name changes, every device
   derives the affected edges again: the author of a link may not have known the name.
2. The edges of a note with a file always follow its text. Those of other nodes are
   derived on request.
3. A link to a file that is about to be read gets no placeholder.
4. Background work creates no undo step.

Only the thread that owns the replica uses this.
"""

from collections.abc import (
    Callable,
    Collection,
    Container,
    Iterable,
    Iterator,
    Mapping,
    Sequence,
)
from contextlib import contextmanager
from itertools import islice
from typing import Final
from weakref import WeakSet

from crdt.graph.commands import DeriveEdges, Executable
from crdt.graph.events import LOCAL, Event
from crdt.ids import NodeKey
from crdt.read_model.past.node_past import UNDO_REQUEST
from crdt.replica.commands.outcome import Outcome
from crdt.replica.replica import Replica
from daemon.formats.markdown.notes import PLACEHOLDER_TYPE
from daemon.notes.links.affected import AffectedTexts
from daemon.notes.links.deriving import Deriver, LinkOptions
from daemon.notes.links.expected import ExpectedFiles
from daemon.notes.links.link_updates import update_links
from daemon.notes.links.names import (
    MOST_CHANGES,
    GraphNames,
    NameChange,
    scope_of,
)
from daemon.notes.links.placeholders import (
    orphaned,
    unneeded,
)

_GROUP: Final = 50
"""The number of texts whose edges are derived in one transaction."""


class Linker:
    """Derives the edges of the texts in a graph. A graph must have only one linker."""

    def __init__(self, replica: Replica) -> None:
        """Start following all changes."""
        self.replica = replica
        self.names = GraphNames(replica)
        self.expected = ExpectedFiles(self.names)
        self.deriver = Deriver(replica, self.names, self.expected)
        self.readings = WeakSet[object]()
        """Imports that are under way. Their notes get their edges only at the end."""
        self.typing: Container[NodeKey] = ()
        """Texts that somebody is typing in. They get their edges at a pause."""
        self.newcomers: set[NodeKey] = set()
        """Notes that got their first paths here, and may have taken links from their
        namesakes in other spaces."""
        self._written: set[NodeKey] = set()
        """Nodes that this device has changed since it derived their edges."""
        self._moved: dict[NodeKey, str] = {}
        """The former paths of notes that this device has moved, but not edited."""
        self._unlinked: set[str] = set()
        """Nodes to which another device has deleted an edge."""
        self._current: set[NodeKey] = set()
        """Notes whose edges a finished import wrote, so they need no deriving."""
        self._queue: dict[NodeKey, bool] = {}
        self._affected = AffectedTexts(self.names)
        """Knows which of the queued texts are only suspects."""
        replica.observe(self.names.note_events)
        replica.observe(self.note_events)

    @property
    def is_paused(self) -> bool:
        """Whether deriving must wait, because more names are about to arrive."""
        return bool(self.readings) or self.replica.installation is not None

    def note_derived(
        self, keys: Collection[NodeKey], *, together: bool = False
    ) -> None:
        """Record that notes already have their edges; `together` if from one import."""
        self._written.difference_update(keys)
        if together:
            self._current.update(keys)

    @contextmanager
    def moving(self, keys: Iterable[NodeKey]) -> Iterator[None]:
        """Declare that the block changes only the paths and labels of these notes."""
        nodes = (self.names.node(key) for key in keys if key not in self._written)
        paths = {node.key: scope_of(node).path for node in filter(None, nodes)}
        yield
        moved = {key: path for key, path in paths.items() if path}
        self._written -= moved.keys()
        self._moved = moved | self._moved

    def derive(
        self,
        keys: Iterable[NodeKey],
        options: LinkOptions,
        now_ms: int,
        request: bytes,
        former: str | None = None,
    ) -> None:
        """Derive and write the edges of nodes, as part of the undo step `request`."""
        commands: list[Executable] = []
        nodes = [*filter(None, map(self.names.node, keys))]
        for node in nodes:
            own = self.deriver.deriving(node, options, former)
            commands += own
            if any(map(_adds_placeholder, own)):  # the next text may mean it
                self.apply(commands, now_ms, request)
                commands = []
        self.apply(commands, now_ms, request)
        self._written.difference_update(node.key for node in nodes)

    def settle(self, now_ms: int, request: bytes = UNDO_REQUEST) -> bool:
        """Derive edges for one batch of the texts affected by changes; return whether
        more remain. The links that a move has yet to update come first.
        """
        if update_links(self.replica, now_ms):
            return True
        if self.is_paused:
            return False
        has_news = self.names.has_changes or self.expected.has_changed
        has_news = has_news or bool(self._written or self._moved or self._unlinked)
        if has_news and not self._queue:
            self._fill_queue(now_ms)
        group = dict(islice(self._queue.items(), _GROUP))
        for key in [*group]:
            del self._queue[key]
            if self._affected.is_cleared(key):
                del group[key]
        self._derive_affected(group, now_ms, request)
        return bool(self._queue)

    def follow_name(self, key: NodeKey, now_ms: int, request: bytes) -> None:
        """Derive now the edges of all texts that one node's name affects."""
        affected = AffectedTexts(self.names)
        affected.add({key: NameChange(is_local=True)}, has_more=False)
        self._derive_affected(affected.found, now_ms, request)

    def _derive_affected(
        self, found: Mapping[NodeKey, bool], now_ms: int, request: bytes
    ) -> None:
        commands: list[Executable] = []
        keys = (key for key in found if key not in self.typing)
        for node in filter(None, map(self.names.node, keys)):
            is_note = bool(scope_of(node).source)
            options = LinkOptions(placeholders=is_note or found[node.key], tags=is_note)
            commands += self.deriver.deriving(node, options)
        self.apply(commands if self.replica.may_write else (), now_ms, request)

    def apply(
        self, commands: Sequence[Executable], now_ms: int, request: bytes
    ) -> None:
        """Carry out commands, then remove placeholders that lost their last link."""
        outcomes = self.replica.apply(commands, now_ms, request) if commands else ()
        unlinked = [
            key for e in outcomes if isinstance(e, Outcome) for key in e.unlinked
        ]
        if unused := unneeded(self.replica, unlinked):
            self.replica.apply(unused, now_ms, request)

    def _fill_queue(self, now_ms: int) -> None:
        changes, has_more = self.names.take_changes()
        if self.replica.may_write:
            commands = self._cleanup_commands(changes, has_more=has_more)
            self.apply(commands, now_ms, UNDO_REQUEST)
        affected = AffectedTexts(self.names, self._current)
        affected.add(changes, has_more=has_more)
        affected.add_moved(self._moved)
        written = filter(None, map(self.names.node, self._written))
        keys = [node.key for node in written if scope_of(node).source]
        keys += self.expected.take_released()
        found = dict.fromkeys(keys, False) | affected.found
        for key in found:
            affected.suspects.pop(key, None)
        self._queue = dict(
            sorted((dict.fromkeys(affected.suspects, False) | found).items())
        )
        self._affected = affected
        self._written, self._current, self._unlinked = set(), set(), set()
        self._moved = {}

    def _cleanup_commands(
        self, changes: Mapping[NodeKey, NameChange], *, has_more: bool
    ) -> list[Executable]:
        """Return commands that remove unused placeholders and tags, and restore notes
        that placeholders overwrote.
        """
        absent = [e for e in self.names.all_absent() if has_more or e in changes]
        nodes = filter(None, map(self.names.node, absent))
        index = self.replica.index
        of_deleted_notes = {
            target
            for key, change in changes.items()
            if change.is_local and change.before and not index.is_visible(key)
            for _, target in index.targets(key)
        }
        return [
            *(each for node in nodes for each in self.deriver.restoring(node)),
            *orphaned(self.replica, {*self._unlinked, *absent} - of_deleted_notes),
            *unneeded(self.replica, of_deleted_notes),
        ]

    def note_events(self, events: Sequence[Event]) -> None:
        """Record which nodes this device changed, and which edges others deleted."""
        for each in events:
            if each.origin == LOCAL:
                if each.type == "node.changed":
                    self._written.add(NodeKey(each.key))
            elif each.type == "edge.deleted" and each.target:
                self._unlinked.add(each.target)
        for keys in self._written, self._unlinked:
            if len(keys) > MOST_CHANGES:
                keys.clear()


def _adds_placeholder(command: Executable) -> bool:
    return isinstance(command, DeriveEdges) and any(
        node.type == PLACEHOLDER_TYPE for node in command.missing
    )


type GetLinker = Callable[[Replica], Linker]
"""Returns the one linker of a graph, in its owner's thread."""
