"""Writes a checkpoint: a snapshot of the whole store, in parts for another device.

It reads one database snapshot through a connection of its own. So it does not need the
owner's thread, and later writes are not in it. Rule: the chain heads in the header and
all content after them are of the same commit. Content of an interrupted checkpoint lies
beyond these heads; the records of authorship name the envelopes that it comes from.
"""

from array import array
from collections import defaultdict
from collections.abc import Callable, Generator, Iterable, Iterator, Mapping
from contextlib import closing
from dataclasses import dataclass, field
from itertools import chain, groupby, islice
from typing import Final

import apsw

from crdt.envelope_log.authorship import NO_DOCUMENT, mark_of
from crdt.envelopes.batching import split_into_batches
from crdt.envelopes.checkpoint_part import (
    CHECKPOINT_ID_BYTES,
    MAX_WRITTEN,
    CheckpointAuthorship,
    CheckpointEditors,
    CheckpointEnd,
    CheckpointHeader,
    CheckpointPiece,
    Content,
    CoveredChain,
    PartPlace,
    WrittenDocument,
    seal_part,
)
from crdt.envelopes.payload import (
    MAX_APPLYING_US,
    AnyEnergyChange,
    BodyChange,
    Change,
    ImportedEnergy,
    ShardChange,
    energy_change,
)
from crdt.envelopes.sealed_record import SALT_BYTES
from crdt.graph.erasure import may_have_marker
from crdt.graph.records import TAG_PREFIX
from crdt.ids import SHARD_COUNT, DeviceId, NodeKey, ShardNumber, shard_of
from crdt.index.graph_index import GHOST
from crdt.keys.identity import Identity
from crdt.keys.space_keys import SpaceKeys
from crdt.roster.roster import Roster
from crdt.store.bodies import stored_updates
from crdt.store.database import Connection
from crdt.store.devices import OWN_DEVICE, device_ids
from crdt.store.editors import editors_by_device
from crdt.store.journal import Totals, read_totals
from crdt.store.shards import Shards, without_deleted
from crdt.store.sqlite_errors import store_errors
from crdt.vectors import ChainHead
from crdt.yjs.document import merge
from crdt.yjs.profile import BODY, SHARD, Profile
from crdt.yjs.rewrite import split_update

PIECE_BYTES: Final = 448 * 1024
"""Size of the changes in one part: with padding it stays below 512 KiB."""
_ENERGIES: Final = 512


def write_checkpoint(
    snapshot: Connection,
    identity: Identity,
    keys: SpaceKeys,
    roster: Roster,
    randomness: Callable[[int], bytes],
    *,
    is_shared: bool = False,
) -> Generator[bytes]:
    """Yield the parts of a checkpoint of all that a snapshot shows, and close it.

    All changes must be in envelopes and frozen. Use it from one thread, and close the
    iterator if you stop early. That of a shared space has no values of replaced
    entries, which a new member must not get.
    """
    sealing = _Sealing(identity, keys, randomness)
    with store_errors(), closing(snapshot) as connection:
        totals = read_totals(connection)
        shards = Shards(connection, identity.client_id)
        header = _header(connection, identity, roster, totals, shards)
        yield sealing.part(header)
        names = {**device_ids(connection), OWN_DEVICE: identity.device}
        for device, written in chain(_authorship(connection), _uncovered(connection)):
            yield sealing.part(CheckpointAuthorship(names[device], written))
        for changes in split_into_batches(
            _changes(
                connection, identity, shards, keys.shard_secret, is_shared=is_shared
            ),
            MAX_APPLYING_US,
            PIECE_BYTES,
        ):
            yield sealing.part(CheckpointPiece(changes))
        for device, clients in editors_by_device(connection):
            yield sealing.part(CheckpointEditors(names[device], tuple(clients)))
        yield sealing.part(CheckpointEnd())


@dataclass(slots=True)
class _Sealing:
    """Numbers, encrypts and signs the parts of a checkpoint."""

    identity: Identity
    keys: SpaceKeys
    randomness: Callable[[int], bytes]
    checkpoint: bytes = field(init=False)
    next_number: int = 0

    def __post_init__(self) -> None:
        self.checkpoint = self.randomness(CHECKPOINT_ID_BYTES)

    def part(self, content: Content) -> bytes:
        """Return the next part."""
        epoch = self.keys.present_epoch
        place = PartPlace(
            self.keys.space,
            self.identity.device,
            self.checkpoint,
            self.next_number,
            epoch.id,
        )
        self.next_number += 1
        salt = self.randomness(SALT_BYTES)
        return seal_part(place, content, epoch, self.identity.signing_key(), salt)


