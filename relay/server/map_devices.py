"""Gives parts of the collective map to devices, which search them locally."""

from collections.abc import Callable, Sequence
from typing import Final

import msgspec

from consensus.collective.centre_tree import root_of
from consensus.collective.collective_nodes import CollectiveNode
from relay.collective import reading
from relay.collective.branch_tables import read_branches
from relay.collective.cell_tables import read_cell_page
from relay.database.reader import AnyReader
from transport.relay.greeting import RefusalCause
from transport.relay.sharing_messages import (
    MAP_PAGE,
    MAX_HOLDERS,
    MAX_ITEMS_BYTES,
    MAX_LISTED_CELLS,
    AskBranches,
    AskCells,
    AskNodes,
    BranchesHeld,
    BranchOnMap,
    CellsHeld,
    HolderOnMap,
    NodeOnMap,
    NodesHeld,
    SharingAnswer,
    SharingRefused,
)

_ENCODER: Final = msgspec.msgpack.Encoder()


class MapForDevices(msgspec.Struct, frozen=True):
    """Answers the requests about the map."""

    reader: AnyReader
    wall_ms: Callable[[], int]

    async def answer(self, request: AskCells | AskBranches | AskNodes) -> SharingAnswer:
        """Return a page of cells, branches or nodes. Raises `StoreError`."""
        if isinstance(request, AskNodes):
            return await self._nodes(request)
        if isinstance(request, AskBranches):
            return await self._branches(request.ids, 0)
        cells = await self.reader.read(reading.count_cells, [request.model])
        if request.as_tree:
            return await self._branches([root_of(request.model)], cells)
        if cells >= MAX_LISTED_CELLS:  # the device would fetch 10 MB, and then give up
            return SharingRefused(RefusalCause.MALFORMED)
        page = await self.reader.read(
            read_cell_page, request.model, request.after, MAP_PAGE
        )
        return CellsHeld(tuple(page))

    async def _branches(self, ids: Sequence[int], cells: int) -> SharingAnswer:
        page: list[BranchOnMap] = []
        size = 0
        for each in await self.reader.read(read_branches, ids):
            if len(each.children) > MAP_PAGE:  # it is about to be split
                return SharingRefused(RefusalCause.BUSY)
            shown = BranchOnMap(each.branch_id, each.height, (*each.children.items(),))
            size += len(_ENCODER.encode(shown))
            if size > MAX_ITEMS_BYTES:
                break
            page.append(shown)
        return BranchesHeld(tuple(page), cells)

    async def _nodes(self, request: AskNodes) -> NodesHeld:
        whole = await self.reader.read(reading.read_whole_cell, request.cell)
        later = [each for each in whole if each.id > request.after]
        now_ms, holders = self.wall_ms(), MAX_HOLDERS if request.with_holders else 0
        page: list[NodeOnMap] = []
        size = 0
        for node in later[:MAP_PAGE]:
            shown = _shown(node, holders, now_ms)
            size += len(_ENCODER.encode(shown))
            # Clients that request no holders treat a short page as the last one.
            if request.with_holders and size > MAX_ITEMS_BYTES:
                break
            page.append(shown)
        return NodesHeld(tuple(page), has_more=len(page) < len(later))


def _shown(node: CollectiveNode, holders: int, now_ms: int) -> NodeOnMap:
    return NodeOnMap(
        node.id,
        node.label,
        node.vector,
        node.decayed(now_ms),
        node.circles,
        node.people,
        node.affirm,
        node.dissent,
        tuple(
            HolderOnMap(each.name, each.label, each.people, each.affirm, each.dissent)
            for each in node.holders[:holders]
        ),
    )
