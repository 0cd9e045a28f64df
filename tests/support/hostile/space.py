"""A space with one hostile device, and the laws that hold for all others.

The replicas are real. They give each other statements and envelopes directly, without
links and sessions: in random order, and often only a part.

Whatever an honest device writes has a *mark*: a character that nobody else writes. It
is a part of a node's key, of a name in its metadata, of an edge's type or of a text. So
the marks that a device shows say what it has lost. A mark is one character, as nobody
can write into the middle of it.
"""

import shutil
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, closing, contextmanager, suppress
from dataclasses import dataclass, field, replace
from functools import partial
from pathlib import Path
from random import Random
from typing import Final, NamedTuple

import msgspec

from crdt.envelope_log.reader import EnvelopeReader
from crdt.envelopes.checkpoint_part import Content, decode_part, open_part, seal_part
from crdt.envelopes.validation import EnvelopeFault
from crdt.errors import ConflictError
from crdt.graph.commands import Executable
from crdt.ids import DeviceId
from crdt.keys.identity import Identity
from crdt.replica.carrying_over import former_device
from crdt.replica.replica import Replica
from crdt.roster.authoring import add
from crdt.roster.membership import ignored_removals
from crdt.roster.statement import apply_for
from crdt.roster.statement_kinds import Role
from crdt.vectors import ChainHead, advances
from daemon.sync.devices.roster_upkeep import provide_keys, remove_device, state_splits
from tests.support.hostile.laws import BrokenLawError, held_to_the_laws, marks
from tests.support.replicas.exchanging import checkpoint_of
from tests.support.replicas.replicas import (
    SPACE_KEYS,
    START_MS,
    Device,
    dice,
    identity,
    scratch_folder,
)
from tests.support.replicas.yjs_clients import YjsClient

FIRST_MARK: Final = 0xF0000
MARKS_OF_A_STEP: Final = 8
MAX_ROUNDS: Final = 20
TWIN: Final = 49
"""The number of the copy of the hostile device."""


class Claim(NamedTuple):
    """A mark that an honest device wrote."""

    device: Device
    node: str
    """Key of the node without which nobody sees the mark, or empty."""


