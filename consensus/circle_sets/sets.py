"""Holds the records that the members of one circle have in common, in memory.

Rules of this file:

1. Only members have records here. When somebody stops being a member, their records
   leave the sets, on every device that knows the same statements; if that is undone,
   the records come back. The same holds for founders and their moderation records,
   but the roster keeps their decisions in force (`handover.py`).
2. Contributions, excerpts, whole notes and replies stay in the store. Other records
   are needed all the time.
3. An excerpt leaves its set when its post leaves or is hidden, and a whole note leaves
   with its excerpt.
"""

from collections.abc import Container, Iterable, Mapping, Sequence
from typing import Final

import msgspec

from consensus.circle_sets.forms import FORMS, Value
from consensus.circle_sets.handover import KeptDecisions, kept_decisions
from consensus.records.contribution import Author, Contribution, Reference
from consensus.records.moderation import Moderation, ModerationRecord, moderation_of
from consensus.records.vote import Vote
from crdt.circle_records.card import Card
from crdt.circle_records.items import DEPENDENT_KINDS, ItemKind, ItemName, SetSum
from crdt.circle_records.lww_map import LwwEntry, LwwMap, LwwMapChange, StoredItem
from crdt.ids import AuthorKey
from crdt.roster.circle_membership import CircleMembership
from crdt.roster.circle_roster import present_founders, present_members

MAX_QUARANTINED: Final = 4_096
"""How many posts with forged vectors are remembered; the oldest are dropped."""
MAX_IGNORED: Final = 8_192
"""How many ids of records not to request are remembered; the oldest are dropped."""


class _Visible(msgspec.Struct, frozen=True):
    standing: Container[bytes]
    hidden: Container[bytes]

    def __contains__(self, identity: object) -> bool:
        return identity in self.standing and identity not in self.hidden


