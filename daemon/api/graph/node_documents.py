"""Builds the API representations of nodes."""

from collections.abc import Sequence

import msgspec

from crdt.graph.origin import moved_to
from crdt.graph.records import Node
from crdt.ids import format_id
from daemon.api import shapes
from daemon.api.graph.vaults import reached_spaces
from daemon.api.routing import ScopedCall


def document(call: ScopedCall, node: Node) -> shapes.NodeDocument:
    """Return the API representation of a node, with its current energy."""
    return documents(call, [node])[0]


def documents(call: ScopedCall, nodes: Sequence[Node]) -> list[shapes.NodeDocument]:
    """Return the API representations of nodes, with energy and replication status."""
    service = call.service
    keys = [node.key for node in nodes]
    call.shown.update(keys)
    figures = service.reader.figures(keys, service.wall_ms())
    envelopes = [each.envelope for each in figures]
    copies = service.devices.safe_on(envelopes)
    at_relays = service.devices.at_relays(envelopes)
    found = [
        shapes.node_document(
            node,
            each.atp,
            format_id(each.author) if isinstance(each.author, bytes) else each.author,
            _replication(held, relays, service.file_copies(node)),
            service.placement.of(node.key),
        )
        for node, each, held, relays in zip(
            nodes, figures, copies, at_relays, strict=True
        )
    ]
    for at, node in enumerate(nodes):
        if node.deleted_ms is not None and not service.is_shared:
            space = moved_to(node)
            if space and space in reached_spaces(call):
                found[at] = msgspec.structs.replace(found[at], moved_to=space)
    return found


def _replication(
    node: tuple[int, bool], relays: int, file: tuple[int, bool] | None
) -> shapes.Replication:
    """Return a node's replication status; an attachment counts only where its file is,
    too. `node` and `file` are (number of copies, whether any is pending).
    """
    count, is_pending = node
    if file is not None:
        count, is_pending = min(count, file[0]), is_pending or file[1]
        relays = max(0, count - (node[0] - relays))
    return shapes.Replication(count, is_pending, relays or msgspec.UNSET)
