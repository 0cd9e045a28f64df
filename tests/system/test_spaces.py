"""Shared spaces between real daemons: joining, removing, leaving, and faults."""

import asyncio
import os
from collections.abc import Iterator
from contextlib import ExitStack, closing, suppress
from pathlib import Path

import pytest

from tests.compat.programs import WITH_MODEL
from tests.support.daemons.daemons import Daemon, environment, make_home, wait_until
from tests.support.daemons.device_groups import peer_port, start, tell_equal
from tests.support.daemons.spaces import (
    in_space,
    invite,
    join_space,
    listed,
    new_space,
    wait_equal,
)
from transport.addresses import parse_address
from transport.dialing.endpoint import BURST, PostError, post

JOINING = "/v1/spaces/joining"


@pytest.fixture(scope="module")
def people(folder: Path) -> Iterator[list[Daemon]]:
    with ExitStack() as ending:
        daemons = [Daemon(folder / name) for name in ("ada", "ben", "cleo")]
        for each in daemons:
            make_home(each.home)
            start(each)
            ending.callback(lambda each=each: each.process and each.kill())
        yield daemons


def code_of(answer) -> tuple[int, str]:
    return answer.status, answer.document["code"]


def test_two_people_write_together(people: list[Daemon]) -> None:
    """The joiner sees the offer first. Offline edits merge, also after a restart."""
    ada, ben, _ = people
    space = new_space(ada)
    in_space(ada, space).put_node("mill", "From Ada")
    ben.api.put_node("mill", "Ben's own")

    offer = ben.api.request("POST", JOINING, invite(ada, space, "Ben")).document
    assert offer == {
        "name": "family",
        "role": "writer",
        "member": "Ben",
        "inviter": "Ada",
    }
    assert len(listed(ada, space)["members"]) == 1
    joined = ben.api.request("POST", f"{JOINING}/accept", {"device": "desk"}).document
    assert (joined["id"], joined["me"], joined["role"]) == (space, "Ben", "writer")
    wait_equal(in_space(ada, space), in_space(ben, space))

    ada.stop()
    in_space(ben, space).put_node("weir", "From Ben")
    ben.stop()
    in_space(start(ada), space).put_node("pond")
    wait_equal(in_space(ada, space), in_space(start(ben), space))
    assert in_space(ada, space).space()["nodes"] == 3
    assert in_space(ben, space).get("/v1/nodes/mill")["label"] == "From Ada"
    assert ben.api.get("/v1/nodes/mill")["label"] == "Ben's own"
    assert (ada.api.space()["nodes"], ada.api.space()["devices"]) == (0, [])


def test_a_code_of_the_other_kind_joins_nothing(people: list[Daemon]) -> None:
    """An invitation never opens a personal space, and never replaces a home."""
    ada, _, cleo = people
    space, before = new_space(ada), cleo.api.get("/v1/spaces")

    as_device = cleo.api.request("POST", "/v1/pairing/join", invite(ada, space, "Cleo"))
    code = ada.api.request("POST", "/v1/pairing", {}).document["code"]
    personal = {"code": code, "endpoint": f"127.0.0.1:{peer_port(ada)}"}
    as_member = cleo.api.request("POST", JOINING, personal)
    own = f"/v1/spaces/{ada.api.space()['id']}/invitations"

    assert code_of(as_device) == (409, "pairing.shared_code")
    assert code_of(as_member) == (409, "space.personal_code")
    assert ada.api.request("POST", own, {"member": "Cleo"}).status == 409
    assert in_space(ada, space).get("/v1/pairing")["state"] == "ended"
    assert cleo.api.get("/v1/spaces") == before
    assert ada.api.space()["devices"] == in_space(ada, space).space()["devices"] == []


