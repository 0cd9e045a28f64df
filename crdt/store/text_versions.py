"""Stores the recent versions of texts, for `crdt.merging.version_history`.

Rules of this file:
1. A version is noted before the body is saved: the first one also keeps the body as it
   was. A first text needs no row until the next version comes.
2. The versions of a node are deleted together, when every device has them all. Only a
   device that was restored or long away can still write without them.
"""

import json
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Mapping
from typing import Any, Final

import apsw

from crdt.graph.origin import is_program_name
from crdt.graph.properties import with_fields
from crdt.graph.records import Node
from crdt.ids import SHARD_COUNT, DeviceId, format_id
from crdt.store.bodies import pack_update, stored_updates, unpack_updates
from crdt.store.devices import OWN_DEVICE, device_ids, device_number
from crdt.store.interim_conflicts import write_interim
from crdt.store.property_changes import note_properties
from crdt.yjs.derived_clients import is_derived, read_first_text
from crdt.yjs.document import merge
from crdt.yjs.merges import is_outdated_merge
from crdt.yjs.versions import Version, VersionKind

MAX_VERSIONS: Final = 2000
"""Limit per text. Above it, typed versions are joined, or else the history restarts."""
LIVE_MS: Final = 2000
"""Two people who see each other's changes within this time are typing together."""
_JOINED_MS: Final = 60_000
_IS_COVERED: Final = """sequence <= ifnull(?2 ->> format('$."%d"', device), 0)"""
"""SQL condition for a version within the version vector `?2`."""
KEPT_MS: Final = 90 * 24 * 3600 * 1000
"""Maximum time for which a text's versions are kept after the last one."""
_AT_ONCE: Final = 100
_INHERITED: Final = "inherited envelopes "
"""With a device's id, the setting for its last envelope that this store wrote."""


