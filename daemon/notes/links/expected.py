"""Defers links to files that a notes folder has found but not yet imported."""

from collections import defaultdict
from collections.abc import Collection, Iterable
from typing import Final

from crdt.ids import NodeKey
from daemon.formats.markdown.note_names import last_name
from daemon.formats.markdown.notes import SUFFIX, is_note
from daemon.notes.links.names import GraphNames, LinkScope

_ANY_NOTE: Final = ""
"""A wildcard name: an unread note may have any alias."""


class ExpectedFiles:
    """The files that are about to be read, and the nodes that wait for them."""

    def __init__(self, names: GraphNames) -> None:
        self._names = names
        self._files = defaultdict[str, dict[str, str]](dict)
        """The base name of each expected attachment, by source and path."""
        self._file_names: set[tuple[str, str]] = set()
        """(Source, base name) of expected attachments. They stay during an import,
        until `take_released`.
        """
        self._notes = defaultdict[str, set[str]](set)
        self._waiting = defaultdict[tuple[str, str], set[NodeKey]](set)
        self.has_changed = False
        """Whether `change` was called since `take_released`."""

    def change(self, source: str, new: Collection[str], gone: Iterable[str]) -> None:
        """Start expecting the `new` items of a source, and stop expecting the `gone`
        ones.
        """
        for item in gone:
            self._notes[source].discard(item)
            self._files[source].pop(item, None)
        files = {item: last_name(item) for item in new if not is_note(item)}
        self._notes[source].update(item for item in new if item not in files)
        self._files[source] |= files
        self._file_names.update((source, name) for name in files.values())
        self.has_changed = True

    def defers(self, name: str, scope: LinkScope) -> bool:
        """Whether a link must wait for an expected file; `take_released` then returns
        its node later.
        """
        place = scope.source, last_name(name)
        if place not in self._file_names:
            if not self._has_unread_notes(scope.source, but=scope.path + SUFFIX):
                return False
            place = scope.source, _ANY_NOTE
        self._waiting[place].add(NodeKey(scope.key))
        return True

    def take_released(self) -> set[NodeKey]:
        """Return the nodes with a deferred link whose file has arrived or is no longer
        expected.
        """
        for source, files in self._files.items():
            for item in (
                files.keys() & self._names.source(source).items if files else ()
            ):
                del files[item]
        self._file_names = {
            (source, name)
            for source, files in self._files.items()
            for name in files.values()
        }
        self.has_changed = False
        released = [
            (source, name)
            for source, name in self._waiting.keys() - self._file_names
            if name != _ANY_NOTE or not self._has_unread_notes(source)
        ]
        return {key for place in released for key in self._waiting.pop(place)}

    def _has_unread_notes(self, source: str, but: str = "") -> bool:
        notes = self._notes.get(source)
        if not notes:
            return False
        known = self._names.source(source).items
        if any(item != but and item not in known for item in notes):
            return True
        notes &= {but}
        return False
