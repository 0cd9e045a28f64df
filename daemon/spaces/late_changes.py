"""Forwards the late changes of moved notes to their successors.

Rules of this file:

1. Only the device that moved a note forwards its changes, for it knows the merge base.
2. An edit follows only to the same readers, or into the personal space. Else the note
   stays in its former space too, and `left_behind` reports both. A new name follows.
3. The successor is written first, and the former note is trashed only if it is still
   unchanged. So a crash in between loses nothing, and the step is repeated.
4. If two of the person's devices moved a note to different places in one space, the
   earlier one merges its note into the other.
   If they moved it to one place, the two files merge without a base. So each device
   then repeats the deletions that its file had.
5. If two notes were each moved into the other, the personal one returns.
"""

import asyncio
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from functools import partial

import msgspec
from msgspec.structs import replace

from crdt.graph.commands import DeleteNode, PutUnlisted, RestoreNode
from crdt.graph.moves import PERSONAL, Move, NoteRef
from crdt.graph.origin import (
    ERASURE_UNDONE,
    device_tag,
    has_left,
    has_outlived_erasure,
    incarnations,
    is_displaced,
    is_erased_unaware,
    moved_to,
)
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node, body_text, visible_node
from crdt.read_model.moved_notes import changed_after_move
from crdt.read_model.past.node_past import UNDO_REQUEST
from crdt.replica.replica import Replica
from crdt.store.change_feed import LAST_SEQUENCE
from crdt.store.database import Connection
from crdt.store.sources.departures import (
    Departure,
    end_departure,
    read_departure,
    write_departure,
)
from daemon.formats.folder_marker import NOT_SHARED
from daemon.notes.folders.graph.departures import (
    Edit,
    NewPath,
    NoteVersion,
    Successors,
    deleting,
    departure_of,
    edit_since,
    present_node,
    trashing,
    version_of,
    with_known_lines,
)
from daemon.notes.folders.graph.twins import keep_taken_out
from daemon.notes.folders.in_owner import in_groups
from daemon.notes.imports.renames import is_other_note
from daemon.spaces.lineages import PersonLineages
from daemon.spaces.move_records import MoveRecords, space_names
from daemon.spaces.moved_conflicts import carry_conflicts
from daemon.spaces.open_space import RunningSpace
from daemon.spaces.person import PersonSpaces


class _Moved(msgspec.Struct, frozen=True):
    """A note that this device moved, as it is in its former space now."""

    move: Move
    departure: Departure
    now: NoteVersion
    edit: Edit | None
    """The note's edit that its copy in the other space lacks; None if unknown."""

    @property
    def key(self) -> NodeKey:
        return self.move.source.key

    @property
    def is_edited(self) -> bool:
        return self.now.digest != self.departure.digest


