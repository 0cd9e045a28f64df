"""Makes a store of today's format from an older one, which is only read.

Rules of this file:
1. The new store is closed, opened again and compared with the old one. If they differ,
   that is an error.
2. A legacy store gets a space of its own, with the same shard secret. Its entries keep
   their keys, and the letters of its texts their ids. So what two upgraded devices have
   in common is there once when one of them joins the other.
"""

from collections.abc import Callable, Iterable, Iterator
from contextlib import closing
from functools import partial
from itertools import islice, zip_longest
from pathlib import Path
from typing import Any, Final

import msgspec

from crdt.envelopes.payload import BodyChange
from crdt.errors import DamagedError, PeerError
from crdt.graph.shard_content import AllEntries
from crdt.ids import DeviceId, NodeKey, ShardNumber
from crdt.keys.crypto import KEY_BYTES, Randomness
from crdt.keys.identity import Identity, encode_identity
from crdt.keys.space_keys import epoch_key, space_keys
from crdt.read_model.rows import NODE_COLUMNS, to_node
from crdt.replica.carrying_over import stage_entries
from crdt.replica.graph_writer import GraphWriter
from crdt.replica.merging_bodies import merge_body
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.change_feed import reset_feed
from crdt.store.database import Connection, Database, connect, write_copy
from crdt.store.devices import OWN_DEVICE
from crdt.store.editors import claim_editors
from crdt.store.journal import read_totals
from crdt.store.migrations.legacy_store import LegacyStore
from crdt.store.settings import write_left_behind
from crdt.store.sqlite_errors import store_errors
from crdt.store.statements import write_keys
from crdt.store.store_files import DATABASE_NAME, integrity_faults, write_key_check
from crdt.yjs.document import BodyDocument, merge

_HISTORIES: Final = ("stream", "stream_hour", "stream_day")
_UNCHANGED: Final = (*_HISTORIES, "archive_part", "archived_node")
"""Tables that are copied as they are. They name nodes by their numbers."""
_SETTINGS: Final = "SELECT * FROM setting WHERE name IN ('archive_key', 'paused')"
_NODES: Final = f"SELECT id, {NODE_COLUMNS} FROM node WHERE state > 0 ORDER BY id"
_EDGES: Final = (
    "SELECT metadata, source, target, name, state, weight, created_ms, version"
    " FROM edge JOIN edge_type ON edge_type.id = edge.type ORDER BY 2, 3, 4"
)
_TEXTS: Final = "SELECT node, text_hash FROM body WHERE length(text_hash) ORDER BY node"
_ENERGY: Final = "SELECT node, half_life, landmark FROM energy ORDER BY 1, 2, 3"


def migrate_copy(old: Connection, folder: Path, key: bytes) -> None:
    """Write a migrated copy of a store into an empty folder, or raise `StoreError`."""
    write_copy(old, folder / DATABASE_NAME, key)
    write_key_check(folder, key)
    with Database(folder, key):
        pass
    _check(old, folder, key)


def convert_legacy(
    old: LegacyStore,
    folder: Path,
    key: bytes,
    identity: Identity,
    *,
    randomness: Randomness,
    now_ms: int,
) -> None:
    """Write a store with all that a legacy store holds into an empty folder.

    It has no other devices and no circles. Raises a `StoreError`.
    """
    epoch = epoch_key(randomness(KEY_BYTES))
    keys = space_keys(old.space_keys().shard_secret, randomness(KEY_BYTES), (epoch,))
    with store_errors(), Database(folder, key) as database:
        writer = GraphWriter(
            database, identity, keys, randomness=randomness, monotonic_ms=lambda: 0
        )
        with database.unflushed():
            stage = partial(_in_batches, writer, now_ms)
            node_keys = old.rows("SELECT key FROM node ORDER BY id")
            stage(_chunks((key for (key,) in node_keys), 10_000), _stage_numbers, 1)
            stage(old.shards(), _stage_shard, 64)
            stage(old.bodies(), _stage_body, 64)
            stage(old.energy(), _stage_energy, 10_000)
            writer.freeze()
        with writer.transaction() as totals:
            connection = database.writer
            # Programs ask for the events after a number, so none may come twice.
            totals.events += read_totals(old.connection).events
            reset_feed(connection)
            _copy_histories(old, connection)
            write_keys(connection, keys)
            left = msgspec.structs.replace(old.left_behind(), time_ms=now_ms)
            write_left_behind(connection, left)
            connection.executemany(
                "INSERT INTO setting (name, value) VALUES (?, ?)",
                [("identity", encode_identity(identity)), *old.rows(_SETTINGS)],
            )
    _check(old.connection, folder, key)


