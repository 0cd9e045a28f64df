"""Stores the recent versions of texts, for `crdt.yjs.versions`.

Rules of this file:
1. A version is noted before the body is saved: the first one also keeps the body as it
   was. A first text needs no row until the next version comes.
2. The versions of a node are deleted together, when every device has them all. Nothing
   can come then that was written without them.
"""

import json
from collections.abc import Mapping
from typing import Final

import apsw

from crdt.graph.origin import origin_of
from crdt.graph.records import Node
from crdt.ids import SHARD_COUNT
from crdt.store.bodies import stored_updates
from crdt.store.devices import OWN_DEVICE
from crdt.store.property_changes import note_properties
from crdt.store.shards import pack, unpack
from crdt.yjs.derived_clients import is_derived, read_first_text
from crdt.yjs.document import merge
from crdt.yjs.versions import Version, VersionKind

MAX_VERSIONS: Final = 2000
"""With more, the history of a text begins anew."""
KEPT_MS: Final = 90 * 24 * 3600 * 1000
"""So long after its last version, a history is deleted in any case."""
_AT_ONCE: Final = 100


class TextVersions:
    """The versions of all texts. It writes in the caller's transaction."""

    def __init__(
        self, connection: apsw.Connection, next_sequence: int, now_ms: int
    ) -> None:
        """`next_sequence` is that of this device's next envelope."""
        self._connection = connection
        self._next_sequence = next_sequence
        self._now_ms = now_ms
        self.first_authors: dict[int, tuple[int, int]] = {}
        """(device, sequence) of first texts that others wrote, by node. The store knows
        it only after their envelope, which may have the next version, too."""

    def add_own(self, node: int, kind: VersionKind, update: bytes) -> None:
        """Note a change by this device."""
        self._begin(node)
        self._write(node, Version(OWN_DEVICE, self._next_sequence, kind, None, update))

    def add_fields(self, node: int, before: Node, after: Node) -> None:
        """Note a change of a note's properties by this device."""
        if origin_of(before) is not None:
            place = node, self._next_sequence
            note_properties(self._connection, place, before.metadata, after.metadata)

    def add(self, node: int, version: Version) -> bool:
        """Note a change by another device; return whether letters merge with it.

        That is so if it meets other changes, and somebody typed. If it meets only whole
        texts, or a merge, the node is noted as unmerged.
        """
        self._begin(node)
        unknown = {
            VersionKind(kind)
            for device, kind, sequence in self._connection.execute(
                "SELECT device, kind, max(sequence) FROM text_version WHERE node = ?"
                " GROUP BY device, kind",
                (node,),
            )
            if device != version.device
            and sequence > (version.knew or {}).get(device, 0)
        }
        self._write(node, version)
        kinds = unknown | {version.kind}
        is_typed = VersionKind.TYPED in kinds and VersionKind.MERGE not in kinds
        if unknown and not is_typed:
            self._connection.execute(
                "INSERT OR IGNORE INTO unmerged_node (node) VALUES (?)", (node,)
            )
        return bool(unknown) and is_typed

    def was_typing(self, node: int, device: int) -> bool:
        """Whether the last change of a device in a text was typed."""
        kind = self._connection.execute(
            "SELECT kind FROM text_version WHERE node = ? AND device = ?"
            " ORDER BY sequence DESC LIMIT 1",
            (node, device),
        ).get
        return bool(kind == VersionKind.TYPED)

    def take(self, node: int) -> list[Version]:
        """Return the versions of an unmerged node, which is merged now."""
        self._connection.execute("DELETE FROM unmerged_node WHERE node = ?", (node,))
        rows = self._connection.execute(
            "SELECT device, sequence, kind, knew, content FROM text_version"
            " WHERE node = ? ORDER BY id",
            (node,),
        )
        return [
            Version(
                device, sequence, VersionKind(kind), _vector(knew), unpack(content)[0]
            )
            for device, sequence, kind, knew, content in rows
        ]

    def _begin(self, node: int) -> None:
        """Keep the body as it is now, if the node has no versions."""
        query = "SELECT count(*) FROM text_version WHERE node = ?"
        count = self._connection.execute(query, (node,)).get
        if 0 < count < MAX_VERSIONS:
            return
        forget_versions(self._connection, node)
        updates = stored_updates(self._connection, node)
        if not updates:
            return
        first = read_first_text(updates[0]) if len(updates) == 1 else None
        version = Version(OWN_DEVICE, 0, VersionKind.BASE, None, merge(updates))
        if first is not None and is_derived(first[0]):  # others may have begun as well
            author = self._connection.execute(
                "SELECT device, sequence FROM authorship"
                " WHERE document = ? AND client = ? ORDER BY device LIMIT 1",
                (SHARD_COUNT + node, first[0]),
            ).get or self.first_authors.get(node, (OWN_DEVICE, self._next_sequence))
            version = Version(author[0], author[1], VersionKind.WHOLE, None, updates[0])
        self._write(node, version)

    def _write(self, node: int, version: Version) -> None:
        knew = None if version.knew is None else json.dumps(version.knew)
        place = node, version.device, version.sequence, int(version.kind)
        self._connection.execute(
            "INSERT INTO text_version (node, device, sequence, kind, time_ms, knew,"
            " content) VALUES (?, ?, ?, ?, ?, ?, ?)",
            (*place, self._now_ms, knew, pack([version.update])),
        )


def _vector(text: str | None) -> Mapping[int, int] | None:
    if text is None:
        return None
    return {int(device): sequence for device, sequence in json.loads(text).items()}


def unmerged_nodes(connection: apsw.Connection) -> list[int]:
    """Return some nodes whose versions have met."""
    rows = connection.execute("SELECT node FROM unmerged_node LIMIT ?", (_AT_ONCE,))
    return [int(node) for (node,) in rows]


def forget_versions(connection: apsw.Connection, node: int) -> None:
    """Delete the versions of a text, in the caller's transaction."""
    connection.execute("DELETE FROM text_version WHERE node = ?", (node,))


def settled_nodes(
    connection: apsw.Connection, everywhere: Mapping[int, int], now_ms: int
) -> list[int]:
    """Return some nodes whose versions nobody needs any more.

    `everywhere` says by the local numbers of devices which envelopes all have.
    """
    rows = connection.execute(
        "SELECT node FROM text_version WHERE node NOT IN unmerged_node GROUP BY node"
        " HAVING max(time_ms) < ?1"
        " OR min(sequence <= ifnull(?2 ->> format('$.\"%d\"', device), 0)) LIMIT ?3",
        (now_ms - KEPT_MS, json.dumps(everywhere), _AT_ONCE),
    )
    return [int(node) for (node,) in rows]
