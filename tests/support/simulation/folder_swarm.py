"""Devices that share a folder, and what carries its files between their machines.

The carrier is as bad as real ones are, but not worse: it delays files, keeps no order,
shows some in part first, leaves conflict copies, and loses files for good. In the end
every machine has the others' files, or lacks one that never comes.
"""

import hashlib
import random
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, field
from typing import Final

from crdt.envelopes.confirmation import Confirmation
from crdt.ids import DeviceId, SpaceId
from crdt.vectors import VersionVector, are_equal
from daemon.sync.store_and_forward.disk import FolderFault, FolderFaultError
from daemon.sync.store_and_forward.sealed_folder import SealedFolder
from daemon.sync.transfer_folders.exchange import (
    FolderExchange,
    FolderStanding,
    LocalState,
)
from tests.support.replicas.replicas import START_MS, dice, identity
from tests.support.simulation.loop import simulate
from tests.support.simulation.replica import SimReplica
from transport.folder_sync.sealed_file import folder_keys
from transport.folder_sync.writing import ErasedFiles
from transport.space_sync.actions import MemberStatus

SPACE: Final = SpaceId(b"simulated space!")
PARTS: Final = 3
"""Parts of a checkpoint in one file."""


class KilledError(Exception):
    """The device was killed while it wrote a file."""