def test_a_declined_offer_adds_nobody(people: list[Daemon]) -> None:
    """It cannot be accepted afterwards, and leaves no file."""
    ada, _, cleo = people
    space = new_space(ada)
    assert cleo.api.request("POST", JOINING, invite(ada, space, "Cleo")).status == 200

    assert cleo.api.request("POST", f"{JOINING}/decline").status == 204

    late = cleo.api.request("POST", f"{JOINING}/accept", {})
    assert code_of(late) == (409, "space.no_offer")
    assert len(listed(ada, space)["members"]) == 1
    assert [*(cleo.home / "spaces").glob("unfinished*")] == []


def test_a_member_is_removed_with_all_devices(people: list[Daemon]) -> None:
    """Only by an admin, and also if a device has taken another member's name."""
    ada, ben, other = people
    space = new_space(ada)
    first = join_space(ada, space, ben, "Ben")
    second = join_space(ada, space, other, "ben")
    wait_equal(in_space(ada, space), first, second)
    own = second.get("/v1/status")["device"]["id"]
    renamed = second.request("PATCH", f"/v1/devices/{own}", {"name": "Ada, desk"})
    assert renamed.document["name"] == "Ben, Ada, desk"
    people_path = f"/v1/spaces/{space}"
    as_reader = {"member": "Ben", "role": "reader"}
    for daemon, method, path, body, refusal in (
        (ben, "DELETE", "/members/Ada", None, (403, "space.not_admin")),
        (ben, "POST", "/invitations", {"member": "Eve"}, (403, "space.not_admin")),
        (ada, "POST", "/invitations", as_reader, (409, "space.other_role")),
        (ada, "DELETE", "/members/Ada", None, (409, "space.remove_self")),
        (ada, "DELETE", "", None, (409, "space.leave_last_admin")),
    ):
        assert code_of(daemon.api.request(method, people_path + path, body)) == refusal

    invite(ada, space, "Ben")
    left = ada.api.request("DELETE", f"{people_path}/members/Ben").document
    assert in_space(ada, space).get("/v1/pairing")["state"] == "ended"
    in_space(ada, space).put_node("later")

    assert [each["name"] for each in left["members"]] == ["Ada"]
    for daemon in (ben, other):
        wait_until(lambda d=daemon: listed(d, space)["role"] == "removed")
        assert in_space(daemon, space).request("GET", "/v1/nodes/later").status == 404
    wait_equal(in_space(ada, space), join_space(ada, space, ben, "Ben", "reader"))
    again = ben.api.request("POST", JOINING, invite(ada, space, "Ben"))
    assert code_of(again) == (409, "space.already_here")


def test_leaving_loses_nothing_unasked(people: list[Daemon]) -> None:
    """It ends the streams of that space, and leaves no file."""
    ada = people[0]
    space = new_space(ada)
    api, path = in_space(ada, space), f"/v1/spaces/{space}"
    api.put_node("only-here")
    assert code_of(ada.api.request("DELETE", path)) == (409, "space.leave_unsynced")

    with closing(ada.api.connect()) as connection:
        headers = {"Authorization": f"Bearer {api.token}"}
        connection.request("GET", f"/v1/events?space={space}", headers=headers)
        stream = connection.getresponse()
        assert ada.api.request("DELETE", path, query={"force": "true"}).status == 204
        assert b"listening" in stream.fp.read()

    assert api.request("GET", "/v1/status").status == 404
    assert not [x for x in (ada.home / "spaces").rglob("*") if space in str(x)]
    assert "Traceback" not in ada.log


def test_a_removed_member_keeps_what_was_never_sent(people: list[Daemon]) -> None:
    """It can be exported, until the member leaves by force."""
    ada, ben = people[:2]
    space = new_space(ada)
    api, path = join_space(ada, space, ben, "Ben"), f"/v1/spaces/{space}"
    wait_equal(in_space(ada, space), api)
    api.request("POST", "/v1/sync", {"paused": True})
    api.put_node("essay")
    ada.api.request("DELETE", f"{path}/members/Ben")
    api.request("POST", "/v1/sync", {"paused": False})
    wait_until(lambda: listed(ben, space)["role"] == "removed")

    assert code_of(ben.api.request("DELETE", path)) == (409, "space.leave_unsent")
    assert b"essay" in api.export()
    assert ben.api.request("DELETE", path, query={"force": "true"}).status == 204


