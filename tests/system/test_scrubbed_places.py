"""A real relay and a real folder lose what a device has scrubbed from its store."""

from functools import partial

import pytest

from crdt.graph.commands import PutNode
from crdt.store.erasures import ErasedRange, write_erased
from tests.support.daemons.daemons import Daemon, node_path, wait_until
from tests.support.daemons.device_groups import devices, start
from tests.support.daemons.folder_groups import (
    ALONE,
    carried,
    join,
    use,
    wait_through_folder,
)
from tests.support.relay.running import relays
from tests.support.relay.seen import add, dial_now, wait_safe
from tests.support.replicas.homes import open_home
from tests.support.replicas.replicas import START_MS, scratch_folder

ENVELOPES = "SELECT count(*) FROM relay.envelope"
CHECKPOINT = "SELECT checkpoint_id FROM relay.checkpoint WHERE parts IS NOT NULL"


def note_scrub(daemon: Daemon, key: str) -> None:
    """Stop a daemon, and store that all it has written may hold erased content."""
    assert daemon.stop() == 0
    with open_home(daemon.home) as (replica, _):
        before = dict(replica.state.vector)
        replica.apply([PutNode(key, key)], START_MS)
        replica.seal()
        erased = ErasedRange(before, dict(replica.state.vector))
        replica.write_store(partial(write_erased, erased=erased))


def remnants(daemon: Daemon) -> set[str]:
    """Return the kinds of places that still hold erased content."""
    return {each["code"] for each in daemon.api.get("/v1/erasures")["remains"]}


def test_a_relay_loses_its_envelopes_after_each_scrub():
    """A device that was off comes into step by the checkpoint."""
    with (
        scratch_folder() as folder,
        relays() as (relay,),
        devices(folder, "laptop", "desk") as (laptop, desk),
    ):
        add(laptop, relay)
        wait_safe(desk, relay)
        desk.stop()
        for key in ("first", "second"):
            laptop.api.put_node(f"before-{key}")
            wait_safe(laptop, relay)
            former = relay.sql(CHECKPOINT)
            assert relay.sql(ENVELOPES) > 0

            note_scrub(laptop, key)
            start(laptop)

            wait_until(lambda: "relay" not in remnants(laptop))
            assert relay.sql(ENVELOPES) == 0
            assert relay.sql(CHECKPOINT) != former
        expected = laptop.api.space()["digest"]
        laptop.stop()
        start(desk)
        wait_until(lambda: desk.api.space()["digest"] == expected)


def test_a_folder_loses_its_files_at_once_and_stays_complete():
    """A device that has nothing yet gets everything from it afterwards."""
    with scratch_folder() as folder, carried(folder, "laptop") as (laptop,):
        drop = folder / "drop"
        desk = join(laptop, folder / "desk")
        try:
            laptop.api.request("POST", "/v1/sync", {})
            wait_until(lambda: laptop.api.get("/v1/folders")["items"][0]["complete"])
            harmless = set(drop.iterdir())
            laptop.api.put_node("mill")
            laptop.api.request("POST", "/v1/sync", {})
            wait_until(lambda: len(set(drop.iterdir()) - harmless) >= 2)
            tainted = set(drop.iterdir()) - harmless

            note_scrub(laptop, "weir")
            laptop.start(*ALONE)

            wait_until(lambda: "folder" not in remnants(laptop))
            assert not tainted & set(drop.iterdir())
            use(desk, drop)
            wait_through_folder(laptop, desk)
            assert desk.api.request("GET", node_path("mill")).status == 200
        finally:
            desk.kill()


@pytest.mark.parametrize("is_paused", [False, True])
def test_a_relay_that_was_off_or_paused_is_scrubbed_later(is_paused):
    """It never got what was written last, and the device has none of it any more."""
    with (
        scratch_folder() as folder,
        relays() as (relay,),
        devices(folder, "laptop") as (laptop,),
    ):
        add(laptop, relay)
        laptop.api.put_node("bank", "The PIN")
        wait_safe(laptop, relay)
        if is_paused:
            laptop.api.request("POST", "/v1/sync", {"paused": True})
        else:
            relay.stop()
        laptop.api.put_node("bank", "The PIN is 4711")
        laptop.api.request("POST", "/v1/erasures", {"keys": ["bank"]})
        assert "relay" in remnants(laptop)

        if is_paused:
            laptop.api.request("POST", "/v1/sync", {"paused": False})
        else:
            relay.start()
            dial_now(laptop)

        wait_until(lambda: "relay" not in remnants(laptop))
        assert relay.sql(ENVELOPES) == 0
        wait_safe(laptop, relay)
        given = relay.sql(CHECKPOINT)
        laptop.stop()
        start(laptop)
        assert "relay" not in remnants(laptop)
        wait_safe(laptop, relay)
        assert relay.sql(CHECKPOINT) == given
