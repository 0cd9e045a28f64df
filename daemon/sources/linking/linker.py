"""Gives texts their edges, and again when a text or a name changes.

Rules of this file:
1. The device that changes a text derives its edges. Each device derives those anew that
   a changed name concerns: the author of a link may not have known the name.
2. The edges of a note always follow its text. Those of a thought do if somebody asks.
3. A link to a file that is about to be read gets no placeholder.
4. What is done in the background is no step for an undo.

Only the thread that owns the replica uses this.
"""

from collections.abc import Collection, Container, Iterable, Iterator, Mapping, Sequence
from itertools import islice
from typing import Final
from weakref import WeakKeyDictionary, WeakSet, ref

import msgspec

from crdt.graph.commands import DeriveEdges, DeriveLabel, Executable, PatchNode
from crdt.graph.events import LOCAL, Event
from crdt.graph.items import LinkPlace
from crdt.graph.origin import origin_of, shown_metadata
from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.read_model.past.node_past import UNDO_REQUEST
from crdt.replica.commands.outcome import Outcome
from crdt.replica.replica import Replica
from daemon.interchange.markdown import links, notes
from daemon.interchange.markdown.attachments import ATTACHED, FILE_TYPE
from daemon.interchange.markdown.note_names import last_name
from daemon.interchange.markdown.notes import (
    LINK,
    NOTE_TYPE,
    PLACEHOLDER_TYPE,
    TAGGED,
    NoteContent,
    Pointers,
)
from daemon.sources.linking.affected import AffectedTexts
from daemon.sources.linking.expected import ExpectedFiles
from daemon.sources.linking.names import (
    MOST_CHANGES,
    GraphNames,
    LinkScope,
    NameChange,
    scope_of,
)
from daemon.sources.linking.placeholders import (
    has_placeholder_label,
    only_stands,
    orphaned,
    unneeded,
)
from daemon.sources.linking.targets import (
    AddedNodes,
    LinkTargets,
    TextEdges,
)
from daemon.sources.linking.upgrade import uses_legacy_rules
from daemon.sources.source_keys import body_text

_GROUP: Final = 50
"""So many texts get their edges in one transaction."""
_LINKERS: Final = WeakKeyDictionary[Replica, "ref[Linker]"]()


class LinkOptions(msgspec.Struct, frozen=True):
    """What a text gets that it does not have yet."""

    placeholders: bool = True
    tags: bool = True
    links: bool = True
    """Without this, it gets no new edge at all."""


