"""A founder moderates a circle with members, or a relay, of 0.5.0."""

from tests.compat.programs import RELEASE_0_5, TODAY, WITH_MODEL, ask, released
from tests.support.daemons.circle import Circle
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import start
from tests.support.replicas.replicas import scratch_folder

BOXED = "SELECT count(*) FROM relay.box_item"


def founded(ending, folder, relay):
    """Return an open circle in which Ben has 0.5.0."""
    old = released(RELEASE_0_5)
    members = []
    for name, program in (("ada", TODAY), ("ben", old), ("cleo", TODAY)):
        program.init(folder / name)
        members.append(program.serve(ending, folder / name, **WITH_MODEL))
    ada, ben, cleo = members
    ask(ada, "POST", "/v1/relays", {"address": relay.invitation})
    wishes = {"name": "mill", "open_at": relay.invitation, "question": "What now?"}
    circle = Circle(ask(ada, "POST", "/v1/circles", wishes)["id"], members)
    ticket = ask(ada, "POST", f"{circle.route}/invites", {"uses": 2})["ticket"]
    for each in (ben, cleo):
        ask(
            each, "POST", "/v1/circles/join", {"ticket": ticket, "accepts_reader": True}
        )
    return circle


def check_guests_are_refused(ada, ben, relay):
    """Ben's device refuses the ticket of a circle with guests, and stores nothing."""
    old = released(RELEASE_0_5)
    guests = {"name": "hall", "open_at": relay.invitation, "guests": True}
    ask(ada, "POST", "/v1/circles", guests)
    ticket = ask(ada, "POST", "/v1/circles/hall/invites", {})["ticket"]
    refused = old.run(ben.home, "circle", "join", ticket, "--accept-open", check=False)
    assert (refused.returncode, "ticket" in refused.stderr) == (2, True)
    assert len(ben.api.get("/v1/circles")["items"]) == 1


def test_a_member_of_0_5_0_stays_in_sync(ending):
    """Directly and through a mailbox, without an alarm or a contradicting anchor.

    It still shows a hidden text, and cannot join a circle with guests.
    """
    folder = ending.enter_context(scratch_folder())
    relay = TODAY.relay(ending, folder / "relay", "--open-circles")
    circle = founded(ending, folder, relay)
    ada, ben, cleo = members = circle.members
    for number, word in enumerate(("should", "could", "must")):
        text = f"The old mill {word} become a place for all"
        told = circle.publish(number, "mill", text)["contribution"]
    wait_until(lambda: all(circle.get(n, "consensus")["items"] for n in range(3)))

    def hide(*, is_hidden):
        wish = {"contribution": told["id"], "hidden": is_hidden}
        ask(ada, "POST", f"{circle.route}/hidden", wish)

    def is_in_sync(number, links):
        found = circle.get(number)
        return (found["in_step"], found["cause"], found["links"]) == (True, None, links)

    hide(is_hidden=True)
    wait_until(lambda: not circle.get(2, "consensus")["items"])
    assert circle.get(1, "consensus")["items"]
    # With 0.5.0, a member can anchor only after the relay has heard of them.
    wait_until(lambda: circle.get(1)["reader"]["has_everything"])
    for each in (ben, ada, cleo, ben):
        assert not ask(each, "POST", f"{circle.route}/anchors", {})["differing"]
    # A pause is told at once, with the result. An alarm would come first in `cause`.
    for each in (ada, cleo):
        ask(each, "POST", "/v1/sync", {"paused": True})
    wait_until(lambda: circle.get(1)["cause"])
    assert circle.get(1)["cause"] == "all linked devices are paused"
    for each in (ada, cleo):
        ask(each, "POST", "/v1/sync", {"paused": False})
    other = circle.get(0, "contributions")["items"][0]["id"]
    for each in members:
        ask(
            each,
            "POST",
            f"{circle.route}/votes",
            {"contribution": other, "vote": "pass"},
        )
    wait_until(lambda: all(circle.get(n)["counts"]["votes"] == 3 for n in range(3)))
    wait_until(lambda: all(is_in_sync(number, 2) for number in range(3)))

    check_guests_are_refused(ada, ben, relay)

    ben.stop()
    cleo.stop()
    hide(is_hidden=False)
    circle.publish(0, "weir", "The weir needs a fish ladder")
    wait_until(lambda: is_in_sync(0, 0))
    ada.stop()
    boxed = relay.sql(BOXED)
    for number in (1, 2):
        start(members[number])
        wait_until(lambda n=number: len(circle.texts(n)) == 4 and is_in_sync(n, 0))
        assert relay.sql(BOXED) >= boxed
        members[number].stop()
    assert "Traceback" not in relay.log + ada.log + ben.log + cleo.log


def test_a_relay_of_0_5_0_is_named_as_too_old(ending):
    """It still gets texts, and refuses a circle with guests."""
    folder = ending.enter_context(scratch_folder())
    relay = released(RELEASE_0_5).relay(ending, folder / "relay", "--open-circles")
    TODAY.init(folder / "ada")
    ada = TODAY.serve(ending, folder / "ada", **WITH_MODEL)
    founding = "circle", "found", "mill", "--open-at", relay.invitation

    refused = TODAY.run(ada.home, *founding, "--guests", check=False)
    assert "too old for guests" in refused.stderr
    TODAY.run(ada.home, *founding, "--question", "What now?")
    Circle("mill", [ada]).publish(0, "mill", "The mill stands still")

    wait_until(lambda: relay.sql("SELECT count(*) FROM open_circles.contribution"))
    wait_until(lambda: ada.api.get("/v1/circles/mill")["reader"]["cause"])
    assert "too old to hide posts" in TODAY.run(ada.home, "circle", "show").stdout
    assert "Traceback" not in relay.log + ada.log
