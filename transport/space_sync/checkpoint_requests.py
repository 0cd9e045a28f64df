"""Asks the peer for a checkpoint in place of envelopes that cannot be merged here.

After an interrupted checkpoint, an honest device can build on changes that its past
does not name, or that no device within reach can send. Its own checkpoint has them.
A dishonest device gains nothing by being asked: it may offer one at any time.
"""

from typing import Final

from crdt.ids import DeviceId
from crdt.vectors import VersionVector
from transport.space_sync.actions import Action, Holdings, Send
from transport.space_sync.frames import CheckpointWanted

REQUEST_MS: Final = 10_000
"""How long an envelope waits before a request, and the time between two requests."""


class CheckpointRequests:
    """Decides when a session requests a checkpoint from its peer."""

    def __init__(self, peer: DeviceId) -> None:
        self._peer = peer
        self._reason: object = None
        self._due_ms = 0

    @property
    def is_pending(self) -> bool:
        """Whether a checkpoint request is scheduled, because envelopes cannot be
        merged.
        """
        return self._reason is not None

    def pump(self, here: Holdings, there: VersionVector, now_ms: int) -> list[Action]:
        """Request a checkpoint, at most every `REQUEST_MS`, while the peer's envelopes
        cannot be merged. `there` is the peer's acknowledged vector.
        """

        def has_more_of(author: DeviceId) -> bool:
            # A device does not acknowledge its own envelopes.
            held = here.vector.get(author, 0)
            return author == self._peer or there.get(author, 0) > held

        refused = set(filter(has_more_of, here.unfounded))
        waiting = {
            (device, sequence)
            for author, (device, sequence) in here.awaited.items()
            if has_more_of(author) and there.get(device, 0) < sequence
        }
        if not refused and not waiting:
            self._reason = None
            return []
        # A checkpoint that is still arriving may bring what is awaited.
        reason = refused or (waiting, here.installed_parts)
        if reason != self._reason:
            self._reason = reason
            self._due_ms = now_ms if refused else now_ms + REQUEST_MS
        if now_ms < self._due_ms:
            return []
        self._due_ms = now_ms + REQUEST_MS
        return [Send(CheckpointWanted())]
