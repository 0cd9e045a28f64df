"""Imports a whole source, applying its changes since the last import.

Rules of this file:
1. A thread reads the file and generates steps, which the owner thread executes. So a
   large source needs little memory.
2. An item counts as gone only after the whole source was read. If most items are gone,
   the person is asked first.
3. A trial (dry run) executes the same steps and changes nothing.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from typing import Final

import msgspec
from msgspec.structs import replace

from crdt.errors import ConflictError, RefusedError
from crdt.graph.commands import (
    DropItem,
    MoveItem,
    PutEdge,
    SourceCommand,
    TakeItem,
)
from crdt.graph.records import DEFAULT_EDGE_TYPE
from crdt.ids import NodeKey
from crdt.index.graph_index import VISIBLE
from crdt.read_model.graph_view import body_text, visible_node
from crdt.read_model.past.node_past import UNDO_REQUEST
from crdt.replica.commands.outcome import Outcome
from crdt.replica.replica import Replica
from crdt.store.sources.given_items import (
    ReadSource,
    given_contents,
    given_names,
    read_source_at,
    write_read_source,
)
from daemon.formats.fitting import EdgeCommand
from daemon.formats.ignore_rules import not_ignored
from daemon.formats.markdown.attachments import FILE_TYPE, attachment_key, told_by
from daemon.formats.markdown.notes import SUFFIX, is_note, key_of
from daemon.formats.records import (
    Imported,
    KnownNotes,
    RecordFailure,
)
from daemon.notes.foreign_files import is_helper
from daemon.notes.imports.exported_nodes import ExportedNodes
from daemon.notes.imports.importing import (
    ImportProgress,
    ImportStep,
    ItemEffect,
    ItemRefusal,
    Meanwhile,
    PassedOverError,
    UnclearSourceError,
    Vanished,
)
from daemon.notes.imports.items import effect_of, taking
from daemon.notes.imports.likeness import Sample, identify
from daemon.notes.imports.naming import is_copy_of, source_name
from daemon.notes.imports.parts import Part, ReadItem, WholeDigest, parts
from daemon.notes.imports.renames import renamed
from daemon.notes.imports.source_keys import SourceIdentity, SourceKeys
from daemon.notes.imports.source_links import SourceLinks
from daemon.notes.imports.tables import SAMPLE, ReadTable, is_other_table, other_table
from daemon.notes.imports.unnamed_items import recognised
from daemon.notes.imports.vanishing import IN_IMPORTS
from daemon.notes.links.linker import GetLinker, Linker
from daemon.notes.links.placeholders import needed_again, unneeded
from fractality_client.messages import Message

_RULES: Final = 7
"""The version of the parsing rules. Raising it causes all files to be read again."""
_GROUP: Final = 1_000
"""The number of items per batch; the first batch identifies the source."""
_FIRST_GROUP: Final = 100
"""The size of the first batch in an empty graph, which has no source to match. Writing
thus starts early.
"""
_FOLDER_GROUP: Final = 500
"""The batch size for a notes folder, whose source is known. Other writes wait less."""
_GROUP_CHARACTERS: Final = 16_000_000
"""The most characters of text in one batch."""
_MOST_HELD: Final = 64_000_000
"""The most characters of new items that are held back for rename detection."""
_MOST_UNREAD: Final = 100_000
"""With this many read errors, no item counts as deleted."""


class ReadingOptions(msgspec.Struct, frozen=True):
    """The input and options of an import."""

    file_name: str
    """The name of the folder or file."""
    place: str = ""
    """The input's path on this device, by which a repeated import is recognised."""
    source: str = ""
    """The name of the source, if the person specifies one."""
    digest: str = ""
    """A fingerprint that changes whenever the input does."""
    is_trial: bool = False
    may_delete: bool = False
    """Whether missing items are deleted without asking, however many they are."""
    has_only_notes: bool = False
    """Whether the input is only a subset of the source's notes. The other items are
    read elsewhere, and do not count as deleted.
    """
    has_short_items: bool = False
    """Whether the input is a table, map or the like, whose items may equal those of
    other sources.
    """
    is_part: bool = False
    """Whether the person selected only some files, so the others are not missing."""
    can_ask: bool = True
    """Whether the person can be asked. If not, input that resembles only differently
    named sources becomes a new source.
    """


