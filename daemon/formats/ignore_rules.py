"""Reads `.fractalityignore`, which has the syntax of gitignore(5).

An import and a folder that is kept in step both ask here, so they judge alike.
Both also skip the folders of shared spaces: see `folder_marker`. The ignore file of a
subfolder adds to those above it, and cannot re-include what they ignore.
"""

import codecs
import os
import re
import stat
import unicodedata
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Final

from crdt.errors import InvalidError, RefusedError
from crdt.ids import has_control_characters
from daemon.formats.folder_marker import has_marker
from daemon.formats.ignore_patterns import IgnorePattern, pattern_of
from fractality_client.messages import Message
from fractality_client.platform import cloud_files

IGNORE_FILE: Final = ".fractalityignore"
MAX_IGNORE_BYTES: Final = 256 * 1024
_NOT_DOWNLOADED: Final = Message(
    "note.not_downloaded", "it is only in the cloud; let that program download it"
)
_LINE_END: Final = re.compile(r"\r?(?:\n|\Z)|(?<!\r)\r++(?=[^\n\]])")
"""Line ends of git and old Macs. Patterns for Finder's `Icon` file keep their CR."""


class IgnoreFileError(RefusedError):
    """The ignore file cannot be used. Nothing is read then: it may be private."""

    def __init__(self, reason: str) -> None:
        super().__init__(
            Message(
                "ignore_file.unreadable",
                "{name} cannot be read: {reason}",
                name=IGNORE_FILE,
                reason=reason,
            )
        )
        self.reason = reason


