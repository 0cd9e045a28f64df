"""Chooses the devices of a circle to which a device stays connected.

Rules of this file:

1. Records spread by gossip, so a few connections suffice. Their number stays small
   however many members there are.
2. From the same list of devices, both ends make the same choice. If their lists differ,
   the device that dials is a guest: see `daemon/circles/members/connecting.py`.
"""

import hashlib
from collections.abc import Collection, Iterable
from typing import Final

from crdt.ids import DeviceId

MAX_FULL: Final = 8
"""Up to this many other devices, the connections form a full mesh."""
DISTANCES: Final = (1, 2, 4, 8)
"""How far away neighbours are on the ring, in both directions."""
FEW: Final = 3
"""With fewer links than this, distant devices are tried, too."""
TRIED: Final = 4
"""How many distant devices are tried at once."""


def neighbours(me: DeviceId, devices: Collection[DeviceId]) -> frozenset[DeviceId]:
    """Return the neighbours of a device among the devices of other members."""
    others = frozenset(devices) - {me}
    if len(others) <= MAX_FULL:
        return others
    ring = sorted(others | {me})
    place = ring.index(me)
    return frozenset(
        ring[(place + step) % len(ring)]
        for distance in DISTANCES
        for step in (distance, -distance)
    )


def farther(
    me: DeviceId,
    devices: Iterable[DeviceId],
    linked: Collection[DeviceId],
    turn: int,
) -> frozenset[DeviceId]:
    """Return up to `TRIED` more devices to dial, if fewer than `FEW` are connected.

    Each `turn` returns others, so that every device is tried in the end.
    """
    if len(linked) >= FEW:
        return frozenset()
    rest = sorted(frozenset(devices) - {me} - frozenset(linked))
    order = sorted(rest, key=lambda each: hashlib.sha256(me + each).digest())
    if len(order) <= TRIED:
        return frozenset(order)
    start = turn * TRIED % len(order)
    return frozenset((order + order)[start : start + TRIED])
