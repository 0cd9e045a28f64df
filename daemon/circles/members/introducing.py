"""Introduces devices of a circle to each other when one does not answer the other.

A device answers no device that it does not know, or whose member was removed. So a
device that gets no answer shows its card, sealed to the other device. In return it gets
the statements that it lacks: by them it may learn that its person was removed.
Specification: docs/protocol/signalling.md, "Introduction in a circle".

Rule: cards and statements are signed, so anybody may deliver them. Only present and
former members get an answer. Former ones and removed devices get only the statements up
to their removal. Whoever has a void invitation gets those up to the inviter's removal.
"""

from collections.abc import Callable
from contextlib import suppress
from typing import Annotated, Final, Protocol

import msgspec

from crdt.circle_records.card import MAX_CARD_BYTES, Card, decode_card, verify_card
from crdt.circle_records.items import ItemKind
from crdt.decoding import read_msgpack
from crdt.errors import PeerError, StoreError
from crdt.ids import DeviceId
from crdt.keys.crypto import open_sealed, seal_to
from crdt.roster.circle_devices import DeviceRemovals
from crdt.roster.circle_keys import CircleIdentity
from crdt.roster.circle_roster import is_present, person, void_inviter
from daemon.circles.members.directory import KnownDevice
from daemon.circles.records.records import CircleRecords
from daemon.sync.connections.shown_statements import (
    COMPLAINT,
    MAX_HASHES,
    Heads,
    decode_answered,
    lacking,
    with_ancestors,
)

_ASKED: Final = b"fractality/1 circle introduction\0"
_ANSWERED: Final = b"fractality/1 circle introduction answer\0"


class ShownCard(
    msgspec.Struct, frozen=True, array_like=True, forbid_unknown_fields=True
):
    """An introduction request: the sender's card, and the newest statements it has."""

    version: Annotated[int, msgspec.Meta(ge=1, le=1)]
    card: Annotated[bytes, msgspec.Meta(min_length=1, max_length=MAX_CARD_BYTES)]
    heads: Heads


class OwnDevice(Protocol):
    """The state of this device in the circle."""

    @property
    def card(self) -> Card | None:
        """The card of this device, None if it has none yet."""

    @property
    def is_paused(self) -> bool:
        """Whether this device has paused the exchange of records."""


class CircleIntroductions:
    """Sends and answers introductions, by which a circle's devices exchange cards and
    statements when dialling fails.
    """

    def __init__(
        self,
        who: CircleIdentity,
        records: CircleRecords,
        device: OwnDevice,
        known: Callable[[DeviceId], KnownDevice | None],
    ) -> None:
        """`known` returns a device of a member, None if there is no such device."""
        self._who = who
        self._records = records
        self._device = device
        self._known = known

    async def question(self, peer: DeviceId) -> bytes | None:
        """Return this device's card and roster heads, encrypted to a peer that does not
        answer. None if the peer is unknown, there is no card, or sync is paused.
        """
        known, card = self._known(peer), self._device.card
        if known is None or card is None or self._device.is_paused:
            return None
        heads = self._records.roster.heads[:MAX_HASHES]
        encoded = msgspec.msgpack.encode(ShownCard(1, card.content, heads))
        return seal_to(known.hpke_key, self._info(_ASKED, peer), encoded)

    async def take(self, sealed: bytes) -> None:
        """Store the statements in an introduction's response. Raises a `PeerError`."""
        plain = self._opened(_ANSWERED, sealed)
        statements = decode_answered(plain).statements
        if statements:
            with suppress(StoreError):  # it comes again with the next dial
                await self._records.keep(ItemKind.STATEMENT, statements)

    async def answer(self, sealed: bytes) -> bytes | None:
        """Answer an introduction with the encrypted statements that its sender lacks.
        Store the card of a current member. Return None if the request is refused.
        """
        try:
            asked = read_msgpack(_DECODER, self._opened(_ASKED, sealed), COMPLAINT)
            card = decode_card(asked.card)
            if card.circle != self._who.circle or not self._may_answer():
                return None
            roster = self._records.roster
            inviter = void_inviter(roster, card.author)
            member = roster.member(inviter) if inviter else person(roster, card.author)
            if member is None or (inviter and not member.is_removed):
                return None
            verify_card(card)
            removal = DeviceRemovals(roster).find(
                card.author, card.device, card.sponsors
            )
            if not member.is_removed and removal is None:
                await self._records.keep(ItemKind.CARD, [asked.card])
        except PeerError, StoreError:
            return None
        shown = self._records.roster.statements
        if removal is not None:
            past = with_ancestors(shown, frozenset({removal}))
            shown = tuple(each for each in shown if each.hash in past)
        encoded = lacking(
            shown,
            frozenset(asked.heads),
            member.device if member.is_removed and removal is None else None,
        )
        return seal_to(card.hpke_key, self._info(_ANSWERED, card.device), encoded)

    def own_card(self) -> bytes:
        """Return the encoded card of this device; empty if it has none yet."""
        card = self._device.card
        return b"" if card is None else card.content

    async def take_card(self, encoded: bytes) -> None:
        """Store the card of a present member's device. Raises a `FractalityError`."""
        card = decode_card(encoded)
        if is_present(self._records.roster, card.author) and self._may_answer():
            await self._records.keep(ItemKind.CARD, [encoded])

    def _may_answer(self) -> bool:
        roster, author = self._records.roster, self._who.author_key
        return is_present(roster, author) and not self._device.is_paused

    def _opened(self, label: bytes, sealed: bytes) -> bytes:
        own = self._who.device
        return open_sealed(own.hpke_seed, self._info(label, own.device), sealed)

    def _info(self, label: bytes, recipient: DeviceId) -> bytes:
        return label + self._who.circle + recipient


_DECODER: Final = msgspec.msgpack.Decoder(ShownCard)
