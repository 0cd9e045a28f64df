"""One recovery phrase and one backup bring back all spaces."""

import os
import tarfile
from contextlib import closing

import pytest

from crdt.errors import WrongKeyError
from crdt.replica.backup import verify_seal
from crdt.store.database import connect
from crdt.store.settings import write_addresses
from crdt.store.space_state import read_local_spaces, read_sponsor
from crdt.store.store_files import DATABASE_NAME
from daemon.core.home.backup_archive import open_archive
from daemon.core.home.setup import open_key
from fractality_client import open_graph
from fractality_client.spaces import folder_of_space
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import peer_port, start
from tests.support.daemons.households import (
    codes,
    household,
    role_in,
    run,
    wait_calm,
    wait_node,
    wait_role,
)
from tests.support.daemons.space_scanner import secrets_of
from tests.support.daemons.spaces import (
    in_space,
    join_space,
    listed,
    new_space,
)
from tests.support.relay.running import relays


@pytest.fixture
def house():
    with household() as made:
        yield made


def stored(daemon, read, space=None):
    path, key = folder_of_space(daemon.home, space), open_key(daemon.home, None).key
    with closing(connect(path / DATABASE_NAME, key, is_read_only=True)) as store:
        return read(store)


@pytest.mark.parametrize("role", ["alone", "writer", "reader"])
def test_the_phrase_and_a_relay_bring_a_space_back(house, role):
    """Also if the lost laptop is revoked at once. No borrowed key stays."""
    with relays() as (relay,):
        lost = house.first("bob")
        admin = lost if role == "alone" else house.first("ada")
        space = new_space(admin)
        run(lost, "relay", "add", relay.invitation)
        run(admin, "relay", "add", relay.invitation, "--space", "family")
        if admin is not lost:
            join_space(admin, space, lost, "Bob", role)
        in_space(admin, space).put_node("plan")
        wait_calm(admin, lost)
        for each in house.daemons:
            each.kill()

        new = house.regained("new", "bob", "recover", relay.name)
        wait_until(lambda: len(new.api.get("/v1/spaces")["items"]) == 2)
        run(new, "revoke", "laptop", "--yes")
        if admin is not lost:
            assert {"attention.joining", "attention.still_reads"} <= codes(new)
            start(admin)

        wait_node(new, space, "plan")
        wait_calm(new)
        assert role_in(new, space) == ("admin" if admin is lost else role)
        assert {len(e["devices"]) for e in listed(new, space)["members"]} == {1}
        wait_until(lambda: stored(new, read_sponsor, space) is None)
        assert stored(new, read_local_spaces).recovery_seed is None


def test_the_phrase_and_a_stick_bring_a_space_back(house):
    """The stick is added to the space again."""
    lost, stick = house.first("ada"), house.folder / "stick"
    space = new_space(lost)
    for name, flags in (("own", ()), ("family", ("--space", space))):
        (stick / name).mkdir(parents=True)
        run(lost, "relay", "add", stick / name, *flags)
    in_space(lost, space).put_node("plan")
    wait_calm(lost)
    lost.kill()

    new = house.regained("new", "ada", "recover", stick / "own")
    wait_role(new, space, "admin")
    run(new, "relay", "add", stick / "family", "--space", space)

    wait_node(new, space, "plan")
    wait_until(lambda: stored(new, read_sponsor, space) is None)


def test_the_phrase_opens_a_space_that_only_a_revoked_device_had(house):
    """Until then the list says that the removal is pending."""
    ada, lost = house.first("ada"), house.first("bob")
    desk, space = house.further(lost, "desk"), new_space(ada)
    join_space(ada, space, lost, "Bob").put_node("plan")
    wait_calm(ada, lost, desk)
    run(desk, "space", "leave", "family", "--yes")
    wait_calm(ada, lost, desk)
    lost.kill()
    assert "--phrase" in run(desk, "revoke", "laptop", "--yes")
    following = "space", "follow", "family", "--phrase"
    assert CommandLine(desk.home).run(*following, input=house.words["ada"]).exit_code

    run(desk, *following, typed=house.words["bob"])

    wait_calm(ada, desk)
    wait_node(desk, space, "plan")


@pytest.mark.parametrize("is_daily", [False, True])
def test_one_backup_has_all_spaces(house, is_daily):
    """With their attachments, and each with the role that the person had."""
    ada, lost, target = house.first("ada"), house.first("bob"), house.folder / "disk"
    family, work = new_space(ada), new_space(lost, "work")
    join_space(ada, family, lost, "Bob")
    graph = open_graph(home=lost.home, space="work")
    file = graph.attach(graph.add("Roof").key, "roof.txt", b"tiles")
    wait_calm(ada, lost)
    target.mkdir()
    if is_daily:
        run(lost, "backup", "--schedule", target)
        wait_until(lambda: any(not each.suffix for each in target.glob("*-files/*")))
    else:
        run(lost, "backup", target / "all.backup", "--with-attachments")
    (backup,) = target.glob("*.backup")
    lost.kill()

    said = run(lost, "restore", "--check", backup, typed=house.words["bob"])
    assert "work: intact, 2 nodes.\nIntact: 1 attachment" in said
    new = house.regained("new", "bob", "restore", backup)
    assert open_graph(home=new.home, space="work").read_file(file.hash) == b"tiles"
    assert (role_in(new, work), role_in(new, family)) == ("admin", None)
    for flags in ((), ("--space", family), ("--space", work)):
        run(new, "sync", "--resume", *flags)
    run(new, "revoke", "laptop", "--yes")
    wait_calm(ada, new)
    in_space(new, family).put_node("back")
    wait_node(ada, family, "back")


