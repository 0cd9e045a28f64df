"""Replays a home's own unsynced changes after it rejoins as a new device.

The new device starts from its inviter's state. That may lack the former device's last
changes, because it was removed first, or they depended on a state that nobody else has.
Its store still has them all. Rules of this file:

1. Only the former device's own changes are replayed, as identified by client id. Those
   of others come in their envelopes, of which it may have the only copy.
2. Entries keep their times and versions, so they merge as if they had arrived late: a
   newer change wins, and a deletion covers only the state that its author knew.
3. Its insertions and deletions in a text are merged. The hashes of its envelopes show
   which of them nobody else accepted. The merge base is a text from its history;
   if none or several fit, both versions stay as conflicts.
4. A node that it edited and the graph lacks is recreated as it had it. An erased node
   comes back only for a text that nobody else had, and without its erased values.
5. Energy is imported as from a file, so none counts twice.
6. Progress is stored with each step, so no step is repeated. Steps have a time limit,
   as other work waits.
"""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cached_property
from itertools import chain, pairwise
from typing import Final, NamedTuple

from crdt.envelope_log.authorship import body_document
from crdt.envelope_log.chains import ChainStore
from crdt.envelopes.envelope import Envelope, decode, envelope_hash, open_payload
from crdt.envelopes.payload import BodyChange
from crdt.errors import InvalidError
from crdt.graph.commands import PutNode
from crdt.graph.erasure import erased_among
from crdt.graph.origin import is_erased
from crdt.graph.schema import SEPARATOR, edge_prefix, fold_edge, is_later, node_prefix
from crdt.graph.shard_content import AllEntries, ShardContent, shard_content
from crdt.ids import (
    SHARD_COUNT,
    DeviceId,
    NodeKey,
    ShardNumber,
    shard_of,
)
from crdt.keys.identity import Identity
from crdt.keys.space_keys import SpaceKeys
from crdt.merging.results import MergedText
from crdt.read_model.past.node_past import UNDO_REQUEST, changes_of
from crdt.replica.commands.conflict_recording import keep_conflicts, record_conflicts
from crdt.replica.commands.nodes import made_node
from crdt.replica.commands.other_versions import write_other_version
from crdt.replica.commands.text_merging import (
    checked_merge,
    checked_versions,
    merged_texts,
)
from crdt.replica.histories import former_client
from crdt.replica.merge import difference, stage_content
from crdt.replica.staging.write_batch import WriteBatch
from crdt.store.bodies import load_body
from crdt.store.database import Connection
from crdt.store.devices import OWN_DEVICE, device_ids
from crdt.store.editors import editors_of
from crdt.store.entry_masks import EntryKey
from crdt.store.settings import ALL_CARRIED, read_carried, write_carried
from crdt.store.shards import Shards
from crdt.vectors import MARK_BYTES
from crdt.yjs.derived_clients import is_derived
from crdt.yjs.document import BodyDocument
from crdt.yjs.profile import BODY, EDGES, NODES
from crdt.yjs.rewrite import Deletes, merged_deletes
from crdt.yjs.structs import ClockRange
from crdt.yjs.update import parse

_FIRST_ENERGY: Final = 2**40
"""Document numbers from here on each stand for the energy of a group of nodes."""
_ENERGY_NODES: Final = 64


type IsOver = Callable[[], bool]
"""Returns whether a batch's time budget is spent. Each batch still makes progress."""


class _Written(NamedTuple):
    """Letters that the former device wrote into a text with one envelope."""

    client: int
    clocks: ClockRange
    sequence: int
    mark: bytes
    """The envelope's hash prefix; empty if written before the device had peers."""


class _Versions(NamedTuple):
    """The texts of a three-way merge."""

    before: str | None
    """The merge base; None if unknown."""
    written: str
    """The former device's text."""
    present: str


