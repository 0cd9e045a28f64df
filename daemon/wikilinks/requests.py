"""Lets a request change texts and their edges, so that all is undone together."""

from collections.abc import Iterable, Sequence

from crdt.graph.commands import Executable
from crdt.ids import NodeKey
from daemon.sources.linking.deriving import LinkOptions
from daemon.sources.linking.linker import Linker


class LinkRequest:
    """One request, in the thread that owns the replica."""

    def __init__(self, linker: Linker, now_ms: int, request: bytes) -> None:
        """Change nothing yet."""
        self.linker = linker
        self.names = linker.names
        self.now_ms = now_ms
        self._request = request

    def apply(self, commands: Sequence[Executable]) -> None:
        """Carry out commands; those that are refused change nothing."""
        self.linker.apply(commands, self.now_ms, self._request)

    def derive(
        self,
        keys: Iterable[NodeKey],
        *,
        placeholders: bool = True,
        former: str | None = None,
    ) -> None:
        """Give nodes the edges of their texts; `former` is a text before its edit."""
        options = LinkOptions(placeholders=placeholders)
        self.linker.derive(keys, options, self.now_ms, self._request, former)

    def remove_lost(self, key: NodeKey, former: str) -> None:
        """Remove the edges of the links and tags that a text has lost."""
        options = LinkOptions(placeholders=False, links=False)
        self.linker.derive([key], options, self.now_ms, self._request, former)

    def follow_name(self, key: NodeKey) -> None:
        """Let the links that mean a node now lead to it."""
        self.linker.follow_name(key, self.now_ms, self._request)