def test_no_secret_of_a_device_opens_a_space_in_a_backup(house):
    """Removed devices keep theirs. A cut backup names the space that it lacks."""
    ada = house.first("ada")
    space, (whole, alone) = new_space(ada), (house.folder / e for e in ("all", "one"))
    run(ada, "backup", whole)
    run(ada, "backup", alone, "--space", space)
    run(ada, "space", "leave", space, "--force", "--yes")
    ada.stop()
    assert "family" in run(ada, "space", "restore", whole, typed=house.words["ada"])

    for backup in (whole, alone):
        run(ada, "restore", "--check", backup, typed=house.words["ada"])
        for held in (secrets_of(ada.home), secrets_of(ada.home, space)):
            with open_archive(backup) as archive, pytest.raises(WrongKeyError):
                verify_seal(archive.open_store(space), held.identity.backup_key())
    os.truncate(whole, whole.stat().st_size - 5_000)
    cut = CommandLine(ada.home).run(
        "restore", "--check", str(whole), input=house.words["ada"]
    )
    assert (cut.exit_code, f"{space}: it is missing" in cut.output) == (1, True)


def damage_personal_notes(backup):
    with tarfile.open(backup) as archive:
        member = archive.getmember("store.backup")
    content = bytearray(backup.read_bytes())
    content[member.offset_data + member.size // 2] ^= 1
    backup.write_bytes(content)


def test_damaged_personal_notes_cost_no_shared_space(house):
    """The messages say what is lost, and how to get the rest, even on a new device."""
    ada, backup = house.first("ada"), house.folder / "all"
    new_space(ada)
    graph = open_graph(home=ada.home, space="family")
    file = graph.attach(graph.add("Roof").key, "roof.txt", b"tiles")
    run(ada, "backup", backup, "--with-attachments")
    ada.kill()
    damage_personal_notes(backup)
    line, words = CommandLine(house.folder / "empty"), house.words["ada"]

    refused = line.run("restore", str(backup), "--key-file", input=words)
    assert (refused.exit_code, "space restore" in refused.stderr) == (1, True)
    checked = line.run("restore", "--check", str(backup), input=words)
    assert (checked.exit_code, "notes are damaged" in checked.output) == (1, True)
    assert "family: intact, 2 nodes.\nIntact: 1 attachment" in checked.output

    new = house.first("new")
    new.stop()
    run(new, "space", "restore", backup, typed=words)
    graph = open_graph(home=start(new).home, space="family")
    assert graph.read_file(file.hash) == b"tiles"


def test_another_backup_opens_the_attachments_of_a_damaged_one(house):
    """If they are unpacked beside it."""
    ada = house.first("ada")
    early, late = house.folder / "early", house.folder / "late"
    graph = open_graph(home=ada.home)
    file = graph.attach(graph.add("Roof").key, "roof.txt", b"tiles")
    run(ada, "backup", early)
    run(ada, "backup", late, "--with-attachments")
    ada.kill()
    damage_personal_notes(late)

    refused = CommandLine(ada.home).run(
        "restore", "--check", str(late), input=house.words["ada"]
    )
    assert (refused.exit_code, "nor their attachments" in refused.stderr) == (1, True)
    with tarfile.open(late) as archive:
        archive.extractall(house.folder, filter="data")
    new = house.regained("new", "ada", "restore", early)
    assert open_graph(home=new.home).read_file(file.hash) == b"tiles"


@pytest.mark.parametrize("role", ["admin", "writer"])
def test_a_backup_of_a_revoked_device_comes_back_through_another(house, role):
    """The key in it no longer admits anybody."""
    ada, lost, backup = house.first("ada"), house.first("bob"), house.folder / "backup"
    desk, space = house.further(lost, "desk"), new_space(ada)
    join_space(ada, space, lost, "Bob", role)
    wait_calm(ada, lost, desk)
    lost.stop()  # this stores the addresses
    run(start(lost), "backup", backup)
    lost.kill()
    run(desk, "revoke", "laptop", "--yes")
    wait_calm(ada, desk)
    in_space(ada, space).put_node("later")

    new = house.regained("new", "bob", "restore", backup)
    for flags in ((), ("--space", space)):
        run(new, "sync", "--resume", *flags)

    wait_node(new, space, "later")
    wait_calm(ada, desk, new)
    assert role_in(new, space) == role


def test_a_backup_without_addresses_gets_them_from_another_device(house):
    """A backup lacks the addresses that were second-hand, or not stored yet."""
    ada, lost = house.first("ada"), house.first("bob")
    desk, space = house.further(lost, "desk"), new_space(ada)
    join_space(ada, space, lost, "Bob")
    wait_role(desk, space, "writer")
    wait_calm(ada, lost, desk)
    run(lost, "backup", backup := house.folder / "all.backup")
    lost.kill()
    new = house.regained("new", "bob", "restore", backup)
    new.stop()
    path, key = folder_of_space(new.home, space), open_key(new.home, None).key
    with closing(connect(path / DATABASE_NAME, key)) as store:
        write_addresses(store, {})
    start(new)
    in_space(ada, space).put_node("later")

    for flags in ((), ("--space", space)):
        run(new, "sync", "--resume", *flags)
    run(new, "peers", "--add", f"127.0.0.1:{peer_port(desk)}")

    wait_node(new, space, "later")