class SourceReading:
    """One import of a source. After its last step, its attributes hold the results."""

    other_table = ""
    """The source of the companion table: the nodes for an edge table, or vice versa."""
    similar: Sequence[str] = ()
    """The sources that the input resembles, but was not merged with."""
    _linker: Linker | None = None
    _has_more_to_link = False
    _is_known_source = False

    def __init__(
        self,
        options: ReadingOptions,
        get_linker: GetLinker,
        wall_ms: Callable[[], int],
        request: bytes | None = None,
    ) -> None:
        """`request` names the import, which is undone as a whole."""
        self._options, self._wall_ms, self._request = options, wall_ms, request
        self._get_linker = get_linker
        self.source = options.source
        self.vanished: Vanished | None = None
        self.effects: Counter[str] = Counter()
        """How many items had which effect, see `ItemEffect`."""
        self.items = 0
        """How many items the source has."""
        self.known = KnownNotes()
        """The notes that need not be parsed again; filled by the first step."""
        self.unlinked = 0
        """The number of the source's attachments that no note links to."""
        self.own: dict[str, Callable[[Replica, NodeKey], dict[str, object]]] = {}
        """Internal metadata for the nodes of some items; see `TakeItem.own`."""
        self.export = ExportedNodes()
        self._files: list[NodeKey] = []
        self._affected: set[str] = set()
        self._given: dict[str, int] = {}
        self._seen: set[str] = set()
        self._unread: set[str] = set()
        """The files, or positions in a file, that could not be read."""
        self._nodes: dict[str, tuple[str, NodeKey]] = {}
        """The name and the node of each item, by its key in the file."""
        self._taken_keys: set[str] = set()
        """The keys in the file of all items that were not skipped."""
        self._new: list[ReadItem] = []
        self._unnamed: list[ReadItem] = []
        """Items without an id, which wait until their parents are known."""
        self._parents: dict[str, str] = {}
        # If nothing can be gone, no new item is an old one under another name.
        self._room = -1 if options.has_only_notes or options.is_part else _MOST_HELD
        self._full_group = _FOLDER_GROUP if options.has_only_notes else _GROUP
        self._group = self._full_group
        self._exported: set[str] = set()
        """The keys of exported notes whose nodes existed before this import."""
        self._unlinked: set[str] = set()
        """The targets of links that this import removed, to clean up if unused."""
        self._links = SourceLinks(self._nodes)
        self._first_edges: list[tuple[str, str]] = []

    @property
    def unchanged(self) -> int:
        """The number of unchanged items."""
        return self.items - sum(
            self.effects[each] for each in ("new", "changed", "merged", "renamed")
        )

    def is_known(self, replica: Replica) -> bool:
        """Whether the source is as it was when it was last read as a whole.

        Then nothing more needs to be read.
        """
        options = self._options
        known = replica.read_store(partial(read_source_at, place=options.place))
        wanted = source_name(options.source) if options.source else None
        if known is None or wanted not in {None, known.source}:
            return False
        if not options.digest or known.digest != self._digest:
            return False
        self.source = known.source
        self.items = len(replica.read_store(partial(given_names, source=self.source)))
        return self.items > 0  # a table of edges may have none of its own

    def check_new(self, replica: Replica) -> None:
        """Raise `ConflictError` if the client must send raw files, because the folder
        was imported before.
        """
        place = self._options.place
        if replica.read_store(partial(read_source_at, place=place)) is not None:
            message = Message(
                "import.read_before",
                "This folder was read before. Nothing was changed. Send its files, so"
                " that only those are read which changed.",
            )
            raise ConflictError(message)

    @property
    def _digest(self) -> str:
        return f"{_RULES} {self._options.digest}"

    def node_of(self, item: str) -> NodeKey | None:
        """Return the node of an item in a notes folder, after the first step."""
        return self._keys.by_item.get(item)

    def steps(self, imported: Iterable[Imported]) -> Iterator[ImportStep]:
        """Return the import steps for a file; a parse error is raised last."""
        return self.steps_of(parts(imported))

    def steps_of(self, found: Iterable[Part]) -> Iterator[ImportStep]:
        """Yield import steps for parsed items and links; a parse error is last."""
        try:
            yield from self._reading_steps(found)
        finally:
            if self._linker is not None:
                self._linker.readings.discard(self)
        yield self._finish
        while self._has_more_to_link:
            yield self._link_others

    def _reading_steps(self, found: Iterable[Part]) -> Iterator[ImportStep]:
        yield self._look_up
        group: list[ReadItem] = []
        refusals: list[ItemRefusal] = []
        fault: RefusedError | None = None
        characters = 0
        try:
            for part in found:
                match part:
                    case ReadItem():
                        group.append(part)
                        characters += len(part.text)
                        if part.text_digest:
                            self._parents[part.node.key] = ""
                    case RecordFailure(place=place, detail=detail):
                        if len(self._unread) < _MOST_UNREAD:
                            self._unread.add(place)
                        refusals.append(ItemRefusal(place, PassedOverError(detail)))
                    case WholeDigest(digest=digest):
                        self._options = replace(self._options, digest=digest)
                        self.known.ignored = part.ignored
                    case _:
                        self._links.hold(part)
                if isinstance(part, PutEdge):
                    self._note_edge(part)
                is_full = len(group) + len(refusals) >= self._group
                if is_full or characters > _GROUP_CHARACTERS:
                    yield Meanwhile(partial(self._take, items=group, refusals=refusals))
                    group, refusals, characters = [], [], 0
                    self._group = min(2 * self._group, self._full_group)
        except RefusedError as error:
            fault = error
        yield partial(self._take, items=group, refusals=refusals)
        yield self._take_unnamed
        yield self._take_new
        for links in self._links.groups(self._taken_keys):
            yield Meanwhile(partial(self._take_links, links=links))
        yield self._end_links
        if fault is not None:
            raise fault

    def _note_edge(self, edge: PutEdge) -> None:
        if len(self._first_edges) < SAMPLE:
            self._first_edges.append((edge.source, edge.target))
        if edge.type == DEFAULT_EDGE_TYPE and edge.target in self._parents:
            self._parents[edge.target] = self._parents[edge.target] or edge.source

    def _look_up(self, replica: Replica) -> ImportProgress:
        """First import step: fill `known` with the source's notes and attachments, so
        that unchanged files can be skipped.
        """
        options = self._options
        self._group = self._full_group if replica.totals.nodes else _FIRST_GROUP
        self._linker = self._get_linker(replica)
        self._linker.readings.add(self)
        if options.has_only_notes:
            self._begin(replica, ())
            self.known.files = [i for i in self._keys.by_item if not is_note(i)]
            for item in self.known.files:
                self._nodes[attachment_key(item)] = item, self._keys.by_item[item]
            self._know_notes(replica)
            return ImportProgress(0, 0)
        read = replica.read_store(partial(read_source_at, place=options.place))
        if read is None or not read.digest.startswith(f"{_RULES} "):
            return ImportProgress(0, 0)
        if options.source and source_name(options.source) != read.source:
            return ImportProgress(0, 0)
        self._begin(replica, ())
        digests = replica.read_store(partial(given_contents, source=self.source))
        self.known.digests = digests
        if digests:
            self._know_notes(replica)
        for item, key in self._keys.by_item.items() if digests else ():
            if item in digests:
                self._nodes[key_of(item[: -len(SUFFIX)])] = item, key
            elif (node := visible_node(replica, key)) is not None:
                self.known.hashes[item] = told_by(node)
        return ImportProgress(0, 0)

    def _know_notes(self, replica: Replica) -> None:
        """Make the source's notes outside this import available as link targets."""
        known = self._get_linker(replica).names.source(self.source).notes()
        notes = {key_of(each.path): each for each in known}
        self.known.notes = [replace(e, key=k) for k, e in notes.items()]
        if self._options.has_only_notes:
            self._nodes |= {k: (e.path + SUFFIX, e.key) for k, e in notes.items()}

    def _take(
        self,
        replica: Replica,
        items: Sequence[ReadItem],
        refusals: Sequence[ItemRefusal],
    ) -> ImportProgress:
        if not hasattr(self, "_keys"):
            self._begin(replica, items)
        if items and not (self.items or self._new or self._unnamed):
            self._find_other_table(replica, items)
            if self._options.has_only_notes:
                sample = Sample(replica, self.source, items)
                self._keys.has_older_nodes = sample.has_older_nodes()
        if self._is_known_source:
            self._unnamed += (each for each in items if each.text_digest)
            items = [each for each in items if not each.text_digest]
        return self._take_or_hold(replica, items, refusals)

    def _take_unnamed(self, replica: Replica) -> ImportProgress:
        items, self._unnamed = self._unnamed, []
        found = recognised(replica, self._keys, items, self._parents)
        return self._take_or_hold(replica, found)

    def _take_or_hold(
        self,
        replica: Replica,
        items: Sequence[ReadItem],
        refusals: Sequence[ItemRefusal] = (),
    ) -> ImportProgress:
        """Import known items; hold back new ones, which may be renames."""
        now: list[ReadItem] = []
        for item in items:
            if item.is_only_named and self._is_there(item):
                continue
            size = len(item.text) + len(item.node.label)
            is_new = not item.known_as and item.name not in self._given
            if is_new and self._given and size <= self._room:
                self._new.append(item)
                self._room -= size
            else:
                now.append(item)
        return self._taken(replica, now, refusals)

    def _find_other_table(self, replica: Replica, items: Sequence[ReadItem]) -> None:
        options = self._options
        read = replica.read_store(partial(read_source_at, place=options.place))
        table = ReadTable(
            source_name(options.file_name or options.source),
            options.source and source_name(options.source),
            read is not None,
            items,
            self._first_edges[:],
        )
        found = other_table(replica, self._keys, table)
        self.other_table, self._keys.in_other_table = found

    def _is_there(self, item: ReadItem) -> bool:
        """Whether an item that occurs only as an edge's end already has a node, which
        stays unchanged.
        """
        key = self._keys.by_item.get(item.name)
        if key is None:
            self.items += item.name in self._keys.in_other_table
            return self._keys.of_other(item.node.key) is not None
        if item.name not in self._given:
            return False
        self._nodes[item.node.key] = item.name, key
        self._taken_keys.add(item.node.key)
        self._seen.add(item.name)
        self.items += 1
        return True

    def _begin(self, replica: Replica, items: Sequence[ReadItem]) -> None:
        """Identify the source, and load its known items."""
        options = self._options
        known = replica.read_store(partial(read_source_at, place=options.place))
        wanted = options.source and source_name(options.source)
        if wanted and not is_other_table(replica, wanted, items):
            identity = SourceIdentity(wanted)
        elif known is not None:
            identity = SourceIdentity(known.source)
        else:
            identity = self._identify(replica, items)
        self.source = identity.name
        self._keys = SourceKeys(replica, identity)
        self._given = self._keys.given
        self._is_known_source = bool(self._keys.by_item)

    def _identify(self, replica: Replica, items: Sequence[ReadItem]) -> SourceIdentity:
        options, name = self._options, source_name(self._options.file_name)
        try:
            return identify(replica, name, items, is_short=options.has_short_items)
        except UnclearSourceError as error:
            if options.can_ask or any(is_copy_of(e, name) for e in error.sources):
                raise
            self.similar = error.sources
            return SourceIdentity(error.new_source)

    def _taken(
        self,
        replica: Replica,
        items: Sequence[ReadItem],
        refusals: Sequence[ItemRefusal] = (),
    ) -> ImportProgress:
        """Import items into their nodes."""
        commands: list[SourceCommand] = []
        refused = [*refusals]
        for item in self.export.placed(replica, items, self._given):
            key = self._keys.of_item(item)
            if item.is_exported:
                key = key_of(self.export.key(item.node.key))
            self._nodes[item.node.key] = item.name, key
            self._taken_keys.add(item.node.key)
            self._seen.add(item.name)
            if item.node.type == FILE_TYPE and not item.is_exported:
                self._files.append(key)
            elif item.is_note:
                self._links.notes.add(key)
            own = self.own.pop(item.name)(replica, key) if item.name in self.own else {}
            is_trial = self._options.is_trial
            take, odd = taking(self.source, item, key, own, is_trial=is_trial)
            commands.append(take)
            refused += odd
        self.items += len(items)
        progress = self._apply(replica, commands)
        return replace(progress, refusals=[*refused, *progress.refusals])

    def _take_new(self, replica: Replica) -> ImportProgress:
        """Import the held new items; one with a missing item's text is its rename."""
        self._seen |= self.known.unchanged
        self.items += len(self.known.unchanged)
        gone = {
            item: self._text_of(replica, item)
            for item in (self._gone() if self._new else ())
        }
        new = {item.name: item.text or told_by(item.node) for item in self._new}
        moves: list[SourceCommand] = []
        for item, name in renamed(gone, new).items():
            self._keys.by_item[name] = self._keys.by_item[item]
            self._given[name] = self._given.pop(item)
            moves.append(
                MoveItem(
                    source=self.source,
                    item=item,
                    to=name,
                    is_trial=self._options.is_trial,
                )
            )
        moved = self._apply(replica, moves)
        items, self._new = self._new, []
        taken = self._taken(replica, items)
        return ImportProgress(
            taken.applied,
            moved.changed + taken.changed,
            taken.refusals,
            [*moved.effects, *taken.effects],
        )

    def _gone(self) -> list[str]:
        """Return the items that were known, and that the source has no more."""
        missing = [
            item
            for item in self._given
            if not (self._options.has_only_notes or self._options.is_part)
            and item not in self._seen
            and item not in self._unread
            and item in self._keys.by_item
            and not is_helper(item)  # the graph may have those
        ]
        return not_ignored(missing, self.known.ignored)

    def _text_of(self, replica: Replica, item: str) -> str:
        key = replica.index.keys.key(self._given[item])
        node = visible_node(replica, key)
        return body_text(replica, key) or ("" if node is None else told_by(node))

    def _take_links(
        self, replica: Replica, links: dict[str, list[EdgeCommand]]
    ) -> ImportProgress:
        takes, others, refusals = self._links.commands(
            self._get_linker(replica), self._keys, links, self._exported
        )
        is_trial = self._options.is_trial
        commands = [replace(each, is_trial=is_trial) for each in takes]
        progress = self._apply(replica, commands)
        return replace(
            progress,
            applied=0,
            changed=progress.changed + self._add_others(replica, others),
            refusals=[*refusals, *progress.refusals],
        )

    def _add_others(self, replica: Replica, links: Sequence[EdgeCommand]) -> int:
        """Add edges that start at nodes outside the source; return how many changed.

        They belong to no item, so a later import does not remove them.
        """
        if self._options.is_trial or not links:
            return 0
        outcomes = replica.apply(links, self._wall_ms(), self._request)
        return sum(isinstance(each, Outcome) and each.is_changed for each in outcomes)

    def _end_links(self, replica: Replica) -> ImportProgress:
        """Write the pins of an export; tell the linker which notes have their edges."""
        if self._options.is_trial:
            return ImportProgress(0, 0)
        refusals = self.export.finish(replica, self._wall_ms(), self._request)
        notes = (self._links.notes | self.export.notes) - self._links.merged
        self._get_linker(replica).note_derived([*notes, *self._files], together=True)
        self._has_more_to_link = bool(notes or self._links.notes or self._files)
        return ImportProgress(0, 0, refusals)

    def _link_others(self, replica: Replica) -> ImportProgress:
        """Update the edges of texts outside this import that link to its new nodes."""
        linker, request = self._get_linker(replica), self._request or UNDO_REQUEST
        self._has_more_to_link = linker.settle(self._wall_ms(), request)
        return ImportProgress(0, 0)

    def _finish(self, replica: Replica) -> ImportProgress:
        """Remove the nodes of missing items, and record the import."""
        gone, known = self._gone(), len(self._given)
        if not self._options.is_trial:
            self.unlinked = sum(not _is_linked(replica, key) for key in self._files)
        names = self._given.keys() | self._seen
        is_whole = self._unread <= names and len(self._unread) < _MOST_UNREAD
        if IN_IMPORTS.is_accident(len(gone), known) and not self._options.may_delete:
            self.vanished = Vanished(len(gone), known)
        drops = [
            DropItem(source=self.source, item=item, is_trial=self._options.is_trial)
            for item in gone
            if is_whole and self.vanished is None
        ]
        progress = self._apply(replica, drops)
        if not self._options.is_trial:
            self._tidy(replica)
        if self._options.place and not self._options.is_trial:
            is_done = not self._unread and self.vanished is None
            read = ReadSource(self.source, self._digest if is_done else f"{_RULES} ")
            replica.write_store(
                partial(
                    write_read_source,
                    place=self._options.place,
                    read=read,
                    request=self._request,
                )
            )
        return replace(progress, applied=0)

    def _tidy(self, replica: Replica) -> None:
        """Remove unlinked tags and placeholders, and restore relinked ones."""
        notes = (key for item, key in self._keys.by_item.items() if is_note(item))
        commands = [*unneeded(replica, self._unlinked), *needed_again(replica, notes)]
        if commands:
            replica.apply(commands, self._wall_ms(), self._request)

    def _apply(
        self, replica: Replica, commands: Sequence[SourceCommand]
    ) -> ImportProgress:
        outcomes = replica.apply(commands, self._wall_ms(), self._request)
        refusals: list[ItemRefusal] = []
        effects: list[ItemEffect] = []
        changed = 0
        for command, outcome in zip(commands, outcomes, strict=True):
            if isinstance(outcome, RefusedError):
                refusals.append(ItemRefusal(command.item, outcome))
                continue
            changed += outcome.is_changed
            self._unlinked.update(outcome.unlinked)
            if outcome.is_merged:
                self._links.merged.add(outcome.key)
            is_exported = isinstance(command, TakeItem) and command.written is not None
            if is_exported and not outcome.is_created:
                self._exported.add(outcome.key)
            effect = effect_of(command, outcome)
            name = command.to if isinstance(command, MoveItem) else command.item
            if effect and name not in self._affected:
                self._affected.add(name)
                self.effects[effect] += 1
                effects.append(ItemEffect(name, effect))
        return ImportProgress(len(commands) - len(refusals), changed, refusals, effects)


def _is_linked(replica: Replica, key: NodeKey) -> bool:
    index = replica.index
    return bool(index.edges.linked(index.keys.number(key), index.states, VISIBLE))
