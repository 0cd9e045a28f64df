"""Assigns new client ids to the changes of a device that signed several histories.

Such a device (equivocation) used the same ids for different changes. Each honest device
merged one history and built on it. When a statement splits the device, all others
rename their copies of its changes. Rules of this file:

1. Each envelope's changes get a client id derived from the envelope's hash. So the id
   is the same everywhere, and differs between histories.
2. Stored envelopes of any device can refer to the former ids, so they are deleted. This
   device also skips an envelope, which forces others to fetch a checkpoint.
3. Content-derived ids stay, unless they depend on a renamed element. Their changes also
   count as this device's, so that it may still build on them.
4. The renaming is one transaction. If the store was closed first, it runs at startup.
5. Each further statement that removes or splits the device repeats this, as its removal
   can become void, and it can then fork again.
"""

import hashlib
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from typing import Final

import apsw

from crdt.envelope_log.authorship import NO_DOCUMENT, Beginning, body_document
from crdt.envelope_log.chains import ChainStore
from crdt.graph.shard_content import shard_content
from crdt.ids import FIRST_FORMER_CLIENT, SHARD_COUNT, DeviceId, ShardNumber
from crdt.keys.identity import Identity
from crdt.replica.graph_writer import GraphWriter
from crdt.replica.merge import difference, stage_content
from crdt.replica.staging.write_batch import WriteBatch
from crdt.roster.roster import Roster
from crdt.store.bodies import load_body, save_body
from crdt.store.devices import OWN_DEVICE, UNKNOWN_DEVICE
from crdt.store.text_versions import forget_versions
from crdt.yjs.derived_clients import is_derived
from crdt.yjs.document import BodyDocument, merge
from crdt.yjs.profile import BODY, SHARD
from crdt.yjs.renaming import Names, rename, with_derived
from crdt.yjs.update import parse

_CLIENT_LABEL: Final = b"fractality/1 client id of a history\0"
_RENAME_AUTHORSHIP: Final = (
    "UPDATE OR IGNORE authorship SET client = ? WHERE client = ? AND document = ?"
)
_RENAME_AUTHORS: Final = (
    "UPDATE OR IGNORE derived_client SET client = ? WHERE client = ?"
)


