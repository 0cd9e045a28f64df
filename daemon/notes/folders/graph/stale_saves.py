"""Finds the bases of saves in the store, for one folder; `save_base` has the rules.

Where those see no stale save, `save_check` looks once more.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import partial
from itertools import dropwhile, islice
from typing import Any, Final

import msgspec

from crdt.graph.origin import has_all_versions, moved_to
from crdt.graph.records import Node
from crdt.ids import NodeKey, format_id
from crdt.merging.conflict_records import (
    MAX_RECORD_BYTES,
    MAX_RECORDS,
    ConflictRecord,
    ConflictText,
    NotePart,
    differences,
    records_in,
    with_side,
)
from crdt.merging.front_merge import merge_fronts
from crdt.merging.results import MergedText
from crdt.merging.save_check import unseen_base
from crdt.merging.text_merge import merge_texts
from crdt.read_model.graph_view import any_node, visible_node
from crdt.read_model.text_search.names import mentioning
from crdt.replica.replica import Replica
from crdt.store.database import Connection
from crdt.store.sources.notes_folders import (
    UNMARKED,
    BaselineEntry,
    FileMark,
    NotesFolder,
    content_digest,
    read_agreed,
    read_notes_folders,
)
from crdt.store.sources.replaced_contents import (
    add_replaced,
    delete_replaced,
    expired_replaced,
    forget_replaced,
    last_replaced_ms,
    read_replaced,
)
from daemon.formats.markdown.notes import text_of
from daemon.notes.folders.graph.file_contents import ReadNote
from daemon.notes.folders.graph.first_meetings import past_contents
from daemon.notes.folders.graph.folder_source import FolderSource
from daemon.notes.folders.graph.save_base import (
    added_lines,
    common_lines,
    is_blind_edit,
    is_in_doubt,
    text_before,
    without_deletions,
)
from daemon.notes.folders.in_owner import InOwner

OPEN_MS: Final = 5 * 60_000
"""How long after a change a save that lacks it is merged with it."""
LATE_MS: Final = 7 * 24 * 3_600_000
"""How long after a change a save that lacks it gets a conflict, although it wins."""
MAX_REPEATS: Final = 3
"""How often the same stale save is merged again. Then it wins, so that an editor and
the daemon never write two versions over each other for ever.
"""


class SaveOrigin(msgspec.Struct, frozen=True):
    """The content of a note on which a save is based."""

    base: bytes
    """The base of the merge."""
    dropped: Sequence[dict[str, Any]] = ()
    """If the save wins over changes that it lacks: their conflict records, as JSON."""
    loaded: bytes | None = None
    """The content that the editor had loaded, if that is not `base`."""


class StaleSaves:
    """Detects saves based on an outdated text. Methods with a `replica` run in the
    owner thread; the others wait for it.
    """

    def __init__(
        self, in_owner: InOwner, source: FolderSource, wall_ms: Callable[[], int]
    ) -> None:
        self._in_owner = in_owner
        self._source = source
        self._wall_ms = wall_ms
        self._added_ms: dict[int, int] = {}
        """When lines were last added to a file, by their hashes."""
        self._expired_ms = 0
        self._folder: NotesFolder | None = None
        """The folder's settings as of the first save, which follows any restore."""
        self._repeats: dict[NodeKey, tuple[bytes, set[FileMark]]] = {}
        """The digest of a note's repeated stale save, and the file's mark each time."""
        self._inherited: dict[NodeKey, Sequence[tuple[bytes, int]]] = {}
        """Contents that notes had before they were shared, each with the time of its
        replacement. They are private, so they never enter this store.
        """

    def inherit(
        self,
        entries: Sequence[BaselineEntry],
        overwritten: Callable[[str, int], Sequence[tuple[bytes, int]]],
    ) -> None:
        """Set the personal contents on which the next saves of `entries` may be based,
        if their folder was shared recently. `overwritten` takes a path and a time.
        """
        since_ms = self._wall_ms() - LATE_MS

        def find(replica: Replica) -> list[BaselineEntry]:
            added_ms = self._settings(replica).added_ms
            return [
                each
                for each in (entries if added_ms > since_ms else ())
                if each.file.time_ns // 1_000_000 <= added_ms
                or self._last_ms(replica, each.node)
            ]

        self._inherited = {}
        due = self._in_owner(find) if entries else ()
        self._inherited = {e.node: overwritten(e.path, since_ms) for e in due}

    def origin_of(self, replica: Replica, read: ReadNote, held: bytes) -> SaveOrigin:
        """Return the content on which a saved file is based: `held`, unless the save is
        stale.
        """
        origin = self._guessed_origin(replica, read, held)
        if origin.base != held or origin.dropped:
            return origin
        return self._checked_origin(replica, read, held) or origin

    def _checked_origin(
        self, replica: Replica, read: ReadNote, held: bytes
    ) -> SaveOrigin | None:
        """Return the origin of a save in which `save_check` finds a change undone."""
        agreed, saved = read.agreed, read.content
        if agreed is None or not (former := self._former(replica, read, LATE_MS)):
            return None
        listed, is_elsewhere = (
            _listed(replica, agreed),
            self._elsewhere(replica, agreed),
        )
        present = _text(_as_settled(held, saved, listed))
        gone = {*present.splitlines()} - {*_text(saved).splitlines()}
        if any(is_elsewhere(line.strip()) for line in gone):
            return None  # the person has cut it from here
        contents = {_text(each): each for each in former}
        is_usual = partial(_is_usual, replica)
        found = unseen_base(_text(saved), present, [*contents], is_usual)
        if found is None:
            return None
        base = contents[found]
        is_open = base != saved and base in self._former(replica, read, OPEN_MS)
        if is_open and not merge_texts(found, _text(saved), _text(held)).conflicts:
            return SaveOrigin(base)
        return _winning(base, saved, held, listed)

    def _elsewhere(
        self, replica: Replica, agreed: BaselineEntry
    ) -> Callable[[str], bool]:
        """Return a test for lines that other files got since a note changed."""
        last_ms = self._last_ms(replica, agreed.node) or 0
        # The first reading of a shared folder has added each of its lines.
        inherited = self._inherited.get(agreed.node, ())
        is_inherited = any(time_ms == last_ms for _, time_ms in inherited)
        return lambda line: (
            self._added_ms.get(hash(line), 0) > last_ms and not is_inherited
        )

    def _guessed_origin(
        self, replica: Replica, read: ReadNote, held: bytes
    ) -> SaveOrigin:
        origin, agreed = self._known_origin(replica, read, held), read.agreed
        if agreed is None or origin != SaveOrigin(held):
            return origin
        is_inferred = agreed.file == UNMARKED
        node = any_node(replica, agreed.node) if is_inferred else None
        moved = node if node and moved_to(node) is not None else None
        if moved and self.may_lack_base(replica, moved, read.mark):
            kept = common_lines(held, read.content)
            dropped = _dropped(kept, read.content, held, ())
            return SaveOrigin(kept) if dropped is None else SaveOrigin(held, dropped)
        folder = self._recently_restored(replica)
        held_ms = agreed.file.time_ns // 1_000_000
        if folder is None or not folder.backup_ms < held_ms <= folder.added_ms:
            return origin
        # Each line that is newer than the backup may have arrived after it was loaded.
        older = self._former(replica, read, LATE_MS)[:1]
        loaded = common_lines(held, b"\n".join((read.content, *older)))
        if not older or not is_blind_edit(read.content, held, loaded):
            return origin
        return SaveOrigin(held, _dropped(loaded, read.content, held, ()) or ())

    def may_lack_base(self, replica: Replica, node: Node, file: FileMark) -> bool:
        """Whether a note's file may come from a version that only a lost
        store had: the history has a gap, and the file is older than the folder's
        record, or that was restored recently.
        """
        is_older = file.time_ns // 1_000_000 <= self._settings(replica).added_ms
        if not (is_older or self._recently_restored(replica)):
            return False
        known = map(content_digest, past_contents(replica, node.key))
        return not has_all_versions(node, known)

    def _known_origin(
        self, replica: Replica, read: ReadNote, held: bytes
    ) -> SaveOrigin:
        """Return the origin of a save among the file's replaced contents."""
        agreed, saved = read.agreed, read.content
        if agreed is None or self._last_ms(replica, agreed.node) is None:
            return SaveOrigin(held)
        is_elsewhere = self._elsewhere(replica, agreed)
        base_among = partial(
            text_before,
            saved,
            held,
            is_elsewhere=is_elsewhere,
            is_usual=partial(_is_usual, replica),
        )
        recent = self._former(replica, read, OPEN_MS)
        base, former = base_among(recent), self._former(replica, read, LATE_MS)
        if base != held:
            # The editor may have missed an earlier change too.
            older = base if former == recent else base_among(former)
            is_earlier = older != held and is_blind_edit(saved, base, older)
            base = older if is_earlier else base
            if self._recently_restored(replica):
                return SaveOrigin(without_deletions(base, held, saved), loaded=base)
            return SaveOrigin(base)
        listed = _listed(replica, agreed)
        # The first text that was replaced here is the last one that was saved here.
        inherited = [each for each, _ in self._inherited.get(agreed.node, ())]
        is_repeated = saved == next(dropwhile(inherited.__contains__, former), None)
        if is_repeated and any(_is_of_own_save(replica, e) for e in listed):
            if self._count_repeat(agreed.node, read) <= MAX_REPEATS:
                return SaveOrigin(saved)
            return SaveOrigin(held, _dropped(saved, saved, held, ()) or ())
        is_new = bool(recent) and saved not in recent
        if is_new and is_in_doubt(
            saved, _as_settled(held, saved, listed), recent[0], is_elsewhere
        ):
            return SaveOrigin(held, _dropped(recent[0], saved, held, listed) or ())
        base = held if former == recent else base_among(former)
        if base == held or not is_blind_edit(saved, held, base):
            return SaveOrigin(held)
        return _winning(base, saved, held, listed)

    def loaded_digests(self, files: Sequence[ReadNote]) -> dict[NodeKey, bytes]:
        """Return the digests of the outdated contents on which some saves are based."""

        def find(replica: Replica) -> Iterator[tuple[NodeKey, bytes]]:
            for read in files:
                if read.agreed and (held := self._source.content(replica, read.agreed)):
                    origin = self.origin_of(replica, read, held)
                    # A repeated stale save is its own base, and no version of the note.
                    if (loaded := origin.loaded or origin.base) not in (
                        held,
                        read.content,
                    ):
                        yield read.agreed.node, content_digest(loaded)

        return self._in_owner(lambda replica: dict(find(replica))) if files else {}

    def _recently_restored(self, replica: Replica) -> NotesFolder | None:
        """Return the folder if an editor may hold a text that only a lost store had."""
        folder = self._settings(replica)
        is_recent = folder.added_ms > self._wall_ms() - LATE_MS
        return folder if folder.backup_ms and is_recent else None

    def _settings(self, replica: Replica) -> NotesFolder:
        if self._folder is None:
            self._folder = replica.read_store(read_notes_folders)[self._source.folder]
        return self._folder

    def _count_repeat(self, key: NodeKey, read: ReadNote) -> int:
        digest = content_digest(read.content)
        if self._repeats.get(key, (b"",))[0] != digest:
            self._repeats[key] = digest, set()
        (marks := self._repeats[key][1]).add(read.mark)
        return len(marks)

    def note_lines(self, replica: Replica, files: Iterable[ReadNote]) -> None:
        """Record the lines that these saves add, which may have been moved from another
        file.
        """
        now_ms = self._wall_ms()
        for read in files:
            held = self._source.content(replica, read.agreed) if read.agreed else None
            known = [held or b"", *self._former(replica, read, OPEN_MS)]
            for line in map(hash, added_lines(read.content, known)):
                self._added_ms[line] = now_ms

    def look_ahead(self, files: Sequence[ReadNote]) -> None:
        """Record the added lines of files that are merged in a later transaction."""
        self._in_owner(partial(self.note_lines, files=files))

    def are_possible(self, nodes: Sequence[NodeKey]) -> bool:
        """Whether a save of any of `nodes` could be merged as a stale one."""
        return self._in_owner(
            lambda replica: any(
                (self._last_ms(replica, each) or 0) > self._expired_ms for each in nodes
            )
        )

    def replaced(self, replica: Replica, node: NodeKey, after_ms: int) -> list[bytes]:
        """Return the stored contents of a note's file that were replaced after a time,
        oldest first.
        """
        place = self._source.folder, node, after_ms
        return replica.read_store(lambda store: read_replaced(store, *place))

    def allow_for(self, contents: Mapping[str, bytes]) -> None:
        """Store the files that notes had in another space, by item, as merge bases."""
        read = partial(read_agreed, folder=self._source.folder)
        self.keep_replaced(
            {
                each.node: [(content, self._wall_ms())]
                for each in self._in_owner(lambda replica: replica.read_store(read))
                if (content := contents.get(each.item))
                if content_digest(content) != each.digest
            }
        )

    def keep_replaced(
        self, contents: Mapping[NodeKey, Sequence[tuple[bytes, int]]]
    ) -> None:
        """Store notes' former contents as merge bases, each with its time."""

        def add(store: Connection) -> None:
            for node, former in contents.items():
                for content, time_ms in former:
                    add_replaced(store, self._source.folder, node, content, time_ms)

        if any(contents.values()):
            self._in_owner(lambda replica: replica.write_store(add))

    def rule_out(self, nodes: Sequence[NodeKey]) -> None:
        """Record that no editor holds an outdated text of `nodes`."""
        if nodes:
            forget = partial(forget_replaced, folder=self._source.folder, nodes=nodes)
            self._in_owner(lambda replica: replica.write_store(forget))

    def expire(self) -> None:
        """Drop replaced texts and added lines older than `OPEN_MS`, at most once in
        that interval. The texts that an editor is likely to have stay for `LATE_MS`.
        Call only when no file awaits reading.
        """
        until_ms = self._wall_ms() - OPEN_MS
        if abs(until_ms - self._expired_ms) < OPEN_MS:
            return
        self._expired_ms = until_ms
        self._added_ms = {e: ms for e, ms in self._added_ms.items() if ms > until_ms}
        place = self._source.folder, until_ms, until_ms + OPEN_MS - LATE_MS, OPEN_MS

        def expire(replica: Replica) -> None:
            if rows := replica.read_store(lambda e: expired_replaced(e, *place)):
                replica.write_store(partial(delete_replaced, rows=rows))

        self._in_owner(expire)

    def _former(self, replica: Replica, read: ReadNote, within_ms: int) -> list[bytes]:
        """Return a note's texts that were replaced within some time before a save."""
        agreed = read.agreed
        if agreed is None or (last_ms := self._last_ms(replica, agreed.node)) is None:
            return []
        # The daemon may have been stopped since the save. But the time of a file
        # counts only if it is plausible: programs set it, and disks have own clocks.
        now_ms, file_ms = self._wall_ms(), read.mark.time_ns // 1_000_000
        saved_ms = file_ms if last_ms <= file_ms <= now_ms else now_ms
        after_ms, inherited = saved_ms - within_ms, self._inherited.get(agreed.node, ())
        stored = self.replaced(replica, agreed.node, after_ms)
        return [*(each for each, time_ms in inherited if time_ms > after_ms), *stored]

    def _last_ms(self, replica: Replica, node: NodeKey) -> int | None:
        read = partial(last_replaced_ms, folder=self._source.folder, node=node)
        inherited = (time_ms for _, time_ms in self._inherited.get(node, ()))
        return replica.read_store(read) or max(inherited, default=None)