def _header(
    connection: apsw.Connection,
    identity: Identity,
    roster: Roster,
    totals: Totals,
    shards: Shards,
) -> CheckpointHeader:
    names = device_ids(connection)
    heads = {
        names[number]: ChainHead(sequence, digest)
        for number, sequence, digest in connection.execute(
            "SELECT device, sequence, hash FROM chain"
        )
    }
    heads[identity.device] = ChainHead(totals.chain_sequence, totals.chain_hash)
    return CheckpointHeader(
        heads=tuple(
            CoveredChain(device, head.sequence, head.hash)
            for device, head in sorted(heads.items())
            if head.sequence and roster.has_chain(device)
        ),
        nodes=totals.nodes,
        edges=totals.edges,
        shards=sum(1 for _ in shards.occupied()),
    )


def _changes(
    connection: apsw.Connection,
    identity: Identity,
    shards: Shards,
    shard_secret: bytes,
    *,
    is_shared: bool,
) -> Iterator[Change | ImportedEnergy]:
    """Yield the whole state as changes, always in the same order.

    The bodies of nodes follow their shard: so a new device indexes each text once.
    """
    bodies = _bodies_by_shard(connection, shard_secret)
    occupied = set(shards.occupied())
    for number in map(ShardNumber, range(SHARD_COUNT)):
        if number in occupied:
            layers = list(shards.updates(number))
            # Layers with the marker of an erasure may not be scrubbed yet.
            if is_shared or any(map(may_have_marker, layers)):
                layers = [without_deleted((), merge(layers))]
            for update in _small(layers, SHARD):
                yield ShardChange(number, update)
        for node in bodies.get(number, ()):
            key = connection.execute("SELECT key FROM node WHERE id = ?", (node,)).get
            for update in _small(stored_updates(connection, node), BODY):
                yield BodyChange(NodeKey(key), update)
    names = {**device_ids(connection), OWN_DEVICE: identity.device}
    rows = connection.execute(
        "SELECT author, energy.device, half_life, node.key, landmark FROM energy"
        " JOIN node ON node.id = energy.node"
        f" WHERE NOT (node.state = {GHOST} AND node.key GLOB '{TAG_PREFIX}*')"
        " ORDER BY author, energy.device, half_life, energy.node"
    )
    for (author, device, half_life), found in groupby(rows, key=lambda row: row[:3]):
        accumulators = [(NodeKey(key), landmark) for *_, key, landmark in found]
        for change in _energies(names[device], half_life, accumulators):
            is_own = author == device
            yield change if is_own else ImportedEnergy(names[author], change)


def _bodies_by_shard(
    connection: apsw.Connection, shard_secret: bytes
) -> Mapping[ShardNumber, array[int]]:
    """Return the numbers of all nodes with a body, by the shard of the node."""
    found: defaultdict[ShardNumber, array[int]] = defaultdict(lambda: array("I"))
    for number, key in connection.execute(
        "SELECT node.id, key FROM body JOIN node ON node.id = body.node"
        " ORDER BY node.id"
    ):
        found[shard_of(shard_secret, NodeKey(key))].append(number)
    return found


def _energies(
    device: DeviceId, half_life: int, accumulators: list[tuple[NodeKey, float]]
) -> Iterator[AnyEnergyChange]:
    for first in range(0, len(accumulators), _ENERGIES):
        some = accumulators[first : first + _ENERGIES]
        yield energy_change(device, half_life, tuple(some))


def _authorship(
    connection: apsw.Connection,
) -> Iterator[tuple[int, tuple[WrittenDocument, ...]]]:
    """Yield (device number, batch of its envelopes' authorship records)."""
    rows = connection.execute(
        "SELECT device, sequence, mark, coalesce(node.key, document), client, clock"
        " FROM authorship LEFT JOIN node ON node.id = document - ?"
        " ORDER BY device, sequence",
        (SHARD_COUNT,),
    )
    for device, found in groupby(rows, key=lambda row: int(row[0])):
        while written := tuple(
            WrittenDocument(*row[1:]) for row in islice(found, MAX_WRITTEN)
        ):
            yield device, written


def _uncovered(
    connection: apsw.Connection,
) -> Iterator[tuple[int, tuple[WrittenDocument, ...]]]:
    """Yield the missing authorship records for an interrupted checkpoint's heads.

    Nothing records what a device wrote before it had peers.
    """
    for device, sequence, digest in connection.execute(
        "SELECT device, brought.sequence, brought.hash"
        " FROM brought LEFT JOIN chain USING (device)"
        " WHERE brought.sequence > coalesce(chain.sequence, 0) ORDER BY device"
    ):
        if mark_of(connection, device, sequence) is None:
            mark = ChainHead(sequence, digest).mark
            yield device, (WrittenDocument(sequence, mark, NO_DOCUMENT, 0, 0),)


def _small(updates: Iterable[bytes], profile: Profile) -> Iterator[bytes]:
    """Merge updates to one; yield it, split if it is too large for a part."""
    layers = list(updates)
    whole = layers[0] if len(layers) == 1 else merge(layers)
    yield from split_update(whole, profile, PIECE_BYTES)
