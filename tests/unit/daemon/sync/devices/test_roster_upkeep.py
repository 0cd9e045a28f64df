"""What admins state by themselves, and what a person may change of the devices."""

from collections.abc import Iterator

import pytest

from crdt.errors import ConflictError, InvalidError, NotFoundError
from crdt.ids import DeviceId
from crdt.keys.device_names import open_name
from crdt.keys.identity import MAX_NAME_BYTES
from crdt.replica.replica import Replica
from daemon.sync.devices.roster_upkeep import provide_keys, remove_device, rename_device
from tests.support.replicas.replicas import (
    SPACE_KEYS,
    START_MS,
    Device,
    dice,
    identity,
    scratch_folder,
)

PHONE = identity(1).device
RANDOMNESS = dice("tending")


@pytest.fixture
def replica() -> Iterator[Replica]:
    """Open the replica of an admin among eight devices."""
    with scratch_folder() as folder, Device(folder / "home").running() as replica:
        yield replica


def test_who_owes_nothing_states_nothing(replica: Replica) -> None:
    """Once every member has its keys, tending says nothing more, however often."""
    while provide_keys(replica, RANDOMNESS, START_MS):
        pass
    before = replica.roster.fingerprint

    assert provide_keys(replica, RANDOMNESS, START_MS) == []
    assert replica.roster.fingerprint == before
    assert not replica.roster.needs_rotation
    assert not replica.roster.ungranted


def test_a_removed_device_is_out_for_good(replica: Replica) -> None:
    """It is removed, a new epoch begins without it, and it is removed once."""
    epoch = replica.roster.present_epoch

    change = remove_device(replica, PHONE, RANDOMNESS, START_MS)

    member = change.roster.member(PHONE)
    assert member is not None
    assert member.is_removed
    assert change.roster.present_epoch != epoch
    assert replica.keys.present_epoch.id == change.roster.present_epoch
    with pytest.raises(ConflictError, match="removed before"):
        remove_device(replica, PHONE, RANDOMNESS, START_MS)
    with pytest.raises(NotFoundError):
        rename_device(replica, PHONE, "ghost", START_MS)


def test_refusals_change_nothing(replica: Replica) -> None:
    """Who is unknown or oneself is not removed, and the text says what to do."""
    before = replica.roster.fingerprint
    with pytest.raises(NotFoundError, match="fractality devices"):
        remove_device(replica, DeviceId(bytes(16)), RANDOMNESS, START_MS)
    with pytest.raises(ConflictError, match="on another one"):
        remove_device(replica, replica.identity.device, RANDOMNESS, START_MS)
    with pytest.raises(NotFoundError, match="fractality devices"):
        rename_device(replica, DeviceId(bytes(16)), "x", START_MS)

    assert replica.roster.fingerprint == before


@pytest.mark.parametrize(
    "name", ["", " ", "two\nlines", "\x1b[31m", "n" * (MAX_NAME_BYTES + 1), "é" * 200]
)
def test_names_that_cannot_be_shown_are_refused(replica: Replica, name: str) -> None:
    """What is no name is refused by its field, of known and unknown devices alike."""
    for device in (PHONE, DeviceId(bytes(16))):
        with pytest.raises(InvalidError) as refusal:
            rename_device(replica, device, name, START_MS)
        assert refusal.value.field == "name"


def test_a_name_may_be_as_long_as_it_fits(replica: Replica) -> None:
    """The bound is one of bytes, and any device may be renamed."""
    for name in ("pocket", "é" * (MAX_NAME_BYTES // 2)):
        change = rename_device(replica, PHONE, name, START_MS)
        member = change.roster.member(PHONE)
        assert member is not None
        assert open_name(SPACE_KEYS, PHONE, member.sealed_name) == name


def test_a_removed_device_rotates_no_key(replica: Replica) -> None:
    """Not even after two concurrent removals, which need a new key."""
    statement = [*remove_device(replica, PHONE, RANDOMNESS, START_MS).statements]
    with scratch_folder() as folder, Device(folder / "home", 2).running() as desk:
        statement += remove_device(
            desk, identity(3).device, RANDOMNESS, START_MS
        ).statements
    with scratch_folder() as folder, Device(folder / "home", 1).running() as phone:
        phone.receive_statements(statement, START_MS)
        assert phone.roster.needs_rotation
        assert provide_keys(phone, RANDOMNESS, START_MS) == []
        with pytest.raises(ConflictError):
            remove_device(phone, replica.identity.device, RANDOMNESS, START_MS)
