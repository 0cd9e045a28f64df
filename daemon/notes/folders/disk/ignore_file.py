"""Reloads the ignore file of a folder when it changes."""

from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Final

from daemon.formats.folder_marker import has_marker
from daemon.formats.ignore_rules import (
    IGNORE_FILE,
    IgnoreFileError,
    IgnoreRules,
    add_patterns,
    ignore_bytes,
    read_rules,
)
from fractality_client.messages import Message, message_of

SETTLED_MS: Final = 1_000
"""How long a changed ignore file must be stable before it applies. Some editors empty
or remove a file while saving, which must not expose ignored files.
"""
_INHERITED: Final = Message(
    "ignore_file.inherited", "what it ignores in this folder is not shared"
)


def ignore_stamp(root: Path) -> bytes | str:
    """Return the bytes of the ignore files of a folder, or why there are none.

    Modification times would not do: on FAT, an edit may leave them unchanged.
    """
    try:
        return b"\0".join(map(ignore_bytes, (root, *_outer_folders(root))))
    except IgnoreFileError as error:
        return error.reason


def _outer_folders(root: Path) -> Sequence[Path]:
    """Return the parent folders whose ignore files apply, if `root` is shared."""
    return root.parents if has_marker(root) else ()


class IgnoreFile:
    """The ignore file of one folder. All methods block."""

    def __init__(self, root: Path, reserved: Iterable[str] = ()) -> None:
        """`reserved` are subfolders to ignore as if they were marked as shared."""
        self._root = root
        self._reserved = frozenset(reserved)
        self.rules = IgnoreRules()
        self._outer_remarks: dict[str, str] = {}
        """Notices about the easily overlooked ignore files of enclosing folders."""
        self._stamp: object = None
        """The `ignore_stamp` from which `rules` were read."""
        self._seen: tuple[object, int] | None = None
        """A changed stamp that has not settled yet, and when it was first seen."""

    @property
    def remarks(self) -> dict[str, str]:
        """Notices about ignore files other than the folder's own, by path."""
        return self._outer_remarks | {
            f"{folder}/": message_of(IgnoreFileError(reason))
            for folder, reason in [*self.rules.unreadable.items()]
        }

    def read(self, *, as_shared: bool = False) -> None:
        """Read the ignore rules now; with `as_shared`, as for a shared folder. Raises
        `IgnoreFileError`.
        """
        stamp = ignore_stamp(self._root)
        rules, remarks = read_rules(self._root), dict[str, str]()
        rules.reserved = self._reserved
        around = self._root.parents if as_shared else _outer_folders(self._root)
        for steps, folder in enumerate(around, start=1):
            if (outer := read_rules(folder)).text:
                rules.inherit(outer, f"{self._root.relative_to(folder).as_posix()}/")
                remarks["../" * steps + IGNORE_FILE] = _INHERITED
        self.rules, self._outer_remarks = rules, remarks
        self._stamp, self._seen = stamp, None

    def is_outdated(self) -> bool:
        """Whether an ignore file or a marker changed since the last read; syncing must
        then wait.
        """
        return self._stamp != self._present_stamp()

    def _present_stamp(self) -> object:
        return self.rules.changes_below() or ignore_stamp(self._root)

    def follow(self, now_ms: int) -> bool:
        """Read the file if it is new, or changed and settled; return whether it was.

        Raises `IgnoreFileError`.
        """
        stamp = self._present_stamp()
        if self._stamp == stamp:
            return False
        if self._seen is None or self._seen[0] != stamp:
            self._seen = stamp, now_ms
        if self._stamp is not None and now_ms - self._seen[1] < SETTLED_MS:
            return False
        self.read()
        return True


def keep_ignoring(former: Path, folder: Path) -> None:
    """Give a renamed shared folder the outer patterns that named its former path.

    Raises `IgnoreFileError`, `InvalidError` or `OSError`.
    """
    for outer in former.parents:
        before = former.relative_to(outer).parts
        after = folder.relative_to(outer).parts if outer in folder.parents else ()
        lines = (_part_below(each, before, after) for each in read_rules(outer).lines)
        add_patterns(folder, filter(None, lines))


def _part_below(line: str, before: Sequence[str], after: Sequence[str]) -> str | None:
    """Make an ignore pattern relative to a folder renamed from `before` to `after`.
    Return None if it names nothing inside that folder, or still matches after the
    rename.
    """
    sign, names = "!" * line.startswith("!"), line.removeprefix("!")
    parts = names.removeprefix("/").split("/")
    head, rest = parts[: len(before)], "/".join(parts[len(before) :])
    start = IgnoreRules("/" + "/".join(head))
    if "**" in head or not rest.strip() or not start.ignores_folder("/".join(before)):
        return None
    is_kept = len(after) == len(before) and start.ignores_folder("/".join(after))
    return None if is_kept else f"{sign}/{rest}"
