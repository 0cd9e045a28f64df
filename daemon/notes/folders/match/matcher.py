"""Says where the note of each missing or changed file is now, in the whole vault.

Rules of this file:

1. Stronger evidence comes first, in whichever space: stat, then digest, then lines.
2. A file is the successor of one note at most. Only one that is none can be an editor's
   save of a note that has left its path.
3. A note whose path has another file moves on only if that file is another note's, or
   does not resemble it. Otherwise the file is an edit, and a similar one is a copy.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence, Set
from itertools import islice
from posixpath import basename, dirname
from typing import Final

from msgspec.structs import replace

from crdt.ids import NodeKey
from crdt.store.sources.departures import Destination
from crdt.store.sources.notes_folders import (
    IGNORED,
    UNMARKED,
    BaselineEntry,
    content_digest,
)
from daemon.formats.markdown.notes import is_note
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.match.evidence import OtherFolder, Vault, identities
from daemon.notes.folders.match.former_paths import late_saves
from daemon.notes.folders.note_paths import SyncKind, item_at, kind_at
from daemon.notes.folders.plan.states import FileNow, Scanned, Verdicts
from daemon.notes.imports.renames import (
    BY_LINES,
    BY_WORDS,
    own_text,
    similar,
    template_lines,
)

_NEIGHBOURS: Final = 16
"""The number of nearby notes that are searched for the lines of a template."""
_COMPARED: Final = 100
_BY_HAND: Final = 3
"""If more files than this are replaced at once, a program has edited them."""

type _Chain = dict[NodeKey, str]
"""Notes by the paths that they took from each other, in order."""


def match(baseline: Baseline, files: Scanned, vault: Vault) -> Verdicts:
    """Return the verdicts on the scanned `files` of one of a vault's folders.

    A file without a verdict is the same note as before, a new one, or gone.
    """
    return _Matcher(baseline, files, vault).verdicts()


class _Matcher:
    def __init__(self, baseline: Baseline, files: Scanned, vault: Vault) -> None:
        self._baseline, self._vault = baseline, vault
        self._new: dict[str, FileNow] = {}
        """The files at unknown paths that have no note yet."""
        self._changed: dict[str, FileNow] = {}
        self._missing: list[BaselineEntry] = []
        for path, file in files.items():
            if kind_at(path) is SyncKind.EDITOR:
                continue  # its path is its identity
            if (entry := baseline.at(path)) is None:
                self._new |= {path: file} if file else {}
            elif file is None:
                self._missing.append(entry)
            elif file.digest != entry.digest:
                self._changed[path] = file
        self._renamed: dict[NodeKey, str] = {}
        self._crossed: dict[NodeKey, Destination] = {}
        self._replaced: list[BaselineEntry] = []
        """The notes whose paths have other files with unlike texts."""

    def verdicts(self) -> Verdicts:
        files = self._new | self._changed
        found = self._displaced() or self._moved()
        if found.are_displaced and found.crossed:
            return found
        taken = {*found.renamed.values()}
        rest = {path: file for path, file in files.items() if path not in taken}
        saves = [*late_saves(self._baseline, rest, self._vault)]
        lost = {e.file.inode for e in self._replaced if e.node not in found.renamed}
        return replace(found, late_saves=saves, replaced=lost - {0})

    def _moved(self) -> Verdicts:
        inodes = {e.mark.inode for e in (*self._new.values(), *self._changed.values())}
        self._cross_by_stat([e for e in self._left() if e.file.inode not in inodes])
        self._rename_by_lines(self._rename_by_digest())
        self._cross_by_stat(self._left())
        self._cross_by_lines()
        return Verdicts(
            self._renamed | self._swaps(),
            crossed=self._crossed,
            unread=self._unread(),
            removed_elsewhere=self._removed_elsewhere(),
        )

    def _entry(self, path: str) -> BaselineEntry:
        return self._baseline.entries[self._baseline.paths[path]]

    def _left(self) -> list[BaselineEntry]:
        """Return the entries of the missing files that may be in another space."""
        return [
            each
            for each in self._missing
            if each.node not in self._renamed and each.node not in self._crossed
            if each.file != IGNORED
        ]

    def _displaced(self) -> Verdicts | None:
        """Find the notes that moved while an unlike text took their paths.

        Some editors keep a note's old text under another name; the file at the original
        path is then still the note.
        """
        new = [*filter(is_note, self._new)]
        changed = [self._entry(path) for path in self._changed if is_note(path)]
        replaced = [
            e for e in changed if self._changed[e.path].mark.inode != e.file.inode
        ]
        may_be_moved = self._vault.has_others or len(replaced) <= _BY_HAND
        compared = changed if new else replaced if may_be_moved else []
        before, template = self._own_texts(compared)
        now = self._vault.contents(each.path for each in compared)
        unlike = {
            each.node: before[each.node]
            for each in compared
            if each.path in now
            if not BY_LINES.holds(before[each.node], _own(now[each.path], template))
        }
        self._replaced = [each for each in replaced if each.node in unlike]
        self._cross_by_stat(self._replaced)
        if self._crossed:
            return Verdicts(crossed=self._crossed, are_displaced=True)
        found = unlike and _similar(unlike, template, self._vault.contents(new))
        return Verdicts(found, are_displaced=True) if found else None

    def _rename_by_digest(self) -> dict[NodeKey, _Chain]:
        """Pair missing notes with equal files. Return the chains that end without one,
        by their last notes: a file may have been renamed over another one.
        """
        same = defaultdict[bytes, dict[str, None]](dict)
        for path, file in self._new.items():
            same[file.digest][path] = None
        passed_on = _by_digest(self._changed)
        inodes = {file.mark.inode: path for path, file in self._new.items()}
        unfinished: dict[NodeKey, _Chain] = {}
        # A file goes to the note that had its inode, if equal notes are missing.
        for each in sorted(self._missing, key=lambda e: e.file.inode not in inodes):
            if each.node in self._crossed:
                continue
            entry, chain = each, dict[NodeKey, str]()
            while not same[entry.digest] and passed_on[entry.digest]:
                chain[entry.node] = passed_on[entry.digest].pop()
                entry = self._entry(chain[entry.node])
            if paths := same[entry.digest]:
                path = _best(entry, paths, inodes)
                del paths[path], self._new[path]
                self._renamed |= chain | {entry.node: path}
            else:
                unfinished[entry.node] = chain
        return unfinished

    def _rename_by_lines(self, unfinished: Mapping[NodeKey, _Chain]) -> None:
        entries = (self._baseline.entries[key] for key in unfinished)
        notes = [each for each in entries if is_note(each.path)]
        if notes and (new := [*filter(is_note, self._new)]):
            found = _similar(*self._own_texts(notes), self._vault.contents(new))
            for key, path in found.items():
                self._renamed |= unfinished[key] | {key: path}

    def _swaps(self) -> dict[NodeKey, str]:
        """Return the new paths of known files that only took each other's paths."""
        taken = {*self._renamed.values()}
        changed = {at: e for at, e in self._changed.items() if at not in taken}
        entries, holders = [*map(self._entry, changed)], _by_digest(changed)
        targets = {}
        if mixed := [e for e in _mixed_up(entries, changed) if is_note(e.path)]:
            now = self._vault.contents(each.path for each in mixed)
            found = _similar(*self._own_texts(mixed), now)
            targets = {self._baseline.entries[e].path: at for e, at in found.items()}
        for each in entries:
            paths = holders.get(each.digest, [])
            is_only = len(paths) == len(holders[changed[each.path].digest]) == 1
            if is_only and kind_at(paths[0]) is kind_at(each.path):
                targets[each.path] = paths[0]
        swapped: dict[NodeKey, str] = {}
        for start in [*targets]:
            chain, path = dict[NodeKey, str](), start
            while path in targets:
                key, path = self._baseline.paths[path], targets.pop(path)
                chain[key] = path
            if path == start and len(chain) > 1:
                swapped |= chain
        return swapped

    def _cross_by_stat(self, entries: Sequence[BaselineEntry]) -> None:
        # After a kill, the baseline may lack the marks of the last files it wrote.
        unmarked = {basename(each.path) for each in entries if each.file == UNMARKED}
        for folder in self._vault.other_folders() if entries else ():
            free = self._free(folder, folder.marks)
            paths = {e: at for at in free for e in identities(at, folder.marks[at])}
            named = [at for at in free if is_note(at) and basename(at) in unmarked]
            for path, content in self._vault.contents(named, folder).items():
                paths[content_digest(content), basename(path)] = path
            taken = set[str]()
            for each in (e for e in entries if e.node not in self._crossed):
                by_digest = each.digest, basename(each.path)
                known = (*identities(each.path, each.file), by_digest)
                found = (paths[e] for e in known if e in paths)
                if path := next((at for at in found if at not in taken), ""):
                    self._crossed[each.node] = folder.destination(path)
                    taken.add(path)

    def _cross_by_lines(self) -> None:
        """Pair missing notes with the files in other spaces that have similar lines."""
        for is_last_resort in (False, True)[: 1 + self._vault.has_just_started]:
            for folder in self._vault.other_folders() if self._left() else ():
                notes = [each for each in self._left() if is_note(each.path)]
                paths = (
                    _later_namesakes(notes, folder)
                    if is_last_resort
                    else folder.new | _with_inodes(notes, folder)
                )
                free = self._free(folder, filter(is_note, sorted(paths)))
                new = [path for path in free if item_at(path) not in folder.claimed]
                if notes and new:
                    now = self._vault.contents(new, folder)
                    for key, path in _similar(*self._own_texts(notes), now).items():
                        self._crossed[key] = folder.destination(path)

    def _free(self, folder: OtherFolder, paths: Iterable[str]) -> list[str]:
        """Return the `paths` of another folder that no verdict has yet."""
        crossed = self._crossed.values()
        taken = {each.item for each in crossed if each.source == folder.source}
        return [path for path in paths if item_at(path) not in taken]

    def _unread(self) -> dict[NodeKey, bytes]:
        """Read the notes that have crossed, and were saved since they last synced."""
        saved = {
            to.mark: key
            for key, to in self._crossed.items()
            if not self._baseline.entries[key].file.is_renamed(to.mark)
        }
        found: dict[NodeKey, bytes] = {}
        for folder in self._vault.other_folders() if saved else ():
            marks = folder.marks.items()
            keys = {at: saved[mark] for at, mark in marks if mark in saved}
            read = self._vault.contents(filter(is_note, keys), folder)
            found |= {keys[path]: content for path, content in read.items()}
        return found

    def _removed_elsewhere(self) -> set[NodeKey]:
        """Return the notes whose files were moved into another space's folder, and then
        deleted by its sync because their paths belonged to trashed notes.
        """
        folders = self._vault.other_folders() if self._left() else ()
        removed = {e.inode: e for folder in folders for e in folder.removed if e.inode}
        return {
            each.node
            for each in self._left()
            if (mark := removed.get(each.file.inode)) and each.file.is_renamed(mark)
            if each.file.touched_ns <= mark.touched_ns  # else the inode was used again
        }

    def _own_texts(
        self, notes: Sequence[BaselineEntry]
    ) -> tuple[dict[NodeKey, str], set[str]]:
        """Return the `own_text` that notes had at their last sync, and the lines of the
        templates in their folders.
        """
        if not notes:
            return {}, set()
        folders = {dirname(each.path) for each in notes}
        beside = (
            each
            for each in self._baseline.entries.values()
            if dirname(each.path) in folders and is_note(each.path)
        )
        contents = self._vault.synced([*notes, *islice(beside, _NEIGHBOURS)])
        template = template_lines(map(_text, {*contents.values()}))
        return {e.node: _own(contents[e.node], template) for e in notes}, template


