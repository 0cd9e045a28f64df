"""Devices of one space in a simulated network, and what has to hold for all of them."""

from collections.abc import Mapping, Sequence
from functools import partial
from typing import Final

from crdt.ids import DeviceId
from crdt.vectors import count_missing
from tests.support.simulation.device import SimDevice, SimReplica
from tests.support.simulation.swarm import Swarm
from transport.space_sync.actions import EndCause
from transport.space_sync.states import State

BENIGN_CAUSES: Final = {
    EndCause.STOPPED,
    EndCause.PEER_LEFT,
    EndCause.STALLED,
    EndCause.STRANGER_HERE,
    EndCause.STRANGER_THERE,
    EndCause.REMOVED_HERE,
    EndCause.REMOVED_THERE,
}
"""Why sessions among honest devices may end."""


class SpaceSwarm[Replica: SimReplica](Swarm[SimDevice[Replica]]):
    """Some devices of a space."""

    def __init__(self, seed: int, replicas: Sequence[Replica]) -> None:
        super().__init__(seed)
        self.devices.extend(SimDevice(self.net, self, each) for each in replicas)
        self.liars: set[DeviceId] = set()
        self._by_id: Final = {each.me: each for each in self.devices}

    def edit(
        self, writers: Sequence[SimDevice[Replica]], count: int, until_ms: int
    ) -> None:
        """Let devices write at random times: mostly little, at times much."""
        dice = self.net.dice
        for _ in range(count):
            size = dice.choice([10, 10, 10, 300, 20_000, 300_000])
            device = dice.choice(writers)
            self.net.after(dice.uniform(0, until_ms), partial(device.write, size))

    def has_partial_graph(self) -> bool:
        """Whether some device shows parts of a checkpoint that its vector lacks."""
        return any(each.replica.holdings().installed_parts for each in self.devices)

    def is_honest(self, device: DeviceId) -> bool:
        """Whether a device does as it should."""
        return device not in self.liars

    def check_durable(self, device: DeviceId, vector: Mapping[DeviceId, int]) -> None:
        """What a device told to be durable is so at this moment."""
        if self.is_honest(device):
            told = {each: n for each, n in vector.items() if self.is_honest(each)}
            missing = count_missing(self._by_id[device].replica.vector, told)
            assert missing == 0, "what was acknowledged is not durable"

    def check_end(self, me: DeviceId, peer: DeviceId, cause: EndCause) -> None:
        """Honest devices end sessions among them for good reasons only."""
        if self.is_honest(me) and self.is_honest(peer):
            is_benign = cause in BENIGN_CAUSES
            # What a device installs is worth nothing once histories have new ids.
            is_benign |= bool(self.liars) and cause in {
                EndCause.BROKEN_CHECKPOINT,
                EndCause.REJECTED,
            }
            assert is_benign, f"a session ended: {cause}"

    def members(self) -> list[SimDevice[Replica]]:
        """Return the honest devices that nobody has removed."""
        removed = {device for each in self.devices for device in each.replica.cuts()}
        return [
            each
            for each in self.devices
            if self.is_honest(each.me) and each.me not in removed
        ]

    def is_in_step(self) -> bool:
        """Whether all members have the same, know it of their peers, and are quiet."""
        members = self.members()
        vectors = [each.replica.vector for each in members]
        graphs = [each.replica.shown for each in members]
        rosters = [set(each.replica.statements) for each in members]
        is_same = all(
            each == every[0] for every in (vectors, graphs, rosters) for each in every
        )
        ids = {each.me for each in members}
        is_linked = self.are_linked(members)
        return (
            is_same
            and is_linked
            and all(
                session.core.state is State.SYNCING
                and session.verdict is True
                and each.replica.acknowledged.get(peer) == vectors[0]
                for each in members
                for peer, session in each.sessions.items()
                if peer in ids
            )
        )
