"""Keeps the past of nodes within its size limit.

Rules of this file:
1. Changes are kept as long as the trash, and can be undone for a week. Of older ones,
   those of a month are joined.
2. Above `AMPLE_BYTES`, autosaves go whose every line is in the next version.
3. Only `MAX_BYTES`, which protects the disk, costs a saved line. A node with many
   versions on one day loses some first, so that it does not push out other nodes'.
   Then the oldest changes go, but none of the trash.
4. The past of a node with a pending erasure stays as it is.
"""

import zlib
from bisect import bisect_left
from collections.abc import Sequence
from typing import Final, NamedTuple, cast

import apsw
import msgspec

from crdt.graph.commands import text_tag
from crdt.read_model.past.large_deletions import is_large_deletion
from crdt.read_model.past.node_past import (
    DAY_MS,
    MONTH_MS,
    REDOABLE_REQUEST,
    TRASH_MS,
    TYPING_MS,
    UNDO_REQUEST,
    WEEK_MS,
    Before,
    NodeChange,
    changes_by_id,
    replace_before,
)
from crdt.read_model.past.past_blocks import ids_of_node, unpack_before, unpack_older
from crdt.store.base_texts import drop_unused_bases
from crdt.store.devices import OWN_DEVICE
from crdt.store.erasures import IS_KEPT

AMPLE_BYTES: Final = 64 * 1024 * 1024
MAX_BYTES: Final = 1024 * 1024 * 1024
_SEARCHED: Final = "autosaves searched through"
"""The setting with the id of the last change that `_drop_autosaves` has looked at."""
_FEW_VERSIONS: Final = 8
"""Text versions per node and day above which an oversized history is thinned."""
_BYTES_AT_ONCE: Final = 2 * 1024 * 1024
"""Limit for the versions that one call compares, as writers wait meanwhile."""
_BYTES_SEARCHED: Final = 4 * _BYTES_AT_ONCE
"""Maximum bytes to compare in search of a version that precedes no large deletion."""
_THINNED_AT_ONCE: Final = 500
_FORGET_STEPS: Final = "UPDATE step SET is_undone = 1 WHERE NOT is_undone AND id <="
"""Forgetting a step makes all earlier steps impossible to undo, as steps are undone in
order, even if the clock was wrong for a while.
"""


class _TextRow(NamedTuple):
    """A change that replaced a text, without its content."""

    id: int
    time_ms: int
    device: int


def thin(
    connection: apsw.Connection,
    now_ms: int,
    most_bytes: int = MAX_BYTES,
    *,
    ample_bytes: int = AMPLE_BYTES,
    keeps_authors: bool = False,
) -> bool:
    """Join some old changes, in the caller's transaction; return if more are left.

    Joined changes count as those of the later device. With `keeps_authors`, only
    changes of the same device are joined.
    """
    if unpack_older(connection, now_ms - TRASH_MS):
        return True
    connection.execute(
        f"{_FORGET_STEPS} (SELECT max(id) FROM step WHERE time_ms < ?)",
        (now_ms - WEEK_MS,),
    )
    connection.execute(
        "UPDATE step SET request = ? WHERE request = ? AND time_ms < ?",
        (UNDO_REQUEST, REDOABLE_REQUEST, now_ms - WEEK_MS),
    )
    due = _due(connection, now_ms, keeps_authors=keeps_authors)
    nodes: set[int] = set()
    for earlier, later in due:
        first, second = changes_by_id(connection, (earlier, later))
        if first.before.text is not None:
            _keep_given_text(connection, second)
        replace_before(connection, later, first.before.joined(second.before))
        connection.execute("DELETE FROM node_past WHERE id = ?", (earlier,))
        nodes.add(first.node)
    for node in nodes:
        drop_unused_bases(connection, node)
    if due:
        return True
    # The last one stays, so that the numbers of steps go on.
    connection.execute(
        "DELETE FROM step WHERE time_ms < ? AND id < (SELECT max(id) FROM step)",
        (now_ms - MONTH_MS,),
    )
    size = _size(connection)
    if size > ample_bytes and _drop_autosaves(connection, now_ms):
        return True
    return size > most_bytes and (
        _thin_busiest(connection, keeps_authors=keeps_authors)
        or _drop_oldest(connection, now_ms)
    )


