"""Deletes what the tables of a store still hold of an erased node."""

import re
import zlib
from collections.abc import Iterator

import apsw

from crdt.graph.commands import text_tag
from crdt.graph.items import ItemFields
from crdt.graph.origin import is_erased, is_erased_unaware, shown_metadata
from crdt.graph.records import Metadata, Node
from crdt.index.adjacency import REMOVED
from crdt.index.graph_index import GraphIndex
from crdt.read_model.meaning.embeddings import drop_vectors
from crdt.read_model.past.node_past import (
    blank_edges_to,
    changes_of,
    forget_changes_of,
)
from crdt.read_model.text_search.text_index import index_again
from crdt.store.base_texts import erase_bases
from crdt.store.bodies import compact_body, load_text
from crdt.store.circles.match_vectors import delete_note_vectors
from crdt.store.erasures import ErasureKind, PendingErasure, write_erased_files
from crdt.store.sources.departures import end_departure
from crdt.store.sources.given_items import pack_fields
from crdt.store.sources.merge_bases import forget_bases
from crdt.store.sources.notes_folders import read_with_removed
from crdt.store.sources.replaced_contents import forget_replaced
from crdt.store.text_versions import forget_versions
from crdt.yjs.text_difference import common_lines


def scrub_node(
    connection: apsw.Connection, index: GraphIndex, node: Node, pending: PendingErasure
) -> None:
    """Scrub all but shards, envelopes and the text index, in the caller's transaction.

    What was written under its key after the erasure stays.
    """
    number = index.keys.number(node.key)
    files = {*former_files(connection, number), *forget_bases(connection, node.key)}
    write_erased_files(connection, files, are_gone=False)
    if not is_erased(node):
        _keep_shown_of_sources(connection, number, node)
    elif pending.kind is not ErasureKind.EXPIRED:
        _forget_sources(connection, number, node)
    else:
        # `given_item` stays, or the next import would bring the node back.
        connection.execute(
            "UPDATE given_text SET text = NULL WHERE node = ?", (number,)
        )
    is_unaware = pending.kind is not ErasureKind.EXPIRED and is_erased_unaware(node)
    end_departure(connection, node.key, is_erased=is_unaware)
    last = None if is_erased(node) else pending.last_change
    forget_changes_of(connection, number, last)
    forget_versions(connection, number)
    for folder in read_with_removed(connection):
        forget_replaced(connection, folder, [node.key])
    for table in ("property_change", "replaced_property", "unseen_change"):
        connection.execute(f"DELETE FROM {table} WHERE node = ?", (number,))
    compact_body(connection, number)
    erase_bases(connection, number)
    index_again(connection, [number])  # it may be queued, with its former words
    drop_vectors(connection, number)
    delete_note_vectors(connection, number)
    edges = list(index.edges.outgoing(number))
    if pending.kind is not ErasureKind.VERSIONS:
        edges += index.edges.incoming(number)
        for source in sources_of(index, number):
            blank_edges_to(connection, source, node.key, last)
    connection.executemany(
        f"UPDATE edge SET metadata = NULL WHERE id = ? AND state = {REMOVED}"
        """ AND metadata != '{"fractality.derived":true}'""",
        [(each,) for each in edges],
    )


def sources_of(index: GraphIndex, number: int) -> set[int]:
    """Return the nodes with a removed edge to a node."""
    edges = index.edges
    removed = (each for each in edges.incoming(number) if edges.states[each] == REMOVED)
    return {edges.sources[each] for each in removed}


def former_files(connection: apsw.Connection, number: int) -> Iterator[str]:
    """Yield the hashes of the attachments that a node described in its past."""
    for change in changes_of(connection, number):
        fields = change.before.fields
        if fields is not None and (file := _file_of(fields.metadata)):
            yield file


def _file_of(metadata: Metadata) -> str | None:
    match metadata.get("file"):
        case {"hash": str(file)} if re.fullmatch("[0-9a-f]{64}", file):
            return file
        case _:
            return None


def _forget_sources(connection: apsw.Connection, number: int, node: Node) -> None:
    """Delete the merge bases that imports stored for a node."""
    connection.execute("DELETE FROM given_text WHERE node = ?", (number,))
    connection.execute("DELETE FROM given_item WHERE node = ?", (number,))
    connection.execute(
        "DELETE FROM agreed_content WHERE note IN (SELECT id FROM agreed_note"
        " WHERE folder IN (SELECT id FROM notes_folder) AND node = ?)",
        (node.key,),
    )


def _keep_shown_of_sources(
    connection: apsw.Connection, number: int, node: Node
) -> None:
    """Trim the stored copies of a node's imported files to its current content.

    These are the bases of later merges. With fewer lines in the base, a merge keeps
    more lines of both sides, so no edit is lost.
    """
    present = load_text(connection, number)
    former = (each.before.text for each in changes_of(connection, number))
    texts = {text_tag(text): text for text in former if text is not None}
    query = "SELECT source, tag, text FROM given_text WHERE node = ?"
    for source, tag, packed in list(connection.execute(query, (number,))):
        text = texts.get(tag) if packed is None else zlib.decompress(packed).decode()
        if text is not None and text != present:
            connection.execute(
                "UPDATE given_text SET text = ? WHERE source = ? AND node = ?",
                (zlib.compress(common_lines(text, present).encode()), source, number),
            )
    shown = shown_metadata(node.metadata)
    connection.execute(
        "UPDATE given_item SET fields = ?, former = NULL, request = NULL"
        " WHERE node = ?",
        (pack_fields(ItemFields(node.label, node.type, node.network, shown)), number),
    )
