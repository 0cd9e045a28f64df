"""The last release and today's program refuse each other, and lose nothing by it."""

from contextlib import ExitStack

import pytest

from tests.compat.programs import LAST_RELEASE, TODAY, ask, read, released, write
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import standing, wait_in_step
from tests.support.replicas.replicas import scratch_folder

UPDATE_DESK = "Update Fractality on desk."


class Pair:
    """The laptop and the desk of one person, paired and in sync by the last release."""

    def __init__(self, folder, ending):
        self.folder, self.ending, self.old = folder, ending, released(LAST_RELEASE)
        self.old.init(folder / "laptop")
        self.laptop = self.serve(self.old, "laptop")
        self.laptop.api.put_node("plan")
        write(self.laptop, "plan", "Monday\n\nTuesday\n")
        self.old.join(self.laptop, folder / "desk")
        self.desk = self.serve(self.old, "desk")
        wait_in_step(self.laptop, self.desk)

    def serve(self, program, name):
        return program.serve(self.ending, self.folder / name)

    def alone(self, program, name):
        """Stop both devices and start one, so that they never meet directly."""
        for each in self.laptop, self.desk:
            assert each.process is None or each.stop() == 0
        setattr(self, name, self.serve(program, name))
        return getattr(self, name)

    def has_both_edits(self, daemon):
        return read(daemon, "plan") == "Monday at ten\n\nTuesday at noon\n"


@pytest.fixture
def pair():
    with scratch_folder() as folder, ExitStack() as ending:
        yield Pair(folder, ending)


def edit_on_laptop(daemon):
    write(daemon, "plan", read(daemon, "plan").replace("Monday", "Monday at ten"))


def edit_on_desk(daemon):
    write(daemon, "plan", read(daemon, "plan").replace("Tuesday", "Tuesday at noon"))


def advice(daemon):
    """Return all causes and fixes that the daemon lists, in one text."""
    items = daemon.api.get("/v1/attention")["items"]
    return " ".join(f"{each['cause']} {each['fix']}" for each in items)


def assert_says(daemon, words):
    """The API and the command come to say these words, and neither says synced."""
    wait_until(lambda: words in advice(daemon))
    shown = TODAY.run(daemon.home, "status", check=False).stdout
    assert words in " ".join(shown.split())
    assert daemon.api.space()["state"] != "synced"


def test_devices_that_meet_directly(pair):
    """Each side names the cause, also to a device that wants to pair."""
    assert pair.laptop.stop() == 0
    laptop, desk = pair.serve(TODAY, "laptop"), pair.desk
    assert_says(laptop, UPDATE_DESK)
    edit_on_laptop(laptop)
    edit_on_desk(desk)
    ask(laptop, "POST", "/v1/sync", {})

    wait_until(lambda: "another version" in (standing(desk, laptop)["cause"] or ""))
    wait_until(lambda: "it runs an older version" in advice(laptop))
    assert "noon" not in read(laptop, "plan")
    assert "ten" not in read(desk, "plan")

    refused = TODAY.join(desk, pair.folder / "new", check=False)
    assert "older version: update Fractality there" in " ".join(refused.stderr.split())
    refused = pair.old.join(laptop, pair.folder / "old", check=False)
    assert "different versions" in refused.stderr
    assert "older version" in str(laptop.api.get("/v1/pairing"))

    assert desk.stop() == 0
    desk = pair.serve(TODAY, "desk")
    wait_in_step(laptop, desk)
    assert pair.has_both_edits(laptop)
    assert "Update" not in advice(laptop) + advice(desk)


def test_devices_that_meet_at_a_relay(pair):
    """The old relay is named first, and then the old device that it refuses."""
    relay = pair.old.relay(pair.ending, pair.folder / "relay")
    ask(pair.laptop, "POST", "/v1/relays", {"address": relay.invitation})
    wait_until(lambda: len(pair.desk.api.get("/v1/relays")["items"]) == 1)

    laptop = pair.alone(TODAY, "laptop")
    edit_on_laptop(laptop)
    assert_says(laptop, f"Update Fractality on 127.0.0.1:{relay.port}.")

    relay.stop()
    relay.command = TODAY.command
    relay.start()
    ask(laptop, "POST", "/v1/sync", {})
    wait_until(lambda: laptop.api.get("/v1/relays")["items"][0]["safe"])
    assert_says(laptop, UPDATE_DESK)

    desk = pair.alone(pair.old, "desk")
    edit_on_desk(desk)
    wait_until(lambda: "the relay is newer" in advice(desk))
    assert "ten" not in read(desk, "plan")

    for name in "desk", "laptop":
        daemon = pair.alone(TODAY, name)
        wait_until(lambda daemon=daemon: pair.has_both_edits(daemon))
    wait_until(lambda: "Update" not in advice(daemon))


def test_devices_that_meet_in_a_transfer_folder(pair):
    """The old device reads nothing new and says why; what it writes is still read."""
    (stick := pair.folder / "stick").mkdir()
    for each in pair.laptop, pair.desk:
        ask(each, "POST", "/v1/folders", {"path": str(stick)})
        wait_until(lambda e=each: e.api.get("/v1/folders")["items"][0]["complete"])

    laptop = pair.alone(TODAY, "laptop")
    edit_on_laptop(laptop)
    assert_says(laptop, UPDATE_DESK)

    desk = pair.alone(pair.old, "desk")
    edit_on_desk(desk)
    wait_until(lambda: "a device writes a newer format there" in advice(desk))
    assert "ten" not in read(desk, "plan")

    laptop = pair.alone(TODAY, "laptop")
    wait_until(lambda: pair.has_both_edits(laptop))
    assert_says(laptop, UPDATE_DESK)

    desk = pair.alone(TODAY, "desk")
    wait_until(lambda: pair.has_both_edits(desk))
    laptop = pair.alone(TODAY, "laptop")
    wait_until(lambda: laptop.api.space()["state"] == "synced")