def _due(
    connection: apsw.Connection, now_ms: int, *, keeps_authors: bool
) -> list[tuple[int, int]]:
    """Return id pairs of a node's consecutive old changes in the same month."""
    rows = connection.execute(
        "SELECT earlier, id FROM (SELECT id, time_ms,"
        " device = lag(device) OVER each AS is_same_device,"
        " lag(id) OVER each AS earlier, lag(time_ms) OVER each AS earlier_ms"
        f" FROM node_past WHERE time_ms < ?1 AND NOT {IS_KEPT}"
        " WINDOW each AS (PARTITION BY node ORDER BY id)) WHERE earlier IS NOT NULL AND"
        " (is_same_device OR NOT ?4) AND time_ms / ?2 = earlier_ms / ?2 LIMIT ?3",
        (now_ms - TRASH_MS, MONTH_MS, _THINNED_AT_ONCE, keeps_authors),
    )
    taken: set[int] = set()
    pairs: list[tuple[int, int]] = []
    for earlier, later in rows:
        if earlier not in taken:
            pairs.append((earlier, later))
            taken.add(later)
    return pairs


def _size(connection: apsw.Connection) -> int:
    sizes: list[tuple[int]] = connection.execute(  # type: ignore[assignment]  # typed by the schema
        "SELECT coalesce(sum(length(before)), 0) FROM node_past UNION ALL"
        " SELECT coalesce(sum(length(changes)), 0) FROM past_block UNION ALL"
        # The newest base text of a node belongs to its body.
        " SELECT coalesce(sum(length(text)), 0) FROM base_text WHERE id IN (SELECT id"
        " FROM base_text EXCEPT SELECT max(id) FROM base_text GROUP BY node)"
    ).fetchall()
    return sum(size for (size,) in sizes)


def _drop_autosaves(connection: apsw.Connection, now_ms: int) -> bool:
    """Drop some short-lived versions, over a day old, whose lines the next version has.

    Each version is looked at once. Returns False if none was left.
    """
    rows = connection.execute(
        "SELECT id, node FROM node_past WHERE id > ifnull((SELECT value FROM setting"
        f" WHERE name = ?), 0) AND has_text AND time_ms < ? AND NOT {IS_KEPT}"
        " ORDER BY id LIMIT ?",
        (_SEARCHED, now_ms - DAY_MS, _THINNED_AT_ONCE),
    ).fetchall()
    size, nodes = 0, set[int]()
    for number, node in cast("list[tuple[int, int]]", rows):
        around = connection.execute(
            "SELECT (SELECT max(id) FROM node_past WHERE node = ?1 AND has_text AND"
            " id < ?2), (SELECT min(id) FROM node_past WHERE node = ?1 AND has_text AND"
            " id > ?2)",
            (node, number),
        ).get
        if None not in around:
            earlier, change, later = changes_by_id(
                connection, (around[0], number, around[1])
            )
            size += len(change.before.text or "")
            if _is_autosave(earlier, change, later.before.text or ""):
                ids = ids_of_node(connection, node)
                is_next = ids[bisect_left(ids, number) - 1] == earlier.id
                _drop_text(connection, earlier, change, is_next=is_next)
                if change.device == OWN_DEVICE:
                    _forget_steps(connection, change.step)
                nodes.add(node)
        query = "INSERT OR REPLACE INTO setting (name, value) VALUES (?, ?)"
        connection.execute(query, (_SEARCHED, number))
        if size >= _BYTES_AT_ONCE:
            break
    for node in nodes:
        drop_unused_bases(connection, node)
    return bool(rows)


def _is_autosave(earlier: NodeChange, change: NodeChange, after: str) -> bool:
    """Whether a device soon went on writing a text, and `after` has all its lines."""
    lines = {*(change.before.text or "").splitlines()}.difference(after.splitlines())
    is_soon = change.time_ms - earlier.time_ms < TYPING_MS
    return (
        is_soon and earlier.device == change.device and all(e in after for e in lines)
    )


