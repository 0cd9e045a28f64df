"""Updates the links to a much-linked note after its move, one batch at a time.

A batch has the new targets of links, and no texts. So it keeps the edits that were made
since the move.
"""

from collections.abc import Iterator, Mapping, Sequence
from itertools import batched
from typing import Final

import msgspec

from crdt.graph.commands import Executable
from crdt.graph.origin import origin_of
from crdt.graph.records import Node
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node, visible_node
from crdt.replica.replica import Replica
from crdt.store.sources.pending_links import forget_pending_links, read_pending_links
from daemon.formats.markdown.link_paths import retargeted
from daemon.formats.markdown.links import MarkdownLink, PlacedLink
from daemon.notes.links.rewriting import rewritten

BATCH_TEXTS: Final = 50
type NewTargets = Sequence[tuple[MarkdownLink, str]]
"""The links of one text that must change, each with its new target."""


class _Batch(msgspec.Struct, frozen=True):
    request: bytes
    """The move's undo step."""
    former: Mapping[NodeKey, str | None]
    """The paths of the moved nodes before the move."""
    texts: Sequence[tuple[NodeKey, NewTargets]]


def encoded_batches(
    targets: Mapping[NodeKey, NewTargets], former: Sequence[Node], request: bytes
) -> Iterator[bytes]:
    """Yield the batches of a move for the store; `former` are its nodes before it."""
    paths = {node.key: _path_of(node) for node in former}
    for texts in batched(targets.items(), BATCH_TEXTS, strict=False):
        yield msgspec.msgpack.encode(_Batch(request, paths, texts))


def update_links(replica: Replica, now_ms: int) -> bool:
    """Apply one stored batch; return whether there was one."""
    found = replica.read_store(read_pending_links)
    if found is None or replica.is_read_only or not replica.may_write:
        return False
    name, batch = found[0], msgspec.msgpack.decode(found[1], type=_Batch)
    is_undone = all(
        _path_of(any_node(replica, key)) == path for key, path in batch.former.items()
    )
    commands = [
        command
        for key, targets in (() if is_undone else batch.texts)
        for command in _updating(replica, key, dict(targets))
    ]
    replica.apply(
        commands,
        now_ms,
        batch.request,
        beside=lambda store, _: forget_pending_links(store, name),
    )
    return True


def _updating(
    replica: Replica, key: NodeKey, targets: Mapping[MarkdownLink, str]
) -> list[Executable]:
    def rewrite(text: str, place: PlacedLink) -> Iterator[tuple[int, int, str]]:
        if change := retargeted(text, place, targets[place.link]):
            yield change

    node = visible_node(replica, key)
    return rewritten(replica, node, targets.__contains__, rewrite) if node else []


def _path_of(node: Node | None) -> str | None:
    origin = node and origin_of(node)
    return origin.item if origin else None
