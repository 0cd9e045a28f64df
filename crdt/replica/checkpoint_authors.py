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
from crdt.store.unseen_changes import ChangeFlag, attribute, unattributed


def attribute_changes(
    writer: GraphWriter, held: Mapping[int, int], giver: tuple[int, int]
) -> None:
    """Give each change its authors, in the caller's transaction.

    `held` has the last sequence from before the checkpoint, for each device of which it
    has more. `giver` is the (device, sequence) that stands in if nobody else is named.
    """
    store = writer.connection
    changes = unattributed(store)
    writers = _last_writes(store, held if changes else {})
    for row, node, step, flags in changes:
        shard = shard_of(writer.keys.shard_secret, writer.index.keys.key(node))
        of_text = writers[body_document(node)] if ChangeFlag.TEXT in flags else {}
        envelopes = [*(of_text or writers[shard]).items()] or [giver]
        if len(envelopes) > 1:
            doubt = (
                ChangeFlag.MIXED if of_text else ChangeFlag.MIXED | ChangeFlag.UNCERTAIN
            )
            attribute(store, row, envelopes, flags | doubt)
            continue
        attribute(store, row, envelopes, flags)
        store.execute(
            "UPDATE node_past SET device = ? WHERE node = ? AND step = ?",
            (envelopes[0][0], node, step),
        )


def _last_writes(
    connection: apsw.Connection, held: Mapping[int, int]
) -> defaultdict[int, dict[int, int]]:
    """Return the last sequence beyond `held` that wrote, by document and device."""
    found = defaultdict[int, dict[int, int]](dict)
    rows = connection.executemany(
        "SELECT document, device, max(sequence) FROM authorship"
        " WHERE device = ? AND sequence > ? GROUP BY document",
        [*held.items()],
    )
    for document, device, sequence in rows:
        found[document][device] = sequence
    return found
