"""Finds the baseline of a folder that was away, in its ledger.

Rules of this file:

1. The store first gets the envelopes that the ledger knows other devices to have.
2. A file's baseline is its last record whose change the store has. Later changes were
   lost with a store. They are still on the disk, and the cycle reads them again.
3. If the store has the change of no record, its own entry counts, unless the node has
   changed since. Any other older text would repeat changes that others have undone.
4. Only in the very folder of the ledger is a missing file a deleted one. After a
   restore, the space must also have other devices: whoever has none wants files back.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from functools import cache, partial
from typing import Final

from msgspec.structs import replace

from crdt.graph.origin import (
    former_items,
    has_outlived_erasure,
    is_erased,
    item_in,
    item_tag,
)
from crdt.ids import NodeKey
from crdt.read_model.graph_view import any_node
from crdt.replica.replica import Replica
from crdt.store.sources.notes_folders import (
    DIGEST_BYTES,
    BaselineEntry,
    FileMark,
    content_digest,
)
from crdt.store.sources.replaced_contents import replaced_with_times
from daemon.formats.markdown.notes import MAX_NOTE_BYTES, is_note
from daemon.notes.folders.disk.errors import NoteChangedError
from daemon.notes.folders.graph.first_meetings import past_contents
from daemon.notes.folders.graph.folder_source import FolderSource
from daemon.notes.folders.in_owner import InOwner, in_groups
from daemon.notes.folders.ledger.frames import (
    LedgerFrame,
    NodeRecords,
    common_part,
    histories,
)
from daemon.notes.folders.ledger.ledger import own_vector
from daemon.notes.folders.notes_disk import NotesDisk


def is_behind(frame: LedgerFrame, replica: Replica) -> bool:
    """Whether a store lacks envelopes of a frame that other devices can give it."""
    vector, roster = replica.vector, replica.roster
    # A frame can precede all acknowledgements, so these cases do not depend on them.
    is_empty = replica.is_shared and bool(frame.vector) and not vector
    if is_empty or frame.vector.keys() - roster.members.keys() - {frame.device}:
        return True
    for device, count in roster.counted(frame.elsewhere).items():
        member = roster.member(device)
        cut = member.accepted_through if member and member.is_removed else count
        if vector.get(device, 0) < min(count, cut or 0):
            return True
    return False


def _was_erased(replica: Replica, key: NodeKey) -> bool:
    node = any_node(replica, key)
    return node is not None and (is_erased(node) or has_outlived_erasure(node))


class Resumption:
    """The baseline that a folder's ledger and its store have in common. It blocks."""

    def __init__(
        self,
        in_owner: InOwner,
        source: FolderSource,
        disk: NotesDisk,
        is_current: Callable[[Replica, BaselineEntry], bool],
    ) -> None:
        """`is_current` says whether a node now has the content of an entry."""
        self._in_owner, self._source, self._disk = in_owner, source, disk
        self._is_current = is_current
        self.entries: list[BaselineEntry] = []
        self.replaced: Final[dict[NodeKey, list[tuple[bytes, int]]]] = {}
        """The texts that the daemon has written over, each with the time. For one that
        was lost, it is the text of the backup, or empty.
        """
        self.has_lost_texts = False
        """Whether an editor may have a text that only a lost store had."""
        self.undecided: Final[set[str]] = set()
        """The ledger's paths whose files got no entry, and may be old copies."""
        self.is_original = False
        """Whether this is the very folder of the ledger, and no copy."""
        self.may_delete = False
        """Whether its missing files count as deleted."""

    def find(
        self, frames: Sequence[LedgerFrame], stored: Iterable[BaselineEntry]
    ) -> None:
        """Fill in the attributes; `stored` is the store's own baseline."""
        if not frames:
            return
        known, own = histories(frames), {each.node: each for each in stored}
        found: list[BaselineEntry] = []
        for keys in in_groups([*known]):
            some = {key: known[key] for key in keys}
            found += self._in_owner(partial(self._common_entries, some, own))
        last = [e for each in known.values() if (e := each[-1][1].entry)]
        marks = {each.path: self._disk.mark(each.path) for each in (*found, *last)}
        is_same = (each.file.is_still(marks[each.path]) for each in last)
        self.is_original = frames[-1].inode == self._disk.check() and any(is_same)
        self.may_delete = self.is_original and self._in_owner(
            lambda e: (
                e.identity.device == frames[-1].device
                or any((frames[-1].elsewhere, *e.acknowledged.values()))
            )
        )
        digests = {e.digest for x in (*found, *last) for e in (x, x.planned or x)}
        # An entry from before a lost rename may have the path of a later one.
        found.sort(key=lambda each: each == known[each.node][-1][1].entry)
        self.entries = [
            each
            for each in {each.path: each for each in found}.values()
            if not self._is_outdated(each, marks[each.path], digests)
        ]
        taken = {each.path for each in self.entries}
        self.undecided.update(e.path for e in last if e.path not in taken)

    def contents(self, entries: Sequence[BaselineEntry]) -> list[tuple[NodeKey, bytes]]:
        """Return the merge bases of notes, as far as files or the history have them."""
        notes = [each for each in entries if is_note(each.path)]
        files = self._disk.contents([each.path for each in notes], MAX_NOTE_BYTES)

        def find(replica: Replica) -> list[tuple[NodeKey, bytes]]:
            found = []
            for each in notes:
                wanted = {each.digest, (each.planned or each).digest} - {b""}
                # An erased text must not get into the store again.
                is_blank = _was_erased(replica, each.node)
                file = b"" if is_blank else files.get(each.path, b"")
                texts = {content_digest(file): file}
                if not wanted <= texts.keys():
                    texts |= self._texts(replica, each.node)
                found += [(each.node, texts[e]) for e in wanted if e in texts]
            return found

        return self._in_owner(find)

    def _common_entries(
        self,
        known: Mapping[NodeKey, NodeRecords],
        stored: Mapping[NodeKey, BaselineEntry],
        replica: Replica,
    ) -> list[BaselineEntry]:
        held, found = own_vector(replica), list[BaselineEntry]()
        for key, history in known.items():
            texts, own = cache(partial(self._texts, replica, key)), stored.get(key)
            common = common_part(history, held, partial(self._has_had, replica, texts))
            if common:
                entry = common[-1][1].entry
            else:
                entry = own if own and self._is_current(replica, own) else None
            if entry is not None:
                found.append(entry)
                self._note_replaced(history, texts, own)
        return found

    def _note_replaced(
        self,
        history: NodeRecords,
        texts: Callable[[], Mapping[bytes, bytes]],
        stored: BaselineEntry | None,
    ) -> None:
        for frame, record in history:
            entry = record.entry
            is_write = entry and entry.digest and entry.planned and entry.planned.digest
            if not (entry and is_write and is_note(entry.path)):
                continue
            if (text := texts().get(entry.digest)) is None:
                self.has_lost_texts = True
                text = texts().get(stored.digest, b"") if stored else b""
            self.replaced.setdefault(entry.node, []).append((text, frame.time_ms))

    def _has_had(
        self,
        replica: Replica,
        texts: Callable[[], Mapping[bytes, bytes]],
        entry: BaselineEntry,
    ) -> bool:
        """Whether a node has had the path and the content of an entry."""
        if (node := any_node(replica, entry.node)) is None:
            return self._is_current(replica, entry)  # an editor's file has no node
        tags = item_tag(item_in(node.metadata) or ""), *former_items(node.metadata)
        digest = (entry.planned or entry).digest
        if item_tag(entry.item) not in tags:
            return False
        if not digest:  # its file is being removed, or has no base
            return True
        if is_note(entry.path):
            return digest in texts()
        return self._is_current(replica, replace(entry, digest=digest))

    def _texts(self, replica: Replica, key: NodeKey) -> dict[bytes, bytes]:
        """Return the versions of a note's file that the store has, by digest."""
        read = partial(replaced_with_times, folder=self._source.folder, node=key)
        replaced = (text for text, _ in replica.read_store(read))
        shown = self._source.shown.content(replica, key)
        texts = (*replaced, *past_contents(replica, key), shown)
        return {content_digest(each): each for each in texts}

    def _is_outdated(
        self, entry: BaselineEntry, mark: FileMark | None, digests: set[bytes]
    ) -> bool:
        """Whether an older file has taken the place of an entry's, as from a backup.

        A file with one of the ledger's `digests` may have been renamed.
        """
        if mark is None or mark.time_ns >= entry.file.time_ns:
            return False
        with suppress(NoteChangedError):
            found = self._disk.sha256(entry.path, mark)
            return digests.isdisjoint((found, found[:DIGEST_BYTES]))
        return False
