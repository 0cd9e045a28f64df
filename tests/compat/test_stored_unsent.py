"""Changes that a release left unsent arrive: from a home, a relay and a folder."""

import shutil
import time

import pytest

from tests.compat.fixtures import like
from tests.compat.make_sharing import fixed_place
from tests.compat.make_unsent import (
    AT_HOME,
    AT_RELAY,
    BOILING,
    FILES,
    IN_FOLDER,
    ON_TABLET,
    PLAN,
    PORT,
    REPLIES,
    SCAN_HISTORY,
    SCANS,
    describe_member,
    replies,
    reply,
)
from tests.compat.make_vault import CIRCLE
from tests.compat.programs import RELEASE_0_10, TODAY, ask, oldest_in_ci
from tests.compat.test_erasing import after
from tests.compat.test_stored_sharing import Sharing, on_disk
from tests.compat.test_stored_vaults import connect
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import restore
from tests.support.daemons.households import files_of, run, save, vault
from tests.support.daemons.spaces import in_space

SYNCED = FILES | {"Boiling.md": BOILING(100), "scan.png": SCANS[-1]}
FLIGHT = SYNCED.pop("Flight.md")
ON_DESK = SYNCED | {"family/Flight.md": FLIGHT} | AT_RELAY | IN_FOLDER | AT_HOME


class Unsent(Sharing):
    """Its daemons run on the day of the fixture: versions and moves last a week."""

    def serve(self, ending, name):
        return self.start(ending, self.put_back(name)[0])

    def start(self, ending, home):
        return after(-(int(time.time() - self.said["time"]) // 86_400), ending, home)

    def relay(self, ending):
        """Start today's relay with the release's data, at its port."""
        self.scratch.chmod(0o755)
        relay = TODAY.relay(ending, self.scratch / "relay")
        relay.stop()
        restored = relay.run("restore", str(self.copy("relay-backup")), "--replace")
        assert restored.returncode == 0, restored.stderr
        relay.start(f"--port={PORT}")

    def check_circle(self, daemon):
        then = self.said[daemon.home.name]
        for name, now in describe_member(daemon).items():
            assert like(now, then[name]) == then[name]


@pytest.fixture(params=oldest_in_ci(RELEASE_0_10))
def kept(request, ending):
    return Unsent(request.param, ending.enter_context(fixed_place()), "unsent")


def wait_files(daemon, files):
    wait_until(lambda: files_of(daemon).items() >= files.items())


def test_changes_in_two_homes_meet(kept, ending):
    """The upgrade touches no file. The edits merge, and a rename follows the move."""
    for name in ("tablet", "desk"):  # one at a time, so that they do not sync
        home, root = kept.put_back(name)
        before, daemon = on_disk(root), kept.start(ending, home)
        kept.check(daemon.api, name)
        kept.check(in_space(daemon, kept.space), f"space-{name}")
        assert daemon.stop() == 0
        assert on_disk(root) == before

    desk, tablet = (kept.start(ending, kept.scratch / e) for e in ("desk", "tablet"))
    for api in (desk.api, in_space(desk, kept.space)):
        connect(api, tablet)

    merged = ON_DESK | {"Plan.md": PLAN("two beds", "August")}
    merged["family/Journey.md"] = merged.pop("family/Flight.md")
    wait_until(lambda: files_of(desk) == files_of(tablet) == merged)
    assert desk.api.get("/v1/conflicts")["items"] == []


def test_what_waits_at_a_relay_arrives(kept, ending):
    """A note for the tablet, and a reply for the desk. Their authors are off."""
    kept.relay(ending)

    tablet = kept.serve(ending, "tablet")
    wait_files(tablet, AT_RELAY | ON_TABLET)
    tablet.stop()
    desk = kept.serve(ending, "desk")

    wait_until(lambda: {each["text"] for each in replies(desk)} == {*REPLIES})
    wait_files(desk, {"Plan.md": PLAN("two beds", "August")})


def test_what_waits_in_a_transfer_folder_arrives(kept, ending):
    """Notes of both spaces, while their author is off. An attachment follows later."""
    kept.copy("drop")
    notes = {name: text for name, text in IN_FOLDER.items() if name.endswith(".md")}

    tablet = kept.serve(ending, "tablet")

    wait_files(tablet, notes | AT_RELAY | ON_TABLET | {"family/Flight.md": FLIGHT})
    wait_until((kept.scratch / "drop" / "files").exists)
    assert tablet.stop() == 0
    desk = kept.serve(ending, "desk")
    wait_files(desk, {"Plan.md": PLAN("two beds", "August")})
    wait_until(lambda: len([*(kept.scratch / "drop" / "files").iterdir()]) > 1)
    assert desk.stop() == 0
    wait_files(kept.start(ending, tablet.home), IN_FOLDER)


def test_each_version_of_an_attachment_can_be_restored(kept, ending):
    """The history is as the release showed it. A change gives the version before it."""
    desk = kept.serve(ending, "desk")
    changes = desk.api.get(SCAN_HISTORY)["items"]
    assert like(changes, kept.said["scans"]) == kept.said["scans"]

    for change, content in zip(changes[:-1], SCANS[-2::-1], strict=True):
        ask(desk, "POST", f"{SCAN_HISTORY}/{change['id']}/restore")
        wait_files(desk, {"scan.png": content})


def test_a_backup_has_the_unsent_changes_and_takes_up_its_vault(kept, ending):
    """The vault is a copy, so a missing file comes back. A new one is read."""
    _, root = kept.put_back("desk")
    shutil.rmtree(home := kept.scratch / "desk")
    restore(home, kept.folder / "backup", kept.said["words"])
    (root / "Relay.md").unlink()
    desk = kept.start(ending, home)
    kept.check(desk.api, "desk")
    kept.check(in_space(desk, kept.space), "space-desk")
    kept.check_circle(desk)
    save(desk, later := {"Later.md": "It came after the backup.\n"})

    run(desk, "folder", "resume", vault(desk))

    wait_until(lambda: files_of(desk) == ON_DESK | later)
    assert desk.api.get("/v1/conflicts")["items"] == []


def test_a_granite_circle_goes_on(kept, ending):
    """It has its replies and marks, and the former id of an updated post finds it."""
    ben = kept.start(ending, kept.copy("ben"))
    kept.check_circle(ben)
    post = ben.api.get(f"{CIRCLE}/posts/{kept.said['former_post']}")
    assert (post["title"], post["updated"]) == ("Boiling", True)
    assert post["id"] != kept.said["former_post"]
    ben.stop()
    desk = kept.serve(ending, "desk")
    kept.check_circle(desk)
    kept.relay(ending)
    ben = kept.start(ending, ben.home)

    reply(desk, "You are welcome.")

    wait_until(lambda: len(replies(desk)) == len(replies(ben)) == len(REPLIES) + 1)
