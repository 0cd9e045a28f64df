"""Devices converge by a folder alone, whatever its carrier does."""

from contextlib import suppress
from copy import deepcopy
from pathlib import Path
from typing import Final

import pytest

from crdt.errors import PeerError
from crdt.ids import DeviceId
from crdt.vectors import covers
from daemon.sync.store_and_forward.disk import FolderFault
from tests.support.replicas.replicas import identity, scratch_folder
from tests.support.simulation.folder_swarm import FolderSwarm, Machine
from tests.support.simulation.model_replica import ModelReplica
from tests.support.simulation.stored_replica import StoredReplica
from transport.folder_sync import writing
from transport.folder_sync.sealed_file import (
    FileKind,
    folder_keys,
    open_file,
    read_name,
)
from transport.space_sync.actions import MemberStatus

DEVICES: Final = 4


@pytest.fixture(autouse=True)
def _small(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let checkpoints replace a few envelopes, as they replace megabytes else."""
    monkeypatch.setattr(writing, "MANY_BYTES", 20_000)


def models(count: int = DEVICES) -> list[ModelReplica]:
    """Return replicas that know each other."""
    replicas = [ModelReplica(identity(number).device) for number in range(count)]
    for each in replicas:
        replicas[0].state("add", each.me)
    for each in replicas[1:]:
        each.receive_statements(replicas[0].statements.values())
    return replicas


def disturb(swarm: FolderSwarm, steps: int) -> None:
    """Let everything happen that can, in any order."""
    dice = swarm.random
    for _ in range(steps):
        machine = dice.choice(swarm.machines)
        match dice.randrange(12):
            case 0 | 1 | 2 | 3:
                machine.replica.write(dice.randbytes(dice.choice((10, 300, 5_000))))
            case 4:
                swarm.lose()
            case 5:
                machine.files.writes_left = dice.randrange(4)
            case 6:
                machine.files.fault = dice.choice((None, None, *FolderFault))
            case 7:
                machine.replica.crash()
                machine.restart()
            case 8 if isinstance(machine.replica, ModelReplica | StoredReplica):
                machine.replica.prune()
            case _:
                machine.step(is_urgent=dice.random() < 0.5)
        swarm.carry(dice.random() * 0.7)
        swarm.now_ms += dice.choice((100, 5_000, 30_000, 400_000))
        assert_acknowledged_is_held(swarm)


def assert_acknowledged_is_held(swarm: FolderSwarm) -> None:
    """Nobody believes that a device holds more than it does."""
    held = {machine.replica.me: machine.replica.vector for machine in swarm.machines}
    for machine in swarm.machines:
        for device, vector in machine.replica.acknowledged.items():
            assert covers(held[device], vector)


def assert_in_step(machines: list[Machine]) -> None:
    """All hold and show the same."""
    first = machines[0].replica
    for machine in machines[1:]:
        assert dict(machine.replica.vector) == dict(first.vector)
        assert machine.replica.shown == first.shown


@pytest.mark.parametrize("seed", range(12))
def test_devices_converge(seed: int) -> None:
    """They come into step and to rest, and who begins with nothing gets all of it."""
    *replicas, newcomer = models(DEVICES + 1)
    swarm = FolderSwarm(seed, replicas)

    disturb(swarm, 120)
    swarm.settle()

    assert_in_step(swarm.machines)
    resting = dict(swarm.machines[0].files.content)
    swarm.settle(12)
    assert swarm.machines[0].files.content == resting
    assert len(resting) < 40
    swarm.devices.append(newcomer.me)
    late = Machine(swarm, DEVICES, newcomer)
    late.files.content.update(swarm.machines[0].files.content)
    late.step()
    assert_in_step([*swarm.machines, late])


@pytest.mark.parametrize("seed", range(8))
def test_a_removed_device_brings_nothing_more(seed: int) -> None:
    """The others come into step; what they write later does not reach it."""
    swarm = FolderSwarm(seed, models())
    disturb(swarm, 60)
    swarm.settle()
    *others, removed = swarm.machines
    cut = removed.replica.vector.get(removed.replica.me, 0)

    others[0].replica.state("remove", removed.replica.me, cut)
    disturb(swarm, 60)
    swarm.settle()

    assert_in_step(others)
    for machine in swarm.machines:
        standing = machine.replica.standing(DeviceId(removed.replica.me))
        assert standing is MemberStatus.REMOVED


@pytest.mark.parametrize("seed", range(3))
def test_real_replicas_converge(seed: int) -> None:
    """The same with stores on a disk."""
    with scratch_folder() as folder:
        replicas = [StoredReplica(Path(folder), number) for number in range(3)]
        swarm = FolderSwarm(seed, replicas)

        disturb(swarm, 60)
        swarm.settle()

        assert_in_step(swarm.machines)
        for each in replicas:
            each.close()


def test_two_histories_come_together() -> None:
    """After the removal of who signed them, all come into step and to rest."""
    with scratch_folder() as folder, scratch_folder() as other:
        replicas = [StoredReplica(folder, number) for number in range(3)]
        hostile = [StoredReplica(each, 3) for each in (folder, other)]
        hostile[1].crash()  # it writes something else then
        swarm = FolderSwarm(0, replicas)
        first, second, late = swarm.machines
        for history, machine in zip(hostile, (first, second), strict=True):
            for _ in range(3):
                history.write(b"")
                machine.replica.receive(history.after(history.me, 0, 2**20))
                machine.replica.write(b"")
        swarm.machines = [first, second]
        swarm.settle(5)
        assert first.replica.shown != second.replica.shown

        first.replica.state("remove", hostile[0].me)
        swarm.settle(30)
        assert_in_step([first, second])
        late.files.content.update(first.files.content)
        swarm.machines.append(late)
        swarm.settle(30)

        assert_in_step([first, second, late])
        assert hostile[0].me not in late.replica.vector
        before = [machine.files.reads for machine in swarm.machines]
        swarm.settle(10)
        assert [machine.files.reads for machine in swarm.machines] == before
        for each in (*replicas, *hostile):
            each.close()


def test_a_copied_home_is_noticed() -> None:
    """One of the two that write in one name says so, and writes nothing more."""
    first, second = models(2)
    swarm = FolderSwarm(0, [first, second])
    machine, other = swarm.machines
    machine.step()
    copy = Machine(swarm, 0, deepcopy(first))
    copy.files = machine.files
    copy.restart()

    copy.replica.write(b"by the copy")
    swarm.now_ms += 60_000
    assert (told := copy.step()) is not None
    assert not told.is_copied
    before = dict(machine.files.content)
    machine.replica.write(b"by the original")
    assert (told := machine.step(is_urgent=True)) is not None

    assert told.is_copied
    assert machine.files.content == before
    assert (told := other.step()) is not None
    assert not told.is_copied


def test_many_small_writes_cost_little() -> None:
    """Files are joined, so that there are few of them, but seldom written again."""
    swarm = FolderSwarm(0, models(1))
    (machine,) = swarm.machines
    count = 300
    for _ in range(count):
        machine.replica.write(b"a thought")
        swarm.now_ms += 1_000
        machine.step(is_urgent=True)
    swarm.settle(12)

    assert len(machine.files.content) < 12
    assert machine.files.written_bytes < count * 16_000


def listed(machine: Machine) -> list[str]:
    """Return all files on a machine that are no manifests."""
    me = identity(machine.number)
    keys = folder_keys(me.person_secret, me.signing_seed)
    names = {text: read_name(keys, text) for text in machine.files.content}
    return [text for text, name in names.items() if name and not name.is_manifest]


def test_nobody_waits_for_an_author_who_does_not_use_the_folder() -> None:
    """Another member's changes are passed on in the first step."""
    own, member = models(2)
    member.write(b"plan")
    FolderSwarm(0, [own, member]).settle(3)
    assert own.vector[member.me]

    (machine,) = FolderSwarm(0, [own]).machines
    assert machine.step().complete


def test_a_file_that_never_comes_is_written_again() -> None:
    """The machine that lacks it says so, and gets it under another name."""
    swarm = FolderSwarm(0, models(2))
    laptop, phone = swarm.machines
    laptop.replica.write(b"a thought")
    laptop.step()
    swarm.withheld |= {(phone.number, text) for text in listed(laptop)}

    swarm.settle(9)
    assert not phone.replica.vector
    swarm.settle(20)

    assert_in_step(swarm.machines)


def test_a_file_that_was_cut_is_written_again() -> None:
    """A disk that was pulled out too early damages nothing for good."""
    swarm = FolderSwarm(0, models(2))
    laptop, phone = swarm.machines
    laptop.replica.write(b"a thought")
    laptop.step()
    for text in listed(laptop):
        content = laptop.files.content[text]
        laptop.files.content[text] = content[: len(content) // 2]

    swarm.now_ms += 60_000
    laptop.step()
    phone.files.content |= laptop.files.content
    phone.step()

    assert phone.replica.vector == laptop.replica.vector


def test_a_renamed_file_is_good_enough() -> None:
    """It is neither deleted nor written again; of two copies one goes."""
    swarm = FolderSwarm(0, models(1))
    (laptop,) = swarm.machines
    laptop.replica.write(b"a thought")
    laptop.step()
    renamed = {
        f"{text.upper()} (1)": each for text, each in laptop.files.content.items()
    }
    laptop.files.content = dict(renamed)

    swarm.settle(20)
    assert laptop.files.content == renamed
    copies = {text.lower()[:26]: content for text, content in renamed.items()}
    laptop.files.content |= copies
    swarm.settle(20)

    assert laptop.files.content == copies


@pytest.mark.parametrize(("seed", "troubles"), [(0, 0), (1, 0), (2, 40), (3, 40)])
def test_files_from_before_an_erasure_go(seed, troubles):
    """Whatever breaks meanwhile; the folder comes to rest, and stays complete."""
    *replicas, newcomer = models(DEVICES + 1)
    swarm = FolderSwarm(seed, replicas)
    disturb(swarm, 60)
    swarm.settle(15)
    first = swarm.machines[0]
    before = dict(first.replica.vector)
    tainted = {name for name in first.files.content if holds_content(first, name)}
    assert tainted
    first.replica.write(b"the erasure")
    swarm.settle(3)

    for machine in swarm.machines:
        machine.erased = writing.ErasedFiles(before, dict(first.replica.vector))
    disturb(swarm, troubles)
    swarm.settle(25)

    assert not tainted & first.files.content.keys()
    assert all(each.step().scrubbed == each.erased for each in swarm.machines)
    resting = dict(first.files.content)
    swarm.settle(7)
    assert first.files.content == resting
    swarm.devices.append(newcomer.me)
    late = Machine(swarm, DEVICES, newcomer)
    late.files.content.update(resting)
    late.step()
    assert_in_step([*swarm.machines, late])


def holds_content(machine, text):
    """Whether a file of the folder has envelopes or parts of a checkpoint."""
    keys = folder_keys(identity(0).person_secret, identity(0).signing_seed)
    name = read_name(keys, text)
    for kind in (FileKind.ENVELOPES, FileKind.CHECKPOINT) if name else ():
        with suppress(PeerError):
            return bool(open_file(keys, name.name, kind, machine.files.content[text]))
    return False