class RecordSets:
    """The record sets of one circle, one for each `ItemKind`."""

    def __init__(
        self,
        membership: CircleMembership,
        quarantined: Mapping[bytes, AuthorKey],
        dimension: int,
    ) -> None:
        """Start with the statements of a membership and without other records.

        `quarantined` has the posts that are never accepted, by id, the oldest first.
        `dimension` is the length of vectors, which the circle's rule fixes.
        """
        self.dimension: Final = dimension
        self.quarantined = dict(quarantined)
        self.maps: Final = {
            kind: LwwMap(form.of_an_author) for kind, form in FORMS.items()
        }
        self._cards: dict[bytes, Card] = {}
        self._votes: dict[bytes, Vote] = {}
        self._decisions: dict[bytes, ModerationRecord] = {}
        self._kept: KeptDecisions = {}
        self._decided: tuple[object, Moderation] = None, Moderation()
        self._moderation: tuple[object, Moderation] = None, Moderation()
        self._ignored: dict[bytes, None] = {}
        self._enter(membership)

    @property
    def cards(self) -> Sequence[Card]:
        """The cards of members' devices, with their keys and addresses."""
        return list(self._cards.values())

    @property
    def votes(self) -> Sequence[Vote]:
        """The votes of members on consensus nodes, including withdrawals."""
        return list(self._votes.values())

    @property
    def moderation_records(self) -> Sequence[ModerationRecord]:
        """The records of the present founders, and those kept of former ones."""
        kept = (each for records in self._kept.values() for each in records)
        return list({**{each.id: each for each in kept}, **self._decisions}.values())

    def decisions_of(self, founder: AuthorKey) -> list[ModerationRecord]:
        """Return the records that a founder signed, or keeps in force."""
        found = [each for each in self._decisions.values() if each.author == founder]
        for name, records in self._kept.items():
            if self.membership.statements[name].author_key == founder:
                found += records
        return found

    @property
    def moderation(self) -> Moderation:
        """The moderation decisions in force; cached until their records change."""
        state = self.sum(ItemKind.MODERATION), self.sum(ItemKind.STATEMENT)
        if self._decided[0] != state:
            self._decided = state, moderation_of(self.moderation_records)
        decided, with_posts = self._decided[1], (state, self.sum(ItemKind.CONTRIBUTION))
        if self._moderation[0] != with_posts:
            self._moderation = with_posts, decided.with_posts(self._post_id)
        return self._moderation[1]

    @property
    def visible(self) -> Container[bytes]:
        """The ids of the current posts that are not hidden."""
        return _Visible(self.maps[ItemKind.CONTRIBUTION], self.moderation.hidden)

    def in_slots_of(self, posts: Iterable[LwwEntry], kind: ItemKind) -> list[LwwEntry]:
        """Return the records of `kind`, such as excerpts, that have the same author and
        slot as one of `posts`.
        """
        held = self.maps[kind]
        found = (held.get(each.author, each.slot) for each in posts)
        return [each for each in found if each is not None]

    def has_whole_note(self, post: bytes) -> bool:
        """Whether the post with this id is current and has a whole note."""
        placed = self.maps[ItemKind.CONTRIBUTION].find(post)
        return bool(placed and self.in_slots_of([placed], ItemKind.WHOLE_NOTE))

    def authors(self, kind: ItemKind) -> frozenset[AuthorKey]:
        """Return the members who may write records of a kind."""
        return self.founders if kind is ItemKind.MODERATION else self.members

    def names(self, kind: ItemKind) -> Sequence[ItemName]:
        """Return a sorted, immutable snapshot of the identifiers of a set's records."""
        if kind is ItemKind.STATEMENT:
            return self._statement_names
        return self.maps[kind].names()

    def sum(self, kind: ItemKind) -> SetSum:
        """Return the checksum and size of a set; equal sets have equal sums."""
        if kind is ItemKind.STATEMENT:
            return self._statement_sum
        return self.maps[kind].sum

    def lacking(self, kind: ItemKind, names: Sequence[ItemName]) -> list[ItemName]:
        """Return the names of the items to request: neither stored nor ignored."""
        held: Container[bytes] = (
            self.membership.statements
            if kind is ItemKind.STATEMENT
            else self.maps[kind]
        )
        ignored, quarantined = self._ignored, self.quarantined
        return [
            each
            for each in names
            if each.id not in held
            and each.id not in ignored
            and each.id not in quarantined
        ]

    def carry_out(
        self, kind: ItemKind, plan: LwwMapChange, values: Mapping[bytes, Value]
    ) -> None:
        """Apply a planned change; `values` has the new records by their ids."""
        self.maps[kind].apply(plan)
        self._drop_contents(plan.leaving)
        for placed in plan.entering:
            match values.get(placed.name.id):
                case Card() as card:
                    self._cards[placed.name.id] = card
                case Vote() as vote:
                    self._votes[placed.name.id] = vote
                case ModerationRecord() as record:
                    self._decisions[placed.name.id] = record
                case _:
                    pass
        for identity in plan.rejected:
            self.ignore(identity)
        self._drop_dependents(kind, plan.leaving)
        if kind is ItemKind.MODERATION:
            self._drop_hidden_texts()

    def change_membership(self, membership: CircleMembership) -> None:
        """Use a membership with more statements; drop the records of former members."""
        former = {kind: self.authors(kind) for kind in self.maps}
        self._enter(membership)
        self._ignored.clear()
        for kind, held in self.maps.items():
            for author in former[kind] - self.authors(kind):
                self._drop_contents(held.entries_of(author))
                held.remove_author(author)
        self._drop_hidden_texts()

    def ignore(self, identity: bytes) -> None:
        """Stop requesting the record with this id, until newer ignored ids evict it."""
        self._ignored[identity] = None
        if len(self._ignored) > MAX_IGNORED:
            del self._ignored[next(iter(self._ignored))]

    def quarantine(self, places: Sequence[LwwEntry]) -> None:
        """Drop posts, and never accept them again."""
        self.quarantined.update((each.name.id, each.author) for each in places)
        for oldest in list(self.quarantined)[:-MAX_QUARANTINED]:
            del self.quarantined[oldest]
        self._ignored.clear()
        self.maps[ItemKind.CONTRIBUTION].remove(each.name.id for each in places)
        self._drop_dependents(ItemKind.CONTRIBUTION, places)

    def load_places(
        self, places: Iterable[LwwEntry], kind: ItemKind = ItemKind.CONTRIBUTION
    ) -> None:
        """Load the map entries of stored records, without their contents."""
        held = self.maps[kind]
        plan = held.plan(places)
        held.apply(plan)
        self._drop_dependents(kind, plan.leaving)

    def load(self, stored: Iterable[StoredItem]) -> list[Contribution]:
        """Add records from the store; return the posts among them.

        Records whose authors are no longer authorised are skipped.
        """
        contributions: list[Contribution] = []
        by_kind: dict[ItemKind, list[StoredItem]] = {}
        for each in stored:
            if each.entry.author in self.authors(each.kind):
                by_kind.setdefault(each.kind, []).append(each)
        for kind, items in by_kind.items():
            read = FORMS[kind].read
            values = {each.entry.name.id: read(each.content).value for each in items}
            plan = self.maps[kind].plan(each.entry for each in items)
            self.carry_out(kind, plan, values)
            contributions += [
                each for each in values.values() if isinstance(each, Contribution)
            ]
        return contributions

    def _enter(self, membership: CircleMembership) -> None:
        self.membership = membership
        """The roster that this device knows, and the keys of the circle."""
        self.members = frozenset(present_members(membership.roster))
        self.founders = frozenset(present_founders(membership.roster))
        self._kept = kept_decisions(membership, self._kept)
        hashes = sorted(membership.roster.hashes)
        self._statement_names = [ItemName(0, each) for each in hashes]
        self._statement_sum = SetSum()
        for each in hashes:
            self._statement_sum = self._statement_sum.plus(each)

    def _post_id(self, author: Author, reference: Reference) -> bytes | None:
        post = self.maps[ItemKind.CONTRIBUTION].get(AuthorKey(author), reference)
        return None if post is None else post.name.id

    def _drop_dependents(self, kind: ItemKind, gone: Sequence[LwwEntry]) -> None:
        for dependent in DEPENDENT_KINDS[kind]:
            places = self.in_slots_of(gone, dependent)
            self.maps[dependent].remove(each.name.id for each in places)

    def _drop_hidden_texts(self) -> None:
        if self.maps[ItemKind.EXCERPT]:
            posts = map(self.maps[ItemKind.CONTRIBUTION].find, self.moderation.hidden)
            hidden = [each for each in posts if each is not None]
            self._drop_dependents(ItemKind.CONTRIBUTION, hidden)

    def _drop_contents(self, gone: Iterable[LwwEntry]) -> None:
        for placed in gone:
            self._cards.pop(placed.name.id, None)
            self._votes.pop(placed.name.id, None)
            self._decisions.pop(placed.name.id, None)
