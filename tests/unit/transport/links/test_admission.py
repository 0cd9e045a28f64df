"""Which offers are answered."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.ids import DeviceId
from tests.support.links.known_devices import HIGHER, LOWER, Known, known
from transport.links.admission import (
    MAX_PEERS,
    OFFERS_PER_MINUTE,
    REMEMBERED_MS,
    OfferAdmission,
    ReplayedError,
    TooManyError,
    our_offer_wins,
)
from transport.links.description import Description
from transport.links.signalling import Offer


def offer(session: int, sender: Known | None = None) -> Offer:
    description = Description("aaaa", "p" * 22, bytes(32), ())
    identity = session.to_bytes(16)
    return Offer(sender or known(LOWER), identity, bytes(32), description)


def test_an_offer_is_answered_once() -> None:
    """The same offer is refused for as long as its time lets it count as fresh."""
    admission = OfferAdmission()
    admission.admit(offer(1), 0)

    for now in (0, 1, REMEMBERED_MS):
        with pytest.raises(ReplayedError):
            admission.admit(offer(1), now)
    admission.admit(offer(2), 0)


def test_offers_of_one_peer_are_rationed() -> None:
    """A peer gets its offers of a minute; the others are not touched by it."""
    admission = OfferAdmission()
    for number in range(OFFERS_PER_MINUTE):
        admission.admit(offer(number), number)

    with pytest.raises(TooManyError):
        admission.admit(offer(1_000), 59_999)
    admission.admit(offer(1_000, known(HIGHER)), 59_999)
    admission.admit(offer(1_001), 60_000)


@given(st.lists(st.integers(0, 30_000), max_size=400))
def test_no_offer_is_ever_answered_twice_while_fresh(pauses: list[int]) -> None:
    """Whatever the pace, an admitted session is not admitted again while it counts."""
    admission, now = OfferAdmission(), 0
    admitted: dict[int, int] = {}

    for number, pause in enumerate(pauses):
        now += pause
        session = number % 7
        try:
            admission.admit(offer(session), now)
        except ReplayedError, TooManyError:
            continue
        assert now - admitted.get(session, -REMEMBERED_MS - 1) > REMEMBERED_MS
        admitted[session] = now


def test_peers_beyond_memory_wait() -> None:
    """With too many peers to remember, a new one waits until others are old."""
    admission = OfferAdmission()

    def peer(number: int) -> Known:
        return Known(DeviceId(number.to_bytes(16)), bytes(32), bytes(32))

    for number in range(MAX_PEERS):
        admission.admit(offer(1, peer(number)), 0)

    with pytest.raises(TooManyError):
        admission.admit(offer(1, peer(MAX_PEERS)), REMEMBERED_MS)
    admission.admit(offer(1, peer(MAX_PEERS)), REMEMBERED_MS + 1)


def test_of_two_offers_one_stands() -> None:
    """Both sides agree which of their crossing offers is answered."""
    assert our_offer_wins(LOWER.device, HIGHER.device)
    assert not our_offer_wins(HIGHER.device, LOWER.device)
