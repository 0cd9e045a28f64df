"""Gives parts of the collective map to devices, which search them locally."""

from collections.abc import Callable
from typing import Final

import msgspec

from consensus.collective.collective_nodes import CollectiveNode
from relay.collective import reading
from relay.collective.directory import CellDirectory
from relay.database.reader import AnyReader
from transport.relay.sharing_messages import (
    MAP_PAGE,
    MAX_HOLDERS,
    MAX_ITEMS_BYTES,
    AskCells,
    AskNodes,
    CellsHeld,
    HolderOnMap,
    NodeOnMap,
    NodesHeld,
)

_ENCODER: Final = msgspec.msgpack.Encoder()


class MapForDevices(msgspec.Struct, frozen=True):
    """Answers the requests about the map."""

    reader: AnyReader
    cells: CellDirectory
    wall_ms: Callable[[], int]

    async def answer(self, request: AskCells | AskNodes) -> CellsHeld | NodesHeld:
        """Return a page of cells or nodes. Raises `StoreError`."""
        if isinstance(request, AskCells):
            await self.reader.read(reading.read_directory, self.cells)
            cells = sorted(
                (cell, each.centre)
                for cell, each in self.cells.cells.items()
                if each.model == request.model and cell > request.after
            )
            return CellsHeld(tuple(cells[:MAP_PAGE]))
        return await self._nodes(request)

    async def _nodes(self, request: AskNodes) -> NodesHeld:
        read = reading.read_whole_cell
        whole = await self.reader.read(read, self.cells, request.cell)
        later = [each for each in whole if each.id > request.after]
        now_ms, holders = self.wall_ms(), MAX_HOLDERS if request.with_holders else 0
        page: list[NodeOnMap] = []
        size = 0
        for node in later[:MAP_PAGE]:
            shown = _shown(node, holders, now_ms)
            size += len(_ENCODER.encode(shown))
            # Without holders, a page that is not full is taken for the last.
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
