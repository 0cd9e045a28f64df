"""Real replicas, on stores in memory, for simulated devices."""

import hashlib
from collections.abc import Mapping, Sequence
from contextlib import ExitStack, suppress
from pathlib import Path
from typing import Final

from crdt.envelope_log.reader import EnvelopeReader
from crdt.envelopes.validation import EnvelopeFault
from crdt.errors import ConflictError, MalformedError
from crdt.graph.commands import PutNode
from crdt.ids import DeviceId
from daemon.sync.devices.roster_upkeep import remove_device, state_splits
from tests.support.replicas.replicas import START_MS, Device, dice
from tests.support.simulation.replica import New
from transport.space_sync.actions import Holdings, MemberStatus, RosterState
from transport.space_sync.frames import RefusalCode

KEYS: Final = 12
"""All devices write the same few nodes, so that they get in each other's way."""


class StoredReplica:
    """A replica that a simulated device crashes and opens again."""

    def __init__(self, folder: Path, number: int) -> None:
        """Open the store of device `number`."""
        self.device = Device(folder / str(number), number)
        self._stack = ExitStack()
        self._writes = 0
        self._open()

    @property
    def me(self) -> DeviceId:
        return self.device.identity.device

    @property
    def vector(self) -> Mapping[DeviceId, int]:
        return self.device.replica.vector

    @property
    def shown(self) -> object:
        return self.device.replica.digest

    @property
    def statements(self) -> Mapping[bytes, bytes]:
        roster = self.device.replica.roster
        return {each.hash: each.encoded for each in roster.statements}

    @property
    def acknowledged(self) -> Mapping[DeviceId, Mapping[DeviceId, int]]:
        return self.device.replica.acknowledged

    def holdings(self) -> Holdings:
        holding = self.device.replica.state
        digest = holding.digest or None
        return Holdings(
            holding.vector,
            digest,
            checkpoint_worth=holding.size,
            unfounded=holding.misbehaved,
            awaited=holding.awaited,
            installed_parts=holding.installed_parts,
        )

    def roster(self, peer: DeviceId) -> RosterState:
        roster = self.device.replica.roster
        return RosterState(
            roster.fingerprint,
            tuple(each.hash for each in roster.statements),
            self.standing(peer),
            self.standing(self.me),
            roster.chainless,
        )

    def standing(self, device: DeviceId) -> MemberStatus:
        member = self.device.replica.roster.member(device)
        if member is None:
            return MemberStatus.STRANGER
        return MemberStatus.REMOVED if member.is_removed else MemberStatus.MEMBER

    def cuts(self) -> Mapping[DeviceId, int]:
        return {}

    def write(self, content: bytes) -> list[New]:
        self._writes += 1
        seed = f"{self.me.hex()} {self.device.starts} {self._writes}".encode()
        rolled = hashlib.sha256(seed).digest()
        label = rolled.hex() * (1 + min(len(content), 20_000) // 64)
        command = PutNode(f"node {rolled[0] % KEYS}", label[:2000])
        self.device.replica.apply([command], START_MS)
        self.device.replica.seal()
        return self._advanced()

    def receive(
        self, encoded: Sequence[bytes]
    ) -> tuple[list[New], list[tuple[DeviceId, int, RefusalCode]]]:
        refusals = self.device.replica.receive_envelopes(encoded, START_MS)
        state_splits(self.device.replica, START_MS)
        self._seal_merges()
        refused: dict[DeviceId, tuple[DeviceId, int, RefusalCode]] = {}
        for each in refusals:
            if each.cause is not EnvelopeFault.DUPLICATE:
                assert each.device is not None
                is_gap = each.cause is EnvelopeFault.UNFOUNDED  # as a daemon says
                refusal = RefusalCode.GAP if is_gap else RefusalCode[each.cause.name]
                refused.setdefault(each.device, (each.device, each.sequence, refusal))
        return self._advanced(), list(refused.values())

    def receive_statements(self, encoded: Sequence[bytes]) -> None:
        self.device.replica.receive_statements(encoded, START_MS)
        state_splits(self.device.replica, START_MS)

    def state(self, kind: str, device: DeviceId, cut: int = 0) -> None:
        """Remove a device."""
        with suppress(ConflictError):  # it was removed before
            remove_device(self.device.replica, device, dice(kind), START_MS)

    def after(self, device: DeviceId, sequence: int, max_bytes: int) -> list[bytes]:
        return self._reader.after(device, sequence, max_bytes)

    def note(self, peer: DeviceId, vector: Mapping[DeviceId, int]) -> None:
        known = {**self.acknowledged.get(peer, {}), **vector}
        self.device.replica.note_acknowledged(peer, known, START_MS)

    def prune(self) -> None:
        """Drop what every other device has."""
        while self.device.replica.prune(START_MS):
            pass

    def checkpoint(self) -> list[bytes]:
        return list(self.device.replica.begin_checkpoint())

    def install(self, first: int, total: int, parts: Sequence[bytes]) -> None:
        installed = self.device.replica.install_checkpoint_parts(parts, START_MS)
        if installed.cause not in {None, EnvelopeFault.DUPLICATE}:
            raise MalformedError(f"a part was refused: {installed.cause}")
        while installed.is_finished and self.device.replica.receive_early(START_MS):
            pass
        self._seal_merges()

    def crash(self) -> None:
        self._stack.close()
        self._open()

    def close(self) -> None:
        """Let go of the store."""
        self._stack.close()

    def _seal_merges(self) -> None:
        """Seal what the replica wrote to merge texts, as a daemon does by a timer."""
        self.device.replica.seal()

    def _advanced(self) -> list[New]:
        """Return the envelopes that became durable since the last call."""
        committed = self.device.replica.take_committed()
        return [] if committed is None else list(committed.envelopes)

    def _open(self) -> None:
        self._stack.enter_context(self.device.running(clean=False))
        reader = EnvelopeReader(self.device.database, self.me)
        self._reader = self._stack.enter_context(reader)