class Linker:
    """Derives the edges of the texts in one graph; get it from `linker_of`."""

    def __init__(self, replica: Replica) -> None:
        """Read nothing yet, but begin to follow all changes."""
        self.replica = replica
        self.names = GraphNames(replica)
        self.expected = ExpectedFiles(self.names)
        self.readings = WeakSet[object]()
        """Imports that are under way. Their notes get their edges only at the end."""
        self.typing: Container[NodeKey] = ()
        """Texts that somebody is typing in. They get their edges at a pause."""
        self._written: set[NodeKey] = set()
        """Nodes that this device has changed since it derived their edges."""
        self._unlinked: set[str] = set()
        """Nodes to which another device has deleted an edge."""
        self._current: set[NodeKey] = set()
        """Notes of an import that has ended."""
        self._queue: dict[NodeKey, bool] = {}
        replica.observe(self.note_events)

    @property
    def is_paused(self) -> bool:
        """Whether the graph lacks names that are about to come."""
        return bool(self.readings) or self.replica.installation is not None

    def note_derived(
        self, keys: Collection[NodeKey], *, together: bool = False
    ) -> None:
        """Learn that notes got their edges with their texts, perhaps all `together`."""
        self._written.difference_update(keys)
        if together:
            self._current.update(keys)

    def read(self, node: Node, text: str | None = None) -> NoteContent:
        """Return what a node says, with its stored text or with another one."""
        scope, origin = scope_of(node), origin_of(node)
        body = body_text(self.replica, node.key) if text is None else text
        front = (origin and origin.front) or ""
        stored = notes.stored_text(shown_metadata(node.metadata), body, front)
        is_legacy = bool(scope.source) and uses_legacy_rules(self.replica)
        said = notes.read(scope.path or node.key, stored, is_legacy=is_legacy)
        if scope.source:
            return said
        label = "" if origin or _is_first_line(node.label, body) else node.label
        found, pointers = links.find(label), said.pointers
        pointers = msgspec.structs.replace(
            pointers,
            path="",
            links=[*found.links.items(), *pointers.links],
            tags=[*links.normal_tags(found.tags), *pointers.tags],
        )
        return msgspec.structs.replace(said, pointers=pointers)

    def edges_of(
        self, pointers: Pointers, scope: LinkScope, *, placeholders: bool = True
    ) -> TextEdges:
        """Return the edges that links and tags give now."""
        targets = LinkTargets(
            self.names, self.expected, AddedNodes(), placeholders=placeholders
        )
        return targets.of_text(pointers, scope)

    def deriving(
        self, node: Node, options: LinkOptions, former: str | None = None
    ) -> list[Executable]:
        """Return what gives a node the edges and the label that its text says.

        `former` is the text before an edit.
        """
        scope, said = scope_of(node), self.read(node)
        found = self.edges_of(said.pointers, scope, placeholders=options.placeholders)
        present = self.replica.index.targets(node.key)
        wanted = [
            link
            for link in found.links
            if (link.type, link.target) in present
            or (options.links and (options.tags or link.type != TAGGED))
        ]
        places = {(link.type, link.target) for link in wanted}
        new = {place for place in places if place[0] != TAGGED}
        gone = self._unmarked(said.pointers, scope, places)
        commands: list[Executable] = []
        if former is not None:
            before = self.read(node, former)
            edges = self.edges_of(before.pointers, scope, placeholders=False).links
            had = {(link.type, link.target) for link in edges}
            new, gone = new | (places - had), gone | (had - places)
            is_told = node.label in before.labels and before.labels != said.labels
            if scope.source and is_told and options.links:
                commands += self._labelling(node.key, node.label, said)
        derive = DeriveEdges(
            key=node.key,
            links=wanted,
            missing=[*found.missing.values()],
            beyond=found.beyond,
            new=new,
            gone=gone,
            may_mark=True,
        )
        return [derive, *commands]

    def derive(
        self,
        keys: Iterable[NodeKey],
        options: LinkOptions,
        now_ms: int,
        request: bytes,
        former: str | None = None,
    ) -> None:
        """Give nodes their edges, as a part of a request."""
        for node in filter(None, map(self.names.node, keys)):
            self.apply(self.deriving(node, options, former), now_ms, request)
            self._written.discard(node.key)

    def read_again(self, keys: Iterable[NodeKey], now_ms: int) -> None:
        """Give notes the edges and labels of the rules that hold now."""
        commands: list[Executable] = []
        for node in filter(None, map(self.names.node, keys)):
            commands += self.deriving(node, LinkOptions())
            said = self.read(node)
            if node.label in said.labels:
                labels = {said.labels.present, said.labels.legacy}
                commands += (
                    e for each in labels for e in self._labelling(node.key, each, said)
                )
        self.apply(commands, now_ms, UNDO_REQUEST)

    def settle(self, now_ms: int, request: bytes = UNDO_REQUEST) -> bool:
        """Derive some of the edges that changes concern; return if more are left."""
        if self.is_paused:
            return False
        has_news = self.names.has_changes or self.expected.has_changed
        if not self._queue and (has_news or self._written or self._unlinked):
            self._fill_queue(now_ms)
        group = dict(islice(self._queue.items(), _GROUP))
        for key in group:
            del self._queue[key]
        self._derive_affected(group, now_ms, request)
        return bool(self._queue)

    def follow_name(self, key: NodeKey, now_ms: int, request: bytes) -> None:
        """Derive at once the edges that the name of one node concerns."""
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
            commands += self.deriving(node, options)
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

    def _restoring(self, node: Node) -> Iterator[PatchNode]:
        """Yield what turns a placeholder back into the note or file that it is.

        Two devices made them under one key while apart, and the later one's fields won.
        """
        if node.type != PLACEHOLDER_TYPE or origin_of(node) is None:
            return
        if not scope_of(node).source:
            yield PatchNode(node.key, type=FILE_TYPE)
            return
        label = node.label
        if has_placeholder_label(node):
            is_legacy = uses_legacy_rules(self.replica)
            label = self.read(node).labels.chosen(is_legacy=is_legacy)
        yield PatchNode(node.key, label=label, type=NOTE_TYPE)

    def _fill_queue(self, now_ms: int) -> None:
        changes, has_more = self.names.take_changes()
        absent = [e for e in self.names.all_absent() if has_more or e in changes]
        nodes = filter(None, map(self.names.node, absent))
        restored = [each for node in nodes for each in self._restoring(node)]
        unused = orphaned(self.replica, {*self._unlinked, *absent})
        self._unlinked = set()
        if self.replica.may_write:
            self.apply([*restored, *unused], now_ms, UNDO_REQUEST)
        affected = AffectedTexts(self.names, self._current)
        affected.add(changes, has_more=has_more)
        written = filter(None, map(self.names.node, self._written))
        keys = [node.key for node in written if scope_of(node).source]
        keys += self.expected.take_released()
        self._queue = dict(
            sorted((dict.fromkeys(keys, False) | affected.found).items())
        )
        self._written, self._current = set(), set()

    def note_events(self, events: Sequence[Event]) -> None:
        """Learn which nodes this device has changed, and which edges others deleted."""
        for each in events:
            if each.origin == LOCAL:
                if each.type == "node.changed":
                    self._written.add(NodeKey(each.key))
            elif each.type == "edge.deleted" and each.target:
                self._unlinked.add(each.target)
        for keys in self._written, self._unlinked:
            if len(keys) > MOST_CHANGES:
                keys.clear()

    def _labelling(
        self, key: NodeKey, former: str, said: NoteContent
    ) -> list[DeriveLabel]:
        label = said.labels.chosen(is_legacy=uses_legacy_rules(self.replica))
        return [DeriveLabel(key=key, label=label, former=former)] * (label != former)

    def _unmarked(
        self, said: Pointers, scope: LinkScope, wanted: set[LinkPlace]
    ) -> set[LinkPlace]:
        """Return edges that links gave without the mark, and that they mean no longer.

        Such an edge leads to a placeholder with the name of a link, or to a namesake of
        a target that gets its edge only now.
        """
        present = self.replica.index.targets(scope.key)
        others = {at for at in present - wanted if at[0] in (LINK, ATTACHED)}
        gone: set[LinkPlace] = set()
        for link in said.by_type()[LINK] if others else ():
            meant = self.names.resolve(link, scope)
            is_moved = meant is not None and meant not in {key for _, key in present}
            for name in map(last_name, filter(None, (link.target, link.otherwise))):
                nodes = filter(None, map(self.names.node, self.names.absent(name)))
                keys = {node.key for node in nodes if only_stands(node)}
                if is_moved and scope.source:
                    keys.update(self.names.source(scope.source).called(name))
                if meant is not None:
                    keys.add(meant)  # a placeholder has become a file
                gone.update(at for at in others if at[1] in keys)
        return gone


def linker_of(
    replica: Replica, missed: Sequence[Event] = (), *, has_more: bool = False
) -> Linker:
    """Return the one linker of a replica, which keeps it alive as an observer.

    If it is made now, it learns of `missed` changes, and whether there were more.
    """
    known = _LINKERS.get(replica)
    linker = None if known is None else known()
    if linker is None:
        linker = Linker(replica)
        _LINKERS[replica] = ref(linker)
        if has_more:
            linker.names.forget()
        linker.names.note_events(missed)
        linker.note_events(missed)
    return linker


def _is_first_line(label: str, body: str) -> bool:
    """Whether a text repeats the label, as that of `fractality add` does."""
    return body.lstrip().partition("\n")[0].lstrip("# ").rstrip() == label
