"""Finds the note or file that a link means, as Obsidian does, ignoring case.

If several have the name, the first of these that exists is meant: the one at exactly
the given path, the one in the same folder, the nearest one below that folder, the one
with the shortest path. If no file has the name, it may be an alias, or a day.
Of paths that differ only in case, the one that is spelled as in the link is meant.
"""

import posixpath
from collections.abc import Iterable
from datetime import date
from typing import Final

from crdt.ids import NodeKey
from crdt.unicode_forms import normalized
from daemon.interchange.days import read_day
from daemon.interchange.markdown.links import MarkdownLink

_NOTE: Final = ".md"
OTHER_SUFFIXES: Final = (".markdown", ".mdown", ".mkd")
"""An import gives such notes the suffix `.md`."""
_MAX_NAMESAKES: Final = 256
"""Most files of one name that are compared for each link, against quadratic time. The
one at the exact path and the one in the same folder are always found."""


class NoteIndex:
    """The notes and other files of a vault, by all names that links can use for them.

    Paths are inside the vault and separated by `/`.
    """

    def __init__(self) -> None:
        self.keys: set[NodeKey] = set()
        self.attachments: set[NodeKey] = set()
        """The keys of the files that are no notes."""
        self._by_path: dict[str, NodeKey] = {}
        self._spelled: dict[str, str] = {}
        """The first path that was added, by its folded form."""
        self._twins: dict[NodeKey, dict[str, NodeKey]] = {}
        """Files whose paths differ only in case, by the key of the first one."""
        self._by_name: dict[str, list[str]] = {}
        self._by_alias: dict[str, tuple[str, NodeKey]] = {}
        self._by_day: dict[date, tuple[str, NodeKey]] = {}
        self._by_key: NoteIndex | None = None
        """A key is often a former path. It counts only if nothing has the name now."""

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
        # Of several notes, it is the same one in whatever order they are read.
        note = path, key
        for name in map(_folded, map(str.strip, names)):
            self._by_alias[name] = min(note, self._by_alias.get(name, note))
        if day is not None:
            self._by_day[day] = min(note, self._by_day.get(day, note))

    def add_attachment(self, path: str, key: NodeKey) -> None:
        """Add a file that is no note, by its whole path."""
        self.attachments.add(key)
        self._add_file(path, key)
        if key.lstrip("/") != path:
            self._by_key = self._by_key or NoteIndex()
            self._by_key.add_attachment(key.lstrip("/"), key)

    def _add_file(self, path: str, key: NodeKey) -> None:
        self.keys.add(key)
        name = _folded(path)
        first = self._by_path.setdefault(name, key)
        is_new = first == key
        if (spelled := self._spelled.setdefault(name, path)) != path and not is_new:
            twins = self._twins.setdefault(first, {spelled: first})
            if len(twins) < _MAX_NAMESAKES:
                twins.setdefault(path, key)
        # For a file in the top folder, name and path are the same.
        if is_new and "/" in name:
            namesakes = self._by_name.setdefault(posixpath.basename(name), [])
            if len(namesakes) < _MAX_NAMESAKES:
                namesakes.append(name)

    def has_namesakes(self, path: str) -> bool:
        """Whether several files have the name of the one at a whole path."""
        name = posixpath.basename(_folded(path))
        return len({*self._by_name.get(name, ())}) + (name in self._by_path) > 1

    def resolve(self, link: MarkdownLink, path: str) -> NodeKey | None:
        """Return what a link in the note at `path` means, or None."""
        found = self._resolve(link, path)
        if found is None and link.target.lower().endswith(OTHER_SUFFIXES):
            stem = link.target.rpartition(".")[0]
            found = self._resolve(MarkdownLink(stem, link.is_relative), path)
        if found is None and link.otherwise:
            return self._resolve(MarkdownLink(link.otherwise, is_relative=False), path)
        return found

    def _resolve(self, link: MarkdownLink, path: str) -> NodeKey | None:
        target = _folded(link.target)
        has_ending = "." in posixpath.basename(target)
        for ending in ("", _NOTE) if has_ending else (_NOTE,):
            if (key := self._find(link, target + ending, ending, path)) is not None:
                twins = self._twins.get(key)
                return (
                    key if twins is None else _as_spelled(twins, link.target + ending)
                )
        note = self._by_alias.get(target)
        if note is None and self._by_day and (day := read_day(link.target)):
            note = self._by_day.get(day)
        if note is not None:
            return note[1]
        return self._by_key.resolve(link, path) if self._by_key else None

    def _find(
        self, link: MarkdownLink, name: str, ending: str, path: str
    ) -> NodeKey | None:
        if not link.is_relative and "/" not in name and name not in (".", ".."):
            # Most links are a name that one file has: this takes a third of the time.
            if (key := self._by_path.get(name)) is not None:
                return key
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
        namesakes = self._by_name.get(posixpath.basename(name), ())
        fitting = [path for path in namesakes if f"/{path}".endswith(f"/{name}")]
        if not fitting:
            return None
        below = f"{folder}/"
        nearest = min(fitting, key=lambda p: (not p.startswith(below), len(p), p))
        return self._by_path[nearest]


def _as_spelled(twins: dict[str, NodeKey], target: str) -> NodeKey:
    """Return the file whose name, and then whose folders, are spelled as `target`."""
    wanted = target.split("/")[::-1]

    def differences(path: str) -> tuple[list[bool], str]:
        parts = normalized("NFC", path).split("/")[::-1]
        return [a != b for a, b in zip(parts, wanted, strict=False)], path

    return twins[min(twins, key=differences)]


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
