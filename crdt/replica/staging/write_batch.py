"""The unit of work: collects changes in memory, to commit them in one transaction.

A change has two forms. *Entries* go into the Yjs shards and sync, while *rows* go into
the read model. Nodes and edges are addressed by their local row *number*. A *ghost* is
a key that has a number but no node, such as the target of an edge that arrived first.

Rules of this file:

1. A refused command has staged nothing, because callers validate before they stage.
2. Later commands in the batch see what earlier ones staged. Readers of the graph see it
   only after the commit, once `rows.show` has been called.
3. If the commit fails, `rows.undo` removes the new numbers from the index.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field
from typing import Final

import apsw
import msgspec

from crdt.envelope_log.authorship import Beginning
from crdt.envelopes.payload import BodyChange, Change, ShardChange, energy_change
from crdt.graph import digest, energy
from crdt.graph.branch_deletions import has_branch_entry
from crdt.graph.events import Event, with_origin
from crdt.graph.handovers import Handovers, generation_entry
from crdt.graph.origin import as_unused, became, is_erased, is_marked, is_unused
from crdt.graph.records import UNLISTED, Edge, Node
from crdt.graph.schema import (
    SEPARATOR,
    Entries,
    body_stamp,
    created_entries,
    edge_changes,
    edge_prefix,
    edge_restamp,
    fold_node,
    new_edge_value,
    next_version,
    node_changes,
    node_prefix,
)
from crdt.graph.shard_content import AllEntries, shard_content
from crdt.graph.withholding import WithheldFields
from crdt.ids import DeviceId, NodeKey, ShardNumber, shard_of
from crdt.index.graph_index import GHOST, GraphIndex
from crdt.keys.space_keys import SpaceKeys
from crdt.read_model.node_lists import has_changes_between
from crdt.read_model.origins import is_changed_here
from crdt.read_model.past.node_past import UNDO_REQUEST
from crdt.read_model.rows import read_edge, read_node
from crdt.read_model.streams import record_point
from crdt.read_model.text_search.text_index import has_same_properties
from crdt.replica.staging.awaited_nodes import AwaitedNodes
from crdt.replica.staging.joined_texts import JoinedText
from crdt.replica.staging.mass_deletions import Deletion
from crdt.replica.staging.mixtures import Mixtures
from crdt.replica.staging.staged_counts import StagedCounts
from crdt.replica.staging.staged_past import StagedPast
from crdt.replica.staging.staged_rows import StagedEnergy, StagedRows
from crdt.store.bodies import Bodies, body_hash, load_body
from crdt.store.change_feed import FeedStamps, may_leave_scope
from crdt.store.devices import OWN_DEVICE
from crdt.store.early_changes import (
    EarlyEdges,
    entries_under,
    override_early_edge,
    override_early_node,
)
from crdt.store.editors import claim_editors
from crdt.store.entry_masks import EntryKey
from crdt.store.journal import TotalsChange
from crdt.store.shards import Shards
from crdt.store.sources.given_items import HANDED_OVER, forget_given
from crdt.store.text_versions import TextVersions, forget_versions
from crdt.store.unchecked_trees import note_unchecked
from crdt.store.withheld_trash import (
    delete_withheld_text,
    read_withheld_fields,
    read_withheld_text,
    write_text_hash,
    write_withheld_fields,
    write_withheld_text,
)
from crdt.yjs.derived_clients import first_update
from crdt.yjs.profile import EDGES, NODES
from crdt.yjs.versions import VersionKind

PIECE_CHARACTERS: Final = 256 * 1024
"""Longer entries are split over several updates, so that each fits into an envelope."""
EDIT_MS = 60_000
"""Typed edits of a body within this interval count as one change of its node."""
_TURN_MS = 1_000
"""Minimum interval between updates of a node's time of change while people type."""
type ChangeOrigin = tuple[int, int]
"""(local number of a device, sequence of its envelope).

This device has the number 0, and its sequence is 0 until the envelope is sealed.
"""


