"""Caches an open circle's members and the index of its current records."""

from collections.abc import Iterable, Sequence
from typing import Final

from consensus.circle_sets.forms import FORMS
from consensus.circle_sets.sets import RecordSets
from consensus.rule.invitations import InvitedMember, InviteTree
from consensus.rule.parameters import Preset
from crdt.circle_records.items import ItemKind, ItemName, SetSum
from crdt.circle_records.lww_map import LwwEntry, StoredItem
from crdt.ids import AuthorKey, CircleId
from crdt.keys.crypto import KEY_BYTES
from crdt.keys.identity import DEVICE_RANDOMNESS_BYTES, new_paired_identity
from crdt.roster.circle_keys import no_circle_keys
from crdt.roster.circle_membership import CircleMembership
from crdt.roster.circle_roster import circle_preset, invitations
from crdt.roster.statement import Statement, decode_statement
from relay.open_circles.change_tables import CircleRevision, LaterRecords
from relay.open_circles.record_tables import KeptCircle
from transport.circle_sync.sorted_names import SortedNames

_PRESETS: Final = {preset.value.byte: preset for preset in Preset}
_OBSERVER: Final = new_paired_identity(
    "relay", bytes(KEY_BYTES), bytes(KEY_BYTES), bytes(DEVICE_RANDOMNESS_BYTES), "relay"
)
"""A dummy identity for reading a circle's roster: a relay is no member and has
no key.
"""
_EMPTY_WEIGHT: Final = 50


class HeldCircle:
    """The records of a circle at one revision, without texts and vectors."""

    def __init__(self, stored: KeptCircle, revision: CircleRevision) -> None:
        self.circle: Final = stored.circle
        self.revision = revision
        statements = [*map(decode_statement, (stored.founding, *stored.statements))]
        membership = _membership(stored.circle, statements)
        self.preset: Final = _PRESETS[circle_preset(membership.roster)]
        self.sets: Final = RecordSets(membership, {}, self.preset.value.dimension)
        self._load(stored.entries, stored.votes, stored.moderation)
        self._sorted: dict[ItemKind, tuple[SetSum, SortedNames]] = {}

    @property
    def weight(self) -> int:
        """The approximate memory use, in units of one post."""
        records = sum(map(len, self.sets.maps.values()))
        return _EMPTY_WEIGHT + records + len(self.sets.membership.statements)

    @property
    def tree(self) -> InviteTree:
        """The tree of invitations among the circle's members."""
        invited = invitations(self.sets.membership.roster).items()
        return InviteTree(
            {who: InvitedMember(each.inviter, each.is_vouched) for who, each in invited}
        )

    def sorted_names(self, kind: ItemKind) -> SortedNames:
        """Return the sorted names of the records of one kind, cached until
        they change.
        """
        total, known = self.sets.sum(kind), self._sorted.get(kind)
        if known is None or known[0] != total:
            known = self._sorted[kind] = total, SortedNames.of(self._names(kind))
        return known[1]

    def catch_up(self, later: LaterRecords) -> bool:
        """Apply newer records; return False if the circle must be reloaded instead."""
        if later.statements:
            known = self.sets.membership.statements.values()
            statements = [*known, *map(decode_statement, later.statements)]
            self.sets.change_membership(_membership(self.circle, statements))
        # Rejoined, but their records were deleted.
        if later.former_members & self.sets.members:
            return False
        places = (
            LwwEntry(
                AuthorKey(each.author),
                each.reference,
                each.sequence,
                ItemName(each.epoch, each.id),
            )
            for each in later.contributions
        )
        self._load(places, later.votes, later.moderation)
        self.revision = later.revision
        return True

    def _names(self, kind: ItemKind) -> Iterable[ItemName]:
        if kind in self.sets.maps:  # `names` would sort them a second time
            return (each.name for each in self.sets.maps[kind])
        return self.sets.names(kind)

    def _load(
        self,
        places: Iterable[LwwEntry],
        votes: Iterable[bytes],
        moderation: Iterable[bytes],
    ) -> None:
        """Cache stored votes, moderation records and entries of posts (`places`). Skips
        former members' posts, which the tables may still have.
        """
        members = self.sets.members
        self.sets.load_places(each for each in places if each.author in members)
        self.sets.load(_stored(ItemKind.VOTE, each) for each in votes)
        self.sets.load(_stored(ItemKind.MODERATION, each) for each in moderation)


def _membership(circle: CircleId, statements: Sequence[Statement]) -> CircleMembership:
    keys = no_circle_keys(circle, statements[0].space)
    return CircleMembership.of(_OBSERVER, keys, statements)


def _stored(kind: ItemKind, content: bytes) -> StoredItem:
    return StoredItem(kind, FORMS[kind].read(content).placed, content)
