"""The state of the demonstration at one moment, and the interface that shows it."""

from collections.abc import Sequence
from typing import Protocol

import msgspec


class DeviceView(msgspec.Struct, frozen=True):
    """The state of one device."""

    title: str
    is_paused: bool
    thoughts: int
    """Number of nodes in the person's own graph."""
    digest: str
    """Digest of the graph; equal on all devices of a person that are in step."""
    contributions: int
    """Number of all members' contributions that the device holds."""
    fingerprint: str
    """Fingerprint of the set of posts that the device has."""
    result: str
    """Hash of the consensus that this device computed."""


class DemoConsensus(msgspec.Struct, frozen=True):
    """A consensus node, as one device computed it."""

    label: str
    status: str
    authors: int
    resonance: float
    affirm: int
    dissent: int


class TownView(msgspec.Struct, frozen=True):
    """The state of all devices, and the consensus nodes that one of them computed."""

    devices: Sequence[DeviceView]
    nodes: Sequence[DemoConsensus] = ()
    computed_by: str = ""
    """Title of the device that computed the nodes."""

    @property
    def result_count(self) -> int:
        """The number of different results on the devices."""
        return len({device.result for device in self.devices})

    @property
    def is_same_everywhere(self) -> bool:
        """Whether all devices hold the same contributions and computed the same."""
        fingerprints = {device.fingerprint for device in self.devices}
        return self.result_count == 1 and len(fingerprints) == 1


class DemoScreen(Protocol):
    """Shows a person what happens in the demonstration."""

    def begin_part(self, title: str) -> None:
        """Begin the next part, with a title."""

    def add_line(self, text: str) -> None:
        """Add a line about something that happened."""

    def show(self, view: TownView) -> None:
        """Show the current state of all devices."""
