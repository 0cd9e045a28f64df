"""Describes changes of a circle's records for listeners."""

from collections import Counter
from collections.abc import Sequence

import msgspec

from consensus.circle_sets.validation import RecordFault, ValidRecord
from consensus.records.contribution import Contribution
from crdt.circle_records.items import Item, ItemKind, ItemName
from crdt.circle_records.lww_map import LwwMapChange
from crdt.ids import AuthorKey, DeviceId


class KeepResult(msgspec.Struct, frozen=True):
    """The result of storing received items; the new ones are durable."""

    new: Sequence[Item] = ()
    names: Sequence[ItemName] = ()
    """The names of all items that could be decoded, including refused ones."""
    refused: Counter[RecordFault] = msgspec.field(default_factory=Counter)


class RecordsChange(msgspec.Struct, frozen=True):
    """A change of a circle's records, already durable and in memory."""

    kind: ItemKind
    new: Sequence[Item] = ()
    """Items to hand on to other members."""
    origin: DeviceId | None = None
    """The device that sent the records; None for a local change."""
    contributions: Sequence[Contribution] = ()
    """New contributions, retractions too."""
    gone: frozenset[AuthorKey] = frozenset()
    """Former members whose records were dropped."""
    has_lost: bool = False
    """Whether contributions were removed without replacement, so that listeners must
    reload all.
    """
    are_members_changed: bool = False
    """Whether the members or the invitation tree changed."""


def entered(
    kind: ItemKind,
    entering: Sequence[ValidRecord],
    plan: LwwMapChange,
    origin: DeviceId | None,
) -> RecordsChange:
    """Build the listeners' notification for the newly stored records `entering`."""
    contributions = [
        each.value for each in entering if isinstance(each.value, Contribution)
    ]
    slots = {(placed.author, placed.slot) for placed in plan.entering}
    lost = [each for each in plan.leaving if (each.author, each.slot) not in slots]
    return RecordsChange(
        kind,
        [each.item for each in entering],
        origin,
        contributions,
        has_lost=bool(lost) and kind is ItemKind.CONTRIBUTION,
    )