def _similar(
    gone: Mapping[NodeKey, str], template: Set[str], new: Mapping[str, bytes]
) -> dict[NodeKey, str]:
    """Pair `gone` notes with the `new` files that have most of their own lines, or else
    nearly all their words, as after a formatter's work.
    """
    now = {path: _own(content, template) for path, content in new.items()}
    found = similar(gone, now, BY_LINES)
    taken = {*found.values()}
    rest = {key: text for key, text in gone.items() if key not in found}
    others = {path: text for path, text in now.items() if path not in taken}
    return found | similar(rest, others, BY_WORDS)


def _by_digest(files: Mapping[str, FileNow]) -> defaultdict[bytes, list[str]]:
    found = defaultdict[bytes, list[str]](list)
    for path, file in files.items():
        found[file.digest].append(path)
    return found


def _best(
    entry: BaselineEntry, paths: Collection[str], inodes: Mapping[int, str]
) -> str:
    """Pick the likeliest new path of a file among `paths` with identical content."""
    same_file, name = inodes.get(entry.file.inode, ""), basename(entry.path)
    if same_file in paths:
        return same_file
    return max(islice(paths, _COMPARED), key=lambda path: basename(path) == name)


def _mixed_up(
    entries: Sequence[BaselineEntry], files: Mapping[str, FileNow]
) -> Collection[BaselineEntry]:
    """Return the `entries` of changed files of which one has another's former content,
    or which have exchanged their inodes. Other changed files need no comparison.
    """
    by_digest = {each.digest: each for each in entries}
    by_inodes = {(e.file.inode, files[e.path].mark.inode): e for e in entries}
    mixed: dict[NodeKey, BaselineEntry] = {}
    for entry in entries:
        file = files[entry.path]
        other = by_digest.get(file.digest)
        if other is None and file.mark.inode != entry.file.inode:
            other = by_inodes.get((file.mark.inode, entry.file.inode))
        if other is not None:
            mixed |= {entry.node: entry, other.node: other}
    return mixed.values()


def _with_inodes(missing: Iterable[BaselineEntry], folder: OtherFolder) -> set[str]:
    """Return the paths of the files that have the inode of a missing one."""
    inodes = {each.file.inode for each in missing} - {0}
    return {path for path, mark in folder.marks.items() if mark.inode in inodes}


def _later_namesakes(missing: Iterable[BaselineEntry], folder: OtherFolder) -> set[str]:
    """Return the paths of later files that have the name of a missing one."""
    saved_ns = {basename(each.path): each.file.time_ns for each in missing}
    return {
        path
        for path, mark in folder.marks.items()
        if mark.time_ns > saved_ns.get(basename(path), mark.time_ns)
    }


def _own(content: bytes, template: Set[str]) -> str:
    return own_text(_text(content), template)


def _text(content: bytes) -> str:
    return content.decode(errors="replace")