def _listed(replica: Replica, entry: BaselineEntry) -> list[ConflictRecord]:
    node = visible_node(replica, entry.node)
    return [*records_in(node.metadata).values()] if node else []


def _winning(
    loaded: bytes, saved: bytes, held: bytes, listed: Sequence[ConflictRecord]
) -> SaveOrigin:
    """Return the origin of a stale save that wins, and lists what it lacks."""
    dropped = _dropped(loaded, saved, held, listed)
    # What no conflict can hold must stay in the note.
    return SaveOrigin(loaded) if dropped is None else SaveOrigin(held, dropped, loaded)


def _text(content: bytes) -> str:
    return content.decode(errors="replace")


def _is_of_own_save(replica: Replica, conflict: ConflictRecord) -> bool:
    """Whether a conflict was left by the merge of a stale save on this device."""
    # Conflicts in front matter name no authors.
    is_own = conflict.authors[1].device in ("", format_id(replica.identity.device))
    return is_own and conflict.kind == "stale_save" and bool(conflict.sides[1])


def _as_settled(held: bytes, saved: bytes, listed: Sequence[ConflictRecord]) -> bytes:
    """Return a note's content, with each conflict resolved to the side a save keeps."""
    text, lines = held.decode(errors="replace"), {*text_of(saved).body.splitlines()}
    within = ConflictText(text_of(held).body)
    for conflict in filter(None, (within.find(e) for e in listed if e.part == "text")):
        kept = [
            each for each in conflict.sides if each and {*each.splitlines()} <= lines
        ]
        if len(kept) == 1:
            text = text.replace(conflict.passage, kept[0], 1)
    return text.encode()


