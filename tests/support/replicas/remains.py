"""Finds texts in all that a store holds, with its keys: in every table and raw page."""

import zlib
from contextlib import suppress

import msgspec

from crdt.envelopes.envelope import decode, open_payload
from crdt.store.database import DATABASE_NAME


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
        with suppress(Exception):
            envelope = decode(value)
            payload = open_payload(envelope, keys.epoch(envelope.header.epoch_key_id))
            yield msgspec.msgpack.encode(payload)


def places(connection, keys, marker):
    """Return the tables that hold a marker, and "pages" if the raw pages do.

    Only its tail is looked for: the text index cuts off shared beginnings.
    """
    tail, found = marker[3:].encode(), set()
    query = "SELECT name FROM sqlite_schema WHERE type = 'table'"
    for (table,) in connection.execute(query).fetchall():
        for row in connection.execute(f'SELECT * FROM "{table}"'):
            if any(tail in each for each in unpacked(row, keys)):
                found.add(table)
    if tail in connection.serialize("main"):
        found.add("pages")
    return found


def in_device(device, *markers):
    """Return where a running device holds any of the markers."""
    store, keys = device.database.writer, device.replica.keys
    return {place for each in markers for place in places(store, keys, each)}


def log_bytes(home):
    """Return the size of the write-ahead log of a home."""
    log = home / f"{DATABASE_NAME}-wal"
    return log.stat().st_size if log.exists() else 0