def _chunks[Item](items: Iterable[Item], size: int) -> Iterator[list[Item]]:
    left = iter(items)
    return iter(lambda: list(islice(left, size)), [])


def _in_batches(
    writer: GraphWriter,
    now_ms: int,
    items: Iterable[Any],
    stage: Callable[[WriteBatch, Any], None],
    size: int,
) -> None:
    for chunk in _chunks(items, size):
        with writer.batch(OWN_DEVICE, now_ms) as batch:
            for item in chunk:
                stage(batch, item)
        writer.take_unreported()  # nobody listens, and it would fill the memory


def _stage_numbers(batch: WriteBatch, keys: list[NodeKey]) -> None:
    """Reserve the old store's node numbers, to which energy archive files refer."""
    batch.add_ghosts(keys)


def _stage_shard(batch: WriteBatch, shard: tuple[ShardNumber, AllEntries]) -> None:
    stage_entries(batch, *shard)


def _stage_body(batch: WriteBatch, body: tuple[NodeKey, list[bytes]]) -> None:
    key, updates = body
    try:
        begun = merge_body(batch, BodyChange(key, merge(updates)))
    except PeerError:  # other devices would refuse it today: only its text is kept
        text = BodyDocument(batch.client_id, updates).text()
        batch.write_text(batch.ensure_number(key), key, lambda _: text)
    else:
        claim_editors(batch.connection, [each[1] for each in begun], OWN_DEVICE)


def _stage_energy(
    batch: WriteBatch, energy: tuple[int, tuple[DeviceId, int, float]]
) -> None:
    number, accumulator = energy
    batch.energy.merge(number, batch.node(number), accumulator, OWN_DEVICE)


def _copy_histories(old: LegacyStore, connection: Connection) -> None:
    """Copy a legacy store's energy history, and clear the upgrade's undo steps."""
    connection.execute("DELETE FROM step; DELETE FROM node_past")
    connection.execute("UPDATE node SET changed_by = NULL")
    for table in _UNCHANGED:
        columns = len(list(old.rows("SELECT 1 FROM pragma_table_info(?)", table)))
        connection.execute(f"DELETE FROM {table}")
        connection.executemany(
            f"INSERT INTO {table} VALUES ({', '.join('?' * columns)})",
            old.rows(f"SELECT * FROM {table}"),
        )


def _check(old: Connection, folder: Path, key: bytes) -> None:
    """Raise `DamagedError` unless the store in `folder` holds the same as `old`."""
    path = folder / DATABASE_NAME
    with store_errors(), closing(connect(path, key)) as new:
        pairs = zip_longest(_content(old), _content(new))
        if integrity_faults(new) or any(before != after for before, after in pairs):
            message = (
                "The upgraded store differs from the old one, so it was removed. The"
                " old one was not changed, and the program that wrote it still opens"
                " it. Run 'fractality doctor' with that program."
            )
            raise DamagedError(message)


def _content(connection: Connection) -> Iterator[object]:
    """Yield a store's nodes, edges, texts and energy, for comparing across schemas."""
    rows: Callable[[str], Iterable[Any]] = connection.execute
    for number, *node in rows(_NODES):
        yield number, to_node(node)
    for metadata, *edge in rows(_EDGES):
        yield msgspec.json.decode(metadata or "{}"), edge
    yield from rows(_TEXTS)
    yield from rows(_ENERGY)
    for table in _UNCHANGED:
        yield from rows(f"SELECT * FROM {table}")
