"""Makes the frames by which a person's devices tell each other about circles.

Specification: docs/protocol/circle-sync.md, frame `AnnouncedCircles`.
"""

from collections.abc import Iterable, Iterator
from itertools import chain

from transport.space_sync.frames import (
    MAX_CIRCLES,
    MAX_CIRCLES_BYTES,
    AnnouncedCircles,
    OwnCircle,
)


def announcements(circles: Iterable[OwnCircle]) -> Iterator[AnnouncedCircles]:
    """Yield frames that describe these circles, each within the size limits."""
    waiting: list[OwnCircle] = []
    size = 0
    for each in circles:
        grown = size + sum(map(len, chain((each.founding,), each.cards)))
        if waiting and (len(waiting) == MAX_CIRCLES or grown > MAX_CIRCLES_BYTES):
            yield AnnouncedCircles(tuple(waiting))
            grown, waiting = grown - size, []
        waiting.append(each)
        size = grown
    if waiting:
        yield AnnouncedCircles(tuple(waiting))