class Histories:
    """Assigns new client ids to the changes of forked devices, in one store."""

    def __init__(
        self,
        connection: apsw.Connection,
        identity: Identity,
        writer: GraphWriter,
        chains: ChainStore,
    ) -> None:
        self._connection = connection
        self._own_device = identity.device
        self._writer = writer
        self._chains = chains
        self._renamed: dict[int, int] = dict(
            connection.execute("SELECT device, count FROM renamed")
        )
        """By device number, how many statements about the device were applied."""

    def unsplit(self, roster: Roster) -> Sequence[DeviceId]:
        """Return removed, forked devices whose changes still need new client ids."""
        members = (roster.member(device) for device in self._chains.disputed)
        return [
            member.device
            for member in members
            if member is not None and member.is_removed and not member.is_split
        ]

    def rename(self, roster: Roster, now_ms: int) -> bool:
        """Give forked devices' changes new client ids, if new statements require it.

        Returns whether there were any.
        """
        own = roster.member(self._own_device)
        due = {
            number: member.renamings
            for device, member in roster.members.items()
            if member.is_split
            and self._renamed.get(number := self._chains.number(device), 0)
            < member.renamings
        }
        if not due or own is None or own.is_removed:
            return False
        self._writer.seal()
        self._writer.freeze()
        documents = self._names(due)
        # Without changes, envelopes of others may still name their chains as known.
        is_known = any(self._chains.device(each) in self._chains.heads for each in due)
        with self._writer.batch(OWN_DEVICE, now_ms) as batch:
            batch.past.device = UNKNOWN_DEVICE  # no person did it, nor can undo it
            if documents or is_known:
                self._chains.delete_envelopes()
                batch.skips_envelope = own.may_write
            for document, names in documents.items():
                if document == NO_DOCUMENT:
                    continue
                if document < SHARD_COUNT:
                    self._rename_shard(batch, ShardNumber(document), names)
                else:
                    self._rename_body(batch, document - SHARD_COUNT, names)
            batch.skipped = self._derived(due)
            self._chains.note_renamed(due, self._writer.totals.chain_sequence + 1)
        self._renamed |= due
        self._chains.committed({})
        key = self._writer.index.keys.key
        bodies = (each - SHARD_COUNT for each in documents if each >= SHARD_COUNT)
        self._writer.report(renamed=map(key, bodies))
        return True

    def _names(self, devices: Iterable[int]) -> Mapping[int, Names]:
        """Return the client id mapping for each document that these devices changed.

        `NO_DOCUMENT` is included if they have envelopes with only energy.
        """
        found = defaultdict[int, defaultdict[int, list[tuple[int, int]]]](
            lambda: defaultdict(list)
        )
        for device in devices:
            for document, client, clock, mark in self._connection.execute(
                "SELECT document, client, clock, mark FROM authorship"
                " WHERE device = ? ORDER BY sequence",
                (device,),
            ):
                if is_derived(client):
                    continue
                beginnings = found[document][client]
                if not beginnings or beginnings[-1][0] < clock:
                    beginnings.append((clock, former_client(mark, client)))
        return found

    def _derived(self, devices: Iterable[int]) -> Sequence[Beginning]:
        """Return these devices' changes that keep their content-derived ids."""
        return [
            (document, client, 0)
            for device in devices
            for document, client in self._connection.execute(
                "SELECT document, client FROM authorship WHERE device = ?", (device,)
            )
            if is_derived(client)
        ]

    def _rename_shard(
        self, batch: WriteBatch, number: ShardNumber, names: Names
    ) -> None:
        """Change client ids in a shard, and stage the affected rows."""
        shards = self._writer.shards
        if shards.is_empty(number):
            return
        before = shards.thaw(number).entries()
        updates = merge(list(shards.updates(number)))
        shards.replace(number, merge(rename(updates, SHARD, names)))
        after = shards.thaw(number).entries()
        # Client ids order concurrent entries, so a deleted entry may now win. A device
        # that may write then sets the lost value again.
        for name, entries in before.items() if batch.skips_envelope else ():
            for key in entries.keys() - after[name].keys():
                after[name][key] = entries[key]
                batch.entries[number][name, key] = entries[key]
                batch.shards_to_thaw.add(number)
        place = number, batch.keys.shard_secret
        changed = difference(before, after)
        stage_content(
            batch, shard_content(after, *place), shard_content(changed, *place)
        )

    def _rename_body(self, batch: WriteBatch, node: int, names: Names) -> None:
        """Change client ids in a body, which may reorder its text."""
        before = load_body(self._connection, node, self._writer.client_id)
        if not before.clocks():
            return
        snapshot = before.snapshot()
        names = with_derived(names, parse(snapshot, BODY).items)
        for client, beginnings in names.items():
            if is_derived(client):
                place = beginnings[0][1], client, body_document(node)
                self._connection.execute(_RENAME_AUTHORSHIP, place)
                self._connection.execute(_RENAME_AUTHORS, place[:2])
        updates = merge(rename(snapshot, BODY, names))
        after = BodyDocument(self._writer.client_id, [updates])
        forget_versions(self._connection, node)  # they have the former ids
        hashes = save_body(self._connection, node, after)
        batch.set_body(node, after.text(), hashes, ())


def former_client(envelope: bytes, client: int) -> int:
    """Return the new client id for a client's changes in a forked device's envelope.

    `envelope` is the envelope's hash prefix.
    """
    digest = hashlib.sha256(_CLIENT_LABEL + envelope + client.to_bytes(8)).digest()
    return FIRST_FORMER_CLIENT + int.from_bytes(digest[:6])
