"""The result of commits: events, envelopes to send, and the replica's new state."""

from collections.abc import Collection, Mapping, Sequence

import msgspec

from crdt.envelopes.payload import BodyChange
from crdt.graph.events import Event
from crdt.ids import DeviceId, NodeKey
from crdt.replica.staging.mass_deletions import HeldDeletion
from crdt.roster.roster import Roster
from crdt.vectors import VersionVector, safe_on


class ReplicaState(msgspec.Struct, frozen=True):
    """The state of a replica, as other devices need it to compare theirs."""

    vector: VersionVector
    digest: bytes
    """Digest of the visible graph; empty while some changes are not sealed yet."""
    roster: Roster
    floor: VersionVector | None
    """The version vector since which each node's last envelope is recorded; None while
    no other device reads the graph.
    """
    forked: frozenset[DeviceId]
    """Devices that signed two histories (equivocation)."""
    disputed: frozenset[DeviceId]
    """Devices that seem to have several histories: others hold different ones."""
    misbehaved: frozenset[DeviceId]
    """Devices with a refused envelope that refers to changes they cannot have known."""
    lacks_key: bool
    """Whether this device has not received the key of the present epoch."""
    held_deletions: Mapping[DeviceId, HeldDeletion] = {}
    """Per device, deletions that wait for the person's answer."""
    size: int = 0
    """How many nodes and edges are visible."""
    awaited: Mapping[DeviceId, tuple[DeviceId, int]] = {}
    """Per author, the envelope (device, sequence) for which its next one waits."""
    installed_parts: int = 0
    """How many parts of an unfinished checkpoint are stored."""

    def copies(
        self,
        envelopes: Collection[tuple[DeviceId | None, int] | None],
        own: DeviceId,
        vectors: Mapping[DeviceId, VersionVector],
        among: Collection[DeviceId] | None = None,
    ) -> list[tuple[int, bool]]:
        """Return (number of copies, whether a device lacks it) for each node.

        `envelopes` has each node's last change, see `NodeFigures`. `own` is this
        device, and `vectors` the acknowledgements of others. `among` limits the devices
        that count.
        """
        others = [
            each.device
            for each in self.roster.members.values()
            if not each.is_removed and each.device != own
        ]
        if among is not None:
            others = [each for each in others if each in among]
        if self.floor is None or not others:
            return [(1, False)] * len(envelopes)
        changes = [
            None if each is None else (each[0] or own, each[1]) for each in envelopes
        ]
        held = {peer: vectors.get(peer, {}) for peer in others}
        counts = safe_on(changes, self.floor, held)
        return [(1 + count, count < len(others)) for count in counts]


class Committed(msgspec.Struct, frozen=True):
    """What one or more commits made durable."""

    first_event: int
    """Number of the first event."""
    events: Sequence[Event]
    """Events for clients of the API."""
    envelopes: Sequence[tuple[DeviceId, int, bytes]] = ()
    """Envelopes (device, sequence, bytes) that can be given to other devices now."""
    bodies: Sequence[BodyChange] = ()
    """Changes of bodies, by any device."""
    renamed: Sequence[NodeKey] = ()
    """Nodes whose bodies got new client ids, so that live editors must restart."""
    state: ReplicaState | None = None
    """The state after the last of these commits."""


class UnreportedCommits(msgspec.Struct):
    """Collects the results of commits until they are reported as one `Committed`."""

    events: list[Event] = []
    envelopes: list[tuple[DeviceId, int, bytes]] = []
    bodies: list[BodyChange] = []
    renamed: list[NodeKey] = []