@dataclass(slots=True, eq=False)
class WriteBatch:
    """The staged changes of local commands, or of other devices' envelopes."""

    connection: apsw.Connection
    index: GraphIndex
    keys: SpaceKeys
    device: DeviceId
    client_id: int
    bodies: Bodies
    now_ms: int
    author: int
    """The local number of the device that made the changes."""
    totals_change: TotalsChange = field(default_factory=TotalsChange)
    events: list[Event] = field(default_factory=list)
    changes: list[Change] = field(default_factory=list)
    """Changes for the journal that are not in `entries`."""
    edits: list[BodyChange] = field(default_factory=list)
    """Changes of bodies by any device, for live editors."""
    entries: defaultdict[ShardNumber, dict[EntryKey, str]] = field(
        default_factory=lambda: defaultdict(dict)
    )
    shards_to_thaw: set[ShardNumber] = field(default_factory=set)
    """Shards that must be loaded, because they may already have some of the entries."""
    rows: StagedRows = field(default_factory=StagedRows)
    early: EarlyEdges = field(kw_only=True)
    shards: Shards = field(kw_only=True)
    created: list[ShardChange] = field(default_factory=list)
    """Updates that were already added to the shards, and still go into the journal."""
    awaited: AwaitedNodes = field(kw_only=True)
    versions: TextVersions = field(kw_only=True)
    mixtures: Mixtures = field(kw_only=True)
    is_delayed: bool = True
    """Whether the envelope that is being staged had to wait for a connection."""
    origin: ChangeOrigin | None = None
    """The envelope that is being staged; None while no other device reads the graph."""
    origins: dict[int, ChangeOrigin] = field(default_factory=dict)
    """The envelope with the last change of each node, by number."""
    skips_envelope: bool = False
    """Whether this batch leaves a gap in the chain; see `Outbox.skip_envelope`."""
    skipped: Sequence[Beginning] = ()
    """What is recorded as the content of the skipped envelope."""
    _has_bodies: bool | None = None
    """Whether any node has a body; None if not known yet."""
    _last_read: tuple[int, Node | None] = 0, None
    """A command asks for its node several times, and rows change only at the end."""
    deletions: list[Deletion] = field(default_factory=list)
    """The nodes that the batch moves to the trash, or marks there as not deleted."""
    joined: list[JoinedText] = field(default_factory=list)
    """Texts in which a merge ran words or lines together that must be separated."""
    joined_characters: int = 0
    """The total length of the texts in `joined`."""
    unchecked: set[NodeKey] = field(default_factory=set)
    """Nodes whose position in a tree must be checked after the merged changes."""
    refills: dict[int, NodeKey] = field(default_factory=dict)
    """Withheld nodes that were restored, and whose bodies still lack their texts."""
    counts: StagedCounts = field(init=False)
    energy: StagedEnergy = field(init=False)
    past: StagedPast = field(init=False)

    def __post_init__(self) -> None:
        graph = self.connection, self.index, self.rows
        self.counts = StagedCounts(
            *graph, self.awaited, self.keys.digest_key, self.totals_change
        )
        self.energy = StagedEnergy(*graph, self.device, self.now_ms)
        self.past = StagedPast(self.connection, self.index, self.author, self.now_ms)

    @property
    def has_others(self) -> bool:
        """Whether other devices read the graph."""
        return self.origin is not None

    @property
    def handovers(self) -> Handovers:
        """The record of which nodes replaced others, including the staged changes."""
        return Handovers(
            self.node_entries,
            lambda key: self.node(self.index.keys.number(key)),
        )

    def set_event_origin(self, first: int, origin: str) -> None:
        """Set the device that caused the events from index `first` on."""
        self.events[first:] = [
            with_origin(event, origin) for event in self.events[first:]
        ]

    def node(self, number: int) -> Node | None:
        """Return a node with staged changes; None for 0, or a key without a node."""
        if number in self.rows.nodes:
            return self.rows.nodes[number]
        if self.index.states[number] == GHOST:
            return None
        if self._last_read[0] != number:
            self._last_read = number, read_node(self.connection, number)
        return self._last_read[1]

    def heir(self, node: Node) -> int:
        """Return the number of a deleted node's visible successor, or 0.

        The successor is found by following the node's renames and merges.
        """
        passed = set[NodeKey]()
        present: Node | None = node
        while present and (key := became(present)) and key not in passed:
            passed.add(key)
            number = self.index.keys.number(key)
            if self.is_visible(number):
                return number
            present = self.node(number)
        return 0

    def has_body(self, number: int) -> bool:
        """Whether a node has a text, with the changes of the batch."""
        if number in self.rows.bodies:
            return bool(self.rows.bodies[number])
        if self._has_bodies is None:
            query = "SELECT EXISTS (SELECT 1 FROM body)"
            self._has_bodies = self.connection.execute(query).fetchall() == [(1,)]
        return self._has_bodies and bool(body_hash(self.connection, number))

    def text(self, number: int) -> str:
        """Return the text of a node, with the changes of the batch."""
        return self.bodies.text(number) if self.has_body(number) else ""

    def withheld_text(self, number: int) -> str | None:
        """Return this device's copy of a text, if that is withheld from the body."""
        if self.is_visible(number) and number not in self.refills:
            return None
        return read_withheld_text(self.connection, number)

    def has_more(self, number: int) -> bool:
        """Whether a body or energy has arrived for a node that does not exist yet."""
        return self.has_body(number) or self.energy.has_any(number)

    def written(self, number: int) -> int:
        """Return how many characters were ever written into the body of a node."""
        return sum(load_body(self.connection, number, 1).clocks().values())

    def is_visible(self, number: int) -> bool:
        """Whether a node is visible, with the changes of the batch."""
        return self.rows.is_visible(self.index, number)

    def edge(self, number: int) -> Edge | None:
        """Return an edge with the changes of the batch, None for 0."""
        if number in self.rows.edges:
            return self.rows.edges[number]
        return read_edge(self.connection, self.index, number) if number else None

    def ensure_number(self, key: NodeKey) -> int:
        """Return the row number of a key; an unknown key gets a row without a node."""
        number = self.index.keys.number(key)
        if number == 0:
            number = self.index.add_node(key)
            self.rows.nodes[number] = None
            self.rows.new_nodes.append(number)
        return number

    def ensure_numbers(
        self, keys: Iterable[NodeKey], *, is_by_shard: bool = False
    ) -> dict[str, int]:
        """Return the row numbers of keys; unknown keys get rows without nodes.

        With `is_by_shard`, new rows are numbered in the order of their shards.
        """
        wanted = dict.fromkeys(keys)
        numbers = self.index.keys.find_all(wanted)
        unknown = [key for key in wanted if key not in numbers]
        if is_by_shard:
            unknown.sort(key=lambda key: shard_of(self.keys.shard_secret, key))
        numbers.update(zip(unknown, self.add_ghosts(unknown), strict=True))
        return numbers

    def add_ghosts(self, unknown: Sequence[NodeKey]) -> range:
        """Add rows without nodes for distinct unknown keys; return their numbers."""
        new = self.index.add_nodes(unknown)
        self.rows.nodes.update(dict.fromkeys(new))
        self.rows.new_nodes += new
        return new

    def ensure_edge_type(self, name: str) -> int:
        """Return the number of an edge type; give an unknown one a new number."""
        number = self.index.edge_type_number(name)
        if number is None:
            number = self.index.add_edge_type(name)
            self.rows.new_types.append((number, name))
        return number

    def create_node(self, node: Node) -> int:
        """Stage a node that does not exist here yet; return its number."""
        number = self.index.keys.number(node.key)
        shard = self._shard(node.key)
        prefix = node_prefix(node.key)
        entries = created_entries(node, self.client_id)
        if number:
            # The key is a ghost, so remote changes to it may have arrived already.
            self.shards_to_thaw.add(shard)
            held = self._present_entries(shard, NODES, prefix)
            if held:
                node, entries = override_early_node(node, held, entries)
            node = msgspec.structs.replace(node, has_body=self.has_body(number))
        else:
            number = self.ensure_number(node.key)
        staged = self.entries[shard]
        for suffix, value in entries.items():
            staged[NODES, prefix + suffix] = value
        self.set_node(number, None, node)
        return number

    def change_node(self, number: int, before: Node, after: Node) -> None:
        """Stage a local change of a node: both its entries and its row."""
        if before.deleted_ms is not None and after.deleted_ms is None:
            # A restore means that the node is wanted in addition to its successor.
            forget_given(self.connection, HANDED_OVER, after.key)
            if (
                became(before)
                and (use := self.handovers.next_use(after.key)).generation
            ):
                self.write_entries(after.key, generation_entry(after, use.generation))
        written, known = 0, self.as_in_shard(number, before, after)
        if after.deleted_ms is not None:
            written = self.written(number) + len(self.index.edges.outgoing(number))
            if self.has_others and not is_unused(after):
                # Write the "used" state explicitly, so that this deletion wins if
                # another device sets the node aside concurrently.
                known = msgspec.structs.replace(
                    before, metadata=as_unused(before.metadata)
                )
        self.write_entries(after.key, node_changes(known, after, written))
        if self.has_others:
            self.versions.add_fields(number, before, after)
        self.set_node(number, before, after)

    def as_in_shard(self, number: int, before: Node, after: Node) -> Node:
        """Return the node from which the entries of a local change are computed.

        If the change restores a withheld node, that is the blank one. Its text is then
        written by `refill`, unless the batch gives it another. Its tags return at once.
        """
        store = self.connection
        copy = before.deleted_ms is not None and read_withheld_fields(store, number)
        if not copy:
            return before
        if after.deleted_ms is not None:
            write_withheld_fields(store, number, WithheldFields.of(after, copy.tags))
            return before
        write_withheld_fields(store, number, None)
        self.refills[number] = after.key
        for edge in copy.tags:
            self._restore_edge(edge, (number, self.ensure_number(edge.target)))
        return fold_node(after.key, self.node_entries(after.key)) or before

    def _restore_edge(self, edge: Edge, ends: tuple[int, int]) -> None:
        number = self.index.find_edge(ends[0], edge.type, ends[1])
        before = self.edge(number)
        if before is None:
            self.create_edge(edge, ends)
        elif before.is_deleted:
            version = next_version(before.version)
            after = msgspec.structs.replace(before, is_deleted=False, version=version)
            self.change_edge(number, before, after)

    def refill(self) -> None:
        """Write the texts of the withheld nodes that were restored."""
        for number, key in [*self.refills.items()]:
            self.write_text(number, key, lambda text: text)

    def empty_withheld_body(self, number: int, key: NodeKey) -> None:
        """Delete all characters of a body, for which a withheld text stands in."""
        text = self.text(number)
        if text:
            document = self.bodies.load(number)
            self.changes.append(BodyChange(key, document.replace("")))
            self.bodies.save(number, document)
            write_text_hash(self.connection, number, text)

    def note_edit(
        self, number: int, *, is_typed: bool = False, saved_ms: int = 0
    ) -> None:
        """Update a node's modification time and version because its body was edited.

        Each update costs an entry, so it is throttled to one per minute while the user
        types. It happens sooner if another device is recorded as the last author, or if
        a list by time would show another node first.
        """
        before = self.node(number)
        if before is None or (age_ms := self.now_ms - before.updated_ms) <= 0:
            return
        if is_typed and age_ms < _TURN_MS:
            return
        if (
            is_typed
            and age_ms < EDIT_MS
            and is_changed_here(self.connection, number)
            and not has_changes_between(self.connection, before.updated_ms, self.now_ms)
        ):
            return
        version = next_version(before.version)
        after = msgspec.structs.replace(
            before,
            updated_ms=self.now_ms,
            version=version,
            has_body=self.has_body(number),  # `before` may predate the edit
        )
        self.write_entries(after.key, body_stamp(after, self.device, saved_ms))
        self.set_node(number, before, after)

    def write_entries(self, key: NodeKey, entries: Entries) -> None:
        """Stage entries of a node; its shard may already have some of them."""
        shard = self._shard(key)
        self.shards_to_thaw.add(shard)
        staged = self.entries[shard]
        for suffix, value in entries.items():
            staged[NODES, node_prefix(key) + suffix] = value

    def set_node(self, number: int, before: Node | None, after: Node) -> None:
        """Stage the row of a node, and update digest, counts and events."""
        is_new = self.rows.nodes.get(number, after) is None
        if after.key in UNLISTED:
            self.rows.nodes[number] = after
            self._note_change(number)
            self.energy.change_node(number, before, after, is_new=is_new)
            self.counts.count_node(number, before, after)
            self.events.append(Event(UNLISTED[after.key], ""))
            return
        was_visible = before is not None and before.deleted_ms is None
        is_visible = after.deleted_ms is None
        if before is None or before.label != after.label or was_visible != is_visible:
            self.rows.texts.add(number)
            self.rows.properties.add(number)
        elif not has_same_properties(before, after):
            self.rows.properties.add(number)
        if before is not None and may_leave_scope(before, after):
            self.rows.rescoped.setdefault(number, before)
        self.past.note_node(number, before, after)
        self.rows.nodes[number] = after
        self.rows.authors[number] = self.past.device
        self._note_change(number)
        self.energy.change_node(number, before, after, is_new=is_new)
        self.counts.count_node(number, before, after)
        is_hidden = before and is_marked(after) and not is_marked(before)
        is_hidden = is_hidden and not is_erased(after)  # it was in the trash already
        if after.deleted_ms is not None and (was_visible or is_hidden):
            time_ms = after.updated_ms if is_marked(after) else after.deleted_ms
            self.deletions.append(Deletion(time_ms, after.key))
        kind = "node.changed" if is_visible else "node.deleted"
        self.events.append(Event(kind, after.key))

    def set_new_node(self, number: int, node: Node) -> None:
        """Stage the row of a new node, whose body may have arrived before it."""
        has_body = self.has_body(number)
        self.set_node(number, None, msgspec.structs.replace(node, has_body=has_body))

    def fold_again(self, number: int) -> None:
        """Recompute a deleted node from its entries, as a body edit may restore it."""
        before = self.node(number)
        if before is None or before.deleted_ms is None:
            return
        shard = self._shard(before.key)
        held = self._present_entries(shard, NODES, node_prefix(before.key))

        def edges() -> Counter[NodeKey]:
            place = self.held_entries(shard), shard, self.keys.shard_secret
            return shard_content(*place).edge_counts()

        after = fold_node(before.key, held, lambda: self.written(number), edges)
        if after is not None and after.deleted_ms != before.deleted_ms:
            after = msgspec.structs.replace(after, has_body=before.has_body)
            self.set_node(number, before, after)
            if has_branch_entry(held):
                self.unchecked.add(after.key)

    def make_ghost(self, number: int, before: Node) -> None:
        """Clear a node's row except for its key, and report the node as deleted."""
        self.rows.rescoped.setdefault(number, before)
        self.past.note_node(number, before, None)
        self.rows.nodes[number] = None
        self._note_change(number)
        self.energy.make_ghost(number, before)
        self.rows.texts.add(number)
        self.counts.count_node(number, before, None)
        self.events.append(Event("node.deleted", before.key))

    def create_edge(self, edge: Edge, ends: tuple[int, int]) -> int:
        """Stage an edge that does not exist here yet; return its number.

        `ends` are the numbers of its two nodes.
        """
        shard = self._shard(edge.source)
        prefix = edge_prefix(edge.source, edge.id)
        entries = {"": new_edge_value(edge)}
        if edge.version != 1:
            entries |= edge_restamp(edge)
        if edge.id in self.early:
            self.shards_to_thaw.add(shard)
            held = self._present_entries(shard, EDGES, prefix + SEPARATOR)
            edge, entries = override_early_edge(edge, held, entries, self.now_ms)
        staged = self.entries[shard]
        for suffix, value in entries.items():
            staged[EDGES, f"{prefix}{SEPARATOR}{suffix}" if suffix else prefix] = value
        return self.add_edge(edge, ends)

    def add_edge(self, edge: Edge, ends: tuple[int, int]) -> int:
        """Stage a new row for an edge; return its number.

        `ends` are the numbers of its two nodes.
        """
        number = self.index.edges.add(*ends, self.ensure_edge_type(edge.type))
        self.rows.new_edges.append(number)
        self.early.discard(edge.id)
        self.set_edge(number, None, edge)
        return number

    def change_edge(self, number: int, before: Edge, after: Edge) -> None:
        """Stage a local change of an edge: both its entries and its row."""
        changes = edge_changes(before, after, self.now_ms)
        if before.is_deleted:
            # Write the base entry again, because another device may have deleted it.
            prefix = edge_prefix(after.source, after.id)
            shard, base = self._shard(after.source), {"": new_edge_value(after)}
            held = self._present_entries(shard, EDGES, prefix)
            if held and "" not in held:  # the row lacks the overlays that came since
                overlays = self.edge_entries(after)
                after, changes = override_early_edge(after, overlays, base, self.now_ms)
                del changes[""]
            self.entries[shard][EDGES, prefix] = base[""]
        self._write_edge_entries(after, changes)
        self.set_edge(number, before, after)

    def set_edge(self, number: int, before: Edge | None, after: Edge) -> None:
        """Stage the row of an edge, and update digest, counts and events."""
        self.rows.edges[number] = after
        self.rows.changed_edges.add(number)
        ends = self.index.edges.sources[number], self.index.edges.targets[number]
        self.past.note_edge(ends[0], before, after)
        if self.is_visible(ends[0]) and self.is_visible(ends[1]):
            if before is not None and not before.is_deleted:
                self.counts.count_edge(before, -1)
            if not after.is_deleted:
                self.counts.count_edge(after, 1)
        else:
            self.awaited.forget(ends)
        self.events.append(
            Event(
                "edge.deleted" if after.is_deleted else "edge.changed",
                after.id,
                after.source,
                after.target,
                after.type,
            )
        )

    def set_body(
        self,
        number: int,
        text: str,
        hashes: tuple[bytes, bytes],
        edits: Sequence[BodyChange],
    ) -> None:
        """Stage the new text of a body after `edits`.

        `hashes` are the SHA-256 of the text before and after, empty for no text.
        """
        self.edits += edits
        self.rows.bodies[number] = text
        self.rows.texts.add(number)
        node = self.rows.nodes.get(number) or self.node(number)
        if node is None:
            return
        if node.deleted_ms is None:
            before, after = (
                digest.body_element(self.keys.digest_key, node.key, value)
                if value
                else 0
                for value in hashes
            )
            self.totals_change.removed += before
            self.totals_change.added += after
            self.events.append(Event("node.changed", node.key))
        self.rows.nodes[number] = msgspec.structs.replace(node, has_body=bool(text))
        self._note_change(number)

    def write_text(
        self, number: int, key: NodeKey, changed: Callable[[str], str]
    ) -> bool:
        """Replace the whole body of a node; return whether the text changed.

        `changed` maps the present text to the new one.
        """
        withheld = self.withheld_text(number)
        if self.refills.pop(number, None):
            delete_withheld_text(self.connection, number)
        elif withheld is not None:
            write_withheld_text(self.connection, number, text := changed(withheld))
            return text != withheld
        if not self.bodies.has(number):
            return self._write_first_text(number, key, changed(""))
        document = self.bodies.load(number)
        before = document.text() if withheld is None else withheld
        text = changed(before)
        if before == text == document.text():
            return False
        is_interim = self.past.request == UNDO_REQUEST and self.mixtures.holds(
            number, before
        )
        if before != text and not is_interim:
            self.past.note_text(number, before, is_typed=False)
        if self.has_others:
            update = document.put(text, key)
            document.editors.claim(document.writers, OWN_DEVICE)
            self.versions.add_own(number, VersionKind.WHOLE, update)
        else:
            update = document.replace(text)
            forget_versions(self.connection, number)  # they would lack this edit
        hashes = self.bodies.save(number, document)
        self._note_text(number, text, hashes, BodyChange(key, update))
        return True

    def _write_first_text(self, number: int, key: NodeKey, text: str) -> bool:
        """Stage a node's first body without loading Yjs; False if `text` is empty."""
        if not text:
            return False
        self.past.note_text(number, "", is_typed=False)
        author = key if self.has_others else self.client_id
        client, update = first_update(text, author)
        if self.has_others:
            claim_editors(self.connection, (client,), OWN_DEVICE)
        hashes = self.bodies.begin(number, text, update)
        self._note_text(number, text, hashes, BodyChange(key, update))
        return True

    def _note_text(
        self, number: int, text: str, hashes: tuple[bytes, bytes], edit: BodyChange
    ) -> None:
        """Stage a text that this device wrote as a whole."""
        self.changes.append(edit)
        self.set_body(number, text, hashes, (edit,))

    def pulse(self, number: int, node: Node, amount: float) -> None:
        """Stage energy that the user adds to a node on this device."""
        half_life, landmark = self.energy.pulse(number, node, amount)
        spent = ((node.key, landmark),)
        self.changes.append(energy_change(self.device, half_life, spent))
        atp = energy.atp_of(self.rows.landmarks[number], self.now_ms)
        record_point(self.connection, number, self.now_ms, atp, "pulse")
        self.events.append(Event("pulse", node.key))

    def import_energy(
        self, number: int, device: DeviceId, half_life: int, landmark: float
    ) -> bool:
        """Stage an imported energy accumulator, if it is new and its time is plausible.

        Returns whether it was staged.
        """
        node = self.node(number)
        if node is None or not energy.is_possible(landmark, self.now_ms, half_life):
            return False
        if landmark <= self.energy.holds(number, device, half_life):
            return False
        if self.energy.merge(number, node, (device, half_life, landmark), OWN_DEVICE):
            spent = ((node.key, landmark),)
            self.changes.append(energy_change(device, half_life, spent))
            return True
        return False

    def write_rows(self, first_event: int, *, defers_indexing: bool = False) -> None:
        """Write the staged rows of the read model, in the caller's transaction.

        `first_event` is the number that the first event of the batch gets.
        """
        self.energy.refresh_networks()
        self.past.write()
        if self.unchecked:
            note_unchecked(self.connection, self.unchecked)
        self.rows.write(
            self.connection,
            self.index,
            FeedStamps.of(self.events, first_event, self.now_ms),
            defers_indexing=defers_indexing,
        )

    def _note_change(self, number: int) -> None:
        self.rows.changed_nodes.add(number)
        if self.origin is not None:
            self.origins[number] = self.origin

    def held_entries(self, shard: ShardNumber) -> AllEntries:
        return self.shards.thaw(shard).entries()

    def node_entries(self, key: NodeKey) -> Entries:
        """Return the entries of a node, with the changes of the batch."""
        return self._present_entries(self._shard(key), NODES, node_prefix(key))

    def edge_entries(self, edge: Edge) -> Entries:
        """Return the entries that override an edge's base, including staged ones."""
        prefix = edge_prefix(edge.source, edge.id) + SEPARATOR
        return self._present_entries(self._shard(edge.source), EDGES, prefix)

    def _present_entries(self, shard: ShardNumber, name: str, prefix: str) -> Entries:
        """Return the entries under a prefix: the shard's and the staged ones."""
        staged = {
            key: value
            for (map_name, key), value in self.entries[shard].items()
            if map_name == name
        }
        return entries_under({**self.held_entries(shard)[name], **staged}, prefix)

    def _write_edge_entries(self, edge: Edge, entries: Entries) -> None:
        """Stage entries of an edge; its shard may already have some of them."""
        shard = self._shard(edge.source)
        self.shards_to_thaw.add(shard)
        prefix = edge_prefix(edge.source, edge.id)
        for suffix, value in entries.items():
            self.entries[shard][EDGES, f"{prefix}\x1f{suffix}"] = value

    def _shard(self, key: NodeKey) -> ShardNumber:
        return shard_of(self.keys.shard_secret, key)
