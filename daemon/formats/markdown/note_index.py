"""Finds the note or file that a link means, as Obsidian does, ignoring case.

If several have the name, the first of these that exists is meant: the one at exactly
the given path, the one in the same folder, the nearest one below that folder, the one
with the shortest path. If no file has the name, it may be an alias, or a day.
Of paths that differ only in case, the one that is spelled as in the link is meant.
"""

import posixpath
from bisect import insort
from collections.abc import Iterable
from datetime import date
from operator import itemgetter
from typing import Final

from crdt.ids import NodeKey
from crdt.properties.days import read_day
from crdt.unicode_forms import normalized
from daemon.formats.markdown.links import MarkdownLink

_NOTE: Final = ".md"
OTHER_SUFFIXES: Final = (".markdown", ".mdown", ".mkd")
"""An import gives such notes the suffix `.md`."""
_MAX_NAMESAKES: Final = 256
"""Most files of one name that are compared for each link, against quadratic time. The
one at the exact path and the one in the same folder are always found."""

type _File = tuple[str, NodeKey]
"""The path as it is spelled, and the key."""


class NoteIndex:
    """The notes and other files of a vault, by all names that links can use for them.

    Paths are inside the vault and separated by `/`.
    """

    def __init__(self) -> None:
        self.keys: set[NodeKey] = set()
        self.attachments: set[NodeKey] = set()
        """The keys of the files that are no notes."""
        self._by_path: dict[str, list[_File]] = {}
        """Files by folded path. Among equal spellings, the first added wins."""
        self._by_name: dict[str, list[str]] = {}
        """Folded paths below the top folder by their last part, shortest first."""
        self._by_alias: dict[str, list[_File]] = {}
        self._by_day: dict[date, list[_File]] = {}
        self._by_key: NoteIndex | None = None
        """The fallback index by node key, which is often a note's previous path."""

    def add(
        self,
        path: str,
        key: NodeKey,
        names: Iterable[str] = (),
        day: date | None = None,
    ) -> None:
        """Add a note by its path without `.md`, its other names, and its day."""
        self._add_file(path + _NOTE, key)
        if key != path:
            self._by_key = self._by_key or NoteIndex()
            self._by_key.add(key, key)
        # If notes share an alias, the winner does not depend on the reading order.
        for name in _aliases(names):
            insort(self._by_alias.setdefault(name, []), (path, key))
        if day is not None:
            insort(self._by_day.setdefault(day, []), (path, key))

    def remove(
        self,
        path: str,
        key: NodeKey,
        names: Iterable[str] = (),
        day: date | None = None,
    ) -> None:
        """Undo an `add` with the same arguments."""
        self._remove_file(path + _NOTE, key)
        if key != path and self._by_key:
            self._by_key.remove(key, key)
        for name in _aliases(names):
            _remove(self._by_alias, name, (path, key))
        if day is not None:
            _remove(self._by_day, day, (path, key))

    def add_attachment(self, path: str, key: NodeKey) -> None:
        """Add a file that is no note, by its whole path."""
        self.attachments.add(key)
        self._add_file(path, key)
        if key.lstrip("/") != path:
            self._by_key = self._by_key or NoteIndex()
            self._by_key.add_attachment(key.lstrip("/"), key)

    def remove_attachment(self, path: str, key: NodeKey) -> None:
        """Undo an `add_attachment` with the same arguments."""
        self.attachments.discard(key)
        self._remove_file(path, key)
        if key.lstrip("/") != path and self._by_key:
            self._by_key.remove_attachment(key.lstrip("/"), key)

    def _add_file(self, path: str, key: NodeKey) -> None:
        self.keys.add(key)
        name = _folded(path)
        twins = self._by_path.setdefault(name, [])
        # For a file in the top folder, name and path are the same.
        if not twins and "/" in name:
            namesakes = self._by_name.setdefault(posixpath.basename(name), [])
            insort(namesakes, name, key=lambda each: (len(each), each))
        if (path, key) not in twins[:1]:
            insort(twins, (path, key), key=itemgetter(0))

    def _remove_file(self, path: str, key: NodeKey) -> None:
        self.keys.discard(key)
        name = _folded(path)
        _remove(self._by_path, name, (path, key))
        if name not in self._by_path and "/" in name:
            _remove(self._by_name, posixpath.basename(name), name)

    def has_namesakes(self, path: str) -> bool:
        """Whether several indexed files have the file name of `path`, with suffix."""
        name = posixpath.basename(_folded(path))
        return len(self._by_name.get(name, ())) + (name in self._by_path) > 1

    def resolve(
        self, link: MarkdownLink, path: str, *, by_key: bool = True
    ) -> NodeKey | None:
        """Return the target node of a link in the note at `path`, or None.

        Without `by_key`, node keys do not count: other programs do not know them.
        """
        found = self._resolve(link, path, by_key=by_key)
        if found is None and link.target.lower().endswith(OTHER_SUFFIXES):
            stem = MarkdownLink(link.target.rpartition(".")[0], link.is_relative)
            found = self._resolve(stem, path, by_key=by_key)
        if found is None and link.otherwise:
            words = MarkdownLink(link.otherwise, is_relative=False)
            return self._resolve(words, path, by_key=by_key)
        return found

    def _resolve(
        self, link: MarkdownLink, path: str, *, by_key: bool
    ) -> NodeKey | None:
        target = _folded(link.target)
        has_ending = "." in posixpath.basename(target)
        for ending in ("", _NOTE) if has_ending else (_NOTE,):
            if twins := self._find(link, target + ending, ending, path):
                return _as_spelled(twins, link.target + ending)
        notes = self._by_alias.get(target)
        if notes is None and self._by_day and (day := read_day(link.target)):
            notes = self._by_day.get(day)
        if notes is not None:
            return notes[0][1]
        return self._by_key.resolve(link, path) if by_key and self._by_key else None

    def _find(
        self, link: MarkdownLink, name: str, ending: str, path: str
    ) -> list[_File] | None:
        if not link.is_relative and "/" not in name and name not in (".", ".."):
            # Most links are a name that one file has: this takes a third of the time.
            if (twins := self._by_path.get(name)) is not None:
                return twins
            only = self._by_name.get(name, ())
            if len(only) < 2:
                return self._by_path[only[0]] if only else None
        exact = _folded(absolute_target(link, path)) + ending
        if exact in self._by_path or _is_anchored(link):
            return self._by_path.get(exact)
        folder = _folded(posixpath.dirname(path))
        for likely in (name, posixpath.join(folder, name)):
            if likely in self._by_path:
                return self._by_path[likely]
        namesakes = self._by_name.get(posixpath.basename(name), [])[:_MAX_NAMESAKES]
        fitting = [path for path in namesakes if f"/{path}".endswith(f"/{name}")]
        if not fitting:
            return None
        below = f"{folder}/"
        nearest = min(fitting, key=lambda p: (not p.startswith(below), len(p), p))
        return self._by_path[nearest]