class FormerDevice:
    """Reads a former device's own changes from its store.

    All changes in the store must be in envelopes and frozen.
    """

    _author: int | None = OWN_DEVICE
    """The device whose energy reports are carried over; None for all devices."""

    def __init__(
        self, connection: Connection, identity: Identity, keys: SpaceKeys
    ) -> None:
        self.device: Final[DeviceId] = identity.device
        self._keys = keys
        self._deletions: dict[NodeKey, Deletes] = {}
        self._read_through = 0
        """The last envelope whose deletions are in `_deletions`."""
        self._connection = connection
        self._client = identity.client_id
        self._shards = Shards(connection, identity.client_id)

    @cached_property
    def documents(self) -> Sequence[int]:
        """The numbers of all documents, ascending: shards, bodies, then energy."""
        nodes = self._connection.execute("SELECT node FROM body ORDER BY node")
        energies = self._connection.execute(
            "SELECT DISTINCT node / ? FROM energy ORDER BY 1", (_ENERGY_NODES,)
        )
        return [
            *self._shards.occupied(),
            *(body_document(node) for (node,) in nodes),
            *(_FIRST_ENERGY + part for (part,) in energies),
        ]

    @cached_property
    def others(self) -> Iterator[tuple[DeviceId, int, bytes]]:
        """Yields the stored envelopes of other devices: (device, sequence, bytes).

        They are in the order of acceptance, which is causal, so none needs buffering.
        """
        names = device_ids(self._connection)
        rows = self._connection.execute(
            "SELECT device, sequence, bytes FROM envelope WHERE device != ?"
            " ORDER BY rowid",
            (OWN_DEVICE,),
        )
        return ((names[device], sequence, each) for device, sequence, each in rows)

    def entries(self, shard: ShardNumber) -> AllEntries:
        return self._shards.thaw(shard).entries()

    def own_entries(self, shard: ShardNumber) -> AllEntries:
        """Return the entries of a shard to which this device gave the present value."""
        return self._shards.thaw(shard).entries_of(self._client)

    def key(self, node: int) -> NodeKey:
        query = "SELECT key FROM node WHERE id = ?"
        ((key,),) = self._connection.execute(query, (node,)).fetchall()
        return NodeKey(str(key))

    def number(self, key: NodeKey) -> int:
        query = "SELECT id FROM node WHERE key = ?"
        return int(self._connection.execute(query, (key,)).get or 0)

    def body(self, node: int) -> BodyDocument:
        return load_body(self._connection, node, self._client)

    def written(self, node: int, clocks: Mapping[int, int]) -> Iterator[_Written]:
        """Yield the ranges that the former device and its editors wrote into a body.

        `clocks` is the body's state vector.
        """
        editors = editors_of(self._connection, clocks, OWN_DEVICE)
        for client in {self._client, *editors} & clocks.keys():
            rows = self._connection.execute(
                "SELECT clock, sequence, mark FROM authorship"
                " WHERE document = ? AND client = ? AND device = ? ORDER BY clock",
                (body_document(node), client, OWN_DEVICE),
            )
            beginnings = [(0, 0, b""), *rows, (clocks[client], 0, b"")]
            for (first, sequence, mark), (end, _, _) in pairwise(beginnings):
                if first < end:
                    yield _Written(client, (first, end), sequence, mark)

    def energy(self, part: int) -> Iterator[tuple[NodeKey, DeviceId, int, float]]:
        """Yield (key, device, half-life, log2 energy) for the node group `part`.

        This is the energy that the former device added, or imported from another.
        """
        names = {**device_ids(self._connection), OWN_DEVICE: self.device}
        for key, device, half_life, landmark in self._connection.execute(
            "SELECT key, device, half_life, landmark FROM energy"
            " JOIN node ON node.id = energy.node"
            " WHERE energy.node BETWEEN ?1 AND ?2 AND author = ifnull(?3, author)",
            (part * _ENERGY_NODES, (part + 1) * _ENERGY_NODES - 1, self._author),
        ):
            yield NodeKey(str(key)), names[int(device)], int(half_life), float(landmark)

    def read_deletions(self, chains: ChainStore, is_over: IsOver) -> bool:
        """Read a batch of the former device's deletions; return whether more are left.

        `chains` has the envelopes that others accepted.
        """
        rows = self._connection.execute(
            "SELECT sequence, bytes FROM envelope WHERE device = ? AND sequence > ?"
            " ORDER BY sequence",
            (OWN_DEVICE, self._read_through),
        )
        for sequence, encoded in rows:
            mark = envelope_hash(encoded)[:MARK_BYTES]
            if chains.mark(self.device, sequence) != mark:
                self._note_deletions(decode(encoded))
            self._read_through = sequence
            if is_over():
                return True
        return False

    def deleted(self, node: NodeKey) -> Deletes:
        """Return the former device's unsynced deletions in a body.

        `read_deletions` must have finished. Deletions in pruned envelopes are unknown,
        so their text stays.
        """
        return self._deletions.get(node, {})

    def versions(
        self, node: int, held: BodyDocument, chains: ChainStore
    ) -> _Versions | None:
        """Return the texts for merging the former device's unsynced edits into the
        current body `held`; None if there are no such edits.
        """
        document, known = self.body(node), held.clocks()
        deleted = self.deleted(self.key(node))
        missing = defaultdict[int, list[ClockRange]](list)
        for each in self.written(node, document.clocks()):
            first, end = each.clocks
            first += _count_known(each, chains, self.device, known)
            if first < end:
                missing[each.client].append((first, end))
        if not missing and not deleted:
            return None
        # The base lacks the unsynced insertions, and still has the unsynced deletions.
        left = document.text_without(missing)
        length = _units(left) + _count_outside(deleted, missing)
        if length == _units(left):
            return _Versions(left, document.text(), held.text())
        # A replaced digit leaves several versions of one length. So the base must also
        # have the letters that the graph has kept, and be the only such version.
        synced = document.clocks() | {e: ranges[0][0] for e, ranges in missing.items()}
        kept = held.text_without(_beyond(held, synced))
        past = (each.before.text for each in changes_of(self._connection, node))
        bases = {
            each
            for each in chain([kept], past)
            if each is not None and _units(each) == length
            if _is_subsequence(left, each) and _is_subsequence(kept, each)
        }
        base = bases.pop() if len(bases) == 1 else None
        return _Versions(base, document.text(), held.text())

    def _note_deletions(self, envelope: Envelope) -> None:
        epoch = self._keys.epoch(envelope.header.epoch_key_id)
        if epoch is None:
            return
        for change in open_payload(envelope, epoch).changes:
            if isinstance(change, BodyChange):
                known = self._deletions.get(change.node, {})
                new = merged_deletes(parse(change.update, BODY).deletes, known)
                self._deletions[change.node] = {**known, **new}


