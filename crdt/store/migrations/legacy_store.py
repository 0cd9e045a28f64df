"""Reads a legacy store or backup: one without the table `renamed`.

Its shards and bodies still mean the same, but its signed formats do not: identity,
roster, envelopes and circles. So no script can migrate it, and
`crdt.replica.migrations.upgrading` makes a new store of it. Rules of this file:

1. Nothing is written.
2. Only tables that the scripts up to version 20 leave alone are read. These may have
   run on such a store.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Any, Final

import msgspec

from crdt.errors import DamagedError, OlderStoreError
from crdt.graph.shard_content import AllEntries
from crdt.ids import DeviceId, NodeKey, ShardNumber
from crdt.keys.crypto import SigningKey, device_id
from crdt.keys.identity import Identity
from crdt.keys.space_keys import SpaceKeys, decode_space_keys
from crdt.store.database import Connection
from crdt.store.devices import OWN_DEVICE, device_ids
from crdt.store.journal import read_totals
from crdt.store.settings import LeftBehind
from crdt.store.shards import unpack
from crdt.yjs.document import ShardDocument

VERSION: Final = 6
_READER: Final = 1
"""The client id of a document that is only read."""
_ROW_BITS: Final = 40
_SHARD_CHANGE: Final = 0
_ENROL, _ADD, _REMOVE, _RENAME = 0, 1, 2, 6
"""Kinds of statements."""


class LegacyStore:
    """An open legacy store."""

    def __init__(self, connection: Connection) -> None:
        """Raise `OlderStoreError` if the store has a version below `VERSION`."""
        if connection.pragma("user_version") < VERSION:
            message = (
                "This store is older than the first release. Nothing was changed."
                " Open it once with Fractality 0.1.0a, and then with this version."
            )
            raise OlderStoreError(message)
        self.connection: Final = connection

    def identity(self) -> Identity:
        """Return the device's identity, without its obsolete signed enrolment."""
        match self._record("identity"):
            case [2, person, name, person_key, secret, seed, _, hpke_seed, _, _]:
                pass
            case [1, person, name, secret, seed, hpke_seed, _, [_, person_key, *_]]:
                pass
            case _:
                raise DamagedError(_UNKNOWN_DEVICE)
        key = SigningKey(seed).public_key
        return Identity(person, name, person_key, secret, seed, key, hpke_seed, None)

    def origin(self) -> tuple[str, DeviceId]:
        """Return the name of the person, and the device that wrote the store."""
        match self._record("backup"):
            case [2, person, _, _, key, _, _] | [1, person, _, _, [_, _, key, *_], _]:
                return person, device_id(key)
            case None:
                identity = self.identity()
                return identity.person_name, identity.device
            case _:
                raise DamagedError(_UNKNOWN_DEVICE)

    def space_keys(self) -> SpaceKeys:
        return decode_space_keys(self._setting("space_keys") or b"")

    def left_behind(self) -> LeftBehind:
        """Return the other devices, and the circles that the person has not left."""
        names: dict[bytes, str] = {}
        renamed: dict[bytes, str] = {}
        gone = {self.origin()[1]}
        for (encoded,) in self.rows("SELECT encoded FROM statement"):
            _, _, author, _, (kind, *body), _ = msgspec.msgpack.decode(encoded)
            if kind == _ENROL:
                names[device_id(author)] = body[2]
            elif kind == _ADD:
                names[device_id(body[0])] = body[3]
            elif kind == _RENAME:
                renamed[body[0]] = body[1]
            elif kind == _REMOVE:
                gone.add(body[0])
        foundings = self.rows("SELECT founding FROM circle WHERE state = 0")
        return LeftBehind(
            sorted(
                name for each, name in (names | renamed).items() if each not in gone
            ),
            sorted(msgspec.msgpack.decode(each)[4][1] for (each,) in foundings),
        )

    def shards(self) -> Iterator[tuple[ShardNumber, AllEntries]]:
        """Yield the entries of each shard, with those that only the journal has."""
        fresh = defaultdict[int, list[bytes]](list)
        frozen_through = read_totals(self.connection).frozen_through
        query = "SELECT changes FROM journal WHERE id > ? ORDER BY id"
        for (changes,) in self.rows(query, frozen_through):
            for kind, *change in msgspec.msgpack.decode(changes):
                if kind == _SHARD_CHANGE:
                    fresh[change[0]].append(change[1])
        frozen = {number for (number,) in self.rows("SELECT number FROM shard")}
        for number in sorted(frozen | fresh.keys()):
            layers = self.rows(
                "SELECT snapshot FROM shard WHERE number = ?1 AND snapshot IS NOT NULL"
                " UNION ALL SELECT pieces FROM shard_tail WHERE id BETWEEN ?2 AND ?3",
                number,
                number << _ROW_BITS,
                ((number + 1) << _ROW_BITS) - 1,
            )
            updates = [update for (packed,) in layers for update in unpack(packed)]
            document = ShardDocument(_READER, [*updates, *fresh[number]])
            yield ShardNumber(number), document.entries()

    def bodies(self) -> Iterator[tuple[NodeKey, Sequence[bytes]]]:
        """Yield the Yjs updates of each body."""
        query = "SELECT key, snapshot FROM body JOIN node ON node.id = body.node"
        return ((key, unpack(packed)) for key, packed in self.rows(query))

    def energy(self) -> Iterator[tuple[int, tuple[DeviceId, int, float]]]:
        """Yield (node number, (device, half-life, log2 energy)) for each energy row."""
        names = {**device_ids(self.connection), OWN_DEVICE: self.origin()[1]}
        for node, device, half_life, landmark in self.rows(
            "SELECT node, device, half_life, landmark FROM energy"
        ):
            yield node, (names[device], half_life, landmark)

    def rows(self, query: str, *values: int | str) -> Iterator[tuple[Any, ...]]:
        return iter(self.connection.execute(query, values))

    def _setting(self, name: str) -> bytes | None:
        found = self.rows("SELECT value FROM setting WHERE name = ?", name)
        return next((value for (value,) in found), None)

    def _record(self, name: str) -> Any:
        encoded = self._setting(name)
        return None if encoded is None else msgspec.msgpack.decode(encoded)


_UNKNOWN_DEVICE: Final = (
    "The store does not say which device it belongs to. Nothing was changed. Restore a"
    " backup into a new home."
)
