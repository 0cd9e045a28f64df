"""Searches the tree of centres, and caches the branches that a process has needed.

Rule: a cached branch is used only after its edition was compared with the database's.
So neither a split nor a restore has to be announced.
"""

from collections import OrderedDict
from collections.abc import Sequence
from typing import Final

from consensus.collective.centre_tree import BranchCentres, TreeSearch, root_of
from relay.collective import branch_tables
from relay.database.connecting import PostgresConnection

MAX_CENTRES: Final = 320_000
"""The most centre vectors that one process caches: 130 MB."""


class CellDirectory:
    """One process's view of the trees of centres."""

    def __init__(self, max_centres: int = MAX_CENTRES) -> None:
        self._max_centres = max_centres
        self._branches: OrderedDict[int, tuple[int, BranchCentres]] = OrderedDict()
        self._centres = 0

    async def nearest(
        self,
        connection: PostgresConnection,
        model: bytes,
        vectors: Sequence[bytes],
        count: int,
    ) -> list[list[int]] | None:
        """Return the nearest cells of each vector; None if the model has no cell."""
        search = TreeSearch(root_of(model), vectors, count)
        while wanted := search.wanted():
            branches = await self._present(connection, wanted)
            if len(branches) < len(wanted):
                return None
            search.descend(branches)
        return search.nearest

    async def _present(
        self, connection: PostgresConnection, ids: Sequence[int]
    ) -> dict[int, BranchCentres]:
        """Return the current state of the branches in `ids` that exist."""
        editions = await branch_tables.read_editions(connection, ids)
        found = {}
        for branch, edition in editions.items():
            cached = self._branches.get(branch)
            if cached is not None and cached[0] == edition:
                found[branch] = cached[1]
                self._branches.move_to_end(branch)
        if stale := editions.keys() - found.keys():
            for each in await branch_tables.read_branches(connection, stale):
                found[each.branch_id] = BranchCentres(each.height, each.children)
                self._keep(each.branch_id, each.edition, found[each.branch_id])
        return found

    def _keep(self, branch_id: int, edition: int, branch: BranchCentres) -> None:
        if former := self._branches.pop(branch_id, None):
            self._centres -= len(former[1].children)
        self._branches[branch_id] = edition, branch
        self._centres += len(branch.children)
        while self._centres > self._max_centres:
            _, (_, oldest) = self._branches.popitem(last=False)
            self._centres -= len(oldest.children)
