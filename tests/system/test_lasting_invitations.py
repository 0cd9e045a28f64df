"""An invitation to a shared space lasts for days, works once, and can be revoked."""

import pytest

from tests.support.daemons.daemons import Daemon, make_home, serving
from tests.support.daemons.device_groups import peer_port, start
from tests.support.daemons.spaces import invite, join_space, listed, new_space
from tests.support.replicas.replicas import scratch_folder


@pytest.fixture(scope="module")
def people():
    with scratch_folder() as folder:
        daemons = []
        try:
            for name in ("ada", "ben", "cem"):
                make_home(folder / name)
                daemons.append(start(Daemon(folder / name)))
            yield daemons
        finally:
            for each in daemons:
                each.stop()


def lasting(inviter, space, member):
    wish = {"member": member, "days": 7}
    opened = inviter.api.request("POST", f"/v1/spaces/{space}/invitations", wish)
    return opened.document["invitation"]


def ask(joiner, inviter, text):
    """Ask for the offer; the inviter's port changes with each start."""
    wish = {"code": f"Hi! {text} Bye", "endpoint": f"127.0.0.1:{peer_port(inviter)}"}
    return joiner.api.request("POST", "/v1/spaces/joining", wish)


def test_it_outlasts_a_restart_and_works_once(people):
    """It says what it is for."""
    ada, ben, cem = people
    space = new_space(ada, "restart")
    text = lasting(ada, space, "Ben")
    said = ben.api.request("POST", "/v1/invitations/read", {"code": text}).document
    ada.stop()
    start(ada)
    assert [each["member"] for each in listed(ada, space)["invitations"]] == ["Ben"]

    assert ask(ben, ada, text).document["member"] == "Ben"
    assert ben.api.request("POST", "/v1/spaces/joining/accept", {}).status == 201

    assert (said["kind"], said["name"], said["can_wait"]) == ("space", "restart", True)
    assert ask(cem, ada, text).status == 409
    assert listed(ada, space)["invitations"] == []


def test_a_revoked_one_admits_nobody_and_costs_no_try(people):
    """The short code of another person still has all its tries."""
    ada, ben, _ = people
    space = new_space(ada, "revoked")
    text = lasting(ada, space, "Ben")
    assert (
        ada.api.request("DELETE", f"/v1/spaces/{space}/invitations/Ben").status == 204
    )
    invite(ada, space, "Cem")

    assert ask(ben, ada, text).status == 404
    assert ada.api.get(f"/v1/pairing?space={space}")["tries_left"] == 5


def test_a_removed_member_cannot_return_by_one(people):
    """It was for a further device of theirs."""
    ada, ben, cem = people
    space = new_space(ada, "removed")
    join_space(ada, space, ben, "Ben")
    text = lasting(ada, space, "Ben")

    assert ada.api.request("DELETE", f"/v1/spaces/{space}/members/Ben").status == 200

    assert ask(cem, ada, text).status == 404
    assert [each["name"] for each in listed(ada, space)["members"]] == ["Ada"]


def test_its_server_replaces_a_default_that_nobody_agreed_to(tmp_path):
    """A server that the person has chosen stays."""
    first, second = "http://127.0.0.1:1", "http://127.0.0.1:2"

    def agree(url):
        wish = {"enabled": True, "invited_at": [url]}
        answer = daemon.api.request("PATCH", "/v1/internet", wish).document
        return [each["url"] for each in answer["ntfy_servers"]]

    with serving(tmp_path / "home") as daemon:
        assert agree(first) == [first]
        assert agree(second) == [first, second]