class UpgradedDevice(FormerDevice):
    """A device whose legacy store was upgraded separately from the device it joined.

    No envelope of its space can arrive here, so all its content counts as its own. So
    does that of a device that was split; see `former_device`.
    """

    _author = None

    @cached_property
    def others(self) -> Iterator[tuple[DeviceId, int, bytes]]:
        return iter(())

    def own_entries(self, shard: ShardNumber) -> AllEntries:
        """Return all entries of a shard."""
        return self.entries(shard)

    def read_deletions(self, chains: ChainStore, is_over: IsOver) -> bool:
        """Return False: the bodies' Yjs documents already record all deletions."""
        return False

    def versions(
        self, node: int, held: BodyDocument, chains: ChainStore
    ) -> _Versions | None:
        """Return both devices' texts and their merge base.

        The base has the characters that both know, except those that both deleted.
        """
        document = self.body(node)
        written, present = document.text(), held.text()
        if written == present:
            return None
        if held.clocks().keys().isdisjoint(document.clocks()):
            # This text may have come by a third device, under other ids.
            return _Versions(None, written, present)
        only_here = _beyond(held, document.clocks())
        only_there = _beyond(document, held.clocks())
        gone = {**only_here, **merged_deletes(document.summary.deletes, only_here)}
        before = merged_texts(
            held.text_without(gone),
            held.text_without(only_here),
            document.text_without(only_there),
        )
        return _Versions(before, written, present)


def former_device(
    connection: Connection, identity: Identity, keys: SpaceKeys
) -> FormerDevice:
    """Return the reader of a store that belonged to a member of the same space.

    If a thief has split the device, its changes have got other client ids. Then all its
    content counts as its own.
    """
    query = "SELECT 1 FROM renamed WHERE device = ?"
    was_split = connection.execute(query, (OWN_DEVICE,)).get is not None
    return (UpgradedDevice if was_split else FormerDevice)(connection, identity, keys)


