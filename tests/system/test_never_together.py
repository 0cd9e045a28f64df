"""Devices that are never on together know how the other stands, and hand all over."""

import hashlib
import os
import shutil
import signal

import pytest

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import Daemon, make_home, node_path, wait_until
from tests.support.daemons.device_groups import pair, standing
from tests.support.daemons.folder_groups import ALONE, carried
from tests.support.relay.running import relays
from tests.support.relay.seen import add
from tests.support.replicas.replicas import scratch_folder
from tests.system.test_attachments import attach
from transport.folder_sync.carried_files import FILES_FOLDER


def has(daemon, key):
    return daemon.api.request("GET", node_path(key)).status == 200


def write_and_stop(daemon, name):
    """Write so fast that the last thoughts are in no envelope yet; return the last."""
    for number in range(20):
        daemon.api.put_node(f"{name}-{number}")
    assert daemon.stop() == 0
    return f"{name}-19"


def take_turns(laptop, phone, place):
    """Let the laptop write, and each be on alone until it knows how the other is."""
    last = write_and_stop(laptop, "sack")
    phone.start(*ALONE)
    wait_until(lambda: has(phone, last) and phone.api.space()["state"] == "synced")
    assert phone.stop() == 0
    laptop.start(*ALONE)
    wait_until(lambda: laptop.api.space()["state"] == "synced")
    check_in_step(laptop, phone, place)


def check_in_step(laptop, phone, place):
    line = CommandLine(laptop.home)
    assert f"yes, confirmed through {place}" in line.run("why", "phone").stdout
    assert "in sync on all devices, as they last" in line.run("status").stdout
    told, copies = standing(laptop, phone), laptop.api.get(node_path("sack-19"))["sync"]
    assert (told["link"], told["cause"], told["through"]) == (None, None, place)
    assert copies["safe_on"] - copies.get("at_relays", 0) == 2


def test_a_relay_alone_tells_the_state():
    """The phone is away when the relay is added, and needs only its address."""
    with scratch_folder() as folder, relays() as (relay,):
        make_home(folder / "laptop")
        laptop, phone = (
            Daemon(folder / "laptop").start(*ALONE),
            Daemon(folder / "phone"),
        )
        try:
            pair(laptop, phone.home)
            line, command = CommandLine(laptop.home), f"relay add {relay.name}"
            added = line.run("relay", "add", relay.invitation).stdout
            assert "not informed yet: phone" in added
            assert command in added
            assert laptop.stop() == 0
            laptop.start(*ALONE)
            assert command in standing(laptop, phone)["fix"]
            assert line.run("sync").stderr == ""
            assert laptop.stop() == 0

            phone.start(*ALONE)
            learnt = CommandLine(phone.home).run(*command.split())
            assert (learnt.exit_code, "not informed" in learnt.stdout) == (0, False)
            assert "has all changes" in CommandLine(phone.home).run("sync").stdout
            phone.kill()
            relay.kill()
            relay.start()
            laptop.start(*ALONE)
            wait_until(lambda: standing(laptop, phone)["through"] == relay.name)
            take_turns(laptop, phone, relay.name)

            os.kill(relay.pid, signal.SIGSTOP)
            laptop.api.put_node("weir")
            assert laptop.stop() == 0  # although the relay says nothing
            relay.kill()
            laptop.start(*ALONE)
            failed = line.run("sync", "--check")
            assert failed.exit_code == 1
            assert "nothing answers at the address of the relay" in failed.stderr
        finally:
            for each in (laptop, phone):
                if each.process is not None:
                    each.kill()


def test_a_folder_alone_tells_the_state():
    """It stays true when the stick is pulled, also after a restart."""
    with scratch_folder() as folder, carried(folder, "laptop", "phone") as devices:
        (laptop, phone), drop = devices, folder / "drop"
        line = CommandLine(laptop.home)
        assert phone.stop() == 0
        take_turns(laptop, phone, str(drop))

        drop.rename(folder / "pulled")
        assert laptop.stop() == 0
        laptop.start(*ALONE)
        wait_until(lambda: laptop.api.get("/v1/folders")["items"][0]["cause"])
        check_in_step(laptop, phone, str(drop))
        laptop.api.put_node("weir")
        failed = line.run("sync", "--check")
        assert failed.exit_code == 1
        assert "the folder is not there now" in failed.stderr

        (folder / "pulled").rename(drop)
        for number in range(20):
            laptop.api.put_node(f"stone-{number}")
        assert f"folder {drop}: has all changes" in line.run("sync").stdout
        laptop.kill()
        phone.start(*ALONE)
        wait_until(lambda: has(phone, "stone-19"))