@dataclass
class CarriedFiles:
    """One machine's copy of the folder."""

    content: dict[str, bytes] = field(default_factory=dict)
    writes_left: int | None = None
    """After so many files the device is killed."""
    fault: FolderFault | None = None
    written_bytes: int = 0
    reads: int = 0

    def sizes(self) -> dict[str, int]:
        if self.fault is FolderFault.ABSENT:
            raise FolderFaultError(self.fault)
        return {name: len(each) for name, each in self.content.items()}

    def read(self, name: str, max_bytes: int) -> bytes:
        self.reads += 1
        return self.content.get(name, b"")[:max_bytes]

    def write(self, name: str, content: bytes) -> None:
        if self.fault is not None:
            raise FolderFaultError(self.fault)
        if self.writes_left == 0:
            self.writes_left = None
            self.content[f"~{name}.tmp"] = content[: len(content) // 2]
            raise KilledError
        self.writes_left = None if self.writes_left is None else self.writes_left - 1
        self.content[name] = content
        self.written_bytes += len(content)

    def delete(self, name: str) -> None:
        self.content.pop(name, None)


@dataclass
class SimPort:
    """Connects the exchange with a simulated replica, as `MeshPort` does."""

    replica: SimReplica
    devices: Sequence[DeviceId]
    erased: Callable[[], ErasedFiles | None] = lambda: None

    def state(self) -> LocalState:
        me = self.replica.me
        is_member = {
            each: self.replica.standing(each) is MemberStatus.MEMBER
            for each in self.devices
        }
        known = self.replica.acknowledged
        return LocalState(
            vector=dict(self.replica.vector),
            roster=self.replica.roster(me).fingerprint,
            members=frozenset(each for each in self.devices if is_member[each]),
            readers=[
                known.get(each, {})
                for each in self.devices
                if each != me and is_member[each]
            ],
            epoch=bytes(16),
            may_write=is_member[me],
            may_give_checkpoint=is_member[me],
            chainless=self.replica.roster(me).chainless,
            erased=self.erased(),
        )

    def digest(self, epoch: bytes) -> bytes | None:
        digest = self.replica.holdings().digest
        return None if digest is None else hashlib.sha256(epoch + digest).digest()

    def heard(self, device: DeviceId, said: Confirmation) -> None:
        own = self.digest(said.epoch)
        if own and said.digest and are_equal(said.held, self.replica.vector):
            assert own == said.digest, "equal vectors, different graphs"
        self.replica.note(device, said.held)

    async def keep_statements(
        self, writer: DeviceId, statements: Sequence[bytes]
    ) -> None:
        if self.replica.standing(writer) is not MemberStatus.REMOVED:
            self.replica.receive_statements(statements)

    async def keep_envelopes(
        self, writer: DeviceId, envelopes: Sequence[bytes]
    ) -> None:
        self.replica.receive(envelopes)

    async def keep_checkpoint(
        self, count: int, read: Callable[[int], Awaitable[Sequence[bytes]]]
    ) -> None:
        parts = [part for number in range(count) for part in await read(number)]
        self.replica.install(0, len(parts), parts)

    async def statements(self) -> Sequence[bytes]:
        return list(self.replica.statements.values())

    async def envelopes(
        self, device: DeviceId, after: int, max_bytes: int
    ) -> Sequence[bytes]:
        return self.replica.after(device, after, max_bytes)

    async def checkpoint(
        self, store: Callable[[Sequence[bytes]], Awaitable[None]]
    ) -> VersionVector:
        covered, parts = dict(self.replica.vector), self.replica.checkpoint()
        for start in range(0, len(parts), PARTS):
            await store(parts[start : start + PARTS])
        return covered


async def at_once[Found](job: Callable[[], Found]) -> Found:
    """Run a job that blocks right here: nothing blocks in a simulation."""
    return job()


class Machine:
    """A device with its copy of the folder."""

    def __init__(self, swarm: FolderSwarm, number: int, replica: SimReplica) -> None:
        """Begin with an empty folder."""
        self.number = number
        self.replica = replica
        self.files = CarriedFiles()
        self.erased: ErasedFiles | None = None
        self._swarm = swarm
        self._starts = 0
        self.restart()

    def restart(self) -> None:
        """Start the daemon: it remembers what is durable, nothing else."""
        self._starts += 1
        me = identity(self.number)
        roll = dice(f"folder {self.number} {self._starts}")
        keys = folder_keys(me.person_secret, me.signing_seed)
        self._exchange = FolderExchange(
            SealedFolder(self.files, at_once, keys, roll),
            SimPort(self.replica, self._swarm.devices, lambda: self.erased),
            SPACE,
            me.signing_key(),
            me.device,
            wall_ms=lambda: START_MS + self._swarm.now_ms,
            awake_ms=lambda: self._swarm.now_ms,
        )

    def step(self, *, is_urgent: bool = False) -> FolderStanding | None:
        """Look at the folder once; return None if the device was killed meanwhile."""
        before = dict(self.files.content)
        try:
            return simulate(self._exchange.step(is_urgent=is_urgent))
        except KilledError:
            self.replica.crash()
            self.restart()
            return None
        finally:
            self._swarm.note_changes(self, before)


class FolderSwarm:
    """Several machines, their common clock, and the carrier between them."""

    def __init__(self, seed: int, replicas: Sequence[SimReplica]) -> None:
        """Let every replica use the folder."""
        self.random = random.Random(seed)
        self.now_ms = 0
        self.devices = [each.me for each in replicas]
        self._waiting: dict[tuple[int, str], bytes | None] = {}
        """What each machine has yet to get: the content of a file, None if deleted."""
        self.withheld: set[tuple[int, str]] = set()
        """Files that never come to a machine."""
        self.machines = [
            Machine(self, number, each) for number, each in enumerate(replicas)
        ]

    def note_changes(self, machine: Machine, before: dict[str, bytes]) -> None:
        """Let the carrier take what a machine changed in its copy."""
        after = machine.files.content
        for name in sorted(before.keys() | after.keys()):
            # As real carriers do, this one leaves temporary files where they are.
            if before.get(name) != after.get(name) and not name.startswith("~"):
                self._waiting.pop((machine.number, name), None)
                for other in self.machines:
                    if other is not machine:
                        self._waiting[other.number, name] = after.get(name)

    def carry(self, share: float = 1.0) -> None:
        """Bring a share of what waits, in any order; some of it badly if not all."""
        for number, name in self.random.sample(list(self._waiting), len(self._waiting)):
            if self.random.random() > share or (number, name) in self.withheld:
                continue
            content = self._waiting[number, name]
            files = self.machines[number].files.content
            luck = self.random.random() if share < 1 else 1
            if content is None:
                files.pop(name, None)
            elif luck < 0.1:
                files[name] = content[: self.random.randrange(len(content))]
                continue  # the rest comes later
            elif luck < 0.2:
                files[f"{name.upper()} (conflicted copy 2026-12-18)"] = content
            else:
                files[name] = content
            del self._waiting[number, name]

    def lose(self) -> None:
        """Lose a file on all machines, or the end of it."""
        machine = self.random.choice(self.machines)
        if machine.files.content:
            before = dict(machine.files.content)
            name = self.random.choice(sorted(before))
            if self.random.random() < 0.5:
                del machine.files.content[name]
            else:
                machine.files.content[name] = before[name][: len(before[name]) // 2]
            self.note_changes(machine, before)

    def settle(self, minutes: int = 40) -> None:
        """Let time pass without trouble until nothing moves any more."""
        for _ in range(minutes):
            self.carry()
            self.now_ms += 60_000
            for machine in self.machines:
                machine.files.fault = machine.files.writes_left = None
                machine.step()
        self.carry()
