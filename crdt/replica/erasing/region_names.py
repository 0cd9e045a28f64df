"""Removes the words of erased labels from the region names of the graph view."""

from typing import Final

import apsw
from msgspec.structs import replace

from crdt.graph.commands import PutUnlisted
from crdt.graph.records import SHARED_STATE_KEY, Node
from crdt.graph_layout.plan import decode_plan, encode_plan
from crdt.read_model.rows import read_node
from crdt.read_model.text_search.terms import index_text
from crdt.replica.commands.nodes import put_unlisted
from crdt.replica.graph_writer import GraphWriter
from crdt.store.devices import OWN_DEVICE

_AND: Final = ", "


def drop_unused_words(writer: GraphWriter, now_ms: int) -> Node | None:
    """Remove words that no label has from the generated region names.

    Returns the shared state node if it has changed.
    """
    store, number = writer.connection, writer.index.keys.number(SHARED_STATE_KEY)
    state = read_node(store, number)
    # Without the names that the person gave.
    plan = decode_plan({"plan": state and state.metadata.get("plan")})
    regions = [
        replace(each, name=_AND.join(_used(store, each.name.split(_AND))))
        for each in plan.regions
    ]
    if regions == list(plan.regions):
        return None
    metadata = encode_plan(replace(plan, regions=regions))
    with writer.batch(OWN_DEVICE, now_ms) as batch:
        put_unlisted(batch, PutUnlisted(key=SHARED_STATE_KEY, metadata=metadata))
    return read_node(store, number)


def _used(connection: apsw.Connection, words: list[str]) -> list[str]:
    query = "SELECT 1 FROM node_text WHERE node_text MATCH ? LIMIT 1"
    quoted = {word: index_text(word).replace('"', '""') for word in words}
    return [
        word
        for word in words
        if connection.execute(query, (f'label: "{quoted[word]}"',)).get
    ]
