"""Describes an update of a text as a version, for `crdt.merging.version_history`."""

from collections.abc import Mapping
from enum import IntEnum

import msgspec

from crdt.yjs.derived_clients import is_derived, is_merge
from crdt.yjs.update import ParsedUpdate


class VersionKind(IntEnum):
    """The kind of edit that produced a version of a text."""

    BASE = 0
    """It is the document that all versions build on."""
    WHOLE = 1
    TYPED = 2
    SPACES = 3
    """Only white space was added, as by a merge without a mark where two texts met."""
    MERGE = 4
    LATE = 5
    """Its author lacked a part of the base version."""


class Version(msgspec.Struct, frozen=True):
    """An update of a body, and its place in the history."""

    device: int
    sequence: int
    kind: VersionKind
    knew: Mapping[int, int] | None
    """How many envelopes of other devices its author had; None if it knew all."""
    update: bytes

    @property
    def is_checkpoint(self) -> bool:
        """Whether it is a whole body from a checkpoint. `knew` then has its heads."""
        return self.knew is not None and self.knew.get(self.device, 0) == self.sequence


def kind_of(update: ParsedUpdate, before: str, after: str) -> VersionKind | None:
    """Return the kind of another device's update, None if it only deletes."""
    if is_merge(update):
        return VersionKind.MERGE
    if not update.clients:
        return None
    if not any(map(is_derived, update.clients)):
        return VersionKind.TYPED
    is_blank = not update.deletes and "".join(before.split()) == "".join(after.split())
    return VersionKind.SPACES if is_blank and before != after else VersionKind.WHOLE
