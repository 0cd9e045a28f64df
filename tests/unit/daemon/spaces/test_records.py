"""Any own device can write the fields of records, so they are checked."""

import msgspec
import pytest

from crdt.graph.folder_records import FolderRecord, decode_folder_records
from crdt.ids import format_id
from crdt.roster.membership import Membership
from crdt.store.space_state import LocalSpaces
from daemon.spaces.records import (
    DeviceRecord,
    decode_device_records,
    encode_device_record,
    with_key,
)
from tests.support.replicas.replicas import SPACE_KEYS, identity
from tests.support.replicas.roster_language import device, tell

OWN, SPACE = identity(0), format_id(bytes(range(16)))
ROSTER = Membership.of(OWN, SPACE_KEYS, ()).with_own_enrolment().roster


def test_a_record_needs_the_signatures_of_both_keys():
    """Else a stolen device could have another one removed in its place."""
    plain = DeviceRecord("family", "Ada", "joined")
    record = with_key(plain, SPACE, OWN.device, identity(5))
    claimed = with_key(plain, SPACE, identity(1).device, identity(6))
    right = encode_device_record(record, SPACE, OWN)
    forged = [
        *encode_device_record(claimed, SPACE, OWN).values(),
        *encode_device_record(record, SPACE, identity(1)).values(),
        *("", "é", "AAAA", 7, None),
    ]

    assert decode_device_records(right, ROSTER) == {SPACE: {OWN.device: record}}
    for value in forged:
        assert decode_device_records(dict.fromkeys(right, value), ROSTER) == {}


@pytest.mark.parametrize(
    "path", ["a/b", "", "/etc", "../up", "a/../..", ".obsidian", "a\0"]
)
def test_a_folder_stays_inside_its_vault(path):
    """And out of hidden folders."""
    record = FolderRecord(SPACE, "family", "notes", path, has_new_thoughts=False)

    found = decode_folder_records({record.field: msgspec.to_builtins(record)})

    assert found == ([record] if path == "a/b" else [])


def test_a_device_that_voids_its_removal_stays_revoked():
    """So do those that it pairs then, but not the one that it had paired before."""
    world = tell("""
        stolen founds
        stolen adds desk
        stolen adds nas
        apart
        desk removes stolen
        stolen removes desk
        stolen adds a
        a adds b
    """)
    state = LocalSpaces()

    state.note_devices(world.player("desk").roster)
    state.note_devices(world.roster())

    assert state.revoked == {device(e).device for e in ("stolen", "a", "b", "desk")}
    world.state("desk", "overrules", "stolen")
    state.note_devices(world.roster())
    assert state.revoked == {device(e).device for e in ("stolen", "a", "b")}