@pytest.mark.parametrize("way", ["sync", "stop"])
def test_what_was_saved_in_a_notes_folder_is_handed_over(way):
    """Also saves that the system does not report: these go through hard links."""
    with scratch_folder() as folder, carried(folder, "laptop", "phone") as devices:
        (laptop, phone), notes = devices, folder / "notes"
        line, names = CommandLine(laptop.home), ["tea.md", "milk.md", "cup.png"]
        assert phone.stop() == 0
        notes.mkdir()
        for name in names:
            (folder / name).write_text("Monday")
            (notes / name).hardlink_to(folder / name)
        line.run("folder", "add", str(notes))
        checked = line.run("sync", "--check")
        assert "has all changes" in checked.stdout
        # The phone lacks the picture, but the transfer folder has it.
        assert "phone: it is missing 1 of the attachments" in checked.stdout
        assert (checked.exit_code, checked.stderr) == (0, "")
        assert has(laptop, "tea")
        assert has(laptop, "cup.png")

        for name in names:
            (folder / name).write_text("Friday")
        if way == "sync":
            assert "has all changes" in line.run("sync").stdout
            laptop.kill()
        else:
            assert laptop.stop() == 0

        phone.start(*ALONE)
        wait_until(lambda: phone.api.export().count(b"Friday") == 2)
        digest = hashlib.sha256(b"Friday").hexdigest()
        wait_until(lambda: digest.encode() in phone.api.export())


def test_synced_includes_attachments_on_both_devices():
    """A picture goes by a USB stick that loses it once. Each step has a restart."""
    with scratch_folder() as folder, carried(folder, "laptop", "phone") as devices:
        laptop, phone = devices

        def turn(daemon, other, *, lost=()):
            assert other.stop() == 0
            for each in lost:
                shutil.rmtree(each)
            line = CommandLine(daemon.start(*ALONE).home)
            wait_until(lambda: standing(daemon, other)["digest_equal"])
            return line

        assert phone.stop() == 0
        attach(laptop.api, "photo", b"a photo")
        assert CommandLine(laptop.home).run("sync", "--check").exit_code == 0

        (attachments,) = (folder / "drop").rglob(FILES_FOLDER)
        line = turn(phone, laptop, lost=[attachments])
        wait_until(lambda: standing(phone, laptop)["attachments"]["incoming"] == 1)
        assert line.run("sync", "--check").exit_code == 1
        assert phone.api.space()["state"] == "behind"
        assert "does not have 1 attachment" in line.run("status").stdout
        asked = line.run("revoke", "laptop", input="n\n")
        assert "only known copy of 1 attachment" in asked.output

        line = turn(laptop, phone)
        assert line.run("sync", "--check").exit_code == 0  # the stick has it now
        assert not standing(laptop, phone)["safe"]
        assert "complete on 1 of 2 devices" in line.run("status").stdout

        assert turn(phone, laptop).run("sync", "--check").exit_code == 0
        turn(laptop, phone)
        wait_until(lambda: laptop.api.space()["state"] == "synced")
        (folder / "drop").rename(folder / "unplugged")
        assert laptop.stop() == 0
        laptop.start(*ALONE)
        wait_until(lambda: standing(laptop, phone)["safe"])


def test_sync_says_which_notes_folder_was_not_read():
    """Then no place has all changes."""
    with scratch_folder() as folder, carried(folder, "laptop") as (laptop,):
        line, notes = CommandLine(laptop.home), folder / "notes"

        def check(cause):
            failed = line.run("sync", "--check")
            assert (failed.exit_code, "has all changes" in failed.stdout) == (1, False)
            assert f"notes in {notes}: not all were read\n  {cause}" in failed.stderr

        line.run("folder", "add", str(notes))
        (notes / "latin.md").write_bytes(b"caf\xe9")
        check("1 of its files could not be read")
        (notes / "latin.md").unlink()
        notes.rename(folder / "away")
        check("the folder is not there now")
        (folder / "away").rename(notes)
        line.run("folder", "pause")
        check("paused on this device")
        line.run("folder", "resume")
        assert line.run("sync", "--check").exit_code == 0


def test_a_relay_becomes_known_by_every_way():
    """A folder and another relay bring it as a link does, and it is used at once."""

    def uses(daemon, relay):
        known = daemon.api.get("/v1/relays")["items"]
        return any(each["name"] == relay.name and each["link"] for each in known)

    def unknown_to(daemon):
        known = daemon.api.get("/v1/relays")["items"]
        return [name for each in known for name in each["unknown_to"]]

    with (
        scratch_folder() as folder,
        relays(2) as (first, second),
        carried(folder, "laptop", "phone") as (laptop, phone),
    ):
        add(laptop, first)
        wait_until(lambda: uses(phone, first))
        wait_until(lambda: not unknown_to(laptop))
        for each in (laptop, phone):
            each.api.request("DELETE", "/v1/folders", query={"path": folder / "drop"})
        assert phone.stop() == 0

        add(laptop, second)
        assert unknown_to(laptop) == ["phone"]
        assert laptop.stop() == 0
        phone.start(*ALONE)
        wait_until(lambda: uses(phone, second))
        assert phone.stop() == 0
        laptop.start(*ALONE)
        wait_until(lambda: not unknown_to(laptop))