class LateChanges:
    """Records this device's moves between spaces, and makes late changes follow."""

    def __init__(self, person: PersonSpaces) -> None:
        self._person = person
        self.records = MoveRecords(person.personal)
        self.lineages = PersonLineages()
        self._lock = asyncio.Lock()
        self._sequences: dict[bytes, int] = {}
        """The last position read in each space's feed, by this device's id there."""
        self._due = defaultdict[str, set[NodeKey]](set)
        """The moved notes that are not settled, by space."""
        self._stayed = set[NoteRef]()
        """The moved notes that stay in their former space because of an edit. Undoing
        it must not take the file away from under its editor.
        """

    @property
    def spaces(self) -> dict[str, RunningSpace]:
        """The open spaces, by their names in records."""
        return space_names(self._person.personal, self._person.spaces.opened)

    async def update_records(self) -> None:
        """Write the records that are due, and read all."""
        async with self._lock:
            await self._update_records(self.spaces)

    async def step(self) -> None:
        """Record new moves, and forward all that can follow."""
        async with self._lock:
            spaces = self.spaces
            await self._update_records(spaces)
            for name in sorted(self.records.graph.spaces & spaces.keys()):
                if spaces[name].owner.replica.may_write:
                    await self._follow(name, spaces)
            await self._update_records(spaces)
            await self.lineages.announce(spaces, self.records.graph)

    async def successor(self, notes: Iterable[NoteRef]) -> NoteRef | None:
        """Return the first of some notes that is visible, with its present key."""
        for each in notes:
            space = self.spaces.get(each.space)
            if space and (
                node := await space.owner.run(partial(present_node, note=each))
            ):
                return NoteRef.of(each.space, node)
        return None

    async def _update_records(self, spaces: Mapping[str, RunningSpace]) -> None:
        known, written = self.records.graph, await self.records.write(spaces)
        await self.records.read()
        for each in (*written, *self.records.graph.diverged):
            self._due[each.source.space].add(each.source.key)
        if known is not self.records.graph and known.moves:
            for each in self.records.graph.moves - known.moves:
                self._due[each.source.space].add(each.source.key)
                if not self.records.graph.successors(each.target):
                    self._due[each.target.space].add(each.target.key)

    async def _follow(self, name: str, spaces: Mapping[str, RunningSpace]) -> None:
        space, due = spaces[name], self._due[name]
        device = space.identity.device

        def changed(replica: Replica) -> list[NodeKey]:
            after = self._sequences.get(device)
            keys = replica.read_store(partial(changed_after_move, after=after))
            self._sequences[device] = replica.read_store(
                lambda store: store.execute(LAST_SEQUENCE).get
            )
            return keys

        due.update(await space.owner.run(changed))
        for keys in in_groups(sorted(due)):
            notes = await space.owner.run(partial(self._read, name, keys))
            if outside := {
                each.key: (each.departure, each.now.item)
                for each in notes
                if each.now.node.deleted_ms is not None and _new_path(each) is None
            }:
                keep = partial(keep_taken_out, moved=outside, now_ms=space.wall_ms())
                await space.owner.run(keep)
            unsettled = {
                e.key for e in notes if not await self._delete_lines(e, spaces)
            }
            unsettled |= await self._forward(notes, spaces)
            for each in notes:
                await self._join(each, spaces)
                if not await self._break_cycle(each, spaces):
                    unsettled.add(each.key)
            due.difference_update({*keys} - unsettled)

    def _read(
        self, space: str, keys: Sequence[NodeKey], replica: Replica
    ) -> list[_Moved]:
        """Return the notes among `keys` that this device moved out of `space`."""
        found: list[_Moved] = []
        for key in keys:
            departure = replica.read_store(partial(read_departure, key=key))
            if departure is None or departure.target is None:
                continue
            source, now = (
                NoteRef(space, key, departure.incarnations),
                version_of(replica, key),
            )
            if now is None or not _is_away(source, now):
                _end_departure(replica, key, self._person.personal.wall_ms())
                continue
            move = Move(departure.time_ms, source, departure.target)
            edit = edit_since(replica, now, departure)
            edit = edit and replace(edit, is_base_inferred=departure.is_stale)
            found.append(_Moved(move, departure, now, edit))
        return found

    async def _forward(
        self, notes: Sequence[_Moved], spaces: Mapping[str, RunningSpace]
    ) -> set[NodeKey]:
        """Forward the changes of notes from one space; return those that must wait."""
        waiting, by_space = (
            set[NodeKey](),
            defaultdict[str, list[tuple[_Moved, NoteRef]]](list),
        )
        for each in notes:
            is_visible = each.now.node.deleted_ms is None
            if is_visible or each.is_edited or each.now.item != each.departure.item:
                waiting.add(each.key)
                ends = self.records.graph.successors(each.move.target)
                if (end := await self.successor(ends)) is not None:
                    by_space[end.space].append((each, end))
        for name, pairs in by_space.items():
            target, source = spaces[name], spaces[pairs[0][0].move.source.space]
            if not _is_ready(target):
                continue
            taken = await target.owner.run(partial(self._take, target, pairs))
            await carry_conflicts(
                [replace(e.move, target=to) for e, to in taken], spaces
            )
            done, now_ms = [each for each, _ in taken], source.wall_ms()
            waiting -= await source.owner.run(
                partial(_settle, done, now_ms, is_out=target is not source)
            )
        return waiting

    def _take(
        self,
        space: RunningSpace,
        pairs: Sequence[tuple[_Moved, NoteRef]],
        replica: Replica,
    ) -> list[tuple[_Moved, NoteRef]]:
        """Change the successors in a space; return the notes that have followed."""
        successors = Successors(space.notes_folders.linker(replica), space.wall_ms())
        taken, paths = list[tuple[_Moved, NoteRef]](), dict[NodeKey, NewPath]()
        for each, end in pairs:
            if (path := _new_path(each)) is None:
                continue
            source, edit = each.move.source, each.edit
            if not each.is_edited:
                follows = source not in self._stayed
            elif edit and (edit := self._allowed_edit(replica, source, end, edit)):
                follows = successors.merge(end.key, edit)
            else:
                follows = False
                self._stayed.add(source)
            if follows:
                self._stayed.discard(source)
                taken.append((each, end))
                paths[end.key] = path
        successors.rename(paths)
        return taken

    def _allowed_edit(
        self, replica: Replica, source: NoteRef, end: NoteRef, edit: Edit
    ) -> Edit | None:
        """Return the edit for a successor; None if it would get new readers there, or
        is a new note that has taken the file's name.

        It gets no new readers if another device has moved the edited note there too.
        """
        texts = (each.decode(errors="replace") for each in (edit.base, edit.content))
        if end.space != source.space and is_other_note(*texts):
            return None
        if end.space in (PERSONAL, source.space):
            return edit
        targets = (each.target for each in self.records.graph.moves_of(source))
        keys = [each.key for each in targets if each.space == end.space]
        return with_known_lines(replica, keys, edit) if len(keys) > 1 else None

    async def _delete_lines(
        self, note: _Moved, spaces: Mapping[str, RunningSpace]
    ) -> bool:
        """Repeat the deletions of a note's unread edit, if another device has moved the
        note to the same place. Return False while that must wait.
        """
        source, target, edit = note.move.source, note.move.target, note.edit
        targets = (each.target for each in self.records.graph.moves_of(source))
        same = [e for e in targets if (e.space, e.key) == (target.space, target.key)]
        space, lines = spaces.get(target.space), note.departure.deleted_lines
        if not lines or len(same) < 2 or edit is None or space is None:
            return True

        def delete(replica: Replica) -> bool:
            if (node := visible_node(replica, target.key)) is None:
                return True
            if not {tag for e in same for tag in e.incarnations} <= {
                *incarnations(node)
            }:
                return False  # the other device's file is yet to arrive
            whole = deleting(replica, node.key, edit.base, {*lines})
            if known := with_known_lines(replica, [node.key], whole):
                linker = space.notes_folders.linker(replica)
                Successors(linker, space.wall_ms()).merge(node.key, known)
            return True

        if is_done := _is_ready(space) and await space.owner.run(delete):
            forget = partial(_forget_deleted_lines, key=note.key)
            await spaces[source.space].owner.run(lambda e: e.write_store(forget))
        return is_done

    async def _join(self, note: _Moved, spaces: Mapping[str, RunningSpace]) -> None:
        """Merge a note's successor into that of a later, concurrent move."""
        graph = self.records.graph
        later = [each for each in graph.moves_of(note.move.source) if each > note.move]
        own = (
            await self.successor(graph.successors(note.move.target)) if later else None
        )
        if own is None or not _is_ready(space := spaces[own.space]):
            return
        ends = (end for each in later for end in graph.successors(each.target))
        other = await self.successor(e for e in ends if e.space == own.space)
        if other is None or other.key == own.key:
            return
        source = spaces[note.move.source.space]
        for present in await source.owner.run(
            partial(self._read, note.move.source.space, [note.key])
        ):
            await space.owner.run(partial(_merge_into, space, present, own, other))

    async def _break_cycle(
        self, note: _Moved, spaces: Mapping[str, RunningSpace]
    ) -> bool:
        """Restore a personal note whose moves lead back to it, once its successor has
        left too. Return False while that is still to come.
        """
        source, target = note.move.source, note.move.target
        if source.space != PERSONAL or self.records.graph.successors(target):
            return True
        if (space := spaces.get(target.space)) is None:
            return True
        node = await space.owner.run(partial(any_node, key=target.key))
        if node is None or node.deleted_ms is None:
            return node is None
        if moved_to(node) is not None and target.is_same(
            NoteRef.of(target.space, node)
        ):
            restore, now_ms = [RestoreNode(note.key)], space.wall_ms()
            await spaces[PERSONAL].owner.run(
                lambda replica: replica.apply(restore, now_ms, UNDO_REQUEST)
            )
        return True


