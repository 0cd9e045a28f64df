"""Finds the files that move between spaces in a vault, and their notes' embeds.

Rules of this file:

1. An ignored file is neither listed nor copied.
2. An embedded attachment is copied, as other notes may use it. An embedded note is only
   reported: a copy would diverge.
3. A move is planned whole, so that each of its steps can be repeated after a crash.
"""

import posixpath
from collections.abc import Collection, Iterable, Mapping
from functools import cached_property
from itertools import filterfalse
from pathlib import Path
from posixpath import basename
from typing import Final
from urllib.parse import unquote

from crdt.ids import NodeKey
from crdt.merging.canvas_merge import is_canvas
from crdt.store.sources.notes_folders import UNMARKED, FileMark, content_digest
from crdt.store.space_state import PendingMove
from daemon.formats.markdown import link_paths
from daemon.formats.markdown.links import (
    MarkdownLink,
    PlacedLink,
    link_places,
    replaced,
)
from daemon.formats.markdown.note_index import NoteIndex
from daemon.formats.markdown.notes import (
    MAX_NOTE_BYTES,
    SUFFIX,
    dialect_of,
    is_note,
)
from daemon.notes.folders.folder_checks import existing_files
from daemon.notes.folders.note_paths import folded, is_synced, numbered_paths
from daemon.notes.folders.notes_disk import NotesDisk, disk_at

_COPIES: Final = "attachments"


def files_to_share(folder: Path) -> dict[str, FileMark]:
    """Return the files that sharing a folder would sync, by relative path."""
    return existing_files(folder, is_shared=True)


def marked_folders(vault: Path) -> list[Path]:
    """Return the folders of shared spaces in a vault."""
    disk = disk_at(vault)
    disk.scan()
    return [vault / each for each in sorted(disk.ignore.rules.marked)]


def index_of(paths: Iterable[str]) -> NoteIndex:
    """Return an index in which the key of each file is its path."""
    index = NoteIndex()
    for path in paths:
        index.add_attachment(path, NodeKey(path))
    return index


def links_in(disk: NotesDisk, note: str) -> tuple[str, list[PlacedLink]]:
    """Return the text of a note, and its links."""
    content = disk.contents([note], MAX_NOTE_BYTES).get(note, b"")
    text = content.decode(errors="surrogateescape")
    if "[" not in text or len(content) > MAX_NOTE_BYTES:
        return text, []
    # The same length, but without what the parser's cache could not encode.
    plain = text.encode(errors="replace").decode()
    return text, link_places(plain, lambda _: True, dialect_of(note, {}))


def is_embed(text: str, place: PlacedLink) -> bool:
    """Whether a link shows its target in the note."""
    return text.startswith("!", place.whole[0])


def _is_exact(link: MarkdownLink, note: str, target: str) -> bool:
    return link_paths.joined(link.target, note) == target.removesuffix(SUFFIX)


class VaultFiles:
    """The files of a vault and its shared folders, as the editor sees them."""

    def __init__(self, root: Path, shared: Iterable[Path] = ()) -> None:
        """`shared` are folders that may have no marker yet. All methods block."""
        self._root, self._disk, self._shared = root, disk_at(root), [*shared]
        self._disk.ignore.read()

    @cached_property
    def paths(self) -> set[str]:
        """The paths of all files. Sharing notes without embeds needs no such walk."""
        root, paths = self._root, {*self._disk.scan(is_synced)}
        marked = [root / each for each in self._disk.ignore.rules.marked]
        if self._disk.ignore.rules.has_patterns:  # the scan skipped ignored folders
            marked = marked_folders(root)
        for folder in {*self._shared, *marked}:
            prefix = f"{self.path_of(folder)}/"
            paths = {each for each in paths if not each.startswith(prefix)}
            paths.update(self.to_share(folder))
        return paths

    @cached_property
    def _index(self) -> NoteIndex:
        return index_of(self.paths)

    def to_share(self, folder: Path) -> list[str]:
        """Return the paths of the files that sharing a folder would sync."""
        prefix = self.path_of(folder)
        return sorted(f"{prefix}/{each}" for each in files_to_share(folder))

    def path_of(self, file: Path) -> str:
        """Return the path of a file in the vault."""
        return "/".join(file.relative_to(self._root).parts)

    def below(self, path: str) -> list[str]:
        """Return the file at a path, or those in the folder there."""
        return sorted(e for e in self.paths if f"{e}/".startswith(f"{path}/"))

    def target(self, link: MarkdownLink, note: str) -> str | None:
        """Resolve a link to a path; after `mv`, only its file name may match."""
        name = MarkdownLink(basename(link.target), is_relative=False)
        return self._index.resolve(link, note) or self._index.resolve(name, note)

    def embedded(self, files: Collection[str], folder: str) -> list[str]:
        """Return the embeds of `files` that are neither among them nor in `folder`."""
        found: set[str | None] = set()
        for note in filter(is_note, files):
            text, places = links_in(self._disk, note)
            found |= {self.target(e.link, note) for e in places if is_embed(text, e)}
        outside = filter(None, found - {*files})
        return sorted(each for each in outside if not each.startswith(f"{folder}/"))

    def used_only_by(self, notes: Collection[str], folder: str) -> list[str]:
        """Return the attachments in `folder` that `notes` use, and no other file."""
        used = {each for note in filter(is_note, notes) for each in self._targets(note)}
        found = {*filterfalse(is_note, used.intersection(self.below(folder)))} - {
            *notes
        }
        for other in self.paths - {*notes} if found else ():
            if is_note(other) or is_canvas(other):
                content = self._disk.contents([other], MAX_NOTE_BYTES).get(other, b"")
                text = folded(unquote(content.decode(errors="replace")))
                # A name counts also in a canvas, in HTML and in a property.
                if named := {e for e in found if folded(basename(e)) in text}:
                    targets = self._targets(other) if is_note(other) else set()
                    namesakes = {*map(basename, targets - named)}
                    found -= named & targets
                    found -= {e for e in named if basename(e) not in namesakes}
        return sorted(found)

    def places_in(self, folder: str, paths: Iterable[str]) -> dict[str, str]:
        """Return a path in a folder for each attachment: free, or with equal bytes."""
        places: dict[str, str] = {}
        for path in filterfalse(is_note, paths):
            digest = self._disk.sha256(path, self._disk.mark(path) or UNMARKED)
            places[path] = next(
                to
                for to in numbered_paths(
                    posixpath.join(folder, _COPIES, basename(path))
                )
                if to not in places.values()
                if not (held := self._disk.mark(to))
                or self._disk.sha256(to, held) == digest
            )
        return places

    def copy(self, copies: Mapping[str, str]) -> None:
        """Copy files to their new paths, unless they are there already."""
        for path, to in copies.items():
            if not self._disk.has(to):
                chunks = self._disk.chunks(path, self._disk.mark(path) or UNMARKED)
                _write(self._disk, to, chunks, None)

    def steps(self, moves: Mapping[str, str], copies: Mapping[str, str]) -> PendingMove:
        """Return how to move files so that their embeds work, also for the members.

        `moves` has the present and the new path of each file, which may be equal.
        """
        new = {**copies, **moves}
        after = index_of((self.paths - moves.keys()) | {*new.values()})
        links: dict[str, list[tuple[str, bool, str]]] = {}
        for before, note in moves.items():
            text, places = links_in(self._disk, before) if is_note(note) else ("", [])
            for place in places:
                link, former = place.link, self.target(place.link, before)
                if former is None or not (
                    is_embed(text, place) or (former in new and not is_note(former))
                ):
                    continue
                target = new.get(former, former)
                # A vault-relative path does not resolve for the shared folder's
                # members.
                has_path = "/" in link.target or link.is_relative
                needs_path = has_path and (
                    former in new or _is_exact(link, before, former)
                )
                if after.resolve(link, note) != target or (
                    needs_path and not _is_exact(link, note, target)
                ):
                    path = target.removesuffix(SUFFIX)
                    way = link_paths.relative(
                        path, note, is_dotted=not link.is_relative
                    )
                    links.setdefault(note, []).append(
                        (link.target, link.is_relative, way)
                    )
        files = {
            path: (to, self._disk.mark(path) or UNMARKED)
            for path, to in moves.items()
            if path != to
        }
        return PendingMove(str(self._root), files, links)

    def _targets(self, note: str) -> set[str]:
        places = links_in(self._disk, note)[1]
        return {*filter(None, (self.target(each.link, note) for each in places))}


