"""Finds texts in all that a store holds, with its keys: in every table and raw page."""

import zlib
from contextlib import closing, suppress

import msgspec

from crdt.envelopes.checkpoint_part import decode_part, open_part
from crdt.envelopes.envelope import decode, open_payload
from crdt.errors import PeerError
from crdt.store.base_texts import DELTA, decompress
from crdt.store.database import connect
from crdt.store.store_files import DATABASE_NAME
from daemon.core.home.setup import load_secrets, open_key
from fractality_client.spaces import folder_of_space
from transport.folder_sync.sealed_file import (
    FileKind,
    folder_keys,
    open_file,
    read_name,
)


def unpacked(value, keys):
    """Yield a value and all that is compressed, packed or sealed in it."""
    if isinstance(value, str):
        yield value.encode()
    elif isinstance(value, list | tuple):
        for each in value:
            yield from unpacked(each, keys)
    elif isinstance(value, bytes):
        yield value
        for start in (0, 1):
            with suppress(zlib.error):
                yield from unpacked(zlib.decompress(value[start:]), keys)
        with suppress(PeerError):
            envelope = decode(value)
            if epoch := keys.epoch(envelope.header.epoch_key_id):
                yield msgspec.msgpack.encode(open_payload(envelope, epoch))
        with suppress(PeerError):
            part = decode_part(value)
            if epoch := keys.epoch(part.place.epoch_key_id):
                yield msgspec.msgpack.encode(open_part(part, epoch))


def with_bases(connection, row):
    """Yield the values of a row that are compressed against a base text."""
    if connection.table_exists("main", "base_text"):
        for value in row:
            if isinstance(value, bytes) and value.startswith(DELTA):
                with suppress(zlib.error):
                    yield decompress(connection, value)


def places(connection, keys, marker):
    """Return the tables that hold a marker, and "pages" if the raw pages do.

    Only its tail is looked for: the text index cuts off shared beginnings.
    """
    tail, found = marker[3:].encode(), set()
    query = "SELECT name FROM sqlite_schema WHERE type = 'table'"
    for (table,) in connection.execute(query).fetchall():
        for row in connection.execute(f'SELECT * FROM "{table}"'):
            values = [*row, *with_bases(connection, row)]
            if any(tail in each for each in unpacked(values, keys)):
                found.add(table)
    if tail in connection.serialize("main"):
        found.add("pages")
    return found


def in_device(device, *markers):
    """Return where a running device holds any of the markers."""
    store, keys = device.database.writer, device.replica.keys
    return {place for each in markers for place in places(store, keys, each)}


def in_home(home, *markers, space=None):
    """Return where the store of a home holds any of the markers; its daemon may run."""
    key = open_key(home, None, environment={}).key
    path = folder_of_space(home, space) / DATABASE_NAME
    with closing(connect(path, key, is_read_only=True)) as store:
        store.execute("BEGIN")
        keys = load_secrets(store).keys
        return {place for each in markers for place in places(store, keys, each)}


def all_in_home(home, space=None):
    """Return all values in the store of a home, unpacked; its daemon may run."""
    key = open_key(home, None, environment={}).key
    path = folder_of_space(home, space) / DATABASE_NAME
    with closing(connect(path, key, is_read_only=True)) as store:
        store.execute("BEGIN")
        keys = load_secrets(store).keys
        query = "SELECT name FROM sqlite_schema WHERE type = 'table'"
        return [
            value
            for (table,) in store.execute(query).fetchall()
            for row in store.execute(f'SELECT * FROM "{table}"').fetchall()
            for value in unpacked([*row, *with_bases(store, row)], keys)
        ] + [store.serialize("main")]


def secrets_of(home, space=None):
    """Return the identity and the keys of a home, or of one of its shared spaces."""
    key = open_key(home, None, environment={}).key
    path = folder_of_space(home, space) / DATABASE_NAME
    with closing(connect(path, key, is_read_only=True)) as store:
        return load_secrets(store)


def in_records(records, keys, *markers):
    """Return which markers are in some envelopes or parts of checkpoints."""
    found = list(unpacked(list(records), keys))
    return {each for each in markers if any(each[3:].encode() in x for x in found)}


def of_relay(relay):
    """Return all envelopes and parts of checkpoints in the database of a relay."""
    tables = ("envelope", "checkpoint_part")
    found = (relay.sql(f"SELECT array_agg(encoded) FROM relay.{e}") for e in tables)
    return [record for some in found for record in some or ()]


def of_folder(folder, identity):
    """Yield the records in all files of a transfer folder."""
    keys = folder_keys(identity.person_secret, identity.signing_seed)
    for path in folder.iterdir():
        name = read_name(keys, path.name)
        for kind in FileKind if name else ():
            with suppress(PeerError, FileNotFoundError):
                yield from open_file(keys, name.name, kind, path.read_bytes())