def _is_ready(space: RunningSpace) -> bool:
    """Whether a space takes changes, and has no unread ones such as a further move."""
    folders = space.notes_folders.reports()
    is_read = all(e.is_idle or e.is_paused or e.cause is not None for e in folders)
    return is_read and space.owner.replica.may_write


def _is_away(source: NoteRef, now: NoteVersion) -> bool:
    """Whether a moved note was neither restored, nor made anew, nor deleted since."""
    node = now.node
    is_deleted = node.deleted_ms is not None and moved_to(node) is None
    is_same = source.is_same(NoteRef.of(source.space, node))
    return is_same and has_left(node) and not is_deleted


def _end_departure(replica: Replica, key: NodeKey, now_ms: int) -> None:
    """Stop forwarding for a note. Trash it if only its move outlived an erasure."""
    node = any_node(replica, key)
    is_blank = node and has_outlived_erasure(node) and not body_text(replica, key)
    marking = PutUnlisted(key=key, metadata={ERASURE_UNDONE: True})
    replica.apply(
        [marking, DeleteNode(key)] if is_blank else [],
        now_ms,
        UNDO_REQUEST,
        lambda store, _: end_departure(
            store, key, is_erased=bool(node and is_erased_unaware(node))
        ),
    )


def _forget_deleted_lines(store: Connection, key: NodeKey) -> None:
    if departure := read_departure(store, key):
        done = replace(departure, deleted_lines=())
        write_departure(store, key, done, is_pending=False)