def move_files(move: PendingMove, *, is_resumed: bool) -> None:
    """Move the files of a `move`, and take each off it. This blocks.

    If it `is_resumed`, a file that has changed stays: it may be another, private one.
    """
    disk = disk_at(Path(move.vault))
    disk.check()
    for path, (to, first) in [*move.files.items()]:
        mark = disk.mark(path)
        if mark is not None:
            if is_resumed and not first.is_renamed(mark):
                continue
            if (copy := disk.mark(to)) and not is_note(to):
                disk.remove(path, disk.sha256(to, copy))
            else:
                disk.move(path, to, mark)
        del move.files[path]


def relink(move: PendingMove) -> None:
    """Rewrite the links of a `move`, and take each note off it. This blocks."""
    disk = disk_at(Path(move.vault))
    disk.check()
    for note, links in [*move.links.items()]:
        ways = {(target, is_relative): way for target, is_relative, way in links}
        text, places = links_in(disk, note)
        changes = (
            link_paths.retargeted(text, each, way)
            for each in places
            if (way := ways.get((each.link.target, each.link.is_relative)))
        )
        if (changed := replaced(text, filter(None, changes))) != text:
            old, content = (e.encode(errors="surrogateescape") for e in (text, changed))
            _write(disk, note, [content], content_digest(old))
        del move.links[note]


def _write(
    disk: NotesDisk, path: str, chunks: Iterable[bytes], old: bytes | None
) -> None:
    temporary = disk.prepare(path, chunks)
    try:
        disk.place(temporary, path, old)
    finally:
        disk.discard(temporary)


class MissingEmbeds:
    """Finds the attachments that a shared folder's notes embed from outside it."""

    def __init__(self, vault: Path, folder: Path) -> None:
        self._vault, self._folder = vault, folder
        self._embeds: dict[tuple[str, FileMark], list[MarkdownLink]] = {}
        self._missing: set[tuple[str, MarkdownLink]] = set()
        self._found: list[str] = []

    def find(self) -> list[str]:
        """Return the attachments that members lack. Only changed notes are read."""
        files = files_to_share(self._folder)
        notes = [each for each in files.items() if is_note(each[0])]
        self._embeds = {
            each: self._embeds[each] if each in self._embeds else self._read(each[0])
            for each in notes
        }
        index = index_of(files)
        missing = {
            (note, link)
            for (note, _), links in self._embeds.items()
            for link in links
            if index.resolve(link, note) is None
        }
        if missing != self._missing:
            vault = VaultFiles(self._vault)
            prefix = f"{vault.path_of(self._folder)}/"
            found = filter(None, {vault.target(e, prefix + at) for at, e in missing})
            self._found = sorted(filterfalse(is_note, found))
            self._missing = missing
        return self._found

    def _read(self, note: str) -> list[MarkdownLink]:
        text, places = links_in(disk_at(self._folder), note)
        return [each.link for each in places if is_embed(text, each)]
