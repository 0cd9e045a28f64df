"""A circle with the preset `granite`, beside devices and a relay of 0.9.0."""

from tests.compat.programs import RELEASE_0_9, TODAY, ask, released
from tests.support.daemons.daemons import wait_until
from tests.support.replicas.replicas import scratch_folder

CIRCLE = {"name": "mill", "preset": "granite"}


def test_0_9_0_is_told_to_update_and_syncs_everything_else(ending):
    """The founder's own older device gets the circle with its upgrade."""
    folder, release = ending.enter_context(scratch_folder()), released(RELEASE_0_9)
    relay = release.relay(ending, folder / "relay", "--open-circles")
    TODAY.init(folder / "ada")
    ada = TODAY.serve(ending, folder / "ada")
    release.join(ada, folder / "old")
    release.init(folder / "ben")
    old, ben = (release.serve(ending, folder / name) for name in ("old", "ben"))

    opened = ada.api.request(
        "POST", "/v1/circles", CIRCLE | {"open_at": relay.invitation}
    )
    circle = ask(ada, "POST", "/v1/circles", CIRCLE)["id"]
    ticket = ask(ada, "POST", f"/v1/circles/{circle}/invites", {})["ticket"]
    joined = ben.api.request("POST", "/v1/circles/join", {"ticket": ticket})
    ask(ada, "POST", "/v1/circles", {"name": "weir", "preset": "strict"})
    ada.api.put_node("later", "later")

    assert "must run 0.10.0" in opened.document["detail"]
    assert "update Fractality" in joined.document["detail"]
    wait_until(lambda: old.api.request("GET", "/v1/nodes/later").status == 200)
    wait_until(
        lambda: [e["name"] for e in old.api.get("/v1/circles")["items"]] == ["weir"]
    )
    old.stop()
    upgraded = TODAY.serve(ending, folder / "old")
    wait_until(lambda: len(upgraded.api.get("/v1/circles")["items"]) == 2)