def _thin_busiest(connection: apsw.Connection, *, keeps_authors: bool) -> bool:
    """Drop text versions of the (node, day) whose many versions take the most bytes.
    Return False if no node has many versions on one day.
    """
    # Without MATERIALIZED, SQLite reads all texts to group the rows.
    busiest = connection.execute(
        "WITH version AS MATERIALIZED (SELECT node, time_ms / ? AS day,"
        " length(before) AS size FROM node_past WHERE has_text)"
        " SELECT node, day FROM version AS node_past"
        f" GROUP BY node, day HAVING count(*) > ? AND NOT {IS_KEPT}"
        " ORDER BY sum(size) DESC LIMIT 1",
        (DAY_MS, _FEW_VERSIONS),
    ).fetchone()
    if busiest is None:
        return False
    node, day = busiest
    found = connection.execute(
        "SELECT id, time_ms, device FROM node_past"
        " WHERE node = ? AND has_text AND time_ms / ? = ? ORDER BY id",
        (node, DAY_MS, day),
    )
    rows = [_TextRow(*each) for each in found]
    # The first version stays. So does the newer half, which undo and merges need most.
    older = [
        at
        for at in range(1, len(rows) // 2)
        if not keeps_authors or rows[at].device == rows[at - 1].device
    ]
    ids = ids_of_node(connection, node)
    if not older:  # members took turns, and no edit may count as another member's
        last = bisect_left(ids, rows[len(rows) // 4].id)
        return _drop(connection, ids[: min(last, _THINNED_AT_ONCE)])
    own_steps = [0]
    for at in _least_needed(connection, rows, older):
        earlier, later = changes_by_id(connection, (rows[at - 1].id, rows[at].id))
        is_next = ids[bisect_left(ids, later.id) - 1] == earlier.id
        _drop_text(connection, earlier, later, is_next=is_next)
        own_steps += (e.step for e in (earlier, later) if e.device == OWN_DEVICE)
    _forget_steps(connection, max(own_steps))  # they would undo too much or too little
    drop_unused_bases(connection, node)
    return True


def _least_needed(
    connection: apsw.Connection, rows: Sequence[_TextRow], indices: Sequence[int]
) -> list[int]:
    """Choose versions to drop from `indices`: at least one, and no two adjacent.

    Short-lived versions come first, and those before a large deletion last.
    """
    by_life = sorted(indices, key=lambda at: rows[at].time_ms - rows[at - 1].time_ms)
    chosen: set[int] = set()
    spared: list[int] = []
    size = 0
    for count, at in enumerate(by_life[:_THINNED_AT_ONCE]):
        if chosen and (size >= _BYTES_AT_ONCE or count > len(indices) // 2):
            break
        if size >= _BYTES_SEARCHED:
            break
        if chosen.isdisjoint((at - 1, at + 1)):
            changes = changes_by_id(connection, (rows[at].id, rows[at + 1].id))
            size += len(changes[0].before.text or "")
            if is_large_deletion(*(each.before.text or "" for each in changes)):
                spared.append(at)
            else:
                chosen.add(at)
    return sorted(chosen) or sorted(spared)[::2]


def _drop_text(
    connection: apsw.Connection,
    earlier: NodeChange,
    later: NodeChange,
    *,
    is_next: bool,
) -> None:
    """Forget the text between two changes; the earlier one then stands for both edits.

    `is_next` says that the node has no other change between them.
    """
    _keep_given_text(connection, later)
    rest = msgspec.structs.replace(later.before, text=None)
    if is_next and earlier.device == later.device and not later.is_lost:
        if rest != Before():
            replace_before(connection, earlier.id, earlier.before.joined(rest))
        connection.execute("DELETE FROM node_past WHERE id = ?", (later.id,))
    else:
        replace_before(connection, later.id, rest)
        connection.execute(
            "UPDATE node_past SET has_text = 0 WHERE id = ?", (later.id,)
        )


def _forget_steps(connection: apsw.Connection, last: int) -> None:
    """Prevent undo and redo of all steps up to `last`."""
    connection.execute(f"{_FORGET_STEPS} ?", (last,))
    connection.execute(
        "UPDATE step SET request = ? WHERE request = ? AND id <= ?",
        (UNDO_REQUEST, REDOABLE_REQUEST, last),
    )


def _drop_oldest(connection: apsw.Connection, now_ms: int) -> bool:
    oldest = [
        int(row[0])
        for row in connection.execute(
            f"SELECT id FROM node_past WHERE NOT {IS_KEPT} AND (time_ms < ? OR"
            " (SELECT deleted_ms FROM node WHERE node.id = node_past.node) IS NULL)"
            " ORDER BY id LIMIT ?",
            (now_ms - TRASH_MS, _THINNED_AT_ONCE),
        )
    ]
    return _drop(connection, oldest)


def _drop(connection: apsw.Connection, oldest: Sequence[int]) -> bool:
    """Delete the oldest history rows, by ascending ids; return if there were any."""
    if not oldest or unpack_before(connection, oldest[-1] + 1):
        return bool(oldest)
    changes = changes_by_id(connection, oldest)
    for change in changes:
        _keep_given_text(connection, change)
    _forget_steps(connection, max(each.step for each in changes))
    connection.executemany(
        "DELETE FROM node_past WHERE id = ?", [(each,) for each in oldest]
    )
    for node in {each.node for each in changes}:
        drop_unused_bases(connection, node)
    return True


def _keep_given_text(connection: apsw.Connection, change: NodeChange) -> None:
    """Preserve a dropped change's text if it is the merge base of a source file."""
    text = change.before.text
    if text is not None:
        connection.execute(
            "UPDATE given_text SET text = ? WHERE node = ? AND tag = ? AND text IS"
            " NULL",
            (zlib.compress(text.encode()), change.node, text_tag(text)),
        )