def _units(text: str) -> int:
    """Return the length of a text in the clocks of Yjs."""
    return len(text.encode("utf-16-le")) // 2


def _count_outside(ranges: Deletes, others: Deletes) -> int:
    """Count the Yjs clocks that are in `ranges` but not in `others`."""
    return sum(
        end - first - sum(max(0, min(end, b) - max(first, a)) for a, b in own)
        for client, some in ranges.items()
        for own in [others.get(client, ())]
        for first, end in some
    )


def _is_subsequence(letters: str, text: str) -> bool:
    rest = iter(text)
    return all(each in rest for each in letters)


def _beyond(document: BodyDocument, known: Mapping[int, int]) -> Deletes:
    """Return the clock ranges of `document` that the state vector `known` lacks."""
    return {
        client: [(known.get(client, 0), end)]
        for client, end in document.clocks().items()
        if known.get(client, 0) < end
    }


def carry_some(
    batch: WriteBatch, chains: ChainStore, former: FormerDevice, is_over: IsOver
) -> bool:
    """Stage a batch of a former device's missing changes; return if more are left.

    `former` has read all deletions.
    """
    batch.past.begin(UNDO_REQUEST)  # replayed changes are not offered for undo
    documents = former.documents
    place = bisect_left(documents, read_carried(batch.connection).get(former.device, 0))
    for document in documents[place:]:
        if document < SHARD_COUNT:
            _carry_shard(batch, chains, former, ShardNumber(document))
        elif document >= _FIRST_ENERGY:
            _carry_energy(batch, former, document - _FIRST_ENERGY)
        else:
            _carry_body(batch, chains, former, document - SHARD_COUNT)
        place += 1
        if is_over():
            break
    following = documents[place] if place < len(documents) else ALL_CARRIED
    write_carried(batch.connection, former.device, following)
    return following != ALL_CARRIED


def _carry_energy(batch: WriteBatch, former: FormerDevice, part: int) -> None:
    for key, device, half_life, landmark in former.energy(part):
        number = batch.index.keys.number(key)
        batch.import_energy(number, device, half_life, landmark)


def _carry_shard(
    batch: WriteBatch, chains: ChainStore, former: FormerDevice, shard: ShardNumber
) -> None:
    held = _held(batch, shard)
    missing = _newer(former.own_entries(shard), held)
    if not any(missing.values()):
        return
    secret = batch.keys.shard_secret
    written = shard_content(missing, shard, secret)
    _drop_erased(batch, written, shard_content(held, shard, secret), missing)
    for key in {*written.nodes, *(source for source, _ in written.edges)}:
        if _stays_erased(batch, chains, former, key):
            edges = (edge_prefix(*each) for each in written.edges if each[0] == key)
            prefixes = node_prefix(key), *edges
            for name, entries in missing.items():
                missing[name] = {
                    at: e for at, e in entries.items() if not at.startswith(prefixes)
                }
    if not any(missing.values()):
        return
    there = former.entries(shard)
    whole, changed = (shard_content(e, shard, secret) for e in (there, missing))
    nodes = set(changed.nodes)
    for source, identity in changed.edges:
        prefix = edge_prefix(source, identity)
        if prefix not in held[EDGES]:
            missing[EDGES] |= _below(there[EDGES], prefix)
        edge = fold_edge(source, identity, whole.edges[source, identity])
        nodes |= {source} if edge is None else {source, edge.target}
    stage_entries(batch, shard, missing)
    for key in nodes:
        _bring_node(batch, former, key)


def _drop_erased(
    batch: WriteBatch,
    written: ShardContent,
    held: ShardContent,
    missing: dict[str, dict[str, str]],
) -> None:
    """Remove the entries that are `missing` only because an erasure deleted them."""
    groups = [
        *((NODES, key, node_prefix(key), e) for key, e in written.nodes.items()),
        *((EDGES, at[0], edge_prefix(*at), e) for at, e in written.edges.items()),
    ]
    for name, key, prefix, late in groups:
        if key in held.nodes and (node := batch.node(batch.index.keys.number(key))):
            for suffix in erased_among(node, held.nodes[key], late):
                between = SEPARATOR if name == EDGES and suffix else ""
                del missing[name][prefix + between + suffix]


