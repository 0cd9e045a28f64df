"""Imports a stream that has no name, and so is no source: it only adds and replaces."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from typing import Final

from msgspec.structs import replace

from crdt.errors import NotFoundError, RefusedError
from crdt.graph.commands import (
    AddNode,
    DeleteEdge,
    Executable,
    ImportEdge,
    ImportNode,
    PutBody,
    PutEdge,
    PutNode,
)
from crdt.ids import NodeKey, edge_id
from crdt.replica.commands.outcome import Outcome
from crdt.replica.replica import Replica
from daemon.formats.records import (
    GoneEdge,
    IfAbsent,
    Imported,
    NodeExtras,
    NotePlace,
    RecordFailure,
    WithoutId,
    WrittenNode,
)
from daemon.notes.imports.exported_nodes import ExportedNodes
from daemon.notes.imports.importing import (
    ImportProgress,
    ImportStep,
    ItemRefusal,
    PassedOverError,
    fitting_node,
)
from daemon.notes.imports.parts import ReadItem, parts
from daemon.notes.links.linker import GetLinker, Linker

_ABOUT_NEXT_NODE: Final = (NodeExtras, NotePlace, WithoutId, WrittenNode)
_GROUP: Final = 2_000
_GROUP_CHARACTERS: Final = 16_000_000
"""The most characters of text in one batch."""
_SOURCE: Final = "import"
"""The source name of unnamed imports; a text is compared with its last such import."""


class PlainImport:
    """The import of an unnamed stream, which is undone as a whole."""

    _linker: Linker | None = None

    def __init__(
        self, get_linker: GetLinker, wall_ms: Callable[[], int], request: bytes | None
    ) -> None:
        self._wall_ms, self._request = wall_ms, request
        self._get_linker = get_linker
        self.export = ExportedNodes()

    def steps(self, imported: Iterable[Imported]) -> Iterator[ImportStep]:
        """Yield the import steps for a file's records; a parse error is raised last."""
        group: list[Imported] = []
        fault: RefusedError | None = None
        characters = 0
        try:
            try:
                for item in imported:
                    group.append(item)
                    characters += len(item.text) if isinstance(item, PutBody) else 0
                    is_full = len(group) >= _GROUP or characters > _GROUP_CHARACTERS
                    is_open = isinstance(item, _ABOUT_NEXT_NODE)
                    if is_full and not is_open:
                        yield partial(self._apply, group=group)
                        group, characters = [], 0
            except RefusedError as error:
                fault = error
            yield partial(self._apply, group=group, is_last=True)
        finally:
            if self._linker is not None:
                self._linker.readings.discard(self)
        if fault is not None:
            raise fault

    def _apply(
        self, replica: Replica, group: Sequence[Imported], *, is_last: bool = False
    ) -> ImportProgress:
        items = [each for each in parts(group) if isinstance(each, ReadItem)]
        nodes = (
            each.node
            for each in self.export.placed(replica, items)
            if not each.is_only_named
        )
        found = [each for item in group for each in self._commands(item, nodes)]
        commands = [each for each in found if not isinstance(each, ItemRefusal)]
        refusals = [each for each in found if isinstance(each, ItemRefusal)]
        if self.export.notes and self._linker is None:
            self._linker = self._get_linker(replica)
            self._linker.readings.add(self)
        outcomes = replica.apply(commands, self._wall_ms(), self._request)
        refused = [
            ItemRefusal(_name(command), outcome)
            for command, outcome in zip(commands, outcomes, strict=True)
            if isinstance(outcome, RefusedError)
            # What is to be removed may be gone already.
            and not (
                isinstance(command, DeleteEdge) and isinstance(outcome, NotFoundError)
            )
        ]
        if is_last:
            refusals += self.export.finish(replica, self._wall_ms(), self._request)
            if self._linker is not None:
                self._linker.note_derived(self.export.notes, together=True)
        changed = sum(isinstance(e, Outcome) and e.is_changed for e in outcomes)
        return ImportProgress(len(commands) - len(refused), changed, refusals + refused)

    def _commands(
        self, item: Imported, nodes: Iterator[PutNode | ImportNode]
    ) -> Iterator[Executable | ItemRefusal]:
        """Yield the refusals for an item's invalid parts, then its command."""
        key = self.export.key
        match item:
            case IfAbsent(node=node):
                yield AddNode(
                    node.key, node.label, node.type, node.metadata, node.network
                )
            case PutNode() | ImportNode():
                fitting, refusals = fitting_node(next(nodes))
                yield from refusals
                yield replace(fitting, key=key(item.key))
            case PutBody():
                yield replace(item, key=key(item.key), source=_SOURCE)
            case PutEdge() | ImportEdge():
                yield replace(item, source=key(item.source), target=key(item.target))
            case RecordFailure(place=place, detail=detail):
                yield ItemRefusal(place, PassedOverError(detail))
            case GoneEdge(edge=edge):
                start, end = NodeKey(key(edge.source)), NodeKey(key(edge.target))
                yield DeleteEdge(edge_id(start, edge.type, end))
            case NotePlace() | WrittenNode() | NodeExtras() | WithoutId():
                pass


def _name(command: Executable) -> str:
    match command:
        case PutEdge() | ImportEdge():
            return f"edge from '{command.source}' to '{command.target}'"
        case PutNode() | AddNode() | ImportNode() | PutBody():
            return command.key
        case _:
            return type(command).__name__