@dataclass
class HostileSpace:
    """Some devices that run; one of them is hostile."""

    folder: Path
    honest: list[Device]
    """Also those that were removed."""
    hostile: Device
    dice: Random = field(default_factory=Random)
    readers: dict[int, EnvelopeReader] = field(default_factory=dict)
    """By the number of the device whose envelopes they read."""
    written: dict[str, Claim] = field(default_factory=dict)
    """By mark, what honest devices wrote."""
    excused: set[str] = field(default_factory=set)
    """Marks that a member took away when they were there, as every member may."""
    editors: dict[tuple[int, str], YjsClient] = field(default_factory=dict)
    """Open editors (browsers) by the number of their device and the key of a node."""
    loose_envelopes: list[bytes] = field(default_factory=list)
    """What the hostile device sends to some beside the envelopes in its store."""
    loose_statements: list[bytes] = field(default_factory=list)
    checkpoint_lies: list[Callable[[Content], Content]] = field(default_factory=list)
    """How the hostile device changes the parts of its checkpoints."""
    deceived: set[int] = field(default_factory=set)
    """Numbers of honest devices with a checkpoint of the hostile one, also by others.
    They trusted it, and have to join anew."""
    warned: set[int] = field(default_factory=set)
    """Numbers of devices that report a removed device's removal of a member."""
    given_up: set[int] = field(default_factory=set)
    """Numbers of devices that a person has switched off, to pair them again."""
    twin: Device | None = None
    """The hostile device once more, with a history of its own."""
    puppets: dict[Identity, ChainHead] = field(default_factory=dict)
    """The devices that the hostile one has added, and what they wrote last."""
    next_mark: int = FIRST_MARK
    _runs: dict[int, ExitStack] = field(default_factory=dict)

    @property
    def devices(self) -> Sequence[Device]:
        """All devices that run."""
        return [*self.honest, self.hostile]

    @property
    def members(self) -> list[Device]:
        """The honest devices in use that do not know of their removal."""
        return [each for each in self._in_use if is_member(each, each)]

    @property
    def _in_use(self) -> list[Device]:
        return [each for each in self.honest if each.number not in self.given_up]

    @property
    def trusted(self) -> set[DeviceId]:
        """The honest devices that the hostile one has not deceived."""
        sound = (each for each in self.honest if each.number not in self.deceived)
        return {each.identity.device for each in sound}

    def mark(self) -> str:
        """Return a new mark."""
        self.next_mark += 1
        return chr(self.next_mark - 1)

    def ask[Result](self, device: Device, work: Callable[[Replica], Result]) -> Result:
        """Let a device do something; an honest one neither fails nor takes long."""
        if device is self.hostile:
            return work(device.replica)
        with held_to_the_laws():
            return work(device.replica)

    def start(self, device: Device) -> None:
        """Run a device, or run it again after it was killed."""
        self.stop(device)
        run = self._runs[device.number] = ExitStack()
        with held_to_the_laws():
            run.enter_context(device.running(clean=False))
        reader = EnvelopeReader(device.database, device.identity.device)
        self.readers[device.number] = run.enter_context(reader)

    def stop(self, device: Device) -> None:
        """Kill a device, if it runs."""
        if device.number in self._runs:
            self._runs.pop(device.number).close()

    def pair(self, inviter: Device) -> Device:
        """Let a member add a new device, which has nothing but the keys then."""
        number = 50 + len(self.honest)
        invited = msgspec.structs.replace(identity(number), enrolment=None)
        applicant = apply_for(invited, SPACE_KEYS.space)
        self.ask(
            inviter,
            lambda replica: replica.make_statement(
                lambda roster, own, keys: add(roster, own, keys, applicant, Role.ADMIN),
                inviter.now_ms,
            ),
        )
        newcomer = Device(
            self.folder / str(number),
            number,
            inviter.now_ms,
            members=(),
            keys=inviter.replica.keys,
            own_identity=invited,
        )
        self.start(newcomer)
        self.honest.append(newcomer)
        said = inviter.replica.statements
        self.ask(newcomer, lambda replica: replica.receive_statements(said, START_MS))
        return newcomer

    def join_anew(
        self, device: Device, inviter: Device, *, is_killed: bool = False
    ) -> int:
        """Let a removed device join as another one, with what was written on it.

        `is_killed` kills it after each step, and each is short. Returns their number.
        """
        newcomer = self.pair(inviter)
        self.settle()
        self.ask(device, lambda replica: replica.seal())
        self.ask(device, lambda replica: replica.freeze())
        with closing(device.database.reader()) as store:
            former = former_device(store, device.identity, device.replica.keys)
            steps = 1
            while self.ask(
                newcomer,
                lambda r: r.carry_over(former, newcomer.now_ms, lambda: is_killed),
            ):
                steps += 1
                if is_killed:
                    self.start(newcomer)
        for mark, claim in self.written.items():
            if claim.device is device:
                self.written[mark] = claim._replace(device=newcomer)
        return steps

    def write(
        self, device: Device, *commands: Executable, mark: str = "", node: str = ""
    ) -> None:
        """Let a device carry out commands, with which a mark comes into the space.

        `node` is the key of the node without which nobody sees the mark.
        """
        outcomes = self.ask(device, lambda r: r.apply(commands, device.now_ms))
        is_done = not any(isinstance(each, Exception) for each in outcomes)
        if mark and is_done and device is not self.hostile:
            self.written[mark] = Claim(device, node)

    def take_away(self, device: Device, *commands: Executable) -> None:
        """Let a device carry out commands that may remove marks which it shows."""
        before = marks(device)
        self.write(device, *commands)
        self.excused |= before - marks(device)

    def give(self, giver: Device, taker: Device, share: float = 1.0) -> None:
        """Bring statements and envelopes from one device to another.

        With a smaller `share` the link breaks early, for each chain at another place.
        """
        if taker is self.hostile and not is_member(giver, taker):
            return
        if giver is not self.hostile:  # it needs no news of the honest ones
            self._tell(taker, giver)
        self._tell(giver, taker)
        if not is_member(taker, giver) or not is_member(giver, taker):
            return
        if self._needs_checkpoint(giver, taker):
            if giver is self.hostile and not self.checkpoint_lies:
                return  # it does not apply what it smuggles: that would be a lie, too
            if giver is self.hostile or giver.number in self.deceived:
                self.deceived.add(taker.number)
            for part in self._checkpoint(giver):
                self.ask(taker, partial(_install, part=part, now_ms=taker.now_ms))
        sent = self._missing(giver, taker, share)
        if giver is self.hostile:
            loose = self._some(self.loose_envelopes)
            sent = [*sent, *loose] if self.dice.random() < 0.5 else [*loose, *sent]
        if giver.replica.digest != taker.replica.digest:
            sent += self._newest(giver)
        refused = self.ask(taker, lambda r: r.receive_envelopes(sent, taker.now_ms))
        if giver in self.honest and EnvelopeFault.NO_KEY in {e.cause for e in refused}:
            self._provide_keys(giver, taker.identity.device)
        self.ask(
            giver,
            lambda r: r.note_acknowledged(
                taker.identity.device, taker.replica.vector, giver.now_ms
            ),
        )

    def _tell(self, giver: Device, taker: Device) -> None:
        """Bring statements from one device to another, if they can have an effect."""
        said = self._statements(giver, taker)
        if not taker.replica.roster.may_still_state(giver.identity.device):
            if self.ask(taker, lambda replica: ignored_removals(replica.roster, said)):
                self.warned.add(taker.number)
            return
        self.ask(taker, lambda replica: replica.receive_statements(said, taker.now_ms))

    def use_twin(self) -> None:
        """Go on with the other history of the hostile device; make it if needed."""
        twin = self.twin
        if twin is None:
            self.stop(self.hostile)
            home = self.folder / "twin"
            shutil.copytree(self.hostile.home, home)
            twin = replace(
                self.hostile, home=home, number=TWIN, own_identity=self.hostile.identity
            )
            self.start(self.hostile)
            self.start(twin)
        self.hostile, self.twin = twin, self.hostile

    def settle(self) -> None:
        """Let the honest devices exchange everything until nothing changes."""
        for _ in range(MAX_ROUNDS):
            before = [_state(each) for each in self.honest]
            for giver in self._in_use:
                for taker in self._in_use:
                    if giver is not taker:
                        self.give(giver, taker)
            for each in self.members:
                self._provide_keys(each)
                self.ask(each, partial(state_splits, now_ms=each.now_ms))
            if before == [_state(each) for each in self.honest]:
                return
        raise BrokenLawError("the honest devices do not come to rest", MAX_ROUNDS)

    def expel(self, remover: Device, device: DeviceId) -> None:
        """Let a person remove a device."""
        roll = dice(f"removal {self.dice.random()}")

        def remove(replica: Replica) -> None:
            with suppress(ConflictError):  # it was removed before
                remove_device(replica, device, roll, remover.now_ms)

        self.ask(remover, remove)

    def _provide_keys(self, device: Device, *asking: DeviceId) -> None:
        roll = dice(f"keys {self.dice.random()}")
        self.ask(
            device, lambda replica: provide_keys(replica, roll, device.now_ms, asking)
        )

    def _statements(self, giver: Device, taker: Device) -> list[bytes]:
        known = taker.replica.roster.hashes
        said = [
            each.encoded
            for each in giver.replica.roster.statements
            if each.hash not in known
        ]
        return said + (
            self._some(self.loose_statements) if giver is self.hostile else []
        )

    def _needs_checkpoint(self, giver: Device, taker: Device) -> bool:
        """Whether the giver has deleted envelopes that the taker lacks.

        A device that has nothing at all may get a checkpoint, too.
        """
        held, reader = taker.replica.vector, self.readers[giver.number]
        self.ask(giver, lambda replica: replica.seal())
        return (not held and self.dice.random() < 0.5) or any(
            not reader.after(author, held.get(author, 0), 1)
            for author in advances(held, giver.replica.vector)
        )

    def _checkpoint(self, giver: Device) -> list[bytes]:
        self.ask(giver, lambda replica: replica.freeze())
        parts = checkpoint_of(giver)
        if giver is self.hostile:
            for lie in self.checkpoint_lies:
                parts = [_changed(giver, each, lie) for each in parts]
        return parts

    def _newest(self, giver: Device) -> list[bytes]:
        """Return the last envelope of each device: others may have another one."""
        reader = self.readers[giver.number]
        held = giver.replica.vector.items()
        return [each for author, n in held for each in reader.after(author, n - 1, 1)]

    def _some(self, found: Sequence[bytes]) -> list[bytes]:
        return [each for each in found if self.dice.random() < 0.5]

    def _missing(self, giver: Device, taker: Device, share: float) -> list[bytes]:
        self.ask(giver, lambda replica: replica.seal())
        held = taker.replica.vector
        chains = list(advances(held, giver.replica.vector))
        self.dice.shuffle(chains)
        found: list[bytes] = []
        for author in chains:
            reader = self.readers[giver.number]
            lacking = reader.after(author, held.get(author, 0), 2**30)
            part = self.dice.random() if share < 1 else 1
            found += lacking[: round(len(lacking) * part)]
        return found