def _stays_erased(
    batch: WriteBatch, chains: ChainStore, former: FormerDevice, key: NodeKey
) -> bool:
    """Whether a node is erased, and the former device has no text of it to add."""
    number = batch.index.keys.number(key)
    if (node := batch.node(number)) is None or not is_erased(node):
        return False
    held = load_body(batch.connection, number, batch.client_id)
    return former.versions(former.number(key), held, chains) is None


def _bring_node(batch: WriteBatch, former: FormerDevice, key: NodeKey) -> None:
    """Stage all entries of a node if the graph has no such node."""
    if batch.node(batch.index.keys.number(key)) is None:
        shard = shard_of(batch.keys.shard_secret, key)
        entries = _below(former.entries(shard)[NODES], node_prefix(key))
        stage_entries(batch, shard, {NODES: entries, EDGES: {}})


def _carry_body(
    batch: WriteBatch, chains: ChainStore, former: FormerDevice, node: int
) -> None:
    key = former.key(node)
    held = load_body(batch.connection, batch.index.keys.number(key), batch.client_id)
    versions = former.versions(node, held, chains)
    if versions is None:
        return
    _bring_node(batch, former, key)
    number = batch.ensure_number(key)
    try:
        if versions.before is None:
            merged = checked_versions(versions.written, versions.present)
        else:
            merged = checked_merge(versions.before, versions.written, versions.present)
    except InvalidError:  # they are too long together
        merged = MergedText(held.text(), versions.written)
    before, present = batch.node(number), held.text()
    batch.write_text(number, key, lambda _: merged.text)
    if merged.other is not None:
        there = batch.node(number) or made_node(PutNode(key, key), batch.now_ms)
        write_other_version(batch, number, there, merged.other)
    batch.fold_again(number)
    record_conflicts(batch, number, merged._replace(other=None))
    if before is not None:  # the former device had not seen these
        keep_conflicts(batch, number, before, present)


def _count_known(
    written: _Written, chains: ChainStore, device: DeviceId, known: Mapping[int, int]
) -> int:
    """Return how many of the `written` characters the local body has or had.

    `known` is the body's state vector.
    """
    client, mark = written.client, written.mark
    if not mark or is_derived(client) or chains.mark(device, written.sequence) == mark:
        return max(known.get(client, 0) - written.clocks[0], 0)
    return known.get(former_client(mark, client), 0)  # if the device was split


def stage_entries(batch: WriteBatch, shard: ShardNumber, entries: AllEntries) -> None:
    """Stage entries of a shard, and the rows that follow from them."""
    before = _held(batch, shard)
    newer = _newer(entries, before)
    after = {name: {**held, **newer[name]} for name, held in before.items()}
    for name, written in newer.items():
        for key, value in written.items():
            batch.entries[shard][name, key] = value
    batch.shards_to_thaw.add(shard)
    place = shard, batch.keys.shard_secret
    changed = difference(before, after)
    stage_content(batch, shard_content(after, *place), shard_content(changed, *place))


def _held(batch: WriteBatch, shard: ShardNumber) -> dict[str, dict[str, str]]:
    """Return the entries of a shard with those that are staged."""
    held = {name: dict(found) for name, found in batch.held_entries(shard).items()}
    staged: Mapping[EntryKey, str] = batch.entries.get(shard, {})
    for (name, key), value in staged.items():
        held[name][key] = value
    return held


def _newer(entries: AllEntries, held: AllEntries) -> dict[str, dict[str, str]]:
    """Return the entries that a shard with the entries `held` lacks."""
    return {
        name: {
            key: value
            for key, value in written.items()
            if key not in held[name] or is_later(value, held[name][key])
        }
        for name, written in entries.items()
    }


def _below(entries: Mapping[str, str], prefix: str) -> dict[str, str]:
    return {key: value for key, value in entries.items() if key.startswith(prefix)}