class IgnoreRules:
    """The ignore patterns of a folder. Paths are relative, and separated by `/`."""

    def __init__(
        self, text: str = "", *, is_folding: bool = False, root: Path | None = None
    ) -> None:
        """With `is_folding`, case does not matter. Raises `IgnoreFileError`.

        Below `root`, folders with a marker are ignored, too, and the ignore files of
        subfolders apply. Each is read when a path in its folder is first judged.
        """
        self._root = root
        self.marked: Final[set[str]] = set()
        """The folders with a shared space's marker that were found so far."""
        self.reserved: frozenset[str] = frozenset()
        """Folders that count as marked even without a marker, in NFC."""
        self.text: Final = text
        self._outer: list[tuple[str, IgnoreRules]] = []
        self._inner: dict[str, IgnoreRules] = {}
        """The rules of the subfolders that have an ignore file, by path in NFC."""
        self._stamps: dict[str, bytes | str] = {}
        """The `file_stamp` with which each subfolder's ignore file was read."""
        self._visited: set[str] = set()
        self.unreadable: Final[dict[str, str]] = {}
        """Why a subfolder's ignore file cannot be used. All in there is ignored."""
        lines = _LINE_END.split(
            unicodedata.normalize("NFC", text).removeprefix("\ufeff")
        )
        flags = re.IGNORECASE if is_folding else re.NOFLAG
        rules = [(line, _rule(line, flags)) for line in reversed(lines)]
        self._rules = [(line, each) for line, each in rules if each is not None]
        self._folders: dict[str, bool] = {"": False}

    @property
    def has_patterns(self) -> bool:
        return bool(self._rules or self._outer or self._inner)

    @property
    def lines(self) -> list[str]:
        """The patterns of its own file, in their order."""
        return [line for line, _ in reversed(self._rules)]

    def ignores(self, path: str) -> bool:
        """Whether a file is ignored, by its own path or by that of a folder."""
        return self.ignores_folder(path.rpartition("/")[0]) or (
            self.has_patterns and self._matches(path, is_folder=False)
        )

    def ignores_folder(self, path: str) -> bool:
        """Whether a folder is ignored. No pattern can re-include its contents."""
        if path not in self._folders:
            parts = path.split("/")
            ways = ("/".join(parts[: end + 1]) for end in range(len(parts)))
            self._folders[path] = any(map(self._is_ignored_itself, ways))
        return self._folders[path]

    def inherit(self, outer: IgnoreRules, prefix: str) -> None:
        """Add the rules of an enclosing folder; `prefix` is the path from it to here.

        Patterns that match this folder itself do not count: the person chose to sync
        it.
        """
        self._outer.append((prefix, outer))

    def note_marked(self, folder: str) -> None:
        """Start ignoring a folder that has just got a shared space's marker file."""
        self.marked.add(folder)
        self._folders = {"": False}

    def marked_only(self) -> list[str]:
        """Return the marked folders that no pattern ignores."""
        return sorted(e for e in self.marked if not self._matches(e, is_folder=True))

    def note_ignore_file(self, folder: str) -> None:
        """Record that a subfolder has an ignore file, which may be new."""
        if folder in self._visited:
            self._stamps.setdefault(folder, b"")

    def changes_below(self) -> list[tuple[str, bytes | str | None]]:
        """Return the subfolders that make these rules outdated: each with the stamp of
        its changed ignore file, or with None if it has lost its marker.
        """
        root, stamps = self._root, [*self._stamps.items()]
        found = ((at, file_stamp(root / at), read) for at, read in stamps if root)
        lost = [(each, None) for each in [*self.marked] if not self._is_marked(each)]
        return [*((at, now) for at, now, read in found if now != read), *lost]

    def inner_patterns(self) -> Iterator[str]:
        """Yield patterns for the top that cover all that subfolders' files ignore."""
        for folder, rules in sorted(self._inner.items()):
            for line in rules.lines:
                if not line.startswith("!") and not has_control_characters(line):
                    depth = "" if "/" in line.rstrip("/ ") else "**/"
                    yield f"/{literal(folder)}/{depth}{line.removeprefix('/')}"

    def add_inner(self, folder: str, rules: IgnoreRules) -> None:
        """Add the rules of a subfolder's ignore file, before any path is checked."""
        self._inner[unicodedata.normalize("NFC", folder)] = rules

    def _read_inner(self, folder: str) -> None:
        if self._root is None or folder in self._visited:
            return
        self._visited.add(folder)
        if stamp := file_stamp(self._root / folder):
            self._stamps[folder] = stamp
            try:
                rules = read_rules(self._root / folder)
            except IgnoreFileError as error:
                rules, self.unreadable[folder] = IgnoreRules("*"), error.reason
            self.add_inner(folder, rules)

    def _is_marked(self, folder: str) -> bool:
        return unicodedata.normalize("NFC", folder) in self.reserved or (
            self._root is not None and has_marker(self._root / folder)
        )

    def _is_ignored_itself(self, folder: str) -> bool:
        if folder in self._folders:
            return self._folders[folder]
        if self._is_marked(folder):
            self.marked.add(folder)
        if folder in self.marked or self._matches(folder, is_folder=True):
            return True
        self._read_inner(folder)
        return False

    def _matches(self, path: str, *, is_folder: bool) -> bool:
        return self.pattern_for(path, is_folder=is_folder) is not None

    def pattern_for(self, path: str, *, is_folder: bool) -> tuple[str, str] | None:
        """Return the ignore file and its line that ignore this very path, if any do."""
        path = unicodedata.normalize("NFC", path)
        for at, outer in self._outer:
            if line := outer.line_for(at + path, is_folder=is_folder):
                return "../" * at.count("/") + IGNORE_FILE, line
        if line := self.line_for(path, is_folder=is_folder):
            return IGNORE_FILE, line
        folder = path if self._inner else ""
        while folder := folder.rpartition("/")[0]:
            rules, rest = self._inner.get(folder), path[len(folder) + 1 :]
            if rules and (line := rules.line_for(rest, is_folder=is_folder)):
                return f"{folder}/{IGNORE_FILE}", line
        return None

    def line_for(self, path: str, *, is_folder: bool) -> str | None:
        """Return the line of this folder's own file that ignores a path in NFC."""
        for line, (regex, is_ignored, is_for_folders) in self._rules:
            if (is_folder or not is_for_folders) and regex.fullmatch(f"{path}/"):
                return line if is_ignored else None
        return None


def _rule(line: str, flags: re.RegexFlag) -> IgnorePattern | None:
    try:
        return pattern_of(line, flags)
    except KeyError as error:
        reason = Message(
            "ignore_file.unsupported_class",
            "{pattern} is not supported inside brackets",
            pattern=f"[:{error.args[0]}:]",
        )
        raise IgnoreFileError(reason) from None


def not_ignored(paths: Iterable[str], text: str) -> list[str]:
    """Return the `paths` that the ignore file `text` keeps, on any file system."""
    rules = IgnoreRules(text), IgnoreRules(text, is_folding=True)
    return [path for path in paths if not any(each.ignores(path) for each in rules)]


