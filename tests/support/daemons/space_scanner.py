"""Opens all that a member or a relay holds of a shared space, with the space's keys."""

from collections.abc import Iterable, Iterator
from pathlib import Path

import msgspec

from crdt.envelopes.envelope import decode, open_payload
from crdt.keys.space_keys import SpaceKeys
from crdt.store.database import Database
from daemon.core.home.setup import Secrets, load_secrets, open_key
from tests.support.daemons.secrecy import Lookout
from tests.support.replicas.remains import unpacked


def secrets_of(home: Path, space: str | None = None) -> Secrets:
    """Return the identity and keys of a stopped daemon, in one of its spaces."""
    with _database(home, space) as database:
        return load_secrets(database.writer)


def guard_person(lookout: Lookout, home: Path) -> None:
    """Look for every key, id and name of the personal space in a stopped daemon."""
    held = secrets_of(home)
    identity, keys = held.identity, held.keys
    for name, secret in {
        "person secret": identity.person_secret,
        "person key": identity.person_public_key,
        "signing seed": identity.signing_seed,
        "device key": identity.public_key,
        "device id": identity.device,
        "HPKE seed": identity.hpke_seed,
        "HPKE key": identity.hpke_key,
        "device name": identity.device_name,
        "space id": keys.space_id,
        "shard secret": keys.shard_secret,
        "epoch": keys.present_epoch.secret,
        "store key": open_key(home, None).key,
    }.items():
        lookout.guard(f"{name} of {home.name}", secret)


def stored(home: Path, space: str) -> Iterator[bytes]:
    """Yield every value in a member's store, also decompressed and decrypted."""
    with _database(home, space) as database:
        sql, keys = database.writer, load_secrets(database.writer).keys
        tables = "SELECT name FROM sqlite_schema WHERE sql LIKE 'CREATE TABLE%'"
        for (table,) in sql.execute(tables).fetchall():
            for row in sql.execute(f'SELECT * FROM "{table}"').fetchall():
                yield from unpacked(row, keys)


def opened(envelopes: Iterable[bytes], keys: SpaceKeys) -> Iterator[bytes]:
    """Yield the payload of each envelope for which there is a key."""
    epochs = {each.id: each for each in keys.epochs}
    for envelope in map(decode, envelopes):
        if (epoch := epochs.get(envelope.header.epoch_key_id)) is not None:
            yield msgspec.msgpack.encode(open_payload(envelope, epoch))


def _database(home: Path, space: str | None) -> Database:
    folder = home if space is None else home / "spaces" / space
    return Database(folder, open_key(home, None).key)
