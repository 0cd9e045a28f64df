"""Keeps the links and tags that a program writes within its scope."""

from collections.abc import Callable
from typing import TYPE_CHECKING

from crdt.errors import RefusedError
from crdt.graph.commands import (
    DeleteNode,
    EditText,
    EditTree,
    Executable,
    Once,
    PatchNode,
    PutBody,
    PutNode,
)
from crdt.graph.scope import EVERYTHING, NodeScope
from crdt.graph.tree_edits import AddTopic, RenameTopic
from crdt.ids import NodeKey
from crdt.replica.commands.outcome import Outcome
from daemon.core.writer.owner import Owner
from daemon.notes.link_tracking.wikilinks import Wikilinks

if TYPE_CHECKING:
    from daemon.notes.link_tracking.requests import LinkRequest


class ScopedLinks:
    """`Wikilinks` within a program's scope. Routes that need other methods fail."""

    def __init__(self, links: Wikilinks, owner: Owner, scope: NodeScope) -> None:
        """Restrict nothing if the scope has all nodes."""
        self._links = links
        self._owner = owner
        self._scope = scope

    async def write(self, command: Executable) -> Outcome:
        """Carry out a command that the program may give, or raise a `RefusedError`."""
        keys = _written_keys(command)
        if self._scope == EVERYTHING or not keys:
            return await self._owner.write(command)
        outcome = await self.run(lambda each: each.write_for_program(command, keys))
        if isinstance(outcome, RefusedError):
            raise outcome
        return outcome

    async def run[Result](
        self, work: Callable[[LinkRequest], Result], request: bytes | None = None
    ) -> Result:
        """Run work in the owner's thread. It must keep to `LinkRequest.scope`."""
        return await self._links.run(work, request, self._scope)

    async def link_edited(
        self, key: NodeKey, former: str | None, *, placeholders: bool
    ) -> None:
        """Derive the edges of an edited text, as far as they stay within the scope."""
        await self._links.link_edited(
            key, former, placeholders=placeholders, within=self._scope
        )


def _written_keys(command: Executable) -> list[str]:
    """Return the nodes whose label, properties or text a command writes or deletes."""
    match command:
        case Once():
            return _written_keys(command.command)
        case PutNode() | PatchNode() | PutBody() | EditText() | DeleteNode():
            return [command.key]
        case EditTree():
            return [
                e.key for e in command.edits if isinstance(e, AddTopic | RenameTopic)
            ]
        case _:
            return []
