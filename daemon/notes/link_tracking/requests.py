"""Lets a request change texts and their edges, so that all is undone together."""

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress

from crdt.errors import RefusedError
from crdt.graph.commands import DeleteNode, Executable, Once, PatchNode, PutNode
from crdt.graph.origin import origin_of
from crdt.graph.records import Node
from crdt.graph.scope import EVERYTHING, NodeScope
from crdt.ids import NodeKey
from crdt.replica.commands.outcome import Outcome
from daemon.formats.markdown.note_text import NoteText
from daemon.formats.markdown.notes import Pointers
from daemon.notes.links.deriving import LinkOptions
from daemon.notes.links.linker import Linker
from daemon.notes.links.program_pointers import noting
from daemon.notes.links.source_names import ForeignFile
from daemon.notes.moving.canvases import CanvasFiles, relink_canvases_around
from daemon.notes.moving.given_texts import lifting_front, replacing_front
from daemon.notes.moving.moving import apply_whole
from daemon.notes.moving.newcomers import giving_way
from daemon.notes.moving.relinking import relink_around, relink_merged
from daemon.notes.moving.within_scope import LinksToNode


class LinkRequest:
    """Changes texts and their edges as one undo step, in the owner thread."""

    def __init__(
        self,
        linker: Linker,
        now_ms: int,
        request: bytes,
        scope: NodeScope = EVERYTHING,
        canvases: CanvasFiles | None = None,
    ) -> None:
        """`scope` is that of the program that asks."""
        self.linker = linker
        self.names = linker.names
        self.now_ms = now_ms
        self.id = request
        self.scope = scope
        self._canvases = canvases

    def apply(self, commands: Sequence[Executable]) -> None:
        """Carry out commands; those that are refused change nothing."""
        self.linker.apply(commands, self.now_ms, self.id)

    def write_for_program(
        self, command: Executable, keys: Iterable[str]
    ) -> Outcome | RefusedError:
        """Carry out a command, and note the links and tags that it adds to some nodes.

        They are known only afterwards, because a text may be merged. No edge is derived
        in between, as that happens in this thread.
        """
        read = self.linker.deriver.read
        nodes = {key: self.names.node(key) for key in keys}
        before = {key: read(node).pointers for key, node in nodes.items() if node}
        inner = command.command if isinstance(command, Once) else command
        incoming = None
        if isinstance(inner, DeleteNode | PatchNode | PutNode):
            incoming = LinksToNode(self.linker, inner.key, self.scope)
        (outcome,) = self.linker.replica.apply([command], self.now_ms, self.id)
        if isinstance(outcome, Outcome):
            self._mark_links(nodes, before)
            self.apply([*incoming.marking_lost()] if incoming else ())
        return outcome

    def link_created(self, key: NodeKey) -> None:
        """Derive the edges from and to a node that this request has created."""
        self._mark_links([key], {})
        self.derive([key])
        self.follow_name(key)

    def admit(
        self, keys: Iterable[str], foreign: Sequence[ForeignFile] | None = None
    ) -> None:
        """Keep nodes that were just created or restored from taking the paths or the
        links of others. `foreign` are the files of shared folders in the vault;
        without them, the links to other spaces are updated afterwards.
        """
        keys = [*dict.fromkeys(keys)]
        for node in filter(None, map(self.names.node, keys)):
            self.apply([*giving_way(self.linker, node)])
        files = [e for e in map(self.names.node, keys) if e and origin_of(e)]
        if foreign is None:
            self.linker.newcomers.update(each.key for each in files)
        with self.names.including(foreign or ()):
            commands = [*relink_around(self.linker, files, self.scope)] if files else []
            if self._canvases is not None:
                commands += relink_canvases_around(
                    self.linker, self._canvases, files, self.now_ms, self.scope
                )
        self.apply(commands)
        for node in filter(None, map(self.names.node, keys)):
            if origin_of(node) is None:  # among namesakes, only its edge keeps a link
                self.follow_name(node.key)

    def settle(self) -> None:
        """Bring links and edges up to date, for a change that finds links by edges."""
        while self.linker.settle(self.now_ms):
            pass

    def prepare_merge(self, key: str, into: str) -> None:
        """Rewrite the links that the merge of one node into another would break."""
        node, kept = self.names.node(key), self.names.node(into)
        self.settle()
        if node and kept and key != into:
            self.apply([*relink_merged(self.linker, node, kept)])

    def replace_front(self, key: NodeKey, given: NoteText) -> None:
        """Give a note the properties of a text, or raise a `RefusedError`."""
        self._change_front(key, replacing_front(self.linker.replica, key, given))

    def lift_front(
        self, key: NodeKey, former: str, *, may_replace: bool = True
    ) -> None:
        """Move front matter that the `former` body lacked into the note's properties.
        Unless `may_replace`, do nothing if an existing value would change.
        """
        graph = self.linker.replica
        if commands := lifting_front(graph, key, former, may_replace=may_replace):
            with suppress(RefusedError):  # the properties do not fit: the text stays
                self._change_front(key, commands)

    def _change_front(self, key: NodeKey, commands: Sequence[Executable]) -> None:
        if node := self.names.node(key):
            before = self.linker.deriver.read(node).pointers
            apply_whole(self.linker.replica, commands, self.now_ms, self.id)
            self._mark_links([key], {key: before})

    def _mark_links(self, keys: Iterable[str], before: Mapping[str, Pointers]) -> None:
        read = self.linker.deriver.read
        nodes = filter(None, map(self.names.node, keys))
        self.apply(
            [
                each
                for node in (() if self.scope == EVERYTHING else nodes)
                for each in noting(
                    node, self.scope, before.get(node.key), read(node).pointers
                )
            ]
        )

    def derive(
        self,
        keys: Iterable[NodeKey],
        *,
        placeholders: bool = True,
        former: str | None = None,
    ) -> None:
        """Derive nodes' edges from their texts; `former` is a text before its edit."""
        within = None if self.scope == EVERYTHING else self.scope
        options = LinkOptions(placeholders=placeholders, within=within)
        self.linker.derive(keys, options, self.now_ms, self.id, former)

    def follow_properties(self, former: Node) -> None:
        """Derive a node's edges after a change of its properties from the `former`."""
        if node := self.names.node(former.key):
            deriver = self.linker.deriver
            self.apply(deriver.deriving(node, LinkOptions(), deriver.read(former)))

    def remove_lost(self, key: NodeKey, former: str) -> None:
        """Remove the edges of the links and tags that a text has lost."""
        options = LinkOptions(placeholders=False, links=False)
        self.linker.derive([key], options, self.now_ms, self.id, former)

    def follow_name(self, key: NodeKey) -> None:
        """Update the edges of the links that now resolve to the node `key`."""
        self.linker.follow_name(key, self.now_ms, self.id)
