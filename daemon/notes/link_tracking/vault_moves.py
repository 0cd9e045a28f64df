"""Updates links in personal texts after files move within or between spaces.

Rule: only personal texts are changed. A new target in a shared text would reveal to its
members a name from another space.
"""

from collections.abc import Iterator, Mapping, Sequence
from functools import partial

import msgspec

from crdt.graph.records import Node
from daemon.formats.markdown import link_paths
from daemon.formats.markdown.links import MarkdownLink, PlacedLink
from daemon.notes.link_tracking.requests import LinkRequest
from daemon.notes.link_tracking.vault_links import VaultLinks, possible_writers
from daemon.notes.link_tracking.vault_names import PartFile, VaultNames
from daemon.notes.link_tracking.vault_parts import SpaceNode
from daemon.notes.link_tracking.wikilinks import Wikilinks
from daemon.notes.links.names import LinkScope, scope_of
from daemon.notes.links.rewriting import rewritten


class MovedFile(msgspec.Struct, frozen=True):
    """A file that has another path, perhaps in another space."""

    before: PartFile
    after: PartFile


def moved_files(
    before: Sequence[PartFile], after: Sequence[PartFile]
) -> list[MovedFile]:
    """Return the files whose paths differ between two listings."""
    former = {each.node: each for each in before}
    pairs = ((former.get(each.node), each) for each in after)
    return [MovedFile(old, new) for old, new in pairs if old and old.path != new.path]


async def follow_moves(
    vault: VaultLinks,
    moves: Sequence[MovedFile],
    space: str,
    personal: Wikilinks,
    new: Sequence[PartFile] = (),
) -> int:
    """Update the links of the personal `space`; return in how many nodes.

    The `new` files were created or restored. A link to another file of the same name
    keeps that target.
    """
    ends = (end for each in moves for end in (each.before, each.after))
    sought = {name for each in (*ends, *new) for name in each.file.last_names()}
    files = await vault.files(sought)
    arrived = {each.node for each in (*(e.after for e in moves), *new)}
    stayed = [each for each in files if each.node not in arrived]
    if not moves and not stayed:
        return 0
    relinking = _Relinking(
        space,
        VaultNames(vault.parts, [*stayed, *(each.before for each in moves)]),
        VaultNames(vault.parts, files),
        {each.before.node: each.after.node for each in moves},
    )

    def change(request: LinkRequest) -> int:
        writers = possible_writers(request.names, sought)
        return sum(relinking.update(request, each) for each in writers)

    return await personal.run(change)


class _Relinking(msgspec.Struct, frozen=True):
    """Rewrites one space's links, given the vault's names before and after a move."""

    space: str
    before: VaultNames
    after: VaultNames
    became: Mapping[SpaceNode, SpaceNode]

    def update(self, request: LinkRequest, writer: Node) -> bool:
        """Rewrite a node's links to keep their targets; return whether any changed."""
        if SpaceNode(self.space, writer.key) in self.became.values():
            return False  # it came from another space, so its links meant other files
        targets = partial(self._targets, request, scope_of(writer))

        def rewrite(text: str, place: PlacedLink) -> Iterator[tuple[int, int, str]]:
            for target in targets(place.link):
                if change := link_paths.retargeted(text, place, target):
                    yield change
                    return

        graph = request.names.graph
        commands = rewritten(graph, writer, lambda e: any(targets(e)), rewrite)
        if commands:
            request.apply(commands)
            request.derive([writer.key], placeholders=False)
        return bool(commands)

    def _targets(
        self, request: LinkRequest, scope: LinkScope, link: MarkdownLink
    ) -> Iterator[str]:
        """Yield replacement targets for a link, if the move breaks it."""
        old = self.before.on_disk(self.space, link, scope)
        new = old and self.after.file(self.became.get(old.node, old.node))
        if old is None or new is None:
            return
        path = self.before.path_of(self.space, scope)
        # Outside the vault, a text means the nodes of its own space first.
        if path is None:
            meant = self.before.resolve(request.names, self.space, link, scope)
            if meant != old.node:
                return
        place = link_paths.joined(link.target, path or "")
        is_exact = link.is_relative and place == old.link_path
        is_kept = self.after.on_disk(self.space, link, scope) == new
        if not is_kept or (is_exact and place != new.link_path):
            yield from self.after.targets_for(
                new, self.space, link, scope, is_exact=is_exact
            )