def _dropped(
    loaded: bytes, saved: bytes, held: bytes, listed: Sequence[ConflictRecord]
) -> list[dict[str, Any]] | None:
    """Return conflict records in `saved` for the changes from `loaded` to `held`, which
    it lacks. Return None if a node has no room for them beside those `listed`.
    """
    old, own, new = map(text_of, (loaded, saved, held))
    body = merge_texts(old.body, own.body, new.body)
    records = (
        *_records("front", own.front, merge_fronts(old.front, own.front, new.front)),
        *islice(_records("text", own.body, body), MAX_RECORDS + 1),
    )
    size = len(msgspec.json.encode((*records, *listed)))
    if len(records) > MAX_RECORDS or size > MAX_RECORD_BYTES:
        return None
    return [each.as_json() for each in records]


def _records(
    part: NotePart, saved: str, merged: MergedText
) -> Iterator[ConflictRecord]:
    within = ConflictText(saved)
    for each in differences(saved, with_side(merged.text, merged.conflicts, 1)):
        conflict = each._replace(sides=each.sides[::-1])
        if record := within.record(conflict, "stale_save", part):
            yield record


def _is_usual(replica: Replica, word: str) -> bool:
    """Whether several nodes have a word."""
    while replica.maintenance.index_queued():
        pass
    return len(replica.read_store(partial(mentioning, name=word, limit=2))) > 1
