"""What goes wrong while devices work: chosen by dice, before it begins.

All that begins also ends, so that afterwards all devices run and reach each other.
"""

from collections.abc import Iterable, Sequence
from enum import StrEnum
from random import Random
from typing import Final

import msgspec

LEAST: Final = 2
"""The fewest incidents of a minute,"""
MOST: Final = 6
"""and the most."""


class Trouble(StrEnum):
    """What can happen to a device."""

    KILL = "kills"
    """Its daemon ends as by a power cut, and starts again later."""
    STOP = "stops"
    """Its daemon ends cleanly, and starts again later."""
    PARTITION = "partitions"
    """It reaches no device, and none reaches it."""
    SILENCE = "one-way silences"
    """What it sends to one other device does not arrive."""


OFF: Final = frozenset((Trouble.KILL, Trouble.STOP))


class Incident(msgspec.Struct, frozen=True):
    """Something that happens to a device, in seconds from the beginning of a minute."""

    trouble: Trouble
    device: int
    other: int
    """The device that hears nothing, for a one-way silence."""
    begin: float
    end: float

    def excludes(self, other: Incident) -> bool:
        """Whether both want the same device to be off at the same time."""
        return (
            self.device == other.device
            and self.trouble in OFF
            and other.trouble in OFF
            and self.begin <= other.end
            and other.begin <= self.end
        )


type Step = tuple[float, bool, Incident]
"""When, whether it is the end, and of what."""


def choose_incidents(dice: Random, devices: int, seconds: float) -> list[Incident]:
    """Return what goes wrong within so many seconds."""
    chosen: list[Incident] = []
    for _ in range(dice.randint(LEAST, MOST)):
        trouble = dice.choice(tuple(Trouble))
        device, other = dice.sample(range(devices), 2)
        begin = dice.uniform(0, 0.9 * seconds)
        incident = Incident(trouble, device, other, begin, dice.uniform(begin, seconds))
        if not any(map(incident.excludes, chosen)):
            chosen.append(incident)
    return chosen


def steps(incidents: Iterable[Incident]) -> list[Step]:
    """Return all beginnings and ends, the first one first."""
    found = [
        step
        for each in incidents
        for step in ((each.begin, False, each), (each.end, True, each))
    ]
    return sorted(found, key=lambda step: step[:2])


def silent_directions(
    present: Iterable[Incident], devices: Sequence[int]
) -> frozenset[tuple[int, int]]:
    """Return (sender, receiver) of all that does not arrive during these incidents."""
    silent: set[tuple[int, int]] = set()
    for each in present:
        if each.trouble is Trouble.SILENCE:
            silent.add((each.device, each.other))
        elif each.trouble is Trouble.PARTITION:
            for other in devices:
                if other != each.device:
                    silent |= {(each.device, other), (other, each.device)}
    return frozenset(silent)
