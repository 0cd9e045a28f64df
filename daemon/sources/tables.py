"""Finds the table of nodes that belongs to a table of edges, and the other way round.

Gephi and spreadsheets save a graph as two files. So here, and only here, an id means a
node of another source.
"""

from collections.abc import Sequence
from functools import partial
from typing import Final

from crdt.graph.origin import origin_of
from crdt.ids import NodeKey
from crdt.read_model.origins import item_keys, source_names
from crdt.replica.replica import Replica
from daemon.interchange.records import END_FORM, ROW_FORM
from daemon.sources.parts import ReadItem
from daemon.sources.source_keys import visible_node

_SAMPLE: Final = 100
"""So many first items may be only a part of their table."""


def other_table(
    replica: Replica, source: str, items: Sequence[ReadItem]
) -> tuple[str, dict[str, NodeKey]]:
    """Return the name of the other table and its nodes by their ids, if there is one.

    More than half of the ends of the edges are in the table of nodes, as far as these
    first items tell. Of several, it has most ids in common, or is the newest.
    """
    form = items[0].place.form if items and items[0].place else ""
    wanted = {ROW_FORM: END_FORM, END_FORM: ROW_FORM}.get(form)
    best: tuple[str, dict[str, NodeKey]] = "", {}
    most = (0, 0)
    for name in replica.read_store(source_names) if wanted else ():
        keys = replica.read_store(partial(item_keys, source=name))
        shared = [keys[item.name] for item in items if item.name in keys]
        ends = len(items) if form == END_FORM else len(keys)
        if len(items) >= _SAMPLE:
            ends = min(ends, len(items))
        if name == source or len(shared) * 2 <= ends:
            continue
        node = visible_node(replica, shared[0])
        origin = node and origin_of(node)
        is_other = origin and origin.form == wanted
        if node and is_other and (len(shared), node.updated_ms) > most:
            best, most = (name, keys), (len(shared), node.updated_ms)
    return best