def test_leaving_loses_no_attachment(people: list[Daemon], tmp_path: Path) -> None:
    """The other device has all nodes, but fetches no file until it is opened."""
    ada, other = people[0], Daemon(tmp_path / "other")
    make_home(other.home)
    with (other.home / "config.toml").open("a") as settings:
        settings.write("\nfiles_mb = 0\n")
    space = new_space(ada)
    api = in_space(ada, space)
    api.put_node("roof")
    start(other)
    try:
        theirs = join_space(ada, space, other, "Ben", "admin")
        api.request("POST", "/v1/nodes/roof/files?name=a.txt", content=b"tiles")
        wait_until(lambda: tell_equal([api.space(), theirs.space()]))
        refused = ada.api.request("DELETE", f"/v1/spaces/{space}")
    finally:
        other.stop()
    assert code_of(refused) == (409, "space.leave_files")


@pytest.mark.parametrize("damage", ["noise", "missing"])
def test_a_damaged_space_closes_alone(people: list[Daemon], damage: str) -> None:
    """It says why, gets no empty store, and is left only by force."""
    cleo = people[2]
    broken, whole = new_space(cleo, "broken"), new_space(cleo, "whole")
    cleo.stop()
    store = cleo.home / "spaces" / broken / "store.db"
    if damage == "noise":
        store.write_bytes(os.urandom(store.stat().st_size))
    else:
        store.unlink()
    start(cleo)

    refused = in_space(cleo, broken).put_node("mill")
    assert code_of(refused) == (503, "space.closed")
    assert listed(cleo, broken)["closed"] in refused.document["detail"]
    assert listed(cleo, broken)["messages"]["closed"]["code"] == "space.damaged"
    assert store.exists() == (damage == "noise")
    assert in_space(cleo, whole).put_node("mill").status == 201
    assert cleo.api.put_node(f"after-{damage}").status == 201
    path = f"/v1/spaces/{broken}"
    assert cleo.api.request("DELETE", path).status == 503
    assert cleo.api.request("DELETE", path, query={"force": "true"}).status == 204


def test_all_spaces_use_one_model_process(folder: Path) -> None:
    """It outlives a space that is left."""
    make_home(folder / "dora")
    dora = start(Daemon(folder / "dora", variables=environment(**WITH_MODEL)))

    def finds(api, text: str) -> bool:
        answer = api.request("GET", "/v1/search", query={"q": text, "mode": "vector"})
        return answer.status == 200 and len(answer.document["items"]) == 1

    def models() -> list[str]:
        tasks = Path(f"/proc/{dora.pid}/task").glob("*/children")
        return [child for each in tasks for child in each.read_text().split()]

    try:
        spaces = [new_space(dora), new_space(dora)]
        for api in (dora.api, *(in_space(dora, each) for each in spaces)):
            api.put_node("mill", "The old water mill grinds flour")
            wait_until(lambda api=api: finds(api, "a watermill for grain"))
        (model,) = models()
        dora.api.request("DELETE", f"/v1/spaces/{spaces[0]}", query={"force": "true"})
        assert finds(in_space(dora, spaces[1]), "milling flour by water")
        assert models() == [model]
    finally:
        dora.kill()


def test_an_inviter_over_its_rate_limit_is_asked_again(people: list[Daemon]) -> None:
    """The calls of other spaces from the same address count against that limit."""
    ada, ben = people[:2]
    code = invite(ada, new_space(ada), "Ben")

    async def use_up_the_limit() -> None:
        for _ in range(2 * BURST):
            with suppress(PostError):
                await post(parse_address(code["endpoint"]), "pair", b"x")

    asyncio.run(use_up_the_limit())

    assert ben.api.request("POST", JOINING, code).status == 200
    assert ben.api.request("POST", f"{JOINING}/decline").status == 204
