"""Decides which offers are answered: replay protection and a rate limit for each peer.

Specification: docs/protocol/signalling.md.
"""

from collections import OrderedDict, deque
from typing import Final

from crdt.errors import PeerError
from crdt.ids import DeviceId
from transport.links.signalling import MAX_SKEW_MS, Offer

REMEMBERED_MS: Final = 2 * MAX_SKEW_MS
"""The longest time in which a copy of an offer could still pass the clock check."""
OFFERS_PER_MINUTE: Final = 30
"""Offers of one peer; each costs sockets and about 10 ms of CPU time."""
MAX_PEERS: Final = 256


class ReplayedError(PeerError):
    """The same offer arrived a second time."""


class TooManyError(PeerError):
    """A peer sends too many offers, or too many peers send offers."""


class OfferAdmission:
    """Remembers the offers that arrived, within bounded memory."""

    def __init__(self) -> None:
        self._sessions: dict[DeviceId, OrderedDict[bytes, int]] = {}
        self._times: dict[DeviceId, deque[int]] = {}

    def admit(self, offer: Offer, now_ms: int) -> None:
        """Note a verified offer; raises `ReplayedError` or `TooManyError`.

        `now_ms` is the time of a monotonic clock.
        """
        peer = offer.sender.device
        if peer not in self._sessions and len(self._sessions) >= MAX_PEERS:
            self._forget(now_ms)
        sessions = self._sessions.setdefault(peer, OrderedDict())
        times = self._times.setdefault(peer, deque())
        while sessions and next(iter(sessions.values())) < now_ms - REMEMBERED_MS:
            sessions.popitem(last=False)
        while times and times[0] <= now_ms - 60_000:
            times.popleft()
        if offer.session in sessions:
            detail = "An offer arrived twice; the second one was ignored."
            raise ReplayedError(detail)
        if len(times) >= OFFERS_PER_MINUTE:
            detail = "A device asks for links too often; it has to wait."
            raise TooManyError(detail)
        sessions[offer.session] = now_ms
        times.append(now_ms)

    def _forget(self, now_ms: int) -> None:
        """Forget peers with only old offers; raise `TooManyError` if `MAX_PEERS`
        remain.
        """
        for peer, sessions in list(self._sessions.items()):
            if all(arrived < now_ms - REMEMBERED_MS for arrived in sessions.values()):
                del self._sessions[peer], self._times[peer]
        if len(self._sessions) >= MAX_PEERS:
            detail = "Too many devices ask for links; a new one has to wait."
            raise TooManyError(detail)


def our_offer_wins(me: DeviceId, peer: DeviceId) -> bool:
    """Whether our offer is answered if both devices send one at the same time."""
    return me < peer