def decoded(content: bytes) -> str:
    """Return the text of an ignore file, or raise `IgnoreFileError`."""
    reason = Message("ignore_file.not_utf8", "it is not UTF-8 text")
    if len(content) > MAX_IGNORE_BYTES:
        reason = Message(
            "ignore_file.too_large",
            "it is larger than {limit} KiB",
            limit=MAX_IGNORE_BYTES // 1024,
        )
        raise IgnoreFileError(reason)
    try:
        text = content.decode(_encoding(content))
    except UnicodeDecodeError:
        raise IgnoreFileError(reason) from None
    if "\0" in text:
        raise IgnoreFileError(reason)
    return text.removeprefix("\ufeff")


def read_rules(folder: Path, more: Iterable[str] = ()) -> IgnoreRules:
    """Return the rules of a folder, as they will be after `add_patterns` with `more`.

    Raises `InvalidError` or `IgnoreFileError`.
    """
    text = decoded(ignore_bytes(folder))
    # As git does, where the disk takes `Tea` and `tea` for one name.
    is_folding = bool(text) and os.path.exists(folder / IGNORE_FILE.upper())
    return IgnoreRules(text + _addition(text, more), is_folding=is_folding, root=folder)


def rules_in(files: Mapping[str, bytes]) -> IgnoreRules:
    """Return the rules of a folder that is not on a disk. `files` has the contents of
    its ignore files, by the paths of their folders; "" is the top.
    """
    rules = IgnoreRules(decoded(files.get("", b"")))
    for folder in filter(None, files):
        rules.add_inner(folder, IgnoreRules(decoded(files[folder])))
    return rules


def flattened(rules: IgnoreRules) -> str:
    """Return the text of one ignore file that also covers the marked folders, and the
    ignore files of subfolders.
    """
    marked = (f"/{literal(each)}/" for each in sorted(rules.marked))
    return "\n".join((rules.text, *marked, *rules.inner_patterns()))


def literal(path: str) -> str:
    """Return the pattern that matches only this path."""
    return re.sub(r"[\\*?[]", r"\\\g<0>", path)


def add_patterns(folder: Path, patterns: Iterable[str]) -> None:
    """Append the patterns that the ignore file of a folder lacks.

    Raises `InvalidError`, `IgnoreFileError` or `OSError`.
    """
    content = ignore_bytes(folder)
    if added := _addition(decoded(content), patterns):
        with (folder / IGNORE_FILE).open("ab") as file:
            file.write(added.encode(_encoding(content)))


def _addition(text: str, patterns: Iterable[str]) -> str:
    lines, end = _LINE_END.split(text), "\r\n" if "\r\n" in text else "\n"
    added = ""
    for each in dict.fromkeys(patterns):
        if has_control_characters(each) or _rule(each, re.NOFLAG) is None:
            raise InvalidError(
                "ignore",
                Message(
                    "ignore_file.invalid_patterns",
                    "must be patterns as in a .gitignore file",
                ),
            )
        added += "" if each in lines else f"{each}{end}"
    return end + added if added and text and not text.endswith("\n") else added


def _encoding(content: bytes) -> str:
    """Detect an ignore file's encoding: Windows PowerShell writes UTF-16."""
    marks = {codecs.BOM_UTF16_LE: "utf-16-le", codecs.BOM_UTF16_BE: "utf-16-be"}
    return marks.get(content[:2], "utf-8")


def file_stamp(folder: Path) -> bytes | str:
    """Return the bytes of a folder's ignore file, or why it cannot be read."""
    try:
        return ignore_bytes(folder)
    except IgnoreFileError as error:
        return error.reason


def ignore_bytes(folder: Path) -> bytes:
    """Return the content of a folder's ignore file, or raise `IgnoreFileError`."""
    path = folder / IGNORE_FILE
    if not os.path.lexists(path):
        placeholders = cloud_files.placeholder_names(IGNORE_FILE)
        if any(os.path.lexists(folder / each) for each in placeholders):
            raise IgnoreFileError(_NOT_DOWNLOADED)  # else ignored files would be synced
        return b""
    try:
        if not stat.S_ISREG(path.stat().st_mode):
            reason = Message("ignore_file.not_a_file", "it is not a file")
            raise IgnoreFileError(reason)
        with path.open("rb") as file:
            return file.read(MAX_IGNORE_BYTES + 1)
    except OSError as error:
        if cloud_files.means_dataless(error, path):
            raise IgnoreFileError(_NOT_DOWNLOADED) from error
        raise IgnoreFileError(
            error.strerror
            or Message("ignore_file.io_error", "its disk reports an error")
        ) from error
