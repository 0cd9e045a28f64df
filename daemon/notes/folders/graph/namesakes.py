"""Keeps different vaults apart that disconnected devices added under one name.

A folder *founds* a source if it brings notes under a name that is new to its device. It
says so in the shared state node. Rules of this file:

1. Two founders of a source are compared by the names of their files, once both are
   read. If they are unlike, the later one gets a source of its own, for good.
2. Every device moves the nodes that this folder made. A node that both made is a
   mixture; see `first_meetings`.
"""

from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import suppress
from functools import partial
from typing import Final

import msgspec
from msgspec.structs import replace

from crdt.graph.commands import DeleteNode, Executable, PutUnlisted, SetOrigin
from crdt.graph.origin import PROGRAM, making_folders, origin_of
from crdt.graph.records import SHARED_STATE_KEY, Metadata
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node, visible_node
from crdt.read_model.origins import is_changed_here, read_items
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import NotesFolder
from daemon.notes.folders.in_owner import InOwner, in_groups
from daemon.notes.imports.naming import Likeness, Verdict, verdict

_FOUNDER: Final = f"{PROGRAM}founder/"
_APART: Final = f"{PROGRAM}founder apart/"
_PATIENCE_MS: Final = 60_000
"""The longest wait for the rest of another founder's notes."""


class _Founder(msgspec.Struct, frozen=True, array_like=True, order=True):
    added_ms: int
    mark: str
    source: str
    is_read: bool
    """Whether the files that the folder had at first are in the graph."""


class Namesakes:
    """The founders of one folder's source. All methods block."""

    def __init__(
        self, in_owner: InOwner, folder: NotesFolder, wall_ms: Callable[[], int]
    ) -> None:
        self._in_owner, self._wall_ms = in_owner, wall_ms
        self._own = _Founder(folder.added_ms, folder.mark, folder.source, is_read=False)
        self._founders: list[_Founder] = []
        self._apart: dict[str, str] = {}
        """The new source of each folder that has left this one, by its mark."""
        self._waits_until_ms: int | None = None

    @property
    def new_source(self) -> str | None:
        """The source that this folder must take instead of its present one."""
        return self._apart.get(self._own.mark)

    @property
    def is_waiting(self) -> bool:
        """Whether another founder's notes are still arriving, and must get no files."""
        is_read = replace(self._own, is_read=True) in self._founders
        if not is_read or all(each.is_read for each in self._founders):
            return False
        self._waits_until_ms = self._waits_until_ms or self._wall_ms() + _PATIENCE_MS
        return self._wall_ms() < self._waits_until_ms

    def announce(self, *, is_read: bool) -> None:
        """Record this folder as a founder of its source."""
        own = msgspec.to_builtins(replace(self._own, is_read=is_read))
        self._in_owner(partial(self._write, {_FOUNDER + self._own.mark: [*own]}))

    def compare(self) -> None:
        """Reload the founders, and part unlike ones."""
        before = self._apart
        self._in_owner(self._compare)
        if self._apart != before:
            read = partial(read_items, source=self._own.source)
            rows = self._in_owner(lambda replica: replica.read_store(read))
            self.move([key for _, key, _ in rows])

    def move(self, keys: Collection[NodeKey]) -> None:
        """Give nodes the new source of the folder that made them, if it has one."""

        def move(replica: Replica, group: Iterable[NodeKey]) -> None:
            commands = [e for key in group for e in self._moving(replica, key)]
            if commands and replica.may_write:
                replica.apply(commands, self._wall_ms())

        for group in in_groups([*keys] if self._apart else []):
            self._in_owner(partial(move, group=group))

    def _compare(self, replica: Replica) -> None:
        self._read(replica)
        if len(self._founders) < 2 or not all(e.is_read for e in self._founders):
            return
        rows = replica.read_store(partial(read_items, source=self._own.source))
        nodes = filter(None, (any_node(replica, key) for _, key, _ in rows))
        makers = [*map(making_folders, nodes)]
        fields: Metadata = {}
        for later in self._founders[1:]:
            own = [each for each in makers if later.mark in each]
            both = sum(len(each) > 1 for each in own)
            likeness = Likeness(len(own), len(makers) - len(own) + both, 0, both)
            if verdict(likeness, is_namesake=True) is Verdict.OTHER:
                name = f"{later.source}-{later.mark[:4]}"
                fields[_APART + later.mark] = [later.source, name]
            fields[_FOUNDER + later.mark] = None
        self._write(fields, replica)

    def _read(self, replica: Replica) -> None:
        state, source = any_node(replica, SHARED_STATE_KEY), self._own.source
        founders, apart = list[_Founder](), dict[str, str]()
        for name, value in state.metadata.items() if state else ():
            with suppress(msgspec.ValidationError):
                if name.startswith(_FOUNDER):
                    founders.append(msgspec.convert(value, _Founder))
                elif name.startswith(_APART):
                    former, new = msgspec.convert(value, tuple[str, str])
                    if former == source:
                        apart[name.removeprefix(_APART)] = new
        self._founders = sorted(each for each in founders if each.source == source)
        self._apart = apart

    def _write(self, fields: Metadata, replica: Replica) -> None:
        if replica.may_write:
            command = PutUnlisted(key=SHARED_STATE_KEY, metadata=fields)
            replica.apply([command], self._wall_ms())
        self._read(replica)

    def _moving(self, replica: Replica, key: NodeKey) -> Iterator[Executable]:
        node = visible_node(replica, key)
        origin = origin_of(node) if node else None
        if node is None or origin is None or origin.source != self._own.source:
            return
        makers = making_folders(node)
        number = replica.index.keys.number(key)
        if not makers and replica.read_store(partial(is_changed_here, number=number)):
            makers = {self._own.mark}  # it was made in the web app
        if left := makers & self._apart.keys():
            new = replace(origin, source=self._apart[min(left)])
            yield SetOrigin(key=key, origin=new)
            if len(makers) > 1:
                yield DeleteNode(key)