def _new_path(note: _Moved) -> NewPath | None:
    """Return how a note's path has changed; None if it was taken out of a folder that
    was shared meanwhile, and so is meant to stay private.
    """
    before, after = note.departure.item, note.now.item
    if is_displaced(note.now.node.metadata):
        after = before  # another note has got its path
    if not (folder := note.departure.shared_folder):
        return NewPath(before, after)
    for start in (f"{folder}/", f"{folder}{NOT_SHARED}/"):
        before = before.removeprefix(start)
    for start in (f"{folder}/", f"{folder}{NOT_SHARED}/"):
        if after.startswith(start):
            return NewPath(before, after.removeprefix(start), with_folder=True)
    return None


def _settle(
    notes: Sequence[_Moved], now_ms: int, replica: Replica, *, is_out: bool
) -> set[NodeKey]:
    """Store what the successors of notes have got, and trash the notes that have not
    changed again. Return those. `is_out` says that the successors are in another space.
    """
    commands, settled = [], set[NodeKey]()
    for each in notes:
        now = version_of(replica, each.key)
        if now is None or now != each.now:
            continue
        settled.add(each.key)
        if now.node.deleted_ms is None:
            editors = (
                each.edit.editors if each.edit and replica.is_shared and is_out else ()
            )
            is_unchanged = not each.is_edited and now.item == each.departure.item
            command = replace(
                trashing(each.key, each.departure, is_shared=replica.is_shared),
                forwarded=[*map(device_tag, editors)],
                # A restored note may still have the mark of its move.
                unless_restored=is_unchanged,
            )
            commands.append(command)

    def advance(store: Connection, _: object) -> None:
        for each in notes:
            stored = read_departure(store, each.key)
            if (
                stored
                and replace(each.departure, deleted_lines=stored.deleted_lines)
                == stored
            ):
                base = replace(
                    stored,
                    deleted_lines=() if each.is_edited else stored.deleted_lines,
                    item=each.now.item,
                    digest=each.now.digest,
                    is_stale=False,
                    content=None if each.key in settled else each.now.content,
                )
                write_departure(store, each.key, base, is_pending=False)

    replica.apply(commands, now_ms, UNDO_REQUEST, advance)
    return settled


def _merge_into(
    space: RunningSpace, origin: _Moved, own: NoteRef, other: NoteRef, replica: Replica
) -> None:
    """Move the note `own` into `other`. Both are successors of `origin`."""
    now, now_ms = version_of(replica, own.key), space.wall_ms()
    if now is None or now.node.deleted_ms is not None:
        return
    if now.digest != origin.departure.digest:
        successors = Successors(space.notes_folders.linker(replica), now_ms)
        if origin.edit is None or now.content is None:
            return
        if not successors.merge(other.key, Edit(origin.edit.base, now.content)):
            return
    departure = replace(departure_of(now, now_ms), target=other)
    replica.apply(
        [trashing(own.key, departure, is_shared=replica.is_shared)],
        now_ms,
        UNDO_REQUEST,
        lambda store, _: write_departure(store, own.key, departure, is_pending=True),
    )
