"""Replies in a circle with a member and a relay of 0.9.0."""

from tests.compat.programs import RELEASE_0_9, TODAY, WITH_MODEL, ask, released
from tests.compat.test_excerpts import BOXED, are_in_sync
from tests.support.daemons.circle import Circle
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import start
from tests.support.daemons.posting import post_notes
from tests.support.replicas.remains import in_home
from tests.support.replicas.replicas import scratch_folder

ADA, BEN, OLD = range(3)


def test_replies_pass_by_0_9_0_and_arrive_with_its_upgrade(ending):
    """They go through its relay, which drops a withdrawn one. The replier is warned."""
    folder, release = ending.enter_context(scratch_folder()), released(RELEASE_0_9)
    relay, members = release.relay(ending, folder / "relay", "--open-circles"), []
    for name, program in ("ada", TODAY), ("ben", TODAY), ("old", release):
        program.init(folder / name)
        members.append(program.serve(ending, folder / name, **WITH_MODEL))
    ada, ben, old = members
    ask(ada, "POST", "/v1/relays", {"address": relay.invitation})
    wishes = {"name": "mill", "open_at": relay.invitation}
    circle = Circle(ask(ada, "POST", "/v1/circles", wishes)["id"], members)
    invite = ask(ada, "POST", f"{circle.route}/invites", {"uses": 2, "admin": True})
    for each in (ben, old):
        joining = {"ticket": invite["ticket"], "accepts_reader": True}
        assert ask(each, "POST", "/v1/circles/join", joining)["is_admin"]
    post_notes(circle, OLD, {"Mill": "It grinds."})
    post_notes(circle, BEN, {"Weir": "It holds."})
    wait_until(lambda: circle.get(ADA, "posts")["total"] == 2)
    keys = {e["title"]: e["key"] for e in circle.get(ADA, "posts")["items"]}
    wait_until(lambda: circle.get(ADA, f"posts/{keys['Weir']}")["author_gets_replies"])
    ben.stop()

    route = f"{circle.route}/posts/{keys['Mill']}/replies"
    replies = [ask(ada, "POST", route, {"text": "xreplyx " * 250}) for _ in range(2)]

    assert not replies[0]["author_gets_replies"]
    wait_until(lambda: relay.sql(BOXED) == 2)
    ada.api.request("DELETE", f"{circle.route}/replies/{replies[0]['key']}")
    wait_until(lambda: relay.sql(BOXED) == 1)
    ada.stop()
    start(ben)
    wait_until(lambda: circle.get(BEN, "replies")["total"] == 1)
    start(ada)
    wait_until(lambda: are_in_sync(circle, 3))
    assert not in_home(old.home, "xreplyx")
    old.stop()
    members[OLD] = TODAY.serve(ending, folder / "old", **WITH_MODEL)
    wait_until(lambda: circle.get(OLD)["new_replies"] == 1)
    wait_until(lambda: circle.get(ADA, "replies")["items"][0]["author_gets_replies"])