class TextVersions:
    """The versions of all texts. It writes in the caller's transaction."""

    def __init__(
        self, connection: apsw.Connection, next_sequence: int, now_ms: int
    ) -> None:
        """`next_sequence` is that of this device's next envelope."""
        self._connection = connection
        self.next_sequence = next_sequence
        self._now_ms = now_ms
        self.first_authors: dict[int, tuple[int, int]] = {}
        """By node, the remote envelope (device, sequence) that wrote its first text.
        The store has this only after that envelope, which may hold the next version
        too.
        """

    def add_own(self, node: int, kind: VersionKind, update: bytes) -> None:
        """Record a local edit of a text as a version."""
        self._begin(node)
        self._write(node, Version(OWN_DEVICE, self.next_sequence, kind, None, update))

    def add_fields(self, node: int, before: Node, after: Node) -> None:
        """Note a change of a note's properties by this device."""
        if not is_program_name(before.key):
            place, values = (
                (node, OWN_DEVICE, self.next_sequence),
                map(with_fields, (before, after)),
            )
            note_properties(self._connection, place, *values)

    def add(self, node: int, version: Version, *, is_delayed: bool = True) -> bool:
        """Record a remote version; return whether it is concurrent live typing.

        Yjs alone merges that: both sides typed, without delay and within moments. Other
        concurrent versions, late ones and merges by older rules queue the node for a
        three-way merge.
        """
        self._begin(node)
        unknown = dict[int, int](
            self._connection.execute(
                "SELECT kind, min(time_ms) FROM text_version"
                f" WHERE node = ?1 AND device != ?3 AND NOT {_IS_COVERED}"
                " GROUP BY kind",
                (node, json.dumps(version.knew or {}), version.device),
            )
        )
        self._write(node, version)
        kinds = {*unknown, version.kind}
        is_live = (
            not is_delayed
            and kinds - {VersionKind.SPACES} == {VersionKind.TYPED}
            and all(self._now_ms - each < LIVE_MS for each in unknown.values())
        )
        if (
            (unknown and not is_live)
            or version.kind is VersionKind.LATE
            or (version.kind is VersionKind.MERGE and is_outdated_merge(version.update))
        ):
            note_unmerged(self._connection, node)
        return bool(unknown) and is_live

    def unconfirmed_base(self, node: int, device: int | None) -> bytes | None:
        """Return a text's base version, unless a device is known to have it."""
        self._begin(node)
        content = self._connection.execute(
            "SELECT content FROM text_version WHERE node = ?1 AND device = ?2"
            " AND sequence = 0 AND kind = ?3 AND NOT EXISTS (SELECT 1 FROM text_version"
            " WHERE node = ?1 AND device = ?4 AND kind != ?5)",
            (node, OWN_DEVICE, int(VersionKind.BASE), device, int(VersionKind.LATE)),
        ).get
        return None if content is None else unpack_updates(self._connection, content)[0]

    def count_before(self, node: int) -> int:
        """Return how many envelopes of this device can be in a text's base version."""
        first = self._connection.execute(
            "SELECT min(sequence) FROM text_version"
            " WHERE node = ? AND device = ? AND sequence > 0",
            (node, OWN_DEVICE),
        ).get
        return int(first or self.next_sequence) - 1

    def was_typing(self, node: int, device: int) -> bool:
        """Whether the last change of a device in a text was typed."""
        kind = self._connection.execute(
            "SELECT kind FROM text_version WHERE node = ? AND device = ?"
            " ORDER BY sequence DESC LIMIT 1",
            (node, device),
        ).get
        return bool(kind == VersionKind.TYPED)

    def take(self, node: int) -> list[Version]:
        """Remove a node from the merge queue, and return the versions of its text."""
        self._connection.execute("DELETE FROM unmerged_node WHERE node = ?", (node,))
        return self.read(node)

    def read(self, node: int) -> list[Version]:
        """Return the versions of a node's text."""
        rows = self._connection.execute(
            "SELECT device, sequence, kind, knew, content FROM text_version"
            " WHERE node = ? ORDER BY id",
            (node,),
        )
        return [
            Version(
                device,
                sequence,
                VersionKind(kind),
                _vector(knew),
                unpack_updates(self._connection, content)[0],
            )
            for device, sequence, kind, knew, content in rows
        ]

    def _begin(self, node: int) -> None:
        """Store the present body as the base version, if the node has no versions."""
        query = "SELECT count(*) FROM text_version WHERE node = ?"
        count = self._connection.execute(query, (node,)).get
        if 0 < count < MAX_VERSIONS:
            return
        if count and self._join_typed(node) < MAX_VERSIONS // 2:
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
            ).get or self.first_authors.get(node, (OWN_DEVICE, self.next_sequence))
            version = Version(author[0], author[1], VersionKind.WHOLE, None, updates[0])
        self._write(node, version)

    def _join_typed(self, node: int) -> int:
        """Make one version of each minute of typing; return how many are left.

        A run ends where another version builds on it.
        """
        rows: list[Any] = self._connection.execute(
            "SELECT id, device, sequence, kind, knew, time_ms / ?, content"
            " FROM text_version WHERE node = ? ORDER BY id",
            (_JOINED_MS, node),
        ).fetchall()
        ends = sorted({e for row in rows for e in (_vector(row[4]) or {}).items()})
        runs = defaultdict[int, list[tuple[int, bytes]]](list)
        last, first = None, 0
        for number, device, sequence, kind, knew, minute, content in rows:
            run = device, kind, knew, minute, bisect_left(ends, (device, sequence))
            if run != last or kind != VersionKind.TYPED:
                last, first = run, number
            runs[first].append((number, unpack_updates(self._connection, content)[0]))
        for *earlier, (number, update) in runs.values():
            if earlier:
                joined = merge([*(e for _, e in earlier), update])
                self._connection.execute(
                    "DELETE FROM text_version WHERE node = ? AND id >= ? AND id < ?",
                    (node, earlier[0][0], number),
                )
                self._connection.execute(
                    "UPDATE text_version SET content = ? WHERE id = ?",
                    (pack_update(self._connection, node, joined), number),
                )
        return len(runs)

    def _write(self, node: int, version: Version) -> None:
        knew = None if version.knew is None else json.dumps(version.knew)
        place = node, version.device, version.sequence, int(version.kind)
        self._connection.execute(
            "INSERT INTO text_version (node, device, sequence, kind, time_ms, knew,"
            " content) VALUES (?, ?, ?, ?, ?, ?, ?)",
            (
                *place,
                self._now_ms,
                knew,
                pack_update(self._connection, node, version.update),
            ),
        )


