"""Whole notes in a circle with a relay of 0.8.0, and an author's device of 0.8.0."""

from tests.compat.programs import RELEASE_0_8, TODAY, WITH_MODEL, ask, read, released
from tests.compat.test_excerpts import BOXED, are_in_sync
from tests.support.daemons.circle import Circle
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import start
from tests.support.daemons.posting import post_notes
from tests.support.replicas.remains import in_home
from tests.support.replicas.replicas import scratch_folder

OLD, BEN, NEW = range(3)
"""Ada's device of 0.8.0, another member, and Ada's device of today."""
NOTES = {
    title: f"The {title} is very old. %% hiddenmarker %%\n\n```\n{code * 1400}\n```\n"
    for title, code in {
        "Mill": "xmillcode ",
        "Weir": "xweircode ",
        "Pond": "xpondcode ",
    }.items()
}


def founded(ending, folder, relay):
    """Return an open circle that Ada has founded on 0.8.0."""
    release = released(RELEASE_0_8)
    release.init(folder / "old")
    old = release.serve(ending, folder / "old", **WITH_MODEL)
    TODAY.init(folder / "ben")
    TODAY.join(old, folder / "new")
    ben, new = (TODAY.serve(ending, folder / x, **WITH_MODEL) for x in ("ben", "new"))
    ask(old, "POST", "/v1/relays", {"address": relay.invitation})
    wishes = {"name": "mill", "open_at": relay.invitation}
    circle = Circle(ask(old, "POST", "/v1/circles", wishes)["id"], [old, ben, new])
    ticket = ask(old, "POST", f"{circle.route}/invites", {})["ticket"]
    ask(ben, "POST", "/v1/circles/join", {"ticket": ticket, "accepts_reader": True})
    wait_until(lambda: are_in_sync(circle, 3))
    return circle


def whole_notes(circle, number):
    return {e["title"] for e in circle.get(number, "posts")["items"] if e["whole"]}


def check_whole_notes_pass_by_the_mailbox(circle, relay):
    """Ben gets them while no other newer device runs; 0.8.0 gets the excerpts."""
    old, ben, new = circle.members
    ben.stop()
    post_notes(circle, NEW, NOTES, whole=True)
    wait_until(lambda: relay.sql(BOXED) == 3)
    wait_until(lambda: all(read(old, key) == text for key, text in NOTES.items()))
    new.stop()
    start(ben)
    wait_until(lambda: whole_notes(circle, BEN) == {*NOTES})
    post_notes(
        circle, BEN, {"Barn": "It is full of hay.\n\n```\nxbarncode\n```"}, whole=True
    )
    wait_until(lambda: in_home(old.home, "full of hay") and are_in_sync(circle, 2))
    assert not in_home(old.home, "xbarncode")
    assert not in_home(ben.home, "hiddenmarker")


def check_0_8_0_withdraws_whole_notes(circle, relay):
    """It withdraws one post and updates the excerpt of another."""
    old, ben, new = circle.members
    ben.stop()
    ask(old, "DELETE", f"{circle.route}/contributions/Weir")
    post_notes(circle, OLD, {"Pond": "The pond has dried up since."})
    start(ben)
    start(new)
    wait_until(lambda: relay.sql(BOXED) == 1 and are_in_sync(circle, 3))
    for number in (BEN, NEW):
        wait_until(lambda n=number: whole_notes(circle, n) == {"Mill", "Barn"})
    circle.wait_for_one_result()
    ben.stop()  # free space is cleared once a minute, and after a start
    start(ben)
    wait_until(lambda: not in_home(ben.home, "xweircode", "xpondcode"))
    assert in_home(ben.home, "xmillcode")


def test_a_device_and_a_relay_of_0_8_0_stay_in_sync(ending):
    """No stale whole note stays. An upgrade brings the others, and nothing is new."""
    folder = ending.enter_context(scratch_folder())
    relay = released(RELEASE_0_8).relay(ending, folder / "relay", "--open-circles")
    circle = founded(ending, folder, relay)
    old, ben, new = circle.members
    check_whole_notes_pass_by_the_mailbox(circle, relay)
    check_0_8_0_withdraws_whole_notes(circle, relay)

    old.stop()
    circle.members[OLD] = TODAY.serve(ending, old.home, **WITH_MODEL)
    wait_until(lambda: whole_notes(circle, OLD) == {"Mill", "Barn"})
    first = circle.get(OLD, "posts")["items"][0]
    assert (first["title"], first["new"], first["arrived"]) == ("Barn", False, None)
    assert "Traceback" not in relay.log + old.log + ben.log + new.log
