"""A backup: what it holds, who opens it, and what the device made from it is."""

import hashlib
import hmac
import threading
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from crdt.envelopes.envelope import Envelope, decode
from crdt.envelopes.payload import ShardChange
from crdt.errors import (
    ConflictError,
    DamagedError,
    StoreError,
    WrongKeyError,
)
from crdt.graph.commands import MergeNode, Pulse, PutBody, PutNode
from crdt.graph.scope import NodeScope
from crdt.keys.crypto import derive, person_keys
from crdt.keys.identity import new_identity
from crdt.replica import backup as backup_module
from crdt.replica.backup import TRAILER_BYTES, open_backup, read_record
from crdt.replica.restore import create_store_from_backup
from crdt.roster.authoring import remove
from crdt.store.browsers import BrowserSession, write_browsers
from crdt.store.database import Connection, Database
from crdt.store.devices import OWN_DEVICE, device_number
from crdt.store.phones import Phone, read_phones, write_phones
from crdt.store.programs import Program, ProgramUse, add_uses, write_programs
from crdt.store.store_files import commit_number, marked_commit
from crdt.yjs.profile import SHARD
from crdt.yjs.update import parse
from fractality_client import platform
from tests.support.replicas.exchanging import check_equal, give, settle
from tests.support.replicas.histories import Step, Write, histories, perform
from tests.support.replicas.replicas import (
    STORE_KEY,
    Device,
    content,
    deliver,
    identity,
    living,
    opened,
    scratch_folder,
)
from tests.support.runs.limits import files_up_to

HEIR = 5
"""Number of the device that is made from a backup."""


@pytest.fixture
def folder() -> Iterator[Path]:
    with scratch_folder() as made:
        yield made


@pytest.fixture
def file(folder: Path) -> Path:
    """A backup of a small graph."""
    device = Device(folder / "home")
    with device.running() as replica:
        replica.apply([PutNode("a", "Secret label")], device.now_ms)
        replica.freeze()
        # Too soon after the first to be sealed at once.
        replica.apply([PutBody("a", "b" * 5000), Pulse("a")], device.now_ms)
        replica.back_up(folder / "backup", 1234)
    return folder / "backup"


def restored(file: Path, home: Path, number: int = HEIR) -> Device:
    """Make device `number` from a backup of the same person."""
    home.mkdir()
    key = identity(number).backup_key()
    with open_backup(file, key) as backup:
        create_store_from_backup(backup, home, STORE_KEY, identity(number))
    return Device(home, number)


def test_writes_go_on_while_a_backup_is_made(folder, monkeypatch):
    """The check of the copy waits for a write, which is not in it."""
    device, has_written = Device(folder / "home"), threading.Event()
    check = backup_module.integrity_faults

    def check_late(*arguments):
        assert has_written.wait(60)
        return check(*arguments)

    monkeypatch.setattr(backup_module, "integrity_faults", check_late)
    with device.running() as replica:
        replica.apply([PutNode(f"n{n}", "Mill") for n in range(3000)], device.now_ms)
        before, key = content(device), device.identity.backup_key()
        written = replica.start_backup(folder / "backup", device.now_ms, key)
        replica.apply([PutNode("late", "Late")], device.now_ms)
        has_written.set()
        written.result()

    heir = restored(folder / "backup", folder / "heir")
    with heir.running():
        assert content(heir) == before


@pytest.mark.parametrize("page_bytes", [1024, 4096])
def test_a_store_keeps_its_page_size(folder, monkeypatch, page_bytes):
    """Whatever its page size, a store opens, is written, backed up and restored."""
    device = Device(folder / "home")
    with monkeypatch.context() as patch:
        patch.setattr("crdt.store.database.PAGE_BYTES", page_bytes)
        device.home.mkdir()
        with Database(device.home, STORE_KEY):
            pass
    with device.running() as replica:
        replica.apply([PutNode("a", "Mill")], device.now_ms)
        replica.apply([PutBody("a", "It turns. " * 900)], device.now_ms)
        replica.back_up(folder / "backup", device.now_ms)
        before, store = content(device), device.database.writer
        assert store.pragma("page_size") == page_bytes
        assert store.pragma("wal_autocheckpoint") * page_bytes == 64_000 * 1024

    heir = restored(folder / "backup", folder / "heir")

    with heir.running():
        assert content(heir) == before
        assert heir.database.writer.pragma("page_size") == page_bytes


