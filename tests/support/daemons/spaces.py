"""Shared spaces on running daemons, founded and joined by the API."""

from dataclasses import dataclass

from tests.support.daemons.daemons import Answer, Api, Daemon, wait_until
from tests.support.daemons.device_groups import peer_port


@dataclass(frozen=True, slots=True)
class SpaceApi(Api):
    """Names one space in each request."""

    whole: Api
    space_id: str

    def connect(self):
        return self.whole.connect()

    def exchange(
        self, connection, method, target, content=None, headers=None
    ) -> Answer:
        named = f"{target}{'&' if '?' in target else '?'}space={self.space_id}"
        return Api.exchange(self, connection, method, named, content, headers)


def in_space(daemon: Daemon, space: str) -> Api:
    """Return the API of one space; it holds until the daemon stops."""
    return SpaceApi(daemon.api.port, daemon.api.token, daemon.api, space)


def new_space(daemon: Daemon, name: str = "family", member: str = "Ada") -> str:
    """Found a space; return its id."""
    answer = daemon.api.request("POST", "/v1/spaces", {"name": name, "member": member})
    assert answer.status == 201, answer
    return answer.document["space"]["id"]


def invite(inviter: Daemon, space: str, member: str, role: str | None = None) -> dict:
    """Open an invitation; return what a joiner sends to get the offer."""
    wish = {"member": member, "role": role}
    answer = inviter.api.request("POST", f"/v1/spaces/{space}/invitations", wish)
    assert answer.status == 201, answer
    address = f"127.0.0.1:{peer_port(inviter)}"
    return {"code": answer.document["code"], "endpoint": address}


def join_space(
    inviter: Daemon, space: str, joiner: Daemon, member: str, role: str | None = None
) -> Api:
    """Let a daemon join as a member, or as a member's further device."""
    code = invite(inviter, space, member, role)
    offer = joiner.api.request("POST", "/v1/spaces/joining", code)
    assert offer.status == 200, offer
    joined = joiner.api.request("POST", "/v1/spaces/joining/accept", {})
    assert joined.status == 201, joined
    return in_space(joiner, space)


def listed(daemon: Daemon, space: str) -> dict:
    """Return what a daemon lists of a space."""
    (found,) = (x for x in daemon.api.get("/v1/spaces")["items"] if x["id"] == space)
    return found


def wait_equal(*apis: Api) -> None:
    """Return when all show the same graph, and each is in sync with the others."""

    def are_equal() -> bool:
        spaces = [each.space() for each in apis]
        return len({each["digest"] for each in spaces}) == 1 and all(
            sum(x["safe"] and x["digest_equal"] for x in each["devices"])
            >= len(apis) - 1
            for each in spaces
        )

    wait_until(are_equal)