@contextmanager
def hostile_space(size: int) -> Iterator[HostileSpace]:
    """Run this many devices that know each other. The oldest one is honest.

    Nobody could remove a hostile device that is senior to all.
    """
    members = tuple(map(identity, range(size)))
    with scratch_folder() as folder:
        *honest, hostile = (
            Device(folder / str(number), number, members=members)
            for number in range(size)
        )
        space = HostileSpace(folder, honest, hostile)
        try:
            for each in space.devices:
                space.start(each)
            yield space
        finally:
            for each in filter(None, (*space.devices, space.twin)):
                space.stop(each)


def is_member(device: Device, other: Device) -> bool:
    """Whether one device takes another one for a member."""
    member = device.replica.roster.member(other.identity.device)
    return member is not None and not member.is_removed


def _state(device: Device) -> object:
    replica = device.replica
    return replica.vector, replica.roster.fingerprint, replica.digest


def _install(replica: Replica, part: bytes, now_ms: int) -> None:
    replica.install_checkpoint_parts([part], now_ms)


def _changed(giver: Device, encoded: bytes, lie: Callable[[Content], Content]) -> bytes:
    """Return a part of a checkpoint with other content."""
    part, signer = decode_part(encoded), giver.identity.signing_key()
    epoch = giver.replica.keys.epoch(part.place.epoch_key_id)
    assert epoch is not None
    return seal_part(part.place, lie(open_part(part, epoch)), epoch, signer, part.salt)