def _aliases(names: Iterable[str]) -> set[str]:
    return {_folded(name.strip()) for name in names}


def _remove[Name, Entry](
    lists: dict[Name, list[Entry]], name: Name, entry: Entry
) -> None:
    lists[name].remove(entry)
    if not lists[name]:
        del lists[name]


def _as_spelled(twins: list[_File], target: str) -> NodeKey:
    """Return the file whose name, and then whose folders, are spelled as `target`."""
    if len(twins) == 1:
        return twins[0][1]
    wanted = target.split("/")[::-1]

    def differences(file: _File) -> list[bool]:
        parts = normalized("NFC", file[0]).split("/")[::-1]
        return [a != b for a, b in zip(parts, wanted, strict=False)]

    return min(twins[:_MAX_NAMESAKES], key=differences)[1]


def absolute_target(link: MarkdownLink, path: str) -> str:
    """Return the target of a link in `path`, as a path from the top of the vault."""
    if not (link.is_relative or "/" in link.target or link.target in {".", ".."}):
        return link.target
    folder = posixpath.dirname(path) if link.is_relative or _is_dotted(link) else ""
    joined = posixpath.normpath(posixpath.join("/", folder, link.target))
    return joined.lstrip("/")


def _is_dotted(link: MarkdownLink) -> bool:
    return link.target.startswith(("./", "../"))


def _is_anchored(link: MarkdownLink) -> bool:
    """Whether the link means exactly one path, not any file of that name."""
    return _is_dotted(link) or link.target.startswith("/")


def _folded(text: str) -> str:
    return normalized("NFC", text).casefold()
