"""Reads and writes the graph for a notes folder, in the thread that owns the replica.

What a file gives and what was agreed on it are written in one transaction. So after a
kill nothing is read twice, and no text is merged with itself.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from functools import partial
from typing import Any, Final

import msgspec

from crdt.errors import RefusedError
from crdt.graph.commands import (
    DeleteNode,
    Executable,
    MergeNode,
    RestoreNode,
    SaidItem,
    SetOrigin,
    TakeItem,
)
from crdt.graph.origin import as_dated, became, file_time, origin_of
from crdt.graph.records import Metadata
from crdt.ids import NodeKey
from crdt.replica.execution import Outcome
from crdt.replica.replica import Replica
from crdt.store.given_items import read_given
from crdt.store.notes_folders import (
    AgreedNote,
    FileMark,
    NotesFolder,
    content_digest,
    forget_agreed,
    note_joined,
    read_agreed,
    read_content,
    write_agreed,
)
from daemon.interchange.markdown import reader
from daemon.interchange.tar import ArchivedFile
from daemon.notes_folders.graph import first_meetings, old_copies
from daemon.notes_folders.graph.attached_files import adopted
from daemon.notes_folders.graph.former_texts import FormerText, FormerTexts, text_before
from daemon.notes_folders.graph.note_names import NewNames
from daemon.notes_folders.graph.shown_notes import ShownNotes
from daemon.notes_folders.in_owner import InOwner, in_groups
from daemon.notes_folders.note_paths import item_at
from daemon.notes_folders.planning import GiveItem, NodeNow
from daemon.sources.changed_notes import SourceNotes, is_as_read
from daemon.sources.reading import ReadingOptions, SourceReading
from daemon.sources.source_keys import any_node, visible_node
from daemon.sources.stand_ins import needed_again, unneeded

_LATE_MS: Final = 2_000
"""If a change is taken sooner, the time of its node is that of the file."""


class ReadNote(msgspec.Struct, frozen=True):
    """A file that is to be taken into the graph."""

    path: str
    mark: FileMark
    content: bytes
    agreed: AgreedNote | None = None
    """What was agreed on before, None for a new file."""
    item: str = ""
    """The item of a new file, if it is not what its path says."""


class NodeAsNote(msgspec.Struct, frozen=True):
    """A node as the bytes of its note."""

    now: NodeNow
    content: bytes
    time_ms: int
    """When the note became like this."""


class NotesGraph:
    """The nodes of one source, for one folder. All methods block."""

    def __init__(
        self,
        in_owner: InOwner,
        folder: int,
        settings: NotesFolder,
        wall_ms: Callable[[], int],
    ) -> None:
        """Read nothing yet; `folder` is the number of the folder in the store."""
        source = settings.source
        self._in_owner = in_owner
        self._folder = folder
        self._settings = settings
        self._source = source
        self._wall_ms = wall_ms
        self._shown = ShownNotes(source, has_new_thoughts=settings.has_new_thoughts)
        self._notes: SourceNotes | None = None
        self._former = FormerTexts()
        self._left: dict[str, NodeKey] = {}
        """Which node had a name last; links by this name may still lead to it."""

    def agreed(self) -> list[AgreedNote]:
        """Return what was last agreed on each note."""
        read = partial(read_agreed, folder=self._folder)
        return self._in_owner(lambda replica: replica.read_store(read))

    def join(
        self,
        paths: Callable[[], Collection[str]],
        read: Callable[[Collection[str]], dict[str, bytes]],
    ) -> None:
        """Agree on those files of a new folder that are old versions of nodes."""
        if not self._settings.is_joining:
            return
        if not self.agreed():
            nodes = old_copies.possible_nodes(self._in_owner, self._source, paths())
            old_copies.agree_on_old_notes(self._in_owner, self._folder, nodes, read)
        note = partial(note_joined, number=self._folder)
        self._in_owner(lambda replica: replica.write_store(note))
        self._settings = msgspec.structs.replace(self._settings, is_joining=False)

    def own_mixtures(self, keys: Collection[NodeKey]) -> list[NodeKey]:
        """Return the notes whose files must become new nodes, see `first_meetings`."""
        find = partial(first_meetings.own_mixtures, folder=self._settings, keys=keys)
        return self._in_owner(find) if keys else []

    def all_nodes(self) -> list[NodeNow]:
        """Return all visible nodes of the source."""
        keys = self._in_owner(self._shown.all_keys)
        return [
            now
            for start in range(0, len(keys), 500)
            for now in self.nodes(keys[start : start + 500]).values()
        ]

    def nodes(self, keys: Collection[NodeKey]) -> dict[NodeKey, NodeNow]:
        """Return those of some nodes that are visible and belong to the source."""

        def find(replica: Replica) -> dict[NodeKey, NodeNow]:
            again = needed_again(replica, keys)
            if again:
                replica.apply(again, self._wall_ms())
            found = {key: self._shown.now(replica, key) for key in keys}
            others = (key for key, each in found.items() if each is None)
            first_meetings.set_apart(replica, self._source, others, self._wall_ms())
            self._source_notes(replica).follow(keys)
            return {key: each for key, each in found.items() if each is not None}

        return self._in_owner(find)

    def heirs(self, gone: Collection[NodeKey]) -> dict[NodeKey, NodeKey]:
        """Return which nodes have all that some nodes had that are gone, with those."""

        def find(replica: Replica) -> dict[NodeKey, NodeKey]:
            heirs: dict[NodeKey, NodeKey] = {}
            for key in gone:
                heir: NodeKey | None = key
                passed = set[NodeKey]()
                while heir is not None and heir not in passed:
                    passed.add(heir)
                    if visible_node(replica, heir) is not None:
                        heirs[heir] = key
                    node = any_node(replica, heir)
                    heir = None if node is None else became(node)
            return heirs

        return self._in_owner(find) if gone else {}

    def linking(self, keys: Collection[NodeKey]) -> set[NodeKey]:
        """Return the nodes at which links to some nodes begin."""

        def find(replica: Replica) -> set[NodeKey]:
            index = replica.index
            edges = [
                edge
                for number in map(index.keys.number, keys)
                for edge in index.edges.incoming(number)
            ]
            return {index.keys.key(index.edges.sources[edge]) for edge in edges}

        return self._in_owner(find) if keys else set()

    def written(
        self, keys: Sequence[NodeKey], agreed: Mapping[NodeKey, AgreedNote]
    ) -> list[NodeAsNote]:
        """Return the notes of some nodes, without those that are gone.

        If the label of a node was changed, it gets into the text, or to the name of the
        file, where the note had it before. `agreed` is what files had.
        """

        def write(replica: Replica) -> list[NodeAsNote]:
            for key in keys:
                if key in agreed:
                    self._names(replica).relabel(agreed[key], self._folder)
            files = adopted(replica, self._source, keys)
            if files:
                replica.apply(files, self._wall_ms())
                self._shown.forget_names()
            notes: list[NodeAsNote] = []
            for key in keys:
                now, node = self._shown.now(replica, key), visible_node(replica, key)
                if now is not None and node is not None:
                    content = self._shown.content(replica, key)
                    time_ms = file_time(node, content_digest(content))
                    notes.append(NodeAsNote(now, content, time_ms))
            return notes

        return self._in_owner(write)

    def unchanged(self, notes: Sequence[AgreedNote]) -> list[AgreedNote]:
        """Return those notes whose nodes are as their files, with their states."""
        agreed = {each.node: each for each in notes}
        return [
            msgspec.structs.replace(agreed[each.now.key], state=each.now.state)
            for each in self.written(list(agreed), {})
            if content_digest(each.content) == agreed[each.now.key].digest
        ]

    def contents(self, notes: Iterable[AgreedNote]) -> dict[NodeKey, bytes]:
        """Return the bytes that were agreed on last."""

        def find(replica: Replica) -> dict[NodeKey, bytes]:
            return replica.read_store(
                lambda store: {
                    each.node: read_content(store, self._folder, each) or b""
                    for each in notes
                }
            )

        return self._in_owner(find)

    def take(
        self, read: Sequence[ReadNote]
    ) -> list[AgreedNote | NodeKey | RefusedError]:
        """Take files into the graph, and agree on each, in one transaction.

        If something else than the file was changed, too, `state` is empty. If a file
        belongs to another node by now, nothing is done, and that node is returned.
        """

        def take(replica: Replica) -> list[AgreedNote | NodeKey | RefusedError]:
            notes = self._source_notes(replica)
            notes.follow(())
            if any(each.agreed is None for each in read):
                notes.find_untold()
            taken: list[AgreedNote | NodeKey | RefusedError] = []
            for each in read:
                try:
                    taken.append(self._take(replica, each))
                except RefusedError as error:
                    taken.append(error)
            return taken

        return self._in_owner(take)

    def take_many(
        self, read: Iterator[ReadNote], name: str
    ) -> Iterator[tuple[str, str]]:
        """Take many new files of a folder called `name`; links may lead to any of them.

        Yields (path, reason) for those that cannot be taken. `agree` follows.
        """
        options = ReadingOptions(
            file_name=name, source=self._source, has_only_notes=True
        )
        request = b"folder %d %d" % (self._folder, self._wall_ms())
        reading = SourceReading(options, self._wall_ms, request)

        def files() -> Iterator[ArchivedFile]:
            for each in read:
                reading.own[item_at(each.path)] = _dated(each)
                yield ArchivedFile(item_at(each.path), each.content)

        for step in reading.steps(reader.commands(files(), reading.known)):
            for refusal in self._in_owner(step).refusals:
                yield refusal.item, str(refusal.error)
        self._notes = None  # it knows none of these

    def agree(
        self, read: Sequence[ReadNote]
    ) -> list[tuple[AgreedNote, NodeNow | None]]:
        """Agree on files that `take_many` took as they are; others are left out.

        Returns the agreements, and how their nodes are now.
        """

        def agree(replica: Replica) -> list[tuple[AgreedNote, NodeNow | None]]:
            keys = self._source_notes(replica).keys()
            found = [each for each in read if self._is_taken(replica, keys, each)]
            agreed = [
                self._agreed(replica, each, keys[item_at(each.path)]) for each in found
            ]
            contents = [
                (note.node, file.content)
                for file, (note, _) in zip(found, agreed, strict=True)
            ]
            self._write(replica, [note for note, _ in agreed], contents)
            return agreed

        return self._in_owner(agree)

    def save(
        self,
        notes: Sequence[AgreedNote],
        contents: Sequence[tuple[NodeKey, bytes]] = (),
        gone: Sequence[NodeKey] = (),
    ) -> None:
        """Store agreements durably, and forget those on notes that are gone."""

        def save(replica: Replica) -> None:
            self._write(replica, notes, contents, gone=gone)
            for each in notes:
                if each.planned is not None and each.digest:
                    self._remember(replica, each)

        if notes or gone:
            self._in_owner(save)

    def _remember(self, replica: Replica, agreed: AgreedNote) -> None:
        """Keep for a while what a file has that is just being written over."""
        read = partial(read_content, folder=self._folder, note=agreed)
        content = replica.read_store(read)
        if content is not None:
            self._former.add(FormerText(agreed.node, content, self._wall_ms()))

    def remove(self, notes: Sequence[AgreedNote]) -> set[NodeKey]:
        """Move the nodes of notes to the trash, and forget what was agreed on them.

        Returns those that somebody has changed just now; they stay.
        """

        def remove(replica: Replica) -> set[NodeKey]:
            changed: set[NodeKey] = set()
            commands: list[Executable] = []
            for each in notes:
                now = self._shown.now(replica, each.node)
                if now is not None and now.state != each.state:
                    changed.add(each.node)
                    continue
                said = SaidItem(source=self._source, item=each.item)
                commands += said, DeleteNode(each.node)
            gone = [each.node for each in notes if each.node not in changed]
            self._write(replica, gone=gone, commands=commands)
            return changed

        return self._in_owner(remove)

    def restore(self, keys: Sequence[NodeKey]) -> None:
        """Bring nodes back from the trash."""
        if keys:
            self._apply([RestoreNode(key) for key in keys])

    def rename(self, notes: Sequence[AgreedNote], left: Mapping[str, NodeKey]) -> None:
        """Give nodes the items that are agreed on now; `left` has their former ones."""
        self._left |= left
        items = {each.node: each.item for each in notes}
        self._in_owner(
            lambda replica: self._write(
                replica, notes, commands=self._names(replica).renaming(items)
            )
        )

    def give_items(self, actions: Sequence[GiveItem]) -> None:
        """Give nodes other items, or their first ones."""
        if actions:
            self._in_owner(
                lambda replica: self._write(
                    replica, commands=self._names(replica).giving(actions)
                )
            )

    def rename_node(
        self, agreed: AgreedNote, key: NodeKey, item: str | None
    ) -> AgreedNote:
        """Let a node with another key have a note from now on, and this item.

        Without an item, the graph stays as it is.
        """
        renamed = msgspec.structs.replace(
            agreed, node=key, item=item or agreed.item, state=b""
        )

        def rename(replica: Replica) -> None:
            read = partial(read_content, folder=self._folder, note=agreed)
            content = replica.read_store(read)
            self._write(
                replica,
                [renamed],
                [(key, content)] if content is not None else [],
                gone=[agreed.node],
                commands=self._names(replica).moving(key, item, agreed.item)
                if item
                else (),
            )

        self._in_owner(rename)
        return renamed

    def mend_links(self, notes: Sequence[tuple[AgreedNote, str]]) -> None:
        """Let links follow notes that got other names elsewhere: (note, new item)."""
        if notes:
            self._in_owner(lambda replica: self._names(replica).mend_links(notes))

    def follow_names(
        self, keys: Collection[NodeKey], agreed: Mapping[NodeKey, AgreedNote]
    ) -> None:
        """Let links lead to what they name, now that some files are new or renamed."""
        if not keys:
            return
        items = {key: agreed[key].item for key in keys}
        named = self._in_owner(lambda replica: self._names(replica).named_like(items))
        left = {self._left[item] for item in items.values() if item in self._left}
        linking = sorted(self.linking({*named, *left}) & agreed.keys())
        for group in in_groups([agreed[key] for key in linking]):
            self._in_owner(partial(self._link_anew, notes=group))

    def _link_anew(self, replica: Replica, notes: Sequence[AgreedNote]) -> None:
        known = self._source_notes(replica)
        for each in notes:
            read = partial(read_content, folder=self._folder, note=each)
            content, now = replica.read_store(read), self._shown.now(replica, each.node)
            if content and now and known.keys().get(now.item) == each.node:
                file = ArchivedFile(now.item, content)
                said, taken = known.said(file), known.take(file)
                former = known.with_former_links(said, taken)
                if former is not said:
                    self._write(replica, commands=[former, taken.commands[1]])
                    known.follow([each.node])

    def _names(self, replica: Replica) -> NewNames:
        return NewNames(
            replica, self._source_notes(replica), self._shown, self._wall_ms
        )

    def _apply(
        self, commands: Sequence[Executable], gone: Sequence[NodeKey] = ()
    ) -> None:
        self._in_owner(
            lambda replica: self._write(replica, gone=gone, commands=commands)
        )

    def _write(
        self,
        replica: Replica,
        notes: Sequence[AgreedNote] = (),
        contents: Sequence[tuple[NodeKey, bytes]] = (),
        *,
        gone: Sequence[NodeKey] = (),
        commands: Iterable[Executable] = (),
    ) -> None:
        """Write agreements and changes of the graph in one transaction.

        Raises a `RefusedError` and writes nothing if a note cannot be taken: else its
        file would count as agreed on, and the node would be written over it.
        """
        asked = list(commands)

        def agree(store: Any, outcomes: Sequence[Outcome | RefusedError] = ()) -> None:
            for command, outcome in zip(asked, outcomes, strict=True):
                if isinstance(command, TakeItem) and isinstance(outcome, RefusedError):
                    raise outcome
            forget_agreed(store, self._folder, gone)
            write_agreed(store, self._folder, notes, contents)

        if not asked:
            replica.write_store(agree)
            return
        outcomes = replica.apply(asked, self._wall_ms(), beside=agree)
        renamed = (
            e for e in asked if isinstance(e, SetOrigin | DeleteNode | MergeNode)
        )
        self._source_notes(replica).follow([NodeKey(each.key) for each in renamed])
        unlinked = [
            key
            for each in outcomes
            if isinstance(each, Outcome)
            for key in each.unlinked
        ]
        unused = unneeded(replica, unlinked)
        if unused:
            replica.apply(unused, self._wall_ms())

    def _take(self, replica: Replica, read: ReadNote) -> AgreedNote | NodeKey:
        notes, agreed = self._source_notes(replica), read.agreed
        item, mixed = _item_of(replica, read), None
        if agreed is not None and first_meetings.has_mixture(replica, agreed.node):
            mixed, agreed, item = agreed, None, read.item or item_at(read.path)
            self._left[item] = mixed.node
        if agreed is None and (known := notes.keys().get(item)) is not None:
            first_meetings.set_apart(replica, self._source, [known], self._wall_ms())
        if agreed is not None and notes.keys().get(item) != agreed.node:
            owner = notes.keys().get(item, agreed.node)
            if visible_node(replica, owner) is not None:
                return owner
            # Several nodes of this item are in the trash; this one has the file.
            self._write(replica, commands=[RestoreNode(agreed.node)])
            if notes.keys().get(item) != agreed.node:
                agreed = None
        said, is_alone = self._said(replica, item, read.content, agreed)
        own = partial(self._own, replica, read, item, is_new=agreed is None)
        taken = notes.take(ArchivedFile(item, read.content), own)
        digest = content_digest(read.content)
        found = AgreedNote(taken.key, item, read.path, read.mark, digest, b"")
        contents = [(taken.key, read.content)]
        gone = [] if read.agreed is None else [read.agreed.node]
        commands = [notes.with_former_links(said, taken), *taken.commands]
        if mixed is not None:
            commands += first_meetings.parting(replica, self._folder, mixed, taken)
        self._write(replica, [found], contents, gone=gone, commands=commands)
        self._former.forget(taken.key)
        notes.follow([taken.key])
        now = self._shown.now(replica, taken.key)
        is_alone = is_alone and agreed is not None
        if now and (is_alone or self._shown.content(replica, now.key) == read.content):
            return msgspec.structs.replace(found, state=now.state)
        return found

    def _own(
        self, replica: Replica, read: ReadNote, item: str, key: NodeKey, *, is_new: bool
    ) -> Metadata:
        """Return what the node of a file learns about it, beside what it says."""
        if is_new or read.agreed is None:
            made = first_meetings.birth_marks(replica, self._settings, key, item)
            return _dated(read) | made
        is_late = abs(self._wall_ms() - read.mark.time_ns // 1_000_000) > _LATE_MS
        edited = first_meetings.edit_marks(replica, read.agreed, read.mark)
        return edited | (_dated(read) if is_late else {})

    def _said(
        self, replica: Replica, item: str, content: bytes, agreed: AgreedNote | None
    ) -> tuple[SaidItem, bool]:
        """Return what a file said before, and whether its node is still like that."""
        said = SaidItem(source=self._source, item=item)
        if agreed is None:
            return said, True
        read = partial(read_content, folder=self._folder, note=agreed)
        before, now = replica.read_store(read), self._shown.now(replica, agreed.node)
        is_alone = now is not None and now.state == agreed.state
        if before is None:
            return said, is_alone
        former = self._former.known(agreed.node, self._wall_ms())
        base = text_before(content, before, former)
        said = self._source_notes(replica).said(ArchivedFile(item, base))
        return said, is_alone and base == before

    def _agreed(
        self, replica: Replica, read: ReadNote, key: NodeKey
    ) -> tuple[AgreedNote, NodeNow | None]:
        """Return the agreement on a file that was just read, and its node."""
        now = self._shown.now(replica, key)
        item, digest = item_at(read.path), content_digest(read.content)
        is_same = now is not None and is_as_read(replica, self._source, item)
        state = now.state if now is not None and is_same else b""
        return AgreedNote(key, item, read.path, read.mark, digest, state), now

    def _is_taken(
        self, replica: Replica, keys: Mapping[str, NodeKey], read: ReadNote
    ) -> bool:
        """Whether the graph has taken a file with just these bytes."""
        item = item_at(read.path)
        given = replica.read_store(partial(read_given, source=self._source, item=item))
        digest = content_digest(read.content)
        return item in keys and given is not None and given.content == digest

    def _source_notes(self, replica: Replica) -> SourceNotes:
        if self._notes is None:
            self._notes = SourceNotes(replica, self._source)
        return self._notes


def _item_of(replica: Replica, read: ReadNote) -> str:
    """Return the item of a file: that of its node, if it has one."""
    if read.agreed is None:
        return read.item or item_at(read.path)
    node = any_node(replica, read.agreed.node)
    origin = None if node is None else origin_of(node)
    return read.agreed.item if origin is None else origin.item


def _dated(read: ReadNote) -> Metadata:
    return as_dated(content_digest(read.content), read.mark.time_ns // 1_000_000)
