"""Shared spaces, mind maps, erasures, rounds and attachments of releases open whole."""

import time
from contextlib import ExitStack

import pytest

from consensus.opinions.stances import Stance
from tests.compat.fixtures import Recorded, like
from tests.compat.make_features import GUESTS, SCAN, SECRET
from tests.compat.programs import (
    RELEASE_0_6,
    TODAY,
    ask,
    oldest_in_ci,
    read,
    releases_since,
)
from tests.compat.test_erasing import after, erasures
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import peer_port
from tests.support.daemons.spaces import in_space, listed, wait_equal
from tests.support.relay.guests import RoundAt
from tests.support.replicas.remains import in_home
from tests.support.replicas.replicas import scratch_folder


class Features(Recorded):
    """The folder `features` of a release."""

    def __init__(self, commit, scratch):
        super().__init__(commit, "features", scratch)
        self.age_days = int(time.time() - self.said["time"]) // 86_400

    def check_scan(self, api):
        assert api.request("GET", f"/v1/files/{self.said['scan']}").content == SCAN


@pytest.fixture(params=oldest_in_ci(RELEASE_0_6))
def kept(request, tmp_path):
    return Features(request.param, tmp_path)


@pytest.mark.parametrize("source", ["home", "backup"])
def test_a_mind_map_and_an_attachment_are_whole(kept, source, tmp_path, ending):
    """The topics keep their parents and their order."""
    home = kept.copy("desk") if source == "home" else tmp_path / "new"
    if source == "backup":
        backup = kept.folder / "backup"
        TODAY.run(home, "restore", backup, "--key-file", typed=kept.said["words"])

    api = TODAY.serve(ending, home).api

    kept.check(api, "desk")
    kept.check_scan(api)
    then = [{n: x[n] for n in ("key", "label", "parent")} for x in kept.said["map"]]
    assert like(api.get(f"/v1/mind-maps/{kept.said['root']}")["topics"], then) == then


@pytest.mark.parametrize("kept", releases_since(RELEASE_0_6), indirect=True)
def test_a_shared_space_opens_and_goes_on_syncing(kept, ending):
    """Members keep their roles, and the change that only Ben had arrives."""
    desk, ben = (TODAY.serve(ending, kept.copy(name)) for name in ("desk", "ben"))
    space, members = kept.said["space"]["id"], kept.said["space"]["members"]
    hers, his = in_space(desk, space), in_space(ben, space)
    kept.check(hers, "space-desk")
    kept.check(his, "space-ben")
    assert like(listed(desk, space)["members"], members) == members

    hers.request("POST", "/v1/peers", {"address": f"127.0.0.1:{peer_port(ben)}"})

    wait_equal(hers, his)
    kept.check(hers, "space-ben")
    kept.check_scan(his)


def test_the_backup_of_a_shared_space_is_restored(kept, tmp_path, ending):
    """With its attachment, by the words of the space."""
    home, space = tmp_path / "new", kept.said["space"]
    TODAY.init(home)
    backup = kept.folder / "space-backup"
    TODAY.run(home, "space", "restore", backup, "--as", "Ada", typed=space["words"])

    api = in_space(TODAY.serve(ending, home), space["id"])

    kept.check(api, "space-desk")
    kept.check_scan(api)


def test_a_pending_erasure_can_be_taken_back(kept, ending):
    """Its grace period ends when the release said that it would."""
    tablet, then = after(1 - kept.age_days, ending, kept.copy("tablet")), kept.said
    assert like(erasures(tablet)["pending"], then["erasures"]) == then["erasures"]
    assert read(tablet, "pin") is None

    ask(tablet, "POST", "/v1/erasures/pending", {"keep": True})

    assert read(tablet, "pin") == SECRET


def test_a_pending_erasure_is_scrubbed_when_it_is_due(kept, ending):
    """No table and no page of the store keeps the text."""
    home = kept.copy("tablet")
    assert in_home(home, SECRET)

    tablet = after(8, ending, home)

    wait_until(
        lambda: not erasures(tablet)["count"] and erasures(tablet)["is_scrubbed"]
    )
    assert not in_home(home, SECRET)


def test_a_round_with_guests_goes_on(kept):
    """Its link, votes, proposals and codes come back from the relay's backup."""
    then = kept.said["round"]
    with scratch_folder() as folder, ExitStack() as ending:
        relay = TODAY.relay(ending, folder / "relay", "--open-circles")
        relay.stop()
        restored = relay.run("restore", str(kept.copy("relay-backup")), "--replace")
        assert restored.returncode == 0, restored.stderr
        relay.start("--open-circles", f"--port={then['port']}")
        park = RoundAt(then["url"])
        shown = park.ask()[1]
        shown["texts"].sort(key=then["shown"]["texts"].index)  # each guest draws
        assert like(shown, then["shown"]) == then["shown"]
        desk = TODAY.serve(ending, kept.copy("desk"))
        report, proposals = (
            desk.api.get(f"{GUESTS}/{e}") for e in ("report", "proposals")
        )
        assert like(proposals, then["proposals"]) == then["proposals"]
        # 0.6.0 computed the rest of a report by a method that is gone.
        names = then["report"] if "method" in then["report"] else ("turnout",)
        for name in names:
            assert like(report[name], then["report"][name]) == then["report"][name]

        guest = park.guest()
        assert park.use_code(guest, then["codes"][0]) == "used_code"
        assert park.use_code(guest, then["codes"][-1]) == "ok"
        assert park.vote(guest, park.texts()["A pond"], Stance.DISSENT) == "ok"

        assert desk.api.get(f"{GUESTS}/report")["turnout"]["guests"] == 4