def streams(device: Device) -> list[tuple[Any, ...]]:
    return device.database.writer.execute("SELECT * FROM stream").fetchall()


@settings(max_examples=settings().max_examples // 2)
@given(histories)
def test_a_restored_device_shows_the_same(history: list[Step]) -> None:
    """Nodes, trash, edges, bodies, energies, streams, search, counts and digest."""
    with scratch_folder() as folder:
        device = Device(folder / "home")
        with device.running(clean=False):
            for step in history:
                perform(device, step)
            device.replica.back_up(folder / "backup", device.now_ms)
            before = content(device), living(device.replica), streams(device)
        heir = restored(folder / "backup", folder / "heir")
        with heir.running():
            assert (content(heir), living(heir.replica), streams(heir)) == before


@settings(max_examples=settings().max_examples // 2)
@given(histories, histories, histories)
@example(  # the new device answers, as the former did not know that a node was merged
    before=[],
    former=[Write([PutNode("b", "b")])],
    new=[Write([PutNode("b", "c"), PutNode("a", "a"), MergeNode("b", "a")])],
)
def test_former_and_new_device_converge(
    before: list[Step], former: list[Step], new: list[Step]
) -> None:
    """Both write on after the backup; with each other's changes they show the same."""
    with scratch_folder() as folder:
        device = Device(folder / "home")
        with device.running():
            for step in before:
                perform(device, step)
            device.replica.back_up(folder / "backup", device.now_ms)
            heir = restored(folder / "backup", folder / "heir")
            heir.now_ms = device.now_ms
            with heir.running():
                for writer, history in ((device, former), (heir, new)):
                    for step in history:
                        perform(writer, step)
                settle((device, heir))

                assert content(heir) == content(device)
                assert living(heir.replica) == living(device.replica)


def test_a_restored_device_enrols_itself() -> None:
    """Restored from a backup it is a new member, and loses and forks nothing."""
    with scratch_folder() as folder:
        former, other = (
            Device(folder / f"{n}", n, members=(identity(0), identity(1)))
            for n in range(2)
        )
        with former.running() as replica, other.running() as peer:
            replica.apply([PutNode("a", "a")], 0)
            give(former, other)
            replica.back_up(folder / "backup", former.now_ms)
            former.monotonic_ms += 1000
            replica.apply([PutNode("late", "not in the backup")], 0)
            give(former, other)
            heir = restored(folder / "backup", folder / "heir")
            with heir.running() as new:
                assert identity(HEIR).device in new.roster.members
                assert new.vector == {former.identity.device: 1}
                assert new.acknowledged[other.identity.device] == new.vector
                new.apply([PutNode("b", "b")], 0)
                peer.receive_statements(new.statements, 0)
                replica.receive_statements(new.statements, 0)
                settle((heir, other))
                assert content(heir).nodes.keys() == {"a", "b", "late"}
                settle((heir, other, former))
                check_equal((heir, other, former))
                assert [*new.forks, *peer.forks, *replica.forks] == []


def test_what_the_former_device_did_keeps_its_name(folder: Path) -> None:
    """No row of the restored store says that the new device did anything."""
    device = Device(folder / "home")
    with device.running() as replica:
        for text in ("Milk", "Milk, eggs"):
            group = PutNode("a", text), PutBody("a", text), Pulse("a")
            replica.apply(group, device.now_ms)
        replica.back_up(folder / "backup", device.now_ms)
    heir = restored(folder / "backup", folder / "heir")
    with Database(heir.home, STORE_KEY) as database:
        rows = database.writer.execute
        columns = rows(
            "SELECT t.name, c.name FROM sqlite_schema AS t, pragma_table_info(t.name)"
            " AS c WHERE t.type = 'table'"
            " AND c.name IN ('author', 'changed_by', 'device', 'peer')"
        ).fetchall()
        assert ("derived_client", "device") in columns
        assert [
            (table, column)
            for table, column in columns
            if rows(f"SELECT 1 FROM {table} WHERE {column} = {OWN_DEVICE}").fetchall()
        ] == []


def test_the_energy_of_the_former_device_is_the_same_everywhere() -> None:
    """Once it is removed, the restored device counts as little of it as all others."""
    with scratch_folder() as folder:
        former, other = Device(folder / "0"), Device(folder / "1", 1)
        with former.running() as replica, other.running():
            replica.apply([PutNode("a", "a"), Pulse("a", 1000)], former.now_ms)
            give(former, other)
            replica.back_up(folder / "backup", former.now_ms)
            heir = restored(folder / "backup", folder / "heir", 2)
            with heir.running():
                head = other.replica.heads[former.identity.device]
                other.replica.make_statement(
                    lambda roster, own, keys: remove(
                        roster,
                        own,
                        keys,
                        former.identity.device,
                        cut=head,
                        new_epoch_secret=bytes(32),
                    ),
                    other.now_ms,
                )
                heir.replica.receive_statements(other.replica.statements, heir.now_ms)
                for each in (heir, other):
                    while each.replica.maintenance.weigh_energy(each.now_ms):
                        pass
                assert living(heir.replica) == living(other.replica)


def kept_of(former: Device, heir: Device) -> list[Envelope]:
    """Return the envelopes of the former device that the new one keeps."""
    number = device_number(heir.database.writer, former.identity.device)
    assert number != OWN_DEVICE
    rows = heir.database.writer.execute(
        "SELECT bytes FROM envelope WHERE device = ? ORDER BY sequence", (number,)
    )
    return [decode(encoded) for (encoded,) in rows]


def test_the_new_device_begins_a_chain_of_its_own(file: Path, folder: Path) -> None:
    """Envelopes from number 1 under its own id, updates under its own client id."""
    heir = restored(file, folder / "heir")
    with heir.running() as replica:
        assert heir.envelopes() == []
        rows = heir.database.writer.execute("SELECT count(*) FROM journal")
        assert rows.fetchall() == [(0,)]
        replica.apply([PutNode("b", "B"), PutNode("a", "A")], heir.now_ms)
        replica.seal()
        own = heir.envelopes()
    assert [envelope.header.sequence for envelope in own] == [1]
    assert own[0].header.device == heir.identity.device
    changes = [c for c in opened(own[0], heir.identity) if isinstance(c, ShardChange)]
    clients = {tuple(parse(change.update, SHARD).clients) for change in changes}
    assert clients == {(heir.identity.client_id,)}


def test_a_restored_device_can_give_everything_to_others(
    file: Path, folder: Path
) -> None:
    """Its own envelopes and the former's are all that a newcomer needs."""
    former, newcomer = Device(folder / "home"), Device(folder / "newcomer", 7)
    heir = restored(file, folder / "heir")
    with heir.running() as replica, newcomer.running():
        replica.apply([PutNode("b", "B"), Pulse("a")], heir.now_ms)
        replica.seal()
        for envelope in kept_of(former, heir):
            deliver(envelope, newcomer)
        for envelope in heir.envelopes():
            deliver(envelope, newcomer)
        assert content(newcomer) == content(heir)


def test_all_restored_counts_as_acknowledged(file: Path, folder: Path) -> None:
    """An older copy of the restored store would be found out from the start."""
    heir = restored(file, folder / "heir")
    with Database(heir.home, STORE_KEY) as database:
        assert marked_commit(heir.home) == commit_number(database.writer) > 0


def test_a_restored_device_can_be_backed_up(file: Path, folder: Path) -> None:
    """The third device shows what the first did, and names both that were before."""
    heir = restored(file, folder / "heir")
    with heir.running() as replica:
        replica.apply([Pulse("a", 2.0)], heir.now_ms)
        replica.back_up(folder / "second", heir.now_ms)
        before = content(heir)
    third = restored(folder / "second", folder / "third", HEIR + 1)
    with third.running():
        assert content(third) == before
        names = third.database.writer.execute(
            "SELECT count(*) FROM setting WHERE name LIKE 'former device %'"
        )
        assert names.fetchall() == [(2,)]


def test_a_backup_holds_no_private_key_of_its_device(file: Path, folder: Path) -> None:
    """Not even in what is left of deleted rows; the space's keys are there."""
    device = Device(folder / "home")
    seeds = device.identity.signing_seed, device.identity.hpke_seed
    with device.running(clean=False) as replica:
        writer = device.database.writer
        for value in (b"".join(seeds) * 9, b"".join(seeds)):
            with writer:
                writer.execute("REPLACE INTO setting VALUES ('identity', ?)", (value,))
        replica.back_up(folder / "another", 0)
        assert any(seed in writer.serialize("main") for seed in seeds)
    for each in (file, folder / "another"):
        with open_backup(each, device.identity.backup_key()) as backup:
            pages = backup.serialize("main")
        assert b"Secret label" in pages
        assert not any(seed in pages for seed in seeds)


def test_a_backup_gives_nobody_access(folder: Path) -> None:
    """Browsers, phones and programs that may use this device are not in it."""
    device = Device(folder / "home")
    program = Program(b"t", "diary", can_write=True, scope=NodeScope(), created_ms=1)
    use = ProgramUse(program.id, 1, "GET /", is_refused=False, keys=("a",), more=0)

    def write(connection: Connection) -> None:
        write_browsers(connection, [BrowserSession(b"t", b"c", "Firefox", 1, 1)])
        write_programs(connection, [program])
        write_phones(connection, [Phone(b"k", b"s", b"o", "Safari", 1, 1)])
        add_uses(connection, [use])

    with device.running() as replica:
        replica.write_store(write)
        replica.back_up(folder / "backup", 1234)

    with open_backup(folder / "backup", device.identity.backup_key()) as backup:
        for table in ("browser", "program", "program_use"):
            assert backup.execute(f"SELECT * FROM {table}").fetchall() == []
        assert read_phones(backup) == []


def test_a_backup_tells_nothing_without_the_words(file: Path) -> None:
    """No text of the graph is in the file, which only its owner may read."""
    content = file.read_bytes()
    assert not any(text in content for text in (b"Secret label", b"b" * 8))
    assert b"SQLite" not in content
    assert platform.is_private(file)


def test_the_record_says_whose_backup_it_is(file: Path) -> None:
    """Person, device and time are known before anything is restored."""
    writer = identity(0)
    with open_backup(file, writer.backup_key()) as backup:
        record = read_record(backup)
    assert (record.person_name, record.device_name) == ("Ada", "device 0")
    assert record.enrolment == writer.enrolment
    assert record.device_public_key == writer.public_key
    assert record.time_ms == 1234


def test_the_trailer_is_as_described(file: Path) -> None:
    """Pages, magic, keyed hash of the pages, hash of all that."""
    content = file.read_bytes()
    pages, trailer = content[:-TRAILER_BYTES], content[-TRAILER_BYTES:]
    assert len(pages) % 1024 == 0
    sealed = hmac.digest(
        derive(person_keys(b"\x01" * 32).secret, "backup key"),
        b"fractality/1 backup seal\0" + hashlib.sha256(pages).digest(),
        "sha256",
    )
    assert trailer[:-32] == b"fractality backup 1\n" + sealed
    assert trailer[-32:] == hashlib.sha256(content[:-32]).digest()


def test_another_persons_words_do_not_open_it(file: Path) -> None:
    """The fault is told from damage."""
    other = new_identity(b"\x02" * 32, bytes(64), "Bob", "device")
    with pytest.raises(WrongKeyError), open_backup(file, other.backup_key()):
        pass


@cache
def backup_bytes() -> bytes:
    with scratch_folder() as folder:
        device = Device(folder / "home")
        with device.running() as replica:
            replica.apply([PutNode("a", "A")], device.now_ms)
            replica.back_up(folder / "backup", 0)
        return (folder / "backup").read_bytes()


@given(st.data())
def test_a_damaged_file_is_called_damaged(data: st.DataObject) -> None:
    """Whatever byte is changed, wherever it is cut, whatever is added: never a key."""
    content = backup_bytes()
    end = len(content) - 1
    place = data.draw(st.integers(0, end) | st.integers(end - TRAILER_BYTES, end))
    flipped = bytes([content[place] ^ data.draw(st.integers(1, 255))])
    damages = [
        content[:place],
        content[place + 1 :],
        content[:place] + flipped + content[place + 1 :],
        content + content[place:],
    ]
    with scratch_folder() as folder:
        for damaged in damages:
            (folder / "damaged").write_bytes(damaged)
            with (
                pytest.raises(DamagedError),
                open_backup(folder / "damaged", identity(0).backup_key()),
            ):
                pass


def test_a_copy_that_does_not_verify_is_removed(folder: Path) -> None:
    """A store whose text index is broken gives no backup, and says so."""
    device = Device(folder / "home")
    with device.running(clean=False) as replica:
        replica.apply([PutNode("a", "A")], device.now_ms)
        with device.database.writer as writer:
            writer.execute(
                "UPDATE node_text_data SET block = zeroblob(9) WHERE id > 1000"
            )
        with pytest.raises(DamagedError, match="removed"):
            replica.back_up(folder / "backup", 0)
    assert not (folder / "backup").exists()


def test_a_damaged_store_gives_no_backup(folder: Path) -> None:
    """A page that does not verify is met while copying; nothing is left."""
    device = Device(folder / "home")
    with device.running() as replica:
        replica.apply([PutNode("a", "A"), PutBody("a", "b" * 50_000)], device.now_ms)
    with device.running(clean=False) as replica:
        writer = device.database.writer
        # Free pages and those of the pointer map are not copied.
        used = writer.execute("SELECT max(pageno) FROM dbstat").get
        writer.pragma("shrink_memory")
        with (device.home / "store.db").open("r+b") as store:
            store.seek(used * writer.pragma("page_size") - 500)
            store.write(b"damage")
        with pytest.raises(DamagedError):
            replica.back_up(folder / "backup", 0)
    assert not (folder / "backup").exists()


@pytest.mark.posix("a limit of the size of files")
def test_a_backup_that_does_not_fit_leaves_nothing(folder: Path) -> None:
    """Neither while pages are copied nor when the trailer is added; writing goes on."""
    device = Device(folder / "home")
    with device.running() as replica:
        replica.apply([PutNode("a", "A")], device.now_ms)
        replica.back_up(folder / "whole", 0)
        size = (folder / "whole").stat().st_size
        for limit in (size // 2, size - 1):
            with files_up_to(limit), pytest.raises(StoreError):
                replica.back_up(folder / "backup", 0)
            assert not (folder / "backup").exists()
        replica.apply([PutNode("b", "B")], device.now_ms)
        assert replica.totals.nodes == 2


def test_a_backup_that_was_cut_short_does_not_prevent_the_next(folder: Path) -> None:
    """What a killed process left, SQLite's journal too, is gone afterwards."""
    (folder / "backup.unfinished").write_bytes(b"half a copy")
    (folder / "backup.unfinished-journal").write_bytes(b"and its journal")
    with Device(folder / "home").running() as replica:
        replica.back_up(folder / "backup", 1234)

    with open_backup(folder / "backup", identity(0).backup_key()) as backup:
        assert read_record(backup).time_ms == 1234
    assert {path.name for path in folder.iterdir()} == {"home", "backup"}


def test_an_existing_file_stays_as_it_is(file: Path, folder: Path) -> None:
    """Nothing is overwritten, neither a backup nor anything else."""
    before = file.read_bytes()
    with Device(folder / "home").running() as replica, pytest.raises(ConflictError):
        replica.back_up(file, 0)
    assert file.read_bytes() == before


def test_a_missing_file_is_named(folder: Path) -> None:
    """The error says which file, and makes none."""
    with (
        pytest.raises(StoreError, match="absent"),
        open_backup(folder / "absent", identity(0).backup_key()),
    ):
        pass
    assert not (folder / "absent").exists()
