"""A relay that is killed, full, emptied or set back loses nothing for good."""

import os
import shutil

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import Daemon, wait_until
from tests.support.daemons.device_groups import devices, start
from tests.support.relay.running import relays
from tests.support.relay.seen import add, dial_now, is_safe, relay_of, wait_safe
from tests.support.replicas.replicas import scratch_folder


def write_while(daemon: Daemon, name: str, count: int = 30) -> None:
    """Write some nodes, each in a commit of its own."""
    for number in range(count):
        daemon.api.put_node(f"{name} {number}")


def test_a_killed_relay_loses_nothing() -> None:
    """Neither relay nor database may end as they like; what was told to be safe is."""
    with (
        scratch_folder() as folder,
        relays() as (relay,),
        devices(folder, "laptop", "phone") as (laptop, phone),
    ):
        add(laptop, relay)
        wait_until(lambda: is_safe(phone, relay))
        phone.stop()
        write_while(laptop, "before")
        relay.kill_database()
        write_while(laptop, "without database")
        wait_safe(laptop, relay)
        relay.kill()
        write_while(laptop, "without relay")
        relay.start()
        wait_safe(laptop, relay)
        expected = laptop.api.space()["digest"]
        laptop.stop()

        start(phone)
        wait_until(lambda: phone.api.space()["digest"] == expected)


def test_a_relay_of_yesterday_gets_everything_again() -> None:
    """Devices notice what it lacks, and bring it once more."""
    with (
        scratch_folder() as folder,
        relays() as (relay,),
        devices(folder, "laptop", "phone") as (laptop, phone),
    ):
        add(laptop, relay)
        write_while(laptop, "yesterday")
        wait_safe(laptop, relay)
        wait_until(lambda: is_safe(phone, relay))
        phone.stop()
        relay.stop()
        database, copy = relay.folder / "database", relay.folder / "yesterday"
        shutil.copytree(database / "data", copy)
        relay.start()
        write_while(laptop, "today")
        wait_safe(laptop, relay)
        held = relay.sql("SELECT sum(sequence)::bigint FROM relay.chain")

        relay.stop()
        shutil.rmtree(database / "data")
        shutil.copytree(copy, database / "data")
        for path in (database / "data", *(database / "data").rglob("*")):
            shutil.chown(path, database.joinpath("socket").stat().st_uid)
        relay.start()
        assert relay.sql("SELECT sum(sequence)::bigint FROM relay.chain") < held
        dial_now(laptop)
        wait_until(
            lambda: relay.sql("SELECT sum(sequence)::bigint FROM relay.chain") == held
        )
        wait_safe(laptop, relay)
        expected = laptop.api.space()["digest"]
        laptop.stop()
        start(phone)
        wait_until(lambda: phone.api.space()["digest"] == expected)


def test_an_emptied_relay_is_noticed() -> None:
    """Devices say that it does not know them, and how to go on."""
    with (
        scratch_folder() as folder,
        relays() as (relay,),
        devices(folder, "laptop") as (laptop,),
    ):
        add(laptop, relay)
        write_while(laptop, "before")
        wait_safe(laptop, relay)
        relay.stop()
        shutil.rmtree(relay.folder / "database")
        relay.start()

        dial_now(laptop)
        wait_until(lambda: "does not know" in str(relay_of(laptop, relay)["cause"]))
        assert not relay_of(laptop, relay)["safe"]
        said = CommandLine(laptop.home).run("why", relay.name).stdout
        assert f"{laptop.home} relay add" in " ".join(said.split())
        add(laptop, relay)
        assert relay.sql("SELECT count(*) FROM relay.chain") == 1


def test_a_full_relay_says_so() -> None:
    """What has no room waits on the device, and goes there when there is room."""
    with (
        scratch_folder() as folder,
        relays(1, "--quota", "1") as (relay,),
        devices(folder, "laptop") as (laptop,),
    ):
        add(laptop, relay)
        for number in range(150):
            metadata = {"noise": os.urandom(8000).hex()}
            laptop.api.put_node(f"{number}", metadata=metadata)
        wait_until(lambda: relay_of(laptop, relay)["cause"] == "disk full there")
        assert not relay_of(laptop, relay)["safe"]
        relay.stop()
        relay.start("--quota", "20")
        add(laptop, relay)


def test_a_home_that_was_set_back_learns_it_from_a_relay() -> None:
    """The relay shows what this device has signed, and the device says so."""
    with (
        scratch_folder() as folder,
        relays() as (relay,),
        devices(folder, "laptop") as (laptop,),
    ):
        add(laptop, relay)
        laptop.stop()
        shutil.copytree(laptop.home, folder / "copy")
        start(laptop)
        write_while(laptop, "after the copy")
        wait_safe(laptop, relay)
        laptop.stop()

        shutil.rmtree(laptop.home)
        shutil.copytree(folder / "copy", laptop.home)
        start(laptop)
        wait_until(lambda: "was copied" in str(relay_of(laptop, relay)["cause"]))
