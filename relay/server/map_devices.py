"""Gives parts of the collective map to devices, which search them locally."""

from collections.abc import Callable, Sequence
from typing import Final

import msgspec

from consensus.collective.centre_tree import root_of
from consensus.collective.collective_nodes import CollectiveNode
from relay.collective import reading
from relay.collective.branch_tables import read_branches
from relay.database.reader import AnyReader
from transport.relay.greeting import RefusalCause
from transport.relay.sharing_messages import (
    MAP_PAGE,
    MAX_HOLDERS,
    MAX_ITEMS_BYTES,
    AskBranches,
    AskNodes,
    AskRoot,
    BranchesHeld,
    BranchOnMap,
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

    async def answer(self, request: AskRoot | AskBranches | AskNodes) -> SharingAnswer:
        """Return a page of branches or nodes. Raises `StoreError`."""
        if isinstance(request, AskNodes):
            return await self._nodes(request)
        if isinstance(request, AskBranches):
            return await self._branches(request.ids, 0)
        cells = await self.reader.read(reading.count_cells, [request.model])
        return await self._branches([root_of(request.model)], cells)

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
        now_ms = self.wall_ms()
        page: list[NodeOnMap] = []
        size = 0
        for node in later[:MAP_PAGE]:
            shown = _shown(node, now_ms)
            size += len(_ENCODER.encode(shown))
            if size > MAX_ITEMS_BYTES:
                break
            page.append(shown)
        return NodesHeld(tuple(page), has_more=len(page) < len(later))


def _shown(node: CollectiveNode, now_ms: int) -> NodeOnMap:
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
            for each in node.holders[:MAX_HOLDERS]
        ),
    )
