"""Remembers the excerpts, whole notes and replies read in a box, and their faults.

Specification: docs/protocol/excerpt.md, "Mailboxes". Such a text can be read before its
post or excerpt, or before their withdrawal. It is read again only when that changes.
"""

from collections.abc import Collection, Container
from typing import Final

import msgspec

from consensus.circle_sets.forms import (
    TextAnchors,
    Written,
)
from consensus.circle_sets.sets import RecordSets
from consensus.circle_sets.validation import RecordFault, text_fault
from crdt.circle_records.items import ItemKind
from crdt.circle_records.lww_map import LwwEntry

_UNWANTED: Final = frozenset(
    {
        RecordFault.SUPERSEDED,
        RecordFault.BEYOND_BOUND,
        RecordFault.HIDDEN,
        RecordFault.FORM,
    }
)
"""Reasons to remove a text from a mailbox. Quarantine is not one: other devices may
decide otherwise, and would upload the text again.
"""


class _Read(msgspec.Struct, frozen=True):
    kind: ItemKind
    place: LwwEntry
    anchors: TextAnchors | None
    fault: RecordFault | None


class ReadTexts:
    """The texts that were read from one mailbox, by item name."""

    def __init__(self, sets: RecordSets) -> None:
        self._sets = sets
        self._read: dict[bytes, _Read] = {}

    @property
    def names(self) -> Collection[bytes]:
        """The mailbox item names of the texts that were refused, or read since
        `take_changed`.
        """
        return self._read.keys()

    def note(self, name: bytes, kind: ItemKind, text: Written) -> bool:
        """Record the validation result of a text; return whether to remove it from the
        mailbox.
        """
        place, anchors = text.placed, text.anchors
        fault = self._fault(kind, place, anchors)
        self._read[name] = _Read(kind, place, anchors, fault)
        return fault in _UNWANTED

    def acceptable_now(self) -> set[bytes]:
        """Return the names of texts that arrived too early, and are valid now."""
        return {
            name
            for name, each in self._read.items()
            if each.fault is RecordFault.EARLY
            and self._fault(each.kind, each.place, each.anchors) is None
        }

    def take_changed(self, refused: Container[bytes]) -> set[bytes]:
        """Return the names in `refused` whose texts would now be validated differently.

        These texts are forgotten, as are all that are not in `refused`.
        """
        waiting = {name: each for name, each in self._read.items() if name in refused}
        self._read = {
            name: each
            for name, each in waiting.items()
            if self._fault(each.kind, each.place, each.anchors) is each.fault
        }
        return waiting.keys() - self._read.keys()

    def _fault(
        self, kind: ItemKind, place: LwwEntry, anchors: TextAnchors | None
    ) -> RecordFault | None:
        # The post comes first: texts of different posts do not replace each other.
        fault = None if anchors is None else text_fault(self._sets, anchors)
        if fault is not None:
            return fault
        reason = self._sets.maps[kind].rejection_of(place)
        return None if reason is None else RecordFault(reason)