def _vector(text: str | None) -> Mapping[int, int] | None:
    if text is None:
        return None
    return {int(device): sequence for device, sequence in json.loads(text).items()}


def note_unmerged(connection: apsw.Connection, node: int) -> None:
    """Note that a node is to be merged, in the caller's transaction."""
    connection.execute("INSERT OR IGNORE INTO unmerged_node VALUES (?)", (node,))


def is_unmerged(connection: apsw.Connection, node: int) -> bool:
    """Whether a node is still to be merged."""
    query = "SELECT 1 FROM unmerged_node WHERE node = ?"
    return bool(connection.execute(query, (node,)).get)


def unmerged_nodes(connection: apsw.Connection) -> list[int]:
    """Return a batch of nodes with concurrent versions to merge."""
    rows = connection.execute("SELECT node FROM unmerged_node LIMIT ?", (_AT_ONCE,))
    return [int(node) for (node,) in rows]


def all_unmerged(connection: apsw.Connection) -> set[int]:
    """Return all nodes with concurrent versions to merge."""
    return {
        int(node) for (node,) in connection.execute("SELECT node FROM unmerged_node")
    }


def forget_versions(connection: apsw.Connection, node: int) -> None:
    """Delete the versions of a text, in the caller's transaction."""
    connection.execute("DELETE FROM text_version WHERE node = ?", (node,))
    write_interim(connection, node, {})


def inherit_versions(
    connection: apsw.Connection, former: DeviceId, sequence: int
) -> None:
    """Attribute a store's own versions to `former`, as it goes to a new device.

    They may be the only merge base of edits that were never sent. `sequence` is that of
    the former device's last envelope.
    """
    number = device_number(connection, former)
    connection.execute(
        "UPDATE text_version SET device = ? WHERE device = ? AND kind != ?",
        (number, OWN_DEVICE, int(VersionKind.BASE)),
    )
    connection.execute(
        "UPDATE text_version SET knew = json_set(json_remove(knew, ?1), ?2,"
        " knew ->> ?1) WHERE knew ->> ?1 IS NOT NULL",
        (f'$."{OWN_DEVICE}"', f'$."{number}"'),
    )
    connection.execute(
        "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)",
        (_INHERITED + format_id(former), b"%d" % sequence),
    )


def inherited_author(
    connection: apsw.Connection, device: str, sequence: int
) -> int | None:
    """Return the number of a former device, if it wrote an envelope in this store."""
    query = "SELECT value FROM setting WHERE name = ?"
    if sequence > int(connection.execute(query, (_INHERITED + device,)).get or 0):
        return None
    known = device_ids(connection).items()
    return next(number for number, each in known if format_id(each) == device)


def settled_nodes(
    connection: apsw.Connection, everywhere: Mapping[int, int], now_ms: int
) -> list[int]:
    """Return a batch of merged nodes whose text versions expired or are on all devices.

    `everywhere` is the version vector that all devices have, by local device number.
    """
    rows = connection.execute(
        "SELECT node FROM text_version WHERE node NOT IN unmerged_node GROUP BY node"
        " HAVING max(time_ms) < ?1"
        f" OR min({_IS_COVERED}) LIMIT ?3",
        (now_ms - KEPT_MS, json.dumps(everywhere), _AT_ONCE),
    )
    return [int(node) for (node,) in rows]
