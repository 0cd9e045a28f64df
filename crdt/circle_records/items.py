"""Items: the records that all members of a circle synchronise, in one set per kind.

Rule: the hash of its record identifies an item, whoever sent it. The content of an item
is opaque here.
"""

import hashlib
from collections.abc import Mapping
from enum import IntEnum
from typing import Final

import msgspec

_MODULUS: Final = 1 << 256


class ItemKind(IntEnum):
    """The sets of a circle, in the order in which devices synchronise them."""

    STATEMENT = 0
    """A statement of the roster. It is sent without encryption, as it is signed."""
    CARD = 1
    """The addresses of a member's device."""
    CONTRIBUTION = 2
    VOTE = 3
    MODERATION = 4
    """A decision of a founder."""
    EXCERPT = 5
    """The text, parent and links of a post."""
    WHOLE_NOTE = 6
    """The full text behind an excerpt."""
    REPLY = 7
    """A member's answer to a post."""


class KindRules(msgspec.Struct, frozen=True, kw_only=True):
    """How stores, sessions, mailboxes and relays treat the records of one kind."""

    belongs_to: tuple[ItemKind, ...] = ()
    """It goes when a record of these kinds with its author and slot goes."""
    accepted_after: frozenset[ItemKind] = frozenset()
    """The sets that decide whether it is accepted, besides the roster."""
    is_text: bool = False
    """It is erased from stores and former mailboxes, and yields at a full relay."""
    is_deferred: bool = False
    """In a mailbox it is fetched last, and evicted first."""
    is_for_open_relay: bool = False
    """The relay of an open circle gets it."""


KIND_RULES: Final[Mapping[ItemKind, KindRules]] = {
    ItemKind.STATEMENT: KindRules(is_for_open_relay=True),
    ItemKind.CARD: KindRules(),
    ItemKind.CONTRIBUTION: KindRules(is_for_open_relay=True),
    ItemKind.VOTE: KindRules(is_for_open_relay=True),
    ItemKind.MODERATION: KindRules(is_for_open_relay=True),
    ItemKind.EXCERPT: KindRules(
        belongs_to=(ItemKind.CONTRIBUTION,),
        accepted_after=frozenset({ItemKind.CONTRIBUTION, ItemKind.MODERATION}),
        is_text=True,
    ),
    ItemKind.WHOLE_NOTE: KindRules(
        belongs_to=(ItemKind.CONTRIBUTION, ItemKind.EXCERPT),
        accepted_after=frozenset({ItemKind.EXCERPT}),
        is_text=True,
        is_deferred=True,
    ),
    ItemKind.REPLY: KindRules(is_text=True),
}
DEPENDENT_KINDS: Final[Mapping[ItemKind, tuple[ItemKind, ...]]] = {
    kind: tuple(each for each in ItemKind if kind in KIND_RULES[each].belongs_to)
    for kind in ItemKind
}
"""When a record goes, so do the records of these kinds with its author and slot."""
TEXT_KINDS: Final = DEPENDENT_KINDS[ItemKind.CONTRIBUTION]
"""The texts behind the title of a post."""


class ItemName(msgspec.Struct, frozen=True, order=True):
    """Identifies a circle record among the records of its kind."""

    epoch: int
    """The week of a post (not a key epoch); 0 for other kinds of record."""
    id: bytes
    """SHA-256 of the record without its signatures."""


class Item(msgspec.Struct, frozen=True):
    """One record as it is stored and sent."""

    kind: ItemKind
    name: ItemName
    content: bytes
    """The record with its signatures."""


class SetSum(msgspec.Struct, frozen=True):
    """A sum over the ids of a set (multiset hash), updated with each change."""

    total: int = 0
    """The sum of the ids as big-endian numbers, modulo 2**256."""
    count: int = 0

    def plus(self, identity: bytes) -> SetSum:
        """Return the sum with one more id."""
        return SetSum(
            (self.total + int.from_bytes(identity)) % _MODULUS, self.count + 1
        )

    def minus(self, identity: bytes) -> SetSum:
        """Return the sum without an id that was in it."""
        return SetSum(
            (self.total - int.from_bytes(identity)) % _MODULUS, self.count - 1
        )

    def difference(self, other: SetSum) -> tuple[int, int]:
        """Return the differences of count and total; common items cancel out."""
        return self.count - other.count, (self.total - other.total) % _MODULUS

    @property
    def fingerprint(self) -> bytes:
        """SHA-256 of total and count: 32 bytes that are equal for equal sets."""
        encoded = self.total.to_bytes(32) + self.count.to_bytes(8)
        return hashlib.sha256(encoded).digest()
