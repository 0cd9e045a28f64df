"""Rate limits for the small frames that a peer sends.

Flow control bounds envelopes and parts of checkpoints, and statements are sent one
frame at a time. Every other frame takes a token from a bucket. Pieces of files do, too:
this device asks for them, but the session does not know for which ones.
"""

from typing import Final

from transport.rate_limit import TokenBucket
from transport.space_sync.frames import CheckpointPart, Envelopes, Frame, Statements

BURST: Final = 4000
PER_SECOND: Final = 1000
"""Frames per second. As file pieces that is 262 MB/s, more than any link carries."""
SIDE_FRAME_BURST: Final = 200
SIDE_FRAMES_PER_SECOND: Final = 50


class SyncRateLimit:
    """The token buckets of one session."""

    def __init__(self, now_ms: int) -> None:
        self._frames = TokenBucket(BURST, PER_SECOND, now_ms)
        self._side_frames = TokenBucket(
            SIDE_FRAME_BURST, SIDE_FRAMES_PER_SECOND, now_ms
        )

    def admits(self, frame: Frame, now_ms: int) -> bool:
        """Return whether the peer may send this frame now. If not, it floods."""
        has_credit = isinstance(frame, Envelopes | CheckpointPart | Statements)
        return has_credit or self._frames.take(now_ms)

    def admits_side_frame(self, now_ms: int) -> bool:
        """Return whether a side frame is passed on. If not, it is dropped."""
        return self._side_frames.take(now_ms)
