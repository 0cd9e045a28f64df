"""Finds the authors of the changes that a checkpoint brought to a shared space.

A checkpoint says which envelopes wrote to each document. A body is one document, but a
shard has the fields of several nodes. So the author of a rename can stay uncertain.
"""

from collections import defaultdict
from collections.abc import Mapping

import apsw

from crdt.envelope_log.authorship import body_document
from crdt.ids import shard_of
from crdt.replica.graph_writer import GraphWriter
from crdt.store.unseen_changes import (
    ChangeFlag,
    attribute,
    read_heads_before,
    unattributed,
)


def attribute_changes(writer: GraphWriter, heads: Mapping[int, int]) -> None:
    """Give each change of a checkpoint its authors, in the caller's transaction.

    `heads` has the checkpoint's last sequence of each other device, by its number.
    """
    store = writer.connection
    if not (changes := unattributed(store)):
        return
    before = read_heads_before(store)
    active = {n: last for n, last in heads.items() if last > before.get(n, 0)}
    writers = _last_writes(store, {n: before.get(n, 0) for n in active})
    for row, node, step, flags in changes:
        shard = shard_of(writer.keys.shard_secret, writer.index.keys.key(node))
        of_text = writers[body_document(node)] if ChangeFlag.TEXT in flags else {}
        envelopes = [*(of_text or writers[shard] or active).items()]
        if len(envelopes) == 1:
            attribute(store, row, envelopes, flags)
            store.execute(
                "UPDATE node_past SET device = ? WHERE node = ? AND step = ?",
                (envelopes[0][0], node, step),
            )
        else:
            doubt = ChangeFlag(0) if of_text else ChangeFlag.UNCERTAIN
            attribute(store, row, envelopes, flags | ChangeFlag.MIXED | doubt)


def _last_writes(
    connection: apsw.Connection, after: Mapping[int, int]
) -> defaultdict[int, dict[int, int]]:
    """Return the last sequence beyond `after` that wrote, by document and device."""
    found = defaultdict[int, dict[int, int]](dict)
    rows = connection.executemany(
        "SELECT document, device, max(sequence) FROM authorship"
        " WHERE device = ? AND sequence > ? GROUP BY document",
        [*after.items()],
    )
    for document, device, sequence in rows:
        found[document][device] = sequence
    return found
